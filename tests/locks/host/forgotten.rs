//! Each rule of `survey.rs` at the moment when it matters, and the command that ends the wait. `lost_disks.rs` mixes them.

use super::acquire;
use super::commands::locks::command::Response;
use super::device::Device;
use super::network::{Network, TICK};
use synod::base::{Micros, NodeId};

type Sent = (NodeId, NodeId, String);

/// Three nodes. Only the `leader` and the `witness` have stored the grant of the lock `a`.
struct Cluster {
    network: Network<()>,
    leader: NodeId,
    witness: NodeId,
    behind: NodeId,
}

fn is_survey((.., json): &Sent) -> bool {
    json.contains("\"question\"") || json.contains("\"answer\"")
}

impl Cluster {
    fn new() -> Cluster {
        let mut network = Network { keeps_order: true, batch: 2, ..Network::new(1, 3) };
        network.ids().into_iter().for_each(|id| network.start(id).unwrap());
        let leader = network.settle("the start");
        let [witness, behind] = [1, 2].map(|step| NodeId((leader.0 + step) % 3));
        network.nodes[behind.index()] = None;
        for lock in ["u", "v", "w", "x", "y", "z", "a"] {
            network.request(leader, (), acquire("ann", lock));
        }
        network.settle("the grant");
        network.start(behind).unwrap();
        network.messages.clear();
        network.responses.clear();
        Cluster { network, leader, witness, behind }
    }

    fn wipe(&mut self, id: NodeId) {
        self.network.devices[id.index()] = Device::default();
        self.network.start(id).unwrap();
    }

    /// Drops each message that is not `delivered`, and returns those.
    fn pass(&mut self, ms: u64, delivered: impl Fn(&Sent) -> bool) -> Vec<Sent> {
        let mut dropped = Vec::new();
        for _ in 0..ms / 20 {
            self.network.now += TICK;
            for id in self.network.ids() {
                dropped.extend(self.network.messages.extract_if(.., |it| !delivered(it)));
                self.network.step(id).unwrap();
            }
        }
        dropped
    }

    /// Stops the leader. The two others must not elect one of themselves. Returns what the witness says.
    fn waits_without_leader(&mut self) -> String {
        self.network.nodes[self.leader.index()] = None;
        let leader = self.leader;
        self.pass(5_000, |it| it.0 != leader);
        assert!(self.network.reports().iter().all(|it| it.leader.is_none()));
        self.said_by(self.witness)
    }

    fn said_by(&self, id: NodeId) -> String {
        let (replica, _) = self.network.nodes[id.index()].as_ref().unwrap();
        replica.report(false).refusals.concat()
    }

    fn returns_with_each_grant(&mut self) {
        self.network.start(self.leader).unwrap();
        self.network.settle("with all nodes");
        assert_eq!(Vec::from_iter(self.network.reports().iter().map(|it| it.lock_count)), [7; 3]);
    }
}

#[test]
fn an_empty_node_waits_for_each_other_node_and_names_the_command() {
    let mut cluster = Cluster::new();
    cluster.wipe(cluster.witness);
    let said = cluster.waits_without_leader();
    let command = format!("`synod locks force-start --without {}`", cluster.leader);
    assert!(said.contains(&command) && cluster.network.log.contains(&said), "{said}");
    cluster.returns_with_each_grant();
}

#[test]
fn an_answer_to_an_earlier_start_does_not_count() {
    let mut cluster = Cluster::new();
    let (leader, witness) = (cluster.leader, cluster.witness);
    cluster.wipe(witness);
    let old = cluster.pass(100, |it| it.0 != leader);
    let old = old.into_iter().find(|it| it.2.contains("\"answer\"")).unwrap();
    cluster.network.nodes[leader.index()] = None;
    cluster.wipe(witness);
    cluster.network.messages.push(old);
    cluster.pass(100, |_| true);
    assert!(cluster.waits_without_leader().contains(&format!("waits for node {leader}:")));
}

