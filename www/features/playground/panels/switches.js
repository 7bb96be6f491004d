// What acts on a run besides the user: traffic, random faults, held messages, and a ready scenario's script and clients.

import { openDialog } from "../../../lib/dialog.js";
import { byId, html, nothing } from "../../../lib/dom.js";
import { tick } from "../../../lib/fields.js";
import { capital, counted, duration } from "../../../lib/format.js";
import { holdsAll } from "../../../run/controls/verbs.js";
import { scriptSentence } from "../../../run/words/script-words.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "act" | "keepScript" | "own" | "player" | "runClients" | "setSwitch" | "view"
 * >} Session
 */
/** @typedef {{ label: string, help: string, isOn: boolean, set: (on: boolean) => void }} Switch */

/** Whether every message waits until the user delivers it. @param {Player} player */
export const holdsMessages = ({ scenario, now }) => holdsAll(scenario, now);

/** @param {Session} session @returns {Switch[]} */
export function switchesOf(session) {
  const { player, view } = session;
  const own = player.isOwn ? session.own : null;
  const ofCluster = (
    /** @type {"traffic" | "faults"} */ name,
    /** @type {string} */ label,
    /** @type {string} */ help,
  ) =>
    own && {
      ...{ label, help, isOn: own.switches[name] },
      set: (/** @type {boolean} */ on) => session.setSwitch(name, on),
    };
  return [
    view.play?.traffic && ofCluster("traffic", "Traffic", "Another client keeps sending requests."),
    ofCluster("faults", "Random faults", "Nodes crash and links break now and then."),
    {
      label: "Hold all messages",
      help: "Each message waits until you click it.",
      isOn: holdsMessages(player),
      set: (/** @type {boolean} */ on) => void session.act({ do: "manual", on }),
    },
  ].filter((each) => !!each);
}

/** The line below the picture names everything that acts by itself, with its switch. @param {Session} session */
export function drawSwitches(session) {
  if (!session.player.touched) return nothing;
  const on = switchesOf(session).filter(({ isOn }) => isOn);
  const turnOff = (/** @type {Switch} */ { set }) => {
    set(false);
    // The box disappears, and the menu has the same switch.
    byId("more").focus();
  };
  return html`${session.player.isOwn ? nothing : drawScript(session)}
  ${on.map((each) => html`<button class="chip" title=${each.help} aria-label=${`Switch off: ${each.label}`} @click=${() => turnOff(each)}>${each.label} <span aria-hidden="true">✕</span></button>`)}`;
}

/** @param {Session} session */
function drawScript(session) {
  const { remainingScript } = session.player;
  const { count, clients } = remainingScript;
  if (count === 0 && clients === 0) return nothing;
  const script = scriptSentence(remainingScript, session.player.frame().everyNode());
  const asking = automaticClients(session).filter(({ is_paused }) => !is_paused).length;
  const traffic =
    asking > 0
      ? `${capital(counted(asking, "automatic client"))} ${asking === 1 ? "keeps" : "keep"} asking.`
      : "";
  return html`${count > 0 ? scriptSwitch(session) : clientsSwitch(session)}
    <button id="script" class="link" aria-haspopup="dialog" @click=${() => openScript(session)}>
      ${`${script} ${traffic}`.trim() || "They are paused."}
    </button>`;
}

/** @param {Session} session */
const automaticClients = ({ player }) => player.clients.filter(({ is_automatic }) => is_automatic);

/** @param {Session} session */
const scriptSwitch = (session) =>
  tick("Run the script", session.player.remainingScript.isOn, (on) => session.keepScript(on));

/** @param {Session} session */
function clientsSwitch(session) {
  const isOn = automaticClients(session).some(({ is_paused }) => !is_paused);
  return tick("Run the clients", isOn, (on) => session.runClients(on));
}

/** @param {Session} session */
function openScript(session) {
  openDialog("The rest of this scenario", () => {
    const { isOn, count, entries, clients } = session.player.remainingScript;
    const script = html`<section>
      ${scriptSwitch(session)}
      <p class="soft">
        ${isOn ? "From now on, the script will:" : "Your action has stopped the script. From now on, it would:"}
      </p>
      <dl class="facts">
        ${entries.map(
          ({ in_ms, text }) =>
            html`<dt>${in_ms > 0 ? `in ${duration(in_ms)}` : "at once"}</dt>
              <dd>${text}</dd>`,
        )}
      </dl>
      ${count > entries.length ? html`<p>And ${counted(count - entries.length, "more action")}.</p>` : nothing}
    </section>`;
    const automatic = html`<section>
      ${clientsSwitch(session)}
      <p class="soft">
        This scenario has ${counted(clients, "automatic client")}. Such a client sends request after request
        until you pause it.
      </p>
    </section>`;
    return html`<div class="switches">
      <h1>The rest of this scenario</h1>
      ${count > 0 ? script : nothing} ${clients > 0 ? automatic : nothing}
    </div>`;
  });
}
