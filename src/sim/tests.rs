//! Tests of the simulator with a toy protocol.

mod toy;

use super::trace::EventKind;
use super::*;
use crate::base::{Micros, NodeId, Ratio};
use std::sync::Arc;
use toy::{Clockwork, Toy};

fn setup(nodes: usize, clients: u16) -> Setup<Toy> {
    Setup {
        seed: 3,
        options: Arc::new(()),
        members: NodeId::first(nodes).collect(),
        conditions: Conditions::default(),
        sites: super::Sites::default(),
        manual: false,
        clients: Clients { count: clients, ..Clients::default() },
        workload: 0,
        watch: true,
    }
}

fn script(entries: &[(u64, Action)]) -> Vec<Entry> {
    let entry = |(at, action): &(u64, Action)| Entry::new(Micros::from_ms(*at), action.clone());
    entries.iter().map(entry).collect()
}

fn run(nodes: usize, entries: &[(u64, Action)]) -> Run<Toy> {
    Run::new(setup(nodes, 2), script(entries), Run::<Toy>::BUDGET)
}

fn ms(ms: u64) -> Micros {
    Micros::from_ms(ms)
}

fn view(run: &Run<Toy>, node: u16) -> (u64, u64) {
    let view = run.node(NodeId(node)).expect("the node is there").view;
    serde_json::from_value(view).expect("the node is up")
}

const ONE: NodeId = NodeId(1);

fn storm() -> Vec<(u64, Action)> {
    use Action::*;
    let share = |parts| Ratio::from_millionths(parts);
    vec![
        (
            0,
            Link {
                from: None,
                to: None,
                latency: Some([Micros(500), ms(20)]),
                loss: share(100_000),
                duplicate: share(100_000),
                reorder: share(300_000),
            },
        ),
        (100, Crash { node: ONE }),
        (200, Partition { groups: vec![vec![NodeId(0), ONE]] }),
        (300, Restart { node: ONE }),
        (350, Pause { node: NodeId(2) }),
        (400, Skew { node: NodeId(0), ahead: ms(7), drift_ppm: 200_000 }),
        (500, Heal {}),
        (600, Resume { node: NodeId(2) }),
        (650, Request { node: Some(ONE), client: None, op: "first".into() }),
        (700, Join {}),
        (800, DiskLoss { node: ONE }),
        (850, Garbage { node: NodeId(0), from: NodeId(9) }),
        (900, Restart { node: ONE }),
        (1_000, Manual { on: true }),
        (1_100, Manual { on: false }),
    ]
}

#[test]
fn a_crash_leaves_the_disk_and_nothing_else() {
    use Action::*;
    let mut run = run(3, &[(500, Crash { node: ONE }), (501, Restart { node: ONE })]);
    run.advance(ms(500)).expect("within budget");
    assert_eq!(run.node(ONE).map(|node| node.status), Some(Status::Crashed));
    run.advance(ms(501)).expect("within budget");
    let (disk, memory) = view(&run, 1);
    assert!(disk > 40 && memory == 0, "{disk}, {memory}");
    run.apply(DiskLoss { node: ONE }).expect("it is up");
    run.apply(Restart { node: ONE }).expect("it is down");
    assert_eq!(view(&run, 1), (0, 0));
}

#[test]
fn the_same_scenario_gives_the_same_trace_however_it_is_walked() {
    let mut straight = run(4, &storm());
    straight.advance(ms(2_000)).expect("within budget");
    let hash = straight.trace_hash();
    let mut walked = run(4, &storm());
    for t in (0..=2_000).step_by(7) {
        walked.advance(ms(t)).expect("within budget");
    }
    walked.advance(ms(2_000)).expect("within budget");
    assert_eq!(walked.trace_hash(), hash);
    let mut stepped = run(4, &storm());
    while stepped.next_event_at() <= ms(2_000) {
        assert!(stepped.step().expect("within budget"));
    }
    assert_eq!(stepped.trace_hash(), hash);
    let mut other = Run::<Toy>::new(Setup { seed: 4, ..setup(4, 2) }, script(&storm()), 1 << 20);
    other.advance(ms(2_000)).expect("within budget");
    assert_ne!(other.trace_hash(), hash);
}

