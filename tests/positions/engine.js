// The page's engine for positions, on the real wasm module. Its worker is replaced by calls in this process.

import { readFileSync } from "node:fs";
import { initSync } from "../../www/pkg/position.js";
import { PositionEngine } from "../../www/wasm/position-engine.js";
import { reply } from "../../www/wasm/position.js";

initSync({ module: readFileSync("www/pkg/position_bg.wasm") });

/** Has the part of a worker that the engine uses, and records the calls that it gets. */
export class LocalWorker {
  calls = [];
  isEnded = false;
  onmessage = null;
  onerror = null;

  postMessage(call) {
    this.calls.push(call);
    void reply(structuredClone(call)).then((data) => this.onmessage?.({ data: structuredClone(data) }));
  }

  terminate() {
    this.isEnded = true;
  }
}

export const testEngine = () => new PositionEngine(() => new LocalWorker());
