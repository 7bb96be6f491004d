// The adversary of PBFT. It holds each message, and delivers just those that take a request to the phase that it wants.
// Clients give each node a request of its own, so each new primary wants the next number for another request.

import { range } from "../../judge/generators/script.js";
import { PHASES, kindOf } from "../monitor/messages.js";
import { Board, SITUATIONS, requestKey } from "./board.js";
import { tellExtremes } from "./extremes.js";
import { FILLERS, Lies } from "./lies.js";
import { recover } from "./recovery.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("../../judge/search/live-run.js").Packet} Packet */
/** @typedef {import("./board.js").Slot} Slot */
/** @typedef {import("./board.js").Phase} Phase */
/** @typedef {import("./lies.js").Lie} Lie */
/** @typedef {import("./index.js").ViewMove} ViewMove */

/** A liar's messages have arrived so long after its request, in milliseconds. */
const LIE_MS = 5;
/** The pause before a group of deliveries, which keeps them apart on the stage. */
const PAUSE_MS = 2;
/** A class may take this long to propose a request. */
const PROPOSAL_MS = 60;
/** How many numbers of a view get their own treatment. Those are the last ones. */
const SLOTS_MAX = 3;
/** How many false proofs a node gets for one view. */
const PROOFS_MAX = 5;
const LATE_MAX = 10;
/** From view 0, this reaches the last view with one digit. */
const FAR = 9;
const WAVE = 10;
const WAVE_MS = 250;
const LETTERS = "abcdefghijklmnopqrstuvwxyz";

export class Adversary {
  /** The view that the adversary plays. */
  view = 0;
  hasPlayed = false;
  /** The first new number that a lying primary has given out in this view. */
  firstNew = 0;
  /** The honest nodes. Those in front hear most of this view. @type {number[]} */
  order = [];
  /** The forwarded requests that it holds, as client and receiver. @type {Set<string>} */
  #forwards = new Set();
  /** The messages that the liars have imitated. @type {Set<Json>} */
  #imitated = new Set();

  /** @param {import("../../judge/search/live-run.js").LiveRun} run @param {import("./index.js").Setup} setup @param {(board: Board) => import("./forge.js").Forge} forgeOf */
  constructor(run, setup, forgeOf) {
    this.run = run;
    this.setup = setup;
    this.board = new Board(run, setup.liars);
    this.forge = forgeOf(this.board);
    this.lies = new Lies(this.board, this.forge);
    /** Whether a node gets a request together with its proposal. */
    this.sharesRequests = setup.sharesRequests;
    run.route = (packet) => this.fateOf(packet);
    if (this.forge.isFree) for (const liar of setup.liars) this.board.request(liar, { lie: "silence" });
  }

  get random() {
    return this.run.random;
  }

  /** The adversary reads all messages, so the liars need none. @param {Packet} packet @returns {import("../../judge/search/live-run.js").Fate} */
  fateOf({ from, to, message }) {
    const { liars } = this.board;
    const kind = kindOf(message);
    if (liars.includes(to)) return "drop";
    if (liars.includes(from) || (kind === "other" && !this.setup.holdsAll)) return undefined;
    if (kind !== "forward") return "hold";
    const key = `${message.client} ${to}`;
    return this.#forwards.has(key) ? "drop" : (this.#forwards.add(key), "hold");
  }

  /** Delivers held messages. With `keeps`, copies travel in their place. @param {number[]} nodes @param {(message: Json) => boolean} fits */
  deliver(nodes, fits, keeps = false) {
    const { run } = this;
    const packets = run.held.filter(({ to, message }) => nodes.includes(to) && fits(message));
    if (packets.length > 0 && !keeps) run.wait(PAUSE_MS);
    for (const packet of packets) run[keeps ? "repeat" : "release"](packet);
    if (packets.length > 0 && keeps) run.wait(LIE_MS);
  }

  /** @param {number} liar @param {(Lie | null)[]} lies @param {number[]} to */
  tell(liar, lies, to) {
    const made = /** @type {Lie[]} */ (lies.filter((lie) => lie?.message));
    if (made.length === 0 || to.length === 0) return;
    this.forge.post(liar, made, to);
    this.run.wait(LIE_MS);
  }