#[test]
fn a_node_below_its_floor_helps_no_shorter_log_to_lead() {
    for (restarts, has_a_part) in [(false, false), (true, false), (false, true), (true, true)] {
        let mut cluster = Cluster::new();
        let (witness, behind) = (cluster.witness, cluster.behind);
        cluster.wipe(witness);
        cluster.pass(100, is_survey);
        if has_a_part {
            // Its log is then newer than that of the node that is behind.
            let is_early = |it: &Sent| it.1 != behind && !it.2.contains("\"lock\":\"a\"");
            cluster.pass(1_500, is_early);
            let reports = cluster.network.reports();
            assert!(reports[witness.index()].last > reports[behind.index()].last);
        }
        if restarts {
            cluster.network.start(witness).unwrap();
        }
        let said = cluster.waits_without_leader();
        assert!(said.contains("waits for entry 9 of term"), "{said}");
        cluster.returns_with_each_grant();
    }
}

/// Returns whether a deposed leader gives out a lock of the next term, with the help of an empty node.
fn deposed_leader_grants(gets_answers: bool) -> bool {
    let mut cluster = Cluster::new();
    let (old, witness) = (cluster.leader, cluster.witness);
    let (paused, since) = (cluster.network.nodes[old.index()].take(), cluster.network.now);
    let new = cluster.network.settle("the second term");
    cluster.network.request(new, (), acquire("bob", "b"));
    cluster.network.settle("the grant of the second term");
    cluster.network.responses.clear();
    // Its clock has stood still, so it still leads.
    let pause = cluster.network.now.since(since);
    cluster.network.nodes[old.index()] =
        paused.map(|(replica, started)| (replica, started + pause));
    assert_eq!(new, witness);
    cluster.wipe(cluster.behind);
    cluster.network.request(old, (), acquire("cat", "b"));
    cluster.pass(2_000, |it| (gets_answers && is_survey(it)) || (it.0 != new && it.1 != new));
    cluster.network.responses.iter().any(|it| matches!(it.1, Response::Held { .. }))
}

#[test]
fn an_empty_node_does_not_help_a_deposed_leader() {
    assert_eq!([false, true].map(deposed_leader_grants), [false; 2]);
}

#[test]
fn an_empty_node_gives_no_second_vote_in_a_term() {
    let mut network = Network::<()> { keeps_order: true, ..Network::running(1, 3) };
    network.settle("the start");
    network.ids().into_iter().for_each(|id| network.start(id).unwrap());
    network.messages.clear();
    let mut cluster = Cluster { network, leader: NodeId(0), witness: NodeId(1), behind: NodeId(2) };
    // The nodes 0 and 2 stand in term 2, and their requests are delayed.
    let is_request = |it: &Sent| it.2.contains("\"request_vote\"");
    let delayed = cluster.pass(1_000, |it| {
        let is_with_witness = if it.2.contains("_reply") { it.0 } else { it.1 } == NodeId(1);
        is_with_witness && !is_request(it)
    });
    let request = |from| {
        let is_first = |it: &&Sent| (it.0, it.1) == (NodeId(from), NodeId(1)) && is_request(it);
        delayed.iter().rfind(is_first).unwrap().clone()
    };
    let term = |sent: &Sent| {
        serde_json::from_str::<serde_json::Value>(&sent.2).unwrap()["body"]["raft"][0]["term"]
            .as_u64()
    };
    let newest = [request(0), request(2)].into_iter().max_by_key(term).unwrap();
    let is_granted = |cluster: &mut Cluster| {
        cluster.network.messages = vec![newest.clone()];
        cluster.network.step(NodeId(1)).unwrap();
        cluster.network.messages.drain(..).any(|it| it.2.contains("\"granted\":true"))
    };
    assert!(is_granted(&mut cluster));
    cluster.wipe(NodeId(1));
    cluster.pass(100, is_survey);
    assert_eq!(Some(cluster.network.reports()[1].term), term(&newest));
    assert!(!is_granted(&mut cluster));
}

#[test]
fn a_journal_that_has_lost_its_end_counts_as_a_lost_disk() {
    for seed in 0..8 {
        let mut cluster = Cluster::new();
        let mut rng = Network::<()>::new(seed, 1).rng;
        cluster.network.devices[cluster.witness.index()].cut_journal(&mut rng);
        cluster.network.start(cluster.witness).unwrap();
        assert!(cluster.waits_without_leader().contains("without a whole journal"));
        cluster.returns_with_each_grant();
    }
}

