//! Converts a parsed log to a [`Record`].

use super::document::{Ending, Entry, Kind, OPERATIONS_MAX};
use super::formats::Overrides;
use super::log::{Log, Logged, Outcome};
use super::reading::Reading;
use super::recognise::{Features, Sample, first_mismatch, recognise};
use super::record::{Form, Ranks, Record};
use crate::base::InvalidValue;
use serde_json::Value;

/// How a log is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Written {
    /// In lines.
    Lines,
    /// In maps.
    Maps,
}

/// Converts a log. Infers the model unless the user has chosen one.
pub(super) fn record(
    log: &Log,
    written: Written,
    overrides: Overrides<'_>,
) -> Result<Record, InvalidValue> {
    if log.operations.len() > OPERATIONS_MAX {
        let found = format!("{} operations", log.operations.len());
        return Err(InvalidValue::new("", found, format!("{OPERATIONS_MAX} at the most")));
    }
    let keyed = is_keyed(log)?;
    let model = match overrides.model {
        Some(model) => model,
        None => recognise(&features(log, keyed)).map_err(|invalid| {
            let odd = first_mismatch(log.operations.iter().map(|logged| sign(log, logged, keyed)));
            odd.map_or(invalid, |(place, odd)| {
                let line = log.lines[log.operations[place].call];
                InvalidValue { path: format!("line {line}"), ..odd }
            })
        })?,
    };
    // If a line has several events, event numbers serve as times instead of line numbers.
    let in_lines = log.lines.is_sorted_by(|one, next| one < next);
    let moment = |at: usize| if in_lines { log.lines[at] } else { at + 1 };
    let reading = Reading::all(model, overrides.initial, Ranks::Given, |reading| {
        for (n, logged) in log.operations.iter().enumerate() {
            let mut entry = entry(log, logged, keyed);
            entry.call = moment(logged.call).into();
            entry.end = logged.end.map(|end| moment(end).into());
            let line = log.lines[logged.end.unwrap_or(logged.call)];
            let at =
                |invalid: InvalidValue| InvalidValue { path: format!("line {line}"), ..invalid };
            reading.take(n, &entry).map_err(at)?;
        }
        Ok(())
    })?;
    let form = match (written, model) {
        (Written::Lines, Kind::CasRegister) if !keyed => Form::RegisterLog,
        (Written::Lines, _) => Form::Log,
        (Written::Maps, Kind::TextStore) => Form::TextLog,
        (Written::Maps, _) => Form::Operations,
    };
    Ok(reading.finish(form, if in_lines { "line" } else { "" }.to_owned()))
}

/// Whether every argument is a pair of a key and a value, as in Jepsen's independent tests: `[7 nil]` reads key 7, and
/// `[7 [1 2]]` is a compare-and-swap. Results then have their key too.
fn is_keyed(log: &Log) -> Result<bool, InvalidValue> {
    let is_pair = |value: &Value| value.as_array().is_some_and(|parts| parts.len() == 2);
    let has_key = |Logged { argument, verb, .. }: &Logged| {
        is_pair(argument) && (log.verbs[*verb] != "cas" || is_pair(&argument[1]))
    };
    if log.operations.is_empty() || !log.operations.iter().all(has_key) {
        return Ok(false);
    }
    let repeats_key = |Logged { argument, answer, .. }: &Logged| {
        answer.is_null() || is_pair(answer) && answer[0] == argument[0]
    };
    match log.operations.iter().find(|logged| !repeats_key(logged)) {
        None => Ok(true),
        // Taking the pairs as values would report a violation that is not there.
        Some(logged @ Logged { argument, answer, end: Some(end), .. })
            if argument[1].is_null() && !answer.is_array() =>
        {
            let expected = format!("a result with its key: [{} value]", argument[0]);
            Err(InvalidValue::new(
                format!("line {}", log.lines[*end]),
                logged.unpacked()[1].to_string(),
                expected,
            ))
        }
        Some(_) => Ok(false),
    }
}

fn features(log: &Log, keyed: bool) -> Features<'_> {
    let mut features = Features::of(log.verbs.iter().map(String::as_str).collect());
    for logged in &log.operations {
        let (verb, argument, answer) = sign(log, logged, keyed);
        features.see(verb, argument, answer);
    }
    features
}

fn sign<'a>(log: &'a Log, logged: &'a Logged, keyed: bool) -> Sample<'a> {
    let [argument, answer] = [&logged.argument, &logged.answer].map(|value| match keyed {
        true => value.get(1).unwrap_or(&Value::Null),
        false => value,
    });
    (log.verbs[logged.verb].as_str(), argument, answer)
}

/// Converts an operation to an entry of a document. The caller sets its times.
fn entry(log: &Log, logged: &Logged, keyed: bool) -> Entry {
    let part = |value: &mut Value, n: usize| value.get_mut(n).map(Value::take);
    let [mut argument, mut answer] = logged.unpacked();
    let (key, argument, answer) = match keyed {
        false => (logged.key.clone(), argument, answer),
        true => {
            let key = part(&mut argument, 0);
            let [argument, answer] = [&mut argument, &mut answer].map(|pair| part(pair, 1));
            (key, argument.unwrap_or_default(), answer.unwrap_or_default())
        }
    };
    let verb = log.verbs[logged.verb].as_str();
    let mut entry = Entry {
        id: None,
        process: Value::String(log.processes[logged.process].clone()),
        op: verb.to_owned(),
        key,
        value: None,
        from: None,
        to: None,
        call: 0.into(),
        end: None,
        result: Some(answer),
        status: Some(match logged.outcome {
            Outcome::Done => Ending::Ok,
            Outcome::Failed => Ending::Fail,
            Outcome::Open => Ending::Unknown,
        }),
    };
    match (verb, argument) {
        ("cas", Value::Array(mut values)) if values.len() == 2 => {
            entry.to = values.pop();
            entry.from = values.pop();
            entry.result = Some(Value::Bool(true));
        }
        (_, argument) => entry.value = Some(argument),
    }
    entry
}
