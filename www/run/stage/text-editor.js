// A replica's text as a real text field. The field's own letters are invisible, and coloured ones lie behind it.

import { html, render } from "../../lib/dom.js";
import { drawNow } from "../../lib/frames.js";
import { changeBetween, changed, movedChange, movedPlace } from "../controls/edits.js";

/** @typedef {Drawing["editors"][number]} PlacedEditor */
/** @typedef {import("../controls/edits.js").Shown & { colour?: Colour }} Shown */

const SIZE = 18;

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
  /** @param {Pick<import("./controls.js").Controls, "perform">} controls */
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
    const { field } = this;
    field.addEventListener("input", () => this.isComposing || this.commit());
    field.addEventListener("compositionstart", () => this.setComposing(true));
    field.addEventListener("compositionend", () => {
      this.setComposing(false);
      this.commit();
    });
    field.addEventListener("scroll", () => (this.colours.scrollTop = field.scrollTop));
    field.addEventListener(
      "keydown",
      ({ key, isComposing }) => key === "Escape" && !isComposing && field.blur(),
    );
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
    this.editor = editor;
    const style = `${placeStyle(box)}; font-size: ${size}px`;
    if (root.getAttribute("style") !== style) root.setAttribute("style", style);
    for (const [name, value] of Object.entries({ "aria-label": label, placeholder: hint, title: blocked }))
      if (field.getAttribute(name) !== value) field.setAttribute(name, value);
    root.classList.toggle("is-blocked", blocked !== "");
    // A new value would end the composition, so others' edits wait for its end.
    if (!this.isComposing) this.fill(lettersOf(editor));
  }

  /** Puts letters into the field, and keeps the selection beside its letters. @param {Shown[]} letters */
  fill(letters) {
    const { field, shown } = this;
    const text = textOf(letters);
    if (text !== field.value) {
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
    if (this.colours.scrollTop !== field.scrollTop) this.colours.scrollTop = field.scrollTop;
  }

  /** Makes the user's change at the replica. If it is refused, the field gets the replica's text back. */
  commit() {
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
    const [limit, found] = [maxLength, length].map((count) => count.toLocaleString("en"));
    const refuse =
      blocked || (isTooLong && `The text takes at most ${limit} letters. It would have ${found}.`);
    const isMade = this.controls.perform(refuse ? { refuse } : edit(change), box, name);
    // The next change needs the replica's new letters, and may come before the next frame.
    drawNow();
    return isMade;
  }
}