#[test]
fn an_older_copy_of_a_journal_counts_as_a_lost_disk() {
    for restarts in 0..3 {
        let mut cluster = Cluster::new();
        let (leader, witness, behind) = (cluster.leader, cluster.witness, cluster.behind);
        let device = cluster.network.devices[witness.index()].clone();
        let copy = device.journal();
        cluster.network.request(leader, (), acquire("ann", "b"));
        cluster.pass(100, |it| it.1 != behind);
        (0..restarts).for_each(|_| cluster.network.start(witness).unwrap());
        // The first start gives the copy a new number. It must not make it whole.
        device.replace_journal(Some(&copy));
        (0..2).for_each(|_| cluster.network.start(witness).unwrap());
        assert!(cluster.waits_without_leader().contains("without a whole journal"));
        cluster.network.start(leader).unwrap();
        cluster.network.settle("with all nodes");
        assert_eq!(cluster.network.reports()[witness.index()].lock_count, 8);
    }
}

#[test]
fn a_majority_without_whole_journals_waits_for_the_command() {
    for cuts in [[false, false], [true, false], [true, true]] {
        let mut cluster = Cluster::new();
        let lost = [cluster.leader, cluster.witness];
        for (id, is_cut) in lost.into_iter().zip(cuts) {
            let device = &cluster.network.devices[id.index()];
            let journal = device.journal();
            let first = journal.split_inclusive(|byte| *byte == b'\n').next();
            device.replace_journal(first.filter(|_| is_cut));
            cluster.network.start(id).unwrap();
        }
        cluster.pass(3_000, |_| true);
        assert!(cluster.network.reports().iter().all(|it| it.leader.is_none()), "{cuts:?}");
        assert!(
            lost.iter().all(|id| cluster.said_by(*id).contains("a majority has no whole journal"))
        );
        cluster.network.force(&[]);
        cluster.network.settle("after the command");
    }
}

#[test]
fn a_node_counts_its_own_entries_against_a_new_cluster() {
    let mut network = Network::<()> { keeps_order: true, ..Network::running(1, 3) };
    // The nodes are whole, and have elected nobody yet.
    (0..8).for_each(|_| network.tick());
    network.nodes[2] = None;
    network.settle("the start");
    network.start(NodeId(0)).unwrap();
    let copy = network.devices[0].journal();
    network.start(NodeId(0)).unwrap();
    network.devices[0].replace_journal(Some(&copy));
    network.devices[1] = Device::default();
    network.messages.clear();
    network.ids().into_iter().for_each(|id| network.start(id).unwrap());
    (0..150).for_each(|_| network.tick());
    assert_eq!(Vec::from_iter(network.reports().iter().map(|it| it.waiting)), [true, true, false]);
}

#[test]
fn answers_from_before_a_second_loss_do_not_count() {
    let mut network = Network::<()> { keeps_order: true, ..Network::running(1, 5) };
    let leader = network.settle("the start");
    let [first, witness, behind] = [1, 2, 3].map(|step| NodeId((leader.0 + step) % 5));
    let mut cluster = Cluster { network, leader, witness, behind };
    let joins = |it: &Sent, a, b| [(a, b), (b, a)].contains(&(it.0, it.1));
    cluster.network.request(leader, (), acquire("ann", "a"));
    cluster.pass(60, |it| joins(it, leader, first));
    cluster.wipe(first);
    cluster.pass(40, |it| is_survey(it) && !joins(it, leader, first));
    // The leader still counts the lost copy.
    cluster.pass(140, |it| joins(it, leader, witness));
    assert!(matches!(cluster.network.responses[..], [((), Response::Held { .. })]));
    cluster.network.nodes[witness.index()] = None;
    cluster.network.messages.clear();
    cluster.wipe(leader);
    cluster.pass(3_000, |_| true);
    assert!(cluster.network.reports().iter().all(|it| it.leader.is_none()));
    cluster.network.start(witness).unwrap();
    cluster.network.settle("with all nodes");
    assert_eq!(cluster.network.reports()[0].lock_count, 1);
}

