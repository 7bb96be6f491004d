// Why something happened, as sentences of which each leads to its event.

import { html, nothing } from "../../../lib/dom.js";
import { othersWords } from "../../../run/words/why.js";
import { CODE } from "../../../run/spacetime/data.js";

/** @typedef {import("../../../run/session/playground.js").Part<"inspection" | "player">} Session */

/** Roles that a node has because of one event, however much touched it since. */
const MADE = ["leader", "primary", "changing view"];

/**
 * @param {Session} session
 * @param {import("./event-row.js").EventRow} row
 * @param {string} question
 * @param {number} [root] the event that is explained
 */
export function whyPart({ player: { simulation }, inspection }, row, question, root) {
  if (root === undefined || root < 0) return nothing;
  const { steps, more, sides } = inspection.causes(root);
  if (steps.length === 0) return nothing;
  const tellMore = () => inspection.showMoreCauses(root);
  return html`<section class="causes">
    <h2>${question}</h2>
    <ol class="chain">
      ${steps.map(
        (step) =>
          html`<li class=${step.begins ? "begins" : ""}>
            ${row(step.event, step.begins ? `It began here. ${step.text}` : step.text)}
            ${step.reason ? row(step.reason.event, step.reason.text) : nothing}
            ${step.others.length > 0 ? html`<p class="note">${othersWords(simulation, step.others)}</p>` : nothing}
          </li>`,
      )}
    </ol>
    ${more ? html`<button class="link" @click=${tellMore}>Further back</button>` : nothing}
    ${
      sides.length > 0
        ? html`<h2>The other side</h2>
            <ol class="chain">
              ${sides.map((event) => html`<li>${row(event, `At ${event.at_ms.toFixed(1)} ms: ${event.text}.`)}</li>`)}
            </ol>`
        : nothing
    }
  </section>`;
}

/**
 * The event that explains a node: what brought it down, made it what it is, or touched it last.
 * @param {Player} player
 * @param {NodeSummary} node
 * @param {TraceEvent[]} recent newest first
 * @returns {number | undefined}
 */
export function rootOf({ simulation, position, marks }, { id, status, role }, recent) {
  const own = recent.filter((e) => e.node === id);
  const down = status === "crashed";
  const wanted = down ? [CODE.crash, CODE.restart] : MADE.includes(role) ? [CODE.leadership] : [];
  /** @type {number | undefined} */
  let found;
  for (let k = marks.length - 3; k >= 0 && wanted.length > 0; k -= 3) {
    if (marks[k] >= position || !wanted.includes(marks[k + 2])) continue;
    const [event] = simulation.trace(marks[k], marks[k] + 1);
    if (event?.node !== id) continue;
    if (!down) return event.id;
    // A node that is down may lose its disk as well: it is down since the first of these.
    if (marks[k + 2] === CODE.restart) break;
    found = event.id;
  }
  if (found !== undefined) return found;
  return (own.find((e) => e.class === "leadership") ?? own[0])?.id;
}
