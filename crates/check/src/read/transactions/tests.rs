use super::*;
use crate::read::edn::Reader;
use crate::read::formats::{Parsed, read_any};
use crate::read::overrides::Overrides;
use crate::read::record::Status;
use serde_json::json;

fn read(text: impl AsRef<[u8]>) -> Transactions {
    match read_any(text.as_ref().to_vec().into(), Overrides::default()) {
        Ok(Parsed::Transactions(history)) => history,
        other => panic!("{other:?}\n{}", String::from_utf8_lossy(text.as_ref())),
    }
}

#[track_caller]
fn assert_refused(text: impl AsRef<[u8]>, overrides: Overrides<'_>, cause: &str) {
    let error = read_any(text.as_ref().into(), overrides).expect_err(cause).to_string();
    assert!(error.contains(cause), "{error}");
}

/// A log of one client. `|` separates its events, which are written as `ok [:r 1 2]`.
fn log(events: &str) -> String {
    let line = |(stage, steps)| format!("{{:process 0, :type :{stage}, :value [{steps}]}}\n");
    events.split('|').filter_map(|event| event.split_once(' ')).map(line).collect()
}

/// Each transaction with its process, its times, its status and its steps.
fn summary(history: &Transactions) -> Vec<String> {
    let text = |value: &ValueId| history.value_text(*value);
    let step = |step: &Step| {
        let action = match step.action {
            Action::Write(value) => format!("<{}", text(&value)),
            Action::Read(value) => format!("={}", value.as_ref().map_or("nil".into(), text)),
            Action::ReadList(read) => {
                format!(
                    "=[{}]",
                    history.elements(read).iter().map(text).collect::<Vec<_>>().join(" ")
                )
            }
            Action::Unanswered => "?".to_owned(),
        };
        format!(" {}{action}", history.key_text(step.key))
    };
    let line = |(id, it): (TxnId, &Transaction)| {
        let steps: String = history.steps(id).iter().map(step).collect();
        let end = it.end.map(|end| end.order.to_string()).unwrap_or_default();
        format!(
            "{} {}-{end} {:?}{steps}",
            history.processes[it.process as usize], it.call.order, it.status
        )
    };
    (0..).zip(&history.all).map(line).collect()
}

/// One history in each form, with the line of its second call.
fn forms() -> Vec<(String, u32)> {
    let (append, ask, answer) =
        (json!([["append", 5, 0]]), json!([["r", 5]]), json!([["r", 5, [0]]]));
    let edn = |steps| edn_text(steps).replace("[\"", "[:").replace('"', "");
    let events = [(3, "invoke", &append), (4, "invoke", &ask), (4, "ok", &answer)];
    let maps = events.map(|(p, t, v)| format!("{{:process {p}, :type :{t}, :value {}}}", edn(v)));
    let lines = events.map(|(p, t, v)| format!("{p}\t:{t}\t:txn\t{}", edn(v)));
    let objects =
        events.map(|(p, t, v)| json!({ "process": p, "type": t, "value": v }).to_string());
    let rows = [
        json!({ "process": 4, "op": "txn", "value": ask, "result": answer, "call": 9, "return": 9 }),
        json!({ "process": 3, "op": "txn", "value": append, "call": 1 }),
    ]
    .map(|row| row.to_string());
    let head = r#"{"version": 1, "model": "list_append""#;
    let table = "process;op;value;result;call;return";
    vec![
        (maps.join("\n"), 2),
        (maps.join("\n").to_uppercase(), 2),
        (format!("[{}]", maps.join(" ").replace('{', "#jepsen.history.Op{")), 1),
        (format!(":nemesis :info :start nil\n{}", lines.join("\n")), 3),
        (lines.join("\n").replace(":txn", "nil"), 2),
        (lines.clone().map(|line| format!("INFO [worker 1] jepsen.util: {line}\n")).concat(), 2),
        (lines.map(|line| format!("{}\n", json!({ "message": line }))).concat(), 2),
        (objects.join("\n"), 2),
        (format!("[{}]", objects.join(",\n")), 2),
        (format!("{head}}}\n{}", rows.join("\n")), 2),
        (format!("[\n{}]", rows.join(",\n")), 2),
        (format!("{head},\n\"operations\": [\n{}]}}", rows.join(",\n")), 3),
        (format!("{table}\n3;TXN;{append};NULL;1;\n4;txn;{};{};2;3", edn(&ask), edn(&answer)), 3),
    ]
}

#[test]
fn each_form_gives_the_same_history_however_it_was_saved() {
    for (text, line) in forms() {
        let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        let utf16: Vec<u8> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for history in [read(&text), read(windows), read(utf16), read(text.replace('\n', "\r"))] {
            assert_eq!(summary(&history), ["3 0- Unknown 5<0", "4 1-2 Ok 5=[0]"], "{text}");
            assert_eq!(
                (history.workload, history.all[1].call.line),
                (Workload::ListAppend, line),
                "{text}"
            );
        }
    }
}

