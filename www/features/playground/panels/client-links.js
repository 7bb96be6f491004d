// The links between one client and the nodes, as a form.

import { html } from "../../../lib/dom.js";
import { choice, tick } from "../../../lib/fields.js";
import { openDialog, redrawDialog } from "../../../lib/dialog.js";
import { clientCuts } from "../../../run/clients.js";

/** @typedef {import("../../../run/session/playground.js").Part<"act" | "player">} Session */

/** @param {Session} session @param {number} client */
export function openClientLinks(session, client) {
  const choose = (/** @type {number} */ other) => {
    client = other;
    redrawDialog();
  };
  openDialog(
    "Links of a client",
    () =>
      html`<h1>Links of a client</h1>
        <section>${drawClientLinks(session, client, choose)}</section>`,
  );
}

/** @param {Session} session @param {number} client @param {(client: number) => void} choose */
export function drawClientLinks(session, client, choose) {
  const { player } = session;
  const { nodes, clients } = player.frame();
  const cut = clientCuts(player.simulation.clients()).get(client) ?? [];
  const mend = () => session.act({ do: "mend_client", client });
  const change = (/** @type {number} */ node, /** @type {boolean} */ isCut) => {
    // No action mends a single link of a client, so the others are cut again.
    const lost = cut.filter((other) => other !== node);
    if (isCut) session.act({ do: "cut_client", client, nodes: [node] });
    else if (lost.length === 0) mend();
    else session.act({ do: "mend_client", client }, { do: "cut_client", client, nodes: lost });
  };
  // A run without clients gets client 0 with the first cut.
  /** @type {[string, string][]} */
  const names = Array.from({ length: Math.max(1, clients) }, (_, id) => [String(id), `client ${id}`]);
  return html`<p>
      ${choice("Client", String(client), names, (id) => choose(Number(id)))}
      <span class="soft">A tick cuts the client off from that node.</span>
    </p>
    <div class="picks" role="group" aria-label="Nodes that the client cannot reach">
      ${Array.from({ length: nodes }, (_, node) => tick(`node ${node}`, cut.includes(node), (on) => change(node, on)))}
    </div>
    <div class="actions">
      <button ?disabled=${cut.length === 0} @click=${mend}>Reconnect the client</button>
    </div>`;
}
