//! The learner: it counts votes to find out what is chosen (Simple, section 2.3), and executes the
//! commands in order.

use super::ledger::{Ledger, Snapshot};
use super::mutant::Arrivals;
use super::{Ballot, Command, Mutant, Options, Rule, Value, Values, Voters};
use crate::base::{Digest, Micros, NodeId, RequestId, explain};
use crate::protocol::machine::{KvMachine, KvOutput, Outcome, Replicated, Step};
use std::collections::VecDeque;
use std::ops::Range;
use std::sync::Arc;

/// A node ignores slots that are further than this beyond those that it has executed. A leader has
/// only one open slot for each waiting request.
const AHEAD_MAX: u64 = 1 << 16;

/// The votes for a slot, in the latest ballot of which there are any.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Tally {
    pub ballot: Ballot,
    pub value: Option<Value>,
    pub voters: Voters,
}

/// What a learner knows: its ledger, which survives a crash, and what follows from it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Learner {
    pub ledger: Ledger,
    /// The last slot that the learner has executed. Slots are executed in order.
    pub executed: u64,
    /// Digest of everything that it has executed.
    pub chain: u64,
    pub state: Replicated<KvMachine>,
    /// The votes for the slots after `executed`.
    pub tallies: VecDeque<Tally>,
    /// A leader has reported all slots up to this one as chosen.
    pub reported: u64,
}

impl Learner {
    /// A learner after a start, with the state of its last snapshot.
    pub(super) fn new(ledger: Ledger) -> Learner {
        let snapshot = ledger.snapshot.clone();
        let mut learner = Learner { ledger, ..Learner::default() };
        if let Some(snapshot) = snapshot {
            learner.resume(&snapshot);
        }
        learner
    }

    fn resume(&mut self, snapshot: &Snapshot) {
        let passed = snapshot.slot.saturating_sub(self.executed) as usize;
        self.tallies.drain(..passed.min(self.tallies.len()));
        self.executed = snapshot.slot;
        self.chain = snapshot.chain;
        self.state = snapshot.state.clone();
    }

    /// The first slot that the learner has not executed. Every slot before it is known to be
    /// chosen.
    pub(super) fn next(&self) -> u64 {
        self.executed + 1
    }

    /// Whether a slot is so far ahead that this node does not take part in it yet.
    pub(super) fn is_too_far(&self, slot: u64) -> bool {
        slot > self.next() + AHEAD_MAX
    }

    /// The value that the learner knows to be chosen for a slot, unless a snapshot covers the slot.
    pub(super) fn chosen(&self, slot: u64) -> Option<&Value> {
        self.ledger.value(slot)
    }

    /// The votes for a slot that is not executed yet.
    pub(super) fn tally(&self, slot: u64) -> Option<&Tally> {
        let place = slot.checked_sub(self.next())?;
        self.tallies.get(usize::try_from(place).ok()?)
    }

    fn tally_mut(&mut self, slot: u64) -> Option<&mut Tally> {
        let place = slot.checked_sub(self.next())?;
        if self.is_too_far(slot) {
            return None;
        }
        let place = place as usize;
        if self.tallies.len() <= place {
            self.tallies.resize(place + 1, Tally::default());
        }
        self.tallies.get_mut(place)
    }

    /// Begins to count the votes for a value that its own node proposes.
    pub(super) fn open(&mut self, slot: u64, ballot: Ballot, value: &Value) {
        if let Some(tally) = self.tally_mut(slot).filter(|tally| tally.ballot <= ballot) {
            *tally = Tally { ballot, value: Some(value.clone()), ..Tally::default() };
        }
    }

