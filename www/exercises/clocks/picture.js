// The learner's store as cards of versions, each with its vector clock.

import { counted } from "../../lib/format.js";
import { drawCard } from "../../run/picture/cards.js";
import { colourOf } from "../../run/picture/drawing.js";
import { centreOf, columnsOf, rowsOf } from "../../run/picture/geometry.js";
import {
  HEADER,
  drawChips,
  drawValue,
  drawVector,
  splitOff,
  tableIn,
} from "../../protocols/kv/version-cards.js";
import { drawNodes } from "../pictures/cards.js";
import { messagesOf, requestsOf } from "../pictures/traffic.js";
import { isCount, isDictOf, isListOf, valueText } from "../pictures/values.js";

/** @typedef {import("../pictures/types").Json} Json */
/** @typedef {Record<string, number>} Clock */
/** @typedef {{ value: unknown, clock: Clock }} Version */
/** The versions of each key. @typedef {Map<string, Version[]>} State */

/** The height of a vector with the names of its columns, and the least height of a value above it. */
const [VECTOR, VALUE_MIN] = [42, 24];
const ROW_MIN = 17;
const GAP = 8;

/** @param {unknown} clock @returns {clock is Clock} */
const isClock = (clock) => isDictOf(clock, isCount);
/** @param {unknown} store @returns {store is Record<string, Version[]>} */
const isStore = (store) =>
  isDictOf(store, (versions) => isListOf(versions, (one) => isClock(one?.clock) && one.value !== undefined));

