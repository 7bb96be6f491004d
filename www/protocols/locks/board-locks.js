// The locks, one below the other: each is one card with its holder, its queue and the data that it guards.
// Arrows show which holder waits for which lock.

import { ChevronDown, Lock, LockOpen, Pause } from "lucide";
import { duration } from "../../lib/format.js";
import { clientTitle } from "../../run/controls/client-card.js";
import { colourOf, xy } from "../../run/picture/drawing.js";
import { boxAround, centreOf, clamp, columnsOf, grown, rowsOf } from "../../run/picture/geometry.js";
import { drawCells } from "../../run/ring/cells.js";
import { ordinal } from "./client-cards.js";
import { leaseLeft, lockNames, lockOf, sceneOf, showsLeases, whyUncounted } from "./scene.js";
import { drawLockControl, offeredLocks } from "./verbs.js";
import { graphOf } from "./wait-graph.js";

/** Only real clients have `titles`. @typedef {import("./scene.js").Scene & { titles?: string[][] }} Scene */
/** @typedef {ReturnType<typeof graphOf>} Graph */
/** @typedef {import("../../pkg/types.js").LockView} LockView */

const ROW = { min: 36, max: 104, gap: 20, wideGap: 40 };
/** The least width of a lock's name. */
const NAME = 74;
/** The room for arrows at the left, and for the words above that name a deadlock or count the other locks. */
const [MARGIN, TITLE] = [14, 18];
/** The greatest size of a waiter. */
const WAITER = { width: 116, height: 44 };
/** The least width of a lock's data, and the space around the things on a card. */
const [DATA, PAD] = [116, 5];

/**
 * A client's name, and a short form.
 * @param {Drawing} drawing
 * @param {Scene} scene
 * @param {number} client
 */
const titlesOf = (drawing, { moment, titles }, client) =>
  titles?.[client] ?? [clientTitle(drawing, moment, client), `C${client}`];

/**
 * Draws as many locks as fit.
 * @param {Drawing} drawing
 * @param {Scene} scene
 * @param {Box} room
 * @param {(name: string, box: Box) => void} [drawData] draws what a lock guards
 */
export function drawLockRows(drawing, scene, room, drawData) {
  const area = {
    x: room.x + MARGIN,
    y: room.y + TITLE,
    width: room.width - MARGIN,
    height: room.height - TITLE - 6,
  };
  const corner = { x: room.x + room.width, y: room.y + TITLE / 2 - 1 };
  const graph = graphOf(scene);
  const fitting = Math.max(1, Math.floor((area.height + ROW.gap) / (ROW.min + ROW.gap)));
  const inCycle = graph.edges.filter((edge) => edge.inCycle).map(({ lock }) => lock);
  const offered = drawing.hasCards ? offeredLocks(scene.moment) : scene.used.length > 0 ? [] : ["a"];
  const known = [...inCycle, ...lockNames(scene, fitting), ...offered];
  const names = lockNames(scene, fitting, known);
  const gap = clamp((area.height - names.length * 64) / names.length, ROW.gap, ROW.wideGap);
  const height = Math.min(ROW.max, (area.height + gap) / names.length - gap);
  const top = centreOf(area).y - (names.length * (height + gap) - gap) / 2;
  names.forEach((name, k) => {
    const lock = lockOf(scene, name) ?? { name, holders: [], queue: [], waiting: 0 };
    // A single lock has its queue below it.
    const isBelow = names.length === 1 && area.height >= 106;
    const card = isBelow
      ? boxAround(centreOf(area), { ...area, height: Math.min(area.height, ROW.max + WAITER.height + PAD) })
      : { ...area, y: top + k * (height + gap), height };
    const { head, queue, data } = (isBelow ? cutAcross : cutDown)(card, Boolean(drawData));
    const isFree = lock.holders.length === 0;
    drawing.rect(drawing.take(drawing.part(`lock ${name}`, card)), {
      ...{ fill: "grid", stroke: isFree ? "mark" : "ink" },
      ...{ width: isFree ? 1 : 2, radius: 12 },
    });
    drawLock(drawing, scene, lock, head, graph);
    drawQueue(drawing, scene, lock, queue, graph);
    drawData?.(name, data);
    if (lock.waiting === 0) return;
    const { y } = centreOf(queue);
    if (isBelow) drawing.text("Queue", { x: queue.x - 12, y }, { colour: "soft", align: "end" });
    else drawing.line({ x: queue.x, y }, { x: queue.x - 17, y }, { stroke: "soft", width: 2, arrow: true });
  });
  drawWaits(drawing, graph, names);
  const hidden = scene.table.lock_count - names.filter((name) => lockOf(scene, name)).length;
  const verdict = graph.victim === null ? "Deadlock" : "Cycle broken";
  const style = { size: 15, bold: true, align: /** @type {const} */ ("end") };
  if (graph.cycle.length > 0)
    drawing.part("verdict", drawing.text(verdict, corner, { ...style, colour: "bad" }));
  else if (hidden > 0) drawing.text(`${hidden} more held`, corner, { ...style, size: 13, colour: "soft" });
}

