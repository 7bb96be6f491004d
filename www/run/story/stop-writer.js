// Decides whether a step of a run is a stop, and finds its words. A violation comes first, then the system's decisions,
// and then what all systems share.

import { isConnection } from "../clients.js";
import { capital, listed, nodesListed, peerName, spaced } from "../../lib/format.js";
import { brokenWords, partsAtFault, violationWords } from "../words/broken.js";
import { stageStateOf } from "./view-state.js";
import { plainLabel, senderOf } from "../picture/chosen-messages.js";
import { faultsInForce } from "../picture/lasting.js";
import { hearsForger } from "../picture/reach.js";
import { actionOf, messageWords, scriptActionWords, timerWords } from "./actions.js";
import { userActionWords } from "../words/gestures.js";
import {
  ENDS,
  followedRequests,
  isSameRequest,
  opWordsOf,
  requestWords,
  targetWords,
  tellRequest,
  whose,
} from "./requests.js";
import { isEvent } from "../player/selector.js";
import { siteDeedOf } from "../catalog/sites.js";
import { whyStuck, whyTargetFails, whyUnheard } from "./waiting.js";

/** @import { RequestId } from "../../types.js" */
/** @import { FreeStop, OpenRequest, StepContext, Telling } from "./types" */
/** @typedef {Telling & Pick<FreeStop, "kind" | "event" | "reason" | "isByUser" | "isDeed" | "faults" | "sort">} Found */

/** What an action does, where the picture does not show it. @type {Record<string, string>} */
const EFFECTS = {
  crash: "It loses its memory, and keeps its disk.",
  restart: "It knows only what is on its disk.",
  pause: "It keeps its memory. Messages to it wait.",
  drop: "Its sender is not told.",
  duplicate: "Both copies travel on their own.",
  pause_client: "Its clock goes on, but it sends nothing.",
};

/** A sentence quotes at most this many different messages. */
const LABELS_MAX = 2;

/** Who has caused a fault or a repair that the user did not. @type {Record<string, string>} */
const CAUSES = { script: "The script did this.", faults: "“Random faults” did this." };

/** The parts at which an event happens. @param {Pick<TraceEvent, "node" | "client">} event */
export const partsOf = ({ node, client }) => [
  ...(node === null ? [] : [`node ${node}`]),
  ...(client === null ? [] : [`client ${client}`]),
];

/** The focus of free play. It holds in a run that somebody has changed, or in which a client has a card. @param {Player} player @param {View} view */
export const focusOf = (player, view) =>
  player.isOwn || player.touched || player.branch.shared || player.clients.some(({ is_own }) => is_own)
    ? view.play?.focus
    : undefined;

/** The stop of a violation. @param {Violation} violation @param {Mark} [mark] @returns {Telling} */
export const tellViolation = (violation, mark) => ({
  name: "Property violated",
  headline: brokenWords(violation.invariant, violation.subject),
  why: violationWords(violation),
  mark: { focus: mark?.focus, outline: [], wrong: partsAtFault(violation) },
  broken: true,
  repeats: violation.invariant,
});

/** Tells one step. It makes a moment only if the step may be a stop. */
export class StopWriter {
  /** @type {Moment | undefined} */
  #moment;
  /** @type {OpenRequest[] | undefined} */
  #requests;

  /**
   * @param {import("./lookahead.js").Lookahead} lookahead it stands just after the step
   * @param {View} view
   * @param {TraceEvent[]} events
   * @param {FreeStop[]} stops those before the step
   * @param {Mark["focus"]} [focus]
   */
  constructor(lookahead, view, events, stops, focus) {
    this.focus = focus;
    this.lookahead = lookahead;
    this.view = view;
    this.events = events;
    this.stops = stops;
    this.previous = stops.at(-1);
    const actions = events.filter(({ kind }) => kind === "action");
    /** The action that names the step. A gesture may connect a client first. */
    this.action = actions.find((event) => !isConnection(actionOf(event))) ?? actions.at(0);
    // Of a run that has come from elsewhere, the player knows only the user's last action.
    const { acted } = lookahead.player;
    const isLast = acted && this.action && this.action.id >= acted.before && this.action.id < acted.position;
    this.origin = isLast ? "user" : this.action ? lookahead.player.originOf(this.action) : null;
  }

