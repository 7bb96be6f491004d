//! The runs that people make by hand: few faults, one after the other, with long pauses, mostly with the default
//! options. Some nodes may stay down, and some runs have many clients at once, or an uneven network. Each run checks recovery.
//!
//! - *Everyday:* up to 3 faults, and few requests.
//! - *Loaded:* up to 2 faults, while 10 to 60 clients send requests. The load goes on for 2 seconds after them.
//! - *Uneven*, for Raft, Multi-Paxos and the locks: up to 25 clients, and the load goes on for 6 seconds. One node may be 50 ms
//!   away, the bandwidth 1 Mbit/s, and the snapshot 60 KB.

use super::{Draft, HEALED};
use crate::base::{ClientId, Draws, Micros, NodeId, Pace, TestSetup};
use crate::hunt::budget::Target;
use crate::scenario::{Network, Scenario, ScriptEntry};
use crate::sim::{Action, Clients, Entry};
use serde_json::json;

/// How many clients send the script's requests.
const USERS: u64 = 3;

/// One run in so many has a load of many clients. Such a run takes as long as twenty others.
const LOADED_ONE_IN: u64 = 16;

/// The options whose defaults make a run many times slower. The setup chooses how often they apply.
const COSTLY_DEFAULTS: [&str; 1] = ["auth"];

/// So many keys of so many bytes give a snapshot that takes half a second at 1 Mbit/s.
const LARGE_STATE: (u64, usize) = (60, 1_000);

/// Writes one script, from its start to its end.
struct Author<'a> {
    target: &'a Target,
    setup: TestSetup,
    rng: Draws,
    script: Vec<ScriptEntry>,
    /// The time of the next entry, in milliseconds.
    now: u64,
    /// How many built-in clients there are.
    load: u16,
    /// The client that sends the next request.
    user: ClientId,
    asked: u64,
}

pub(super) fn draft(target: &Target, mut rng: Draws) -> Draft {
    let mut setup = target.setup(Pace::Natural, &mut rng);
    // A node that is faulty from the start would be a fault that never ends.
    if let Some((option, nodes)) = setup.lying.take() {
        setup.options.remove(option);
        setup.nodes -= nodes;
    }
    let is_loaded = rng.between(1, LOADED_ONE_IN) == 1;
    // A setup's own options may not carry a load.
    if is_loaded || rng.between(0, 3) > 0 {
        setup.options.retain(|name, _| COSTLY_DEFAULTS.contains(&name.as_str()));
        (setup.workload, setup.nodes) = (0, setup.nodes.max(3));
    }
    let load = if is_loaded { rng.one(&[10, 25, 40, 60]) } else { 0 };
    let mut author = Author::new(target, setup, rng, load);
    author.write();
    author.finish()
}

/// A run in which a node returns or joins, mostly under load. One node may be distant, and the bandwidth limited.
pub(super) fn uneven(target: &Target, mut rng: Draws) -> Draft {
    let mut setup = target.setup(Pace::Natural, &mut rng);
    setup.options.clear();
    setup.set("snapshot_every", rng.one(&[0, 3, 10, 50]));
    (setup.workload, setup.nodes) = (0, setup.nodes.max(3));
    let load = rng.one(&[0, 3, 10, 25]);
    let mut author = Author::new(target, setup, rng, load);
    author.write_uneven();
    author.finish()
}

