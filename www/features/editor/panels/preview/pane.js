// The preview of an editor. It decides when to show the changes, and when to follow. Only the user's own scrolling, typing
// and cursor in the editor move the preview, so a reader who scrolls it is left alone while others type.

import { ChangeSet, StateEffect, Transaction } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { followCursor, followScrolling } from "./follow.js";
import { narrowChanges } from "./positions.js";
import { Reader } from "./reader.js";
import { Rendering, TASK } from "./rendering.js";

/** The time from a change to its update: a multiple of what the last update took, within these limits. */
const WAIT = { factor: 10, minMs: 100, maxMs: 2000 };
/** An update that takes longer would delay the next key, so it waits for a pause in the user's typing. */
const SLOW_MS = 30;
const PAUSE_MS = 500;
/**
 * One update lengthens the shown text by at most this much. So a long text appears in parts, and blocks no key.
 * Lines count too, because a short block costs almost as much as a long one.
 */
const PART = { characters: 30_000, lines: 400 };

export class PreviewPane {
  #rendering = new Rendering();
  #reader;
  /** @type {EditorView | null} */
  #view = null;
  /** The editors that report to this pane. @type {WeakSet<EditorView>} */
  #watched = new WeakSet();
  /** What the editor has, and the preview has not. @type {import("@codemirror/state").ChangeDesc} */
  #changes = ChangeSet.empty(0).desc;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #updateMs = 0;
  /** The editor's scroll position that the preview has already followed, or must ignore. */
  #editorTop = 0;
  /** What the user has done in the editor since it last measured itself. */
  #acts = { scrolled: false, moved: false };
  /** The preview's scroll position when the user last typed, until the next update. @type {number | null} */
  #typedAtTop = null;

