// The lock manager's tables: locks with their holders and queues, who waits for whom, and the log.

import { html, nothing, render } from "../../lib/dom.js";
import { region } from "../common/parts.js";
import { sceneOf } from "./scene.js";
import { drawTable } from "./table.js";
import { drawWaits } from "./waits.js";
import { drawLogs } from "../raft/log.js";
import { drawTabs, shownTab } from "../common/tabs.js";

const TABS = Object.entries({ locks: "Locks and waits", log: "Log" });

/** @param {HTMLElement} host @param {Moment} moment @param {TableControls<import("./scene.js").LocksView>} controls */
export function drawLocks(host, moment, controls) {
  const tab = shownTab(TABS, controls);
  const scene = sceneOf(moment);
  const { node } = scene;
  const body = () =>
    region("locks-scroll", "Locks, their holders and queues", [drawTable(scene, controls), drawWaits(scene)]);
  const crash = () => node && controls.act({ do: "crash", node: node.id });
  const action =
    node?.view.role === "leader"
      ? html`<button class="action" @click=${crash}>Crash the leader</button>`
      : nothing;
  render(
    html`${drawTabs(TABS, controls, action)} ${tab === "log" ? nothing : body()}
      <div class="locks-log" ?hidden=${tab !== "log"}></div>`,
    host,
  );
  const logs = /** @type {HTMLElement} */ (host.querySelector(".locks-log"));
  if (!logs.hidden)
    drawLogs(logs, moment, {
      ...controls,
      nodes: controls.nodes.filter(({ id }) => id !== scene.storage?.id),
    });
}
