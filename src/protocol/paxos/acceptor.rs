//! The acceptor: it promises ballots, and accepts what breaks no promise (Simple, section 2.2).

use super::design::Design;
use super::ledger::{Ledger, drop_up_to, put};
use super::record::Record;
use super::{Accept, Ballot, Mutant, Options, Promise, Report, Rule, Value};
use crate::base::{Schema, Seq, explain};
use serde::Serialize;

/// A value that an acceptor has accepted, and the ballot in which it did.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Schema)]
#[schemars(rename = "PaxosVoteView")]
pub struct Proposal {
    /// The ballot.
    pub ballot: Ballot,
    /// The value.
    pub value: Value,
}

/// What an acceptor has promised and accepted. All of it survives a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Acceptor {
    /// The latest ballot that the acceptor has promised. It accepts nothing in an earlier one.
    pub promised: Ballot,
    /// For each slot the latest proposal that it has accepted.
    pub accepted: Seq<Option<Proposal>>,
    /// Single-decree: what the acceptor did in each ballot, for its view.
    pub(super) record: Record,
    /// The rules that the node follows.
    pub(super) design: Design,
}

impl Default for Acceptor {
    fn default() -> Acceptor {
        Acceptor {
            promised: Ballot::NONE,
            accepted: Seq::starting_at(1),
            record: Record::default(),
            design: Design::Paxos,
        }
    }
}

impl Acceptor {
    /// Phase 1 (b) (Simple, 2.2): "if an acceptor receives a prepare request with number n greater
    /// than that of any prepare request to which it has already responded, then it responds to the
    /// request with a promise not to accept any more proposals numbered less than n and with the
    /// highest-numbered proposal (if any) that it has accepted".
    ///
    /// The promise covers all slots from `first` on. `ledger` is what the same node knows to be
    /// chosen.
    ///
    /// # Errors
    /// The ballot that it has promised already.
    pub(super) fn prepare(
        &mut self,
        ballot: Ballot,
        first: u64,
        ledger: &Ledger,
        options: &Options,
    ) -> Result<Promise, Ballot> {
        let again = options.repromise && ballot == self.promised;
        if ballot <= self.promised && !again {
            explain::applied(Rule::RefusePrepare);
            explain::decided("refused");
            return Err(self.refuse(ballot, options));
        }
        if ballot == self.promised {
            explain::applied(Rule::PromiseAgain);
        }
        if self.design.promises() {
            explain::decided("promised");
            self.promised = ballot;
            if options.is_single() {
                self.record.of(ballot).promised = true;
            }
        }
        if !self.design.is_paxos() {
            return Ok(Design::response(ballot, self.reports(first, ledger)));
        }
        let reports = self.reports(first, ledger).collect();
        Ok(Promise { ballot, reports, snapshot: ledger.snapshot_of(first).cloned() })
    }

    /// What is accepted or known to be chosen in the slots from `first` on.
    pub(super) fn reports(&self, first: u64, ledger: &Ledger) -> impl Iterator<Item = Report> {
        let first = first.max(self.accepted.start().min(ledger.start()));
        let end = self.accepted.end().max(ledger.end());
        (first..end).filter_map(move |slot| {
            let accepted = self.proposal(slot);
            let chosen = ledger.value(slot);
            let value = chosen.or(accepted.map(|proposal| &proposal.value))?;
            Some(Report {
                slot,
                ballot: accepted.map_or(Ballot::NONE, |proposal| proposal.ballot),
                value: value.clone(),
                chosen: chosen.is_some(),
            })
        })
    }

    /// P1a (Simple, 2.2): "an acceptor can accept a proposal numbered n iff it has not responded to
    /// a prepare request having a number greater than n".
    pub(super) fn may_accept(&self, ballot: Ballot, options: &Options) -> bool {
        ballot >= self.promised || options.acts(Mutant::AcceptBelowPromise)
    }

    /// Phase 2 (b) (Simple, 2.2): "if an acceptor receives an accept request for a proposal
    /// numbered n, it accepts the proposal unless it has already responded to a prepare request
    /// having a number greater than n".
    ///
    /// Returns the first slot for which it has accepted a value. A snapshot covers those before it,
    /// so the same values are chosen there.
    ///
    /// # Errors
    /// The later ballot that it has promised.
    pub(super) fn accept(&mut self, request: &Accept, options: &Options) -> Result<u64, Ballot> {
        let Accept { ballot, slot, ref values, .. } = *request;
        if !self.may_accept(ballot, options) {
            explain::applied(Rule::RefuseAccept);
            explain::decided("refused");
            return Err(self.refuse(ballot, options));
        }
        // Accepting is promising: nothing of an earlier ballot may follow.
        if self.design.is_paxos() {
            self.promised = self.promised.max(ballot);
        }
        let first = slot.max(self.accepted.start());
        for (slot, value) in values.slots_from(slot).filter(|(slot, _)| *slot >= first) {
            debug_assert!(
                self.proposal(slot).is_none_or(|earlier| earlier.ballot <= ballot)
                    || !self.design.is_paxos()
                    || matches!(
                        options.mutant,
                        Some(Mutant::AcceptBelowPromise | Mutant::PromiseNotPersisted)
                    ),
                "an acceptor never replaces a vote with one of a lower ballot"
            );
            if explain::is_on() {
                let vote = self.proposal(slot);
                let is_repeated = vote.is_some_and(|it| it.ballot == ballot && it.value == *value);
                explain::applied(if is_repeated { Rule::AcceptAgain } else { Rule::AcceptValue });
            }
            explain::decided("accepted");
            put(&mut self.accepted, slot, Proposal { ballot, value: value.clone() });
            if options.is_single() {
                self.record.of(ballot).accepted = Some(value.clone());
            }
        }
        Ok(first)
    }

