// PBFT's own diagram: client and replicas as lines, the phases as columns, each message an arrow, drawn from
// the trace; beside each line the certificates that fill up there, and the replica's window of the log.

import { html, nothing, render, svg } from "../../lib/dom.js";
import { region } from "../common/parts.js";
import { highest, PhaseMessages, violatedNumber } from "./messages.js";
import { liarWords, nameOf } from "./words.js";

/** @typedef {import("./messages.js").Said} Said */
/** @typedef {import("./messages.js").Picked} Picked */

/** Width of the names, and where the phases and the whole end. */
const NAMES = 44;
const PHASES_END = 334;
const LOG_AT = PHASES_END + 20;
/** How wide the whole is. In little room the logs get narrower, so that the letters keep their size. */
const WIDTH = { least: LOG_AT + 96, most: LOG_AT + 130 };
const HEAD = 18;
/** What stands above the drawing takes so much, in pixels. */
const KEY = 44;
/** How wide it is at the most: as in www/protocols/pbft/pbft.css. */
const WIDTH_MAX = 780;
/** How high a line is, at the least and at the most. */
const LINE = { least: 12, most: 54 };
/** Cells of a replica's window shown at the most. */
const CELLS_MAX = 20;

/** @type {PhaseMessages | undefined} */
let messages;

/** @param {HTMLElement} host @param {DiagramData<PbftView>} data */
export function drawPhases(host, data) {
  messages ??= new PhaseMessages();
  const { choices, histories, callbacks } = data;
  const chosen = choices.number?.histories === histories ? choices.number.seq : undefined;
  messages.read(data);
  const picked = messages.pick(data, chosen ?? violatedNumber(data));
  const width = Math.max(WIDTH.least, Math.min(WIDTH.most, host.clientWidth - 1));
  const logs = windowOf(data.nodes, width);
  // As high as there is room for, at the width that it will have.
  const room = (width * (host.clientHeight - KEY)) / Math.max(width, Math.min(WIDTH_MAX, host.clientWidth));
  const rows = rowsOf(data, picked.said, room);
  const height = HEAD + rows.length * rows[0].height;
  const last = highest("seq", messages.said, 1);
  /** @param {string} sign @param {string} label @param {number} number that it shows */
  const link = (sign, label, number) => {
    const exists = number >= 1 && number <= last;
    const show = () => callbacks.choose({ number: exists ? { seq: number, histories } : undefined });
    return html`<button class="link" aria-label=${label} @click=${show}>${sign}</button>`;
  };
  const { seq, view, said } = picked;
  const shown =
    seq > 0
      ? html`${link("‹", "The number before", seq - 1)} number ${seq}, view ${view}
        ${link("›", "The next number", seq + 1)}`
      : html`${link("‹", "The last number", last)} to view ${view}`;
  const label = spoken(picked, data);
  const drawing = html`<svg class="phases" viewBox="0 0 ${width} ${height}" role="img" aria-label=${label}>
    ${heads(rows, picked, logs)} ${rows.map((row) => line(row, logs))}
    ${said.map((each) => arrow(each, rows, picked))} ${rows.map((row) => certificates(row, picked))}
  </svg>`;
  render(
    html`<p class="note phases-key diagram-head">${seq + view > 0 ? shown : "nothing is ordered yet"}</p>
      ${region("phases-scroll", "Phases and logs of the replicas", drawing)}`,
    host,
  );
}

/** @typedef {NodeDetail<PbftView>} Replica */

/** A node, or a client. @typedef {{ end: number, y: number, height: number, detail?: Replica, glance?: NodeSummary }} Row */

/** @param {DiagramData<PbftView>} data @param {Said[]} said @param {number} room for all of them @returns {Row[]} */
function rowsOf({ nodes, summaries }, said, room) {
  const client = said.flatMap(({ from, to }) => [from, to]).findLast((end) => end < 0) ?? -1;
  const height = Math.max(LINE.least, Math.min(LINE.most, (room - HEAD) / (nodes.length + 1)));
  const replicas = nodes.map((detail) => ({ end: detail.id, detail, glance: summaries[detail.id] }));
  return [{ end: client }, ...replicas].map((row, k) => ({ ...row, y: HEAD + (k + 0.5) * height, height }));
}

