// The divider between the editor and the panes beside it. It follows the pointer and the keys, and the browser remembers it.

import { html } from "../../lib/dom.js";
import { prefer, preference } from "../../lib/preferences.js";

const PREFERENCE = "exercises-divider";
/** The editor's share of the width, in percent. */
const [SHARE_MIN, SHARE_MAX, SHARE_STEP] = [25, 72, 2];
/** At first the editor has room for 80 columns, its gutters and a scroll bar, in pixels. */
const EDITOR_WIDTH = 712;
/** It takes more of a large screen, and leaves the panes some room on a small one. */
const [FIRST_SHARE_MIN, FIRST_SHARE_MAX] = [43, 60];

const clamped = (/** @type {number} */ share) => Math.min(SHARE_MAX, Math.max(SHARE_MIN, share));

export class Divider {
  /** The share that the learner has chosen, or 0. */
  chosen = Number(preference(PREFERENCE)) || 0;
  /** The width that the two sides share, in pixels. */
  width = innerWidth;

  /** @param {() => void} onMove */
  constructor(onMove) {
    this.onMove = onMove;
  }

  get share() {
    const fitting = (100 * EDITOR_WIDTH) / this.width;
    return clamped(this.chosen || Math.min(FIRST_SHARE_MAX, Math.max(FIRST_SHARE_MIN, fitting)));
  }

  /** @param {number | null} share null for the first position */
  moveTo(share) {
    this.chosen = share === null ? 0 : Number(clamped(share).toFixed(1));
    prefer(PREFERENCE, String(this.chosen));
    this.onMove();
  }

  /** @param {PointerEvent} event */
  grab({ currentTarget, button, pointerId, clientX: startX }) {
    if (button !== 0) return;
    const handle = /** @type {HTMLElement} */ (currentTarget);
    const { share } = this;
    // With the capture, the pointer's events do not get lost in the stage's frame.
    handle.setPointerCapture(pointerId);
    handle.onpointermove = ({ clientX }) => this.moveTo(share + (100 * (clientX - startX)) / this.width);
    handle.onpointerup = handle.onpointercancel = () => (handle.onpointermove = null);
  }

  /** @param {KeyboardEvent} event */
  press(event) {
    /** @type {Record<string, number | null>} */
    const moves = {
      ArrowLeft: this.share - SHARE_STEP,
      ArrowRight: this.share + SHARE_STEP,
      Home: SHARE_MIN,
      End: SHARE_MAX,
      Enter: null,
    };
    if (!Object.hasOwn(moves, event.key) || event.altKey || event.metaKey) return;
    event.preventDefault();
    this.moveTo(moves[event.key]);
  }

  /** @param {number} width of the page */
  resize(width) {
    this.width = width;
  }

  draw() {
    return html`<div
      class="exercise-divider"
      role="separator"
      tabindex="0"
      aria-orientation="vertical"
      aria-label="Width of the editor"
      aria-valuemin=${SHARE_MIN}
      aria-valuemax=${SHARE_MAX}
      aria-valuenow=${Math.round(this.share)}
      title="Drag to resize. A double click resets it."
      @pointerdown=${(/** @type {PointerEvent} */ event) => this.grab(event)}
      @keydown=${(/** @type {KeyboardEvent} */ event) => this.press(event)}
      @dblclick=${() => this.moveTo(null)}
    ></div>`;
  }
}
