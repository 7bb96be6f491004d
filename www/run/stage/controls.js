// The fields and buttons of a picture, as HTML over its SVG. They outlive the frames, so they keep the focus and the typed text.

import { live } from "lit-html/directives/live.js";
import { repeat } from "lit-html/directives/repeat.js";
import { html, nothing, render, valueOf } from "../../lib/dom.js";
import { drawNow } from "../../lib/frames.js";
import { isTyped, press, reads, valuesOf } from "../controls/forms.js";
import { TextEditor, placeStyle } from "./text-editor.js";

/** @typedef {import("../controls/types").PlacedForm} PlacedForm */
/** @typedef {import("../controls/types").Field} Field */
/** @typedef {import("../controls/types").Button} Button */

const REFUSAL_WIDTH = 260;
/** A refusal stands above its control if less room than this is left below. */
const REFUSAL_HEIGHT = 70;

/** @param {PlacedForm["items"][number]} item */
const keyOf = (item) => ("field" in item ? `field ${item.field.name}` : `button ${item.button.label}`);

export class Controls {
  /** @param {import("./stage.js").Stage} stage */
  constructor(stage) {
    this.stage = stage;
    this.root = Object.assign(document.createElement("div"), { className: "controls" });
    /** @type {Map<string, TextEditor>} */
    this.editors = new Map();
    /** Why the last press did nothing, and the control beside which that is said. @type {{ text: string, box: Box, key: string } | null} */
    this.refusal = null;
    /** The controls as they were rendered last. */
    this.rendered = "";
    // A press on a control starts no gesture.
    this.root.addEventListener("pointerdown", (event) => event.stopPropagation());
    this.root.addEventListener("focusout", () => this.explain(null));
    stage.host.addEventListener("pointerdown", () => this.explain(null));
  }

  /** @param {Drawing} drawing @param {number} scale */
  draw({ controls, editors, desk, width, height }, scale) {
    for (const name of this.editors.keys())
      if (!editors.some((editor) => editor.name === name)) this.editors.delete(name);
    for (const editor of editors) {
      const shown = this.editors.get(editor.name) ?? new TextEditor(this);
      this.editors.set(editor.name, shown);
      shown.show(editor);
    }
    const typed = controls.map(({ name }) => desk?.typedIn(name) ?? {});
    const state = JSON.stringify([controls, typed, [...this.editors.keys()], this.refusal, scale]);
    if (state === this.rendered) return;
    this.rendered = state;
    const focused = this.root.contains(document.activeElement) ? document.activeElement : null;
    const group = focused?.closest("[data-form]")?.getAttribute("data-form");
    this.root.style.transform = `scale(${scale})`;
    render(
      html`${repeat(
        controls,
        ({ name }) => name,
        (form, k) => this.drawForm(form, typed[k]),
      )}${repeat(
        this.editors,
        ([name]) => name,
        ([, editor]) => editor.root,
      )}${this.drawRefusal({ width, height })}`,
      this.root,
    );
    if (!focused || focused === document.activeElement) return;
    // A control that has moved in the document has lost the focus. One that is gone hands it on.
    if (focused.isConnected) /** @type {HTMLElement} */ (focused).focus({ preventScroll: true });
    else this.focus(group ?? "", "button");
  }

  /** Focuses a control of a form, or else of the first form. @param {string} name @param {string} selector */
  focus(name, selector) {
    const groups = [...this.root.querySelectorAll("[data-form]")];
    const group = groups.find((each) => each.getAttribute("data-form") === name) ?? this.root;
    const control = group.querySelector(selector) ?? group.querySelector("button, textarea");
    if (control instanceof HTMLElement) control.focus({ preventScroll: true });
  }

  /** @param {PlacedForm} form @param {import("../controls/types").Values} typed */
  drawForm(form, typed) {
    const { name, label, items } = form;
    const values = valuesOf(form, typed);
    return html`<div data-form=${name} role=${label ? "group" : nothing} aria-label=${label ?? nothing}>
      ${repeat(items, keyOf, (item) => {
        const style = placeStyle(item.box);
        if ("button" in item) return this.drawButton(name, item.button, style);
        return isTyped(item.field)
          ? this.drawInput(name, item.field, typed[item.field.name] ?? "", style)
          : this.drawChoice(name, item.field, values[item.field.name], style);
      })}
    </div>`;
  }

