// The page's only dialog. Escape, the Close button or a click on the backdrop closes it.

import { byId, html, nothing, render } from "./dom.js";
import { drawSoon } from "./frames.js";

/** Renders the dialog's current content. */
let drawContent = () => {};

const dialogOf = () => /** @type {HTMLDialogElement} */ (byId("dialog"));

/**
 * A closing dialog returns the focus to its opener. A clicked button must not get it, or the space bar would press it
 * again.
 */
function dropClickFocus() {
  const { activeElement: opener } = document;
  if (opener instanceof HTMLButtonElement && !opener.matches(":focus-visible")) opener.blur();
}

/** The browser leaves the focus in a closed dialog until the next frame, and a field there would swallow keys. */
function releaseFocus() {
  const { activeElement } = document;
  if (activeElement instanceof HTMLElement && dialogOf().contains(activeElement)) activeElement.blur();
}

/** Whether a pointer is on the backdrop. The dialog's padding has the same target. @param {MouseEvent} event */
function isOutside({ target, clientX: x, clientY: y }) {
  const { left, right, top, bottom } = dialogOf().getBoundingClientRect();
  return target === dialogOf() && (x < left || x > right || y < top || y > bottom);
}

/** Closes the dialog, unless it was opened with `stays`. */
export function closeDialog() {
  const dialog = dialogOf();
  if (dialog.open && !dialog.onclose) dialog.close();
}

/** Renders the dialog again, if it is open. */
export function drawDialog() {
  if (dialogOf().open) drawContent();
}

/** Renders the dialog again in the next frame. */
export const redrawDialog = () => drawSoon(drawDialog);

/**
 * @param {string} label
 * @param {(close: () => void, redraw: () => void) => unknown} content called again on each redraw
 * @param {{ stays?: boolean }} [how] `stays`: the user cannot close the dialog
 * @returns {() => boolean} a function that returns whether this dialog is still open
 */
export function openDialog(label, content, { stays = false } = {}) {
  const dialog = dialogOf();
  const close = () => {
    releaseFocus();
    dialog.close();
  };
  const button = stays ? nothing : html`<button class="close" @click=${close}>Close</button>`;
  const draw = () =>
    render(
      html`<div>${content(close, redrawDialog)}</div>
        ${button}`,
      dialog,
    );
  // Clear the dialog first, so that no field keeps text from the previous dialog.
  render(nothing, dialog);
  drawContent = draw;
  draw();
  dialog.setAttribute("aria-label", label);
  // A selection that is dragged out of the dialog also ends in a click, so the press must begin outside too.
  let pressedOutside = false;
  // A handler that returns false cancels the press. Then a click would not move the focus, and no field would report its change.
  dialog.onpointerdown = (event) => void (pressedOutside = isOutside(event));
  dialog.onclick = (event) => {
    if (pressedOutside && isOutside(event) && !stays) close();
  };
  // A second Escape closes a dialog even if the page cancels the event, so open it again.
  dialog.onclose = stays ? () => dialog.showModal() : null;
  dialog.oncancel = stays ? (event) => event.preventDefault() : releaseFocus;
  if (!dialog.open) {
    dropClickFocus();
    dialog.showModal();
  }
  return () => dialog.open && drawContent === draw;
}
