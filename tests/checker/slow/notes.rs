//! Whatever the checker skips, assumes or cannot check, it says.

use super::files::{done, edn, judged, refused, says, txt};
use serde_json::{Value, json};
use synod::check::Answer::{No, Unknown, Yes};
use synod::check::{CheckOptions, judge_file};

const FORMS: [fn(&str) -> String; 2] = [edn, txt];

#[test]
fn a_clean_history_has_no_notes() {
    for form in FORMS {
        let judged = judged(&form(&done("0 write 1 1 | 1 read nil 1")));
        assert_eq!((judged.verdict, judged.notes), (Yes, Vec::new()));
    }
}

#[test]
fn a_history_that_shows_nothing_is_no_pass() {
    for (events, words) in [
        (
            "0 invoke write 1 | 0 fail write 1 | 1 invoke read nil",
            "1 failed, and 1 got no response",
        ),
        ("0 invoke acquire nil | 0 fail acquire nil", "No operation succeeded"),
        ("0 invoke generate nil | 0 info generate nil", "No operation succeeded"),
        (
            "0 invoke write 1 | 0 ok write 1 | 1 invoke read nil | 1 fail read nil",
            "No read succeeded (0 of 1)",
        ),
        ("0 invoke add 1 | 0 ok add 1 | 1 invoke read nil | 1 info read nil", "No read succeeded"),
        ("0 invoke enqueue 1 | 0 ok enqueue 1 | 1 invoke dequeue nil", "No dequeue succeeded"),
        ("0 invoke transfer {} | 0 ok transfer {} | 1 invoke read nil", "No read succeeded"),
        (":nemesis info start nil", "no operations"),
    ] {
        for form in FORMS {
            let judged = judged(&form(events));
            says(&judged, Unknown, words);
            assert_eq!(judged.linearizable, Some(Unknown), "{events}");
            assert!(!json!(judged).to_string().contains("\"yes\""), "{events}");
        }
    }
    let crashed =
        "2026-03-01 09:00:00,000{GMT}\tWARN\t[main] jepsen.core: Test crashed!\njava.lang.Error\n";
    let in_json = r#"{"logger":"jepsen.core","message":"Test crashed!"}"#;
    for text in ["", " \n", "\u{feff}", "[]", "process,op,call\n", crashed, in_json] {
        says(&judged(text), Unknown, "no operations");
    }
}

#[test]
fn a_pass_names_what_never_succeeded() {
    let swapped =
        done("0 write 1 1 | 0 cas [1,2] [1,2]") + " | 1 invoke read nil | 1 fail read nil";
    says(&judged(&edn(&swapped)), Yes, "No read succeeded (0 of 1).");
    says(&judged(&edn(&done("0 write 1 1"))), Yes, "No read succeeded");
    let keyed = done("0 write [1,1] [1,1] | 0 read [2,nil] [2,nil]");
    says(&judged(&edn(&keyed)), Yes, "On 1 of 2 keys no read succeeded");
}

#[test]
fn a_client_may_be_named_by_a_keyword() {
    for form in FORMS {
        let stale = judged(&form(&done("0 write 1 1 | 0 write 2 2 | :reader read nil 1")));
        says(&stale, No, ":reader’s read returned 1");
        assert_eq!(judged(&form(&done(":loader write 7 7 | :c2 read nil 7"))).verdict, Yes);
        let open = format!(":w invoke write 7 | :w info write 7 | {}", done("1 read nil 7"));
        assert_eq!(judged(&form(&open)).verdict, Yes);
        for (fault, words) in [
            (":nemesis info bitflip nil", "`:nemesis`"),
            (":chaos info write 5", "`:chaos`"),
            (":chaos invoke kill nil | :chaos ok kill nil", "`kill`"),
            (":admin invoke join :n3 | :admin ok join :n3", "`:admin`"),
        ] {
            let judged =
                judged(&form(&format!("{fault} | {}", done("0 write 1 1 | 1 read nil 1"))));
            says(&judged, Yes, words);
            assert_eq!(judged.operations.len(), 2, "{fault}");
        }
    }
}

