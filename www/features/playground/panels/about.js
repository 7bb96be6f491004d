// The panel "About this run".

import { drawFacts, drawLinks } from "../../../common/systems/home.js";
import { html, nothing } from "../../../lib/dom.js";
import { tick } from "../../../lib/fields.js";
import { withTerms } from "../../../lib/terms.js";
import { routeHash } from "../../../run/links/route.js";
import { startAgain } from "../own.js";
import { canEditPosition, editPosition } from "../position.js";
import { PROTOCOLS } from "../../../run/catalog/titles.js";
import { openGallery } from "./gallery.js";
import { drawRequirements } from "./requirements.js";
import { drawRules } from "./rules.js";
import { switchesOf } from "./switches.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "act" | "caption" | "deleteBranch" | "director" | "fetchLessons" | "hash" | "info" | "keepScript" |
 *   "lessons" | "link" | "openLesson" | "openOwn" | "own" | "pause" | "player" |
 *   "renameBranch" | "runClients" | "setSwitch" | "showBranch" | "startAgain" | "view"
 * >} Session
 */

/** @param {Session} session */
export function drawAbout(session) {
  const { player, director, view } = session;
  if (session.player.isOwn) return drawOwn(session);
  return html`<h2>About this run</h2>
    <p>${withTerms(player.scenario.about || "This run has no description.", view.terms)}</p>
    ${drawRules(session, director.lesson?.rules ?? [])} ${drawHome(session)}
    ${drawRequirements(session.info.name)}`;
}

/**
 * What the system is, if it has a home.
 * @param {Session} session
 * @param {unknown} [between] follows the links, so that it is in sight without scrolling
 */
function drawHome(session, between = nothing) {
  const { name } = session.info;
  const { title, home } = PROTOCOLS[name];
  if (!home) return between;
  const instead = {
    Scenarios: html`<button class="link" @click=${() => openGallery(session)}>Scenarios</button>`,
    ...(session.player.isOwn && { Cluster: nothing }),
  };
  return html`<section>
      <h3>${title}</h3>
      <p>${home.purpose}</p>
      ${drawLinks(name, home, instead)}
      <a class="compare-systems" href=${routeHash("six-ways")}>Compare the six systems</a>
    </section>
    ${between}
    <section>
      <h3>How it works</h3>
      ${drawFacts(home)}
    </section>`;
}

/** @param {Session} session */
function drawOwn(session) {
  const { view, info } = session;
  const { tries, exercise } = PROTOCOLS[info.name];
  const position = html`<li>
    Ask what can still happen:
    <button class="link" @click=${() => editPosition(session)}>Edit position</button>
  </li>`;
  const toTry = html`<section class="tries">
    <h3>Things to try</h3>
    <p>This cluster is yours. It has no script and no end, and a reload keeps it.</p>
    <ul>
      ${tries?.map((words) => html`<li>${withTerms(words, view.terms)}</li>`)}
      ${canEditPosition(session) ? position : nothing}
      ${exercise ? html`<li><a href=${routeHash("exercises", { lesson: exercise })}>Write the protocol yourself</a></li>` : nothing}
    </ul>
  </section>`;
  return html`<h2>About this run</h2>
    ${drawHome(session, toTry)}
    <section class="switches">
      <h3>Switches</h3>
      ${switchesOf(session).map(({ label, help, isOn, set }) =>
        tick(html`<span>${label} <small class="soft">${help}</small></span>`, isOn, set),
      )}
    </section>
    <div class="actions"><button @click=${() => startAgain(session)}>Start again</button></div>
    ${drawRequirements(info.name)}`;
}
