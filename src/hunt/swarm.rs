//! A swarm of random faults (Groce, Zhang, Eide, Chen and Regehr, *Swarm testing*, ISSTA 2012): each
//! run leaves out some kinds of faults altogether, so that those that are left come close together.

mod everyday;
#[cfg(test)]
mod tests;

use super::budget::{Budget, Target};
use crate::base::{Chance, Draws, Hardships, Micros, NodeId, Pace, Ratio, TestSetup};
use crate::scenario::{Network, Scenario, ScriptEntry};
use crate::sim::{Action, Clients, Entry, Site};

/// One run in so many has sites.
const SITES_ONE_IN: u64 = 10;

/// A generated scenario that has not run yet.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Draft {
    pub scenario: Scenario,
    /// See [`TestSetup::patience`].
    pub answer_within: Micros,
}

/// The default timeout for a request after all faults have ended. Exponential backoff during the faults can cause a
/// delay this long.
const HEALED: Micros = Micros::from_ms(20_000);

/// One run in so many has an uneven network. Such a run takes as long as ten others.
const UNEVEN_ONE_IN: u64 = 24;

/// A kind of fault. Some kinds also schedule their repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Crash,
    Flap,
    Cut,
    Isolate,
    Partition,
    Storm,
    Takeover,
    Pause,
    PauseClient,
    Skew,
    Timeout,
    Link,
    DiskLoss,
    Members,
    Garbage,
}

/// Generates one scenario.
struct Generator<'a> {
    target: &'a Target,
    setup: TestSetup,
    rng: Draws,
    /// Decides whether a cut includes a client, and whether a new node stays a learner.
    variant_rng: Draws,
    /// Whether cuts of this run may include clients.
    cuts_clients: bool,
    kinds: Vec<Kind>,
    script: Vec<Entry>,
    /// How many nodes there have been by now, those that joined included.
    nodes: u64,
    clients: u64,
    /// The time after which no new fault starts, in milliseconds.
    faults_end: u64,
    asked: u64,
    /// Which nodes are to misbehave.
    liars: Vec<u64>,
}

/// The `n`-th draft of a swarm.
pub(super) fn draft(target: &Target, seed: u64, n: u64) -> Draft {
    let mut rng = Draws::new(Chance::from_seed(seed).of(0x6576_6572).of(n));
    let mut draft = match target.recovers && rng.coin() {
        _ if target.may_be_uneven && (n + 1).is_multiple_of(UNEVEN_ONE_IN) => {
            return everyday::uneven(target, rng);
        }
        true => everyday::draft(target, rng),
        false => with_dense_faults(target, seed, n),
    };
    let mut rng = Draws::new(Chance::from_seed(seed).of(0x7369_7465).of(n));
    let may_have_sites = target.recovers && target.budget.network && target.budget.any();
    if may_have_sites && rng.between(1, SITES_ONE_IN) == 1 {
        draft.scenario.sites = sites(draft.scenario.nodes, &mut rng);
    }
    draft
}

/// Two or three sites, which take turns for the nodes and the first clients. Most are so close that recovery is promised.
fn sites(nodes: u16, rng: &mut Draws) -> Vec<Site> {
    let names = &["East", "West", "North"][..rng.between(2, 3) as usize];
    let mut distance = |name: &&str| (name.to_string(), Micros::from_ms(rng.one(&[2, 5, 10, 30])));
    let site = |number: usize| Site {
        name: names[number].to_owned(),
        nodes: NodeId::first(nodes.into()).skip(number).step_by(names.len()).collect(),
        clients: vec![number as u32],
        distances: names[..number].iter().map(&mut distance).collect(),
    };
    (0..names.len()).map(site).collect()
}

/// A short run with many faults close together.
fn with_dense_faults(target: &Target, seed: u64, n: u64) -> Draft {
    let mut rng = Draws::new(Chance::from_seed(seed).of(0x7377_6172).of(n));
    let mut variant_rng = Draws::new(Chance::from_seed(seed).of(0x7661_7269).of(n));
    let setup = target.setup(Pace::Natural, &mut rng);
    let nodes = u64::from(setup.nodes);
    let first = rng.between(0, nodes - 1);
    let liars = target.liars(&setup, &mut rng);
    let mut generator = Generator {
        target,
        kinds: Vec::new(),
        script: Vec::new(),
        nodes,
        clients: rng.one(&[0, 1, 2, 3, 5]),
        faults_end: rng.one(&[400, 900, 1_500, 2_500]),
        asked: 0,
        liars: (0..liars).map(|k| (first + k) % nodes).collect(),
        cuts_clients: variant_rng.between(0, 3) == 0,
        setup,
        rng,
        variant_rng,
    };
    generator.pick_kinds();
    generator.fill();
    generator.finish()
}

