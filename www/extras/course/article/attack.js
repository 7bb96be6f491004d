// An attack: the reader makes moves until the run reaches a goal. After each move, the run plays for one turn.

import { firstWhere } from "../../../lib/search.js";
import { messageVerbs } from "../../../run/controls/verbs.js";
import { momentOf } from "../../../run/picture/moment.js";
import { stageStateOf } from "../../../run/story/view-state.js";
import { actionsOf, entriesOf, resolveNode } from "../../../run/controls/press.js";
import { Mistake } from "../../../lib/data/shapes.js";
import { isReached } from "../../../run/story/goal.js";
import { isMessage } from "../../../run/player/selector.js";
import { StopFinder } from "../../../run/story/stop-finder.js";
import { whyRequestsWait } from "../../../run/story/waiting.js";
import { placesOf } from "./events.js";
import { Playback } from "./playback.js";
import { whyRefused } from "./refusals.js";
import { laterTerms, mentions } from "./terms.js";

/** @typedef {import("./types").Move} Move */

/** The default length of a turn, in virtual milliseconds. */
const TURN_MS = 200;
/** A turn plays for at most this long, in real milliseconds. */
const TURN_PLAYS_MS = 3000;
/** The pause between two moves of the stored way, in real milliseconds. */
const SHOW_PAUSE_MS = 1100;
/** Nodes may answer each other without end. One move delivers at most this many responses. */
const AT_ONCE_MAX = 200;

export class Attack extends Playback {
  /**
   * @param {import("./playback.js").Source} source
   * @param {import("./types").AttackData} data
   * @param {import("../../../lib/data/shapes.js").Path} path the figure's place in the file
   */
  constructor(source, data, path) {
    super(source, data);
    this.data = data;
    this.path = path;
    this.turn_ms = data.turn_ms ?? (data.by_hand ? 0 : TURN_MS);
    this.start = placesOf(this.player, [{ stop: data.start, path: [...path, "start"] }])[0];
    /** The run before each move. @type {Player["moment"][]} */
    this.earlier = [];
    /** Where the current turn ends, and its first event. */
    this.turn = { end: this.start, from: 0 };
    this.finder = new StopFinder(this.player, this.view, this.focused(data.start.mark ?? {}).focus ?? {});
    const { chapter } = source;
    const step = chapter.steps.findIndex(({ attack }) => attack === data);
    /** The terms that the chapter has not introduced yet. */
    this.unknown = laterTerms(chapter, step).map(({ term }) => term);
    /** Why each button cannot work for the next move, once somebody has asked. @type {Map<object, string>} */
    this.refusals = new Map();
    /** The caption's words, and the run and position that they were made for. */
    this.said = { key: "", words: "" };
    /** The remaining moves of the stored way, while it is shown. @type {Move[]} */
    this.shows = [];
    /** Whether the stored way has made a move in this attempt. */
    this.isShown = false;
    this.isWon = false;
    this.seek(this.start);
  }

  get picture() {
    return this.data.start.picture ?? super.picture;
  }

  get hasPrevious() {
    return this.player.position > this.start.position || this.earlier.length > 0;
  }

  /** The messages that wait for the reader. A crashed node can receive none. */
  get held() {
    const nodes = this.player.frame().everyNode();
    return this.waiting(this.data.by_hand?.choose).filter(
      ({ to }) => nodes[to.node ?? -1]?.status !== "crashed",
    );
  }

  /** @param {string[]} [kinds] */
  waiting(kinds = []) {
    const { player } = this;
    const flights = kinds.length > 0 ? player.frame().everyFlight() : [];
    return flights
      .map(({ id }) => player.simulation.message(id))
      .filter(({ fate, kind }) => fate === "waiting" && kinds.includes(kind))
      .sort((a, b) => a.id - b.id);
  }

  /** The entries of a node's menu. @param {Pick<NodeSummary, "id" | "status">} node */
  entriesOf(node) {
    const frame = this.player.frame();
    return this.isWon ? [] : entriesOf(this.data, node, { nodes: frame.everyNode(), cuts: frame.everyCut() });
  }

  /** What the reader can do to a message. With `drags`, that is any message. @param {MessageDetail} message */
  verbsOf(message) {
    const isOffered = this.data.drags || this.held.some(({ id }) => id === message.id);
    return isOffered && !this.isWon ? messageVerbs(message) : [];
  }

