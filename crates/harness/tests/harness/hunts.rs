//! The hunt finds bugs, and leaves correct nodes alone. Its time limits are far above what it needs.

use crate::{CRATE, Ended, Folder, PYTHON, is_long};
use serde_json::Value;

const CLUSTER: &str = "--node-count 3 --seed 1 --jobs 2";

pub fn test(folder: &Folder, flags: &str, node: &str, bug: &str) -> Ended {
    let node = format!("{CRATE}/tests/nodes/{node}.py");
    folder.test(flags, &["--bin", &PYTHON, "--", "-BS", &node, bug])
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).unwrap()
}

fn recording(folder: &Folder) -> Value {
    let file = std::fs::File::open(folder.0.join("store/latest/recording.json.gz")).unwrap();
    serde_json::from_reader(flate2::read::GzDecoder::new(file)).unwrap()
}

#[test]
fn a_find_that_needs_a_late_message_is_explained_and_replays() {
    let folder = Folder::new();
    let flags = format!("{CLUSTER} --time-limit 8 --hunt 600 --shrink-limit 0");
    let learnt =
        r#"One node leads, and sends "copy" every 0.25 s. Without it, the others send "elect""#;
    let told =
        [learnt, "of the hunt failed", "takes over: it has sent \"elect\" and got \"support\""];
    test(&folder, &flags, "elected", "late-copy").expect(1, &told);
    let whole = &recording(&folder)["whole"];
    let is_late = |why: &Value| why.as_str().unwrap().starts_with("It was sent at");
    assert!(whole["story"].as_array().unwrap().iter().any(|step| is_late(&step["why"])));
    let faults = whole["faults"].as_array().unwrap();
    assert!(faults.iter().all(|fault| fault["kind"] == "partition" || fault["kind"] == "heal"));

    let (history, plan) =
        (folder.read("history.edn"), folder.0.join("store/latest").canonicalize());
    let replay = format!("--replay {}", plan.unwrap().display());
    test(&folder, &replay, "elected", "late-copy").expect(1, &["can only have been"]);
    assert_eq!(folder.read("history.edn"), history);
    test(&folder, &format!("{replay} --strict"), "elected", "").expect(0, &[]);
}

#[test]
fn a_replaced_leader_gets_a_read_and_then_old_replies() {
    let flags = format!("{CLUSTER} --time-limit 8 --hunt 600 --shrink-limit 0");
    test(&Folder::new(), &flags, "elected", "late-reply")
        .expect(1, &["It has last heard \"copied\" from", "was sent before the read began"]);
}

#[test]
fn a_response_arrives_after_the_node_that_asked_has_timed_out() {
    let flags = format!("{CLUSTER} --time-limit 8 --hunt 600 --shrink-limit 0");
    test(&Folder::new(), &flags, "elected", "late-vote")
        .expect(1, &["The \"support\" from", "before the latest \"elect\" of"]);
}

#[test]
fn the_messages_of_one_link_pass_each_other() {
    // Other seeds need many more runs.
    let flags =
        format!("{CLUSTER} --seed 6 -w broadcast --time-limit 2 --hunt 600 --shrink-limit 0");
    test(&Folder::new(), &flags, "broadcast", "in-order").expect(1, &["of the hunt failed"]);
}

#[test]
fn a_hunt_without_a_run_has_no_verdict() {
    let folder = Folder::new();
    let ended = folder.test_node("good", "--hunt 0");
    assert!(folder.read("results.edn").ends_with(":valid? :unknown}\n"));
    assert_eq!(recording(&folder)["whole"]["verdict"], "unknown");
    ended.expect(2, &["The ordinary run took", "so the verdict is unknown"]);
    assert!(!ended.output.contains("looks good"), "{}", ended.output);
}

#[test]
fn a_crash_names_the_fault_before_it_and_each_shard_has_runs_of_its_own() {
    let seed_of_find = |shard| {
        let folder = Folder::new();
        let flags = format!("{CLUSTER} --time-limit 4 --hunt 600 --shrink-limit 0 --shard {shard}");
        let ended = test(&folder, &flags, "elected", "crash");
        ended.expect(255, &["of the hunt failed", "AssertionError"]);
        let verdict = "The program crashed, so its history has no verdict.";
        let (before, _) = ended.output.split_once(verdict).expect(&ended.output);
        let [.., crash, fault] = Vec::from_iter(before.lines())[..] else { panic!("{before}") };
        assert!(crash.contains(" crashed at ") && fault.starts_with("Last fault before that: "));
        assert!(recording(&folder)["whole"]["story"][0].is_object());
        json(&folder.read("plan.json"))["flags"].as_array().unwrap().last().cloned()
    };
    let second = seed_of_find("2/2");
    assert_ne!(seed_of_find("1/2"), second);
    assert_eq!(seed_of_find("2/2"), second);
}

