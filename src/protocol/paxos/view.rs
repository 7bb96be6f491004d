//! What a node shows of itself: everything for the inspector, and a few numbers for the picture.

use super::proposer::{Attempt, Phase, ReportedVote};
use super::{Ballot, BallotView, Mode, Paxos, Proposal, Reads, Report, RoleName, Value, Voters};
use crate::base::wiring::summary;
use crate::base::{Micros, NodeId, Schema};
use crate::protocol::machine::KvMachine;
use serde::Serialize;

/// The newest slots that a view shows.
const SLOTS_SHOWN: u64 = 64;

/// A node in full.
#[derive(Clone, Debug, PartialEq, Serialize, Schema)]
#[schemars(rename = "PaxosView")]
pub struct View {
    /// Whether one value is decided, or many.
    pub mode: Mode,
    /// The name of the node's role.
    pub role: &'static str,
    /// Whether the node is an acceptor.
    pub acceptor: bool,
    /// How many acceptors there are.
    pub acceptors: u16,
    /// How many have to promise, and how many have to accept.
    pub quorums: [usize; 2],
    /// As acceptor: the latest ballot that the node has promised.
    pub promised: Ballot,
    /// As acceptor of single-decree Paxos: the proposal of the latest ballot that the node
    /// accepted.
    pub accepted: Option<VoteView>,
    /// As proposer: the node's current ballot.
    pub proposer: Option<ProposerView>,
    /// As proposer: the highest round that the node has used.
    pub round: u32,
    /// As proposer of single-decree Paxos: the value that a client asked the node to propose.
    pub wish: Option<Value>,
    /// How many clients wait to hear what is chosen.
    pub waiting: usize,
    /// Single-decree: what the node did in each ballot.
    pub ballots: Vec<BallotView>,
    /// As learner of single-decree Paxos: what is chosen.
    pub decided: Option<Value>,
    /// The last slot that the node has executed. All slots up to it are chosen.
    pub executed: u64,
    /// The last slot for which the node has a value.
    pub last: u64,
    /// The node's slots in Multi-Paxos, the last 64 at most.
    pub slots: Vec<SlotView>,
    /// The last slot that the node's snapshot covers; 0 for none.
    pub snapshot: u64,
    /// The leader, as far as it knows.
    pub leader: Option<NodeId>,
    /// The replicated machine.
    pub machine: KvMachine,
    /// Until when the node's lease holds, in milliseconds of its own clock.
    #[serde(rename = "lease_until_ms")]
    pub lease_until: Option<Micros>,
    /// Until when the node refuses proposers other than the leader, in milliseconds of its own
    /// clock.
    #[serde(rename = "guards_until_ms")]
    pub guards_until: Option<Micros>,
}

/// A value that was accepted.
pub type VoteView = Proposal;

/// A proposer's current ballot.
#[derive(Clone, Debug, PartialEq, Serialize, Schema)]
#[schemars(rename = "PaxosProposerView")]
pub struct ProposerView {
    /// 1 or 2.
    pub phase: u8,
    /// The proposer's ballot.
    pub ballot: Ballot,
    /// The acceptors that have promised the ballot.
    pub promised: Voters,
    /// The acceptors that have refused it.
    pub refused: Voters,
    /// In phase 2: the acceptors that have voted for the first slot that is not executed yet.
    pub accepted: Voters,
    /// How many are needed in this phase.
    pub needed: usize,
    /// The proposer was refused and waits before it tries again.
    pub backs_off: bool,
    /// Single-decree, phase 2: what it proposes.
    pub value: Option<Value>,
    /// Single-decree: the value that the proposer must propose, by the promises so far.
    pub must: Option<MustView>,
}

/// A reported vote whose value a proposer must adopt (P2c).
pub type MustView = ReportedVote;

/// A slot of Multi-Paxos.
#[derive(Clone, Debug, PartialEq, Serialize, Schema)]
#[schemars(rename = "PaxosSlotView")]
pub struct SlotView {
    /// The slot's number.
    pub slot: u64,
    /// The ballot in which a value was accepted here.
    pub ballot: Ballot,
    /// The value: the chosen one if that is known, else the accepted one.
    pub value: Value,
    /// Whether the value is a no-op.
    pub noop: bool,
    /// Whether the node knows it to be chosen.
    pub chosen: bool,
    /// As leader: who has accepted it, while it is not chosen.
    pub voters: Voters,
}

