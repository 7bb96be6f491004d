// What a teacher prints: a page for each sheet, and the answer key.

import { unsafeHTML } from "lit-html/directives/unsafe-html.js";
import { guard, html, nothing } from "../../../lib/dom.js";
import { positionSvg } from "../../../common/position/paint.js";
import { TITLES } from "../../../run/catalog/titles.js";
import { LEVELS, RISING } from "./address.js";
import { shownHash } from "./hidden-seed.js";
import { answerWords, askedMark, isPointed, partsOf, solvedMark } from "./marks.js";
import { assumptionsOf } from "./notes.js";

/** @import { BoardMark, Look } from "../../../common/position/types" */
/** @import { Order, Task } from "./types" */

/** The room of a picture on a sheet and in the key, in the picture's units. The paper's column gives its width. */
const ROOMS = { sheet: { width: 450, height: 212 }, key: { width: 350, height: 216 } };

/** @param {Look} look @param {Task} task @param {BoardMark} mark @param {Size} room */
const drawPicture = (look, task, mark, room) =>
  html`<div style="aspect-ratio: ${room.width} / ${room.height}">
    ${unsafeHTML(positionSvg({ look, sheet: look.sheetOf(task.position), mark }, room))}
  </div>`;

/** A sheet does not show the seed, because that would open the key. @param {Look} look @param {Task[]} tasks @param {number} number */
export const drawSheet = (look, tasks, number) =>
  html`<article class="quiz-paper quiz-sheet">
    <header>
      <h2>${TITLES[look.protocol]}: sheet ${number}</h2>
      <p class="quiz-name">Name</p>
    </header>
    <p class="quiz-small">${assumptionsOf(look, tasks)}</p>
    <ol>
      ${tasks.map(
        (task, place) =>
          html`<li>
            <h3>${place + 1}. ${promptOf(task)}</h3>
            ${drawPosition(look, task)} ${drawBoxes(task)}
          </li>`,
      )}
    </ol>
  </article>`;

/** The store's vectors would be too small in a picture of this size, so they are text. @param {Look} look @param {Task} task */
const drawPosition = (look, task) =>
  look.protocol === "kv"
    ? html`<p class="quiz-lines">${task.text.trim()}</p>`
    : drawPicture(look, task, askedMark(task), ROOMS.sheet);

/** How to answer with a pen. @param {Task} task */
function drawBoxes(task) {
  const boxes = task.choices.filter((choice) => partsOf(choice).length === 0);
  const how = task.several ? "Circle each of them." : "Circle it.";
  return html`<p class="quiz-boxes">
    ${isPointed(task) ? html`<i>${how}</i>` : nothing}
    ${boxes.map(({ label }) => html`<span>${label}</span>`)}
  </p>`;
}

/** The key: all answers in one table, and then the reasons, sheet by sheet. @param {Look} look @param {Order} order @param {Task[][]} sheets */
export const drawKey = (look, order, sheets) =>
  html`<article class="quiz-paper quiz-overview">
      <header>
        <h2>${TITLES[look.protocol]}: answer key</h2>
        <p>${order.level ? LEVELS[order.level] : RISING}, seed ${order.seed}</p>
      </header>
      <table>
        <thead>
          <tr>
            <th scope="col">Sheet</th>
            ${sheets[0].map((_, place) => html`<th scope="col">${place + 1}.</th>`)}
          </tr>
        </thead>
        <tbody>
          ${sheets.map(
            (tasks, k) =>
              html`<tr>
                <th scope="row"><a href=${shownHash({ order: { ...order, sheet: k + 1 } })}>${k + 1}</a></th>
                ${tasks.map((task) => html`<td>${answerWords(task, task.solution.picked)}</td>`)}
              </tr>`,
          )}
        </tbody>
      </table>
    </article>
    ${sheets.map((tasks, k) => guard([tasks], () => drawReasons(look, tasks, k + 1)))}`;

/** @param {Look} look @param {Task[]} tasks @param {number} number */
const drawReasons = (look, tasks, number) =>
  html`<article class="quiz-paper quiz-reasons">
    <header><h2>${TITLES[look.protocol]}: key to sheet ${number}</h2></header>
    <ol>
      ${tasks.map((task, place) => {
        const { picked, remarks, wrong_rule } = task.solution;
        return html`<li>
          ${drawPicture(look, task, solvedMark(task), ROOMS.key)}
          <div>
            <h3>${place + 1}. ${promptOf(task)} <mark>${answerWords(task, picked)}</mark></h3>
            <p>${remarks.map(({ claim, why }) => html`<b>${claim}.</b> ${why} `)}</p>
            ${
              wrong_rule
                ? html`<p>
                    <i>The misconception that fails here: <q>${wrong_rule}</q></i>
                  </p>`
                : nothing
            }
          </div>
        </li>`;
      })}
    </ol>
  </article>`;

/** At the start of a line, the end of “nodes 0 and 1.” would read as a question's number. @param {Task} task */
const promptOf = ({ prompt }) => prompt.replaceAll(/ (?=\d+\. )/g, "\u00a0");
