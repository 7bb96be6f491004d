// The picture "Locks": each lock is a box with its holders. Its storage stands on one side, and its queue on the other.

import { Database, Lock, LockOpen } from "lucide";
import { counted } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";
import { boxAround, centreOf, clamp, grown, rowsOf } from "../../run/picture/geometry.js";
import { drawBoard } from "./board.js";
import { drawClientCards, ordinal } from "./client-cards.js";
import {
  believedToken,
  harmOf,
  isReleasing,
  leaseLeft,
  lockNames,
  pendingOf,
  sceneOf,
  showsLeases,
  whyUncounted,
} from "./scene.js";
import { drawService, serviceSize } from "./service.js";
import { drawLockControl } from "./verbs.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {import("./client-cards.js").ClientCard} ClientCard */
/** @typedef {import("../../pkg/types.js").LockView} LockView */

/** @param {number[][]} pairs @returns {Size[]} */
const sizesOf = (...pairs) => pairs.map(([width, height]) => ({ width, height }));
const HOLDER_SIZES = sizesOf([280, 190], [200, 122], [150, 106], [124, 48], [92, 46], [72, 46], [72, 28]);
const WAITER_SIZES = sizesOf([176, 76], [136, 60], [112, 50], [84, 46], [70, 46], [70, 28]);
const IDLE_SIZES = sizesOf([140, 46], [104, 46], [72, 28]);
const ROW = { min: 54, tall: 110, max: 320 };
const HEAD = 38;
const QUEUE_HEIGHT = 216;
/** The room for an arrow between two boxes. */
const LINK = 40;

/** @type {Picture<import("./scene.js").LocksView>} */
export const locksPicture = {
  title: "Locks",
  draw(drawing, moment) {
    const scene = sceneOf(moment);
    if (scene.storage) return drawBoard(drawing, scene, scene.storage);
    const { area } = drawing;
    const size = serviceSize(drawing, scene, true);
    const bottom = area.y + area.height;
    const isBeside = area.width - size.width >= 160;
    const foot = isBeside ? Math.max(size.height, 46) : size.height;
    const strip = { ...size, x: area.x + area.width - size.width, y: bottom - (foot + size.height) / 2 };
    drawService(drawing, scene, strip);
    const lift = isBeside ? 0 : requestRoom(scene, area.height - foot);
    const idle = isBeside
      ? { x: area.x, y: bottom - foot, width: area.width - size.width - 20, height: foot }
      : { ...area, y: bottom - foot - 56 - lift, height: 46 };
    const gap = area.height > 420 ? 44 : 12;
    drawLocks(drawing, scene, { ...area, height: idle.y - area.y - gap });
    const queued = new Set(scene.table.locks.flatMap(({ queue }) => queue.map(({ client }) => client)));
    const rest = scene.clients.filter((id) => !drawing.parts.has(`client ${id}`) && !queued.has(id));
    const cards = rest.map((client) => ({ client, role: idleRole(scene, client) }));
    drawClientCards(drawing, scene, cards, idle, { sizes: IDLE_SIZES, isCentred: lift > 0 });
  },
};

/** The room for requests between the idle clients and the nodes below them, if the locks can spare it. @param {Scene} scene @param {number} height above the nodes */
function requestRoom(scene, height) {
  const { length } = lockNames(scene, 2);
  if (length === 0 && height > 270) return 130;
  return length === 1 && height > 335 ? 48 : 0;
}

/** What a client does that is neither a holder nor in a queue. @param {Scene} scene @param {number} id */
function idleRole(scene, id) {
  const { table } = scene;
  const operation = pendingOf(scene, id);
  if (operation) return [...wishOf(operation), "Has asked"];
  if (table.sessions.some(({ client, expired }) => client === id && expired))
    return ["Session expired", "Expired"];
  return table.locks.some(({ holders }) => holders.some(({ client }) => client === id))
    ? "Holder"
    : "Holds no lock";
}

/** @param {import("./history.js").Operation} operation */
function wishOf({ acquire, release, write }) {
  if (acquire) return [`Asks for lock ${acquire[0]}`];
  return release ? [`Releases lock ${release[0]}`, "Releases"] : write ? [`Writes ${write[2]}`] : [];
}