  get moment() {
    const { lookahead, view } = this;
    return (this.#moment ??= lookahead.moment({ focus: this.focus ?? focusOf(lookahead.player, view) }));
  }

  get requests() {
    return (this.#requests ??= followedRequests(
      this.view,
      this.moment,
      this.lookahead.player.isCluster,
      this.events,
    ));
  }

  /** To add a client, or to deliver a message by hand, only sets the stage. */
  get isDeed() {
    const { action, origin } = this;
    return origin === "user" && action && action.name !== "deliver" && !isConnection(actionOf(action));
  }

  /** How things stand after the step. */
  standing() {
    return this.view.headline(stageStateOf(this.lookahead, this.moment));
  }

  /** @returns {Found | undefined} */
  tell() {
    const found = this.find();
    if (found && this.action) found.faults = faultsInForce(this.moment);
    // Once the user acts, any other action could pass for a consequence of theirs.
    const { touched, branch } = this.lookahead.player;
    const isOthers =
      found?.kind === "action" && this.action?.name !== "request" && (touched || branch.shared);
    const cause = isOthers && CAUSES[this.origin ?? ""];
    return cause ? { ...found, why: `${cause} ${found.why}`.trim() } : found;
  }

  /** @returns {Found | undefined} */
  find() {
    const { events, view, origin } = this;
    const decided = view.play?.story ? this.decision() : undefined;
    const broken = events.find(({ kind }) => kind === "violation");
    const violation = broken && this.moment.violations.find(({ event }) => event === broken.id);
    if (decided?.event.kind === "violation") return { ...decided, kind: "violation", broken: true };
    if (
      violation &&
      this.moment.violations.find(({ invariant }) => invariant === violation.invariant) === violation
    )
      return { ...tellViolation(violation, decided?.mark), kind: "violation", event: broken };
    const stale = this.lookahead.player.historyViolation;
    const response = events.find(({ id }) => id === stale?.event);
    if (stale && response)
      return { ...tellViolation(stale, decided?.mark), kind: "violation", event: response };
    const action =
      decided && origin !== "user" && this.action?.name === "request" ? undefined : this.actionStop();
    if (!decided) return action ?? this.requestStop() ?? (view.play?.story ? undefined : this.news());
    if (!action) return decided;
    // The timeline shows what was done. The delivery of a message says less than what it leads to.
    const keepsName = decided.event.kind === "action" || action.event.name === "deliver";
    const { name } = keepsName ? decided : action;
    const done = actionOf(action.event);
    // An action that names no timer fires the next one, so the user does not know which it was.
    const timer = done.do === "timeout" && !done.timer && this.timer;
    const why = timer ? `Its ${timer} has run out. ${decided.why}` : decided.why;
    return { request: action.request, ...decided, kind: "action", name, why };
  }

  /** The timer that has run out in this step, in words. */
  get timer() {
    const fired = this.events.findLast(({ kind }) => kind === "fire");
    return fired && timerWords(fired.name);
  }

  /** Says what a node has sent in this step: "It sends “Heartbeat” to nodes 1 and 2." @param {number} node */
  sendingWords(node) {
    const { moment, events } = this;
    const sent = moment.flights
      .filter(({ from }) => from === node)
      .map(({ id }) => moment.message(id))
      .filter(({ sent_by }) => sent_by >= events[0].id);
    if (sent.length === 0) return "It sends no message.";
    const labels = [...new Set(sent.map((message) => `“${this.labelOf(message)}”`))];
    const nodes = [...new Set(sent.flatMap(({ to }) => to.node ?? []))].sort((a, b) => a - b);
    const what = labels.length > LABELS_MAX ? `${sent.length} messages` : listed(labels);
    const isToNodes = sent.every(({ to }) => to.node != null);
    return `It sends ${what}${isToNodes ? ` to ${nodesListed(nodes)}` : ""}.`;
  }

