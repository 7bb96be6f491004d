//! Protocols that would mislead a careless search into "holds".

use super::toy::{Behaviour, Event, Fact, LATER, Message, Toy, search};
use serde::Serialize;
use serde_json::{Value, json};
use synod::base::{CoreOf, Micros, Node, NodeId};
use synod::hunt::explore::{Cause, Counterexample, Verdict};
use synod::{BUDGET, Registry};

/// Declares a behaviour. Its memory has a `count`, and a flag `hidden` that the view leaves out.
macro_rules! behaviour {
    ($name:ident, |$memory:pat_param, $node:ident, $event:ident| $body:expr) => {
        #[derive(Clone, Default, PartialEq, Eq, Hash, Serialize)]
        struct $name {
            count: u64,
            #[serde(skip)]
            hidden: bool,
        }

        impl Behaviour for $name {
            fn on(&mut self, $node: &mut Node<Toy<Self>>, $event: Event) {
                let $memory = self;
                $body
            }
        }
    };
}

fn contradict<B: Behaviour>(node: &mut Node<Toy<B>>) {
    node.report(Fact::Decided(0));
    node.report(Fact::Decided(1));
}

/// The counterexample, which must survive being saved and played with a registry of one's own.
fn found<B: Behaviour>(bounds: Value) -> Counterexample {
    let outcome = search::<B>(bounds).finish();
    let found = outcome.counterexample.unwrap_or_else(|| panic!("{}", outcome.summary));
    let registry = Registry::new().with::<CoreOf<Toy<B>>>("toy");
    let scenario = registry.parse(&serde_json::to_string(&found.scenario).expect("JSON"));
    let report = registry.run(&scenario.expect("a scenario"), BUDGET).expect("it runs");
    assert_eq!(report.violations[0].invariant, "agreement");
    found
}

fn unfinished<B: Behaviour>(bounds: Value) -> (Cause, String) {
    let outcome = search::<B>(bounds).finish();
    assert_eq!(outcome.verdict, Verdict::Unfinished, "{}", outcome.summary);
    (outcome.cause.expect("a cause"), outcome.summary)
}

fn actions(found: &Counterexample) -> Vec<&'static str> {
    found.scenario.script.iter().map(|entry| entry.0.action.name()).collect()
}

#[test]
fn states_that_differ_only_outside_the_view_stay_apart() {
    behaviour!(Hides, |memory, node, event| match event {
        Event::Request(_) => node.broadcast(Message::Number(0)),
        Event::Message(..) if memory.hidden => contradict(node),
        Event::Message(..) => memory.hidden = true,
        _ => {}
    });
    assert_eq!(actions(&found::<Hides>(json!({}))), ["request", "duplicate", "deliver", "deliver"]);
}

#[test]
fn a_message_that_is_ignored_until_after_two_restarts_is_kept() {
    // The sender falls silent before the receiver counts its restarts.
    behaviour!(Late, |_, node, event| match event {
        Event::Request(_) => [0, 1].into_iter().for_each(|it| node.broadcast(Message::Number(it))),
        Event::Message(_, 0) if *node.disk == 0 => *node.disk = 1,
        Event::Start if (1..3).contains(node.disk) => *node.disk += 1,
        Event::Message(_, 1) if *node.disk == 3 => contradict(node),
        _ => {}
    });
    let found = found::<Late>(json!({ "crashes": true }));
    assert_eq!((found.steps, found.is_shortest), (5, true));
}

#[test]
fn a_long_chain_of_unnoticed_steps_is_followed_to_its_end() {
    behaviour!(Counts, |memory, node, event| match event {
        Event::Start => (0..2).for_each(|timer| node.set_timer(timer, LATER)),
        Event::Timer(_) if memory.count == 300 => contradict(node),
        Event::Timer(timer) => {
            memory.count += u64::from(memory.count % 2 == u64::from(timer));
            node.set_timer(timer, LATER);
        }
        _ => {}
    });
    assert_eq!(found::<Counts>(json!({ "nodes": 1, "requests": [] })).steps, 301);
}

#[test]
fn a_timer_fires_although_the_protocol_does_not_list_it() {
    behaviour!(Unlisted, |_, node, event| match event {
        Event::Start => node.set_timer(7, LATER),
        Event::Timer(_) => contradict(node),
        _ => node.report(Fact::Decided(0)),
    });
    assert_eq!(actions(&found::<Unlisted>(json!({}))), ["timeout"]);
}

