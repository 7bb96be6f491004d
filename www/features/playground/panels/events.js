// The list of events: filtered, and drawn only where it is seen.

import { html, render, valueOf } from "../../../lib/dom.js";
import { choice, nodeOptions } from "../../../lib/fields.js";
import { spaced } from "../../../lib/format.js";
import { drawSoon } from "../../../lib/frames.js";
import { COMMON } from "../../../lib/keys.js";
import { eventRow } from "./event-row.js";

/** @typedef {import("../../../run/session/playground.js").Part<"player" | "selection" | "stepEvent">} Session */

const ROW = 26;
/** Events looked through for one drawing at most; the rest follows as one scrolls. */
const CHUNK = 20_000;

/** @type {[kind: string, words: string][]} */
const KINDS = [
  ["", "everything"],
  ["milestone", "protocol steps"],
  ["deliver", "deliveries"],
  ["lose", "losses"],
  ["fire", "timers"],
  ["action", "faults and other actions"],
  ["request answer refused retry give_up", "clients"],
  ["ignore", "ignored"],
  ["violation", "violations"],
];

export class EventList {
  filter = { kind: "milestone", node: "", text: "" };

  /**
   * @param {HTMLElement} host
   * @param {() => Session} current
   * @param {(id: number) => void} openEvent
   */
  constructor(host, current, openEvent) {
    this.host = host;
    this.current = current;
    this.openEvent = openEvent;
    /** @type {TraceEvent[]} */
    this.rows = [];
    /** How many events were looked through, and of which run under which filter. */
    this.read = 0;
    this.history = "";
    this.seen = "";
  }

  focus() {
    this.host.querySelector("select")?.focus();
  }

  /** @param {Partial<EventList["filter"]>} change */
  setFilter(change) {
    this.filter = { ...this.filter, ...change };
    drawSoon(this.draw);
  }

  /** Reads on in the trace, a bounded part at a time. */
  more() {
    const { player } = this.current();
    const { kind, node, text } = this.filter;
    const history = JSON.stringify([player.histories, kind, node, text]);
    if (history !== this.history) Object.assign(this, { history, rows: [], read: 0 });
    const kinds = kind.split(" ");
    const words = text.toLowerCase();
    const isWanted = (/** @type {TraceEvent} */ event) =>
      (kind === "" || kinds.includes(event.kind)) &&
      (node === "" || event.node === Number(node)) &&
      `${event.text} ${event.line} ${spaced(event.name)}`.toLowerCase().includes(words);
    const to = Math.min(player.length, this.read + CHUNK);
    if (this.read < to) this.rows.push(...player.simulation.trace(this.read, to).filter(isWanted));
    this.read = Math.max(this.read, to);
  }

  /** Draws the list, and of its rows those that are in sight. */
  draw = () => {
    this.more();
    const { rows, read, filter: wanted } = this;
    const session = this.current();
    const { position, length, frameReader } = session.player;
    const box = this.host.querySelector(".rows");
    const height = box?.clientHeight || 400;
    const edge = rows.findIndex((event) => event.id >= position);
    const at = edge < 0 ? rows.length : edge;
    const state = `${position} ${rows.length}`;
    const moved = state !== this.seen && !box?.matches(":hover, :focus-within");
    this.seen = state;
    // No further than one can scroll, or the first rows would never be drawn.
    const most = Math.max(0, rows.length * ROW - height);
    const top = Math.max(0, Math.min(most, moved ? at * ROW - height + ROW : (box?.scrollTop ?? 0)));
    const first = Math.max(0, Math.floor(top / ROW) - 4);
    const shown = rows.slice(first, first + Math.ceil(height / ROW) + 8);
    const row = eventRow(session, this.openEvent);
    const nodes = nodeOptions(frameReader.nodes);
    render(
      html`<div class="events-head">
          <button class="link" @click=${() => session.stepEvent(-1)}>${COMMON.back.label}</button>
          <button class="link" @click=${() => session.stepEvent(1)}>${COMMON.on.label}</button>
        </div>
        <div class="filters" role="group" aria-label="Filter events">
          ${choice("Kind of event", wanted.kind, KINDS, (kind) => this.setFilter({ kind }))}
          ${choice("Node", wanted.node, [["", "every node"], ...nodes], (node) => this.setFilter({ node }))}
          <input
            type="search"
            placeholder="search"
            aria-label="Search the events"
            .value=${wanted.text}
            @input=${(/** @type {Event} */ event) => this.setFilter({ text: valueOf(event) })}
          />
        </div>
        <p class="note">${rows.length} of ${length} events${read < length ? ", still reading" : ""}</p>
        <div
          class="rows"
          tabindex="0"
          role="region"
          aria-label="Events found"
          @scroll=${() => drawSoon(this.draw)}
        >
          <div style=${`height:${rows.length * ROW}px;position:relative`}>
            <div style=${`position:absolute;left:6px;right:6px;top:${first * ROW}px`}>
              ${shown.map((event) => row(event))}
            </div>
          </div>
        </div>`,
      this.host,
    );
    const list = /** @type {Element} */ (this.host.querySelector(".rows"));
    if (list.scrollTop !== top) list.scrollTop = top;
    if (box) return;
    // Only now it is known how high the list is.
    this.seen = "";
    drawSoon(this.draw);
  };
}