    /// Counts an acceptor's vote. Returns the acceptors that have voted for the value once they are a
    /// quorum, which makes the value chosen.
    ///
    /// Parliament, 2.1: a decree is passed by a ballot in which every priest of a quorum has voted.
    /// So votes of different ballots do not add up, even if they are for the same value.
    pub(super) fn count(
        &mut self,
        acceptor: NodeId,
        (slot, ballot, value): (u64, Ballot, &Value),
        quorum: usize,
        options: &Options,
        mutant: &mut Arrivals,
    ) -> Option<Voters> {
        if self.chosen(slot).is_some() {
            return None;
        }
        let next = self.next();
        let tally = self.tally_mut(slot)?;
        let mut adds_up = tally.ballot == ballot;
        if options.is(Mutant::CountsValues) {
            adds_up = tally.value.as_ref() == Some(value);
            explain::left_out(|| adds_up && tally.ballot != ballot);
        }
        if !adds_up {
            if ballot < tally.ballot {
                return None;
            }
            *tally = Tally { ballot, value: Some(value.clone()), ..Tally::default() };
        }
        let earlier = tally.voters;
        if !tally.voters.insert(acceptor) {
            explain::applied(Rule::RepeatedVote);
        }
        // A quorum consists of acceptors, so a duplicated vote counts once.
        let mut votes = tally.voters.len();
        if options.is(Mutant::VotesNotVoters) {
            votes = mutant.count(slot, earlier, next);
            explain::left_out(|| votes > tally.voters.len());
        }
        if votes < quorum {
            explain::reached();
            return None;
        }
        explain::decided("chosen");
        Some(tally.voters)
    }

    /// Writes into the ledger that a value is chosen; returns whether that is new.
    pub(super) fn learn(&mut self, slot: u64, value: &Value) -> bool {
        let is_new = self.chosen(slot).is_none() && slot >= self.next() && !self.is_too_far(slot);
        if is_new {
            explain::decided("learned");
            self.ledger.write(slot, value.clone());
        }
        is_new
    }

    /// The next value to execute. Simple, section 3: a command is executed when all commands before
    /// it have been.
    pub(super) fn advance(&mut self) -> Option<(u64, Value)> {
        let slot = self.next();
        let value = self.chosen(slot)?.clone();
        self.executed = slot;
        self.tallies.pop_front();
        Some((slot, value))
    }

    /// Executes a value; returns the outcome if it is a client's command.
    pub(super) fn apply(
        &mut self,
        slot: u64,
        value: &Value,
        now: Micros,
    ) -> Option<(RequestId, Outcome<KvOutput>)> {
        self.chain = Digest::of(&(self.chain, value.digest()));
        let Command::Machine { id, op } = value.command() else { return None };
        let mut step = Step::new(&(), slot, now);
        Some((*id, self.state.apply(&mut step, *id, op, true)))
    }

    /// Live, section 5.5: replaces the log with a snapshot of the state, which covers the slots up
    /// to the one that it returns. It does so after each `every` slots; 0 means never.
    pub(super) fn take_snapshot(&mut self, every: u32) -> Option<u64> {
        let (slot, every) = (self.executed, u64::from(every));
        if every == 0 || self.next() < self.ledger.start().saturating_add(every) {
            return None;
        }
        let state = self.state.clone();
        self.ledger.compact(Arc::new(Snapshot { slot, chain: self.chain, state }));
        Some(slot)
    }

    /// Takes over another node's snapshot, unless its own state is as new; returns whether it did.
    pub(super) fn install(&mut self, snapshot: &Arc<Snapshot>) -> bool {
        let is_newer = snapshot.slot > self.executed;
        if is_newer {
            self.resume(snapshot);
            self.ledger.compact(Arc::clone(snapshot));
        }
        is_newer
    }

    /// What the learner's own node has proposed in `ballot` for these slots and what is not known
    /// to be chosen, as runs of consecutive slots.
    pub(super) fn undecided(&self, slots: Range<u64>, ballot: Ballot) -> Vec<(u64, Values)> {
        let undecided = |slot| {
            // Votes in another ballot are for another node's proposal.
            let tally = self.tally(slot).filter(|tally| tally.ballot == ballot)?;
            tally.value.clone().filter(|_| self.chosen(slot).is_none())
        };
        let mut runs = Vec::new();
        let mut slot = slots.start;
        while slot < slots.end {
            let run: Vec<Value> = (slot..slots.end).map_while(undecided).collect();
            let next = slot + run.len() as u64 + 1;
            if !run.is_empty() {
                runs.push((slot, run.into_iter().collect()));
            }
            slot = next;
        }
        runs
    }

