// The pages other than runs, and what other code may add to the shell. This file has the pages of the core.
// extras.js adds the side pages, so that the core names none of them.

import { lessons } from "../common/lesson/saved.js";
import { byId } from "../lib/dom.js";
import { addKinds } from "../lib/work/kinds.js";
import { changedRuns, clusters } from "../run/play/stored-runs.js";

/**
 * With `showReading`, a page says itself how the reading of many files goes.
 * @typedef {{ go(route: Route): unknown, showReading?(words: string): void }} Page
 */

/**
 * The pages that the shell looks into. The board is a side page, so its type names only what the shell needs.
 * @typedef {{
 *   compare: import("../features/compare/page.js").ComparePage,
 *   embed: import("../features/embed/page.js").EmbedPage,
 *   position: Page & { hash: string, view: import("../common/position/view.js").PositionView },
 * }} KnownPages
 */

/** @typedef {Partial<Record<string, Page> & KnownPages>} Pages */

/**
 * @template {Page} [Made=Page]
 * @typedef {object} PageEntry
 * @property {string} name in a sentence, such as "The quiz could not be loaded"
 * @property {string} [label] in the tab's title, and in the menu "Tools"
 * @property {{ group: string, about: string }} [tool] its entry in that menu
 * @property {string} [classes] of its element. The default is "PAGE-page scrolling-page"
 * @property {string} [tag] of its element
 * @property {boolean} [hasTexts] whether it needs the wasm module of texts
 * @property {() => Promise<new (host: HTMLElement) => Made>} load fetches its code when the user first opens it
 */

/** The groups of the menu "Tools", in their order. */
export const GROUPS = { students: "For students", lecturers: "For lecturers", engineers: "For engineers" };

/** By the name in the address. @type {Record<string, PageEntry>} */
export const PAGES = {};

/** Each loads kinds of files, when the user first opens a file. @type {(() => Promise<import("../lib/files").FileKind[]>)[]} */
export const FILE_KINDS = [];

/**
 * The shell calls these at its start, and before and after it opens a route.
 * @type {{
 *   started: (shell: import("./main.js").Shell) => void,
 *   opening: () => Promise<void>,
 *   opened: (shell: import("./main.js").Shell, route: Route) => void,
 * }}
 */
export const hooks = { started() {}, async opening() {}, opened() {} };

/**
 * Registers pages, and gives each a hidden element.
 * @param {Record<string, PageEntry> & { [Name in keyof KnownPages]?: PageEntry<KnownPages[Name]> }} pages
 */
export function addPages(pages) {
  Object.assign(PAGES, pages);
  for (const [id, { classes: className = `${id}-page scrolling-page`, tag = "div" }] of Object.entries(pages))
    byId("lecture").before(Object.assign(document.createElement(tag), { id, className, hidden: true }));
}

addPages({
  home: { name: "The start page", load: async () => (await import("../features/start/home.js")).HomePage },
  work: {
    name: "The list of your work",
    label: "Your work",
    tool: { group: GROUPS.students, about: "Back it up, hand it in, or delete it" },
    load: async () => (await import("../features/work/page.js")).WorkPage,
  },
  "six-ways": {
    name: "Six ways to agree",
    label: "Six ways to agree",
    tool: { group: GROUPS.students, about: "Compare the six systems in one table" },
    load: async () => (await import("../features/six-ways/page.js")).SixWaysPage,
  },
  glossary: {
    name: "The glossary",
    label: "Glossary",
    tool: { group: GROUPS.students, about: "Look up what a term means" },
    load: async () => (await import("../features/glossary/page.js")).GlossaryPage,
  },
  compare: {
    name: "Side by side",
    label: "Side by side",
    load: async () => (await import("../features/compare/page.js")).ComparePage,
  },
  embed: {
    name: "The run",
    classes: "embed-page",
    load: async () => (await import("../features/embed/page.js")).EmbedPage,
  },
  editor: {
    name: "Editor",
    label: "Editor",
    classes: "editor-page",
    hasTexts: true,
    load: async () => (await import("../features/editor/page.js")).EditorPage,
  },
  lab: {
    name: "Text lab",
    label: "Text lab",
    tool: { group: GROUPS.students, about: "See how concurrent edits merge" },
    hasTexts: true,
    load: async () => (await import("../features/lab/page.js")).LabPage,
  },
});

addKinds({
  clusters: async () => clusters,
  runs: async () => changedRuns,
  lessons: async () => lessons,
  lab: async () => (await import("../features/lab/kept.js")).labTexts,
  texts: async () => (await import("../features/editor/panels/texts/backup.js")).texts,
});
