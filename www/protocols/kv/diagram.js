// The store's tables, one at a time: versions, process lines, the hash ring, the nodes' vectors and counts.

import { html, nothing, render } from "../../lib/dom.js";
import { choice } from "../../lib/fields.js";
import { drawCounts } from "./counts.js";
import { byName, KeyEvents } from "./events.js";
import { drawGraph } from "./graph.js";
import { drawLines } from "./lines.js";
import { openResolver } from "./resolve.js";
import { drawRing, keptKeys } from "./ring.js";
import { drawVectors } from "./vectors.js";
import { drawTabs, shownTab } from "../common/tabs.js";

/**
 * What a diagram is drawn from, and in how much room.
 * @typedef {{ data: DiagramData<KvView>, events: KeyEvents, key: string, choose: (key: string) => void, width: number, height: number }} Of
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

const events = new KeyEvents();
/** What was drawn last. An open dialog reads it. @type {DiagramData<KvView>} */
let latest;

/** The keys there are, by name, and those in conflict. @param {DiagramData<KvView>} data */
function keysOf({ nodes, position }) {
  const kept = keptKeys(nodes);
  const names = new Set(kept.map(({ key }) => key));
  for (const { key } of events.of(null, position)) if (key !== "") names.add(key);
  const conflicts = new Set(kept.filter(({ conflict }) => conflict).map(({ key }) => key));
  return { names: [...names].sort(byName), conflicts };
}

/** @param {HTMLElement} host @param {DiagramData<KvView>} data */
export function drawKv(host, data) {
  const tab = shownTab(TABS, data);
  latest = data;
  events.read(data);
  const { names, conflicts } = keysOf(data);
  const chosen = names.find((name) => name === data.choices.key);
  const last = events.of(null, data.position).findLast((point) => point.key !== "");
  const key = chosen || names.find((name) => conflicts.has(name)) || last?.key || names[0] || "";
  const width = Math.max(200, host.clientWidth - 2);
  const height = Math.max(96, host.clientHeight - 74);
  const choose = (/** @type {string} */ name) => data.callbacks.choose({ key: name });
  const isOfKey = tab !== "Counts" && tab !== "Ring";
  const resolve = () => openResolver(key, events, () => latest);
  const keys = names.map((name) => [name, conflicts.has(name) ? `${name} (conflict)` : name]);
  const bar = html`<div class="kv-bar">
    <label> Key ${choice("Key to show", key, /** @type {[string, string][]} */ (keys), choose)} </label>
    ${conflicts.has(key) ? html`<button @click=${resolve}>Resolve…</button>` : nothing}
  </div>`;
  render(
    html`${drawTabs(TABS, data)} ${tab === "Counts" || names.length === 0 ? nothing : bar}
    ${
      key === "" && isOfKey
        ? html`<p class="note">Nothing is stored.</p>`
        : DIAGRAMS[tab]({ data, events, key, choose, width, height })
    }`,
    host,
  );
}
