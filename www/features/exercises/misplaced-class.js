// Offers to move a Python class that was pasted into another exercise, or into the JavaScript editor.

import { errorWords, notice } from "../../lib/notices.js";
import { CLASSES, classIn } from "../../protocols/custom/classes.js";
import { routeHash } from "../../run/links/route.js";
import { classStarter } from "./format.js";
import { readExercise } from "./read.js";
import { inStyle, starterWork } from "./styles.js";

/** @typedef {import("./work.js").Work} Work */

/** JavaScript can have a class of the same name. @param {string} code */
const pythonClassIn = (code) => (/^\s+def /m.test(code) ? classIn(code) : null);

export class MisplacedClass {
  offer = new AbortController();

  /** @param {import("./page.js").ExercisesPage} page @param {(path: string) => Promise<Uint8Array>} read */
  constructor(page, read) {
    this.page = page;
    this.read = read;
  }

  withdraw() {
    this.offer.abort();
    this.offer = new AbortController();
  }

  /** @param {Work} before the work before the edit */
  edited(before) {
    const { work, exercise, list } = this.page;
    const name = pythonClassIn(work.code);
    if (name === pythonClassIn(before.code)) return;
    this.withdraw();
    const home = name && list.find(({ id }) => id === CLASSES[name]);
    if (!home || exercise?.isClass) return;
    const run = () =>
      void this.move(home.id, before).catch((error) => notice(errorWords(error), { bad: true }));
    notice(`${name} belongs to the exercise “${home.title}”, in Python.`, {
      actions: [{ label: "Move my code there", run }],
      signal: this.offer.signal,
    });
  }

  /** Moves the code, and brings back the work that it has replaced. @param {string} id @param {Work} before */
  async move(id, before) {
    const { page } = this;
    const { shelf, exercise, language, work } = page;
    const home = await readExercise(id, this.read);
    const there = inStyle(home, shelf.workOn(id, "python") ?? starterWork(home, "class"), "class");
    const losesCode = ![classStarter(home), work.code].includes(there.code);
    if (!exercise || (losesCode && !confirm(`This replaces your class in “${home.title}”. Move the code?`)))
      return;
    shelf.keep(id, "python", { ...there, code: work.code, shown: false, passed: [] });
    shelf.keep(exercise.id, language, before);
    page.turn("python");
    location.hash = routeHash("exercises", { lesson: id });
  }
}
