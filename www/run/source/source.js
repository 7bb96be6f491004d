// Loads the Rust source of the running module, one file at a time. www/system/rust-files.js says which files the page has.
// The parser is large, so import this file only with `import()`, or from a file that is imported so.
import { once } from "../../lib/once.js";
import { loadAdvice } from "../../lib/single-file.js";
import { parseRust, snakeCase } from "./parse.js";

/** With this status, `./build.sh serve` refuses a source that is newer than the modules (tools/vite/rust.js). */
const NOT_COMPILED = 409;

/** @type {Map<string, () => Promise<import("./parse.js").Source>>} */
const loaders = new Map();

/**
 * Fetches and parses a file once. After a failure, the next call tries again. An error's message is for the user.
 * @param {string} path as the compiler gives it, such as "src/protocol/raft/commit.rs"
 */
export async function sourceOf(path) {
  // The path can come from a link.
  if (!/^src(\/\w+)+\.rs$/.test(path)) throw new Error(`The web app has no file ${path}.`);
  const load = loaders.get(path) ?? once(async () => parseRust(await fetchText(path)));
  loaders.set(path, load);
  return load();
}

/** @type {() => Promise<Record<string, string[]>>} */
const filesByMutant = once(async () => JSON.parse(await fetchText("src/mutants.json")));

/**
 * Returns the files of all protocols that name a mutant.
 * @param {string} mutant such as "old_term_commit"
 */
export const filesNaming = async (mutant) =>
  Object.entries(await filesByMutant()).find(([variant]) => snakeCase(variant) === mutant)?.[1] ?? [];

/** @param {string} path */
async function fetchText(path) {
  const noConnection = (/** @type {unknown} */ cause) =>
    Promise.reject(new Error(`The file ${path} could not be loaded. ${loadAdvice("try again")}`, { cause }));
  const response = await fetch(new URL(path, document.baseURI)).catch(noConnection);
  if (response.status === NOT_COMPILED)
    throw new Error(
      "The Rust source has changed since this run was compiled. It shows after the next good build.",
    );
  if (!response.ok) throw new Error(`The web app has no file ${path}.`);
  return response.text().catch(noConnection);
}
