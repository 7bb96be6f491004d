//! Two-phase commit: a transaction takes effect on every node that takes part in it, or on none.
//!
//! Here each transaction books a trip. Every node but the coordinator sells places for one leg of the journey, and a
//! trip needs places on all of them. In phase 1 the coordinator asks the others, the participants, to vote. In phase 2
//! it decides: to commit if all have voted Yes, otherwise to abort.
//! A participant that has voted Yes is in doubt until it learns the decision: it can neither sell the places to others
//! nor give up the trip. While the coordinator is down, it is blocked. This is the main drawback of
//! two-phase commit.
//!
//! Source: Bernstein, Hadzilacos and Goodman, *Concurrency Control and Recovery in Database Systems*, 1987. Section 7.3
//! defines atomic commitment (AC1 to AC5), section 7.4 the protocol. Here there is one vote at a time.

mod fact;
mod options;
mod properties;

pub use fact::{Decision, Fact};
pub use options::{Mutant, Options};
pub use properties::Properties;

use crate::base::{
    CallId, DescribeChoices, DescribeMessages, Draws, Micros, Node, NodeId, Protocol,
};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

const COORDINATOR: NodeId = NodeId(0);

/// What a node keeps in memory: only the coordinator needs any.
#[derive(Clone, Default, Serialize)]
pub struct TwoPhaseCommit {
    /// The trip that is being voted on.
    voting_on: Option<CallId>,
    /// The participants that have voted Yes.
    yes: BTreeSet<NodeId>,
}

/// What a node keeps on disk.
#[derive(Clone, Default, Serialize)]
pub struct Disk {
    /// As participant: how many places are for sale.
    pub free: Option<u64>,
    /// As participant: the trips that the node is in doubt about, with the places reserved for
    /// them.
    pub prepared: BTreeMap<CallId, u64>,
    /// The decisions. A node never deletes them.
    pub decided: BTreeMap<CallId, Decision>,
}

/// A client's request.
#[derive(Clone, Debug, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Request {
    /// Books a trip for this number of people.
    Book(u64),
}

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Hash, Serialize, DescribeMessages)]
#[allow(missing_docs)]
pub enum Message {
    /// In phase 1, the coordinator asks the participants to vote.
    VoteRequest { trip: CallId, places: u64 },
    /// The participant has reserved the places.
    #[describe(reply)]
    Yes(CallId),
    /// The participant has too few places.
    #[describe(reply)]
    No(CallId),
    /// In phase 2, the coordinator says that the trip is booked.
    Commit(CallId),
    /// In phase 2, the coordinator says that the trip is cancelled.
    Abort(CallId),
    /// A participant that has voted Yes asks for the decision.
    DecisionRequest(CallId),
}

/// A node's role.
#[derive(Clone, Copy, Default, DescribeChoices)]
pub enum Role {
    /// Sells places, and votes on trips.
    #[default]
    Participant,
    /// Has voted Yes and does not know the decision.
    #[describe(name = "in doubt")]
    InDoubt,
    /// Asks for votes and decides.
    Coordinator,
}

/// A node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The coordinator waits for votes.
    Votes,
    /// A participant in doubt waits for the decision.
    Decision,
}

impl Protocol for TwoPhaseCommit {
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Fact = Fact;
    type Role = Role;
    type Options = Options;
    type Properties = Properties;

    const EPOCH: &'static str = "decisions";
    const TIMERS: &'static [Timer] = &[Timer::Votes, Timer::Decision];
    const NODES_MIN: usize = 2;

    fn start(&mut self, node: &mut Node<Self>) {
        if node.id != COORDINATOR && node.disk.free.is_none() {
            node.disk.free = Some(node.random(node.options.places));
        }
        // A participant that finds a Yes on its disk is still bound by it (7.4, recovery).
        if !node.disk.prepared.is_empty() {
            node.set_timer(Timer::Decision, Micros::ZERO);
        }
    }

    fn on_request(&mut self, node: &mut Node<Self>, trip: CallId, Request::Book(places): Request) {
        if node.id != COORDINATOR {
            node.redirect(trip, COORDINATOR);
        } else if let Some(decision) = node.disk.decided.get(&trip).copied() {
            node.reply(trip, decision);
        } else if self.voting_on.is_none() {
            debug_assert!(self.yes.is_empty(), "votes on an earlier trip do not count");
            self.voting_on = Some(trip);
            node.broadcast(Message::VoteRequest { trip, places });
            node.set_timer(Timer::Votes, node.options.vote_timeout);
        } else if self.voting_on != Some(trip) {
            node.refuse(trip, "there is a vote on another trip");
        }
    }

