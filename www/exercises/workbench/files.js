// Opens and saves the learner's files: code, and exports of all work.

import { html, nothing, saveFile } from "../../lib/dom.js";
import { fileText } from "../../lib/encoding.js";
import { capital, listed } from "../../lib/format.js";
import { menuButton } from "../../lib/menu.js";
import { errorWords } from "../../lib/notices.js";
import { lastExport, mayBeDeleted, timeWords } from "../../lib/persistence.js";
import { handIn, takeExport } from "../../lib/work/hand-in.js";
import { originWords } from "../../lib/work/shelf.js";
import { parseRoute, routeHash } from "../../run/links/route.js";
import { classIn } from "../code/classes.js";
import { STYLE_NAMES, keptCode, markFor } from "./kept-code.js";
import { filesOf, readCode, worksIn } from "./opened-files.js";
import { offerOwnEditor } from "./own-editor.js";
import { TEST_FILE, recognise } from "../common/recognise.js";
import { inStyle, starterWork, styleOf } from "../common/styles.js";
import { LANGUAGES } from "../common/work.js";

/**
 * @typedef {import("./workbench.js").Part<
 *   "arrival" | "draw" | "exercise" | "language" | "leaveStarter" | "list" | "raft" | "read" | "replace" |
 *   "shelf" | "turn" | "visit" | "wanted" | "whole" | "work"
 * >} Workbench
 */
/** @import { Exercise, Language } from "../engine.js" */
/** @typedef {import("./opened-files.js").CodeFile} CodeFile */

export class Files {
  /** @param {Workbench} workbench */
  constructor(workbench) {
    this.workbench = workbench;
  }

  /**
   * Opens files of code, and returns the words for that.
   * @param {File[]} chosen
   * @param {import("../../lib/files").Opening} opening
   */
  async open(chosen, { from, refuse }) {
    /** @type {CodeFile[]} */
    const files = [];
    for (const file of chosen)
      try {
        if (chosen.length > 1 && TEST_FILE.test(file.name)) throw new Error("It holds tests.");
        files.push(...(await readCode(file)));
      } catch (error) {
        refuse(`${file.name} was not opened. ${errorWords(error)}`);
      }
    if (files.length === 0) return "";
    const { workbench } = this;
    // A class names its exercise. Other code is compared with all exercises that can be read.
    const compared = files.every(({ code }) => classIn(code)) ? [] : workbench.list;
    const read = await Promise.allSettled(compared.map(({ id }) => workbench.read(id)));
    const exercises = read.flatMap((it) => (it.status === "fulfilled" ? [it.value] : []));
    const { works, left } = worksIn(files, {
      // On another page, the user has chosen no exercise for code that fits none.
      current: from === "exercises" ? workbench.wanted : "",
      recognise: ({ name, language, code }) => recognise(exercises, { path: name, language, code })?.id,
      pythonOf: (id) => workbench.shelf.workOn(id, "python")?.code ?? "",
    });
    left.forEach(refuse);
    const placed = [];
    for (const work of works) {
      const exercise = await workbench.read(work.id);
      const outcome = this.place(exercise, work.language, work.code, `opening ${work.names[0]}`);
      placed.push({ ...work, title: exercise.title, outcome });
    }
    const shown = placed.find(({ id }) => id === workbench.wanted) ?? placed.at(-1);
    if (!shown) return "";
    await workbench.visit(shown.id, shown.language);
    const words = placed.map(({ names, title }) => `Opened ${listed(names)} in “${title}”.`);
    if (placed.some(({ outcome }) => outcome === "replaced"))
      words.push("“Earlier code” brings back what was there.");
    return words.join(" ");
  }

  /**
   * Makes some code the work on an exercise. The learner can bring back the code that was there.
   * @param {Exercise} exercise @param {Language} language @param {string} code
   * @param {string} cause such as "opening raft.py"
   * @returns {"placed" | "replaced"}
   */
  place(exercise, language, code, cause) {
    const { workbench } = this;
    const style = styleOf(exercise, language, code);
    const starter = starterWork(exercise, style);
    const there = inStyle(exercise, workbench.shelf.workOn(exercise.id, language) ?? starter, style);
    const mark = markFor(`${exercise.id} ${language}`, code) ?? there.mark;
    const work = { ...there, code, mark, shown: false, passed: [] };
    return workbench.replace(exercise, language, work, cause) ? "replaced" : "placed";
  }

