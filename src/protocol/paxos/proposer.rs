//! The proposer: it chooses ballots, and finds out in phase 1 which value it must propose in phase
//! 2. "Simple" is Lamport's *Paxos Made Simple*; this is its section 2.2.

use super::lease::Lease;
use super::{Ballot, Mutant, Options, Promise, Report, Rule, Value, Voters};
use crate::base::{Micros, NodeId, RequestId, Schema, explain};
use crate::protocol::validate::Validity;
use serde::Serialize;
use std::collections::BTreeMap;

/// How often the time between two ballots doubles at most.
const DOUBLINGS_MAX: u32 = 4;

/// What a proposer has in memory, and the one number that survives a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Proposer {
    /// The highest round that the proposer has used. It survives a crash.
    pub round: u32,
    /// The highest ballot that the proposer has heard of.
    pub heard: Ballot,
    /// The ballot that the proposer works on, if any.
    pub attempt: Option<Box<Attempt>>,
    /// How many of the proposer's ballots in a row have failed.
    pub failures: u32,
    /// Single-decree: whether it was refused, and waits before it tries again.
    pub backs_off: bool,
    /// Single-decree: the value that it wants. It takes no other one while it works on a ballot.
    pub own_value: Option<Value>,
    /// Single-decree: the requests to answer once a value is chosen.
    pub waiting: Vec<RequestId>,
}

/// A ballot of the proposer's own.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Attempt {
    pub ballot: Ballot,
    /// The acceptors that have promised the ballot.
    pub promised: Voters,
    /// The acceptors that have refused it.
    pub refused: Voters,
    /// The acceptors that have voted in it, if the node already knows the chosen value. Until then
    /// its learner counts the votes.
    pub voted: Voters,
    pub phase: Phase,
}

/// How far a proposer has come with its ballot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    /// Phase 1: it collects promises, and what they report.
    Preparing(Reported),
    /// Phase 2 of single-decree Paxos: it has proposed a value.
    Proposing(Choice),
    /// Phase 2 of Multi-Paxos: it leads, and proposes a value for each slot.
    Leading(Leading),
}

/// A vote that an acceptor has reported in its promise.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Schema)]
#[schemars(rename = "PaxosMustView")]
pub struct ReportedVote {
    /// The accepted value.
    pub value: Value,
    /// The ballot in which the acceptor accepted the value.
    pub ballot: Ballot,
    /// The acceptor that reported it.
    pub acceptor: NodeId,
}

/// What the promises of a ballot have reported.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Reported {
    /// For each slot, the reported votes in order of arrival.
    pub votes: BTreeMap<u64, Vec<ReportedVote>>,
}

/// A proposed value, with the vote that made it necessary; without a vote if the proposer was free
/// to propose its own value.
pub(super) type Choice = (Value, Option<ReportedVote>);

/// What a leader keeps (Simple, section 3).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Leading {
    /// The first slot for which the leader has proposed nothing.
    pub next: u64,
    /// The last slot that the leader's predecessors may have used.
    pub recovered: u64,
    /// What `next` was at the last heartbeat. The proposals before it are old enough to be
    /// repeated.
    pub next_at_heartbeat: u64,
    pub lease: Lease,
}

impl Reported {
    /// The value rule, P2c (Simple, 2.2): the proposer must propose "the value of the highest-numbered proposal
    /// among all proposals numbered less than n accepted by the acceptors in S", its quorum. Returns
    /// that proposal, or `None` if the proposer is free to choose.
    pub(super) fn binding(&self, slot: u64) -> Option<&ReportedVote> {
        // Several acceptors may report the same proposal. `rev` makes the first report count.
        self.votes.get(&slot)?.iter().rev().max_by_key(|vote| vote.ballot)
    }

    /// The vote whose value the proposer adopts: the binding one, unless a mutant picks another.
    pub(super) fn adopted(&self, slot: u64, options: &Options) -> Option<&ReportedVote> {
        let adopted = match options.mutant {
            Some(Mutant::LowestAccepted) => self.lowest(slot),
            Some(Mutant::MostFrequent) => self.most_frequent(slot),
            _ => self.binding(slot),
        };
        explain::left_out(|| adopted.map(|it| &it.value) != self.binding(slot).map(|it| &it.value));
        adopted
    }
}

