//! The hunt finds mutants from fresh seeds, finds nothing in a protocol with all its rules, and shrinks a
//! counterexample without changing its violation.

mod liveness;
mod rest;
mod short;

use crate::common::sample;
use serde_json::Value;
use synod::Registry;
use synod::base::{Micros, Ratio};
use synod::hunt::{Breach, Catch, End, Hunt, Order, Strategy, no_return, shrink, try_out};
use synod::scenario::{BUDGET, Scenario, ScriptEntry, describe, protocols, run};
use synod::sim::Action;

fn order(protocol: &str, mutant: Option<&str>, strategy: Strategy, seed: u64) -> Order {
    Order {
        protocol: protocol.to_owned(),
        mutant: mutant.map(str::to_owned),
        strategy,
        budget: Default::default(),
        seed,
    }
}

/// The first counterexample within `events` events.
fn first(order: &Order, events: u64) -> Option<Catch> {
    let mut hunt = Hunt::new(order).expect("there is such a mutant");
    loop {
        if let Some(found) = hunt.run(&mut |_| true).expect("what is made is sound") {
            return Some(found);
        }
        let spent: u64 = hunt.figures().iter().map(|figures| figures.events).sum();
        if spent > events || hunt.is_over() {
            return None;
        }
    }
}

fn without_mutant(scenario: &Scenario) -> Scenario {
    let mut whole = scenario.clone();
    if let Value::Object(options) = &mut whole.options {
        options.remove("mutant");
    }
    whole
}

fn breach(scenario: &Scenario, timeout: Micros) -> Option<Breach> {
    try_out(&Registry::builtin(), scenario, timeout, None).expect("it is sound").breach
}

/// Does `check` for each of `items` at the same time.
fn each<T: Send>(items: impl IntoIterator<Item = T>, check: impl Fn(T) + Sync) {
    let check = &check;
    std::thread::scope(|scope| {
        for item in items {
            scope.spawn(move || check(item));
        }
    });
}

/// The seeds to try: `SYNOD_HUNTS` of them (one by default), from `SYNOD_SEED` on.
fn hunts() -> std::ops::Range<u64> {
    let number = |name: &str| std::env::var(name).ok()?.parse().ok();
    let first = number("SYNOD_SEED").unwrap_or(0);
    first..first + number("SYNOD_HUNTS").unwrap_or(1)
}

/// Mutants that are found quickly. benches/hunt.rs hunts all of them.
const SAMPLE: &[(&str, &str)] = &[
    ("paxos", "lowest_accepted"),
    ("paxos", "half_quorum"),
    ("paxos", "gaps_unasked"),
    ("raft", "vote_not_persisted"),
    ("raft", "no_log_check"),
    ("raft", "truncate_always"),
    ("raft", "no_rearm"),
    ("pbft", "drops_prepared"),
    ("pbft", "no_authentication"),
    ("kv", "drop_concurrent"),
    ("kv", "no_handover"),
    ("locks", "forgets_tokens"),
    ("locks", "readers_overtake"),
];

#[test]
#[ignore = "slow"]
fn the_hunt_finds_mutants() {
    each(SAMPLE, |(protocol, mutant)| {
        for seed in sample::of(100..103) {
            let order = order(protocol, Some(mutant), Strategy::Mixed, seed);
            let found = first(&order, 6_000_000);
            let found = found.unwrap_or_else(|| panic!("{protocol} {mutant} {seed}: not found"));
            let again = breach(&found.scenario, found.patience);
            assert_eq!(again, Some(found.breach), "{protocol} {mutant}: not again");
            let whole = without_mutant(&found.scenario);
            let blamed = breach(&whole, found.patience);
            assert_eq!(blamed, None, "{protocol} {mutant}: not the mutant's doing");
        }
    });
}

