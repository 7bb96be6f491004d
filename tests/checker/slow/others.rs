//! Histories as others write them: every form, however it was saved, and what is said of those that cannot be read.

use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;
use synod::base::InvalidValue;
use synod::check::{Answer, CheckOptions, FORMS, Form, Judgement, Kind, judge_file};

fn judge(bytes: &[u8], terms: &CheckOptions<'_>) -> Result<Judgement, InvalidValue> {
    judge_file(bytes, terms)
}

fn judged(text: &str) -> Judgement {
    judge(text.as_bytes(), &CheckOptions::default())
        .unwrap_or_else(|invalid| panic!("{invalid}\n{text}"))
}

fn refused(text: &str) -> String {
    let judged = judge(text.as_bytes(), &CheckOptions::default());
    judged.expect_err(text).to_string()
}

/// The same history in each form: 1 is written, the nemesis does something, and 2 is read, which nobody wrote.
fn forms() -> Vec<(Form, String)> {
    let maps = "{:type :invoke, :f :write, :value 1, :process 0, :time 5, :index 0}\n\
        {:type :info, :f :start, :value \"cut\", :process :nemesis, :time 6, :index 1}\n\
        {:type :ok, :f :write, :value 1, :process 0, :time 7, :index 2}\n\
        {:type :invoke, :f :read, :value nil, :process 1, :time 8, :index 3}\n\
        {:type :ok, :f :read, :value 2, :process 1, :time 9, :index 4}\n";
    let lines = "0\t:invoke\t:write\t1\n:nemesis\t:info\t:start\t\"cut\"\n0\t:ok\t:write\t1\n\
        1\t:invoke\t:read\tnil\n1\t:ok\t:read\t2\n";
    let prefix = "2026-01-02 03:04:05,678{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ";
    let log: String = lines.lines().map(|line| format!("{prefix}{line}\n")).collect();
    let message = |line| format!("{}\n", json!({ "level": "INFO", "message": line }));
    let json_log: String = ["Running test"].into_iter().chain(lines.lines()).map(message).collect();
    let json = [
        json!({ "process": 0, "type": "invoke", "f": "write", "value": 1 }),
        json!({ "process": "nemesis", "type": "info", "f": "start", "value": null }),
        json!({ "process": 0, "type": "ok", "f": "write", "value": 1 }),
        json!({ "process": 1, "type": "invoke", "f": "read", "value": null }),
        json!({ "process": 1, "type": "ok", "f": "read", "value": 2 }),
    ];
    let json_lines: String = json.iter().map(|event| format!("{event}\n")).collect();
    let own = [
        json!({ "process": 0, "op": "write", "value": 1, "call": 0, "return": 2 }),
        json!({ "process": 1, "op": "read", "result": 2, "call": "3", "return": "4" }),
    ];
    let own_lines: String = own.iter().map(|entry| format!("{entry}\n")).collect();
    let document = json!({ "version": 1, "model": "cas_register", "operations": own });
    let table = "process;op;value;result;call;return\n0;write;1;;0;2\n1;read;;2;3;4\n";
    vec![
        (Form::Operations, maps.to_owned()),
        (Form::Operations, format!("; kept\n[{maps}]")),
        (Form::Operations, maps.replace("{:type", "#jepsen.history.Op{:type")),
        (Form::RegisterLog, lines.to_owned()),
        (Form::RegisterLog, format!("INFO jepsen.core - Running test\n{log}")),
        (Form::RegisterLog, json_log),
        (Form::Operations, Value::from(json.to_vec()).to_string()),
        (Form::Operations, json_lines),
        (Form::History, document.to_string()),
        (Form::History, own_lines.clone()),
        (Form::History, format!("{}\n{own_lines}", json!({ "version": 1, "model": "register" }))),
        (Form::History, table.to_owned()),
        (Form::History, table.replace(';', ",")),
        (Form::History, table.replace(';', "\t")),
    ]
}