impl Proposer {
    /// A proposer after a start: it remembers its last round, and a ballot that its node has
    /// promised.
    pub(super) fn new(round: u32, promised: Ballot) -> Proposer {
        Proposer { round, heard: promised, ..Proposer::default() }
    }

    /// The ballot that the proposer works on.
    pub(super) fn ballot(&self) -> Option<Ballot> {
        self.attempt.as_ref().map(|attempt| attempt.ballot)
    }

    /// The ballot in which the proposer has proposed something.
    pub(super) fn phase_2(&self) -> Option<Ballot> {
        let attempt = self.attempt.as_ref()?;
        (!matches!(attempt.phase, Phase::Preparing(_))).then_some(attempt.ballot)
    }

    /// The leader's state, if the proposer leads.
    pub(super) fn leading(&self) -> Option<&Leading> {
        match &self.attempt.as_ref()?.phase {
            Phase::Leading(leading) => Some(leading),
            _ => None,
        }
    }

    /// The leader's ballot and its mutable state, if the proposer leads.
    pub(super) fn leading_mut(&mut self) -> Option<(Ballot, &mut Leading)> {
        let attempt = self.attempt.as_mut()?;
        match &mut attempt.phase {
            Phase::Leading(leading) => Some((attempt.ballot, leading)),
            _ => None,
        }
    }

    /// Single-decree: a client asks for `value`. Returns whether the proposer has to begin a ballot.
    pub(super) fn add_request(&mut self, id: RequestId, value: Value) -> bool {
        if !self.waiting.contains(&id) {
            self.waiting.push(id);
        }
        if self.attempt.is_none() {
            (self.own_value, self.failures) = (Some(value), 0);
        }
        self.attempt.is_none()
    }

    /// Phase 1 (a) (Simple, 2.2): "a proposer selects a proposal number n". Returns `None` once the
    /// rounds are used up.
    pub(super) fn prepare(&mut self, node: NodeId, options: &Options) -> Option<Ballot> {
        // Simple, 2.5: "each proposer remembers (in stable storage) the highest-numbered proposal
        // it has tried to issue and begins phase 1 with a higher proposal number than any it has
        // already used".
        let round = self.round.max(self.heard.round) + 1;
        if round > Ballot::ROUND_MAX {
            return None;
        }
        // Parliament, 2.2: the node's number is part of the ballot, so no two proposers share one.
        let mut ballot = Ballot { round, node };
        if options.is(Mutant::SharedBallots) {
            ballot.node = NodeId(0);
            explain::left_out(|| ballot.node != node);
        }
        explain::decided("prepared");
        self.round = round;
        self.heard = self.heard.max(ballot);
        self.backs_off = false;
        self.attempt = Some(Box::new(Attempt {
            ballot,
            promised: Voters::default(),
            refused: Voters::default(),
            voted: Voters::default(),
            phase: Phase::Preparing(Reported::default()),
        }));
        Some(ballot)
    }

    /// Counts an acceptor's promise, and notes what it reports.
    ///
    /// # Errors
    /// Why the promise does not count.
    pub(super) fn add_promise(
        &mut self,
        acceptor: NodeId,
        promise: &Promise,
        options: &Options,
    ) -> Validity {
        const OVER: &str = "a promise for a ballot that is over";
        let Attempt { ballot, promised, phase, .. } = &mut **self.attempt.as_mut().ok_or(OVER)?;
        let Phase::Preparing(reported) = phase else {
            let late = promise.ballot == *ballot;
            return Err(if late { "a promise that is no longer needed" } else { OVER });
        };
        // A promise counts for one ballot only: since the acceptor made it, it may have accepted
        // something in a ballot in between.
        let mut counts = promise.ballot == *ballot;
        if options.is(Mutant::StalePromises) {
            counts |= promise.ballot < *ballot && promise.ballot.node == ballot.node;
        }
        if !counts {
            explain::applied(Rule::IgnoreOldPromise);
            return Err(OVER);
        }
        if !promised.insert(acceptor) {
            explain::applied(Rule::IgnoreRepeatedPromise);
            return Err("a promise that is already counted");
        }
        explain::applied(Rule::CountPromise);
        if promise.ballot != *ballot {
            explain::applied(Rule::CountOldPromise);
            explain::left_out(|| true);
        }
        let accepted = promise.reports.as_slice().iter().filter(|report| !report.ballot.is_none());
        for Report { slot, ballot, value, .. } in accepted {
            let vote = ReportedVote { ballot: *ballot, value: value.clone(), acceptor };
            reported.votes.entry(*slot).or_default().push(vote);
        }
        Ok(())
    }