    /// Whether an acceptor's vote for one of these slots is missing.
    pub(super) fn lacks_vote(&self, mut slots: Range<u64>, acceptor: NodeId) -> bool {
        slots.any(|slot| self.tally(slot).is_none_or(|tally| !tally.voters.contains(acceptor)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// After how many of these votes three acceptors are a quorum: acceptor, round and value.
    fn chosen_after(mutant: Option<Mutant>, votes: &[(u16, u32, &str)]) -> Option<usize> {
        let options = Options { mutant, ..Options::default() };
        let (mut learner, mut arrivals) = (Learner::default(), Arrivals::default());
        let mut count = |(acceptor, round, value): &(u16, u32, &str)| {
            let ballot = Ballot { round: *round, node: NodeId(0) };
            let vote = (1, ballot, &Value::text(*value));
            learner.count(NodeId(*acceptor), vote, 3, &options, &mut arrivals)
        };
        votes.iter().position(|vote| count(vote).is_some()).map(|place| place + 1)
    }

    #[test]
    fn a_quorum_of_one_ballot_chooses() {
        let plain = [(0, 1, "A"), (1, 1, "A"), (2, 1, "A")];
        assert_eq!(chosen_after(None, &plain), Some(3));
        let ballots = [(0, 1, "A"), (1, 1, "A"), (2, 3, "A"), (0, 3, "A"), (1, 3, "A")];
        assert_eq!(chosen_after(None, &ballots), Some(5));
        assert_eq!(chosen_after(Some(Mutant::CountsValues), &ballots), Some(3));
        let repeated = [(0, 1, "A"), (0, 1, "A"), (1, 1, "A"), (1, 1, "A"), (2, 1, "A")];
        assert_eq!(chosen_after(None, &repeated), Some(5));
        assert_eq!(chosen_after(Some(Mutant::VotesNotVoters), &repeated), Some(3));
        let late = [(0, 2, "B"), (1, 1, "A"), (2, 1, "A"), (3, 1, "A")];
        assert_eq!(chosen_after(None, &late), None);
    }

    #[test]
    fn commands_are_executed_in_order_and_without_gaps() {
        let mut learner = Learner::default();
        assert!(learner.learn(2, &Value::text("B")) && !learner.learn(2, &Value::text("B")));
        assert_eq!(learner.advance(), None);
        assert!(learner.learn(1, &Value::text("A")));
        assert_eq!(learner.advance(), Some((1, Value::text("A"))));
        assert_eq!(learner.advance(), Some((2, Value::text("B"))));
        assert_eq!(learner.advance(), None);
        assert!(!learner.learn(learner.next() + AHEAD_MAX + 1, &Value::text("C")), "too far ahead");
    }

    #[test]
    fn a_snapshot_carries_the_state_to_another_learner() {
        let mut learner = Learner::default();
        for (slot, value) in [(1, "A"), (2, "B")] {
            assert_eq!(learner.take_snapshot(2), None);
            learner.learn(slot, &Value::text(value));
            let (slot, value) = learner.advance().expect("it is the next one");
            assert_eq!(learner.apply(slot, &value, Micros::ZERO), None);
        }
        assert_eq!(learner.take_snapshot(2), Some(2));
        let snapshot = learner.ledger.snapshot.clone().expect("it has just been taken");
        let mut other = Learner::default();
        assert!(other.install(&snapshot) && !other.install(&snapshot));
        assert_eq!((other.executed, other.chain), (2, learner.chain));
        assert_eq!(other.ledger, learner.ledger);
        assert_eq!(Learner::new(other.ledger.clone()), other, "a restart begins there");
    }

    #[test]
    fn a_leader_repeats_its_own_undecided_proposals() {
        let mut learner = Learner::default();
        let ballot = |round| Ballot { round, node: NodeId(0) };
        for (slot, round) in [(1, 2), (2, 2), (3, 2), (4, 2), (5, 3), (6, 2)] {
            learner.open(slot, ballot(round), &Value::text(slot.to_string()));
        }
        learner.learn(3, &Value::text("3"));
        let runs = learner.undecided(1..7, ballot(2));
        let runs = runs.iter().map(|(slot, values)| format!("{slot} {values}"));
        assert_eq!(runs.collect::<Vec<_>>(), ["1 [1, 2]", "4 [4]", "6 [6]"]);
    }
}
