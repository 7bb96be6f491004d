// What both pictures read from a moment: the key that is shown, its writes, and what went wrong with them.

import { vectorColumns } from "./clocks.js";
import { readingOf, replicasOf } from "./cluster.js";
import { kvOptions } from "./counts.js";
import { keptAt } from "./events.js";
import { historyOf, keyOf, latest } from "./history.js";

/** @typedef {import("./history.js").Write} Write */
/** @typedef {import("./history.js").History} History */
/** @typedef {ReturnType<typeof readScene>} Scene */
/** @typedef {{ at: number, nodes: number[], write: Write, kind: "lost" | "undeleted" | "same vector" }} Flaw */

/** A colour stands for a version. Purple is kept for reads. */
const VERSION_COLOURS = ["t3", "t1", "t6", "t4", "t5"];
export const READ_COLOUR = "t2";
/** How many of a key's writes, calls and changes a picture considers. */
const RECENT = 48;
/** A vector has a column for each replica if there are at most this many, and otherwise one for each writer. */
const REPLICA_COLUMNS_MAX = 3;
/** How long a violation selects its key, in virtual milliseconds. */
const VIOLATION_MS = 400;

/** @param {Write | undefined} write @returns {Colour} */
export const colourOfWrite = (write) =>
  write ? VERSION_COLOURS[(write.number - 1) % VERSION_COLOURS.length] : "soft";

/** How each case of a violation is marked. The other cases show in the versions and the reads. @type {Record<string, Flaw["kind"] | undefined>} */
const FLAWS = { no_copy: "lost", dropped: "lost", undeleted: "undeleted", same_vector: "same vector" };

/** @param {History} history @param {Violation} violation @returns {Flaw[]} */
function flawOf(history, { subject, nodes, at_ms: at }) {
  const [kind, write] = [FLAWS[subject.case ?? ""], history.writes.get(String(subject.write))];
  return kind && write ? [{ at, nodes, write, kind }] : [];
}

/** What a node has of a key. Its view lists only its first keys. @param {Moment<KvView>} moment @param {number} id @param {string} key */
export function keptOf(moment, id, key) {
  const node = moment.detail(id);
  const listed = keptAt(node, key);
  if (listed || node.view.key_count === node.view.keys.length) return listed;
  const item = readingOf(moment, key, [id])?.item;
  return item && { ...item, replicas: replicasOf(moment, key), owed: /** @type {number[]} */ ([]) };
}

/** The key of a step, of a recent violation, of the user's or the script's latest request, or else the first one. @param {Moment} moment @param {History} history @param {Flaw[]} flaws */
function keyToShow({ mark, isBefore, position, scenario, clientStates }, history, flaws) {
  const scripted = latest(history.scripted, position, RECENT);
  // In free play, a later request must not change an earlier moment.
  const isPlayed = clientStates().some(({ is_own }) => is_own);
  const asked = isPlayed ? undefined : scenario.script?.find((entry) => entry.do === "request");
  const [first, record] = history.keys.entries().next().value ?? [];
  return /** @type {string} */ (
    mark.focus?.key ??
      flaws.findLast(({ at }) => isBefore(at + VIOLATION_MS))?.write.key ??
      (scripted.findLast(({ client = -1 }) => clientStates()[client]?.is_own) ?? scripted.at(-1))?.key ??
      keyOf(/** @type {Parameters<typeof keyOf>[0]} */ (asked?.op)) ??
      (record && (record.changes[0] ?? record.calls[0]).event < position ? first : "")
  );
}

/** @param {Moment<KvView>} moment */
function readScene(moment) {
  const { position } = moment;
  const options = kvOptions(moment.options);
  const history = historyOf(moment);
  const reported = moment.violations.slice(-RECENT).flatMap((violation) => flawOf(history, violation));
  const key = keyToShow(moment, history, reported);
  const record = history.keys.get(key);
  const writes = latest(record?.writes ?? [], position, RECENT);
  const changes = latest(record?.changes ?? [], position, RECENT);
  const holders = [...new Set(changes.map(({ node }) => node).reverse())];
  const keptBy = (/** @type {number} */ id) => keptOf(moment, id, key);
  const keeper = holders.find(keptBy);
  const isFree = Boolean(moment.mark.focus?.free);
  const known = isFree && key ? replicasOf(moment, key) : [];
  const replicas = known.length > 0 || keeper === undefined ? known : (keptBy(keeper)?.replicas ?? []);
  /** @type {Flaw[]} */
  const drops = latest(record?.drops ?? [], position, RECENT).map(({ at, node, write }) => ({
    ...{ at, write, nodes: [node] },
    kind: "lost",
  }));
  const isDotted = options.clocks === "dvv" && Boolean(writes.at(-1)?.needsDots);
  const hasReplicaColumns = options.clocks === "dvv" && !isDotted && replicas.length <= REPLICA_COLUMNS_MAX;
  const writers = writes.flatMap(({ vector }) => Object.keys(vector));
  return {
    ...{ moment, options, history, key, writes, changes, holders, replicas, keptBy, isDotted, isFree },
    calls: latest(record?.calls ?? [], position, RECENT),
    /** What went wrong since the key's latest write. */
    flaws: [...reported, ...drops].filter(
      ({ at, write }) => write.key === key && at >= (writes.at(-1)?.at ?? 0),
    ),
    columns: vectorColumns([...writers, ...(hasReplicaColumns ? replicas.map(String) : [])]),
  };
}

/** @param {Moment<KvView>} moment @returns {Scene} */
export const sceneOf = (moment) => moment.memo(readScene);

/** Whether the reader is asked to compare the versions, so that the picture must not do it. @param {Pick<Scene, "moment">} scene */
export const hidesResults = ({ moment }) => moment.mark.focus?.results === false;

/** Whether a version is shown as replaced by a later write. @param {Scene} scene @param {string} id */
export const isReplaced = ({ writes, moment }, id) =>
  !hidesResults({ moment }) && writes.some(({ replaces }) => replaces.includes(id));

/** The nodes for which a node keeps the key, and which lack one of its versions. After a join, it offers the key to all. @param {Scene} scene @param {number} id */
export function owedBy({ keptBy }, id) {
  const { owed = [], versions = [] } = keptBy(id) ?? {};
  const has = (/** @type {number} */ node) =>
    versions.every((own) => keptBy(node)?.versions.some((each) => each.id === own.id));
  return owed.filter((node) => !has(node)).sort((a, b) => a - b);
}
