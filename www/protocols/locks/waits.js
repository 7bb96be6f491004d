// The list of who waits for whom, with the cycle and the victim of a deadlock.

import { html, nothing } from "../../lib/dom.js";
import { capital } from "../../lib/format.js";
import { factsOf } from "./scene.js";
import { circleWords } from "./words.js";
import { more } from "../common/parts.js";

const WAITS_MAX = 12;
/** The tables call every client by its number. */
const NUMBERED = { you: -1 };

/** @param {import("./scene.js").Scene} scene */
export function drawWaits(scene) {
  const { waits, deadlock } = scene.table;
  const last = factsOf(scene, "deadlock").at(-1)?.fact;
  const verdict = deadlock
    ? `Deadlock: ${circleWords(NUMBERED, deadlock)}.`
    : last && `Last victim: client ${last.victim}. ${capital(circleWords(NUMBERED, last.cycle))}.`;
  const items = waits.slice(0, WAITS_MAX).map(({ from, to, lock, holds }) => {
    const why = holds ? "holds" : "is ahead in the queue for";
    return html`<li>Client ${from} waits for client ${to}, which ${why} lock ${lock}</li>`;
  });
  return html`<div class="locks-waits">
    <h2 class="locks-head">Waits</h2>
    ${verdict ? html`<p class="locks-victim">${verdict}</p>` : nothing}
    ${
      items.length > 0
        ? html`<ul>
            ${items}
          </ul>`
        : html`<p>No client waits for another.</p>`
    }
    ${more(waits.length - WAITS_MAX)}
  </div>`;
}