#[test]
fn seeking_restores_the_past_and_keeps_the_future() {
    let mut run = run(4, &storm());
    let mut seen = Vec::new();
    for t in (0..2_000).step_by(13) {
        run.advance(ms(t)).expect("within budget");
        let mut frame = Vec::new();
        run.frame(&mut frame);
        frame[6] = 0.0;
        seen.push((t, run.position(), run.trace_hash(), frame));
    }
    let length = run.length();
    for (t, position, hash, frame) in seen.iter().rev().chain(&seen) {
        run.seek(ms(*t)).expect("within budget");
        let mut again = Vec::new();
        run.frame(&mut again);
        again[6] = 0.0;
        assert_eq!((run.position(), run.trace_hash()), (*position, *hash), "at {t} ms");
        assert_eq!(&again, frame, "at {t} ms");
        assert_eq!(run.length(), length);
    }
}

#[test]
fn a_step_back_undoes_a_step_forward() {
    let mut run = run(3, &storm());
    run.advance(ms(640)).expect("within budget");
    let mut places = vec![run.position()];
    for _ in 0..60 {
        run.step().expect("within budget");
        places.push(run.position());
    }
    for place in places.iter().rev().skip(1) {
        assert!(run.step_back());
        assert_eq!(run.position(), *place);
    }
    while run.step_back() {}
    assert_eq!((run.position(), run.now()), (3, Micros::ZERO));
    run.seek_event(places[20] - 1);
    assert_eq!(run.position(), places[20]);
}

#[test]
fn user_actions_replay_from_the_script() {
    let mut by_hand = run(4, &storm());
    by_hand.advance(ms(250)).expect("within budget");
    for _ in 0..5 {
        by_hand.step().expect("within budget");
    }
    let message = by_hand.world.flying.iter().map(|(_, f)| f.flight).max();
    by_hand.apply(Action::Drop(Pick { message, ..Pick::default() })).expect("it is under way");
    let ask = Action::Request { node: None, client: None, op: "hand".into() };
    by_hand.apply(ask).expect("a client is free");
    by_hand.advance(ms(900)).expect("within budget");
    by_hand.seek(ms(260)).expect("within budget");
    assert!(by_hand.apply(Action::Isolate { node: ONE }).expect("possible"), "it cut a future");
    assert_eq!(by_hand.length(), by_hand.position());
    by_hand.advance(ms(900)).expect("within budget");
    let mut again = Run::new(setup(4, 2), by_hand.script().to_vec(), 1 << 20);
    again.advance(ms(900)).expect("within budget");
    assert_eq!(again.trace_hash(), by_hand.trace_hash());
    assert_eq!(again.counts(), by_hand.counts());
    let replayed: Vec<_> = again.events(0, again.length());
    assert_eq!(replayed, by_hand.events(0, by_hand.length()));
}

/// Two runs with different actions have different hashes, even before the actions have any effect.
#[test]
fn the_hash_covers_every_field_of_an_action() {
    let hash = |action: Action| {
        let mut run = run(3, &[(50, action)]);
        run.advance(ms(50)).expect("within budget");
        run.trace_hash()
    };
    let cut = |to: u16, one_way| Action::Cut { from: NodeId(0), to: NodeId(to), one_way };
    let hashes = [
        hash(cut(1, true)),
        hash(cut(2, true)),
        hash(cut(1, false)),
        hash(Action::Manual { on: true }),
        hash(Action::Manual { on: false }),
    ];
    let different: std::collections::BTreeSet<u64> = hashes.into_iter().collect();
    assert_eq!(different.len(), hashes.len());
    assert_eq!(hash(cut(1, true)), hashes[0]);
}

#[test]
fn dropping_one_message_leaves_the_randomness_of_the_rest() {
    let fates = |skip: bool| {
        let mut run = run(3, &[]);
        run.advance(ms(50)).expect("within budget");
        if skip {
            let message = run.world.flying.iter().map(|(_, f)| f.flight).max();
            run.apply(Action::Drop(Pick { message, ..Pick::default() })).expect("under way");
        }
        run.advance(ms(400)).expect("within budget");
        let fires = run.trace.events.iter().filter(|e| matches!(e.kind, EventKind::Fire(_)));
        fires.map(|event| (event.at, event.spot)).collect::<Vec<_>>()
    };
    assert_eq!(fates(false), fates(true));
}

