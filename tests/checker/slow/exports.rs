//! Tables and JSON Lines as databases and spreadsheets export them.

use super::files::{judged, refused, says};
use serde_json::{Map, Value};
use synod::check::Answer::{No, Unknown, Yes};

/// A table, and the same as JSON Lines and as a JSON list. Cells that are no numbers become texts.
fn forms(table: &str) -> [String; 3] {
    let mut rows = table.lines().map(|row| row.split(','));
    let names = rows.next().expect("a header");
    let lines = rows.map(|row| {
        let cells = names.clone().zip(row).filter(|(_, cell)| !cell.is_empty());
        let cells =
            cells.map(|(name, cell)| (name.to_owned(), cell.parse().unwrap_or(Value::from(cell))));
        Value::Object(cells.collect::<Map<_, _>>()).to_string()
    });
    let lines: Vec<String> = lines.collect();
    [table.to_owned(), lines.join("\n"), format!("[{}]", lines.join(","))]
}

#[test]
fn words_for_no_value_are_no_texts() {
    for word in ["NULL", "None", "\\N", "NA"] {
        let table = "process,op,value,call,return,result,status\n1,read,?,1,2,?,?\n0,write,7,3,?,?,?\n1,read,?,5,6,7,ok";
        for text in forms(&table.replace('?', word)) {
            says(&judged(&text), Yes, &format!("Read `{word}` as no value"));
        }
        for text in forms(&format!("{table}\n1,read,?,7,8,?,ok").replace('?', word)) {
            assert_eq!(judged(&text).verdict, No, "{text}");
        }
    }
    let queue =
        "process,op,key,value,call,return,result\n0,enqueue,NA,None,1,2,\n0,dequeue,NA,,3,4,None";
    let judged_queue = judged(queue);
    assert_eq!((judged_queue.verdict, &*judged_queue.keys[0].key), (Yes, "NA"));
    // JSON has its own null, so a text that was written stays a text.
    let [_, lines, _] =
        forms("process,op,value,call,return,result\n0,write,None,1,2,\n0,read,,3,4,None");
    assert_eq!(judged(&lines).verdict, Yes);
    assert_eq!(judged(&lines.replace("\"result\":\"None\"", "\"result\":null")).verdict, No);
}

#[test]
fn dates_are_compared_as_times() {
    let table = |written: &str, read: &str| {
        forms(&format!(
            "process,op,value,call,return,result\n0,write,1,2026-03-01T00:00:00Z,{written},\n1,read,,{read},2026-03-03T00:00:00Z,null"
        ))
    };
    for (earlier, later) in [
        ("2026-03-02T09:00:00.0000005Z", "2026-03-02T09:00:00.000000501Z"),
        ("2026-03-02T09:00:00Z", "2026-03-02T09:00:00.5Z"),
        ("2026-03-02 10:00:00+02", "2026-03-02 09:00:00+00"),
        ("2026-03-02T01:00:00+05:30", "2026-03-01 16:00:00 -0400"),
    ] {
        for (stale, fine) in table(earlier, later).iter().zip(table(later, earlier)) {
            says(&judged(stale), No, "after 2026-03-01T00:00:00Z");
            assert_eq!(judged(&fine).verdict, Yes, "{fine}");
        }
    }
    for (time, words) in [
        ("2026-03-02 09:00:00", "a zone in every time"),
        ("5", "only dates"),
        ("03/02/2026 09:00", "ISO 8601"),
    ] {
        for text in table(time, "2026-03-02T09:00:00Z") {
            assert!(refused(&text).contains(words), "{}", refused(&text));
        }
    }
}

#[test]
fn capitals_and_further_columns_are_read() {
    let table = "Process,Type,OP,Value,Call,Return,Result,Status,message\n\
        0,a,WRITE,1,1,2,,OK,x\n0,a,Write,2,3,4,,FAIL,x\n0,a,write,3,5,6,,INFO,x\n1,a,READ,,7,8,1,Ok,x";
    for (text, stale) in forms(table).iter().zip(forms(&table.replace("FAIL", "OK"))) {
        says(&judged(text), Yes, "`message`");
        says(&judged(&stale), No, "`message`");
    }
    for (result, verdict) in [("t", Yes), ("1", Yes), ("True", Yes), ("f", No), ("0", No)] {
        for text in
            forms(&format!("process,op,from,to,call,return,result\n0,CAS,NULL,1,1,2,{result}"))
        {
            assert_eq!(judged(&text).verdict, verdict, "{text}");
        }
    }
    let joined = "process,op,call,return,result\n0,read,1,2,\n".repeat(2).replace("2,\n", "1,\n");
    assert_eq!(judged(&joined).operations.len(), 2);
    says(&judged("process,op,call,return,result\n0,read,1,2"), Yes, "1 row (line 2) ended early");
    let misplaced = "process,op,value,call,return,result\n0,write,1,0,0,\n0,read,5,1,2,\n";
    says(&judged(misplaced), Unknown, "belongs in `result`");
    says(&judged(&format!("{misplaced}0,read,0,3,4,1")), No, "counts as a read of nothing");
}