/**
 * Divides a card: the name and the holders at the left, and at the right the queue above the data, or beside it in a low card.
 * @param {Box} card
 * @param {boolean} hasData
 */
function cutDown(card, hasData) {
  const width = Math.min(card.width - DATA, Math.max(236, card.width * 0.58));
  const rest = { ...card, x: card.x + width, width: card.width - width - PAD };
  const cut = card.height < ROW.min ? columnsOf : rowsOf;
  const [top, data] = cut(grown(rest, 0, card.height >= 56 ? -7 : -3), hasData ? 2 : 1, 3);
  return { head: { ...card, width }, queue: { ...top, x: top.x + 14, width: top.width - 14 }, data };
}

/**
 * Divides a card: the name and the holders above, and below them the queue beside the data.
 * @param {Box} card
 * @param {boolean} hasData
 */
function cutAcross(card, hasData) {
  const head = { ...card, height: card.height - WAITER.height - PAD };
  const [x, y, end] = [card.x + NAME + 3, head.y + head.height - 1, card.x + card.width - PAD];
  const width = hasData ? Math.max(DATA, card.width * 0.36) : 0;
  const data = { x: end - width, y, width, height: WAITER.height };
  return { head, queue: { ...data, x, width: data.x - x - PAD }, data };
}

/** @param {Drawing} drawing @param {Scene} scene @param {LockView} lock @param {Box} box @param {Graph} graph */
function drawLock(drawing, scene, { name, holders }, box, graph) {
  const isFree = holders.length === 0;
  const isTall = box.height >= 56;
  const left = clamp(name.length * 9 + 10, NAME, Math.max(NAME, box.width * 0.4));
  const { x, y } = centreOf({ ...box, width: left });
  const hasMenu = drawLockControl(drawing, scene, name, { ...box, width: isFree ? box.width : left });
  const shift = hasMenu ? 6 : 0;
  const style = { size: 15, bold: true, align: /** @type {const} */ ("middle"), room: left - 6 - 2 * shift };
  const title = drawing.text([`Lock ${name}`, name], { x: x - shift + 2, y: isTall ? y + 12 : y }, style);
  if (hasMenu)
    drawing.icon(ChevronDown, { x: title.x + title.width + 8, y: centreOf(title).y + 1 }, 12, "soft");
  if (isTall && holders[0]?.mode === "shared")
    drawing.text("shared", { x, y: y - 12 }, { colour: "soft", align: "middle" });
  else if (isTall) drawing.icon(isFree ? LockOpen : Lock, { x, y: y - 12 }, 20, isFree ? "soft" : "ink");
  const inside = grown({ ...box, x: box.x + left - 2, width: box.width - left + 2 }, -5, isTall ? -7 : -4);
  const soft = { size: 15, colour: "soft", align: /** @type {const} */ ("middle"), room: inside.width };
  if (isFree) drawing.text("free", centreOf(inside), soft);
  else if (holders.length > Math.floor(inside.width / 50))
    drawCells(
      drawing,
      inside,
      holders.map(({ client, token, mode }) => ({
        text: titlesOf(drawing, scene, client)[1],
        sub: mode,
        colour: colourOf(token),
        look: "open",
        part: `holder ${name} ${client}`,
      })),
    );
  else
    columnsOf(inside, holders.length, 4).forEach((place, k) => {
      const { client } = holders[k];
      const isStuck = graph.edges.some(
        (edge) => edge.inCycle && edge.client === client && edge.lock === name,
      );
      drawHolder(drawing, scene, holders[k], drawing.part(`holder ${name} ${client}`, place), isStuck);
      const press = () => ({ show: /** @type {const} */ ("client"), id: client });
      const label = `${clientTitle(drawing, scene.moment, client)}, holder of lock ${name}`;
      drawing.control(place, { name: `holder ${name} ${client}`, buttons: [{ label, look: "area", press }] });
    });
}

