//! `synod check` on the folders of tests, and what it writes about them.

use super::{PROGRAM, command};
use serde_json::{Value, json};
use std::path::PathBuf;

/// Writes files into a folder, and checks `path` in it. Returns the exit code and both outputs.
fn check(files: &[(&str, &str)], path: &str, args: &[&str]) -> (i32, String) {
    let test = std::thread::current().name().unwrap_or("check").to_owned();
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(test);
    std::fs::remove_dir_all(&folder).ok();
    for (name, text) in files {
        let file = folder.join(name);
        std::fs::create_dir_all(file.parent().expect("a folder")).expect("it can be made");
        std::fs::write(file, text).expect("it can be written");
    }
    let mut program = command(PROGRAM);
    let ended =
        program.current_dir(folder).args(["check", path]).args(args).output().expect("it runs");
    let text = String::from_utf8([ended.stdout, ended.stderr].concat()).expect("it writes text");
    (ended.status.code().expect("it ends by itself"), text)
}

const LAGGING: &str = "0 :invoke :add 1\n0 :ok :add 1\n1 :invoke :read nil\n1 :ok :read []\n1 :invoke :read nil\n1 :ok :read [1]\n";

#[test]
fn a_folder_is_judged_as_its_workload() {
    let log = "INFO jepsen.core: Command line:\nlein run test -w g-set --bin a.rb\n";
    let results = "{:net {:all {:msg-count 4}}, :workload {:stable-count 1}}";
    let copied = ("copy/history.txt", LAGGING);
    for (files, path, code, words) in [
        (&[("g-set/1/history.txt", LAGGING)][..], "g-set/1", 0, ": eventually consistent"),
        (&[("g-set/1/history.txt", LAGGING)], "g-set/1/history.txt", 0, ": eventually consistent"),
        (&[("g-set/latest/history.txt", LAGGING)], "g-set", 0, ": eventually consistent"),
        (&[copied, ("copy/jepsen.log", log)], "copy", 0, ": eventually consistent"),
        (&[copied, ("copy/results.edn", results)], "copy", 0, ": eventually consistent"),
        (&[copied], "copy", 1, "choose the model `eventual_set`"),
        (&[("g-counter/1/history.txt", LAGGING)], "g-counter/1", 1, "not linearizable (set"),
        (&[("t/history.edn", ""), ("t/jepsen.log", LAGGING)], "t", 1, "not linearizable"),
        (&[("t/history.edn", "")], "t", 3, "no operations"),
        (&[("out.log", "\n")], "out.log", 3, "out.log: the file is empty"),
        (&[("t/jepsen.log", log)], "t", 3, "no operations"),
    ] {
        let (ended, text) = check(files, path, &[]);
        assert_eq!((ended, text.contains(words)), (code, true), "{files:?}: {text}");
    }
    assert_eq!(check(&[("g-set/1/history.txt", LAGGING)], "g-set/1", &["--model", "set"]).0, 1);
}

#[test]
fn a_packed_history_is_read_alone_and_in_its_folder() {
    for path in ["tests/data/packed-test", "tests/data/packed-test/history.edn.gz"] {
        let (code, said, _) = super::synod(&["check", path], "");
        assert_eq!((code, said.contains("It replaced the value")), (1, true), "{said}");
    }
}

#[test]
fn real_files_are_read_or_refused_with_advice() {
    let swap = |value| format!("0 :invoke :cas {value}\n0 :ok :cas {value}\n");
    let written = "0 :invoke :write [:a 1]\n0 :ok :write [:a 1]\n".to_owned();
    for (text, code, words) in [
        (written.clone() + &swap("[:a 1 2]"), 0, ": linearizable"),
        (written + &swap("[:a 2 1]"), 1, "Nobody ever wrote 2"),
        (swap("7"), 2, "found a cas of 7, expected [from to]"),
        ("0 :invoke :debit 5".to_owned(), 2, "write your own model"),
        ("Command line:\nsynod test --workload echo --bin a.py".to_owned(), 3, "no operations"),
    ] {
        let (ended, said) = check(&[("t/jepsen.log", &text)], "t", &[]);
        assert_eq!((ended, said.contains(words)), (code, true), "{said}");
    }
}

#[test]
fn the_evidence_is_in_the_text_the_page_and_the_excerpt() {
    let history = "0 :invoke :write 1\n0 :ok :write 1\n:nemesis :info :kill \"<n4>\"\nother output\n\
        2 :invoke :read nil\n2 :ok :read 1\n0 :invoke :write 2\n0 :ok :write 2\n1 :invoke :read nil\n1 :ok :read 1";
    let output = |args| check(&[("h", history)], "h", args).1;
    let text = output(&[]);
    assert!(
        text.contains("lines 7 and 8: process 0’s write 2 returned ok, during kill."),
        "{text}"
    );
    let page = output(&["--html", "-"]);
    let parts = ["These 3", "class=\"fault\"", ">replaced the value<", "<h2>Notes"];
    let places = parts.map(|part| page.find(part).expect(part));
    assert!(page.contains("<code>kill"), "{page}");
    assert!(places.is_sorted() && !page.contains('`') && !page.contains("<n4>"), "{page}");
    let excerpt = output(&["--explain", "-"]);
    let (code, again) = check(&[("h", history), ("small", &excerpt)], "h", &["--explain", "small"]);
    assert_eq!(code, 1, "it overwrites its own file: {again}");
    let (code, alone) = check(&[("small", &excerpt)], "small", &[]);
    assert_eq!((code, alone.contains("3 operations, 1 key")), (1, true), "{alone}");
}

