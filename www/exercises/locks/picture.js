// The learner's lock manager as a wait-for graph: one node's holders and queues, below a strip of all nodes.

import { capital } from "../../lib/format.js";
import { drawCard, drawClient, CLIENT_SIZE } from "../../run/picture/cards.js";
import { lineLayout } from "../../run/picture/layout.js";
import { ordinal } from "../../protocols/locks/client-cards.js";
import { drawGraph } from "../../protocols/locks/waits-picture.js";
import { ROLES, raft } from "../raft/picture.js";
import { messagesOf, requestsOf } from "../pictures/traffic.js";
import { isCount, isDictOf, isListOf, valueText, withItems, withValues } from "../pictures/values.js";

/** @typedef {import("../pictures/types").Json} Json */
/** @typedef {import("../pictures/types").Cluster<State>} Cluster */
/** @typedef {import("../../protocols/locks/wait-graph.js").Edge} Edge */
/** @typedef {{ name: string, holder: string | null, grant: string, queue: string[] }} Lock */
/**
 * @typedef {object} State
 * @property {string} role in Raft, or ""
 * @property {number} progress how many entries of the log it has executed, or else its term
 * @property {Lock[]} locks
 * @property {Map<string, number>} silences how long each owner has been silent, in milliseconds
 */

const CARD = { width: 190, height: 32 };
/** The room for a client and its messages, between the nodes and the graph: in a high picture, and in a low one. */
const CLIENT_ROW = { high: 106, low: 74 };
/** The graph numbers the owners from here on, because the clients have the lower numbers. */
const FIRST_OWNER = 1000;

/** @param {Json} one */
const hasOwner = (one) => typeof one?.owner === "string";
/** @param {Json} lock */
const isLock = (lock) => hasOwner(lock) || lock?.owner === null;

/** @type {import("../pictures/types").ExercisePicture<State>} */
export const locks = {
  title: "Locks",
  names: [/\bis_deadlock\b/],
  read({ locks: held, queues, heard, clock, role, term, applied }) {
    if (!isDictOf(held, isLock) || !isDictOf(queues, (queue) => isListOf(queue, hasOwner))) return null;
    const [holders, waiters] = [new Map(Object.entries(held)), new Map(Object.entries(queues))];
    const times = Number.isFinite(clock) && isDictOf(heard, Number.isFinite) ? Object.entries(heard) : [];
    return {
      role: ROLES.includes(role) ? role : "",
      progress: [applied, term].find(isCount) ?? 0,
      locks: [...new Set([...holders.keys(), ...waiters.keys()])].map((name) => ({
        name: valueText(name),
        holder: holders.get(name)?.owner ?? null,
        grant: grantOf(holders.get(name) ?? {}),
        queue: (waiters.get(name) ?? []).map((/** @type {Json} */ { owner }) => owner),
      })),
      silences: new Map(times.map(([owner, at_ms]) => [owner, Math.round(clock - at_ms)])),
    };
  },
  asHandlers: ({ role, term, locks, lock_queues }) => ({
    role,
    term,
    locks: withValues(locks, (lock) => ({ ...lock, owner: lock === null ? null : lock.holder })),
    queues: withValues(lock_queues, (queue) =>
      withItems(queue, (one) => ({ owner: one?.client_id ?? [one].flat()[0] })),
    ),
  }),
  turnOf(before, { role, locks }) {
    const holdersOf = (/** @type {Json[]} */ all) => new Map(all.map(({ name, holder }) => [name, holder]));
    const [old, now] = [holdersOf(before.locks), holdersOf(locks)];
    const lock = [...old.keys(), ...now.keys()].find(
      (name) => (old.get(name) ?? null) !== (now.get(name) ?? null),
    );
    // The followers only repeat what the leader has done.
    if (lock === undefined || role !== "leader") return undefined;
    if (now.get(lock) == null) {
      const owner = valueText(old.get(lock));
      return {
        action: `ended the grant of ${lock} to ${owner}`,
        name: `${lock} is free`,
        about: [lock, owner],
      };
    }
    const owner = valueText(now.get(lock));
    return { action: `granted ${lock} to ${owner}`, name: `${lock} to ${owner}`, about: [lock, owner] };
  },
  draw(drawing, cluster) {
    const { moment, states } = cluster;
    const { area } = drawing;
    const speaker = speakerOf(cluster);
    for (const [id, box] of lineLayout(drawing, moment, CARD, {
      area: { ...area, height: CARD.height },
      gap: 8,
      wallGap: 20,
    })) {
      const role = states.get(id)?.role ?? "";
      drawCard(drawing, moment.nodes[id], box, {
        role: capital(role),
        leads: role === "leader",
        colour: "soft",
      });
    }
    const top = area.y + CARD.height + CLIENT_ROW[area.height > 400 ? "high" : "low"];
    const client = clientOf(moment);
    if (client !== undefined)
      drawClient(drawing, moment, client, {
        ...CLIENT_SIZE,
        x: area.x + (area.width - CLIENT_SIZE.width) / 2,
        y: top - CLIENT_SIZE.height,
      });
    const state = states.get(speaker ?? -1);
    if (!state) return;
    const caption = { size: 13, colour: "soft", align: /** @type {const} */ ("end") };
    drawLocks(drawing, moment, state, { ...area, y: top + 6, height: area.y + area.height - top - 6 });
    const shown = state.locks.filter(({ name }) => drawing.parts.has(`lock ${name}`)).length;
    const what = shown < state.locks.length ? `${shown} of ${state.locks.length}` : "Locks";
    drawing.text(`${what} at node ${speaker}`, { x: area.x + area.width, y: top - 4 }, caption);
  },
  request({ acquire, release, by, token }) {
    if (!by || !(acquire || release)) return undefined;
    const words = `${valueText(by)} ${acquire ? "asks for" : "releases"} ${valueText(acquire ?? release)}`;
    return token === undefined ? words : `${words}, token ${valueText(token)}`;
  },
  // The learner writes no message between nodes.
  label: (...given) => ({ text: "Raft", ...raft.label(...given), colour: "soft", routine: true }),
};

