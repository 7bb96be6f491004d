//! Nodes lose their disks, and start again at once. No lock may get a second holder. In some runs one disk is lost at a time.
//! In others, any number of them are, but node 0 keeps its own.
//!
//! A run has short phases. In each, some nodes work together, and the others are down, paused, or cut off. A phase often
//! ends just when a node has changed its term or its role, because the rules of `survey.rs` matter only for a moment.
//! Nobody releases a lock, and no lease ends. So each second grant of a lock is a fault.

use super::commands::locks::command::{Command, Refusal, Response, Wish};
use super::commands::locks::report::Report;
use super::device::Device;
use super::network::{Network, TICK};
use super::wish;
use crate::common::seeds::seeds;
use std::collections::{BTreeMap, BTreeSet};
use synod::base::NodeId;

const TICKS: u64 = 1_500;
/// A link forgets older messages.
const DELAYED_MAX: usize = 200;

/// The number of a lock, and the highest token at the time of the request.
type Caller = (u64, u64);
type Sent = (NodeId, NodeId, String);

#[derive(Clone, Copy, PartialEq)]
enum State {
    Running,
    /// Its timers wait, as if its clock were very slow.
    Frozen,
    Paused,
    Down,
}

#[derive(Clone, Copy, PartialEq)]
enum Link {
    Open,
    /// It also delivers the messages that it has delayed.
    Flushing,
    /// It delays all but questions and answers.
    OnlySurveys,
    Stalled,
}

/// What a run has seen.
#[derive(Default)]
pub struct Outcome {
    pub faults: BTreeSet<&'static str>,
    pub grants: usize,
    pub losses: u64,
    /// The restarts of nodes that were not whole.
    pub early_restarts: u64,
    pub snapshots: usize,
    /// Whether the cluster has needed `force-start` in the end.
    pub is_forced: bool,
}

struct World {
    network: Network<Caller>,
    /// Whether several nodes may lack their journals at once.
    loses_many: bool,
    /// Whether node 0 has stored entries.
    has_entries: bool,
    /// For each node, an earlier journal of its present disk.
    backups: BTreeMap<NodeId, Vec<u8>>,
    states: Vec<State>,
    /// The nodes that do not work with the others in this phase.
    outside: Vec<NodeId>,
    links: BTreeMap<(NodeId, NodeId), Link>,
    delayed: Vec<Sent>,
    /// Answers that may arrive again, even at a later start.
    answers: Vec<Sent>,
    phase_left: u64,
    /// The nodes that have not been whole since their first start, or since their loss.
    lacking: BTreeSet<NodeId>,
    /// The last known term and role of each node, and the leader of each term.
    seen: BTreeMap<NodeId, (u64, String, bool)>,
    leaders: BTreeMap<u64, NodeId>,
    clients: u64,
    held: BTreeSet<u64>,
    /// The lock after all that are known as taken. The response to a grant may be lost.
    free: u64,
    tokens: BTreeSet<u64>,
    outcome: Outcome,
}

impl World {
    fn new(seed: u64, nodes: usize, loses_many: bool) -> World {
        let mut network = Network::new(seed, nodes);
        // With small batches, a node that catches up has only a part of the log for a while.
        network.batch = [2, 1_000][network.rng.between(0, 1) as usize];
        network.snapshot_every = [8, 30, 10_000][network.rng.between(0, 2) as usize];
        network.keeps_order = network.rng.between(0, 1) == 0;
        World {
            lacking: network.ids().into_iter().collect(),
            network,
            loses_many,
            has_entries: false,
            backups: BTreeMap::new(),
            states: vec![State::Down; nodes],
            outside: Vec::new(),
            links: BTreeMap::new(),
            delayed: Vec::new(),
            answers: Vec::new(),
            phase_left: 0,
            seen: BTreeMap::new(),
            leaders: BTreeMap::new(),
            clients: 0,
            held: BTreeSet::new(),
            free: 0,
            tokens: BTreeSet::new(),
            outcome: Outcome::default(),
        }
    }

