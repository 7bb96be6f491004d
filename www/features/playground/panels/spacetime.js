// The picture "Timeline": the run as a space-time diagram, the bar over it, and what its marks mean.

import { byId, html, nothing, render } from "../../../lib/dom.js";
import { toggle } from "../../../lib/fields.js";
import { duration } from "../../../lib/format.js";
import { Store } from "../../../lib/store.js";
import { TIMELINE } from "../../../run/picture/paint.js";
import { LEGEND, markImage } from "../../../run/spacetime/marks.js";
import { RunDiagram } from "../../../run/spacetime/run.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "director" | "pauseAt" | "selection" | "setCursor" | "view"
 * >} Session
 */

export class SpacetimePanel {
  /**
   * @param {() => Session} current
   * @param {{ openEvent: (id: number) => void, save: () => void, redraw: () => void, refresh: () => void }} commands
   */
  constructor(current, { openEvent, save, redraw, refresh }) {
    this.current = current;
    this.save = save;
    /** Whether the diagram moves with time, leaves out heartbeats, and has its legend open. */
    const options = (this.options = new Store({ follows: true, quiet: false, legend: false }, refresh));
    /** The diagram takes these and the session's selection as one store. @type {RunDiagram["store"]} */
    const store = {
      get now() {
        return { ...options.now, ...current().selection };
      },
      set: ({ cursor, ...rest }) => (cursor === undefined ? options.set(rest) : current().setCursor(cursor)),
      changed: refresh,
    };
    const seek = (/** @type {number} */ ms) => current().pauseAt(ms);
    this.diagram = new RunDiagram(byId("spacetime-diagram"), store, { go: openEvent, seek, redraw });
  }

  /** The kind of clocks that a link must name, or "". */
  get clocks() {
    return this.current().selection.picture === TIMELINE ? this.diagram.logicalTime.kind : "";
  }

  /** Shows the clocks that an address names. @param {Route} route */
  follow({ clocks }) {
    if (clocks === "lamport" || clocks === "vector") this.diagram.logicalTime.switchTo(clocks);
  }

  /** Another protocol is shown. */
  reset() {
    if (this.current().view.heartbeats === "") this.options.set({ quiet: false });
    this.diagram.reset();
  }

  draw() {
    const { director, view } = this.current();
    this.diagram.drawRun(director);
    render(drawBar(view, this.diagram, this.options, this.save), byId("spacetime-bar"));
  }

  drawLegend() {
    const { legend } = this.options.now;
    byId("spacetime-legend").hidden = !legend;
    if (legend) render(drawLegend(this.current().view), byId("spacetime-legend"));
  }
}

/** @param {View} view @param {RunDiagram} diagram @param {SpacetimePanel["options"]} options @param {() => void} save */
function drawBar(view, diagram, options, save) {
  const { follows, quiet, legend } = options.now;
  const span = diagram.to - diagram.from;
  return html`<div class="actions" role="group" aria-label="Space-time diagram">
    <button aria-label="Zoom in" title="Zoom in (+)" @click=${() => diagram.zoom(1 / 1.5)}>+</button>
    <button aria-label="Zoom out" title="Zoom out (−)" @click=${() => diagram.zoom(1.5)}>−</button>
    <button title="The whole run (0)" @click=${() => diagram.whole()}>Whole</button>
    ${toggle("Now", follows, () => diagram.toNow(), { title: "Go to the current moment, and follow it (.)" })}
    ${
      view.heartbeats
        ? toggle("No heartbeats", quiet, () => options.set({ quiet: !quiet }), {
            title: `Hides ${view.heartbeats}, unless they had an effect`,
          })
        : nothing
    }
    <button aria-expanded=${legend ? "true" : "false"} @click=${() => options.set({ legend: !legend })}>
      Legend
    </button>
    <button @click=${save}>Save…</button>
    <span class="soft figures">${span >= 1 ? duration(span) : `${(span * 1000).toFixed(0)} µs`}</span>
  </div>`;
}

/** @param {View} view */
function drawLegend({ epochName, heartbeats }) {
  return html`<ul class="legend">
      ${LEGEND.map(([kind, words]) => html`<li>${markImage(kind)} ${words}</li>`)}
    </ul>
    <p class="note">
      Time runs to the right. An arrow is a message, in the colour of its ${epochName}. A hollow head marks a
      response, dashes and a cross a lost message, dashes and dots a second copy. The line of a node is dashed
      while the node is down, and double while it is paused. A bar along a line is a role, such as leader.
      Green bands mark the messages that made a decision. Point at an event: a stroke above marks each
      possible cause, and a stroke below each possible effect. All other events are faint.
    </p>
    <p class="note">
      Drag to move, turn the wheel to zoom, and click to go to a moment. Keys: <kbd>←</kbd> <kbd>→</kbd> move
      along a line, <kbd>↑</kbd> goes back along an arrow, <kbd>↓</kbd> forward. With <kbd>Shift</kbd> they go
      to the next line, or move the picture. <kbd>Enter</kbd> goes to the event, <kbd>+</kbd>
      <kbd>−</kbd> zoom, <kbd>0</kbd> shows the whole run, and <kbd>.</kbd> the current moment.
    </p>
    ${heartbeats ? html`<p class="note">Heartbeats are ${heartbeats}. “No heartbeats” hides them, unless they had an effect.</p>` : nothing}`;
}
