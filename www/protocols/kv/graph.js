// The versions of a key as a graph: each stands right of those that its writer had read. Those that
// nobody has replaced are its open heads.

import { html, svg } from "../../lib/dom.js";
import { listed, nodesListed, shortened } from "../../lib/format.js";
import { region } from "../common/parts.js";
import { dotWords, originOf, shortName, unread, valueWords, versionsOf } from "./events.js";
import { pointsOf } from "./history.js";

/** @typedef {import("./events.js").Version} Version */
/** @typedef {{ version: Version, x: number, y: number }} Chip a version, with its upper left corner */

const GAP = { x: 26, y: 8 };
/** The size of a version. */
const CHIP = { w: 158, h: 60 };
/** The room for a note above the versions. */
const NOTE_HEIGHT = 14;
/** How much of a value has room in it, in letters. */
const LETTERS = 19;

/** In which column each version stands, by the longest way from the first. @param {Version[]} versions in order of time */
export function columnsOf(versions) {
  /** @type {Map<string, number>} */
  const columns = new Map();
  for (const { id, read } of versions)
    columns.set(id, Math.max(0, ...read.map((parent) => (columns.get(parent) ?? -1) + 1)));
  return columns;
}

/** @param {import("./diagram.js").Of} of */
export function drawGraph({ moment, controls, key, width, height }) {
  const { versions, heads } = versionsOf(pointsOf(moment, key), controls.nodes, key);
  if (versions.length === 0) return html`<p class="note">Nothing has been written to this key yet.</p>`;
  const columns = columnsOf(versions);
  const fit = Math.max(1, Math.floor((width + GAP.x) / (CHIP.w + GAP.x)));
  const last = Math.max(...columns.values());
  const first = Math.max(0, last + 1 - fit);
  /** The versions of each column that has room, from top to bottom. */
  const stacks = Array.from({ length: last + 1 - first }, (_, k) =>
    versions.filter(({ id }) => columns.get(id) === first + k),
  );
  const note = first > 0 ? "earlier versions at the left are left out" : "";
  const rows = Math.max(...stacks.map((stack) => stack.length));
  const top = note ? NOTE_HEIGHT : 0;
  const tall = Math.max(height, top + rows * (CHIP.h + GAP.y));
  const chips = stacks.flatMap((stack, column) =>
    stack.map((version, k) => ({
      version,
      x: 2 + column * (CHIP.w + GAP.x),
      y: top + ((tall - top) / stack.length) * (k + 0.5) - CHIP.h / 2,
    })),
  );
  const edges = chips.flatMap((to) =>
    chips.filter(({ version }) => to.version.read.includes(version.id)).map((from) => edge(from, to)),
  );
  const open = unread(versions);
  const label = graphWords(versions, heads, open);
  const graph = html`<svg class="kv-graph" width=${width} height=${tall} role="img" aria-label=${label}>
    ${note ? svg`<text class="faint" x="2" y="10">${note}</text>` : ""} ${edges}
    ${chips.map((chip) => drawChip(chip, heads.get(chip.version.id), open))}
  </svg>`;
  return region("kv-scroll", "Versions", graph, height);
}

/** @param {string} actor */
const shortActor = (actor) =>
  actor.startsWith("c") ? `client ${actor.slice(1)}` : `node ${shortName(actor)}`;

/** @param {Chip} from @param {Chip} to */
function edge(from, to) {
  const [x1, y1, x2, y2] = [from.x + CHIP.w, from.y + CHIP.h / 2, to.x, to.y + CHIP.h / 2];
  const bend = (x2 - x1) / 2;
  return svg`<path class="edge" d=${`M${x1} ${y1}C${x1 + bend} ${y1} ${x2 - bend} ${y2} ${x2} ${y2}`} />`;
}

/** @param {Chip} chip @param {number[] | undefined} holders @param {Set<string>} open */
function drawChip({ version, x, y }, holders, open) {
  const state = holders ? "stands" : open.has(version.id) ? "lost" : "replaced";
  const words = valueWords(version.value);
  const where = holders
    ? `at ${holders.length > 3 ? `${holders.length} nodes` : nodesListed(holders)}`
    : state;
  const { node } = originOf(version.id);
  const name = version.dot ? dotWords(version.dot, shortActor) : `through node ${node}`;
  return svg`<g class=${`chip tone-0 is-${state}`} transform=${`translate(${x} ${y})`}>
    <title>${words}, ${name}: ${stateWords(state, holders)}</title>
    <rect width=${CHIP.w} height=${CHIP.h} rx="6" />
    <text class="value" x="8" y="18">${shortened(words, LETTERS)}</text>
    <text class="dot" x="8" y="35">${name}</text>
    <text class="where" x="8" y="52">${where}</text>
  </g>`;
}

/** @param {string} state @param {number[] | undefined} holders */
function stateWords(state, holders) {
  if (holders) return `current, at ${nodesListed(holders)}`;
  return state === "lost" ? "lost: no node has it, and no client had read it" : "replaced";
}

/** @param {Version[]} versions @param {Map<string, number[]>} heads @param {Set<string>} open */
function graphWords(versions, heads, open) {
  const standing = versions.filter(({ id }) => heads.has(id)).map(({ value }) => valueWords(value));
  const lost = versions.filter(({ id }) => !heads.has(id) && open.has(id)).length;
  return `${versions.length} versions. ${standing.length ? `Current: ${listed(standing)}.` : "None is current."}${lost ? ` ${lost} lost.` : ""}`;
}
