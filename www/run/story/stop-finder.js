// The stops of a free run. They depend only on the run, and are found when somebody asks for them.

import { firstWhere } from "../../lib/search.js";
import { Lookahead } from "./lookahead.js";
import { StopWriter, partsOf } from "./stop-writer.js";
import { listingOf } from "./step-log.js";

/** @import { FreeStop } from "./types" */
/** @typedef {import("./stop-writer.js").Found} Found */

/** How many stops with the same key are told after an action. */
const TOLD_MAX = 2;
/** A request is examined after this long without a stop, and again whenever that time has doubled, in virtual milliseconds. */
const STUCK_MS = { usual: 100, short: 30 };
/** A client with a shorter timeout than this would give up before the usual time has passed. */
const SHORT_TIMEOUT_MS = 250;
/** The list reads on through this many events. A moment that is further away is distant. */
const NEAR = 2000;
/** After a jump to a distant moment, the list begins this many events before it. A reload waits for them. */
const LOOK_BACK = 400;

/** Where the list begins for a moment. @param {number} position */
const startFor = (position) => (position > NEAR ? position - LOOK_BACK : 0);

export class StopFinder {
  /** The stops between the positions `from` and `to`, in order. @type {FreeStop[]} */
  list = [];
  from = 0;
  to = 0;
  /** The time at `from`. */
  from_ms = 0;
  /** The time of the last step before `to`, and whether a further step exists. */
  reached_ms = 0;
  isExhausted = false;
  /** Increases when the run has changed. */
  edition = 0;
  /** @type {Lookahead | null} */
  lookahead = null;
  /** The violation of linearizability that the list knows of. @type {Violation | null} */
  stale = null;

  /**
   * @param {Player} player
   * @param {View} view
   * @param {Mark["focus"]} [focus] replaces that of free play, so that the words fit a chapter's picture
   */
  constructor(player, view, focus) {
    this.focus = focus;
    this.player = player;
    this.view = view;
  }

  free() {
    this.lookahead?.free();
    this.lookahead = null;
  }

  /** Forgets the stops that a change of the run has outdated. */
  sync() {
    const isNew = this.lookahead === null;
    this.lookahead ??= new Lookahead(this.player);
    const valid = this.lookahead.sync();
    if (valid === Infinity && !isNew) return this.lookahead;
    this.edition++;
    if (isNew || valid <= this.from) this.restart(startFor(this.player.position));
    else this.cut(Math.min(valid, this.to));
    return this.lookahead;
  }

  /** Keeps the stops up to a position, and goes on from there. @param {number} position */
  cut(position) {
    const { list } = this;
    const lookahead = /** @type {Lookahead} */ (this.lookahead);
    list.length = this.countUpTo(position);
    lookahead.seek(position);
    this.to = lookahead.position;
    this.reached_ms = lookahead.simulation.trace(Math.max(0, this.to - 1), this.to)[0]?.at_ms ?? 0;
    this.isExhausted = false;
  }

  /** Begins the list again at a position. @param {number} position */
  restart(position) {
    this.list.length = 0;
    this.cut(Math.max(0, position));
    [this.from, this.from_ms] = position > 0 ? [this.to, this.reached_ms] : [0, 0];
  }

  /** How many stops of the list are at or before a position. @param {number} position */
  countUpTo(position) {
    return firstWhere(this.list.length, (k) => this.list[k].place.position > position);
  }

  /** Makes the list reach the player's moment. @param {number} [most] how many events it may read */
  cover(most = Infinity) {
    this.sync();
    const { position, historyViolation: stale } = this.player;
    // No event reports a violation of linearizability. The player finds it later, so its step is read again.
    if (stale && stale !== this.stale && stale.event >= this.from && stale.event < this.to)
      this.cut(this.list[this.countUpTo(stale.event) - 1]?.place.position ?? this.from);
    this.stale = stale;
    if (position < this.from || position > this.to + NEAR) this.restart(startFor(position));
    const last = Math.min(position, this.to + most);
    while (this.to < last && this.advance());
  }

  /** `cover`, a step at a time. Yields the share that is done. */
  *covering() {
    const { position } = this.player;
    for (this.cover(0); this.to < position && this.advance();)
      yield (this.to - this.from) / (position - this.from);
  }