    fn one_in(&mut self, count: u64) -> bool {
        self.network.rng.between(1, count) == 1
    }

    fn any_of<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.network.rng.between(0, choices.len() as u64 - 1) as usize].clone()
    }

    /// Often these are the newest leaders, or the same nodes again. So a leader is deposed, and does not know it.
    fn choose_outside(&mut self) -> Vec<NodeId> {
        let ids = self.network.ids();
        let mut leaders = self.network.reports();
        leaders.retain(|it| it.role != "follower");
        leaders.sort_by_key(|it| u64::MAX - it.term);
        let newest = Vec::from_iter(leaders.iter().take(ids.len() / 2).map(|it| it.node));
        let random = Vec::from_iter((0..ids.len() / 2).map(|_| self.any_of(&ids)));
        let same = if leaders.len() > 1 { &newest } else { &self.outside };
        let choices =
            [&[][..], &random, &random, &newest, &newest, same, same, same].map(<[_]>::to_vec);
        self.any_of(&choices)
    }

    fn begin_phase(&mut self) {
        use {Link::*, State::*};
        let (ids, outside) = (self.network.ids(), self.choose_outside());
        for &id in &ids {
            self.states[id.index()] = match outside.contains(&id) {
                true if self.outside.contains(&id) && !self.one_in(4) => self.states[id.index()],
                true => self.any_of(&[Running, Frozen, Frozen, Frozen, Paused, Down]),
                false => self.any_of(&[Running, Running, Running, Running, Running, Frozen]),
            };
            for &to in ids.iter().filter(|to| **to > id) {
                let link = match outside.contains(&id) || outside.contains(&to) {
                    true => self.any_of(&[Stalled, OnlySurveys, OnlySurveys]),
                    false => self.any_of(&[Open, Open, Flushing]),
                };
                for ends in [(id, to), (to, id)] {
                    let other = self.any_of(&[Flushing, OnlySurveys, Stalled]);
                    let link = if self.one_in(12) { other } else { link };
                    self.links.insert(ends, link);
                }
            }
        }
        self.outside = outside;
        let follows = |it: &Report| (it.role == "follower").then_some(it.node);
        let followers = self.network.reports().iter().filter_map(follows).collect();
        let victim = self.any_of(&[ids.clone(), followers].concat());
        let may_lose = match self.loses_many {
            // A majority that waits stays so. Most runs should do more than wait.
            true => {
                self.has_entries
                    && victim.0 > 0
                    && (self.lacking.len() < ids.len() / 2 || self.one_in(6))
            }
            false => ids.len() > 1 && self.lacking.iter().all(|id| *id == victim),
        };
        if may_lose && self.one_in(3) {
            self.lose_disk(victim);
        } else if self.one_in(4) {
            self.kill(victim);
        }
        for id in ids {
            if self.states[id.index()] == Down {
                self.kill(id);
            } else if self.network.nodes[id.index()].is_none() {
                self.network.start(id).unwrap();
            }
        }
        self.phase_left = self.network.rng.between(5, 60);
    }

    fn kill(&mut self, id: NodeId) {
        if self.network.nodes[id.index()].take().is_some() {
            self.outcome.early_restarts += u64::from(self.lacking.contains(&id));
            if self.one_in(2) {
                self.network.devices[id.index()].cut_power(&mut self.network.rng);
            }
        }
    }

    /// The whole disk is gone, or the journal, or its end, or a backup replaces it. The node's last messages are still under way.
    fn lose_disk(&mut self, id: NodeId) {
        // Only a node that runs is sure to have its newest mark.
        let has_mark = self.network.nodes[id.index()].take().is_some();
        let device = self.network.devices[id.index()].clone();
        match self.network.rng.between(0, 5) {
            0 if has_mark => device.cut_journal(&mut self.network.rng),
            1..=3 if has_mark => device.replace_journal(self.backups.get(&id).map(Vec::as_slice)),
            _ => {
                self.network.devices[id.index()] = Device::default();
                self.backups.remove(&id);
            }
        }
        self.lacking.insert(id);
        self.outcome.losses += 1;
    }

    /// Takes out of the network what `sender` has just put on a link that delays it.
    fn route(&mut self, sender: NodeId) {
        let is_answer = |sent: &Sent| sent.2.contains("\"answer\"");
        let is_delayed = |sent: &Sent| match self.links[&(sent.0, sent.1)] {
            Link::OnlySurveys => !is_answer(sent) && !sent.2.contains("\"question\""),
            link => link == Link::Stalled,
        };
        let messages = &mut self.network.messages;
        let answers = messages.iter().filter(|it| it.0 == sender && is_answer(it));
        self.answers.extend(answers.cloned());
        self.delayed.extend(messages.extract_if(.., |it| it.0 == sender && is_delayed(it)));
        self.delayed.drain(..self.delayed.len().saturating_sub(DELAYED_MAX));
    }

    /// Delivers old messages.
    fn replay(&mut self) {
        let is_due = |sent: &mut Sent| self.links[&(sent.0, sent.1)] == Link::Flushing;
        self.network.messages.extend(self.delayed.extract_if(.., is_due));
        if !self.answers.is_empty() && self.one_in(2) {
            let place = self.network.rng.between(0, self.answers.len() as u64 - 1);
            self.network.messages.push(self.answers[place as usize].clone());
        }
    }

    fn request(&mut self, id: NodeId, lock: u64) {
        self.clients += 1;
        let wish = Wish { wait_ms: Some(0), ..wish(&self.clients.to_string(), &lock.to_string()) };
        let newest = self.tokens.last().copied().unwrap_or(0);
        self.network.request(id, (lock, newest), Command::Acquire(wish));
    }

    fn tick(&mut self) {
        if self.phase_left == 0 {
            self.begin_phase();
        }
        self.phase_left -= 1;
        self.network.now += TICK;
        self.replay();
        for id in self.network.ids() {
            let state = self.states[id.index()];
            let Some((_, started)) = &mut self.network.nodes[id.index()] else {
                self.network.messages.retain(|(_, to, _)| *to != id);
                continue;
            };
            if state == State::Frozen {
                *started += TICK;
            }
            if state != State::Paused {
                self.step(id);
            }
        }
        self.check_responses();
    }

    fn step(&mut self, id: NodeId) {
        if self.one_in(8) {
            let lock = self.any_of(&[self.held.last().copied().unwrap_or(0), self.free]);
            self.request(id, lock);
        }
        // A leader sends its entries before its sync, and may crash in between.
        let fuse = self.one_in(100).then(|| self.network.rng.between(0, 3));
        self.network.devices[id.index()].0.borrow_mut().fuse = fuse;
        let stepped = self.network.step(id);
        self.route(id);
        self.network.devices[id.index()].0.borrow_mut().fuse = None;
        match stepped {
            Ok(()) => self.observe(id),
            Err(error) => {
                if error.to_string() != "the node has crashed" {
                    self.outcome.faults.insert("a node stops");
                }
                self.kill(id);
            }
        }
    }

    fn observe(&mut self, id: NodeId) {
        let (replica, _) = self.network.nodes[id.index()].as_ref().unwrap();
        let (report, is_whole) = (replica.report(false), replica.is_whole());
        if is_whole {
            self.lacking.remove(&id);
        } else if !self.lacking.contains(&id) {
            self.outcome.faults.insert("a whole journal counts as lost");
        }
        self.has_entries |= id.0 == 0 && report.last > 0;
        if self.one_in(300) {
            self.backups.insert(id, self.network.devices[id.index()].journal());
        }
        if report.role == "leader" && *self.leaders.entry(report.term).or_insert(id) != id {
            self.outcome.faults.insert("two leaders in a term");
        }
        let state = (report.term, report.role, report.waiting);
        if self.seen.insert(id, state.clone()) != Some(state) && self.one_in(4) {
            self.phase_left = 0;
        }
    }

    fn check_responses(&mut self) {
        for ((lock, newest), response) in self.network.responses.drain(..) {
            if let Response::Held { .. } | Response::Refused { error: Refusal::Busy, .. } = response
            {
                self.free = self.free.max(lock + 1);
            }
            let Response::Held { token, .. } = response else { continue };
            if !self.held.insert(lock) {
                self.outcome.faults.insert("two holders");
            }
            if !self.tokens.insert(token) || token <= newest {
                self.outcome.faults.insert("an old token");
            }
        }
    }

    /// All nodes run, and all links work. The cluster must return by itself, and still know each grant.
    fn heal(&mut self) {
        self.network.messages.append(&mut self.delayed);
        for id in self.network.ids() {
            if self.network.nodes[id.index()].is_none() {
                self.network.start(id).unwrap();
            }
        }
        let Some(leader) = self.network.try_settle() else { return self.force() };
        self.held.clone().into_iter().for_each(|lock| self.request(leader, lock));
        self.network.try_settle();
        self.check_responses();
        if self.network.reports().len() < self.states.len() {
            self.outcome.faults.insert("a node stops");
        }
    }

    /// Only a cluster without a majority of whole journals may need `force-start`, and a node must say so.
    fn force(&mut self) {
        let waiting = Vec::from_iter(self.network.reports().into_iter().filter(|it| it.waiting));
        let names_command =
            |it: &Report| it.refusals.concat().ends_with("`synod locks force-start`.");
        let may_wait = self.loses_many && 2 * waiting.len() >= self.states.len();
        self.outcome.is_forced = may_wait && waiting.iter().any(names_command);
        self.network.force(&[]);
        if !self.outcome.is_forced || self.network.try_settle().is_none() {
            self.outcome.faults.insert("the cluster does not return");
        }
    }
}

