//! The history of a kafka test gets one verdict in each form, alone and in its folder.
#![cfg(not(target_arch = "wasm32"))]

use serde_json::json;
use synod_check::workloads::{Folder, judge_folder};
use synod_check::{Answer, CheckOptions, Judgement, judge_file};

/// A process, a type, an operation and a value.
type Event = (u32, &'static str, &'static str, String);

/// Two sends, a crash, and a final poll with this result.
fn events(polled: &str) -> Vec<Event> {
    let operations = [
        (0, "send", r#"[[:send "k" 1]]"#, "ok", r#"[[:send "k" [0 1]]]"#),
        (0, "send", r#"[[:send "k" 2]]"#, "ok", r#"[[:send "k" [1 2]]]"#),
        (0, "crash", "nil", "info", "nil"),
        (1, "assign", r#"["k"]"#, "ok", r#"["k"]"#),
        (1, "poll", "[[:poll]]", "ok", polled),
    ];
    let both = operations.map(|(process, name, call, stage, end)| {
        [(process, "invoke", name, call.to_owned()), (process, stage, name, end.to_owned())]
    });
    both.concat()
}

fn maps(events: &[Event]) -> String {
    let line =
        |(p, t, f, v): &Event| format!("{{:type :{t}, :process {p}, :f :{f}, :value {v}}}\n");
    events.iter().map(line).collect()
}

fn lines(prefix: &str, events: &[Event]) -> String {
    events.iter().map(|(p, t, f, v)| format!("{prefix}{p}\t:{t}\t:{f}\t{v}\n")).collect()
}

fn log(events: &[Event]) -> String {
    let lines = lines("INFO\t[jepsen worker 0] jepsen.util: ", events);
    format!("INFO jepsen.core: Running test:\n{lines}INFO jepsen.core: Run complete, writing\n")
}

fn forms(events: &[Event]) -> Vec<Vec<u8>> {
    let messages =
        log(events).lines().map(|it| format!("{}\n", json!({ "message": it }))).collect();
    let object = |(p, t, f, v): &Event| {
        let value =
            v.replace(":send", "\"send\"").replace(":poll", "\"poll\"").replace("nil", "null");
        let value = value.replace(r#"{"k" "#, r#"{"k":"#).replace(' ', ",");
        format!(r#"{{"process":{p},"type":"{t}","f":"{f}","value":{value}}}"#)
    };
    let texts = [
        maps(events),
        format!("[{}]", maps(events).replace("{:type", "#jepsen.history.Op{:type")),
        format!("[{}]", Vec::from_iter(events.iter().map(object)).join(",")),
        lines("", events),
        log(events),
        messages,
    ];
    let windows = |text: &String| {
        let text = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        text.encode_utf16().flat_map(u16::to_le_bytes).collect()
    };
    texts.iter().map(windows).chain(texts.iter().map(|it| it.as_bytes().to_vec())).collect()
}

fn in_folder(files: &[(&str, &str)]) -> Judgement {
    let mut folder = Folder::new("copy");
    files.iter().for_each(|(path, text)| folder.insert(path, text.as_bytes()));
    judge_folder(folder, &CheckOptions::default()).expect("a history")
}

const VALID: &str = r#"[[:poll {"k" [[0 1] [1 2]]}]]"#;
const RESULTS: [(&str, Answer); 4] = [
    (VALID, Answer::Yes),
    (r#"[[:poll {"k" [[1 2]]}]]"#, Answer::No),
    (r#"[[:poll {"k" [[0 1] [1 2] [2 1]]}]]"#, Answer::No),
    ("[[:poll]]", Answer::Unknown),
];

#[test]
fn each_form_has_the_same_verdict() {
    for (polled, verdict) in RESULTS {
        for (number, bytes) in forms(&events(polled)).iter().enumerate() {
            let judged = judge_file(bytes, &CheckOptions::default()).expect(polled);
            assert_eq!(
                (judged.verdict, judged.operations.len()),
                (verdict, 5),
                "{polled} {number}"
            );
        }
    }
}

#[test]
fn the_other_files_give_the_result_of_a_final_poll() {
    let edn = maps(&events("[[:poll]]"));
    for (polled, verdict) in RESULTS {
        let events = events(polled);
        let long = "INFO a line of a long log\n".repeat(50_000) + &log(&events);
        for other in [("history.txt", &*lines("", &events)), ("jepsen.log", &long)] {
            assert!(Folder::bytes_needed(edn.as_bytes()) > other.1.len());
            assert_eq!(in_folder(&[("history.edn", &edn), other]).verdict, verdict, "{polled}");
        }
    }
}

#[test]
fn a_file_that_is_cut_off_or_of_another_run_gives_no_result() {
    let (edn, text) = (maps(&events("[[:poll]]")), lines("", &events(VALID)));
    let cuts = (0..text.len() - 1).map(|end| text[..end].to_owned());
    for other in cuts.chain([text.replace("1\t:ok\t:assign", "1\t:fail\t:assign")]) {
        let judged = in_folder(&[("history.edn", &edn), ("history.txt", &other)]);
        assert_eq!(judged.verdict, Answer::Unknown, "{other}");
        assert!(judged.notes[0].text.contains("unknown which messages the poll"), "{other}");
    }
}

#[test]
fn an_unknown_poll_hides_no_other_violation() {
    let edn = maps(&events("[[:poll]]")).replace("[1 2]", "[0 2]");
    assert_eq!(in_folder(&[("history.edn", &edn)]).verdict, Answer::No);
}

#[test]
fn a_test_that_was_ended_early_has_lost_no_message() {
    let whole = log(&events(VALID)[..4]);
    let early = whole.split("INFO jepsen.core: Run complete").next().expect("a start");
    let verdicts = [&*whole, early].map(|log| in_folder(&[("jepsen.log", log)]).verdict);
    assert_eq!(verdicts, [Answer::No, Answer::Unknown]);
}