/** How wide the columns are beside each other: as their names need it. @type {Record<string, number>} */
const SHARES = { request: 0.9, "pre-prepare": 1.3, reply: 0.8, acknowledgement: 1.3 };
const sharesOf = (/** @type {string[]} */ phases) =>
  phases.reduce((sum, phase) => sum + (SHARES[phase] ?? 1), 0);

/** How wide some of the columns are. @param {Picked} picked @param {string[]} phases */
const widthOf = (picked, ...phases) => ((PHASES_END - NAMES) * sharesOf(phases)) / sharesOf(picked.phases);

/** The left edge of a phase's column. @param {Picked} picked @param {string} phase */
const xOf = (picked, phase) =>
  NAMES + widthOf(picked, ...picked.phases.slice(0, picked.phases.indexOf(phase)));

/** @param {Row[]} rows @param {Picked} picked @param {Logs} logs */
function heads(rows, picked, { low, high, count, cell }) {
  const { phases, seq } = picked;
  const bottom = HEAD + rows.length * rows[0].height;
  const at = seq > low && seq <= low + CELLS_MAX ? LOG_AT + (seq - low - 1) * cell : null;
  return svg`${phases.map(
    (phase) =>
      svg`<text class="head" x=${xOf(picked, phase) + widthOf(picked, phase) / 2} y="11" text-anchor="middle">${phase}</text>`,
  )}
    ${phases.map((phase) => svg`<path class="edge" d=${`M${xOf(picked, phase)} ${HEAD}V${bottom}`} />`)}
    <path class="edge" d=${`M${PHASES_END} ${HEAD}V${bottom}`} />
    <text class="head" x=${LOG_AT} y="11">${low + 1}</text>
    <text class="head" x=${LOG_AT + cell * count} y="11" text-anchor="end">
      log to ${high}
    </text>
    ${at === null ? nothing : svg`<path class="here" d=${`M${at + cell / 2 - 4} 14h8l-4 4z`} />`}`;
}

/** A participant's line, its name, and its window of the log. @param {Row} row @param {Logs} logs */
function line(row, logs) {
  const { glance, y, height } = row;
  const name = glance ? nameOf(glance) : "client";
  const down = glance?.status === "crashed";
  const size = Math.min(12, height - 1);
  return svg`<path class=${`lane ${down ? "down" : ""}`} d=${`M${NAMES} ${y}H${PHASES_END}`} />
    <text class="name" x=${glance ? NAMES - 14 : NAMES - 5} y=${y + size * 0.36} text-anchor="end" font-size=${glance ? size : 10.5}>
      ${name}
    </text>
    ${badge(row)} ${log(row, logs)}`;
}

/** Who a replica is: two rings for the primary, horns for a liar, a hollow dashed ring between views. @param {Row} row */
function badge({ glance, detail, y, height }) {
  if (!glance || !detail) return nothing;
  const { role } = detail.view;
  const [x, r] = [NAMES - 6, Math.min(4.4, height * 0.3)];
  const liar = glance.conduct.length > 0;
  const says = [role, liarWords(glance)].filter(Boolean).join(", ");
  return svg`<g class=${`badge ${liar ? "liar" : ""} ${role === "changing view" ? "changing" : ""}`}>
    <title>Node ${glance.id}: ${says}</title>
    <circle cx=${x} cy=${y} r=${r} />
    ${role === "primary" ? svg`<circle cx=${x} cy=${y} r=${r * 0.45} />` : nothing}
    ${liar ? svg`<path d=${`M${x - r} ${y - r * 0.6}l-0.8 -${r * 1.1}l${r} ${r * 0.6}zM${x + r} ${y - r * 0.6}l0.8 -${r * 1.1}l${-r} ${r * 0.6}z`} />` : nothing}
  </g>`;
}