    /// Notes that an acceptor refuses `ballot`, because it has promised `later`.
    pub(super) fn add_refusal(&mut self, by: NodeId, ballot: Ballot, later: Ballot) -> Validity {
        self.heard = self.heard.max(later);
        let attempt = self.attempt.as_mut().filter(|attempt| attempt.ballot == ballot);
        attempt.ok_or("a refusal of a ballot that is over")?.refused.insert(by);
        Ok(())
    }

    /// Counts a vote in the proposer's ballot. Returns the voters once there are `needed` of them.
    pub(super) fn add_vote(&mut self, by: NodeId, ballot: Ballot, needed: usize) -> Option<Voters> {
        self.phase_2().filter(|own| *own == ballot)?;
        let voted = &mut self.attempt.as_mut()?.voted;
        if !voted.insert(by) {
            explain::applied(Rule::RepeatedVote);
        }
        (voted.len() >= needed).then_some(*voted)
    }

    /// Ends phase 1 once `needed` acceptors have promised the ballot, and returns what they
    /// reported.
    pub(super) fn finish_phase_1(&mut self, needed: usize) -> Option<Reported> {
        let attempt = self.attempt.as_mut()?;
        match &mut attempt.phase {
            Phase::Preparing(reported) if attempt.promised.len() >= needed => {
                explain::decided("elected");
                Some(std::mem::take(reported))
            }
            _ => None,
        }
    }

    /// Phase 2 (a) of single-decree Paxos (Simple, 2.2): it proposes "a value v, where v is the
    /// value of the highest-numbered proposal among the responses, or is any value if the responses
    /// reported no proposals".
    pub(super) fn choose(&self, reported: Reported, options: &Options) -> Option<Choice> {
        let own = || self.own_value.clone().map(|value| (value, None));
        let bound = reported.adopted(1, options);
        let mut choice = bound.map(|vote| (vote.value.clone(), Some(vote.clone()))).or_else(own);
        if options.is(Mutant::KeepsOwnValue) {
            choice = own().or(choice);
            explain::left_out(|| {
                bound.zip(self.own_value.as_ref()).is_some_and(|(it, own)| it.value != *own)
            });
        }
        explain::applied(match (choice.as_ref()?, bound) {
            ((_, Some(_)), _) => Rule::AdoptReportedValue,
            (_, Some(_)) => Rule::IgnoreReportedValue,
            (_, None) => Rule::ProposeOwnValue,
        });
        explain::decided("proposed");
        choice
    }

    /// Multi-Paxos: takes the first slot for which the leader has proposed nothing.
    pub(super) fn next_slot(&mut self) -> Option<u64> {
        let (_, leading) = self.leading_mut()?;
        leading.next += 1;
        Some(leading.next - 1)
    }

    /// Single-decree: the proposer's ballot has failed, and it waits. Returns the range of times to
    /// wait.
    pub(super) fn back_off(&mut self, options: &Options) -> [Micros; 2] {
        let range = options.back_off_span.map(|time| self.lengthened(time));
        (self.failures, self.backs_off) = (self.failures.saturating_add(1), true);
        range
    }

    /// Single-decree: the time for its ballot, or its wait, is over. Returns whether it tries again.
    pub(super) fn time_out(&mut self) -> bool {
        if self.attempt.is_some() && !self.backs_off {
            self.failures = self.failures.saturating_add(1);
        }
        self.attempt.is_some()
    }

    /// Single-decree: the value is known, so it stops. Returns the requests to answer.
    pub(super) fn finish(&mut self) -> Vec<RequestId> {
        (self.attempt, self.backs_off) = (None, false);
        std::mem::take(&mut self.waiting)
    }

