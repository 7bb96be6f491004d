//! How far a cluster of Raft has recovered from its faults.

use super::peer::Mode;
use super::state::Raft;
use crate::base::recovery::Member;
use crate::base::{Cluster, Cost, Micros, NodeId, Recovery};
use crate::protocol::election;
use crate::protocol::machine::StateMachine;

/// A cluster has recovered when all running members follow one leader and have applied its log.
pub(super) fn of<M: StateMachine>(cluster: &Cluster<'_, Raft<M>>) -> Recovery {
    let options = cluster.options;
    let running = cluster.running();
    let ids: Vec<NodeId> = running.iter().map(|raft| raft.id).collect();
    let leader = running.iter().filter(|raft| raft.is_leader()).max_by_key(|raft| raft.term());
    let newest = leader.or(running.iter().max_by_key(|raft| raft.log().last()));
    let Some(newest) = newest else { return Recovery::default() };
    let (members, outsiders): (Vec<&Raft<M>>, Vec<&Raft<M>>) =
        running.iter().partition(|raft| newest.config().knows(raft.id));

    let follows = |raft: &Raft<M>| {
        leader.is_some_and(|leader| (raft.leader, raft.term()) == (Some(leader.id), leader.term()))
    };
    // Section 8: a leader knows what is committed only once it has committed an entry of its term.
    // Without the no-op that takes a write, and until then the members agree only on their logs.
    let waits_for_write = !options.no_op && !newest.knows_commit();
    let progress = |raft: &Raft<M>| match waits_for_write {
        true => raft.log().last_index().min(newest.log().last_index()),
        false => raft.applied,
    };
    // Thesis, 4.2.3: a removed node that does not know of its removal deposes leaders that are not protected.
    let disrupts = !options.protects_leader() && outsiders.iter().any(|raft| raft.may_campaign());
    let mut voters = members.iter().filter(|raft| raft.config().votes(raft.id));

    let times = election::times(options.election_timeout, options.heartbeat);
    // A follower's log is repaired with one round trip for each batch, or for each entry.
    let step = if options.fast_backtrack { u64::from(options.batch) } else { 1 };
    let repair = Micros(newest.log().last_index() / step * options.heartbeat.0);
    let works = members.iter().all(|raft| follows(raft));
    let config = newest.config();
    let waits = |id: NodeId| {
        let peer = newest.role.leader().and_then(|leader| leader.peer(id));
        peer.is_some_and(|peer| matches!(peer.mode, Mode::Snapshot { .. }))
            || config.future_voters().any(|learner| learner == id)
    };
    let member = |it: &&Raft<M>| Member::new(it.id, follows(it) && !waits(it.id), progress(it));
    Recovery {
        snapshot_bytes: Cost::of(&newest.disk.snapshot).bytes,
        // A new node may gain on the leader for one period before it stops.
        change: config.is_changing().then(|| Micros(2 * newest.join_period(true).0)),
        is_promised: !disrupts
            && config.has_quorum(&ids, None)
            && voters.all(|raft| raft.config().has_quorum(&ids, None)),
        bound: times.bound + repair,
        leader: leader.filter(|_| works).map(|leader| (leader.id, leader.term())),
        handovers: &["transfer", "remove"],
        members: members.iter().map(member).collect(),
        ..times
    }
}
