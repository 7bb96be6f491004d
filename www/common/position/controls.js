// The buttons and fields over the picture of a position. The arrow keys move through them as through a table.

import { live } from "lit-html/directives/live.js";
import { repeat } from "lit-html/directives/repeat.js";
import { html, nothing, render, valueOf } from "../../lib/dom.js";
import { centreOf, grown } from "../../run/picture/geometry.js";
import { nameOf } from "./sheet.js";
import { erase, type } from "./typing.js";

/** @import { Editor, Shown } from "./board.js" */
/** @import { BoardPicture, Cursor, Field, Spot } from "./types" */
/** Tab stops at one group of the rows, and at one of the answers. @typedef {Spot & { key: string, group: string, cursor?: Cursor, field?: Field }} Control */

/** @type {Record<string, [across: number, down: number]>} */
const MOVES = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

/** @param {Cursor} cursor */
const keyOf = ({ node, cell }) => `field ${cell} at ${node}`;

/** @param {Control} control */
const areaOf = ({ kind }) => (kind === "answer" ? "answers" : "rows");

const TARGET_MIN = 24;

/** @param {Box} box */
const touchable = (box) =>
  grown(box, Math.max(0, TARGET_MIN - box.width) / 2, Math.max(0, TARGET_MIN - box.height) / 2);

export class BoardControls {
  /** @param {((part: string) => void) | undefined} onPick @param {Editor | undefined} editor */
  constructor(onPick, editor) {
    this.onPick = onPick;
    this.editor = editor;
    this.root = Object.assign(document.createElement("div"), { className: "board-controls" });
    /** @type {Control[]} */
    this.all = [];
    /** The key of the control that had the focus last, by area. @type {Record<string, string>} */
    this.stops = {};
    /** @type {Shown | null} */
    this.shown = null;
    this.scale = 1;
    this.isTouched = false;
    this.root.addEventListener(
      "pointerdown",
      ({ pointerType }) => (this.isTouched = pointerType === "touch"),
    );
  }

  /** @param {BoardPicture} picture @param {Shown} shown @param {number} scale */
  draw(picture, shown, scale) {
    [this.shown, this.scale] = [shown, scale];
    const focused = this.all.find(({ key }) => this.elementOf(key) === document.activeElement);
    this.all = controlsOf(picture, shown);
    this.render();
    // A control that is gone hands the focus to its nearest neighbour.
    if (focused && !this.root.contains(document.activeElement)) {
      const line = Math.min(focused.line, shown.sheet.rows.length - 1);
      this.focus(this.nearest(line, focused.box)?.key ?? "");
    }
  }

  clear() {
    this.all = [];
    this.render();
  }

  render() {
    const groups = ["rows", "answers"].map((area) => {
      const controls = this.all.filter((each) => areaOf(each) === area && each.kind !== "lane");
      const first = controls.find(({ field }) => field) ?? controls[0];
      return (controls.find(({ key }) => key === this.stops[area]) ?? first)?.group;
    });
    const drawn = (/** @type {Control} */ each) =>
      this.drawControl(each, groups.includes(each.group) ? 0 : -1);
    render(
      repeat(this.all, ({ key }) => key, drawn),
      this.root,
    );
  }

  /** @param {Control} control @param {number} tabindex */
  drawControl(control, tabindex) {
    const { kind, key, part, label, box } = control;
    const { editor, scale, shown } = this;
    const [left, top, width, height] = [box.x, box.y, box.width, box.height].map((each) => each * scale);
    const style = `left: ${left}px; top: ${top}px; width: ${width}px; height: ${height}px`;
    if (control.field) return this.drawField(control, tabindex, style);
    const hover = (/** @type {string} */ over) => (/** @type {PointerEvent} */ event) =>
      event.pointerType === "mouse" && kind !== "name" && editor?.hover(over);
    if (kind === "lane")
      return html`<div
        data-key=${key}
        style=${style}
        @click=${() => this.press(control)}
        @pointerenter=${hover(part)}
        @pointerleave=${hover("")}
      ></div>`;
    return html`<button
      data-key=${key}
      data-part=${part}
      style=${style}
      tabindex=${tabindex}
      aria-label=${label}
      aria-haspopup=${kind === "name" ? "menu" : nothing}
      aria-pressed=${shown?.pick ? shown.pick.picked.includes(part) : nothing}
      @click=${() => this.press(control)}
      @focus=${() => this.onFocus(control)}
      @keydown=${(/** @type {KeyboardEvent} */ event) => this.onArrow(event, control)}
      @pointerenter=${hover(part)}
      @pointerleave=${hover("")}
    ></button>`;
  }