#[test]
fn a_node_catches_up_if_its_cut_journal_shows_replaced_entries_again() {
    let mut cluster = Cluster::new();
    let old = cluster.network.settle("with all nodes");
    for lock in ["b", "c", "d", "e"] {
        cluster.network.request(old, (), acquire("bob", lock));
    }
    cluster.pass(2_000, |it| it.0 != old && it.1 != old);
    // Its log is now longer than the one that the next leader gives it.
    let cut = cluster.network.devices[old.index()].journal();
    assert_ne!(cluster.network.settle("with the next leader"), old);
    cluster.network.devices[old.index()] = Device::with(&cut);
    cluster.network.start(old).unwrap();
    cluster.network.settle("after the loss");
    assert_eq!(Vec::from_iter(cluster.network.reports().iter().map(|it| it.lock_count)), [7; 3]);
}

#[test]
fn a_released_floor_keeps_a_shorter_log_from_leading() {
    let mut network = Network::<()>::new(1, 3);
    for id in network.ids() {
        let read = |ending| {
            std::fs::read(format!("tests/data/released/9c451347/locks/node-{id}.{ending}"))
        };
        network.devices[id.index()] = Device::with(&read("journal").unwrap());
        network.devices[id.index()].0.borrow_mut().marks.push(read("lock").unwrap());
        network.start(id).unwrap();
    }
    let mut cluster = Cluster { network, leader: NodeId(0), witness: NodeId(2), behind: NodeId(1) };
    assert!(cluster.waits_without_leader().contains("waits for entry 6 of term 1"));
    cluster.network.start(NodeId(0)).unwrap();
    cluster.network.settle("with all nodes");
    assert_eq!(Vec::from_iter(cluster.network.reports().iter().map(|it| it.lock_count)), [3; 3]);
}

#[test]
fn a_single_node_refuses_a_journal_that_has_lost_its_end() {
    let mut network = Network::running(1, 1);
    let leader = network.settle("the start");
    network.request(leader, (), acquire("ann", "a"));
    network.tick();
    network.devices[0].cut_journal(&mut network.rng);
    let journal = network.devices[0].journal();
    assert!(network.start(leader).unwrap_err().to_string().contains("has lost its last"));
    assert_eq!(network.devices[0].journal(), journal);
}

#[test]
fn two_losses_that_take_the_last_copy_stop_the_cluster_until_it_is_forced() {
    let mut cluster = Cluster::new();
    cluster.wipe(cluster.witness);
    cluster.pass(100, is_survey);
    cluster.wipe(cluster.leader);
    cluster.network.messages.clear();
    cluster.pass(5_000, |_| true);
    for id in [cluster.leader, cluster.witness] {
        assert!(cluster.said_by(id).ends_with("run `synod locks force-start`."));
    }
    cluster.network.force(&[]);
    cluster.network.settle("after the command");
    assert_eq!(cluster.network.reports()[0].lock_count, 0);
}

#[test]
fn the_command_holds_for_one_loss() {
    for has_answered in [false, true] {
        let mut cluster = Cluster::new();
        cluster.wipe(cluster.witness);
        cluster.pass(if has_answered { 100 } else { 0 }, is_survey);
        cluster.waits_without_leader();
        cluster.network.force(&[cluster.leader]);
        cluster.network.settle("after the command");
        cluster.wipe(cluster.witness);
        assert!(cluster.waits_without_leader().contains("force-start"));
    }
}

#[test]
fn a_new_cluster_needs_all_nodes_once_and_then_a_majority() {
    for (nodes, late) in [(2, 0), (3, 0), (3, 2), (5, 3)] {
        let mut network = Network::<()> { keeps_order: true, ..Network::new(1, nodes) };
        let early = Vec::from_iter(network.ids().into_iter().filter(|id| id.0 != late));
        for _ in 0..2 {
            early.iter().for_each(|id| network.start(*id).unwrap());
            (0..Micros::from_ms(4_000).0 / TICK.0).for_each(|_| network.tick());
            assert!(network.reports().iter().all(|it| it.waiting && it.term == 0));
        }
        network.start(NodeId(late)).unwrap();
        // This is shorter than an election timeout.
        (0..8).for_each(|_| network.tick());
        if nodes > 2 {
            network.nodes[usize::from(late)] = None;
        }
        early.iter().for_each(|id| network.start(*id).unwrap());
        network.settle(&format!("{nodes} nodes"));
    }
}
