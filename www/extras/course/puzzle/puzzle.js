// A puzzle that a learner plays, anywhere on a page.

import { copyText } from "../../../lib/copying.js";
import { html, nothing, render } from "../../../lib/dom.js";
import { counted } from "../../../lib/format.js";
import { drawSoon } from "../../../lib/frames.js";
import { isKeyOf, keyName } from "../../../lib/keys.js";
import { errorWords, notice } from "../../../lib/notices.js";
import { messageVerbs, nodeFaults } from "../../../run/controls/verbs.js";
import { pageAddress } from "../../../run/links/route.js";
import { momentOf } from "../../../run/picture/moment.js";
import { itemsOf, messageHead, nodeHead, showMenu } from "../../../run/stage/menus.js";
import { Stage } from "../../../run/stage/stage.js";
import { loadProtocol, viewOf } from "../../../run/catalog/views.js";
import { protocolInfo } from "../../../wasm/simulator.js";
import { Board } from "./board.js";
import {
  VERB_LOOKS,
  drawBudget,
  drawLater,
  drawMoves,
  drawTools,
  drawTurn,
  drawWaiting,
  turnWords,
} from "./controls.js";
import { puzzleAddress, readPuzzle } from "./files.js";
import { shortestOf } from "./format.js";
import { drawOutcome } from "./outcome.js";
import { NewerMovesError, packChoices, unpackSolution } from "./solution.js";
import { games } from "./games.js";
import { recordSolved } from "./solved.js";
import { Table } from "./table.js";

/** @typedef {import("./format.js").Puzzle} Puzzle */
/** @typedef {import("./game.js").Choice} Choice */

/**
 * @typedef {object} Options
 * @property {(moves: number) => void} [onSolved] called each time that the learner solves the puzzle; a replay does not count
 * @property {(moves: string) => string} [addressOf] the route that replays a packed solution
 * @property {string | null} [moves] a packed solution to replay first
 * @property {string} [name] under which an unfinished game is stored
 * @property {boolean} [takesFocus] whether the puzzle takes the focus when it appears, so that its keys work at once
 */

/** How long a replay shows a turn before a delivery, and before a move, in real milliseconds. */
const REPLAY_MS = { next: 750, move: 1600 };
const MESSAGE_VERBS = /** @type {const} */ (["next", "drop", "hold", "duplicate"]);

/**
 * Shows a puzzle in an element, as soon as its protocol is loaded. Returns a function that closes it.
 * @param {HTMLElement} element
 * @param {string | Puzzle} puzzle the name of one of the course's puzzles, or a puzzle that `verifyPuzzle` accepts
 * @param {Options} [options]
 */
export function mountPuzzle(element, puzzle, options = {}) {
  const host = Object.assign(document.createElement("div"), { className: "puzzle", tabIndex: -1 });
  element.replaceChildren(host);
  render(html`<p class="puzzle-brief">Loading the puzzle…</p>`, host);
  let isClosed = false;
  /** @type {PuzzleView | undefined} */
  let view;
  const open = async () => {
    const isNamed = typeof puzzle === "string";
    const data = isNamed ? await readPuzzle(puzzle) : puzzle;
    const addressOf = isNamed ? (/** @type {string} */ moves) => puzzleAddress(puzzle, moves) : undefined;
    const onSolved = (/** @type {number} */ moves) => {
      if (isNamed) recordSolved(puzzle, moves <= shortestOf(data));
      options.onSolved?.(moves);
    };
    await loadProtocol(data.run.protocol);
    if (!isClosed)
      view = new PuzzleView(host, data, {
        addressOf,
        ...(isNamed && { name: puzzle }),
        ...options,
        onSolved,
      });
  };
  open().catch((error) =>
    render(
      html`<p class="puzzle-mistake" role="alert">The puzzle cannot be opened. ${errorWords(error)}</p>`,
      host,
    ),
  );
  return () => {
    if (!isClosed) view?.close();
    isClosed = true;
    host.remove();
  };
}

export class PuzzleView {
  /** @param {HTMLElement} host @param {Puzzle} puzzle @param {Options} options */
  constructor(host, puzzle, options) {
    this.host = host;
    this.options = options;
    this.table = new Table(puzzle);
    this.board = new Board(viewOf(protocolInfo(puzzle.run.protocol)));
    /** The timer of a replay that is playing, or 0. */
    this.timer = 0;
    /** Why the solution in the link cannot be replayed. */
    this.mistake = "";
    this.stage = new Stage(Object.assign(document.createElement("div"), { className: "stage" }), {
      openNode: (id) => this.openNode(id),
      focusNode: () => {},
      openMessage: (id, at) => this.openMessage(id, at),
      openClient: (id, at) =>
        this.openNote({ ...at, title: `Client ${id}`, text: "It sends requests to the nodes." }),
      redraw: () => drawSoon(this.drawPicture),
    });
    host.addEventListener("keydown", (event) => this.onKey(event));
    this.resume();
    if (options.moves == null) this.update();
    else this.openLink(options.moves);
    if (options.takesFocus) host.focus({ preventScroll: true });
  }

