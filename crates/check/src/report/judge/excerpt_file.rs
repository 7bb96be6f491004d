//! Writes an excerpt as a history of its own.
//!
//! JSON Lines can name the model and the initial value, and keep the original times. Values come from the record's table of
//! them. This module checks that the result is still not linearizable.

use super::{CheckOptions, Checker};
use crate::model::grow_only::GrowOnly;
use crate::model::register::KvCall;
use crate::read::formats::{Parsed, read_any};
use crate::read::overrides::Overrides;
use crate::read::record::{Calls, Shown, Status};
use crate::report::judgement::Answer;
use crate::search::excerpt::{Cuttable, Excerpt};
use serde_json::{Value, json};
use synod_types::words::joined;

/// The title of each excerpt. `synod check --explain` overwrites a file that has it.
pub const EXCERPT_TITLE: &str = "An excerpt by Synod";

impl Checker<'_> {
    /// The operations at `places` as a history. `None` for a run's report, whose models have no such form. `assumed`
    /// describes an initial value that the checker has chosen.
    pub(super) fn excerpt_history(
        &self,
        places: &[usize],
        excerpt: &Excerpt,
        assumed: Option<&str>,
    ) -> Option<String> {
        let (record, model) = (self.record, self.record.kind?);
        let initial = match (&record.calls, assumed) {
            (Calls::Bank(Some(total), _), _) => total.to_string(),
            (_, Some(words)) => self.value(words).to_string(),
            _ => record.initial.to_string(),
        };
        let texts = [("model", model.name()), ("title", EXCERPT_TITLE), ("unit", &record.unit)];
        let head = texts.map(|(name, text)| (name, json!(text).to_string()));
        let mut text = line(head.into_iter().chain([("initial", initial)]));
        for &place in places {
            let shown @ Shown { process, key, call, end, status, .. } = &record.operations[place];
            let mut fields =
                vec![("process", json!(record.processes[*process])), ("op", json!(shown.verb()))];
            fields.extend((model.only_key() != Some(key)).then(|| ("key", json!(key))));
            match shown.op.split_once(' ') {
                Some(("cas", both)) => {
                    fields.extend(["from", "to"].into_iter().zip(self.swap(place, both)?));
                }
                Some((_, value)) => fields.push(("value", self.value(value))),
                None => {}
            }
            fields.extend(self.result(place, excerpt).map(|result| ("result", result)));
            fields.extend((*status != Status::Ok).then(|| ("status", json!(status))));
            let times = [("call", Some(*call)), ("return", *end)].into_iter();
            let times = times.filter_map(|(name, time)| Some((name, time?.to_string())));
            text += &line(fields.into_iter().map(|(name, it)| (name, it.to_string())).chain(times));
        }
        is_violated(&text).then_some(text)
    }

    fn value(&self, words: &str) -> Value {
        let text = words.strip_prefix('“').and_then(|text| text.strip_suffix('”'));
        let text = text.filter(|_| matches!(self.record.calls, Calls::Texts(_)));
        let known = self.record.values.iter().flatten().position(|it| it == words);
        text.map(Value::from)
            .or(known.map(|it| self.original(it as i64)))
            .unwrap_or_else(|| parsed(words))
    }

    fn original(&self, number: i64) -> Value {
        let json = self.record.originals.iter().find(|(_, it)| i64::from(**it) == number);
        json.and_then(|(json, _)| json.parse().ok())
            .unwrap_or_else(|| parsed(&self.record.value(number)))
    }

    /// The two values of a `cas`. One that has failed has no call, so its words must have only one reading.
    fn swap(&self, place: usize, words: &str) -> Option<[Value; 2]> {
        let Calls::Registers(_, calls) = &self.record.calls else { return None };
        match self.record.places.iter().position(|it| *it == place).map(|call| &calls[call].op) {
            Some(&KvCall::Cas(_, from, to)) => {
                Some([from, Some(to)].map(|it| it.map_or(Value::Null, |it| self.original(it))))
            }
            _ => Vec::from_iter(words.split(" to ").map(|it| self.value(it))).try_into().ok(),
        }
    }

    /// The result of an operation, if it has one. A collection has only the elements that the excerpt keeps.
    fn result(&self, place: usize, excerpt: &Excerpt) -> Option<Value> {
        let shown = &self.record.operations[place];
        let words = shown.result.as_deref()?;
        let mut own = excerpt.calls.iter().filter(|call| self.record.places[**call] == place);
        let element = |element: i64| self.original(element);
        Some(match (shown.verb(), &self.record.calls) {
            ("read", Calls::GrowOnly(_, calls)) => {
                let (_, read) = calls[*own.next()?].returned.as_ref()?;
                GrowOnly::keeping(read, excerpt.elements.as_ref()?)?
                    .into_iter()
                    .map(element)
                    .collect()
            }
            ("drain", Calls::Queues(_, calls)) => {
                own.filter_map(|call| calls[*call].returned?.1).map(element).collect()
            }
            ("read", Calls::Bank(..)) => {
                let accounts = words.rsplit_once(" (in all")?.0.split(", ");
                let accounts = accounts.filter_map(|account| account.rsplit_once(": "));
                accounts.map(|(name, balance)| (name, parsed(balance))).collect()
            }
            ("read" | "get" | "dequeue" | "generate" | "echo", _) => self.value(words),
            _ => match words.strip_prefix("token ") {
                Some(token) => json!({ "token": parsed(token) }),
                None if words == "ok" => return None,
                None => json!(matches!(words, "done" | "swapped")),
            },
        })
    }
}

/// The value with this description, for numbers and for `nothing`.
fn parsed(words: &str) -> Value {
    let exact = |words: &str| words.parse::<Value>().ok().filter(|it| *it.to_string() == *words);
    match (words.strip_prefix("the text "), words.strip_prefix("the number ")) {
        _ if words == "nothing" => Value::Null,
        (Some(text), _) => text.into(),
        (_, number) => exact(number.unwrap_or(words)).unwrap_or_else(|| words.into()),
    }
}

/// A JSON object with its fields in this order. It escapes the characters that a terminal would act on.
fn line(fields: impl Iterator<Item = (&'static str, String)>) -> String {
    let fields = joined(fields.map(|(name, value)| format!("\"{name}\": {value}")), ", ");
    let escaped = fields.chars().map(|sign| match sign {
        '\u{7f}'..='\u{9f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => {
            format!("\\u{:04x}", u32::from(sign))
        }
        _ => sign.to_string(),
    });
    format!("{{{}}}\n", String::from_iter(escaped))
}

fn is_violated(text: &str) -> bool {
    let Ok(Parsed::Operations(record)) = read_any(text.as_bytes().into(), Overrides::default())
    else {
        return false;
    };
    let options = CheckOptions { linearizable_only: true, ..CheckOptions::default() };
    let checker = Checker { record: &record, options: &options };
    checker.check_all().linearizable == Some(Answer::No)
}
