// What the clients of two runs have got: a table of figures, and for each run a dot for each request. Rust computes both.

import { html, nothing, render, svg } from "../../lib/dom.js";
import { capital, duration, formatCount } from "../../lib/format.js";
import { table } from "../../lib/table.js";
import { isConnection } from "../../run/clients.js";
import { gestureAt } from "../../run/player/script.js";
import { branchName } from "../../run/words/gestures.js";

/** A request, and its place in per cent of the chart. @typedef {{ call_ms: number, words: string, isAnswered: boolean, x: number, y: number }} Dot */

/** What the runs are called where their titles have no room. */
export const NAMES = ["First run", "Second run"];
const NOBODY_ASKS =
  "No client has asked anything, so there are no figures. In the playground, send a request or choose “More”, “Traffic”.";
/** `Simulation.timings` has this many numbers for each request. The third is its status. */
const NUMBERS = 6;
const [WAITING, ANSWERED] = [0, 1];
/** A chart has one dot in each cell of this grid at most. An hour of traffic would otherwise be 36,000 elements. */
const GRID = { columns: 200, rows: 25 };
/** The marks of unanswered requests have the top of a chart for themselves. In per cent. */
const [MARKS_Y, SLOWEST_Y] = [6, 22];
/** Below a chart: the room for the words of an action, and where the words of the time begin. In per cent. */
const [DEED_WIDTH, DEED_END] = [43, 86];

/**
 * The rows of the table. It has counts and no shares: clients that wait ask less, so a share hides an outage.
 * @param {RunReport["availability"][]} figures
 */
export function figureRows(figures) {
  const time = (/** @type {number | undefined} */ ms) => (ms === undefined ? "none" : duration(ms));
  return [
    ["Requests answered", ...figures.map(({ answered }) => formatCount(answered))],
    ["Median latency", ...figures.map(({ latency_ms }) => time(latency_ms?.p50))],
    ["90th percentile", ...figures.map(({ latency_ms }) => time(latency_ms?.p90))],
    ["Longest without an answer", ...figures.map(({ outage }) => time(outage?.length_ms))],
  ];
}

/**
 * The rows of what has gone wrong in either run. Without them, a run that answers quickly and wrongly would look best.
 * @param {Director[]} directors their players have judged their runs, and stand at the time up to which the table counts
 */
export function harmRows(directors) {
  const tallies = directors.map(({ player }) => player.simulation.tallies());
  const counts = (directors[0].view.anomalies ?? []).map((name) => [
    capital(name),
    ...tallies.map((all) => formatCount(all.find((tally) => tally.name === name)?.count ?? 0)),
  ]);
  const firsts = directors.map(({ player }) => player.violationNow?.invariant ?? "none");
  return [["First violation", ...firsts], ...counts].filter(([, ...cells]) =>
    cells.some((words) => words !== "none" && words !== "0"),
  );
}

/**
 * @param {Float64Array} timings
 * @param {number} until_ms the right edge
 * @param {number} slowest_ms the latency at `SLOWEST_Y`
 * @param {number} usual_ms a request that has waited less at the end is only on its way, and gets no mark
 */
function dotsOf(timings, until_ms, slowest_ms, usual_ms) {
  /** @type {Map<string, Dot>} */
  const cells = new Map();
  for (let k = 0; k < timings.length; k += NUMBERS) {
    const [call_ms, end_ms, status] = timings.subarray(k, k + 3);
    if (status === WAITING && until_ms - call_ms < usual_ms) continue;
    const isAnswered = status === ANSWERED;
    const x = (100 * call_ms) / until_ms;
    const y = isAnswered ? 100 - ((100 - SLOWEST_Y) * (end_ms - call_ms)) / slowest_ms : MARKS_Y;
    const cell = `${Math.round((x * GRID.columns) / 100)} ${Math.round((y * GRID.rows) / 100)}`;
    if (cells.has(cell)) continue;
    const words = `At ${duration(call_ms)}: ${isAnswered ? `took ${duration(end_ms - call_ms)}` : "no answer"}`;
    cells.set(cell, { call_ms, words, isAnswered, x, y });
  }
  return [...cells.values()];
}

/**
 * Returns what shows all that. A ready scenario without requests gets nothing.
 * @param {Director[]} directors as for `harmRows`
 * @param {number} until_ms
 * @param {(ms: number) => void} seek
 */