#[test]
fn a_crash_in_the_survey_is_a_find() {
    let ended = test(
        &Folder::new(),
        &format!("{CLUSTER} --time-limit 4 --hunt 600"),
        "elected",
        "impatient",
    );
    ended.expect(255, &["in the run without clients", "crashed at", "a partition cut"]);
}

#[test]
fn the_first_lines_name_the_node_that_answered_and_follow_the_write() {
    // n2 is cut off during the second write, and wins the next election. The client asks n1.
    let folder = Folder::new();
    let asking = |id: u64, ms: u64, worker: u64, action: &str| {
        format!(r#"{{"id":{id},"time_ns":{},"worker":{worker},"action":{action}}}"#, ms * 1_000_000)
    };
    let write = |value: u64| format!(r#"{{"write":{{"key":0,"value":{value}}}}}"#);
    let requests = [
        asking(1, 2500, 0, &write(1)),
        asking(2, 6000, 0, &write(2)),
        asking(3, 11_000, 1, r#"{"read":{"key":0}}"#),
    ];
    // In the second partition, n2 and n1 hear only each other, and n2 has the higher term.
    let faults = r#"[{"start_ns":3000000000,"end_ns":7000000000,"partition":[[2],[2],[0,1]]},
        {"start_ns":7000000000,"end_ns":99000000000,"partition":[[1,2],[0],[0]]}]"#;
    let plan = format!(
        r#"{{"flags":["--node-count","3","--time-limit","12","--seed","1"],"faults":{faults},"last_worker":0,"requests":[{}]}}"#,
        requests.join(",")
    );
    std::fs::write(folder.0.join("plan.json"), plan).unwrap();
    let ended =
        test(&folder, "--replay plan.json --test-count 12 --jobs 1", "elected", "any-state");
    ended.expect(1, &[]);
    let lines: Vec<&str> = ended.output.lines().skip_while(|it| !it.starts_with("On ")).collect();
    assert!(lines[0].starts_with("On n2 at 11."), "{}", ended.output);
    assert_eq!(lines[1], "  The client asked n1, but the answer came from n2.");
    assert!(lines[2].contains(" confirmed the write of 2 at 6."), "{}", ended.output);
    assert!(lines[3].starts_with("  A copy first reached n2 at 7."), "{}", ended.output);
    ended.expect(1, &["n2 misses a copy, which a partition drops", "n2 takes over"]);
    assert!(!ended.output.contains("needs"), "only a replay can show that");
    assert_eq!(recording(&folder)["whole"]["failure"]["nodes"], json("[2]"));
}

#[test]
#[ignore = "shrinks for minutes: run ./build.sh test long"]
fn long_a_find_shrinks_to_a_few_requests() {
    // With kills, no cas succeeds in 8 s. Synod does not shrink that failure.
    let bugs = [("any-state", "8"), ("late-copy", "8"), ("no-disk", "12 --nemesis kill")];
    for (bug, limit_and_nemesis) in bugs {
        let folder = Folder::new();
        let flags =
            format!("{CLUSTER} --hunt 600 --shrink-limit 600 --time-limit {limit_and_nemesis}");
        test(&folder, &flags, "elected", bug).expect(1, &["Shrunk to"]);
        let requests = json(&folder.read("shrunk/plan.json"))["requests"].as_array().unwrap().len();
        assert!(requests <= 10, "{bug}: {requests} requests");
    }
}

#[test]
fn correct_nodes_pass_a_hunt() {
    let cases = [
        ("elected", "-w lin-kv --nemesis partition,kill,pause --time-limit 30"),
        ("broadcast", "--challenge 3c"),
        ("txn", "--challenge 6c --rate 20"),
        ("g_set", "-w g-set --time-limit 10"),
        ("counter", "--challenge 4 --rate 10"),
        ("kafka", "--challenge 5b --rate 20"),
        ("echo", "--challenge 1 --nemesis pause"),
    ];
    let (count, seconds) = if is_long() { (cases.len(), 30) } else { (2, 4) };
    for (node, flags) in &cases[..count] {
        let hunt =
            |time| test(&Folder::new(), &format!("{flags} {CLUSTER} --hunt {time}"), node, "");
        // A busy machine may need more time to end a run.
        let mut hunts = [1, 4, 16, 64].into_iter().map(|factor| hunt(factor * seconds));
        let ended = hunts.find(|it| it.code != 2).expect("no run has ended");
        ended.expect(0, &["The hunt found no failure"]);
    }
}

#[test]
fn a_node_that_answers_nothing_fails_before_the_hunt() {
    let ended = Folder::new().test_node("11", "--hunt 600 --shard 3/4");
    ended.expect(1, &["with seed 3", "No broadcast succeeded"]);
    assert!(!ended.output.contains("The hunt"), "{}", ended.output);
}