/** @param {Drawing} drawing @param {Scene} scene @param {Box} area */
function drawLocks(drawing, scene, area) {
  const names = lockNames(scene, Math.max(1, Math.floor((area.height - 16) / ROW.min)));
  if (names.length === 0) {
    const text = scene.node ? "No client holds a lock" : "All nodes are down";
    drawing.icon(LockOpen, { x: centreOf(area).x, y: centreOf(area).y - 28 }, 32, "mark");
    return void drawing.text(
      text,
      { ...centreOf(area), y: centreOf(area).y + 12 },
      { size: 18, colour: "soft", align: "middle" },
    );
  }
  const more = scene.table.lock_count - names.length;
  const rows = rowsOf({ ...area, height: area.height - (more > 0 ? 18 : 0) }, names.length, 8);
  if (more > 0)
    drawing.text(
      `${more} more held`,
      { x: area.x, y: area.y + area.height - 6 },
      { size: 13, colour: "soft" },
    );
  names.forEach((name, k) => {
    const free = { name, holders: [], queue: [], waiting: 0 };
    drawRow(drawing, scene, scene.table.locks.find((lock) => lock.name === name) ?? free, rows[k]);
  });
}

/** Divides a row among the storage, the lock and the rest. @param {Drawing} drawing @param {Box} row @param {boolean} hasStorage */
function columnsOfRow(drawing, row, hasStorage) {
  if (drawing.isNarrow && row.height >= 200) {
    const top = { ...row, height: Math.min(164, row.height - 80) };
    const indent = hasStorage ? 112 + LINK / 2 : 0;
    return {
      storage: hasStorage ? { ...top, width: 112 } : null,
      lock: { ...top, x: row.x + indent, width: row.width - indent },
      rest: { ...row, y: row.y + top.height + 8, height: row.height - top.height - 8 },
    };
  }
  const box = boxAround(centreOf(row), {
    width: row.width,
    height: Math.min(row.height, ROW.max, row.width * 0.36),
  });
  const storage =
    hasStorage && !drawing.isNarrow ? { ...box, width: clamp(box.width * 0.18, 116, 220) } : null;
  const x = storage ? box.x + storage.width + LINK : box.x;
  const width = Math.max(box.height < ROW.tall ? 190 : 176, box.width * 0.28);
  const start = x + width + (drawing.isNarrow ? LINK / 2 : LINK);
  return {
    storage,
    lock: { ...box, x, width },
    rest: { ...box, x: start, width: box.x + box.width - start },
  };
}

/** @param {Drawing} drawing @param {Scene} scene @param {LockView} lock @param {Box} row */
function drawRow(drawing, scene, lock, row) {
  const boxes = columnsOfRow(drawing, row, scene.resources.length > 0 || row.width >= 748);
  const believers = believersOf(drawing, scene, lock);
  drawLock(drawing, scene, lock, boxes.lock);
  if (boxes.storage) {
    const { x, y, width, height } = boxes.storage;
    drawStorage(drawing, scene, lock.name, boxes.storage);
    drawing.line(
      { x: boxes.lock.x, y: y + height / 2 },
      { x: x + width, y: y + height / 2 },
      { stroke: "mark", width: 2 },
    );
  }
  let { rest } = boxes;
  if (believers.length > 0) {
    const width = Math.min(rest.width / (lock.waiting > 0 ? 2 : 1), rest.width > 560 ? 280 : 200);
    drawClientCards(drawing, scene, believers, { ...rest, width }, { sizes: HOLDER_SIZES });
    rest = { ...rest, x: rest.x + width + 12, width: rest.width - width - 12 };
  }
  const hasArrow = believers.length === 0 && rest.y === boxes.lock.y;
  drawQueue(drawing, scene, lock, rest, hasArrow ? boxes.lock : null);
}

