// One learner at one puzzle: the game, undo, hints and replays. It draws nothing.

import { Game, played } from "./game.js";
import { movesOf, playMoves, unpackChoices, withRule } from "./solution.js";

/** @typedef {import("./game.js").Choice} Choice */

/**
 * Choices that the page plays for the learner.
 * @typedef {object} Replay
 * @property {"link" | "solution" | "rule"} source
 * @property {Choice[]} choices
 * @property {number} unused how many moves of the attack do not fit the run with the rule put back
 * @property {Choice[]} own the learner's game, which goes on after the replay
 */

export class Table {
  /** @param {import("./format.js").Puzzle} puzzle its protocol must be loaded */
  constructor(puzzle) {
    this.puzzle = puzzle;
    this.game = new Game(puzzle);
    /** @type {Replay | null} */
    this.replay = null;
    /** How many hints the learner has opened. */
    this.hints = 0;
  }

  /** The choice that the replay makes next. */
  get upcoming() {
    return this.replay?.choices[this.game.turns.length];
  }

  /** Whether the learner can make a choice. @param {Choice} choice */
  allows(choice) {
    return !this.replay && this.game.allows(choice);
  }

  /** Goes back to the start of a turn. @param {number} turn counted from 0 */
  goBack(turn) {
    this.put(played(this.game.puzzle, this.game.choices.slice(0, Math.max(0, turn))));
  }

  /** Goes on with a game from its packed choices, as far as they are possible. @param {string} moves */
  resume(moves) {
    this.put(played(this.puzzle, unpackChoices(moves)));
  }

  /** @param {Game} game */
  put(game) {
    this.game.close();
    this.game = game;
  }

  /** @param {Choice[]} choices a solution from a link */
  replayLink(choices) {
    this.begin(this.puzzle, { source: "link", choices, unused: 0 });
  }

  replaySolution() {
    const { choices } = playMoves(this.puzzle, this.puzzle.solution);
    this.begin(this.puzzle, { source: "solution", choices, unused: 0 });
  }

  /** Repeats the learner's attack with the rule put back. */
  replayWithRule() {
    const mended = withRule(this.puzzle);
    const { choices, unused } = playMoves(mended, movesOf(this.game));
    this.begin(mended, { source: "rule", choices, unused: unused.length });
  }

  /** @param {import("./format.js").Puzzle} puzzle @param {Omit<Replay, "own">} replay */
  begin(puzzle, replay) {
    this.replay = { ...replay, own: this.replay?.own ?? this.game.choices };
    this.put(new Game(puzzle));
  }

  endReplay() {
    this.put(played(this.puzzle, this.replay?.own ?? []));
    this.replay = null;
  }
}
