// What has just happened to locks, in one sentence, and what to watch for, in another. Where an election
// or a fault is the news, Raft's words stand.

import { capital, counted, listed } from "../../lib/format.js";
import { firstWhere } from "../../lib/search.js";
import { sceneOf } from "./scene.js";
import { raftHeadline } from "../raft/headline.js";
import { said } from "../common/words.js";

/** @typedef {import("../../pkg/types.js").LockTableView} Table */
/** @typedef {import("../../pkg/types.js").LockView} Lock */

/**
 * How long each fact is the headline, in virtual milliseconds. Of several facts the last one in the first of these
 * groups is shown.
 * @type {Record<string, number>[]}
 */
const FRESH_MS = [
  { deadlock: 260, write_refused: 260 },
  { expired: 200 },
  { granted: 45, written: 80, reentered: 80, wait_ended: 80, released: 45 },
  { queued: 90 },
];
const FRESH_MS_MAX = Math.max(...FRESH_MS.flatMap(Object.values));

/** @param {StageState<import("./scene.js").LocksView>} state @returns {Headline} */
export function locksHeadline(state) {
  const { nodes, now, options = {}, still = new Set() } = state;
  // The mutant is a rule of the lock manager. Raft has all its rules.
  const beneath = raftHeadline({ ...state, options: { ...options, mutant: undefined } });
  const leaders = nodes.filter((node) => node.status === "up" && node.role === "leader");
  if (leaders.length !== 1 || !beneath.calm) return beneath;
  const { points, table, isFenced } = sceneOf(state.moment);
  const facts = points
    .slice(firstWhere(points.length, (k) => now - points[k].at < FRESH_MS_MAX))
    .flatMap(({ kind, name, fact, at }) => (kind === "fact" ? { name, fact, age: now - at } : []));
  for (const group of FRESH_MS) {
    const reported = facts.findLast(({ name, age }) => age < group[name]);
    if (!reported) continue;
    const words = news[/** @type {keyof typeof news} */ (reported.name)];
    const story = words(/** @type {never} */ (reported.fact), table, { mutant: options.mutant, isFenced });
    if (story) return { ...story, ...expiredTogether(facts, reported), node: null, step: reported.name };
  }
  return standing(table, beneath, still);
}

/**
 * One headline for sessions that expired at the same moment. Otherwise only the last would be named.
 * @param {{ name: string, age: number, fact: unknown }[]} facts
 * @param {{ name: string, age: number }} last
 */
function expiredTogether(facts, last) {
  const together = facts.filter(({ name, age }) => name === "expired" && age === last.age);
  if (last.name !== "expired" || together.length < 2) return {};
  const clients = together.map(({ fact }) => /** @type {Facts["expired"]} */ (fact).client);
  const whose = clients.length > 4 ? `${clients.length} clients` : `clients ${listed(clients)}`;
  return {
    headline: `The sessions of ${whose} have expired`,
    watch: "Any lock that they held goes to the next client. They may not know that yet.",
  };
}

/** @typedef {import("./history.js").Facts} Facts */
/** @typedef {{ mutant?: string, isFenced: boolean }} Rules */

/** @satisfies {{ [Name in keyof Facts]?: (fact: Facts[Name], table: Table, rules: Rules) => Headline | null }} */
const news = {
  granted: ({ lock, client, mode, token }, table, { mutant }) => ({
    headline: `Lock ${lock} is granted to client ${client}${mode === "shared" ? " in shared mode" : ""}`,
    watch: `Its fencing token is ${token}${mutant === "forgets_tokens" ? ". The service may have forgotten a greater one" : ", greater than every earlier token"}. ${behindWords(lockOf(table, lock))}`,
  }),
  queued: (fact, table) => {
    const watch = waitingWords(fact, lockOf(table, fact.lock));
    return watch ? { headline: `Client ${fact.client} waits for lock ${fact.lock}`, watch } : null;
  },
  reentered: ({ lock, client, count }) => ({
    headline: `Client ${client} now holds lock ${lock} ${count} times`,
    watch: `It already held the lock, so it did not have to wait. The next client gets the lock after ${count} releases.`,
  }),
  released: ({ lock, client, left, by }, table) => {
    if (left > 0)
      return {
        headline: `Client ${client} releases lock ${lock} once, and must release it ${counted(left, "more time")}`,
        watch: "The next client gets the lock only when this count reaches zero.",
      };
    const held = lockOf(table, lock);
    return {
      headline:
        by === null
          ? `The service takes lock ${lock} back from client ${client}`
          : `Client ${by} releases lock ${lock}${by === client ? "" : `, which client ${client} held`}`,
      watch: held ? behindWords(held) : "No client waits for it, so it is free.",
    };
  },
  wait_ended: ({ lock, client, why }) => {
    /** @type {Record<string, string>} */
    const reasons = {
      timed_out: "It set a limit for its wait, and that time has passed.",
      deadlock: "The service refused it to break a deadlock.",
      expired: "Its session has expired, so it has lost its place in the queue.",
      given_up: `Client ${client} has sent another request since.`,
    };
    return { headline: `Client ${client} no longer waits for lock ${lock}`, watch: reasons[why] };
  },
  deadlock: ({ cycle, victim }, { locks }, { mutant }) => {
    const circle = capital(circleWords(cycle));
    if (mutant === "stale_edges")
      return {
        headline: `The service reports a deadlock, and refuses client ${victim}`,
        watch: `${circle}. The service also follows waits that have ended, so there may be no deadlock at all.`,
      };
    const holds = locks.some(({ holders }) => holders.some(({ client }) => client === victim));
    return {
      headline: `Deadlock: the service refuses client ${victim}`,
      watch: `${circle}. Client ${victim} ${holds ? "still holds its locks. The others can continue once it releases them." : "holds no lock now, so the others can continue."}`,
    };
  },
  expired: ({ client }, _, { mutant }) => ({
    headline: `The session of client ${client} has expired`,
    watch: `${mutant?.startsWith("expires_") ? "One rule about when a session ends is left out. Any" : "By the leader's clock, it was silent for its whole lease, so any"} lock that it held goes to the next client. It may not know that yet.`,
  }),
  written: (fact, table, { isFenced }) => ({
    headline: `Client ${fact.client} has written ${fact.value} to storage ${fact.resource} with token ${fact.token}`,
    watch: whyAccepted(fact.token, lockOf(table, fact.resource), isFenced),
  }),
  write_refused: ({ client, resource, token, newest }, table) => {
    const held = lockOf(table, resource)?.holders.some((holder) => holder.token === token);
    return {
      headline: `The storage rejects client ${client}: token ${token} is too old`,
      watch: `The storage has already seen token ${newest}. ${
        held
          ? `Yet client ${client} holds the lock: the service has given out a smaller token than before.`
          : `Client ${client} no longer holds the lock under this token.`
      }`,
    };
  },
};

