//! Keeps the objects of a long history as JSON text until the checker needs them. A parsed object takes at least 600
//! bytes, and each operation on a bank has one. The steps of a transaction are as large.

use serde_json::{Map, Value};

/// The text of an object that was taken out of a value. An empty object replaces it there.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Packed(Option<Box<str>>);

impl Packed {
    /// Packs the value if it is an object, or else the second element of a pair.
    pub(crate) fn take(value: &mut Value) -> Packed {
        let object = object_in(value);
        // These values survive printing and parsing unchanged.
        let is_plain = |value: &Value| value.is_i64() || value.is_string();
        if !object.as_object().is_some_and(|fields| fields.values().all(is_plain)) {
            return Packed(None);
        }
        Packed::take_whole(object)
    }

    /// Packs any value.
    pub(crate) fn take_whole(value: &mut Value) -> Packed {
        let object = std::mem::replace(value, Value::Object(Map::new()));
        Packed(serde_json::to_string(&object).ok().map(|text| text.as_str().into()))
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// Puts the object back into a copy of the value that it was taken from.
    pub(crate) fn restore(&self, value: &mut Value) {
        if let Some(text) = &self.0 {
            *object_in(value) = text.parse().expect("it was printed as JSON");
        }
    }
}

fn object_in(value: &mut Value) -> &mut Value {
    match value.as_array().map(Vec::len) {
        Some(2) => &mut value[1],
        _ => value,
    }
}
