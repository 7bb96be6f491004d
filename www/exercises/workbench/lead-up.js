// Picks the few steps of a long run that lead up to its failure: the protocol's turns, what clients were told, restarts, and
// messages that came late. Each becomes a stop on the stage.

import { capital, counted, duration, nodesListed } from "../../lib/format.js";
import { NEITHER, FUTURE, conesOf } from "../../run/spacetime/cones.js";
import { formatValue } from "../engine.js";
import { isStep } from "./walk/steps.js";

/** @typedef {import("../../run/story/stepper.js").Stop} Stop */
/**
 * A step that may become a stop.
 * @typedef {object} Candidate
 * @property {TraceEvent} event
 * @property {number} weight
 * @property {string} name
 * @property {string} headline
 * @property {string} [why]
 * @property {string[]} outline
 */

const WEIGHTS = { named: 100, quotedAnswer: 60, turn: 40, restart: 35, late: 30, answer: 10 };
/** What a step gains if the failure quotes it or is its node's; and at most, if it is recent. */
const [RELATED, RECENT] = [15, 10];
/** Turns are sought in so many events before the end. */
const EVENTS_MAX = 6000;
/** A message is late if it has taken this many times as long as most. */
const LATE = 5;
/** Times that differ by less than this count as equal, in virtual milliseconds. */
export const SAME_MS = 0.002;

export class LeadUp {
  /**
   * Moves the player.
   * @param {import("../../run/session/session.js").Session} session it has simulated the whole run
   * @param {import("../engine.js").Failure} failure
   * @param {number} failed the position of the failure's stop
   * @param {number} end the position of the last stop
   */
  constructor(session, failure, failed, end) {
    const { player, view } = session;
    this.session = session;
    this.player = player;
    this.view = view;
    this.failure = failure;
    this.events = player.simulation.trace(0, end);
    /** The last step before the failure's stop. */
    this.failing = this.events.slice(0, failed).findLast(isStep);
    const flights = this.events.filter(({ kind }) => kind === "deliver").map((it) => this.flightOf(it));
    this.usual_ms = Math.max(3, flights.sort((a, b) => a - b)[flights.length >> 1] ?? 0);
    const turns = this.turns();
    const isInPast = this.pastOf(end - 1);
    this.candidates = [
      ...this.named(),
      ...turns,
      ...this.answers().filter(({ weight }) => turns.length === 0 || weight > WEIGHTS.answer),
      ...[...this.restarts(), ...this.lateMessages()].filter(({ event }) => isInPast(event)),
    ];
  }

  /** The weightiest stops between two positions, in order. @param {number} from @param {number} to @param {number} count @returns {Stop[]} */
  between(from, to, count) {
    const { player } = this;
    const weightOf = (/** @type {Candidate} */ { weight, event }) => weight + (RECENT * event.id) / to;
    /** @type {Map<number, { stop: Stop, event: TraceEvent }>} */
    const chosen = new Map();
    for (const candidate of this.candidates.toSorted((a, b) => weightOf(b) - weightOf(a))) {
      const { event, name, headline, why, outline } = candidate;
      if (chosen.size === count) break;
      if (event.id < from || event.id >= to) continue;
      this.session.seekEvent(event.id);
      const { place } = player;
      if (place.position >= to || chosen.has(place.position)) continue;
      const mark = { outline, messages: event.message === null ? [] : [{ id: event.message }] };
      chosen.set(place.position, { event, stop: { place, name, headline, why, mark, broken: false } });
    }
    return [...chosen.values()]
      .sort((a, b) => a.event.id - b.event.id)
      .map(({ stop, event }, k, all) => {
        const words = [stop.why, this.lateness(event), this.faults(all[k - 1]?.event.id ?? from, event.id)];
        return { ...stop, why: words.filter(Boolean).join(" ") };
      });
  }

  /** The steps that the monitor has named. @returns {Candidate[]} */
  named() {
    return (this.failure.earlier ?? []).flatMap(({ node, at_ms, text }) => {
      const event = this.events.findLast(
        (it) => isStep(it) && it.node === node && Math.abs(it.at_ms - at_ms) < SAME_MS,
      );
      if (!event) return [];
      const headline = capital(text ?? event.text).replace(/\.$/, "");
      const why = "The failure goes back to this step.";
      return {
        event,
        weight: WEIGHTS.named,
        name: `Node ${node} earlier`,
        headline,
        why,
        outline: [`node ${node}`],
      };
    });
  }

  /** Nodes that do the same at about the same time share the stop of the last of them. @returns {Candidate[]} */
  turns() {
    const { player, view, events } = this;
    const turnOf = /** @type {{ turnReader?: import("../pictures/types").TurnReader }} */ (view).turnReader?.(
      player.scenario,
    );
    /** @type {Map<string, Candidate & { nodes: number[] }>} */
    const byAction = new Map();
    for (const event of turnOf ? events.slice(-EVENTS_MAX).filter(isStep) : []) {
      this.session.seekEvent(event.id);
      const node = Number(event.node);
      const turn = turnOf?.(player.simulation.node(node), event.kind === "boot");
      if (!turn) continue;
      const earlier = byAction.get(turn.action);
      const joins = earlier && !earlier.nodes.includes(node) && this.areClose(earlier.event, event);
      if (earlier && !joins) byAction.set(String(event.id), earlier);
      const nodes = [...(joins ? earlier.nodes : []), node].sort((a, b) => a - b);
      const weight = WEIGHTS.turn + (turn.about.some((words) => this.isQuoted(words)) ? RELATED : 0);
      const headline = `${capital(nodesListed(nodes))} ${nodes.length === 1 ? "has" : "have"} ${turn.action}`;
      const outline = nodes.map((id) => `node ${id}`);
      byAction.set(turn.action, { event, weight, name: turn.name, headline, outline, nodes });
    }
    return [...byAction.values()];
  }

