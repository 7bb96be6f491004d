// The picture "Locks": Raft's nodes on the ring, the locks with their queues and data beside it, and the storage below both.

import { capital } from "../../lib/format.js";
import { drawCard } from "../../run/picture/cards.js";
import { drawLink } from "../../run/picture/cuts.js";
import { colourOf, xy } from "../../run/picture/drawing.js";
import { centreOf } from "../../run/picture/geometry.js";
import { isMarked } from "../../run/picture/uses.js";
import { drawWalls } from "../../run/picture/walls.js";
import { drawCell } from "../../run/ring/cells.js";
import { drawRing } from "../../run/ring/ring.js";
import { discOf } from "../raft/picture-cluster.js";
import { Scene as RaftScene } from "../raft/scene.js";
import { drawLockRows } from "./board-locks.js";
import {
  awaitedLock,
  harmOf,
  heldBy,
  isCutFromService,
  lockNames,
  pendingOf,
  sceneOf,
  showsLeases,
  usesStorage,
} from "./scene.js";
import { disagree } from "./service.js";
import { card, status } from "./verbs.js";
import { opWords } from "./words.js";

/** @import { Cell, Column, Log } from "../../run/ring/types" */
/** @import { Scene } from "./scene.js" */

/** The card of the storage. */
const STORAGE = { width: 124, height: 46 };

/** If one step shows each node's copy of the locks, all steps do, so that the locks keep their place. @param {Moment} moment */
const copiesOf = ({ mark, uses }) => mark.focus?.nodes ?? uses?.focus.nodes;

/**
 * A moment with some other fields. A copy would read the time, and so have the whole picture drawn in each frame.
 * @param {Moment} moment
 * @param {Partial<Moment>} fields
 * @returns {Moment}
 */
const momentWith = (moment, fields) => Object.assign(Object.create(moment), fields);

/** @type {Picture<import("./scene.js").LocksView>} */
export const locksPicture = {
  title: "Locks",
  draw(drawing, moment) {
    const scene = sceneOf(moment);
    const { storage, service } = scene;
    const raft = new RaftScene(/** @type {Moment} */ (moment));
    const hasCopies = Boolean(copiesOf(moment) || disagree(scene));
    const hasLog = isMarked(moment, /^(node \d+ (log|snapshot)|entry \d+)$/);
    const hasData = usesStorage(scene);
    drawRing(drawing, momentWith(moment, { clients: scene.clients.length }), {
      ids: service.map(({ id }) => id),
      disc: (node) => discOf(raft, node),
      columns: hasCopies ? copyColumns(scene) : [],
      log: hasLog ? logOf(raft) : undefined,
      client: (id) => clientLines(scene, id),
      requests: card,
      block: {
        height: [64, 230],
        yields: hasCopies || hasLog,
        draw: (box) =>
          drawLockRows(drawing, scene, box, hasData ? drawValue.bind(null, drawing, scene) : undefined),
      },
      foot: hasData ? { height: STORAGE.height, draw: (box) => drawStorage(drawing, scene, box) } : undefined,
    });
    nameParts(drawing);
    drawWalls(drawing, moment);
    // A client that has lost the lock service may still reach the storage.
    for (const [client, cut] of moment.clientCuts)
      if (storage && isCutFromService(scene, client) && !cut.includes(storage.id))
        drawLink(drawing, moment, `client ${client}`, `node ${storage.id}`);
  },
};

/** Gives a screen reader words for parts such as "waiter a 2", whose names are made for marks. @param {Drawing} drawing */
function nameParts({ parts, names }) {
  for (const part of parts.keys()) {
    const [, kind, lock, number] = /^(holder|waiter|believer) (.+) (\d+)$/.exec(part) ?? [];
    if (kind) names.set(part, kind === "believer" ? `client ${number}` : `${kind} of lock ${lock}`);
  }
}

/**
 * Raft's logs, for a lesson that marks one. Otherwise they are left out: most of their entries only renew leases.
 * @param {RaftScene} raft
 * @returns {Log}
 */
const logOf = (raft) => ({
  noun: "entry",
  last: raft.last,
  stressed: raft.stressed([]),
  letters: 10,
  cell(id, index) {
    const entry = raft.entry(id, index);
    if (!entry) return {};
    const text =
      opWords(raft.content(id, entry).op).at(-1) ??
      (entry.kind === "noop" ? "no-op" : entry.text.split(" ")[0]);
    return { text, colour: colourOf(entry.term), look: raft.lookOf(id, entry) };
  },
  row(id) {
    const { last, snapshot } = raft.view(id).log;
    return {
      last,
      part: `node ${id} log`,
      snapshot: { index: snapshot?.index ?? 0, part: `node ${id} snapshot` },
    };
  },
});

