//! The judge of histories.

use super::error::thrown;
use super::to_js;
use crate::base::InvalidValue;
use crate::check::raft::{Input, Logs, Runs, examine_with_states};
use crate::check::transactions::{Consistency, Example, Workload};
use crate::check::workloads::{Folder, examine_folder};
use crate::check::{Budget, CheckOptions, Examination, FORMS, Kind, Limits};
use js_sys::{ArrayBuffer, Date, Function, Object, Reflect, Uint8Array};
use serde::Deserialize;
use serde::de::{IntoDeserializer, value};
use serde_json::{Value, json};
use std::borrow::Cow;
use wasm_bindgen::prelude::{JsCast, JsError, JsValue, wasm_bindgen};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"import type { AnomalyExample, Judgement } from "./types.js";
/** What judging may take: steps of each search, milliseconds of all together, and megabytes. What is left out has a
 * default. Without `sequential_steps`, the search for sequential consistency after a violation is brief.
 * `model` and `initial` override those of the history. `workload` and `may_have_initial` are what the other
 * files of a Jepsen or Maelstrom test say about its history; `checkFolder` finds them itself.
 * For transactions, `consistency` names the isolation levels, `anomalies` what else to forbid, and `allow` what to allow,
 * each with commas.
 * `progress` gets the part of the work that is done, from 0 to 1. */
export interface CheckOptions {
  steps?: number; sequential_steps?: number; megabytes?: number; milliseconds?: number;
  model?: string | null; initial?: unknown; linearizable_only?: boolean;
  workload?: string | null; may_have_initial?: boolean;
  consistency?: string | null; anomalies?: string | null; allow?: string | null; progress?: (done: number) => void;
}
/** The files of a folder, by their paths in it. */
export type FolderFiles = Record<string, Uint8Array | ArrayBuffer | string | undefined>;"#;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Options {
    steps: Option<u32>,
    sequential_steps: Option<u32>,
    megabytes: Option<u16>,
    milliseconds: Option<u32>,
    model: Option<String>,
    initial: Value,
    linearizable_only: bool,
    workload: Option<Kind>,
    may_have_initial: bool,
    consistency: Option<String>,
    anomalies: Option<String>,
    allow: Option<String>,
    #[serde(with = "serde_wasm_bindgen::preserve")]
    progress: JsValue,
}

impl Options {
    /// The model, unless it is a workload of transactions.
    fn kind(&self) -> Result<Option<Kind>, InvalidValue> {
        let name = self.model.as_deref().filter(|name| Workload::named(name).is_none());
        let kind = name.map(|name| Kind::deserialize(name.into_deserializer()));
        kind.transpose().map_err(|error: value::Error| invalid_options(&error))
    }

    fn consistency(&self) -> Result<Consistency, InvalidValue> {
        let mut consistency = Consistency::default();
        if let Some(levels) = &self.consistency {
            consistency = levels.parse()?;
        }
        if let Some(anomalies) = &self.anomalies {
            consistency = consistency.forbidding(anomalies)?;
        }
        if let Some(anomalies) = &self.allow {
            consistency = consistency.allowing(anomalies)?;
        }
        Ok(consistency)
    }
}

fn invalid_options(error: &dyn ToString) -> InvalidValue {
    let expected = "steps, sequential_steps, megabytes and milliseconds as whole numbers, a model's name, \
        and consistency, anomalies and allow as strings with commas";
    InvalidValue::new("options", error.to_string(), expected)
}

/// Judges a history, in any of the forms of docs/reference/history.md.
///
/// # Errors
/// An `Error` whose `path`, `found` and `expected` say where the text is no history.
#[wasm_bindgen(unchecked_return_type = "Judgement")]
pub fn check(
    text: String,
    #[wasm_bindgen(unchecked_optional_param_type = "CheckOptions")] options: JsValue,
) -> Result<JsValue, JsValue> {
    check_file(text.into_bytes(), options)
}

