// Runs short programs on one node.

import { Program } from "../../www/exercises/runtime/program.js";
import { run, setProgram } from "../../www/wasm/nodes.js";
import { program, startPython } from "../exercises/run.js";

await startPython();

const scenarioOf = (language, code, at_ms) => ({
  protocol: "custom",
  nodes: 1,
  options: { language, code },
  script: [{ at_ms, do: "request", node: 0, op: { get: "answer" } }],
  until_ms: at_ms + 100,
});

/** Returns the variable `answer` of a node in Python at that time, or else the node's error. */
export function answerOf(code, at_ms = 1) {
  const answering = `${code}\ndef on_request(client, op):\n    reply(client, answer)\n`;
  const { history, violations } = run(scenarioOf("python", answering, at_ms));
  return violations[0]?.text ?? history[0].result;
}

/** Returns the traced states of a node that starts and gets one request. */
export function statesOf(language, code) {
  const traced = new Program({ traced: true });
  setProgram(traced);
  try {
    run(scenarioOf(language, code, 1));
    return traced.states.slice(1);
  } finally {
    setProgram(program);
  }
}
