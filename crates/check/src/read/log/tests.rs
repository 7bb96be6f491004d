use super::*;
use crate::read::edn::Reader;

/// Text that looks like the start or the end of something.
const PIECES: [&str; 24] = [
    "{",
    "}",
    "[",
    "]",
    "(",
    ")",
    "\"",
    "\\",
    "\n",
    "\n{",
    "} {",
    ";",
    "#_",
    "#",
    "#{",
    ":",
    " ",
    ",",
    "é",
    "nil",
    "7",
    "N",
    "999999999",
    "ok",
];

/// Several calls and ends, with events in strings, comments, other maps and discarded values.
fn maps(verb: &str, value: impl Fn(u32) -> String) -> String {
    let decoy = "{:process 9, :type :invoke, :f :read}";
    let pair = |n| {
        let fields = format!(":process {}, :f :{verb}, :value {}", n % 3, value(n));
        format!(
            "{{:type :invoke, {fields}, :a{n} \"\n{decoy}\n{decoy}\", :b{n} [\n{decoy} {decoy}]}}\n\
             ; {decoy} {decoy}\n#_\n{decoy}\n{{:process :nemesis, :type :info, :f :cut}} \
             #jepsen.history.Op{{:type :ok, :time {n}, {fields}}}\n"
        )
    };
    (0..8).map(pair).collect()
}

fn samples() -> [(Written, String); 5] {
    let json = r#"{"process":0,"type":"invoke","f":"read","x":"},{"},{"process":0,"type":"ok","value":[{},{}]}"#;
    let lines =
        "INFO jepsen.util - 0 :invoke :write 1\nother é\nan :invoke\n\n0 :fail :write 1 :timeout\n";
    let message = |line| format!("{{\"message\": \"{line}\"}}\n");
    [
        (Written::Maps, maps("write", |n| n.to_string())),
        (
            Written::Maps,
            format!("[{}]", maps("txn", |n| format!("[[:append :x {n}] [:r :x [0]]]"))),
        ),
        (Written::Maps, format!("[{}]", [json; 6].join(","))),
        (Written::Lines, lines.repeat(6)),
        (Written::Messages, lines.repeat(6).lines().map(message).collect()),
    ]
}

/// Everything that the reader finds.
fn read(text: &str, written: Written, block_bytes: usize) -> Result<String, BadLine> {
    let log = Log {
        transactions: Some(Builder::new(None, &serde_json::Value::Null, false)),
        ..Log::default()
    };
    log.fill(text, written, block_bytes, &|_| {})
        .and_then(|(log, bad)| bad.map_or_else(|| Ok(format!("{log:?}")), Err))
}

#[test]
fn the_size_of_blocks_changes_no_result() {
    for (written, text) in samples() {
        let whole = read(&text, written, usize::MAX).expect("a log");
        for size in (1..300).step_by(13) {
            assert_eq!(read(&text, written, size).as_ref(), Ok(&whole), "blocks of {size}: {text}");
        }
    }
}

#[test]
fn the_size_of_blocks_changes_no_error() {
    let mut random = fastrand::Rng::with_seed(47);
    let mut errors = 0;
    for (written, mut text) in samples().into_iter().cycle().take(500) {
        for _ in 0..random.usize(1..4) {
            let at = random.usize(..=text.len());
            match random.usize(..10) {
                _ if !text.is_char_boundary(at) => {}
                0 => text.truncate(at),
                _ => text.insert_str(at, PIECES[random.usize(..PIECES.len())]),
            }
        }
        let (whole, size) = (read(&text, written, usize::MAX), random.usize(1..200));
        assert_eq!(read(&text, written, size), whole, "blocks of {size}: {text}");
        errors += usize::from(whole.is_err());
    }
    assert!((100..450).contains(&errors), "{errors} of the texts are damaged");
}

#[test]
fn the_shortcuts_agree_with_the_general_parser() {
    let mut random = fastrand::Rng::with_seed(47);
    for _ in 0..50_000 {
        let text: String =
            (0..random.usize(..7)).map(|_| PIECES[random.usize(..PIECES.len())]).collect();
        for text in [format!("[{text}]"), text] {
            let (mut fast, mut store) = (Reader::new(&text, 1), Store::default());
            let mut general = fast.clone();
            let keyword = general.clone().keyword().map(|word| word.to_ascii_lowercase().into());
            assert_eq!(fast.clone().lower_case_keyword(), keyword, "{text}");
            let value = fast.value_into(&mut store, 0).map(|slot| store.get(slot).to_value());
            assert_eq!(value, general.value(0), "{text}");
            assert_eq!((fast.offset(), fast.line()), (general.offset(), general.line()), "{text}");
        }
    }
}

#[test]
fn progress_rises_to_the_size_of_the_text() {
    let text = maps("write", |n| n.to_string());
    let reports = std::cell::RefCell::new(Vec::new());
    let report = |done| reports.borrow_mut().push(done);
    Log::default().fill(&text, Written::Maps, 200, &report).expect("a log");
    let reports = reports.into_inner();
    assert!(reports.len() > 5 && reports.is_sorted(), "{reports:?}");
    assert_eq!(reports.last(), Some(&text.len()));
}