const VOTES = ["prepare", "commit", "view change", "acknowledgement"];

/**
 * An arrow. What names another digest than the first is dashed and red; what was refused ends in a cross;
 * what is under way stops short.
 * @param {Said} said
 * @param {Row[]} rows
 * @param {Picked} picked
 */
function arrow(said, rows, picked) {
  const { digests } = picked;
  const from = rows.find((row) => row.end === said.from);
  const to = rows.find((row) => row.end === said.to);
  if (!from || !to) return nothing;
  const x = xOf(picked, said.phase) + 3;
  const left = x + widthOf(picked, said.phase) - 8;
  const reach = { arrived: 1, refused: 1, lost: 0.5, "under way": 0.55 }[said.fate];
  const [dx, dy] = [(left - x) * reach, (to.y - from.y) * reach];
  const second = said.digest !== "" && digests.indexOf(said.digest) > 0;
  // Votes are never passed on: who sends one in another's name forges it, unless it is a twin.
  const isOthers = said.by !== (from.glance?.glance.replica ?? from.end);
  const forged = said.forged || (isOthers && VOTES.includes(said.phase));
  const kind = `arrow ${said.fate === "under way" ? "flying" : said.fate} ${second || forged ? "second" : ""}`;
  const [ex, ey] = [x + dx, from.y + dy];
  const along = Math.atan2(dy, dx);
  const wing = (/** @type {number} */ turn) =>
    `${(ex - 5 * Math.cos(along + turn)).toFixed(1)} ${(ey - 5 * Math.sin(along + turn)).toFixed(1)}`;
  const cross = `M${ex - 3} ${ey - 3}l6 6M${ex + 3} ${ey - 3}l-6 6`;
  const point = `M${wing(0.45)}L${ex} ${ey}L${wing(-0.45)}`;
  const tip = { arrived: point, refused: cross, lost: cross, "under way": "" }[said.fate];
  return svg`<path class=${kind} d=${`M${x} ${from.y}L${ex.toFixed(1)} ${ey.toFixed(1)}`} />
    ${tip ? svg`<path class=${`${kind} tip`} d=${tip} />` : nothing}`;
}

/** The certificates of the number that is shown: one pip a vote. @param {Row} row @param {Picked} picked */
function certificates({ detail, y, height }, picked) {
  if (!detail) return nothing;
  const { view } = detail;
  const needed = view.quorum;
  const slot = view.log.find(({ seq }) => seq === picked.seq);
  /** @type {[count: number, full: boolean, phase: string, of: string][]} */
  const kinds = slot
    ? [
        [slot.prepares.length, slot.prepared, "prepare", "prepares, including the pre-prepare"],
        [slot.commits.length, slot.committed, "commit", "commits"],
      ]
    : !picked.phases.includes("request") && view.view_changes
      ? [[view.view_changes.length, view.view_changes.length >= needed, picked.phases[0], "view changes"]]
      : [];
  return kinds.map(([count, full, phase, of]) => {
    const x = xOf(picked, phase) + widthOf(picked, phase);
    const title = `Node ${detail.id}: ${of}: ${count} of ${needed}`;
    if (needed > 7 || height < 16)
      return svg`<g class=${`certificate ${full ? "full" : ""}`}><title>${title}</title>
        <rect x=${x - 11} y=${y - 5} width="22" height="10" rx="3" />
        <text x=${x} y=${y + 3} text-anchor="middle">${count}</text></g>`;
    const pip = Math.min(4.6, 26 / needed);
    const left = x - (needed * (pip + 1)) / 2;
    return svg`<g class=${`certificate ${full ? "full" : ""}`}><title>${title}</title>
      <rect class="back" x=${left - 1.5} y=${y - 4} width=${needed * (pip + 1) + 2} height="8" rx="2" />
      ${Array.from({ length: needed }, (_, k) => svg`<rect class=${k < count ? "had" : "missing"} x=${left + k * (pip + 1)} y=${y - 2.5} width=${pip} height="5" rx="1" />`)}</g>`;
  });
}

