// What an edit means in a replay: it is about letters, wherever those are in the new run.

import { entriesOf } from "../../run/play/local-requests.js";
import { spansOf } from "./cluster.js";

/** @import { Meaning, Runs, Translation } from "../../run/play/types" */

/**
 * A replica's letters, with tombstones. A key says which letter of which author it is. An ID would not do, because it also
 * counts deletions.
 * @param {Simulation} run
 * @param {number} node
 */
function lettersAt(run, node) {
  const spans = spansOf(run, node);
  /** @type {Record<string, number>} */
  const counts = {};
  const before = new Map();
  for (const span of spans.toSorted((a, b) => a.first - b.first)) {
    before.set(span, (counts[span.name] ??= 0));
    counts[span.name] += [...span.letters].length;
  }
  const letters = [];
  for (const span of spans) {
    // The name of a node that has lost its disk ends with a time.
    const name = span.name.replace(/@.*/, "@");
    let rank = before.get(span);
    for (const text of span.letters)
      letters.push({ key: `${name} ${rank++} ${text}`, deleted: span.deleted });
  }
  return letters;
}

/** @param {ReturnType<typeof lettersAt>} letters */
const shown = (letters) => letters.filter(({ deleted }) => !deleted).map(({ key }) => key);

/** Undoes as many edits as the old one has become, and no other. @param {Action} action @param {number} node @param {Runs} runs @returns {Translation} */
function undoing(action, node, { info, old, sim }) {
  const [was, is] = [old.copy(), sim.copy()];
  /** Undoes an edit, and returns the letters that come or go. @param {Simulation} run */
  const undo = (run) => {
    const before = new Set(shown(lettersAt(run, node)));
    for (const entry of entriesOf([action], { info, simulation: run })) run.apply(entry);
    return lettersAt(run, node).flatMap(({ key, deleted }) => (before.has(key) === deleted ? key : []));
  };
  const wanted = new Set(undo(was));
  const actions = [];
  for (let keys; (keys = undo(is)).length > 0 && keys.every((key) => wanted.delete(key));)
    actions.push(action);
  for (const run of [was, is]) run.free();
  return actions.length > 0 ? actions : [null];
}

/** @type {Meaning} */
export const replay = {
  received: ({ glance }) => glance.edits,

  translate(action, runs) {
    if (action.do !== "request" || action.node == null || !("isLocal" in action)) return undefined;
    if (action.op === "undo") return undoing(action, action.node, runs);
    const { insert, delete: deletion } = Object(action.op);
    const [seen, letters] = [shown(lettersAt(runs.old, action.node)), lettersAt(runs.sim, action.node)];
    const places = new Map(letters.map(({ key }, k) => [key, k]));
    if (insert?.at != null) {
      // If the letter before the text is missing, the text follows the nearest one that is there.
      const left = seen.slice(0, insert.at).findLast((key) => places.has(key));
      const at = left ? shown(letters.slice(0, Number(places.get(left)) + 1)).length : 0;
      return [
        ...(left === seen[insert.at - 1] ? [] : [null]),
        { ...action, op: { insert: { ...insert, at } } },
      ];
    }
    if (deletion?.at == null) return undefined;
    const doomed = new Set(seen.slice(deletion.at, deletion.at + deletion.len));
    /** The last stretch comes first, so the others keep their places. @type {{ at: number, len: number }[]} */
    const stretches = [];
    for (const [at, key] of shown(letters).entries()) {
      if (!doomed.has(key)) continue;
      if (stretches[0] && stretches[0].at + stretches[0].len === at) stretches[0].len++;
      else stretches.unshift({ at, len: 1 });
    }
    const missing = [...doomed].flatMap((key) => (places.has(key) ? [] : [null]));
    return [...missing, ...stretches.map((stretch) => ({ ...action, op: { delete: stretch } }))];
  },
};