/// Each seed is another hunt of every protocol.
#[test]
#[ignore = "slow"]
fn a_protocol_with_all_its_rules_has_no_violation() {
    each(protocols(), |protocol| {
        for seed in hunts() {
            let found =
                first(&order(protocol, None, Strategy::Mixed, seed), sample::count(700_000));
            if let Some(found) = found {
                let document = serde_json::to_string(&found.scenario).unwrap_or_default();
                panic!("{protocol} {seed}: {:?}\n{document}", found.breach);
            }
        }
    });
}

#[test]
#[ignore = "slow"]
fn a_repeated_hunt_finds_the_same_run() {
    for strategy in
        [Strategy::Mixed, Strategy::Swarm, Strategy::Pct, Strategy::Rounds, Strategy::Guided]
    {
        let order = order("raft", Some("no_log_check"), strategy, 3);
        let [one, two] = [(); 2].map(|()| first(&order, 20_000_000));
        assert!(one.is_some(), "{strategy:?} finds nothing");
        assert_eq!(one, two);
    }
}

#[test]
fn the_exhaustive_search_finds_the_shortest_run() {
    let order = order("paxos", Some("half_quorum"), Strategy::Exhaustive, 1);
    let found = first(&order, u64::MAX).expect("two halves are found");
    // One request, then a prepare, a promise, an accept and an accepted of one ballot. Two of four nodes,
    // including the proposer, then wrongly treat the value as chosen.
    assert_eq!(found.scenario.script.len(), 5);
    let again = breach(&found.scenario, Micros::ZERO);
    assert_eq!(again, Some(found.breach));
}

/// The script entries are exactly the requests of the built-in clients. They leave out the request that a
/// join causes, because the join stays in the script and causes it again.
#[test]
fn client_requests_become_script_entries_with_client_and_node() {
    let text = r#"{ "protocol": "raft", "nodes": 3, "clients": { "count": 2 }, "until_ms": 3000,
        "script": [{ "at_ms": 1000, "do": "join" }] }"#;
    let scenario = Scenario::parse(text).expect("sound");
    let mut walk = Registry::builtin().build_walk(&scenario, BUDGET).expect("sound");
    walk.advance(scenario.until).expect("within budget");
    let asked = walk.asked();
    let report = run(&scenario, BUDGET).expect("within budget");
    let by_clients: Vec<_> = report.history.iter().filter(|it| it.client < 2).collect();
    assert!(by_clients.len() > 20 && walk.requests() as usize > by_clients.len(), "and a join");
    assert_eq!(asked.len(), by_clients.len());
    for ((at, action), operation) in asked.iter().zip(by_clients) {
        let Action::Request { node, client, op } = action else {
            panic!("{action:?} is no request");
        };
        assert_eq!((*at, client.as_ref()), (operation.call, Some(&operation.client)));
        assert_eq!(*op, operation.op);
        assert!(node.is_some(), "of three nodes one was asked first");
    }
}

#[test]
#[ignore = "slow"]
fn the_violation_grows_likelier_along_its_run() {
    let order = order("raft", Some("half_quorum"), Strategy::Mixed, 1);
    let found = first(&order, 20_000_000).expect("it is found");
    let trial =
        try_out(&Registry::builtin(), &found.scenario, found.patience, None).expect("sound");
    let mut run = synod::scenario::build(&found.scenario, 1_000_000).expect("sound");
    run.advance(trial.at).expect("within budget");
    let last = run.violations()[0].event;
    let fate = |event| {
        no_return(&Registry::builtin(), &found.scenario, &found.breach, event, 20, 1)
            .expect("sound")
    };
    let (first, end) = (fate(0), fate(last));
    assert_eq!((end.tried, end.violated), (20, 20), "it has happened");
    assert!(first.violated < end.violated, "at its beginning nothing is decided");
    assert_eq!(fate(last / 2), fate(last / 2), "it follows from the seed");
    let other = Breach::Invariant("log matching".to_owned());
    assert_ne!(other, found.breach);
    let fate =
        no_return(&Registry::builtin(), &found.scenario, &other, last, 20, 1).expect("sound");
    assert_eq!(fate.violated, 0, "another property is none of its business");
}

