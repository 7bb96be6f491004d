//! The search of every run within bounds, as a worker of the page drives it.

use super::hunt::read;
use super::runs::scenario_error;
use super::to_js;
use crate::hunt::explore::{Bounds, Search, presets};
use js_sys::Function;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** Which runs a search covers. `ballots` is for Paxos; `terms`, `writes` and `candidates` are for Raft. */
export interface ExploreBounds {
  protocol: string; mutant?: string | null; options?: object; nodes?: number; crashes?: boolean;
  timers?: string[]; properties?: string[];
  ballots?: number[]; terms?: number; writes?: number; candidates?: number[];
}
/** Named bounds. A large preset takes too long for the page, unless one of the mutants that it shows is chosen. */
export interface ExplorePreset { name: string; title: string; bounds: ExploreBounds; is_large: boolean; shows: string[]; }
/** `states`, `waiting`, `levels` and `facts` count the current pass. `visited` counts the states of all passes. */
export interface ExploreProgress {
  stage: "searching" | "checking" | "shortening" | "done";
  pass: number; states: number; waiting: number; levels: number[]; facts: number;
  visited: number; handler_calls: number; memory_mb: number;
}
export interface ExploreOutcome {
  verdict: "violated" | "holds" | "unfinished";
  cause: null | "memory" | "stopped" | "endless" | "clock" | "chance" | "no_witness" | "not_replayed";
  headline: string; summary: string; within: string[]; notes: string[]; properties: string[];
  progress: ExploreProgress;
  counterexample: null | { scenario: Partial<Scenario>; property: string; text: string; steps: number; is_shortest: boolean };
  witness: null | { scenario: Partial<Scenario>; text: string; steps: number };
}
"#;

/// A search of every run within bounds. It goes on in slices.
#[wasm_bindgen(js_name = Exploration)]
pub struct WebExploration {
    search: Search,
}

#[wasm_bindgen(js_class = Exploration)]
impl WebExploration {
    /// A search that has not begun. It ends as unfinished at `memory_mb`, which is 1,000 by default.
    ///
    /// # Errors
    /// When the bounds are invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "ExploreBounds")] bounds: JsValue,
        memory_mb: Option<f64>,
    ) -> Result<WebExploration, JsValue> {
        let mut search = Search::new(&read(bounds)?).map_err(scenario_error)?;
        if let Some(limit) = memory_mb {
            search = search.with_memory_mb(limit as usize);
        }
        Ok(WebExploration { search })
    }

    /// Searches until the end, or until `go_on` says no. It asks after every few thousand states. Returns nothing if
    /// the search is only paused.
    ///
    /// # Errors
    /// Never: an outcome is plain.
    #[wasm_bindgen(unchecked_return_type = "ExploreOutcome | undefined")]
    pub fn run(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "() => boolean")] go_on: &Function,
    ) -> Result<JsValue, JsValue> {
        let outcome =
            self.search.run(&mut |_| go_on.call0(&JsValue::NULL).is_ok_and(|on| on.is_truthy()));
        outcome.map_or(Ok(JsValue::UNDEFINED), to_js)
    }

    /// Ends the search now. If it has neither ended nor found a violation, it is unfinished.
    ///
    /// # Errors
    /// Never: an outcome is plain.
    #[wasm_bindgen(unchecked_return_type = "ExploreOutcome")]
    pub fn stop(&mut self) -> Result<JsValue, JsValue> {
        to_js(&self.search.stop())
    }

    /// How far the search has come. Call it between two calls of `run`, not from `go_on`.
    ///
    /// # Errors
    /// Never: the counts are plain.
    #[wasm_bindgen(unchecked_return_type = "ExploreProgress")]
    pub fn progress(&self) -> Result<JsValue, JsValue> {
        to_js(&self.search.progress())
    }

    /// The bounds in sentences.
    #[must_use]
    pub fn within(&self) -> Vec<String> {
        self.search.within().to_vec()
    }
}

/// The presets of a protocol, smallest first. Empty if the search of every run does not cover the protocol.
///
/// # Errors
/// Never: presets are plain.
#[wasm_bindgen(js_name = explorePresets, unchecked_return_type = "ExplorePreset[]")]
pub fn explore_presets(protocol: &str) -> Result<JsValue, JsValue> {
    to_js(&presets(protocol))
}

/// Small bounds that show what goes wrong in a mutant; without a mutant, the default bounds.
///
/// # Errors
/// When the search does not cover the protocol, or cannot show the mutant.
#[wasm_bindgen(js_name = suggestedBounds, unchecked_return_type = "ExploreBounds")]
pub fn suggested_bounds(protocol: &str, mutant: Option<String>) -> Result<JsValue, JsValue> {
    to_js(&Bounds::suggested(protocol, mutant.as_deref()).map_err(scenario_error)?)
}