impl<'a> Author<'a> {
    fn new(target: &'a Target, setup: TestSetup, rng: Draws, load: u16) -> Author<'a> {
        let user = ClientId::from(load);
        Author { target, setup, rng, script: Vec::new(), now: 0, load, user, asked: 0 }
    }

    fn write(&mut self) {
        self.work(None);
        let counts: &[u64] = if self.load > 0 { &[0, 1, 1, 1, 2] } else { &[0, 1, 2, 3] };
        let faults = self.rng.one(counts).min(u64::from(self.target.budget.faults));
        let mut repaired = None;
        for left in (0..faults).rev() {
            let Some((node, fault, repair)) = self.fault() else { break };
            self.put(fault);
            // Some nodes stay down. If they are too many, the protocol promises nothing.
            let one_in = if self.load > 0 { 2 } else { 4 };
            let stays =
                matches!(repair, Action::Restart { .. }) && self.rng.between(1, one_in) == 1;
            self.work(repaired.take());
            if !stays {
                self.put(repair);
                repaired = Some(node);
            }
            if left > 0 && self.rng.coin() {
                self.work(repaired.take());
            }
        }
        for _ in 0..self.rng.between(0, 2) {
            self.work(repaired.take());
        }
        self.end_load(2_000);
        self.ask_last(repaired);
    }

    fn write_uneven(&mut self) {
        let joins = self.target.budget.members && self.setup.hardships.membership;
        let newcomer = NodeId(self.setup.nodes);
        let mbps = self.rng.one(&[None, Some(1), Some(1), Some(10)]);
        if mbps.is_some() {
            self.put(Action::Bandwidth { mbps });
        }
        let any = self.node();
        let distant = self.rng.one(&[None, Some(any), Some(if joins { newcomer } else { any })]);
        self.move_away(distant.filter(|node| *node != newcomer));
        self.now += 500;
        let fault = self.fault().filter(|_| self.rng.between(0, 3) > 0);
        fault.iter().for_each(|(_, fault, _)| self.put(fault.clone()));
        // The state of the lock manager has only the locks that are held.
        if self.target.protocol != "locks" && self.rng.coin() {
            self.enlarge_state();
        }
        self.now += self.rng.one(&[100, 500, 1_500]);
        fault.into_iter().for_each(|(_, _, repair)| self.put(repair));
        if joins {
            self.now += self.rng.one(&[0, 500]);
            self.put(Action::Join {});
            self.move_away(distant.filter(|node| *node == newcomer));
            if self.target.budget.crashes && self.rng.between(0, 3) == 0 {
                self.now += self.rng.one(&[1, 30, 100]);
                self.put(Action::Crash { node: newcomer });
            }
        }
        // Longer than the bound, so that nodes have to catch up under the load.
        self.end_load(6_000);
        self.ask_last(None);
    }

    /// Makes the links of a node as slow as the default timeouts allow.
    fn move_away(&mut self, node: Option<NodeId>) {
        let latency = Some(self.rng.one(&[[40, 40], [30, 50]]).map(Micros::from_ms));
        let (loss, duplicate, reorder) = (None, None, None);
        for (from, to) in [(node, None), (None, node)].into_iter().filter(|_| node.is_some()) {
            self.put(Action::Link { from, to, latency, loss, duplicate, reorder });
        }
    }

    fn enlarge_state(&mut self) {
        let (keys, bytes) = LARGE_STATE;
        for n in 0..keys {
            let op = json!({ "put": [format!("{n:0bytes$}"), n] });
            self.put(Action::Request { node: None, client: None, op });
            self.now += 20;
        }
    }

    /// After a long pause, the cluster must have recovered without the help of a request.
    fn ask_last(&mut self, returned: Option<NodeId>) {
        self.now += self.rng.one(&[100, 1_000, 5_000]);
        self.user = ClientId::from(self.load) + USERS as ClientId;
        self.ask(returned);
    }

    fn put(&mut self, action: Action) {
        self.script.push(ScriptEntry(Entry::new(Micros::from_ms(self.now), action)));
    }

    /// Draws a node. Node 0 is the first primary, and the first that people click.
    fn node(&mut self) -> NodeId {
        let any = self.rng.between(0, u64::from(self.setup.nodes) - 1);
        NodeId(if self.rng.between(0, 3) == 0 { 0 } else { any as u16 })
    }

    /// Draws an allowed fault of a node, with its repair.
    fn fault(&mut self) -> Option<(NodeId, Action, Action)> {
        let (node, to) = (self.node(), self.node());
        let (budget, restart) = (&self.target.budget, Action::Restart { node });
        let (crashes, cuts) = (budget.crashes, budget.cuts);
        let faults = [
            (crashes, Action::Crash { node }, restart.clone()),
            (crashes, Action::Crash { node }, restart.clone()),
            (crashes, Action::Crash { node }, restart.clone()),
            (budget.disks && self.setup.hardships.disk_loss, Action::DiskLoss { node }, restart),
            (budget.pauses, Action::Pause { node }, Action::Resume { node }),
            (cuts, Action::Isolate { node }, Action::Heal {}),
            (cuts && to != node, Action::Cut { from: node, to, one_way: false }, Action::Heal {}),
        ];
        let allowed: Vec<_> = faults.into_iter().filter(|(is_allowed, ..)| *is_allowed).collect();
        let (_, fault, repair) = (!allowed.is_empty()).then(|| self.rng.one(&allowed))?;
        Some((node, fault, repair))
    }

    /// Sends some requests between two pauses. The first one often goes to a node that has just returned.
    fn work(&mut self, mut returned: Option<NodeId>) {
        let pauses: &[u64] = if self.load > 0 { &[10, 200] } else { &[0, 10, 100, 500, 1_500] };
        self.now += self.rng.one(pauses);
        let counts: &[u64] = if self.load > 0 { &[0, 1] } else { &[0, 1, 1, 2, 3, 6, 12, 25] };
        for _ in 0..self.rng.one(counts) {
            if self.rng.between(0, 3) == 0 {
                self.user = ClientId::from(self.load) + self.rng.between(0, USERS - 1) as ClientId;
            }
            self.ask(returned.take());
            self.now += self.rng.one(&[70, 100, 200]);
        }
        self.now += self.rng.one(pauses);
    }

    fn ask(&mut self, returned: Option<NodeId>) {
        let node = match (returned, self.rng.between(0, 3)) {
            (Some(node), 1..) => Some(node),
            (_, 0) => Some(self.node()),
            _ => None,
        };
        self.asked += 1;
        let Target { registry, protocol, .. } = self.target;
        let op = registry.session_op(
            protocol,
            self.setup.workload,
            self.user,
            self.asked,
            &mut self.rng,
        );
        self.put(Action::Request { node, client: Some(self.user), op: op.unwrap_or_default() });
    }

    /// Lets the load go on for so many milliseconds after the last fault, and then stops it.
    fn end_load(&mut self, span: u64) {
        if self.load > 0 {
            self.now += span;
            (0..ClientId::from(self.load))
                .for_each(|client| self.put(Action::PauseClient { client }));
            // The requests that wait are still ordered.
            self.now += 500;
        }
    }

    fn finish(mut self) -> Draft {
        let TestSetup { tail, of_time, .. } = self.setup;
        // Each request may get a lease that its client never ends.
        let answer_within = HEALED + Micros(tail.0 * self.asked * u64::from(of_time));
        // Under a load, it matters most that some messages are much faster than others.
        let latencies: &[[u64; 2]] = if self.load > 0 {
            &[[5, 15], [1, 25], [1, 25]]
        } else {
            &[[5, 15], [5, 15], [5, 15], [1, 3], [1, 25]]
        };
        let latency = self.rng.one(latencies).map(Micros::from_ms);
        // With 0, a client gives up only for its next request, as on the page.
        let attempts = self.rng.one(&[0, 1_000]);
        let seed = self.rng.between(0, u64::from(u32::MAX));
        let blank = self.target.blank_scenario(self.setup, seed);
        let scenario = Scenario {
            network: Network { latency, ..blank.network },
            clients: Clients { count: self.load, attempts, ..blank.clients },
            // Under a load, the invariants take most of the time.
            invariants: self.load == 0,
            script: self.script,
            until: Micros::from_ms(self.now) + answer_within,
            ..blank
        };
        Draft { scenario, answer_within }
    }
}
