// The store's tables, one at a time: versions, process lines, the hash ring, the nodes' vectors and counts.

import { html, nothing, render } from "../../lib/dom.js";
import { choice } from "../../lib/fields.js";
import { drawCounts } from "./counts.js";
import { byName } from "./events.js";
import { drawGraph } from "./graph.js";
import { pointsOf } from "./history.js";
import { drawLines } from "./lines.js";
import { openResolver } from "./resolve.js";
import { drawRing, keptKeys } from "./ring.js";
import { drawVectors } from "./vectors.js";
import { drawTabs, shownTab } from "../common/tabs.js";

/**
 * What a diagram is drawn from, and in how much room.
 * @typedef {{ moment: Moment<KvView>, controls: TableControls<KvView>, key: string, choose: (key: string) => void, width: number, height: number }} Of
 */

/** By tab. @type {Record<string, (of: Of) => unknown>} */
const DIAGRAMS = {
  Versions: drawGraph,
  Lines: drawLines,
  Ring: drawRing,
  Vectors: drawVectors,
  Counts: drawCounts,
};

/** No tab may have the title of a picture. @type {Record<string, string>} */
const TITLES = { Ring: "Hash ring", Vectors: "Node vectors" };
/** @type {import("../common/tabs.js").Tabs} */
const TABS = Object.keys(DIAGRAMS).map((id) => [id, TITLES[id] ?? id]);

/** What was drawn last. An open dialog reads it. @type {Pick<Of, "moment" | "controls">} */
let latest;

/** The keys there are, by name, and those in conflict. @param {NodeDetail<KvView>[]} nodes @param {{ key: string }[]} points */
function keysOf(nodes, points) {
  const kept = keptKeys(nodes);
  const names = new Set(kept.map(({ key }) => key));
  for (const { key } of points) if (key !== "") names.add(key);
  const conflicts = new Set(kept.filter(({ conflict }) => conflict).map(({ key }) => key));
  return { names: [...names].sort(byName), conflicts };
}

/** @param {HTMLElement} host @param {Moment<KvView>} moment @param {TableControls<KvView>} controls */
export function drawKv(host, moment, controls) {
  const tab = shownTab(TABS, controls);
  latest = { moment, controls };
  const points = pointsOf(moment);
  const { names, conflicts } = keysOf(controls.nodes, points);
  const chosen = names.find((name) => name === controls.choices.key);
  const last = points.findLast((point) => point.key !== "");
  const key = chosen || names.find((name) => conflicts.has(name)) || last?.key || names[0] || "";
  const width = Math.max(200, host.clientWidth - 2);
  const height = Math.max(96, host.clientHeight - 74);
  const choose = (/** @type {string} */ name) => controls.choose({ key: name });
  const isOfKey = tab !== "Counts" && tab !== "Ring";
  const resolve = () => openResolver(key, () => latest);
  const keys = names.map((name) => [name, conflicts.has(name) ? `${name} (conflict)` : name]);
  const bar = html`<div class="kv-bar">
    <label> Key ${choice("Key to show", key, /** @type {[string, string][]} */ (keys), choose)} </label>
    ${conflicts.has(key) ? html`<button @click=${resolve}>Resolve with a function…</button>` : nothing}
  </div>`;
  render(
    html`${drawTabs(TABS, controls)} ${tab === "Counts" || names.length === 0 ? nothing : bar}
    ${
      key === "" && isOfKey
        ? html`<p class="note">Nothing is stored.</p>`
        : DIAGRAMS[tab]({ moment, controls, key, choose, width, height })
    }`,
    host,
  );
}
