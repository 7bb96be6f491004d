//! Runs the correct and the wrong nodes of `tests/nodes` with each workload.

use super::{CRATE, Ended, Folder, is_long};

/// A node, with the flags of a short test.
struct Node(&'static str, &'static str);

impl Node {
    fn run(&self, bug: &str, more: &str) -> Ended {
        let Node(name, flags) = self;
        let flags = format!(
            "--node-count 2 --time-limit 1 --rate 30 --seed 1 --shrink-limit 0 {flags} {more} --bin"
        );
        Folder::new().test(&flags, &[&path(name), bug])
    }

    #[track_caller]
    fn passes(&self) {
        self.run("", "--strict").expect(0, &[]);
    }

    #[track_caller]
    fn fails(&self, bug: &str, words: &str) {
        self.run(bug, "").expect(1, &[words]);
    }

    #[track_caller]
    fn fails_only_here(&self, bug: &str, words: &str) {
        self.run(bug, "").expect(1, &[words, "Maelstrom would pass this run.\nAnalysis invalid!"]);
    }

    /// The workload does not forbid this bug.
    #[track_caller]
    fn warns(&self, bug: &str, words: &str) {
        self.run(bug, "").expect(0, &["Warning", words]);
        if is_long() {
            self.run(bug, "--strict").expect(1, &[words]);
        }
    }
}

fn path(name: &str) -> String {
    format!("{CRATE}/tests/nodes/{name}.py")
}

#[test]
fn echo() {
    let node = Node("echo", "-w echo --node-count 1");
    node.passes();
    node.fails("upper-case", "but returned \"PLEASE ECHO");
    node.fails("skips-one", "got no reply in time");
}

#[test]
fn unique_ids() {
    let node = Node("unique_ids", "-w unique-ids --availability total");
    node.passes();
    node.fails("no-name", "The id 0 was given out twice");
    node.fails("only-first-node", "Every request must succeed");
    node.fails("refuses", "No generate succeeded");
}

#[test]
fn broadcast() {
    let node = Node("broadcast", "-w broadcast --node-count 3 --nemesis partition");
    node.passes();
    node.run("no-retry", "--test-count 10").expect(1, &["during a partition"]);
    // The seed decides which node is read last.
    let mut runs = (1..20).map(|seed| node.run("skips-a-node", &format!("--seed {seed}")));
    let unnoticed = runs.find(|ended| ended.output.contains("Maelstrom would pass"));
    let said = ["is missing from the last read on n1,", "waited 30 s more"];
    unnoticed.expect("some run ends with another node").expect(1, &said);
    node.warns("repeats", "2 copies of value");
    node.fails_only_here("invents", "returned -1, but no client sent that value");
}

#[test]
fn a_value_that_arrives_late_is_not_missing() {
    let node = Node("broadcast", "-w broadcast --node-count 3 --strict");
    let mut runs = (1..20).map(|seed| node.run("late-for-a-node", &format!("--seed {seed}")));
    runs.find(|ended| ended.code == 0).expect("a pass").expect(0, &["waited 30 s more"]);
}

#[test]
fn the_nodes_get_the_time_that_the_latency_needs() {
    let flags = "-w broadcast --node-count 5 --topology line --latency 4000 --seed 2";
    let said = ["waited 60 s more", "Maelstrom would fail this run."];
    Node("../../../../examples/broadcast", flags).run("", "--strict").expect(0, &said);
}

#[test]
fn a_test_with_nothing_to_judge_has_no_verdict() {
    let said = ["No client sent a request", "Maelstrom would pass this run."];
    Node("echo", "-w echo").run("", "--rate 0").expect(2, &said);
    Node("counter", "-w g-counter").run("", "--rate 0").expect(2, &["No addition"]);
}

#[test]
fn a_wrong_answer_is_shrunk_and_its_fix_passes_the_replay() {
    let folder = Folder::new();
    let flags = "-w broadcast --node-count 1 --time-limit 1 --seed 1 --shrink-limit 600 --bin";
    folder.test(flags, &[&path("broadcast"), "invents"]).expect(1, &["Shrunk to 0 requests"]);
    folder.test("--replay store/latest/shrunk --bin", &[&path("broadcast")]).expect(0, &[]);
}

#[test]
fn g_set() {
    let node = Node("g_set", "-w g-set");
    node.passes();
    node.fails("replaces", "is missing from the last read");
}

