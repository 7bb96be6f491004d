// The picture of a position of the store: the replicas' versions, which of them survive a sync, and what a read can return.

import { listed } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";
import { centreOf, clamp, rowsOf } from "../../run/picture/geometry.js";
import { textWidth } from "../../run/picture/measure.js";
import { OUTCOME, columnWidth, drawBelow, drawBeside, heightBelow } from "../../common/position/quorums.js";
import { HEAD, MARGIN, ROW, cellIn, drawPlus, drawRow, namesWidth } from "../../common/position/rows.js";

/** @import { BoardPicture, PositionScene } from "../../common/position/types" */
/** @typedef {ReturnType<typeof planOf> & { height: number }} Table */

/** The width of a version. It grows in steps, so that typing seldom moves the others. */
const VERSION = { min: 96, usual: 160, step: 32, max: 416 };
/** The lowest row, the width of the cell that adds a version, and that of the notes at the end of a row. */
const [ROW_MIN, PLUS, LANE] = [60, 56, 140];
/** With less room, the reads stand below the replicas. */
const READS_MIN = 220;
/** From this width on, the versions are larger. */
const WIDE = 760;
const KEY = /** @type {const} */ ([
  ["solid", "survives a sync"],
  ["dashed", "is replaced"],
]);

/** @param {string[]} cells of a row */
export const versionsIn = (cells) =>
  cells.flatMap((name, k) => (k % 2 === 0 ? { name, vector: cells[k + 1] ?? "" } : []));

/** @param {string[]} versions */
export const readPart = (versions) => ["read", ...versions].join(" ");

/** Divides the width. @param {PositionScene} scene @param {number} width */
function planOf(scene, width) {
  const { sheet, answers, expectsAnswers, isEditable, mark } = scene;
  const hasAnswers = Boolean(answers || expectsAnswers);
  const isWide = width >= WIDE;
  const all = sheet.rows.map(({ cells }) => versionsIn(cells));
  const widest = Math.max(
    0,
    ...all
      .flat()
      .map(({ name, vector }) =>
        Math.max(textWidth(name, isWide ? 22 : 18, true), textWidth(vector, isWide ? 16 : 14, true)),
      ),
  );
  const pitch = clamp(
    Math.ceil((widest + 30) / VERSION.step) * VERSION.step,
    isWide ? VERSION.usual : VERSION.min,
    VERSION.max,
  );
  const left = MARGIN + namesWidth(sheet, width);
  const end = left + Math.max(1, ...all.map(({ length }) => length)) * pitch + (isEditable ? PLUS : 0);
  const right = end + (mark?.notes ? LANE : 0);
  const columns = columnsOf(scene);
  const shape = {
    count: Math.max(1, columns.length),
    width: columnWidth(columns.map(({ outcome }) => outcome[0])),
  };
  const isBeside = width - MARGIN - right - 24 >= Math.max(READS_MIN, shape.count * shape.width);
  const foot = hasAnswers ? OUTCOME + (isBeside ? 0 : heightBelow(sheet, shape, width)) : 4;
  const names = [...new Set(all.flat().map(({ name }) => name))].sort();
  return { pitch, left, end, right, columns, shape, isBeside, isWide, foot, names };
}

/** @param {PositionScene} scene @returns {import("../../common/position/quorums.js").Column[]} */
function columnsOf({ answers }) {
  return (answers?.findings ?? []).flatMap(({ question, nodes }) => {
    if (question.ask !== "read") return [];
    const { versions } = question;
    const outcome = versions.length > 0 ? [versions.join(", "), `${versions.length} versions`] : ["nothing"];
    const label = `A read can return ${listed(versions) || "nothing"}`;
    return { part: readPart(versions), nodes, outcome, colour: "ink", isOpen: true, label };
  });
}

/** @param {PositionScene} scene @param {number} width @returns {Size} */
export function sizeOfReplicas(scene, width) {
  const { right, foot } = planOf(scene, width);
  return { width: right + MARGIN, height: HEAD + scene.sheet.rows.length * ROW_MIN + foot };
}