pub fn play(seed: u64, nodes: usize, loses_many: bool) -> Outcome {
    let mut world = World::new(seed, nodes, loses_many);
    (0..TICKS).for_each(|_| world.tick());
    world.heal();
    let snapshots = world.network.log.iter().filter(|line| line.contains("installs")).count();
    Outcome { grants: world.held.len(), snapshots, ..world.outcome }
}

#[test]
#[ignore = "slow"]
fn no_lock_gets_a_second_holder_and_the_cluster_returns() {
    let mut sums = [0; 4];
    for seed in seeds(40).take(4_000) {
        let nodes = [3, 3, 5, 3, 2, 3, 4, 5, 3, 1][seed as usize % 10];
        let Outcome { faults, grants, losses, early_restarts, snapshots, .. } =
            play(seed, nodes, false);
        assert!(faults.is_empty(), "seed {seed}, {nodes} nodes: {faults:?}");
        let counts = [grants as u64, losses, early_restarts, snapshots as u64];
        sums.iter_mut().zip(counts).for_each(|(sum, count)| *sum += count);
    }
    println!("grants, lost disks, restarts before a node was whole, installed snapshots: {sums:?}");
    assert!(seeds(40).count() < 10 || !sums.contains(&0), "{sums:?}");
}

#[test]
#[ignore = "slow"]
fn no_lock_gets_a_second_holder_while_one_node_keeps_its_disk() {
    let mut sums = [0; 3];
    for seed in seeds(40).take(4_000) {
        let nodes = [3, 5, 3, 4, 5][seed as usize % 5];
        let Outcome { faults, grants, losses, is_forced, .. } = play(seed, nodes, true);
        assert!(faults.is_empty(), "seed {seed}, {nodes} nodes: {faults:?}");
        let counts = [grants as u64, losses, u64::from(is_forced)];
        sums.iter_mut().zip(counts).for_each(|(sum, count)| *sum += count);
    }
    println!("grants, lost disks, runs that have needed force-start: {sums:?}");
    assert!(seeds(40).count() < 10 || !sums.contains(&0), "{sums:?}");
}
