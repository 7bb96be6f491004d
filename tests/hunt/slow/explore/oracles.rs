//! The counts of states that TLC and Stateright have published for the public TLA+ examples.

use super::toy::{Behaviour, Event, Fact, LATER, Message, Toy, search};
use crate::exhaust::{AbstractPaxos, Synod};
use crate::shortest_first::Space;
use serde::Serialize;
use serde_json::json;
use std::collections::BTreeSet;
use synod::base::{Node, NodeId};
use synod::hunt::explore::{Reductions, Verdict};

const PREPARED: u32 = 0;
const COMMIT: u32 = 1;
const ABORT: u32 = 2;

/// *TwoPhase* as nodes. Node 0 coordinates. Timer 0 makes a node say yes, and timer 1 makes it abort.
#[derive(Clone, Default, PartialEq, Eq, Hash, Serialize)]
struct TwoPhase {
    /// The message that stands for the node's state. `None` while it works.
    state: Option<u32>,
    prepared: BTreeSet<NodeId>,
}

impl Behaviour for TwoPhase {
    fn on(&mut self, node: &mut Node<Toy<Self>>, event: Event) {
        [0, 1].into_iter().for_each(|timer| node.set_timer(timer, LATER));
        let (coordinates, is_open) = (node.id.0 == 0, self.state.is_none());
        let are_all_prepared = self.prepared.len() + 1 == node.members.len();
        let state = match event {
            Event::Message(from, PREPARED) if is_open => {
                self.prepared.insert(from);
                return;
            }
            Event::Message(_, decision) if !coordinates => decision,
            Event::Timer(0) if is_open && !coordinates => PREPARED,
            Event::Timer(0) if is_open && are_all_prepared => COMMIT,
            Event::Timer(1) if is_open => ABORT,
            _ => return,
        };
        self.state = Some(state);
        match state {
            PREPARED => node.send(NodeId(0), Message::Number(PREPARED)),
            decision if coordinates => node.broadcast(Message::Number(decision)),
            decision => node.report(Fact::Decided(decision as u8)),
        }
    }
}

/// *MCPaxosTiny*. A leader there reads a whole quorum of messages in one step, which no node can do. So one node holds the
/// whole state, and timer `k` takes it to its `k`-th successor.
#[derive(Clone, Default, PartialEq, Eq, Hash, Serialize)]
struct TinyPaxos {
    #[serde(skip)]
    state: Option<Synod>,
}

impl Behaviour for TinyPaxos {
    const TIMERS: &'static [u8] = &[0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17];

    fn on(&mut self, node: &mut Node<Toy<Self>>, event: Event) {
        Self::TIMERS.iter().for_each(|timer| node.set_timer(*timer, LATER));
        let space = AbstractPaxos { acceptors: 3, ballots: 2, values: 2, heeds: true };
        let state = self.state.get_or_insert_with(|| space.starts().remove(0));
        let Event::Timer(timer) = event else { return };
        let mut next = Vec::new();
        space.next(state, &mut next);
        assert!(next.len() <= Self::TIMERS.len());
        if usize::from(timer) < next.len() {
            *state = next.swap_remove(usize::from(timer));
            space.chosen(state).into_iter().for_each(|value| node.report(Fact::Decided(value)));
        }
    }
}

/// The number of states and the depth, without reductions.
fn counts<B: Behaviour>(nodes: u16) -> (usize, usize) {
    let search = search::<B>(json!({ "nodes": nodes, "requests": [] }));
    let outcome = search.with_reductions(Reductions::NONE).finish();
    assert_eq!(outcome.verdict, Verdict::Holds, "{}", outcome.summary);
    (outcome.progress.states, outcome.progress.levels.len())
}

#[test]
fn two_phase_commit_has_the_published_counts() {
    assert_eq!(counts::<TwoPhase>(4), (288, 11));
    assert_eq!(counts::<TwoPhase>(6).0, 8_832);
}

#[test]
#[ignore = "slow"]
fn abstract_paxos_has_the_published_counts() {
    assert_eq!(counts::<TinyPaxos>(1), (3_921, 17));
}
