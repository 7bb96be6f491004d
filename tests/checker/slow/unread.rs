//! A history that was not read in full does not pass, and is accused only of what the unread part cannot explain.

use super::files::{done, edn, judged, judged_as, refused, says, txt};
use serde_json::json;
use synod::check::Answer::{No, Unknown, Yes};
use synod::check::{CheckOptions, Kind, judge_file};

const FORMS: [fn(&str) -> String; 2] = [edn, txt];
const FINE: &str = "0 write 1 1 | 1 read nil 1";
const STALE: &str = "0 write 1 1 | 0 write 2 2 | 1 read nil 1";

/// An event whose value lacks its closing bracket.
const DAMAGED: &str = "3 invoke write [1";

#[test]
fn an_event_in_another_form_is_not_skipped() {
    for line in [
        "ada :invoke :write 2",
        "INFO x - ada :ok :read 2",
        "INFO x - 2 :okk :read 2",
        "INFO x - 2 :INVOKE :write 2",
        "2 invoke write 2",
        "2,:invoke,:write,2",
        "INFO x - 2 :ok",
        "2 :invoke :read nil 2 :ok :read 7",
        "{:process 2, :type :invoke, :f :write, :value 2}",
        r#"{"process": 2, "op": "read", "call": 1, "return": 2, "result": 7}"#,
    ] {
        let message = refused(format!("{}{line}\n", txt(&done(FINE))));
        assert!(message.starts_with("line 5"), "{message}");
        // The line may be the write that the read saw.
        let message =
            refused(format!("{}{line}\n{}", txt(&done(FINE)), txt(&done("1 read nil 2"))));
        assert!(message.starts_with("line 5"), "{message}");
    }
    let merged = edn(&done(FINE)).replacen("}\n{", " ", 1);
    assert!(refused(merged).contains("`process` twice"));
    assert!(refused(txt(&done(FINE)) + "process,op,call\n").starts_with("line 1"));
    let sorted = "1,read,,7,3,4\nprocess,op,value,result,call,return\nzoe,write,1,,1,2\n";
    assert!(refused(sorted).starts_with("line 1: found an operation"));
}

#[test]
fn other_output_still_passes() {
    for line in [
        "#3 0x55 in std::invoke (f=...) at functional:97",
        "waiting for :invoke events",
        "batch 3 ok write done",
        " :op {:process 0 :type :invoke :f :read :value nil}",
        "   :type :invoke,",
        "WARN jepsen.core: lost {:process 0 :type :ok :f :read}",
        r#"{"level": "info", "type": "start", "process": 7}"#,
    ] {
        says(&judged(&format!("{}{line}\n", txt(&done(FINE)))), Yes, "Skipped 1 line");
    }
}

#[test]
fn a_violation_above_an_unreadable_line_stands() {
    for form in FORMS {
        let found = judged(&form(&format!("{} | {DAMAGED} | {}", done(STALE), done(FINE))));
        says(&found, No, "The file was read only up to line 7");
        assert!(!json!(found).to_string().contains("\"yes\""));
        assert!(refused(form(&format!("{} | {DAMAGED}", done(FINE)))).starts_with("line 5"));
        let skew =
            done("0 txn [[:append,:x,1]] [[:append :x 1]] | 1 txn [[:r,:x,nil]] [[:r :x []]]");
        let found = judged(&form(&format!("{skew} | {DAMAGED}")));
        assert_eq!(found.verdict, No);
        assert!(found.transactions.is_some_and(|it| it.levels.iter().all(|level| !level.holds)));
    }
}