  /** @param {Control} control @param {number} tabindex @param {string} style */
  drawField(control, tabindex, style) {
    const { key, part, label, box, field, cursor } = /** @type {Required<Control>} */ (control);
    const text = this.textAt(cursor);
    // Safari zooms into a field with text below 16 px.
    const size = Math.max(
      16,
      Math.min(box.height * 0.5, (1.5 * box.width) / (text.length + 1), 34) * this.scale,
    );
    return html`<input
      data-key=${key}
      data-part=${part}
      style="${style}; font-size: ${size}px"
      tabindex=${tabindex}
      aria-label=${label}
      inputmode=${field.isNumber ? "decimal" : nothing}
      enterkeyhint="next"
      autocomplete="off"
      autocorrect="off"
      autocapitalize="off"
      spellcheck="false"
      .value=${live(text)}
      @mousedown=${(/** @type {MouseEvent} */ event) => this.onPress(event, control, text)}
      @focus=${() => this.onFocus(control)}
      @input=${(/** @type {InputEvent} */ event) => this.onInput(event, cursor)}
      @compositionend=${(/** @type {InputEvent} */ event) => this.onInput(event, cursor)}
      @keydown=${(/** @type {KeyboardEvent} */ event) => this.onKey(event, control, cursor)}
    />`;
  }

  /** @param {Cursor} cursor */
  textAt({ node, cell }) {
    return this.editor?.sheet?.rows[node]?.cells[cell] ?? "";
  }

  /** @param {string} key */
  elementOf(key) {
    return [...this.root.children].find((each) => each.getAttribute("data-key") === key);
  }

  /** Focuses a control, and selects its text. @param {string} key */
  focus(key) {
    const element = this.elementOf(key);
    if (element instanceof HTMLElement) element.focus();
    if (element instanceof HTMLInputElement) element.setSelectionRange(0, element.value.length);
  }

  /** @param {Cursor} cursor */
  focusCell(cursor) {
    this.focus(keyOf(cursor));
  }

  /** @param {Control} control */
  onFocus(control) {
    this.stops[areaOf(control)] = control.key;
    // A focus event can come in the middle of rendering.
    queueMicrotask(() => this.render());
  }

  /** @param {Control} control */
  press({ kind, key, part, line }) {
    if (this.shown?.pick) return this.onPick?.(part);
    this.editor?.pointAt(part);
    const { left = 0, bottom = 0 } = this.elementOf(key)?.getBoundingClientRect() ?? {};
    if (kind === "name") this.editor?.openNode(line, { x: left, y: bottom });
  }

  /**
   * The first press on a cell selects its text. A finger first only points, because a keyboard would cover the answers.
   * @param {MouseEvent} event @param {Control} control @param {string} text
   */
  onPress(event, { key, part }, text) {
    if (event.currentTarget === document.activeElement) return;
    event.preventDefault();
    const isTyping = this.root.querySelector("input:focus") !== null;
    if (!this.isTouched || isTyping || text === "" || part === this.editor?.point) this.focus(key);
    this.editor?.pointAt(text === "" ? "" : part);
  }

  /** @param {InputEvent} event @param {Cursor} cursor */
  onInput(event, cursor) {
    const { sheet } = this.editor ?? {};
    if (!sheet || !this.shown || event.currentTarget !== document.activeElement) return;
    const text = valueOf(event);
    const typed = type(this.shown.look, sheet, cursor, text);
    // Changing a field would break a composition. Its end brings another event.
    if (!event.isComposing || typed.sheet.rows[cursor.node].cells[cursor.cell] === text)
      this.apply(typed, cursor, text);
  }

