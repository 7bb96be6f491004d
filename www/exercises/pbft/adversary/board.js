// What the adversary of PBFT has seen. Both styles of the exercise have a message's type, view, number and request in the
// same fields.

import { range } from "../../judge/generators/script.js";
import { entryOf, keyOf } from "../../judge/rules/monitor.js";
import { PHASES, kindOf } from "../monitor/messages.js";
import { faultyOf } from "../monitor/signatures.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** A request with a number in a view. `model` is any vote for that request. @typedef {{ view: number, number: number, model: Json }} Claim */
/**
 * A claim that an honest node has proposed or prepared, with the honest nodes' votes by their authors.
 * @typedef {Claim & { key: string, pre_prepare: Map<number, Json>, prepare: Map<number, Json>, commit: Map<number, Json> }} Slot
 */
/** @typedef {"pre_prepare" | "prepare" | "commit"} Phase */

export const SITUATIONS = {
  prepared: "A view ends when only some nodes have prepared a request",
  executed: "A view ends when only some nodes have executed a request",
  again: "A view ends before the requests that it took over are prepared again",
  rivals: "Two views give one number to different requests",
  proofs: "Different requests are prepared with one number",
  gap: "A view ends with a gap between prepared numbers",
  idle: "A view never begins",
  late: "A message arrives after its view has ended",
  split: "A lying primary gives one number to two requests",
  vote: "A liar forges votes for a node that lacks one",
  proof: "A liar asks for a view with a false proof",
  old: "A liar makes an old proof look new",
  lead: "A liar begins a view without a quorum",
  seven: "Two of seven nodes lie",
};

/** A client has its answer this long after a request that a node answers at once, in milliseconds. */
const ROUND_TRIP_MS = 3;

/** How far the clock of a node jumps if it ignores its timeouts, in milliseconds. */
const JUMP_MS = 5000;

/** Tells requests apart. @param {Json} vote */
export const requestKey = (vote) => vote.digest ?? keyOf(vote.request);

export class Board {
  /** @type {Map<string, Slot>} */
  #slots = new Map();
  /** The honest nodes' view changes, by view and author. @type {Map<number, Map<number, Json>>} */
  #asks = new Map();
  /** The message with which an honest primary has begun each view. @type {Map<number, Json>} */
  starts = new Map();
  /** All that honest nodes have sent, except forwarded requests. @type {Json[]} */
  messages = [];
  /** The clients' requests, by client. @type {Map<string, { client: string, op: Json }>} */
  requests = new Map();
  /** For each client, its latest request and the time from which it is idle. @type {{ id: string, idle_ms: number }[]} */
  #clients = [];
  /** Which node has the text of which client's request. @type {Set<string>} */
  #texts = new Set();
  /** How far each node's clock is ahead. @type {Map<number, number>} */
  #ahead_ms = new Map();

  /** @param {import("../../judge/search/live-run.js").LiveRun} run @param {number[]} liars */
  constructor(run, liars) {
    this.run = run;
    this.liars = liars;
    this.honest = range(run.nodes).filter((node) => !liars.includes(node));
    this.faulty = faultyOf(run.nodes);
    this.quorum = 2 * this.faulty + 1;
    /** So many honest nodes make a quorum with the liars. */
    this.needed = this.quorum - liars.length;
    /** For each node, the latest view in which it has sent something, and the clients that it knows and has answered. */
    this.nodes = range(run.nodes).map(() => ({ view: 0, known: new Set(), answered: new Set() }));
    run.onStep((step) => this.take(step));
  }

  /** @param {import("../../judge/rules/steps.js").Step} step */
  take({ node, client, op, message, sent, replies }) {
    if (this.liars.includes(node)) return;
    const state = this.nodes[node];
    if (op.write !== undefined) {
      this.requests.set(client, { client, op });
      state.known.add(client);
    }
    if (kindOf(message) === "forward") state.known.add(message.client);
    if (message.request) this.#texts.add(`${node} ${message.request.client}`);
    for (const reply of replies) {
      state.answered.add(reply.client);
      const asker = this.#clients.find(({ id }) => id === reply.client);
      if (asker) asker.idle_ms = Math.min(asker.idle_ms, this.run.now + ROUND_TRIP_MS);
    }
    for (const it of sent)
      if (kindOf(it.message) !== "forward" && it.message.from === node) this.#add(it.message);
  }

