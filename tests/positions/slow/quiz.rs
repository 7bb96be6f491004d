//! The quizzes, and the examples of the board.

use serde_json::{Value, json};
use std::collections::BTreeSet;
use synod::position::quiz::{Level, Order, Task, generate, judge};
use synod::position::{Position, Question};

const PROTOCOLS: [&str; 3] = ["raft", "paxos", "kv"];
const LEVELS: [Option<Level>; 4] =
    [None, Some(Level::Easy), Some(Level::Medium), Some(Level::Hard)];

fn tasks(protocol: &str, seed: u32, level: Option<Level>, sheet: u32) -> Vec<Task> {
    let mut order = Order::new(protocol, seed);
    (order.level, order.sheet) = (level, sheet);
    generate(&order).unwrap_or_else(|error| panic!("{order:?}: {error}")).tasks
}

/// Some quizzes of each level. The long tests take more.
fn quizzes(protocol: &'static str) -> impl Iterator<Item = Vec<Task>> {
    let seeds = if std::env::var_os("SYNOD_LONG").is_some() { 60 } else { 4 };
    (0..seeds).flat_map(move |seed| LEVELS.map(|level| tasks(protocol, seed, level, 0)))
}

fn analysis(position: &Position) -> Value {
    Value::Object(position.analyse().summary)
}

fn labels(task: &Task, picked: &[usize]) -> Vec<String> {
    picked.iter().map(|&place| task.choices[place].label.clone()).collect()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap_or_else(|| panic!("{value} is no list"))
}

/// Each answer that a learner can give.
fn answers(task: &Task) -> Vec<Vec<usize>> {
    let places = 0..task.choices.len();
    let subset = |bits: usize| places.clone().filter(|place| bits >> place & 1 == 1).collect();
    match task.several {
        true => (0..1 << places.len()).map(subset).collect(),
        false => places.map(|place| vec![place]).collect(),
    }
}

/// The labels of the right choices, from the summary of the analysis and from the position.
fn expected(task: &Task) -> Vec<String> {
    let (summary, position) = (analysis(&task.position), json!(task.position));
    let cells = json!(task.cells);
    let (cell, node) = (&cells[0], cells[0]["node"].as_u64().unwrap_or(0) as usize);
    let yes_if = |is: bool| vec![if is { "Yes" } else { "No" }.to_owned()];
    let texts = |key: &str| {
        Vec::from_iter(list(&summary[key]).iter().map(|it| it.as_str().unwrap().to_owned()))
    };
    let has = |key: &str, item: &Value| list(&summary[key]).contains(item);
    let entry = || {
        let is_asked = |it: &&Value| {
            it["index"] == cell["index"] && list(&it["nodes"]).contains(&cell["node"])
        };
        list(&summary["entries"]).iter().find(is_asked).unwrap()
    };
    let value = &position["acceptors"][node]["vote"]["value"];
    match task.topic {
        "possible" => yes_if(summary["possible"] == true),
        "voters" => voters(&position, task.nodes[0]),
        "winners" | "outage" => {
            list(&summary["can_win"]).iter().map(|node| format!("Node {node}")).collect()
        }
        "last_safe" => {
            match list(&summary["entries"]).iter().rfind(|it| it["can_be_lost"] == false) {
                Some(it) => vec![format!("Entry {} of term {}", summary["safe_up_to"], it["term"])],
                None => vec!["No entry is safe".to_owned()],
            }
        }
        "loss" | "late_loss" => yes_if(entry()["can_be_lost"] == true),
        "commit" => yes_if(entry()["can_be_committed"] == true),
        "forced" => {
            let quorum = Vec::from_iter(task.nodes.iter().map(usize::to_string)).join(" ");
            vec![summary["forces"][quorum].as_str().unwrap_or("Any value that it likes").to_owned()]
        }
        "choosable" => {
            let fresh = (summary["fresh"] == true).then(|| "A new value".to_owned());
            texts("can_be_chosen").into_iter().chain(fresh).collect()
        }
        "chosen" => yes_if(has("chosen", value)),
        "maybe_chosen" => yes_if(has("maybe_chosen", value)),
        "concurrent" => {
            let (a, b) = (&cell["name"], &cells[task.cells.len() - 1]["name"]);
            yes_if(has("concurrent", &json!([a, b])) || has("concurrent", &json!([b, a])))
        }
        "survivor" => yes_if(has("survive", &cell["name"])),
        "survivors" => texts("survive"),
        "readable" => {
            yes_if(list(&summary["reads"]).iter().any(|read| list(read).contains(&cell["name"])))
        }
        "read" => read(task),
        topic => panic!("no check for {topic}"),
    }
}

