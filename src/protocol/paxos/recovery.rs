//! How far a cluster of Paxos has recovered from its faults.

use super::{Options, Paxos};
use crate::base::recovery::Member;
use crate::base::{Cost, Micros, Recovery};
use crate::protocol::election;

/// `running` has the nodes that have neither crashed nor paused.
pub(super) fn of(options: &Options, running: &[&Paxos]) -> Recovery {
    let Some(any) = running.first() else { return Recovery::default() };
    let acceptors = running.iter().filter(|node| node.is_acceptor()).count();
    let has_quorums = any.quorums().into_iter().all(|quorum| quorum <= acceptors);
    let recovery = match options.is_single() {
        true => single_decree(options, any.nodes, running),
        false => multi(options, running),
    };
    // Simple, 2.4: proposers that do not wait for each other may never finish.
    Recovery { is_promised: recovery.is_promised && has_quorums && options.back_off, ..recovery }
}

/// Once a running node knows the chosen value, all learn it. Each asks the others in turn.
fn single_decree(options: &Options, nodes: u16, running: &[&Paxos]) -> Recovery {
    Recovery {
        is_promised: options.ask > Micros::ZERO && running[0].acceptor.design.is_paxos(),
        latency: Micros(options.ask.0 / 4),
        timeout: options.ask,
        bound: Micros(2 * u64::from(nodes) * options.ask.0),
        members: running.iter().map(|node| Member::new(node.id, true, node.executed())).collect(),
        ..Recovery::default()
    }
}

/// All running nodes follow one leader, and execute what it has executed.
fn multi(options: &Options, running: &[&Paxos]) -> Recovery {
    let leaders = running.iter().filter(|node| node.proposer.leading().is_some());
    let leader = leaders.max_by_key(|node| node.leader_ballot);
    let follows = |node: &Paxos| {
        leader.is_some_and(|leader| {
            let ballot = leader.leader_ballot;
            (node.leader, node.leader_ballot) == (Some(leader.id), ballot)
                && node.promised() <= ballot
                && node.proposer.ballot().is_none_or(|own| own == ballot)
        })
    };
    let works = running.iter().all(|node| follows(node));
    let snapshot = leader.and_then(|leader| leader.learner.ledger.snapshot.as_ref());
    let times = election::times(options.election_timeout, options.heartbeat);
    Recovery {
        is_promised: true,
        bound: times.bound + running[0].snapshot_wait(),
        snapshot_bytes: Cost::of(&snapshot).bytes,
        leader: leader.filter(|_| works).map(|it| (it.id, u64::from(it.leader_ballot.round))),
        members: running.iter().map(|it| Member::new(it.id, follows(it), it.executed())).collect(),
        ..times
    }
}
