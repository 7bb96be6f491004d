//! Messages on the network: how they read, and which ones no correct node sends.

use super::{Accept, Ballot, Message, Promise, Report, Snapshot, Value, Values};
use crate::base::wiring::described_kinds;
use crate::base::{Draws, NodeId, Wire};
use crate::protocol::validate::{NUMBER_MAX, Validity, ensure};
use std::sync::Arc;

/// How many slots a message may name at most.
pub(super) const SLOTS_MAX: usize = 1 << 20;

impl Wire for Message {
    described_kinds!();

    fn epoch(&self) -> u64 {
        match self {
            Message::Refuse { promised, .. } => promised.epoch(),
            _ => self.ballot().epoch(),
        }
    }

    fn is_heartbeat(&self) -> bool {
        matches!(self, Message::Heartbeat { .. })
    }

    /// A message that breaks one rule of `Message::validate` and is plausible otherwise.
    fn garbage(rng: &mut Draws) -> Message {
        let node = NodeId(rng.between(0, 4) as u16);
        let round = rng.between(1, 9) as u32;
        let at = |round| Ballot { round, node };
        let (ballot, far) = (at(round), at(Ballot::ROUND_MAX + round));
        let (slot, huge) = (rng.between(1, 40), rng.between(NUMBER_MAX + 1, u64::MAX));
        let none = Ballot::NONE;
        match rng.between(0, 15) {
            0 => Message::Prepare { ballot: none, from: slot },
            1 => Message::Prepare { ballot: far, from: slot },
            2 => Message::Prepare { ballot, from: huge },
            3..=7 => bad_promise(rng, ballot, far, slot),
            8 => accept(ballot, 0, slot),
            9 => accept(none, slot, slot),
            10 => accept(ballot, slot, huge),
            11 => Message::Accepted { ballot, slot: huge, values: Value::noop().into() },
            12 => Message::Refuse { ballot, promised: none },
            13 => Message::Heartbeat { ballot, chosen: huge, lease: 0 },
            14 if slot % 3 == 0 => Message::HeartbeatReply { ballot: none, lease: slot },
            14 if slot % 3 == 1 => Message::Ask { from: 0 },
            14 => Message::Install { snapshot: Arc::default() },
            _ => Message::Chosen { slot, values: Values::from_iter([]) },
        }
    }
}

impl Message {
    /// Checks that a correct node can have sent this message, as far as the message alone shows it.
    pub(super) fn validate(&self) -> Validity {
        let needs_no_ballot =
            matches!(self, Message::Chosen { .. } | Message::Ask { .. } | Message::Install { .. });
        ensure(needs_no_ballot || !self.ballot().is_none(), "a message without a ballot")?;
        validate_ballot(self.ballot())?;
        match self {
            Message::Prepare { from: slot, .. } | Message::Ask { from: slot } => {
                validate_slot(*slot)
            }
            Message::Promise(promise) => promise.validate(),
            Message::Accept(accept) if accept.chosen > NUMBER_MAX => {
                Err("a slot that is too large")
            }
            Message::Accept(Accept { slot, values, .. })
            | Message::Accepted { slot, values, .. }
            | Message::Chosen { slot, values } => {
                validate_slot(*slot)?;
                ensure(values.as_slice().len() <= SLOTS_MAX, "a slot that is too large")?;
                ensure(!values.as_slice().is_empty(), "no value")
            }
            Message::Refuse { ballot, promised } => {
                validate_ballot(*promised)?;
                ensure(promised >= ballot, "a refusal because of an earlier ballot")
            }
            Message::Heartbeat { chosen: n, .. } | Message::HeartbeatReply { lease: n, .. } => {
                ensure(*n <= NUMBER_MAX, "a count that is too large")
            }
            Message::Install { snapshot } => validate_snapshot(snapshot),
        }
    }
}

impl Promise {
    fn validate(&self) -> Validity {
        let reports = self.reports.as_slice();
        ensure(reports.is_sorted_by(|a, b| a.slot < b.slot), "reports out of order")?;
        ensure(reports.len() <= SLOTS_MAX, "a count that is too large")?;
        for Report { slot, ballot, chosen, .. } in reports {
            validate_slot(*slot)?;
            // An acceptor does not promise a ballot below one in which it has accepted (P1a).
            let is_earlier = *ballot <= self.ballot;
            ensure(is_earlier, "a value accepted in a later ballot than the promised one")?;
            ensure(*chosen || !ballot.is_none(), "a value accepted without a ballot")?;
        }
        self.snapshot.as_deref().map_or(Ok(()), validate_snapshot)
    }
}

fn validate_ballot(ballot: Ballot) -> Validity {
    ensure(ballot.round <= Ballot::ROUND_MAX, "a ballot that is too large")
}

fn validate_slot(slot: u64) -> Validity {
    ensure((1..=NUMBER_MAX).contains(&slot), "a slot that is too large")
}

fn validate_snapshot(snapshot: &Snapshot) -> Validity {
    validate_slot(snapshot.slot).or(Err("an empty snapshot"))
}

fn accept(ballot: Ballot, slot: u64, chosen: u64) -> Message {
    Message::Accept(Accept { ballot, slot, values: Value::noop().into(), chosen })
}

/// A promise that no correct acceptor makes.
fn bad_promise(rng: &mut Draws, ballot: Ballot, far: Ballot, slot: u64) -> Message {
    let (reports, with_snapshot): (&[(u64, Ballot, bool)], bool) = match rng.between(0, 4) {
        0 => (&[(slot, far, false)], false),
        1 => (&[(slot + 1, ballot, false), (slot, ballot, true)], false),
        2 => (&[(slot, Ballot::NONE, false)], false),
        3 => (&[(NUMBER_MAX + slot, ballot, true)], true),
        _ => (&[], true),
    };
    let report = |&(slot, ballot, chosen)| Report { slot, ballot, value: Value::noop(), chosen };
    Message::Promise(Promise {
        ballot,
        reports: reports.iter().map(report).collect(),
        snapshot: with_snapshot.then(Arc::default),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::RequestId;
    use crate::protocol::machine::KvOp;
    use crate::protocol::paxos::Command;
    use crate::protocol::validate::assert_garbage_is_refused;

    #[test]
    fn messages_are_small_and_read_well() {
        assert!(size_of::<Message>() <= 56);
        let ballot = Ballot { round: 4, node: NodeId(2) };
        let put =
            Value::new(Command::Machine { id: RequestId::default(), op: KvOp::Put("x".into(), 1) });
        let accept =
            |values: Values| Message::Accept(Accept { ballot, slot: 7, values, chosen: 6 });
        assert_eq!(
            accept(put.clone().into()).to_string(),
            "Accept ballot=4.2 slot=7 values=[put x 1] chosen=6"
        );
        let many = accept((0..9).map(|_| Value::noop()).collect());
        assert!(many.to_string().contains("no-op, 5 more]"), "{many}");
        let report = |slot, ballot, chosen| Report { slot, ballot, value: put.clone(), chosen };
        let promise = Message::Promise(Promise {
            ballot,
            reports: [report(7, ballot, false), report(8, Ballot::NONE, true)]
                .into_iter()
                .collect(),
            snapshot: None,
        });
        assert_eq!(
            promise.to_string(),
            "Promise ballot=4.2 accepted=[7 put x 1@4.2, 8 put x 1 chosen]"
        );
        assert_eq!(promise.validate(), Ok(()));
    }

    #[test]
    fn all_garbage_has_a_fault() {
        assert_garbage_is_refused(10, 9, Message::validate);
    }
}
