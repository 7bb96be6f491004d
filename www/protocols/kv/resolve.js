// Resolving a conflict with one's own function: as a client that has read all versions, and writes one
// with the context of its read. The function runs where it can reach nothing; what it returns goes into
// the script as a put, so that a replay needs no function.

import { html, valueOf } from "../../lib/dom.js";
import { choice } from "../../lib/fields.js";
import { inMs, listed } from "../../lib/format.js";
import { callIsolated } from "../../lib/sandbox.js";
import { table } from "../../lib/table.js";
import { dotWords, originOf, quoted, valueWords, vectorWords, versionsAt } from "./events.js";
import { pointsOf } from "./history.js";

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

/**
 * The last read that has found a key in conflict, as its client knows it.
 * @param {Moment} moment
 * @param {string} key
 * @returns {{ client: number, at: number, item: Item } | null}
 */
export function lastConflict(moment, key) {
  const last = pointsOf(moment, key).findLast(({ kind, fact }) => kind === "answered" && fact.item?.conflict);
  if (last?.kind !== "answered" || !last.fact.item) return null;
  return { client: last.fact.request.client, at: last.at, item: last.fact.item };
}

/**
 * The versions with a value that stand somewhere, and that a read has not found: what is written in place
 * of what was read stands beside them.
 * @param {Item} item what was read
 * @param {import("./events.js").KvNode[]} nodes
 * @param {string} key
 */
export function missedBy(item, nodes, key) {
  const standing = nodes.flatMap((node) => versionsAt(node, key)).filter(({ value }) => value !== null);
  const missed = new Map(standing.map((version) => [version.id, version]));
  for (const { id } of item.versions) missed.delete(id);
  return [...missed.values()];
}

/** What a resolver is given: the versions that have a value. @param {Item} item */
export function givenOf({ versions }) {
  const valued = versions.filter(({ value }) => value !== null);
  return valued.map(({ id, value }) => ({ value, ...originOf(id), id }));
}

/** What one can choose without a function: each of the values, or all that they hold. @param {Item} item */
function choicesOf(item) {
  const values = givenOf(item).map(({ value }) => value);
  const choices = new Map(values.map((value) => [`Keep ${valueWords(value)}`, value]));
  if (values.length > 1 && values.every((value) => Array.isArray(value)))
    choices.set("Keep all items", [...new Set(values.flat())].sort());
  return [...choices];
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
 * What a resolver that has returned `value` writes: a put that knows all that was read.
 * @param {string} key
 * @param {unknown} value
 * @param {Item} item what was read
 */
export function putOf(key, value, item) {
  return { put: [key, value, { key, clock: item.clock, read: item.versions.map(({ id }) => id) }] };
}

/**
 * Opens the dialog in which a conflict of `key` is resolved.
 * @param {string} key
 * @param {() => { moment: Moment, controls: TableControls<KvView> }} latest how things stand, whenever it is asked
 */
export function openResolver(key, latest) {
  let [error, running, hasRead] = ["", false, false];
  const { controls } = latest();
  controls.openDialog(`Resolve ${key}`, (close, redraw) => {
    /** Has a client ask for something; closes where that can be done. */
    const ask = (/** @type {{ client?: number, op: Record<string, unknown> }} */ request) => {
      if (!controls.act({ do: "request", ...request })) return false;
      close();
      controls.play();
      return true;
    };
    const readIt = () => {
      hasRead = controls.act({ do: "request", op: { get: key } });
      if (hasRead) controls.awaitResponse();
    };
    const { nodes } = latest().controls;
    const read = lastConflict(latest().moment, key);
    if (!read)
      return html`<h1>Resolve “${key}”</h1>
        <p class="soft">
          Only a client that has read all versions can merge them. No client has read this conflict yet.
        </p>
        <div class="actions"><button class="primary" @click=${readIt}>Read it</button></div>
        ${hasRead ? html`<p class="note" role="status">That read has not returned several versions.</p>` : ""}`;
    const { client, at, item } = read;
    /** Writes a value in place of what was read. */
    const write = (/** @type {unknown} */ value) => {
      // It is the reader who writes, unless it waits for something else by now.
      const last = pointsOf(latest().moment).findLast(({ place }) => place === `c${client}`);
      return ask({ ...(last?.kind === "heard" ? { client } : {}), op: putOf(key, value, item) });
    };
    const run = async () => {
      [error, running] = ["", true];
      redraw();
      const outcome = await callIsolated(code, "resolve", [givenOf(item), key], { ms: THINK_MS });
      running = false;
      error = "error" in outcome ? outcome.error : unfit(outcome.value);
      if (!error && "value" in outcome && write(outcome.value)) return;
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
    return html`<h1>Resolve “${key}”</h1>
      ${staleWords(missedBy(item, nodes, key), readIt)}
      <p class="soft">
        Client ${client} read ${item.versions.length} versions at ${inMs(at)}. What it writes now carries the
        context of that read (${vectorWords(item.clock)}), so it replaces exactly these versions.
      </p>
      <div class="actions">
        ${choicesOf(item).map(
          ([words, value]) => html`<button @click=${() => write(value)}>${words}</button>`,
        )}
      </div>
      ${table(rows, { kind: "compare kv-versions", head: ["value", "written by", "at", "dot"] })}
      <details ?open=${error !== "" || running}>
        <summary>Merge them with a function of your own</summary>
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
        </div>
      </details>`;
  });
}

/** What a client has not read, where there is something. @param {{ value: unknown }[]} missed @param {() => void} readAgain */
function staleWords(missed, readAgain) {
  if (missed.length === 0) return "";
  const values = listed(missed.slice(0, 3).map(({ value }) => quoted(value)));
  const more = missed.length > 3 ? ` and ${missed.length - 3} more` : "";
  return html`<p class="warning">
    That client has not read ${values}${more}. Your value would not replace
    ${missed.length > 1 ? "them" : "it"}.
    <button @click=${readAgain}>Read it again</button>
  </p>`;
}
