//! Finds the entries of a script that have had no effect. Optional entries do not count.

use super::run::Run;
use super::simulation::IdleEntry;
use super::trace::EventKind;
use super::{Action, Entry};
use crate::base::Core;
use std::collections::BTreeMap;

impl<C: Core> Run<C> {
    /// The entries up to this moment that were impossible, changed nothing, or sent a request that was refused.
    pub(super) fn played_without_effect(&self) -> Vec<IdleEntry> {
        let trace = &self.trace;
        let recorded = trace.no_effect.iter().filter(|(entry, _)| *entry < self.world.mark.actions);
        let idle = |(entry, reason): &(u32, String)| {
            let is_skipped = !sets_state(&self.script.entries()[*entry as usize].action);
            (*entry, self.idle_entry(*entry, reason.clone(), is_skipped))
        };
        let mut entries: BTreeMap<_, _> = recorded.map(idle).collect();
        // For each request, the entry that sent it.
        let mut senders = Vec::new();
        for event in &trace.events[..self.position() as usize] {
            match event.kind {
                EventKind::Request(_) => {
                    senders.push(match trace.events.get(event.cause as usize).map(|it| it.kind) {
                        Some(EventKind::Action(entry, _)) => Some(entry),
                        _ => None,
                    });
                }
                EventKind::Refused(reply) => {
                    let reply = &trace.replies[reply as usize];
                    if let Some(entry) = senders[reply.request as usize] {
                        let reason = format!("the response was “{}”", reply.reply);
                        entries.insert(entry, self.idle_entry(entry, reason, false));
                    }
                }
                _ => {}
            }
        }
        entries.into_values().flatten().collect()
    }

    /// The entries after this moment.
    pub(super) fn not_played(&self) -> Vec<IdleEntry> {
        let reason = format!("the run ends at {} ms", self.world.now.as_ms());
        let later = self.world.script_done..self.script.entries().len();
        later.filter_map(|entry| self.idle_entry(entry as u32, reason.clone(), true)).collect()
    }

    fn idle_entry(&self, entry: u32, reason: String, is_skipped: bool) -> Option<IdleEntry> {
        let Entry { at, optional, .. } = self.script.entries()[entry as usize];
        (!optional).then(|| IdleEntry { at, text: self.entry_words(entry), reason, is_skipped })
    }
}

/// Whether an action has no effect only if the state that it asks for holds already.
fn sets_state(action: &Action) -> bool {
    use Action::*;
    match action {
        Cut { from, to, .. } => from != to,
        Crash { .. } | Restart { .. } | Pause { .. } | Resume { .. } | ResumeClient { .. } => true,
        Mend { .. } | Isolate { .. } | Partition { .. } | Heal {} | Manual { .. } => true,
        CutClient { .. } | MendClient { .. } => true,
        _ => false,
    }
}
