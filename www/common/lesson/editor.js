// The dialog in which a run becomes a lesson: its stops on one side, and the words and the picture of one stop on the other.

import { live } from "lit-html/directives/live.js";
import { unsafeSVG } from "lit-html/directives/unsafe-svg.js";
import { drawDialog, openDialog, redrawDialog } from "../../lib/dialog.js";
import { byId, html, keyed, nothing, saveFile, valueOf } from "../../lib/dom.js";
import { choice } from "../../lib/fields.js";
import { counted, fileName, shortened } from "../../lib/format.js";
import { memoizeLast } from "../../lib/memo.js";
import { errorWords, notice } from "../../lib/notices.js";
import { hashOf } from "../../lib/text.js";
import { freeName } from "../../run/player/branches.js";
import { pictureName, picturesOf } from "../../run/picture/paint.js";
import { markupOf } from "../../run/picture/slide.js";
import { Draft } from "./draft.js";
import { TEXT_MAX, readLesson } from "./format.js";
import { saveAndOpen } from "./opening.js";
import { updatePlaylists } from "./playlists.js";
import { savedLessons } from "./saved.js";

/**
 * @typedef {import("../../run/session/playground.js").Part<
 *   "director" | "info" | "keepDraft" | "pause" | "picture" | "player" | "view"
 * >} Session
 */
/** @typedef {import("./played-run.js").PlayedStop} PlayedStop */

/** The sizes at which the picture is laid out. The dialog scales it. */
const [WIDE, NARROW] = [
  { width: 970, height: 430 },
  { width: 366, height: 420 },
];
const NARROW_PAGE = "(max-width: 700px)";

/** @param {Session} session */
export function openEditor(session) {
  const { player, view } = session;
  session.pause();
  const draft = new Draft(session, pictureName(view, player.scenario.options, session.picture));
  if (draft.stops.length === 0) {
    draft.free();
    return notice("This run has no steps yet. Do something in the picture first.");
  }
  const editor = new Editor(session, draft);
  openDialog(editor.heading, (close) => editor.draw(close));
  editor.showSelected();
  const isOver = new AbortController();
  const { signal } = isOver;
  matchMedia(NARROW_PAGE).addEventListener("change", redrawDialog, { signal });
  signal.addEventListener("abort", () => draft.free());
  byId("dialog").addEventListener("close", () => isOver.abort(), { signal });
}

class Editor {
  error = "";
  isSaving = false;
  /** @type {ReturnType<typeof memoizeLast<{ markup: unknown, spoken: string }>>} */
  drawn = memoizeLast();

  /** @param {Session} session @param {Draft} draft */
  constructor(session, draft) {
    this.session = session;
    this.draft = draft;
    this.heading = draft.isRevision ? "Edit the lesson" : "Make a lesson";
    const { stops, kept } = draft;
    const shown = draft.isRevision
      ? kept.findLast(({ place }) => place.position <= session.player.position)
      : undefined;
    /** The index of the stop that is shown. The index after the last stop is the recap. */
    this.index = Math.max(0, stops.indexOf(shown ?? kept[0]));
  }

  /** @param {number} index */
  select(index) {
    this.index = index;
    drawDialog();
    this.showSelected();
  }

  showSelected() {
    document.querySelector(".lesson-stops .selected")?.scrollIntoView({ block: "nearest", inline: "center" });
  }

  /** @param {PlayedStop[]} stops @param {import("./draft.js").StopEdit} change */
  changeStops(stops, change) {
    this.error = "";
    this.draft.changeStops(stops, change);
    drawDialog();
  }

  /** Does something with the finished lesson, or shows why it cannot. @param {() => Promise<void> | void} work */
  async attempt(work) {
    if (this.isSaving) return;
    [this.isSaving, this.error] = [true, ""];
    try {
      await work();
    } catch (error) {
      this.error = errorWords(error);
    }
    this.isSaving = false;
    redrawDialog();
  }

  download() {
    const { draft } = this;
    saveFile(`${fileName(draft.title)}.lesson.json`, JSON.stringify(draft.file(), null, 2));
  }

  /** A lesson replaces its earlier form. In free play, a new title makes a new lesson. @param {() => void} close */
  async save(close) {
    const { draft, session } = this;
    const all = savedLessons(session.info.name);
    const revised = draft.isRevision ? session.director.lesson?.source?.packed : undefined;
    const earlier = all.find(({ id, title, packed }) =>
      draft.isRevision
        ? packed === revised
        : [hashOf(packed), id].includes(draft.edits.saved) && title === draft.title,
    );
    const others = all.filter((each) => each !== earlier).map(({ title }) => ({ name: title }));
    const isTaken = others.some(({ name }) => name === draft.title);
    const title = isTaken ? freeName(others, shortened(draft.title, TEXT_MAX.title - 8)) : draft.title;
    const lesson = await readLesson(draft.file(title));
    const before = revised ?? earlier?.packed;
    if (before) await updatePlaylists(before, lesson);
    // The words of a revision are all in the lesson now.
    if (draft.isRevision) session.keepDraft(undefined);
    else draft.change({ saved: hashOf(lesson.source.packed), ...(isTaken && { title }) });
    saveAndOpen(lesson, earlier?.id);
    close();
  }

