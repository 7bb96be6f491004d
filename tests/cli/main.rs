//! Tests the output, the files and the exit codes of the program `synod`.
#![cfg(not(target_arch = "wasm32"))]

mod analyse;
mod check;
mod colour;
mod encodings;
mod exhaustive;
mod junit;
mod list;
#[cfg(unix)]
mod locks;
mod node;
mod open;
mod outputs;
mod raft_log;
#[cfg(unix)]
mod relay;
mod runs;
mod test;
mod transactions;
#[cfg(target_os = "linux")]
mod worker;

use serde_json::{Value, json};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// Exit code, standard output and standard error.
type Ended = (i32, String, String);

/// A command that does not inherit the tester's settings for colour.
fn command(program: &str) -> Command {
    let mut command = Command::new(program);
    for name in ["NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE"] {
        command.env_remove(name);
    }
    command
}

/// How long a test waits for an event that broken code would never cause.
#[cfg(target_os = "linux")]
const HANG_LIMIT: std::time::Duration = std::time::Duration::from_secs(60);

const PROGRAM: &str = env!("CARGO_BIN_EXE_synod");

fn synod(args: &[&str], input: &str) -> Ended {
    run(command(PROGRAM).args(args), input)
}

fn run(program: &mut Command, input: &str) -> Ended {
    program.stdin(Stdio::piped());
    program.stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut program = program.spawn().expect("it has been built");
    let mut stdin = program.stdin.take().expect("it is piped");
    stdin.write_all(input.as_bytes()).expect("it reads all");
    drop(stdin);
    let ended = program.wait_with_output().expect("it ends");
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("it writes text");
    (ended.status.code().expect("it ends by itself"), text(ended.stdout), text(ended.stderr))
}

/// Writes a file, and returns its path.
fn write(folder: &Path, name: &str, content: impl AsRef<[u8]>) -> String {
    let file = folder.join(name);
    std::fs::create_dir_all(file.parent().expect("a folder")).expect("it can be made");
    std::fs::write(&file, content).expect("it can be written");
    file.to_str().expect("a plain path").to_owned()
}

/// An empty folder for one test.
fn folder(name: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::remove_dir_all(&folder).ok();
    std::fs::create_dir_all(&folder).expect("it can be made");
    folder
}

const GOOD: &str =
    "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t1\n";
const VIOLATED: &str = "0 :invoke :read nil\n0 :ok :read 2\n";
const UNDECIDED: &str = "0 :invoke :read nil\n";

#[test]
fn commands_of_the_npm_package_point_to_it() {
    for (args, words) in [
        (&["grade", "raft.py", "--watch"][..], "grade raft.py --watch"),
        (&["--color", "never", "init", "exercises"], "init exercises"),
        (&["help", "set-relay"], "set-relay --help"),
    ] {
        let (code, out, err) = synod(args, "");
        assert_eq!((code, out.as_str()), (2, ""));
        assert!(err.contains("npm install ./synod-"), "{err}");
        assert!(err.contains(&format!("node_modules/.bin/synod {words}")), "{err}");
    }
    assert!(!synod(&["grades"], "").2.contains("npm"));
    assert!(synod(&["--help"], "").1.contains("grade, init"));
}

#[test]
fn a_verdict_is_an_exit_code() {
    let stale = GOOD.replace(":ok\t:read\t1", ":ok\t:read\t2");
    let (code, said, _) = synod(&["check"], GOOD);
    assert_eq!((code, said.starts_with("standard input: linearizable")), (0, true), "{said}");
    let (code, said, _) = synod(&["check", "-"], &stale);
    assert_eq!((code, said.contains("Nobody ever wrote 2")), (1, true), "{said}");
    let (code, _, said) = synod(&["check"], "nonsense");
    assert_eq!(code, 2);
    assert!(
        said.contains(
            "line 1: found nonsense, which is not a history.\nSupported formats: a history as JSON"
        ),
        "{said}"
    );
    // Repeated values need a search, and the limits allow none.
    for limit in ["--timeout", "--memory"] {
        let (code, said, _) = synod(&["check", limit, "0"], &GOOD.repeat(1_000));
        assert_eq!((code, said.contains("undecided")), (3, true), "{said}");
    }
    let (_, said, _) = synod(&["check"], &stale);
    assert!(said.ends_with("It is not sequentially consistent.\n"), "{said}");
    let (code, said, _) = synod(&["check"], "0 :invoke :read nil\n0 :ok :read {0 5, 1 5}");
    assert_eq!((code, said.contains("balances are consistent")), (0, true), "{said}");
}

