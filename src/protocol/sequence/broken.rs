//! What mutants do in place of a rule. The correct protocol calls none of it.

use crate::text::{Edit, EditKind, ElementId, Version};

/// Gives edits new numbers, so that duplicates look new to a replica with the version `known`.
pub(super) fn renumbered(edits: &[Edit], known: &Version) -> Vec<Edit> {
    let mut counts = known.clone();
    let mut renumbered = edits.to_vec();
    for edit in &mut renumbered {
        let author = edit.id.replica;
        edit.id.seq = edit.id.seq.max(counts.of(author));
        counts.set(author, edit.id.seq.saturating_add(edit.len));
    }
    renumbered
}

/// Whether one of the edits refers to a letter that is neither in the version `known` nor among the edits.
pub(super) fn comes_early(edits: &[Edit], known: &Version) -> bool {
    let has = |edit: &Edit, id: &ElementId| {
        edit.id.replica == id.replica && id.seq.wrapping_sub(edit.id.seq) < edit.len
    };
    let is_missing =
        |id: &ElementId| id.seq >= known.of(id.replica) && !edits.iter().any(|edit| has(edit, id));
    edits.iter().any(|edit| match &edit.what {
        EditKind::Insert { left, right, .. } => left.iter().chain(right).any(is_missing),
        EditKind::Delete { target: id, .. } | EditKind::RestoreOthers { deletion: id } => {
            is_missing(id)
        }
        EditKind::Restore { .. } => false,
    })
}