#[test]
fn only_the_reads_of_an_ok_count() {
    let text = log(
        "invoke |ok |invoke [:r 1 7]|ok [:r 1 nil]|invoke [:r 1]|fail [:r 1 8]|invoke [:w 1 2]|info ",
    );
    let expected = ["0 0-1 Ok", "0 2-3 Ok 1=nil", "0 4-5 Fail 1?", "0 6-7 Unknown 1<2"];
    assert_eq!(summary(&read(&text)), expected);
    assert_eq!(summary(&read(text.replace(":w", ":append")))[1], "0 2-3 Ok 1=[]");
    let timed_out = read(text.replace(":fail", ":fail :error :timeout"));
    assert_eq!(timed_out.all[2].status, Status::Unknown);
    assert!(timed_out.notes[0].text.contains("(line 6) failed with a timeout"));
}

#[test]
fn keys_and_values_may_have_any_type() {
    let all = [":x", "\"x\"", "1", "\"1\"", "-1", "0.5", "true", "[1 :a]", "{:a 1}"];
    for key in all {
        let steps = all.map(|value| format!("[:w {key} {value}] [:r {key} {value}]")).concat();
        let history = read(log(&format!("invoke {steps}|ok {steps}")));
        let expected = all.map(|value| format!(" {key}<{value} {key}={value}")).concat();
        assert_eq!(summary(&history), [format!("0 0-1 Ok{expected}")]);
        assert_eq!((history.keys.len(), history.values.len()), (1, all.len()));
    }
}

#[test]
fn text_stays_text_in_edn() {
    let value = json!([0, "a\"]} \\\n\u{1b}[31m\u{9b}", ":a b", ":", "nil", { "k]": ":v" }]);
    let text = edn_text(&value);
    assert!(!text.contains(char::is_control), "{text}");
    assert_eq!(Reader::new(&text, 1).value(0), Ok(value));
}

#[test]
fn each_read_of_a_list_keeps_its_elements_and_knows_whether_it_is_a_prefix() {
    let mut random = fastrand::Rng::with_seed(24);
    for _ in 0..2_000 {
        let lists =
            [(); 6].map(|()| (0..random.usize(..5)).map(|_| random.u8(..2)).collect::<Vec<_>>());
        let events = lists.iter().map(|list| format!("invoke [:r 1]|ok [:r 1 {list:?}]|"));
        let history = read(log(&events.collect::<String>()));
        let values =
            |ids: &[ValueId]| json!(ids.iter().map(|id| history.value(*id)).collect::<Vec<_>>());
        let longest = lists.iter().rev().max_by_key(|list| list.len()).expect("six lists");
        assert_eq!(values(history.longest(0)), json!(longest));
        for (list, step) in lists.iter().zip(&history.steps) {
            let Action::ReadList(read) = step.action else { panic!("{step:?}") };
            assert_eq!(values(history.elements(read)), json!(list));
            assert_eq!(history.is_prefix(0, read), longest.starts_with(list), "{lists:?}");
        }
    }
}

#[test]
fn reads_that_agree_are_stored_once() {
    let event = |length| format!("invoke [:r 1]|ok [:r 1 {:?}]|", Vec::from_iter(0..length));
    let history = read(log(&(0..=50).chain(0..50).map(event).collect::<String>()));
    assert_eq!(history.lists.concat().len(), 50);
}