#[test]
fn no_column_vanishes_in_silence() {
    let table =
        "process,op,key,value,call,return,result,status\n0,write,a,1,1,2,,ok\n1,read,a,,3,4,1,ok";
    for (right, wrong) in
        [("return", "retrun"), ("result", "results"), ("key", "kye"), ("status", "staus")]
    {
        for text in forms(&table.replace(right, wrong)) {
            let message = refused(&text);
            assert!(message.contains(&format!("`{wrong}`")), "{message}");
            assert!(message.contains(&format!("expected `{right}`")), "{message}");
        }
    }
    assert!(refused(table.replace("process", "client")).contains("expected a column `process`"));
    assert!(refused(table.replace("result", "output")).contains("`output`"));
    assert!(refused(table.replace("value", "key")).contains("`key` twice"));
    for text in forms("process,op,value,call,end,result\n0,write,1,1,2,\n1,read,,3,4,7") {
        assert!(refused(&text).contains("`end`"), "{text}");
    }
    for text in forms("process,op,value,call,return,error\n0,write,1,1,2,timeout") {
        assert!(refused(&text).contains("expected a `status`"), "{text}");
    }
}

#[test]
fn rules_and_footers_of_database_clients_are_skipped() {
    let psql = " process | op | value | call | return | result\n---+---+---+---+---+---\n 0 | write | 1 | 1 | 2 |\n 1 | read | | 3 | 4 | 1\n(2 rows)";
    let sqlcmd = "process,op,value,call,return,result\n--,--,--,--,--,--\n0,write,1,1,2,\n1,read,,3,4,1\n\n(2 rows affected)";
    for table in [psql, sqlcmd] {
        says(&judged(table), Yes, "Skipped 2 lines (the first in line 2)");
    }
}

#[test]
fn times_may_have_a_decimal_comma() {
    let table = |read: &str| {
        format!("process;op;value;call;return;result\n0;write;1;1;2,5;\n1;read;;{read};4;")
    };
    assert_eq!([judged(&table("2,25")).verdict, judged(&table("2,75")).verdict], [Yes, No]);
    assert!(refused(table("2,750")).contains("2,750"));
}

#[test]
fn an_acquire_may_return_one_or_zero() {
    for text in forms("process,op,call,return,result\n0,acquire,1,2,1\n1,acquire,3,4,0") {
        assert_eq!(judged(&text).verdict, Yes, "{text}");
    }
    // These are tokens, so both clients hold the lock.
    assert_eq!(
        judged("process,op,call,return,result\n0,acquire,1,2,0\n1,acquire,3,4,7").verdict,
        No
    );
}

#[test]
fn a_result_that_may_report_a_failed_write_is_no_pass() {
    for text in forms("process,op,value,call,return,result\n0,write,2,3,4,timeout\n1,read,,5,6,2") {
        says(&judged(&text), Unknown, "An update returned `timeout`");
    }
    for (result, read, verdict) in
        [("false", "", Unknown), ("false", "7", No), ("stored", "2", Yes)]
    {
        let table = format!(
            "process,op,value,call,return,result\n0,write,2,3,4,{result}\n1,read,,5,6,{read}"
        );
        assert_eq!(judged(&table).verdict, verdict, "{table}");
    }
    assert!(
        refused("process,op,value,call,return,outcome\n0,write,1,1,2,FAILED")
            .contains("a `status`")
    );
}

#[test]
fn a_bank_without_a_read_is_not_judged() {
    let transfer = r#"{"process": 0, "op": "transfer", "value": {"from": 0, "to": 1, "amount": 1}, "call": 1, "return": 2}"#;
    says(&judged(transfer), Unknown, "no balance was checked");
}
