// The learner's store as rows of versions, each with its vector clock.

import { counted } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";
import { vectorWords } from "../../protocols/kv/version-cards.js";
import { drawCluster } from "../pictures/ring.js";
import { messagesOf, requestsOf } from "../pictures/traffic.js";
import { isCount, isDictOf, isListOf, valueText } from "../pictures/values.js";

/** @typedef {import("../pictures/types").Json} Json */
/** @typedef {Record<string, number>} Clock */
/** @typedef {{ value: unknown, clock: Clock }} Version */
/** The versions of each key. @typedef {Map<string, Version[]>} State */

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
    const versionsAt = (/** @type {number} */ id) =>
      compared?.map((clock, k) => ({ value: "ab"[k], clock })) ?? states.get(id)?.get(key) ?? [];
    const actors = [
      ...new Set([...states.keys()].flatMap(versionsAt).flatMap(({ clock }) => Object.keys(clock))),
    ].sort();
    const columns = actors.map((actor) => ({ actor }));
    // Each value that a client writes has its own colour.
    const written = [...new Set(requestsOf(moment).flatMap(valuesIn).map(valueText))];
    /** @param {Version} version @returns {import("../../run/ring/types").Cell & { text: string }} */
    const cellOf = ({ value, clock }) => {
      const [text, vector] = [valueText(value), vectorWords(columns, clock)];
      return {
        text,
        sub: [vector, vector.replaceAll(" ", "")],
        colour: colourOf(written.indexOf(text) + 1),
        look: "solid",
        part: `version ${text}`,
      };
    };
    const name = compared ? "compares a and b" : key ? `key ${valueText(key)}` : "versions";
    const title = actors.length > 0 ? [`${name}, clocks (${actors.map(valueText).join(", ")})`, name] : name;
    const cells = (/** @type {number} */ id) =>
      versionsAt(id)
        .map(cellOf)
        .sort((a, b) => a.text.localeCompare(b.text));
    drawing.colourOfEpoch = () => "soft";
    drawCluster(drawing, cluster, {
      disc: ({ id }) => ({ role: counted(states.get(id)?.size ?? 0, "key"), colour: "soft" }),
      columns: [{ title, letters: [18, 60], cells }],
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
