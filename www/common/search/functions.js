// Finds the cores' functions by their names and descriptions. They are not in the index of the text, where two thousand names would change the
// score of every other entry.

import { TITLES } from "../../run/catalog/titles.js";
import { routeHash } from "../../run/links/route.js";
import { wordsOf } from "./words.js";

/** @import { Hit } from "./finder.js" */

/** So many hits in the text stay before a function, unless its name has the whole question. */
const TEXT_FIRST = 3;
/** Many files have a function of a common name, such as `new`. */
const HITS_MAX = 4;

/**
 * Adds the functions that a question means to its hits in the text. One that it spells as in Rust, such as "advance_commit", comes first.
 * Another needs a word of the question in its name, and three quarters of the words in its name or description.
 * @param {Hit[]} found
 * @param {Pick<import("./finder.js").Finder, "functions" | "language">} finder
 * @param {string} question
 * @param {string} open the system whose functions come first
 */
export function withFunctions(found, { functions, language }, question, open) {
  const all = functions
    .toSorted((a, b) => Number(b.system === open) - Number(a.system === open))
    .flatMap(({ names, about, ...file }) =>
      names.map((name) => ({ ...file, name, text: about[name] ?? "" })),
    );
  const hits = (/** @type {typeof all} */ list) =>
    list.slice(0, HITS_MAX).map(({ system, path, name }) => hitOf(system, path, name));
  const [spelled] = question.toLowerCase().match(/\w*[a-z]_\w*/) ?? [];
  if (spelled) {
    const begun = all.filter(({ name }) => name !== spelled && name.startsWith(spelled));
    return [...hits(all.filter(({ name }) => name === spelled)), ...found, ...hits(begun)];
  }
  const stems = new Set(language.stemsOf(wordsOf(question)));
  const share = (/** @type {string} */ text) =>
    new Set(language.stemsOf(wordsOf(text)).filter((stem) => stems.has(stem))).size / stems.size;
  const meant = all
    .filter(({ name }) => share(name) > 0)
    .sort((a, b) => a.name.length - b.name.length)
    .map((it) => ({ ...it, score: share(`${it.name} ${it.text}`) }))
    .filter(({ score }) => score >= 0.75)
    .sort((a, b) => b.score - a.score || share(b.name) - share(a.name) || b.text.length - a.text.length);
  if (meant.length === 0) return found;
  // The functions go before the first hit that is about another system, and lacks a word of the question.
  const [{ name, system }] = meant;
  const isUnrelated = (/** @type {Hit} */ { entry, passage }) =>
    entry.kind !== "term" && !entry.systems.includes(system) && share(`${entry.title} ${passage}`) < 1;
  const at = found.findIndex((hit, k) => (k >= TEXT_FIRST || share(name) === 1) && isUnrelated(hit));
  return found.toSpliced(at < 0 ? found.length : at, 0, ...hits(meant));
}

/**
 * @param {string} system
 * @param {string} path
 * @param {string} name
 * @returns {Hit}
 */
function hitOf(system, path, name) {
  const href = routeHash(system, { side: "rust", code: `${path}:${name}` });
  const passage = `A function in ${path}.`;
  const place = `Rust: ${TITLES[system]}`;
  return {
    entry: { kind: "page", href, place, systems: [system], title: name, passages: [passage] },
    href,
    passage,
  };
}
