//! Writes JSON values as EDN.

use serde_json::Value;
use std::fmt::{self, Display, Formatter};

/// A value that displays as EDN. The keys of its maps stay strings.
pub struct Edn<'a>(pub &'a Value);

impl Display for Edn<'_> {
    fn fmt(&self, out: &mut Formatter) -> fmt::Result {
        match self.0 {
            Value::Null => out.write_str("nil"),
            Value::Array(items) => {
                out.write_str("[")?;
                for (index, item) in items.iter().enumerate() {
                    out.write_str(if index == 0 { "" } else { " " })?;
                    Edn(item).fmt(out)?;
                }
                out.write_str("]")
            }
            Value::Object(fields) => {
                let fields: Vec<_> = fields
                    .iter()
                    .map(|(key, value)| format!("{} {}", string(key), Edn(value)))
                    .collect();
                write!(out, "{{{}}}", fields.join(", "))
            }
            // Clojure reads numbers, booleans and strings as JSON spells them.
            scalar => scalar.fmt(out),
        }
    }
}

pub fn string(text: &str) -> String {
    Value::from(text).to_string()
}
