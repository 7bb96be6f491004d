// Builds the index of the search from the content: the terms, the course, the table, the ready scenarios with their
// variants, the stored counterexamples, and the pages that answer what no single run shows.
import { join } from "node:path";
import { MEANINGS, meaningIn, systemOf } from "../www/common/search/glossary.js";
import { quotesOf, showsBug } from "../www/common/search/passages.js";
import { TABLE } from "../www/common/systems/situations.js";
import { fields, listOf, object, text } from "../www/lib/data/shapes.js";
import { PROTOCOLS, SYSTEMS, TITLES } from "../www/run/catalog/titles.js";
import { routeHash } from "../www/run/links/route.js";
import { RECAP } from "../www/run/story/step-id.js";
import { dataFileAt, readData } from "../www/system/data-file.js";
import { filesBelow } from "../www/system/files.js";
import { functionNames } from "../www/system/rust-files.js";
import { protocolsWithLessons, readLessons } from "./lessons.js";

/** @import { Article } from "../www/extras/course/article/types" */
/** @import { Entry, Index } from "../www/common/search/index.js" */

const COUNTEREXAMPLES = "www/content/counterexamples";
const CHAPTERS = "www/content/course/chapters";
const PUZZLES = "www/content/puzzles";
const PAGE = fields(
  { page: text, fields: object, title: text, answer: text, keywords: listOf(text) },
  { protocol: text },
);
const SEARCH = fields(
  { filler: text, comparing: text, synonyms: listOf(listOf(text)), systems: object },
  { pages: listOf(PAGE) },
);

/** @param {(mistake: Error) => void} warn @returns {Index} */
export function searchIndex(warn) {
  const { pages = [], ...vocabulary } = readData("www/content/search.json", SEARCH);
  const read = (/** @type {string} */ name) => dataFileAt(`${CHAPTERS}/${name}.json`).value;
  const chapters = /** @type {string[]} */ (read("index")).map((name) => ({
    name,
    chapter: /** @type {Article} */ (read(name)),
  }));
  const entries = [
    ...chapters.flatMap(stepEntries),
    ...tableEntries(),
    ...runEntries(warn),
    ...pages.map(pageEntry),
  ];
  return { entries: [...termEntries(chapters, entries), ...entries], vocabulary, functions: functionNames() };
}

/**
 * One entry for each word, in the order of the alphabet.
 * @param {{ name: string, chapter: Article }[]} chapters
 * @param {Entry[]} entries those that its links may lead to
 * @returns {Entry[]}
 */
function termEntries(chapters, entries) {
  const taughtIn = chapters.flatMap(({ name, chapter }) =>
    (chapter.terms ?? []).map(({ term, step }) => ({
      meaning: meaningIn(chapter, term),
      place: `${name}/${step}`,
    })),
  );
  const words = [...new Set(MEANINGS.map(({ term }) => term))].sort(new Intl.Collator("en").compare);
  return words.map((word) => {
    const own = MEANINGS.filter(({ term }) => term === word);
    const meanings = own.map((meaning) => {
      const {
        systems = [],
        also,
        means,
        see,
        taught = taughtIn.find((each) => each.meaning === meaning)?.place,
      } = meaning;
      const [chapter, step] = taught?.split("/") ?? [];
      const section = entries.find(({ href }) => href === routeHash("learn", { chapter, step }));
      const passage =
        section?.passages.findIndex((each) => each.toLowerCase().includes(word.toLowerCase())) ?? 0;
      return {
        system: systems.map((system) => TITLES[system] ?? "Transactions").join(", "),
        also,
        means,
        taught: section && { title: section.title, href: `${section.href}&answer=${Math.max(passage, 0)}` },
        see,
      };
    });
    return {
      kind: "term",
      href: routeHash("glossary", { term: word }),
      place: "Glossary",
      systems: own.flatMap(({ systems = [] }) => systems),
      title: word,
      passages: own.map(({ means }) => means),
      meanings,
    };
  });
}

/** One entry for each step, with the title of its section. @param {{ name: string, chapter: Article }} listed @returns {Entry[]} */
function stepEntries({ name, chapter }) {
  const { steps, terms = [] } = chapter;
  const termsAt = (/** @type {Article["steps"][number]} */ step) =>
    [
      ...terms.filter((term) => term.step === step.name),
      ...MEANINGS.filter(({ taught }) => taught === `${name}/${step.name}`),
    ].map(({ term }) => term);
  // Such a step only sets a task, with a design that is wrong on purpose. The next step has the answer.
  const isTask = (/** @type {Article["steps"][number]} */ step) =>
    Boolean(step.attack ?? step.puzzle) && !step.then && termsAt(step).length === 0;
  return steps.flatMap((step, k) => {
    if (isTask(step)) return [];
    const before = steps[k - 1];
    const puzzle = typeof step.puzzle === "string" ? dataFileAt(`${PUZZLES}/${step.puzzle}.json`).value : {};
    const { text: setting, task, then, run } = /** @type {Record<string, any>} */ (puzzle);
    return {
      kind: "section",
      href: routeHash("learn", { chapter: name, step: step.name }),
      place: `Course: ${chapter.title}`,
      systems: [systemOf(chapter)],
      title: steps.findLast(({ title }, n) => title && n <= k)?.title ?? chapter.title,
      passages: quotesOf(step, showsBug(step, chapter.runs, run)),
      keywords: [step.title, ...termsAt(step)].join(". "),
      text: [step.predict?.question, step.attack?.task, step.history?.say, setting, task, then]
        .filter(Boolean)
        .join(" "),
      context: before && isTask(before) ? quotesOf(before).join(" ") : "",
    };
  });
}

