// The part of a run that passes the filter: its events, and a place in the pictures for each of its actors.

import { firstWhere } from "../../lib/search.js";
import { groupsOf } from "../../run/groups.js";
import { endName } from "../../run/picture/routes.js";
import { WORLD } from "../../run/spacetime/data.js";
import { oneLine } from "./bodies.js";
import { eventsOf } from "./events.js";
import { literal, shortNames } from "./raft/names.js";
import { evidenceOf, patternOf, withPartners, wordPattern } from "./subject.js";

/** @import { Fault, Run, RunEvent, Subject } from "./types" */

/** More clients than this share one place. */
const CLIENTS_MAX = 6;
/** The most letters of a name in a Raft's log: of a node, and of a file. */
const [NODE_NAME_MAX, FILE_NAME_MAX] = [16, 24];
/** The event of a message that is filtered out or never ends. */
export const NEVER = 2 ** 31 - 1;

export class Excerpt {
  /** @param {Run} run @param {Subject | null} subject null shows everything */
  constructor(run, subject) {
    const all = eventsOf(run);
    this.run = run;
    this.subject = subject;
    this.logsOf = all.logsOf;
    this.allEvents = all.events;
    const names = run.actors.map(({ name }) => name);
    /** By actor. */
    this.names = run.isLog
      ? shortNames(names, NODE_NAME_MAX).map((it) => oneLine(it, 200))
      : names.map((it) => oneLine(it, 24));
    this.files = shortNames(run.raft?.files ?? [""], FILE_NAME_MAX).map((it) => oneLine(it, 200));
    const own = run.failure?.subject;
    /** The run's failure, unless the filter follows something else. */
    this.failure = !subject || (own?.kind === subject.kind && own.text === subject.text) ? run.failure : null;
    const pattern = subject && patternOf(subject, run.workload);
    /** The messages that contain the subject. */
    this.carriers = new Set(pattern ? run.messages.filter(({ body }) => pattern.test(body)) : []);
    this.events = subject ? all.events.filter(this.filterFor(subject)) : all.events;
    /** By message: the event that sends it, and the one that delivers or loses it. */
    this.sentBy = new Int32Array(run.messages.length).fill(NEVER);
    this.endedBy = this.sentBy.slice();
    /** @type {(Fault & { event: number })[]} */
    this.faults = [];
    /** By actor: the events that deliver a message to it, and the events with its log lines. */
    this.deliveries = run.actors.map(() => /** @type {number[]} */ ([]));
    this.logged = run.actors.map(() => /** @type {number[]} */ ([]));
    /** By actor: the events with its states of Raft. */
    this.stated = run.actors.map(() => /** @type {number[]} */ ([]));
    this.events.forEach((event, id) => this.index(event, id));
    this.messages = run.messages.filter(({ id }) => this.sentBy[id] !== NEVER);
    const { nodes, others, places } = placesOf(run, this.messages);
    /** The actors that are nodes. Their places are 0, 1, 2, … */
    this.nodes = nodes;
    /** Services and clients, which no partition touches. Their places are -1, -2, … */
    this.others = others;
    this.places = places;
  }

  /** @param {Subject} subject @returns {(event: RunEvent) => boolean} */
  filterFor({ text }) {
    const { run, failure, carriers } = this;
    const shown = withPartners(run, [...carriers, ...(failure ? evidenceOf(run) : [])]);
    const word = wordPattern(text);
    return ({ kind, about }) => {
      if (kind === "failure") return failure !== null;
      if (kind === "state") return true;
      return kind === "log" ? word.test(run.logs[about].text) : kind === "fault" || shown[about] === 1;
    };
  }

  /** @param {RunEvent} event @param {number} id */
  index({ kind, actor, about }, id) {
    if (kind === "send") this.sentBy[about] = id;
    if (kind === "deliver" || kind === "lose") this.endedBy[about] = id;
    if (kind === "deliver") this.deliveries[actor].push(id);
    if (kind === "log" || (kind === "deliver" && this.logsOf.has(about))) this.logged[actor]?.push(id);
    if (kind === "state") this.stated[actor].push(id);
    if (kind === "fault") this.faults.push({ ...this.run.faults[about], event: id });
  }