  /** @returns {Candidate[]} */
  answers() {
    return this.events
      .filter(({ kind }) => kind === "answer")
      .map((event) => {
        const { op, result } = event.data ?? {};
        const client = `client ${event.client}`;
        const isQuoted =
          this.isQuoted(formatValue(op)) || (this.isQuoted(client) && this.isQuoted(bare(result)));
        return {
          ...{ event, weight: isQuoted ? WEIGHTS.quotedAnswer : WEIGHTS.answer, outline: [client] },
          name: `${capital(client)} is answered`,
          headline: `${capital(client)} gets the answer ${formatValue(result)}`,
          why: `Its request was ${formatValue(op)}.`,
        };
      });
  }

  /** @returns {Candidate[]} */
  restarts() {
    return this.events
      .filter(({ kind, at_ms }) => kind === "boot" && at_ms > 0)
      .map((event) => ({
        ...{ event, weight: WEIGHTS.restart + this.bonusOf(event), outline: [`node ${event.node}`] },
        name: `Node ${event.node} restarts`,
        headline: `Node ${event.node} restarts`,
        why: "It knows only what is on its disk.",
      }));
  }

  /** The last late message to each node. @returns {Candidate[]} */
  lateMessages() {
    const late = this.events.filter((event) => this.lateness(event));
    return [...new Map(late.map((event) => [event.node, event])).values()].map((event) => ({
      ...{ event, weight: WEIGHTS.late + this.bonusOf(event), outline: [`node ${event.node}`] },
      name: "A late message",
      headline: `An old message reaches node ${event.node}`,
    }));
  }

  /** Whether one stop can tell of two steps. The failing step has its own. @param {TraceEvent} first @param {TraceEvent} second */
  areClose(first, second) {
    const failing = this.failing?.id ?? Infinity;
    return second.at_ms - first.at_ms <= LATE * this.usual_ms && (second.id < failing || first.id > failing);
  }

  /** A sentence if a node gets a message late, or else "". @param {TraceEvent} [event] */
  lateness(event) {
    const ms = event?.kind === "deliver" && event.node !== null ? this.flightOf(event) : 0;
    return ms > LATE * this.usual_ms ? `The message was held back for ${duration(ms)}.` : "";
  }

  /** Sums up the faults that the stops pass over. @param {number} from @param {number} to */
  faults(from, to) {
    const passed = this.events.slice(from, to);
    const lost = passed.filter(({ kind }) => kind === "lose").length;
    const crashed = new Set(passed.flatMap(({ name, node }) => (name === "crash" ? (node ?? []) : [])));
    const parts = [
      ...(lost > 0 ? [`${counted(lost, "message")} ${lost === 1 ? "was" : "were"} lost`] : []),
      ...(crashed.size > 0 ? [`${nodesListed([...crashed].sort((a, b) => a - b))} crashed`] : []),
    ];
    return parts.length > 0 ? `On the way here, ${parts.join(", and ")}.` : "";
  }

  /** @param {TraceEvent} event a delivery */
  flightOf({ at_ms, message }) {
    return message === null ? 0 : at_ms - this.player.simulation.message(message).sent_ms;
  }

  /** @param {TraceEvent} event */
  bonusOf({ node }) {
    return node === (this.failure.step?.node ?? this.failure.node) ? RELATED : 0;
  }

  /** Whether the failure has these words, and not only as part of longer ones. @param {string} words */
  isQuoted(words) {
    const spaced = (/** @type {string} */ text) =>
      ` ${text
        .toLowerCase()
        .match(/[\p{L}\p{N}]+/gu)
        ?.join(" ")} `;
    return spaced(`${this.failure.text} ${this.failure.harm?.text ?? ""}`).includes(spaced(words));
  }

  /** Returns a test for whether an event can have influenced this one. @param {number} id */
  pastOf(id) {
    const lines = this.events.map(({ kind, node, client }) =>
      kind === "lose" ? -1 : node !== null ? 2 * node : client !== null ? 2 * client + 1 : -1,
    );
    const cones = conesOf({ first: 0, lines, causes: this.events.map(({ cause }) => cause ?? -1) }, id);
    // A run that stops making progress ends at no particular event.
    const hasEnd = this.failure.kind !== "progress";
    return (/** @type {TraceEvent} */ event) => !hasEnd || ![NEITHER, FUTURE].includes(cones[event.id]);
  }
}

/** @param {unknown} value */
const bare = (value) => (typeof value === "string" ? value : formatValue(value));