  /** Each of some liars sends a message of its own. @param {(liar: number) => Json} make @param {number[]} to */
  tellAll(make, to, liars = this.board.liars) {
    for (const liar of liars) this.tell(liar, [{ message: make(liar) }], to);
  }

  /** A new client's request. @param {number} node */
  request(node, waits = true) {
    const { run, board } = this;
    const write = LETTERS[run.requests.filter(({ op }) => op.write).length % LETTERS.length];
    const request = board.request(node, { write });
    if (waits) run.until(() => board.requests.has(request.id), LIE_MS);
    return request;
  }

  /** @param {number} node */
  fireTimer(node) {
    if (!this.board.isWaiting(node)) this.request(node);
    this.run.timeout(node, this.forge.isFree ? "election" : undefined);
  }

  /** Lets a node's request time out until it asks for a view. @param {number} node @param {number} view */
  timeOut(node, view) {
    const state = this.board.nodes[node];
    for (let idle = 0; state.view < view && idle < 3;) {
      const before = state.view;
      this.fireTimer(node);
      if (state.view > before) continue;
      // The node may wait until a quorum has asked for its view, or until its clock shows a later time.
      if (idle === 1) this.board.advanceClock(node);
      if (idle++ > 0 || before === 0) continue;
      this.deliver([node], (it) => kindOf(it) === "view_change" && it.view === before);
      this.tellAll((liar) => this.forge.ask(liar, before), [node]);
    }
  }

  /** @param {Json} move */
  play(move) {
    const { board } = this;
    // Nodes also leave a view on their own.
    const views = board.honest.map((node) => board.nodes[node].view).sort((a, b) => b - a);
    this.view = Math.max(this.view, views[board.needed - 1] - 1);
    if (move.kind === "view") this.playView(move);
    else if (move.kind === "ahead") this.runAhead(move.node, move.views);
    else if (move.kind === "coup") this.tryCoup(move.fillers);
    else if (move.kind === "extremes") tellExtremes(this);
    else this.burst(move.count, move.deaf);
  }

  /** @param {ViewMove} move */
  playView(move) {
    const { board, random } = this;
    const changes = this.hasPlayed && move.to !== "same";
    this.hasPlayed = true;
    const view = changes ? this.nextView(move.to) : this.view;
    const heir = board.primaryOf(view + 1);
    this.firstNew = 0;
    this.order = random.shuffled(board.honest);
    if (move.hidesFromHeir) this.order.sort((a, b) => Number(a === heir) - Number(b === heir));
    const sign = move.replacesProofs ? -1 : Number(move.sparesProofs);
    this.order.sort((a, b) => sign * (Number(board.hasLooseProof(a)) - Number(board.hasLooseProof(b))));
    if (changes) this.changeView(view, move);
    if (move.late === "begun") this.deliverLate();
    if (board.isLiars(view)) this.proposeAsLiar(move);
    else this.proposeHonestly(move);
    const slots = board.slotsIn(view);
    const wrong = slots.filter((slot) => this.isWrong(slot)).slice(0, 1);
    const last = slots.slice(-Math.max(SLOTS_MAX, move.requests + 1));
    for (const slot of new Set([...wrong, ...last])) this.playSlot(slot, move);
    if (move.scatters && slots.length > 0) this.scatter(last[0]);
    this.imitate();
    if (move.echoes) this.echo();
    if (move.late === "reversed") this.deliverLate(view + 1);
    board.reachEnd(view);
  }

  /** @param {ViewMove["to"]} to */
  nextView(to) {
    const views = range(this.run.nodes).map((it) => this.view + 1 + it);
    if (to === "liar") return views.find((view) => this.board.isLiars(view)) ?? views[0];
    return to === "far" ? this.view + FAR : this.view + (to === "skip" ? 2 : 1);
  }

  // The view change.