#[test]
fn bad_input_is_refused_with_its_line_and_cause() {
    for (events, cause) in [
        (
            "invoke [:w 1 2]|fail |invoke [:w 1 2.0]",
            "line 3: found `[:w 1 2.0]`, which repeats a write in line 1",
        ),
        ("invoke [:append 1 2] [:append 1 2]", "repeats a write in the same transaction"),
        (
            "invoke [:w 1 2]|info |invoke [:append 2 2]",
            "line 3: found `[:append 2 2]` after a step of rw-register in line 1",
        ),
        ("invoke [:w 1 2] [:r 2]|ok [:w 1 2] [:r 2 [2]]", "no mixed workloads"),
        ("invoke [:r 1]|ok [:r 1 5]|invoke [:append 1 5]", "rw-register in line 2"),
        (
            "invoke [:r 1]|ok [:append 1 2]",
            "line 2: found `[:append 1 2]` where the call in line 1 has `[:r 1 nil]`",
        ),
        ("invoke [:r 1]|ok [:r 2 nil]", "has `[:r 1 nil]`"),
        ("invoke [:w 1 2]|ok [:r 1 2]", "has `[:w 1 2]`"),
        ("invoke [:w 1 2]|ok [:w 1 3]", "has `[:w 1 2]`"),
        ("invoke [:append 1 2]|ok [:w 1 2]", "has `[:append 1 2]`"),
        ("invoke [:r 1] [:r 2]|ok [:r 1 nil]", "found 1 step where the call in line 1 has 2"),
        ("invoke [:r 1]|ok [:r 1]", "line 2: found `[:r 1]`, expected a result"),
        ("invoke [:w 1 nil]", "other than nil"),
        ("invoke [:w 1]", "expected a step"),
        ("invoke [:w 1 2 3]", "expected a step"),
        ("invoke [:cas 1 2]", "expected a step"),
        ("invoke [:read :x nil]", "multi-register"),
        (
            "invoke 7 [[:w 1 2]]|fail |invoke [:w 1 3]",
            "line 3: found `[[:w 1 3]]`, expected an independent",
        ),
        ("invoke 7 [[:w 1 2]]|ok 8 [[:w 1 2]]", "has `[:w [7 1] 2]`"),
        ("ok [:w 1 2]|invoke [:w 1 3]", "line 1: found `:ok`, expected an :invoke"),
        ("invoke [:w 1 2]|fail |ok [:w 1 3]", "line 3: found `:ok`, expected an :invoke"),
    ] {
        assert_refused(log(events), Overrides::default(), cause);
    }
    let table = "process,op,value,result,call,return\n0,txn,[[:w 1 2]],[[:w 1 2]],1,5\n0,";
    for (row, cause) in [
        ("txn,[[:w 1 2]],,6,", "line 3: found `[:w 1 2]`, which repeats a write in line 2"),
        ("txn,[[:r 1]],,6,7", "line 3: found nothing in `result`"),
        ("txn,[[:r 1]] x,,6,", "line 3: found `[[:r 1]] x` in `value`"),
        ("txn,[],[],7,6", "before its call"),
        ("txn,[],[],4,6", "one thing at a time"),
        ("read,,2,6,7", "line 3: found `read` in `op`, expected a transaction"),
    ] {
        assert_refused(format!("{table}{row}"), Overrides::default(), cause);
    }
}

#[test]
fn transactions_do_not_mix_with_other_operations_or_their_options() {
    let (txn, write, none) =
        ("0 :invoke :txn [[:w 1 2]]\n", "1 :invoke :write 1\n", Overrides::default());
    assert_refused([txn, write].concat(), none, "line 2: found `:invoke :write`, expected a trans");
    let both_lines = "line 2: found a transaction after another kind of operation in line 1";
    assert_refused([write, txn].concat(), none, both_lines);
    let from_two = Overrides { initial: &json!(2), ..none };
    assert_refused(txn, from_two, "other than the initial one");
    assert_refused(txn.replace(":w", ":append"), from_two, "each list starts empty");
    let lists = Overrides { transactions: Some(Workload::ListAppend), ..none };
    assert_refused(txn, lists, "although the workload is list-append");
    assert_refused(write, lists, "expected a transaction");
    assert_refused(r#"{"history": {"operations": []}}"#, lists, "expected a transaction");
}

#[test]
fn a_byte_that_is_not_utf8_is_refused_only_where_it_counts() {
    assert_eq!(read(b"caf\xe9\n0 :invoke :txn [[:w 1 2]]").all.len(), 1);
    let in_value = b"\n0 :invoke :txn [[:w 1 \"\xe9\"]]";
    assert_refused(in_value, Overrides::default(), "line 2: found a byte of");
}

#[test]
fn the_lines_decide_and_a_note_warns_of_joined_logs() {
    let events = [(0, "invoke", 80), (0, "ok", 90), (1, "invoke", 10), (1, "ok", 20)];
    let map = |(p, t, time)| format!("{{:process {p}, :type :{t}, :f :txn, :time {time}}}\n");
    let history = read(events.map(map).concat());
    assert_eq!(summary(&history), ["0 0-1 Ok", "1 2-3 Ok"]);
    assert!(history.notes[0].text.contains("sort the lines by time"));
}

#[test]
fn a_row_can_fail_without_a_time() {
    let history = read("process,op,value,call,status\n0,txn,[[:w 1 2]],1,fail");
    assert_eq!(summary(&history), ["0 0-1 Fail 1<2"]);
}

#[test]
fn transactions_without_any_process_are_those_of_one_client() {
    let named = log("invoke [:r 1]|fail ");
    let (unnamed, none) = (named.replace(":process 0", ""), Overrides::default());
    let history = read(&unnamed);
    assert_eq!(summary(&history), ["unnamed 0-1 Fail 1?"]);
    assert!(history.notes[0].text.contains("one client"));
    assert_refused(format!("{named}{unnamed}"), none, "line 3: found an operation without its");
    assert_refused(format!("{unnamed}{named}"), none, "in every event, or in none");
    assert_refused(unnamed.replace("fail", "invoke"), none, "the calls overlap");
}
