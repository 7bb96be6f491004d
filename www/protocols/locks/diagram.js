// The lock manager's tables: locks with their holders and queues, who waits for whom, and the log.

import { html, nothing, render } from "../../lib/dom.js";
import { region } from "../common/parts.js";
import { beliefsOf, speaker, LockEvents } from "./events.js";
import { drawTable } from "./table.js";
import { drawWaits } from "./waits.js";
import { drawLogs } from "../raft/log.js";
import { drawTabs, shownTab } from "../common/tabs.js";

const TABS = Object.entries({ locks: "Locks and waits", log: "Log" });

const events = new LockEvents();

/** @param {HTMLElement} host @param {DiagramData<import("./events.js").LocksNode["view"]>} data */
export function drawLocks(host, data) {
  const tab = shownTab(TABS, data);
  const { callbacks } = data;
  events.read(data);
  const node = speaker(data.nodes);
  const beliefs = beliefsOf(events.points, data.position, callbacks.options.mutant === "lease_from_answer");
  const of = node && { data, events, node, beliefs };
  const body = () =>
    of
      ? region("locks-scroll", "Locks, their holders and queues", [drawTable(of), drawWaits(of)])
      : html`<p class="note">Every node is down, so there is no lock table.</p>`;
  const crash = () => node && callbacks.act({ do: "crash", node: node.id });
  const action =
    node?.view.role === "leader"
      ? html`<button class="action" @click=${crash}>Crash the leader</button>`
      : nothing;
  render(
    html`${drawTabs(TABS, data, action)} ${tab === "log" ? nothing : body()}
      <div class="locks-log" ?hidden=${tab !== "log"}></div>`,
    host,
  );
  const logs = /** @type {HTMLElement} */ (host.querySelector(".locks-log"));
  if (!logs.hidden) drawLogs(logs, data);
}