/** Each node's own copy of the first lock. @param {Scene} scene @returns {Column[]} */
function copyColumns(scene) {
  const { moment } = scene;
  const differs = Boolean(disagree(scene)) && showsLeases(scene);
  const [name = "a"] = lockNames(scene, 1);
  /** @type {(title: string, pick: (table: Scene["table"]) => { client: number }[] | undefined, colour?: Colour) => Column} */
  const column = (title, pick, colour = "ink") => ({
    title,
    letters: [12, 26],
    cells(id) {
      if (moment.nodes[id].status === "crashed") return {};
      const ids = (pick(moment.detail(id).view.machine) ?? []).map(({ client }) => client).join(", ");
      return ids
        ? { text: [`client${ids.includes(",") ? "s" : ""} ${ids}`, ids], colour, look: "open" }
        : { text: "none", look: "empty" };
    },
  });
  const lockIn = (/** @type {Scene["table"]} */ { locks }) => locks.find((lock) => lock.name === name);
  return [
    column(`holder of ${name}`, (table) => lockIn(table)?.holders),
    differs || copiesOf(moment) === "expired"
      ? column(
          "expired",
          ({ sessions }) => sessions.filter(({ expired }) => expired),
          differs ? "bad" : "ink",
        )
      : column("queue", (table) => lockIn(table)?.queue),
  ];
}

/**
 * What a client asks for, and what it holds or thinks that it holds.
 * @param {Scene} scene
 * @param {number} id
 * @returns {Cell[][]}
 */
function clientLines(scene, id) {
  const { moment, claims, blamed, table } = scene;
  const { text, colour } = status(momentWith(moment, { you: -1 }), id);
  const holds = claims.get(id) ?? [];
  const isExpired = table.sessions.some(({ client, expired }) => client === id && expired);
  const asked = opWords(pendingOf(scene, id)).map((words) => `Asks to ${words}`);
  const isIdle = holds.length + heldBy(scene, id).length === 0 && !awaitedLock(scene, id);
  const words =
    isIdle && asked.length > 0 ? asked : isIdle && isExpired ? ["Session expired", "Expired"] : text;
  const state = {
    text: words,
    colour: blamed.has(id) ? "bad" : colour,
    part: holds.map(({ lock }) => `believer ${lock} ${id}`),
  };
  return [
    ...holds.slice(0, 1).map(({ token }) => [{ text: `Token ${token}`, colour: colourOf(token) }]),
    [state],
  ];
}

/**
 * The storage's values stand on the cards of their locks. A line ties them to it.
 * @param {Drawing} drawing
 * @param {Scene} scene
 * @param {Box} box
 */
function drawStorage(drawing, { storage, isFenced, resources }, box) {
  const isUsed = resources.length > 0;
  const seat = { ...box, ...STORAGE };
  const fencing = isFenced ? "fencing" : "no fencing";
  if (storage)
    drawCard(drawing, storage, seat, {
      title: "Storage",
      role: [`Node ${storage.id} · ${fencing}`, capital(fencing)],
      colour: "soft",
    });
  else drawCell(drawing, seat, { text: "Storage", look: "empty", colour: isUsed ? "ink" : "soft" });
  const [, value] = [...drawing.parts].find(([name]) => name.startsWith("storage ")) ?? [];
  if (!value) return;
  const way = `M${xy(centreOf(seat))}H${Math.round(centreOf(value).x) - 10}q10 0 10 -10V${Math.round(value.y)}`;
  drawing.on("bands", () => drawing.path(way, { stroke: "mark", dash: isUsed ? undefined : "2 5" }));
}

/**
 * Data that nobody has written is only a pale place.
 * @param {Drawing} drawing
 * @param {Scene} scene
 * @param {string} name of the lock
 * @param {Box} box
 */
function drawValue(drawing, scene, name, box) {
  const cell = valueOf(scene, name);
  drawing.faded(scene.storage?.status === "crashed" ? 0.55 : 1, () => {
    if (cell.colour !== "soft") return drawCell(drawing, box, cell);
    drawing.rect(drawing.part(`storage ${name}`, box), { fill: "paper", opacity: 0.55 });
    drawing.text(cell.text ?? "", centreOf(box), {
      size: 13,
      colour: "soft",
      align: "middle",
      room: box.width,
    });
  });
}

/**
 * @param {Scene} scene
 * @param {string} name
 * @returns {Cell}
 */
function valueOf(scene, name) {
  const { value = null, token = 0 } = scene.resources.find((each) => each.name === name) ?? {};
  const { harm, lateToken } = harmOf(scene, name);
  const text = value === null ? `${name} is empty` : `${name} = ${value}`;
  const tokens = token > 0 && showsLeases(scene) ? [`Newest token seen: ${token}`, `Token ${token}`] : [];
  const cell = { look: /** @type {const} */ ("open"), part: `storage ${name}` };
  if (harm)
    return {
      ...cell,
      text: tokens.length > 0 ? [`${text}, token ${lateToken ?? token}`, text] : text,
      sub: harm,
      colour: "bad",
    };
  return { ...cell, text, sub: tokens, colour: value === null ? "soft" : "ink" };
}
