//! The runs that Synod builds from Raft's positions. Each is played here again, as a user's program would.

use crate::sample;
use serde_json::Value;
use std::collections::BTreeSet;
use synod::BUDGET;
use synod::base::{Chance, Draws, Micros, NodeId};
use synod::position::raft::Position;
use synod::position::{BuiltRun, NoRun, Question, Step};
use synod::sim::{Action, Simulation, Status};

type Logs = Vec<Vec<u32>>;

const FIGURE_7: &str = "1 1 1 4 4 5 5 6 6 6 / 1 1 1 4 4 5 5 6 6 / 1 1 1 4 / 1 1 1 4 4 5 5 6 6 6 6 / \
    1 1 1 4 4 5 5 6 6 6 7 7 / 1 1 1 4 4 4 4 / 1 1 1 2 2 2 3 3 3 3 3";

fn view(run: &dyn Simulation, node: usize) -> Value {
    run.node(NodeId(node as u16)).expect("a node").view
}

pub fn logs_of(run: &dyn Simulation) -> Logs {
    let log = |node| {
        let entries = view(run, node)["log"]["entries"].as_array().cloned().expect("entries");
        entries.iter().map(|entry| entry["term"].as_u64().expect("a term") as u32).collect()
    };
    (0..run.nodes()).map(log).collect()
}

/// Checks what the answers assume: these logs, restarted nodes, and no message or request under way.
fn assert_in_position(run: &dyn Simulation, position: &Position) {
    assert_eq!(logs_of(run), position.logs(), "{position}");
    for node in 0..run.nodes() {
        let detail = run.node(NodeId(node as u16)).expect("a node");
        assert_eq!(detail.status == Status::Crashed, position.is_down(node), "{position}");
        assert!(detail.view["role"] == "follower" && detail.view["commit"] == 0, "{position}");
    }
    assert!(run.check(&Action::Deliver(Default::default())).is_err(), "{position}");
}