  /** @param {number} view @param {ViewMove} move */
  changeView(view, move) {
    const { board, order } = this;
    const primary = board.primaryOf(view);
    const first = [...new Set([...(board.isLiars(view) ? [] : [primary]), ...order])];
    const askers = move.askers === "all" ? order : first.slice(0, board.needed);
    for (let next = this.view + 1; next <= view; next++) for (const node of askers) this.timeOut(node, next);
    this.view = view;
    if (move.late === "asking") this.deliverLate();
    const backups = (move.begins === "all" ? first : first.slice(0, board.needed)).filter(
      (it) => it !== primary,
    );
    const isAsk = (/** @type {Json} */ it) => kindOf(it) === "view_change" && it.view === view;
    if (move.isChatty) this.deliver(backups, isAsk);
    if (board.isLiars(view)) {
      if (this.lead(view, backups, move)) return;
    } else {
      this.hear(primary, view, move);
      if (!board.starts.has(view) && board.slotsIn(view).length === 0) this.deliver([primary], isAsk);
    }
    const start = board.starts.get(view);
    // Without a new-view message, each node begins the view when it has heard enough.
    if (!start) for (const node of backups) this.hear(node, view, move);
    const [liar] = board.liars;
    if (start && liar !== undefined && move.starts.includes("scrambled") && this.forge.scrambled) {
      const own = this.forge.changed(start, { from: liar });
      const lies = [start, own].map((it) => ({ message: this.forge.scrambled?.(it, liar) }));
      this.tell(liar, lies, backups);
    }
    const keeps = move.echoes && this.forge.isFree;
    this.deliver(backups, (it) => kindOf(it) === "new_view" && it.view === view, keeps);
  }

  /** The honest view changes for a view. Those that report least come first. @param {number} view @param {ViewMove["hears"]} hears */
  rankedAsks(view, hears) {
    const { board, forge } = this;
    const prepared = board.slots.filter(({ commit }) => commit.size > 0).slice(-2 * SLOTS_MAX);
    const weightOf = (/** @type {Slot} */ { commit }) =>
      commit.size >= board.needed ? 10 : hears === "stale" ? -1 : 1;
    const weighed = this.random.shuffled([...board.asksFor(view).values()]).map((ask) => {
      const mentioned = hears === "any" ? [] : prepared.filter(({ model }) => forge.mentions(ask, model));
      return { ask, weight: mentioned.reduce((sum, slot) => sum + weightOf(slot), 0) };
    });
    return weighed.sort((a, b) => a.weight - b.weight).map(({ ask }) => ask);
  }

  /** Gives a node just a quorum of view changes, and lies before the last one. @param {number} node @param {number} view @param {ViewMove} move */
  hear(node, view, move) {
    const { board, forge, lies, random } = this;
    const [liar] = board.liars;
    const count = (move.liars === "silent" ? board.quorum : board.needed) - 1;
    const ranked = this.rankedAsks(view, move.hears).filter(({ from }) => from !== node);
    const chosen = random.shuffled(ranked.slice(0, count));
    // A class that refuses one false proof gets the next. One that keeps a liar's last message must not get a true one.
    const askAsLiars = () => {
      if (liar === undefined) return;
      const asks = lies.falseAsks(move.proofs, board.decided.length > 0 ? PROOFS_MAX : 2, liar, view);
      this.tellAll((other) => forge.ask(other, view), [node], board.liars.slice(1));
      this.tell(liar, asks.length > 0 ? asks : [{ message: forge.ask(liar, view) }], [node]);
    };
    if (move.liars === "first") askAsLiars();
    const others = board.honest.filter((it) => it !== node);
    for (const how of liar === undefined ? [] : move.fillers) {
      const words = FILLERS[/** @type {keyof typeof FILLERS} */ (how)];
      const fillers = how === "votes" || how === "repeated" ? null : lies.fillers(how, liar, view, others);
      this.tell(
        liar,
        (fillers ?? []).map((message) => ({ message, how: words })),
        [node],
      );
    }
    for (const ask of chosen) {
      if (move.echoes) this.deliver([node], (it) => it === ask, true);
      if (!move.echoes || ask !== chosen.at(-1)) this.deliver([node], (it) => it === ask);
    }
    if (move.liars === "last") askAsLiars();
    const hasBegun = board.starts.has(view) || board.slotsIn(view).some(({ prepare }) => prepare.has(node));
    if (!hasBegun && move.liars !== "silent") this.tellAll((it) => forge.ask(it, view), [node]);
  }

