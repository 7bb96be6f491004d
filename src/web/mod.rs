//! The wasm bindings. They only convert between JavaScript values and Rust types.
//!
//! The page loads the texts, the checker, the hunt, positions and each protocol as separate modules. Each is a crate in
//! `crates/wasm` that compiles this folder with the features that it needs, and supplies `crate::registry`.

#[cfg(feature = "check")]
mod check;
#[cfg(feature = "custom")]
mod custom;
#[cfg(any(feature = "runs", feature = "check"))]
mod error;
#[cfg(feature = "hunt")]
mod explore;
#[cfg(feature = "hunt")]
mod hunt;
#[cfg(feature = "text")]
mod inside;
#[cfg(feature = "text")]
mod lab;
#[cfg(feature = "text")]
mod merge;
#[cfg(any(feature = "runs", feature = "position"))]
mod plain;
#[cfg(feature = "position")]
mod position;
#[cfg(feature = "runs")]
mod runs;
#[cfg(feature = "runs")]
mod simulation;
#[cfg(feature = "text")]
mod tabs;
#[cfg(feature = "text")]
mod text;

use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

#[cfg(feature = "check")]
pub use check::{check, check_file, draw_anomaly};
#[cfg(feature = "custom")]
pub use custom::{JsProgram, set_program_from_js};
#[cfg(feature = "hunt")]
pub use explore::{WebExploration, explore_presets, suggested_bounds};
#[cfg(feature = "hunt")]
pub use hunt::{WebHunt, no_return, shrink};
#[cfg(feature = "text")]
pub use lab::{WebTextLab, lab_algorithms};
#[cfg(feature = "runs")]
pub use runs::{JsReport, describe, earlier_default, panic_for_test, protocols, run};
#[cfg(feature = "runs")]
pub use simulation::WebSimulation;
#[cfg(feature = "text")]
pub use tabs::WebTabSync;
#[cfg(feature = "text")]
pub use text::WebTextReplica;

/// Makes a panic print its message and place on the console.
#[wasm_bindgen(start)]
pub fn start() {
    console_error_panic_hook::set_once();
}

/// The version of Synod that this module was built from.
#[wasm_bindgen]
#[must_use]
pub fn version() -> String {
    env!("CARGO_PKG_VERSION").into()
}

/// A value as plain JavaScript objects.
fn to_js<T: Serialize>(value: &T) -> Result<JsValue, JsValue> {
    value.serialize(&Serializer::json_compatible()).map_err(JsValue::from)
}

/// Like `to_js`, for values whose conversion cannot fail: numbers, strings, lists and plain structs.
#[cfg(feature = "text")]
fn shown<T: Serialize>(value: &T) -> JsValue {
    to_js(value).unwrap_or(JsValue::UNDEFINED)
}
