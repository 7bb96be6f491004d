// What is this, why did it do that, what just happened: a node, a message, or an event.

import { html, nothing } from "../../../lib/dom.js";
import { capital, duration, inMs, peerName, spaced } from "../../../lib/format.js";
import { withTerms } from "../../../lib/terms.js";
import { momentOf } from "../../../run/picture/moment.js";
import { timerWords } from "../../../run/story/actions.js";
import { eventRow } from "./event-row.js";
import { rootOf, whyPart } from "./why.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "clearSelection" | "inspection" | "player" | "selection" | "view"
 * >} Session
 */
/** @import { MenuItem } from "../../../lib/menu.js" */
/** @import { EventRow } from "./event-row.js" */
/** @typedef {[name: string, value: unknown][]} Rows */
/** @typedef {{ nodeActions: (id: number) => MenuItem[], messageActions: (message: MessageDetail) => MenuItem[] }} Actions */

/** So many events are looked back on for what has just happened, and so many of them are shown. */
const JUST_NOW = 160;
const RECENT_MAX = 9;
/** So much is shown of what an event led to. */
const EFFECTS_MAX = 8;
/** A node's other actions are in its menu. */
const ACTIONS_MAX = 5;

/** @param {Session} session @param {Actions & { openEvent: (id: number) => void }} commands */
export function drawInspector(session, { openEvent, ...actions }) {
  const { player, selection } = session;
  const row = eventRow(session, openEvent);
  const { simulation, position } = player;
  const recent = simulation.trace(Math.max(0, position - JUST_NOW), position).reverse();
  const message = selection.message < 0 ? null : simulation.message(selection.message);
  const [event] = selection.event < 0 ? [] : simulation.trace(selection.event, selection.event + 1);
  const telling = recent.filter(({ kind }) => kind !== "deliver" && kind !== "fire");
  const selected = message
    ? messagePart(session, message, row, actions)
    : event
      ? eventPart(session, event, row, actions)
      : nodePart(session, recent, row, actions);
  return html`${selected}
    <section>
      <h2>Just now</h2>
      ${eventRows(row, telling.slice(0, RECENT_MAX))}
    </section>`;
}

/** @param {EventRow} row @param {TraceEvent[]} events */
const eventRows = (row, events) =>
  html`<ul>
    ${events.map((each) => html`<li>${row(each)}</li>`)}
  </ul>`;

/** @param {EventRow} row @param {TraceEvent[]} events what something led to */
const afterPart = (row, events) =>
  events.length > 0
    ? html`<section>
        <h2>What it led to</h2>
        ${eventRows(row, events)}
      </section>`
    : nothing;

/** @param {MenuItem[]} actions */
const buttons = (actions) =>
  html`<div class="actions">
    ${actions.map(({ label, run }) => html`<button @click=${run}>${label}</button>`)}
  </div>`;

/** @param {Session} session @param {TraceEvent[]} recent newest first @param {EventRow} row @param {Actions} actions */
function nodePart(session, recent, row, { nodeActions }) {
  const { view, player, selection, inspection } = session;
  const { now, scenario, simulation, frameReader: frame } = player;
  const summary = frame.node(selection.node < frame.nodes ? selection.node : 0);
  const node = simulation.node(summary.id);
  const rows = node.view ? view.facts(node) : [];
  const lines = view.explain(node, now, scenario.options ?? {}, undefined, momentOf(player));
  const drift = node.drift_ppm ? `, ${node.drift_ppm} ppm` : "";
  /** @type {Rows} */
  const timers = node.timers.map(({ timer, due_ms }) => [
    capital(timerWords(timer)),
    `in ${duration(Math.max(0, due_ms - now))}`,
  ]);
  return html`<section>
      <h2>Node ${node.id}</h2>
      ${lines.map((line) => html`<p>${withTerms(line, view.terms)}</p>`)}
      ${buttons(nodeActions(summary.id).slice(0, ACTIONS_MAX))}
    </section>
    <section>
      ${facts(
        [...rows, ...timers, ["Clock", `${inMs(node.clock_ms)}${drift}`]],
        inspection.changedFacts(node.id, rows),
      )}
      ${asJson(node)}
    </section>
    ${whyPart(session, row, view.question(summary), rootOf(player, summary, recent))}`;
}