fn logs(position: &Value) -> Vec<Vec<u32>> {
    serde_json::from_value(position["logs"].clone()).unwrap()
}

fn voters(position: &Value, candidate: usize) -> Vec<String> {
    let logs = logs(position);
    let rank = |node: usize| (logs[node].last(), logs[node].len());
    let voters = (0..logs.len()).filter(|&node| node != candidate && rank(node) <= rank(candidate));
    voters.map(|node| format!("Node {node}")).collect()
}

/// A read returns what would survive if its replicas were the only ones.
fn read(task: &Task) -> Vec<String> {
    let lines = Vec::from_iter(task.text.lines());
    let asked = String::from_iter(task.nodes.iter().map(|node| format!("\n{}", lines[node + 1])));
    let summary = analysis(&Position::parse("kv", &format!("R = 1{asked}")).unwrap());
    serde_json::from_value(summary["survive"].clone()).unwrap()
}

#[test]
#[ignore = "slow"]
fn each_solution_is_the_answer_of_the_analysis() {
    let mut topics = BTreeSet::new();
    for protocol in PROTOCOLS {
        for task in quizzes(protocol).flatten() {
            let solution = BTreeSet::from_iter(labels(&task, &task.solution.picked));
            assert_eq!(
                solution,
                BTreeSet::from_iter(expected(&task)),
                "{}{}",
                task.text,
                task.prompt
            );
            if protocol != "kv" && task.topic != "possible" {
                assert_eq!(analysis(&task.position)["possible"], true, "{}", task.text);
            }
            topics.insert((protocol, task.topic));
        }
    }
    assert_eq!(topics.len(), 18, "{topics:?}");
}

#[test]
#[ignore = "slow"]
fn half_of_the_answers_are_yes() {
    for quiz in PROTOCOLS.into_iter().flat_map(quizzes) {
        let count = |word: &str| {
            quiz.iter().filter(|task| labels(task, &task.solution.picked) == [word]).count()
        };
        assert_eq!((quiz.len(), count("Yes"), count("No")), (8, 2, 2));
    }
}

