//! The answers about the key-value store, against sets of writes that are spelled out.

use std::collections::BTreeSet;
use synod::base::{Chance, Draws};
use synod::position::kv::Position;
use synod::position::{Cell, Question};

type Writes = BTreeSet<(char, u64)>;

/// Draws a vector with or without a dot. Returns its text and its writes.
fn random_version(draws: &mut Draws) -> (String, Writes) {
    let counters = ['x', 'y'].map(|writer| (writer, draws.between(0, 3)));
    let mut writes: Writes =
        counters.iter().flat_map(|(writer, last)| (1..=*last).map(|it| (*writer, it))).collect();
    let mut text = format!("{{x:{} y:{}}}", counters[0].1, counters[1].1);
    if draws.between(0, 1) == 0 {
        let dot = (['x', 'y'][draws.between(0, 1) as usize], draws.between(1, 5));
        text += &format!(" + {}:{}", dot.0, dot.1);
        writes.insert(dot);
    }
    (text, writes)
}

#[test]
#[ignore = "slow"]
fn the_answers_agree_with_sets_of_writes() {
    let mut draws = Draws::new(Chance::from_seed(1));
    for _ in 0..2_000 {
        let versions: Vec<(String, Writes)> = (0..4).map(|_| random_version(&mut draws)).collect();
        let replicas: Vec<Vec<usize>> =
            (0..3).map(|_| (0..4).filter(|_| draws.between(0, 2) == 0).collect()).collect();
        let r = draws.between(1, 3) as u32;
        let name = |version: usize| format!("V{version}");
        let line = |held: &Vec<usize>| {
            let texts = held.iter().map(|it| format!("{} {}; ", name(*it), versions[*it].0));
            if held.is_empty() { "-\n".to_owned() } else { texts.collect::<String>() + "\n" }
        };
        let text = format!("R = {r}\n{}", replicas.iter().map(line).collect::<String>());
        let position: Position = text.parse().unwrap_or_else(|it| panic!("{it}\n{text}"));
        let answers = position.future().summary;

        let replaces = |a: usize, b: usize| {
            versions[a].1.is_superset(&versions[b].1) && versions[a].1 != versions[b].1
        };
        let held = |set: u32| -> BTreeSet<usize> {
            (0..3).filter(|it| set >> it & 1 == 1).flat_map(|it| replicas[it].clone()).collect()
        };
        let merge = |set: u32| -> Vec<String> {
            let stays = |old: &usize| !held(set).iter().any(|new| replaces(*new, *old));
            held(set).into_iter().filter(stays).map(name).collect()
        };
        let pairs = held(7).into_iter().flat_map(|a| held(7).into_iter().map(move |b| (a, b)));
        let concurrent = pairs.filter(|(a, b)| a < b && !replaces(*a, *b) && !replaces(*b, *a));
        let concurrent: Vec<_> = concurrent.map(|(a, b)| [name(a), name(b)]).collect();
        let reads: BTreeSet<_> = (0..8_u32).filter(|it| it.count_ones() == r).map(merge).collect();
        assert_eq!(answers.concurrent, concurrent, "{text}");
        assert_eq!(answers.survive, merge(7), "{text}");
        assert_eq!(answers.reads, Vec::from_iter(reads), "{text}");
    }
}

#[test]
fn a_reason_names_the_entries_that_decide() {
    let why = |versions: &str| {
        let position: Position = format!("R = 1\n{versions}").parse().expect("a position");
        position.future().findings[0].reason.why.clone()
    };
    assert_eq!(
        why("A {x:2 y:1}; B {x:2 z:3}"),
        "A has y:1 where B has y:0, and B has z:3 where A has z:0."
    );
    assert_eq!(
        why("A {x:1}; B {x:2}"),
        "B replaces A. It has all writes of A, and it has x:2 where A has x:1."
    );
    assert_eq!(
        why("A {x:2}; B {} + x:2"),
        "A replaces B. It has all writes of B, and it has the write x:1, which B lacks."
    );
    assert_eq!(
        why("A {x:2}; B {x:1} + x:2"),
        "A and B stand for the same writes, so neither replaces the other."
    );
}

#[test]
fn a_stale_read_marks_its_replicas() {
    let position: Position = "R = 2\nB {x:2}\nA {x:1}\n-".parse().expect("a position");
    let answers = position.future();
    let stale = Question::Read { versions: vec!["A".into()] };
    let reason = &answers.finding(&stale).expect("a read can return A").reason;
    assert_eq!(reason.why, "The read asks nodes 1 and 2, and misses B.");
    assert_eq!(reason.nodes, [1, 2]);
    assert_eq!(reason.cells, [Cell::Version { node: 1, name: "A".into() }]);
    assert_eq!(answers.headline.expect("a headline").question, Some(stale));
}