  /** A lying primary begins its view. Returns whether the class has a message for that. @param {number} view @param {number[]} backups @param {ViewMove} move */
  lead(view, backups, move) {
    const { board, forge, lies } = this;
    const liar = board.primaryOf(view);
    const ranked = this.rankedAsks(view, move.hears);
    if (this.tryFalseStarts(view, move.fillers, ranked)) return true;
    if (ranked.length < board.needed) return true;
    const asks = ranked.slice(0, board.needed);
    const claims = lies
      .falseAsks(move.proofs, 3, liar, view)
      .map((claim) => lies.start("true", view, asks, claim));
    const changed = move.starts.map((how) => lies.start(how, view, asks));
    const starts = [...this.random.shuffled([claims, changed]).flat(), lies.start("true", view, asks)].filter(
      Boolean,
    );
    const number = board.lastNumber + 1;
    const early = move.echoes ? this.freshModel(liar, number) : null;
    /** One proposal comes before the view begins, and another one for that number afterwards. @param {Json} model */
    const propose = (model) =>
      this.tell(
        liar,
        [{ message: model && forge.vote("pre_prepare", { view, number, model }, liar) }],
        backups,
      );
    propose(early);
    // Stored handlers have given code that begins a view again for each valid message.
    this.tell(liar, forge.isFree ? starts : starts.slice(0, 1), backups);
    propose(early && this.freshModel(liar, number, early.request?.client));
    return starts.length > 0;
  }

  /** Shows one node some new views without a quorum. If it then votes, the others get them too. @param {number} view @param {string[]} fillers @param {Json[]} asks */
  tryFalseStarts(view, fillers, asks) {
    const { board, forge, lies } = this;
    const liar = board.primaryOf(view);
    if (fillers.length === 0) return false;
    const [victim, ...others] = this.random.shuffled(board.honest);
    const number = board.decided.at(-1)?.number ?? 1;
    const model = this.freshModel(liar, number);
    const proposal = { message: model && forge.vote("pre_prepare", { view, number, model }, liar) };
    const volley = [...fillers.map((how) => lies.falseStart(how, view, asks)), proposal];
    this.tell(liar, volley, [victim]);
    const isTaken = board.slotsIn(view).length > 0;
    if (isTaken) this.tell(liar, volley, others);
    return isTaken;
  }

  /** A liar begins its next view, though too few nodes have asked for it. @param {string[]} fillers */
  tryCoup(fillers) {
    const view = this.nextView("liar");
    if (!this.board.isLiars(view) || !this.tryFalseStarts(view, fillers, this.rankedAsks(view, "least")))
      return;
    this.view = view;
    this.order = this.board.honest;
    for (const slot of this.board.slotsIn(view))
      for (const type of PHASES.slice(1)) this.fill(type, slot, this.order);
  }

  /** One node leaves the view alone. The liars ask for views too. @param {number} index @param {number} views */
  runAhead(index, views) {
    const { board, forge, random } = this;
    const node = board.honest[index % board.honest.length];
    const witness = random.pick(board.honest.filter((it) => it !== node));
    const ahead = [1, 2, 6].map((it) => this.view + it);
    for (const liar of board.liars) {
      const forged = views === 0 ? (this.lies.fillers("forged", liar, ahead[0], [node]) ?? []) : [];
      const asks = [...random.some(ahead, 2).map((view) => forge.ask(liar, view)), ...forged];
      this.tell(
        liar,
        asks.map((message) => ({ message })),
        [witness],
      );
    }
    this.timeOut(node, this.view + views);
    this.deliver([witness], (it) => kindOf(it) === "view_change" && it.from === node && it.view > this.view);
  }

  // The three phases.

  /** A vote for a request that has never had a number. @param {number} liar @param {number} number */
  freshModel(liar, number, except = "") {
    const { board } = this;
    const taken = board.slots.filter((slot) => slot.number === number || slot.commit.size > 0);
    const isFree = (/** @type {Json} */ { client }) =>
      client !== except && !taken.some(({ model }) => model.request?.client === client);
    const request =
      [...board.requests.values()].findLast(isFree) ?? board.requests.get(this.request(board.honest[0]).id);
    return request ? this.forge.model(liar, request) : null;
  }

  /** @param {Json} model @param {number[]} nodes */
  share({ request }, nodes) {
    if (this.sharesRequests)
      this.deliver(nodes, (it) => kindOf(it) === "forward" && it.client === request?.client);
  }

