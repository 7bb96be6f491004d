// What each node knows of a key, as bars: one for each actor that has counted writes to it.

import { toneOf } from "../../lib/color.js";
import { html, svg } from "../../lib/dom.js";
import { table } from "../../lib/table.js";
import { orderOfVectors } from "./cluster.js";
import { byName, clockWords, keptAt, shortName } from "./events.js";
import { region } from "../common/parts.js";

/** How wide a bar is. */
const BAR = 22;

/** @param {import("./diagram.js").Of} of */
export function drawVectors({ moment, key, height, controls }) {
  const rows = controls.nodes.flatMap((node) => {
    const { clock, versions = [] } = keptAt(node, key) ?? {};
    const note = versions.length > 1 ? `${versions.length} current versions` : "";
    return clock ? [{ id: node.id, clock, note }] : [];
  });
  if (rows.length === 0) return html`<p class="note">No node has this key.</p>`;
  return drawVectorRows(rows, height, (a, b) => orderOfVectors(moment, a, b));
}

/** @typedef {{ id: number, clock: Record<string, number>, note: string }} Row a node, with what else there is to say of it */

/**
 * Draws vectors as bars, with a row for each node.
 * @param {Row[]} rows
 * @param {number} height
 * @param {(a: Row["clock"], b: Row["clock"]) => import("../../pkg/types.js").KvOrder} compare
 */
export function drawVectorRows(rows, height, compare) {
  const actors = [...new Set(rows.flatMap(({ clock }) => Object.keys(clock)))].sort(byName);
  const most = Math.max(1, ...rows.flatMap(({ clock }) => Object.values(clock)));
  const tall = Math.max(14, Math.min(64, (height - 28) / rows.length - 24));
  const bar = (/** @type {string} */ actor, /** @type {number} */ counter, /** @type {number} */ x) => {
    const part = Math.round((counter / most) * (tall - 12)) + (counter ? 2 : 0);
    return svg`<g class=${`tone-${toneOfActor(actor)}`}>
      <title>${actor}: ${counter}</title>
      <rect class="bar" x=${x} y=${tall - part} width=${BAR} height=${part} />
      <text class="count" x=${x + BAR / 2} y=${tall - part - 2}>${counter || ""}</text>
      <text class="actor" x=${x + BAR / 2} y=${tall + 10}>${shortName(actor)}</text>
    </g>`;
  };
  const [first] = rows;
  const width = actors.length * (BAR + 4);
  const cells = rows.map(({ id, clock, note }) => {
    const related = id === first.id ? "" : compare(clock, first.clock);
    return [
      `Node ${id}`,
      html`<svg width=${width} height=${tall + 12} role="img" aria-label=${clockWords(clock)}>
        ${actors.map((actor, k) => bar(actor, clock[actor] ?? 0, k * (BAR + 4)))}
      </svg>`,
      html`<span class=${`related ${related}`}>${related || "—"}</span
        >${note ? html`<br /><span class="soft">${note}</span>` : ""}`,
    ];
  });
  const head = ["node", "writes it knows, by origin", `compared with node ${first.id}`];
  return region("kv-scroll", "Vectors", table(cells, { kind: "kv-vectors", head }), height);
}

/** @param {string} actor */
function toneOfActor(actor) {
  return actor.startsWith("c") ? 0 : toneOf(Number.parseInt(actor, 10) + 1);
}
