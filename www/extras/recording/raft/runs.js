// The runs in the user's files: the worker that has checked them, and their table.

import { html, keyed, nothing } from "../../../lib/dom.js";
import { counted } from "../../../lib/format.js";
import { loadAdvice } from "../../../lib/single-file.js";
import { inSlices } from "../../../lib/tasks.js";
import { escapeControls } from "../../../lib/text.js";
import { oneLine } from "../bodies.js";
import { LOG_VERDICTS, drawNotes, withCode } from "../words.js";

/** @import { RunList } from "../types" */
/** @import { Bundle } from "./kept.js" */

const MEGABYTES_MAX = 256;
const TOO_LARGE = `The page reads at most ${MEGABYTES_MAX} MB, and “synod check” takes more. If each line has the whole log, use a printer from below: it prints only what has changed, with “from”.`;

/** The table draws so many more rows or links at a click. Thousands at once would block the page. */
const BATCH = 200;
const PART_FILES = 20;

/**
 * One blob is much quicker to send, read and store than thousands of files.
 * @param {File[]} files
 * @returns {Promise<Bundle>}
 */
export async function bundleOf(files) {
  // The browser needs a moment for each part of a new blob.
  const parts = [];
  for await (const some of inSlices(Map.groupBy(files, (_, k) => Math.floor(k / PART_FILES)).values()))
    parts.push(new Blob(some));
  let content = new Blob(parts);
  // Without a copy, the checker and the database would each open all files. The checker says why a file cannot be read.
  if (parts.length > 1 && content.size <= MEGABYTES_MAX * 2 ** 20)
    content = await new Response(content.stream()).blob().catch(() => content);
  return { content, logs: files.map(({ name, size }) => ({ name, size })) };
}

export class Checker {
  worker = new Worker(new URL("./raft-worker.js", import.meta.url), { type: "module" });
  /** @type {Promise<{ error: string }>} */
  broken = new Promise((resolve) => (this.worker.onerror = ({ message }) => resolve({ error: message })));

  /** @param {(words: string) => void} onProgress */
  constructor(onProgress) {
    this.worker.onmessage = ({ data }) => onProgress(`Checked ${counted(data, "run")}…`);
  }

  /** @param {Bundle | number} question files, or the index of the run whose recording is wanted */
  async ask(question) {
    if (typeof question !== "number" && question.content.size > MEGABYTES_MAX * 2 ** 20)
      throw new Error(TOO_LARGE);
    const { port1, port2 } = new MessageChannel();
    this.worker.postMessage(question, [port2]);
    const answered = new Promise((resolve) => (port1.onmessage = ({ data }) => resolve(data)));
    const { answer, error } = await Promise.race([answered, this.broken]);
    if (answer) return answer;
    throw new Error(escapeControls(error || `The checker could not be loaded. ${loadAdvice("try again")}`));
  }
}

/** Where a run's finding is, or else where it starts. @param {RunList["runs"][number]} run */
export function placeOf({ name, files, line, finding_place }) {
  if (finding_place) return finding_place;
  if (files.length > 1) return `${files[0]} and ${counted(files.length - 1, "more file")}`;
  return name === files[0] ? "" : `${files[0]}:${line}`;
}

/**
 * Bad runs come first. Those with the same finding or failure share a row.
 * @param {RunList} list
 * @param {(index: number) => string} addressOf
 * @param {Map<number, number>} shown how many items a list draws: that of a row by its first run, and the table's at -1
 * @param {() => void} redraw
 */
export function drawRuns({ runs }, addressOf, shown, redraw) {
  /** @type {Map<string, number[]>} */
  const groups = new Map();
  for (const [index, { verdict, kind }] of runs.entries()) {
    const key = verdict === "valid" ? `run ${index}` : `${verdict} ${kind}`;
    groups.get(key)?.push(index) ?? groups.set(key, [index]);
  }
  const countOf = (/** @type {number} */ id) => shown.get(id) ?? (id < 0 ? BATCH : 0);
  const extend = (/** @type {number} */ id) => {
    shown.set(id, countOf(id) + BATCH);
    redraw();
  };
  const drawMore = (/** @type {number} */ id, /** @type {number} */ all) =>
    all > countOf(id) ? html`<button @click=${() => extend(id)}>Show more</button>` : nothing;
  const link = (/** @type {number} */ index) => {
    const name = oneLine(runs[index].name, 300);
    return html`${runs[index].states > 0 ? html`<a href=${addressOf(index)}>${name}</a>` : name}
      <small>${oneLine(placeOf(runs[index]), 300)}</small>`;
  };
  const row = (/** @type {number[]} */ [index, ...alike]) => {
    const { verdict, headline, rule, test, notes } = runs[index];
    const quote = test?.failure?.text;
    const more = html`<details>
      <summary @click=${() => shown.has(index) || extend(index)}>
        ${counted(alike.length, "more run")} like this
      </summary>
      ${alike.slice(0, countOf(index)).map((it) => html`<p>${link(it)}</p>`)} ${drawMore(index, alike.length)}
    </details>`;
    return html`<tr>
      <td class="recording-verdict" data-verdict=${verdict}>
        <b>${LOG_VERDICTS[verdict]}</b> ${alike.length > 0 ? `×${alike.length + 1}` : nothing}
      </td>
      <th scope="row">${link(index)}</th>
      <td>
        ${rule ? html`<b>${rule}:</b>` : nothing} ${withCode(oneLine(headline, 600))}
        ${quote && !headline.includes(quote) ? html`<samp>${oneLine(quote, 300)}</samp>` : nothing}
        ${drawNotes(notes.map((note) => `Note: ${note}`))} ${alike.length > 0 ? more : nothing}
      </td>
    </tr>`;
  };
  // A row that the user has opened belongs to one result.
  return keyed(
    shown,
    html`<table aria-label="Runs">
        ${[...groups.values()].slice(0, countOf(-1)).map(row)}
      </table>
      ${drawMore(-1, groups.size)}`,
  );
}
