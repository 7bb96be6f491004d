// Feeds the playground's picture of the lock manager from reports. They have no messages, timers or leases, so it shows none.

import { drawLockRows } from "../../protocols/locks/board-locks.js";
import { Drawing, colourOf } from "../../run/picture/drawing.js";
import { drawRing } from "../../run/ring/ring.js";
import { clientsOf, roleOf, speakerOf, titlesOf } from "./reports.js";

/** @import { Party, Row } from "./reports.js" */

/**
 * An entry's word, by its outcome or its command. A waiter repeats its request each second.
 * @type {Record<string, string>}
 */
const WORDS = { name: "identity", granted: "grant", waiting: "wait", refused: "refuse" };

/**
 * @param {Row[]} rows
 * @param {Size} size
 */
export function paintReports(rows, size) {
  const drawing = new Drawing(size);
  /** The part of a `Moment` that the ring and the locks read. @type {any} */
  const moment = {
    nodes: rows.map(({ role, term = 0 }, id) => ({ id, epoch: term, status: role ? "up" : "silent" })),
    scenario: {},
    sites: [],
    cuts: [],
    pausedClients: new Set(),
    mark: { focus: { leases: false } },
    memo: (/** @type {(moment: Moment) => unknown} */ compute) => compute(moment),
  };
  const speaker = rows[speakerOf(rows)];
  drawRing(drawing, moment, {
    hasClients: false,
    disc: ({ id, epoch }) => ({
      role: rolesOf(rows[id]),
      epoch: epoch > 0 ? [`term ${epoch}`, `t${epoch}`] : [],
      leads: rows[id].role === "leader",
      active: rows[id].role !== "follower",
      colour: rows[id].message ? "bad" : undefined,
    }),
    log: logOf(rows),
    block: {
      height: [64, 230],
      draw: (box) => speaker.locks && drawLocks(drawing, moment, speaker, box),
    },
  });
  return drawing;
}

/** A node's role, with its process if there is room. @param {Row} row */
const rolesOf = (row) => [...(row.process ? [`${roleOf(row)}, process ${row.process}`] : []), roleOf(row)];

/**
 * Only a leader ends leases. So without one, a node keeps holders that have long stopped, and they are drawn pale.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Row} speaker
 * @param {Box} box
 */
function drawLocks(drawing, moment, speaker, box) {
  const draw = () => drawLockRows(drawing, sceneOf(moment, speaker), box);
  if (speaker.role === "leader") return void draw();
  drawing.faded(0.45, draw);
  const style = { size: 13, bold: true, colour: "warn", room: box.width * 0.7 };
  drawing.text(["Not confirmed by a leader", "Not confirmed"], { x: box.x + 14, y: box.y + 8 }, style);
}

/**
 * @param {Row[]} rows
 * @returns {import("../../run/ring/types").Log}
 */
const logOf = (rows) => ({
  noun: "entry",
  last: Math.max(...rows.map(({ last = 0 }) => last)),
  letters: 10,
  cell(id, index) {
    const { entries = [], applied = 0 } = rows[id];
    const entry = entries.find((each) => each.index === index);
    if (!entry) return {};
    const [[verb, { lock }]] = Object.entries(entry.command ?? { "no-op": {} });
    const text = WORDS[entry.outcome ?? verb] ?? verb.replace("_", " ");
    return { text, sub: lock, colour: colourOf(entry.term), look: index > applied ? "dashed" : "solid" };
  },
  row: (id) => ({
    last: rows[id].last,
    part: `node ${id} log`,
    snapshot: { index: rows[id].snapshot ?? 0, part: `node ${id} snapshot` },
  }),
});

/**
 * @param {Moment} moment
 * @param {Row} row
 * @returns {any} the part of a scene that the locks read
 */
function sceneOf(moment, { locks = [], lock_count }) {
  const names = clientsOf(locks);
  const numbered = (/** @type {Party} */ party) => ({ ...party, client: names.indexOf(party.client) });
  const held = locks.map(({ lock, holders, queue }) => ({
    name: lock,
    holders: holders.map(numbered),
    queue: queue.map(numbered),
    waiting: queue.length,
  }));
  const used = locks.map(({ lock }) => lock);
  const titles = titlesOf(names);
  return { moment, titles, used, table: { locks: held, lock_count }, points: [], blamed: new Set() };
}