#[test]
fn a_resumed_node_handles_the_waiting_messages() {
    use Action::*;
    let mut run = run(3, &[(100, Pause { node: ONE }), (300, Resume { node: ONE })]);
    run.advance(ms(299)).expect("within budget");
    let waiting = run.node(ONE).map_or(0, |node| node.waiting);
    let before = view(&run, 1).0;
    assert!(waiting > 10);
    run.advance(ms(300)).expect("within budget");
    assert!(view(&run, 1).0 > before + 10);
    let lost = run.counts().lost;
    assert!(lost.is_empty(), "{lost:?}");
}

/// Messages of clients can arrive twice, like all messages.
#[test]
fn messages_of_clients_can_be_duplicated() {
    let arrived = |kind: Option<&str>| {
        let mut run = Run::new(setup(2, 0), Vec::new(), 1 << 20);
        let ask = Action::Request { node: Some(ONE), client: None, op: "hand".into() };
        run.apply(ask).expect("a client is free");
        if let Some(kind) = kind {
            let pick = || Pick { kind: Some(kind.into()), ..Pick::default() };
            while run.check(&Action::Duplicate(pick())).is_err() {
                assert!(run.step().expect("within budget"));
            }
            run.apply(Action::Duplicate(pick())).expect("it is under way");
        }
        run.advance(ms(50)).expect("within budget");
        let trace = &run.trace;
        let of_client = |event: &&Event<Clockwork>| match event.kind {
            EventKind::Deliver(flight) => {
                !matches!(trace.flights[flight as usize].body, Body::Message(_))
            }
            _ => false,
        };
        trace.events.iter().filter(of_client).count()
    };
    let plain = arrived(None);
    assert_eq!(arrived(Some("Reply")), plain + 1);
    assert!(arrived(Some("Request")) > plain);
}

/// A cut link loses what is sent or would arrive while it is cut. Messages that wait at a paused
/// node have arrived.
#[test]
fn what_reached_a_paused_node_is_past_the_link() {
    use Action::*;
    let cut = Cut { from: NodeId(0), to: ONE, one_way: false };
    let lost = |script: &[(u64, Action)]| {
        let mut run = run(2, script);
        run.advance(ms(2_000)).expect("within budget");
        let waited = run.node(ONE).map_or(0, |node| node.waiting);
        run.apply(Resume { node: ONE }).expect("it is paused");
        run.advance(ms(2_001)).expect("within budget");
        (waited, run.counts().lost.get("link cut").copied())
    };
    let mend = Mend { from: NodeId(0), to: ONE, one_way: false };
    let pause = (100, Pause { node: ONE });
    let (waited, before) = lost(&[pause.clone(), (1_900, cut.clone())]);
    let under_way = before.unwrap_or(0);
    assert!(waited > 50 && under_way < 10, "{waited} {under_way}");
    let (waited, during) = lost(&[(0, cut), pause, (1_999, mend)]);
    assert!(waited < 5, "{waited} came over a link that was cut");
    assert!(during.is_some_and(|lost| lost > 50));
}

#[test]
fn manual_delivery_waits_for_the_user() {
    use Action::*;
    let mut run = run(2, &[(0, Manual { on: true })]);
    run.advance(ms(100)).expect("within budget");
    assert_eq!(view(&run, 0).0 + view(&run, 1).0, 0);
    let ping = |to| Pick { to: Some(to), kind: Some("Ping".into()), ..Pick::default() };
    run.apply(Deliver(ping(ONE))).expect("one waits");
    assert_eq!((view(&run, 0).0, view(&run, 1).0), (0, 1));
    run.apply(Duplicate(ping(ONE))).expect("one waits");
    run.apply(Drop(ping(NodeId(0)))).expect("one waits");
    let wrong = Deliver(Pick { kind: Some("Pang".into()), ..Pick::default() });
    assert_eq!(run.apply(wrong).expect_err("no such kind").path, "kind");
    let copies = run.trace.flights.iter().filter(|flight| flight.copy).count();
    assert_eq!(copies, 1);
    run.apply(Manual { on: false }).expect("possible");
    run.advance(ms(120)).expect("within budget");
    assert!(view(&run, 1).0 > 3);
}

