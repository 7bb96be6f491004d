//! Histories in which a store has lost data.

use super::examined;
use serde_json::{Value, json};
use synod_check::{Answer, Budget, CheckOptions, Limits, judge_file};

#[test]
fn earlier_timeouts_do_not_delay_the_verdict() {
    let stale = include_str!("stale-after-timeouts.txt");
    let budget = Budget { linear: Limits::steps(1_000_000), ..Budget::default() };
    let options = CheckOptions { linearizable_only: true, budget, ..CheckOptions::default() };
    for (read, verdict) in [("7", Answer::No), ("nil", Answer::No), ("8", Answer::Yes)] {
        let text = stale.replace(":ok :read 7", &format!(":ok :read {read}"));
        assert_eq!(judge_file(text.as_bytes(), &options).unwrap().verdict, verdict, "{read}");
    }
}

#[test]
fn the_excerpt_has_the_last_confirmed_write() {
    let writes =
        String::from_iter((1..9).map(|n| format!("0 :invoke :write {n}\n0 :ok :write {n}\n")));
    let found = examined(&(writes + "1 :invoke :read nil\n1 :ok :read nil"));
    let shown =
        Vec::from_iter(found.evidence[0].excerpt.iter().map(|it| (it.operation, &*it.label)));
    assert_eq!(shown, [(7, "is the last confirmed write"), (8, "saw the old value")]);
}

#[test]
fn the_excerpt_keeps_its_values() {
    for old in ["up to date", "17", "nothing", "the text 3", "true", &"long ".repeat(90)] {
        let lines = [
            json!({ "process": 0, "op": "write", "value": old, "call": 1, "return": 2 }),
            json!({ "process": 0, "op": "cas", "from": old, "to": "a to b", "result": true, "call": 3, "return": 4 }),
            json!({ "process": 1, "op": "read", "result": old, "call": 5, "return": 6 }),
        ];
        let found = examined(&lines.map(|it| it.to_string()).join("\n"));
        let text = found.evidence[0].history.as_deref().expect(old);
        let kept: Vec<Value> = text.lines().map(|line| line.parse().unwrap()).collect();
        assert_eq!(
            [&kept[1]["value"], &kept[2]["from"], &kept[2]["to"], &kept[3]["result"]],
            [old, old, "a to b", old]
        );
    }
}

#[test]
fn an_archive_is_named() {
    let archive = [&[0; 257][..], b"ustar\0"].concat();
    assert_eq!(judge_file(&archive, &CheckOptions::default()).unwrap_err().found, "a tar archive");
}
