//! Nodes whose code JavaScript runs.

use crate::protocol::custom::{HandlerInput, Program, Start, set_program};
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** What runs the code of nodes; docs/reference/custom-nodes.md tells what it answers. */
export interface NodeProgram {
  /** A run begins. */
  begin(): void;
  start(node: number, nodes: number, now_ms: number, seed1: number, seed2: number, language: string, code: string, saved: string): string;
  message(state: number, now_ms: number, from: number, text: string): string;
  timer(state: number, now_ms: number, name: string): string;
  request(state: number, now_ms: number, client: string, op: string): string;
  memory(state: number): string;
  /** The cluster in which a hunt looks for violations, as JSON. */
  hunted: string;
  /** The state after the last answer. */
  state: number;
}
"#;

#[wasm_bindgen]
extern "C" {
    /// The interpreter that runs the nodes' code.
    #[wasm_bindgen(typescript_type = "NodeProgram")]
    pub type JsProgram;

    #[wasm_bindgen(method)]
    fn begin(this: &JsProgram);
    #[wasm_bindgen(method)]
    #[allow(clippy::too_many_arguments)] // the fields of `Start`
    fn start(
        this: &JsProgram,
        node: u16,
        nodes: u16,
        now_ms: f64,
        seed1: u32,
        seed2: u32,
        language: &str,
        code: &str,
        saved: &str,
    ) -> String;
    #[wasm_bindgen(method)]
    fn message(this: &JsProgram, state: u32, now_ms: f64, from: u16, text: &str) -> String;
    #[wasm_bindgen(method)]
    fn timer(this: &JsProgram, state: u32, now_ms: f64, name: &str) -> String;
    #[wasm_bindgen(method)]
    fn request(this: &JsProgram, state: u32, now_ms: f64, client: &str, op: &str) -> String;
    #[wasm_bindgen(method)]
    fn memory(this: &JsProgram, state: u32) -> String;
    #[wasm_bindgen(method, getter)]
    fn hunted(this: &JsProgram) -> String;
    #[wasm_bindgen(method, getter)]
    fn state(this: &JsProgram) -> u32;
}

struct FromJs(JsProgram);

impl Program for FromJs {
    fn begin(&mut self) {
        self.0.begin();
    }

    fn start(&mut self, start: Start<'_>) -> (u32, String) {
        let [seed1, seed2] = start.seed;
        let commands = self.0.start(
            start.node,
            start.nodes,
            start.now_ms,
            seed1,
            seed2,
            start.language,
            start.code,
            start.saved,
        );
        (self.0.state(), commands)
    }

    fn handle(&mut self, state: u32, now_ms: f64, input: HandlerInput<'_>) -> (u32, String) {
        let commands = match input {
            HandlerInput::Message { from, text } => self.0.message(state, now_ms, from, text),
            HandlerInput::Timer(name) => self.0.timer(state, now_ms, name),
            HandlerInput::Request { client, op } => self.0.request(state, now_ms, client, op),
        };
        (self.0.state(), commands)
    }

    fn memory(&mut self, state: u32) -> String {
        self.0.memory(state)
    }

    fn hunted(&mut self) -> String {
        self.0.hunted()
    }
}

/// From now on `program` runs the nodes of protocol `custom`.
#[wasm_bindgen(js_name = setProgram)]
pub fn set_program_from_js(program: JsProgram) {
    set_program(Box::new(FromJs(program)));
}
