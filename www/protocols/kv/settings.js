// The dialog that changes N, R and W, and the options that decide what they promise.

import { kvOptions } from "./counts.js";

/** @typedef {import("../../run/controls/types").Field} Field */

/** The dialog offers sizes up to this one, or up to the size of the cluster. */
const SIZES_MAX = 5;
/** More sizes than this stand in a list. */
const BUTTONS_MAX = 7;

/** @param {string} name @param {string} label @param {unknown} value @param {Record<string, string>} labels @returns {Field} */
function choiceOf(name, label, value, labels) {
  const options = Object.entries(labels).map(([value, label]) => ({ value, label }));
  return {
    name,
    label,
    value: String(value),
    options,
    kind: options.length > BUTTONS_MAX ? "choice" : "pick",
  };
}

/** @param {Moment} moment @returns {import("../../run/controls/types").Dialog} */
export function settingsDialog({ options, scenario }) {
  const { n, r, w, sloppy, read_repair: repairs, resolver, clocks } = kvOptions(options);
  const nodes = scenario.nodes ?? n;
  const sizes = Object.fromEntries(
    Array.from({ length: Math.max(SIZES_MAX, nodes) }, (_, k) => [k + 1, String(k + 1)]),
  );
  const switches = { true: "on", false: "off" };
  const resolvers = {
    siblings: "keep siblings",
    ...(clocks === "dvv" && { lww: "last writer wins" }),
    ...(resolver === "union" && { union: "return the union" }),
    ...(resolver === "max" && { max: "return the greatest" }),
  };
  /** @type {import("../../run/controls/types").Button["press"]} */
  const press = (chosen) => {
    const [n, w, r] = [chosen.n, chosen.w, chosen.r].map(Number);
    const field = w > n ? "w" : r > n ? "r" : "";
    if (field) return { refuse: `${field.toUpperCase()} cannot be more than N = ${n}.`, field };
    const rest = { sloppy: chosen.sloppy === "true", read_repair: chosen.repairs === "true" };
    return { options: { n, w, r, ...rest, resolver: chosen.resolver }, ...(n > nodes && { nodes: n }) };
  };
  return {
    title: "N, W and R",
    text: `Your actions are replayed with the new settings.${nodes < SIZES_MAX ? ` With N above ${nodes}, the cluster starts with more nodes.` : ""}`,
    fields: [
      choiceOf("n", "N, replicas of a key", n, sizes),
      choiceOf("w", "W, responses for a put", w, sizes),
      choiceOf("r", "R, responses for a get", r, sizes),
      choiceOf("sloppy", "Sloppy quorum", sloppy, switches),
      choiceOf("repairs", "Read repair", repairs, switches),
      choiceOf("resolver", "Conflicts", resolver, resolvers),
    ],
    buttons: [{ label: "Apply", press }],
  };
}
