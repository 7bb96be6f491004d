// The logs of a Raft's nodes at one moment, as a table. It folds them so that the places where they part are in sight.

import { Crown } from "lucide";
import { toneOf } from "../../../lib/color.js";
import { html, nothing } from "../../../lib/dom.js";
import { listed } from "../../../lib/format.js";
import { icon } from "../../../lib/icons.js";
import { memoizeLast } from "../../../lib/memo.js";
import { oneLine } from "../bodies.js";
import { entryOf, stateAt } from "./states.js";

/** @import { RaftEntry, RaftLog, RaftState } from "../types" */
/** @import { Viewer } from "../viewer.js" */
/** @typedef {{ from: number, to: number }} Range of indexes */
/** @typedef {Range & { columns: number, look: string, first?: RaftEntry, last?: RaftEntry }} Cell */

/** In pixels: a narrow column of entries, a digit of its head, and the columns before it. */
const [COLUMN, DIGIT, HEAD] = [58, 8, 330];
/** The table scrolls sideways rather than have fewer columns. */
const COLUMNS_MIN = 6;
const PARTINGS_NAMED = 4;

/** By the entries of a node: the log that was made last. A step changes only one node. @type {WeakMap<object, ReturnType<typeof memoizeLast<(RaftEntry | undefined)[]>>>} */
const lastLogs = new WeakMap();

/**
 * @param {RaftLog} raft
 * @param {RaftState} state
 */
function logOf(raft, state) {
  const entries = raft.entries[state.node];
  const length = Math.min(state.last - state.snapshot, entries.size);
  const cached = lastLogs.get(entries) ?? memoizeLast();
  lastLogs.set(entries, cached);
  return cached(state, () => Array.from({ length }, (_, k) => entryOf(raft, state, state.snapshot + 1 + k)));
}

/**
 * Finds where logs part: for each two of them, the first index at which they have different entries.
 * @param {RaftLog} raft
 * @param {RaftState[]} states
 * @returns {{ partings: number[], changes: Set<number> }} `changes` has the indexes after which a log's term changes
 */
export function compareLogs(raft, states) {
  const logs = states.map((state) => logOf(raft, state));
  const [partings, changes] = [new Set(), new Set()];
  logs.forEach((log, a) => {
    const { snapshot } = states[a];
    log.forEach((entry, k) => k > 0 && entry?.term !== log[k - 1]?.term && changes.add(snapshot + k));
    for (let b = 0; b < a; b++) {
      const parting = log.find((one, k) => {
        const other = logs[b][k + snapshot - states[b].snapshot];
        if (!one || !other) return false;
        return one.term !== other.term || (one.command ?? other.command) !== (other.command ?? one.command);
      });
      if (parting) partings.add(parting.index);
    }
  });
  return { partings: [...partings].sort((a, b) => a - b), changes };
}

/**
 * Folds logs into columns. A column always ends where logs part, and where a log, a snapshot or the committed part ends.
 * Then changes of term get columns while there is room, those near the focus or a log's end first. So the far past may be
 * one column of several terms. In a row, neighbours of one term are one cell:
 *
 *     entry    1–40       41   42–65   66–70
 *     node 0   1…6 ×40    7    7 ×29 ───────
 *     node 1   1…6 ×40    6    6 ×24
 *
 * @param {RaftLog} raft
 * @param {(RaftState | undefined)[]} states
 * @param {number} entry the index that a finding or a note is about, or 0
 * @param {number} room how many columns fit
 */