/** @type {import("../pictures/types").ExercisePicture<State>} */
export const clocks = {
  title: "Versions",
  names: [/\bnewest\(/, /\bcompare\(/],
  read(variables) {
    // The starter saves the store itself.
    const store = [variables.store, variables].find(isStore);
    return store ? new Map(Object.entries(store)) : null;
  },
  draw(drawing, cluster) {
    const { moment, states } = cluster;
    const { key, compared } = subjectOf(cluster);
    const columns = columnsFor(
      compared ?? [...states.values()].flatMap((store) => store.get(key) ?? []).map(({ clock }) => clock),
    );
    const written = [...new Set(requestsOf(moment).flatMap(valuesIn).map(valueText))];
    drawing.colourOfEpoch = () => "soft";
    drawNodes(drawing, cluster, { width: 560, height: 176 }, (node, store, box) => {
      const versions = store.get(key) ?? [];
      const others = store.size - Number(store.has(key));
      const name = `key ${valueText(key)}`;
      const role =
        store.size === 0 ? "" : [...(others > 0 ? [`${name} · ${counted(others, "other key")}`] : []), name];
      drawCard(drawing, node, box, { role: compared ? "Compares two clocks" : role }, (body) => {
        if (!compared) return drawVersions(drawing, body, versions, columns, written);
        drawVector(
          drawing,
          columns,
          body,
          compared.map((vector, k) => ({ name: "ab"[k], vector })),
          "ink",
        );
      });
    });
  },
  request({ put, context, compare, join, rounds }) {
    if (typeof join === "string") return `Join as ${valueText(join)}`;
    if (isCount(rounds)) return `Read and write ${counted(rounds, "time")}`;
    if (!Array.isArray(put)) return compare ? "Compare two clocks" : undefined;
    return `Put ${put.slice(0, 2).map(valueText).join(" = ")}${context ? `, context ${valueText(context)}` : ""}`;
  },
  label({ type, store }) {
    if (type === "context") return { text: "A client's context", colour: "soft" };
    if (!isStore(store) || !["write", "sync", "sync_reply", "visit", "return"].includes(type))
      return undefined;
    const cargo = Object.values(store)
      .flat()
      .map(({ value }) => ({ text: valueText(value), colour: "soft" }));
    const text = type === "write" ? `Write ${valueText(Object.keys(store).join(", "))}` : "Sync";
    return { text, colour: "soft", cargo, routine: type !== "write" };
  },
};

/** The values that a request writes, or that it makes a test node send. @param {Json} op @returns {unknown[]} */
function valuesIn({ put, send }) {
  /** @type {unknown} */
  const store = send?.store;
  if (Array.isArray(put)) return [put[1]];
  return isStore(store) ? Object.values(store).flatMap((versions) => versions.map(({ value }) => value)) : [];
}

/** The key of the latest request or write, or the two clocks that a client asks about. @param {import("../pictures/types").Cluster<State>} cluster @returns {{ key: string, compared?: Clock[] }} */
function subjectOf({ moment, states }) {
  const messages = messagesOf(moment);
  const marked = messages.filter(({ id }) => moment.mark.messages?.some((pattern) => pattern.id === id));
  for (const { body, from, event } of [...messages.filter((it) => it.event !== null), ...marked].reverse()) {
    const op = from.node == null ? body : null;
    if (event !== null && isListOf(op?.compare, isClock) && op.compare.length === 2)
      return { key: "", compared: op.compare };
    const keys = isStore(body?.store) ? Object.keys(body.store) : [];
    const key =
      op?.get ?? op?.peek ?? op?.resolve ?? op?.put?.[0] ?? (keys.length === 1 ? keys[0] : undefined);
    if (typeof key === "string") return { key };
  }
  return { key: [...states.values()].flatMap((store) => [...store.keys()])[0] ?? "" };
}

/** A column for each node that has counted a write. @param {Clock[]} all @returns {import("../../protocols/kv/version-cards.js").Columns} */
function columnsFor(all) {
  const actors = [...new Set(all.flatMap(Object.keys))].sort();
  const columns = actors.map((actor) => ({
    actor,
    kind: /** @type {const} */ ("node"),
    name: valueText(actor.replace(/^(n|node)(?=\d)/, "")),
  }));
  const writes = all.flatMap(Object.values).map((counter) => ({ dot: { counter } }));
  return { columns, writerColumns: columns, writes, isDotted: false };
}

/** @param {Drawing} drawing @param {Box} body @param {Version[]} versions @param {ReturnType<typeof columnsFor>} columns @param {string[]} written the values that clients write; each has its own colour */
function drawVersions(drawing, body, versions, columns, written) {
  if (versions.length === 0)
    return void drawing.text("no value", centreOf(body), {
      colour: "faint",
      align: "middle",
      room: body.width,
    });
  const cards = versions
    .map(({ value, clock }) => ({
      text: valueText(value),
      vector: clock,
      name: "",
      look: /** @type {const} */ ("solid"),
    }))
    .map((card) => ({ ...card, colour: colourOf(written.indexOf(card.text) + 1) }))
    .sort((a, b) => a.text.localeCompare(b.text));
  const boxes = columnsOf(body, cards.length, GAP);
  if (body.height >= VECTOR + VALUE_MIN && tableIn(columns, boxes[0].width))
    return cards.forEach((card, k) => {
      const [value, vector] = splitOff(boxes[k], VECTOR);
      drawValue(drawing, value, card);
      drawVector(drawing, columns, vector, [{ ...card, name: "clock" }], card.colour);
    });
  // Narrow cards become the rows of one table. Their values take the room of the rows' names.
  const table = tableIn(columns, body.width);
  const rows = { ...body, y: body.y + HEADER, height: body.height - HEADER };
  if (!table?.left || rows.height / cards.length < ROW_MIN)
    return drawChips(drawing, body, cards, ({ text }) => `version ${text}`);
  const width = table.left + table.width * table.columns.length;
  drawVector(drawing, columns, { ...body, x: body.x + body.width - width, width }, cards, "ink");
  rowsOf({ ...rows, width: body.width - width + table.left - 2 }, cards.length).forEach((row, k) =>
    drawValue(drawing, { ...row, height: row.height - 2 }, cards[k]),
  );
}
