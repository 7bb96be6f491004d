// The runs in the user's files: the worker that has checked them, and their table.

import { html, nothing } from "../../../lib/dom.js";
import { counted } from "../../../lib/format.js";
import { loadAdvice } from "../../../lib/single-file.js";
import { escapeControls } from "../../../lib/text.js";
import { oneLine } from "../bodies.js";
import { LOG_VERDICTS, drawNotes, withCode } from "../words.js";

/** @import { RunList } from "../types" */

const MEGABYTES_MAX = 256;
const TOO_LARGE = `The page reads at most ${MEGABYTES_MAX} MB, and “synod check” takes more. If each line has the whole log, use a printer from below: it prints only what has changed, with “from”.`;

export class Checker {
  worker = new Worker(new URL("./raft-worker.js", import.meta.url), { type: "module" });
  /** @type {Promise<{ error: string }>} */
  broken = new Promise((resolve) => (this.worker.onerror = ({ message }) => resolve({ error: message })));

  /**
   * @param {File[]} files
   * @returns {Promise<RunList>}
   */
  async check(files) {
    if (files.reduce((bytes, { size }) => bytes + size, 0) > MEGABYTES_MAX * 2 ** 20)
      throw new Error(TOO_LARGE);
    return this.ask(files);
  }

  /** @param {File[] | number} question files, or the index of the run whose recording is wanted */
  async ask(question) {
    const { port1, port2 } = new MessageChannel();
    this.worker.postMessage(question, [port2]);
    const answered = new Promise((resolve) => (port1.onmessage = ({ data }) => resolve(data)));
    const { answer, error } = await Promise.race([answered, this.broken]);
    if (answer) return answer;
    throw new Error(escapeControls(error || `The checker could not be loaded. ${loadAdvice("try again")}`));
  }
}

/** A run's name and where it starts. @param {RunList["runs"][number]} run */
export function placeOf({ name, files, line }) {
  if (files.length > 1) return `${files[0]} and ${counted(files.length - 1, "more file")}`;
  return name === files[0] ? "" : `${files[0]}:${line}`;
}

/**
 * Bad runs come first. Those with the same finding or failure share a row.
 * @param {RunList} list
 * @param {(index: number) => string} addressOf
 */
export function drawRuns({ runs }, addressOf) {
  /** @type {Map<string, number[]>} */
  const groups = new Map();
  for (const [index, { verdict, kind }] of runs.entries()) {
    const key = verdict === "valid" ? `run ${index}` : `${verdict} ${kind}`;
    groups.get(key)?.push(index) ?? groups.set(key, [index]);
  }
  const link = (/** @type {number} */ index) => {
    const name = oneLine(runs[index].name, 300);
    return html`${runs[index].states > 0 ? html`<a href=${addressOf(index)}>${name}</a>` : name}
      <small>${oneLine(placeOf(runs[index]), 300)}</small>`;
  };
  const row = (/** @type {number[]} */ [index, ...alike]) => {
    const { verdict, headline, rule, test, notes } = runs[index];
    const quote = test?.failure?.text;
    const more = html`<details>
      <summary>${counted(alike.length, "more run")} like this</summary>
      ${alike.map((it) => html`<p>${link(it)}</p>`)}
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
  return html`<table aria-label="Runs">
    ${[...groups.values()].map(row)}
  </table>`;
}