#[test]
fn a_violation_at_the_start_needs_no_step() {
    behaviour!(Born, |_, node, _event| node.report(Fact::Decided(node.id.0 as u8)));
    let found = found::<Born>(json!({}));
    assert_eq!((found.steps, found.is_shortest), (0, true));
}

#[test]
fn neither_short_timers_nor_redirected_clients_disturb_a_replay() {
    behaviour!(Hasty, |memory, node, event| match event {
        Event::Start => node.set_timer(0, Micros::from_ms(1)),
        Event::Timer(_) => memory.hidden = true,
        Event::Request(call) => {
            memory.hidden = true;
            node.broadcast(Message::Number(0));
            node.redirect(call, NodeId(1 - node.id.0));
        }
        Event::Message(..) if !memory.hidden => contradict(node),
        Event::Message(..) => {}
    });
    assert_eq!(actions(&found::<Hasty>(json!({}))), ["request", "drop", "deliver"]);
}

#[test]
fn a_run_that_the_simulator_cannot_play_is_no_violation() {
    behaviour!(Instant, |memory, node, event| match event {
        Event::Start => node.set_timer(0, Micros::ZERO),
        Event::Timer(_) => memory.hidden = true,
        _ if !memory.hidden => contradict(node),
        _ => {}
    });
    assert_eq!(unfinished::<Instant>(json!({})).0, Cause::NotReplayed);
}

#[test]
fn a_handler_that_reads_the_clock_never_holds() {
    behaviour!(Lease, |_, node, _event| {
        node.report(Fact::Decided(u8::from(node.now > Micros::from_ms(60_000))))
    });
    assert_eq!(unfinished::<Lease>(json!({})).0, Cause::Clock);
}

#[test]
fn random_numbers_may_choose_only_delays() {
    behaviour!(Rare, |_, node, _event| {
        let is_unlucky = node.random([0, 999]) == 0;
        node.report(Fact::Decided(is_unlucky.into()))
    });
    assert_eq!(unfinished::<Rare>(json!({})).0, Cause::Chance);

    behaviour!(Waits, |_, node, _event| {
        let delay = node.random_time([LATER, LATER + LATER]);
        node.set_timer(0, delay);
        node.report(Fact::Decided(0))
    });
    let outcome = search::<Waits>(json!({})).finish();
    assert_eq!(outcome.verdict, Verdict::Holds);
    assert!(outcome.notes[0].contains("random numbers"));
}

#[test]
fn a_counter_that_never_ends_is_named() {
    behaviour!(Ticks, |memory, node, _event| {
        memory.count += 1;
        node.set_timer(0, LATER);
        node.report(Fact::Decided(0))
    });
    let (cause, summary) = unfinished::<Ticks>(json!({}));
    assert!(cause == Cause::Endless && summary.contains("`memory.count`"), "{summary}");
    assert_eq!(search::<Ticks>(json!({ "timeouts": 3 })).finish().verdict, Verdict::Holds);

    behaviour!(PingPong, |memory, node, event| match event {
        Event::Start if node.id.0 == 0 => node.broadcast(Message::Number(1)),
        Event::Message(from, number) if u64::from(number) > memory.count => {
            memory.count = number.into();
            node.send(from, Message::Number(number + 1));
        }
        _ => {}
    });
    let (cause, summary) = unfinished::<PingPong>(json!({ "requests": [] }));
    assert!(cause == Cause::Endless && summary.contains("`memory.count`"), "{summary}");
}

#[test]
#[ignore = "slow"]
fn replies_that_never_end_do_not_hang_the_search() {
    behaviour!(Echoes, |_, node, event| match event {
        Event::Request(_) => node.broadcast(Message::Number(0)),
        Event::Message(from, number) => node.send(from, Message::Number(number + 1)),
        _ => {}
    });
    assert_eq!(unfinished::<Echoes>(json!({})).0, Cause::Endless);
}

#[test]
fn doing_nothing_does_not_hold() {
    behaviour!(Idle, |_, node, _event| node.report(Fact::Noted(0)));
    let (cause, summary) = unfinished::<Idle>(json!({}));
    assert!(cause == Cause::NoWitness && summary.contains("reports decided"), "{summary}");
}
