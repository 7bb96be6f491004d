// A replica's text as a real text field. The field's own letters are invisible, and coloured ones lie behind it.

import { html, render } from "../../lib/dom.js";
import { formatCount } from "../../lib/format.js";
import { drawNow } from "../../lib/frames.js";
import { nextTask } from "../../lib/tasks.js";
import { changeBetween, changed, joinedChange, movedChange, movedPlace } from "../controls/edits.js";

/** @typedef {Drawing["editors"][number]} PlacedEditor */
/** @typedef {import("../controls/edits.js").Shown & { colour?: Colour }} Shown */

const SIZE = 18;
/** Each key makes its whole burst again, so a burst ends at this length, in UTF-16 units. */
const BURST_MAX = 200;
/** A burst ends after a pause of this length, in real milliseconds. */
const PAUSE_MS = 600;

/** @param {Box} box */
export const placeStyle = ({ x, y, width, height }) =>
  `left: ${x}px; top: ${y}px; width: ${width}px; height: ${height}px`;

/** @param {Shown[]} letters */
const textOf = (letters) => letters.map(({ text }) => text).join("");

/** A text field would turn a carriage return into a line feed. @param {PlacedEditor} editor @returns {Shown[]} */
const lettersOf = ({ letters }) =>
  letters.map((each) => (each.text === "\r" ? { ...each, text: "␍" } : each));

/** Joins neighbouring letters of one colour. @param {Shown[]} letters */
function stretchesOf(letters) {
  /** @type {{ text: string, colour: Colour }[]} */
  const stretches = [];
  for (const { text, colour = "ink" } of letters) {
    const last = stretches.at(-1);
    if (last?.colour === colour) last.text += text;
    else stretches.push({ text, colour });
  }
  return stretches;
}

export class TextEditor {
  /** @param {Pick<import("./controls.js").Controls, "perform" | "stage">} controls */
  constructor(controls) {
    this.controls = controls;
    this.root = Object.assign(document.createElement("div"), { className: "replica-text" });
    this.colours = Object.assign(document.createElement("div"), { ariaHidden: "true" });
    this.field = Object.assign(document.createElement("textarea"), {
      spellcheck: false,
      autocapitalize: "off",
    });
    this.root.append(this.colours, this.field);
    /** As the picture has it now. @type {PlacedEditor | null} */
    this.editor = null;
    /** The letters in the field, without those that an input method is still composing. @type {Shown[]} */
    this.shown = [];
    this.isComposing = false;
    /** Whether the field holds a change of the user's that the replica does not have yet. */
    this.isAhead = false;
    /** What the user has typed at one place, and the gesture that it has become. @type {{ change: import("../controls/types").TextChange, gesture: object } | null} */
    this.burst = null;
    this.typedAt = -Infinity;
    const { field } = this;
    field.addEventListener("input", () => this.isComposing || this.commit());
    field.addEventListener("compositionstart", () => this.setComposing(true));
    field.addEventListener("compositionend", () => {
      this.setComposing(false);
      this.commit();
    });
    field.addEventListener("scroll", () => (this.colours.scrollTop = field.scrollTop));
    field.addEventListener("keydown", (event) => event.isComposing || this.onKey(event));
  }

  /** Time stands still during a burst, so that it is one action. */
  get isTyping() {
    return performance.now() - this.typedAt < PAUSE_MS;
  }

  /** The field's own undo would lose its steps with each edit that arrives, so the keys undo in the run. @param {KeyboardEvent} event */
  onKey(event) {
    const { key, ctrlKey, metaKey, shiftKey, altKey } = event;
    if (key === "Escape") this.field.blur();
    if (!this.editor || !(ctrlKey || metaKey) || altKey || key.toLowerCase() !== "z") return;
    event.preventDefault();
    event.stopPropagation();
    this.controls.perform({ history: shiftKey ? "redo" : "undo" }, this.editor.box, this.editor.name);
  }

  /** @param {boolean} isComposing */
  setComposing(isComposing) {
    this.isComposing = isComposing;
    this.root.classList.toggle("is-composing", isComposing);
  }

