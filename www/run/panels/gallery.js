// The gallery of ready scenarios, and the panel about the one that is shown.

import { openDialog } from "../../lib/dialog.js";
import { html, nothing } from "../../lib/dom.js";
import { errorWords, notice } from "../../lib/notices.js";
import { withTerms } from "../../lib/terms.js";
import { galleryGroups, prepareSteps } from "../story/lessons.js";
import { lessonThumbnail } from "../thumbnail.js";
import { drawRules } from "./rules.js";
import { Search } from "./search.js";

/** @param {RunPage} run */
export function openGallery(run) {
  const { player, lessons, view } = run;
  player.pause();
  /** @type {Search | undefined} */
  let search;
  openDialog("Scenarios", (close, redraw) => {
    search ??= new Search(run.info.name, redraw, close);
    const card = (/** @type {Lesson} */ lesson) => {
      const open = () => {
        close();
        prepareSteps([lesson]).then(
          () => run.isShown && run.player === player && run.openLesson(lesson.name),
          (error) => notice(errorWords(error), { bad: true }),
        );
      };
      return html`<li>
        <button
          data-lesson=${lesson.name}
          aria-current=${lesson.name === run.lesson ? "true" : nothing}
          @click=${open}
        >
          ${lessonThumbnail(lesson)} <span>${lesson.scenario.title ?? lesson.name}</span>
        </button>
      </li>`;
    };
    return html`<div id="gallery">
      <h1>${view.title}: scenarios</h1>
      ${search.draw(nothing)}
      ${[...(search.isAsked ? [] : galleryGroups(lessons))].map(
        ([title, group]) =>
          html`<section>
            <h2>${title}</h2>
            <ul class="lessons">
              ${group.map(card)}
            </ul>
          </section>`,
      )}
    </div>`;
  });
}

/** @type {Panel} */
export function drawAbout(run) {
  const { player, director, view } = run;
  return html`<h2>About this run</h2>
    <p>${withTerms(player.scenario.about || "This run has no description.", view.terms)}</p>
    ${drawRules(run, director.lesson?.rules ?? [])}`;
}