/** The numbers that the logs show, and the width of each. @typedef {ReturnType<typeof windowOf>} Logs */

/** The window that most replicas have: that of the highest low watermark. @param {Replica[]} nodes @param {number} width of the drawing */
function windowOf(nodes, width) {
  const most = (/** @type {"low" | "high" | "executed"} */ what) =>
    Math.max(0, ...nodes.map(({ view }) => view[what]));
  const high = Math.max(most("low") + 1, most("high"));
  const low = Math.max(0, Math.min(most("low"), most("executed") - 1));
  const count = Math.min(CELLS_MAX, high - low);
  return { low, high, count, cell: (width - LOG_AT - 4) / Math.max(6, count) };
}

/**
 * A replica's window: hollow what has a request, half what is prepared, full what is committed, a bar below
 * what is executed, hatched what a checkpoint stands for.
 * @param {Row} row
 * @param {Logs} logs
 */
function log({ detail, y, height }, { low, count, cell: width }) {
  if (!detail) return nothing;
  const { id, view } = detail;
  const tall = Math.min(11, height - 4);
  return Array.from({ length: count }, (_, k) => {
    const seq = low + 1 + k;
    const x = LOG_AT + k * width;
    const slot = view.log.find((each) => each.seq === seq);
    const [state, words] = stateOf(slot, seq <= view.low);
    const checkpoint = view.checkpoints.find((each) => each.seq === seq);
    const beyond = seq > view.high ? "beyond" : "";
    return svg`<g class=${`cell-${state} ${beyond} ${seq <= view.executed ? "executed" : ""}`}>
      <title>Node ${id}, number ${seq}: ${words}${seq <= view.executed ? ", executed" : ""}${slot ? `: ${slot.text}` : ""}${checkpoint ? `; checkpoint ${checkpoint.digest}` : ""}</title>
      <rect x=${x + 0.75} y=${y - tall / 2} width=${width - 1.5} height=${tall} rx="1.5" />
      ${state === "prepared" ? svg`<rect class="half" x=${x + 0.75} y=${y} width=${width - 1.5} height=${tall / 2} />` : nothing}
      ${seq <= view.executed ? svg`<path class="done" d=${`M${x + 1} ${y + tall / 2 + 1.6}h${width - 2}`} />` : nothing}
      ${checkpoint ? svg`<path class="checkpoint" d=${`M${x + width - 0.2} ${y - tall / 2 - 1.5}v${tall + 3}`} />` : nothing}
    </g>`;
  });
}

/**
 * How far a number is: its class in the style sheet, and the words for it.
 * @param {import("../../pkg/types.js").SlotView | undefined} slot
 * @param {boolean} isKept whether a stable checkpoint stands for it
 */
function stateOf(slot, isKept) {
  if (isKept) return ["kept", "below its last stable checkpoint"];
  if (slot?.committed) return ["committed", "committed"];
  if (slot?.prepared) return ["prepared", "prepared"];
  return slot?.digest ? ["ordered", "has a request"] : ["empty", "nothing"];
}

/** @param {Picked} picked @param {DiagramData<PbftView>} data */
function spoken({ seq, view, phases }, { nodes }) {
  if (!phases.includes("request")) return `The change to view ${view}`;
  if (seq === 0) return "Nothing is ordered yet";
  const lines = nodes.map((/** @type {Replica} */ { id, view: { log, low, quorum } }) => {
    const slot = log.find((each) => each.seq === seq);
    if (!slot) return `node ${id} ${seq <= low ? "has a later checkpoint" : "has received nothing about it"}`;
    return `node ${id} has ${slot.prepares.length} prepares and ${slot.commits.length} commits of ${quorum}`;
  });
  return `Number ${seq} of view ${view}: ${lines.join("; ")}`;
}
