//! A link delivers a forwarded request after its client has gone on.

use super::commands::locks::command::{Command, Refusal, Response};
use super::commands::locks::recent::{PAIRS_MAX, Recent};
use super::network::Network;
use super::{acquire, grant};
use synod::base::NodeId;
use synod::protocol::raft::Position;

struct Cluster {
    network: Network<()>,
    leader: NodeId,
    follower: NodeId,
}

type Sent = (NodeId, NodeId, String);

impl Cluster {
    fn new() -> Cluster {
        let mut network = Network::running(1, 3);
        let leader = network.settle("the start");
        Cluster { network, leader, follower: NodeId((leader.0 + 1) % 3) }
    }

    /// The follower passes a request on, and gives it up. Returns the message that has not arrived.
    fn stall(&mut self, command: Command) -> Sent {
        self.network.request(self.follower, (), command);
        self.network.step(self.follower).unwrap();
        let place = self.network.messages.iter().position(|it| it.2.contains("\"request\""));
        let sent = self.network.messages.remove(place.unwrap());
        assert!(is_unavailable(&self.response()));
        sent
    }

    fn response(&mut self) -> Response {
        let response = (0..1_000).find_map(|_| {
            self.network.tick();
            self.network.responses.pop()
        });
        response.unwrap().1
    }

    fn call(&mut self, node: NodeId, command: Command) -> Response {
        self.network.request(node, (), command);
        self.response()
    }

    /// Delivers a message. Returns whether the leader has logged anything, and the number of locks.
    fn deliver(&mut self, sent: Sent) -> (bool, usize) {
        self.network.settle("before the late request");
        let before = self.network.reports()[0].last;
        self.network.messages.push(sent);
        (0..20).for_each(|_| self.network.tick());
        self.network.settle("after the late request");
        let after = &self.network.reports()[0];
        (after.last > before, after.lock_count)
    }

    fn take_and_release(&mut self, node: NodeId, client: &str) {
        let Response::Held { token, .. } = self.call(node, acquire(client, "a")) else { panic!() };
        let released = self.call(node, release(client, token));
        assert_eq!(released, Response::Released { released: true });
    }
}

fn release(client: &str, token: u64) -> Command {
    Command::Release(grant(client, "a", token))
}

fn is_unavailable(response: &Response) -> bool {
    matches!(response, Response::Refused { error: Refusal::Unavailable, .. })
}

#[test]
fn a_late_acquire_takes_no_lock_also_behind_snapshots() {
    for (at_leader, others) in [(true, 0), (false, 0), (true, 40)] {
        let mut cluster = Cluster::new();
        let late = cluster.stall(acquire("ann", "a"));
        cluster.take_and_release(if at_leader { cluster.leader } else { cluster.follower }, "ann");
        (0..others).for_each(|_| cluster.take_and_release(cluster.leader, "bob"));
        assert_eq!(cluster.network.reports()[cluster.leader.index()].snapshot > 0, others > 0);
        assert_eq!(cluster.deliver(late), (false, 0));
    }
}

#[test]
fn a_late_copy_of_an_acquire_does_not_undo_the_release() {
    let mut cluster = Cluster::new();
    cluster.call(cluster.follower, acquire("ann", "a"));
    cluster.network.settle("the grant");
    let late = cluster.stall(acquire("ann", "a"));
    cluster.call(cluster.leader, release("ann", 1));
    assert_eq!(cluster.deliver(late), (false, 0));
}

#[test]
fn a_late_release_frees_no_grant_that_was_asked_for_again() {
    let mut cluster = Cluster::new();
    let held = cluster.call(cluster.follower, acquire("ann", "a"));
    let late = cluster.stall(release("ann", 1));
    assert_eq!(cluster.call(cluster.leader, acquire("ann", "a")), held);
    assert_eq!(cluster.deliver(late), (false, 1));
}

#[test]
fn a_request_stays_late_after_restarts() {
    let mut cluster = Cluster::new();
    let (from, _, json) = cluster.stall(acquire("ann", "a"));
    cluster.take_and_release(cluster.leader, "ann");
    cluster.network.ids().into_iter().for_each(|id| cluster.network.start(id).unwrap());
    let leader = cluster.network.settle("the restart");
    let from = if from == leader { cluster.leader } else { from };
    assert_eq!(cluster.deliver((from, leader, json)), (false, 0));
}

#[test]
fn other_old_requests_are_admitted() {
    let mut cluster = Cluster::new();
    let commands = [acquire("ann", "b"), acquire("cat", "a"), Command::Renew(grant("ann", "a", 1))];
    let old = commands.map(|command| cluster.stall(command));
    cluster.take_and_release(cluster.leader, "ann");
    (0..40).for_each(|_| cluster.take_and_release(cluster.leader, "bob"));
    for sent in old {
        assert!(cluster.deliver(sent).0);
    }
}

#[test]
fn a_follower_that_is_behind_serves_its_own_clients_across_snapshots() {
    let mut cluster = Cluster::new();
    let (leader, follower) = (cluster.leader, cluster.follower);
    let is_append = |it: &Sent| it.1 == follower && it.2.contains("\"command\"");
    let network = &mut cluster.network;
    let before = network.reports()[follower.index()].last;
    // Enough clients for a snapshot, before the follower misses its leader.
    for step in 0..2 {
        for token in 1..=20 {
            let name = token.to_string();
            let release = Command::Release(grant(&name, &name, token));
            network.request(follower, (), if step == 0 { acquire(&name, &name) } else { release });
        }
        while network.responses.len() < 20 {
            for id in network.ids() {
                network.step(id).unwrap();
                network.messages.retain(|it| !is_append(it));
            }
        }
        assert!(!network.responses.drain(..).any(|(_, it)| is_unavailable(&it)));
    }
    let reports = network.reports();
    assert!(reports[follower.index()].last == before && reports[leader.index()].snapshot > before);
}

#[test]
fn a_leader_that_forgets_pairs_refuses_only_senders_that_are_further_behind() {
    let at = |index| Position { term: 1, index: index as u64 };
    let (mut recent, origin) = (Recent::after(at(1)), (NodeId(1), 7));
    let of = |index: usize| acquire(&index.to_string(), "a");
    (2..2 * PAIRS_MAX + 10).for_each(|index| recent.note(&of(index), at(index), None));
    let kept = PAIRS_MAX + 10;
    assert!(recent.is_late(&of(5), origin, at(4)));
    assert!(recent.is_late(&of(kept + 1), origin, at(kept)));
    assert!(!recent.is_late(&of(kept), origin, at(kept)));
    assert!(!recent.is_late(&of(5), origin, at(kept)));
}

#[test]
fn serial_numbers_order_only_the_requests_of_one_start_of_one_follower() {
    let at = |index| Position { term: 1, index };
    let (mut recent, command) = (Recent::after(at(1)), acquire("ann", "a"));
    recent.note(&command, at(2), Some((NodeId(1), 7)));
    let origins = [(1, 8), (1, 6), (2, 8), (1, 1 << 40)];
    let late =
        origins.map(|(node, serial)| recent.is_late(&command, (NodeId(node), serial), at(1)));
    assert_eq!(late, [false, true, true, true]);
}