    fn on_message(&mut self, node: &mut Node<Self>, from: NodeId, message: Message) {
        match message {
            Message::VoteRequest { trip, places } => self.vote(node, trip, places),
            Message::Yes(trip) | Message::No(trip) if self.voting_on != Some(trip) => {
                node.ignore("the vote is over");
            }
            Message::No(trip) => self.decide(node, trip, Decision::Abort),
            Message::Yes(trip) => {
                self.yes.insert(from);
                // AC3: the decision can only be to commit if all participants have voted Yes.
                if self.yes.len() == node.members.len() - 1 {
                    self.decide(node, trip, Decision::Commit);
                }
            }
            Message::Commit(trip) => self.learn(node, trip, Decision::Commit),
            Message::Abort(trip) => self.learn(node, trip, Decision::Abort),
            Message::DecisionRequest(trip) => match node.disk.decided.get(&trip).copied() {
                Some(decision) => node.send(from, decision.about(trip)),
                None if self.voting_on == Some(trip) => node.ignore("the vote is not over"),
                // The coordinator crashed before it decided, so no node has received a commit (7.4,
                // recovery).
                None => self.decide(node, trip, Decision::Abort),
            },
        }
    }

    fn on_timer(&mut self, node: &mut Node<Self>, timer: Timer) {
        match (timer, self.voting_on) {
            // A vote is missing, and no node has received a commit (7.4, timeout actions).
            (Timer::Votes, Some(trip)) => self.decide(node, trip, Decision::Abort),
            (Timer::Votes, None) => {}
            (Timer::Decision, _) => self.ask(node),
        }
    }

    fn example(random: &mut Draws) -> Request {
        Request::Book(random.between(1, 3))
    }

    fn role(&self, id: NodeId, disk: &Disk) -> Role {
        match id {
            COORDINATOR => Role::Coordinator,
            _ if disk.prepared.is_empty() => Role::Participant,
            _ => Role::InDoubt,
        }
    }

    fn epoch(&self, disk: &Disk) -> u64 {
        disk.decided.len() as u64
    }
}

impl Decision {
    /// The message that announces it.
    fn about(self, trip: CallId) -> Message {
        match self {
            Decision::Commit => Message::Commit(trip),
            Decision::Abort => Message::Abort(trip),
        }
    }
}

impl TwoPhaseCommit {
    /// Phase 1: a participant votes. A Yes binds it even if it crashes, so it reserves the places on disk first (7.4).
    fn vote(&mut self, node: &mut Node<Self>, trip: CallId, places: u64) {
        let free = node.disk.free.unwrap_or_default();
        if node.disk.prepared.contains_key(&trip) || node.disk.decided.contains_key(&trip) {
            return node.ignore("it has already voted");
        }
        let yes = places <= free;
        if yes {
            node.disk.free = Some(free - places);
            if node.disk.prepared.is_empty() {
                node.set_timer(Timer::Decision, node.options.ask);
            }
            node.disk.prepared.insert(trip, places);
        } else {
            node.disk.decided.insert(trip, Decision::Abort);
        }
        node.report(Fact::Voted { trip, yes });
        node.send(COORDINATOR, if yes { Message::Yes(trip) } else { Message::No(trip) });
    }

    /// Phase 2: the coordinator decides. The decision is on its disk before any other node receives
    /// it (7.4).
    fn decide(&mut self, node: &mut Node<Self>, trip: CallId, decision: Decision) {
        debug_assert!(
            decision == Decision::Abort || self.yes.len() == node.members.len() - 1,
            "a commit needs a Yes from every participant"
        );
        node.disk.decided.insert(trip, decision);
        node.report(Fact::Decided { trip, decision });
        node.broadcast(decision.about(trip));
        node.reply(trip, decision);
        if self.voting_on == Some(trip) {
            *self = TwoPhaseCommit::default();
            node.cancel_timer(Timer::Votes);
        }
    }

    /// Phase 2: a participant learns the decision. The places that it has reserved are sold, or free.
    fn learn(&mut self, node: &mut Node<Self>, trip: CallId, decision: Decision) {
        if node.disk.decided.contains_key(&trip) {
            return node.ignore("it knows the decision already");
        }
        node.disk.decided.insert(trip, decision);
        let places = node.disk.prepared.remove(&trip).unwrap_or_default();
        if decision == Decision::Abort {
            node.disk.free = node.disk.free.map(|free| free + places);
        }
        node.report(Fact::Decided { trip, decision });
    }

    /// A participant in doubt asks the coordinator, again and again. It must not decide by itself: the coordinator may
    /// have sent others a commit (7.3, the uncertainty period).
    fn ask(&mut self, node: &mut Node<Self>) {
        for trip in node.disk.prepared.clone().into_keys() {
            if node.options.mutant != Some(Mutant::AbortsInDoubt) {
                node.report(Fact::InDoubt { trip });
                node.send(COORDINATOR, Message::DecisionRequest(trip));
                node.set_timer(Timer::Decision, node.options.ask);
            } else {
                self.learn(node, trip, Decision::Abort);
            }
        }
    }
}
