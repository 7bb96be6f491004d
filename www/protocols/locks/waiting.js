// Why a request to the lock manager cannot finish, and what a node waits for.

import { capital, counted, duration, nodesListed } from "../../lib/format.js";
import { statusWords } from "../common/words.js";
import { lacksQuorum, leadersOf, whyCannotWin, whyNoLeader } from "../raft/reach.js";
import {
  awaitedLock,
  isCutFromService,
  guaranteesOf,
  isForStorage,
  reachedService,
  sceneOf,
} from "./scene.js";
import { graphOf } from "./wait-graph.js";
import { circleWords, clientsWords, personOf, placeWords, sentences } from "./words.js";

/** @typedef {import("./scene.js").Scene} Scene */

/** Why the service can decide nothing, or "". @param {Moment} moment */
export function whyServiceStands(moment) {
  const leaders = leadersOf(moment);
  if (leaders.some(({ id }) => !lacksQuorum(moment, id))) return "";
  const reason = whyNoLeader(moment);
  return reason && leaders.length > 0 ? lacksQuorum(moment, leaders[0].id) : reason;
}

/**
 * As `whyServiceStands`, but of a node that the client reaches. A node behind a wall is not why this client waits.
 * @param {Scene} scene
 * @param {number} client
 */
function whySideStands(scene, client) {
  const { moment } = scene;
  const reason = whyServiceStands(moment);
  if (!reason || !moment.clientCuts.get(client)?.length) return reason;
  const reached = reachedService(scene, client).filter((id) => moment.nodes[id].role !== "learner");
  const leader = leadersOf(moment).find(({ id }) => reached.includes(id));
  return reached.length > 0 ? whyCannotWin(moment, leader?.id ?? reached[0]) : "";
}

/** Why a client and the service's leader do not hear each other, or "". @param {Scene} scene @param {number} client */
export function whyOutOfReach(scene, client) {
  const { moment } = scene;
  const reached = reachedService(scene, client);
  const { does } = personOf(moment, client);
  if (reached.length === 0) return `${does("reach")} no running node of the lock service.`;
  const leader = leadersOf(moment).find(({ id }) => !lacksQuorum(moment, id));
  return leader && !reached.includes(leader.id)
    ? `${does("reach")} only ${nodesListed(reached)} of the lock service, and node ${leader.id} leads it.`
    : "";
}

/**
 * Why a holder still has a lock although its lease is older than its time to live, or "".
 * @param {Scene} scene
 * @param {import("../../pkg/types.js").LockView} lock
 */
export function whyLeaseLasts({ moment, table, points, elections }, { holders }) {
  for (const { client } of holders) {
    const session = table.sessions.find((each) => each.client === client);
    // A client that waits for another lock renews its lease with each repetition of its request.
    if (!session || session.waits_for) continue;
    const last = points.findLast(
      (point) =>
        (point.client === client && ["asked", "heard", "kept"].includes(point.kind)) ||
        (point.name === "granted" && Object(point.fact).client === client),
    );
    const since = last?.at ?? moment.now;
    const leaders = elections.filter((at) => at > since).length;
    if (leaders === 0 || moment.now - since <= session.ttl_ms) continue;
    const lease = `${capital(personOf(moment, client).whose)} lease of ${duration(session.ttl_ms)}`;
    return `${lease} lasts longer: ${leaders === 1 ? "a new leader has" : `${leaders} new leaders have each`} given it its full time again.`;
  }
  return "";
}

/** Why a client in a queue does not get its lock, or "". @param {Scene} scene @param {number} client */
function whyQueued(scene, client) {
  const { moment, table } = scene;
  const lock = awaitedLock(scene, client);
  if (!lock?.holders.length) return "";
  if (table.deadlock?.includes(client))
    return deadlockWords(moment, table.deadlock, "Nothing breaks this deadlock.");
  const ids = lock.holders.map((holder) => holder.client).filter((id) => id !== client);
  const place = placeWords(moment, lock, client);
  if (ids.length === 0) return place;
  const lasts = whyLeaseLasts(scene, lock);
  if (lasts) return `${place} ${lasts}`;
  if (ids.some((id) => moment.pausedClients.has(id) || isCutFromService(scene, id)))
    return `${place} A holder that is paused or cut off cannot release lock ${lock.name}, and keeps it while its lease lasts.`;
  const role = ids.length === 1 && ids[0] === graphOf(scene).victim ? ", the deadlock’s victim," : "";
  const release = ids.length === 1 ? personOf(moment, ids[0]).verb("release") : "release";
  return `${place} Lock ${lock.name} passes on when ${clientsWords(moment, ids)}${role} ${release} it.`;
}

/** @param {import("../../run/story/types").OpenRequest} request @param {Moment} moment */
export function stuck({ client, op }, moment) {
  const scene = sceneOf(moment);
  const { storage } = scene;
  if (!storage || !isForStorage(op))
    return whySideStands(scene, client) || whyOutOfReach(scene, client) || whyQueued(scene, client);
  if (storage.status !== "up") return `The storage ${statusWords(storage)}, so it does not answer.`;
  const isCut = moment.clientCuts.get(client)?.includes(storage.id);
  return isCut ? `${personOf(moment, client).does("are")} cut off from the storage.` : "";
}

/** @param {NodeSummary} node @param {Moment} moment */
export function waitsFor({ id, role, glance }, moment) {
  if (role === "storage") return "It waits for writes and reads. It never talks to the lock service.";
  const lacking = role === "learner" ? "" : lacksQuorum(moment, id);
  if (role === "candidate" || role === "pre-candidate")
    return sentences(
      `It waits for ${counted(Math.max(1, glance.needed - glance.votes), "more vote")}.`,
      lacking,
    );
  if (role !== "leader")
    return glance.leader < 0
      ? sentences("It waits to hear from a leader.", lacking)
      : `It waits for log entries from node ${glance.leader}, and sends clients there.`;
  if (lacking) return `It can grant and end nothing without a majority. ${lacking}`;
  const live = sceneOf(moment).table.sessions.filter(({ holds, waits_for }) => holds.length > 0 || waits_for);
  const ids = live.map(({ client }) => client);
  return sentences(
    glance.commit < glance.last
      ? "It waits for a majority to store its newest entry."
      : "It waits for requests.",
    ids.length > 0 && `It expects ${clientsWords(moment, ids)} to renew in time, or it ends the lease.`,
  );
}

/** A cycle in the service's table, and what ends it. @param {Moment} moment @param {number[]} cycle @param {string} end */
export const deadlockWords = (moment, cycle, end) =>
  guaranteesOf(moment).drops_ended_waits
    ? `${capital(circleWords(moment, cycle))}. ${end}`
    : `By the service’s table, ${circleWords(moment, cycle)}. But here the table keeps waits that have ended.`;