  /** Makes the list begin earlier. Returns false if it begins with the run. */
  extendBack() {
    if (this.from === 0) return false;
    const { position } = this.player;
    this.restart(this.from - Math.max(NEAR, position - this.from));
    while (this.to < position && this.advance());
    return true;
  }

  /**
   * Looks for the first stop after the player's moment. Returns null if there is none up to a time, and undefined if
   * it has reached a position without an answer.
   * @param {number} until_ms
   * @param {number} last that position
   */
  next(until_ms, last) {
    this.cover();
    const index = this.countUpTo(this.player.position);
    while (!this.list[index] && this.reached_ms <= until_ms && this.to < last && this.advance());
    const stop = this.list.at(index);
    if (stop) return stop.place.now <= until_ms ? stop : null;
    return this.reached_ms > until_ms || this.isExhausted ? null : undefined;
  }

  /** Reads one more step. Returns false if there is none. */
  advance() {
    const lookahead = /** @type {Lookahead} */ (this.lookahead);
    const events = lookahead.step();
    this.isExhausted = events.length === 0;
    if (this.isExhausted) return false;
    const [previous, before_ms] = [this.list.at(-1), this.reached_ms];
    [this.to, this.reached_ms] = [lookahead.position, lookahead.now];
    const writer = new StopWriter(lookahead, this.view, events, this.list, this.focus);
    const found = writer.tell();
    if (found && this.isNews(found))
      return this.add({ ...found, isByUser: writer.origin === "user", isDeed: writer.isDeed }, events[0].id);
    const stuck_ms =
      STUCK_MS[Number(lookahead.scenario.clients?.timeout_ms) < SHORT_TIMEOUT_MS ? "short" : "usual"];
    const periods = (/** @type {number} */ ms) =>
      Math.floor(Math.log2(Math.max(0.5, (ms - (previous?.place.now ?? 0)) / stuck_ms)));
    if (periods(this.reached_ms) === periods(before_ms) || !this.hasRequests()) return true;
    const stuck = writer.stuck().find((each) => this.isNews(each));
    return stuck ? this.add(stuck, this.to) : true;
  }

  /** Whether a client waits that does not act on its own. */
  hasRequests() {
    return Boolean(
      this.lookahead?.simulation.clients().some(({ waiting, is_automatic }) => waiting && !is_automatic),
    );
  }

  /** Whether a stop has been told too seldom since the last action to count as a repetition. @param {Found} found */
  isNews({ kind, repeats }) {
    if (kind === "action" || kind === "violation") return true;
    let left = kind === "stuck" ? 1 : TOLD_MAX;
    for (let k = this.list.length - 1; k >= 0 && this.list[k].kind !== "action"; k--)
      if (this.list[k].repeats === repeats && --left === 0) return false;
    return true;
  }

  /** @param {Found} found @param {number} from the first event that lights the pseudocode */
  add(found, from) {
    const request = /** @type {import("./types").OpenRequest | undefined} */ (found.request);
    const own = request?.op && this.view.play?.story?.focusOf?.(request);
    const focus = found.mark?.focus ?? own ?? this.list.at(-1)?.mark.focus;
    const mark = { outline: partsOf(found.event), ...found.mark, focus };
    const place = { position: this.to, now: this.reached_ms };
    const { simulation } = /** @type {Lookahead} */ (this.lookahead);
    const listing = listingOf(found, this.view.play?.story?.told, simulation);
    const timer = found.kind === "stuck" ? undefined : this.timerBehind(found.event);
    this.list.push({
      timer,
      sort: `${found.kind} ${found.event.kind}`,
      ...found,
      ...listing,
      place,
      mark,
      from,
    });
    return true;
  }

  /** Follows the causes of an event back to a timer, but not past the last stop. @param {TraceEvent} event @returns {TraceEvent | undefined} */
  timerBehind(event) {
    if (event.kind === "action" || event.id < (this.list.at(-1)?.place.position ?? this.from))
      return undefined;
    if (["fire", "retry", "give_up"].includes(event.kind)) return event;
    const { simulation } = /** @type {Lookahead} */ (this.lookahead);
    return event.cause === null
      ? undefined
      : this.timerBehind(simulation.trace(event.cause, event.cause + 1)[0]);
  }

  /** The stops from the start of the run up to the player's moment. */
  all() {
    const { position } = this.player;
    this.cover(0);
    if (this.from > 0) this.restart(0);
    while (this.to < position && this.advance());
    return this.list.slice(0, this.countUpTo(position));
  }
}
