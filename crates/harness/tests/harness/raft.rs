//! `--raft` checks the states that the nodes print.

use crate::{CRATE, Ended, Folder, PYTHON};
use serde_json::Value;

const CLUSTER: &str = "--node-count 3 --seed 1 --latency 50 --latency-dist exponential";

fn test(folder: &Folder, flags: &str, argument: &str) -> Ended {
    let node = format!("{CRATE}/../../examples/raft.py");
    folder.test(flags, &["--bin", &PYTHON, "--", "-BS", &node, argument])
}

/// Tests a node of the workload echo that first runs this Python code. `state` prints a state line.
fn test_printing(folder: &Folder, flags: &str, code: &str) -> Ended {
    let program = format!(
        "import json, sys\n\
         def state(term, **more):\n  \
           print(json.dumps(dict(node='a', term=term, role='leader', commit=0, log=[term]) | more), file=sys.stderr)\n\
         {code}\n\
         sys.argv = ['echo.py']; sys.path.append('{CRATE}/tests/nodes'); import echo"
    );
    let flags =
        format!("--raft -w echo --node-count 1 --seed 1 --time-limit 2 --shrink-limit 0 {flags}");
    folder.test(&flags, &["--bin", &PYTHON, "--", "-BS", "-c", &program])
}

#[test]
fn a_finding_fails_the_run_only_with_the_flag_and_is_shrunk_and_replayed() {
    let folder = Folder::new();
    let flags = format!("{CLUSTER} --time-limit 2 --rate 10 --shrink-limit 600");
    test(&folder, &flags, "").expect(0, &["Everything looks good!"]);
    let said = [": cuts-matching: Node n", "Shrunk to", "The usual cause:", "Analysis invalid!"];
    test(&folder, &format!("{flags} --raft"), "").expect(1, &said);
    assert!(folder.read("results.edn").ends_with(":valid? false}\n"));

    let file = std::fs::File::open(folder.0.join("store/latest/recording.json.gz")).unwrap();
    let recording: Value = serde_json::from_reader(flate2::read::GzDecoder::new(file)).unwrap();
    for run in [&recording["whole"], &recording["shrunk"]] {
        let state =
            &run["raft"]["states"][run["raft"]["findings"][0]["state"].as_u64().unwrap() as usize];
        let line = &run["logs"][state[0].as_u64().unwrap() as usize];
        let printed: Value = serde_json::from_str(line[2].as_str().unwrap()).unwrap();
        let kept = printed["from"].as_u64().map_or(0, |from| from as usize - 1);
        assert_eq!(
            (&line[1], kept + printed["log"].as_array().unwrap().len()),
            (&state[2], state[8].as_u64().unwrap() as usize)
        );
    }
    let shrunk = folder.0.join("store/latest/shrunk").canonicalize().unwrap();
    let replay = format!("--replay {}", shrunk.display());
    test(&folder, &replay, "").expect(1, &[": cuts-matching: "]);
    test(&folder, &replay, "mended").expect(0, &["No rule of Raft is broken"]);
}

#[test]
fn a_correct_raft_passes_under_kills_and_partitions() {
    let faults = "--nemesis kill,partition --nemesis-interval 2 --time-limit 12";
    let ended = test(&Folder::new(), &format!("{CLUSTER} --raft {faults}"), "mended");
    ended.expect(0, &["No rule of Raft is broken", "The last state of each node:"]);
}

#[test]
fn the_hunt_aims_at_a_finding() {
    let flags =
        "--raft --node-count 3 --seed 1 --time-limit 4 --rate 2 --hunt 600 --shrink-limit 0";
    test(&Folder::new(), flags, "").expect(1, &["of the hunt failed", ": cuts-"]);
}

#[test]
fn a_kill_is_a_restart_and_never_a_second_test() {
    let kills = "--nemesis kill --nemesis-interval 0.3";
    let ended = test_printing(&Folder::new(), kills, "state(1); state(2, log=[1, 2], commit=2)");
    // The kill also costs an echo.
    ended.expect(1, &["got no reply", "No rule of Raft is broken"]);
    assert!(!ended.output.contains("in 2 state lines"), "{}", ended.output);
}

#[test]
fn lines_beyond_the_recording_are_checked() {
    let code = "import time\nfor _ in range(31): sys.stderr.write('.\\n' * 10_000); time.sleep(0.2)\nstate(2); state(1)";
    test_printing(&Folder::new(), "", code).expect(1, &["n0.log:310002: term-falls: Node n0"]);
}

#[test]
fn a_later_line_that_cannot_be_read_keeps_the_finding() {
    let code =
        "state(2); state(1); print(dict(node='a', term=1, role='leader', log=[]), file=sys.stderr)";
    let said = ["n0.log:2: term-falls", "n0.log was checked only up to line 3"];
    test_printing(&Folder::new(), "", code).expect(1, &said);
}

#[test]
fn states_that_were_not_checked_leave_the_verdict_unknown() {
    let cases = [
        ("state(2, commit=-1); state(2); state(1)", "n0.log:1: This Raft log cannot be checked"),
        ("state(2); state(1); state(2, commit=5)", "print `snapshot`"),
        ("pass", "it has no state line"),
        ("state(1, role='follower')", "no node ever leads"),
    ];
    for (code, cause) in cases {
        let folder = Folder::new();
        test_printing(&folder, "", code).expect(2, &[cause, "The verdict is unknown."]);
        assert!(folder.read("results.edn").ends_with(":valid? :unknown}\n"));
    }
}

#[test]
fn a_bad_byte_matters_only_in_a_state() {
    let test = |line: &str| {
        let code = format!("sys.stderr.buffer.write(b'{line}\\n'); sys.stderr.flush()");
        test_printing(&Folder::new(), "", &code)
    };
    let state = |value: &str| {
        format!(r#"{{"node":"a","term":1,"role":"leader","commit":1,"log":[[1,"{value}"]]}}"#)
    };
    test(&state(r"\xe9")).expect(2, &["a byte of another encoding"]);
    test(&format!(r"caf\xe9 {}", state(r"\xef\xbf\xbd"))).expect(0, &["No rule of Raft is broken"]);
}

#[test]
fn a_stall_gets_its_note_unless_the_run_passes_with_faults() {
    let (code, note) = ("state(1, log=[1, 1, 1])", "has not committed it");
    test_printing(&Folder::new(), "", code).expect(0, &[note, "  Nodes that are down or cut off"]);
    let ended = test_printing(&Folder::new(), "--nemesis pause --nemesis-interval 0.3", code);
    ended.expect(0, &["No rule of Raft is broken"]);
    assert!(!ended.output.contains(note), "{}", ended.output);
}