/** @param {Drawing} drawing @param {Scene} scene @param {LockView} lock @param {Box} box */
function drawLock(drawing, scene, { name, holders }, box) {
  const isTall = box.height >= ROW.tall;
  const isFree = holders.length === 0;
  // The box lies below the lines, so that a message can reach a holder.
  const frame = { fill: "grid", stroke: isFree ? "mark" : "ink", width: 2, radius: 14 };
  drawing.on("bands", () => drawing.rect(drawing.take(drawing.part(`lock ${name}`, box)), frame));
  const mode = isFree ? "free" : holders[0].mode;
  const y = isTall ? box.y + HEAD / 2 + 2 : centreOf(box).y - 9;
  const style = { size: isTall && box.width > 240 ? 20 : 15, bold: true };
  if (isTall) drawing.icon(isFree ? LockOpen : Lock, { x: box.x + 21, y }, 18, "ink");
  const x = box.x + (isTall ? 36 : 10);
  drawing.text(`Lock ${name}`, { x, y }, { ...style, room: isTall ? box.width - 118 : 70 });
  if (isTall)
    drawing.text(mode, { x: box.x + box.width - 12, y }, { size: 15, colour: "soft", align: "end" });
  else drawing.text(mode, { x, y: y + 18 }, { size: 13, colour: "soft" });
  drawLockControl(drawing, scene, name, isTall ? { ...box, height: HEAD - 4 } : { ...box, width: 78 });
  const inside = isTall
    ? grown({ ...box, y: box.y + HEAD - 4, height: box.height - HEAD }, -8, -3)
    : grown({ ...box, x: box.x + 78, width: box.width - 78 }, -4, -3);
  const cards = holders.map(({ client, token, count }) => ({
    client,
    part: `holder ${name} ${client}`,
    colour: colourOf(token),
    role:
      count > 1
        ? [`Holds it ${count} times`, `${count} times`]
        : holders.length === 1 && inside.height >= 106
          ? "Holder"
          : `Token ${token}`,
    drawBody: (/** @type {Box} */ body) => drawGrant(drawing, token, body, serviceLease(scene, client)),
  }));
  drawClientCards(drawing, scene, cards, inside, { sizes: HOLDER_SIZES, isCentred: true });
}

/** The lease as the leader counts it. @param {Scene} scene @param {number} client */
function serviceLease(scene, client) {
  if (!showsLeases(scene)) return null;
  const lease = leaseLeft(scene, client);
  if (!lease) return { share: 0, texts: [`Lease: ${whyUncounted(scene)}`] };
  const left = `${Math.round(lease.left)} ms`;
  return { share: Math.min(1, lease.left / lease.whole), texts: [`Lease: ${left} left`, `Lease: ${left}`] };
}

/** Draws a token, and what is left of its lease. @param {Drawing} drawing @param {number} token @param {Box} body @param {{ share: number, texts: string[] } | null} lease */
function drawGrant(drawing, token, body, lease) {
  const [colour, isLarge] = [colourOf(token), body.width > 220];
  const height = Math.min(isLarge ? 60 : 34, body.height - 28);
  drawing.cell({ ...body, height }, `Token ${token}`, { colour, size: height * 0.58 });
  if (!lease) return;
  const { share, texts } = lease;
  const bar = { ...body, y: body.y + body.height - (isLarge ? 11 : 5), height: isLarge ? 7 : 4 };
  drawing.rect(bar, { fill: "grid", radius: 2 });
  drawing.on("live", () => {
    drawing.rect({ ...bar, width: bar.width * share }, { fill: colour, radius: 2 });
    drawing.text(
      texts,
      { x: centreOf(body).x, y: bar.y - (isLarge ? 16 : 11) },
      { size: isLarge ? 17 : 13, colour: "soft", align: "middle", room: body.width },
    );
  });
}

/** The clients that have lost a lock and do not know it. @param {Drawing} drawing @param {Scene} scene @param {LockView} lock @returns {ClientCard[]} */
function believersOf(drawing, scene, { name, holders }) {
  return [...scene.beliefs].flatMap(([client, belief]) => {
    const token = believedToken(belief, name);
    if (token === undefined || !belief.trusts || holders.some((holder) => holder.client === client))
      return [];
    if (isReleasing(scene, client, name) && !scene.blamed.has(client)) return [];
    const texts = ["It has lost the lock", "Lost the lock"];
    const drawBody = (/** @type {Box} */ body) => drawGrant(drawing, token, body, { share: 0, texts });
    const role = ["Thinks it holds the lock", "Thinks it holds it", "Lost it"];
    return [{ client, part: `believer ${name} ${client}`, colour: "bad", role, drawBody }];
  });
}