/// The same for the bytes of a file, which may be in UTF-8 or UTF-16, and packed with gzip.
///
/// # Errors
/// As `check`; or the file is in another encoding.
#[wasm_bindgen(js_name = checkFile, unchecked_return_type = "Judgement")]
pub fn check_file(
    #[wasm_bindgen(unchecked_param_type = "Uint8Array | ArrayBuffer | number[]")] bytes: Vec<u8>,
    #[wasm_bindgen(unchecked_optional_param_type = "CheckOptions")] options: JsValue,
) -> Result<JsValue, JsValue> {
    judge_with(options, |terms| examine_with_states(Cow::Owned(bytes), terms))
}

/// Judges the folder of a Jepsen or Maelstrom test, as `synod check` does. `name` should include the folder above it, as in
/// `g-set/1`: that may name the workload. `history` chooses the file to judge; by default the judge chooses.
///
/// # Errors
/// As `checkFile`; or the folder has no history.
#[wasm_bindgen(js_name = checkFolder, unchecked_return_type = "Judgement")]
pub fn check_folder(
    name: &str,
    #[wasm_bindgen(unchecked_param_type = "FolderFiles")] files: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "CheckOptions")] options: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "string")] history: JsValue,
) -> Result<JsValue, JsValue> {
    let mut folder = Folder::new(name);
    for path in Folder::paths() {
        if let Some(bytes) = bytes_in(&files, &path).map_err(history_error)? {
            folder.insert(&path, bytes);
        }
    }
    if let Some(path) = history.as_string() {
        folder.choose_history(&path);
    }
    judge_with(options, |terms| examine_folder(folder, terms))
}

/// The content of a file in `FolderFiles`, if it is there.
fn bytes_in(files: &JsValue, path: &str) -> Result<Option<Vec<u8>>, InvalidValue> {
    let wrong = |path, expected| InvalidValue::new(path, "another kind of value", expected);
    let file = Reflect::get(files, &path.into())
        .map_err(|_| wrong("files", "an object with the content of each file"))?;
    if file.is_undefined() {
        return Ok(None);
    }
    let file = if file.has_type::<ArrayBuffer>() { Uint8Array::new(&file).into() } else { file };
    let bytes = file.dyn_ref::<Uint8Array>().map(Uint8Array::to_vec);
    let bytes = bytes.or_else(|| file.as_string().map(String::into_bytes));
    bytes.map(Some).ok_or_else(|| wrong(path, "a Uint8Array or a string"))
}

/// The paths of the files that `checkFolder` may read, and how many bytes it needs of each one other than the history.
/// That number can be higher once the start of the history is given.
#[wasm_bindgen(js_name = folderFiles, unchecked_return_type = "{ paths: string[]; start_bytes: number }")]
pub fn folder_files(history_start: Option<Vec<u8>>) -> Result<JsValue, JsValue> {
    let start_bytes = Folder::bytes_needed(&history_start.unwrap_or_default());
    to_js(&json!({ "paths": Vec::from_iter(Folder::paths()), "start_bytes": start_bytes }))
}

/// Returns the path of the history in a folder whose files have these sizes.
///
/// # Errors
/// The folder has no history.
#[wasm_bindgen(js_name = historyInFolder)]
pub fn history_in_folder(
    #[wasm_bindgen(unchecked_param_type = "Record<string, number>")] sizes: &Object,
) -> Result<String, JsValue> {
    let size_of = |path: &str| Some(Reflect::get(sizes, &path.into()).ok()?.as_f64()? as u64);
    Folder::find_history(size_of).map_err(history_error)
}