export function createFigures(directors, until_ms, seek) {
  const runs = directors.map(({ player }) => player.simulation);
  const figures = runs.map((run) => run.availability(until_ms));
  if (figures.every(({ asked }) => asked === 0))
    return directors[1].player.isCluster ? hostOf(html`<p>${NOBODY_ASKS}</p>`) : null;
  const names = directors.map(
    ({ player }, k) => player.scenario.title?.match(/^(Before|After): /)?.[1] ?? NAMES[k],
  );
  // Both charts have the same scales.
  const slowest_ms = Math.max(1, ...figures.map(({ latency_ms }) => latency_ms?.max ?? 0));
  const charts = runs.map((run, k) => {
    const dots = dotsOf(run.timings(until_ms), until_ms, slowest_ms, figures[k].latency_ms?.p90 ?? 0);
    return html`<figure>
      <figcaption>
        ${names[k]}: each request by time and
        latency${dots.every((dot) => dot.isAnswered) ? nothing : html`; <b>×</b> no answer`}
      </figcaption>
      ${drawChart(dots, drawDeeds(directors[k].player, until_ms), until_ms, slowest_ms, seek)}
    </figure>`;
  });
  const head = [`In ${duration(until_ms)}`, ...names];
  const rows = [...figureRows(figures), ...harmRows(directors)];
  return hostOf([charts[0], table(rows, { kind: "compare", head }), charts[1]]);
}

/** @param {unknown} content */
function hostOf(content) {
  const host = Object.assign(document.createElement("div"), { className: "comparison-figures" });
  render(content, host);
  return host;
}

/**
 * A line for each thing that the user has done, other than a request: the cause of what follows. It has words if there is room.
 * @param {Director["player"]} player
 * @param {number} until_ms
 */
function drawDeeds({ branch }, until_ms) {
  let free = 0;
  return (branch.scenario.script ?? []).map(({ at_ms }, k) => {
    const gesture = gestureAt(branch, k).filter((action) => !isConnection(action));
    if (gesture.length === 0 || gesture.some((action) => action.do === "request") || at_ms > until_ms)
      return nothing;
    const [x, words] = [(100 * at_ms) / until_ms, branchName(gesture).replace("You ", "")];
    const isLeft = x > DEED_WIDTH;
    const hasRoom = x - (isLeft ? DEED_WIDTH : 0) >= free;
    if (hasRoom) free = x + DEED_WIDTH;
    return svg`<line class="deed" x1="${x}%" x2="${x}%" y2="100%"><title>${words}</title></line>
      <text class=${isLeft ? "" : "after"} x="${Math.min(x, DEED_END)}%" y="100%" dy="13">${hasRoom ? words : ""}</text>`;
  });
}

/**
 * A dot is small, so a click goes to the nearest one.
 * @param {Dot[]} dots
 * @param {unknown} deeds
 * @param {number} until_ms
 * @param {number} slowest_ms
 * @param {(ms: number) => void} seek
 */
function drawChart(dots, deeds, until_ms, slowest_ms, seek) {
  const click = (/** @type {MouseEvent} */ { currentTarget, clientX, clientY }) => {
    const { left, top, width, height } = /** @type {Element} */ (currentTarget).getBoundingClientRect();
    const distance = (/** @type {Dot} */ { x, y }) =>
      Math.hypot(left + (x * width) / 100 - clientX, top + (y * height) / 100 - clientY);
    if (dots.length > 0) seek(dots.reduce((a, b) => (distance(b) < distance(a) ? b : a)).call_ms);
  };
  const drawDot = (/** @type {Dot} */ { x, y, words, isAnswered }) =>
    isAnswered
      ? svg`<circle cx="${x}%" cy="${y}%" r="2.5"><title>${words}</title></circle>`
      : svg`<text class="unanswered" x="${x}%" y="${y}%">×<title>${words}</title></text>`;
  return html`<div class="comparison-chart" @click=${click}>
    <svg role="img" aria-label="The latency of each request">
      <line x2="100%" y1="${SLOWEST_Y}%" y2="${SLOWEST_Y}%" />
      <text class="latency" x="-6" y="${SLOWEST_Y}%">${duration(slowest_ms)}</text>
      <text class="latency" x="-6" y="100%">0</text>
      <text class="time" x="100%" y="100%" dy="13">${duration(until_ms)}</text>
      ${deeds} ${dots.map(drawDot)}
    </svg>
  </div>`;
}