export function foldLogs(raft, states, entry, room) {
  const known = states.filter((it) => it !== undefined);
  const { partings, changes } = compareLogs(raft, known);
  const end = Math.max(entry, ...known.map(({ last }) => last));
  const focus = entry || partings[0] || end;
  const bounds = known.flatMap(({ snapshot, commit, last }) => [snapshot, Math.min(commit, last), last]);
  const cuts = new Set([0, ...bounds, ...partings.map((index) => index - 1)]);
  /** The entries that have a column of their own. */
  const singles = new Set();
  const single = (/** @type {number} */ index) => {
    if (index < 1 || index > end) return;
    singles.add(index);
    cuts.add(index - 1).add(index);
  };
  if (entry || partings.length > 0) single(focus);
  const anchors = [focus, ...known.map(({ last }) => last)];
  const distance = (/** @type {number} */ cut) => Math.min(...anchors.map((it) => Math.abs(cut + 0.5 - it)));
  const nearest = [...changes].sort((a, b) => distance(a) - distance(b));
  for (const index of nearest) if (cuts.size <= room) cuts.add(index);
  for (const step of raft.hasCommands ? [0, -1, 1, -2, 2] : []) if (cuts.size < room) single(focus + step);
  const ends = [...cuts].sort((a, b) => a - b);
  const columns = ends.slice(1).map((to, k) => ({ from: ends[k] + 1, to }));
  return { columns, partings, focus, rows: states.map((state) => cellsOf(raft, state, columns, singles)) };
}

/**
 * @param {RaftLog} raft
 * @param {RaftState | undefined} state
 * @param {Range[]} columns
 * @param {Set<number>} singles
 */
function cellsOf(raft, state, columns, singles) {
  /** @type {Cell[]} */
  const cells = [];
  for (const { from, to } of columns) {
    const [first, last] = [from, to].map((index) => state && entryOf(raft, state, index));
    const absent = state && to <= state.snapshot ? "snapshot" : "none";
    const look = state && first ? (to <= state.commit ? "committed" : "open") : absent;
    const before = cells.at(-1);
    const isSame = before?.look === look && before.first?.term === last?.term;
    if (isSame && (look === "snapshot" || !(singles.has(from) || singles.has(from - 1))))
      Object.assign(before, { to, last, columns: before.columns + 1 });
    else cells.push({ from, to, columns: 1, look, first, last });
  }
  return cells;
}

/**
 * Keeps the columns before the entries in sight while the table scrolls, as far as they fit into half of it. The others
 * go under them, and disappear as a whole, because a term 12 without its first digit reads as 2.
 * @param {HTMLElement} host
 */
export function pinHeads(host) {
  const rows = [...host.querySelectorAll("tr")];
  const widths = [...rows[0].cells].slice(0, 5).map((cell) => cell.getBoundingClientRect().width);
  let left = 0;
  let edge = 0;
  widths.forEach((width, k) => {
    const isPinned = k === 0 || left + width <= host.clientWidth / 2;
    const isCut = !isPinned && left - host.scrollLeft < edge - 1;
    const style = isPinned
      ? `left: ${left - 2}px`
      : isCut
        ? "opacity: 0; position: static"
        : "position: static";
    for (const { cells } of rows) cells[k].style.cssText = style;
    left += width;
    if (isPinned) edge = left;
  });
}

const rangeWords = (/** @type {Range} */ { from, to }) => (from === to ? String(from) : `${from}–${to}`);

/**
 * @param {Viewer} viewer
 * @param {RaftLog} raft
 * @param {Mark} mark
 * @param {number} width
 */
export function drawLogs(viewer, raft, mark, width) {
  const { excerpt, player } = viewer.playback;
  const states = excerpt.nodes.map((node) => stateAt(excerpt, node, player.position));
  const column = Math.max(raft.hasCommands ? 1.4 * COLUMN : COLUMN, DIGIT * (2 * raft.digits + 2));
  const room = Math.max(COLUMNS_MIN, Math.floor((width - HEAD) / column));
  const { columns, partings, focus, rows } = foldLogs(raft, states, mark.focus?.entry ?? 0, room);
  const named = partings.slice(0, PARTINGS_NAMED).map(String);
  const where = listed(partings.length > named.length ? [...named, "more"] : named);
  const head = (/** @type {Range} */ it) =>
    html`<th scope="col" ?data-focus=${it.to === focus}>
      ${it.from === 1 ? "entry " : ""}${rangeWords(it)}
    </th>`;
  return html`<div
      class="raft-table"
      role="group"
      aria-label="Nodes and their logs"
      tabindex="0"
      @scroll=${(/** @type {Event} */ { target }) => pinHeads(/** @type {HTMLElement} */ (target))}
    >
      <table style="--command: ${Math.max(COLUMN, (width - HEAD) / columns.length - COLUMN / 2)}px">
        <colgroup>
          <col span="5" />
          ${columns.map(({ from }) => html`<col class=${partings.includes(from) ? "parts" : ""} />`)}
        </colgroup>
        <tr>
          ${["node", "role", "term", "vote", "commit"].map((name) => html`<th scope="col">${name}</th>`)}
          ${columns.map(head)}
        </tr>
        ${states.map((state, place) => drawRow(viewer, place, state, rows[place], mark))}
      </table>
    </div>
    <p class="raft-key">
      ${where ? html`<b>The logs part at ${named.length > 1 ? "entries" : "entry"} ${where}.</b>` : nothing}
      <span class="committed">committed</span> <span class="open">not committed</span> “3 ×25” is 25 entries
      of term 3
    </p>`;
}

