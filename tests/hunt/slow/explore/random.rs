//! Random protocols, searched with and without reductions. They ignore and echo messages in ways that no author would.

use super::combinations;
use super::toy::{Behaviour, Event, Fact, LATER, Message, Toy, search};
use crate::common::sample;
use serde::Serialize;
use serde_json::json;
use synod::base::{Chance, Digest, Draws, Node, NodeId};
use synod::hunt::explore::{Outcome, Reductions, Verdict};

/// Larger protocols are skipped.
const STATES_MAX: usize = 3_000;

/// The variant, the node's state and the event decide what a node does.
#[derive(Clone, Default, PartialEq, Eq, Hash, Serialize)]
struct Random(u8);

impl Behaviour for Random {
    fn on(&mut self, node: &mut Node<Toy<Self>>, event: Event) {
        let key = Digest::of(&(node.options.variant, node.id, self.0, *node.disk, event));
        let mut draws = Draws::new(Chance::from_seed(key));
        let mut draw = |choices: u64| draws.between(0, choices - 1) as u8;
        if matches!(event, Event::Message(..)) && draw(2) == 0 {
            return;
        }
        if draw(2) == 0 {
            self.0 = draw(4);
        }
        if draw(6) == 0 {
            *node.disk = 1;
        }
        if draw(2) == 0 {
            node.send(NodeId(draw(3).into()), Message::Number(draw(2).into()));
        }
        match draw(12) {
            0 | 1 => node.set_timer(0, LATER),
            2 => node.cancel_timer(0),
            3 | 4 => node.report(Fact::Noted(draw(2))),
            5 => node.report(Fact::Decided(u8::from(draw(4) == 0))),
            _ => {}
        }
    }
}

#[test]
#[ignore = "slow"]
fn reductions_change_neither_the_verdict_nor_the_facts_nor_the_shortest_run() {
    let (mut violated, mut held, mut repeated) = (0, 0, 0);
    for variant in 0..sample::count(1_200) {
        let bounds = json!({
            "nodes": 3, "crashes": variant % 2 == 0, "options": { "variant": variant }, "witness": "noted",
        });
        let search = |reductions| {
            search::<Random>(bounds.clone()).with_reductions(reductions).with_threads(1)
        };
        let mut plain = search(Reductions::NONE);
        let Some(plain) = plain.run(&mut |progress| progress.states < STATES_MAX) else { continue };
        let result = |it: &Outcome| {
            let steps = it.counterexample.as_ref().map(|found| (found.steps, found.is_shortest));
            (it.verdict, it.cause, steps, steps.is_none().then_some(it.progress.facts))
        };
        // A protocol from outside has no unused variables to forget.
        for reductions in combinations().filter(|it| !it.forget_unused).skip(1) {
            let reduced = search(reductions).finish();
            assert_eq!(result(&reduced), result(plain), "variant {variant}, {reductions:?}");
            repeated += usize::from(reduced.progress.pass > 1);
        }
        violated += usize::from(plain.verdict == Verdict::Violated);
        held += usize::from(plain.verdict == Verdict::Holds);
    }
    assert!(violated >= 10 && held >= 50 && repeated >= 50, "{violated}, {held}, {repeated}");
}
