// What was said of each number and of each view, read from the trace's lines.

import { firstWhere } from "../../lib/search.js";
import { Follower } from "../common/follow.js";

/** The phase that each kind of message belongs to. @type {Record<string, string>} */
const PHASES = {
  Request: "request",
  PrePrepare: "pre-prepare",
  Prepare: "prepare",
  Commit: "commit",
  Reply: "reply",
  ViewChange: "view change",
  ViewChangeAck: "acknowledgement",
  NewView: "new view",
};
/** The phases that order a request. */
export const VOTES = ["pre-prepare", "prepare", "commit"];
/** Those that change the view. */
export const CHANGES = ["view change", "acknowledgement", "new view"];

/**
 * One message of a phase. Ends are nodes by number, clients below zero.
 * @typedef {object} Said
 * @property {number} event its arrival or loss; Infinity while it is under way
 * @property {string} phase
 * @property {number} seq 0 for what speaks of no number
 * @property {number} view
 * @property {number} from
 * @property {number} to
 * @property {number} by who is said to have sent it
 * @property {string} digest
 * @property {string} request "c0#1"
 * @property {"arrived" | "lost" | "refused" | "under way"} fate
 * @property {string} words the operation of a pre-prepare, or the result of a reply
 * @property {Claim[]} claims what a view change or a new view carries
 * @property {Flight} [flight] while it is under way
 * @property {boolean} [forged] its proof does not hold
 */

/** A request at a number. @typedef {{ seq: number, digest: string }} Claim */
/** @typedef {import("../../run/picture/types").Flight} Flight */
/** @typedef {Pick<DiagramData, "position" | "histories" | "trace" | "summaries" | "flights" | "message">} Run */
/** @typedef {Omit<Said, "event" | "fate">} Line */

/** Events read at first, and at most in one go, beside those of a few requests to many replicas. */
const READ_MAX = 2500;
/** Messages remembered, beside those. */
const KEPT_MAX = 4000;

const FIELDS = { n: /\bn=(\w+)/, v: /\bv=(\w+)/, by: /\bby=(\w+)/, d: /\bd=(\w+)/ };
const LINE = /([nc]\d+) <- ([nc]\d+) (?:lost \([^)]*\) )?([A-Z]\w+) (.*)$/;

/**
 * What a line of the trace says, if it is a message of a phase. A new view speaks of itself, and gives each
 * number that it begins with to a request.
 * @param {string} line
 * @returns {Line[]}
 */
export function parseLine(line) {
  const [, to, from, kind, rest] = LINE.exec(line) ?? [];
  if (!(kind in PHASES)) return [];
  const end = (/** @type {string} */ name) =>
    name.startsWith("c") ? -1 - Number(name.slice(1)) : Number(name.slice(1));
  const field = (/** @type {keyof typeof FIELDS} */ name) => FIELDS[name].exec(rest)?.[1] ?? "";
  const said = {
    phase: PHASES[kind],
    seq: Number(field("n")),
    view: Number(field("v")),
    from: end(from),
    to: end(to),
    by: Number(field("by") || end(from)),
    digest: field("d"),
    request: /c\d+#\d+/.exec(rest)?.[0] ?? "",
    words: (/ d=\w+ (.*) \(c\d+#\d+\)/.exec(rest) ?? /^c\d+#\d+ (.*)/.exec(rest))?.[1].trim() ?? "",
    claims: CHANGES.includes(PHASES[kind])
      ? [...rest.matchAll(/(\d+):(\w+)/g)].map(([, seq, digest]) => ({ seq: Number(seq), digest }))
      : [],
  };
  if (kind !== "NewView") return [said];
  return [said, ...said.claims.map((claim) => ({ ...said, ...claim, phase: "pre-prepare", claims: [] }))];
}

/** All messages get the same fields in the same order, which keeps the many filters fast. @param {Line} line @param {number} event @param {Said["fate"]} fate @param {Flight} [flight] @returns {Said} */
function saidOf(
  { phase, seq, view, from, to, by, digest, request, words, claims, forged = false },
  event,
  fate,
  flight,
) {
  return { phase, seq, view, from, to, by, digest, request, words, claims, forged, event, fate, flight };
}

/** The highest number or view of some messages. @param {"seq" | "view"} what @param {Said[]} said @param {number} [least] */
export function highest(what, said, least = 0) {
  return said.reduce((most, each) => Math.max(most, each[what]), least);
}

/**
 * The number that a violation is about: that of the last fact in the step that caused it.
 * @param {Pick<DiagramData, "violation" | "trace">} data
 */
export function violatedNumber({ violation, trace }) {
  if (!violation) return undefined;
  const [{ id, kind, cause }] = trace(violation.event, violation.event + 1);
  if (kind !== "violation") return undefined;
  const facts = trace(cause ?? id, id).flatMap(({ fact }) => Object.values(fact ?? {}));
  return /** @type {{ seq?: number } | undefined} */ (facts.at(-1))?.seq;
}

/** Whether a replica ignores a message because it is false, and not merely late or repeated. @param {string} reason */
export const isRefusal = (reason) =>
  /invalid|did not sign|does not match|second request|null request|without enough|replica that is not/.test(
    reason,
  );

/** Remembers what was said, as far as it was read, and reads on from there. */
export class PhaseMessages extends Follower {
  constructor() {
    super(READ_MAX);
    /** @type {Said[]} */
    this.said = [];
    /** What messages under way say, by number. @type {Map<number, Line[]>} */
    this.flying = new Map();
  }

  forget() {
    this.said = [];
    this.flying.clear();
  }

  /** @param {Run} data */
  read(data) {
    // A request takes some twice the square of the replicas in messages.
    const many = 8 * data.summaries.length ** 2;
    super.read(data, many);
    const over = this.said.length - KEPT_MAX - many;
    if (over > 0) this.said.splice(0, over);
  }

  /** @param {TraceEvent} event */
  take(event) {
    if (event.kind === "deliver" || event.kind === "lose") {
      const fate = event.kind === "lose" ? "lost" : "arrived";
      for (const line of parseLine(event.line)) this.said.push(saidOf(line, event.id, fate));
    } else if (event.kind === "ignore" && isRefusal(event.name)) {
      const forged = /^an invalid (signature|authenticator)/.test(event.name);
      for (const said of this.said)
        if (said.event === event.cause) Object.assign(said, { fate: "refused", forged });
    }
  }

  /** All that was said by now, and what is under way. @param {Run} data @param {number} count of the past messages, at most @returns {Said[]} */
  all(data, count) {
    const end = firstWhere(this.said.length, (k) => this.said[k].event >= data.position);
    const said = this.said.slice(Math.max(0, end - count), end);
    if (this.flying.size > KEPT_MAX) this.flying.clear();
    for (const flight of data.flights()) {
      const { id } = flight;
      let lines = this.flying.get(id);
      if (!lines) {
        const { from, to, text, body } = data.message(id);
        const end = (/** @type {Peer} */ p) => (p.node != null ? `n${p.node}` : `c${p.client}`);
        this.flying.set(id, (lines = parseLine(`${end(to)} <- ${end(from)} ${text}`)));
        if (
          /** @type {Partial<import("../../pkg/types.js").Seal> | undefined} */ (body?.auth)?.holds === false
        )
          lines.forEach((line) => (line.forged = true));
      }
      for (const line of lines)
        said.push(saidOf(line, Infinity, "under way", /** @type {Flight} */ (flight)));
    }
    return said;
  }
}
