//! Single-decree Paxos in one file: `cargo run --example paxos`.
//!
//! The nodes choose one of the values that clients propose. Every node is a proposer, an acceptor and a learner. Messages
//! may be lost, duplicated and reordered, and nodes may crash. The quotations are from section 2 of Lamport, *Paxos Made
//! Simple*, 2001.
//!
//! There are no timers. If a ballot fails, the client repeats its request, and that starts a higher ballot.

use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use synod::base::quorum::majority;
use synod::base::{
    CallId, CoreOf, DescribeFacts, DescribeMessages, Draws, NoOptions, Node, NodeId, OneRole,
    Properties, Violation,
};
use synod::hunt::Order;
use synod::{BUDGET, Hunt, Protocol, Registry, ScenarioError};

/// The number of a proposal. Of n nodes, node i uses n + i, 2n + i and so on, so no two proposers share a ballot.
type Ballot = u64;

#[derive(Clone, Debug, Hash, PartialEq, Serialize)]
struct Proposal {
    ballot: Ballot,
    value: String,
}

/// The acceptor's state. It is on disk, because an acceptor must keep its word after a crash.
#[derive(Clone, Default, Serialize)]
struct Acceptor {
    /// The acceptor accepts no proposal below this ballot.
    promised: Ballot,
    /// The last proposal that the acceptor has accepted.
    accepted: Option<Proposal>,
}

/// The state of the proposer and the learner. A crash erases it.
#[derive(Clone, Default, Serialize)]
struct Paxos {
    /// The proposer's ballot with the client's value, during phase 1.
    preparing: Option<Proposal>,
    /// The acceptors that have promised that ballot, each with the proposal that it reported.
    promises: BTreeMap<NodeId, Option<Proposal>>,
    /// For each ballot, the acceptors that have accepted its proposal.
    votes: BTreeMap<Ballot, BTreeSet<NodeId>>,
    chosen: Option<String>,
    /// The requests that wait for the chosen value.
    waiting: BTreeSet<CallId>,
}

#[derive(Clone, Debug, Hash, PartialEq, Serialize, DescribeMessages)]
enum Message {
    /// Phase 1a: the proposer asks the acceptors to promise its ballot.
    Prepare(Ballot),
    /// Phase 1b: the acceptor promises the ballot, and reports the last proposal that it has accepted.
    #[describe(reply)]
    Promise(Ballot, Option<Proposal>),
    /// Phase 2a: the proposer asks the acceptors to accept a proposal.
    Accept(Proposal),
    /// Phase 2b: the acceptor tells the learners that it has accepted the proposal.
    #[describe(reply)]
    Accepted(Proposal),
}

#[derive(Clone, Debug, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Request {
    /// Proposes a value. The response is the chosen value, which may be another one.
    Propose(String),
}

#[derive(Clone, Debug, Hash, Serialize, DescribeFacts)]
#[serde(rename_all = "snake_case")]
enum Fact {
    /// A learner knows the chosen value.
    #[describe(Decision)]
    #[predicate("learns that {_0} is chosen")]
    Learned(String),
}

impl Protocol for Paxos {
    type Disk = Acceptor;
    type Message = Message;
    type Timer = ();
    type Request = Request;
    type Fact = Fact;
    type Role = OneRole;
    type Options = NoOptions;
    type Properties = Agreement;

    /// Phase 1a: "a proposer selects a proposal number n and sends a prepare request with number n".
    fn on_request(&mut self, node: &mut Node<Self>, call: CallId, request: Request) {
        if let Some(value) = &self.chosen {
            return node.reply(call, value);
        }
        self.waiting.insert(call);
        // The node's own acceptor promises this ballot at once, on disk. So the node never uses a ballot twice.
        let nodes = node.members.len() as u64;
        let ballot = (node.disk.promised / nodes + 1) * nodes + u64::from(node.id.0);
        let Request::Propose(value) = request;
        self.preparing = Some(Proposal { ballot, value });
        self.promises.clear();
        self.send_to_all(node, Message::Prepare(ballot));
    }

    fn on_message(&mut self, node: &mut Node<Self>, from: NodeId, message: Message) {
        match message {
            // Phase 1b: the acceptor promises "not to accept any more proposals numbered less than n".
            Message::Prepare(ballot) if ballot > node.disk.promised => {
                node.disk.promised = ballot;
                let promise = Message::Promise(ballot, node.disk.accepted.clone());
                self.send(node, from, promise);
            }
            Message::Promise(ballot, accepted) => self.on_promise(node, from, ballot, accepted),
            // Phase 2b: the acceptor "accepts the proposal unless it has already responded to a prepare request having
            // a number greater than n".
            Message::Accept(proposal) if proposal.ballot >= node.disk.promised => {
                node.disk.promised = proposal.ballot;
                node.disk.accepted = Some(proposal.clone());
                self.send_to_all(node, Message::Accepted(proposal));
            }
            Message::Accepted(proposal) => self.on_accepted(node, from, proposal),
            Message::Prepare(_) | Message::Accept(_) => node.ignore("the ballot is too low"),
        }
    }

