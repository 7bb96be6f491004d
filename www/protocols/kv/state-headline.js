// The headline for a moment without news: conflicts, hints, differences between replicas and tombstones.

import { counted, duration, listed } from "../../lib/format.js";
import { said, subject } from "../common/words.js";
import { quoted, versionsAt } from "./events.js";

/** @typedef {import("./headline.js").Version} Version */
/** @typedef {import("./headline.js").State} State */

/** The most values that a sentence names. */
const NAMED = 2;
/** The most nodes that are held against each other. */
export const COMPARED_MAX = 12;

/** The values of some versions, as one says them. @param {Version[]} versions */
export function values(versions) {
  if (versions.length === 0) return "nothing";
  const named = versions.slice(0, NAMED).map(({ value }) => quoted(value));
  const more = versions.length - named.length;
  return listed(more > 0 ? [...named, `${more} more`] : named);
}

/** What a read makes of several versions, where it makes one of them. @type {Record<string, string>} */
export const MADE = { union: "their union", max: "the greatest of them" };

/** What becomes of conflicting versions without a rule, by its mutant. @type {Record<string, string | undefined>} */
export const WRONG_MERGES = {
  overwrite_on_merge: "Here a rule is left out, so the next merge can drop one of the versions.",
  drop_concurrent:
    "Here a rule is left out, so the next write drops even versions that its client has not read.",
  keep_dominated:
    "Here a rule is left out, so a write does not replace the versions that its client has read.",
};

/** @typedef {{ id: number, versions: Version[] }} Held what a node has of a key */

/**
 * A key of which those of its keepers who are up hold different versions, with what each has; null where
 * they all hold the same, and undefined where that is not known: of very many nodes or keys.
 * @param {StageState<KvView>} state
 * @param {NodeSummary[]} up
 * @returns {{ key: string, held: Held[] } | null | undefined}
 */
export function difference({ detail }, up) {
  if (up.length > COMPARED_MAX) return undefined;
  const nodes = up.flatMap(({ id }) => detail(id) ?? []);
  if (nodes.some(({ view }) => view.key_count > view.keys.length)) return undefined;
  const keepers = new Map(nodes.flatMap(({ view }) => view.keys.map((each) => [each.key, each.replicas])));
  for (const [key, replicas] of keepers) {
    const keeping = nodes.filter(({ id }) => replicas.includes(id));
    const held = keeping.map((node) => ({ id: node.id, versions: versionsAt(node, key) }));
    if (new Set(held.map(formOf)).size > 1) return { key, held };
  }
  return null;
}

/** What tells apart what two nodes hold of a key. @param {{ versions: Version[] }} held */
export function formOf({ versions }) {
  // Who has forgotten a deletion holds the same as who has not yet.
  if (versions.every(({ value }) => value === null)) return "";
  return versions.map(({ id }) => id).join(" ");
}

/** @param {State} state @param {{ key: string, held: Held[] }} differing @returns {Headline} */
function apart({ cuts, options }, { key, held }) {
  const [first] = held;
  const other = held.find((each) => formOf(each) !== formOf(first)) ?? first;
  const has = (/** @type {Held} */ { id, versions }) => `node ${id} has ${values(versions)}`;
  const ways = said(
    options.anti_entropy_ms !== 0 && "when they compare their data",
    options.read_repair !== false && "when a client reads the key",
  );
  const mends = ways.length
    ? `${cuts.length ? "Nodes that reach each other" : "The nodes"} find the difference ${listed(ways, "or")}.`
    : "Read repair and comparison are off, so a copy that is lost is not replaced.";
  return {
    node: first.id,
    headline: `The nodes differ on “${key}”: ${has(first)}, ${has(other)}`,
    watch: `${cuts.length ? "Links are cut." : "Copies may still be on their way."} ${mends}`,
    step: "apart",
  };
}

/** @param {State} state @param {NodeSummary[]} up @returns {Headline} */
export function atRest(state, up) {
  const { options } = state;
  const most = (/** @type {string} */ what) => Math.max(...up.map((node) => node.glance[what]));
  const [torn] = [...up].sort((a, b) => b.glance.conflicts - a.glance.conflicts);
  if (torn.glance.conflicts > 0) {
    const node = state.detail(torn.id);
    const key = node?.view.keys.find((each) => each.conflict);
    const made = MADE[options.resolver];
    return {
      headline: `${key ? `“${key.key}”` : "A key"} has conflicting versions: ${values(key?.versions ?? [])}`,
      watch: said(
        made && `A read returns ${made}.`,
        WRONG_MERGES[options.mutant ?? ""] ??
          (made
            ? "A client can then write that value in place of all versions."
            : "The store keeps them all. A client that reads them can write one value in their place."),
      ).join(" "),
      calm: true,
    };
  }
  const owing = up.filter((node) => node.glance.owed > 0);
  if (owing.length > 0)
    return {
      node: owing[0].id,
      headline: `${subject(owing, "stores", "store")} keys for other nodes`,
      watch: `The other nodes get them as soon as they can be reached.${options.mutant === "early_hint_drop" ? "" : " Until a key has arrived, its copy stays."}`,
      calm: true,
    };
  const differing = difference(state, up);
  if (differing) return apart(state, differing);
  const graves = most("graves");
  if (graves > 0)
    return {
      headline: `${graves === 1 ? "A deleted key still has its" : `${graves} deleted keys still have their`} tombstone`,
      watch:
        options.mutant === "early_reap"
          ? "A tombstone should stay until every node has been asked, but that rule is left out."
          : "A tombstone stays until every node has been asked whether it still has the value.",
      step: "graves",
    };
  if (most("keys") === 0)
    return {
      headline: "Nothing is stored",
      watch: "Any node accepts a write from a client.",
      calm: true,
    };
  return { headline: whoKeeps(state, up, differing === null), watch: idleText(state), calm: true };
}

/** @param {State} state @param {NodeSummary[]} up @param {boolean} same whether all are known to hold the same */
function whoKeeps({ nodes }, up, same) {
  // Who has left keeps nothing.
  const keepers = up.filter((node) => node.role === "member").length;
  const whole = keepers === nodes.filter((node) => node.role === "member").length;
  if (same && keepers > 1)
    return whole
      ? `${keepers === 2 ? "Both" : `All ${keepers}`} nodes agree on every key`
      : `The ${keepers} nodes that are up agree on every key`;
  return `${counted(keepers, whole ? "node" : "node is up, and", whole ? "nodes" : "nodes are up, and")} ${keepers === 1 ? "keeps" : "keep"} the keys`;
}

/** @param {State} state */
function idleText({ cuts, options, recent, now }) {
  if (cuts.length) return "Links are cut, so a write may not reach all nodes that store its key.";
  if (options.resolver === "lww")
    return "The write with the latest timestamp stays. The store drops all others, even if it had confirmed them.";
  const last = recent.findLast((event) => event.kind === "milestone");
  const since = last ? ` No key was read or written for ${duration(now - last.at_ms)}.` : "";
  return `Nodes exchange heartbeats${options.anti_entropy_ms === 0 ? "" : ", and compare their data from time to time"}.${since}`;
}
