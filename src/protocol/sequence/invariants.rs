//! The safety properties of the replicated text, checked against the oracle after each edit.

use super::edits::{shown_name, version_text};
use super::oracle::{Oracle, nth};
use super::{Change, ClientEdit, Milestone, Sequence};
use crate::base::checks::numbered;
use crate::base::{Monitor, NodeId, Violation, counted};
use crate::text::{Edit, EditKind, Element, ElementId, Version};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

numbered!(PROPERTIES {
    SAME = "strong eventual consistency",
    EXACT = "exactness of versions",
    DELETIONS = "intention of deletions",
    INSERTIONS = "intention of insertions",
    ORDER = "maximal non-interleaving",
    NAMES_ONCE = "uniqueness of names",
    // The changes that a node reports turn its old text into its new one.
    CHANGES = "changes as told",
});

/// Reading a node's text takes long. So the monitor follows the changes that the node reports, and may skip one reading for
/// each so many bytes of the text. It reads at once if a change does not give the expected length, or letters around it.
const BYTES_PER_SKIP: usize = 512;
/// How many letters on each side of a change are compared.
const AROUND: usize = 16;

/// The last observed state of a node.
#[derive(Clone, Debug, Default)]
struct Held {
    version: Version,
    text: String,
    /// Whether the text does not match the version. The positions of later edits are then not
    /// checked.
    wrong: bool,
    /// How often the text was taken from the node's changes since it was last read.
    skipped: usize,
    /// The number of letters in the text.
    len: usize,
    /// Whether the node has found itself even with another since its last edit.
    is_even: bool,
}

/// The monitor of a run.
#[derive(Clone, Debug, Default)]
pub struct Invariants {
    oracle: Arc<Oracle>,
    held: BTreeMap<NodeId, Arc<Held>>,
    /// Whether two edits had the same id. A version then no longer identifies its edits, so the
    /// checks stop.
    ambiguous: bool,
    early: u64,
    again: u64,
    /// The violations that were already reported, by property and node.
    reported: BTreeSet<(usize, NodeId)>,
}

impl Monitor<Sequence> for Invariants {
    const NAMES: &'static [&'static str] = PROPERTIES;

    const TALLIES: &'static [&'static str] = &["edits that came early", "edits that came again"];

    fn observe(
        &mut self,
        node: NodeId,
        core: &Sequence,
        milestone: &Milestone,
        found: &mut Vec<Violation>,
    ) {
        if self.ambiguous {
            return;
        }
        let mut before = self.held.remove(&node).unwrap_or_default();
        let mut watch = Watch { node, all: self, found };
        match milestone {
            Milestone::Wrote { how, changes, edits, .. } => {
                watch.check_intention(*how, changes, edits, &before);
                watch.record_edits(edits, &before.version);
                watch.check_text(core, changes, &mut before);
            }
            Milestone::Took { changes, .. } => watch.check_text(core, changes, &mut before),
            Milestone::Waits { .. } => self.early += 1,
            Milestone::Knew { .. } => self.again += 1,
            // No further edit may follow.
            Milestone::Even { .. } if before.skipped > 0 && before.is_even => {
                watch.check_text(core, &[], &mut before)
            }
            Milestone::Even { .. } if before.skipped > 0 => {
                Arc::make_mut(&mut before).is_even = true
            }
            Milestone::Even { .. } | Milestone::Reborn { .. } => {}
        }
        self.held.insert(node, before);
    }

    fn tallies(&self) -> Vec<u64> {
        vec![self.early, self.again]
    }

    fn weight(&self) -> usize {
        let held = self.held.values().map(|held| held.text.len() + 64);
        size_of::<Self>() + self.oracle.weight() + held.sum::<usize>()
    }

    fn crashed(&mut self, node: NodeId, disk_lost: bool) {
        if disk_lost {
            self.held.remove(&node);
        }
    }
}

/// The monitor while it checks one milestone.
struct Watch<'a> {
    node: NodeId,
    all: &'a mut Invariants,
    found: &'a mut Vec<Violation>,
}

