// Says how things stand with the key that the picture shows, or with all keys if it shows them all.

import { capital, counted, nodesListed } from "../../lib/format.js";
import { DOOMED } from "../../run/picture/chosen-messages.js";
import { hasOnlyTraffic, reachable } from "../common/telling.js";
import { subject } from "../common/words.js";
import { guaranteesOf } from "./cluster.js";
import { versionsAt } from "./events.js";
import { historyOf, latest } from "./history.js";
import { showsKeys } from "./key-cards.js";
import { WRONG_MERGES } from "./reasons.js";
import { owedBy, sceneOf } from "./scene.js";
import { joined } from "./step.js";
import { MADE, assignment, byCount, keyWords, values, withValue } from "./words.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** What a node has of a key. @typedef {{ id: number, versions: Pick<import("./events.js").Version, "id" | "value">[] }} Held */

/** At most this many nodes are compared. */
const COMPARED_MAX = 12;
/** Nodes that sync less often than this seem to do it only when asked, in virtual milliseconds. */
const RARELY_MS = 60_000;
const HINT_DROPPED =
  "A stand-in should keep its copy until the handoff is confirmed, but that rule is left out.";

/** @param {StageState<KvView>} state @returns {Headline} */
export function kvHeadline(state) {
  const up = state.nodes.filter((node) => node.status === "up");
  const scene = sceneOf(state.moment);
  const { key } = scene;
  const keys = showsKeys(scene);
  const mark = key ? { focus: { key, keys } } : undefined;
  if (up.length === 0)
    return {
      headline: "No node is running",
      watch: "The store can answer again when enough nodes run.",
      mark,
    };
  if (keys || !key) return { ...ofAllKeys(state, scene, up), calm: true, mark };
  const words = ofKey(scene, up);
  return { ...words, watch: joined(words.watch, otherConflict(scene, up)), calm: true, mark };
}

/** What tells apart what two nodes have of a key. A node that has removed a tombstone counts as one that has it. @param {Held} held */
const formOf = ({ versions }) =>
  withValue(versions)
    .map(({ id }) => id)
    .join(" ");

/** @param {Scene} scene @param {NodeSummary[]} up @returns {Headline} */
function ofKey(scene, up) {
  const { key, replicas, holders, keptBy, options, moment } = scene;
  const name = keyWords(key);
  const isUp = (/** @type {number} */ id) => up.some((node) => node.id === id);
  const heldBy = (/** @type {number} */ id) => ({ id, versions: keptBy(id)?.versions ?? [] });
  const keepers = holders.filter(keptBy).sort((a, b) => a - b);
  const standIn = keepers.find((id) => isUp(id) && owedBy(scene, id).length > 0);
  if (standIn !== undefined)
    return {
      node: standIn,
      headline: `Node ${standIn} holds ${name} for ${nodesListed(owedBy(scene, standIn))}`,
      watch: guaranteesOf(moment).keeps_hints
        ? "It offers the key again and again, until the handoff gets through."
        : HINT_DROPPED,
    };
  const all = replicas.toSorted((a, b) => a - b).map(heldBy);
  const running = all.filter(({ id }) => isUp(id));
  const [first] = running;
  if (keepers.length === 0) return { headline: `No node has ${name}`, watch: idleText(scene) };
  if (!first)
    return {
      headline: `No replica of ${name} is running`,
      watch: "A node keeps its versions on disk, so they return with it.",
    };
  const isWell = running.length === all.length && moment.cuts.length === 0;
  if (isWell && running.every(({ versions }) => versions.length <= 1) && hasOnlyTraffic(moment))
    return { headline: `The replicas serve a stream of requests for ${name}`, watch: idleText(scene) };
  const other = running.find((each) => formOf(each) !== formOf(first));
  if (other) return differing(scene, first, other);
  const away = all.find((each) => formOf(each) !== formOf(first));
  const awayWords = away && `Node ${away.id} is not running, and has ${values(away.versions)}.`;
  const standing = withValue(first.versions);
  if (standing.length > 1) {
    const made = MADE[options.resolver];
    const way = moment.mark.focus?.free
      ? "Click a sibling to keep it, or to type a merged value."
      : "A client that reads them can write one value in their place.";
    const kind = keptBy(first.id)?.conflict ? "conflicting versions" : "equal siblings";
    return {
      headline: `${name} has ${kind}: ${values(standing)}`,
      watch: joined(
        made && `A read returns ${made}.`,
        WRONG_MERGES[options.mutant ?? ""] ?? `The store keeps them all. ${way}`,
      ),
    };
  }
  const whole = { 1: "The one replica", 2: "Both replicas" }[all.length] ?? `All ${all.length} replicas`;
  const who = running.length === all.length ? whole : capital(nodesListed(running.map(({ id }) => id)));
  const have = `${who} ${byCount(running, "has", "have")}`;
  if (standing.length === 1)
    return {
      node: first.id,
      headline: `${have} ${assignment(key, standing[0].value)}`,
      watch: awayWords ?? lossWords(scene, standing[0].id) ?? idleText(scene),
    };
  if (running.every(({ id }) => !keptBy(id)))
    return { node: first.id, headline: `${have} no value for ${name}`, watch: awayWords ?? idleText(scene) };
  const grave = guaranteesOf(moment).asks_before_reaping
    ? "A tombstone stays for a grace time, and until every node has agreed that it may go."
    : "A tombstone should stay until every node has been asked, but that rule is left out.";
  return { headline: `${name} is deleted, and its tombstone stays`, watch: joined(awayWords, grave) };
}