  /** @param {ViewMove} move */
  proposeHonestly(move) {
    const { board, view, run } = this;
    const primary = board.primaryOf(view);
    const hasProposed = () => board.slotsIn(view).length > 0;
    if (board.nodes[primary].view > view) return;
    const count = move.requests + (view === 0 && !hasProposed() ? 1 : 0);
    for (const _ of range(count)) this.request(primary);
    if (count > 0 && view === 0) run.until(hasProposed, PROPOSAL_MS);
    const [liar] = board.liars;
    if (liar === undefined || !move.teases) return;
    const number = (board.slotsIn(view).at(-1)?.number ?? 0) + this.random.below(2) || 1;
    const model = this.freshModel(liar, number);
    const lies = model ? this.lies.proposals(liar, { view, number, model }) : [];
    this.tell(
      liar,
      lies.map((message) => ({ message })),
      this.order.filter((it) => it !== primary).slice(0, 1),
    );
  }

  /** @param {ViewMove} move */
  proposeAsLiar(move) {
    const { board, forge, view, order } = this;
    const liar = board.primaryOf(view);
    /** @param {number} number @param {Json} model @param {number[]} to */
    const propose = (number, model, to) => {
      if (!model) return;
      this.share(model, to);
      this.tell(liar, [{ message: forge.vote("pre_prepare", { view, number, model }, liar) }], to);
    };
    const isOpen = (/** @type {number} */ number) => !board.slotsIn(view).some((it) => it.number === number);
    const decided = [...new Map(board.decided.map((slot) => [slot.number, slot])).values()];
    for (const { number, model } of this.random.some(decided, 2)) {
      if (move.usurps) propose(number, this.freshModel(liar, number), order);
      if (isOpen(number)) propose(number, model, order);
    }
    let number = Math.max(0, ...[...decided, ...board.slotsIn(view)].map((slot) => slot.number));
    this.firstNew = number + 1;
    const last = number + 1 + (move.requests > 0 || this.random.chance(30) ? 1 : 0);
    while (number < last) {
      const model = this.freshModel(liar, ++number);
      if (!model || (number < last && this.endOf(number, move) === "lost")) continue;
      if (!move.splits || number > this.firstNew) {
        propose(number, model, move.isWide && !move.splits ? order : order.slice(0, board.needed));
        continue;
      }
      const pair = this.lies.split(model, () => this.freshModel(liar, number, model.request?.client));
      propose(number, pair[0], order.slice(0, board.needed));
      propose(number, pair[1], order.slice(board.needed));
      this.run.reach(SITUATIONS.split);
    }
    const model = move.teases && this.freshModel(liar, number + 1);
    const lies = model ? this.lies.proposals(liar, { view, number: number + 1, model }) : [];
    this.tell(
      liar,
      lies.map((message) => ({ message })),
      order.slice(0, 1),
    );
  }

  /** @param {number} number @param {ViewMove} move */
  endOf(number, { end, others }) {
    // One number is in the focus, so that several views fight for it.
    return number === this.setup.focus || number === this.firstNew || number > SLOTS_MAX + 1 ? end : others;
  }

  /** Whether another request may have been executed with a slot's number. @param {Slot} slot */
  isWrong(slot) {
    return this.board.rivalsOf(slot).some(({ commit }) => commit.size >= this.board.needed);
  }

