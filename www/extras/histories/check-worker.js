// Checks one history in a worker, so that the page stays responsive. The page cancels by terminating the worker.

import { historyFormats, started } from "../../wasm/check.js";
import { answer } from "./answer.js";
import { printable } from "./printable.js";

/** The page unpacks each message in one task, so it gets the operations in parts of this size. */
const PART = 10_000;

addEventListener("message", async (/** @type {MessageEvent<import("./answer.js").Question>} */ { data }) => {
  try {
    await started();
  } catch {
    return postMessage(null); // The checker could not be fetched.
  }
  try {
    const result = await answer(data, (done) => postMessage({ done }));
    // Do not escape the result's text: it goes into the text field unchanged.
    const { operations } = printable(result.judgement);
    while (operations.length > 0) postMessage({ part: operations.splice(0, PART) });
    postMessage(result);
  } catch (error) {
    const { message, path, found, expected } = /** @type {Partial<import("./judge.js").CheckError>} */ (
      error ?? {}
    );
    postMessage({
      error: printable({
        message: String(message ?? error),
        path,
        found,
        expected,
        formats: historyFormats(),
      }),
    });
  }
});