#[test]
fn times_decide_where_logs_were_joined() {
    let timed = |operations: &str, times: [&str; 4], has_index: bool| {
        let events = done(operations);
        let events = events.split(" | ").zip(times).enumerate().map(|(n, (event, time))| {
            format!("{event} :time {time}")
                + &if has_index { format!(" :index {n}") } else { String::new() }
        });
        judged(&edn(&events.collect::<Vec<_>>().join(" | ")))
    };
    let (read_first, write_first) =
        ("1 read nil nil | 0 write 1 1", "0 write 1 1 | 1 read nil nil");
    let joined = ["5000", "6000", "1000", "2000"];
    says(&timed(read_first, joined, false), No, "so the times decide");
    says(&timed(write_first, joined, false), Yes, "so the times decide");
    says(&timed(read_first, ["0.5", "0.6", "0.1", "0.2"], false), No, "so the times decide");
    says(&timed(write_first, ["1000", "5000", "4000", "6000"], false), Yes, "so the times decide");
    let dates = ["05", "06", "01", "02"].map(|second| format!("\"2026-03-02T09:00:{second}Z\""));
    says(&timed(read_first, dates.each_ref().map(|it| &**it), false), No, "call at 4000");
    says(&timed(write_first, ["1000", "2000", "1990", "3000"], false), No, "differences are small");
    says(&timed(write_first, joined, true), No, "the index rises");
    says(&timed(write_first, ["5000", "6000", "nil", "2000"], false), No, "have no time");
    says(&timed(write_first, ["5000", "4000", "1000", "2000"], false), No, "within one process");
    assert_eq!(timed(read_first, ["1", "2", "2", "3"], false).notes, []);

    let lines = txt(&done(read_first));
    let lines = lines.lines().zip([5, 6, 1, 2]);
    let log = lines.map(|(line, second)| {
        format!("2026-03-02 09:00:0{second},100{{GMT}}\tINFO\tjepsen.util: {line}\n")
    });
    says(&judged(&log.collect::<String>()), No, "so the times decide");
}

#[test]
fn the_total_of_a_bank_is_given_or_named() {
    let history = edn(&done("0 read nil {0 50, 1 40} | 0 read nil {0 45, 1 45}"));
    let with = |initial: Value| {
        judge_file(
            history.as_bytes(),
            &CheckOptions { initial: &initial, ..CheckOptions::default() },
        )
    };
    says(&judged(&history), Yes, "taken to be 90");
    for given in
        [json!(100), json!("100"), json!([60, 40]), json!({ "0": 100 }), json!("{0 50, 1 50}")]
    {
        says(&with(given).expect("a total"), No, "100 in all");
    }
    let right = with(json!(90)).expect("a total");
    assert!(
        right.verdict == Yes && !right.notes.iter().any(|note| note.text.contains("taken to be"))
    );
    assert_eq!(with(json!("much")).expect_err("no total").path, "initial");
}

#[test]
fn the_value_of_the_call_counts_after_an_info() {
    for (call, placeholder, read, right, wrong) in [
        ("write 2", "write 0", "read nil", "2", "0"),
        ("write [7,2]", "write [0,0]", "read [7,nil]", "[7,2]", "[7,0]"),
        ("cas [nil,2]", "cas [0,0]", "read nil", "2", "0"),
        ("add 2", "add 0", "read nil", "[2]", "[0]"),
        ("add 2", "add -1", "read nil", "2", "-1"),
        ("append 2", "append 0", "read nil", "[2]", "[0]"),
        ("enqueue \"a\"", "enqueue \"\"", "dequeue nil", "\"a\"", "\"\""),
    ] {
        for (form, (result, verdict)) in
            FORMS.into_iter().flat_map(|form| [(form, (right, Yes)), (form, (wrong, No))])
        {
            let events = format!(
                "0 invoke {call} | 0 info {placeholder} | {}",
                done(&format!("1 {read} {result}"))
            );
            says(&judged(&form(&events)), verdict, "The value of the :invoke counts");
        }
    }
    let keys = "0 invoke put 2 :key 7 | 0 info put 0 :key 0 | 1 invoke get nil :key 7 | 1 ok get 2";
    assert_eq!(judged(&edn(keys)).verdict, Yes);
}

