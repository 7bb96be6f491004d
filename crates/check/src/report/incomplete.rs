//! The rule for a history that was not read or checked in full: it does not pass, and no field says that it does.
//!
//! A violation above an unreadable line stands only if no later line can undo it. That is so for linearizability if the lines are in
//! the order of time: a write that begins later cannot explain a read that has returned, and the calls that are open at the
//! unreadable line count as calls without a response, which may or may not take effect.

use super::judgement::{Answer, Judgement};
use crate::model::kind::Kind;
use crate::read::notes::{Note, NoteKind};
use crate::read::unread::Unread;
use crate::transactions::Consistency;
use synod_types::InvalidValue;

impl Judgement {
    /// Withdraws each `yes` if a note says that something was not judged. A violation stays.
    pub(crate) fn withdraw_passes(&mut self) {
        self.notes.sort_by_key(|note| note.kind);
        if self.notes.iter().all(|note| note.kind != NoteKind::NotJudged) {
            return;
        }
        let of_keys = self.keys.iter_mut().map(|key| &mut key.linearizable);
        let linearizable = of_keys.chain([&mut self.linearizable]).flatten();
        for answer in linearizable.chain([&mut self.verdict]).filter(|it| **it == Answer::Yes) {
            *answer = Answer::Unknown;
        }
        self.sequential = None;
    }
}

/// Completes the judgement on the lines above an unreadable one, or refuses the file. `chosen` is the user's model.
pub(super) fn account_for(
    judgement: &mut Judgement,
    unread: Unread,
    chosen: Option<Kind>,
    consistency: Consistency,
) -> Result<(), InvalidValue> {
    let InvalidValue { path, found, expected } = &unread.error;
    let stands = match judgement.verdict {
        Answer::No => !unread.may_explain && is_final(judgement, chosen, consistency),
        Answer::Yes | Answer::Unknown => unread.is_cut,
    };
    if !stands {
        return Err(unread.error);
    }
    if unread.is_cut {
        judgement.notes.push(Note::skipped(format!("Skipped {path}: the file ends within it.")));
    } else {
        judgement.notes.push(Note::not_judged(format!(
            "The file was read only up to {path}: found {found}, expected {expected}. The violation comes before that."
        )));
        judgement.transactions.iter_mut().for_each(|it| it.withdraw_passes());
    }
    judgement.withdraw_passes();
    Ok(())
}

/// Whether a violation stays one, whichever operations begin after it.
fn is_final(judgement: &Judgement, chosen: Option<Kind>, consistency: Consistency) -> bool {
    if let Some(transactions) = &judgement.transactions {
        return transactions.is_final(consistency);
    }
    let is = |kind: Kind| judgement.model == kind.name();
    // Later lines could suggest another model: final reads make a counter eventual, and reads alone fit many models.
    let is_model_open =
        is(Kind::Counter) || judgement.operations.iter().all(|it| it.verb() == "read");
    // The eventual models judge the last reads.
    !is(Kind::EventualCounter) && !is(Kind::EventualSet) && (chosen.is_some() || !is_model_open)
}
