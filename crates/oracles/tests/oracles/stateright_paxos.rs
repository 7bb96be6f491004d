//! The model of `synod::hunt::explore` for single-decree Paxos, written again for the model checker Stateright. It runs
//! the same core, and has its own facts and properties. A test and a benchmark compare the two.

use stateright::{Checker, Model, Property};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};
use std::sync::{Arc, Mutex};
use synod::base::{
    Chance, Context, Core, Digest, Draws, Effect, Effects, Input, Micros, NodeId, RequestId,
};
use synod::protocol::paxos::{
    Ballot, Disk, Message, Milestone, Mode, Op, Options, Paxos, RoleName, Timer,
};

/// Searches on one thread, checks the properties, and returns the number of distinct states. `ballots` says for each node
/// how many it may begin.
pub fn count_states(ballots: &[u8], crashes: bool) -> usize {
    let options = Arc::new(Options { mode: Mode::Single, ask: Micros::ZERO, ..Options::default() });
    let members = NodeId::first(ballots.len()).collect();
    let cluster =
        Cluster { ballots: ballots.to_vec(), crashes, options, members, sent: Mutex::default() };
    let checker = cluster.checker().threads(1).spawn_bfs().join();
    checker.assert_properties();
    checker.unique_state_count()
}

struct Cluster {
    ballots: Vec<u8>,
    crashes: bool,
    options: Arc<Options>,
    members: Vec<NodeId>,
    /// Many states share few messages. So each is allocated once, and never freed.
    sent: Mutex<BTreeMap<u64, &'static Digested<Sent>>>,
}

/// A value that is compared and hashed by its digest. That spares Stateright hashing the unchanged parts of a state.
#[derive(Debug)]
struct Digested<T>(u64, T);

impl<T: Hash> Digested<T> {
    fn new(value: T) -> Digested<T> {
        Digested(Digest::of(&value), value)
    }
}

impl<T> PartialEq for Digested<T> {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

impl<T> Hash for Digested<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.hash(state);
    }
}

#[derive(Clone, Debug, Hash)]
struct Node {
    core: Paxos,
    has_timer: bool,
    begun: u8,
}

#[derive(Debug, Hash)]
struct Sent {
    from: NodeId,
    to: NodeId,
    message: Message,
}

/// What has happened so far. A value is its digest.
#[derive(Clone, Debug, Default, Hash)]
struct Facts {
    proposed: BTreeSet<u64>,
    promised: BTreeMap<NodeId, Ballot>,
    votes: BTreeSet<(Ballot, u64, NodeId)>,
    /// The first ballot that has got a majority, and all values that have got one.
    first_choice: Option<Ballot>,
    chosen: BTreeSet<u64>,
    learned: BTreeSet<u64>,
}

#[derive(Clone, Debug, PartialEq, Hash)]
struct State {
    nodes: Vec<Arc<Digested<Node>>>,
    /// Sorted by digest.
    sent: Vec<&'static Digested<Sent>>,
    facts: Arc<Digested<Facts>>,
}

#[derive(Clone, Debug, PartialEq)]
enum Step {
    Deliver(&'static Digested<Sent>),
    Ask(NodeId),
    Fire(NodeId),
    Restart(NodeId),
}

impl Facts {
    fn note(&mut self, node: NodeId, fact: &Milestone, majority: usize) {
        match fact {
            Milestone::Asked { digest, .. } => _ = self.proposed.insert(*digest),
            Milestone::Promised { ballot, .. } => _ = self.promised.insert(node, *ballot),
            Milestone::Learned { value, .. } => _ = self.learned.insert(value.digest()),
            Milestone::Accepted { ballot, value, .. } => {
                self.votes.insert((*ballot, value.digest(), node));
                let same = self.votes.iter().filter(|it| (it.0, it.1) == (*ballot, value.digest()));
                if same.count() >= majority {
                    self.first_choice.get_or_insert(*ballot);
                    self.chosen.insert(value.digest());
                }
            }
            _ => {}
        }
    }
}

impl Cluster {
    fn with_context<T>(&self, id: NodeId, act: impl FnOnce(&mut Context) -> T) -> T {
        let mut draws = Draws::new(Chance::from_seed(0));
        act(&mut Context::new(id, Micros::ZERO, &self.members, &mut draws))
    }

