//! Writes small histories, and judges them.

use synod::check::{Answer, CheckOptions, Judgement, Kind, judge_file};

/// A `history.edn`. `events` is like `0 invoke write 1 | 0 ok write 1`. Further fields may follow the value.
pub fn edn(events: &str) -> String {
    let maps = events.split(" | ").map(|event| {
        let [process, stage, verb, rest] = event.splitn(4, ' ').collect::<Vec<_>>()[..] else {
            panic!("{event}");
        };
        format!("{{:process {process}, :type :{stage}, :f :{verb}, :value {rest}}}\n")
    });
    maps.collect()
}

/// The same events as a `history.txt`.
pub fn txt(events: &str) -> String {
    events.split(" | ").map(|event| event.replacen(' ', "\t:", 2) + "\n").collect()
}

/// The events of operations that succeed one after the other: `0 write 1 1 | 1 read nil 1`.
pub fn done(operations: &str) -> String {
    let events = operations.split(" | ").map(|operation| {
        let [process, verb, given, result] = operation.splitn(4, ' ').collect::<Vec<_>>()[..]
        else {
            panic!("{operation}");
        };
        format!("{process} invoke {verb} {given} | {process} ok {verb} {result}")
    });
    events.collect::<Vec<_>>().join(" | ")
}

pub fn judged_as(model: Option<Kind>, text: &str) -> Judgement {
    let judged = judge_file(text.as_bytes(), &CheckOptions { model, ..CheckOptions::default() });
    judged.unwrap_or_else(|invalid| panic!("{invalid}\n{text}"))
}

pub fn judged(text: &str) -> Judgement {
    judged_as(None, text)
}

pub fn refused(bytes: impl AsRef<[u8]>) -> String {
    let judged = judge_file(bytes.as_ref(), &CheckOptions::default());
    judged.expect_err(&String::from_utf8_lossy(bytes.as_ref())).to_string()
}

/// Asserts the verdict, and that a note or an explanation has these words.
#[track_caller]
pub fn says(judged: &Judgement, verdict: Answer, words: &str) {
    let blames = judged.keys.iter().filter_map(|key| Some(&*key.blame.as_ref()?.text));
    let all: Vec<&str> = blames.chain(judged.notes.iter().map(|note| &*note.text)).collect();
    assert_eq!(judged.verdict, verdict, "{all:?}\n{:?}", judged.operations);
    assert!(all.join("\n").contains(words), "{words}\n{all:?}");
}

#[test]
fn a_completion_must_match_its_invocation() {
    let refuses = |text: String| {
        let error = judge_file(text.as_bytes(), &CheckOptions::default()).expect_err(&text);
        assert!(error.path == "line 2" && error.expected.starts_with("the same"), "{error}");
    };
    for [call, end] in [
        [":write 1", ":ok :read 1"],
        [":write 1", ":ok :write 2"],
        [":read nil", ":ok :write 2"],
        [":cas [1 2]", ":ok :read 1"],
        [":cas [1 2]", ":fail :cas [1 3]"],
        [":write 1", ":info :cas :timed-out"],
    ] {
        refuses(format!("INFO jepsen.util - 0 :invoke {call}\nINFO jepsen.util - 0 {end}\n"));
    }
    let call = r#"{:process 0, :type :invoke, :f :put, :key "a", :value "x"}"#;
    for end in [
        r#":type :ok, :f :get, :key "a", :value "x""#,
        r#":type :ok, :f :put, :key "b", :value "x""#,
        r#":type :ok, :f :put, :key "a", :value "y""#,
        ":type :fail, :f :append",
    ] {
        refuses(format!("{call}\n{{:process 0, {end}}}\n"));
    }
}

#[test]
fn wide_digits_in_a_table_are_digits() {
    for (read, verdict) in [("19", Answer::Yes), ("1９", Answer::Yes), ("１８", Answer::No)] {
        let text = format!(
            "process,op,value,result,call,return\nA,write,１９,,０,1\nB,read,,{read},2,3\n"
        );
        let judged = judge_file(text.as_bytes(), &CheckOptions::default()).expect(&text);
        assert_eq!(judged.verdict, verdict, "{read}");
    }
}