/** The notes, rows and cells of "Six ways to agree", and each system's home. @returns {Entry[]} */
function tableEntries() {
  /** @type {(fields: Record<string, string>, title: string, passages: string[], more?: Partial<Entry>) => Entry} */
  const entry = (fields, title, passages, more) => ({
    kind: "table",
    href: routeHash("six-ways", fields),
    place: "Six ways to agree",
    systems: [],
    title,
    passages,
    ...more,
  });
  const homes = SYSTEMS.map((system) => {
    const { purpose, idea, guarantee = "", cost = "", users = "" } = PROTOCOLS[system].home ?? {};
    return entry({ system }, TITLES[system], [`${purpose} ${idea}`, guarantee, cost, users], {
      systems: [system],
    });
  });
  const rows = TABLE.situations.flatMap(({ name: situation, title, story, note, cells }) => [
    entry({ situation }, title, [note], { text: story }),
    ...SYSTEMS.filter((system) => cells[system].until_ms).map((system) =>
      entry({}, title, [cells[system].shows ?? ""], { ...runOf(system, { situation }), context: story }),
    ),
  ]);
  return [...homes, ...TABLE.notes.map(({ title, note }) => entry({ topic: title }, title, [note])), ...rows];
}

/**
 * @param {string} protocol
 * @param {Record<string, string>} fields
 * @param {"run" | "variant"} [kind]
 */
const runOf = (protocol, fields, kind = "run") => ({
  kind,
  href: routeHash(protocol, fields),
  place: `Run: ${TITLES[protocol]}`,
  systems: [protocol],
});

/** @param {(mistake: Error) => void} warn @returns {Entry[]} */
function runEntries(warn) {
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
  return [...ready, ...variants, ...stored];
}

/** @param {{ page: string, protocol?: string, fields: Record<string, string>, title: string, answer: string, keywords: string[] }} page @returns {Entry} */
const pageEntry = ({ page, protocol, fields, title, answer, keywords }) => ({
  kind: "page",
  href: routeHash(page, fields),
  place: page[0].toUpperCase() + page.slice(1).replace("-", " "),
  systems: protocol ? [protocol] : [],
  title,
  passages: [answer],
  keywords: keywords.join(". "),
});

/** @param {{ headline: string, why: string }[]} [steps] */
const stepsText = (steps = []) => steps.map(({ headline, why }) => `${headline}. ${why}`).join(" ");

/** @param {string} protocol @param {Lesson} lesson @returns {Entry} */
function lessonEntry(protocol, { name, scenario, answer, rules, keywords = [], guide }) {
  const { title, about, watch } = scenario;
  return {
    ...runOf(protocol, { lesson: name }),
    title: title ?? name,
    change: rules.flatMap(({ rule, missing }) => (missing ? `Without the rule: ${rule}` : []))[0],
    passages: [answer || (about ?? "")],
    step: answer && guide ? RECAP : undefined,
    keywords: keywords.join(". "),
    text: about ?? "",
    context: [guide?.idea, watch, stepsText(guide?.steps)].join(". "),
  };
}

/** @param {string} protocol @param {Lesson} lesson @param {number} k the index of the rule @returns {Entry} */
function variantEntry(protocol, { name, scenario, rules }, k) {
  const { rule, missing, then, steps } = rules[k];
  return {
    ...runOf(protocol, { lesson: name, rule: String(k + 1) }, "variant"),
    title: scenario.title ?? name,
    change: `${missing ? "With" : "Without"} the rule: ${rule}`,
    passages: [then],
    step: RECAP,
    context: stepsText(steps),
  };
}

/** @param {Scenario} scenario @returns {Entry} */
function storedEntry({ protocol = "", title, about, options }) {
  const { mutant = "" } = /** @type {ProtocolOptions} */ (options);
  return {
    ...runOf(protocol, { counterexample: mutant }, "variant"),
    title: title ?? mutant,
    change: "With a deliberate bug.",
    passages: [about ?? ""],
    text: mutant.replaceAll("_", " "),
  };
}