#[test]
fn the_help_of_check_has_a_history() {
    let help = synod(&["check", "--help"], "").1;
    let table = &help[help.find("  process,op").expect("a header")..];
    let rows = Vec::from_iter(table.lines().map_while(|line| line.strip_prefix("  ")));
    let (code, said, _) = synod(&["check"], &rows.join("\n"));
    assert_eq!((code, said.contains("3 operations")), (0, true), "{said}");
}

/// `synod check | head`, in a CI job whose log nobody reads to its end.
#[test]
fn a_reader_who_leaves_changes_no_verdict() {
    let stale = GOOD.replace(":ok\t:read\t1", ":ok\t:read\t2");
    for (history, expected) in [(GOOD, 0), (&stale, 1), ("nonsense", 2)] {
        let mut program = command(PROGRAM);
        program.arg("check").stdin(Stdio::piped());
        program.stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut program = program.spawn().expect("it has been built");
        drop((program.stdout.take(), program.stderr.take()));
        let mut stdin = program.stdin.take().expect("it is piped");
        stdin.write_all(history.as_bytes()).expect("it reads all");
        drop(stdin);
        let ended = program.wait().expect("it ends");
        assert_eq!(ended.code(), Some(expected), "{history}");
    }
}

#[test]
fn what_is_wrong_with_a_file_is_said_plainly() {
    let folder = folder("odd");
    let file = |name: &str, bytes: &[u8]| write(&folder, name, bytes);
    let program = file("program", b"\x7fELF\x02\x01\0\xd0");
    let packed = file("cut.edn.gz", b"\x1f\x8b\x08\0");
    let zipped = file("history.zip", b"PK\x03\x04\x14\0");
    let own_list = file("own.json", b"[{\"who\":1}]");
    let own_names = file("own.jsonl", "{\"who\":1,\"did\":2}\n".repeat(2).as_bytes());
    let history = file("other.txt", GOOD.as_bytes());
    let twice = file("twice.json", b"{\"protocol\":\"raft\",\n\"script\":[{\"do\":1,\"do\":2}]}");
    let (empty, cut_off) = (file("empty.json", b"\n"), file("cut.json", b"{\"version\": 2,"));
    let folder = folder.to_str().expect("a plain path");
    let nowhere = format!("{folder}/no/find.json");
    for (args, said) in [
        (&["check", &program][..], "found binary data"),
        (&["check", &packed], "found a damaged gzip file"),
        (&["check", &zipped], "unpack the file first"),
        (&["check", &own_list], "line 1: found the fields who, expected an operation with"),
        (&["check", &own_names], "line 1: found the fields who, did, expected an operation with"),
        (&["check", "tests/data/recording.json"], "Use `synod open tests/data/recording.json`"),
        (&["hunt", "--bin", "node.py"], "use `synod test --hunt"),
        (&["hunt", "node.py"], "use `synod test --hunt"),
        (&["check", "missing"], "missing: there is no such file"),
        (&["check", folder], "found a folder without a history"),
        (&["check", &history, "--model", "set"], "expected add or read"),
        (&["run", &history], "this is not a scenario. For a history, use `synod check`"),
        (&["run", &empty], "the file is empty"),
        (&["run", &cut_off], "found invalid JSON (EOF while parsing"),
        (&["run", &twice], "line 2: found `do` twice, expected each name once"),
        (&["hunt", "crdt", "--mutant", "x"], "has no rule to leave out"),
        (&["run", folder], "this is a folder, and a file is expected"),
        (&["merge", "find-*.json"], "a shard without a counterexample writes no file"),
        (&["hunt", "raft", "--out", &nowhere], "there is no such folder"),
        (&["hunt", "raft", "--out", folder], "this is a folder, and a file is expected"),
        (&["check", &history, "--json", "--html", "-"], "both write to standard output"),
        (&["run", &history, "--json", "--trace", "-"], "both write to standard output"),
        (&["serve", "--port", "99999"], "99999"),
    ] {
        let (code, _, wrong) = synod(args, "");
        assert_eq!((code, wrong.contains(said)), (2, true), "{args:?}: {wrong}");
    }
    let idle = r#"{ "version": 1, "model": "register", "operations": [] }"#;
    let (code, said, _) = synod(&["check"], idle);
    assert_eq!((code, said.contains("it has no operations")), (3, true), "{said}");
    // A verdict is not lost where its page cannot be written.
    let (code, said, wrong) = synod(&["check", &history, "--html", &nowhere], "");
    assert!(said.contains("linearizable"), "{said}");
    assert_eq!((code, wrong.contains(&nowhere)), (2, true), "{wrong}");
}

