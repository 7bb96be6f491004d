// Follows the reads and writes of a VectorClockStore without clocks: which ones each node knows, and what they replace.

import { entryOf, isEqual } from "../../judge/rules/monitor.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("./key.js").View} View */
/**
 * A write or a read of one key. A read that resolves a conflict may store its answer as a version.
 * @typedef {object} Access
 * @property {number} id
 * @property {boolean} isWrite
 * @property {number} node
 * @property {Member} member the store that the node had then
 * @property {number} place the state after its step
 * @property {Json} value undefined for a read that resolves nothing
 * @property {string[]} words those of the value
 * @property {Json} clock that of its version, if the store shows one
 * @property {Context} [context] that of a write
 * @property {boolean} [hasDrafts] whether it ends a series of writes, whose values the history does not list
 * @property {Set<Access>} mustReplace for a write, all that its client has read, and all that this had replaced
 * @property {Set<Access>} mayReplace also the earlier accesses of its store, their past, and itself. A counter for each
 *   node cannot separate those, but a dot can, so both designs pass.
 */
/** The accesses that have reached a node, by key. No set is ever changed. @typedef {Map<string, Set<Access>>} Knowledge */
/**
 * A store.
 * @typedef {object} Member
 * @property {Knowledge} known
 * @property {string} [resolver] the name of the one that it was given
 * @property {number} [latest] the id of its latest access
 */
/** A client's latest read of a key, and all that it has seen by that. @typedef {{ read: Access, seen: Set<Access>, hasChanged?: boolean }} Context */

/** The words and numbers in a value, without the names of its fields. @param {Json} value @returns {string[]} */
export function wordsOf(value) {
  if (!value || value === true) return [];
  return typeof value === "object"
    ? Object.values(value).flatMap(wordsOf)
    : (String(value).match(/\w+/g) ?? []);
}

/** @param {Iterable<Access | undefined>} accesses @param {"mayReplace" | "mustReplace"} field */
function unionOf(accesses, field) {
  /** @type {Set<Access>} */
  const union = new Set();
  for (const access of accesses) for (const one of access?.[field] ?? []) union.add(one);
  return union;
}

/** The versions that no write has to replace. @param {Access[]} known */
export function currentOf(known) {
  const replaced = unionOf(known, "mustReplace");
  return known.filter((it) => it.value !== undefined && !replaced.has(it));
}

export class History {
  /** @type {Map<number, Member>} */
  members = new Map();
  /** @type {Map<string, Context>} by node, key and client's name */
  contexts = new Map();
  /** @type {Map<string, { known: Knowledge, member: Member, latest?: number, context?: Context }>} by `nameOf` a message */
  sent = new Map();
  /** @type {Set<string>} by node and client: a node executes a repeated request once */
  done = new Set();
  count = 0;

  /** @param {boolean} separatesClients whether a write may replace only what its own client has read */
  constructor(separatesClients) {
    this.separatesClients = separatesClients;
  }

  /** @param {number} node */
  memberAt(node) {
    return entryOf(this.members, node, () => ({ known: new Map() }));
  }

  /** @param {number} node @param {string} key */
  accessesAt(node, key) {
    return [...(this.memberAt(node).known.get(key) ?? [])];
  }

  /** @param {Step} step @param {Json} note the driver's, if the step has changed the store */
  take(step, note) {
    const { node, client } = step;
    if (step.kind === "message") this.receive(step, note);
    if (step.kind === "request" && note.views && !this.done.has(`${node} ${client}`)) {
      this.done.add(`${node} ${client}`);
      if (step.replies[0]?.result?.error === undefined) this.execute(step, note);
    }
    for (const { message } of step.sent) {
      const context = this.contexts.get(`${node} ${message.key} ${message.by}`);
      const member = this.memberAt(node);
      this.sent.set(nameOf(node, message), {
        known: new Map(member.known),
        member,
        latest: member.latest,
        context,
      });
    }
  }

