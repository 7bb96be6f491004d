// Offers to move a Python class that was pasted into another exercise, or into the JavaScript editor.

import { notice, noticeError } from "../../lib/notices.js";
import { CLASSES, classIn } from "../code/classes.js";

/**
 * @typedef {import("./workbench.js").Part<
 *   "exercise" | "files" | "keep" | "language" | "list" | "read" | "visit" | "work"
 * >} Workbench
 */
/** @typedef {import("../common/work.js").Work} Work */

/** JavaScript can have a class of the same name. @param {string} code */
const pythonClassIn = (code) => (/^\s+def /m.test(code) ? classIn(code) : null);

export class MisplacedClass {
  offer = new AbortController();

  /** @param {Workbench} workbench */
  constructor(workbench) {
    this.workbench = workbench;
  }

  withdraw() {
    this.offer.abort();
    this.offer = new AbortController();
  }

  /** @param {Work} before the work before the edit */
  edited(before) {
    const { work, exercise, list } = this.workbench;
    const name = pythonClassIn(work.code);
    if (name === pythonClassIn(before.code)) return;
    this.withdraw();
    const home = name && list.find(({ id }) => id === CLASSES[name]);
    if (!home || exercise?.isClass) return;
    const run = () => void this.move(home.id, before).catch(noticeError);
    notice(`${name} belongs to the exercise “${home.title}”, in Python.`, {
      actions: [{ label: "Move my code there", run }],
      signal: this.offer.signal,
    });
  }

  /** Moves the code, and brings back the work that it has replaced. @param {string} id @param {Work} before */
  async move(id, before) {
    const { workbench } = this;
    const { exercise, language, work } = workbench;
    const home = await workbench.read(id);
    if (!exercise) return;
    workbench.files.place(home, "python", work.code, "moving a class here");
    workbench.keep(exercise, language, before);
    await workbench.visit(id, "python");
  }
}
