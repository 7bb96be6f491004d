// Shows a dialog that a picture or a menu describes as data.

import { drawDialog, openDialog } from "../../lib/dialog.js";
import { html, nothing, onSubmit, valueOf } from "../../lib/dom.js";
import { choice } from "../../lib/fields.js";
import { isTyped, press, shownFields, valuesOf } from "../controls/forms.js";

/** @typedef {import("../controls/types").Field} Field */

/**
 * @param {import("../controls/types").Dialog} dialog
 * @param {(intent: import("../controls/types").Intent) => string} perform returns why the intent was refused, or ""
 */
export function openFormDialog(dialog, perform) {
  /** @type {import("../controls/types").Values} */
  const typed = {};
  let refusal = { text: "", field: "" };
  const isOpen = openDialog(dialog.title, (close, redraw) => {
    const values = valuesOf(dialog, typed);
    const fields = shownFields(dialog, typed);
    const submit = (/** @type {import("../controls/types").Button} */ button) => {
      const intent = press(dialog, button, typed);
      refusal = { text: perform(intent), field: ("refuse" in intent && intent.field) || "" };
      if (refusal.text) redraw();
      else if (isOpen()) close();
    };
    const alert = html`<p class="wrong" role="alert">${refusal.text}</p>`;
    const drawRow = (/** @type {Field} */ field) => {
      const { name } = field;
      const change = (/** @type {string} */ text) => {
        typed[name] = text;
        refusal = { text: "", field: "" };
        // A choice may replace the fields. A frame later, it could replace one that has just got the focus.
        drawDialog();
      };
      const text = isTyped(field) ? (typed[name] ?? "") : values[name];
      return html`${drawField(field, text, change)}${refusal.field === name ? alert : nothing}`;
    };
    const [first, ...others] = dialog.buttons;
    return html`<form class="form-dialog" @submit=${onSubmit(() => submit(first))}>
      <h1>${dialog.title}</h1>
      ${dialog.text ? html`<p class="soft">${dialog.text}</p>` : nothing}
      ${dialog.fields.map((field) => (fields.includes(field) ? drawRow(field) : nothing))}
      ${refusal.text && !fields.some(({ name }) => name === refusal.field) ? alert : nothing}
      <div class="actions">
        <button class="primary" aria-disabled=${first.blocked ? "true" : nothing}>${first.label}</button>
        ${others.map(
          (button) =>
            html`<button
              type="button"
              aria-disabled=${button.blocked ? "true" : nothing}
              @click=${() => submit(button)}
            >
              ${button.label}
            </button>`,
        )}
      </div>
    </form>`;
  });
}

/** @param {Field} field @param {string} text @param {(text: string) => void} change */
function drawField(field, text, change) {
  const { kind, label, options = [] } = field;
  if (kind === "pick" || kind === "ticks") return drawOptions(field, text, change);
  const control = isTyped(field)
    ? html`<input
        placeholder=${field.value || (field.hint ?? nothing)}
        inputmode=${kind === "number" ? "numeric" : nothing}
        autocomplete="off"
        .value=${text}
        @input=${(/** @type {Event} */ event) => change(valueOf(event))}
      />`
    : choice(
        null,
        text,
        options.map(({ value, label }) => [value, label]),
        change,
      );
  return html`<label class="form-row"><span>${label}</span>${control}</label>`;
}

/** Radio buttons or checkboxes. Short ones stand in one line with their label. @param {Field} field @param {string} text @param {(text: string) => void} change */
function drawOptions({ kind, name, label, options = [] }, text, change) {
  const isPick = kind === "pick";
  const isShort = options.every((option) => !option.help && option.label.length <= 24);
  const chosen = isPick ? [text] : text.split(",");
  const onChange = (/** @type {Event} */ { currentTarget }) => {
    const inputs = /** @type {HTMLElement} */ (currentTarget).querySelectorAll("input");
    change([...inputs].flatMap(({ checked, value }) => (checked ? value : [])).join());
  };
  return html`<div
    class=${isShort ? "form-row" : "form-list"}
    role=${isPick ? "radiogroup" : "group"}
    aria-label=${label}
    @change=${onChange}
  >
    <span aria-hidden="true">${label}</span>
    <div>
      ${options.map(
        ({ value, label, help }) =>
          html`<label>
            <input
              type=${isPick ? "radio" : "checkbox"}
              name=${name}
              value=${value}
              .checked=${chosen.includes(value)}
            />
            <span>${label}${help ? html` <small>${help}</small>` : nothing}</span>
          </label>`,
      )}
    </div>
  </div>`;
}