impl Watch<'_> {
    fn report(&mut self, invariant: usize, nodes: Vec<NodeId>, text: String) {
        if self.all.reported.insert((invariant, self.node)) {
            self.found.push(Violation { invariant, nodes, text });
        }
    }

    /// Reports a violation by this node alone. The sentence begins with the node, and `what` follows.
    fn report_here(&mut self, invariant: usize, what: String) {
        self.report(invariant, vec![self.node], format!("Node {} {what}", self.node));
    }

    /// Intention preservation: the edits that a node sends refer to the letters that its client saw
    /// at that position.
    fn check_intention(
        &mut self,
        how: ClientEdit,
        changes: &[Change],
        edits: &[Edit],
        before: &Held,
    ) {
        let ([change], false) = (changes, how == ClientEdit::Undo || before.wrong) else { return };
        let oracle = Arc::clone(&self.all.oracle);
        let at = change.at as usize;
        let id = |number: u32| oracle.letter(number).id;
        let seen = |from| oracle.visible(&before.version, from).map(id);
        match how {
            ClientEdit::Insert => {
                let left = at.checked_sub(1).and_then(|at| seen(at).next());
                if sent_origin(edits, &before.version) != Some(left) {
                    let text = format!(
                        "writes “{}” at {at}, but sends the others a different place",
                        change.text
                    );
                    self.report_here(INSERTIONS, text);
                }
            }
            _ => {
                let mut expected: Vec<_> = seen(at).take(change.deleted as usize).collect();
                let mut targets = Vec::new();
                for edit in edits {
                    if let EditKind::Delete { target, backwards } = edit.what {
                        let new = known_of(edit, &before.version)..edit.len;
                        targets.extend(new.map(|n| nth(target, backwards, n)));
                    }
                }
                targets.sort();
                expected.sort();
                if targets != expected {
                    let text = format!(
                        "deletes {} at {at}, but tells the others to delete different letters",
                        counted(change.deleted, "letter")
                    );
                    self.report_here(DELETIONS, text);
                }
            }
        }
    }

    /// Adds new edits to the oracle, and checks that their ids are unique.
    fn record_edits(&mut self, edits: &[Edit], version: &Version) {
        let oracle = Arc::make_mut(&mut self.all.oracle);
        let mut twice = None;
        for edit in edits {
            twice = twice.or(oracle.record(edit, version));
        }
        if let Some(ElementId { replica, seq }) = twice {
            let name = shown_name(replica);
            let text =
                format!("gives its edit the number {name}:{seq}, which another edit already has");
            self.report_here(NAMES_ONCE, text);
            self.all.ambiguous = true;
        }
    }

    /// Checks that the node's new text matches its version.
    fn check_text(&mut self, core: &Sequence, changes: &[Change], before: &mut Arc<Held>) {
        if self.all.ambiguous {
            return;
        }
        let version = core.known().clone();
        if let [change] = changes
            && before.skipped < before.text.len() / BYTES_PER_SKIP
            && self.follow(change, &version, Arc::make_mut(before)).is_some()
        {
            return self.check_version(before);
        }
        let (expected, told) =
            (self.all.oracle.text(&version), apply_changes(changes, &before.text));
        let text = core.document().text();
        let wrong = expected != text || before.wrong;
        let held =
            Arc::new(Held { version, len: text.chars().count(), text, wrong, ..Held::default() });
        if told.as_ref() != Some(&held.text) {
            let (old, new) = (short(&before.text), short(&held.text));
            let text = format!("reports changes that do not turn “{old}” into “{new}”");
            self.report_here(CHANGES, text);
        }
        self.check_convergence(&held);
        if expected != held.text {
            self.explain(core, &held, &expected);
        } else {
            self.check_version(&held);
        }
        *before = held;
    }

    /// Applies a change to the known text, if it agrees with the oracle. Returns `None` if it does not.
    fn follow(&self, change: &Change, version: &Version, held: &mut Held) -> Option<()> {
        let (at, end) = (change.at as usize, change.at as usize + change.deleted as usize);
        let (first, is_ascii) = (at.saturating_sub(AROUND), held.len == held.text.len());
        let byte = |index| if is_ascii { Some(index) } else { byte_of(&held.text, index) };
        let len = held.len.checked_sub(end)? + at + change.text.chars().count();
        let range = byte(at)?..byte(end)?;
        let told = held.text[byte(first)?..range.start].chars().chain(change.text.chars());
        let told = told.chain(held.text[range.end..].chars().take(AROUND));
        let oracle = &self.all.oracle;
        let mut pairs = told.zip(oracle.visible(version, first));
        (len == oracle.len(version) && pairs.all(|(told, it)| told == oracle.letter(it).letter))
            .then_some(())?;
        drop(pairs);
        held.text.replace_range(range, &change.text);
        held.version.clone_from(version);
        (held.len, held.skipped, held.is_even) = (len, held.skipped + 1, false);
        Some(())
    }

    /// Checks that a version covers only edits that exist.
    fn check_version(&mut self, held: &Held) {
        let beyond = |(name, count): &(_, u32)| *count > self.all.oracle.count(*name);
        if let Some((name, count)) = held.version.iter().find(beyond) {
            let made = self.all.oracle.count(name);
            let (known, name) = (counted(count, "operation"), shown_name(name));
            let text =
                format!("claims to know {known} of replica {name}, which has made only {made}");
            self.report_here(EXACT, text);
        }
    }

    /// Strong eventual consistency: nodes with the same edits show the same text.
    fn check_convergence(&mut self, held: &Held) {
        let differs = |(other, theirs): &(&NodeId, &Arc<Held>)| {
            **other != self.node && theirs.version == held.version && theirs.text != held.text
        };
        if let Some((other, theirs)) = self.all.held.iter().find(differs) {
            let text = format!(
                "Nodes {other} and {} know the same edits, {}, but show “{}” and “{}”",
                self.node,
                version_text(&held.version),
                short(&theirs.text),
                short(&held.text)
            );
            self.report(SAME, vec![*other, self.node], text);
        }
    }

    /// Reports which rule is broken when a text does not match its version.
    fn explain(&mut self, core: &Sequence, held: &Held, expected: &str) {
        let shown: Vec<Element> = core.document().elements().collect();
        let wrong = self.first_difference(&shown, &held.version);
        let (invariant, what) = wrong.unwrap_or((
            ORDER,
            "letters that were inserted at the same time are in a different order".to_owned(),
        ));
        let (shown, expected) = (short(&held.text), short(expected));
        let text =
            format!("shows “{shown}”, but the edits that it knows give “{expected}”: {what}");
        self.report_here(invariant, text);
    }

    fn first_difference(&self, shown: &[Element], version: &Version) -> Option<(usize, String)> {
        let oracle = &self.all.oracle;
        let mut places: BTreeMap<ElementId, usize> = BTreeMap::new();
        for (place, element) in shown.iter().enumerate() {
            let known = oracle.find(element.id).filter(|number| {
                let ElementId { replica, seq } = element.id;
                seq < version.of(replica) && oracle.letter(*number).letter == element.letter
            });
            let Some(number) = known else {
                if !element.visible {
                    continue;
                }
                let what = format!("“{}” is not part of them, or appears twice", element.letter);
                return Some((EXACT, what));
            };
            places.insert(element.id, place);
            if element.visible == oracle.is_deleted(number, version) {
                let what = match element.visible {
                    true => format!("“{}” was deleted", element.letter),
                    false => format!("no client has deleted “{}”", element.letter),
                };
                return Some((DELETIONS, what));
            }
        }
        for number in oracle.visible(version, 0) {
            let letter = oracle.letter(number);
            let Some(place) = places.get(&letter.id) else {
                return Some((EXACT, format!("“{}” is missing", letter.letter)));
            };
            let of = |number: u32| places.get(&oracle.letter(number).id);
            let left = of(letter.left).is_some_and(|left| left > place);
            let right = letter.right.and_then(of).is_some_and(|right| right < place);
            // If the left neighbour is missing, the letters before that neighbour still limit the
            // position.
            if left || right || self.is_misplaced(shown, number, *place) {
                let what = format!("“{}” is not where it was typed", letter.letter);
                return Some((INSERTIONS, what));
            }
        }
        None
    }

    /// Whether a letter comes before the nearest of its left origins that the node still has.
    fn is_misplaced(&self, shown: &[Element], number: u32, place: usize) -> bool {
        let oracle = &self.all.oracle;
        let here = |number: u32| {
            let id = oracle.letter(number).id;
            shown.iter().position(|element| element.id == id)
        };
        let mut left = oracle.letter(number).left;
        while left != 0 {
            match here(left) {
                Some(at) => return at > place,
                None => left = oracle.letter(left).left,
            }
        }
        false
    }
}