    fn example(random: &mut Draws) -> Request {
        Request::Propose(random.one(&["apple", "pear", "plum", "fig"]).to_owned())
    }
}

impl Paxos {
    /// Phase 2a: once a majority has promised its ballot, the proposer sends a proposal.
    fn on_promise(
        &mut self,
        node: &mut Node<Self>,
        from: NodeId,
        ballot: Ballot,
        accepted: Option<Proposal>,
    ) {
        let Some(own) = self.preparing.clone().filter(|own| own.ballot == ballot) else {
            return node.ignore("phase 1 of that ballot is over");
        };
        self.promises.insert(from, accepted);
        if self.promises.len() < majority(node.members.len()) {
            return;
        }
        // The value rule: the proposal has "the value of the highest-numbered proposal among the responses", or any value
        // "if the responses reported no proposals". Any two majorities share an acceptor. So if a lower ballot has
        // chosen a value, or still can, the highest reported proposal has that value.
        let highest = self.promises.values().flatten().max_by_key(|proposal| proposal.ballot);
        let value = highest.map_or(own.value, |proposal| proposal.value.clone());
        self.preparing = None;
        self.send_to_all(node, Message::Accept(Proposal { ballot, value }));
    }

    /// A value is chosen once a majority has accepted it in the same ballot.
    fn on_accepted(&mut self, node: &mut Node<Self>, from: NodeId, proposal: Proposal) {
        let voters = self.votes.entry(proposal.ballot).or_default();
        if voters.insert(from) && voters.len() == majority(node.members.len()) {
            node.report(Fact::Learned(proposal.value.clone()));
            for call in std::mem::take(&mut self.waiting) {
                node.reply(call, &proposal.value);
            }
            self.chosen = Some(proposal.value);
        }
    }

    /// Sends a message. A node handles a message to itself at once.
    fn send(&mut self, node: &mut Node<Self>, to: NodeId, message: Message) {
        if to == node.id { self.on_message(node, to, message) } else { node.send(to, message) }
    }

    fn send_to_all(&mut self, node: &mut Node<Self>, message: Message) {
        node.broadcast(message.clone());
        self.send(node, node.id, message);
    }
}

/// The safety property: all learners learn the same value.
#[derive(Clone, Default)]
struct Agreement {
    first: Option<(NodeId, String)>,
}

impl Properties<Fact> for Agreement {
    const NAMES: &'static [&'static str] = &["agreement"];

    fn check(&mut self, node: NodeId, Fact::Learned(value): &Fact) -> Result<(), Violation> {
        let (first, chosen) = self.first.get_or_insert_with(|| (node, value.clone()));
        if chosen == value {
            return Ok(());
        }
        let text = format!("node {first} has learned {chosen}, but node {node} learns {value}");
        Err(Violation::new(0, [*first, node], text))
    }
}

/// Two clients propose different values. Node 2 misses the first ballot, and must adopt its value from node 1.
const SCENARIO: &str = r#"{
  "version": 4, "protocol": "my-paxos", "nodes": 3, "until_ms": 1000,
  "script": [
    { "at_ms": 0, "do": "cut", "from": 0, "to": 2 },
    { "at_ms": 10, "do": "request", "node": 0, "op": { "propose": "apple" } },
    { "at_ms": 200, "do": "crash", "node": 0 },
    { "at_ms": 210, "do": "request", "node": 2, "op": { "propose": "pear" } }
  ]
}"#;

fn registry() -> Registry {
    Registry::new().with::<CoreOf<Paxos>>("my-paxos")
}

/// Searches runs with random faults for one that violates the property. Returns the violation.
fn hunt(registry: &Registry) -> Result<Option<String>, ScenarioError> {
    let mut hunt = Hunt::new_in(registry, &Order::new("my-paxos"))?;
    let Some(found) = hunt.search(200_000)? else { return Ok(None) };
    let report = registry.run(&found.scenario, BUDGET)?;
    Ok(Some(report.violations[0].text.clone()))
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let registry = registry();
    for operation in registry.run(&registry.parse(SCENARIO)?, BUDGET)?.history {
        println!(
            "A client proposes {}, and {} is chosen.",
            operation.op["propose"], operation.result
        );
    }
    match hunt(&registry)? {
        Some(violation) => println!("The hunt found a violation: {violation}."),
        None => println!("The hunt found no violation."),
    }
    Ok(())
}

#[test]
fn the_first_value_stays_chosen_and_a_hunt_finds_nothing() -> Result<(), ScenarioError> {
    let registry = registry();
    let history = registry.run(&registry.parse(SCENARIO)?, BUDGET)?.history;
    assert_eq!(Vec::from_iter(history.iter().map(|it| &it.result)), ["apple", "apple"]);
    assert_eq!(hunt(&registry)?, None);
    Ok(())
}