  /** @param {Slot} slot @param {ViewMove} move */
  playSlot(slot, move) {
    const { board, random } = this;
    const { needed } = board;
    let end = this.isWrong(slot) ? "done" : this.endOf(slot.number, move);
    if (end === "contested") {
      const isFirst = !board.slots.some((it) => it.number === slot.number && it !== slot);
      const isDecided = board.decided.some((it) => it.number === slot.number);
      end = random.pick(isFirst || isDecided ? ["accepted", "prepared"] : ["decided", "executed"]);
    }
    if (end === "lost") return;
    const primary = board.primaryOf(slot.view);
    const nodes = [...new Set([...(board.isLiars(slot.view) ? [] : [primary]), ...this.order])];
    const group = end === "done" || move.isWide ? nodes : nodes.slice(0, needed);
    this.share(slot.model, group);
    this.deliver(group, (it) => it.type === "pre_prepare" && isFor(it, slot));
    const voters = this.order.filter((node) => slot.prepare.has(node) || node === primary);
    // The class may accept only a request that it knows.
    if (slot.view === 0 && slot.prepare.size < needed - 1) this.sharesRequests = true;
    const count = end === "accepted" ? 0 : end === "prepared" ? 1 : end === "done" ? Infinity : needed;
    const isTeased = move.teases && (slot.number === this.setup.focus || random.chance(25));
    if (isTeased && voters.length > 0) this.tease("prepare", slot, random.pick(voters));
    this.fill("prepare", slot, voters.slice(0, count), move.teases);
    if (slot.commit.size === 0) return;
    if (isTeased)
      this.tease("commit", slot, random.pick(random.chance(80) ? [...slot.commit.keys()] : nodes));
    const few = this.order.filter((node) => slot.commit.has(node)).slice(0, board.faulty);
    this.fill("commit", slot, end === "done" ? nodes : end === "executed" ? few : []);
  }

  /** Leaves the liars' votes where they complete no quorum. A later view must not count them. @param {Slot} slot */
  scatter(slot) {
    const { board, forge } = this;
    const outsiders = board.honest.filter((node) => !slot.prepare.has(node) && !slot.pre_prepare.has(node));
    this.tellAll((liar) => forge.vote("prepare", slot, liar), outsiders);
    this.tellAll((liar) => forge.vote("commit", slot, liar), board.honest);
  }