/** @param {Json} held */
function grantOf({ token, count }) {
  const times = isCount(count) && count !== 1 ? [`${count} times`] : [];
  return [isCount(token) ? `token ${token}` : "held", ...times].join(", ");
}

/** The node whose locks are drawn: the one that breaks a rule, or else the one that is furthest. @param {Cluster} cluster */
function speakerOf({ moment, states }) {
  const rank = (/** @type {[number, State]} */ [id, { progress, role }]) =>
    moment.mark.wrong?.includes(`node ${id}`) ? Number.MAX_VALUE : 2 * progress + Number(role === "leader");
  return [...states].sort((a, b) => rank(b) - rank(a)).at(0)?.[0];
}

/** The client of a marked message, or else that of the newest one. @param {Moment} moment @returns {number | undefined} */
function clientOf(moment) {
  const own = messagesOf(moment).filter(({ from, to }) => from.node == null || to.node == null);
  const last = own.find(({ id }) => id === moment.mark.messages?.[0]?.id) ?? own.at(-1);
  return last && (last.from.client ?? last.to.client);
}

/** @param {Drawing} drawing @param {Moment} moment @param {State} state @param {Box} area */
function drawLocks(drawing, moment, state, area) {
  const present = state.locks.flatMap(({ holder, queue }) => [holder ?? [], queue].flat());
  // The order of the script keeps each owner in its place.
  const owners = [...new Set([...requestsOf(moment).map((op) => op.by), ...present])];
  const idOf = (/** @type {string} */ owner) => FIRST_OWNER + owners.indexOf(owner);
  const cycle = [...new Set(present)].filter((owner) => waitsFor(state.locks, owner, owner));
  /** @type {Edge[]} */
  const edges = state.locks.flatMap(({ name: lock, holder, queue }) => {
    const closes = (/** @type {string} */ waiter) =>
      holder !== null && (holder === waiter || waitsFor(state.locks, holder, waiter));
    const waits = [...new Set(queue)].map((owner) => ({
      client: idOf(owner),
      lock,
      kind: /** @type {const} */ ("waits"),
      inCycle: closes(owner),
    }));
    const holds = { lock, kind: /** @type {const} */ ("holds"), inCycle: queue.some(closes) };
    return [...(holder === null ? [] : [{ ...holds, client: idOf(holder) }]), ...waits];
  });
  const table = state.locks.map(({ name, holder, grant, queue }) => ({
    name,
    holders: holder === null ? [] : [{ mode: grant }],
    waiting: queue.length,
  }));
  const mark = { ...moment.mark, focus: { lock: namedLocks(moment) } };
  /** @type {Json} */
  const scene = {
    moment: { ...moment, mark },
    node: state,
    table: { locks: table },
    points: [],
    clients: [],
    blamed: new Set(),
  };
  drawGraph(drawing, scene, { edges, cycle: cycle.map(idOf), victim: null }, area, (id) =>
    cardOf(state, owners[id - FIRST_OWNER]),
  );
}

/** The locks that a failure quotes. A free one may be in no variable of the node. @param {Moment} moment */
function namedLocks(moment) {
  const words = moment.mark.focus?.failure ?? "";
  const asked = requestsOf(moment).flatMap(({ acquire }) => acquire ?? []);
  return asked.filter((name) => words.includes(JSON.stringify(name))).map(valueText);
}

/** Whether an owner waits for another one, directly or through others. @param {Lock[]} all @param {string} from @param {string} to */
function waitsFor(all, from, to) {
  const holdersFor = (/** @type {string} */ owner) =>
    all.flatMap(({ holder, queue }) => (queue.includes(owner) ? (holder ?? []) : []));
  const reached = new Set(holdersFor(from));
  for (const owner of reached) for (const next of holdersFor(owner)) reached.add(next);
  return reached.has(to);
}

/** An owner's place in a queue, and for how long it has been silent. @param {State} state @param {string} owner */
function cardOf({ locks: all, silences }, owner) {
  const places = all.flatMap(({ queue }) => (queue.includes(owner) ? ordinal(queue.indexOf(owner) + 1) : []));
  const roles =
    places.length === 1 ? [`${places[0]} in the queue`, places[0]] : [places.length > 1 ? "Waits" : "Holder"];
  const silence = silences.get(owner) ?? 0;
  const silent =
    silence >= 100 ? roles.map((role) => `${role} · silent ${(silence / 1000).toFixed(1)} s`) : [];
  return { title: valueText(owner), role: [...silent, ...roles] };
}
