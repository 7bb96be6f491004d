// Finds the cores' functions by name. They are not in the index of the text, where two thousand names would change the
// score of every other entry.

import { TITLES } from "../../run/catalog/titles.js";
import { routeHash } from "../../run/links/route.js";

/** @import { Hit } from "./finder.js" */

/** Many files have a function of a common name, such as `new`. */
const HITS_MAX = 4;

/**
 * Returns the functions that a question names. `asked` has those that it spells as in Rust, such as "advance_commit".
 * `alike` has those that it may mean, as in "advance_com", "advance commit" or "prepare".
 * @param {import("./index.js").Index["functions"]} files
 * @param {string} question
 * @param {string} open the system whose functions come first
 */
export function findFunctions(files, question, open) {
  const words = question.toLowerCase().match(/\w+/g) ?? [];
  const spelled = words.find((word) => /[a-z]_/.test(word));
  const hits = (/** @type {(name: string) => boolean} */ fits) =>
    files
      .toSorted((a, b) => Number(b.system === open) - Number(a.system === open))
      .flatMap(({ system, path, names }) => names.filter(fits).map((name) => hitOf(system, path, name)))
      .slice(0, HITS_MAX);
  if (!spelled) return { asked: [], alike: hits((name) => name === words.join("_")) };
  const asked = hits((name) => name === spelled);
  return { asked, alike: hits((name) => name !== spelled && name.startsWith(spelled)) };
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
