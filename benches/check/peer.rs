//! Runs porcupine through a small driver program, which reads one operation per line.

use super::made::History;
use std::fmt::Write;
use std::path::PathBuf;
use std::process::Command;
use synod::check::{Call, KvCall, KvResult, ListCall, TextCall};

/// The compiled form of benches/peers/porcupine/main.go.
pub struct Peer {
    program: PathBuf,
}

impl Peer {
    /// The program that `SYNOD_PORCUPINE` names, or why there is none.
    pub fn find() -> Result<Peer, String> {
        let program = PathBuf::from(std::env::var_os("SYNOD_PORCUPINE").unwrap_or_default());
        if !program.is_file() {
            return Err("SYNOD_PORCUPINE names no program".to_owned());
        }
        Ok(Peer { program })
    }

    /// Its best time in seconds, and its verdict: none where it has none after a while.
    pub fn measure(&self, history: &History) -> Option<(f64, Option<bool>)> {
        let file = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("porcupine-history.txt");
        std::fs::write(&file, lines(history)).ok()?;
        let output = Command::new(&self.program).arg(&file).output().ok()?;
        let said = String::from_utf8(output.stdout).ok()?;
        let (time, verdict) = said.trim().split_once(' ')?;
        let verdict = match verdict {
            "Ok" => Some(true),
            "Illegal" => Some(false),
            _ => None,
        };
        Some((time.parse().ok()?, verdict))
    }
}

/// A line each: client, call, return or -, verb, key, two arguments, result; words apart by tabs.
fn lines(history: &History) -> String {
    let number = |value: Option<i64>| value.map_or("nil".to_owned(), |value| value.to_string());
    match history {
        History::Kv(_, calls) => lines_of(calls, |op, result| {
            let result = match result {
                Some(KvResult::Value(value)) => number(*value),
                Some(KvResult::Swapped(swapped)) => swapped.to_string(),
                _ => "ok".to_owned(),
            };
            match op {
                KvCall::Put(key, value) => format!("put\t{key}\t\t{value}\t{result}"),
                KvCall::Get(key) => format!("get\t{key}\t\t\t{result}"),
                KvCall::Cas(key, old, new) => {
                    format!("cas\t{key}\t{}\t{new}\t{result}", number(*old))
                }
                KvCall::Delete(key) => format!("put\t{key}\t\tnil\t{result}"),
            }
        }),
        History::Text(_, calls) => lines_of(calls, |op, read| match op {
            TextCall::Get(key) => {
                format!("text-get\t{key}\t\t\t{}", read.and_then(Option::as_deref).unwrap_or(""))
            }
            TextCall::Put(key, text) => format!("text-put\t{key}\t\t{text}\t"),
            TextCall::Append(key, text) => format!("text-append\t{key}\t\t{text}\t"),
        }),
        History::Set(calls) => lines_of(calls, |op, read| match op {
            ListCall::Append(key, value) => format!("set-add\t{key}\t\t{value}\t"),
            ListCall::Read(key) => {
                let members = read.into_iter().flatten().flatten().map(i64::to_string);
                format!("set-read\t{key}\t\t\t{}", members.collect::<Vec<_>>().join(" "))
            }
        }),
        History::Bank(bank, calls) => lines_of(calls, |_, read| {
            let read = read.map_or(String::new(), |read| format!("{} {}", read.total, read.least));
            format!("bank-read\t\t\t{}\t{read}", bank.total)
        }),
    }
}

/// `words` gives the part of a line that starts with the verb.
fn lines_of<O, R>(calls: &[Call<O, R>], words: impl Fn(&O, Option<&R>) -> String) -> String {
    let mut text = String::new();
    for Call { client, op, called, returned } in calls {
        let end = returned.as_ref().map_or("-".to_owned(), |(at, _)| at.0.to_string());
        let words = words(op, returned.as_ref().map(|(_, result)| result));
        let _ = writeln!(text, "{client}\t{}\t{end}\t{words}", called.0);
    }
    text
}