#[test]
fn a_continuation_may_skip_the_remaining_script_entries() {
    let text =
        std::fs::read_to_string("www/content/counterexamples/kv/mutant-drop-concurrent.json");
    let scenario = Scenario::parse(&text.expect("it is stored")).expect("it is sound");
    let breach = breach(&scenario, Micros::ZERO).expect("it violates something");
    let fate = no_return(&Registry::builtin(), &scenario, &breach, 0, 200, 1).expect("sound");
    // There are two writes, and each may or may not happen.
    let share = f64::from(fate.violated) / f64::from(fate.tried);
    assert!((0.1..0.4).contains(&share), "about a quarter, not {share}");
}

#[test]
fn invalid_settings_are_refused() {
    for (protocol, mutant, path) in
        [("raft", Some("no_such_rule"), "mutant"), ("gossip", None, "protocol")]
    {
        let refused = Hunt::new(&order(protocol, mutant, Strategy::Mixed, 0));
        assert_eq!(refused.err().map(|error| error.path).as_deref(), Some(path));
    }
    let text = r#"{ "protocol": "raft", "budget": { "meteors": true } }"#;
    assert!(serde_json::from_str::<Order>(text).is_err());
}

#[test]
#[ignore = "slow"]
fn an_empty_budget_allows_no_faults() {
    let mut quiet = order("raft", None, Strategy::Swarm, 9);
    let text = r#"{ "faults": 0, "crashes": false, "cuts": false, "network": false, "pauses": false,
        "clocks": false, "timers": false, "disks": false, "liars": false, "members": false }"#;
    quiet.budget = serde_json::from_str(text).expect("a budget");
    let mut hunt = Hunt::new(&quiet).expect("sound");
    for _ in 0..50 {
        assert_eq!(hunt.run(&mut |_| true).expect("sound"), None);
    }
    assert!(describe("raft").expect("it is there").mutants.len() >= 14);
}