/** @param {BoardPicture} picture @param {PositionScene} scene */
export function drawReplicas(picture, scene) {
  const { drawing } = picture;
  const { sheet, answers } = scene;
  const plan = planOf(scene, drawing.width);
  const { left, right, columns, isBeside, shape } = plan;
  const height = Math.min(ROW.max + 20, (drawing.height - HEAD - plan.foot) / sheet.rows.length);
  const bottom = HEAD + sheet.rows.length * height;
  const heading = answers || scene.expectsAnswers ? "versions" : `R = ${sheet.r}`;
  drawing.text(heading, { x: left + 8, y: HEAD / 2 }, { colour: "soft" });
  for (const node of sheet.rows.keys()) drawReplica(picture, scene, { ...plan, height }, node);
  if (!answers) return;
  let x = MARGIN + 12;
  for (const [look, words] of plan.names.length > 0 ? KEY : []) {
    if (isBeside && x + textWidth(words, 13) > right) break;
    drawing.cell({ x, y: bottom + 10, width: 16, height: 16 }, "", { look });
    x += drawing.text(words, { x: x + 22, y: bottom + 18 }, { size: 13, colour: "soft" }).width + 36;
  }
  const title = [`What a read can return with R = ${sheet.r}`, `Reads with R = ${sheet.r}`];
  // The reads leave room for further versions, if they can.
  const needed = Math.max(READS_MIN, shape.count * (shape.width + 12));
  const start = Math.max(right + 24, Math.min(drawing.width / 2, drawing.width - MARGIN - needed));
  const beside = { x: start, y: HEAD, width: drawing.width - MARGIN - start, height: bottom - HEAD };
  if (isBeside) drawBeside(picture, columns, beside, sheet, title);
  else drawBelow(picture, columns, bottom + OUTCOME, sheet, title, shape);
}

/** @param {BoardPicture} picture @param {PositionScene} scene @param {Table} table @param {number} node */
function drawReplica(picture, scene, { left, end, right, pitch, height, names, isWide }, node) {
  const { drawing, spots } = picture;
  const { sheet, answers, expectsAnswers, isEditable } = scene;
  const line = { y: HEAD + node * height, height };
  drawRow(picture, scene, node, {
    row: { ...line, x: MARGIN, width: right - MARGIN },
    name: { ...line, x: MARGIN, width: left - MARGIN },
    lane: { ...line, x: end, width: right - end },
  });
  const versions = versionsIn(sheet.rows[node].cells);
  const slot = (/** @type {number} */ k, width = pitch) =>
    cellIn({ ...line, x: left + k * pitch, width }, PLUS);
  picture.fields[node] = versions.flatMap(({ name, vector }, k) => {
    const [part, box] = [`version ${name} at ${node}`, slot(k)];
    const survives = answers?.survive?.includes(name);
    const look = answers ? (survives ? "solid" : "dashed") : expectsAnswers ? "open" : "solid";
    const colour = colourOf(names.indexOf(name) + 1);
    const halves = rowsOf(drawing.part(part, drawing.cell(box, "", { colour, look })), 2);
    const style = {
      bold: true,
      align: /** @type {const} */ ("middle"),
      room: box.width - 6,
      colour: look === "solid" ? "on" : colour,
    };
    const at = (/** @type {number} */ shift) => ({
      x: centreOf(box).x,
      y: centreOf(box).y + shift * box.height,
    });
    drawing.text(name, at(-0.19), { ...style, size: isWide ? 22 : 18 });
    drawing.text(vector || "{ }", at(0.22), { ...style, size: isWide ? 16 : 14 });
    const fate = answers ? `, ${KEY[survives ? 0 : 1][1]}` : "";
    spots.push({
      kind: "cell",
      part,
      box,
      label: `Version ${name} at node ${node}: ${vector}${fate}`,
      line: node,
    });
    return halves;
  });
  if (isEditable) picture.fields[node].push(drawPlus(drawing, slot(versions.length, PLUS)));
  else if (versions.length === 0) drawing.cell(slot(0), "nothing", { look: "empty", size: 14 });
}
