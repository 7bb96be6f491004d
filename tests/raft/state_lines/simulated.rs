//! Our own Raft prints its states. The real one is never accused, and most mutants are.

use super::{check, check_files, outcome};
use crate::common::raft::scenario;
use crate::common::seeds::seeds;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use synod::base::{Chance, Draws, NodeId};
use synod::check::raft::{Input, Runs};
use synod::scenario::{BUDGET, Scenario, build};

/// Each node's line after each step that may have changed its state.
fn printed(document: &Value) -> Vec<(usize, String)> {
    let scenario = Scenario::read(document.clone()).expect("a scenario");
    let mut run = build(&scenario, BUDGET).expect("a run");
    let script = document["script"].as_array().expect("a script");
    let changes_members = script.iter().any(|it| it["do"] == "join" || it["do"] == "leave");
    let (mut lines, mut frame, mut seen) = (Vec::new(), Vec::new(), 0);
    let mut glances: Vec<Vec<f64>> = Vec::new();
    loop {
        frame.clear();
        run.frame(&mut frame);
        let events = run.events_without_traffic(seen, run.position());
        seen = run.position();
        glances.resize(run.nodes(), Vec::new());
        // A view is slow, so it is taken only after a fact, or if the node's numbers in the frame have changed.
        for (node, row) in frame[8..].chunks(4 + frame[3] as usize).take(run.nodes()).enumerate() {
            let (id, glance) = (NodeId(node as u16), [&row[..1], &row[4..]].concat());
            let has_fact = events.iter().any(|it| it.node == Some(id) && it.kind == "milestone");
            if !has_fact && glance == glances[node] {
                continue;
            }
            glances[node] = glance;
            let mut state = state_of(node, &run.node(id).expect("a node").view);
            state["nodes"] =
                if changes_members { json!("changing") } else { document["nodes"].clone() };
            // The view of a crashed node shows its disk.
            if row[0] == 1.0 {
                state["role"] = "down".into();
            }
            lines.push((node, format!("{state}\n")));
        }
        if run.now() >= scenario.until || !run.step().expect("it is within the budget") {
            return lines;
        }
    }
}

fn state_of(node: usize, view: &Value) -> Value {
    let entries = view["log"]["entries"].as_array().expect("a list");
    json!({
        "node": node, "term": view["term"], "role": view["role"], "vote": view["voted_for"], "commit": view["commit"],
        "snapshot": view["log"]["first"].as_u64().expect("an index") - 1,
        "from": view["log"]["last"].as_u64().expect("an index") + 1 - entries.len() as u64,
        "log": Vec::from_iter(entries.iter().map(|it| json!([it["term"], it["text"]]))),
    })
}

/// The outcomes of a run: as printed, with a file for each node, with those files joined, and mixed at random.
fn outcomes(lines: &[(usize, String)], seed: u64) -> [String; 4] {
    let nodes = BTreeSet::from_iter(lines.iter().map(|(node, _)| *node));
    let of = |node| Vec::from_iter(lines.iter().rev().filter(|it| it.0 == node).map(|it| &*it.1));
    let mut unread = Vec::from_iter(nodes.into_iter().rev().map(of));
    let files =
        Vec::from_iter(unread.iter().map(|it| it.iter().rev().copied().collect::<String>()));
    let (mut draws, mut mixed) = (Draws::new(Chance::from_seed(seed)), String::new());
    while !unread.is_empty() {
        let node = draws.between(0, unread.len() as u64 - 1) as usize;
        mixed.extend((0..draws.one(&[1, 5, 100])).map_while(|_| unread[node].pop()));
        unread.retain(|lines| !lines.is_empty());
    }
    let in_time: String = lines.iter().map(|it| &*it.1).collect();
    [&[in_time][..], &files, &[files.concat()], &[mixed]]
        .map(|texts| outcome(&check_files(&Vec::from_iter(texts.iter().map(String::as_bytes)))))
}

fn accuses_nobody(seeds: impl Iterator<Item = u64>) {
    for seed in seeds {
        let document = scenario(seed);
        let lines = printed(&document);
        assert_eq!(outcomes(&lines, seed), ["ok"; 4], "seed {seed}: {document}");
        for (slip, text) in with_slips(&lines, seed) {
            let found = outcome(&check(&text));
            let mut rules = ["commits-past-log", "entry-without-leader"].iter();
            assert!(rules.all(|rule| !found.contains(rule)), "seed {seed}, {slip}: {found}");
        }
    }
}