  /** @returns {Found | undefined} */
  decision() {
    const { events, lookahead, previous } = this;
    const decisions = this.view.play?.story?.decisions ?? [];
    /** @type {StepContext | undefined} */
    let context;
    for (const [index, { when, tell }] of decisions.entries())
      for (const event of events) {
        if (![when].flat().some((selector) => isEvent(selector, event, lookahead.simulation))) continue;
        const common = () => this.actionStop() ?? this.requestStop();
        context ??= { events, previous, requests: this.requests, isByUser: this.origin === "user", common };
        const told = tell(event, this.moment, context);
        if (!told) continue;
        const repeats = [index, event.node, event.client, told.request?.client, told.request?.serial].join();
        const reason = told.isStuck ? this.reasonOf(told.request) : undefined;
        return {
          repeats,
          ...told,
          ...this.deceit(told, event),
          reason,
          kind: "decision",
          event,
          sort: `${index} ${event.name}`,
        };
      }
    return undefined;
  }

  /**
   * A protocol's words assume honest nodes. They would name the nodes that a forged message names, and promise a client that
   * its result is safe. Returns what to say instead.
   * @param {{ headline: string }} told
   * @param {TraceEvent} event
   */
  deceit({ headline }, event) {
    const { moment, events } = this;
    if (event.kind === "violation" || !moment.nodes.some(({ forges }) => forges)) return {};
    const id = events.find(({ kind }) => kind === "deliver")?.message;
    if (id == null) return {};
    const message = moment.message(id);
    const { node = -1 } = message.from;
    const honest = `Node ${node} has answered, and no forged message can reach it now.`;
    if (event.kind === "answer")
      return { why: hearsForger(moment, node) ? this.standing().watch : honest, shows: [] };
    const [forger, named] = [senderOf(moment, message), peerName(message.from)];
    if (forger === named) return {};
    return {
      headline: `${headline}, because of a forged message`,
      why: `${capital(forger)} has sent it in the name of ${named}. ${capital(peerName(message.to))} believes that name.`,
      shows: [],
    };
  }

  /** @returns {Found | undefined} */
  actionStop() {
    const { action: event, origin, view } = this;
    if (!event || origin === "traffic") return undefined;
    const action = actionOf(event);
    const isByUser = origin === "user";
    if (!isByUser && (action.no_effect || isConnection(action))) return undefined;
    const { moment } = this;
    const request = this.requests.find((open) => this.events.some(({ id }) => id === open.event));
    // An action may pick its message by kind and ends. The copy that it makes is the newest message.
    const copy =
      action.do === "duplicate" && !action.no_effect ? Math.max(...moment.flights.map(({ id }) => id)) : null;
    const id = ("message" in action ? action.message : null) ?? copy;
    const message = id == null ? undefined : moment.message(id);
    const names = {
      op: opWordsOf(view, moment.options),
      conducts: view.conductLabels,
      you: moment.you,
      usual_ms: moment.scenario.network?.latency_ms,
      gesture: this.events.filter(({ kind }) => kind === "action").map(actionOf),
      message: message && messageWords(moment, message, this.labelOf(message)),
      timer: this.timer,
      // Behind a wall, it matters whom a client asks.
      at:
        moment.cuts.length > 0 && action.do === "request" && action.node != null
          ? ` at node ${action.node}`
          : "",
    };
    if (action.do === "request" && request) {
      const isOthers = request.client !== moment.you;
      const words = isOthers
        ? scriptActionWords(event, names, request.client)
        : userActionWords(action, names);
      const way = `${capital(whose(moment, request.client))} request is on its way to ${targetWords(moment, request)}.`;
      const mark = { outline: [`client ${request.client}`] };
      const unheard = whyUnheard(moment, request);
      const reason = unheard ? undefined : whyTargetFails(moment, request);
      return { ...words, why: unheard || reason || way, reason, mark, request, kind: "action", event };
    }
    const words = isByUser ? userActionWords(action, names) : scriptActionWords(event, names);
    const standing = this.standing();
    const whole = siteDeedOf(names.gesture);
    const effect = action.no_effect ? "That changes nothing." : whole ? undefined : EFFECTS[action.do];
    // The view's headline may only name the action again.
    const isSaid = standing.event === event.id;
    const state = `${standing.headline}. ${standing.watch}`.trim();
    const usual = isSaid
      ? standing.watch || state
      : effect && standing.calm
        ? `${effect} ${standing.headline}.`
        : state;
    const why =
      action.do === "timeout" && names.timer
        ? `${this.sendingWords(action.node)} ${isSaid ? standing.watch : `${standing.headline}.`}`.trim()
        : usual;
    const own = "client" in action && action.client != null ? [`client ${action.client}`] : partsOf(event);
    const outline = whole ? [] : own;
    const mark = { focus: standing.mark?.focus, outline, ...(id != null && { messages: [{ id }] }) };
    return { ...words, why, mark, kind: "action", event };
  }