    fn boot(&self, id: NodeId, disk: Disk) -> Paxos {
        self.with_context(id, |ctx| Paxos::boot(&self.options, disk, ctx, &mut Effects::default()))
    }

    fn send(&self, sent: Sent, state: &mut State) {
        let sent = Digested::new(sent);
        if let Err(place) = state.sent.binary_search_by_key(&sent.0, |other| other.0) {
            let mut all = self.sent.lock().expect("no thread panics while it holds the lock");
            state
                .sent
                .insert(place, all.entry(sent.0).or_insert_with(|| Box::leak(Box::new(sent))));
        }
    }

    fn handle(&self, node: &mut Node, input: Input<Paxos>, state: &mut State) {
        let (from, mut out, mut facts) = (node.core.id(), Effects::default(), None);
        self.with_context(from, |ctx| node.core.handle(input, ctx, &mut out));
        for effect in out.list {
            match effect {
                Effect::Send { to, message } => self.send(Sent { from, to, message }, state),
                Effect::SetTimer { timer: Timer::Ballot, .. } => node.has_timer = true,
                Effect::CancelTimer(Timer::Ballot) => node.has_timer = false,
                Effect::Milestone(Milestone::Prepared { .. }) => node.begun += 1,
                Effect::Milestone(Milestone::Refused { .. }) => {}
                Effect::Milestone(fact) => {
                    let facts = facts.get_or_insert_with(|| state.facts.1.clone());
                    facts.note(from, &fact, self.members.len() / 2 + 1);
                }
                _ => {}
            }
        }
        if let Some(facts) = facts.map(Digested::new).filter(|facts| *facts != *state.facts) {
            state.facts = Arc::new(facts);
        }
    }
}

impl Model for Cluster {
    type State = State;
    type Action = Step;

    fn init_states(&self) -> Vec<State> {
        let node = |id: &NodeId| Node {
            core: self.boot(*id, Disk::default()),
            has_timer: false,
            begun: 0,
        };
        let nodes = self.members.iter().map(|id| Arc::new(Digested::new(node(id)))).collect();
        vec![State { nodes, sent: Vec::new(), facts: Arc::new(Digested::new(Facts::default())) }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Step>) {
        actions.extend(state.sent.iter().copied().map(Step::Deliver));
        for Digested(_, node) in state.nodes.iter().map(|node| &**node) {
            let id = node.core.id();
            if node.begun < self.ballots[id.index()] {
                actions.extend((node.core.role() == RoleName::Acceptor).then_some(Step::Ask(id)));
                actions.extend(node.has_timer.then_some(Step::Fire(id)));
            }
            actions.extend(self.crashes.then_some(Step::Restart(id)));
        }
    }

    fn next_state(&self, before: &State, step: Step) -> Option<State> {
        let id = match step {
            Step::Deliver(sent) => sent.1.to,
            Step::Ask(id) | Step::Fire(id) | Step::Restart(id) => id,
        };
        let (mut state, mut node) = (before.clone(), before.nodes[id.index()].1.clone());
        match step {
            Step::Deliver(Digested(_, Sent { from, message, .. })) => {
                self.handle(
                    &mut node,
                    Input::Message { from: *from, message: message.clone() },
                    &mut state,
                );
            }
            Step::Ask(_) => {
                let request = RequestId { client: id.0.into(), serial: u64::from(node.begun) + 1 };
                let op = Op::propose(&request.to_string());
                self.handle(&mut node, Input::Request { id: request, op, stamp: () }, &mut state);
            }
            Step::Fire(_) => {
                node.has_timer = false;
                self.handle(&mut node, Input::Timer(Timer::Ballot), &mut state);
            }
            Step::Restart(_) => {
                node =
                    Node { core: self.boot(id, node.core.into_disk()), has_timer: false, ..node };
            }
        }
        let node = Digested::new(node);
        if node != *state.nodes[id.index()] {
            state.nodes[id.index()] = Arc::new(node);
        }
        (state != *before).then_some(state)
    }

    fn properties(&self) -> Vec<Property<Cluster>> {
        vec![Property::always(
            "one proposed value is chosen, and only that is learnt",
            |_, state: &State| {
                let Facts { proposed, chosen, learned, .. } = &state.facts.1;
                chosen.len() <= 1 && chosen.is_subset(proposed) && learned.is_subset(chosen)
            },
        )]
    }
}
