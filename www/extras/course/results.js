// Shows a learner's export to a teacher.

import { html, nothing } from "../../lib/dom.js";
import { counted } from "../../lib/format.js";
import { fieldsOf, isInteger } from "../../lib/unchecked.js";
import { answersOf } from "./progress.js";
import { answersWithPuzzles, shortestKey } from "./puzzle/solved.js";
import { earlierWords, standingWords } from "./standing.js";

/** A file that a learner has exported. Its fields are unchecked. @typedef {{ name: string, value: Record<string, unknown> }} Results */

/** @param {Results} results @param {string} chapter */
const earlierIn = ({ value }, chapter) =>
  new Set([fieldsOf(value.earlier)[chapter]].flat().filter(isInteger));

/** @param {import("./progress.js").Answers} answers */
function missesWords(answers) {
  const missed = Object.entries(answers).filter(([, answer]) => answer?.misses);
  return missed.map(([step, answer]) => `${step}: ${answer?.misses}`).join(", ");
}

/** One row for each chapter, also for those from a teacher's files. @param {Results} results @param {import("./chapters.js").Listed[]} listed */
function rowsOf(results, listed) {
  const all = fieldsOf(results.value.chapters);
  const known = listed.map(({ name, chapter }) => {
    const answers = answersWithPuzzles(name, chapter, all);
    const now = Object.keys(answers).length > 0 ? standingWords(chapter, answers) : "not begun";
    const earlier = earlierWords(chapter, (old) => earlierIn(results, old));
    return [chapter.title, [now, earlier].filter(Boolean).join(". "), missesWords(answers)];
  });
  const others = Object.keys(all)
    .filter((name) => !listed.some((each) => each.name === name))
    .map((name) => {
      const answers = answersOf(name, all);
      const done = Object.keys(answers).filter(
        (step) => answers[step]?.done && !answers[shortestKey(step)]?.done,
      );
      return [name, `Done: ${done.join(", ") || "no step"}`, missesWords(answers)];
    });
  return [...known, ...others];
}

/** @param {Results} results */
const exercisesIn = ({ value }) =>
  Object.entries(fieldsOf(value.works)).flatMap(([exercise, works]) =>
    Object.entries(fieldsOf(works)).map(([language, work]) => {
      const { passed } = fieldsOf(work);
      return `${exercise} in ${language}, ${counted(Array.isArray(passed) ? passed.length : 0, "check")} passed`;
    }),
  );

/** @param {Results} results @param {import("./chapters.js").Listed[]} listed @param {() => void} take */
export function drawResults(results, listed, take) {
  const exercises = exercisesIn(results);
  return html`<section class="course-results" aria-label="Results" tabindex="-1">
    <h2>Results in ${results.name}</h2>
    <table>
      <thead>
        <tr>
          <th>Chapter</th>
          <th>Progress</th>
          <th>Wrong answers</th>
        </tr>
      </thead>
      <tbody>
        ${rowsOf(results, listed).map(
          (cells) =>
            html`<tr>
              ${cells.map((cell) => html`<td>${cell}</td>`)}
            </tr>`,
        )}
      </tbody>
    </table>
    ${exercises.length > 0 ? html`<p>Exercises: ${exercises.join("; ")}.</p>` : nothing}
    <button @click=${take}>Add this to my work</button>
  </section>`;
}
