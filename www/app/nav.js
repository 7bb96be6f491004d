// The links of the top bar. They are the same on every page.

import { byId, html, nothing, render } from "../lib/dom.js";
import { menuButton } from "../lib/menu.js";
import { ownHash, routeHash } from "../run/links/route.js";
import { TITLES, hasOwnCluster } from "../run/catalog/titles.js";

const [STUDENTS, LECTURERS, ENGINEERS] = ["For students", "For lecturers", "For engineers"];

/** The pages in the menu "Tools". @type {Record<string, { group: string, label: string, about: string }>} */
const TOOLS = {
  "six-ways": { group: STUDENTS, label: "Six ways to agree", about: "Compare the six systems in one table" },
  quiz: { group: STUDENTS, label: "Quiz me", about: "Practise questions on logs and votes" },
  experiments: { group: STUDENTS, label: "Experiments", about: "Measure what agreement costs" },
  lab: { group: STUDENTS, label: "Text lab", about: "See how concurrent edits merge" },
  position: { group: LECTURERS, label: "Set up a position", about: "Type in logs, and ask who can win" },
  playlist: { group: LECTURERS, label: "Playlists", about: "Put runs in order for a lecture" },
  hunt: { group: ENGINEERS, label: "Hunt for bugs", about: "Search for a run that breaks a protocol" },
  histories: { group: ENGINEERS, label: "Check a history", about: "Was your database consistent?" },
  "raft-log": { group: ENGINEERS, label: "Check your Raft", about: "Which line of its log breaks a rule?" },
  recording: { group: ENGINEERS, label: "Replay a test", about: "Watch where your own program failed" },
};

/** @type {Record<string, string>} */
const OTHER_TITLES = {
  learn: "Course",
  exercises: "Exercises",
  "exercise-list": "Exercises",
  editor: "Editor",
  compare: "Side by side",
  cluster: "Real cluster",
  follow: "Lecture",
};

/** The link "Playground" leads to the user's own cluster, in the last protocol that has one. */
let protocol = "raft";

/** The title of a page's tab. @param {string} page */
export function titleOf(page) {
  const name = TOOLS[page]?.label ?? { ...TITLES, ...OTHER_TITLES }[page];
  return name ? `${name} – Synod` : "Synod";
}

/** @param {string} current the name of the current page */
export function drawNav(current) {
  if (hasOwnCluster(current)) protocol = current;
  const playground = html`<a
    href=${ownHash(protocol)}
    aria-current=${Object.hasOwn(TITLES, current) ? "page" : nothing}
    >Playground</a
  >`;
  const section = current === "exercises" ? "exercise-list" : current;
  const link = (/** @type {string} */ page, /** @type {string} */ title) =>
    html`<a href=${routeHash(page)} aria-current=${page === section ? "page" : nothing}>${title}</a>`;
  const tools = () =>
    Object.entries(TOOLS).map(([page, tool]) => ({
      ...tool,
      run: () => void (location.hash = routeHash(page)),
    }));
  render(
    html`${link("learn", "Course")} ${playground} ${link("exercise-list", "Exercises")}
    ${link("editor", "Editor")}
    ${menuButton("Tools", tools, { kind: Object.hasOwn(TOOLS, current) ? "current" : "" })}`,
    byId("nav"),
  );
}