#[test]
fn g_counter() {
    let node = Node("counter", "-w g-counter");
    node.passes();
    node.fails_only_here("wrong-at-first", "returned 1000000");
    node.warns("fails-later", "its state was not checked");
    node.run("stale-read", "--test-count 10")
        .expect(1, &["but the additions sum to", "stale read"]);
    let overwritten = node.run("no-cas", "");
    overwritten.expect(1, &["overwrote an update in seq-kv", "Use cas"]);
    assert!(!overwritten.output.contains("stale"), "{}", overwritten.output);
}

#[test]
fn pn_counter() {
    let node = Node("counter", "-w pn-counter");
    node.passes();
    node.fails("ignores-conflict", "but the additions sum to");
}

#[test]
fn lin_kv() {
    let node = Node("lin_kv", "-w lin-kv --concurrency 2n --rate 150");
    node.passes();
    node.fails("seq-kv", "must behave as a single copy");
    node.fails("lww-kv", "must behave as a single copy");
    node.fails_only_here("denies-keys", "got the error key-does-not-exist");
}

#[test]
fn txn_list_append() {
    let node = Node("serializable", "-w txn-list-append --rate 1000 --time-limit 0.1");
    node.passes();
    node.fails("no-cas", "must be strict-serializable");
    node.fails("seq-kv", "-realtime");
    node.run("seq-kv", "--consistency serializable --seeds 1").expect(0, &[]);
}

#[test]
fn txn_rw_register() {
    let node = Node("txn", "-w txn-rw-register --consistency-models read-committed --time-limit 5");
    node.passes();
    node.fails("no-rollback", "(G1a)");
    node.fails("keeps-first-write", "(G1b)");
    node.fails("drops-steps", "must repeat the steps");
    node.warns("no-replication", "No node ever returned a value that another node wrote");
}

#[test]
fn kafka() {
    let node = Node(
        "kafka",
        "-w kafka --concurrency 2n --rate 1000 --time-limit 0.3 --key-count 2 --max-writes-per-key 100",
    );
    node.passes();
    node.fails("no-cas", "must hold only one message");
    node.fails("off-by-one", "No poll returned it");
    node.fails("from-start", "when its client had reached offset");
    let skipped = node.run("only-newest", "").output;
    assert_eq!(skipped.matches("It skipped message").count(), 1, "{skipped}");
    node.warns("forgets-commits", "listed no offset as committed");
}

#[test]
fn the_steps_of_a_shrunk_run_are_words() {
    let flags = "--shrink-limit 600 --node-count 1";
    Node("kafka", "-w kafka --time-limit 0.2")
        .run("off-by-one", flags)
        .expect(1, &["n0: send 1 to key "]);
    Node("lin_kv", "-w lin-kv")
        .run("lww-kv", &format!("{flags} --strict"))
        .expect(1, &["n0: read key 0", " to key 0"]);
}

#[test]
fn the_recording_has_the_cycle_of_an_anomaly() {
    let folder = Folder::new();
    let flags = "-w txn-list-append --node-count 2 --rate 1000 --time-limit 0.1 --seed 1 --shrink-limit 0 --bin";
    let ended = folder.test(flags, &[&path("serializable"), "seq-kv"]);
    let file = std::fs::File::open(folder.0.join("store/latest/recording.json.gz")).unwrap();
    let file: serde_json::Value =
        serde_json::from_reader(flate2::read::GzDecoder::new(file)).unwrap();
    let cycle: Vec<(usize, String, String)> =
        serde_json::from_value(file["whole"]["failure"]["cycle"].clone()).unwrap();
    for (index, (operation, name, kind)) in cycle.iter().enumerate() {
        let next = &cycle[(index + 1) % cycle.len()].1;
        ended.expect(1, &[&format!("{name} before {next} ({kind})")]);
        assert_eq!(*name, format!("T{}", operation + 1));
    }
}

/// A node that stores each message under a key of its own makes thousands of calls at the end of challenge 5b.
#[test]
fn a_final_poll_has_time_for_thousands_of_calls() {
    Node("kafka", "-w kafka --node-count 1").run("long-final-poll", "").expect(0, &[]);
}

#[test]
fn the_correct_nodes_pass_the_challenges() {
    let all = [
        ("echo", "1"),
        ("unique_ids", "2"),
        ("broadcast", "3a 3b 3c 3d 3e"),
        ("counter", "4"),
        ("kafka", "5a 5b 5c"),
        ("txn", "6a 6b 6c"),
    ];
    for (name, challenges) in all {
        for challenge in challenges.split(' ').filter(|it| is_long() || *it == "3c") {
            let flags = format!("--challenge {challenge} --strict --seed 1 --shrink-limit 0 --bin");
            Folder::new().test(&flags, &[&path(name)]).expect(0, &[]);
        }
    }
}
