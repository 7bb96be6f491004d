//! What free play needs of a run: changes of the script, the clients, and checks that stay cheap in a long run.

use super::super::runs::{action_error, scenario_error};
use super::super::{plain, to_js};
use super::WebSimulation;
use crate::scenario::{self, SCRIPT_MAX, ScenarioError, ScriptEntry};
use serde_json::{Map, Value};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

#[wasm_bindgen(js_class = Simulation)]
impl WebSimulation {
    /// The entries of the script from index `from` up to, not including, `to`.
    ///
    /// # Errors
    /// When an entry cannot cross to JavaScript, which is a defect.
    #[wasm_bindgen(unchecked_return_type = "Scenario['script']")]
    pub fn script(&self, from: usize, to: usize) -> Result<JsValue, JsValue> {
        let entries = self.run.script().iter().take(to).skip(from).cloned();
        to_js(&entries.map(ScriptEntry).collect::<Vec<_>>())
    }

    /// Replaces the entries of the script from index `from` on. The run is then the same as if it had begun with the new
    /// script. It forgets the events from the time of the first changed entry on, and goes back if it had reached them.
    ///
    /// # Errors
    /// An `Error` with `path`, `found` and `expected` when an entry is invalid or out of order, or the script is too long.
    pub fn replace_script(
        &mut self,
        from: usize,
        #[wasm_bindgen(unchecked_param_type = "Scenario['script']")] entries: JsValue,
    ) -> Result<(), JsValue> {
        let entries = plain::read(entries, "a list of script entries")
            .and_then(scenario::read_entries)
            .map_err(scenario_error)?;
        let length = from.saturating_add(entries.len());
        if length > SCRIPT_MAX {
            let expected = format!("at most {SCRIPT_MAX} entries");
            return Err(scenario_error(ScenarioError::new("script", length.to_string(), expected)));
        }
        self.run.replace_script(from, entries).map_err(action_error)
    }

    /// The event of a script entry; undefined unless it is recorded.
    pub fn event_of_entry(&self, entry: usize) -> Option<u32> {
        self.run.event_of_entry(entry)
    }

    /// An action as a sentence without its full stop.
    ///
    /// # Errors
    /// An `Error` with `path`, `found` and `expected` when it is no action.
    pub fn sentence(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Action")] action: JsValue,
    ) -> Result<String, JsValue> {
        let action = plain::read::<Map<String, Value>>(action, "an action")
            .and_then(|object| scenario::read_action("", object))
            .map_err(scenario_error)?;
        Ok(self.run.sentence(&action))
    }

    /// How far the run has come by now: the script entries that are played, the responses that clients have accepted, and
    /// the events and messages that it has used of its budget.
    ///
    /// # Errors
    /// Never: all of it are plain numbers.
    #[wasm_bindgen(
        unchecked_return_type = "{ played: number; responses: number; used: number; budget: number }"
    )]
    pub fn progress(&self) -> Result<JsValue, JsValue> {
        to_js(&self.run.progress())
    }

    /// The state of each client now: its links, and the request for which it waits.
    ///
    /// # Errors
    /// When a client cannot cross to JavaScript, which is a defect.
    #[wasm_bindgen(unchecked_return_type = "unknown[]")]
    pub fn clients(&self) -> Result<JsValue, JsValue> {
        to_js(&self.run.client_summaries())
    }

    /// A client's last eight requests up to now with their results, oldest first.
    ///
    /// # Errors
    /// When a request cannot cross to JavaScript, which is a defect.
    #[wasm_bindgen(unchecked_return_type = "unknown[]")]
    pub fn requests(&self, client: u32) -> Result<JsValue, JsValue> {
        to_js(&self.run.last_requests(client))
    }

    /// The part of `report` that judges the clients' history. It has the `history` only if an operation is blamed.
    ///
    /// # Errors
    /// When the history cannot cross to JavaScript, which is a defect.
    #[wasm_bindgen(
        unchecked_return_type = "Pick<Report, 'linearizable' | 'blame' | 'blamed' | 'history' | 'notes'>"
    )]
    pub fn check_history(&self) -> Result<JsValue, JsValue> {
        to_js(&scenario::check_history(self.run.as_ref()))
    }

    /// The notes of `report` on script entries that have had no effect.
    pub fn script_notes(&self) -> Vec<String> {
        scenario::script_notes(self.run.as_ref())
    }

    /// A note if the run can meet a rule that a later format version has changed.
    pub fn earlier_rules(&self) -> Option<String> {
        scenario::earlier_rules(&self.scenario, self.run.as_ref())
    }

    /// An independent copy of the run at the same moment.
    pub fn copy(&self) -> WebSimulation {
        WebSimulation { scenario: self.scenario.clone(), run: self.run.copy(), numbers: Vec::new() }
    }
}
