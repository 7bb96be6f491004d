// Process lines: a line for each node and client, a point for each thing that happened to a key, an
// arrow for each message. Pointing at one shows its cone: what came before it, and what after.

import { toneOf } from "../../lib/color.js";
import { html, svg } from "../../lib/dom.js";
import { inMs, listed, shortened } from "../../lib/format.js";
import { coneOf, sourcesOf } from "./causes.js";
import { byName, clockWords, originOf, valueWords, vectorWords } from "./events.js";
import { pointsOf } from "./history.js";

/** @typedef {import("./history.js").Point} Point */

const LEFT = 58;
/** The most lines of nodes that are drawn, whatever happened at them; and of clients. */
const NODES_MAX = 9;
const CLIENTS_MAX = 5;
/** How far from one point to the next. */
const STEP = { least: 42, most: 66 };
/** How high a line is. */
const ROW = { least: 20, most: 64 };
/** What is said below takes so much. */
const CAPTION = 42;

/**
 * The lines that are drawn: every node where they are few, and those where something happened where
 * they are many; then clients, as far as there is room.
 * @param {number[]} nodes
 * @param {{ place: string }[]} recent what is drawn if there is room
 * @param {number} room for how many lines
 */
export function linesOf(nodes, recent, room) {
  const met = new Set(recent.map(({ place }) => place));
  const few = nodes.length <= Math.min(NODES_MAX, room - 1);
  const shown = nodes
    .map((id) => `n${id}`)
    .filter((place) => few || met.has(place))
    .slice(0, room);
  const clients = [...met].filter((place) => place.startsWith("c")).sort(byName);
  return [...shown, ...clients.slice(0, Math.min(CLIENTS_MAX, room - shown.length))];
}