  /** Why a move cannot be made, or "". A move first finishes the current turn. @param {Action[]} actions */
  whyRefused(actions) {
    const { player, turn } = this;
    return whyRefused(player, actions, player.playing && player.held === 0 ? turn.end.now : player.now);
  }

  /** The same for a button. Each frame asks. @param {import("../../../run/controls/press.js").Button} button */
  whyDisabled(button) {
    const why =
      this.refusals.get(button) ?? this.whyRefused(actionsOf(button, this.player.frame().everyNode()));
    this.refusals.set(button, why);
    return why;
  }

  /** Makes one of the reader's moves. Without actions, only time passes. @param {Action[]} actions */
  move(actions) {
    this.shows = [];
    this.finishTurn();
    if (!this.isWon) this.apply(actions);
  }

  /** Throws if the simulator refuses an action. @param {Action[]} actions */
  apply(actions) {
    const { player } = this;
    const { position: from, now } = player;
    this.earlier.push(player.moment);
    try {
      for (const action of actions) this.session.apply(action);
    } catch (error) {
      this.undo();
      throw error;
    }
    for (let k = 0; k < AT_ONCE_MAX; k++) {
      const [response] = this.waiting(this.data.by_hand?.at_once);
      if (!response || isReached(this.data.goal, player, this.start)) break;
      this.session.apply({ do: "deliver", message: response.id });
    }
    this.from = from;
    this.turn = { end: this.endOfTurn(now + this.turn_ms), from };
    this.refusals.clear();
    this.session.play();
    if (this.turn_ms === 0) this.finishTurn();
  }

  /**
   * Where a turn ends. One that reaches the goal ends at the event that has won, because the words for the win describe
   * that moment: a little later, the lease that allowed a stale read may have ended.
   * @param {number} end_ms
   */
  endOfTurn(end_ms) {
    const { player, data, start } = this;
    const here = player.place;
    this.session.seek(end_ms);
    let end = player.place;
    const winsAfter = (/** @type {number} */ events) => {
      this.session.seekEvent(here.position + events - 1);
      return isReached(data.goal, player, start);
    };
    const count = end.position - here.position;
    if (isReached(data.goal, player, start) && winsAfter(firstWhere(count, winsAfter))) end = player.place;
    this.session.seek(here);
    return end;
  }

  finishTurn() {
    const { player, turn } = this;
    if (!player.playing || player.held > 0) return this.session.pause();
    this.session.seek(turn.end);
    this.from = turn.from;
    this.rest();
    if (this.shows.length === 0 || this.isWon) return;
    this.session.play(SHOW_PAUSE_MS);
  }

  /** Pauses, and checks the goal. */
  rest() {
    this.session.pause();
    this.refusals.clear();
    this.isWon = isReached(this.data.goal, this.player, this.start);
  }

  /** The moment before the last move. */
  get beforeMove() {
    const moment = this.earlier.at(-1);
    return moment ? { position: moment.position, now: moment.now_ms } : this.start;
  }

  undo() {
    const place = this.beforeMove;
    const moment = this.earlier.pop();
    this.shows = [];
    if (moment) this.load(moment.scenario);
    this.seek(place);
    this.rest();
    this.isShown &&= this.hasPrevious;
  }

  restart() {
    this.earlier = this.earlier.slice(0, 1);
    this.undo();
    this.seek(this.start);
    this.rest();
    this.isShown = false;
  }

  /** Goes over one message. Forwards, it goes at most as far as a turn. @param {1 | -1} way */
  step(way) {
    const { player } = this;
    this.shows = [];
    const here = player.place;
    if (way > 0) this.session.seek(here.now + this.turn_ms);
    const bound = way > 0 ? player.place : this.beforeMove;
    this.seek(here);
    this.stepWithin(way, bound);
    if (way < 0 && player.position <= bound.position) this.undo();
    else this.rest();
  }

  /** The stored way, with one item for each turn. */
  get way() {
    return this.data.way.flatMap((move) => Array.from({ length: move.wait ?? 1 }, () => move));
  }

  /** Plays the stored way from the start. */
  show() {
    this.restart();
    [this.shows, this.isShown] = [this.way, true];
    this.session.play(SHOW_PAUSE_MS / 2);
  }