#[test]
fn a_judgement_is_written_as_json_and_as_a_page() {
    let folder = folder("check");
    let history = folder.join("history.txt");
    std::fs::write(&history, GOOD).expect("it can be written");
    let page = folder.join("page.html");
    let page_name = page.to_str().expect("a plain path");
    let test = folder.to_str().expect("a plain path");
    let (code, said, _) = synod(&["check", test, "--json", "--html", page_name], "");
    let judged: Value = serde_json::from_str(&said).expect("a line of JSON");
    assert_eq!((code, &judged["judgement"]["linearizable"]), (0, &json!("yes")));
    let (code, said, _) = synod(&["check", "--json", "no such file"], "");
    let refused: Value = serde_json::from_str(&said).expect("a line of JSON");
    assert_eq!((code, &refused["file"]), (2, &json!("no such file")));
    assert!(refused["error"]["found"].is_string(), "{said}");
    let page = std::fs::read_to_string(&page).expect("it was written");
    assert!(page.contains("<h1>Linearizable</h1>") && page.contains("<svg"));
    assert!(!page.contains("src=") && !page.contains("href="), "it needs nothing else");
}

#[test]
fn a_value_cannot_forge_a_line_of_output() {
    let history = "0 :invoke :read nil\n0 :ok :read \"a\\nb: linearizable\\u001b[2J\"";
    let (code, said, _) = synod(&["check", "--linearizable"], history);
    assert_eq!((code, said.lines().count(), said.contains('\u{1b}')), (1, 2, false), "{said}");
}

#[test]
fn the_page_draws_the_undecided_key_and_shortens_long_labels() {
    let write = |key: u32| format!("0 :invoke :write [{key} 1]\n0 :ok :write [{key} 1]\n");
    let history = write(1) + &write(2).repeat(2_000);
    let (code, page, _) = synod(&["check", "--timeout", "0", "--html", "-"], &history);
    assert_eq!((code, page.contains("<h2>Key 2</h2>\n<p>The search reached a limit")), (3, true));
    let named = "process,op,key,result,call,return\nAda,read,x,1,0,1";
    assert!(synod(&["check", "--html", "-"], named).1.contains("<h2>x</h2>"));
    let failed = format!("{GOOD}0 :invoke :write 2\n0 :fail :write 2\n");
    let (_, page, _) = synod(&["check", "--html", "-"], &failed);
    assert!(page.contains("1 other operation on this key is not drawn"), "{page}");
    let long = "x".repeat(1_000);
    let (_, page, _) = synod(&["check", "--html", "-"], &format!("0 :invoke :write \"{long}\""));
    assert_eq!((page.matches(&long).count(), page.contains("x…</text>")), (1, true));
}

