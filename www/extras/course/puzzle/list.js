// The list of puzzles, by level, with the learner's progress.

import { Check } from "lucide";
import { html, nothing } from "../../../lib/dom.js";
import { fileButton } from "../../../lib/fields.js";
import { capital, counted } from "../../../lib/format.js";
import { icon } from "../../../lib/icons.js";
import { routeHash } from "../../../run/links/route.js";
import { TITLES } from "../../../run/catalog/titles.js";
import { puzzleAddress } from "./files.js";
import { LEVELS, shortestOf } from "./format.js";
import { standingOf } from "./solved.js";

/** @typedef {{ name: string, puzzle: import("./format.js").Puzzle }} Listed */

/** The shortest known solutions of each level. @type {Record<string, string>} */
const MOVES = { easy: "one move", medium: "two moves", hard: "three moves or more" };

/** @param {Listed} listed */
function drawCard({ name, puzzle }) {
  const { isSolved, isShortest } = standingOf(name);
  const moves = counted(shortestOf(puzzle), "move");
  const solved = html`<em
    >${icon(Check)} ${isShortest ? `Solved in ${moves}` : `Solved. It can be done in ${moves}`}</em
  >`;
  return html`<li>
    <a href=${puzzleAddress(name)}>
      <b>${puzzle.title}</b> <span>${puzzle.task}</span>
      <i>${TITLES[puzzle.run.protocol]} · ${isSolved ? solved : moves}</i>
    </a>
  </li>`;
}

/**
 * @param {Listed[]} puzzles
 * @param {string} protocol lists only the puzzles of this one, if it has any
 */
export function drawPuzzles(puzzles, protocol) {
  const chosen = puzzles.filter(({ puzzle }) => puzzle.run.protocol === protocol);
  const all = chosen.length > 0 ? chosen : puzzles;
  const unsolved = all.filter(({ name }) => !standingOf(name).isSolved);
  const solved = all.length - unsolved.length;
  const levels = LEVELS.filter((level) => all.some(({ puzzle }) => puzzle.level === level)).map(
    (level) =>
      html`<h2>${capital(level)}: ${MOVES[level]}</h2>
        <ul>
          ${all.filter(({ puzzle }) => puzzle.level === level).map(drawCard)}
        </ul>`,
  );
  return html`<main class="puzzles">
    <a class="back" href=${routeHash("learn")}>All chapters</a>
    <h1>${all === chosen ? `Puzzles: ${TITLES[protocol]}` : "Puzzles"}</h1>
    <p class="soft">
      Each protocol here lacks one rule. You are the network: you drop messages, hold them back and crash
      nodes, within a budget. Any way to the goal counts.
    </p>
    <p class="puzzles-row">
      ${unsolved.length > 0 ? html`<a class="button" href=${puzzleAddress(unsolved[0].name)}>${solved > 0 ? "Continue" : "Start"}</a>` : nothing}
      <span class="soft">${solved} of ${all.length} solved</span>
      ${all === chosen ? html`<a href=${puzzleAddress("")}>All puzzles</a>` : nothing}
    </p>
    ${levels}
    <p class="puzzles-row">
      ${fileButton()}
      <span class="soft">A lecturer can write a puzzle as a JSON file.</span>
    </p>
  </main>`;
}