  /** Returns the actions of a stored move. Throws if the reader could not make it now. @param {Move} move @returns {Action[]} */
  actionsOf(move) {
    const { press, node, deliver, drag, wait } = move;
    const { buttons = [], drags } = this.data;
    const nodes = this.player.frame().everyNode();
    if (wait !== undefined && this.turn_ms > 0) return [];
    if (drag && drags && ["partition", "drop", "mend", "heal"].includes(drag.do)) return [drag];
    const message = deliver && this.held.find((each) => isMessage(deliver, each));
    if (message) return [{ do: "deliver", message: message.id }];
    const button = node === undefined && buttons.find(({ label }) => label === press);
    if (button) return actionsOf(button, nodes);
    const owner = node !== undefined && resolveNode(node, nodes);
    const entry = owner && entriesOf(this.data, owner).find(({ label }) => label === press);
    if (entry) return [entry.action];
    throw new Mistake(
      [...this.path, "way", this.data.way.indexOf(move)],
      "The reader cannot make this move here.",
    );
  }

  /** Advances playback. @param {number} realNow */
  tick(realNow) {
    const { player } = this;
    if (!player.playing) return;
    if (player.held === 0) return this.playTurn(realNow);
    this.session.playTo({ now: Infinity }, realNow);
    const move = player.held === 0 && this.shows.shift();
    if (move) this.apply(this.actionsOf(move));
  }

  /** @param {number} realNow */
  playTurn(realNow) {
    const { player, turn, turn_ms } = this;
    const { position } = player;
    const isOver = this.session.playTo(turn.end, realNow, Math.max(player.speed, turn_ms / TURN_PLAYS_MS));
    if (player.position !== position) this.from = position;
    if (isOver) this.finishTurn();
  }

  /**
   * The move, the newest step that it has led to, and how things stand: the words of free play. A sentence with a term
   * that the reader does not know yet is left out.
   */
  describeTurn() {
    const { player, view, finder, data } = this;
    const isKnown = (/** @type {string} */ text) => !this.unknown.some((term) => mentions(text, term));
    player.frame();
    finder.cover();
    const from = this.beforeMove.position;
    const stops = finder.list
      .slice(finder.countUpTo(from), finder.countUpTo(player.position))
      .filter(({ headline }) => isKnown(headline));
    const move = stops.find((stop) => stop.isByUser && stop.from === from);
    const later = stops.filter(
      (stop) => stop !== move && stop.kind !== "stuck" && stop.event.name !== "deliver",
    );
    const newest = later.findLast(({ listed }) => listed) ?? later.at(-1);
    const moment = momentOf(player, { mark: { focus: { ...stops.at(-1)?.mark.focus, ...finder.focus } } });
    const standing = `${view.headline(stageStateOf(player, moment)).headline}.`;
    // Where the reader delivers each message, every request waits for that.
    const waits = data.by_hand || newest?.isStuck ? "" : whyRequestsWait(view, moment, false);
    const steps = [move, newest].flatMap((stop) => (stop ? `${stop.headline}.` : []));
    const state = [waits, standing].find((text) => text && isKnown(text)) ?? [];
    // A delivery may have no words that the reader knows, but the picture has a label for its message.
    const lines = steps.length > 0 ? steps : [data.by_hand ? this.narrate() : "Time passes."];
    return [...new Set(lines.concat(state))].join(" ");
  }

  /** The same, made once for each event. */
  get turnWords() {
    const { runs, histories, position, playing } = this.player;
    const key = [runs, histories, position, playing, this.earlier.length].join();
    if (key !== this.said.key) this.said = { key, words: this.describeTurn() };
    return this.said.words;
  }

  close() {
    this.finder.free();
    super.close();
  }

  /** @returns {import("./playback.js").Caption} */
  caption() {
    const { data, player, isWon } = this;
    const { focus, ...first } = this.focused(data.start.mark ?? {});
    const isNew = !this.hasPrevious;
    const isMoving = player.playing && player.held === 0;
    const say = isWon ? data.won : isNew ? data.start.say : this.turnWords;
    const mark = { focus, ...(isNew ? first : {}) };
    if (!data.by_hand || isMoving) return { say, mark, isStep: isNew || isWon };
    const last = isNew ? undefined : this.events.findLast(({ kind }) => kind === "deliver")?.message;
    const arrived = last == null ? [] : [{ ...patternOf(player.simulation.message(last)), past: true }];
    return {
      say,
      mark: { ...mark, messages: [...(isWon ? [] : this.held.map(patternOf)), ...arrived] },
      isStep: true,
    };
  }
}

/** @param {MessageDetail} message */
const patternOf = ({ kind, from, to }) => ({ kind, from: from.node, to: to.node });
