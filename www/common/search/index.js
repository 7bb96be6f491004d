// Fetches the index of the search and the glossary. tools/search-entries.js builds it.

import { once } from "../../lib/once.js";
import { TITLES } from "../../run/catalog/titles.js";
import { parseRoute } from "../../run/links/route.js";

/**
 * @typedef {object} Entry
 * @property {"term" | "section" | "table" | "run" | "variant" | "page"} kind
 * @property {string} href
 * @property {string} place where it is, in words
 * @property {string[]} systems those that it is about; none if it is about all
 * @property {string} title
 * @property {string[]} passages a hit shows one of them
 * @property {string} [step] the step of a run that has its passage
 * @property {string} [change] the rule that a run leaves out or puts back, as a sentence
 * @property {string} [keywords] they count more than `text`
 * @property {string} [text] the rest of what it says
 * @property {string} [context] it counts less than `text`
 * @property {{ system: string, also?: string[], means: string, taught?: { title: string, href: string }, see?: string }[]} [meanings] of a term
 */

/**
 * `vocabulary` is www/content/search.json.
 * @typedef {object} Index
 * @property {Entry[]} entries
 * @property {{ system: string, path: string, names: string[], about: Record<string, string> }[]} functions those of each Rust file, and what some are for
 * @property {{ filler: string, comparing: string, synonyms: string[][], systems: Record<string, string[]> }} vocabulary
 */

/** A build may lack the side pages. Each page that it has is an element. @param {string} href */
export function exists(href) {
  const { page } = parseRoute(href);
  return Object.hasOwn(TITLES, page) || document.getElementById(page) !== null;
}

export const loadIndex = once(async () => {
  const response = await fetch(new URL("lessons/search.json", document.baseURI));
  const index = /** @type {Index} */ (await response.json());
  return { ...index, entries: index.entries.filter(({ href }) => exists(href)) };
});
