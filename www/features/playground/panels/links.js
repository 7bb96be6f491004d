// The links of the cluster as a form: cut one, one way or both, slow one, or cut the cluster in two.

import { html, nothing } from "../../../lib/dom.js";
import { choice, nodeOptions, tick } from "../../../lib/fields.js";
import { listed } from "../../../lib/format.js";
import { clientCuts } from "../../../run/clients.js";
import { slowVerb } from "../../../run/controls/verbs.js";
import { drawClientLinks } from "./client-links.js";
import { openDialog, redrawDialog } from "../../../lib/dialog.js";

/** @typedef {import("../../../run/session/playground.js").Part<"act" | "menuContext" | "player" | "selection">} Session */

/** A button names the nodes of each side where there are no more than this. */
const NAMED_MAX = 12;

/** @param {Session} session @param {number} [from] the node whose links are listed first */
export function openLinks(session, from = session.selection.node) {
  let looked = { from, side: /** @type {number[]} */ ([]), client: 0 };
  openDialog("Links", () =>
    drawLinks(session, looked, (change) => {
      looked = { ...looked, ...change };
      redrawDialog();
    }),
  );
}

/**
 * @param {Session} session
 * @param {{ from: number, side: number[], client: number }} looked the node and the client whose links are listed, and the
 *   nodes that are to be cut off together
 * @param {(looked: { from?: number, side?: number[], client?: number }) => void} look
 */
function drawLinks(session, { from, side, client }, look) {
  const { player } = session;
  const frame = player.frame();
  const all = Array.from({ length: frame.nodes }, (_, id) => id);
  const cuts = new Set(frame.everyCut().map((cut) => cut.join()));
  const rest = all.filter((id) => !side.includes(id));
  const pick = (/** @type {number} */ id, /** @type {boolean} */ on) =>
    look({ side: all.filter((other) => (other === id ? on : side.includes(other))) });
  const way = (/** @type {number} */ a, /** @type {number} */ b) => {
    const cut = cuts.has(`${a},${b}`);
    return tick(`${a} → ${b}`, cut, () =>
      session.act({ do: cut ? "mend" : "cut", from: a, to: b, one_way: true }),
    );
  };
  const sides =
    all.length > NAMED_MAX
      ? `Cut ${side.length} from ${rest.length}`
      : `Cut ${listed(side)} from ${listed(rest)}`;
  const apart = side.length > 0 && rest.length > 0;
  return html`<h1>Links</h1>
    <p class="soft">Messages on a cut link are lost. Lines in the picture show the cuts.</p>
    <section>
      <h2>Cut the cluster in two</h2>
      <div class="picks" role="group" aria-label="Nodes on one side">
        ${all.map((id) => tick(id, side.includes(id), (on) => pick(id, on)))}
      </div>
      <div class="actions">
        <button
          class="primary"
          ?disabled=${!apart}
          @click=${() => session.act({ do: "partition", groups: [side, rest] })}
        >
          ${apart ? sides : "Choose the nodes of one side"}
        </button>
        <button
          ?disabled=${cuts.size + clientCuts(player.simulation.clients()).size === 0}
          @click=${() => session.act({ do: "heal" })}
        >
          Heal all links
        </button>
      </div>
    </section>
    <section>
      <h2>Links of one node</h2>
      <p>
        ${choice("Node", from, nodeOptions(all.length), (id) => look({ from: Number(id) }))}
        <span class="soft">A tick cuts that direction, or slows both.</span>
      </p>
      <ul class="links">
        ${all
          .filter((id) => id !== from)
          .map((id) => {
            const both = cuts.has(`${from},${id}`) && cuts.has(`${id},${from}`);
            const slow = slowVerb(session.menuContext.moment, from, id);
            return html`<li>
              <span>node ${id}</span> ${way(from, id)} ${way(id, from)}
              ${tick(html`slow<span class="hidden"> between ${from} and ${id}</span>`, slow.id === "normal", () => session.act(...slow.intent))}
              <button @click=${() => session.act({ do: both ? "mend" : "cut", from, to: id })}>
                ${both ? "Heal" : "Cut"}<span class="hidden"> between ${from} and ${id}</span>
              </button>
            </li>`;
          })}
      </ul>
      ${all.length < 2 ? html`<p class="soft">There is no other node.</p>` : nothing}
    </section>
    <section>
      <h2>Links of one client</h2>
      ${drawClientLinks(session, client, (client) => look({ client }))}
    </section>`;
}