  /** Downloads the code in the editor, each module as a file of its own. */
  async save() {
    await this.workbench.arrival;
    const { exercise, language, work } = this.workbench;
    if (!exercise) return;
    const type = language === "python" ? "text/x-python" : "text/javascript";
    for (const { name, code } of filesOf(exercise.id, language, work.code)) saveFile(name, code, type);
  }

  async export() {
    await handIn();
    this.workbench.draw();
  }

  /**
   * Opens an export, and returns a message for the user. Throws if the file is not an export.
   * @param {File} file
   * @param {import("../../lib/files").Opening} opening
   */
  async import(file, { refuse }) {
    const { workbench } = this;
    const json = await fileText(file)
      .then((text) => JSON.parse(text.trimStart()))
      .catch(() => Promise.reject(new Error("This is not an export of exercises: it is not valid JSON.")));
    const { words, left, hrefs } = await takeExport(json, file.name);
    // The page stays with its exercise and its language if the file has code for them.
    const opened = hrefs.map(parseRoute).filter((route) => route.page === "exercises");
    const own = opened.filter(({ lesson }) => lesson === workbench.wanted);
    const shown = own.find(({ query }) => query.endsWith(workbench.language)) ?? own[0] ?? opened[0];
    if (shown)
      await workbench.visit(String(shown.lesson), shown.query.endsWith("python") ? "python" : "javascript");
    if (shown) workbench.leaveStarter();
    if (!shown) location.hash = routeHash("learn");
    left.forEach(refuse);
    return words;
  }

  drawEarlier() {
    const { workbench } = this;
    const { whole, shelf } = workbench;
    if (!whole) return nothing;
    const others = LANGUAGES.flatMap((language) =>
      shelf.earlier(whole.id, language).map((version) => ({ ...version, language })),
    ).filter(({ value }) => value.code !== workbench.work.code);
    if (others.length === 0) return nothing;
    const inOther = (/** @type {Language} */ it) =>
      it === workbench.language ? "" : `, in ${STYLE_NAMES[it]}`;
    const items = () =>
      others.map(({ value: { code }, cause, time, language }) => ({
        label: capital(originWords(cause)) + inOther(language),
        hint: time > 0 ? timeWords(time) : "",
        run: () => {
          this.place(whole, language, code, "bringing back earlier code");
          workbench.turn(language);
        },
      }));
    return menuButton("Earlier code", items, { kind: "quiet", title: "Bring back" });
  }

  /** The warning takes up space even while hidden, so that typing does not move the editor. */
  drawStorage() {
    const when = lastExport("exercises");
    const warning = html`<span class=${keptCode.isEmpty ? "unused" : ""}>
      The browser may delete your work.
      ${when ? `Last exported on ${when}.` : "You have not exported it yet."}
    </span>`;
    return html`<p class="note exercise-storage">
      ${mayBeDeleted() ? warning : nothing} <a href=${routeHash("work")}>Back up your work</a>
    </p>`;
  }

  drawButtons() {
    return html`<label
        class="pick file"
        title="Open your code, with its modules, or an export. You can also drop files."
        >Open a file<input class="hidden" type="file" multiple
      /></label>
      <button class="quiet" title="Save this code as a file" @click=${() => this.save()}>
        Save .${this.workbench.language === "python" ? "py" : "js"}
      </button>
      <button
        class="quiet"
        title="Save your exercises and your progress in the course as a file"
        @click=${() => this.export()}
      >
        Export
      </button>
      <button class="quiet" aria-haspopup="dialog" @click=${() => offerOwnEditor(this.workbench)}>
        Use your own editor
      </button>
      ${this.drawEarlier()}`;
  }
}