  /** @param {import("./typing.js").Typed} typed @param {Cursor} from @param {string | null} text that the field shows */
  apply({ sheet, cursor }, from, text) {
    const editor = /** @type {Editor} */ (this.editor);
    const isChanged = sheet !== editor.sheet;
    if (isChanged) editor.edit(sheet, from);
    if (cursor.cell === from.cell && this.textAt(cursor) === text) return;
    editor.drawNow();
    this.focusCell(cursor);
    // The user goes on with a text that they have just typed.
    const element = /** @type {HTMLInputElement | undefined} */ (this.elementOf(keyOf(cursor)));
    if (
      text?.endsWith(this.textAt(cursor)) ||
      (text && cursor.cell === from.cell && (isChanged || text.length > 1))
    )
      element?.setSelectionRange(element.value.length, element.value.length);
  }

  /** @param {KeyboardEvent} event @param {Control} control @param {Cursor} cursor */
  onKey(event, control, cursor) {
    const { editor, shown } = this;
    const input = /** @type {HTMLInputElement} */ (event.currentTarget);
    if (event.isComposing || !editor?.sheet || !shown) return;
    const isLastRow = cursor.node + 1 === editor.sheet.rows.length;
    if (event.key === "Escape" || (event.key === "Enter" && isLastRow)) input.blur();
    else if (event.key === "Enter") this.focusCell({ node: cursor.node + 1, cell: 0 });
    else if (["Backspace", "Delete"].includes(event.key) && input.value === "")
      this.apply(erase(shown.look, editor.sheet, cursor, event.key === "Backspace"), cursor, null);
    else {
      const [across] = MOVES[event.key] ?? [0];
      const isAtEdge = across < 0 ? input.selectionStart === 0 : input.selectionEnd === input.value.length;
      return across === 0 || isAtEdge ? this.onArrow(event, control) : undefined;
    }
    event.preventDefault();
  }

  /** @param {KeyboardEvent} event @param {Control} control */
  onArrow(event, { key, line, box }) {
    if (!Object.hasOwn(MOVES, event.key) || event.shiftKey || event.altKey || event.ctrlKey || event.metaKey)
      return;
    event.preventDefault();
    // The last letter may have added a cell.
    this.editor?.drawNow();
    const [across, down] = MOVES[event.key];
    const row = this.inLine(line);
    const lines = [...new Set(this.all.map((each) => each.line))].sort((a, b) => a - b);
    const next = across
      ? row[row.findIndex((each) => each.key === key) + across]
      : this.nearest(lines[lines.indexOf(line) + down], box);
    if (!next) return;
    this.focus(next.key);
    this.editor?.pointAt(next.cursor && this.textAt(next.cursor) === "" ? "" : next.part);
  }

  /** @param {number} line */
  inLine(line) {
    return this.all.filter((each) => each.line === line && each.kind !== "lane");
  }

  /** @param {number} line @param {Box} box @returns {Control | undefined} */
  nearest(line, box) {
    const gap = (/** @type {Control} */ each) => Math.abs(centreOf(each.box).x - centreOf(box).x);
    return this.inLine(line).sort((a, b) => gap(a) - gap(b))[0];
  }
}

/** The controls of a picture, in reading order. @param {BoardPicture} picture @param {Shown} shown @returns {Control[]} */
function controlsOf({ spots, fields }, { look, sheet, pick, isEditable }) {
  const plain = (/** @type {Spot} */ spot) => {
    const key = `${spot.kind} ${spot.part}`;
    return { ...spot, key, group: key };
  };
  if (pick)
    return spots
      .filter(({ kind }) => kind !== "name" && kind !== "lane")
      .filter(({ kind, part }) => pick.parts?.includes(part) ?? kind === pick.kind)
      .map(plain);
  if (!isEditable) return [];
  const typed = sheet.rows.flatMap(({ cells }, node) =>
    look.fieldsOf(cells, node).map((field, cell) => ({
      ...{
        kind: /** @type {const} */ ("cell"),
        key: keyOf({ node, cell }),
        group: field.group ?? field.part,
      },
      ...{ part: field.part, label: `${nameOf(sheet, node)}, ${field.label}` },
      ...{ box: touchable(fields[node][cell]), line: node, cursor: { node, cell }, field },
    })),
  );
  const buttons = spots.filter(({ kind }) => ["name", "lane", "answer"].includes(kind)).map(plain);
  return [...buttons, ...typed].sort((a, b) => a.line - b.line);
}