/** @param {Drawing} drawing @param {Scene} scene @param {LockView["holders"][number]} holder @param {Box} box @param {boolean} isStuck */
function drawHolder(drawing, scene, { client, token, count, mode }, box, isStuck) {
  const colour = colourOf(token);
  const isPaused = scene.moment.pausedClients.has(client);
  const stroke = isStuck ? "bad" : isPaused ? "warn" : colour;
  drawing.rect(box, { fill: "panel", stroke, width: 2, radius: 9, dash: isPaused ? "6 4" : undefined });
  const inner = grown(box, box.width < 100 ? -4 : -8, 0);
  const hasLine = box.height >= 42 && showsLeases(scene);
  const middle = centreOf(box).y;
  const y = middle - (hasLine ? Math.min(18, box.height * 0.24) : 2);
  const width = 53 + 9 * String(token).length;
  const cell = { x: inner.x + inner.width - width, y: y - 9, width, height: 18 };
  const hasCell = inner.width >= width + 62;
  const room = hasCell ? inner.width - cell.width - 4 : inner.width;
  const [name, short] = titlesOf(drawing, scene, client);
  const titles =
    count > 1
      ? [
          `${name} holds it ${count} times`,
          `${name}, ${count} times`,
          `${name} ×${count}`,
          `${short} ×${count}`,
        ]
      : [name, short];
  drawing.text(
    titles,
    { x: inner.x, y },
    { size: box.height > 70 && box.width > 200 ? 18 : 15, bold: true, room },
  );
  if (hasCell) drawing.cell(cell, `Token ${token}`, { colour, size: 13 });
  if (!showsLeases(scene)) return;
  const bar = {
    ...inner,
    y: middle + Math.min(24, box.height / 2 - 6),
    height: box.height > 60 ? 5 : 3,
  };
  drawing.rect(bar, { fill: "grid", radius: 2 });
  drawing.live(scene.moment, (latest) => {
    const lease = leaseLeft(sceneOf(latest), client);
    if (lease)
      drawing.rect({ ...bar, width: bar.width * (lease.left / lease.whole) }, { fill: colour, radius: 2 });
    else drawing.rect(bar, { fill: colour, radius: 2, opacity: 0.35 });
    if (!hasLine) return;
    const left = lease ? `${duration(lease.left)} left` : whyUncounted(scene);
    const kind = mode === "shared" ? "Shared" : "Lease";
    const indent = isPaused ? 15 : 0;
    const texts = hasCell
      ? [`${kind}: ${left}`, ...(lease ? [`Lease: ${duration(lease.left)}`] : []), left]
      : [`Token ${token}`, String(token)];
    const style = { size: 13, colour: isPaused ? "warn" : "soft", room: inner.width - indent };
    drawing.text(texts, { x: inner.x + indent, y: bar.y - bar.height - 5 }, style);
    if (isPaused) drawing.icon(Pause, { x: inner.x + 6, y: bar.y - bar.height - 5 }, 12, "warn");
  });
}

