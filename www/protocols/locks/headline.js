// How the locks and the service stand. The stops say what has just been decided.

import { capital, counted } from "../../lib/format.js";
import { lacksQuorum, leadersOf, whyNoLeader } from "../raft/reach.js";
import { guaranteesOf, harmOf, lockOf, sceneOf } from "./scene.js";
import { markOf } from "./stops-table.js";
import { deadlockWords, whyLeaseLasts, whyOutOfReach } from "./waiting.js";
import { holdersWords, personOf, placeWords, queueWords, sentences } from "./words.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {import("../../pkg/types.js").LockView} Lock */

/** @param {StageState<import("./scene.js").LocksView>} state @returns {Headline} */
export function locksHeadline({ moment }) {
  const scene = sceneOf(moment);
  const leader = leadersOf(moment).find(({ id }) => !lacksQuorum(moment, id));
  if (!leader) return leaderless(scene);
  const { table } = scene;
  if (table.deadlock)
    return {
      headline: guaranteesOf(moment).drops_ended_waits
        ? "Deadlock: none of these clients can continue"
        : "The service’s table shows a deadlock",
      watch: deadlockWords(
        moment,
        table.deadlock,
        "This lasts until one of them gives up or its lease ends.",
      ),
    };
  const held = table.locks.filter(({ holders }) => holders.length > 0);
  const lock =
    held.find((each) => whySilent(scene, each)) ??
    held.toSorted((a, b) => b.waiting - a.waiting).find(({ waiting }) => waiting > 0) ??
    lockOf(scene, moment.mark.focus?.lock) ??
    held[0];
  if (lock?.holders.length) return heldLock(scene, lock);
  return {
    headline: "No client holds a lock",
    watch:
      strayWords(scene) ||
      `Node ${leader.id} leads the lock service. The first client that asks for a lock gets it.`,
    calm: true,
  };
}

/** @param {Scene} scene @returns {Headline} */
function leaderless({ moment, service }) {
  const up = service.filter(({ status }) => status === "up");
  if (up.length === 0)
    return {
      headline: "The lock service is down",
      watch: "It can go on when a majority of its nodes runs again.",
    };
  const [stale] = leadersOf(moment);
  const waits = "Until a majority follows a leader, no lock is granted and no lease ends.";
  if (stale)
    return {
      node: stale.id,
      headline: `Node ${stale.id} leads without a majority`,
      watch: `${lacksQuorum(moment, stale.id)} ${waits}`,
    };
  const [candidate] = up.filter(({ role }) => role === "candidate").sort((a, b) => b.epoch - a.epoch);
  const hopeless = whyNoLeader(moment);
  return candidate && !hopeless
    ? { node: candidate.id, headline: `Node ${candidate.id} wants to lead the lock service`, watch: waits }
    : { headline: "The lock service has no leader", watch: sentences(hopeless, waits) };
}

/** Why the only holder of a lock cannot renew its lease, or "". @param {Scene} scene @param {Lock} lock */
function whySilent(scene, { holders }) {
  if (holders.length !== 1) return "";
  const [{ client }] = holders;
  if (scene.moment.pausedClients.has(client)) return "paused";
  return scene.moment.clientCuts.has(client) && whyOutOfReach(scene, client) ? "cut off from the leader" : "";
}

/** Names a value that a former holder has spoilt, or a client whose lease has ended without its knowledge. @param {Scene} scene */
function strayWords(scene) {
  const { moment, table, beliefs, resources, storage } = scene;
  for (const { name, value, token } of resources) {
    const { lateToken } = harmOf(scene, name);
    if (lateToken !== undefined && lateToken < token)
      return `The storage has lost a newer value: ${name} = ${value} was written late, with the old token ${lateToken}.`;
  }
  const stray = table.sessions.find(({ client, expired }) => expired && beliefs.has(client));
  if (!stray) return "";
  const { client } = stray;
  const { whose, it, verb, itDoes } = personOf(moment, client);
  const token = beliefs.get(client)?.holds[0]?.token;
  const canWrite =
    token !== undefined &&
    storage?.status === "up" &&
    !moment.pausedClients.has(client) &&
    !moment.clientCuts.get(client)?.includes(storage.id);
  return sentences(
    `${capital(whose)} lease has expired, and ${it} ${verb("have")} not been told.`,
    canWrite && `${itDoes("reach")} the storage, and can still send a write with token ${token}.`,
  );
}

/** @param {Scene} scene @param {Lock} lock @returns {Headline} */
function heldLock(scene, lock) {
  const { moment, table } = scene;
  const { name, holders, queue } = lock;
  // Without one of the rules, a client can be in the queue several times.
  const waiting = lock.waiting - queue.length + new Set(queue.map(({ client }) => client)).size;
  const holds = `${holdersWords(moment, lock)} lock ${name}`;
  const silence = whySilent(scene, lock);
  const lasts = whyLeaseLasts(scene, lock);
  if (silence)
    return {
      headline: `${holds}, and ${personOf(moment, holders[0].client).verb("are")} ${silence}`,
      watch: `${lasts || "The service only notices the silence. It takes the lock back when the lease ends."} ${queueWords(moment, lock)}`,
      mark: markOf(name),
    };
  const first = waiting === 1 && personOf(moment, queue[0].client);
  const waits = first
    ? `, and ${first.name} ${first.verb("wait")}${queue[0].upgrade ? " to be the only holder" : ""}`
    : `, and ${waiting} clients wait`;
  const others = table.locks.filter((each) => each !== lock && each.holders.length > 0);
  const isSame = others[0]?.holders[0].client === holders[0].client;
  return {
    headline: `${holds}${waiting > 0 ? waits : ""}`,
    watch: sentences(
      waiting > 1 && placeWords(moment, lock, queue[0].client),
      others.length === 1
        ? `${holdersWords(moment, others[0])} lock ${others[0].name}${isSame ? " too" : ""}.`
        : others.length > 1 && `${counted(table.lock_count - 1, "more lock is", "more locks are")} held.`,
      strayWords(scene) ||
        lasts ||
        ((!guaranteesOf(moment).honours_leases || !guaranteesOf(moment).checks_releases) &&
          "Here a rule is left out, so a client can lose its lock too early.") ||
        (moment.options.keep_alive
          ? "A healthy client renews its lease, so it keeps a lock until it releases it."
          : "A client holds a lock until it releases it or its lease ends."),
    ),
    mark: markOf(name),
    calm: true,
  };
}
