// A solution has two forms. A file lists its moves by the names of messages, so they also fit a run that differs a
// little. A link lists every choice, in a few letters.

import { without } from "../../../run/story/rules.js";
import { VERBS } from "./format.js";
import { Game, played } from "./game.js";

/** @typedef {import("./format.js").Puzzle} Puzzle */
/** @typedef {import("./format.js").Move} Move */
/** @typedef {import("./game.js").Choice} Choice */

/** The maximum number of turns in one game. */
export const TURNS_MAX = 500;

/** The latest version of the moves in a link. Moves without a version have the first. The second can drop and duplicate a held message. */
const MOVES_VERSION = 2;

/** Thrown for a link that a later version of Synod has made. */
export class NewerMovesError extends Error {}

/** @type {Record<Choice["do"], string>} */
const LETTERS = { next: "n", drop: "d", hold: "h", duplicate: "t", release: "r", crash: "c", restart: "s" };

/** The moves of a game, as a file has them. @param {Game} game @returns {Move[]} */
export const movesOf = ({ turns }) =>
  turns.flatMap(({ choice: { do: verb, which }, message, when }) => {
    if (verb === "next") return [];
    return [{ [verb]: message?.name ?? which, ...(which === undefined ? {} : when) }];
  });

/** Returns the choice that makes a move, or null if its moment is not now. @param {Game} game @param {Move} move @param {boolean} isFirst of the remaining moves @returns {Choice | null} */
function choiceFor(game, move, isFirst) {
  const verb = VERBS.find((each) => each in move) ?? "drop";
  const { before, after, [verb]: target } = move;
  const isAboutNode = verb === "crash" || verb === "restart";
  if (!isAboutNode && verb !== "release" && !before && !after && game.next?.name === target)
    return { do: verb };
  const isDue = before ? game.next?.name === before : after ? game.last === after : isFirst;
  const which = isAboutNode ? Number(target) : game.held.findIndex(({ name }) => name === target);
  return isDue && which >= 0 ? { do: verb, which } : null;
}

/**
 * Plays a game to its end: makes each move when its moment comes, and delivers all other messages.
 * @param {Puzzle} puzzle
 * @param {Move[]} moves
 * @returns {{ choices: Choice[], isSolved: boolean, unused: Move[], names: string[] }} `names`: of the messages that had a turn
 */
export function playMoves(puzzle, moves) {
  const game = new Game(puzzle);
  const unused = [...moves];
  while (!game.isOver && game.turns.length < TURNS_MAX) {
    const choices = unused.map((move, k) => choiceFor(game, move, k === 0));
    const due = choices.findIndex((choice) => choice && game.allows(choice));
    if (due >= 0) unused.splice(due, 1);
    game.choose(choices[due] ?? { do: "next" });
  }
  game.close();
  return { choices: game.choices, isSolved: game.isSolved, unused, names: [...game.names.values()] };
}

/** The same puzzle with its rule put back. @param {Puzzle} puzzle @returns {Puzzle} */
export function withRule(puzzle) {
  const run = without(puzzle.run, { without: { options: { ...puzzle.rule?.options } } });
  return { ...puzzle, run: { ...puzzle.run, options: run.options } };
}

/** @param {Choice} choice */
const needsSecondVersion = ({ do: verb, which }) =>
  which !== undefined && (verb === "drop" || verb === "duplicate");

/**
 * Such as "v1-n3dn2c1n4": the version, and then the moves. A number counts the turns after "n", and is `which` after the
 * other letters.
 * @param {Choice[]} choices
 */
export const packChoices = (choices) =>
  `v${choices.some(needsSecondVersion) ? 2 : 1}-` +
  choices
    .map((choice) => `${LETTERS[choice.do]}${choice.which ?? ""}`)
    .join("")
    .replaceAll(/n+/g, ({ length }) => `n${length}`);

/** Throws if the choices cannot be read. @param {string} versioned @returns {Choice[]} */
export function unpackChoices(versioned) {
  const [, version = 1, packed] = /^(?:v([1-9]\d{0,5})-)?(.*)$/s.exec(versioned) ?? [];
  if (Number(version) > MOVES_VERSION)
    throw new NewerMovesError(
      `The solution in this link has version ${version}, and this Synod reads version ${MOVES_VERSION}. Open the link in a newer Synod, or solve the puzzle yourself.`,
    );
  if (!/^(h|[dt]\d?|[rcs]\d|n\d{1,3}){1,200}$/.test(packed)) throw new Error("Its moves cannot be read.");
  return [...packed.matchAll(/(\D)(\d*)/g)].flatMap(([, letter, number]) => {
    const verb = VERBS.find((each) => LETTERS[each] === letter);
    if (!verb) return Array(Number(number)).fill({ do: "next" });
    return [number ? { do: verb, which: Number(number) } : { do: verb }];
  });
}

/** Returns the choices in a link. Throws unless they solve the puzzle. @param {Puzzle} puzzle @param {string} versioned */
export function unpackSolution(puzzle, versioned) {
  const choices = unpackChoices(versioned);
  const game = played(puzzle, choices.slice(0, TURNS_MAX));
  game.close();
  if (game.turns.length < choices.length)
    throw new Error(`Its turn ${game.turns.length + 1} is not possible.`);
  if (!game.isSolved) throw new Error("Its moves end before the puzzle is solved.");
  return choices;
}