  /** @param {Json} message */
  #add(message) {
    const { view, number, from } = message;
    const kind = kindOf(message);
    this.messages.push(message);
    if (kind === "other") return;
    this.nodes[from].view = Math.max(this.nodes[from].view, view);
    if (kind === "view_change") this.asksFor(view).set(from, message);
    if (kind === "new_view") this.starts.set(view, message);
    if (!PHASES.includes(kind)) return;
    const key = requestKey(message);
    const slot = entryOf(this.#slots, `${view} ${number} ${key}`, () => ({
      ...{ view, number, key, model: message },
      ...{ pre_prepare: new Map(), prepare: new Map(), commit: new Map() },
    }));
    if (!slot.model.request) slot.model = message;
    slot[/** @type {Phase} */ (kind)].set(from, message);
    if (!message.call || slot.commit.size < this.needed) return;
    // A vote without a request may be for a batch of any of them.
    for (const request of slot.model.request ? [slot.model.request] : this.requests.values())
      this.#supply(request);
  }

  /** A class may pass on a decision by its digest alone. So each driver gets the text of a decided request. @param {Json} request */
  #supply(request) {
    for (const node of this.honest) {
      const key = `${node} ${request.client}`;
      if (this.#texts.has(key) || this.nodes[node].known.has(request.client)) continue;
      this.#texts.add(key);
      this.request(node, { supply: request });
    }
  }

  /** Sets a node's clock ahead. @param {number} node */
  advanceClock(node) {
    const ahead_ms = (this.#ahead_ms.get(node) ?? 0) + JUMP_MS;
    this.#ahead_ms.set(node, ahead_ms);
    this.run.skew(node, ahead_ms);
    this.run.wait(1);
  }

  /** Sends a request from an idle client. The run could find one too, but it would read all long requests again. @param {number} node @param {Json} op */
  request(node, op) {
    const { run } = this;
    const idle = this.#clients.findIndex(({ idle_ms }) => idle_ms <= run.now);
    const client = idle < 0 ? this.#clients.length : idle;
    const request = run.request(node, op, client);
    this.#clients[client] = { id: request.id, idle_ms: op.write ? Infinity : run.now + ROUND_TRIP_MS };
    return request;
  }

  get slots() {
    return [...this.#slots.values()];
  }

  /** The slots that some node may have executed. */
  get decided() {
    return this.slots.filter(({ commit }) => commit.size >= this.needed);
  }

  /** The last number that has been given out. */
  get lastNumber() {
    return Math.max(0, ...this.slots.map(({ number }) => number));
  }

  /** Whether a node has prepared a request that is not decided. @param {number} node */
  hasLooseProof(node) {
    return this.slots.some(({ commit }) => commit.has(node) && commit.size < this.needed);
  }

  /** @param {number} view */
  slotsIn(view) {
    return this.slots.filter((slot) => slot.view === view).sort((a, b) => a.number - b.number);
  }

  /** The slots with the same number and another request. @param {Slot} slot */
  rivalsOf({ number, key }) {
    return this.slots.filter((slot) => slot.number === number && slot.key !== key);
  }

  /** @param {number} view */
  asksFor(view) {
    return entryOf(this.#asks, view, () => new Map());
  }

  /** @param {number} view */
  primaryOf(view) {
    return view % this.run.nodes;
  }

  /** @param {number} view */
  isLiars(view) {
    return this.liars.includes(this.primaryOf(view));
  }

  /** Whether a node waits for a request, so that its timer runs. @param {number} node */
  isWaiting(node) {
    const { known, answered } = this.nodes[node];
    return [...known].some((client) => !answered.has(client));
  }

  /** How many honest nodes have executed a client's request. @param {string | undefined} client */
  executions(client) {
    return this.honest.filter((node) => this.nodes[node].answered.has(client)).length;
  }

  /** Reports the state in which a view ends. @param {number} view */
  reachEnd(view) {
    const { run, honest } = this;
    const slots = this.slotsIn(view);
    const detail = `${this.#shapeOf(1)} | ${this.#shapeOf(2)} | ${this.isLiars(view + 1)}`;
    const isPartial = (/** @type {number} */ count) => count > 0 && count < honest.length;
    const prepared = this.slots.filter(({ commit }) => commit.size > 0);
    const numbers = new Set(prepared.map(({ number }) => number));
    const isTakenOver = (/** @type {Slot} */ slot) =>
      this.decided.some((it) => it.view < view && it.number === slot.number);
    if (slots.some(({ commit }) => isPartial(commit.size))) run.reach(SITUATIONS.prepared);
    if (slots.some(({ model }) => isPartial(this.executions(model.request?.client))))
      run.reach(SITUATIONS.executed);
    if (slots.some((slot) => slot.commit.size === 0 && isTakenOver(slot)))
      run.reach(SITUATIONS.again, detail);
    if (slots.some((slot) => this.rivalsOf(slot).some((it) => it.view < view)))
      run.reach(SITUATIONS.rivals, detail);
    if (prepared.some((slot) => this.rivalsOf(slot).some(({ commit }) => commit.size > 0)))
      run.reach(SITUATIONS.proofs, detail);
    if (Math.max(0, ...numbers) > numbers.size) run.reach(SITUATIONS.gap);
    if (view > 0 && slots.length === 0) run.reach(SITUATIONS.idle);
    if (this.liars.length > 1) run.reach(SITUATIONS.seven);
  }

  /** How far the last two requests with a number have come: 0 is accepted, 1 prepared and 2 decided. @param {number} number */
  #shapeOf(number) {
    /** @type {Map<string, number>} */
    const levels = new Map();
    for (const { key, commit } of this.slots.filter((slot) => slot.number === number))
      levels.set(
        key,
        Math.max(levels.get(key) ?? 0, commit.size >= this.needed ? 2 : Math.sign(commit.size)),
      );
    return [...levels.values()].slice(-2).join(" ");
  }
}