/// A text as editors, shells and spreadsheets save it.
fn saved(text: &str) -> [(&'static str, Vec<u8>); 7] {
    let wide = |unit: fn(u16) -> [u8; 2]| -> Vec<u8> {
        let marked = "\u{feff}".encode_utf16().chain(text.encode_utf16());
        marked.flat_map(unit).collect()
    };
    let spaced = text.replace('\n', "  \n");
    [
        ("as it is", text.into()),
        ("with a mark", format!("\u{feff}{text}").into()),
        ("with CRLF", text.replace('\n', "\r\n").into()),
        ("with CR", text.replace('\n', "\r").into()),
        ("in UTF-16", wide(u16::to_le_bytes)),
        ("in UTF-16, the other way round", wide(u16::to_be_bytes)),
        ("with odd spacing", format!("\n  \n{spaced}\n\n").into()),
    ]
}

#[test]
fn every_form_is_read_however_it_was_saved() {
    for (form, text) in forms() {
        for (saved, bytes) in saved(&text) {
            let judged = judge(&bytes, &CheckOptions::default());
            let judged = judged.unwrap_or_else(|invalid| panic!("{saved}: {invalid}\n{text}"));
            assert_eq!(judged.form, form, "{saved}: {text}");
            assert_eq!(judged.operations.len(), 2, "{saved}: {text}");
            assert_eq!(judged.linearizable, Some(Answer::No), "{saved}: {text}");
            let blame = judged.keys[0].blame.as_ref().expect("2 is from nowhere");
            assert!(blame.text.starts_with("Nobody ever wrote 2"), "{}", blame.text);
        }
    }
}

#[test]
fn keys_stand_in_pairs_or_in_a_field() {
    let keyed = judged(
        "{:process 0, :type :invoke, :f :cas, :value [7 [1 2]]}\n{:process 0, :type :fail, :f :cas, :value [7 [1 2]]}\n\
         {:process 0, :type :invoke, :f :write, :value [8 3]}\n{:process 0, :type :ok, :f :write, :value [8 3]}\n\
         {:process 0, :type :invoke, :f :read, :value [7 nil]}\n{:process 0, :type :ok, :f :read, :value [7 nil]}\n",
    );
    let keys: Vec<&str> = keyed.keys.iter().map(|key| &*key.key).collect();
    assert_eq!((keys, keyed.linearizable), (vec!["7", "8"], Some(Answer::Yes)));
    // Pairs may be members of a set, which a read lists.
    let members = judged(
        "{:process 0, :type :invoke, :f :add, :value [0 1]}\n{:process 0, :type :ok, :f :add, :value [0 1]}\n\
         {:process 0, :type :invoke, :f :read, :value [0 nil]}\n{:process 0, :type :ok, :f :read, :value [[0 1]]}\n",
    );
    assert_eq!((&*members.model, members.linearizable), ("set", Some(Answer::Yes)));
    let swaps = judged(
        "{:process 0, :type :invoke, :f :cas, :value [1 2]}\n{:process 0, :type :fail, :f :cas, :value [1 2]}\n",
    );
    assert_eq!(swaps.operations[0].key, "the register");
    let field = "{:process 0, :type :invoke, :f :get, :key 7}\n{:process 0, :type :ok, :f :get, :key 7, :value nil}\n";
    assert_eq!(judged(field).keys[0].key, "7");
}

/// A log of operations such as `1 add 4 4`: process, verb, what it is given, and the answer, or `fail`.
fn log(operations: &str) -> String {
    let lines = operations.split(" | ").map(|operation| {
        let [process, verb, given, answer] = operation.splitn(4, ' ').collect::<Vec<_>>()[..]
        else {
            panic!("{operation}");
        };
        let end = match answer {
            "fail" => format!(":fail\t:{verb}\t{given}"),
            _ => format!(":ok\t:{verb}\t{answer}"),
        };
        format!("{process}\t:invoke\t:{verb}\t{given}\n{process}\t{end}\n")
    });
    lines.collect()
}

const MODELS: [(&str, Answer, &str); 19] = [
    ("mutex", Answer::Yes, "1 acquire nil nil | 2 acquire nil fail"),
    ("mutex", Answer::No, "1 acquire nil nil | 2 acquire nil nil"),
    ("set", Answer::Yes, "1 add 4 4 | 1 read nil #{4}"),
    ("set", Answer::No, "1 add 4 4 | 1 read nil []"),
    ("eventual_set", Answer::Yes, "1 broadcast 4 4 | 1 read nil [4]"),
    ("counter", Answer::Yes, "1 add 4 4 | 1 add -1 -1 | 1 read nil 3"),
    ("counter", Answer::No, "1 add 4 4 | 1 read nil 5"),
    ("counter", Answer::Yes, "1 read nil nil | 1 add 4 4 | 1 read nil 4"),
    ("counter", Answer::No, "1 add 4 4 | 1 read nil 4 | 1 read nil nil"),
    ("queue", Answer::Yes, "1 enqueue 4 4 | 1 enqueue 5 5 | 1 dequeue nil 5"),
    ("queue", Answer::No, "1 enqueue 4 4 | 1 drain nil [4 4]"),
    ("unique_ids", Answer::Yes, "1 generate nil 4 | 2 generate nil 5"),
    ("unique_ids", Answer::No, "1 generate nil 4 | 2 generate nil 4"),
    ("unique_ids", Answer::Yes, "1 generate nil 4 | 2 generate nil \"4\""),
    ("unique_ids", Answer::No, "1 generate nil 4 | 2 generate nil 4.0"),
    ("bank", Answer::Yes, "1 read nil [10 0] | 1 transfer {} {} | 1 read nil [5 5]"),
    ("bank", Answer::No, "1 read nil [10 0] | 1 transfer {} {} | 1 read nil [5 4]"),
    ("bank", Answer::Yes, "1 read nil {0 10, 1 0} | 1 read nil {0 5, 1 5}"),
    ("bank", Answer::No, "1 read nil {0 10, 1 0} | 1 read nil {0 5, 1 4}"),
];

#[test]
fn every_model_is_recognised() {
    for (model, expected, operations) in MODELS {
        let judged = judged(&log(operations));
        let found = (&*judged.model, judged.verdict);
        assert_eq!(found, (model, expected), "{operations}");
        let blamed = judged.keys.iter().any(|key| key.blame.is_some());
        assert_eq!(blamed, expected == Answer::No, "{operations}");
    }
}

#[test]
fn a_model_can_be_named() {
    let twice = "1 acquire nil nil | 1 acquire nil nil";
    let overtaken = "1 enqueue 4 4 | 1 enqueue 5 5 | 1 dequeue nil 5";
    for (model, initial, operations, expected) in [
        (Kind::Mutex, Value::Null, twice, Answer::No),
        (Kind::ReentrantMutex, Value::Null, twice, Answer::Yes),
        (Kind::Semaphore, json!(2), twice, Answer::Yes),
        (Kind::FifoQueue, Value::Null, overtaken, Answer::No),
    ] {
        let terms =
            CheckOptions { model: Some(model), initial: &initial, ..CheckOptions::default() };
        let judged = judge(log(operations).as_bytes(), &terms).expect("a history");
        assert_eq!(judged.linearizable, Some(expected), "{model:?}");
    }
}

#[test]
fn what_cannot_be_read_is_refused_by_name() {
    for (text, said) in [
        ("nonsense", format!("line 1: found nonsense, expected {FORMS}")),
        (
            "{:process 0, :type :invoke, :f :txn, :value [[:w :x 1] [:w :x 1]]}",
            "line 1: found `[:w :x 1]`, which repeats a write in the same transaction".into(),
        ),
        (
            "[{:process 0, :type :invoke, :f :read}\n {:process 0, :type :done, :f :read}]",
            "line 2: found an operation with the :type `done`, expected :invoke, :ok, :fail or :info".into(),
        ),
        (
            "0\t:invoke\t:write\t1\n0\t:invoke\t:write\t2",
            "line 2: found `:invoke :write`, expected the completion of this client’s previous operation".into(),
        ),
        (
            "process,op,call,return\n1,read,soon,4",
            "line 2: found \"soon\" in `call`, expected".into(),
        ),
        ("{:process 0, :type :invoke, :f :jump}", "line 1: found the operation `jump`, expected the operations of one model".into()),
        ("(def h\n [{:process 0, :type :invoke}])", "line 1: found Clojure code".into()),
        (";; stale\n(check [{:process 0, :type :ok}])", "line 2: found Clojure code".into()),
        ("{\"version\": 1,\n \"model\" \"map\"}", "line 2: found text that is not valid JSON".into()),
    ] {
        let found = refused(text);
        assert!(found.starts_with(&said), "{found}\n{said}");
    }
}

#[test]
fn a_key_may_look_like_code() {
    let put = json!({ "client": 0, "id": 1, "op": { "put": ["(def a 1)", 1] }, "call_ms": 600, "return_ms": 640, "result": "ok", "error": null });
    assert_eq!(judged(&json!([put]).to_string()).linearizable, Some(Answer::Yes));
}

#[test]
fn a_text_is_no_number() {
    let entry = |op: &str, field: &str, value: Value, call: u32| json!({ "process": 0, "op": op, "key": "x", field: value, "call": call, "return": call + 1 });
    let operations = [entry("put", "value", json!(1), 0), entry("get", "result", json!("1"), 2)];
    let document = json!({ "version": 1, "model": "map", "operations": operations });
    let judged = judged(&document.to_string());
    let text = &judged.keys[0].blame.as_ref().expect("another value").text;
    assert!(text.starts_with("Nobody ever wrote the text 1"), "{text}");
    assert!(text.contains("The written value is the number 1"), "{text}");
}

/// Time ends all searches together, and linearizability can be asked for alone.
#[test]
fn the_caller_can_end_a_search() {
    // Equal values leave it to a search, and each read needs another write.
    let writes = (0..900).map(|n| format!("{n}\t:invoke\t:write\t{}\n", n % 3));
    let reads = (0..900).map(|n| format!("900\t:invoke\t:read\tnil\n900\t:ok\t:read\t{}\n", n % 3));
    let text: String = writes.chain(reads).collect();
    let terms =
        CheckOptions { linearizable_only: true, go_on: &|_| false, ..CheckOptions::default() };
    let judged = judge(text.as_bytes(), &terms).expect("a history");
    assert_eq!(judged.linearizable, Some(Answer::Unknown));
    assert!(judged.sequential.is_none());
}

#[test]
#[ignore = "slow"]
fn our_sample_files_get_their_verdicts() {
    let folder = Path::new("tests/data/histories");
    let expected = std::fs::read(folder.join("expected.json")).expect("the list of verdicts");
    let expected: BTreeMap<String, String> = serde_json::from_slice(&expected).expect("JSON");
    assert!(!expected.is_empty());
    for (file, expected) in expected {
        let text = std::fs::read_to_string(folder.join(&file)).expect("a listed file");
        assert_verdict(&file, &text, &expected);
    }
}

/// Asserts the verdict on a history, in each encoding and with each line end.
pub fn assert_verdict(name: &str, text: &str, expected: &str) {
    // A long history takes too long to check seven times.
    let ways = if text.len() < 20_000 { 7 } else { 1 };
    for (saved, bytes) in saved(text).into_iter().take(ways) {
        assert_eq!(verdict(&bytes), expected, "{name}, {saved}");
    }
}

fn verdict(bytes: &[u8]) -> String {
    match judge(bytes, &CheckOptions::default()) {
        Ok(judged) => format!("{:?}", judged.verdict).to_lowercase(),
        Err(invalid) => format!("refused: {}", invalid.found),
    }
}

#[test]
fn any_log_prefix_and_foreign_lines_change_nothing() {
    let foreign = "INFO jepsen.db: n1 is :ok\n {:type :ok :f :read}\nINFO jepsen.db - 3 :started\n{:nodes {1 :ok 2 :ok}}\n";
    let events = [
        "0 :invoke :write 1",
        "0 :info :write [:timeout 5]",
        "1 :invoke :read nil",
        "1 :ok :read 1\u{1b}[m",
    ];
    for prefix in [
        "{n1} ",
        "[main]",
        "(main)",
        "{n1}",
        "msg=",
        "12:00 :info ",
        "\u{1b}[1;32m",
        &"word ".repeat(40),
    ] {
        let judged = judged(&events.map(|event| format!("{prefix}{event}\n{foreign}")).concat());
        assert_eq!(
            (judged.linearizable, judged.operations.len()),
            (Some(Answer::Yes), 2),
            "{prefix}"
        );
        assert_eq!(judged.operations[1].result.as_deref(), Some("1"));
    }
}

#[test]
fn tables_from_spreadsheets_and_amounts_as_strings_are_read() {
    for text in [
        "sep=;\nMy test\nprocess;op;from;to;result;call;return\n0;cas;nil;1;TRUE;0;1",
        "0 :invoke :add \"9007199254740993\"\n0 :ok :add\n0 :invoke :read\n0 :ok :read \"9007199254740993\"",
    ] {
        assert_eq!(judged(text).linearizable, Some(Answer::Yes), "{text}");
    }
}

#[test]
fn input_that_could_be_misread_is_refused() {
    for (text, error) in [
        ("0 :invoke :read nil\n0 :ok\n", "line 2: found `0 :ok`"),
        (
            "0 :invoke :read [1 nil]\n0 :ok :read 5",
            "line 2: found 5, expected a result with its key",
        ),
        ("process,op,call,value\n0,write,0,1,500", "line 2: found 5 cells, expected 4"),
        ("process,op,call\n0,txn,0", "expected the steps of the transaction"),
        (
            "0 :invoke :write [7 [[:w 1 2] [:w 3 4]]]\n1 :invoke :txn [[:w 1 3]]",
            "an independent key before",
        ),
    ] {
        assert!(refused(text).contains(error), "{}", refused(text));
    }
}

#[test]
fn only_a_timeout_lets_a_failed_write_take_effect() {
    for (error, expected) in [
        (":timeout", Answer::Yes),
        (":timed-out", Answer::Yes),
        ("[:timeout 5]", Answer::Yes),
        (":net-timeout", Answer::Yes),
        ("\"Read timed out\"", Answer::Yes),
        ("{:type :timeout}", Answer::Yes),
        (":timestamp-conflict", Answer::No),
        ("[:time-travel 5]", Answer::No),
    ] {
        let lines = format!(
            "0 :invoke :write 1\n0 :fail :write 1 {error}\n1 :invoke :read nil\n1 :ok :read 1"
        );
        let maps = format!(
            "{{:process 0 :type :invoke :f :write :value 1}}\n\
             {{:process 0 :type :fail :f :write :value 1 :error {error}}}\n\
             {{:process 1 :type :invoke :f :read}}\n{{:process 1 :type :ok :f :read :value 1}}"
        );
        for text in [lines, maps] {
            assert_eq!(judged(&text).linearizable, Some(expected), "{text}");
        }
    }
}

#[test]
fn a_value_that_reads_like_a_timeout_is_only_a_value() {
    let log = "0 :invoke :write \"timeout\"\n0 :fail :write \"timeout\" :conflict\n\
        1 :invoke :read nil\n1 :ok :read \"timeout\"";
    assert_eq!(judged(log).linearizable, Some(Answer::No));
}

#[test]
fn an_open_quote_or_bracket_is_refused_with_its_line() {
    let table = "op,value,call,return,result,process\nwrite,1,0,1,,\"Ada\nread,,4,5,7,Bo\n";
    assert!(refused(table).starts_with("line 2: found an open quote"), "{}", refused(table));
    assert_eq!(judged(&table.replace("Ada", "A\nda\"")).linearizable, Some(Answer::No));
    let (call, end) = (":type :invoke :f :read", ":type :ok :f :read");
    let maps = format!("{{:process 0 {call}\n{{:process 0 {end}}}\n{{:process 0 {call}}}\n");
    assert!(refused(&maps).contains("begins in line 1"), "{}", refused(&maps));
}

#[test]
fn joined_files_may_each_have_a_byte_order_mark() {
    let file = "\u{feff}0 :invoke :write 1\n0 :ok :write 1\n";
    assert_eq!(judged(&file.repeat(2)).operations.len(), 2);
}

#[test]
fn a_64_bit_value_equals_its_text() {
    let verdict = |written: &str, read: &str| {
        let write = format!("0 :invoke :write {written}\n0 :ok :write {written}\n");
        judged(&format!("{write}0 :invoke :read nil\n0 :ok :read \"{read}\"")).linearizable
    };
    assert_eq!(verdict("9007199254740993", "9007199254740993"), Some(Answer::Yes));
    assert_eq!(verdict("9007199254740993", "9007199254740992"), Some(Answer::No));
    assert_eq!(verdict("4", "4"), Some(Answer::No));
}

#[test]
fn a_get_may_find_no_key() {
    for (rows, model, expected) in [
        ("0,get,k,,,0,1\n0,put,k,a,,2,3\n0,get,k,,a,4,5", "text_store", Answer::Yes),
        ("0,put,k,a,,0,1\n0,get,k,,,2,3", "text_store", Answer::No),
        ("0,get,k,,5,0,1", "map", Answer::No),
    ] {
        let judged = judged(&format!("process,op,key,value,result,call,return\n{rows}"));
        assert_eq!((&*judged.model, judged.linearizable), (model, Some(expected)), "{rows}");
    }
}

#[test]
fn a_value_in_a_log_may_be_a_map_with_quoted_names() {
    for balances in [r#"{"a" 5, "b" 5}"#, r#"{"a": 5, "b": 5}"#] {
        let judged = judged(&log(&format!("1 read nil {balances}")));
        assert_eq!(judged.operations[0].result.as_deref(), Some("a: 5, b: 5 (in all 10)"));
    }
}

#[test]
fn a_first_read_of_an_unwritten_value_suggests_an_initial_value() {
    let hint = " If the register starts with 0, set that as the initial value.";
    let note = " Note that process 2’s write 0 failed, so it had no effect.";
    for (operations, end) in [
        ("1 read nil 0 | 2 write 0 fail", hint.to_owned()),
        ("2 write 0 fail | 1 read nil 0", format!("{note}{hint}")),
        ("2 write 3 3 | 1 read nil 0", String::new()),
    ] {
        let judged = judged(&log(operations));
        let text = &judged.keys[0].blame.as_ref().expect("0 was not written").text;
        assert_eq!(*text, format!("Nobody ever wrote 0, but process 1’s read returned 0.{end}"));
    }
}

#[test]
fn a_drain_of_a_fifo_queue_keeps_the_order() {
    let judged = |model, operations: &str| {
        let terms = CheckOptions { model: Some(model), ..CheckOptions::default() };
        judge(operations.as_bytes(), &terms).expect("a history")
    };
    let three = "1 enqueue 4 4 | 1 enqueue 5 5 | 1 enqueue 6 6";
    let drained = |values: &str| log(&format!("{three} | 2 drain nil [{values}]"));
    assert_eq!(judged(Kind::FifoQueue, &drained("4 5 6")).linearizable, Some(Answer::Yes));
    assert_eq!(judged(Kind::Queue, &drained("4 6 5")).linearizable, Some(Answer::Yes));
    let wrong = judged(Kind::FifoQueue, &drained("4 6 5"));
    let blame = wrong.keys[0].blame.as_ref().expect("a violation");
    assert!(
        blame.text.ends_with("5 had been enqueued before 6, so it must leave first."),
        "{}",
        blame.text
    );

    let concurrent = "0 :invoke :enqueue 4\n1 :invoke :enqueue 5\n0 :ok :enqueue 4\n1 :ok :enqueue 5\n\
        2 :invoke :drain nil\n2 :ok :drain [5 4]\n";
    assert_eq!(judged(Kind::FifoQueue, concurrent).linearizable, Some(Answer::Yes));
    let repeated = log("1 enqueue 4 4 | 1 enqueue 5 5 | 1 enqueue 4 4 | 2 drain nil [4 5 4]");
    assert_eq!(judged(Kind::FifoQueue, &repeated).linearizable, Some(Answer::Yes));
    // No pair of values shows this violation: one 4 came before 5, and one after it.
    let hidden = log("1 enqueue 4 4 | 1 enqueue 5 5 | 1 enqueue 4 4 | 2 drain nil [4 4 5]");
    assert_ne!(judged(Kind::FifoQueue, &hidden).linearizable, Some(Answer::Yes));
}

#[test]
fn a_whole_line_without_its_result_is_refused() {
    let message = refused("0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read\n");
    assert!(message.starts_with("line 4") && message.contains("a result"), "{message}");
    for end in ["0 :ok :drain", "0 :ok :"] {
        assert!(refused(&format!("0 :invoke :drain nil\n{end}\n")).contains("a result"), "{end}");
    }
}

#[test]
fn an_error_in_json_lines_names_one_line() {
    let valid = r#"{"process": 0, "op": "write", "value": 1, "call": 0}"#;
    let message = refused(&format!("{valid}\n{valid}\n{{\"op\" 1}}\n"));
    assert!(message.starts_with("line 3") && !message.contains("line 1"), "{message}");
}
