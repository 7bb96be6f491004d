//! The runs that Synod builds from Paxos's positions. Each is played here again, as a user's program would.

use crate::paxos::{parsed, random_run};
use crate::paxos_brute::{self as brute, Rules};
use crate::sample;
use serde_json::{Value, json};
use synod::BUDGET;
use synod::base::{Chance, Draws, NodeId};
use synod::position::paxos::{Position, Promise};
use synod::position::{BuiltRun, Finding, NoRun, Question};
use synod::sim::{Action, Simulation};

fn views(run: &dyn Simulation) -> Vec<Value> {
    NodeId::first(run.nodes()).map(|node| run.node(node).expect("a node").view).collect()
}

fn played(built: &BuiltRun) -> Box<dyn Simulation> {
    let mut run = synod::scenario::build(&built.scenario, BUDGET).expect("a valid scenario");
    run.advance(built.position_ms).expect("a short run");
    run
}

/// Checks that the acceptors have the typed values, and ballots in the typed order.
fn assert_in_position(run: &dyn Simulation, position: &Position) {
    let real = |ballot: &Value| ballot.as_str().map(|it| Promise::Ballot(it.parse().expect(it)));
    let mut ballots = Vec::new();
    for (acceptor, view) in position.acceptors().iter().zip(views(run)) {
        let vote = acceptor.vote.as_ref();
        assert_eq!(view["accepted"]["value"].as_str(), vote.map(|it| &*it.value), "{position}");
        ballots.push((acceptor.promise, real(&view["promised"])));
        ballots
            .push((vote.map(|it| Promise::Ballot(it.ballot)), real(&view["accepted"]["ballot"])));
    }
    for (a, b) in ballots.iter().flat_map(|a| ballots.iter().map(move |b| (a, b))) {
        assert_eq!((a.0.cmp(&b.0), a.0.is_some()), (a.1.cmp(&b.1), a.1.is_some()), "{position}");
    }
    assert!(views(run).iter().all(|it| it["decided"].is_null() && it["proposer"].is_null()));
    assert!(run.check(&Action::Deliver(Default::default())).is_err(), "{position}");
}

fn assert_shows(built: &BuiltRun, position: &Position, finding: &Finding) {
    let mut run = played(built);
    assert_in_position(&*run, position);
    run.advance(built.scenario.until).expect("a short run");
    let (views, facts) = (views(&*run), run.cluster_facts(&Value::Null));
    let chosen = facts["chosen"][0]["value"].as_str();
    let learnt = views.iter().find_map(|view| view["decided"].as_str());
    let is_typed =
        |value| position.acceptors().iter().flat_map(|it| &it.vote).any(|it| it.value == value);
    match &finding.question {
        Question::Chosen { value } | Question::MaybeChosen { value } => {
            assert_eq!(chosen, (finding.answer == Some(true)).then_some(&**value), "{position}");
        }
        Question::Choose { value } => assert_eq!(learnt, Some(&**value), "{position}"),
        Question::Fresh => assert!(learnt.is_some_and(|value| !is_typed(value)), "{position}"),
        Question::Force { quorum } => {
            let view =
                views.iter().find(|view| view["proposer"]["phase"] == 2).expect("a proposal");
            assert_eq!(view["proposer"]["promised"], json!(quorum), "{position}");
            let key = quorum.iter().map(usize::to_string).collect::<Vec<_>>().join(" ");
            let forced = position.future().summary.forces[&key].clone();
            assert_eq!(view["proposer"]["value"], forced.map_or(view["wish"].clone(), Value::from));
        }
        _ => assert_eq!(built.position_ms, built.scenario.until),
    }
    for step in &built.steps {
        let words = [&step.name, &step.headline, &step.why].map(|text| text.split(' ').count());
        // The first step also lists the typed names.
        let why_max = if step.why.contains("Nodes 0 to ") { 40 } else { 24 };
        assert!(words[0] <= 3 && words[1] <= 10 && words[2] <= why_max, "{step:?}");
    }
}

