//! The answers about Paxos's positions, compared with brute force and with random histories.

use crate::paxos_brute::{self as brute, Acceptor, Histories, Rules, State, letter};
use crate::sample;
use std::collections::{BTreeMap, BTreeSet};
use synod::base::{Chance, Draws};
use synod::position::paxos::Position;
use synod::position::{Cell, NoRun, Question};

pub fn parsed(text: &str) -> Position {
    text.parse().unwrap_or_else(|error| panic!("{text}: {error}"))
}

fn position(state: &[Acceptor]) -> Position {
    parsed(&brute::text(state, |ballot| ballot.to_string()))
}

/// The end of a random run, and the value that it has chosen. Few acceptors vote in a ballot, so that several values stay.
pub fn random_run(draws: &mut Draws, count: usize) -> (State, Option<u8>) {
    let (mut state, mut chosen) = (vec![Acceptor::default(); count], None);
    let everybody = (1u32 << count) - 1;
    for _ in 0..draws.between(1, 14) {
        let promisers = (draws.bits() | draws.bits()) as u32 & everybody;
        let values = brute::proposable(&state, promisers);
        let Some(last) = values.len().checked_sub(1) else {
            state = brute::after(&state, promisers, 0, 0);
            continue;
        };
        let value = values[draws.between(0, last as u64) as usize];
        let voters = match draws.between(0, 5) {
            0 => draws.bits() as u32 & everybody,
            _ => 1 << draws.between(0, count as u64 - 1),
        };
        chosen = chosen.or(brute::is_quorum(&state, voters).then_some(value));
        state = brute::after(&state, promisers, voters, value);
    }
    (state, chosen)
}

fn assert_past(state: &State, histories: Option<&Histories>) {
    let position = position(state);
    let past = position.past().summary;
    assert_eq!(past.possible, histories.is_some(), "{position}");
    let Some(Histories { ballots_min, outcomes }) = histories else { return };
    let somewhere: Vec<String> = outcomes.iter().flatten().copied().map(letter).collect();
    let everywhere = if outcomes.contains(&None) { &[][..] } else { &somewhere };
    assert_eq!(past.maybe_chosen, somewhere, "{position}");
    assert_eq!(past.chosen, everywhere, "{position}");
    let shown = brute::rank_ballots(&mut state.clone());
    assert_eq!(past.hidden_ballots, ballots_min - shown, "{position}");
}

/// Compares with all futures of two ballots.
fn assert_future(state: &State) {
    let position = position(state);
    let (future, everybody) = (position.future().summary, (1u32 << state.len()) - 1);
    let smallest = (1..=everybody).filter(|set| set.count_ones() as usize == state.len() / 2 + 1);
    let forces = smallest.map(|set| {
        let members = (0..state.len()).filter(|node| set >> node & 1 == 1);
        let name = members.map(|node| node.to_string()).collect::<Vec<_>>().join(" ");
        (name, brute::reported(state, set).map(letter))
    });
    assert_eq!(future.forces, forces.collect::<BTreeMap<_, _>>(), "{position}");

    let mut values = BTreeSet::new();
    for value in brute::proposable(state, everybody) {
        for voters in 0..=everybody {
            let next = brute::after(state, everybody, voters, value);
            values.extend(brute::proposable(&next, everybody));
        }
    }
    let is_typed = |value: &u8| state.iter().any(|it| it.ballot > 0 && it.value == *value);
    let typed: Vec<String> = values.iter().copied().filter(is_typed).map(letter).collect();
    assert_eq!(future.can_be_chosen, typed, "{position}");
    assert_eq!(future.fresh, values.len() > typed.len(), "{position}");
}

#[test]
fn the_published_counts_match() {
    assert_eq!(brute::reachable(3, 6, Rules::Paxos).len(), 462);
    let all = brute::reachable(3, 6, Rules::None);
    let pasts: Vec<_> = all.keys().map(|state| position(state).past().summary).collect();
    assert_eq!(pasts.iter().filter(|past| past.possible).count(), 462);
    assert_eq!(pasts.iter().filter(|past| past.hidden_ballots > 0).count(), 44);
}

#[test]
#[ignore = "slow"]
fn all_small_positions_agree_with_brute_force() {
    // The acceptors, the most ballots of a position, and the most that a history shows on its way there.
    let quick = [(3, 6, 6), (4, 3, 5), (5, 3, 4)];
    let long = [(3, 6, 6), (4, 5, 8), (5, 4, 5)];
    for (count, typed_max, shown_max) in if sample::is_whole() { long } else { quick } {
        let reachable = brute::reachable(count, shown_max, Rules::Paxos);
        for state in brute::reachable(count, typed_max, Rules::None).keys() {
            assert_past(state, reachable.get(state));
            assert_future(state);
        }
    }
}

