// The body of a node's card in the picture of the cluster: a line of status, and the end of its log.

import { HeartPulse, Timer } from "lucide";
import { counted } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";
import { boundsOf, centreOf, clamp, columnsOf, grown, rowsOf } from "../../run/picture/geometry.js";
import { textWidth } from "../../run/picture/measure.js";
import { drawTimer, timerOf } from "../../run/picture/timers.js";
import { drawValue } from "./card.js";
import { TWO_LINES, VALUE_WIDTH, drawIndices, drawLog, indicesFrom, valueWidthOf } from "./cells.js";
import { showsTerms, showsValues } from "./values.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {{ texts: string[], colour?: Colour, votes?: number, needed?: number }} Status */

const [STATUS, INDICES, CELL_GAP] = [19, 19, 5];
/** A lower body has no line of its own for the status. */
const STATUS_FROM = 62;
/** The room for the words "entry" and "term", and the least width of a body that has them. */
const [LEGEND, LEGEND_FROM] = [38, 210];
/** A wider body shows commands, while the log has at most this many entries. */
const COMMANDS = { from: 310, count: 5 };
/** A log of values has at least this many slots, if they fit. */
const VALUES_MIN = 3;
/** In a narrower body, cells with values use the card's padding too. */
const CRAMPED = 150;
/** A candidate that needs more votes shows no dot for each. */
const DOTS_MAX = 5;

/** @param {Drawing} drawing @param {Scene} scene @param {NodeSummary} node @param {Box} body @param {number[]} stressed the indices that the moment is about @param {Status} [status] */
export function drawBody(drawing, scene, node, body, stressed, status = statusOf(scene, node)) {
  const hasValues = showsValues(scene.moment);
  const hasLine = body.height >= (hasValues ? STATUS + INDICES + TWO_LINES + 3 : STATUS_FROM);
  const top = hasLine ? STATUS : -2;
  const row = { ...body, y: body.y + top + INDICES, height: body.height - top - INDICES - (hasLine ? 3 : 1) };
  if (row.height < 14) return;
  const hasCommands = body.width >= COMMANDS.from && row.height >= 36 && scene.last <= COMMANDS.count;
  const slots = slotsOf(
    scene,
    hasValues && row.width < CRAMPED ? grown(row, 5, 0) : row,
    hasCommands,
    stressed,
  );
  const y = row.y - INDICES + 8;
  // In a low card, an election or a value takes the place of the indices.
  const isReplaced = !hasLine && (status.colour !== undefined || scene.key !== undefined);
  if (hasLine || isReplaced)
    drawStatus(drawing, scene, node, { ...body, y: body.y - (hasLine ? 1 : 3), height: 16 }, status);
  else
    drawNodeTimer(
      drawing,
      scene,
      node,
      drawing.part(`node ${node.id} timer`, { ...body, y: body.y - 7, height: 4 }),
    );
  if (!isReplaced) drawIndices(drawing, slots, y, stressed);
  if (slots[0].box.x > row.x) {
    const style = { size: 13, colour: "faint" };
    if (!isReplaced) drawing.text("entry", { x: row.x, y }, style);
    drawing.text("term", { x: row.x, y: centreOf(row).y }, style);
  }
  drawFreeSlots(drawing, slots, scene.view(node.id).log.last);
  drawLog(drawing, scene, node.id, slots);

  drawing.part(
    `node ${node.id} log`,
    grown({ ...row, y: row.y - INDICES + 2, height: row.height + INDICES - 2 }, 2, 0),
  );
}

/** The bars of all nodes have one scale, so the shortest belongs to the node that acts next. @param {Drawing} drawing @param {Scene} scene @param {NodeSummary} node @param {Box} bar */
function drawNodeTimer(drawing, { moment }, node, bar) {
  const isLater = moment.nodes.some(
    ({ status, role, timerDue }) =>
      status === "up" && role !== "leader" && timerDue > 0 && timerDue < node.timerDue,
  );
  const whole_ms = Number(moment.options.election_timeout_ms?.[1] ?? 0);
  drawTimer(
    drawing,
    moment,
    timerOf(node),
    bar,
    node.role === "leader" ? { colour: colourOf(node.epoch) } : { whole_ms, isLater },
  );
}

/** The body of a card whose log stands beside the cluster: its status or value, and its timer. @param {Drawing} drawing @param {Scene} scene @param {NodeSummary} node @param {Box} body */
export function drawBodyWithoutLog(drawing, scene, node, body) {
  const [line, below] = rowsOf(body, 2);
  drawStatus(drawing, scene, node, grown(line, 0, (16 - line.height) / 2), statusOf(scene, node), false);
  if (node.status === "crashed" || node.timerDue <= node.timerSet) return;
  const { y } = centreOf(below);
  const words = node.role === "leader" ? "heartbeat" : "timeout";
  const hasWords = body.width >= 150;
  if (hasWords) drawing.text(words, { x: body.x, y }, { size: 13, colour: "soft" });
  else drawing.icon(node.role === "leader" ? HeartPulse : Timer, { x: body.x + 6, y }, 14, "soft");
  const indent = hasWords ? 68 : 18;
  drawNodeTimer(drawing, scene, node, {
    x: body.x + indent,
    y: y - 5,
    width: body.width - indent,
    height: 10,
  });
  drawing.part(`node ${node.id} timer`, grown(below, 2, 0));
}

