//! Converts a protocol's values to JSON that JavaScript reads exactly.

use serde::Serialize;
use serde_json::Value;

pub(super) fn to_value<T: Serialize>(value: &T) -> Value {
    // A view that cannot be written as JSON is a defect of its type, and the error is shown.
    let value = serde_json::to_value(value);
    exact(value.unwrap_or_else(|error| Value::String(error.to_string())))
}

/// A value whose numbers every JSON reader keeps exactly. Numbers that JavaScript would round, such
/// as hashes, become sixteen hexadecimal digits.
pub(super) fn exact(mut value: Value) -> Value {
    make_exact(&mut value);
    value
}

fn make_exact(value: &mut Value) {
    const GREATEST: u64 = (1 << 53) - 1;
    match value {
        Value::Number(number) => {
            if let Some(whole) = number.as_u64().filter(|whole| *whole > GREATEST) {
                *value = Value::String(format!("{whole:016x}"));
            }
        }
        Value::Array(list) => list.iter_mut().for_each(make_exact),
        Value::Object(fields) => fields.values_mut().for_each(make_exact),
        _ => {}
    }
}