#[test]
fn a_stray_byte_matters_only_in_a_process_a_key_or_a_value() {
    let bytes = |text: &str| -> Vec<u8> {
        text.bytes().map(|it| if it == b'~' { 0xfc } else { it }).collect()
    };
    let good = done("0 write 1 1 | 1 read nil 1");
    for text in [
        format!("INFO jepsen.db: f~r\n{}", txt(&good)),
        txt(&good).replace("0\t", "[n~] 0\t"),
        txt(&format!(
            "{good} | 2 invoke write 3 | 2 fail write 3 \"f~r\" | :nemesis info start \"~\""
        )),
        edn(&format!("{good} :n~de \"~\"")),
        "process,op,call,return,result,note\n0,read,1,2,,f~r".to_owned(),
    ] {
        let judged = judge_file(&bytes(&text), &CheckOptions::default()).expect(&text);
        assert_eq!(judged.verdict, Yes, "{text}");
    }
    for (text, line) in [
        (txt(&done("0 write \"~\" \"~\"")), 1),
        (txt(&done("0 read nil [\"~\"]")), 2),
        (txt(&done("0 read [:~,nil] [:~,nil]")), 1),
        (txt(&done("1~ read nil nil")), 1),
        (edn(&done("0 read nil nil | \"~\" read nil nil")), 3),
        ("process,op,key,call\n0,read,~,1".to_owned(), 2),
    ] {
        let message = refused(bytes(&text));
        assert!(message.starts_with(&format!("line {line}: found a byte of")), "{message}");
    }
}

#[test]
fn other_skips_and_assumptions_are_named() {
    let read = done("1 read nil nil");
    for (text, words) in [
        (edn(&read).replace(":value", ":vaule"), "`vaule`"),
        (edn(&read).replace(":value nil", ""), "1 read (line 2) succeeded without a :value"),
        (txt(&read) + "a\n\nb", "Skipped 2 lines (the first in line 3)"),
        (
            txt(&format!("0 invoke write 1 | 0 fail write 1 :timeout | {read}")),
            "failed with a timeout",
        ),
        (txt(&done("0 dequeue nil nil")), "taken to be unordered"),
        (
            "process,op,value,call,return,result,status\n0,write,1,1,2,false,ok".to_owned(),
            "the result `false`",
        ),
    ] {
        says(&judged(&text), Yes, words);
    }
    let reported = |id: u32, op: Value| json!({ "client": 0, "id": id, "op": op, "call_ms": id, "return_ms": id });
    let report =
        json!([reported(1, json!({ "get": "x" })), reported(2, json!({ "put": ["x", "text"] }))])
            .to_string();
    says(&judged(&report), Unknown, "Not all operations on `x` were checked");
    let report =
        json!([reported(1, json!({ "get": "x" })), reported(2, json!({ "add": 3 }))]).to_string();
    says(&judged(&report), Yes, "does not cover 1 operation: `add`");
    let terms = CheckOptions { initial: &json!(1), ..CheckOptions::default() };
    says(&judge_file(report.as_bytes(), &terms).expect("a report"), Unknown, "The chosen model");
}

#[test]
fn a_test_may_have_set_an_initial_value() {
    let terms = CheckOptions { may_have_initial: true, ..CheckOptions::default() };
    let with =
        |operations: &str| judge_file(txt(&done(operations)).as_bytes(), &terms).expect("a log");
    says(&with("0 read nil 0 | 0 write 1 1"), Unknown, "linearizable if a register starts with 0");
    assert_eq!(with("0 read nil 0").linearizable, Some(Unknown));
    says(&with("0 cas [0,1] [0,1]"), Unknown, "starts with 0");
    says(&with("0 read nil 0 | 0 write 1 1 | 0 read nil 7"), No, "Nobody ever wrote 7");
    says(&with("0 write 1 1 | 0 read nil 0"), No, "Nobody ever wrote 0");
}

#[test]
#[ignore = "slow"]
fn the_search_after_a_violation_is_brief() {
    // Ten clients take turns on few values, and the last read is of an order that no search finds.
    let mut operations: Vec<String> =
        (0..400).map(|n| format!("{0} add {1} {1}", n % 10, 2 + 2 * (n % 7))).collect();
    operations.push("10 read nil 1".to_owned());
    let text = txt(&done(&operations.join(" | ")));
    let steps = |is_brief: bool| {
        let mut terms = CheckOptions { brief_sequential: is_brief, ..CheckOptions::default() };
        terms.budget.sequential.steps = 100_000;
        let judged = judge_file(text.as_bytes(), &terms).expect("a log");
        assert_eq!(judged.verdict, No);
        judged.sequential.expect("it was searched").work.steps
    };
    assert!(steps(true) < 30_000 && steps(false) >= 100_000, "{} {}", steps(true), steps(false));
}
