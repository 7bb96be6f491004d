//! Knossos's registers and its mutex from `../shared/histories/jepsen`, as calls that porcupine can check too.

use super::made::History;
use std::path::Path;
use synod::base::Micros;
use synod::check::{Call, KeyValue, KvCall, KvResult, Moment, Shown, Status, Terms, judge_file};

/// Each history with its name, and whether it is linearizable.
pub fn histories() -> Vec<(String, History, bool)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../shared/histories/jepsen");
    let files = std::fs::read_dir(&folder).into_iter().flatten().flatten();
    let mut names: Vec<String> =
        files.filter_map(|file| file.file_name().into_string().ok()).collect();
    names.retain(|name| name.starts_with("cas-register") || name.starts_with("mutex"));
    names.sort();
    let read = |name: String| {
        let bytes = std::fs::read(folder.join(&name)).expect("a listed file");
        let terms = Terms { linearizable_only: true, ..Terms::default() };
        let operations = judge_file(&bytes, &terms).expect("a history").operations;
        let mut calls: Vec<_> =
            operations.iter().filter(|it| it.status != Status::Fail).map(call).collect();
        if name.starts_with("mutex") {
            // The mutex is a register that starts with 0, which means free.
            let (op, returned) = (KvCall::Put(KEY.into(), 0), Some((Micros::ZERO, KvResult::Ok)));
            calls.push(Call { client: 0, op, called: Micros::ZERO, returned });
        }
        let is_good = name.contains("-good-");
        (name, History::Kv(KeyValue::default(), calls), is_good)
    };
    names.into_iter().map(read).collect()
}

const KEY: &str = "x";

fn call(shown: &Shown) -> Call<KvCall, KvResult> {
    let number = |word: &str| word.parse::<i64>().ok();
    let swap = |old, new| (KvCall::Cas(KEY.into(), old, new), KvResult::Swapped(true));
    let (op, result) = match shown.op.split(' ').collect::<Vec<_>>()[..] {
        ["read"] => {
            (KvCall::Get(KEY.into()), KvResult::Value(shown.result.as_deref().and_then(number)))
        }
        ["write", value] => {
            (KvCall::Put(KEY.into(), number(value).expect("a number")), KvResult::Ok)
        }
        ["cas", old, "to", new] => swap(number(old), number(new).expect("a number")),
        ["acquire"] => swap(Some(0), 1),
        ["release"] => swap(Some(1), 0),
        _ => panic!("unknown operation: {}", shown.op),
    };
    let time = |at: Moment| Micros(at.to_string().parse().expect("a line number"));
    let returned = shown.end.filter(|_| shown.status == Status::Ok).map(|at| (time(at), result));
    Call { client: shown.process as u32, op, called: time(shown.call), returned }
}
