// A run of "Six ways to agree" in the playground: the links to its row, and the way on.

import { ArrowLeft } from "lucide";
import { html, nothing } from "../../../lib/dom.js";
import { icon } from "../../../lib/icons.js";
import { SYSTEMS, TITLES } from "../../../run/catalog/titles.js";
import { routeHash } from "../../../run/links/route.js";

/** @import { Situation } from "../../../run/session/playground.js" */
/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "director" | "info" | "play" | "player" | "seek" | "situation"
 * >} Session
 */

const TABLE_NAME = "Six ways to agree";

/** @param {Session} session */
export function drawSituation({ situation, info }) {
  if (!situation) return nothing;
  const fields = { situation: situation.name };
  const link = (/** @type {string} */ system) =>
    html`<a href=${routeHash(system, fields)} aria-current=${system === info.name ? "true" : nothing}
      >${TITLES[system]}</a
    >`;
  return html`<nav aria-label="The same situation in other systems">
    <a href=${routeHash("six-ways", fields)} aria-label=${TABLE_NAME}
      >${icon(ArrowLeft)}<span>${TABLE_NAME}</span></a
    >
    ${SYSTEMS.filter((system) => situation.cells[system].until_ms).map(link)}
  </nav>`;
}

/** Once the outcome is seen, it offers the way to the row's chapter or experiment. @param {Session} session @param {Situation} situation */
export function drawSituationRecap(session, { cells, deeper }) {
  const { also: onward = deeper } = cells[session.info.name];
  if (!session.director.hasReachedTour) return nothing;
  const replay = () => {
    session.seek(session.player.scenario.open_ms ?? 0);
    session.play();
  };
  return html`<a href=${onward.href}>${onward.label}</a>
    <button class="link" @click=${replay}>Watch again</button>`;
}