#[test]
fn cuts_lose_messages_and_say_why() {
    use Action::*;
    let cut = Cut { from: NodeId(0), to: ONE, one_way: true };
    let mut run = run(2, &[(10, cut), (300, Heal {})]);
    run.advance(ms(300)).expect("within budget");
    assert!(view(&run, 1).0 <= 1 && view(&run, 0).0 > 10);
    assert!(run.counts().lost["link cut"] > 10);
    run.advance(ms(600)).expect("within budget");
    assert!(view(&run, 1).0 > 10);
}

#[test]
fn clients_follow_hints_retry_and_give_up() {
    use Action::*;
    let ask = |op: &str| Request { node: Some(ONE), client: None, op: op.into() };
    let mut run = run(3, &[(10, ask("first")), (20, ask("mute"))]);
    run.advance(ms(10_000)).expect("within budget");
    let history = run.history();
    let of = |op: &str| history.iter().find(|o| o.op == op).expect("it was asked");
    assert!(of("first").returned.is_some_and(|at| at < ms(30)));
    let mute = of("mute");
    assert!(mute.returned.is_none() && mute.error.is_some());
    let tries = run.trace.events.iter().filter(|e| matches!(e.kind, EventKind::Retry(_))).count();
    assert_eq!(tries as u32, Clients::default().attempts - 1);
    let asked = history.iter().filter(|o| o.client >= 2).count();
    assert_eq!(asked, 2, "a scripted client sends no requests of its own");
    let built_in = history.iter().filter(|o| o.client < 2);
    assert!(built_in.clone().count() > 50);
    assert!(built_in.filter(|o| o.returned.is_none()).count() <= 2);
}

#[test]
fn misconduct_is_switched_on_and_off_and_outlasts_a_crash() {
    use Action::*;
    let behave = |ways: &[&str]| Conduct {
        node: NodeId(0),
        ways: ways.iter().map(|way| (*way).into()).collect(),
    };
    let ask = || Request { node: Some(NodeId(0)), client: None, op: "first".into() };
    let answered = |run: &Run<Toy>| {
        let answered = run.history().into_iter();
        answered.filter(|asked| asked.returned.is_some()).count()
    };
    let mut run = run(1, &[]);
    run.advance(ms(10)).expect("within budget");
    run.apply(behave(&["mute"])).expect("the toy can be mute");
    let before = answered(&run);
    run.apply(ask()).expect("a client is free");
    run.apply(Crash { node: NodeId(0) }).expect("it is up");
    run.apply(Restart { node: NodeId(0) }).expect("it is down");
    run.advance(ms(3_000)).expect("within budget");
    assert_eq!(answered(&run), before);
    let node = run.node(NodeId(0)).expect("it is there");
    assert_eq!(node.conduct, ["mute"]);
    run.apply(behave(&[])).expect("it can be honest");
    run.advance(ms(6_000)).expect("within budget");
    assert!(answered(&run) > before);

    let refused = run.apply(behave(&["mute", "kind"])).expect_err("no such way");
    let expected = "ways[1]: found \"kind\", expected one of mute, boastful";
    assert_eq!(refused.to_string(), expected);
}

#[test]
fn a_client_stamps_a_request_once_with_what_it_remembers() {
    let mut run = run(2, &[]);
    run.advance(ms(2_000)).expect("within budget");
    let requests = &run.trace.requests;
    assert!(requests.len() > 8);
    for (n, request) in requests.iter().enumerate() {
        let same = |reply: &&crate::sim::trace::Reply<Toy>| reply.id.client == request.id.client;
        let heard = run.trace.events.iter().filter_map(|event| match event.kind {
            EventKind::Answer(reply) => run.trace.replies.get(reply as usize),
            _ => None,
        });
        let mut before = heard.filter(same).filter(|reply| reply.id.serial < request.id.serial);
        let last = before.next_back().map_or(0, |reply| reply.reply);
        assert_eq!(request.stamp, last, "request {n}");
    }
}

