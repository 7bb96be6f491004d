//! Positions and quizzes. `www/wasm/position-types.d.ts` has the types of the arguments and results.

use super::{plain, to_js};
use crate::position::{self, Analysis, Answers, Position, Question, Reading, quiz};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

/// Reads a position, or `{ protocol, text }`.
///
/// # Errors
/// The source is no position. This holds for all functions that take a source.
#[wasm_bindgen(js_name = read)]
pub fn read_position(source: JsValue) -> Result<JsValue, JsValue> {
    to_js(&reading(source)?)
}

/// Reads a position, and says what can happen next.
///
/// # Errors
/// See `read`.
#[wasm_bindgen]
pub fn future(source: JsValue) -> Result<JsValue, JsValue> {
    #[derive(Serialize)]
    struct Both<'a> {
        #[serde(flatten)]
        reading: &'a Reading,
        #[serde(flatten)]
        answers: Answers,
    }
    let reading = reading(source)?;
    to_js(&Both { reading: &reading, answers: reading.position.future() })
}

/// Says whether a position could happen.
///
/// # Errors
/// See `read`.
#[wasm_bindgen]
pub fn past(source: JsValue) -> Result<JsValue, JsValue> {
    to_js(&reading(source)?.position.past())
}

/// Returns the readings between which the user must choose, if there are any.
///
/// # Errors
/// See `read`.
#[wasm_bindgen]
pub fn readings(source: JsValue) -> Result<JsValue, JsValue> {
    to_js(&reading(source)?.alternatives())
}

/// Returns what `synod analyse --json` prints.
///
/// # Errors
/// See `read`.
#[wasm_bindgen]
pub fn analyse(source: JsValue) -> Result<JsValue, JsValue> {
    to_js(&Analysis::from(reading(source)?))
}

/// Returns what `synod analyse` prints.
///
/// # Errors
/// See `read`.
#[wasm_bindgen(js_name = inWords)]
pub fn in_words(source: JsValue) -> Result<String, JsValue> {
    Ok(Analysis::from(reading(source)?).to_string())
}

/// Builds the run that shows the answer to a question.
///
/// # Errors
/// The answer has no run.
#[wasm_bindgen(js_name = buildRun)]
pub fn build_run(source: JsValue, question: JsValue) -> Result<JsValue, JsValue> {
    let question: Question = argument(question)?;
    let run = reading(source)?.position.run(&question);
    to_js(&run.map_err(|error| thrown("NoRun", &error, &json!({})))?)
}

/// Returns the position after some events of a scenario.
///
/// # Errors
/// That moment is no position.
#[wasm_bindgen(js_name = ofRun)]
pub fn of_run(scenario: JsValue, events: u32, key: Option<String>) -> Result<JsValue, JsValue> {
    to_js(&position::of_run(argument(scenario)?, events, key.as_deref()).map_err(refused)?)
}

/// Makes a quiz.
///
/// # Errors
/// The order is invalid.
#[wasm_bindgen(js_name = quiz)]
pub fn make_quiz(order: JsValue) -> Result<JsValue, JsValue> {
    to_js(&quiz::generate(&argument(order)?).map_err(refused)?)
}

/// Judges a learner's answer in a quiz.
///
/// # Errors
/// The attempt is invalid.
#[wasm_bindgen]
pub fn judge(attempt: JsValue) -> Result<JsValue, JsValue> {
    to_js(&quiz::judge(&argument(attempt)?).map_err(refused)?)
}

/// Decodes the bytes of a file as the native program does.
///
/// # Errors
/// The file is neither UTF-8 nor UTF-16.
#[wasm_bindgen]
pub fn decode(bytes: &[u8]) -> Result<String, JsValue> {
    crate::position::text_of(bytes).map(Into::into).map_err(invalid)
}

fn reading(source: JsValue) -> Result<Reading, JsValue> {
    #[derive(Deserialize)]
    struct Typed {
        protocol: String,
        text: String,
    }
    let source: Value = argument(source)?;
    if source.get("text").is_none() {
        return Position::deserialize(source).map(Reading::from).map_err(invalid);
    }
    let Typed { protocol, text } = Typed::deserialize(source).map_err(invalid)?;
    Reading::of(&protocol, &text).map_err(refused)
}

fn argument<T: DeserializeOwned>(value: JsValue) -> Result<T, JsValue> {
    let value: Value = plain::read(value, "plain objects, lists and values").map_err(invalid)?;
    T::deserialize(value).map_err(invalid)
}

fn refused(error: position::PositionError) -> JsValue {
    thrown("PositionError", &error, &error)
}

fn invalid(error: impl ToString) -> JsValue {
    let fields = json!({ "line": null, "node": null, "cause": error.to_string() });
    thrown("PositionError", &error, &fields)
}

/// A JavaScript `Error` with a name and further fields.
fn thrown(name: &str, message: &impl ToString, fields: &impl Serialize) -> JsValue {
    let error: js_sys::Error = JsValue::from(JsError::new(&message.to_string())).unchecked_into();
    error.set_name(name);
    if let Ok(fields) = to_js(fields) {
        js_sys::Object::assign(&error, fields.unchecked_ref());
    }
    error.into()
}