  /** @param {string} form @param {Button} button @param {string} style */
  drawButton(form, { label, spoken, look, blocked }, style) {
    const isArea = look === "area";
    return html`<button
      class=${look ?? nothing}
      style=${style}
      aria-label=${spoken ?? (isArea ? label : nothing)}
      title=${blocked ?? (isArea ? label : nothing)}
      aria-disabled=${blocked ? "true" : nothing}
      @click=${() => this.press(form, (button) => button.label === label)}
    >
      ${isArea ? nothing : label}
    </button>`;
  }

  /** @param {string} form @param {Field} field @param {string} text @param {string} style */
  drawInput(form, field, text, style) {
    const onKey = (/** @type {KeyboardEvent} */ event) => {
      if (event.isComposing) return;
      if (event.key === "Escape") /** @type {HTMLElement} */ (event.currentTarget).blur();
      if (event.key === "Enter") this.press(form, (button) => reads(button, field));
    };
    return html`<input
      style=${style}
      aria-label=${field.label}
      aria-invalid=${this.refusal?.key === `${form} field ${field.name}` ? "true" : nothing}
      placeholder=${field.value || (field.hint ?? nothing)}
      inputmode=${field.kind === "number" ? "numeric" : nothing}
      enterkeyhint="send"
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      .value=${live(text)}
      @input=${(/** @type {Event} */ event) => this.type(form, field, valueOf(event))}
      @keydown=${onKey}
    />`;
  }

  /** @param {string} form @param {Field} field @param {string} chosen @param {string} style */
  drawChoice(form, field, chosen, style) {
    // A letter chooses an option, and is no shortcut of the page.
    const onKey = (/** @type {KeyboardEvent} */ event) => /^\S$/.test(event.key) && event.stopPropagation();
    return html`<select
      class=${field.place ? "quiet" : nothing}
      style=${style}
      aria-label=${field.label}
      @change=${(/** @type {Event} */ event) => this.type(form, field, valueOf(event))}
      @keydown=${onKey}
    >
      ${field.options?.map(({ value, label }) => html`<option value=${value} .selected=${live(value === chosen)}>${label}</option>`)}
    </select>`;
  }

  /** @param {Size} size of the drawing */
  drawRefusal({ width, height }) {
    if (!this.refusal) return nothing;
    const { text, box } = this.refusal;
    const room = Math.min(REFUSAL_WIDTH, width);
    const isAbove = box.y + box.height + REFUSAL_HEIGHT > height;
    const top = isAbove ? `${box.y - 4}px; translate: 0 -100%` : `${box.y + box.height + 4}px`;
    const style = `left: ${Math.min(box.x, width - room)}px; max-width: ${room}px; top: ${top}`;
    return html`<p class="refusal" role="alert" style=${style}>${text}</p>`;
  }

  /** Shows a refusal, or removes it. @param {Controls["refusal"]} refusal */
  explain(refusal) {
    if (refusal === this.refusal) return;
    this.refusal = refusal;
    this.stage.callbacks.redraw();
  }

  /** @param {string} form @param {Field} field @param {string} text */
  type(form, field, text) {
    this.stage.drawing?.desk?.type(form, field.name, text);
    this.refusal = null;
    this.stage.callbacks.redraw();
  }

  /** Presses a button of the latest drawing, because a rendered one may be from an earlier moment. @param {string} name of the form @param {(button: Button) => boolean} isWanted */
  press(name, isWanted) {
    // Two presses may fall into one frame. The second needs the form as the first has left it.
    drawNow();
    const { controls = [], desk } = this.stage.drawing ?? {};
    const form = controls.find((each) => each.name === name);
    const item = form?.items.find((each) => "button" in each && isWanted(each.button));
    if (!desk || !form || !item || !("button" in item)) return;
    const intent = press(form, item.button, desk.typedIn(name));
    const blamed = "refuse" in intent && form.items.find((each) => keyOf(each) === `field ${intent.field}`);
    const beside = blamed || item;
    if (this.perform(intent, beside.box, `${name} ${keyOf(beside)}`)) desk.clearUsed(form, item.button);
    this.stage.callbacks.redraw();
  }

  /**
   * Returns whether the intent was carried out. Otherwise it says why not, beside a control.
   * @param {import("../controls/types").Intent} intent
   * @param {Box} box of the control
   * @param {string} key names the control
   */
  perform(intent, box, key) {
    const { host, scale, callbacks } = this.stage;
    const { left, top } = host.getBoundingClientRect();
    const at = { x: left + (box.x + box.width) * scale, y: top + box.y * scale };
    const text = callbacks.perform?.(intent, at) ?? "";
    this.explain(text ? { text, box, key } : null);
    return text === "";
  }
}