#[test]
fn a_scenario_is_run_and_held_against_what_it_expects() {
    let scenario = json!({ "protocol": "raft", "until_ms": 1500, "expect": { "violated": [] } });
    let (code, said, _) = synod(&["run", "-"], &scenario.to_string());
    assert_eq!((code, said.contains("nothing is violated")), (0, true), "{said}");
    let unmet = json!({ "protocol": "raft", "until_ms": 1500, "expect": { "violated": ["x"] } });
    let (code, _, said) = synod(&["run", "-"], &unmet.to_string());
    assert_eq!((code, said.contains("not as expected")), (1, true), "{said}");
    let (code, _, said) = synod(&["run", "-"], "{\"protocol\": \"draft\"}");
    assert_eq!((code, said.contains("protocol")), (2, true), "{said}");
    let (_, trace, _) = synod(&["run", "-", "--trace", "-"], &scenario.to_string());
    let lines: Vec<Value> =
        trace.lines().map(|it| serde_json::from_str(it).expect("JSON")).collect();
    assert_eq!(lines[0]["events"], json!(lines.len() - 1));
    let (_, log, _) = synod(&["run", "-", "--trace", "-", "--shiviz"], &scenario.to_string());
    assert!(log.starts_with("(?<event>") && log.contains("\nnode0 {\"node0\":1}\n"), "{log:.300}");
}

#[test]
#[ignore = "slow"]
fn a_hunt_is_shared_and_its_finds_are_merged() {
    let folder = folder("hunt");
    let out = |name: &str| folder.join(name).to_str().expect("a plain path").to_owned();
    let hunt = |shard: &str, to: &str| {
        let args = [
            "hunt",
            "raft",
            "--mutant",
            "no_log_check",
            "--seeds",
            "2",
            "--shard",
            shard,
            "--out",
            to,
        ];
        synod(&args, "")
    };
    let finds = [out("1.json"), out("2.json")];
    for (shard, find) in ["1/2", "2/2"].into_iter().zip(&finds) {
        let (code, said, wrong) = hunt(shard, find);
        assert_eq!(code, 1, "{said}{wrong}");
    }
    let smallest = out("smallest.json");
    let (code, said, _) = synod(&["merge", &finds[0], &finds[1], "--out", &smallest], "");
    assert_eq!(code, 1, "{said}");
    let (code, said, _) = synod(&["run", &smallest], "");
    assert_eq!(code, 1, "the run shows it: {said}");
    assert_eq!(synod(&["hunt", "raft", "--shard", "3/2"], "").0, 2);
}