fn kinds(budget: &Budget, hardships: &Hardships) -> Vec<Kind> {
    let mut kinds = vec![Kind::Garbage];
    let mut allow = |allowed: bool, some: &[Kind]| {
        if allowed {
            kinds.extend(some);
        }
    };
    allow(budget.crashes, &[Kind::Crash, Kind::Flap]);
    let cuts = [Kind::Cut, Kind::Isolate, Kind::Partition, Kind::Storm];
    allow(budget.cuts, &cuts);
    allow(budget.network, &[Kind::Link]);
    allow(budget.pauses, &[Kind::Pause]);
    allow(budget.pauses && hardships.clients, &[Kind::PauseClient]);
    allow(budget.clocks, &[Kind::Skew]);
    allow(budget.timers && hardships.timers, &[Kind::Timeout, Kind::Takeover]);
    allow(budget.disks && hardships.disk_loss, &[Kind::DiskLoss]);
    allow(budget.members && hardships.membership, &[Kind::Members]);
    kinds
}

impl Generator<'_> {
    fn pick_kinds(&mut self) {
        let all = kinds(&self.target.budget, &self.setup.hardships);
        self.kinds = all.iter().copied().filter(|_| self.rng.coin()).collect();
        if self.kinds.is_empty() {
            self.kinds = all.clone();
        }
        // At least half of the faults are membership changes.
        if self.setup.of_members && all.contains(&Kind::Members) {
            let often = self.kinds.len();
            self.kinds.extend(vec![Kind::Members; often]);
        }
    }

    fn node(&mut self) -> NodeId {
        NodeId(self.rng.between(0, self.nodes - 1) as u16)
    }

    /// A node and another one; the same where there is only one.
    fn two(&mut self) -> (NodeId, NodeId) {
        let node = self.node();
        let other = u64::from(node.0) + self.rng.between(1, (self.nodes - 1).max(1));
        (node, NodeId((other % self.nodes) as u16))
    }

    fn at(&mut self) -> u64 {
        self.rng.between(1, self.faults_end - 1)
    }

    fn put(&mut self, at_ms: u64, action: Action) {
        self.script.push(Entry::new(Micros::from_ms(at_ms), action));
    }

    /// Adds a request to the script.
    fn ask(&mut self, at: u64, node: Option<NodeId>) {
        let client = self.clients + self.rng.between(0, 2);
        self.asked += 1;
        let (workload, n) = (self.setup.workload, self.asked);
        let name = &self.target.protocol;
        let op = self
            .target
            .registry
            .sample_op(name, workload, client as u32, n, &mut self.rng)
            .unwrap_or_default();
        // A busy client cannot send a request, so sometimes let any idle client send it.
        let client = self.rng.coin().then_some(client as u32);
        self.put(at, Action::Request { node, client, op });
    }

    fn fill(&mut self) {
        for liar in self.liars.clone() {
            for _ in 0..self.rng.between(1, 2) {
                self.lie(liar);
            }
        }
        let most = u64::from(self.target.budget.faults);
        for _ in 0..self.rng.between(most.min(1), most) {
            let kind = self.rng.one(&self.kinds);
            self.add_fault(kind);
        }
        let least = if self.setup.of_time { 4 } else { 0 };
        for _ in 0..self.rng.between(least, least + 8) {
            let (at, node) = (self.at(), self.node());
            let node = self.rng.coin().then_some(node);
            self.ask(at, node);
        }
    }

    fn lie(&mut self, liar: u64) {
        let node = NodeId(liar as u16);
        let ways = self.target.ways(self.setup.conducts, &mut self.rng);
        if ways.is_empty() {
            return;
        }
        let at = if self.rng.coin() { 1 } else { self.at() };
        self.put(at, Action::Conduct { node, ways });
    }

    fn add_fault(&mut self, kind: Kind) {
        let at = self.at();
        let (node, other) = self.two();
        let span = self.rng.one(&[5, 60, 200, 700]);
        let later = at + self.rng.between(1, span);
        match kind {
            Kind::Crash => {
                self.put(at, Action::Crash { node });
                if self.rng.between(0, 3) > 0 {
                    self.put(later, Action::Restart { node });
                }
            }
            Kind::Flap => {
                self.put(at, Action::Crash { node });
                let back = at + self.rng.between(0, 2);
                self.put(back, Action::Restart { node });
            }
            Kind::Pause => {
                self.put(at, Action::Pause { node });
                self.put(later, Action::Resume { node });
            }
            Kind::PauseClient => {
                let client = self.rng.between(0, self.clients.max(1) - 1) as u32;
                self.put(at, Action::PauseClient { client });
                let long = later + self.rng.between(0, 900);
                self.put(long, Action::ResumeClient { client });
            }
            Kind::Timeout => self.put(at, Action::Timeout { node, timer: None }),
            Kind::DiskLoss => {
                self.put(at, Action::DiskLoss { node });
                self.put(later, Action::Restart { node });
            }
            Kind::Garbage => self.put(at, Action::Garbage { node, from: other }),
            Kind::Skew => self.skew(at, node),
            Kind::Members => self.members(at, node),
            Kind::Link => self.link(at, later, node, other),
            Kind::Cut | Kind::Isolate | Kind::Partition | Kind::Storm => {
                self.cut(kind, at, later, (node, other));
            }
            Kind::Takeover => self.takeover(at, node, other),
        }
    }

    fn skew(&mut self, at: u64, node: NodeId) {
        let Hardships { jumps, drift_ppm, clients, .. } = self.setup.hardships;
        let ahead = Micros::from_ms(self.rng.between(0, 600) * u64::from(jumps));
        let drift = i64::from(drift_ppm);
        let drift_ppm = (self.rng.between(0, 2 * drift as u64) as i64 - drift) as i32;
        if clients && self.clients > 0 && self.rng.coin() {
            let client = self.rng.between(0, self.clients - 1) as u32;
            let ahead = Micros::ZERO;
            self.put(at, Action::SkewClient { client, ahead, drift_ppm });
        } else {
            self.put(at, Action::Skew { node, ahead, drift_ppm });
        }
    }

    fn members(&mut self, at: u64, node: NodeId) {
        if self.rng.coin() && self.nodes < 9 {
            // A learner changes no majority, so it does not test the rules about that.
            let may_learn = self.target.learners && !self.setup.of_members;
            let is_learner = may_learn && self.variant_rng.between(0, 3) == 0;
            self.put(at, if is_learner { Action::JoinLearner } else { Action::Join {} });
        } else {
            self.put(at, Action::Leave { node });
        }
    }

    fn link(&mut self, at: u64, later: u64, from: NodeId, to: NodeId) {
        let slow = self.rng.one(&[60, 200, 1_000, 3_000]);
        let least = if self.rng.coin() { slow } else { 1 };
        let whole = self.rng.coin();
        let link = |latency: [u64; 2], reorder| Action::Link {
            from: Some(from),
            to: (!whole).then_some(to),
            latency: Some(latency.map(Micros::from_ms)),
            loss: None,
            duplicate: None,
            reorder: Some(reorder),
        };
        let (bad, good) = (link([least, slow], ratio(1_000_000)), link([1, 10], Ratio::ZERO));
        self.put(at, bad);
        self.put(later, good);
    }

    fn cut(&mut self, kind: Kind, at: u64, later: u64, (node, other): (NodeId, NodeId)) {
        match kind {
            Kind::Cut => {
                let one_way = self.rng.coin();
                let (from, to) = (node, other);
                self.put(at, Action::Cut { from, to, one_way });
            }
            Kind::Isolate => self.put(at, Action::Isolate { node }),
            Kind::Partition => {
                let groups = vec![vec![node, other]];
                self.put(at, Action::Partition { groups });
            }
            _ => {
                for (from, to) in pairs(self.nodes) {
                    if self.rng.between(0, 9) < 4 {
                        let one_way = true;
                        self.put(at, Action::Cut { from, to, one_way });
                    }
                }
            }
        }
        if self.cuts_clients && self.variant_rng.coin() {
            let side = if kind == Kind::Partition { vec![node, other] } else { vec![node] };
            self.cut_client(at, later, &side);
        }
        if self.rng.between(0, 3) > 0 {
            self.put(later, Action::Heal {});
        }
    }

    /// Confines a client to the nodes of `side`, or to the other nodes.
    fn cut_client(&mut self, at: u64, later: u64, side: &[NodeId]) {
        let client = self.variant_rng.between(0, self.clients) as u32;
        let loses_side = self.variant_rng.between(0, 3) == 0;
        let is_lost = |node: &NodeId| side.contains(node) == loses_side;
        let nodes: Vec<NodeId> = NodeId::first(self.nodes as usize).filter(is_lost).collect();
        if nodes.is_empty() {
            return;
        }
        self.put(at, Action::CutClient { client, nodes });
        if self.variant_rng.coin() {
            let mended = self.variant_rng.between(at, later);
            self.put(mended, Action::MendClient { client });
        }
    }

    /// Tests leaders, leases and views. Cuts a node off in one or both directions, lets another node take over, and
    /// sends requests to both.
    fn takeover(&mut self, at: u64, node: NodeId, other: NodeId) {
        let Budget { cuts, network, crashes, .. } = self.target.budget;
        let slow = self.rng.between(2, 140);
        let one_way = self.rng.coin();
        // Usually make the node the leader first.
        if self.rng.between(0, 3) > 0 {
            let before = at.saturating_sub(self.rng.between(60, 250)).max(1);
            self.put(before, Action::Timeout { node, timer: None });
            self.ask(before + 50, Some(node));
        }
        if self.target.budget.clocks && self.rng.coin() {
            self.skew(1, node);
        }
        let all_slow = self.rng.coin();
        for (from, to) in pairs(self.nodes) {
            if network && to == node && (all_slow || self.rng.between(0, 3) == 0) {
                let latency = Some([slow, slow + 5].map(Micros::from_ms));
                let (from, to) = (Some(from), Some(to));
                let (loss, duplicate, reorder) = (None, None, None);
                let before = at.saturating_sub(40).max(1);
                self.put(before, Action::Link { from, to, latency, loss, duplicate, reorder });
            }
            if cuts && from == node {
                let late = at + self.rng.between(0, 1) * self.rng.between(0, 120);
                self.put(late, Action::Cut { from, to, one_way });
            }
        }
        let takes_over = at + self.rng.between(1, 200);
        if crashes && self.rng.between(0, 3) == 0 {
            self.put(takes_over, Action::Crash { node: other });
            self.put(takes_over, Action::Restart { node: other });
        }
        self.put(takes_over, Action::Timeout { node: other, timer: None });
        for step in 0..self.rng.between(2, 5) {
            let at = takes_over + 25 * step;
            self.ask(at, Some(other));
            self.ask(at + 7, Some(node));
        }
        if cuts && self.rng.coin() {
            let healed = takes_over + self.rng.between(20, 400);
            self.put(healed, Action::Heal {});
        }
    }

    fn network(&mut self) -> Network {
        let mixed = [[1, 3], [5, 15], [1, 60], [10, 10]];
        let latency = self.setup.latency.unwrap_or_else(|| self.rng.one(&mixed));
        let may = self.target.budget.network && self.target.budget.any();
        let bad = match may {
            true => self.rng.one(&[0, 0, 20_000, 150_000]),
            false => 0,
        };
        let reorder = match may {
            true => self.rng.one(&[0, 300_000]),
            false => 0,
        };
        Network {
            latency: latency.map(Micros::from_ms),
            loss: ratio(bad),
            duplicate: ratio(bad),
            reorder: ratio(reorder),
            manual: false,
        }
    }

    /// Repairs all faults and sets the latency of all links. Returns the time of the repair.
    fn mend(&mut self, latency: [Micros; 2]) -> u64 {
        let faults_end = self.faults_end + 900;
        self.put(faults_end, Action::Heal {});
        self.put(
            faults_end,
            Action::Link {
                from: None,
                to: None,
                latency: Some(latency),
                loss: Some(Ratio::ZERO),
                duplicate: Some(Ratio::ZERO),
                reorder: Some(Ratio::ZERO),
            },
        );
        for node in NodeId::first(self.nodes as usize) {
            self.put(faults_end, Action::Restart { node });
            self.put(faults_end, Action::Resume { node });
        }
        faults_end
    }

    /// Repairs all faults, and adds a last request.
    fn mend_and_ask(&mut self, network: &Network) {
        let (at, node) = (self.mend(network.latency) + 1_500, self.node());
        self.asked = 0;
        self.ask(at, Some(node));
    }

    /// Repairs all faults, stops the built-in clients, and later adds a last request. Removed and Byzantine nodes may
    /// have crashed permanently by then.
    fn heal(&mut self, network: &Network) {
        let [low, high] = network.latency;
        let quick = Micros::from_ms(10);
        let quiet = self.mend([low.min(quick), high.min(quick)]) + 1_000;
        for client in 0..self.clients as u32 {
            self.put(quiet, Action::PauseClient { client });
        }
        for step in 0..self.rng.between(0, 3) {
            self.ask(quiet + 100 + 300 * step, None);
        }
        let mut dispensable: Vec<NodeId> = self
            .script
            .iter()
            .filter_map(|entry| match entry.action {
                Action::Leave { node } | Action::Conduct { node, .. } => Some(node),
                _ => None,
            })
            .collect();
        dispensable.sort_unstable();
        dispensable.dedup();
        for node in dispensable {
            if self.rng.coin() {
                self.put(quiet + 2_000, Action::Crash { node });
            }
        }
        let node = self.node();
        let node = self.rng.coin().then_some(node);
        self.ask(quiet + 4_000, node);
        // Use any idle client, because a busy one cannot send the request.
        if let Some(Entry { action: Action::Request { client, .. }, .. }) = self.script.last_mut() {
            *client = None;
        }
    }

    /// How long earlier requests can delay the last one. Each may get a lease that its client never
    /// ends, and a lease lasts at most the setup's `tail`.
    fn queue_time(&self) -> Micros {
        let is_request = |entry: &&Entry| matches!(entry.action, Action::Request { .. });
        let requests = self.script.iter().filter(is_request).count() as u64;
        Micros(self.setup.tail.0 * requests * u64::from(self.setup.of_time))
    }

    fn finish(mut self) -> Draft {
        let network = self.network();
        let mut answer_within = self.setup.patience;
        let mut until = Micros::from_ms(self.faults_end) + self.setup.tail;
        let mut attempts = 30;
        if answer_within > Micros::ZERO {
            self.mend_and_ask(&network);
        } else if self.target.mutant.is_none() && self.rng.coin() {
            // Mutants skip this check, because a response may depend on the missing rule.
            self.heal(&network);
            (answer_within, attempts) = (HEALED + self.queue_time(), 1_000);
        }
        if answer_within > Micros::ZERO {
            until = self.script.last().map_or(until, |last| last.at + answer_within);
        }
        self.script.sort_by_key(|entry| entry.at);
        // Long runs with many operations take long.
        let paces = match self.setup.of_time {
            true => [[20, 100], [100, 400], [100, 400]],
            false => [[5, 60], [1, 20], [100, 400]],
        };
        let think = self.rng.one(&paces).map(Micros::from_ms);
        let seed = self.rng.between(0, u64::from(u32::MAX));
        let blank = self.target.blank_scenario(self.setup, seed);
        let clients = Clients {
            count: self.clients as u16,
            think,
            timeout: Micros::from_ms(250),
            attempts,
            ..blank.clients
        };
        let script = self.script.into_iter().map(ScriptEntry).collect();
        Draft { scenario: Scenario { network, clients, script, until, ..blank }, answer_within }
    }
}

fn ratio(millionths: u32) -> Ratio {
    Ratio::from_millionths(millionths).unwrap_or_default()
}

/// Every two different nodes, in both orders.
fn pairs(nodes: u64) -> impl Iterator<Item = (NodeId, NodeId)> {
    let nodes = nodes as usize;
    NodeId::first(nodes)
        .flat_map(move |from| NodeId::first(nodes).map(move |to| (from, to)))
        .filter(|(from, to)| from != to)
}
