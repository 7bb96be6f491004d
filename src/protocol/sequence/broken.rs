//! What mutants do in place of a rule. The correct protocol calls none of it.

use crate::text::{Edit, Version};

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