/** @param {Session} session @param {MessageDetail} message @param {EventRow} row @param {Actions} actions */
function messagePart(session, message, row, { messageActions }) {
  const { help } = session.view.message(message.kind);
  const seal = session.view.seal?.(message);
  const due = inMs(message.due_ms ?? 0);
  const fate = {
    flying: message.why ? `will be lost (${message.why})` : `in flight, arrives at ${due}`,
    waiting: "waits until you deliver it",
    delivered: `arrived at ${due}`,
    lost: `lost at ${due}: ${message.why}`,
  }[message.fate];
  const led = message.led_to.slice(0, EFFECTS_MAX);
  return html`<section>
      <h2>Message ${message.id} ${close(session)}</h2>
      <h3>${message.kind}, ${peerName(message.from)} → ${peerName(message.to)}</h3>
      ${help ? html`<p class="soft">${help}</p>` : nothing}
      ${seal ? html`<p class=${seal.good ? "sealed" : "broken"}>${seal.good ? "✓" : "✕"} ${seal.text}</p>` : nothing}
      ${buttons(messageActions(message))}
    </section>
    <section>
      ${facts([...fields(message.body), ["sent", inMs(message.sent_ms)], ["status", fate]])}
      ${asJson(message)}
    </section>
    ${afterPart(
      row,
      led.flatMap((id) => session.player.simulation.trace(id, id + 1)),
    )}
    ${whyPart(session, row, "Why was it sent?", message.sent_by)}`;
}

/** @param {Session} session @param {TraceEvent} event @param {EventRow} row @param {Actions} actions */
function eventPart(session, event, row, { messageActions }) {
  const { simulation, violations } = session.player;
  const broken = violations.find((violation) => violation.event === event.id);
  const led = session.inspection.effects(event.id);
  return html`<section>
      <h2>Event ${event.id} ${close(session)}</h2>
      <h3>${event.text}</h3>
      <p class="soft">at ${inMs(event.at_ms, 3)}</p>
      ${
        broken && event.kind !== "violation"
          ? html`<p class="broken">✕ ${capital(broken.invariant)}: ${broken.text}.</p>`
          : nothing
      }
      ${event.message === null ? nothing : buttons(messageActions(simulation.message(event.message)))}
      ${asJson(event)}
    </section>
    ${afterPart(row, led.slice(0, EFFECTS_MAX))} ${whyPart(session, row, "Why did this happen?", event.id)}`;
}

/** @param {Session} session leads back to the node */
const close = (session) => html`<button class="link" @click=${() => session.clearSelection()}>close</button>`;

/** @param {Rows} rows @param {Map<string, string>} [fresh] those that have just changed, with what they were */
const facts = (rows, fresh = new Map()) =>
  html`<dl class="facts">
    ${rows.map(
      ([name, value]) =>
        html`<dt>${name}</dt>
          <dd translate="no" class=${fresh.has(name) ? "fresh" : ""}>
            ${value}${fresh.get(name) ? html` <del>(was ${fresh.get(name)})</del>` : nothing}
          </dd>`,
    )}
  </dl>`;

/** @param {unknown} value */
const asJson = (value) =>
  html`<details>
    <summary class="soft">As JSON</summary>
    <pre tabindex="0">${JSON.stringify(value, null, 1)}</pre>
  </details>`;

/** The fields of a message's body as words. @param {unknown} body @returns {Rows} */
function fields(body) {
  if (body === null || typeof body !== "object") return [["content", String(body)]];
  const entries = Object.entries(body);
  const [[, only] = []] = entries;
  if (entries.length === 1 && only && typeof only === "object" && !Array.isArray(only)) return fields(only);
  return entries.map(([name, value]) => [spaced(name), words(value)]);
}

/** @param {unknown} value @returns {string} */
function words(value) {
  if (Array.isArray(value)) return value.length === 0 ? "none" : value.map(words).join("; ");
  if (value === null || typeof value !== "object") return String(value);
  return Object.entries(value)
    .map(([name, inner]) => `${spaced(name)} ${words(inner)}`)
    .join(", ");
}
