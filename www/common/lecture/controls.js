// The places of a lecturer's buttons. The code that leads a lecture loads on demand, and then fills them.

import { html, nothing, render } from "../../lib/dom.js";

/** The storage key of the lecture that this browser leads. */
export const LED_LECTURE = "synod-led-lecture";
/** The last field of a link that takes a lecturer to a page with a relay. */
export const INVITE = "invite";

/** @type {Map<string, HTMLElement>} */
const hosts = new Map();
/** @type {unknown} */
let invitation = nothing;
/** @type {unknown} */
let buttons = null;

/** Returns the element that holds the buttons in one view. @param {string} view */
export function lectureControls(view) {
  const host =
    hosts.get(view) ?? Object.assign(document.createElement("span"), { className: "class-controls" });
  hosts.set(view, host);
  render(buttons ?? invitation, host);
  return host;
}

/** @param {unknown} content null if this tab leads no lecture */
export function setLectureControls(content) {
  buttons = content;
  for (const view of hosts.keys()) lectureControls(view);
}

/** @param {() => void} invite starts a lecture */
export function onInvite(invite) {
  invitation = html`<button class="quiet" @click=${invite}>Invite the class</button>`;
}