  nameOf = (/** @type {number} */ actor) => this.names[actor];
  /** A name as a heading. A number alone would look like a term. */
  titleOf = (/** @type {number} */ actor) => this.names[actor].replace(/^\d+$/, "Node $&");
  placeOf = (/** @type {number} */ actor) => this.places[actor] ?? WORLD;
  nameAt = (/** @type {number} */ place) =>
    place < 0 ? this.others[-place - 1].name : this.nameOf(this.nodes[place]);
  /** The name of an actor's part in a drawing. */
  partOf = (/** @type {number} */ actor) => endName(this.placeOf(actor));
  isClient = (/** @type {number} */ actor) => this.run.actors[actor].role === "client";

  /** A sentence of the checker, with the short names of nodes and files. @param {string} text */
  withShortNames(text) {
    const { actors, raft } = this.run;
    const short = new Map(actors.map(({ name }, k) => [name, this.names[k]]));
    raft?.files.forEach((file, k) => short.set(file, this.files[k]));
    const long = [...short.keys()]
      .filter((it) => it.length > NODE_NAME_MAX)
      .sort((a, b) => b.length - a.length);
    return text.replaceAll(new RegExp(long.map(literal).join("|"), "g"), (it) => short.get(it) ?? it);
  }

  /** The message that an event sends, delivers or loses. @param {RunEvent} event */
  messageOf({ kind, about }) {
    return kind === "send" || kind === "deliver" || kind === "lose" ? this.run.messages[about] : undefined;
  }

  /** The state of Raft that an event prints. @param {RunEvent | undefined} event */
  stateOf(event) {
    return event?.kind === "state" ? this.run.raft?.states[event.about] : undefined;
  }

  /**
   * The event that prints a state, or the node's first one if the recording begins later.
   * @param {number} node
   * @param {number} state its id
   */
  eventOf(node, state) {
    const ids = this.stated[node];
    return ids[firstWhere(ids.length, (k) => this.events[ids[k]].about >= state)] ?? 0;
  }

  /** The line of a state, or of the user's own. @param {RunEvent | undefined} event @returns {Run["logs"][number] | undefined} */
  lineOf(event) {
    return this.run.logs[event?.kind === "log" ? event.about : (this.stateOf(event)?.row ?? -1)];
  }

  /** The log lines that an event wrote, apart from its state. @param {RunEvent} event */
  linesOf({ kind, about }) {
    const { logs } = this.run;
    const lines = kind === "log" ? [about] : kind === "deliver" ? (this.logsOf.get(about) ?? []) : [];
    return lines.map((line) => logs[line].text);
  }

  /** How many events have happened at a time. @param {number} ms */
  positionAt(ms) {
    return firstWhere(this.events.length, (id) => this.events[id].at > ms);
  }

  /** The last of some events before a position. @param {number[]} ids @param {number} position @returns {RunEvent | undefined} */
  lastOf(ids, position) {
    return this.events[ids[firstWhere(ids.length, (k) => ids[k] >= position) - 1]];
  }

  /** The last fault before a position. @param {number} node -1 for the network @param {number} position */
  faultAt(node, position) {
    return this.faults.findLast((fault) => fault.node === node && fault.event < position);
  }

  /** The groups of nodes that a partition separates, the smallest first. @param {Fault} partition */
  groupsOf({ links }) {
    const nodes = this.nodes.map((_, id) => ({ id }));
    return groupsOf({ nodes, cuts: links.map(([from, to]) => [this.placeOf(from), this.placeOf(to)]) })
      .map((group) => group.map((place) => this.nodes[place]))
      .sort((a, b) => a.length - b.length);
  }
}

/** Only the services and clients that have a message get a place. @param {Run} run @param {Run["messages"]} messages */
function placesOf({ actors }, messages) {
  const isUsed = actors.map(({ role }) => role === "node");
  for (const { from, to } of messages) isUsed[from] = isUsed[to] = true;
  const [nodes, services, clients] = ["node", "service", "client"].map((role) =>
    [...actors.keys()].filter((id) => isUsed[id] && actors[id].role === role),
  );
  const alone = (/** @type {number} */ id) => ({
    ...actors[id],
    name: oneLine(actors[id].name, 24),
    actors: [id],
  });
  const together = { name: "clients", role: "client", actors: clients };
  const others = [
    ...services.map(alone),
    ...(clients.length > CLIENTS_MAX ? [together] : clients.map(alone)),
  ];
  /** @type {number[]} */
  const places = [];
  nodes.forEach((actor, place) => (places[actor] = place));
  others.forEach((other, k) => other.actors.forEach((actor) => (places[actor] = -k - 1)));
  return { nodes, others, places };
}
