// Resolves a conflict with the user's own function. The function runs where it can reach nothing. Its result goes into
// the script as a put with the context of all siblings, so a replay needs no function.

import { html, valueOf } from "../../lib/dom.js";
import { choice } from "../../lib/fields.js";
import { inMs } from "../../lib/format.js";
import { callIsolated } from "../../lib/sandbox.js";
import { table } from "../../lib/table.js";
import { readingOf } from "./cluster.js";
import { dotWords, originOf, valueWords, vectorWords } from "./events.js";

/** How long a resolver may think, in real milliseconds. */
const THINK_MS = 1000;

/** @typedef {import("./events.js").Item} Item */

/** @type {[code: string, about: string][]} */
const READY = [
  [
    `function resolve(versions, key) {
  const newest = versions.reduce((a, b) => (b.at_ms > a.at_ms ? b : a));
  return newest.value;
}`,
    "Keep the newest: by the clocks of the nodes, which may be wrong",
  ],
  [
    `function resolve(versions, key) {
  const members = versions.flatMap((version) => version.value);
  return [...new Set(members)].sort();
}`,
    "Merge them: keeps every item of every version",
  ],
  [
    `function resolve(versions, key) {
  const inOrder = [...versions].sort((a, b) => a.at_ms - b.at_ms);
  return Object.assign({}, ...inOrder.map((version) => version.value));
}`,
    "Merge the fields: for records; if both have a field, the newest one wins",
  ],
  [
    `function resolve(versions, key) {
  const texts = versions.map((version) => String(version.value));
  return texts.reduce((a, b) => (b.length > a.length ? b : a));
}`,
    "The longest: as text",
  ],
];

/** What was typed last, kept while the page lives. */
let [[code]] = READY;

/** What a resolver is given: the versions that have a value. @param {Item} item */
export function givenOf({ versions }) {
  const valued = versions.filter(({ value }) => value !== null);
  return valued.map(({ id, value }) => {
    const { client, node, at_ms } = originOf(id);
    return { value, client, node, at_ms, id };
  });
}

/** The most bytes that a value may take. */
const VALUE_MAX = 4096;

/** How many bytes a value takes, as the store counts. @param {unknown} value @returns {number} */
function sizeOf(value) {
  if (typeof value === "string") return new TextEncoder().encode(value).length;
  if (Array.isArray(value)) return value.reduce((sum, each) => sum + 2 + sizeOf(each), 0);
  if (typeof value !== "object") return 8;
  return Object.entries(value ?? {}).reduce((sum, [name, each]) => sum + 4 + sizeOf(name) + sizeOf(each), 0);
}

/** Why a value cannot be stored, or nothing. @param {unknown} value */
export function unfit(value) {
  const parts = value !== null && typeof value === "object" ? Object.values(value) : [value];
  if (!parts.every((part) => typeof part === "string" || Number.isSafeInteger(part)))
    return `it returned ${JSON.stringify(value).slice(0, 60)}, but a value must be a whole number, a text, or a list or an object of those`;
  const size = sizeOf(value);
  return size > VALUE_MAX ? `it returned a value of ${size} bytes, and the limit is ${VALUE_MAX}` : "";
}

/**
 * Opens the dialog in which a function resolves the conflict of a key.
 * @param {string} key
 * @param {() => { moment: Moment, controls: TableControls<KvView> }} latest how things stand, whenever it is asked
 */
export function openResolver(key, latest) {
  let [error, running] = ["", false];
  const { controls } = latest();
  controls.openDialog(`Resolve ${key}`, (close, redraw) => {
    const { moment } = latest();
    const reading = readingOf(moment, key);
    const title = html`<h1>Resolve “${key}”</h1>`;
    if (!reading)
      return html`${title}
        <p class="soft">No running node has this key.</p>`;
    const { item, context } = reading;
    const run = async () => {
      [error, running] = ["", true];
      redraw();
      const outcome = await callIsolated(code, "resolve", [givenOf(item), key], { ms: THINK_MS });
      running = false;
      error = "error" in outcome ? outcome.error : unfit(outcome.value);
      const op = !error && "value" in outcome && { put: [key, outcome.value, context] };
      if (op && controls.act({ do: "request", client: moment.you, op })) {
        close();
        return controls.play();
      }
      error ||= "the store refused what it returned";
      redraw();
    };
    const dots = new Map(item.versions.map(({ id, dot }) => [id, dot]));
    const rows = givenOf(item).map(({ value, client, node, at_ms, id }) => [
      valueWords(value),
      `client ${client}, node ${node}`,
      inMs(at_ms, 3),
      dots.get(id) ? dotWords(String(dots.get(id))) : "—",
    ]);
    const begin = (/** @type {string} */ text) => {
      [code, error] = [text, ""];
      redraw();
    };
    return html`${title}
      <p class="soft">
        Your function merges these versions. Its result is written with their context
        (${vectorWords(item.clock)}), so it replaces all of them.
      </p>
      ${table(rows, { kind: "compare kv-versions", head: ["value", "written by", "at", "dot"] })}
      <label> Begin with ${choice("Ready resolvers", code, READY, begin)} </label>
      <textarea
        aria-label="Your resolver, in JavaScript"
        spellcheck="false"
        .value=${code}
        @input=${(/** @type {Event} */ e) => (code = valueOf(e))}
      ></textarea>
      <p class="note">
        It runs for at most one second, in a worker without access to the network, storage or the page.
      </p>
      ${error ? html`<p class="wrong" role="alert">✕ ${error}. The versions stay as they were.</p>` : ""}
      <div class="actions">
        <button class="primary" ?disabled=${running} @click=${run}>
          ${running ? "Running…" : "Run it, and write what it returns"}
        </button>
      </div>`;
  });
}
