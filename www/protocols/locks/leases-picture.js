// The picture "Leases": one lock, its clients and its storage on one time axis. A colour is a fencing token.

import { Database, Lock } from "lucide";
import { drawCuts } from "../../run/picture/cuts.js";
import { colourOf } from "../../run/picture/drawing.js";
import { boxAround, centreOf } from "../../run/picture/geometry.js";
import { textWidth } from "../../run/picture/measure.js";
import { isFree } from "../../run/picture/places.js";
import { drawClientCard } from "./client-cards.js";
import { leaseOf } from "./events.js";
import { holdsOf, pausesOf, trustOf, writesOf } from "./lease-spans.js";
import { factsOf, lockNames, sceneOf } from "./scene.js";
import { drawServiceOnTop } from "./service.js";
import { TimeAxis } from "./time-axis.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {ReturnType<typeof holdsOf>} Holds */
/** @typedef {{ drawing: Drawing, scene: Scene, axis: TimeAxis, name: string, holds: Holds, lanes: ReturnType<typeof lanesOf> }} Chart */

/** The time that the axis shows, in virtual milliseconds. It is shorter where the lock changes its holder often. */
const SPAN = { calm: 1750, busy: 700 };
/** The present moves right until this share of the axis. Then the axis scrolls. */
const NOW_AT = 0.85;
/** The room above the lock's lane for its labels, above the storage for the labels of writes, and below for the scale. */
const [ABOVE, WRITES, SCALE] = [20, 28, 26];
const LANE_MIN = 40;

/** @type {Picture<import("./events.js").LocksNode["view"]>} */
export const leasesPicture = {
  title: "Leases",
  draw(drawing, moment) {
    const scene = sceneOf(moment);
    const area = drawServiceOnTop(drawing, scene);
    const [name = ""] = lockNames(scene, 1);
    const all = holdsOf(scene, name);
    const isBusy = all.length > 3 && all[all.length - 1].from - all[all.length - 4].from < SPAN.busy;
    const span = isBusy ? SPAN.busy : SPAN.calm;
    const start = Math.max(0, (all[0]?.from ?? 0) - 60, moment.now - span * NOW_AT);
    const holds = all.filter(({ to }) => to > start);
    const indent = drawing.isNarrow ? 82 : 124;
    const box = { ...area, x: area.x + indent, width: area.width - indent, height: area.height - SCALE + 8 };
    const lanes = lanesOf(box, scene, holds);
    const axis = new TimeAxis(drawing, box, start, span, moment.now);
    const chart = { drawing, scene, axis, name, holds, lanes };
    drawHeads(chart, area.x, indent - 10);
    drawHolds(chart);
    for (const [client, lane] of lanes.clients) drawClientLane(chart, client, lane);
    drawStorage(chart);
    axis.drawLabels();
    axis.drawScale();
    drawOutages(chart);
    drawCuts(drawing, moment);
  },
};

/** The lanes of the lock, of its latest clients and of the storage. @param {Box} box @param {Scene} scene @param {Holds} holds */
function lanesOf(box, scene, holds) {
  const room = box.height - ABOVE - WRITES - 8;
  const latest = holds.map(({ client }) => client).reverse();
  const all = [...new Set([...scene.blamed, ...scene.moment.pausedClients, ...latest, ...scene.clients])];
  const ids = all.slice(0, Math.max(1, Math.floor(room / LANE_MIN) - 2)).sort((a, b) => a - b);
  const count = ids.length + 2;
  const height = Math.min(46, (room / count) * 0.7);
  const step = (room - height) / (count - 1);
  const lane = (/** @type {number} */ k, shift = 0) => ({
    ...box,
    y: box.y + ABOVE + k * step + shift,
    height,
  });
  return {
    lock: lane(0),
    clients: new Map(ids.map((id, k) => [id, lane(k + 1)])),
    storage: lane(count - 1, WRITES),
    hidden: all.length - ids.length,
  };
}

