// The saved lessons in the gallery.

import { Trash2 } from "lucide";
import { repeat } from "lit-html/directives/repeat.js";
import { html, nothing } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { unpackRun } from "../../run/links/share.js";
import { sketch, thumbnail, toKeyStep } from "../../run/slides/thumbnail.js";
import { IDEA, lessonOfLink } from "./format.js";
import { goToLesson } from "./opening.js";
import { lessons as shelf, saveLesson, savedLessons } from "./saved.js";

/** @typedef {import("./saved.js").SavedLesson} SavedLesson */

/** The picture of each lesson's last step, by its link. @type {Map<string, unknown>} */
const pictures = new Map();

/** @param {string} packed */
async function markupOf(packed) {
  const lesson = await lessonOfLink(await unpackRun(packed), packed);
  return sketch(lesson.scenario, toKeyStep(lesson), undefined, lesson.play);
}

export class SavedSection {
  /** The lessons that the user has deleted since the gallery opened. @type {SavedLesson[]} */
  deleted = [];

  /** @param {Director} director @param {() => void} close @param {() => void} redraw */
  constructor(director, close, redraw) {
    this.director = director;
    this.close = close;
    this.redraw = redraw;
  }

  /** @param {SavedLesson} lesson */
  remove(lesson) {
    shelf.remove(lesson.id);
    this.deleted.push(lesson);
    this.changed();
  }

  /** @param {SavedLesson} lesson */
  restore(lesson) {
    saveLesson(lesson, lesson.id);
    this.deleted = this.deleted.filter((other) => other !== lesson);
    this.changed();
  }

  /** The button that had the focus disappears. */
  changed() {
    /** @type {HTMLElement | null} */ (document.querySelector(".saved-lessons h2"))?.focus();
    this.redraw();
  }

  /** @param {SavedLesson} lesson */
  drawCard(lesson) {
    const { title, packed } = lesson;
    if (!pictures.has(packed)) pictures.set(packed, thumbnail(markupOf(packed)));
    const open = () => {
      this.close();
      goToLesson(lesson);
    };
    const isShown = this.director.lesson?.source?.packed === packed;
    return html`<li>
      <button aria-current=${isShown ? "true" : nothing} @click=${open}>
        ${pictures.get(packed)} <span>${title}</span>
      </button>
      <button class="delete" title="Delete" aria-label="Delete ${title}" @click=${() => this.remove(lesson)}>
        ${icon(Trash2)}
      </button>
    </li>`;
  }

  draw() {
    const lessons = savedLessons(this.director.player.info.name);
    this.deleted = this.deleted.filter(
      (it) => !lessons.some(({ id, packed }) => id === it.id || packed === it.packed),
    );
    const undo = (/** @type {SavedLesson} */ lesson) =>
      html`<p>
        “${lesson.title}” is deleted. <button class="link" @click=${() => this.restore(lesson)}>Undo</button>
      </p>`;
    return html`<section class="saved-lessons">
      <h2 tabindex="-1">${IDEA}</h2>
      <div role="status">${this.deleted.map(undo)}</div>
      <ul class="lessons">
        ${repeat(
          lessons,
          ({ id }) => id,
          (lesson) => this.drawCard(lesson),
        )}
      </ul>
    </section>`;
  }
}
