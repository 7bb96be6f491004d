// Templates and small DOM helpers.

export { html, nothing, render, svg } from "lit-html";
export { guard } from "lit-html/directives/guard.js";
export { keyed } from "lit-html/directives/keyed.js";

/**
 * Returns the element with this id. Throws if index.html lacks it.
 * @param {string} id
 * @returns {HTMLElement}
 */
export function byId(id) {
  const element = document.getElementById(id);
  if (!element) throw new Error(`index.html has no element #${id}`);
  return element;
}

/**
 * Whether the element accepts typed text, so that keyboard shortcuts must not fire.
 * @param {EventTarget | null} target
 */
export function takesText(target) {
  if (!(target instanceof HTMLElement)) return false;
  if (target instanceof HTMLInputElement) {
    return !["checkbox", "radio", "range", "button", "submit"].includes(target.type);
  }
  return (
    target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement || target.isContentEditable
  );
}

/**
 * Calls the listener with the result of a media query, now and on each change.
 * @param {string} query
 * @param {(matches: boolean) => void} listener
 */
export function onMedia(query, listener) {
  const media = matchMedia(query);
  media.addEventListener("change", () => listener(media.matches));
  listener(media.matches);
}

/** Downloads text as a file. @param {string} name @param {string} text @param {string} [type] */
export function saveFile(name, text, type = "application/json") {
  saveBlob(name, new Blob([text], { type }));
}

/** Downloads a blob as a file. @param {string} name @param {Blob} blob */
export function saveBlob(name, blob) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

/** The value of the field that an event came from. @param {Event} event @returns {string} */
export function valueOf(event) {
  return /** @type {HTMLInputElement} */ (event.currentTarget).value;
}

/** Returns the value of a field in the submitted form. @param {SubmitEvent} event @param {string} name of the field */
export function fieldOf(event, name) {
  return String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get(name) ?? "");
}

/** Selects the text of the field that an event came from. @param {Event} event */
export function selectField(event) {
  /** @type {HTMLInputElement} */ (event.currentTarget).select();
}

/**
 * A listener for the `submit` of a form. It prevents the browser's navigation.
 * @param {(event: SubmitEvent) => unknown} [submit]
 */
export const onSubmit = (submit) => (/** @type {SubmitEvent} */ event) => {
  event.preventDefault();
  submit?.(event);
};

/**
 * Takes the focus from a clicked SVG button. Otherwise the button would get the space bar, which should control
 * playback.
 * @param {Event} event
 */
export function dropClickFocus({ target }) {
  const button = target instanceof SVGElement && target.closest("[role=button]");
  if (button instanceof SVGElement) button.blur();
}

/** For a button that another one replaces: the second click of a double click would press that one. @param {() => unknown} run */
export const onFirstClick = (run) => (/** @type {MouseEvent} */ event) => void (event.detail < 2 && run());
