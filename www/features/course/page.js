// The course's page: the list of chapters, or one chapter with its run.

import { html, nothing, render } from "../../lib/dom.js";
import { toggle } from "../../lib/fields.js";
import { listenForKeys } from "../../lib/keys.js";
import { followPersistence, mayBeDeleted } from "../../lib/persistence.js";
import { readChapter, readOrder } from "./chapter.js";
import { recordDone, stepsDone, stepsLeft } from "./progress.js";
import { errorWords, notice } from "../../lib/notices.js";
import { momentAddress } from "../../run/links/address.js";
import { routeHash, withFields } from "../../run/links/route.js";
import { pictureName, picturesOf } from "../../run/picture/paint.js";
import { chapterThumbnail } from "./chapter-thumbnail.js";
import { drawStep, moveFocus } from "./guide-step.js";
import { Guide } from "./guide.js";
import { timeKeys } from "../../run/scene.js";

const PAGE = "learn";

export class LearnPage {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    /** All chapters, in their order. @type {{ name: string, chapter: Chapter }[]} */
    this.chapters = [];
    /** The name of the open chapter; "" while the page shows the list. */
    this.name = "";
    this.guide = new Guide(document.createElement("div"), () => this.draw());
    this.guide.finished = (step) => recordDone(this.name, step);
    this.guide.scene.callbacks.more = () => this.drawTools();
    followPersistence(() => this.chapters.length > 0 && !this.name && this.draw());
    listenForKeys(() => (host.hidden || !this.name ? [] : timeKeys(this.guide.scene)));
  }

  /** @param {Route} route */
  async go({ query }) {
    const fields = new URLSearchParams(query);
    const wanted = fields.get("chapter") ?? "";
    try {
      await this.read();
      const found = this.chapters.find(({ name }) => name === wanted);
      if (wanted && !found)
        notice(`There is no chapter “${wanted}” here. Choose one from the list.`, { bad: true, stays: true });
      const step = fields.get("step");
      const isCurrentStep = step === null || Number(step) === this.guide.number + 1;
      const isOpen = wanted !== "" && wanted === this.name && isCurrentStep;
      this.name = found ? wanted : "";
      if (isOpen) this.guide.scene.redraw();
      else if (found) await this.open(found.chapter, step);
    } catch (error) {
      notice(`The course cannot be opened. ${errorWords(error)}`, { bad: true, stays: true });
    }
    this.draw();
  }

  async read() {
    if (this.chapters.length > 0) return;
    const names = await readOrder();
    this.chapters = await Promise.all(
      names.map(async (name) => ({ name, chapter: await readChapter(name) })),
    );
  }

  /**
   * Opens a chapter at the step that the address names, or else at the first unfinished step.
   * @param {Chapter} chapter
   * @param {string | null} step
   */
  async open(chapter, step) {
    const [next = 0] = stepsLeft(this.name, chapter.steps);
    const named = chapter.steps.findIndex((_, k) => String(k + 1) === step);
    if (step !== null && named < 0)
      notice(`This chapter has the steps 1 to ${chapter.steps.length}, but the link names another one.`, {
        bad: true,
      });
    const problem = await this.guide.open(chapter, named < 0 ? next : named);
    if (problem) notice(problem, { bad: true, stays: true });
  }

  draw() {
    const { host, guide, name } = this;
    const { chapter } = guide;
    render(name && chapter ? this.drawChapter(chapter) : this.drawList(), host);
    if (!name || !chapter) return;
    // Put the step into the address, so that a reload or a copied link opens it.
    if (!host.hidden) history.replaceState(null, "", addressOf(name, guide.number + 1));
    moveFocus(host, guide);
  }

  drawList() {
    const unfinished = this.chapters.find(({ name, chapter }) => stepsLeft(name, chapter.steps).length > 0);
    const isNew = this.chapters.every(({ name }) => stepsDone(name).size === 0);
    return html`<main class="course-list">
      <h1>From one server to servers that lie</h1>
      <p class="soft">
        Each chapter takes about ten minutes. You act on a running cluster and see what happens.
      </p>
      ${unfinished ? html`<p><a class="button primary" href=${addressOf(unfinished.name)}>${isNew ? "Start" : "Continue"}</a></p>` : nothing}
      <ol>
        ${this.chapters.map(
          ({ name, chapter }) =>
            html`<li>
              <a href=${addressOf(name)}>
                ${chapterThumbnail(chapter)} <b>${chapter.title}</b> <span>${chapter.about}</span>
                <i>${progressWords(name, chapter)}</i>
              </a>
            </li>`,
        )}
      </ol>
      ${!isNew && mayBeDeleted() ? html`<p class="note">The browser may delete your progress if you stay away for a week or more. You can open any chapter without it.</p>` : nothing}
    </main>`;
  }

  /** @param {Chapter} chapter */
  drawChapter(chapter) {
    const { guide, name } = this;
    const place = this.chapters.findIndex((each) => each.name === name);
    return html`<main class="course-chapter">
      <div class="course-words">
        <a class="back" href=${routeHash(PAGE)}>All chapters</a>
        <h1>${chapter.title}</h1>
        ${this.drawPlaces(chapter)} ${drawStep(guide, this.drawEnd(chapter, place))}
      </div>
      <section class="course-scene" aria-label="The cluster of this chapter">${guide.scene.host}</section>
    </main>`;
  }

  /** Draws the numbered links to the steps. @param {Chapter} chapter */
  drawPlaces({ steps }) {
    const { guide, name } = this;
    const finished = stepsDone(name);
    const reached = Math.max(guide.number, ...steps.map((_, k) => (finished.has(k) ? k + 1 : 0)));
    return html`<ol class="course-places" aria-label="Steps">
      ${steps.map((step, k) => {
        const done = finished.has(k) ? ", done" : "";
        const label = `Step ${k + 1}${done}: ${step.task}`;
        const mark = html`<span class=${done ? "is-done" : ""}>${k + 1}</span>`;
        return html`<li aria-current=${k === guide.number ? "step" : nothing}>
          ${
            k <= reached
              ? html`<a aria-label=${label} title=${label} href=${addressOf(name, k + 1)}>${mark}</a>`
              : mark
          }
        </li>`;
      })}
    </ol>`;
  }

  /** Draws the links at the end of a chapter. @param {Chapter} chapter @param {number} place the chapter's index */
  drawEnd({ next }, place) {
    const after = this.chapters[place + 1];
    return html`<div class="course-end">
      <h2>What to try next</h2>
      <ul>
        ${next.map(
          ({ label, text, href }) => html`<li><a href=${href}>${label}</a> <span>${text}</span></li>`,
        )}
      </ul>
      ${
        after
          ? html`<a class="button primary follows" href=${addressOf(after.name)}
              >Next: ${after.chapter.title}</a
            >`
          : html`<a class="button primary follows" href=${routeHash(PAGE)}>All chapters</a>`
      }
    </div>`;
  }

  /** The name of the picture that is shown. */
  get picture() {
    const { view, player, state } = this.guide.scene;
    return view && player ? pictureName(view, player.scenario.options, state.now.picture) : "";
  }

  /** Draws the choice of picture, and the way to the run's own page. */
  drawTools() {
    const { view, player, state } = this.guide.scene;
    const pictures = view ? picturesOf(view, player?.scenario.options) : [];
    const choices = pictures.map(([picture, { title }]) =>
      toggle(title, picture === this.picture, () => state.set({ picture })),
    );
    return html`<div class="course-tools">
      ${pictures.length > 1 ? html`<div class="segments" role="group" aria-label="How the run is shown">${choices}</div>` : nothing}
      <button class="link" @click=${() => void this.openRun()}>Open with all tools</button>
    </div>`;
  }

  /** Opens the run on its own page, with all of the reader's actions. */
  async openRun() {
    const { player } = this.guide.scene;
    if (player) location.hash = withFields(await momentAddress(player), { view: this.picture });
  }
}

/** @param {string} chapter @param {number} [step] counted from 1 */
function addressOf(chapter, step) {
  return routeHash(PAGE, { chapter, ...(step === undefined ? {} : { step: String(step) }) });
}

/** @param {string} name @param {Chapter} chapter */
function progressWords(name, { steps }) {
  const all = steps.length;
  const done = all - stepsLeft(name, steps).length;
  if (done === 0) return `${all} steps`;
  return done >= all ? "✓ done" : `${done} of ${all} steps`;
}
