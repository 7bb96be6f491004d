// Judges the lock manager's words and pictures by a model that is built from the trace alone.

import assert from "node:assert/strict";
import { RARE, Truth } from "../common/oracle.js";
import { textsIn } from "../common/reading.js";

/** Replays the facts that leaders and the storage have reported. It reads no table of a node. */
function modelOf(t) {
  const [locks, values, expired] = [new Map(), new Map(), new Set()];
  const lockOf = (name) => locks.get(name) ?? locks.set(name, { holders: new Map(), queue: [] }).get(name);
  const leave = (lock, client) => (lock.queue = lock.queue.filter((each) => each !== client));
  let last = { index: 0, cause: null };
  let isSound = t.sim.violations().every(({ invariant }) => invariant === "mutual exclusion at the resource");
  const isStorage = (id) => t.view(id).role === "storage";
  for (const { fact, cause, kind, name, node } of t.events) {
    if (kind === "action" && name === "disk_loss") {
      if (isStorage(node)) values.clear();
      else isSound = false;
    }
    if (!fact?.machine) continue;
    const { index } = fact.machine;
    if (index > last.index) last = { index, cause };
    if (index > 0 && (index < last.index || cause !== last.cause)) continue;
    const [[what, { lock, client, ...data }]] = Object.entries(fact.machine.fact);
    if (what === "opened") expired.delete(client);
    if (what === "expired") expired.add(client);
    if (what === "queued") lockOf(lock).queue[data.upgrade ? "unshift" : "push"](client);
    if (what === "granted") lockOf(lock).holders.set(client, data.token);
    if (what === "granted" || what === "wait_ended") leave(lockOf(lock), client);
    if (what === "released" && data.left === 0) lockOf(lock).holders.delete(client);
    if (what === "written") {
      const token = Math.max(data.token, values.get(data.resource)?.token ?? 0);
      values.set(data.resource, { value: data.value, token });
    }
  }
  const leads = (id) => t.nodes[id].status !== "crashed" && t.view(id).role === "leader";
  return { locks, lockOf, values, expired, leads, index: last.index, isSound: isSound && !t.options.mutant };
}

class Service extends Truth {
  model = modelOf(this);

  /** The patterns take a lock's name as one word. This is the only name with a space that the random player types. */
  read({ text }) {
    return text.replaceAll("two words", "two_words");
  }

  /**
   * The locks in the newest table of a node. A leader can be replaced already, or not have caught up yet.
   * The model says nothing where a rule is left out.
   */
  get locks() {
    const service = this.views.filter(({ role }) => role !== "storage");
    return service.toSorted((a, b) => b.applied - a.applied)[0].machine.locks;
  }

  /** Whether the only node that had applied the newest entries has lost its disk. Then neither the model nor a table can judge. */
  get isTableLost() {
    return (
      !this.model.isSound &&
      !this.views.some(({ role, applied }) => role !== "storage" && applied >= this.model.index)
    );
  }
}

const CLIENT = "(you|client \\d+)";
const LOCK = "lock ([^\\s,.]+)";

/** What a sentence asserts. Each check gets the model, and the groups of its pattern; a client is its number. */
const BY_MODEL = [
  [`(?:^|[.,] )${CLIENT} holds? ${LOCK}(?: with token (\\d+))?`, holds],
  [`^The service grants ${LOCK} to ${CLIENT}`, (model, lock, client) => holds(model, client, lock)],
  [`${CLIENT} gets? ${LOCK} with token (\\d+)`, holds, RARE],
  [`releases? ${LOCK}, and ${CLIENT} gets? it`, (model, lock, client) => holds(model, client, lock)],
  [`${CLIENT} do(?:es)? not hold ${LOCK} with token (\\d+)`, (...all) => !holds(...all), RARE],
  [`^${CLIENT} waits? for ${LOCK}`, ({ lockOf }, client, lock) => lockOf(lock).queue.includes(client)],
  [`holds? ${LOCK}, and ${CLIENT} waits?`, ({ lockOf }, lock, client) => lockOf(lock).queue[0] === client],
  [`${LOCK}, and (\\d+) clients wait`, ({ lockOf }, lock, count) => lockOf(lock).queue.length === count],
  [
    `^${CLIENT} leaves? the queue of ${LOCK}`,
    ({ lockOf }, id, lock) => !lockOf(lock).queue.includes(id),
    RARE,
  ],
  [
    `(you|client \\d+)(?:r|’s) lease has expired, (?:so|and (?:you|it) ha)`,
    ({ expired }, id) => expired.has(id),
  ],
  [
    `storage accepts \\S+(?: \\S+’s)? (\\S+) = (-?\\d+)`,
    ({ values }, key, value) => values.get(key).value === value,
  ],
  [`so it keeps (\\S+) = (-?\\d+)`, ({ values }, key, value) => values.get(key).value === value, RARE],
  [`Node (\\d+) (?:leads|is elected to lead|still leads) the lock service`, ({ leads }, id) => leads(id)],
  [`Node (\\d+) (?:no longer leads|does not lead)`, ({ leads }, id) => !leads(id)],
];

function holds({ lockOf }, client, lock, token) {
  const held = lockOf(lock).holders.get(client);
  return held !== undefined && (token === undefined || held === token);
}

function valueOf({ player }, word) {
  if (typeof word !== "string") return word;
  if (/^you$/i.test(word)) return player.you;
  return /^client \d+$/i.test(word) ? Number(word.split(" ")[1]) : word.replace("_", " ");
}