  /** The store whose copy arrives, unless it has read or written since. @param {Step} step */
  unchangedSenderOf({ from, message }) {
    const { member, latest } = this.sent.get(nameOf(from, message)) ?? {};
    return member?.latest === latest ? member : undefined;
  }

  /** @param {Step} step @param {Json} note */
  receive({ node, from, message }, note) {
    const { known = [], context } = this.sent.get(nameOf(from, message)) ?? {};
    if (context) this.contexts.set(`${node} ${message.key} ${message.by}`, context);
    else if (note.views) for (const [key, accesses] of known) this.learn(node, key, accesses);
  }

  /** @param {number} node @param {string} key @param {Iterable<Access>} accesses */
  learn(node, key, accesses) {
    const before = this.accessesAt(node, key);
    const after = new Set([...before, ...accesses]);
    if (after.size > before.length) this.memberAt(node).known.set(key, after);
  }

  /** @param {Step} step @param {Json} note */
  execute(step, { views, raised, context_changed }) {
    const { node, op } = step;
    const result = step.replies[0]?.result;
    const name = `${node} ${op.put?.[0] ?? op.get ?? op.move} ${op.by}`;
    const context = this.contexts.get(name);
    if (context && context_changed) context.hasChanged = true;
    if (op.put) {
      const [key, value] = op.put;
      const hasRounds = typeof result === "number";
      const write = this.write(step, key, value, hasRounds ? this.read(step, key) : context, views[key]);
      write.hasDrafts = hasRounds;
    } else if (op.get !== undefined) {
      const fresh = this.read(step, op.get, raised ? undefined : result, views[op.get]);
      if (op.by && !raised) this.contexts.set(name, fresh);
    } else if (op.fill) {
      for (let at = 0; at < result; at++)
        this.write(step, `key${at}`, op.value ?? null, undefined, views[`key${at}`]);
    } else if (op.join !== undefined) this.members.set(node, { resolver: op.resolver, known: new Map() });
  }

  /** @param {Step} step @param {string} key @param {Json} value @param {Context | undefined} context @param {View} [view] */
  write(step, key, value, context, view) {
    const member = this.memberAt(step.node);
    const own = this.accessesAt(step.node, key).filter(
      (it) => it.member === member && !this.separatesClients,
    );
    const mayReplace = unionOf([...own, context?.read], "mayReplace");
    const mustReplace = context?.seen ?? new Set();
    return this.add(step, key, view, { isWrite: true, value, context, mustReplace, mayReplace });
  }

  /** @param {Step} step @param {string} key @param {Json} [answer] @param {View} [view] @returns {Context} */
  read(step, key, answer, view) {
    const known = this.accessesAt(step.node, key);
    const value = currentOf(known).length > 1 ? answer : undefined;
    const mayReplace = unionOf(known, "mayReplace");
    const read = this.add(step, key, view, { isWrite: false, value, mustReplace: new Set(), mayReplace });
    return { read, seen: new Set([...known, ...unionOf(known, "mustReplace"), read]) };
  }

  /**
   * @param {Step} step @param {string} key @param {View | undefined} view
   * @param {Pick<Access, "isWrite" | "value" | "context" | "mustReplace" | "mayReplace">} fields
   * @returns {Access}
   */
  add({ node, place }, key, view, fields) {
    const { value } = fields;
    const version = view?.versions.findLast((it) => value !== undefined && isEqual(it.value, value));
    const origin = { id: this.count++, node, member: this.memberAt(node), place };
    const access = { ...fields, ...origin, words: wordsOf(value), clock: version?.clock ?? null };
    access.mayReplace.add(access);
    origin.member.latest = access.id;
    this.learn(node, key, [access]);
    return access;
  }
}

/** The serial number counts the changes of the sender's store. @param {number} from @param {Json} message */
const nameOf = (from, { type, serial, key, by }) => `${from} ${type} ${serial} ${key} ${by}`;
