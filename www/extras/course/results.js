// Shows a learner's export to a teacher.

import { LANGUAGES, readWorks } from "../../exercises/common/work.js";
import { html, nothing } from "../../lib/dom.js";
import { fieldsOf, isInteger } from "../../lib/unchecked.js";
import { answersOf } from "./progress.js";
import { answersWithPuzzles, shortestKey } from "./puzzle/solved.js";
import { earlierWords, standingWords } from "./standing.js";

/** A file that a learner has exported. The fields of `value` are unchecked. @typedef {{ name: string, value: Record<string, unknown>, exercises: string }} Results */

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

/** The sentences about the code in an export. Throws a sentence if that is damaged. @param {Results["value"]} value */
export async function exercisesIn(value) {
  if (Object.keys(fieldsOf(value.works)).length === 0) return "";
  // A reader of the course needs none of this.
  const { exercises } = await import("../../exercises/workbench/kept-code.js");
  const { fetchExercise } = await import("../../exercises/workbench/fetch-exercise.js");
  const { storedResult } = await import("../../exercises/common/exported.js");
  const ids = (await exercises()).map(({ id }) => id);
  const { works, left } = readWorks(JSON.stringify(value), ids);
  const results = (await Promise.all(Object.keys(works).map(fetchExercise))).flatMap((exercise) =>
    LANGUAGES.filter((language) => works[exercise.id][language]).map(
      (language) => `${exercise.id} in ${language}: ${storedResult(works, exercise, language)}`,
    ),
  );
  const caveat = "The student’s browser has stored these results. Only the grader checks the code.";
  return [results.length > 0 ? `Exercises: ${results.join("; ")}. ${caveat}` : "", ...left].join(" ");
}

/** @param {Results} results @param {import("./chapters.js").Listed[]} listed @param {() => void} take */
export function drawResults(results, listed, take) {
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
    ${results.exercises ? html`<p>${results.exercises}</p>` : nothing}
    <button @click=${take}>Add this to my work</button>
  </section>`;
}