/** @param {import("./diagram.js").Of} of */
export function drawLines({ moment, controls, key, width, height }) {
  const all = pointsOf(moment, key);
  const across = width - LEFT - 16;
  const step = Math.max(STEP.least, Math.min(STEP.most, across / (all.length + 1)));
  const fit = Math.max(4, Math.floor(across / step));
  const room = Math.max(2, Math.floor((height - CAPTION - 4) / ROW.least));
  const nodes = moment.nodes.map(({ id }) => id);
  const places = linesOf(nodes, all.slice(-fit), room);
  const points = all.filter(({ place }) => places.includes(place)).slice(-fit);
  if (points.length === 0) return html`<p class="note">Nothing has happened to this key yet.</p>`;
  const row = Math.min(ROW.most, (height - CAPTION - 4) / places.length);
  const yOf = (/** @type {string} */ place) => (places.indexOf(place) + 0.5) * row;
  const xOf = (/** @type {number} */ k) => LEFT + 14 + k * step;
  const { pointed = -1 } = controls.choices;
  const at = points.findIndex(({ event }) => event === pointed);
  // What one knows of this key may have come by way of another, or of a line that is not drawn.
  const cone = at >= 0 ? coneOf(moment, pointsOf(moment), points[at]) : null;
  const point = (/** @type {number} */ place) => {
    const id = place < 0 ? -1 : points[place].event;
    controls.choose({ pointed: id });
  };
  const onKey = (/** @type {KeyboardEvent} */ event) => {
    const turn = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (turn !== undefined) {
      const from = at >= 0 ? at : turn > 0 ? -1 : points.length;
      point(Math.max(0, Math.min(points.length - 1, from + turn)));
    } else if (event.key === "Enter" && at >= 0) controls.go(points[at].event);
    else if (event.key === "Escape" && at >= 0) point(-1);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return html`<svg
      class=${`kv-lines ${cone ? "with-cone" : ""}`}
      width=${width}
      height=${row * places.length}
      tabindex="0"
      role="application"
      aria-label="Process lines. Arrow keys go from event to event, Enter goes to it in time."
      @keydown=${onKey}
      @pointerleave=${() => point(-1)}
    >
      ${places.map(
        (place) => svg`<g class="process">
          <text x="2" y=${yOf(place) + 4}>${place.replace(/^[nc]/, (kind) => (kind === "n" ? "Node " : "Client "))}</text>
          <path d=${`M${LEFT} ${yOf(place)}H${width - 4}`} />
        </g>`,
      )}
      ${sourcesOf(moment, points).map((from, k) => (from < 0 ? "" : arrow(from, k)))}
      ${points.map((each, k) => mark(each, k))}
    </svg>
    <p class="note kv-caption" aria-live="polite">
      ${cone ? coneWords(points[at], cone, all) : hintWords(points, all.length)}
    </p>`;

  /** @param {number} from @param {number} to */
  function arrow(from, to) {
    const [x1, y1, x2, y2] = [xOf(from), yOf(points[from].place), xOf(to), yOf(points[to].place)];
    const [before, after] = [cone?.get(points[from]), cone?.get(points[to])];
    const past = after === "past" || after === "here" ? "past" : "";
    const future = before === "future" || before === "here" ? "future" : "";
    return svg`<path class=${`arrow ${past}${future}`} d=${`M${x1} ${y1}L${x2} ${y2}`} />`;
  }

  /** @param {Point} each @param {number} k */
  function mark(each, k) {
    const [x, y] = [xOf(k), yOf(each.place)];
    const label = each.kind === "wrote" || each.kind === "took" ? clockWords(each.fact.item.clock) : "";
    return svg`<g
      class=${`point ${each.kind} tone-${toneOf(newestNode(each) + 1)} ${cone?.get(each) ?? ""}`}
      @pointerenter=${() => point(k)}
      @click=${() => controls.go(each.event)}
    >
      <title>${each.text} (${inMs(each.at)})</title>
      <rect class="hit" x=${x - step / 2} y=${y - row / 2} width=${step} height=${row} />
      ${shapeOf(each, x, y)}
      ${label ? svg`<text class="vector" x=${x} y=${y + 20}>${shortened(label, 12)}</text>` : ""}
    </g>`;
  }
}

/** @param {Point} each @param {number} x @param {number} y */
function shapeOf(each, x, y) {
  if (each.kind === "wrote") return svg`<rect class="shape" x=${x - 6} y=${y - 6} width="12" height="12" />`;
  if (each.kind === "took") return svg`<circle class="shape" cx=${x} cy=${y} r="5.5" />`;
  const r = 5;
  return svg`<path class="shape" d=${`M${x} ${y - r}L${x + r} ${y}L${x} ${y + r}L${x - r} ${y}Z`} />`;
}

/** The node that took the newest of the versions that a point is about; -1 for none. @param {Point} each */
function newestNode({ kind, place, fact }) {
  if (kind === "wrote") return Number(place.slice(1));
  const versions = kind === "took" ? fact.sent.versions : [];
  const [newest] = versions.map(({ id }) => originOf(id)).sort((a, b) => b.at_ms - a.at_ms);
  return newest?.node ?? -1;
}

/** What the writer of a version had read: not all that came before it. @param {string[]} read @param {Point[]} points */
function readWords(read, points) {
  const written = points.flatMap(({ kind, fact }) => (kind === "wrote" ? [fact.version] : []));
  const values = read.map((id) => {
    const version = written.find((each) => each.id === id);
    return version ? `“${valueWords(version.value)}”` : "an earlier version";
  });
  return `. Its writer had read ${listed(values) || "nothing"}.`;
}

/** @param {Point} here @param {Map<Point, string>} cone @param {Point[]} points all of the key, drawn or not */
function coneWords(here, cone, points) {
  const count = (/** @type {string} */ side) => points.filter((point) => cone.get(point) === side).length;
  const vector = here.fact?.item ? ` (vector: ${vectorWords(here.fact.item.clock)})` : "";
  const read = here.kind === "wrote" ? readWords(here.fact.version.read, points) : "";
  return html`<i class="past"></i> ${count("past")} before, <i class="future"></i> ${count("future")} after,
    <i class="concurrent"></i> ${count("concurrent")} concurrent with: <b>${here.text}${vector}</b>${read}`;
}

/** @param {Point[]} points @param {number} all how many there are, drawn or not */
function hintWords(points, all) {
  return html`□ write ○ stored ◇ request or response, ${inMs(points[0].at)} to
  ${inMs(points.at(-1)?.at ?? 0)}${all > points.length ? `, the last ${points.length} of ${all}` : ""}. Point
  at an event to see what came before and after it.`;
}
