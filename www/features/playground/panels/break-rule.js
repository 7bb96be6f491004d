// The dialog that leaves a rule out of the user's own cluster.

import { openDialog } from "../../../lib/dialog.js";
import { html, nothing } from "../../../lib/dom.js";
import { capital } from "../../../lib/format.js";
import { routeHash } from "../../../run/links/route.js";
import { notice } from "../../../lib/notices.js";
import { CHANGE, codeHash, compareRule } from "./rules.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "director" | "info" | "openLesson" | "pause" | "player" | "replay" | "view"
 * >} Session
 */

/** @param {View} view */
export const breakableRules = ({ options }) => options.find(({ name }) => name === "mutant")?.choices ?? [];

/** @param {Session} session */
export function openBreakRule(session) {
  const { player, view, info } = session;
  const { mutant = null } = /** @type {ProtocolOptions} */ (player.scenario.options ?? {});
  const code = codeHash(session);
  openDialog("Break a rule", (close) => {
    const choose = (/** @type {string | null} */ name) => {
      close();
      const wrong = name === mutant ? "" : session.replay({ options: { mutant: name } });
      if (wrong) notice(wrong, { bad: true });
    };
    const row = (/** @type {import("../../../types.js").Named} */ { name, label, help }) =>
      html`<li>
        <button aria-pressed=${name === mutant} @click=${() => choose(name)}>
          <span><b>${capital(label)}</b> <span class="soft">${help}</span></span>
        </button>
        <a href=${routeHash(info.name, { counterexample: name })} aria-label=${`See it fail: ${label}`}
          >See it fail</a
        >
      </li>`;
    return html`<h1>Break a rule</h1>
      <p class="soft">
        Choose a bug. Synod replays your actions with it, and you can try to make the cluster fail.
        ${code ? html`Or write a bug of your own: <a class="soft" href=${code}>${CHANGE}</a>.` : nothing}
      </p>
      ${
        mutant
          ? html`<div class="actions">
              <button class="primary" @click=${() => choose(null)}>Put the rule back</button>
              <button @click=${() => void compareRule(session)}>With and without the rule</button>
            </div>`
          : nothing
      }
      <ul class="found">
        ${breakableRules(view).map(row)}
      </ul>`;
  });
}
