//! Typed events of Paxos, against a search through all their orders and against the real protocol.

use serde_json::json;
use std::collections::BTreeSet;
use synod::base::{Chance, Draws};
use synod::position::analyse;

/// A ballot, and the value if the event is a vote.
type Event = (u64, Option<char>);

/// Whether an acceptor can do its next event. `done` has the events so far.
fn is_enabled(done: &[&[Event]], node: usize, (ballot, value): Event) -> bool {
    let votes = || done.iter().flat_map(|events| events.iter()).filter(|it| it.1.is_some());
    // What an acceptor has reported with its promise, if it has given one.
    let report = |events: &[Event]| {
        let at = events
            .iter()
            .position(|it| it.0 >= ballot)
            .filter(|at| events[*at] == (ballot, None))?;
        Some(events[..at].iter().rfind(|it| it.1.is_some()).copied())
    };
    let allows = |pair: [usize; 2]| match pair.map(|node| report(done[node])) {
        [Some(a), Some(b)] => a.max(b).is_none_or(|highest| highest.1 == value),
        _ => false,
    };
    let is_proposed = votes().all(|it| it.0 != ballot || it.1 == value)
        && [[0, 1], [0, 2], [1, 2]].into_iter().any(allows);
    done[node].iter().all(|it| it.0 <= ballot) && (value.is_none() || is_proposed)
}

fn has_an_order(all: &[Vec<Event>; 3]) -> bool {
    let (mut seen, mut open) = (BTreeSet::new(), vec![[0; 3]]);
    while let Some(counts) = open.pop() {
        let done = [0, 1, 2].map(|node| &all[node][..counts[node]]);
        for node in 0..3 {
            let mut next = counts;
            next[node] += 1;
            if all[node].get(counts[node]).is_some_and(|it| is_enabled(&done, node, *it))
                && seen.insert(next)
            {
                open.push(next);
            }
        }
    }
    seen.contains(&[0, 1, 2].map(|node| all[node].len()))
}

/// Mostly in the order of ballots, and mostly with one value for each.
fn random_events(draws: &mut Draws) -> [Vec<Event>; 3] {
    let mut all = [vec![], vec![], vec![]];
    for ballot in 1..=3 {
        let value = draws.between(0, 1);
        for events in &mut all {
            let value = ['A', 'B'][(value + u64::from(draws.between(0, 19) == 0)) as usize % 2];
            events.extend((draws.between(0, 3) > 0).then_some((ballot, None)));
            events.extend((draws.between(0, 2) == 0).then_some((ballot, Some(value))));
            if events.len() > 1 && draws.between(0, 24) == 0 {
                let last = events.len() - 1;
                events.swap(last - 1, last);
            }
        }
    }
    all
}

#[test]
#[ignore = "slow"]
fn events_are_possible_if_they_have_an_order_and_their_runs_play_them() {
    let mut draws = Draws::new(Chance::from_seed(83));
    let (mut possible, mut runs) = (0, 0);
    for _ in 0..1_000 {
        let all = random_events(&mut draws);
        let word = |(ballot, value): &Event| {
            value.map_or(format!(" p{ballot}"), |it| format!(" a{ballot}{it}"))
        };
        let line =
            |node: usize| format!("S{node}:{}\n", String::from_iter(all[node].iter().map(word)));
        let text = String::from_iter((0..3).map(line));
        let analysis = analyse("paxos", &text).expect(&text);
        assert_eq!(analysis.answers.is_possible(), has_an_order(&all), "{text}");
        if !analysis.answers.is_possible() {
            continue;
        }
        possible += 1;
        let is_chosen = |it: &&Event| all.iter().filter(|events| events.contains(it)).count() > 1;
        let chosen =
            BTreeSet::from_iter(all.iter().flatten().filter(is_chosen).filter_map(|it| it.1));
        let summary = &analysis.answers.summary;
        assert_eq!([&summary["chosen"], &summary["maybe_chosen"]], [&json!(chosen); 2], "{text}");
        for finding in
            analysis.answers.findings.iter().filter(|it| it.has_run && possible % 12 == 0)
        {
            let run = analysis.reading.position.run(&finding.question);
            run.unwrap_or_else(|error| panic!("{error}\n{}\n{text}", finding.id));
            runs += 1;
        }
    }
    assert!((150..850).contains(&possible) && runs > 50, "{possible}, {runs}");
}

#[test]
fn the_answer_names_the_first_event_that_cannot_happen() {
    for (text, start) in [
        (
            "S1: p1 p2 a2B / S2: p1 a1A p3 a3A / S3: p2 a2B p3 a3A",
            "“a3A” of S2 cannot happen. Ballot 3",
        ),
        (
            "S1: p1 p2 a1A / S2: p1 p3 a3B / S3: -",
            "“a1A” of S1 cannot happen. It comes after ballot 2",
        ),
        ("S1: p1 a1A / S2: p1 a1B / S3: p9 a9C", "“a1B” of S2 cannot happen. S1 votes for A"),
        ("S1: p1 a1A / S2: a1A p1 / S3: -", "“a1A” of S1 cannot happen. Only S1 promised"),
    ] {
        let why = analyse("paxos", text).expect(text).answers.headline.expect("a headline").why;
        assert!(why.starts_with(start), "{why}");
    }
}