  /** @param {() => void} close */
  draw(close) {
    const { draft, index } = this;
    const { stops, kept, obstacle } = draft;
    const wrong = this.error || obstacle;
    const stop = stops.at(index);
    return html`<div id="lesson-editor">
      <header>
        <h1 tabindex="-1" ?autofocus=${matchMedia("(pointer: coarse)").matches}>${this.heading}</h1>
        ${this.drawField("Title", "title", draft.edits.title, draft.usual.title, (title) => draft.change({ title }))}
      </header>
      ${this.drawList()}
      <div class="lesson-stop" role="group" aria-label=${stop ? "The chosen step" : "The recap"}>
        ${keyed(index, stop ? this.drawStop(stop) : this.drawRecap())}
      </div>
      <div class="actions pinned">
        <button class="primary" @click=${() => this.attempt(() => this.save(close))}>Save and open</button>
        <button @click=${() => this.attempt(() => this.download())}>Save as a file</button>
        <span class=${wrong ? "wrong" : "soft"} role="status">${wrong || counted(kept.length, "step")}</span>
      </div>
    </div>`;
  }

  /** The arrow keys choose a stop. Tab then reaches only its own box, and after it its words. */
  drawList() {
    const { draft, index } = this;
    const numbers = new Map(draft.kept.map((stop, k) => [stop, k + 1]));
    const row = (/** @type {number} */ k, /** @type {unknown} */ number, /** @type {string} */ name) =>
      html`<label>
        <input
          type="radio"
          name="lesson-stop"
          .checked=${live(k === index)}
          @change=${() => this.select(k)}
        />
        <span class="figures soft">${number}</span> <span>${name}</span>
      </label>`;
    return html`<div class="lesson-stops" role="group" aria-label="Steps of the lesson">
      ${draft.stops.map((stop, k) => {
        const [name, isKept] = [draft.textOf(stop, "name"), numbers.has(stop)];
        return html`<div class="${k === index ? "selected" : ""} ${isKept ? "" : "removed"}">
          ${row(k, numbers.get(stop), name)}
          <label title=${isKept ? "Remove this step" : "Put this step back"}>
            <input
              type="checkbox"
              aria-label="Keep ${name}"
              tabindex=${k === index ? 0 : -1}
              .checked=${live(isKept)}
              @change=${() => this.changeStops([stop], { isRemoved: isKept })}
            />
          </label>
        </div>`;
      })}
      <div class=${index === draft.stops.length ? "selected" : ""}>
        ${row(draft.stops.length, "", "Recap")}
      </div>
    </div>`;
  }

  /** @param {PlayedStop} stop */
  drawStop(stop) {
    const { draft, session, index } = this;
    const edit = draft.editOf(stop);
    const field = (/** @type {string} */ label, /** @type {"name" | "headline" | "why"} */ name) =>
      this.drawField(label, name, edit[name] ?? stop[name], stop[name], (text) =>
        this.changeStops([stop], { [name]: text }),
      );
    const pictures = picturesOf(session.view, session.player.scenario.options);
    const options = pictures.map(([name, { title }]) => /** @type {[string, string]} */ ([name, title]));
    const picture = edit.picture ?? draft.picture;
    // A disabled button would lose the focus.
    const remove = (/** @type {string} */ label, /** @type {PlayedStop[]} */ stops) =>
      html`<button
        class="link"
        aria-disabled=${stops.every((each) => draft.editOf(each).isRemoved)}
        @click=${() => this.changeStops(stops, { isRemoved: true })}
      >
        ${label}
      </button>`;
    return html`${field("Step", "name")} ${field("Headline", "headline")} ${field("Sentence", "why")}
      ${this.drawPicture(stop, picture)}
      <div class="lesson-tools">
        ${options.length > 1 ? html`<label>Picture ${choice(null, picture, options, (name) => this.changeStops([stop], { picture: name }))}</label>` : nothing}
        ${remove("Remove all earlier steps", draft.stops.slice(0, index))}
        ${remove("Remove all later steps", draft.stops.slice(index + 1))}
      </div>`;
  }

  drawRecap() {
    const { draft } = this;
    const last = draft.kept.at(-1);
    return html`${this.drawField("What this run shows", "answer", draft.edits.answer, draft.usual.answer, (answer) => draft.change({ answer }))}
    ${last ? this.drawPicture(last, draft.editOf(last).picture ?? draft.picture) : nothing}`;
  }

  /** @param {string} label @param {keyof typeof TEXT_MAX} name @param {string} value @param {string} usual what an empty field stands for @param {(text: string) => void} change */
  drawField(label, name, value, usual, change) {
    const input = (/** @type {Event} */ event) => change(valueOf(event));
    const [id, max] = [`lesson-${name}`, TEXT_MAX[name]];
    return html`<div class="lesson-field ${id}">
      <label for=${id}>${label}</label>
      ${
        name === "why" || name === "answer"
          ? html`<textarea
              id=${id}
              rows="2"
              maxlength=${max}
              placeholder=${usual}
              .value=${live(value)}
              @input=${input}
            ></textarea>`
          : html`<input
              id=${id}
              autocomplete="off"
              maxlength=${max}
              placeholder=${usual}
              .value=${live(value)}
              @input=${input}
            />`
      }
    </div>`;
  }

  /** @param {PlayedStop} stop @param {string} picture */
  drawPicture({ key, place }, picture) {
    const size = matchMedia(NARROW_PAGE).matches ? NARROW : WIDE;
    const { markup, spoken } = this.drawn(`${key} ${picture} ${size.width}`, () => {
      const drawing = this.draft.run.draw(place, picture, size);
      return { markup: unsafeSVG(markupOf(drawing)), spoken: drawing.spoken };
    });
    return html`<svg
      class="thumbnail"
      viewBox="0 0 ${size.width} ${size.height}"
      role="img"
      aria-label="The picture of this step. ${spoken}"
    >
      ${markup}
    </svg>`;
  }
}
