// Checks the logs of a Raft in a worker, so that the page stays responsive.
// It answers files with the list of their runs, and then the index of a run with its recording.

import { RaftLogs, started } from "../../../wasm/check.js";

/** @import { Bundle } from "./kept.js" */

const PROGRESS_MS = 250;

/** @type {RaftLogs} */
let logs;

/** @param {Bundle | number} question */
async function answerTo(question) {
  if (typeof question === "number") return new Blob([logs.recording(question)]);
  // An error without words means that the checker could not be fetched.
  await started().catch(() => Promise.reject(new Error("")));
  const bytes = new Uint8Array(await question.content.arrayBuffer());
  let end = 0;
  let told = performance.now();
  logs = new RaftLogs(
    question.logs.map(({ name }) => name),
    question.logs.map(({ size }) => bytes.subarray(end, (end += size))),
    (/** @type {number} */ runs) => {
      if (performance.now() - told < PROGRESS_MS) return;
      told = performance.now();
      postMessage(runs);
    },
  );
  return JSON.parse(logs.list());
}

addEventListener("message", (/** @type {MessageEvent<Bundle | number>} */ { data, ports: [port] }) =>
  answerTo(data).then(
    (answer) => port.postMessage({ answer }),
    (error) => port.postMessage({ error: error instanceof Error ? error.message : String(error) }),
  ),
);