#[test]
fn a_page_replaces_no_history() {
    let folder = folder("replaced");
    let file = |name: &str, text: &str| write(&folder, name, text);
    let history = file("history.txt", GOOD);
    let notes = file("notes.txt", "mine");
    let page = file("page.html", "<!DOCTYPE html>\n<p>old</p>");
    let empty = file("empty.html", "");
    for (to, expected) in [(&history, 2), (&notes, 2), (&page, 2), (&empty, 0)] {
        let before = std::fs::read_to_string(to).expect("it is there");
        let (code, _, wrong) = synod(&["check", "--html", to, &history], "");
        assert_eq!(code, expected, "{wrong}");
        let kept = std::fs::read_to_string(to).expect("it is there") == before;
        assert_eq!((kept, wrong.contains("not overwritten")), (expected == 2, expected == 2));
    }
    let scenario = file("scenario.json", r#"{ "protocol": "raft", "until_ms": 100 }"#);
    let (code, _, wrong) = synod(&["run", &scenario, "--trace", &scenario], "");
    assert_eq!((code, wrong.contains("not overwritten")), (2, true), "{wrong}");
}

#[test]
fn options_that_ask_for_nothing_are_refused() {
    for (args, said) in [
        (&["hunt", "raft", "--seeds", "0"][..], "from 1 on"),
        (&["hunt", "raft", "--events", "0"], "from 1 on"),
        (&["hunt", "raft", "--jobs", "0"], "from 1 on"),
        (&["hunt", "raft", "--seeds", "2", "--shard", "3/3"], "part 3 of 3 has nothing to do"),
        (&["run", "-", "--shiviz"], "--trace"),
    ] {
        let (code, _, wrong) = synod(args, "");
        assert_eq!((code, wrong.contains(said)), (2, true), "{args:?}: {wrong}");
    }
    let read = "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t-1\n";
    let (code, said, wrong) = synod(&["check", "--initial", "-1"], read);
    assert_eq!(code, 0, "{said}{wrong}");
}

#[test]
#[ignore = "slow"]
fn a_run_says_whether_it_is_as_expected() {
    let folder = folder("expected");
    let find = folder.join("find.json");
    let to = find.to_str().expect("a plain path");
    let hunt = ["hunt", "raft", "--mutant", "no_log_check", "--seeds", "1", "--out", to];
    assert_eq!(synod(&hunt, "").0, 1);
    let find = std::fs::read_to_string(&find).expect("it was written");
    let mut find: Value = serde_json::from_str(&find).expect("JSON");
    let (_, report, _) = synod(&["run", to, "--json"], "");
    let report: Value = serde_json::from_str(&report).expect("JSON");
    let violations = report["violations"].as_array().expect("a list").iter();
    let mut names: Vec<&str> = violations.filter_map(|it| it["invariant"].as_str()).collect();
    names.sort_unstable();
    names.dedup();
    find["expect"] = json!({ "violated": names });
    let (code, said, wrong) = synod(&["run", "-"], &find.to_string());
    assert_eq!(code, 0, "{said}{wrong}");
    assert!(said.contains("violated, as the scenario expects, in"), "{said}");
    let milestones = json!([{ "kind": "jump", "node": 1, "at_least": 2 }]);
    let expect = json!({ "linearizable": false, "milestones": milestones });
    let sound = json!({ "protocol": "raft", "until_ms": 1500, "expect": expect });
    let (code, _, wrong) = synod(&["run", "-"], &sound.to_string());
    assert_eq!(code, 1);
    assert!(wrong.contains("history is linearizable, and should not be."), "{wrong}");
    let said =
        "the milestone `jump` at node 1 occurred 0 times, and should occur at least 2 times.";
    assert!(wrong.contains(said), "{wrong}");
}

#[test]
fn parts_of_a_hunt_may_find_nothing() {
    let folder = folder("none");
    let pattern = folder.join("find-*.json");
    let pattern = pattern.to_str().expect("a plain path");
    let (code, _, wrong) = synod(&["merge", pattern], "");
    assert_eq!((code, wrong.contains("--none-is-fine")), (2, true), "{wrong}");
    let (code, said, wrong) = synod(&["merge", "--none-is-fine", pattern], "");
    assert_eq!((code, said.as_str()), (0, "No part of the hunt has found anything.\n"), "{wrong}");
}

#[test]
fn a_liveness_violation_can_be_replayed() {
    let stored = "www/content/counterexamples/raft/mutant-no-random-timeout.json";
    let out = folder("liveness").join("found.json").display().to_string();
    let (code, said, wrong) = synod(&["merge", stored, "--out", &out], "");
    assert_eq!((code, said.contains("synod run --liveness")), (1, true), "{said}{wrong}");
    let (code, _, wrong) = synod(&["run", "--liveness", &out], "");
    assert_eq!((code, wrong.contains("liveness: ")), (1, true), "{wrong}");
}

#[test]
fn liveness_is_undecided_without_a_last_request() {
    let code = |script: &str| {
        let scenario =
            format!(r#"{{ "protocol": "raft", "until_ms": 4000, "script": [{script}] }}"#);
        synod(&["run", "--liveness", "-"], &scenario).0
    };
    assert_eq!(code(""), 3);
    assert_eq!(code(r#"{ "at_ms": 1000, "do": "request", "op": { "get": "x" } }"#), 0);
}