#[test]
fn the_marked_cells_alone_are_impossible() {
    let reachable = brute::reachable(3, 6, Rules::Paxos);
    let all = brute::reachable(3, 6, Rules::None);
    for state in all.keys().filter(|state| !reachable.contains_key(*state)) {
        let cells = position(state).past().findings.remove(0).reason.cells;
        assert!(cells.len() <= 3, "{state:?}");
        // Each other promise is as high as can be. Each other vote is none, or like any of the position.
        let loosened = |copied: Acceptor| {
            let acceptor = |(node, own): (usize, &Acceptor)| {
                let promise = if cells.contains(&Cell::Promise { node }) { own.promise } else { 9 };
                let vote = match cells.contains(&Cell::Vote { node }) {
                    false if copied.ballot <= promise => copied,
                    _ => *own,
                };
                Acceptor { promise, ..vote }
            };
            brute::canonical(state.iter().enumerate().map(acceptor).collect())
        };
        for copied in state.iter().copied().chain([Acceptor::default()]) {
            assert!(!reachable.contains_key(&loosened(copied)), "{state:?}: {cells:?}");
        }
    }
}

#[test]
fn the_ends_of_random_runs_are_possible_and_keep_their_choice() {
    let mut draws = Draws::new(Chance::from_seed(1));
    for count in (4..=7).cycle().take(400) {
        let (state, chosen) = random_run(&mut draws, count);
        let position = position(&state);
        let past = position.past().summary;
        assert!(past.possible, "{position}");
        match chosen.map(letter) {
            Some(value) => {
                assert_eq!(past.maybe_chosen, [value], "{position}");
                assert_eq!(position.future().summary.can_be_chosen, past.maybe_chosen);
            }
            None => assert!(past.chosen.is_empty(), "{position}"),
        }
    }
}

#[test]
fn each_kind_of_contradiction_has_its_reason_and_its_cells() {
    for (text, words, votes, promises) in [
        ("2 A@2 / 2 - / 1 A@2", "ballot 2, but has promised only ballot 1", &[2][..], &[2][..]),
        ("2 A@2 / 2 - / - A@2", "but has promised nothing", &[2], &[2]),
        ("2 A@2 / 2 B@2 / 2 -", "node 0 voted for A and node 1 for B", &[0, 1], &[]),
        ("3 - / 7 - / 12 A@12", "nodes 0 and 1 never promised a ballot that high", &[2], &[0, 1]),
        ("? A@1 / ? A@1 / ? B@2", "Nodes 0 and 1 chose A in ballot 1", &[0, 1, 2], &[]),
        ("? A@1 / ? A@1 / ? B@2 / ? -", "Every quorum includes node 0 or 1", &[0, 1, 2], &[]),
        ("14 C@12 / 7 - / 14 A@7", "every later quorum includes node 2", &[0, 2], &[1]),
        ("2 B@2 / 3 A@1 / 3 C@3", "A, B and C each needed a quorum", &[0, 1, 2], &[]),
        ("? A@1 / ? B@2 / ? C@3 / ? - / -", "node 4 has no promise", &[0, 1, 2], &[4]),
        ("? A@2 / ? B@3 / ? C@4 / ? - / 1 -", "node 4 promised nothing above 1", &[0, 1, 2], &[4]),
        ("? A@1 / ? A@1 / ? B@2 / ? C@3 / ? -", "After that, B and C", &[0, 1, 2, 3], &[]),
    ] {
        let position = parsed(text);
        let finding = position.past().findings.remove(0);
        assert_eq!(finding.answer, Some(false), "{text}");
        assert!(finding.reason.why.contains(words), "{text}: {}", finding.reason.why);
        let votes = votes.iter().map(|&node| Cell::Vote { node });
        let cells: BTreeSet<Cell> =
            votes.chain(promises.iter().map(|&node| Cell::Promise { node })).collect();
        assert_eq!(BTreeSet::from_iter(finding.reason.cells), cells, "{text}");
        assert!(position.future().findings.iter().all(|finding| !finding.has_run), "{text}");
        assert_eq!(position.run(&Question::Possible).err(), Some(NoRun::Impossible));
    }
}

#[test]
fn the_headline_has_the_most_instructive_fact() {
    for (text, headline) in [
        ("- / - / -", "Nobody has voted yet"),
        ("1 A@1 / 1 - / -", "Nothing is chosen, and any value still can be"),
        ("2 A@1 / 2 B@2 / 2 -", "Nothing is chosen, and A or B still can be"),
        ("? A@1 / ? A@2 / ? - / ? -", "Nothing is chosen, but only A can be"),
        ("3 A@1 / 2 B@2 / 3 A@3", "A is on a majority, but was never chosen"),
        ("3 B@1 / 2 A@2 / 3 A@3", "A may have been chosen"),
        ("2 B@1 / 2 A@2 / 2 A@2", "A is chosen"),
        ("2 A@2 / 2 B@2 / 2 B@2", "No run of Paxos leads here"),
    ] {
        assert_eq!(parsed(text).future().headline.expect("a headline").text, headline);
    }
}

#[test]
fn a_no_names_the_acceptors_in_the_way() {
    let position = parsed("S1: 3 B@1 / S2: 2 A@2 / S3: 3 A@3");
    let (future, past, value) = (position.future(), position.past(), "B".to_owned());
    let choose = &future.finding(&Question::Choose { value: value.clone() }).expect("B").reason;
    assert!(choose.why.starts_with("S2 and S3 have newer votes"), "{}", choose.why);
    assert_eq!(choose.against, [1, 2]);
    let chosen = &past.finding(&Question::MaybeChosen { value }).expect("B").reason;
    assert!(chosen.why.starts_with("S3 voted for A in ballot 3,"), "{}", chosen.why);
    assert_eq!(chosen.against, [2]);
}
