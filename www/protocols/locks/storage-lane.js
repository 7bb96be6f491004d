// The storage's lane in the picture "Leases": its values, and the writes that it accepts or rejects.

import { colourOf } from "../../run/picture/drawing.js";
import { boxAround, centreOf, clamp } from "../../run/picture/geometry.js";
import { fitText, textWidth } from "../../run/picture/measure.js";
import { isFree } from "../../run/picture/places.js";
import { sentWritesOf, writesOf } from "./lease-spans.js";
import { factsOf } from "./scene.js";

/** @typedef {import("./leases-picture.js").Chart} Chart */

/** @param {Chart} chart */
export function drawStorage(chart) {
  const { scene, axis, name, lanes } = chart;
  const writes = writesOf(scene, name).filter(({ to }) => to > axis.start);
  for (const write of writes) drawValue(chart, write);
  const sent = sentWritesOf(scene, name, axis.start);
  const stale = sent.findLast(({ from, token }) =>
    chart.holds.some((hold) => hold.token === token && hold.expired && hold.to < from),
  );
  if (stale) drawStaleWrite(chart, stale);
  for (const { client, token } of sent.filter(({ to }) => to === Infinity))
    drawWrite(chart, client, axis.now, colourOf(token), lanes.writes / 2);
  const rejected = factsOf(scene, "write_refused").filter(
    ({ fact, at }) => fact.resource === name && at >= axis.start,
  );
  for (const { fact, at } of rejected) drawWrite(chart, fact.client, at, colourOf(fact.token), 4);
  const accepted = writes.filter(({ from }) => from >= axis.start).reverse();
  for (const { client, token, from, isLate } of accepted)
    drawWrite(chart, client, from, isLate ? "bad" : colourOf(token));
  for (const { fact, at } of rejected.reverse()) drawBounce(chart, axis.x(at), fact);
  for (const { value, token, from, isLate } of accepted)
    axis.tag(
      [`${isLate ? "Overwrites with" : "Writes"} ${value} · token ${token}`, `Writes ${value}`],
      (width) =>
        [1, -1].map((side) => ({ x: axis.x(from) + side * (width / 2 + 10), y: lanes.storage.y - 18 })),
      isLate ? "bad" : colourOf(token),
    );
}

/** The present value ends now. The words after it say which writes the storage accepts. @param {Chart} chart @param {ReturnType<typeof writesOf>[number]} write */
function drawValue({ drawing, scene, axis, lanes }, { value, token, isLate, from, to }) {
  const { isFenced } = scene;
  const rule = isFenced ? `accepts token ${token} or newer` : "accepts any token";
  const texts = [`Value ${value} · ${isLate ? "old " : ""}token ${token}`, `Value ${value}`, String(value)];
  const colour = isLate ? "bad" : colourOf(token);
  const box = axis.bar({ from, to }, lanes.storage, { fill: colour }, texts, "on");
  if (!box) return;
  drawing.part(`value ${value}`, box);
  if (to !== Infinity) return;
  const size = drawing.width > 1000 ? 16 : 14;
  const isNamed = box.width >= textWidth(texts[1], 13, true) + 6;
  const hasNumber = box.width >= textWidth(texts[2], 13, true) + 6;
  const rules = isLate ? [] : [rule, ...(isFenced ? [`accepts token ≥ ${token}`] : [])];
  const words = isNamed
    ? rules
    : [...rules.map((each) => `Value ${value} · ${each}`), ...texts.slice(0, hasNumber ? 2 : 3)];
  const x = box.x + box.width + 10;
  const room = lanes.storage.x + lanes.storage.width - x;
  const style = { size, bold: true, colour, halo: true, room };
  const text = drawing.text([...words, ""], { x, y: centreOf(box).y }, style);
  drawing.part(`value ${value}`, text.width > 0 ? { ...box, width: text.x + text.width + 6 - box.x } : box);
}

/** @param {Chart} chart @param {number} client @param {number} ms @param {Colour} colour @param {number} [gap] between the arrow and the storage */
function drawWrite({ axis, lanes }, client, ms, colour, gap = 1) {
  const lane = lanes.clients.get(client);
  const top = lane ? lane.y + lane.height : lanes.storage.y - lanes.writes;
  axis.arrow(ms, top, lanes.storage.y - gap, colour, 3);
}

/** Names a write whose lease has expired, in its client's lane. @param {Chart} chart @param {ReturnType<typeof sentWritesOf>[number]} write */
function drawStaleWrite({ drawing, axis, lanes }, { client, token, value, from }) {
  const lane = lanes.clients.get(client);
  if (!lane) return;
  const x = axis.x(from) - 3;
  const size = lane.height >= 36 ? 16 : 14;
  const texts = [`Writes ${value} with old token ${token}`, `Old token ${token}`, `Token ${token}`];
  const text = fitText(texts, lane.x + lane.width - x - 16, size, true);
  const box = { ...lane, x, width: textWidth(text, size, true) + 16 };
  // The client may still trust its lease. Its bar then says so.
  if (!texts.includes(text) || drawing.taken.some((other) => other.y === lane.y && other.x + other.width > x))
    return;
  drawing.part("stale write", drawing.cell(box, text, { colour: colourOf(token), size }));
}

/** Draws a write that bounces off the storage. @param {Chart} chart @param {number} x @param {import("./history.js").Facts["write_refused"]} fact */
function drawBounce({ drawing, axis, lanes }, x, { token, newest }) {
  const { y } = lanes.storage;
  const rise = clamp(lanes.writes * 0.8, 30, 52);
  const end = { x: x + rise * (drawing.isNarrow ? 0.8 : 1.15), y: y - rise };
  const size = drawing.width > 1000 ? 18 : 14;
  const chip = boxAround({ x: end.x + size * 2.7, y: end.y }, { width: size * 5, height: size * 1.7 });
  const hasChip = isFree(drawing, chip);
  drawing.on("messages", () => {
    drawing.rect({ x: x - 30, y: y - 5, width: 60, height: 9 }, { fill: "bad", stroke: "paper", radius: 3 });
    const style = { stroke: "bad", width: 3, arrow: true };
    drawing.curve([{ x: x + 6, y: y - 9 }, { x: x + rise * 0.35, y: end.y }, end], style);
    if (hasChip) drawing.cell(chip, `Token ${token}`, { colour: colourOf(token), size });
  });
  drawing.take(drawing.part("rejection", { x: x - 4, y: end.y, width: end.x - x + 4, height: rise }));
  const beside = hasChip ? chip.x + chip.width : end.x;
  const places = (/** @type {number} */ width) => [
    { x: beside + 8 + width / 2, y: centreOf(chip).y },
    { x: x - 12 - width / 2, y: centreOf(chip).y },
    { x: x + 8 + width / 2, y: end.y - size },
  ];
  axis.tag([`Rejected: older than token ${newest}`, "Rejected: too old", "Rejected"], places, "bad", size);
}
