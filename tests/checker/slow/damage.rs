//! A damaged operation is checked, refused or undecided. It is never skipped on the way to a pass.

use super::files::{judged, refused, says};
use synod::base::{Chance, Draws};
use synod::check::Answer::{No, Yes};
use synod::check::{CheckOptions, judge_file};

/// An operation. Its values are JSON, and empty if it has none.
#[derive(Clone, Default)]
struct Operation {
    process: u64,
    op: &'static str,
    value: String,
    result: String,
    has_failed: bool,
    times: [u64; 2],
}

/// One of six histories that are valid without one operation's response, and the place of that operation.
fn violated(kind: usize, rng: &mut Draws) -> (Vec<Operation>, usize) {
    let (old, new) = (rng.between(1, 99).to_string(), rng.between(100, 999).to_string());
    let operation = |op, value: &str, result: &str| Operation {
        op,
        value: value.to_owned(),
        result: result.to_owned(),
        ..Operation::default()
    };
    let (put, get) = (|value| operation("put", value, ""), |result| operation("get", "", result));
    let txn = |call: &str, end: &str| operation("txn", &format!("[{call}]"), &format!("[{end}]"));
    let append = format!(r#"["append", "x", {old}]"#);
    let (mut all, culprit) = match kind % 6 {
        0 => (vec![put(&old), put(&new), get(&old), get(&new)], 2),
        1 => (vec![put(&old), get(&old), get(&new)], 2),
        2 => (vec![put(&old), get(&old), get("null")], 2),
        3 => (vec![put(&old), put(&new), get(&old)], 1),
        4 => (vec![put(&old), Operation { has_failed: true, ..put(&new) }, get(&new)], 1),
        _ => (vec![txn(&append, &append), txn(r#"["r", "x", null]"#, r#"["r", "x", []]"#)], 1),
    };
    let mut now = rng.between(1, 200);
    for (process, operation) in (1..).zip(&mut all) {
        operation.process = process;
        operation.times = [(); 2].map(|()| {
            now += rng.between(1, 30);
            now
        });
    }
    (all, culprit)
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Format {
    Table { separator: &'static str, has_quotes: bool },
    JsonLines,
    JsonList,
    Document,
    Report,
    EdnMaps,
    JsonMaps,
    Lines { prefix: &'static str },
    Messages,
}

const FORMATS: [Format; 11] = [
    Format::Table { separator: ",", has_quotes: false },
    Format::Table { separator: ";", has_quotes: true },
    Format::JsonLines,
    Format::JsonList,
    Format::Document,
    Format::Report,
    Format::EdnMaps,
    Format::JsonMaps,
    Format::Lines { prefix: "" },
    Format::Lines { prefix: "INFO [worker] jepsen.util - " },
    Format::Messages,
];

const COLUMNS: [[&str; 8]; 3] = [
    ["process", "op", "key", "status", "value", "result", "call", "return"],
    ["process", "op", "key", "status", "value", "call", "return", "result"],
    ["call", "return", "process", "op", "key", "value", "result", "status"],
];

/// The names and the values of a line's fields, as JSON.
type Fields = Vec<(&'static str, String)>;

impl Operation {
    fn field(&self, name: &str) -> String {
        match name {
            "process" | "client" | "id" => self.process.to_string(),
            "op" | "f" => format!("\"{}\"", self.op),
            "key" if self.op != "txn" => "\"x\"".to_owned(),
            "status" if self.has_failed => "\"fail\"".to_owned(),
            "error" if self.has_failed => "\"refused\"".to_owned(),
            "value" => self.value.clone(),
            "result" => self.result.clone(),
            "call" | "call_ms" => self.times[0].to_string(),
            "return" | "return_ms" => self.times[1].to_string(),
            _ => String::new(),
        }
    }

    /// One line for a row, or two for the events of a log.
    fn lines(&self, format: Format, columns: &[&'static str]) -> Vec<Fields> {
        let fields =
            |names: &[&'static str]| names.iter().map(|it| (*it, self.field(it))).collect();
        let given = if self.value.is_empty() { "null" } else { &self.value };
        let answer = if self.result.is_empty() { given } else { &self.result };
        let events = [("invoke", given), (if self.has_failed { "fail" } else { "ok" }, answer)];
        let event = |(stage, value): (&str, &str)| {
            let mut all: Fields = fields(&["process", "f"]);
            all.insert(1, ("type", format!("\"{stage}\"")));
            match format {
                Format::EdnMaps | Format::JsonMaps => all.push(("key", self.field("key"))),
                _ => all[2].1 = all[2].1.replace("put", "write").replace("get", "read"),
            }
            all.push(("value", value.to_owned()));
            all
        };
        match format {
            Format::Table { .. } | Format::JsonLines | Format::JsonList | Format::Document => {
                vec![fields(columns)]
            }
            Format::Report => {
                let op = match self.op {
                    "put" => format!(r#"{{"put": ["x", {}]}}"#, self.value),
                    _ => r#"{"get": "x"}"#.to_owned(),
                };
                let names = ["client", "id", "call_ms", "return_ms", "result", "error"];
                vec![[vec![("op", op)], fields(&names)].concat()]
            }
            _ => events.map(event).to_vec(),
        }
    }
}

fn as_edn(json: &str) -> String {
    let parts = (0..).zip(json.split('"'));
    let keywords =
        parts.map(|(n, it)| if n % 2 == 1 { format!(":{it}") } else { it.replace(',', "") });
    String::from_iter(keywords).replace("null", "nil")
}

impl Format {
    fn line(self, fields: &Fields) -> String {
        let join = |write: &dyn Fn(&str, &str) -> String, separator: &str| {
            let is_table = matches!(self, Format::Table { .. });
            let written = fields.iter().filter(|(_, value)| is_table || !value.is_empty());
            Vec::from_iter(written.map(|(name, value)| write(name, value))).join(separator)
        };
        match self {
            Format::Table { separator, has_quotes } => join(
                &|_, value| match value.trim_matches('"') {
                    steps if steps.starts_with('[') && !has_quotes => as_edn(steps),
                    cell if has_quotes => format!("\"{}\"", cell.replace('"', "\"\"")),
                    cell => cell.replace("null", ""),
                },
                separator,
            ),
            Format::EdnMaps => {
                format!("{{{}}}", join(&|name, it| format!(":{name} {}", as_edn(it)), ", "))
            }
            Format::Lines { prefix } => prefix.to_owned() + &join(&|_, it| as_edn(it), " "),
            Format::Messages => format!(r#"{{"message": "{}"}}"#, join(&|_, it| as_edn(it), "\\t")),
            _ => format!("{{{}}}", join(&|name, value| format!("\"{name}\": {value}"), ", ")),
        }
    }

    fn file(self, lines: &[String], columns: &[&str]) -> String {
        let list = lines.join(",\n");
        let model = if list.contains("txn") { "list-append" } else { "map" };
        match self {
            Format::Table { separator, .. } => {
                format!("{}\n{}\n", columns.join(separator), lines.join("\n"))
            }
            Format::JsonList => format!("[{list}]\n"),
            Format::Document => {
                format!("{{\"version\": 1, \"model\": \"{model}\", \"operations\": [{list}]}}\n")
            }
            Format::Report => format!("{{\"model\": \"key_value\", \"history\": [{list}]}}\n"),
            _ => lines.join("\n") + "\n",
        }
    }

    /// Each way to damage a line, without those that give the well-formed record of another operation.
    fn damages(self, fields: &Fields, operation: &Operation) -> Vec<String> {
        let line = self.line(fields);
        let mut all = Vec::new();
        for (at, sign) in line.match_indices([',', ';', ':', '"', ' ']) {
            all.push([&line[..at], &line[at + 1..]].concat());
            all.push([&line[..at], sign, &line[at..]].concat());
        }
        // In a table, a transaction without colons is one on other keys.
        all.extend((!matches!(self, Format::Table { .. })).then(|| line.replace(':', "")));
        let has_no_result = matches!(&*operation.result, "" | "null");
        let mut others = Vec::new();
        for (at, (name, _)) in fields.iter().enumerate() {
            let changed = |new: &[(&'static str, String)]| {
                self.line(&[&fields[..at], new, &fields[at + 1..]].concat())
            };
            let emptied = [String::new(), "\"\"".to_owned()].map(|it| changed(&[(name, it)]));
            // Another key, a success, or a request with neither result nor return.
            match *name {
                "key" | "status" | "error" => others.extend(emptied),
                "return" | "return_ms" if has_no_result => others.extend(emptied),
                _ => all.extend(emptied),
            }
            // A row may leave out its last cell if that is such a return.
            let is_last_time =
                matches!(*name, "call" | "return") && fields[fields.len() - 1].0 == "return";
            if !(is_last_time && has_no_result) {
                all.push(changed(&[]));
            }
            all.push(changed(&[fields[at].clone(), fields[at].clone()]));
        }
        all.retain(|it| *it != line && !others.contains(it));
        all
    }
}

#[test]
#[ignore = "slow"]
fn no_damage_to_an_operation_hides_its_violation() {
    let verdict =
        |text: &str| judge_file(text.as_bytes(), &CheckOptions::default()).map(|it| it.verdict);
    let (mut count, mut passed) = (0, Vec::new());
    let mut rng = Draws::new(Chance::from_seed(1));
    let rounds = |format| if matches!(format, Format::Table { .. }) { 18 } else { 6 };
    for (format, round) in FORMATS.into_iter().flat_map(|it| (0..rounds(it)).map(move |n| (it, n)))
    {
        let (history, culprit) = violated(round, &mut rng);
        if format == Format::Report && history[0].op == "txn" {
            continue;
        }
        let columns = &COLUMNS[round / 6];
        let all = Vec::from_iter(history.iter().flat_map(|it| it.lines(format, columns)));
        let lines = Vec::from_iter(all.iter().map(|it| format.line(it)));
        let whole = format.file(&lines, columns);
        assert_eq!(verdict(&whole), Ok(No), "{whole}");
        let each = all.len() / history.len();
        for (at, fields) in all.iter().enumerate().skip(culprit * each).take(each) {
            for damaged in format.damages(fields, &history[culprit]) {
                let text =
                    format.file(&[&lines[..at], &[damaged], &lines[at + 1..]].concat(), columns);
                count += 1;
                passed.extend((verdict(&text) == Ok(Yes)).then_some(text));
            }
        }
    }
    assert!(count > 5_000, "{count}");
    let some = Vec::from_iter(passed.iter().step_by(1 + passed.len() / 12).map(String::as_str));
    assert!(passed.is_empty(), "{} of {count} pass:\n{}", passed.len(), some.join("\n"));
}

const TABLE: &str = "process,op,value,result,call,return\nA,write,1,,0,10\nC,read,,1,31,35\n";

#[test]
fn a_request_without_a_response_passes_in_each_spelling() {
    for row in ["B,write,2,,40,", "B,write,2,,40", "B,write,2,timeout,40,", "B,read,,NULL,40,"] {
        assert_eq!(judged(&format!("{TABLE}{row}\nC,read,,1,50,60\n")).verdict, Yes, "{row}");
    }
    let trimmed =
        "process,op,value,call,return,result,note\nA,write,1,0,10\nB,read,,20,30,1,slow\n";
    assert_eq!(judged(trimmed).verdict, Yes);
    assert_eq!(judged(&TABLE.replace('\n', ",\n").replacen(",\n", "\n", 1)).verdict, Yes);
    let log = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n2 :invoke :read nil\n2 :ok :read 1\n";
    for output in ["client 1 read timed out", "batch 2 ok write done", "{:count 1 :read 2}", "1 ok"]
    {
        says(&judged(&format!("{log}{output}\n")), Yes, "Skipped 1 line");
    }
}

#[test]
fn a_result_in_a_cut_row_is_checked() {
    for end in ["4", "40", "40,"] {
        says(&judged(&format!("{TABLE}C,read,,1,{end}")), Yes, "ends before its `return`");
        says(&judged(&format!("{TABLE}C,read,,99,{end}")), No, "Nobody ever wrote 99");
    }
}

#[test]
fn a_missing_quote_is_not_taken_for_a_cut() {
    let row = r#"{"process": 1, "op": "read", "call": 1, "return": 2, "result": null}"#;
    let damaged = r#"{"process": 1, "op": "read", "call": 3, "return": 4, "result": "a}"#;
    assert!(refused(format!("{row}\n{damaged}")).starts_with("line 2"));
    let event = |stage, value| format!("{{:process 1, :type :{stage}, :f :read, :value {value}}}");
    let log =
        [event("invoke", "nil"), event("ok", "nil"), event("invoke", "nil"), event("ok", "\"a")];
    assert!(refused(log.join("\n")).starts_with("line 4"));
}

#[test]
fn a_missing_blank_is_not_taken_for_a_cut() {
    let log = "0 :invoke :read nil\n0 :ok :read nil\n1 :invoke :read nil\n1 :ok ";
    for end in [":read2", ":readnil"] {
        assert!(refused(format!("{log}{end}")).starts_with("line 4"), "{end}");
    }
    says(&judged(&format!("{log}:rea")), Yes, "Skipped line 4");
}

#[test]
fn a_field_without_a_name_is_refused() {
    let log = "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, : 7}\n";
    assert!(refused(log).starts_with("line 2"));
}

#[test]
fn rounded_times_are_refused_and_exact_exponents_are_read() {
    let files = |[call, end]: [&str; 2]| {
        let row =
            format!(r#"{{"process":0,"op":"read","result":null,"call":{call},"return":{end}}}"#);
        let document = format!(r#"{{"version":1,"model":"register","operations":[{row}]}}"#);
        [format!("process,op,result,call,return\n0,read,,{call},{end}\n"), row, document]
    };
    for text in
        [["1.77236E+12", "1.77237E+12"], ["1.77e3"; 2], ["1E+09"; 2]].into_iter().flat_map(files)
    {
        assert!(refused(&text).contains("the rounded time 1"), "{text}");
    }
    let of_r = "process,op,result,call,return\n0,read,,99999,1e+05\n1,read,,1e+05,100001\n";
    assert_eq!(judged(of_r).verdict, Yes);
    let exact = [
        ["1.772359200100E+12"; 2],
        ["1.7723592001E+12", "1.772359200101E+12"],
        ["1.77236e+18", "1.772360000223456e+18"],
        ["1.5e3", "2.5e3"],
        ["1.5e-3"; 2],
    ];
    for text in exact.into_iter().flat_map(files) {
        assert_eq!(judged(&text).verdict, Yes, "{text}");
    }
}

#[test]
fn a_key_that_stands_twice_is_refused_by_name() {
    let row = |rest: &str| format!(r#"{{"process":0,"op":"read","call":1,"return":2,{rest}}}"#);
    let document = |rest: &str| format!(r#"{{"version":1,"model":"register",{rest}}}"#);
    for (text, name) in [
        (row(r#""result":1,"result":null"#), "result"),
        (row(r#""result":{"a":1,"a":2}"#), "a"),
        (document(&format!(r#""operations":[{}]"#, row(r#""result":1,"result":null"#))), "result"),
        (document(r#""initial":{"a":1,"a":2},"operations":[]"#), "a"),
        (r#"{"history":[{"client":0,"client":1}]}"#.to_owned(), "client"),
        (r#"{"process":0,"type":"invoke","f":"write","value":1,"value":2}"#.to_owned(), "value"),
        (r#"{"process":0,"type":"invoke","f":"write","value":{"a":1,"a":2}}"#.to_owned(), "a"),
    ] {
        let message = refused(&text);
        assert!(
            message.ends_with(&format!("found `{name}` twice, expected each name once")),
            "{message}"
        );
    }
}