/** Whether a client is first in a queue, and gets that lock before all others unless it stops waiting. */
function comesNext(t, client) {
  if (t.isTableLost) return true;
  const queues = t.model.isSound
    ? [...t.model.locks].flatMap(([name, { queue }]) => (queue[0] === client ? name : []))
    : t.locks.flatMap(({ name, queue }) => (queue[0]?.client === client ? name : []));
  const next = (kind, words) => t.milestones(kind, t.now).find(({ text }) => text.includes(words));
  const isServed = (name) => {
    const grant = next("granted", `Lock ${name} `);
    const ends = [
      next("wait_ended", `Client ${client} no longer waits for lock ${name}:`),
      next("expired", `client ${client} has`),
    ];
    return (
      !grant || grant.text.includes(`to client ${client}`) || ends.some((end) => end?.at_ms <= grant.at_ms)
    );
  };
  return queues.length > 0 && (t.options.mutant === "readers_overtake" || queues.every(isServed));
}

const sentences = [
  ...BY_MODEL.map(([pattern, check, isRare]) => [
    new RegExp(pattern, "i"),
    (t, ...groups) => !t.model.isSound || check(t.model, ...groups.map((word) => valueOf(t, word))),
    isRare,
  ]),
  [/(?:^C|, and c)lient (\d+) is first in the queue\./, comesNext],
  [
    /^Client (\d+) holds lock (\w+)(?:, and|$)/,
    (t, client, lock) =>
      t.model.isSound ||
      t.isTableLost ||
      !t.said.isStanding ||
      t.locks.some(
        ({ name, holders }) =>
          name === valueOf(t, `${lock}`) && holders.some((each) => each.client === client),
      ),
  ],
];

const reported = (t, kind, words) => t.milestones(kind).filter(({ text }) => text.includes(words));

/** What the scenarios tell of their own runs. */
const lessons = [
  [
    /^(\d+) clients are waiting almost at once\./,
    (t, count) => {
      const [first] = t.milestones("granted");
      const soon = t.milestones("queued").filter(({ at_ms: at }) => at < first.at_ms + 60);
      return new Set(soon.map(({ text }) => /^Client \d+/.exec(text)?.[0])).size >= count;
    },
  ],
  [
    /so neither lease ends\./,
    (t) => t.milestones("expired").length === 0 && t.breaks("no deadlock outlives its detection"),
  ],
  [/^Client 0 gets the lock once\./, (t) => reported(t, "granted", "to client 0").length === 1],
  [
    /overwrites what client 1 wrote while it alone held the lock\./,
    (t) => t.breaks("mutual exclusion at the resource"),
  ],
  [
    /the leader ends the lease while the client still trusts it\./,
    (t) => t.breaks("a lease lasts while its holder trusts it"),
  ],
  [
    /Every victim releases what it holds and starts again\./,
    (t) => t.milestones("deadlock").length > 3 && t.report.availability.answered_share > 0.9,
  ],
  [
    /^Client 0 dies at (\d+) ms\. When does its lease end/,
    (t, at) => reported(t, "expired", "client 0")[0].at_ms > at,
  ],
];

function checkClaims(model, claims) {
  const { holds: grant, victim, rejected, expired = [], leads } = claims;
  if (grant) assert.ok(holds(model, grant.client, grant.lock, grant.token), "The grant is not in force");
  if (leads !== undefined) assert.ok(model.leads(leads), `Node ${leads} does not lead`);
  if (rejected) assert.equal(model.values.get(rejected.lock).token, rejected.newest);
  if (victim) assert.ok(victim.cycle.includes(victim.client), "The victim is not in the cycle");
  for (const client of expired) assert.ok(model.expired.has(client), `Client ${client} has a lease`);
}

function checkLocks({ model: { lockOf, values }, player }, drawing, where) {
  for (const part of drawing.parts.keys()) {
    const [, kind, name, number] = /^(lock|holder|waiter|storage) (.+?)(?: (\d+))?$/.exec(part) ?? [];
    const drawn = kind && textsIn(drawing, part).join(" | ");
    if (kind === "lock")
      assert.equal(/\bfree\b/.test(drawn), lockOf(name).holders.size === 0, `${part} ${where}`);
    if (kind === "holder") {
      const token = lockOf(name).holders.get(Number(number));
      assert.ok(token, `Client ${number} is drawn as a holder of ${name} ${where}`);
      assert.equal(Number(/Token (\d+)(?!\d*…)/.exec(drawn)?.[1] ?? token), token, `${part} ${where}`);
    }
    const [, you, id] = /(You)|(?:Client |C)(\d+)/.exec(drawn) ?? [];
    // A long queue is drawn by its two ends, and upgrades are ahead in the order of their arrival.
    if (kind === "waiter" && (you || id))
      assert.ok(lockOf(name).queue.includes(you ? player.you : Number(id)), `${part} ${where}`);
    const value = kind === "storage" && /(?:= |Value )(-?\d+)(?![\d…])/.exec(drawn)?.[1];
    if (value) assert.equal(Number(value), values.get(name)?.value, `${part} ${where}`);
  }
}

function judge(t) {
  const { story, stop, drawings, model } = t;
  const named = /\block ([a-z])\b|\b([a-z]) = /i.exec(story.headline)?.slice(1).find(Boolean);
  for (const { picture, size, drawing } of drawings) {
    if (named && (stop || story.calm))
      assert.ok(drawing.parts.has(`lock ${named}`), `“${picture}” at ${size} does not show lock ${named}`);
    if (picture === "locks" && model.isSound) checkLocks(t, drawing, `at ${size}`);
  }
  if (model.isSound) checkClaims(model, stop?.claims ?? {});
}

export const oracle = { Truth: Service, sentences, lessons, judge };
