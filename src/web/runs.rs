//! Lists and describes the protocols, and runs a scenario to its end.

use super::error::thrown;
use super::{plain, to_js};
use crate::registry;
use crate::scenario::{BUDGET, Opened, ScenarioError};
use crate::sim::OverBudget;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"import type { Action, MessageDetail, NodeDetail, ProtocolInfo, Report, Scenario, Tally, TraceEvent, ViolationRecord } from "./types.js";"#;

/// The names of the protocols.
#[wasm_bindgen]
#[must_use]
pub fn protocols() -> Vec<String> {
    registry().protocols().map(str::to_owned).collect()
}

/// Describes a protocol: its roles, messages, options and mutants.
///
/// # Errors
/// When there is no protocol of that name.
#[wasm_bindgen(unchecked_return_type = "ProtocolInfo")]
pub fn describe(protocol: &str) -> Result<JsValue, JsValue> {
    to_js(&registry().describe(protocol).map_err(scenario_error)?)
}

/// Runs a scenario to its end.
///
/// # Errors
/// An `Error` whose `path`, `found` and `expected` say where the scenario is wrong.
#[wasm_bindgen]
pub fn run(
    #[wasm_bindgen(unchecked_param_type = "Partial<Scenario>")] scenario: JsValue,
) -> Result<JsReport, JsValue> {
    let report = open_scenario(scenario)?.finish().map_err(scenario_error)?;
    Ok(to_js(&report)?.into())
}

/// For a scenario of format version 1 whose run depends on a default that has changed: which default Synod plays.
///
/// # Errors
/// An `Error` whose `path`, `found` and `expected` say where the scenario is wrong.
#[wasm_bindgen(
    unchecked_return_type = "{ option: string; value: boolean; played: boolean; text: string } | null"
)]
pub fn earlier_default(
    #[wasm_bindgen(unchecked_param_type = "Partial<Scenario>")] scenario: JsValue,
) -> Result<JsValue, JsValue> {
    let mut opened = open_scenario(scenario)?;
    if opened.is_ambiguous() {
        // A run that is too long is compared as far as it got.
        let _ = opened.run.advance(opened.scenario.until);
    }
    to_js(&opened.earlier_default())
}

/// Panics on purpose. Tests use it to check that the page recovers.
#[wasm_bindgen]
pub fn panic_for_test() {
    panic!("a panic asked for by a test");
}

#[wasm_bindgen]
extern "C" {
    /// A report, as TypeScript knows it.
    #[wasm_bindgen(typescript_type = "Report")]
    pub type JsReport;
}

pub(super) fn open_scenario(scenario: JsValue) -> Result<Opened, JsValue> {
    plain::read(scenario, "plain objects, lists and values")
        .and_then(|document| registry().open(document, BUDGET))
        .map_err(scenario_error)
}

pub(super) fn scenario_error(invalid: ScenarioError) -> JsValue {
    let place = if invalid.path.is_empty() { "the scenario: " } else { "" };
    thrown("ScenarioError", &format!("{place}{invalid}"), &invalid)
}

/// The error for a valid action that cannot be done at this moment of the run.
pub(super) fn action_error(invalid: ScenarioError) -> JsValue {
    thrown("ActionError", &invalid, &invalid)
}

pub(super) fn budget_error(over: OverBudget) -> JsValue {
    let expected = format!("at most {} events and messages", over.budget);
    thrown("BudgetError", &over, &ScenarioError::new("", "a longer run", expected))
}