/** @param {Drawing} drawing @param {Scene} scene @param {LockView} lock @param {Box} space @param {Box | null} target the box that the queue points at */
function drawQueue(drawing, scene, { name, queue, waiting, holders }, space, target) {
  if (space.width < 70 || (waiting === 0 && !target)) return;
  const box = boxAround(centreOf(space), {
    width: space.width,
    height: Math.min(space.height, QUEUE_HEIGHT),
  });
  const { x, y } = centreOf(box);
  const showsModes = [...queue, ...holders].some(({ mode }) => mode === "shared");
  const cards = queue.map(({ client, mode }, k) => ({
    client,
    part: `waiter ${name} ${k + 1}`,
    colour:
      scene.table.deadlock?.includes(client) ||
      queue.some((other, place) => other.client === client && place !== k)
        ? "bad"
        : undefined,
    role: showsModes
      ? [`${ordinal(k + 1)} · ${mode}`, mode]
      : [`${ordinal(k + 1)} in the queue`, ordinal(k + 1)],
  }));
  const title = box.height >= 84 ? 26 : 0;
  const pad = box.height >= 66 ? 10 : 3;
  const room = grown({ ...box, y: box.y + title, height: box.height - title }, -pad);
  const sizes = WAITER_SIZES.slice(drawing.width < 1000 ? 1 : 0);
  const places = drawClientCards(drawing, scene, cards, room, { sizes, total: waiting });
  const lane = drawing.take(drawing.part(`queue ${name}`, box));
  drawing.on("bands", () => drawing.rect(lane, { stroke: "mark", dash: "6 4", radius: 14 }));
  const size = drawing.width >= 1000 && box.height > 200 ? 18 : 14;
  const count = waiting === 0 ? "No client waits" : counted(waiting, "client waits", "clients wait");
  if (places.length === 0)
    drawing.text([count, ""], { x, y }, { size, colour: "soft", align: "middle", room: box.width - 8 });
  if (title > 0)
    drawing.text(
      waiting > 0 ? [`Queue: ${count}`, "Queue"] : "Queue",
      { x: lane.x + 14, y: lane.y + 19 },
      { size, bold: true, colour: "soft", room: lane.width - 20 },
    );
  if (target)
    drawing.line(
      { x: lane.x, y },
      { x: target.x + target.width + 3, y },
      { stroke: "soft", width: 2, dash: "5 4", arrow: true },
    );
}

/** @param {Drawing} drawing @param {Scene} scene @param {string} name @param {Box} room */
function drawStorage(drawing, scene, name, room) {
  const box = boxAround(centreOf(room), {
    width: room.width,
    height: Math.min(room.height, room.width > 200 ? QUEUE_HEIGHT : 140),
  });
  const { value = null, token = 0 } = scene.resources.find((each) => each.name === name) ?? {};
  const { harm, isSpoilt } = harmOf(scene, name);
  drawing.rect(drawing.take(drawing.part(`storage ${name}`, box)), {
    fill: "panel",
    stroke: isSpoilt ? "bad" : "mark",
    radius: 10,
  });
  const isTall = box.height >= ROW.tall;
  const isLarge = box.height > 200;
  const lines = rowsOf(grown(box, -8, -5), isTall ? 4 : 2).map(centreOf);
  const style = { align: /** @type {const} */ ("middle"), room: box.width - 12 };
  const title = drawing.text(`Storage ${name}`, lines[0], { ...style, size: isLarge ? 20 : 15, bold: true });
  if (title.x - box.x >= 30) drawing.icon(Database, { x: title.x - 13, y: lines[0].y }, 16, "soft");
  const text = value === null ? "Empty" : `Value ${value}`;
  const showsToken = token > 0 && showsLeases(scene);
  drawing.text(text, isTall && !showsToken ? { ...lines[1], y: centreOf(box).y + 8 } : lines[1], {
    ...style,
    size: isLarge ? 26 : isTall ? 18 : 14,
    colour: isSpoilt ? "bad" : "ink",
  });
  if (!isTall || !showsToken) return;
  drawing.text(harm || ["Newest token seen", "Newest seen"], lines[2], {
    ...style,
    size: isLarge ? 16 : 13,
    colour: harm ? "bad" : "soft",
  });
  const cell = boxAround(
    { ...lines[3], y: lines[3].y - 4 },
    isLarge ? { width: 150, height: 42 } : { width: 92, height: 26 },
  );
  drawing.cell(cell, `Token ${token}`, { colour: colourOf(token), size: isLarge ? 24 : 15 });
}