/** A log that ends before the first slot says where it ends. @param {Drawing} drawing @param {import("./cells.js").Slot[]} slots @param {number} last */
export function drawFreeSlots(drawing, slots, last) {
  const free = slots.flatMap(({ index, box }) => (index > last ? box : []));
  const isBehind = free.length === slots.length && slots[0].index > 1;
  for (const box of isBehind ? [boundsOf(free)] : free) drawing.rect(box, { fill: "grid", opacity: 0.5 });
  if (!isBehind) return;
  const box = boundsOf(free);
  const texts =
    last > 0 ? [`Its log ends at entry ${last}`, `Ends at ${last}`] : ["Its log is empty", "Empty"];
  drawing.text(texts, centreOf(box), { size: 13, bold: true, align: "middle", room: box.width - 4 });
}

/** All cards show the same indices. @param {Scene} scene @param {Box} row @param {boolean} hasCommands @param {number[]} stressed */
function slotsOf(scene, row, hasCommands, stressed) {
  const hasValues = showsValues(scene.moment);
  const left = !hasCommands && !hasValues && row.width >= LEGEND_FROM ? LEGEND : 0;
  const room = { ...row, x: row.x + left, width: row.width - left };
  const width = Math.max(
    clamp(row.height - 4, row.width < 120 ? 22 : 26, 38),
    textWidth(String(scene.last), 13, true),
  );
  const fitting = (/** @type {number} */ least) =>
    Math.max(1, Math.floor((room.width + CELL_GAP) / (least + CELL_GAP)));
  const plain = hasCommands ? COMMANDS.count : fitting(width);
  const ids = scene.nodes.map(({ id }) => id);
  const values = () => Math.max(fitting(valueWidthOf(scene, ids)), Math.min(2, fitting(VALUE_WIDTH)));
  const count = hasValues ? Math.min(values(), Math.max(VALUES_MIN, scene.last)) : plain;
  const first = Math.min(scene.last - count + 1, ...stressed.map((index) => index - (count > 2 ? 1 : 0)));

  const boxes = columnsOf(room, count, CELL_GAP);
  return indicesFrom(Math.max(1, first), count).map((index, k) => ({ index, box: boxes[k] }));
}

/** The status of an election has a colour. @param {Scene} scene @param {NodeSummary} node @returns {Status} */
export function statusOf(scene, { id, role, epoch, status, glance }) {
  const { votes, needed, voted_for: vote, leader, commit, last } = glance;
  if (status === "crashed") {
    // The summary of a crashed node is from before its crash. Its view shows the disk.
    const fate = scene.view(id).log.last > 0 ? "Its log stays on disk" : "Its log is lost";
    return { texts: [last > 0 ? fate : "", ""] };
  }
  if (!showsTerms(scene.moment)) return { texts: ["State"] };
  if (role.endsWith("candidate")) {
    const noun = role === "candidate" ? "vote" : "pre-vote";
    const texts = [`${counted(votes, noun)}, needs ${needed}`, counted(votes, noun)];
    return { texts, colour: colourOf(epoch), votes, needed };
  }
  if (role === "leader") {
    const reads = scene.view(id).reads_waiting;
    if (reads > 0 && (scene.key || commit === 0)) return { texts: [`${counted(reads, "read")} waiting`, ""] };
    // The cells show what is committed, and the values need the room.
    if (scene.isFree) return { texts: [] };
    const short = [`Commit index ${commit}`, `Commit ${commit}`];
    return { texts: commit > 0 ? [`Committed up to entry ${commit}`, ...short] : short };
  }
  if (leader < 0 && vote >= 0 && vote !== id && scene.nodes[vote]?.glance.voted_for === vote) {
    const { role: itsRole, epoch: itsTerm } = scene.nodes[vote];
    if (itsTerm === epoch && itsRole !== "follower")
      return { texts: [`Voted for node ${vote}`, `Voted for ${vote}`], colour: colourOf(epoch) };
  }
  return { texts: [] };
}

/** @param {Drawing} drawing @param {Scene} scene @param {NodeSummary} node @param {Box} line @param {Status} status @param {boolean} [hasBar] whether the timer takes the rest of the line */
function drawStatus(drawing, scene, node, line, { texts, colour, votes = 0, needed = 0 }, hasBar = true) {
  const { y } = centreOf(line);
  const { key } = scene;
  const value = key && node.status !== "crashed" ? drawValue(drawing, scene, node.id, key, line) + 10 : 0;
  const right = line.x + line.width - value;
  const dots = needed <= DOTS_MAX && right - line.x >= 130 ? needed : 0;
  for (let k = 0; k < dots; k++)
    drawing.circle({ x: line.x + 6 + 14 * k, y }, 5, { fill: k < votes ? colour : "panel", stroke: colour });
  const x = line.x + (dots > 0 ? 14 * dots + 4 : 0);
  const style = { size: 13, bold: colour !== undefined, colour: colour ?? "soft", room: right - x };
  const { width } = drawing.text([...texts, ""], { x, y }, style);
  const left = x + (width > 0 ? width + 10 : 0);
  const hasTimer =
    (node.role !== "leader" || scene.isFree) && node.status !== "crashed" && node.timerDue > node.timerSet;
  if (!hasBar || !hasTimer || !showsTerms(scene.moment) || right - left < 44) return;
  drawing.icon(Timer, { x: left + 6, y }, 13, "mark");
  const bar = { x: left + 17, y: y - 4, width: right - left - 17, height: 8 };
  drawNodeTimer(drawing, scene, node, bar);
  drawing.part(`node ${node.id} timer`, { ...line, x: left - 2, width: right - left + 4 });
}
