//! Converts errors for JavaScript.

use crate::base::InvalidValue;
use wasm_bindgen::prelude::{JsError, JsValue};

/// A JavaScript `Error` with this name and message, and with the fields of `cause` as properties.
pub(super) fn thrown(name: &str, message: &impl ToString, cause: &InvalidValue) -> JsValue {
    let error = JsValue::from(JsError::new(&message.to_string()));
    let InvalidValue { path, found, expected } = cause;
    for (key, text) in [("name", name), ("path", path), ("found", found), ("expected", expected)] {
        // An Error is an ordinary object: setting a field of it cannot fail.
        let _ = js_sys::Reflect::set(&error, &key.into(), &text.into());
    }
    error
}