    /// A time that doubles with each ballot in a row that has failed, up to a limit.
    pub(super) fn lengthened(&self, time: Micros) -> Micros {
        Micros(time.0 << self.failures.min(DOUBLINGS_MAX))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::paxos::Mode;

    fn ballot(round: u32, node: u16) -> Ballot {
        Ballot { round, node: NodeId(node) }
    }

    /// The promise of an acceptor that has accepted a value in a ballot of some round, or nothing.
    fn promise(ballot: Ballot, accepted: Option<(u32, &str)>) -> Promise {
        let report = accepted.map(|(round, value)| Report {
            slot: 1,
            ballot: Ballot { round, node: NodeId(0) },
            value: Value::text(value),
            chosen: false,
        });
        Promise { ballot, reports: report.into_iter().collect(), snapshot: None }
    }

    /// The value that a proposer with the value "own" proposes after these promises.
    fn choice(mutant: Option<Mutant>, accepted: &[Option<(u32, &str)>]) -> String {
        let options = Options { mode: Mode::Single, mutant, ..Options::default() };
        let mut proposer = Proposer::new(6, Ballot::NONE);
        proposer.own_value = Some(Value::text("own"));
        let ballot = proposer.prepare(NodeId(4), &options).expect("rounds are left");
        for (acceptor, accepted) in accepted.iter().enumerate() {
            let counted = proposer.add_promise(
                NodeId(acceptor as u16),
                &promise(ballot, *accepted),
                &options,
            );
            assert_eq!(counted, Ok(()));
        }
        assert!(proposer.clone().finish_phase_1(accepted.len() + 1).is_none());
        let reported = proposer.finish_phase_1(accepted.len()).expect("a quorum has promised");
        proposer.choose(reported, &options).expect("it has a value of its own").0.to_string()
    }

    #[test]
    fn the_value_of_the_highest_reported_ballot_must_be_proposed() {
        assert_eq!(choice(None, &[None, None]), "own");
        assert_eq!(choice(None, &[None, Some((1, "A"))]), "A");
        let accepted = [Some((2, "A")), Some((3, "B")), Some((1, "C")), Some((1, "C"))];
        for (mutant, value) in [
            (None, "B"),
            (Some(Mutant::LowestAccepted), "C"),
            (Some(Mutant::MostFrequent), "C"),
            (Some(Mutant::KeepsOwnValue), "own"),
        ] {
            assert_eq!(choice(mutant, &accepted), value, "{mutant:?}");
        }
    }

    #[test]
    fn a_ballot_is_higher_than_all_that_were_used_or_heard_of() {
        let options = Options::default();
        let mut proposer = Proposer::new(3, ballot(5, 1));
        assert_eq!(proposer.prepare(NodeId(0), &options), Some(ballot(6, 0)));
        proposer.heard = ballot(Ballot::ROUND_MAX, 2);
        assert_eq!(proposer.prepare(NodeId(0), &options), None, "the rounds are used up");
        let shared = Options { mutant: Some(Mutant::SharedBallots), ..options };
        let mut proposers = [1, 2].map(|_| Proposer::new(0, Ballot::NONE));
        let ballots = [0, 1].map(|n: usize| proposers[n].prepare(NodeId(n as u16), &shared));
        assert_eq!(ballots[0], ballots[1]);
    }

    #[test]
    fn a_promise_counts_once_and_for_its_own_ballot() {
        for (mutant, earlier) in [
            (None, Err("a promise for a ballot that is over")),
            (Some(Mutant::StalePromises), Ok(())),
        ] {
            let options = Options { mutant, ..Options::default() };
            let mut proposer = Proposer::new(1, Ballot::NONE);
            proposer.prepare(NodeId(0), &options);
            let mut add = |acceptor, ballot| {
                proposer.add_promise(NodeId(acceptor), &promise(ballot, None), &options)
            };
            assert_eq!(add(1, ballot(2, 0)), Ok(()));
            assert_eq!(add(1, ballot(2, 0)), Err("a promise that is already counted"));
            assert_eq!(add(2, ballot(1, 0)), earlier);
        }
    }
}