#[test]
fn a_violation_that_later_lines_could_undo_does_not_stand() {
    let timed = |times: [u32; 4]| {
        let events = done("1 read nil 7 | 0 write 7 7");
        let events = events.split(" | ").zip(times).map(|(it, time)| format!("{it} :time {time}"));
        let mut events = Vec::from_iter(events);
        events.insert(2, DAMAGED.to_owned());
        edn(&format!("2 invoke write 1 :time 0 | {}", events.join(" | ")))
    };
    assert_eq!(judged(&timed([50, 60, 70, 80])).verdict, No);
    let cut_after = |operations: &str| edn(&format!("{} | {DAMAGED}", done(operations)));
    for text in [
        timed([50, 60, 10, 20]),
        cut_after("0 broadcast 1 1 | 1 read nil []"),
        cut_after("0 add 1 1 | 1 read nil 0"),
        cut_after("1 read nil 0"),
        cut_after("1 txn [[:r,:x,nil]] [[:r :x [1]]]"),
        // Either call of the process may be the wrong one.
        edn(&format!("{} | 2 invoke read nil | 2 invoke read nil", done(STALE))),
        "process,op,value,result,call,return\n1,read,,7,3,4\n0,write,7,,x,2\n".to_owned(),
        "{\"process\":1,\"op\":\"read\",\"result\":7,\"call\":3,\"return\":4}\n{\"process\":0,\"op\":\"wr".to_owned(),
    ] {
        assert!(refused(&text).starts_with("line "), "{text}");
    }
    assert_eq!(judged_as(Some(Kind::Counter), &cut_after("0 add 1 1 | 1 read nil 0")).verdict, No);
}

#[test]
fn a_last_line_may_be_cut_anywhere() {
    let row = |process| {
        format!(
            "{{\"process\":{process},\"op\":\"read\",\"result\":null,\"call\":1,\"return\":2}}\n"
        )
    };
    let last = " | 2 invoke read nil | 2 ok read \"é\"";
    let right = done("0 write \"é\" \"é\" | 1 read nil \"é\"") + last;
    let wrong = done(STALE) + last;
    for (text, verdict) in [
        (edn(&right), Yes),
        (txt(&right), Yes),
        (edn(&wrong), No),
        (txt(&wrong), No),
        (row(0) + &row(1), Yes),
        (
            "process,op,value,call,return,result\n0,write,1,1,2,\n1,read,,3,4,1\n2,read,,5,6\n"
                .to_owned(),
            Yes,
        ),
    ] {
        let start = text.trim_end().rfind('\n').expect("several lines");
        for end in start..text.len() {
            let found = judge_file(&text.as_bytes()[..end], &CheckOptions::default());
            assert_eq!(
                found.map(|it| it.verdict),
                Ok(verdict),
                "{}",
                String::from_utf8_lossy(&text.as_bytes()[..end])
            );
        }
    }
    says(&judged(&(txt(&done(FINE)) + "2 :inv")), Yes, "Skipped line 5: the file ends within it.");
    // A list that is not closed may lack any number of operations.
    assert!(refused(format!("[{}{{:process", edn(&done(FINE)))).contains("the end of the text"));
}

#[test]
fn no_operation_of_a_client_is_taken_for_a_fault() {
    for form in FORMS {
        for (operations, words) in [
            (
                ":ada write 1 1 | :ada increment 1 1 | :ada read nil 1",
                "`:increment` of the client :ada",
            ),
            ("0 write 1 1 | 1 read nil 1 | :bo get nil 7", "`get`"),
            (":ada write 1 1 | :ada delete nil nil | 1 read nil 1", "`delete`"),
        ] {
            let message = refused(form(&done(operations)));
            assert!(message.contains(words), "{message}");
        }
    }
}

#[test]
fn a_result_in_another_field_is_not_a_read_of_nothing() {
    for before in ["0 read nil nil", FINE] {
        let text = edn(&done(&format!("{before} | 1 read nil nil :result 1")));
        says(&judged(&text), Unknown, "it must be in :value");
    }
    says(
        &judged(&edn(&done(&format!("{FINE} | 0 cas [1,2] [1,2] :result false")))),
        Unknown,
        "a :fail",
    );
    assert_eq!(judged(&edn(&done("0 read nil nil :result :not-found"))).verdict, Yes);
}
