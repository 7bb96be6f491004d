//! Keys and values of any type, as numbers that are fast to compare.

use crate::read::compact::Compact;
use crate::read::values::{long_integer, whole};
use serde_json::Value;
use std::collections::BTreeMap;

/// An integer from 0 stands for itself. A negative number is the complement of an index into [`Atoms`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Atom(i64);

/// The keys and values that are not integers from 0.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Atoms {
    values: Vec<Value>,
    by_encoding: BTreeMap<Box<[u8]>, Atom>,
    negative_integers: BTreeMap<i64, Atom>,
}

impl Atoms {
    #[inline]
    pub(super) fn intern(&mut self, value: Compact<'_>) -> Atom {
        match value.as_i64() {
            Some(number @ 0..) => Atom(number),
            _ => self.intern_other(value),
        }
    }

    fn intern_other(&mut self, compact: Compact<'_>) -> Atom {
        if let Some(known) = self.by_encoding.get(compact.encoding()) {
            return *known;
        }
        let (value, next) = (compact.to_value(), Atom(!(self.values.len() as i64)));
        // An integer can be written in several ways.
        let atom = match whole(&value).or_else(|| long_integer(&value)) {
            Some(number @ 0..) => Atom(number),
            Some(number) => *self.negative_integers.entry(number).or_insert(next),
            None => *self.by_encoding.entry(compact.encoding().into()).or_insert(next),
        };
        if atom == next {
            self.values.push(value);
        }
        atom
    }

    /// Whether a value is this atom. For a text, that is faster than interning it.
    #[inline]
    pub(super) fn is(&mut self, atom: Atom, value: Compact<'_>) -> bool {
        let text = (atom.0 < 0).then(|| self.values[!atom.0 as usize].as_str()).flatten();
        text.is_some_and(|text| value.as_bytes() == Some(text.as_bytes()))
            || self.intern(value) == atom
    }

    pub(super) fn value(&self, atom: Atom) -> Value {
        match atom.0 {
            number @ 0.. => number.into(),
            other => self.values[!other as usize].clone(),
        }
    }
}

/// A value as one line of EDN, without control characters. Reading it gives the same value.
pub(crate) fn edn_text(value: &Value) -> String {
    match value {
        Value::Null => "nil".to_owned(),
        Value::String(text) => keyword_or_string(text),
        Value::Array(items) => {
            format!("[{}]", items.iter().map(edn_text).collect::<Vec<_>>().join(" "))
        }
        Value::Object(fields) => {
            let field = |(name, value): (&String, _)| {
                format!("{} {}", keyword_or_string(name), edn_text(value))
            };
            format!("{{{}}}", fields.iter().map(field).collect::<Vec<_>>().join(", "))
        }
        other => other.to_string(),
    }
}

fn keyword_or_string(text: &str) -> String {
    let is_plain = |sign: char| sign.is_alphanumeric() || "-_./?!*+".contains(sign);
    if text.strip_prefix(':').is_some_and(|name| !name.is_empty() && name.chars().all(is_plain)) {
        return text.to_owned();
    }
    let escaped = |sign: char| match sign {
        '"' | '\\' => format!("\\{sign}"),
        '\n' => "\\n".to_owned(),
        _ if sign.is_control() => format!("\\u{:04x}", u32::from(sign)),
        _ => sign.to_string(),
    };
    format!("\"{}\"", text.chars().map(escaped).collect::<String>())
}