/** Draws the name and the line of each lane. @param {Chart} chart @param {number} x @param {number} width */
function drawHeads({ drawing, scene, name, lanes }, x, width) {
  for (const lane of [lanes.lock, ...lanes.clients.values(), lanes.storage]) {
    const { y } = centreOf(lane);
    drawing.on("bands", () =>
      drawing.line({ x: lane.x - 10, y }, { x: lane.x + lane.width, y }, { stroke: "line", width: 2 }),
    );
  }
  for (const [client, lane] of lanes.clients)
    drawClientCard(drawing, scene, { client }, { ...lane, x, width });
  for (const [title, icon, lane] of /** @type {const} */ ([
    ["Lock", Lock, lanes.lock],
    ["Storage", Database, lanes.storage],
  ])) {
    const box = drawing.take(drawing.part(`${title.toLowerCase()} ${name}`, { ...lane, x, width }));
    drawing.rect(box, { fill: "grid", radius: 4 });
    const { x: middle, y } = centreOf(box);
    const shift = width > 100 ? 10 : 0;
    const text = drawing.text(
      `${title} ${name}`.trim(),
      { x: middle + shift, y },
      { bold: true, align: "middle", room: width - 4 - 2 * shift },
    );
    if (shift > 0) drawing.icon(icon, { x: text.x - 12, y }, 15, "ink");
  }
  if (lanes.hidden > 0)
    drawing.text(
      `${lanes.hidden} more`,
      { x: x + width / 2, y: lanes.storage.y - WRITES + 4 },
      { size: 13, colour: "soft", align: "middle" },
    );
}

/** Draws a few words at the first of some places that is free. @param {Drawing} drawing @param {string[]} texts @param {(width: number) => Point[]} centres @param {Colour} colour */
function drawTag(drawing, texts, centres, colour) {
  const size = drawing.width > 1000 ? 16 : 14;
  for (const text of texts) {
    const width = textWidth(text, size, true);
    const at = centres(width).find((centre) => isFree(drawing, boxAround(centre, { width, height: size })));
    if (at) return void drawing.text(text, at, { size, bold: true, colour, align: "middle", halo: true });
  }
}

/** Draws the lock's lane: each grant until its end, and what is left of the lease. @param {Chart} chart */
function drawHolds(chart) {
  const { drawing, scene, axis, holds, lanes } = chart;
  for (const hold of holds) {
    const { client, token, from } = hold;
    const colour = colourOf(token);
    const texts = hold.shared
      ? ["Shared"]
      : [`Held by client ${client} · token ${token}`, `Client ${client} · token ${token}`, `Token ${token}`];
    const past = axis.bar(hold, lanes.lock, { fill: colour }, texts, "on");
    if (past) drawing.part(`lease ${token}`, past);
    if (hold === holds.findLast(({ to }) => to === Infinity)) drawLeaseLeft(chart, hold, past);
    const lane = lanes.clients.get(client);
    if (lane && from >= axis.start) axis.arrow(from, lanes.lock.y + lanes.lock.height, lane.y - 1, colour);
  }
  for (const { to, expired } of holds) {
    if (!expired) continue;
    const [x, y] = [axis.x(to), lanes.lock.y - 13];
    drawing.line({ x, y: y - 7 }, { x, y: lanes.lock.y + lanes.lock.height }, { stroke: "bad", width: 2.5 });
    drawTag(
      drawing,
      ["Lease expired"],
      (width) => [-1, 1].map((side) => ({ x: x + side * (width / 2 + 7), y })),
      "bad",
    );
  }
  const drift = Math.round((scene.node?.drift_ppm ?? 0) / 10_000);
  const clock = `Node ${scene.node?.id}’s clock is ${Math.abs(drift)}% ${drift > 0 ? "fast" : "slow"}`;
  if (drift !== 0)
    drawTag(
      drawing,
      [clock],
      (width) => [14, lanes.lock.y - 13].map((y) => ({ x: drawing.area.x + width / 2, y })),
      "warn",
    );
}

/** @param {Chart} chart @param {Holds[number]} hold @param {Box | null} past the bar of the hold so far */
function drawLeaseLeft({ drawing, scene: { node, moment }, axis, lanes }, { client, token }, past) {
  const left = node && leaseOf(node, client, undefined, moment.now, moment.options).truth;
  if (!left) return;
  const colour = colourOf(token);
  const ms = `${Math.round(left)} ms left`;
  const named =
    (past?.width ?? 0) < 64
      ? [`Client ${client} · token ${token} · ${ms}`, `Client ${client} · token ${token}`, `Token ${token}`]
      : [`Lease: ${ms}`, ms];
  const style = { fill: "panel", stroke: colour, dash: "5 4" };
  const box = axis.bar({ from: moment.now, to: moment.now + left }, lanes.lock, style, named, colour);
  if (box && past) drawing.part(`lease ${token}`, { ...past, width: box.x + box.width - past.x });
}