    /// Refuses a ballot because of the one that it has promised, which it returns.
    fn refuse(&mut self, ballot: Ballot, options: &Options) -> Ballot {
        if options.is_single() {
            self.record.of(ballot).refused = true;
        }
        self.promised
    }

    /// What the acceptor has accepted for a slot, unless a snapshot covers the slot.
    pub(super) fn proposal(&self, slot: u64) -> Option<&Proposal> {
        self.accepted.at(slot)?.as_ref()
    }

    /// Forgets the slots up to `slot`, which a snapshot covers.
    pub(super) fn compact(&mut self, slot: u64) {
        drop_up_to(&mut self.accepted, slot);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::NodeId;
    use crate::protocol::paxos::Mode;

    fn ballot(round: u32, node: u16) -> Ballot {
        Ballot { round, node: NodeId(node) }
    }

    fn accept(ballot: Ballot, value: &str) -> Accept {
        Accept { ballot, slot: 1, values: Value::text(value).into(), chosen: 0 }
    }

    fn single(mutant: Option<Mutant>) -> Options {
        Options { mode: Mode::Single, mutant, ..Options::default() }
    }

    #[test]
    fn a_promise_reports_the_latest_accepted_proposal() {
        let (mut acceptor, options) = (Acceptor::default(), single(None));
        let ledger = Ledger::default();
        let prepare = |acceptor: &mut Acceptor, ballot| {
            let promise = acceptor.prepare(ballot, 1, &ledger, &options);
            promise.map(|promise| promise.reports.as_slice().first().map(ToString::to_string))
        };
        assert_eq!(prepare(&mut acceptor, ballot(1, 0)), Ok(None));
        assert_eq!(acceptor.accept(&accept(ballot(1, 0), "A"), &options), Ok(1));
        assert_eq!(prepare(&mut acceptor, ballot(2, 1)), Ok(Some("1 A@1.0".into())));
        assert_eq!(prepare(&mut acceptor, ballot(1, 2)), Err(ballot(2, 1)));
        assert_eq!(acceptor.accept(&accept(ballot(3, 2), "B"), &options), Ok(1));
        assert_eq!(prepare(&mut acceptor, ballot(2, 2)), Err(ballot(3, 2)), "accepting promises");
        assert_eq!(prepare(&mut acceptor, ballot(4, 0)), Ok(Some("1 B@3.2".into())));
    }

    #[test]
    fn a_promise_is_repeated_only_where_the_options_allow_it() {
        for repromise in [true, false] {
            let options = Options { repromise, ..single(None) };
            let mut acceptor = Acceptor::default();
            let mut prepare = || acceptor.prepare(ballot(1, 0), 1, &Ledger::default(), &options);
            assert!(prepare().is_ok());
            assert_eq!(prepare().is_ok(), repromise);
        }
    }

    #[test]
    fn nothing_is_accepted_below_a_promise() {
        for (mutant, expected) in
            [(None, Err(ballot(2, 1))), (Some(Mutant::AcceptBelowPromise), Ok(1))]
        {
            let (mut acceptor, options) = (Acceptor::default(), single(mutant));
            assert!(acceptor.prepare(ballot(2, 1), 1, &Ledger::default(), &options).is_ok());
            assert_eq!(acceptor.accept(&accept(ballot(1, 0), "A"), &options), expected);
            assert_eq!(acceptor.promised, ballot(2, 1));
        }
    }

    #[test]
    fn slots_that_a_snapshot_covers_stay_forgotten() {
        let (mut acceptor, options) = (Acceptor::default(), Options::default());
        acceptor.compact(2);
        let values = ["A", "B", "C"].map(Value::text).into_iter().collect();
        let request = Accept { ballot: ballot(1, 0), slot: 1, values, chosen: 0 };
        assert_eq!(acceptor.accept(&request, &options), Ok(3));
        let held = [1, 2, 3].map(|slot| acceptor.proposal(slot).is_some());
        assert_eq!(held, [false, false, true]);
    }
}
