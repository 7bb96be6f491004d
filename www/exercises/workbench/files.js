// Opens and saves the learner's files: code, and exports of all work.

import { html, nothing, saveFile } from "../../lib/dom.js";
import { fileText } from "../../lib/encoding.js";
import { counted, listed } from "../../lib/format.js";
import { menuButton } from "../../lib/menu.js";
import { errorWords, notice } from "../../lib/notices.js";
import { lastExport, mayBeDeleted, noteExport } from "../../lib/persistence.js";
import { classIn } from "../runtime/classes.js";
import { earlierCode, keepEarlier } from "./earlier-code.js";
import { filesOf, readCode, worksIn } from "./opened-files.js";
import { offerOwnEditor } from "./own-editor.js";
import { recognise } from "../judge/recognise.js";
import { inStyle, starterWork, styleOf } from "./styles.js";
import { readWorks } from "./work.js";

/** @typedef {import("./opened-files.js").CodeFile} CodeFile */

export class Files {
  /** @param {import("./page.js").ExercisesPage} page */
  constructor(page) {
    this.page = page;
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
        files.push(...(await readCode(file)));
      } catch (error) {
        refuse(`${file.name} was not opened. ${errorWords(error)}`);
      }
    if (files.length === 0) return "";
    const { page } = this;
    // A class names its exercise. Other code is compared with all exercises that can be read.
    const compared = files.every(({ code }) => classIn(code)) ? [] : page.list;
    const read = await Promise.allSettled(compared.map(({ id }) => page.read(id)));
    const exercises = read.flatMap((it) => (it.status === "fulfilled" ? [it.value] : []));
    const { works, left } = worksIn(files, {
      // On another page, the user has chosen no exercise for code that fits none.
      current: from === "exercises" ? page.wanted : "",
      recognise: ({ name, language, code }) => recognise(exercises, { path: name, language, code })?.id,
      pythonOf: (id) => page.shelf.workOn(id, "python")?.code ?? "",
    });
    left.forEach(refuse);
    const placed = [];
    for (const work of works) {
      const exercise = await page.read(work.id);
      const outcome = this.place(exercise, work.language, work.code, `opening ${work.names[0]}`);
      if (outcome !== "refused") placed.push({ ...work, title: exercise.title, outcome });
    }
    const shown = placed.find(({ id }) => id === page.wanted) ?? placed.at(-1);
    if (!shown) return "";
    await page.visit(shown.id, shown.language);
    const words = placed.map(({ names, title }) => `Opened ${listed(names)} in “${title}”.`);
    if (placed.some(({ outcome }) => outcome === "replaced"))
      words.push("“Earlier code” brings back what was there.");
    return words.join(" ");
  }

  /**
   * Makes some code the work on an exercise. The learner can bring back the code that was there.
   * @param {Exercise} exercise @param {Language} language @param {string} code
   * @param {string} cause such as "opening raft.py"
   * @returns {"placed" | "replaced" | "refused"}
   */
  place(exercise, language, code, cause) {
    const { page } = this;
    const style = styleOf(exercise, language, code);
    const starter = starterWork(exercise, style);
    const there = inStyle(exercise, page.shelf.workOn(exercise.id, language) ?? starter, style);
    const replaces = ![starter.code, code].includes(there.code);
    const isKept = replaces && keepEarlier(exercise.id, language, there.code, cause);
    const question = `This replaces your code for “${exercise.title}”, and the browser cannot keep a copy. Go on?`;
    if (replaces && !isKept && !confirm(question)) return "refused";
    page.keep(exercise, language, { ...there, code, shown: false, passed: [] });
    return isKept ? "replaced" : "placed";
  }

  /** Downloads the code in the editor, each module as a file of its own. */
  async save() {
    await this.page.arrival;
    const { exercise, language, work } = this.page;
    if (!exercise) return;
    const type = language === "python" ? "text/x-python" : "text/javascript";
    for (const { name, code } of filesOf(exercise.id, language, work.code)) saveFile(name, code, type);
  }

  export() {
    const { page } = this;
    if (page.shelf.isEmpty) return notice("There is nothing to export yet. Write some code first.");
    saveFile("synod-exercises.json", page.shelf.toFile());
    noteExport("exercises");
    page.draw();
  }

  /** Throws a sentence if the file is no export. @param {File} file */
  async import(file) {
    const { page } = this;
    const { list, shelf } = page;
    const { works, left } = readWorks(
      await fileText(file),
      list.map(({ id }) => id),
    );
    const replaced = shelf.differing(works).map((id) => list.find((it) => it.id === id)?.title ?? id);
    if (
      replaced.length > 0 &&
      !confirm(`This replaces your code for: ${replaced.join(", ")}. Open the file?`)
    )
      return;
    shelf.take(works);
    const imported = `${counted(Object.keys(works).length, "exercise")} opened.`;
    notice([imported, ...left].join(" "), { bad: left.length > 0 });
    page.turn(page.language);
  }

  drawEarlier() {
    const { page } = this;
    const { whole, language } = page;
    const others = whole ? earlierCode(whole.id, language).filter(({ code }) => code !== page.work.code) : [];
    if (!whole || others.length === 0) return nothing;
    const items = () =>
      others.map(({ code, cause, time }) => ({
        label: `Before ${cause}`,
        hint: new Date(time).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" }),
        run: () => {
          this.place(whole, language, code, "bringing back earlier code");
          page.turn(language);
        },
      }));
    return menuButton("Earlier code", items, { kind: "quiet", title: "Bring back" });
  }

  /** The warning takes up space even while hidden, so that typing does not move the editor. */
  drawStorage() {
    if (!mayBeDeleted()) return nothing;
    const when = lastExport("exercises");
    return html`<p class="note exercise-storage ${this.page.shelf.isEmpty ? "unused" : ""}">
      The browser may delete your work.
      ${when ? `Last exported on ${when}.` : "You have not exported it yet."}
    </p>`;
  }

  drawButtons() {
    return html`<label
        class="pick file"
        title="Open your code, with its modules, or an export. You can also drop files."
        >Open a file<input class="hidden" type="file" multiple
      /></label>
      <button class="quiet" title="Save this code as a file" @click=${() => this.save()}>
        Save .${this.page.language === "python" ? "py" : "js"}
      </button>
      <button class="quiet" title="Save your work on all exercises as a file" @click=${() => this.export()}>
        Export
      </button>
      <button class="quiet" aria-haspopup="dialog" @click=${() => offerOwnEditor(this.page)}>
        Use your own editor
      </button>
      ${this.drawEarlier()}`;
  }
}