/// Reads the options, calls a judge with them, and converts its result.
fn judge_with(
    options: JsValue,
    judge: impl FnOnce(&CheckOptions<'_>) -> Result<Examination, InvalidValue>,
) -> Result<JsValue, JsValue> {
    let options: Option<Options> = serde_wasm_bindgen::from_value(options)
        .map_err(|error| history_error(invalid_options(&error)))?;
    let options = options.unwrap_or_default();
    let mut budget = Budget::default();
    let set = |limits: &mut Limits, steps: Option<u32>| {
        limits.steps = steps.map_or(limits.steps, u64::from);
        let bytes = options.megabytes.map(|megabytes| usize::from(megabytes) << 20);
        limits.bytes = bytes.unwrap_or(limits.bytes);
    };
    set(&mut budget.linear, options.steps);
    set(&mut budget.sequential, options.sequential_steps);
    let until = options.milliseconds.map(|span| Date::now() + f64::from(span));
    let on_progress = |done: f64| {
        if let Some(progress) = options.progress.dyn_ref::<Function>() {
            // An error in the display of progress must not cost the verdict.
            let _ = progress.call1(&JsValue::NULL, &done.into());
        }
    };
    let terms = CheckOptions {
        model: options.kind().map_err(history_error)?,
        initial: &options.initial,
        linearizable_only: options.linearizable_only,
        budget,
        go_on: &|_| until.is_none_or(|until| Date::now() < until),
        on_progress: &on_progress,
        workload: options.workload,
        may_have_initial: options.may_have_initial && options.initial.is_null(),
        brief_sequential: options.sequential_steps.is_none(),
        consistency: options.consistency().map_err(history_error)?,
        transactions: options.model.as_deref().and_then(Workload::named),
        ..CheckOptions::default()
    };
    to_js(&judge(&terms).map_err(history_error)?)
}

/// The runs of a Raft in some logs. Each is recorded only when the page asks for it.
#[wasm_bindgen]
pub struct RaftLogs {
    files: Vec<(String, Vec<u8>)>,
    runs: Runs,
}

#[wasm_bindgen]
impl RaftLogs {
    /// Checks all runs. A name may be a path. Files without states are left out. `progress` gets the number of runs so far.
    ///
    /// # Errors
    /// An `Error` whose message says what to print, if no file has states.
    #[wasm_bindgen(constructor)]
    pub fn new(
        names: Vec<String>,
        files: Vec<Uint8Array>,
        progress: Option<Function>,
    ) -> Result<RaftLogs, JsError> {
        if names.is_empty() || names.len() != files.len() {
            return Err(JsError::new("Give at least one file, and a name for each."));
        }
        let files = Vec::from_iter(names.into_iter().zip(files.iter().map(Uint8Array::to_vec)));
        // An error in the display of progress must not cost the verdict.
        let tell =
            |runs: usize| drop(progress.as_ref().map(|it| it.call1(&JsValue::NULL, &runs.into())));
        let runs = Runs::check(&inputs_of(&files), &tell);
        if runs.runs.is_empty() {
            let refusal = Logs::read([(files[0].0.clone(), &files[0].1[..])]).err();
            return Err(JsError::new(&refusal.map_or(runs.notes().concat(), |it| it.to_string())));
        }
        Ok(RaftLogs { files, runs })
    }

    /// The table of runs as JSON, with the worst first.
    pub fn list(&self) -> String {
        self.runs.table().to_string()
    }

    /// The recording of a run in that table, as JSON.
    ///
    /// # Errors
    /// An `Error` whose message names the line that cannot be checked, and says what to print.
    pub fn recording(&self, index: usize) -> Result<String, JsError> {
        let run = *self.runs.ranked().get(index).ok_or(JsError::new("There is no such run."))?;
        let logs = run.logs(&inputs_of(&self.files));
        let logs = logs.map_err(|refusal| JsError::new(&refusal.to_string()))?;
        Ok(logs.recording(&logs.run.check()).to_string())
    }
}

/// A single file is meant as a log, whatever its name is.
fn inputs_of(files: &[(String, Vec<u8>)]) -> Vec<Input<'_>> {
    let inputs = files.iter().map(|(name, bytes)| Input::of_bytes(name.clone(), bytes));
    inputs.map(|input| Input { is_optional: files.len() > 1, ..input }).collect()
}

/// The formats that `check` reads, as a phrase for error messages.
#[wasm_bindgen(js_name = historyFormats)]
pub fn history_formats() -> String {
    FORMS.to_owned()
}

fn history_error(invalid: InvalidValue) -> JsValue {
    thrown("HistoryError", &invalid, &invalid)
}

/// Draws the example of an anomaly of transactions as SVG. A narrow drawing fits a phone.
///
/// # Errors
/// If `example` is not the `example` of an anomaly in a judgement.
#[wasm_bindgen(js_name = drawAnomaly)]
pub fn draw_anomaly(
    #[wasm_bindgen(unchecked_param_type = "AnomalyExample")] example: JsValue,
    narrow: Option<bool>,
) -> Result<String, JsValue> {
    let example: Example = serde_wasm_bindgen::from_value(example)?;
    Ok(example.to_svg(narrow.unwrap_or_default()))
}
