//! What one input has led to, for the page: the numbers that were executed, and the lies that were told.

use super::Milestone;
use super::outbox::Outbox;
use crate::base::{Effect, explain};

impl Outbox<'_> {
    /// Attaches the notes `executed` and `lies` to the input's event.
    #[cold]
    pub fn add_notes(&mut self) {
        let executed = self.effects.list.iter().filter_map(|effect| match effect {
            Effect::Milestone(Milestone::Executed(execution)) => Some(&**execution),
            _ => None,
        });
        let executed: Vec<_> = executed.collect();
        if !executed.is_empty() {
            explain::note("executed", || executed);
        }
        if let Some(liar) = self.liar.as_mut().filter(|liar| !liar.told.is_empty()) {
            explain::note("lies", || std::mem::take(&mut liar.told));
        }
    }
}