#[test]
fn timers_still_fire_if_early_timers_are_off() {
    for strategy in [Strategy::Rounds, Strategy::Pct] {
        // If no timer fired, there would be no leader and no log.
        let mut order = order("raft", Some("no_log_check"), strategy, 3);
        order.budget = serde_json::from_str(r#"{ "timers": false }"#).expect("a budget");
        let found = first(&order, 20_000_000).unwrap_or_else(|| panic!("{strategy:?}"));
        let early = |entry: &ScriptEntry| matches!(entry.0.action, Action::Timeout { .. });
        assert!(!found.scenario.script.iter().any(early), "{strategy:?}");
        let timeout = found.patience;
        assert_eq!(breach(&found.scenario, timeout), Some(found.breach));
    }
}

/// Neither the hunt nor shrinking adds a fault if none is allowed.
#[test]
#[ignore = "slow"]
fn a_fault_limit_of_zero_adds_no_faults() {
    use Action::{Deliver, Manual, Request};
    let mut tried = 0;
    for strategy in [Strategy::Rounds, Strategy::Pct, Strategy::Mixed] {
        for mutant in ["no_log_check", "half_quorum"] {
            let mut order = order("raft", Some(mutant), strategy, 3);
            order.budget = serde_json::from_str(r#"{ "faults": 0 }"#).expect("a budget");
            let Some(found) = first(&order, sample::count(3_000_000)) else {
                continue;
            };
            tried += 1;
            let timeout = found.patience;
            let shrunk = shrink(
                &Registry::builtin(),
                &found.scenario,
                &found.breach,
                timeout,
                Some(&order),
                5_000,
                &mut |_, _| true,
            );
            for scenario in [&found.scenario, &shrunk.scenario] {
                let odd = scenario.script.iter().find(|entry| {
                    !matches!(entry.0.action, Deliver(_) | Manual { .. } | Request { .. })
                });
                assert_eq!(odd, None, "{strategy:?} {mutant}");
            }
            assert_eq!(breach(&shrunk.scenario, timeout), Some(found.breach));
        }
    }
    assert!(tried > 3, "{tried}");
}

/// Faults that last for the whole run are not counted, but a limit of 0 also excludes them.
#[test]
#[ignore = "slow"]
fn a_fault_limit_of_zero_allows_no_loss_and_no_liars() {
    let mut tried = 0;
    let others = [
        ("raft", "half_quorum"),
        ("paxos", "half_quorum"),
        ("kv", "drop_concurrent"),
        ("locks", "readers_overtake"),
    ];
    let of_pbft = sample::of(["no_authentication", "executes_twice", "drops_prepared"]);
    for (protocol, mutant) in others.into_iter().chain(of_pbft.map(|mutant| ("pbft", mutant))) {
        for (strategy, seed) in [(Strategy::Swarm, 1), (Strategy::Swarm, 2), (Strategy::Mixed, 3)] {
            let mut order = order(protocol, Some(mutant), strategy, seed);
            order.budget = serde_json::from_str(r#"{ "faults": 0 }"#).expect("a budget");
            let Some(found) = first(&order, sample::count(1_000_000)) else {
                continue;
            };
            tried += 1;
            let network = found.scenario.network;
            let lost = [network.loss, network.duplicate];
            assert_eq!(lost, [Ratio::ZERO; 2], "{protocol} {mutant}");
            assert_eq!(liars(&found.scenario), 0, "{protocol} {mutant}");
        }
    }
    assert!(tried > 3, "{tried}");
}

/// How many nodes lie or have a twin.
fn liars(scenario: &Scenario) -> usize {
    let lies = |entry: &&ScriptEntry| matches!(entry.0.action, Action::Conduct { .. });
    let twins = scenario.options.get("twins").and_then(Value::as_array);
    scenario.script.iter().filter(lies).count() + twins.map_or(0, Vec::len)
}

#[test]
#[ignore = "slow"]
fn a_hunt_without_liars_has_no_twins() {
    let (mut with, mut without) = (0, 0);
    for strategy in [Strategy::Swarm, Strategy::Rounds, Strategy::Pct] {
        for seed in sample::of(0..4) {
            let mut order = order("pbft", Some("small_commit_quorum"), strategy, seed);
            let count =
                |order: &Order| first(order, 400_000).map_or(0, |found| liars(&found.scenario));
            with += count(&order);
            order.budget.liars = false;
            without += count(&order);
        }
    }
    assert!(with > 0);
    assert_eq!(without, 0);
}

#[test]
fn the_exhaustive_search_reports_its_bounds() {
    let reaches = |protocol: &str, mutant: Option<&str>, budget: &str| {
        let mut order = order(protocol, mutant, Strategy::Exhaustive, 1);
        order.budget = serde_json::from_str(budget).expect("a budget");
        let mut hunt = Hunt::new(&order).expect("there is such a mutant");
        let mut found = 0;
        while !hunt.is_over() {
            // In slices, as a page does it.
            let mut left = 100;
            let mut go_on = |_| {
                left -= 1;
                left > 0
            };
            found += usize::from(hunt.run(&mut go_on).expect("sound").is_some());
        }
        let states: usize = hunt.reaches().iter().map(|reach| reach.states).sum();
        let all = hunt.figures().iter();
        assert_eq!(all.map(|it| it.runs).sum::<u64>(), states as u64);
        (hunt.reaches().to_vec(), found)
    };
    let calm = r#"{ "crashes": false, "network": false, "timers": false }"#;
    let (all, found) = reaches("kv", None, calm);
    assert_eq!(found, 0);
    assert_eq!(
        all.iter().map(|reach| (reach.bounds.requests, reach.end)).collect::<Vec<_>>(),
        [(2, Some(End::Most)), (3, Some(End::Most))]
    );
    assert!(all[0].states < all[1].states, "{all:?}");
    // A search that found a violation has not seen all states within its bounds.
    let (all, found) = reaches("paxos", Some("half_quorum"), calm);
    assert_eq!(found, 2);
    assert!(all.iter().all(|reach| reach.end == Some(End::Found)), "{all:?}");
}