  close() {
    clearTimeout(this.timer);
    this.table.game.close();
    this.board.close();
  }

  /** Goes on with the stored game, if there is one. */
  resume() {
    const stored = games.get(this.options.name ?? "");
    try {
      if (stored) this.table.resume(stored.moves);
    } catch {
      // Moves that cannot be read count as not made.
    }
  }

  /** Stores the learner's game. @param {string} [cause] why the stored one stays as an earlier version */
  keep(cause) {
    const { game, replay, puzzle } = this.table;
    const { name } = this.options;
    if (!name || replay) return;
    const isOpen = game.choices.length > 0 && !game.isSolved;
    const value = isOpen ? { title: puzzle.title, moves: packChoices(game.choices) } : null;
    if (cause) games.replace(name, value, cause);
    else games.put(name, value);
  }

  /** @param {string} packed */
  openLink(packed) {
    try {
      const choices = unpackSolution(this.table.puzzle, packed);
      this.replay((table) => table.replayLink(choices));
    } catch (error) {
      this.mistake =
        error instanceof NewerMovesError
          ? error.message
          : `The solution in this link is damaged. ${errorWords(error)} Ask for the link again, or solve the puzzle yourself.`;
      this.update();
    }
  }

  async copyLink() {
    const route = this.options.addressOf?.(packChoices(this.table.game.choices));
    if (await copyText(`${pageAddress()}${route}`)) notice("The link to your solution is copied.");
  }

  /** @param {Choice} choice */
  choose(choice) {
    if (this.table.allows(choice)) this.move((game) => game.choose(choice));
  }

  deliverAll() {
    if (this.table.allows({ do: "next" })) this.move((game) => game.deliverAll());
  }

  /** Plays the learner's turns, and shows what follows. @param {(game: import("./game.js").Game) => void} play */
  move(play) {
    const { game } = this.table;
    play(game);
    this.keep();
    this.mistake = "";
    this.update();
    this.host.querySelector(".puzzle-outcome")?.scrollIntoView({ block: "nearest" });
    if (game.isSolved) this.options.onSolved?.(game.moves);
  }

  /** @param {number} turn */
  goBack(turn) {
    const isRestart = turn === 0 && this.table.game.moves > 0;
    this.table.goBack(turn);
    this.keep(isRestart ? "starting again" : undefined);
    this.play(false);
  }

  hint() {
    this.table.hints++;
    this.draw();
    this.host.querySelector(".puzzle-hints li:last-child")?.scrollIntoView({ block: "nearest" });
  }

  /** @param {(table: Table) => void} begin */
  replay(begin) {
    begin(this.table);
    this.play(true);
  }

  endReplay() {
    this.table.endReplay();
    this.play(false);
  }

  /** Makes the replay's next choice. @param {boolean} [playsOn] */
  step(playsOn = false) {
    const { game, upcoming } = this.table;
    if (upcoming) game.choose(upcoming);
    this.play(playsOn);
  }

  /** Plays or pauses the replay, and shows the game. @param {boolean} isOn */
  play(isOn) {
    const { upcoming } = this.table;
    clearTimeout(this.timer);
    const ms = upcoming?.do === "next" ? REPLAY_MS.next : REPLAY_MS.move;
    this.timer = isOn && upcoming ? window.setTimeout(() => this.step(true), ms) : 0;
    this.update();
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const { game, replay } = this.table;
    const key = keyName(event).toLowerCase();
    const verb = MESSAGE_VERBS.find((each) => VERB_LOOKS[each].key === key);
    if (event.altKey) return;
    if (key === "u" || isKeyOf(event, "undo")) this.goBack(game.lastClick);
    else if (key === "a") this.deliverAll();
    else if (verb === "next" && replay) this.step();
    else if (verb) this.choose({ do: verb });
    else return;
    event.preventDefault();
  }

