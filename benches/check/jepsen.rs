//! The public histories of Jepsen's tools that get a verdict, as calls that porcupine can check too.

use super::made::History;
use super::public_data;
use std::collections::BTreeMap;
use synod::base::Micros;
use synod::check::{
    Balances, Bank, BankCall, Call, CheckOptions, Judgement, KeyValue, KvCall, KvResult, ListCall,
    Moment, Shown, Status, judge_file,
};

/// Each history with its name, and whether it is linearizable. Prints the files that are missing or that Synod refuses.
pub fn histories() -> Vec<(String, History, bool)> {
    let read = |listed: public_data::History| {
        let name = listed.file.strip_prefix("histories/jepsen/")?;
        let text = listed.read().inspect_err(|why| println!("Left out: {why}")).ok()?;
        let terms = CheckOptions { linearizable_only: true, ..CheckOptions::default() };
        let judged = judge_file(text.as_bytes(), &terms);
        let judged = judged.inspect_err(|why| println!("Left out: {name}: {why}")).ok()?;
        let has_operations = judged.transactions.is_none();
        has_operations.then(|| (name.to_owned(), history(&judged), listed.verdict == "yes"))
    };
    public_data::histories().into_iter().filter_map(read).collect()
}

const KEY: &str = "x";

fn history(judged: &Judgement) -> History {
    let operations = judged.operations.iter().filter(|it| it.status != Status::Fail);
    match &*judged.model {
        "set" => {
            let mut members = BTreeMap::new();
            History::Set(operations.map(|it| call(it, set(it, &mut members))).collect())
        }
        "bank" => {
            let reads: Vec<_> =
                operations.filter_map(|it| Some(call(it, (BankCall, balances(it)?)))).collect();
            let (_, first) = reads[0].returned.expect("a read with a response");
            History::Bank(Bank { total: first.total }, reads)
        }
        model => {
            let mut calls: Vec<_> = operations.map(|it| call(it, register(it))).collect();
            if model == "mutex" {
                // The mutex is a register that starts with 0, which means free.
                let op = KvCall::Put(KEY.into(), 0);
                let returned = Some((Micros::ZERO, KvResult::Ok));
                calls.push(Call { client: 0, op, called: Micros::ZERO, returned });
            }
            History::Kv(KeyValue::default(), calls)
        }
    }
}

fn call<O, R>(shown: &Shown, (op, result): (O, R)) -> Call<O, R> {
    let time = |at: Moment| Micros(at.to_string().parse().expect("a line number"));
    let returned = shown.end.filter(|_| shown.status == Status::Ok).map(|at| (time(at), result));
    Call { client: shown.process as u32, op, called: time(shown.call), returned }
}

fn number(word: &str) -> Option<i64> {
    word.parse().ok()
}

fn register(shown: &Shown) -> (KvCall, KvResult) {
    let swap = |old, new| (KvCall::Cas(KEY.into(), old, new), KvResult::Swapped(true));
    match shown.op.split(' ').collect::<Vec<_>>()[..] {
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
    }
}

/// `members` gives each member a number.
fn set<'a>(shown: &'a Shown, members: &mut BTreeMap<&'a str, i64>) -> (ListCall, Option<Vec<i64>>) {
    let mut number = |member| {
        let next = members.len() as i64;
        *members.entry(member).or_insert(next)
    };
    if let Some(member) = shown.op.strip_prefix("add ") {
        return (ListCall::Append(KEY.into(), number(member)), None);
    }
    let read = shown.result.as_deref().unwrap_or_default().trim_matches(['{', '}']);
    let mut read: Vec<i64> = read.split_whitespace().map(number).collect();
    read.sort_unstable();
    (ListCall::Read(KEY.into()), Some(read))
}

/// Reads `0: 5, 1: 5 (in all 10)`. A transfer has no balances.
fn balances(shown: &Shown) -> Option<Balances> {
    let (accounts, _) = shown.result.as_deref()?.split_once(" (")?;
    let each = accounts.split(", ").filter_map(|account| number(account.rsplit(' ').next()?));
    Some(Balances { total: each.clone().map(i128::from).sum(), least: each.min()? })
}
