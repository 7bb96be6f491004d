//! Exports the trace of a run.

use super::WebSimulation;
use crate::scenario::{Scenario, ScriptEntry, TraceExport};
use wasm_bindgen::prelude::wasm_bindgen;

/// An export of a trace that is under way. `Simulation.next_slice` continues it.
#[wasm_bindgen(js_name = TraceExport)]
pub struct WebTraceExport(TraceExport);

#[wasm_bindgen(js_class = TraceExport)]
impl WebTraceExport {
    /// The part of the work that is done, from 0 to 1.
    #[wasm_bindgen(getter)]
    pub fn progress(&self) -> f64 {
        self.0.progress()
    }
}

#[wasm_bindgen(js_class = Simulation)]
impl WebSimulation {
    /// Starts to export the trace as JSON Lines. docs/reference/trace.md describes the format.
    pub fn export_json_lines(&self) -> WebTraceExport {
        let script = self.run.script().iter().cloned().map(ScriptEntry).collect();
        let scenario = Scenario { script, ..self.scenario.clone() };
        WebTraceExport(TraceExport::json_lines(self.run.as_ref(), &scenario))
    }

    /// Starts to export the trace as a log for ShiViz.
    pub fn export_shiviz(&self) -> WebTraceExport {
        WebTraceExport(TraceExport::shiviz(self.run.as_ref()))
    }

    /// Returns the next lines of an export, or undefined at its end. A slice may be empty.
    pub fn next_slice(&self, of: &mut WebTraceExport) -> Option<String> {
        of.0.next_slice(self.run.as_ref())
    }
}