#[test]
fn violations_are_recorded_where_they_happen() {
    let mut run = run(3, &[]);
    run.advance(ms(500)).expect("within budget");
    let violations = run.violations();
    assert_eq!(violations.len(), 3);
    let event = &run.events(violations[0].event, violations[0].event + 1)[0];
    assert_eq!((event.kind.as_str(), event.name.as_str()), ("violation", "no thirteen"));
    assert!(event.cause.is_some_and(|cause| cause < event.id));
}

/// Scripts repeat what users did, so both accept the same actions.
#[test]
fn user_actions_are_validated_like_scripts() {
    let mut run = run(2, &[]);
    let link = Action::Link {
        from: None,
        to: None,
        latency: Some([ms(20), ms(5)]),
        loss: None,
        duplicate: None,
        reorder: None,
    };
    let error = run.apply(link).expect_err("the greatest is first");
    assert_eq!((error.path.as_str(), error.found.as_str()), ("latency_ms", "[20, 5]"));
}

#[test]
fn an_impossible_action_is_refused_to_a_user_and_recorded_in_a_script() {
    use Action::*;
    let mut run = run(3, &[(5, Restart { node: ONE })]);
    run.advance(ms(6)).expect("within budget");
    let noted = run.events(0, run.length());
    let restart = noted.iter().find(|event| event.name == "restart").expect("it is recorded");
    assert!(restart.text.ends_with("(no effect)"));
    assert_eq!(restart.data["restart"]["no_effect"], true);
    let length = run.script().len();
    for (action, path) in [
        (Crash { node: NodeId(3) }, "node"),
        (Restart { node: ONE }, "node"),
        (Resume { node: ONE }, "node"),
        (Partition { groups: vec![vec![ONE], vec![ONE]] }, "groups[1][0]"),
        (Cut { from: ONE, to: NodeId(7), one_way: false }, "to"),
        (Drop(Pick { message: Some(99_999), ..Pick::default() }), "message"),
        (Request { node: None, client: None, op: 5.into() }, "op"),
        (Timeout { node: ONE, timer: Some("tea".into()) }, "timer"),
        (Skew { node: ONE, ahead: ms(1), drift_ppm: -600_000 }, "drift_ppm"),
    ] {
        let name = action.name();
        assert_eq!(run.apply(action).expect_err(name).path, path);
    }
    assert_eq!(run.script().len(), length);
}

#[test]
fn a_budget_ends_every_run() {
    let storm = [(
        0,
        Action::Link {
            from: None,
            to: None,
            latency: Some([Micros::ZERO, Micros::ZERO]),
            loss: None,
            duplicate: Ratio::from_millionths(1_000_000),
            reorder: None,
        },
    )];
    let mut run = Run::<Toy>::new(setup(3, 2), script(&storm), 5_000);
    let over = run.advance(Micros::NEVER).expect_err("it never ends by itself");
    assert_eq!(over.budget, 5_000);
    assert_eq!(run.advance(Micros::NEVER), Err(run.advance(ms(9)).map_or_else(|e| e, |()| over)));
    run.seek(ms(5)).expect("what was simulated can be seen again");
}

#[test]
fn every_event_and_message_can_be_described() {
    let mut run = run(4, &storm());
    run.advance(ms(1_500)).expect("within budget");
    for event in run.events(0, run.length()) {
        assert!(!event.text.is_empty() && !event.line.is_empty(), "{event:?}");
        assert!(event.cause.is_none_or(|cause| cause < event.id), "{event:?}");
    }
    for flight in 0..run.trace.flights.len() as u32 {
        let message = run.message(flight).expect("it was sent");
        assert!(message.due.is_none_or(|due| due >= message.sent));
        assert_eq!(message.event.is_some(), message.fate > MessageFate::Waiting);
    }
    assert_eq!(run.message(u32::MAX), None);
    let mut ids: Vec<_> = run.history().iter().map(|o| (o.client, o.id)).collect();
    let count = ids.len();
    ids.sort_unstable();
    ids.dedup();
    assert_eq!(ids.len(), count, "no client uses a serial number twice");
}