/**
 * @param {Viewer} viewer
 * @param {number} place
 * @param {RaftState | undefined} state
 * @param {Cell[]} cells
 * @param {Mark} mark
 */
function drawRow(viewer, place, state, cells, { wrong, outline, focus }) {
  const { excerpt, player } = viewer.playback;
  const node = excerpt.nodes[place];
  const part = excerpt.partOf(node);
  const markOf = (/** @type {string} */ name) =>
    wrong?.includes(name) ? "wrong" : outline?.includes(name) ? "marked" : "";
  const isPast = excerpt.run.isLog && state !== excerpt.stateOf(excerpt.events[player.position - 1]);
  const isKilled = excerpt.faultAt(node, player.position)?.kind === "kill";
  const role = isKilled
    ? "down"
    : state?.restartsNext && isPast && state.role !== "down"
      ? "restarts next"
      : state?.role;
  const voted = excerpt.run.actors.findIndex(({ name }) => name === state?.vote);
  return html`<tr
    class="tone-${toneOf(state?.term ?? 0)} ${markOf(part) || markOf(`${part} entry ${focus?.entry}`)}"
  >
    <th scope="row">
      <button
        class="quiet"
        title="Show only the lines of ${oneLine(excerpt.run.actors[node].name, 200)}"
        aria-pressed=${viewer.state.now.only === place}
        @click=${() => viewer.select(place)}
      >
        ${excerpt.titleOf(node)} ${role === "leader" ? icon(Crown) : nothing}
      </button>
    </th>
    <td class=${role === "leader" ? "leads" : ""}>${role ?? "no state yet"}</td>
    <td>${state?.term}</td>
    <td>${voted >= 0 ? excerpt.nameOf(voted) : oneLine(state?.vote ?? "–", 16)}</td>
    <td>${state?.commit}</td>
    ${cells.map((cell) => drawCell(viewer, node, cell, markOf(`${part} entry ${cell.from}`)))}
  </tr>`;
}

/**
 * @param {Viewer} viewer
 * @param {number} node
 * @param {Cell} cell
 * @param {string} mark
 */
function drawCell(viewer, node, cell, mark) {
  const { from, to, columns, look, first, last } = cell;
  if (!first || !last)
    return html`<td colspan=${columns}>
      <div class="raft-cell ${look} ${mark}">${look === "snapshot" ? look : ""}</div>
    </td>`;
  const isMixed = first.term !== last.term;
  const terms = isMixed ? `${first.term}…${last.term}` : first.term;
  const command =
    from === to && first.command !== null ? oneLine(first.command.replace(/^"(.*)"$/, "$1"), 200) : "";
  const about = `${from === to ? "Entry" : "Entries"} ${rangeWords(cell)} of term ${terms}, ${look === "open" ? "not " : ""}committed`;
  return html`<td colspan=${columns}>
    <button
      class="raft-cell ${look} ${mark} tone-${isMixed ? 0 : toneOf(first.term)}"
      tabindex="-1"
      title="${about}${command && `: ${command}`}. Click to see when the node added entry ${from}."
      @click=${() => viewer.openEvent(viewer.playback.excerpt.eventOf(node, first.state))}
    >
      <b>${terms}</b> ${from === to ? html`<small>${oneLine(command, 40)}</small>` : `×${to - from + 1}`}
    </button>
  </td>`;
}
