// The list of exercises. The top bar opens it as a page, and the workbench's menu has the same groups and numbers.

import { CircleCheck } from "lucide";
import { html, nothing, render } from "../../lib/dom.js";
import { capital } from "../../lib/format.js";
import { icon } from "../../lib/icons.js";
import { preference } from "../../lib/preferences.js";
import { routeHash } from "../../run/links/route.js";
import { WorkStore, exercises } from "./kept-code.js";
import { verdictsOf } from "../common/mark.js";
import { assembled } from "../common/own-raft.js";
import { LANGUAGE } from "../common/work.js";
import "./list.css";

/** An entry of index.json. @typedef {{ id: string, title: string, about?: string, group?: string, class?: string }} Listed */

/**
 * The six systems come first, with the numbers that they have on the students' exercise sheet.
 * @param {Listed[]} list
 * @returns {[heading: string, entries: Listed[]][]}
 */
export function groupsOf(list) {
  const systems = list.filter(({ group }) => group === "systems");
  const warmUps = list.filter(({ group }) => group === "warm-ups");
  return [
    ["The six systems", systems.map((entry, k) => ({ ...entry, title: `${k + 1}. ${entry.title}` }))],
    ["Warm-ups", warmUps],
    ["More", list.filter((entry) => !systems.includes(entry) && !warmUps.includes(entry))],
  ];
}

export class ExerciseListPage {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
  }

  async go() {
    const list = await exercises();
    const states = new Map(
      await Promise.all(list.map(async (it) => /** @type {const} */ ([it.id, await stateOf(it)]))),
    );
    render(
      html`<main class="exercise-list">
        <h1>Write the protocols yourself</h1>
        <p class="soft">
          Fill in a Python class, or write handlers in Python or JavaScript. The checks run while you type,
          and you can watch each failure.
        </p>
        ${groupsOf(list).map(
          ([heading, entries]) =>
            html`<h2>${heading}</h2>
              <ul>
                ${entries.map((entry) => drawEntry(entry, states.get(entry.id) ?? "new"))}
              </ul>`,
        )}
        <p>
          For questions on trade-offs, <a href=${routeHash("six-ways")}>compare the six systems</a> or
          <a href=${routeHash("experiments")}>run an experiment</a>.
        </p>
      </main>`,
      this.host,
    );
  }
}

/** @typedef {"new" | "begun" | "done"} State */

/**
 * A mark counts only for the checks that it has passed, and a teacher can change them.
 * @param {Listed} entry
 * @returns {Promise<State>}
 */
async function stateOf(entry) {
  const shelf = new WorkStore();
  const works = /** @type {[import("../engine.js").Language, import("../common/work.js").Work][]} */ (
    Object.entries(shelf.works[entry.id] ?? {})
  );
  if (!works.some(([, { mark }]) => mark)) return works.length > 0 ? "begun" : "new";
  // That module brings all monitors with it, which a first visit does not need.
  const exercise = await import("./fetch-exercise.js")
    .then((it) => it.fetchExercise(entry.id))
    .catch(() => null);
  const styles = [exercise, exercise?.classes].flatMap((it) => it ?? []);
  const isDone = works.some(([language, { code, set_aside = code, mark }]) =>
    [code, set_aside].some((edited) => {
      const whole = assembled(entry, language, edited, shelf).code;
      return styles.some((style) => verdictsOf(mark, style, whole).length > 0);
    }),
  );
  return isDone ? "done" : "begun";
}

/** An exercise opens with its class, unless the student has chosen JavaScript. @param {Listed} entry @param {State} state */
function drawEntry(entry, state) {
  const { id, title, about, class: name } = entry;
  // With `style=class`, the workbench also finds work in the language that is not open.
  const wantsClass = state !== "new" || (name && preference(LANGUAGE) !== "javascript");
  return html`<li>
    <a href=${routeHash("exercises", { lesson: id, ...(wantsClass && { style: "class" }) })}>
      <b>${title}</b> <span>${about}</span> <code>${name}</code>
      <i class=${state}>${state === "done" ? icon(CircleCheck) : nothing}${capital(state)}</i>
    </a>
  </li>`;
}