/** Draws when a client trusts its lease, in red where the lease has ended, and when it is paused. @param {Chart} chart @param {number} client @param {Box} lane */
function drawClientLane({ drawing, scene, axis, name, holds }, client, lane) {
  const pauses = pausesOf(scene, client);
  const { now } = scene.moment;
  for (const trust of trustOf(scene, name, client)) {
    const { token } = trust;
    const colour = colourOf(token);
    const last = pauses.at(-1);
    const to = last?.to === Infinity ? Math.min(trust.to, now) : trust.to;
    const texts = [`Trusts its lease · token ${token}`, `Has token ${token}`, `Token ${token}`];
    const box = axis.bar({ ...trust, to }, lane, { fill: "panel", stroke: colour, width: 2 }, texts, colour);
    if (box) drawing.part(`trust ${token}`, box);
    const ended = holds.find((hold) => hold.token === token && hold.expired)?.to ?? Infinity;
    const late = axis.bar(
      { from: Math.max(ended, trust.from), to },
      lane,
      { fill: "bad" },
      ["Still trusts its lease", "Still trusts it", "Trusts it"],
      "on",
    );
    if (late) drawing.part(`overrun ${token}`, late);
  }
  for (const pause of pauses) {
    const style = { fill: "paper", stroke: "warn", dash: "6 4", width: 2 };
    const box = axis.bar(pause, lane, style, ["Paused"], "warn");
    if (box) drawing.part(`pause ${client}`, box);
  }
}

/** Draws the storage's values, and the writes that it accepts or rejects. @param {Chart} chart */
function drawStorage(chart) {
  const { drawing, scene, axis, name, lanes } = chart;
  const writes = writesOf(scene, name).filter(({ to }) => to > axis.start);
  for (const write of writes) {
    const { value, token, isLate, to } = write;
    const texts = [`Value ${value} · ${isLate ? "old " : ""}token ${token}`, `Value ${value}`];
    // The present value reaches to the end of the axis, so that it has room for its label.
    const times = { from: write.from, to: Math.min(to, axis.start + axis.span) };
    const box = axis.bar(times, lanes.storage, { fill: isLate ? "bad" : colourOf(token) }, texts, "on");
    if (box) drawing.part(`value ${value}`, box);
  }
  const rejected = factsOf(scene, "write_refused").filter(({ fact }) => fact.resource === name);
  const arrows = [
    ...rejected.map(({ fact, at }) => ({ ...fact, from: at, value: null, isLate: false })),
    ...writes.reverse().map((write) => ({ ...write, newest: 0 })),
  ].filter(({ from }) => from >= axis.start);
  const y = lanes.storage.y - 18;
  for (const { client, token, from, isLate, newest } of arrows) {
    const lane = lanes.clients.get(client);
    axis.arrow(from, lane ? lane.y + lane.height : y, lanes.storage.y - 1, isLate ? "bad" : colourOf(token));
    if (newest > 0) drawBounce(chart, axis.x(from), token, newest);
  }
  for (const { value, token, from, isLate } of arrows) {
    const texts =
      value === null
        ? [`Write · token ${token}`]
        : [`${isLate ? "Overwrite with" : "Write"} ${value} · token ${token}`, `Write ${value}`];
    const sides = value === null || isLate ? [-1, 1] : [1, -1];
    drawTag(
      drawing,
      texts,
      (width) => sides.map((side) => ({ x: axis.x(from) + side * (width / 2 + 10), y })),
      isLate ? "bad" : colourOf(token),
    );
  }
}

/** Draws a write that bounces off the storage. @param {Chart} chart @param {number} x @param {number} token @param {number} newest */
function drawBounce({ drawing, lanes }, x, token, newest) {
  const { y } = lanes.storage;
  const end = { x: x + 32, y: y - 34 };
  drawing.on("messages", () => {
    drawing.line({ x: x - 18, y }, { x: x + 18, y }, { stroke: "bad", width: 6 });
    drawing.curve([{ x: x + 4, y: y - 4 }, { x: x + 10, y: y - 22 }, end], {
      stroke: "bad",
      width: 3,
      arrow: true,
    });
  });
  drawing.take(drawing.part("rejection", { x: x - 4, y: end.y, width: 36, height: 34 }));
  const texts = [`Rejected: token ${token} < token ${newest}`, `Rejected: ${token} < ${newest}`, "Rejected"];
  const places = (/** @type {number} */ width) => [
    { x: end.x + 7 + width / 2, y: y - 22 },
    { x: x - 12 - width / 2, y: y - 18 },
  ];
  drawTag(drawing, texts, places, "bad");
}

/** Shades the times after a leader's crash. @param {Chart} chart */
function drawOutages({ drawing, scene, axis, lanes }) {
  for (const { from, to } of scene.outages) {
    const box = axis.boxOf({ from, to: Math.min(to, axis.now + 0.01) }, axis.box);
    if (!box) continue;
    drawing.on("bands", () =>
      drawing.rect(drawing.part("outage", box), { fill: "bad", opacity: 0.12, radius: 0 }),
    );
    const { x } = centreOf(box);
    drawTag(
      drawing,
      ["No leader"],
      (width) => [x, x - width].map((each) => ({ x: each, y: lanes.lock.y - 13 })),
      "bad",
    );
  }
}