/** @param {Drawing} drawing @param {Scene} scene @param {LockView} lock @param {Box} box @param {Graph} graph */
function drawQueue(drawing, scene, { name, queue, waiting, holders }, box, { cycle }) {
  drawing.part(`queue ${name}`, box);
  if (waiting === 0) return;
  const showsModes = [...queue, ...holders].some(({ mode }) => mode === "shared");
  const isTwice = (/** @type {number} */ client) => queue.filter((each) => each.client === client).length > 1;
  const cells = queue.map(({ client, mode }, k) => ({
    text: titlesOf(drawing, scene, client),
    sub: showsModes ? [mode, mode.slice(0, 4)] : waiting === 1 ? "waiting" : ordinal(k + 1),
    colour: cycle.includes(client) || scene.blamed.has(client) || isTwice(client) ? "bad" : "ink",
    look: /** @type {const} */ ("dashed"),
    part: `waiter ${name} ${k + 1}`,
  }));
  const room = grown(box, 0, -Math.max(0, box.height - WAITER.height) / 2);
  drawCells(drawing, { ...room, width: Math.min(box.width, waiting * WAITER.width) }, cells, waiting);
}

/** Draws an arrow from each holder that waits to the lock that it waits for. @param {Drawing} drawing @param {Graph} graph @param {string[]} names from top to bottom */
function drawWaits(drawing, { edges }, names) {
  /** The gaps between two locks that have an arrow, with its direction. @type {Set<string>} */
  const taken = new Set();
  const waits = edges.filter(({ kind, lock }) => kind !== "holds" && names.includes(lock));
  for (const { client, lock, kind, inCycle } of waits.sort((a, b) => Number(b.inCycle) - Number(a.inCycle))) {
    const holds = edges.filter(
      (edge) => edge.kind === "holds" && edge.client === client && edge.lock !== lock,
    );
    const held = holds.find((edge) => edge.inCycle) ?? holds[0];
    const [from, to] = [
      drawing.parts.get(`holder ${held?.lock} ${client}`),
      drawing.parts.get(`lock ${lock}`),
    ];
    if (!from || !to) continue;
    const step = names.indexOf(lock) - names.indexOf(held.lock);
    const style = {
      stroke: inCycle ? "bad" : "accent",
      width: 2.5,
      dash: kind === "refused" ? "2 4" : undefined,
    };
    if (taken.has(`${lock} ${step}`)) continue;
    taken.add(`${lock} ${step}`);
    if (Math.abs(step) === 1) drawStraightWait(drawing, from, to, style, kind === "refused" ? "" : lock);
    else drawWaitAround(drawing, from, to, style, kind === "refused");
  }
}

/** An arrow to the next lock. @param {Drawing} drawing @param {Box} from @param {Box} to @param {import("../../run/picture/drawing.js").Style} style @param {string} lock "" if the wait is refused */
function drawStraightWait(drawing, from, to, style, lock) {
  const isDown = to.y > from.y;
  const x = isDown ? from.x + 12 : from.x + from.width - 12;
  const [start, end] = isDown ? [from.y + from.height, to.y - 1] : [from.y, to.y + to.height + 1];
  drawing.line({ x, y: start }, { x, y: end }, { ...style, arrow: true });
  const y = (start + end) / 2 + (isDown ? 3 : -3);
  drawing.take(boxAround({ x, y }, { width: 10, height: Math.abs(end - start) }));
  if (!lock) drawing.cross({ x, y: y + (isDown ? -4 : 4) }, 6);
  const texts = lock ? [`waits for ${lock}`, "waits"] : "refused";
  const at = { x: isDown ? x - 11 : x + 11, y };
  drawing.text(texts, at, {
    size: 13,
    bold: true,
    colour: style.stroke,
    align: isDown ? "end" : "start",
    room: 76,
  });
}

/** An arrow that passes other locks on their left. @param {Drawing} drawing @param {Box} from @param {Box} to @param {import("../../run/picture/drawing.js").Style} style @param {boolean} isRefused */
function drawWaitAround(drawing, from, to, style, isRefused) {
  const isDown = to.y > from.y;
  const x = to.x - (isDown ? 11 : 15);
  const [start, end] = [centreOf(from).y + (isDown ? 8 : -8), centreOf(to).y + (isDown ? -8 : 8)];
  drawing.path(`M${xy({ x: to.x, y: start })}L${xy({ x, y: start })}L${xy({ x, y: end })}`, style);
  drawing.line({ x, y: end }, { x: to.x, y: end }, { ...style, arrow: true });
  if (isRefused) drawing.cross({ x, y: (start + end) / 2 }, 6);
}