  /** The liars imitate the latest message of each type that the class has made up. */
  imitate() {
    const { board } = this;
    const others = board.messages.filter((it) => kindOf(it) === "other" && it.call && it.signature);
    for (const message of new Map(others.map((it) => [it.type, it])).values()) {
      if (this.#imitated.has(message)) continue;
      this.#imitated.add(message);
      const number = board.lastNumber + (message.request ? 1 : SLOTS_MAX);
      for (const liar of board.liars) {
        const model = message.request && this.freshModel(liar, number);
        this.tell(liar, this.lies.imitations(message, liar, number, model), board.honest);
      }
    }
  }

  /** Delivers all votes of a phase. The liars add theirs if a quorum needs them. @param {string} type @param {Slot} slot @param {number[]} nodes */
  fill(type, slot, nodes, isNoisy = false) {
    const { board, forge } = this;
    const votes = slot[/** @type {Phase} */ (type)];
    if (nodes.length === 0) return;
    const needsLiars = votes.size < board.quorum || (isNoisy && this.random.chance(50));
    if (needsLiars) this.tellAll((liar) => forge.vote(type, slot, liar), nodes);
    // A liar's later vote must not replace its first one in a proof.
    const retract = (/** @type {number} */ liar) => {
      const model = this.lies.otherModel(slot, liar);
      return model && forge.vote(type, { ...slot, model }, liar);
    };
    this.deliver(nodes, (it) => it.type === type && isFor(it, slot));
    if (isNoisy) this.tellAll(retract, nodes);
  }

  /** Leaves a node one vote short, and then sends it all that could pass for that vote. @param {Phase} type @param {Slot} slot @param {number} node */
  tease(type, slot, node) {
    const { board, forge, random } = this;
    const given = [
      ...(slot[type].has(node) ? [node] : []),
      ...(type === "prepare" ? [board.primaryOf(slot.view)] : []),
    ];
    // A liar that has not been counted yet has more ways to pass for the missing voter.
    const voters = [...random.shuffled([...slot[type].keys()]), ...board.liars];
    const candidates = [...given, ...(random.chance(75) ? voters : voters.reverse())];
    const counted = [...new Set(candidates)].slice(0, board.quorum - 1);
    const isCounted = (/** @type {Json} */ it) =>
      it.type === type && isFor(it, slot) && counted.includes(it.from);
    this.deliver([node], isCounted, true);
    const isOlder = (/** @type {Json} */ it) =>
      it.type === type && it.number === slot.number && !isFor(it, slot);
    this.deliver([node], (it) => isCounted(it) || isOlder(it));
    const lying = board.liars.filter((liar) => counted.includes(liar));
    this.tellAll((liar) => forge.vote(type, slot, liar), [node], lying);
    const liar = random.pick(board.liars);
    if (liar === undefined) return;
    const lies = this.lies.votes(liar, type, slot, [...counted, node]);
    this.tell(
      liar,
      lies.map((message) => ({ message })),
      [node],
    );
    this.run.reach(SITUATIONS.vote, `${type} ${slot.view > 0}`);
  }

  /** Gives one node the held messages of the views before some view, the latest first. */
  deliverLate(view = this.view) {
    const { run, random } = this;
    const node = random.pick(this.board.honest);
    const old = run.held.filter(({ to, message }) => to === node && message.view < view).slice(-LATE_MAX);
    if (old.some(({ message }) => message.view < this.board.nodes[node].view)) run.reach(SITUATIONS.late);
    run.wait(PAUSE_MS);
    for (const packet of view > this.view || random.chance(30) ? old.reverse() : old) run.release(packet);
    const slot = this.board.slots.findLast((it) => it.view < view);
    for (const type of slot ? PHASES.slice(1) : [])
      this.tellAll((liar) => this.forge.vote(type, /** @type {Slot} */ (slot), liar), [node]);
  }

  /** Repeats the messages that began the view. Liars send other ones of the same kinds. Then the primary proposes again. */
  echo() {
    const { board, forge, view, order } = this;
    const primary = board.primaryOf(view);
    const isOfChange = (/** @type {Json} */ it) =>
      it.view === view && (kindOf(it) === "view_change" || (forge.isFree && kindOf(it) === "new_view"));
    const nodes = board.isLiars(view) ? order.slice(0, 1) : [...new Set([primary, order[0]])];
    if (view > 0 && !board.isLiars(view)) this.tellAll((liar) => forge.ask(liar, view), [primary]);
    this.deliver(nodes, isOfChange, true);
    if (!board.isLiars(view)) return void (view > 0 && this.request(primary));
    const slots = board.slotsIn(view);
    const dropped = board.slots.findLast(
      (it) => it.commit.size > 0 && !slots.some(({ number }) => number === it.number),
    );
    const number = (dropped ?? slots.at(-1))?.number ?? 1;
    const ranked = this.rankedAsks(view, "least");
    // The quorum that reports least and the one that reports most can give a number to different requests.
    const quorums = [ranked.slice(0, board.needed), ranked.slice(-board.needed)];
    const starts = quorums.map((asks) =>
      forge.isFree && asks.length === board.needed ? this.lies.start("true", view, asks) : null,
    );
    const model = this.freshModel(primary, number);
    const proposal = { message: model && forge.vote("pre_prepare", { view, number, model }, primary) };
    const lies = starts.flatMap((start) => [start && { ...start, how: "its new view again" }, proposal]);
    this.tell(primary, lies, nodes);
  }

  // Runs without faults.

  /** Lets all messages travel, except votes to a deaf node. @param {number} [deaf] */
  openNetwork(deaf) {
    this.run.route = ({ to, message }) =>
      this.board.liars.includes(to) || (to === deaf && kindOf(message) !== "other") ? "drop" : undefined;
  }

  /** Many requests in the current view. @param {number} count @param {number} [deaf] */
  burst(count, deaf) {
    const { run, board } = this;
    const primary = board.primaryOf(this.view);
    if (board.isLiars(this.view)) return;
    this.hasPlayed = true;
    this.openNetwork(deaf);
    for (let left = count; left > 0; left -= WAVE) {
      const wave = range(Math.min(left, WAVE)).map(() => this.request(primary, false));
      if (!run.until(() => wave.every(({ replies }) => replies.length > 0), WAVE_MS)) break;
      run.settle(WAVE_MS);
    }
    run.route = (packet) => this.fateOf(packet);
    this.imitate();
  }

  finish() {
    const { run, board } = this;
    if (this.setup.recovers) recover(this);
    const reads = board.honest.map((node) => board.request(node, "read"));
    run.until(() => reads.every(({ replies }) => replies.length > 0), LIE_MS);
    run.wait(PAUSE_MS);
  }
}

/** @param {Json} vote @param {Slot} slot */
const isFor = (vote, { view, number, key }) =>
  vote.view === view && vote.number === number && requestKey(vote) === key;
