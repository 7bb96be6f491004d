// Copying text to the clipboard.

import { notice } from "./notices.js";

/** Copies text, or shows it in a notice. @param {string} text @returns {Promise<boolean>} whether the text was copied */
export async function copyText(text) {
  if (await tryToCopy(text)) return true;
  notice(`The browser does not let this page copy. Copy it from here: ${text}`, { bad: true, stays: true });
  return false;
}

/** @param {string} text @returns {Promise<boolean>} whether the text was copied */
export async function tryToCopy(text) {
  if (!navigator.clipboard) return copyFromField(text);
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/** A page on plain HTTP has no Clipboard API, but it may copy its selection. @param {string} text */
function copyFromField(text) {
  const { activeElement } = document;
  const field = Object.assign(document.createElement("textarea"), {
    value: text,
    readOnly: true,
    className: "hidden",
  });
  // Nothing outside an open dialog can be selected.
  (document.querySelector("dialog[open]") ?? document.body).append(field);
  field.focus({ preventScroll: true });
  field.select();
  const isCopied = document.execCommand("copy");
  field.remove();
  if (activeElement instanceof HTMLElement) activeElement.focus();
  return isCopied;
}