fn numbers_in(text: &str) -> Vec<usize> {
    text.split(|it: char| !it.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

/// Checks a headline against the nodes, and against the logs at the step before.
fn assert_true(step: &Step, run: &dyn Simulation, before: &Logs) {
    let (text, logs) = (&step.headline, logs_of(run));
    assert!(text.split(' ').count() <= 11 && step.name.split(' ').count() <= 3, "{text}");
    let numbers = numbers_in(text);
    let changed = |leader| (0..logs.len()).filter(move |node| *node != leader);
    let changed =
        |leader| -> Vec<usize> { changed(leader).filter(|it| logs[*it] != before[*it]).collect() };
    if text.contains(" wins term ") {
        let view = view(run, numbers[0]);
        assert!(view["role"] == "leader" && view["term"] == numbers[1], "{text}");
    } else if text.contains(" writes ") || text.contains(" copies ") {
        let (leader, last) = (numbers[0], numbers[numbers.len() - 1]);
        match text {
            _ if text.ends_with("nobody") => assert_eq!(changed(leader), [0; 0], "{text}"),
            _ if text.ends_with("older ones") => {
                let longest = changed(leader).iter().map(|node| logs[*node].len()).max();
                assert!(longest.is_some_and(|length| length < numbers[1]), "{text}");
            }
            _ if text.ends_with("followers") => assert_eq!(changed(leader).len(), last, "{text}"),
            _ => assert_eq!(changed(leader), [last], "{text}"),
        }
        let first_new = text.contains(" writes ").then(|| numbers[1]);
        let has_grown = logs[leader].len() > before[leader].len();
        assert_eq!(first_new, has_grown.then(|| before[leader].len() + 1), "{text}");
    } else if text.contains(" commits ") {
        let [leader, index, term] = numbers[..] else { panic!("{text}") };
        assert!(view(run, leader)["commit"].as_u64() >= Some(index as u64), "{text}");
        assert_eq!(logs[leader][index - 1] as usize, term, "{text}");
    }
}

fn assert_shows(built: &BuiltRun, position: &Position, question: &Question) {
    let mut run = synod::scenario::build(&built.scenario, BUDGET).expect("a valid scenario");
    let mut before = logs_of(&*run);
    for step in &built.steps {
        run.advance(step.when).expect("a short run");
        assert_true(step, &*run, &before);
        before = logs_of(&*run);
    }
    assert_eq!(run.now(), built.scenario.until);
    let ids: BTreeSet<&str> = built.steps.iter().map(|step| step.id.as_str()).collect();
    assert_eq!(ids.len(), built.steps.len());
    let leader = (0..run.nodes()).find(|node| view(&*run, *node)["role"] == "leader");
    let has = |index: usize, term| before[leader.expect("a leader")].get(index - 1) == Some(&term);
    match *question {
        Question::Win { node } => assert_eq!(leader, Some(node), "{position}"),
        Question::Lose { index, term } => assert!(!has(index, term), "{position}"),
        Question::Commit { index, term } => assert!(has(index, term), "{position}"),
        _ => assert_eq!(built.position_ms, built.scenario.until),
    }
    run.seek(built.position_ms).expect("a short run");
    assert_in_position(&*run, position);
}

fn check_run(position: &Position, question: &Question) {
    match position.run(question) {
        Ok(built) => assert_shows(&built, position, question),
        Err(error) => panic!("{question:?} in\n{position}{error}"),
    }
}

/// Builds and plays each run that the answers offer. Returns how many there are.
fn check_all_runs(position: &Position) -> usize {
    let findings = [position.past().findings, position.future().findings].concat();
    let offered: Vec<_> = findings.iter().filter(|finding| finding.has_run).collect();
    offered.iter().for_each(|finding| check_run(position, &finding.question));
    offered.len()
}

/// All sorted choices of `count` items, with repeats.
fn multisets<T: Clone>(items: &[T], count: usize) -> Vec<Vec<T>> {
    if count == 0 {
        return vec![Vec::new()];
    }
    let starting = |first: usize| {
        let rests = multisets(&items[first..], count - 1).into_iter();
        rests.map(move |rest| [vec![items[first].clone()], rest].concat())
    };
    (0..items.len()).flat_map(starting).collect()
}

/// All possible positions of a size, with the nodes sorted.
fn possible_positions(nodes: usize, terms: u32, entries: usize) -> Vec<Position> {
    let terms: Vec<u32> = (1..=terms).collect();
    let logs: Logs = (0..=entries).flat_map(|length| multisets(&terms, length)).collect();
    let positions = multisets(&logs, nodes).into_iter();
    let positions = positions.map(|logs| Position::new(logs, Vec::new()).expect("a position"));
    positions.filter(|position| position.past().summary.possible).collect()
}

#[test]
#[ignore = "slow"]
fn each_tiny_position_has_all_its_runs() {
    let positions = [possible_positions(3, 3, 2), possible_positions(4, 3, 1)].concat();
    assert!(sample::of(&positions).map(check_all_runs).sum::<usize>() > 150);
}

#[test]
#[ignore = "slow"]
fn each_small_position_has_a_history() {
    let positions = [possible_positions(3, 5, 3), possible_positions(5, 4, 2)].concat();
    assert_eq!(positions.len(), 5_578 + 3_558);
    for position in positions.iter().step_by(if sample::is_whole() { 1 } else { 61 }) {
        check_run(position, &Question::Possible);
    }
}

#[test]
fn an_impossible_position_has_no_run() {
    let position: Position = "1 / 2 / 3".parse().expect("a position");
    for question in [Question::Possible, Question::Win { node: 2 }] {
        assert_eq!(position.run(&question).err(), Some(NoRun::Impossible));
    }
}

/// Plays random terms on plain logs.
fn random_position(seed: u64) -> Position {
    let mut dice = Draws::new(Chance::from_seed(seed));
    let mut below = |count: usize| dice.between(0, count as u64 - 1) as usize;
    let mut logs: Logs = vec![Vec::new(); 3 + below(5)];
    for term in 1..=4 + below(10) as u32 {
        let (leader, end) = (below(logs.len()), |log: &Vec<u32>| (log.last().copied(), log.len()));
        if 2 * logs.iter().filter(|log| end(log) <= end(&logs[leader])).count() <= logs.len() {
            continue;
        }
        let length = (logs[leader].len() + below(4)).min(20);
        logs[leader].resize(length, term);
        for _ in 0..below(logs.len()) {
            let (node, prefix) = (below(logs.len()), logs[leader][..below(length + 1)].to_vec());
            if !logs[node].starts_with(&prefix) {
                logs[node] = prefix;
            }
        }
    }
    let down = (0..logs.len()).filter(|_| below(5) == 0).collect();
    Position::new(logs, down).expect("a position")
}

#[test]
#[ignore = "slow"]
fn large_positions_have_all_their_runs() {
    for seed in 0..if sample::is_whole() { 150 } else { 6 } {
        assert!(check_all_runs(&random_position(seed)) > 0, "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn unusual_positions_have_all_their_runs() {
    let texts = [
        "- / 1 2 4 / 1 5 / 3 / 1 5",
        "1 / 1 / 2 / 3 / 5 5 / 5 6 / 5 6",
        "1 99 / 1 / -",
        "1 down / 1 down / - down",
    ];
    for text in texts {
        assert!(check_all_runs(&text.parse().expect(text)) > 0, "{text}");
    }
}

#[test]
fn figure_7_has_a_short_run() {
    let position: Position = FIGURE_7.parse().expect("a position");
    let built = position.run(&Question::Possible).expect("a run");
    assert_shows(&built, &position, &Question::Possible);
    assert!(built.scenario.script.len() < 400 && built.steps.len() < 20);
}

#[test]
fn a_run_about_the_future_begins_in_the_position_and_explains_the_names() {
    let text = "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3";
    let built = text.parse::<Position>().expect(text).run(&Question::Lose { index: 2, term: 2 });
    let built = built.expect("a run");
    let headlines: Vec<&str> = built.steps.iter().map(|step| step.headline.as_str()).collect();
    let expected = [
        "Entry 2 of term 2 is on 3 of 5 nodes",
        "Node 4 (S5) wins term 5 without the entry",
        "Entry 2 of term 2 is lost",
    ];
    assert_eq!(headlines, expected);
    assert_eq!(built.steps[0].when, built.position_ms);
    assert!(built.steps[0].why.ends_with("Nodes 0 to 4 are S1, S2, S3, S4 and S5."));
}

#[test]
fn the_cluster_goes_on_by_itself_and_adds_nothing() {
    let position: Position = "1 2 4 down / 1 2 / 1 2 / 1 / 1 3".parse().expect("a position");
    let cluster = position.run(&Question::Possible).expect("a run").cluster;
    let mut run = synod::scenario::build(&cluster, BUDGET).expect("a valid scenario");
    run.advance(cluster.open.expect("an opening")).expect("a short run");
    assert_in_position(&*run, &position);
    assert!(run.client_summaries().iter().all(|client| client.waiting.is_none()));
    run.advance(run.now() + Micros::from_ms(10_000)).expect("a short run");
    let leader = (0..5).find(|node| view(&*run, *node)["role"] == "leader").expect("a leader");
    let expected = &position.logs()[leader];
    assert!(logs_of(&*run)[1..].iter().all(|log| log == expected));
    assert_eq!(logs_of(&*run)[0], position.logs()[0]);
}