#[test]
fn a_folder_is_judged_with_the_settings_of_its_test() {
    let event = |kind, function, value| {
        format!("{{:process 0, :type :{kind}, :f :{function}, :value [{value}]}}\n")
    };
    let ok = |function, request, reply| {
        event("invoke", function, request) + &event("ok", function, reply)
    };
    let sent = ok("send", r#"[:send "k" 7]"#, r#"[:send "k" [0 7]]"#);
    let polled = sent.clone() + &ok("poll", "[:poll]", r#"[:poll {"k" [[0 7]]}]"#);
    let stale = ok("txn", "[:w 1 2]", "[:w 1 2]") + &ok("txn", "[:r 1 nil]", "[:r 1 nil]");
    for (history, flags, code, words) in [
        (&sent, "-w kafka", 1, "No poll returned it"),
        (&polled, "-w kafka", 0, ": valid (kafka, 2 operations)"),
        (&stale, "-w txn-rw-register", 1, "not strict-serializable"),
        (&stale, "-w txn-rw-register --consistency-models read-committed", 0, "read-committed"),
    ] {
        let log = format!("Command line:\nlein run test --bin a.rb {flags}\n");
        let (ended, text) = check(&[("t/history.edn", history), ("t/jepsen.log", &log)], "t", &[]);
        assert_eq!((ended, text.contains(words)), (code, true), "{flags}: {text}");
    }
}

#[test]
fn a_final_poll_is_found_at_the_end_of_a_long_log() {
    let edn = "{:process 0, :type :invoke, :f :poll, :value [[:poll]]}\n";
    let sent = "{:process 0, :type :invoke, :f :send, :value [[:send \"k\" 7]]}\n\
        {:process 0, :type :ok, :f :send, :value [[:send \"k\" [0 7]]]}\n";
    let edn = sent.to_owned() + edn + &edn.replace(":invoke", ":ok");
    let log = "a line of a long log\n".repeat(60_000)
        + "0 :invoke :send [[:send \"k\" 7]]\n0 :ok :send [[:send \"k\" [0 7]]]\n"
        + "0 :invoke :poll [[:poll]]\n0 :ok :poll [[:poll {\"k\" [[0 7]]}]]\n";
    assert_eq!(check(&[("t/history.edn", &edn), ("t/jepsen.log", &log)], "t", &[]).0, 0);
    assert_eq!(check(&[("t/history.edn", &edn)], "t", &[]).0, 3);
}

#[test]
fn only_a_jepsen_test_may_have_an_initial_value() {
    let code = |folder: &str, args: &[&str]| {
        let [history, results] =
            ["history.txt", "results.edn"].map(|name| format!("{folder}/{name}"));
        check(&[(&history, "0 :invoke :read nil\n0 :ok :read 0"), (&results, "{}")], folder, args).0
    };
    assert_eq!([code("zk/1", &[]), code("lin-kv/1", &[])], [3, 1]);
    assert_eq!(["0", "null"].map(|value| code("zk/1", &["--initial", value])), [0, 1]);
}

#[test]
fn every_output_has_the_notes() {
    let bank = [("bank", "0 :invoke :read nil\n0 :ok :read {0 60, 1 30}")];
    for args in [&[][..], &["--json"], &["--html", "-"]] {
        let (code, text) = check(&bank, "bank", args);
        assert_eq!((code, text.contains("The total is taken to be 90")), (0, true), "{text}");
    }
    let (code, text) = check(&[("open", "0 :invoke :read nil")], "open", &["--json"]);
    let line: Value = serde_json::from_str(&text).expect("JSON");
    let judgement = &line["judgement"];
    assert_eq!(
        (code, &judgement["verdict"], &judgement["notes"][0]["kind"]),
        (3, &json!("unknown"), &json!("not_judged"))
    );
}

#[test]
fn text_from_a_file_stays_text() {
    let text = "<b>\"\u{1b}]0;\u{9b}\u{202e}\nforged";
    let head = json!({ "model": "register", "unit": text, "title": text });
    let read = json!({ "process": text, "op": "read", "key": text, "call": 1, "return": 2, "result": text, text: 1 });
    let unknown = json!({ "process": 0, "op": text, "call": 1 });
    for (history, code) in [(format!("{head}\n{read}"), 1), (unknown.to_string(), 2)] {
        for args in [&[][..], &["--html", "-"]] {
            let (ended, output) = check(&[("h", &history)], "h", args);
            assert_eq!(ended, code, "{output}");
            assert!(
                !output.contains(['\u{1b}', '\u{9b}', '\u{202e}']) && !output.contains("\nforged"),
                "{output:?}"
            );
            assert!(!output.starts_with("<!doctype") || !output.contains("<b>"), "{output}");
        }
    }
}