/** Names the write that a timestamp has dropped unseen since the standing one was made. @param {Scene} scene @param {string} id of the standing version */
function lossWords({ moment, key }, id) {
  const { keys, writes } = historyOf(moment);
  const [drop] = latest(keys.get(key)?.drops ?? [], moment.position, 1);
  const winner = writes.get(id);
  if (!drop || !winner || drop.at < winner.at || withValue([drop.write]).length === 0) return undefined;
  const isOwn = drop.write.request.client === winner.request.client;
  if (isOwn || values([drop.write]) === values([winner])) return undefined;
  return `The write with the latest timestamp stays. The store has dropped ${values([drop.write])} without telling its client.`;
}

/** @param {Scene} scene @param {Held} first @param {Held} other */
function differing({ key, options, moment }, first, other) {
  const has = (/** @type {Held} */ { id, versions }) => `node ${id} has ${values(versions)}`;
  const { anti_entropy_ms: interval, read_repair: repairs } = options;
  const way =
    interval >= RARELY_MS
      ? `Click a node to sync it with another${repairs ? ", or get the key to start a read repair" : ""}.`
      : interval > 0
        ? `The nodes find the difference in their next sync${repairs ? ", or when a client reads the key" : ""}.`
        : repairs
          ? "The nodes find the difference when a client reads the key."
          : "Read repair and syncs are off, so only a new write can end the difference.";
  const copy = moment.flights
    .filter(({ to, flags }) => (to === first.id || to === other.id) && !(flags & DOOMED))
    .map(({ id }) => moment.message(id))
    .find(({ kind, body }) => kind === "Store" && Object(body).item.key === key);
  const obstacle = !reachable(moment, first.id).some(({ id }) => id === other.id)
    ? "Links are cut, so the two may not hear of each other’s versions."
    : !guaranteesOf(moment).syncs_converge &&
      "Here a rule is left out, so a sync may not end the difference.";
  return {
    node: first.id,
    headline: `The nodes differ on ${keyWords(key)}: ${has(first)}, ${has(other)}`,
    watch: copy ? `A copy has yet to reach node ${copy.to.node}.` : obstacle || way,
  };
}

/** Names another key that has siblings. @param {Scene} scene @param {NodeSummary[]} up */
function otherConflict({ key, moment }, up) {
  const torn = up.filter(({ glance }) => glance.conflicts > 0).slice(0, COMPARED_MAX);
  const other = torn
    .flatMap(({ id }) => moment.detail(id).view.keys)
    .find((each) => each.conflict && each.key !== key);
  return other && `${keyWords(other.key)} still has siblings.`;
}

/** Whether the running replicas of each key are known to have the same versions. @param {Pick<StageState<KvView>, "detail">} state @param {NodeSummary[]} up */
export function agree({ detail }, up) {
  if (up.length > COMPARED_MAX) return false;
  const nodes = up.flatMap(({ id }) => detail(id) ?? []);
  if (nodes.some(({ view }) => view.key_count > view.keys.length)) return false;
  const keys = new Map(nodes.flatMap(({ view }) => view.keys.map((each) => [each.key, each.replicas])));
  return [...keys].every(([key, replicas]) => {
    const held = nodes.filter(({ id }) => replicas.includes(id));
    return new Set(held.map((node) => formOf({ id: node.id, versions: versionsAt(node, key) }))).size <= 1;
  });
}

/** @param {StageState<KvView>} state @param {Scene} scene @param {NodeSummary[]} up */
function ofAllKeys(state, scene, up) {
  const owing = up.filter((node) => node.glance.owed > 0);
  if (owing.length > 0)
    return {
      node: owing[0].id,
      headline: `${subject(owing, "stores", "store")} keys for other nodes`,
      watch: guaranteesOf(scene.moment).keeps_hints
        ? "The other nodes get them as soon as they can be reached."
        : HINT_DROPPED,
    };
  if (state.nodes.every(({ glance }) => glance.keys === 0))
    return {
      headline: "Nothing is stored yet",
      watch: idleText(scene, "Any node accepts a write."),
    };
  const members = up.filter(({ role }) => role === "member").length;
  const isWhole = members === state.nodes.filter(({ role }) => role === "member").length;
  const who = isWhole
    ? members === 2
      ? "Both nodes"
      : `All ${members} nodes`
    : `The ${members} running nodes`;
  const headline =
    members > 1 && agree(state, up)
      ? `${who} agree on every key`
      : `${counted(members, "running node keeps", "running nodes keep")} the keys`;
  return { headline, watch: idleText(scene) };
}

/**
 * @param {Scene} scene
 * @param {string} [usual] for a store without faults
 */
function idleText({ moment, options, key, replicas }, usual) {
  const asked = moment.nodes.filter(({ id, role }) =>
    key && !options.sloppy ? replicas.includes(id) : role === "member",
  );
  const running = asked.filter(({ status }) => status === "up").length;
  if (running < asked.length && running < Math.max(options.w, options.r))
    return `Only ${running} of ${counted(asked.length, "replica")} ${running === 1 ? "is" : "are"} running. A put needs W = ${options.w}, and a get needs R = ${options.r}.`;
  if (moment.cuts.length > 0) return "Links are cut, so a write may not reach all nodes that store its key.";
  if (usual) return usual;
  if (options.resolver === "lww")
    return "The write with the latest timestamp stays. The store drops all others, even if it had confirmed them.";
  return "There is no leader: any node takes any request.";
}