  /** @param {HTMLElement} scroller */
  constructor(scroller) {
    this.scroller = scroller;
    this.#reader = new Reader(scroller, this.#rendering);
    const { root } = this.#rendering;
    scroller.replaceChildren(root);
    root.addEventListener("click", (event) => this.#tick(event));
    root.addEventListener("keydown", (event) => event.key === " " && this.#tick(event));
  }

  /** Shows an editor's text at the editor's place. @param {EditorView | null} view null while the preview is closed */
  show(view) {
    if (view === this.#view) return;
    this.#view = view;
    clearTimeout(this.#timer);
    if (!view) return;
    if (!this.#watched.has(view)) this.#watch(view);
    const { length } = this.#rendering.text;
    this.#changes = ChangeSet.of({ from: 0, to: length, insert: view.state.doc }, length).desc;
    this.#update();
    // Later updates have less to do than this one.
    this.#updateMs = 0;
    this.#showPlace(view);
  }

  /** Scrolls to what the editor shows. @param {EditorView} view */
  #showPlace(view) {
    this.#acts = { scrolled: true, moved: true };
    this.#followSoon(view);
  }

  /** A copy of the whole preview, with the latest changes. */
  copy() {
    this.#update({ isWhole: true });
    return this.#rendering.root.cloneNode(true);
  }

  destroy() {
    this.show(null);
    this.#rendering.root.remove();
  }

  /** Ticks the task that an event is for, or takes its tick away. @param {Event} event */
  #tick(event) {
    const [view, box] = [this.#view, /** @type {Element} */ (event.target).closest(TASK)];
    if (!box || !view || view.state.readOnly) return;
    event.preventDefault();
    const shownAt = this.#rendering.tickOf(box);
    if (shownAt === undefined || this.#changes.touchesRange(shownAt - 1, shownAt + 2)) return;
    const from = this.#changes.mapPos(shownAt);
    const insert = view.state.sliceDoc(from, from + 1) === " " ? "x" : " ";
    view.dispatch({ changes: { from, to: from + 1, insert }, userEvent: "input.tick" });
    // The editor's cursor is elsewhere, and the preview must not follow it.
    this.#acts.moved = false;
    this.#typedAtTop = null;
    this.#update();
  }

  /** @param {EditorView} view */
  #watch(view) {
    this.#watched.add(view);
    const listener = EditorView.updateListener.of((update) => view === this.#view && this.#onUpdate(update));
    view.dispatch({ effects: StateEffect.appendConfig.of(listener) });
    const onScroll = () => {
      if (view !== this.#view || view.scrollDOM.scrollTop === this.#editorTop) return;
      this.#acts.scrolled = true;
      this.#followSoon(view);
    };
    // The editor measures itself in its own listener. This one must see the position before that.
    view.dom.addEventListener("scroll", onScroll, { capture: true, passive: true });
  }

  /** @param {import("@codemirror/view").ViewUpdate} update */
  #onUpdate({ view, docChanged, changes, transactions }) {
    const isOwn = transactions.some(
      (each) => each.selection || (each.docChanged && !each.annotation(Transaction.remote)),
    );
    if (docChanged) {
      this.#changes = this.#changes.composeDesc(changes.desc);
      this.#schedule(isOwn);
    }
    this.#acts.moved ||= isOwn;
    if (isOwn || docChanged) this.#followSoon(view);
  }

  /** Waits until the editor has measured itself and scrolled. @param {EditorView} view */
  #followSoon(view) {
    view.requestMeasure({
      key: this,
      read: () => queueMicrotask(() => view === this.#view && this.#follow(view)),
    });
  }

  /** @param {EditorView} view */
  #follow(view) {
    const { scrolled, moved } = this.#acts;
    const { scrollTop } = view.scrollDOM;
    // The editor also scrolls by itself, to hold its place while others write above it.
    if (scrolled || (moved && scrollTop !== this.#editorTop))
      followScrolling(view, this.scroller, this.#boxAt);
    if (moved || (scrolled && this.#typedAtTop !== null)) {
      followCursor(view, this.scroller, this.#boxAt);
      this.#typedAtTop = this.#changes.empty ? null : this.scroller.scrollTop;
    }
    this.#editorTop = scrollTop;
    this.#acts = { scrolled: false, moved: false };
  }

  /** @param {boolean} isOwn whether the user has made the change */
  #schedule(isOwn) {
    const waitsForPause = isOwn && this.#updateMs > SLOW_MS;
    if (this.#timer !== undefined && !waitsForPause) return;
    const ms = Math.max(WAIT.minMs, Math.min(WAIT.maxMs, WAIT.factor * this.#updateMs));
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#update(), waitsForPause ? PAUSE_MS : ms);
  }

  /** Where the next part ends. @param {import("@codemirror/state").Text} doc */
  #endOfPart(doc) {
    const { text, lastLength } = this.#rendering;
    const shown = Math.min(text.length, doc.length);
    const lastLine = doc.line(Math.min(doc.lines, doc.lineAt(shown).number + PART.lines));
    // Each update renders the last block again, so a long one must grow in few steps.
    const length = Math.max(lastLength, Math.min(PART.characters, lastLine.to - shown));
    return Math.min(doc.length, shown + length);
  }

  #update({ isWhole = false } = {}) {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const view = this.#view;
    if (!view || this.#changes.empty) return;
    const start = performance.now();
    // The user may have scrolled the preview since the last key.
    const showsTyping = this.#typedAtTop === this.scroller.scrollTop;
    const [{ doc }, shownBefore] = [view.state, this.#rendering.text.length];
    const text = view.state.sliceDoc(0, isWhole ? doc.length : this.#endOfPart(doc));
    const rest = ChangeSet.of({ from: text.length, to: doc.length }, doc.length).desc;
    const changes = narrowChanges(this.#rendering.text, text, this.#changes.composeDesc(rest));
    const restore = this.#reader.save();
    this.#rendering.update(text, changes);
    restore(changes);
    const isInParts = !rest.empty || this.scroller.ariaBusy === "true";
    this.#changes = rest.invertedDesc;
    this.#typedAtTop = null;
    if (showsTyping) followCursor(view, this.scroller, this.#boxAt);
    this.#updateMs = performance.now() - start;
    this.scroller.ariaBusy = String(!rest.empty);
    this.scroller.dataset.shown = String(Math.floor((100 * text.length) / (doc.length || 1)));
    if (!rest.empty) this.#timer = setTimeout(() => this.#update());
    // The editor's place may be in the part that has just appeared.
    if (isInParts && view.viewport.to >= shownBefore) this.#showPlace(view);
  }

  /** @type {import("./follow.js").BoxAt} */
  #boxAt = (at, side) => this.#rendering.boxAt(this.#changes.invertedDesc.mapPos(at, side), side);
}
