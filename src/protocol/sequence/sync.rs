//! Replication. A node applies edits as they arrive, and finds lost ones by comparing version
//! vectors (Demers et al. 1987, anti-entropy by push and pull).

use super::broken::{comes_early, renumbered};
use super::merge::Before;
use super::state::{Out, Sequence, Timer};
use super::{Change, Delivery, Message, Milestone, Mutant, Rule, Summary};
use crate::base::{NodeId, explain};
use crate::text::{Edit, Version};
use std::borrow::Cow;
use std::sync::Arc;

/// The mutant `applied_twice` repeats edits until a node knows this many operations. Each repeated
/// edit is sent back and repeated again, so the text would otherwise grow without bound.
const REPEATED_HISTORY_MAX: u64 = 5_000;

impl Sequence {
    /// Another node sends edits, or compares version vectors to find the edits that were lost.
    pub(super) fn on_message(&mut self, from: NodeId, message: Message, out: &mut Out) {
        if !self.others.iter().any(|other| other.node == from) {
            return out.ignore("a message from an unknown node");
        }
        if !message.edits().iter().all(Edit::is_sound) {
            return out.ignore("an edit that no correct node can have made");
        }
        match message {
            Message::Edits(edits) => self.receive_edits(from, Delivery::Push, &edits, out),
            Message::Repair(edits) => self.receive_edits(from, Delivery::Repair, &edits, out),
            Message::Summary(version) => self.on_summary(from, &version, out),
            Message::SummaryReply(summary) => self.on_summary_reply(from, &summary, out),
        }
    }

    /// Another node sends its version vector. This node answers with its own, and with the edits that the other lacks.
    fn on_summary(&mut self, from: NodeId, version: &Version, out: &mut Out) {
        self.note_version(from, version);
        let edits = self.missing_from(version);
        let summary = Summary { version: self.known.clone(), edits };
        out.send(from, Message::SummaryReply(Arc::new(summary)));
    }

    /// The comparison ends: this node takes the edits that it lacked, and sends those that the other node lacks.
    fn on_summary_reply(&mut self, from: NodeId, summary: &Summary, out: &mut Out) {
        let Summary { version, edits } = summary;
        explain::reached();
        if !edits.is_empty() {
            self.receive_edits(from, Delivery::Repair, edits, out);
        }
        if self.options.is(Mutant::VersionOverwritten) && !edits.is_empty() {
            // Mattern 1988: a merge must keep the greater of each two counters.
            explain::left_out(|| !version.covers(&self.known));
            self.known.clone_from(version);
        }
        if self.note_version(from, version) {
            let edits = self.document.history_len();
            out.milestone(Milestone::Even { with: from, edits });
        }
        let missing = self.missing_from(version);
        if !missing.is_empty() {
            out.send(from, Message::Repair(missing.into()));
        }
    }

    /// Starts a comparison with the next node.
    pub(super) fn on_comparison_due(&mut self, out: &mut Out) {
        out.set_timer(Timer::AntiEntropy, self.options.anti_entropy);
        if self.others.is_empty() {
            return;
        }
        let next = self.others[self.compared % self.others.len()].node;
        self.compared += 1;
        out.send(next, Message::Summary(Arc::new(self.known.clone())));
    }

    /// The edits of this node that `version` does not cover.
    fn missing_from(&self, version: &Version) -> Vec<Edit> {
        if version.covers(&self.known) {
            return Vec::new();
        }
        explain::applied(Rule::SendMissingEdits);
        self.document.edits_since(version)
    }

    /// Notes another node's version. Returns whether the two versions have just become equal.
    fn note_version(&mut self, from: NodeId, version: &Version) -> bool {
        let in_sync = *version == self.known;
        let Some(other) = self.others.iter_mut().find(|other| other.node == from) else {
            return false;
        };
        other.version = Some(Arc::new(version.clone()));
        in_sync && !std::mem::replace(&mut other.in_sync, in_sync)
    }

    /// Merges another node's edits into the document. An edit waits until the letters that it refers to have
    /// arrived. `apply_edits` places each letter by its origins (`src/text/order.rs`), so all nodes get the
    /// same text, in whatever order the edits arrive.
    fn receive_edits(&mut self, from: NodeId, way: Delivery, edits: &[Edit], out: &mut Out) {
        // Shapiro et al. 2011: each operation must take effect exactly once. A node recognises a
        // duplicate by its id.
        let mut edits = Cow::Borrowed(edits);
        if self.options.is(Mutant::AppliedTwice)
            && self.document.history_len() < REPEATED_HISTORY_MAX
        {
            explain::left_out(|| {
                edits.iter().any(|edit| edit.id.seq < self.known.of(edit.id.replica))
            });
            edits = renumbered(&edits, &self.known).into();
        }
        let is_known = |edit: &Edit| {
            let end = edit.id.seq.saturating_add(edit.len);
            end <= self.known.of(edit.id.replica)
        };
        if edits.iter().all(is_known) {
            explain::applied(Rule::IgnoreKnownEdits);
            return out.milestone(Milestone::Knew { from });
        }
        explain::left_out(|| {
            self.options.is(Mutant::NoCausalDelivery) && comes_early(&edits, &self.known)
        });
        let before = self.document.history_len();
        let held = self.document.held_back();
        let earlier = Before::of(&self.document);
        let Ok(patches) = Arc::make_mut(&mut self.document).apply_edits(&edits) else {
            return out.ignore("an edit of a letter that does not exist");
        };
        let now_held = self.document.held_back();
        let new = self.document.history_len() - before;
        let waiting = now_held as u32;
        if new == 0 {
            return out.milestone(match now_held > held {
                true => Milestone::Waits { from, waiting },
                false => Milestone::Knew { from },
            });
        }
        if let Some(earlier) = earlier {
            earlier.explain(&self.document, &self.options);
        }
        self.update_version();
        out.milestone(Milestone::Took {
            from,
            way,
            edits: new as u32,
            changes: patches.iter().map(Change::of).collect(),
            waiting,
        });
    }
}
