// The gallery: the user's own cluster, and the ready scenarios.

import { Grid3x3, Vote } from "lucide";
import { openDialog, redrawDialog } from "../../../lib/dialog.js";
import { html, nothing } from "../../../lib/dom.js";
import { icon } from "../../../lib/icons.js";
import { errorWords, noticeError } from "../../../lib/notices.js";
import { savedLessons } from "../../../common/lesson/saved.js";
import { currentVisit, navigate } from "../../../run/links/address-bar.js";
import { hasPositions, ownHash, positionHash, routeHash } from "../../../run/links/route.js";
import { OWN_TITLE } from "../../../run/play/scenario.js";
import { galleryGroups, prepareSteps } from "../../../run/story/lessons.js";
import { lessonThumbnail, ownThumbnail } from "../../../run/slides/thumbnail.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "director" | "fetchLessons" | "info" | "lessons" | "openLesson" | "own" | "player" | "view"
 * >} Session
 */

/** @param {Session} session */
export function openGallery(session) {
  const { player, view, info, own, director } = session;
  let isFirstDraw = true;
  /** @type {import("../../../common/lesson/gallery.js").SavedSection | undefined} */
  let saved;
  let wrong = "";
  const fail = (/** @type {unknown} */ error) => {
    wrong = errorWords(error);
    redrawDialog();
  };
  if (session.lessons.length === 0) session.fetchLessons().then(redrawDialog, fail);
  openDialog("Scenarios", (close, redraw) => {
    if (isFirstDraw && savedLessons(info.name).length > 0)
      import("../../../common/lesson/gallery.js").then(({ SavedSection }) => {
        saved = new SavedSection(director, close, redraw);
        redraw();
      }, fail);
    isFirstDraw = false;
    const card = (/** @type {Lesson} */ lesson) => {
      const open = () => {
        close();
        const visit = currentVisit();
        prepareSteps([lesson]).then(
          () => visit === currentVisit() && session.openLesson(lesson),
          noticeError,
        );
      };
      return html`<li>
        <button
          data-lesson=${lesson.name}
          aria-current=${lesson.name === director.lesson?.name ? "true" : nothing}
          @click=${open}
        >
          ${lessonThumbnail(lesson)} <span>${lesson.scenario.title ?? lesson.name}</span>
        </button>
      </li>`;
    };
    const openOwn = () => {
      close();
      location.hash = ownHash(info.name);
    };
    const ownCard = () =>
      html`<li>
        <button id="own-cluster" aria-current=${player.isOwn ? "true" : nothing} @click=${openOwn}>
          ${ownThumbnail(view)} <span><b>${OWN_TITLE}</b></span>
        </button>
      </li>`;
    const openBoard = () => {
      close();
      location.hash = positionHash(info.name);
    };
    const openElection = () => {
      close();
      navigate(routeHash("raft", { cluster: "new", nodes: "5" }));
    };
    const groups = [...galleryGroups(session.lessons)];
    return html`<div id="gallery">
      <h1 tabindex="-1" autofocus>${view.title}: scenarios</h1>
      <div class="gallery-starts">
        ${hasPositions(info.name) ? html`<button id="own-position" @click=${openBoard}>${icon(Grid3x3)} Set up a position</button>` : nothing}
        ${info.name === "raft" ? html`<button @click=${openElection}>${icon(Vote)} The first election of five</button>` : nothing}
      </div>
      ${groups.map(
        ([title, group], k) =>
          html`<section>
              <h2>${title}</h2>
              <ul class="lessons">
                ${k === 0 && own ? ownCard() : nothing} ${group.map(card)}
              </ul>
            </section>
            ${k === 0 ? saved?.draw() : nothing}`,
      )}
      <p class="lesson-file">
        To add your own, act in any run, and press “Share” and “Make a lesson”, or
        <label>open a lesson file<input class="hidden" type="file" multiple /></label>.
      </p>
      ${wrong ? html`<p class="wrong" role="alert">${wrong}</p>` : nothing}
    </div>`;
  });
}