#[test]
#[ignore = "slow"]
fn each_mistake_is_refuted_and_no_other_choice() {
    for task in PROTOCOLS.into_iter().flat_map(quizzes).flatten() {
        for picked in answers(&task) {
            let verdict = task.judge(&picked).unwrap();
            assert_eq!(verdict.is_right, picked == task.solution.picked);
            assert!(verdict.remarks.iter().all(|remark| !remark.reason.why.is_empty()));
            let differs =
                |place: &usize| picked.contains(place) != task.solution.picked.contains(place);
            let mistakes = labels(&task, &Vec::from_iter((0..task.choices.len()).filter(differs)));
            if task.several && !verdict.is_right {
                assert_eq!(verdict.remarks.len(), mistakes.len());
                assert!(
                    verdict
                        .remarks
                        .iter()
                        .zip(mistakes)
                        .all(|(it, label)| it.claim.contains(&label))
                );
            } else if !verdict.is_right {
                assert_eq!(verdict.remarks.len(), 1);
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn an_entry_that_is_wrongly_called_safe_gets_the_run_that_loses_it() {
    let mut runs = 0;
    for task in quizzes("raft").flatten().filter(|task| task.topic == "last_safe") {
        for (place, choice) in
            task.choices.iter().enumerate().filter(|it| [it.0] != *task.solution.picked)
        {
            match &task.judge(&[place]).unwrap().remarks[0].run {
                Some(Question::Lose { index, term }) => {
                    assert_eq!(choice.label, format!("Entry {index} of term {term}"));
                    runs += 1;
                }
                run => assert_eq!(*run, None),
            }
        }
    }
    assert!(runs > 0);
}

#[test]
#[ignore = "slow"]
fn each_offered_run_can_be_built() {
    for protocol in ["raft", "paxos"] {
        let mut runs = 0;
        for task in quizzes(protocol).step_by(3).flatten() {
            let remarks =
                answers(&task).into_iter().flat_map(|picked| task.judge(&picked).unwrap().remarks);
            for question in BTreeSet::from_iter(remarks.filter_map(|remark| remark.run)) {
                task.position
                    .run(&question)
                    .unwrap_or_else(|error| panic!("{}{question:?}: {error}", task.text));
                runs += 1;
            }
        }
        assert!(runs > 20, "{protocol}: {runs}");
    }
}

#[test]
#[ignore = "slow"]
fn above_the_easy_level_a_wrong_rule_leads_to_a_wrong_answer() {
    for task in
        PROTOCOLS.into_iter().flat_map(quizzes).flatten().filter(|task| task.level > Level::Easy)
    {
        let rule =
            task.solution.wrong_rule.unwrap_or_else(|| panic!("{} has no wrong rule", task.topic));
        let mut misled = answers(&task)
            .into_iter()
            .filter(|picked| task.judge(picked).unwrap().wrong_rule == Some(rule));
        let guess = misled.next().unwrap_or_else(|| panic!("{}{rule}", task.text));
        assert_ne!(guess, task.solution.picked);
        if task.topic == "winners" && task.level == Level::Hard {
            let logs = logs(&json!(task.position));
            let votes =
                |node: &usize| logs.iter().filter(|log| log.len() <= logs[*node].len()).count();
            assert_eq!(guess, Vec::from_iter((0..5).filter(|node| votes(node) >= 3)));
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_sheets_of_a_class_are_different_and_equally_hard() {
    for protocol in PROTOCOLS {
        let sheets = Vec::from_iter((1..=12).map(|sheet| tasks(protocol, 5, None, sheet)));
        let outline = |sheet: &[Task]| {
            Vec::from_iter(sheet.iter().map(|it| (it.topic, it.level, it.text.lines().count())))
        };
        for (number, sheet) in sheets.iter().enumerate() {
            assert_eq!(outline(sheet), outline(&sheets[0]));
            for other in &sheets[..number] {
                assert!(sheet.iter().zip(other).filter(|(a, b)| a.text == b.text).count() <= 1);
            }
        }
        let sequences = BTreeSet::from_iter(
            sheets.iter().map(|sheet| [1, 3, 5, 7].map(|it| &sheet[it].solution.picked)),
        );
        assert!(sequences.len() >= 4, "neighbours could copy yes and no");
    }
}

/// A teacher may print the key long after the sheets. tests/positions/slow/quiz.test.js checks the same file against wasm.
#[test]
#[ignore = "slow"]
fn a_seed_keeps_its_quiz() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/quizzes.json");
    let line = |task: &Task| format!("{}: {}", task.topic, task.text.trim().replace('\n', " / "));
    let lines = |protocol| {
        LEVELS.map(|level| Vec::from_iter(tasks(protocol, 2014, level, 3).iter().map(line)))
    };
    let made = json!({ "raft": lines("raft"), "paxos": lines("paxos"), "kv": lines("kv") });
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(path, format!("{made:#}\n")).unwrap();
    }
    assert_eq!(made, serde_json::from_slice::<Value>(&std::fs::read(path).unwrap()).unwrap());
}

#[test]
fn what_is_no_answer_is_refused() {
    let verdict = |protocol: &str, task: usize, picked: &[usize]| {
        let attempt = json!({ "order": { "protocol": protocol, "seed": u32::MAX }, "task": task, "picked": picked });
        judge(&serde_json::from_value(attempt).unwrap()).map_err(|error| error.to_string())
    };
    assert_ne!(
        verdict("raft", 1, &[0, 0]).unwrap().is_right,
        verdict("raft", 1, &[1]).unwrap().is_right
    );
    assert_eq!(verdict("raft", 1, &[0, 1]).unwrap_err(), "The task asks for exactly one choice.");
    assert_eq!(verdict("raft", 1, &[]).unwrap_err(), "The task asks for exactly one choice.");
    assert_eq!(verdict("raft", 1, &[2]).unwrap_err(), "The task has no choice 2.");
    assert_eq!(verdict("raft", 8, &[0]).unwrap_err(), "A quiz has 8 tasks.");
    assert_eq!(verdict("pbft", 0, &[0]).unwrap_err(), "There are quizzes for raft, paxos and kv.");
}

/// Lists are sets, and an object claims only the keys that it has.
fn agrees(claim: &Value, answer: &Value) -> bool {
    match (claim, answer) {
        (Value::Object(claims), Value::Object(answers)) => claims
            .iter()
            .all(|(key, claim)| answers.get(key).is_some_and(|answer| agrees(claim, answer))),
        (Value::Array(claims), Value::Array(answers)) => {
            claims.len() == answers.len()
                && claims.iter().all(|it| answers.iter().any(|answer| agrees(it, answer)))
        }
        _ => claim == answer,
    }
}

#[test]
fn each_example_shows_what_it_claims() {
    let examples: Value =
        serde_json::from_str(include_str!("../../../www/content/positions.json")).unwrap();
    let mut wrong = Vec::new();
    for protocol in PROTOCOLS {
        for example in list(&examples[protocol]) {
            let summary =
                analysis(&Position::parse(protocol, example["text"].as_str().unwrap()).unwrap());
            assert!(example["claims"].as_object().is_some_and(|claims| !claims.is_empty()));
            if !agrees(&example["claims"], &summary) {
                wrong.push(format!("{}: {summary}", example["name"]));
            }
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}
