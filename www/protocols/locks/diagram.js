// The lock manager's diagrams: locks with their holders and queues, who waits for whom, and the log.

import { html, nothing, render } from "../../lib/dom.js";
import { drawFitting } from "../common/fit.js";
import { beliefsOf, speaker, LockEvents } from "./events.js";
import { drawTable } from "./table.js";
import { drawWaits } from "./waits.js";
import { drawLogs } from "../raft/log.js";
import { drawTabs, shownTab } from "../common/tabs.js";

const TABS = Object.entries({ locks: "Locks and waits", log: "Log" });

/** From this width on the table and the waits have room side by side. */
const BESIDE = 560;

/**
 * The forms of the diagram, from the fullest to the shortest. Each has its classes in www/protocols/locks/locks.css, and the maximum
 * height of the wait-for graph.
 * @type {[without: string, height: number][]}
 */
const FORMS = [
  ["", Infinity],
  ["no-help", Infinity],
  ["no-help no-leases", Infinity],
  ["no-help no-leases no-past", Infinity],
  ["no-help no-leases no-past no-beliefs", Infinity],
  ["no-help no-leases no-past no-beliefs", 124],
];

const events = new LockEvents();

/** @param {HTMLElement} host @param {DiagramData<import("./events.js").LocksNode["view"]>} data */
export function drawLocks(host, data) {
  const tab = shownTab(TABS, data);
  const { callbacks } = data;
  events.read(data);
  const node = speaker(data.nodes);
  const beliefs = beliefsOf(events.points, data.position, callbacks.options.mutant === "lease_from_answer");
  const beside = host.clientWidth >= BESIDE;
  const width = Math.max(200, beside ? host.clientWidth * 0.46 : host.clientWidth - 2);
  const height = Math.max(150, Math.min(width, beside ? host.clientHeight - 90 : host.clientHeight * 0.4));
  const body = (/** @type {(typeof FORMS)[number]} */ [without, most]) => {
    if (tab === "log") return nothing;
    if (!node) return html`<p class="note">Every node is down, so there is no lock table.</p>`;
    return html`<div class=${`locks-both ${beside ? "beside" : ""} ${without}`}>
      ${drawTable({ data, events, node, beliefs })}
      ${drawWaits({ data, events, node, beliefs, width, height: Math.min(height, most) })}
    </div>`;
  };
  const crash = () => node && callbacks.act({ do: "crash", node: node.id });
  const action =
    node?.view.role === "leader"
      ? html`<button class="action" @click=${crash}>Crash the leader</button>`
      : nothing;
  drawFitting(host, FORMS, (form) =>
    render(
      html`${drawTabs(TABS, data, action)} ${body(form)}
        <div class="locks-log" ?hidden=${tab !== "log"}></div>`,
      host,
    ),
  );
  const logs = /** @type {HTMLElement} */ (host.querySelector(".locks-log"));
  if (!logs.hidden) drawLogs(logs, data);
}