impl View {
    pub(super) fn of(paxos: &Paxos) -> View {
        let single = paxos.is_single();
        View {
            mode: paxos.options.mode,
            role: RoleName::NAMES[paxos.role() as usize],
            acceptor: paxos.is_acceptor(),
            acceptors: paxos.acceptors,
            quorums: paxos.own_quorums(),
            promised: paxos.promised(),
            accepted: paxos.accepted(1).filter(|_| single).cloned(),
            proposer: proposer_view(paxos),
            round: paxos.proposer.round,
            wish: paxos.proposer.own_value.clone(),
            waiting: paxos.proposer.waiting.len(),
            ballots: paxos.acceptor.record.ballots().to_vec(),
            decided: paxos.chosen(1).filter(|_| single).cloned(),
            executed: paxos.learner.executed,
            last: last(paxos),
            slots: if single { Vec::new() } else { slots(paxos) },
            snapshot: paxos.learner.ledger.snapshot.as_ref().map_or(0, |snapshot| snapshot.slot),
            leader: paxos.leader,
            machine: paxos.learner.state.machine.clone(),
            lease_until: paxos.proposer.leading().and_then(|leading| leading.lease.until),
            guards_until: paxos
                .grant
                .filter(|_| paxos.options.reads == Reads::Lease)
                .map(|grant| grant.until),
        }
    }
}

/// The last slot for which a node has a value.
fn last(paxos: &Paxos) -> u64 {
    paxos.acceptor.accepted.end().max(paxos.learner.ledger.end()) - 1
}

/// The acceptors that have voted for what a proposer has proposed for the next slot.
fn voters(paxos: &Paxos, attempt: &Attempt) -> Voters {
    let tally = paxos.learner.tally(paxos.learner.next());
    let own = tally.filter(|tally| tally.ballot == attempt.ballot);
    own.map_or(attempt.voted, |tally| tally.voters)
}

fn proposer_view(paxos: &Paxos) -> Option<ProposerView> {
    let attempt = paxos.proposer.attempt.as_ref()?;
    let [first, second] = paxos.own_quorums();
    let view = ProposerView {
        phase: 2,
        ballot: attempt.ballot,
        promised: attempt.promised,
        refused: attempt.refused,
        accepted: voters(paxos, attempt),
        needed: second,
        backs_off: paxos.proposer.backs_off,
        value: None,
        must: None,
    };
    Some(match &attempt.phase {
        Phase::Preparing(reported) => {
            let must = reported.adopted(1, &paxos.options).filter(|_| paxos.is_single()).cloned();
            ProposerView { phase: 1, accepted: Voters::default(), needed: first, must, ..view }
        }
        Phase::Proposing((value, bound)) => {
            ProposerView { value: Some(value.clone()), must: bound.clone(), ..view }
        }
        Phase::Leading(_) => view,
    })
}

fn slots(paxos: &Paxos) -> Vec<SlotView> {
    let ledger = &paxos.learner.ledger;
    let first = ledger.start().max((last(paxos) + 1).saturating_sub(SLOTS_SHOWN));
    let view = |Report { slot, ballot, value, chosen }| {
        let tally = paxos.learner.tally(slot).filter(|_| !chosen);
        SlotView {
            slot,
            ballot,
            noop: value.is_noop(),
            value,
            chosen,
            voters: tally.map_or(Voters::default(), |tally| tally.voters),
        }
    };
    paxos.acceptor.reports(first, ledger).map(view).collect()
}

summary! {
    /// Shows the node's own ballot while it runs one, and otherwise the ballot that it has promised.
    /// Leader -1 means no leader, and round 0 means no ballot.
    fn summary(paxos: &Paxos) {
        let [first, second] = paxos.own_quorums();
        let (ballot, votes, needed) = match &paxos.proposer.attempt {
            None => (paxos.promised().max(paxos.leader_ballot), 0, second),
            Some(attempt) if matches!(attempt.phase, Phase::Preparing(_)) => {
                (attempt.ballot, attempt.promised.len(), first)
            }
            Some(attempt) => (attempt.ballot, voters(paxos, attempt).len(), second),
        };
        let slot = if paxos.is_single() { 1 } else { paxos.learner.next() };
        let accepted = paxos.accepted(slot).map_or(Ballot::NONE, |vote| vote.ballot);
        [
            role: paxos.role() as u8,
            epoch: ballot.epoch(),
            round: ballot.round,
            of: ballot.node.0,
            votes: votes,
            needed: needed,
            accepted_round: accepted.round,
            accepted_of: accepted.node.0,
            executed: paxos.executed(),
            last: last(paxos),
            leader: paxos.leader.map_or(-1, |node| i32::from(node.0)),
            backs_off: u8::from(paxos.proposer.backs_off),
            single: u8::from(paxos.is_single()),
        ]
    }
}

/// Roughly how many bytes a clone does not share: the last chunks of the logs, the lists of their
/// other chunks, and what a proposer and a learner have in memory.
pub(super) fn weight(paxos: &Paxos) -> usize {
    let slots = paxos.acceptor.accepted.len() + paxos.learner.ledger.len();
    let attempt = paxos.proposer.attempt.as_ref().map_or(0, |attempt| match &attempt.phase {
        Phase::Preparing(reported) => 256 + reported.votes.len() * 64,
        _ => 256,
    });
    let tallies = paxos.learner.tallies.len() * 64;
    size_of::<Paxos>() + (slots % 512) * 16 + slots / 256 * 8 + attempt + tallies
}
