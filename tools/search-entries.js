// Collects what the gallery's search looks through: the ready scenarios, their variants, the stored counterexamples,
// and the pages that answer what no single run shows.
import { join } from "node:path";
import { fields, listOf, object, text } from "../www/lib/data/shapes.js";
import { dataFileAt, readData } from "../www/system/data-file.js";
import { filesBelow } from "../www/system/files.js";
import { protocolsWithLessons, readLessons } from "./lessons.js";

/** @import { Entry, Vocabulary } from "../www/common/search/finder.js" */

const COUNTEREXAMPLES = "www/content/counterexamples";
const PAGE = fields(
  { page: text, fields: object, title: text, answer: text, keywords: listOf(text) },
  { protocol: text },
);
const SEARCH = fields(
  { filler: text, synonyms: listOf(listOf(text)), systems: object },
  { pages: listOf(PAGE) },
);

/** @param {(mistake: Error) => void} warn @returns {{ entries: Entry[], vocabulary: Vocabulary }} */
export function searchIndex(warn) {
  const lessons = protocolsWithLessons().flatMap((protocol) =>
    readLessons(protocol, warn)
      .filter(({ guide }) => !guide?.replaced_by)
      .map((lesson) => ({ protocol, lesson })),
  );
  /** The rules that a variant already leaves out. Several scenarios may depend on one rule. @type {Set<string>} */
  const covered = new Set();
  const isNew = (/** @type {string} */ protocol, /** @type {Partial<Scenario>} */ change) => {
    const key = `${protocol} ${/** @type {ProtocolOptions} */ (change.options)?.mutant ?? JSON.stringify(change)}`;
    return !covered.has(key) && Boolean(covered.add(key));
  };
  const ready = lessons.map(({ protocol, lesson }) => {
    isNew(protocol, { options: lesson.scenario.options });
    return lessonEntry(protocol, lesson);
  });
  const variants = lessons.flatMap(({ protocol, lesson }) =>
    lesson.rules.flatMap((rule, k) =>
      isNew(protocol, rule.without) ? [variantEntry(protocol, lesson, k)] : [],
    ),
  );
  const stored = filesBelow(COUNTEREXAMPLES)
    .filter((path) => path.includes("/mutant-"))
    .map((path) => /** @type {Scenario} */ (dataFileAt(join(COUNTEREXAMPLES, path)).value))
    .filter(({ protocol = "", options }) => isNew(protocol, { options }))
    .map(storedEntry);
  const { pages = [], ...vocabulary } = readData("www/content/search.json", SEARCH);
  return { entries: [...ready, ...variants, ...stored, ...pages.map(pageEntry)], vocabulary };
}

/** @param {Pick<Entry, "page" | "fields" | "title" | "answer"> & { keywords: string[] }} page @returns {Entry} */
const pageEntry = (page) => ({ protocol: "", ...page, keywords: page.keywords.join(". "), text: "" });

/** @param {{ headline: string, why: string }[]} [steps] */
const stepsText = (steps = []) => steps.map(({ headline, why }) => `${headline}. ${why}`).join(" ");

/** @param {string} protocol @param {Lesson} lesson @returns {Entry} */
function lessonEntry(protocol, { name, scenario, answer, keywords = [], guide }) {
  const { title, about, watch } = scenario;
  return {
    ...{ protocol, fields: { lesson: name }, title: title ?? name, answer: answer || (about ?? "") },
    keywords: keywords.join(". "),
    text: [guide?.idea, watch, about, stepsText(guide?.steps)].join(". "),
  };
}

/** @param {string} protocol @param {Lesson} lesson @param {number} k the index of the rule @returns {Entry} */
function variantEntry(protocol, { name, scenario, rules }, k) {
  const { rule, missing, then, steps } = rules[k];
  return {
    protocol,
    fields: { lesson: name, rule: String(k + 1) },
    title: scenario.title ?? name,
    change: `${missing ? "With" : "Without"} the rule: ${rule}`,
    answer: then,
    keywords: "",
    text: stepsText(steps),
  };
}

/** @param {Scenario} scenario @returns {Entry} */
function storedEntry({ protocol = "", title, about, options }) {
  const { mutant = "" } = /** @type {ProtocolOptions} */ (options);
  return {
    ...{
      protocol,
      fields: { counterexample: mutant },
      title: title ?? mutant,
      change: "With a deliberate bug.",
    },
    ...{ answer: about ?? "", keywords: "", text: mutant.replaceAll("_", " ") },
  };
}