  /** @param {PlacedEditor} editor */
  show(editor) {
    const { field, root } = this;
    const { box, size = SIZE, label, hint = "", blocked = "" } = editor;
    const hasChanged = editor.letters !== this.editor?.letters;
    this.editor = editor;
    const style = `${placeStyle(box)}; font-size: ${size}px`;
    if (root.getAttribute("style") !== style) root.setAttribute("style", style);
    for (const [name, value] of Object.entries({ "aria-label": label, placeholder: hint, title: blocked }))
      if (field.getAttribute(name) !== value) field.setAttribute(name, value);
    root.classList.toggle("is-blocked", blocked !== "");
    // A new value would end the composition, so others' edits wait for its end.
    if (!hasChanged) return;
    // Several very long texts would block the page, so each gets its own task.
    if (editor.letters.length > editor.maxLength) void nextTask().then(this.refill);
    else this.refill();
  }

  refill = () => {
    if (this.editor && !this.isComposing && !this.isAhead) this.fill(lettersOf(this.editor));
  };

  /** Puts letters into the field, and keeps the selection beside its letters. @param {Shown[]} letters */
  fill(letters) {
    const { field, shown } = this;
    const text = textOf(letters);
    const isNew = text !== field.value;
    if (isNew) {
      const [start, end] = [field.selectionStart, field.selectionEnd].map((offset) => {
        const place = movedPlace(shown, letters, [...field.value.slice(0, offset)].length);
        return textOf(letters.slice(0, place)).length;
      });
      const { selectionDirection, scrollTop } = field;
      field.value = text;
      // Safari gives the focus to a field whose selection is set.
      if (document.activeElement === field) field.setSelectionRange(start, end, selectionDirection);
      field.scrollTop = scrollTop;
    }
    this.shown = letters;
    const stretches = stretchesOf(letters).map(
      ({ text, colour }) => html`<span style="color: var(--${colour})">${text}</span>`,
    );
    // A line feed at the end needs something after it to make a line.
    render([stretches, " "], this.colours);
    if (isNew && document.activeElement !== field) {
      const first = letters.findIndex(({ id }, k) => id !== shown[k]?.id);
      this.scrollTo(textOf(first < 0 ? letters : letters.slice(0, first)).length);
    }
    if (this.colours.scrollTop !== field.scrollTop) this.colours.scrollTop = field.scrollTop;
  }

  /** Brings a place of a long text into sight. @param {number} offset in UTF-16 units */
  scrollTo(offset) {
    const { field, colours } = this;
    if (field.scrollHeight <= field.clientHeight) return;
    const walker = document.createTreeWalker(colours, NodeFilter.SHOW_TEXT);
    let rest = offset;
    while (walker.nextNode()) {
      const node = /** @type {Text} */ (walker.currentNode);
      rest -= node.length;
      if (rest >= 0) continue;
      const range = new Range();
      range.setStart(node, rest + node.length);
      range.setEnd(node, rest + node.length + 1);
      const below = range.getBoundingClientRect().top - colours.getBoundingClientRect().top;
      field.scrollTop = colours.scrollTop + below / this.controls.stage.scale - field.clientHeight / 3;
      return;
    }
  }

  /** Makes the user's change at the replica. If it is refused, the field gets the replica's text back. */
  commit() {
    this.typedAt = performance.now();
    // The replica may have changed since the last frame, and the change must be placed among its current letters.
    this.isAhead = true;
    drawNow();
    this.isAhead = false;
    const { field, shown, editor } = this;
    if (!editor) return;
    const change = changeBetween(shown, field.value, field.selectionEnd);
    this.shown = changed(shown, change);
    for (const part of movedChange(shown, lettersOf(editor), change)) if (!this.make(part)) break;
    this.fill(lettersOf(this.editor ?? editor));
  }

  /** Returns whether the change was made. @param {import("../controls/types").TextChange} change */
  make(change) {
    const { letters, maxLength, blocked, edit, box, name } = /** @type {PlacedEditor} */ (this.editor);
    const length = letters.length - change.remove + [...change.insert].length;
    const isTooLong = length > maxLength && length > letters.length;
    const [limit, found] = [maxLength, length].map(formatCount);
    const refuse =
      blocked || (isTooLong && `The text takes at most ${limit} letters. It would have ${found}.`);
    const { burst, controls } = this;
    const { callbacks } = controls.stage;
    const joined = burst && burst.gesture === callbacks.openGesture && joinedChange(burst.change, change);
    const actions = refuse ? [] : edit(joined || change);
    const isMade = controls.perform(refuse ? { refuse } : joined ? { amend: actions } : actions, box, name);
    const isShort = (joined || change).insert.length < BURST_MAX;
    const gesture = isShort && actions.length > 0 && callbacks.openGesture;
    if (isMade) this.burst = gesture ? { change: joined || change, gesture } : null;
    // The next change needs the replica's new letters, and may come before the next frame.
    drawNow();
    return isMade;
  }
}
