// The lock manager's words and pictures in free play, checked against a model that is built from the trace alone.
import { centreOf, contains } from "../../../www/run/picture/geometry.js";
import { testTruth } from "../../common/truth.js";

/** Replays the facts that leaders and the storage have reported. It reads no table of a node. */
function modelOf(sim) {
  const [locks, values, expired] = [new Map(), new Map(), new Set()];
  const lockOf = (name) => locks.get(name) ?? locks.set(name, { holders: new Map(), queue: [] }).get(name);
  const leave = (lock, client) => (lock.queue = lock.queue.filter((each) => each !== client));
  let last = { index: 0, cause: null };
  let isSound = sim.violations().every(({ invariant }) => invariant === "mutual exclusion at the resource");
  const isStorage = (id) => sim.node(id).view.role === "storage";
  for (const { fact, cause, kind, name, node } of sim.trace(0, sim.position)) {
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
  return { lockOf, values, expired, isSound: isSound && !sim.scenario().options.mutant };
}

const CLIENT = "(you|client \\d+)";
const LOCK = "lock ([^\\s,.]+)";

/** What a sentence asserts. Each check gets the model, and the groups of its pattern; a client is its number. */
const SAID = [
  [`(?:^|[.,] )${CLIENT} holds? ${LOCK}(?: with token (\\d+))?`, holds],
  [`^The service grants ${LOCK} to ${CLIENT}`, (model, lock, client) => holds(model, client, lock)],
  [`${CLIENT} gets? ${LOCK} with token (\\d+)`, holds],
  [`releases? ${LOCK}, and ${CLIENT} gets? it`, (model, lock, client) => holds(model, client, lock)],
  [`${CLIENT} do(?:es)? not hold ${LOCK} with token (\\d+)`, (...all) => !holds(...all)],
  [`^${CLIENT} waits? for ${LOCK}`, ({ lockOf }, client, lock) => lockOf(lock).queue.includes(client)],
  [`holds? ${LOCK}, and ${CLIENT} waits?`, ({ lockOf }, lock, client) => lockOf(lock).queue[0] === client],
  [`${LOCK}, and (\\d+) clients wait`, ({ lockOf }, lock, count) => lockOf(lock).queue.length === count],
  [`^${CLIENT} leaves? the queue of ${LOCK}`, ({ lockOf }, id, lock) => !lockOf(lock).queue.includes(id)],
  [
    `(you|client \\d+)(?:r|’s) lease has expired, (?:so|and (?:you|it) ha)`,
    ({ expired }, id) => expired.has(id),
  ],
  [
    `storage accepts \\S+(?: \\S+’s)? (\\S+) = (-?\\d+)`,
    ({ values }, key, value) => values.get(key).value === value,
  ],
  [`so it keeps (\\S+) = (-?\\d+)`, ({ values }, key, value) => values.get(key).value === value],
  [`Node (\\d+) (?:leads|is elected to lead|still leads) the lock service`, ({ leads }, id) => leads(id)],
  [`Node (\\d+) (?:no longer leads|does not lead)`, ({ leads }, id) => !leads(id)],
].map(([pattern, check]) => [new RegExp(pattern, "gi"), check]);

function holds({ lockOf }, client, lock, token) {
  const held = lockOf(lock).holders.get(client);
  return held !== undefined && (token === undefined || held === token);
}

function checkWords({ story, stop, player, assert }, model) {
  const valueOf = (word) => {
    if (/^you$/i.test(word)) return player.you;
    return /^(client )?-?\d+$/i.test(word) ? Number(word.replace(/client /i, "")) : word?.replace("_", " ");
  };
  // Between two stops, the headline of the earlier one stays.
  const texts = stop || story.calm ? [story.headline, story.watch] : [story.watch];
  // The patterns take a lock's name as one word. This is the only name with a space that the random player types.
  for (const text of texts.map((each) => each.replaceAll("two words", "two_words")))
    for (const [pattern, check] of SAID)
      for (const [words, ...groups] of text.matchAll(pattern))
        assert.ok(check(model, ...groups.map(valueOf)), `“${words}” is false`);
  const { holds: grant, victim, rejected, expired = [], leads } = stop?.claims ?? {};
  if (grant) assert.ok(holds(model, grant.client, grant.lock, grant.token), "The grant is not in force");
  if (leads !== undefined) assert.ok(model.leads(leads), `Node ${leads} does not lead`);
  if (rejected) assert.equal(model.values.get(rejected.lock).token, rejected.newest);
  if (victim) assert.ok(victim.cycle.includes(victim.client), "The victim is not in the cycle");
  for (const client of expired) assert.ok(model.expired.has(client), `Client ${client} has a lease`);
}

function checkLocks({ parts, texts }, { lockOf, values }, { player, assert }, where) {
  const textsIn = (box) => texts.filter((each) => contains(box, centreOf(each.box))).map(({ text }) => text);
  for (const [part, box] of parts) {
    const [, kind, name, number] = /^(lock|holder|waiter|storage) (.+?)(?: (\d+))?$/.exec(part) ?? [];
    const drawn = kind && textsIn(box).join(" | ");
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

function oracle(seen) {
  const { sim, story, stop, drawings, assert } = seen;
  const leads = (id) => sim.node(id).status !== "crashed" && sim.node(id).view.role === "leader";
  const model = { ...modelOf(sim), leads };
  const named = /\block ([a-z])\b|\b([a-z]) = /i.exec(story.headline)?.slice(1).find(Boolean);
  for (const { picture, size, drawing } of drawings) {
    if (named && (stop || story.calm))
      assert.ok(drawing.parts.has(`lock ${named}`), `“${picture}” at ${size} does not show lock ${named}`);
    if (picture === "locks" && model.isSound) checkLocks(drawing, model, seen, `at ${size}`);
  }
  if (model.isSound) checkWords(seen, model);
}

testTruth("locks", oracle, {
  variants: [
    { nodes: 6 },
    { options: { machine: { ttl_ms: 3000, fencing: false, detect: false } } },
    { options: { pre_vote: false, check_quorum: false } },
    { nodes: 3, options: { design: "shared_log", keep_alive: false } },
  ],
});