/// The lines of a careless printer. They can mislead other rules, but not those on a log that is too short or too long.
fn with_slips(lines: &[(usize, String)], seed: u64) -> [(&'static str, String); 4] {
    let mut draws = Draws::new(Chance::from_seed(seed));
    let (node, end) = (draws.between(0, 2) as usize, draws.between(0, lines.len() as u64) as usize);
    let kept = |keeps: &mut dyn FnMut(usize, &(usize, String)) -> bool| {
        lines.iter().enumerate().filter(|(at, it)| keeps(*at, it)).map(|(_, it)| &*it.1).collect()
    };
    let mut logs = BTreeMap::<usize, Vec<Value>>::new();
    let without_snapshot = lines.iter().map(|(node, line)| {
        let mut state: Value = serde_json::from_str(line).expect("JSON");
        let fields = state.as_object_mut().expect("an object");
        let [from, snapshot] = ["from", "snapshot"]
            .map(|key| fields.remove(key).and_then(|it| it.as_u64()).expect("an index") as usize);
        let log = logs.entry(*node).or_default();
        log.resize(from - 1, Value::Null);
        log.extend(state["log"].as_array().expect("a list").iter().map(|it| it[0].clone()));
        state["log"] = log[snapshot..].into();
        format!("{state}\n")
    });
    [
        ("no `snapshot`", without_snapshot.collect()),
        ("a node's last lines are lost", kept(&mut |at, it| it.0 != node || at < end)),
        ("a node is missing", kept(&mut |_, it| it.0 != node)),
        ("long batches", kept(&mut |_, it| it.1.contains("down") || draws.between(0, 3) == 0)),
    ]
}

#[test]
fn the_real_raft_is_not_accused_in_a_few_runs() {
    accuses_nobody(0..3);
}

#[test]
#[ignore = "slow"]
fn the_real_raft_is_not_accused() {
    accuses_nobody(seeds(200));
}

/// Joins the runs into one file, as four kinds of tester would. Each must come out again as one clean run.
fn accuses_nobody_in_joined_runs(seeds: &[u64]) {
    let runs = Vec::from_iter(seeds.iter().map(|seed| printed(&scenario(*seed))));
    for style in 0..4 {
        let mut text = String::new();
        for (seed, lines) in seeds.iter().zip(&runs) {
            let more = [
                String::new(),
                format!("\"boot\":{seed},"),
                String::new(),
                format!("\"run\":{seed},"),
            ];
            let (title, end) = (format!("Test (3B): {seed} ...\n"), "  ... Passed --\n");
            let mut lines = Vec::from_iter(
                lines.iter().map(|it| it.1.replacen('{', &format!("{{{}", more[style]), 1)),
            );
            match style {
                0 => {
                    lines.insert(0, format!("=== RUN   Test{seed}\n"));
                    lines.push(format!("--- PASS: Test{seed} (1.00s)\n"));
                }
                1 => lines.insert(1, format!("Test: {seed}\n")),
                2 => lines = [vec![title], lines, vec![end.to_owned()]].concat(),
                _ => {}
            }
            text.extend(lines);
        }
        let all = Runs::check(&[Input::of_bytes("a.log".to_owned(), text.as_bytes())], &|_| ());
        let outcomes = Vec::from_iter(all.runs.iter().map(|run| outcome(&run.result)));
        assert_eq!(outcomes, vec!["ok"; seeds.len()], "seeds {seeds:?}, style {style}");
    }
}

#[test]
fn the_real_raft_is_not_accused_in_a_few_joined_runs() {
    accuses_nobody_in_joined_runs(&[3, 4]);
}

#[test]
#[ignore = "slow"]
fn the_real_raft_is_not_accused_in_files_of_many_runs() {
    Vec::from_iter(seeds(200)).chunks(10).for_each(accuses_nobody_in_joined_runs);
}

/// Five mutants break no rule that a state line shows: they elect nobody, give stale reads, or set back only the state machine.
#[test]
#[ignore = "slow"]
fn the_counterexamples_of_these_mutants_are_found_in_any_order_of_lines() {
    let mut files = Vec::from_iter(
        std::fs::read_dir("www/content/counterexamples/raft").expect("a folder").flatten(),
    );
    files.sort_by_key(std::fs::DirEntry::file_name);
    let found = files.iter().map(|file| {
        let document: Value =
            serde_json::from_slice(&std::fs::read(file.path()).expect("a file")).expect("JSON");
        let rules = outcomes(&printed(&document), 1).map(|outcome| {
            Vec::from_iter(
                outcome.split(' ').map(|it| it.split(':').next().unwrap_or(it).to_owned()),
            )
        });
        let [in_time, in_files, joined, mixed] = rules.each_ref().map(BTreeSet::from_iter);
        assert!(in_time == joined && in_time == mixed, "{rules:?}");
        // A node's own file may have ended early, so fewer rules are certain. But the run does not pass.
        assert!(in_files.is_subset(&in_time) || rules[1] == ["undecided"], "{rules:?}");
        format!("{}: {}", document["options"]["mutant"].as_str().expect("a name"), rules[0][0])
    });
    let wanted = [
        "acknowledge_before_durable: restart-loses",
        "commit_own_last: commits-unchecked",
        "early_single_change: leader-completeness",
        "half_quorum: leads-without-votes",
        "keeps_leading: leads-without-votes",
        "length_only_check: vote-for-behind",
        "match_own_last: commits-without-majority",
        "no_log_check: leader-completeness",
        "no_random_timeout: undecided",
        "no_rearm: ok",
        "no_term_check: leader-completeness",
        "old_snapshot: ok",
        "old_term_commit: commits-old-term",
        "read_before_commit: ok",
        "reused_read_token: ok",
        "truncate_always: cuts-matching",
        "vote_not_persisted: restart-loses",
        "votes_not_voters: leads-without-votes",
    ];
    assert_eq!(Vec::from_iter(found), wanted);
}