/// How many operations of an edit `version` covers. A node that has lost its disk may receive its
/// own edits again. It then sends them once more, ahead of its new ones.
fn known_of(edit: &Edit, version: &Version) -> u32 {
    let known = version.of(edit.id.replica).saturating_sub(edit.id.seq);
    known.min(edit.len)
}

/// The left origin of the first operation that `version` does not cover. `None` if that operation
/// is not an insertion.
fn sent_origin(edits: &[Edit], version: &Version) -> Option<Option<ElementId>> {
    let known = edits.iter().map(|edit| known_of(edit, version));
    let (edit, known) = edits.iter().zip(known).find(|(edit, known)| *known < edit.len)?;
    match &edit.what {
        EditKind::Insert { left, .. } if known == 0 => Some(*left),
        // The edit continues known letters, so its left origin is the last of them.
        EditKind::Insert { .. } => Some(Some(nth(edit.id, false, known - 1))),
        _ => None,
    }
}

/// Applies changes to a text. `None` if a change is out of range.
fn apply_changes(changes: &[Change], text: &str) -> Option<String> {
    let mut text = text.to_owned();
    for change in changes {
        let start = byte_of(&text, change.at as usize)?;
        let end = byte_of(&text, change.at as usize + change.deleted as usize)?;
        text.replace_range(start..end, &change.text);
    }
    Some(text)
}

/// The byte at which the `index`-th letter begins, or the text ends.
fn byte_of(text: &str, index: usize) -> Option<usize> {
    if text.is_ascii() {
        return (index <= text.len()).then_some(index);
    }
    let mut starts = text.char_indices().map(|(at, _)| at).chain([text.len()]);
    starts.nth(index)
}

/// As much of a text as fits into a sentence.
fn short(text: &str) -> String {
    crate::base::words::shortened(text, 60).into_owned()
}