/** A cycle in words: "client 1 waits for client 0, and client 0 for client 1". @param {number[]} cycle */
export function circleWords(cycle) {
  if (cycle.length > 3)
    return `each of ${cycle.length} clients waits for the next, and the last for the first`;
  const waits = cycle.map(
    (from, k) => `client ${from} ${k === 0 ? "waits " : ""}for client ${cycle[(k + 1) % cycle.length]}`,
  );
  return `${waits.slice(0, -1).join(", ")}, and ${waits.at(-1)}`;
}

/** Who holds a lock, with the verb for several. @param {Lock} lock @param {"hold" | "share"} verb */
function holdersWords({ holders }, verb) {
  if (holders.length === 1) return `Client ${holders[0].client} holds`;
  if (holders.length > 4) return `${holders.length} clients ${verb}`;
  return `Clients ${listed(holders.map(({ client }) => client))} ${verb}`;
}

/** @param {Table} table @param {string} name */
const lockOf = ({ locks }, name) => locks.find((lock) => lock.name === name);

/** @param {number} token under which a write was made @param {Lock | undefined} lock @param {boolean} isFenced */
function whyAccepted(token, lock, isFenced) {
  const holder = lock?.holders.some((each) => each.token === token) ? undefined : lock?.holders[0];
  const other = holder ? ` Client ${holder.client} holds the lock now, with token ${holder.token}.` : "";
  if (!isFenced) return `Fencing is off, so the storage accepts any token.${other}`;
  if (holder)
    return `The storage has not seen token ${holder.token} yet, so it still accepts token ${token}.${other}`;
  return "The storage remembers the greatest token that it has seen, and rejects smaller ones.";
}

/** @param {Lock | undefined} lock */
function behindWords(lock) {
  if (!lock?.waiting) return "No other client waits for it.";
  const first = lock.queue[0].client;
  return lock.waiting === 1
    ? `Client ${first} waits for it.`
    : `${lock.waiting} clients wait for it, and client ${first} is first in the queue.`;
}

/** Where a client waits; "" if it no longer does. @param {{ client: number, upgrade: boolean }} who @param {Lock | undefined} lock */
function waitingWords({ client, upgrade }, lock) {
  const place = lock?.queue.findIndex((each) => each.client === client) ?? -1;
  if (!lock || lock.holders.length === 0 || place < 0) return "";
  if (upgrade)
    return "It shares the lock and wants to be the only holder. It waits until no other client shares the lock, ahead of the queue.";
  const before =
    place === 0
      ? `Client ${client} is first`
      : `${counted(place, "client is", "clients are")} ahead of client ${client}`;
  return `${holdersWords(lock, "hold")} the lock. ${before} in the queue.`;
}

/**
 * What stands when nothing has just happened.
 * @param {Table} table
 * @param {Headline} beneath
 * @param {Set<number>} still the clients that are paused
 * @returns {Headline}
 */
function standing(table, beneath, still) {
  if (table.deadlock)
    return {
      headline: "Deadlock: none of these clients can continue",
      watch: `${capital(circleWords(table.deadlock))}. This lasts until one of them gives up or its session expires.`,
    };
  const [busiest] = table.locks
    .filter(({ holders }) => holders.length > 0)
    .sort((a, b) => b.waiting - a.waiting);
  if (!busiest) return beneath;
  const { name, holders, waiting, queue } = busiest;
  const [first] = queue;
  const asleep = holders.find(({ client }) => still.has(client));
  if (asleep)
    return {
      headline: `Client ${asleep.client} holds lock ${name}, and is paused`,
      watch: `The service does not know that. It only notices that the client is silent, and takes the lock back when the lease ends.${waiting > 0 ? ` Client ${first.client} waits for it.` : ""}`,
    };
  const waits =
    waiting === 1
      ? `, and client ${first.client} waits${first.upgrade ? " to be the only holder" : ""}`
      : `, and ${waiting} clients wait`;
  const others = table.lock_count - 1;
  const lost = table.sessions.find(({ client, expired }) => expired && still.has(client));
  const sentences = said(
    waiting
      ? `Client ${first.client} is first in the queue. A client holds the lock until it releases it or its lease ends.`
      : "No client waits for it.",
    others > 0 && `${counted(others, "more lock is", "more locks are")} held.`,
    lost &&
      `Client ${lost.client} is paused, and its session has expired. When it resumes, it may think that it still holds its locks.`,
  );
  return {
    headline: `${holdersWords(busiest, "share")} lock ${name}${waiting ? waits : ""}`,
    watch: sentences.join(" "),
    calm: true,
  };
}