/// Plays each run that the answers offer, but only those of about `quorums_max` quorums. The other answers must have none.
fn check_runs(position: &Position, quorums_max: usize) {
    let future = position.future();
    let stride = future.summary.forces.len().div_ceil(quorums_max).max(1);
    for (place, finding) in [future.findings, position.past().findings].concat().iter().enumerate()
    {
        if matches!(finding.question, Question::Force { .. }) && place % stride != 0 {
            continue;
        }
        match position.run(&finding.question) {
            Ok(built) if finding.has_run => assert_shows(&built, position, finding),
            Err(NoRun::NothingToShow | NoRun::Impossible) if !finding.has_run => {}
            other => panic!("{}\n{position}{:?}", finding.title, other.err()),
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_sample_positions_have_their_answers_and_their_runs() {
    let cases = std::fs::read_to_string("tests/data/positions/paxos.json").expect("the positions");
    for case in serde_json::from_str::<Vec<Value>>(&cases).expect("a list") {
        let lines: Vec<String> = serde_json::from_value(case["lines"].clone()).expect("lines");
        let position = parsed(&lines.join("\n"));
        let (past, future) = (json!(position.past()), json!(position.future()));
        for (key, wanted) in case["want"].as_object().expect("the answers") {
            assert_eq!(past.get(key).or(future.get(key)), Some(wanted), "{key} of\n{position}");
        }
        check_runs(&position, if sample::is_whole() { 35 } else { 1 });
    }
}

#[test]
#[ignore = "slow"]
fn each_offered_run_of_three_acceptors_shows_its_answer() {
    let all = brute::reachable(3, 6, Rules::Paxos);
    for state in all.keys().step_by(if sample::is_whole() { 1 } else { 11 }) {
        check_runs(&parsed(&brute::text(state, |ballot| ballot.to_string())), 3);
    }
}

#[test]
#[ignore = "slow"]
fn each_offered_run_shows_its_answer_with_any_kind_of_labels() {
    let labels: [fn(u8) -> String; 5] = [
        |ballot| (ballot - 1).to_string(),
        |ballot| (u32::from(ballot) * 1000).to_string(),
        |ballot| format!("{ballot}.{}", ballot * 5 % 7),
        |ballot| format!("{}.{}", 1 + ballot / 4, ballot % 4),
        |ballot| format!("2.{ballot}"),
    ];
    let mut draws = Draws::new(Chance::from_seed(2));
    for turn in 0..if sample::is_whole() { 250 } else { 25 } {
        let count = draws.between(3, 7) as usize;
        let text = brute::text(&random_run(&mut draws, count).0, labels[turn % labels.len()]);
        // A higher promise keeps a position possible.
        let line = |line: &str| match line.split_once(' ') {
            Some((_, vote)) if draws.between(0, 3) == 0 => format!("? {vote}\n"),
            _ => format!("{line}\n"),
        };
        check_runs(&parsed(&text.lines().map(line).collect::<String>()), 2);
    }
}

#[test]
#[ignore = "slow"]
fn seven_acceptors_may_need_eight_hidden_ballots() {
    let position = parsed("8 A@1 / ? A@3 / ? A@5 / ? D@7 / ? A@9 / ? B@11 / ? C@13");
    let built = position.run(&Question::Possible).expect("a history");
    assert_in_position(&*played(&built), &position);
    assert_eq!(built.steps.iter().filter(|step| step.name == "Hidden ballot").count(), 8);
}

#[test]
fn the_real_ballots_are_as_close_to_the_typed_ones_as_they_can_be() {
    for (text, nodes, promises, correspondence) in [
        ("3.1 A@1.0 / 3.1 B@3.1 / 3.1 -", 3, ["3.1", "3.1", "3.1"], ""),
        ("4.4 A@3.0 / 4.4 A@4.4 / -", 5, ["4.4", "4.4", ""], ""),
        ("? A@2.0 / ? - / -", 3, ["3.0", "3.0", ""], ""),
        // Node 1 would have voted for its own proposal.
        ("2.1 A@2.1 / 2.1 - / -", 4, ["2.3", "2.3", ""], "Your ballot 2.1 is 2.3 here."),
        // After it has promised 1.0, node 1 starts no ballot in round 1.
        ("1.0 A@1.0 / 1.1 - / -", 5, ["1.3", "1.4", ""], "1.0 and 1.1 are 1.3 and 1.4 here."),
        (
            "10 A@3 / 5 A@5 / 11 B@10",
            4,
            ["10.3", "5.3", "11.3"],
            "are 3.3, 5.3, 10.3 and 11.3 here.",
        ),
        // A second proposer has the hidden ballot between rounds 1 and 2.
        ("3 A@1 / 2 A@2 / 3 B@3", 5, ["3.3", "2.3", "3.3"], "are 1.3, 2.3 and 3.3 here."),
        ("900 A@500 / 900 - / -", 4, ["2.3", "2.3", ""], "500 and 900 are 1.3 and 2.3 here."),
    ] {
        let built = parsed(text).run(&Question::Possible).expect(text);
        let views = views(&*played(&built));
        let real = [0, 1, 2].map(|node| views[node]["promised"].as_str().unwrap_or(""));
        assert_eq!((views.len(), real), (nodes, promises), "{text}");
        let why = &built.steps.last().expect("the position").why;
        assert!(why.ends_with(correspondence), "{text}: {why}");
        assert_eq!(why.contains("Your"), !correspondence.is_empty(), "{text}: {why}");
    }
}

#[test]
fn a_question_about_something_else_has_no_run() {
    let position = parsed("1 A@1 / 1 - / -");
    for question in [
        Question::Win { node: 0 },
        Question::Choose { value: "Z".to_owned() },
        Question::Chosen { value: "Z".to_owned() },
        Question::Force { quorum: vec![0] },
        Question::Force { quorum: vec![0, 9] },
    ] {
        assert_eq!(position.run(&question).err(), Some(NoRun::NothingToShow), "{question:?}");
    }
}

#[test]
fn the_story_names_nodes_and_ballots_as_they_are_typed() {
    let built = parsed("S1: 1 A@1 / S2: 7 - / S3: 7 B@7").run(&Question::Possible).expect("a run");
    assert_eq!(
        built.story,
        "In ballot 1, S1 and S2 promise, and S1 votes for A. \
         In ballot 7, S2 and S3 promise, and S3 votes for B."
    );
    assert!(built.legend.is_some_and(|it| it.starts_with("Nodes 0 to 2 are S1, S2 and S3.")));
}

#[test]
fn the_legend_explains_a_further_node_and_the_numbers_of_ballots() {
    let built = parsed("5 X@3 / 5 Y@4 / 4 -").run(&Question::Possible).expect("a run");
    let expected = "Node 3 proposes, and has no vote. Its ballots end in .3. \
        Your ballots 3, 4 and 5 are 3.3, 4.3 and 5.3 here.";
    assert_eq!(built.legend.as_deref(), Some(expected));
}
