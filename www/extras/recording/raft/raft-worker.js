// Checks the logs of a Raft in a worker, so that the page stays responsive.
// It answers files with the list of their runs, and then the index of a run with its recording.

import { RaftLogs, started } from "../../../wasm/check.js";

/** @type {RaftLogs} */
let logs;

/** @param {File[] | number} question */
async function answerTo(question) {
  if (typeof question === "number") return new Blob([logs.recording(question)]);
  // An error without words means that the checker could not be fetched.
  await started().catch(() => Promise.reject(new Error("")));
  const contents = [];
  for (const file of question) contents.push(new Uint8Array(await file.arrayBuffer()));
  logs = new RaftLogs(
    question.map(({ name }) => name),
    contents,
  );
  return JSON.parse(logs.list());
}

addEventListener("message", (/** @type {MessageEvent<File[] | number>} */ { data, ports: [port] }) =>
  answerTo(data).then(
    (answer) => port.postMessage({ answer }),
    (error) => port.postMessage({ error: error instanceof Error ? error.message : String(error) }),
  ),
);
