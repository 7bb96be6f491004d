//! Brute force for Paxos's positions. It plays every ballot that the rules allow, and shares no code with the analysis.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

/// Ballots count from 1, and values from 0. Ballot 0 stands for none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Acceptor {
    pub promise: u8,
    pub ballot: u8,
    pub value: u8,
}

pub type State = Vec<Acceptor>;

#[derive(Clone, Copy, PartialEq)]
pub enum Rules {
    Paxos,
    /// A ballot needs no promises, and proposes any one value.
    None,
}

/// What the runs that end in a state have done.
#[derive(Debug)]
pub struct Histories {
    pub ballots_min: usize,
    /// For each run, the value that it chose. Each outcome occurs once.
    pub outcomes: Vec<Option<u8>>,
}

/// All states that some run reaches while it never shows more than `shown_max` ballots. Runs may have any length.
pub fn reachable(count: usize, shown_max: usize, rules: Rules) -> BTreeMap<State, Histories> {
    let start = vec![Acceptor::default(); count];
    let mut all =
        BTreeMap::from([(start.clone(), Histories { ballots_min: 0, outcomes: vec![None] })]);
    let mut frontier = vec![(start, None)];
    for ballots_min in 1.. {
        for (state, chosen) in std::mem::take(&mut frontier) {
            each_ballot(&state, rules, |mut next, choice| {
                assert!(chosen.is_none() || choice.is_none() || chosen == choice, "Paxos is safe");
                if rank_ballots(&mut next) > shown_max {
                    return;
                }
                let chosen = rename(&mut next, chosen.or(choice));
                let histories = match all.entry(next.clone()) {
                    Entry::Occupied(known) if known.get().outcomes.contains(&chosen) => return,
                    entry => entry.or_insert(Histories { ballots_min, outcomes: Vec::new() }),
                };
                histories.outcomes.push(chosen);
                frontier.push((next, chosen));
            });
        }
        if frontier.is_empty() {
            break;
        }
    }
    all
}

/// Calls `visit` with the state after each new highest ballot, and with the value that the ballot chooses.
fn each_ballot(state: &[Acceptor], rules: Rules, mut visit: impl FnMut(State, Option<u8>)) {
    let everybody = (1u32 << state.len()) - 1;
    for touched in 1..=everybody {
        visit(after(state, touched, 0, 0), None);
        let values = match rules {
            Rules::Paxos => proposable(state, touched),
            Rules::None => (0..=fresh(state)).collect(),
        };
        for voters in (1..=touched).filter(|voters| voters & !touched == 0) {
            let is_choice = rules == Rules::Paxos && is_quorum(state, voters);
            for &value in &values {
                visit(after(state, touched, voters, value), is_choice.then_some(value));
            }
        }
    }
}

/// The state after a new highest ballot. Sets of acceptors are bits.
pub fn after(state: &[Acceptor], promisers: u32, voters: u32, value: u8) -> State {
    let ballot = 1 + state.iter().map(|it| it.promise).max().unwrap_or(0);
    let changed =
        |(node, acceptor): (usize, &Acceptor)| match (voters >> node & 1, promisers >> node & 1) {
            (1, _) => Acceptor { promise: ballot, ballot, value },
            (_, 1) => Acceptor { promise: ballot, ..*acceptor },
            _ => *acceptor,
        };
    state.iter().enumerate().map(changed).collect()
}

pub fn is_quorum(state: &[Acceptor], set: u32) -> bool {
    2 * set.count_ones() as usize > state.len()
}

/// The value of the highest vote in a set of acceptors.
pub fn reported(state: &[Acceptor], set: u32) -> Option<u8> {
    let members = (0..state.len()).filter(|node| set >> node & 1 == 1).map(|node| state[node]);
    members.filter(|it| it.ballot > 0).max_by_key(|it| it.ballot).map(|it| it.value)
}

/// The lowest value above all that the acceptors hold.
pub fn fresh(state: &[Acceptor]) -> u8 {
    state.iter().filter(|it| it.ballot > 0).map(|it| it.value + 1).max().unwrap_or(0)
}

/// The values that a proposer can propose with some of these promises.
pub fn proposable(state: &[Acceptor], promisers: u32) -> Vec<u8> {
    let quorums = (1..=promisers).filter(|set| set & !promisers == 0 && is_quorum(state, *set));
    let reports: Vec<Option<u8>> = quorums.map(|quorum| reported(state, quorum)).collect();
    let is_allowed = |value: &u8| reports.contains(&None) || reports.contains(&Some(*value));
    (0..=fresh(state)).filter(is_allowed).collect()
}

/// The one state that stands for all that differ only in the order of the acceptors, and in the names of ballots and values.
pub fn canonical(mut state: State) -> State {
    rank_ballots(&mut state);
    rename(&mut state, None);
    state
}

/// Numbers the ballots 1, 2, 3 and so on. Returns how many there are.
pub fn rank_ballots(state: &mut [Acceptor]) -> usize {
    let used = state.iter().fold(0u64, |used, it| used | 1 << it.promise | 1 << it.ballot) >> 1;
    let rank = |ballot: u8| (used & ((1 << ballot) - 1)).count_ones() as u8;
    for acceptor in state {
        (acceptor.promise, acceptor.ballot) = (rank(acceptor.promise), rank(acceptor.ballot));
    }
    used.count_ones() as usize
}

/// Sorts the acceptors, and numbers the values in the order in which they occur. Returns the new number of `chosen`.
fn rename(state: &mut [Acceptor], chosen: Option<u8>) -> Option<u8> {
    state.sort();
    let (mut names, mut count) = ([None; 16], 0);
    for acceptor in state.iter_mut().filter(|it| it.ballot > 0) {
        acceptor.value = *names[usize::from(acceptor.value)].get_or_insert_with(|| {
            count += 1;
            count - 1
        });
    }
    chosen.map(|value| names[usize::from(value)].expect("a chosen value stays"))
}

pub fn letter(value: u8) -> String {
    char::from(b'A' + value).to_string()
}

/// The state as a user types it.
pub fn text(state: &[Acceptor], label: impl Fn(u8) -> String) -> String {
    let line = |&Acceptor { promise, ballot, value }: &Acceptor| match (promise, ballot) {
        (0, _) => "-\n".to_owned(),
        (_, 0) => format!("{} -\n", label(promise)),
        _ => format!("{} {}@{}\n", label(promise), letter(value), label(ballot)),
    };
    state.iter().map(line).collect()
}