  /** @param {number} which */
  openNode(which) {
    const { table, board, stage } = this;
    const choiceOf = (/** @type {{ id: string }} */ { id }) => /** @type {Choice} */ ({ do: id, which });
    const verbs = nodeFaults(table.game.nodes[which]).filter(
      (verb) => ["crash", "restart"].includes(verb.id) && table.allows(choiceOf(verb)),
    );
    const head = nodeHead({ player: board.player, view: board.view, stage }, which);
    this.openNote(
      head,
      itemsOf(verbs, (verb) => this.choose(choiceOf(verb))),
    );
  }

  /** @param {number} id @param {Point} at */
  openMessage(id, at) {
    const { table, board } = this;
    const { game } = table;
    const message = game.sim.message(id);
    const head = messageHead(message, board.view, momentOf(board.player, board.story));
    const which = game.held.findIndex((held) => held.id === id);
    const earlier = game.coming.findIndex((each) => each.id === id);
    /** @param {{ id: string }} verb @returns {Choice} */
    const choiceOf = ({ id: verb }) => {
      const own = verb === "deliver" ? (which < 0 ? "next" : "release") : verb;
      return /** @type {Choice} */ (which < 0 ? { do: own } : { do: own, which });
    };
    const offered = which >= 0 || earlier >= 0 ? messageVerbs(message) : [];
    const verbs = offered.filter((verb) => verb.id !== "delay" && table.allows(choiceOf(verb)));
    const items = itemsOf(verbs, (verb) =>
      which < 0 ? this.move(() => game.chooseFor(id, choiceOf(verb).do)) : this.choose(choiceOf(verb)),
    );
    const order =
      earlier > 0 ? ` ${counted(earlier, "other message arrives", "other messages arrive")} first.` : "";
    const text = `${head.text}${game.isOffered(message) ? order : " It arrives by itself."}`;
    this.openNote({ ...at, ...head, text }, items);
  }

  /** @param {import("../../../run/stage/menus.js").Head} head @param {import("../../../lib/menu.js").MenuItem[]} [items] */
  openNote(head, items) {
    if (this.timer) this.play(false);
    showMenu(head, items);
  }

  /** Shows the game after it has changed. */
  update() {
    this.board.show(this.table.game);
    this.draw();
    drawSoon(this.drawPicture);
  }

  /** @type {import("../../../lib/frames.js").Draw} */
  drawPicture = (realNow) => {
    const { board, stage, table } = this;
    if (this.host.offsetParent === null) return;
    const how = { picture: table.puzzle.picture ?? "", message: table.game.next?.id };
    stage.draw(
      /** @type {Director} */ ({ player: board.player, view: board.view }),
      board.story,
      realNow,
      how,
    );
    if (stage.isMoving) drawSoon(this.drawPicture);
  };

  /** Draws all but the picture. If the focused control goes away, the focus moves to the next choice or to the result. */
  draw() {
    const { host } = this;
    const focused = host.contains(document.activeElement) ? document.activeElement : null;
    render(this.template(), host);
    const isGone = focused && (!focused.isConnected || focused.matches(".target.message"));
    const heir = host.querySelector(".puzzle-choices .primary, .puzzle-outcome");
    if (isGone && heir instanceof HTMLElement) heir.focus({ preventScroll: true });
  }

  template() {
    const { game, puzzle, hints, replay } = this.table;
    const last = game.turns.at(-1);
    const hasRule = replay?.source === "rule";
    const start = replay ? "A replay begins" : "You are the network. Decide the fate of each message";
    return html`${this.mistake ? html`<p class="puzzle-mistake" role="alert">${this.mistake}</p>` : nothing}
      <div class="puzzle-brief">
        <p class="puzzle-task">${hasRule ? "The same attack, with the rule put back" : puzzle.task}</p>
        <p>${hasRule ? puzzle.rule?.says : puzzle.text}</p>
      </div>
      <div class="puzzle-board">
        <div class="puzzle-story" aria-live=${this.timer ? "off" : "polite"}>
          <p class="soft">${last ? turnWords(this, last) : start}.</p>
          <p class="puzzle-headline">${this.board.headline}</p>
          <p class="puzzle-reason soft">${this.board.reason}</p>
        </div>
        ${this.stage.host}
      </div>
      <div class="puzzle-panel">
        ${drawBudget(this)} ${game.isOver ? drawOutcome(this) : drawTurn(this)} ${drawTools(this)}
        ${drawWaiting(this)}
        <ol class="puzzle-hints" aria-label="Hints" aria-live="polite">
          ${puzzle.hints.slice(0, replay || game.isSolved ? 0 : hints).map((hint) => html`<li>${hint}</li>`)}
        </ol>
        ${drawLater(this)} ${drawMoves(this)}
      </div>`;
  }
}
