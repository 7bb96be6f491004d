// The row above the headline: the protocol, the scenario, the size, the choice of picture, and Present, Share and Help.

import { ChevronDown, Info } from "lucide";
import { html, nothing } from "../../../lib/dom.js";
import { icon } from "../../../lib/icons.js";
import { menuButton } from "../../../lib/menu.js";
import { withTerms } from "../../../lib/terms.js";
import { ownHash, routeHash } from "../../../run/links/route.js";
import { OWN_TITLE } from "../../../run/play/scenario.js";
import { drawPictureChoice, pictureChoices } from "../../../run/panels/picture-choice.js";
import { TITLES, hasOwnCluster } from "../../../run/catalog/titles.js";
import { PANEL_LABELS } from "../layout.js";
import { openGallery } from "./gallery.js";
import { drawSize } from "./size.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "act" | "canAct" | "director" | "fetchLessons" | "info" | "lessons" | "openLesson" | "own" | "picture" |
 *   "changeSetup" | "player" | "showPicture" | "situation" | "view"
 * >} Session
 */

/** @param {Session} session @param {import("../layout.js").PanelSwitch} about */
export function drawCrumbs(session, about) {
  const { view, player, lessons, situation } = session;
  const lesson = session.director.lesson?.name;
  /** The same kind of run in another protocol. @param {string} name */
  const hashOf = (name) => {
    if (situation?.cells[name]?.until_ms) return routeHash(name, { situation: situation.name });
    return (player.isOwn && hasOwnCluster(name) ? ownHash : routeHash)(name);
  };
  // Exercises and links open users' code.
  const protocols = () =>
    Object.entries(TITLES)
      .filter(([name]) => name !== "custom")
      .map(([name, label]) => ({
        label,
        run: () => void (location.hash = hashOf(name)),
      }));
  const aboutButton = html`<button
    class="quiet about-button"
    title=${PANEL_LABELS.about}
    aria-expanded=${about.isOpen()}
    @click=${about.toggle}
  >
    ${icon(Info)}<span>About this run</span>
  </button>`;
  const named = lessons.find(({ name }) => name === lesson)?.scenario.title ?? player.scenario.title;
  // A link or a file from an own cluster opens as a copy.
  const title = player.isOwn || !named ? "Scenarios" : named === OWN_TITLE ? "A shared cluster" : named;
  return html`${menuButton(withTerms(view.title), protocols, { kind: "quiet", title: "Protocols", id: "protocols" })}
    <button id="scenarios" class="quiet" aria-haspopup="dialog" @click=${() => openGallery(session)}>
      <span>${title}</span> ${icon(ChevronDown)}
    </button>
    ${drawSize(session)} ${player.scenario.about || lesson || player.isOwn ? aboutButton : nothing}`;
}

/** @param {Session} session */
export function drawPictures(session) {
  const pictures = pictureChoices(session);
  const choose = (/** @type {string} */ name) => session.showPicture(name);
  // A phone has room only for a menu, and one's own cluster has enough other controls.
  const items = () => pictures.map(([name, label]) => ({ label, run: () => choose(name) }));
  const [, shown] = pictures.find(([name]) => name === session.picture) ?? pictures[0];
  const menu = menuButton(shown, items, { kind: "quiet", title: "Pictures" });
  if (session.player.isOwn) return menu;
  return [drawPictureChoice(session, session.picture, choose, "The run as a space-time diagram (t)"), menu];
}

/** @param {Record<"present" | "share" | "help", () => void>} commands */
export const drawTools = ({ present, share, help }) =>
  html`<button class="quiet" @click=${present}>Present</button>
    <button class="quiet" @click=${share}>Share</button>
    <button class="quiet" @click=${help}>Help</button>`;