  /** @param {MessageDetail} message */
  labelOf(message) {
    const { view, moment } = this;
    const { text, cargo = [] } = view.label?.(message, moment) ?? plainLabel(message, view);
    return [text, ...cargo.slice(0, 1).map((cell) => cell.text)].join(" ");
  }

  /** @returns {Found | undefined} */
  requestStop() {
    for (const event of this.events) {
      const isLoss = event.kind === "lose" && ["Request", "Reply"].includes(event.name);
      if (!isLoss && event.kind !== "retry" && !ENDS.includes(event.kind)) continue;
      if (event.client !== null && event.client < (this.lookahead.scenario.clients?.count ?? 0)) continue;
      const told = tellRequest(this.view, this.moment, event, this.requests);
      if (!told?.request) continue;
      const repeats = `${event.kind} ${told.request.client} ${told.request.serial}`;
      const isRepeated =
        !ENDS.includes(event.kind) && !(isLoss && this.requests.some((open) => open.event === event.cause));
      const reason = isRepeated ? this.reasonOf(told.request) : "";
      const isExplained = reason && this.lastReason(told.request);
      // Further attempts add nothing to the reason why a request is stuck.
      if (!isExplained) return { ...told, repeats, kind: "request", event };
    }
    return undefined;
  }

  /** For a system that declares no decisions, each milestone that changes the headline is one. @returns {Found | undefined} */
  news() {
    const event = this.events.findLast(({ kind }) => kind === "milestone");
    if (!event) return undefined;
    const { headline, watch, calm, step, node, mark } = this.standing();
    if (calm || [this.previous?.headline, this.previous?.event.text].includes(headline)) return undefined;
    return {
      name: `Node ${event.node}: ${spaced(event.name)}`,
      headline,
      why: watch,
      mark: { outline: partsOf({ node: node ?? null, client: null }), ...mark },
      repeats: step ?? `${event.name} ${event.node}`,
      sort: event.name,
      kind: "decision",
      event,
    };
  }

  /** Why a request cannot finish now, or "". @param {RequestId} [id] */
  reasonOf(id) {
    const request = this.requests.find((each) => isSameRequest(each, id));
    return request ? whyStuck(this.view, this.moment, request) : "";
  }

  /** The last reason that a stop has given for a request. @param {RequestId} id */
  lastReason(id) {
    const { event = 0 } = this.requests.find((each) => isSameRequest(each, id)) ?? {};
    const { stops } = this;
    for (let k = stops.length - 1; k >= 0 && stops[k].place.position > event; k--)
      if (stops[k].reason && isSameRequest(id, stops[k].request)) return stops[k].reason;
    return "";
  }

  /** A stop for each request that cannot finish for a new reason. @returns {Found[]} */
  stuck() {
    const { view, moment } = this;
    return this.requests.flatMap((request) => {
      const why = moment.clientStates()[request.client]?.waiting && whyStuck(view, moment, request);
      if (!why || why === this.lastReason(request)) return [];
      return {
        name: "Still waiting",
        headline: `${capital(requestWords(view, moment, request))} cannot finish yet`,
        why,
        reason: why,
        mark: { outline: [`client ${request.client}`] },
        request,
        repeats: `stuck ${request.client} ${request.serial} ${why}`,
        kind: /** @type {const} */ ("stuck"),
        event: this.events[0],
      };
    });
  }
}
