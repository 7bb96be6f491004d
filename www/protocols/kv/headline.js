// What is happening in the store, in one sentence, and what to watch for, in another.

import { capital, counted, nodesListed, shortened } from "../../lib/format.js";
import { dotWords, operationOf, originOf, quoted, valueWords } from "./events.js";
import { historyOf, notesOf } from "./history.js";
import { COMPARED_MAX, MADE, WRONG_MERGES, atRest, formOf, values } from "./state-headline.js";

/** How long what has just happened is the headline, in virtual milliseconds; and what was refused. */
const FRESH_MS = 45;
const REFUSED_MS = 120;

/** @typedef {import("../common/facts.js").KvFacts} Facts */
/** @typedef {import("./events.js").Item} Item */
/** @typedef {Pick<Item["versions"][number], "id" | "value" | "read">} Version */
/** @typedef {StageState<KvView> & { options: ProtocolOptions & { resolver: string } }} State */

/** @param {StageState<KvView>} stage @returns {Headline} */
export function kvHeadline(stage) {
  /** @type {State} */
  const state = { ...stage, options: { sloppy: true, resolver: "siblings", ...stage.options } };
  const { now, recent } = state;
  const up = state.nodes.filter((node) => node.status === "up");
  if (up.length === 0)
    return { headline: "Every node is down", watch: "The store can answer again when enough nodes are up." };
  const refused = recent.findLast((event) => event.kind === "refused" && now - event.at_ms < REFUSED_MS);
  if (refused) return refusal(refused);
  const fresh = recent.filter((event) => event.kind === "milestone" && now - event.at_ms < FRESH_MS);
  const resolved = fresh.map((event) => resolution(event, state)).findLast(Boolean);
  if (resolved) return resolved;
  for (const [name, tell] of Object.entries(news)) {
    const all = fresh.filter((each) => each.name === name);
    const event = all.findLast((each) => !isKnown(each, recent)) ?? all.at(-1);
    const result = event && tell(/** @type {never} */ (event.fact[name]), Number(event.node), state, event);
    if (result) return { node: event.node, step: name, ...result, calm: isKnown(event, recent) };
  }
  return atRest(state, up);
}

/** @param {TraceEvent} event a client learns that it cannot have what it asked for */
function refusal({ client, name, response }) {
  return {
    headline: `The store refuses client ${client}'s request`,
    watch: `Client ${client} gets no result: ${shortened(name, 30)} → ${response}. Nothing has changed.`,
  };
}

/** A write that replaces several versions with one. @param {TraceEvent} event @param {State} state */
function resolution({ fact, node }, { options }) {
  const { wrote } = /** @type {Partial<Facts>} */ (fact ?? {});
  if (!wrote || wrote.item.conflict || wrote.version.read.length < 2 || options.mutant) return undefined;
  const { item, version } = wrote;
  return {
    node,
    step: "resolved",
    headline: `Node ${node} resolves the conflict of “${item.key}” with ${quoted(version.value)}`,
    watch: `The client had read ${counted(version.read.length, "version")}, so its write replaces them.`,
  };
}

/** What a fact is about, if other nodes find it out as well. @param {TraceEvent} event */
function topicOf({ fact }) {
  const { conflict, ring_changed, suspected, reaped } = /** @type {Partial<Facts>} */ (fact ?? {});
  if (conflict) return `${conflict.item.key} ${formOf(conflict.item)}`;
  return ring_changed?.members.join() ?? suspected?.node ?? reaped?.item.key;
}

/** Whether another node has found out the same before. @param {TraceEvent} event @param {TraceEvent[]} recent */
function isKnown(event, recent) {
  const about = topicOf(event);
  return (
    about !== undefined &&
    recent.some((other) => other.id < event.id && other.name === event.name && topicOf(other) === about)
  );
}

/** Why versions stand beside each other: as far as they themselves say what was read. @param {Version[]} versions */
function whyBoth(versions) {
  const read = new Set(versions.flatMap((version) => version.read));
  const known = versions.find(({ id }) => read.has(id));
  if (known)
    return `${capital(quoted(known.value))} should be gone, because the client that wrote another version had read it.`;
  return versions.length === 2
    ? `Neither writer of ${values(versions)} had read the other value, so both stay.`
    : `No writer of ${values(versions)} had read another of these values, so all stay.`;
}

/**
 * What is news, the rarest first.
 * @type {{ [Name in keyof Facts]?: (fact: Facts[Name], node: number, state: State, event: TraceEvent) => Headline | undefined }}
 */
const news = {
  reborn: ({ name, joins }, node) =>
    joins
      ? {
          headline: `Node ${node} starts with an empty disk, and asks to join`,
          watch: `It counts its writes under a replica ID that no node has used before.`,
        }
      : {
          headline: `Node ${node} starts with an empty disk and ${name.includes("@") ? "a new" : "its old"} replica ID`,
          watch: name.includes("@")
            ? "The others may know writes under its old ID. A new ID keeps new writes apart from those."
            : "It counts from 1 again. The others may mistake its new writes for old ones, and ignore them.",
        },
  emptied: (_, node, { options }) =>
    options.mutant === "no_handover"
      ? {
          headline: `Node ${node} has left the ring with its keys`,
          watch: "It should hand them over first, but this rule is left out.",
        }
      : {
          headline: `Node ${node} has handed over all its keys`,
          watch: "It has left the ring, and no key depends on it.",
        },
  conflict: ({ item: { key, versions } }, node, { options }) => ({
    headline: `Node ${node} has conflicting versions of “${key}”`,
    watch:
      WRONG_MERGES[options.mutant ?? ""] ??
      `${whyBoth(versions)} A client that reads gets ${MADE[options.resolver] ?? (versions.length === 2 ? "both" : "all")}.`,
  }),
  overtaken: ({ key, lost, winner }, node, _, event) => {
    if (notesOf(event).overtaken?.was_read)
      return {
        headline: `Node ${node} replaces an older value of “${key}”`,
        watch: "The client that wrote the new value had read the old one, so nothing is lost.",
      };
    return {
      headline: `Node ${node} drops a write to “${key}” because of its timestamp`,
      watch: `${capital(writer(lost))} is gone, because ${writer(winner)} has a later timestamp. Timestamps show what the clocks said, not which write came first.`,
    };
  },
  quorum_missed: ({ key, have, need, request }, node, { recent }) => {
    const asked = recent.findLast(({ kind, client }) => kind === "request" && client === request.client);
    const kept = `${asked ? "The" : "If this was a write, the"} nodes that stored the write keep it.`;
    return {
      headline: `Node ${node} gives up on “${key}”: only ${have} of ${counted(need, "response")}`,
      watch: `The client gets no answer from it.${(asked && operationOf(asked).get) === undefined ? ` ${kept}` : ""}`,
    };
  },
  ring_changed: ({ members, moving }, node, { options }) => ({
    headline: `Node ${node} learns that the ring now has ${nodesListed(members)}`,
    watch: !moving
      ? "It has no key to hand over."
      : options.mutant === "no_handover"
        ? `It should hand over ${counted(moving, "key")}, but this rule is left out.`
        : `It has ${counted(moving, "key")} to hand over, and deletes each one only after the new owners have confirmed it.`,
  }),
  reaped: ({ item }, node, { options }) => ({
    headline: `Node ${node} removes the tombstone of “${item.key}”`,
    watch:
      options.mutant === "early_reap" || options.mutant === "take_old_messages"
        ? "It should first ask every node twice, and no node may accept an older message. Here one rule is left out."
        : "Every node was asked twice. None has an older value, and none accepts an older message.",
  }),
  hinted: ({ key, owner }, node) => ({
    headline: `Node ${node} stores “${key}” with a hint for node ${owner}`,
    watch: `Node ${owner} does not respond. It gets the copy when it is back.`,
  }),
  handed_over: ({ key, to }, node, state) =>
    state.options.mutant === "early_hint_drop"
      ? {
          headline: `Node ${node} sends “${key}” to node ${to}, and deletes its copy`,
          watch: "It should keep its own copy until the other has arrived. This rule is left out.",
        }
      : {
          headline: isFirstRing(state)
            ? `Node ${node} returns “${key}” to node ${to} (hinted handoff)`
            : `Node ${node} transfers “${key}” to node ${to}`,
          watch: `The copy has arrived, so node ${node} may delete its own.`,
        },
  suspected: (_, node, { nodes, detail, options }) => {
    const up = nodes.filter(({ status }) => status === "up").map(({ id }) => id);
    const all = new Set(up.flatMap((id) => detail(id)?.view.suspects ?? []));
    // A node that is up seems down only to some nodes, so the headline names one.
    const some = up.some((id) => all.has(id));
    const missed = some ? (detail(node)?.view.suspects ?? []) : [...all].sort((a, b) => a - b);
    if (missed.length === 0) return undefined;
    const [seems, it, its] = missed.length === 1 ? ["seems", "it is", "its"] : ["seem", "they are", "their"];
    return {
      node: some ? node : missed[0],
      headline: some
        ? `Node ${node} hears nothing from ${nodesListed(missed)}`
        : `${capital(nodesListed(missed))} ${seems} to be down`,
      watch: options.sloppy
        ? `Until ${it} heard from again, the next nodes on the ring take ${its} place.`
        : `No other node takes ${its} place. Reads and writes need enough of the usual nodes.`,
    };
  },
  synced: ({ with: other, keys }, node) => ({
    headline: `Node ${node} gets ${counted(keys, "key")} from node ${other}`,
    watch: "They compared hash trees, and sent only the keys that differed.",
  }),
  repaired: ({ key, to }) => ({
    node: to,
    headline: `Read repair updates “${key}” at node ${to}`,
    watch: `Node ${to} did not have all versions. Now it gets the missing ones.`,
  }),
  answered: ({ key, item, values: result, copies, request }, node, { options, moment }, { cause }) => {
    const made = item?.conflict && result.length === 1 && MADE[options.resolver];
    const found = values(item?.versions ?? []);
    const read = made
      ? quoted(result[0])
      : item && result.length === 0
        ? "nothing, because it was deleted"
        : found;
    const { misses, writes } = historyOf(moment);
    const note = misses.get(cause ?? -1);
    const missed = note && writes.get(note.write);
    if (missed) {
      const why = note.is_overtaken
        ? "That write has lost to a value with a later timestamp."
        : `Node ${node} answers with the data of ${counted(copies, "node")}, without that write.`;
      return {
        step: "stale read",
        headline: `Stale read: client ${request.client} reads “${key}” and gets ${read}`,
        watch: `The store had confirmed ${missed.value === null ? "a deletion" : `the write of ${quoted(missed.value)}`} before this read began. ${why}`,
      };
    }
    const conflict = made ? ` They hold ${found}, and a read returns ${made}.` : " The client has to choose.";
    return {
      node: null,
      watched: node,
      headline: `Client ${request.client} reads “${key}” and gets ${read}`,
      watch: `Node ${node} answers with the data of ${counted(copies, "node")}.${item?.conflict ? conflict : ""}`,
    };
  },
  acknowledged: ({ key, copies, request }, _, { options }) => ({
    node: null,
    headline: `The store confirms client ${request.client}'s write to “${key}”`,
    watch:
      options.mutant === "acks_not_ackers"
        ? `The coordinator has ${counted(copies, "response")}, but some may come from the same node.`
        : `The coordinator has heard from ${counted(copies, "node")} with a copy, including itself.`,
  }),
  wrote: ({ item, version, dot }, node, { options }) => ({
    headline:
      version.value === null
        ? `Node ${node} deletes “${item.key}”`
        : `Node ${node} stores ${item.key} = ${shortened(valueWords(version.value), 40)}`,
    watch: `This is ${dotWords(dot)}. ${replaced(item, version.read, options.resolver)}`,
  }),
};

/** Whether no node can have joined or left, so that a key moves only because of a hint. @param {State} state */
const isFirstRing = ({ nodes, detail }) =>
  nodes.length <= COMPARED_MAX &&
  nodes.every(({ id, role }) => role === "member" && !detail(id)?.view.name.includes("@"));

/** What a write has replaced where it was taken. @param {Item} now @param {string[]} read @param {string} resolver */
function replaced(now, read, resolver) {
  if (resolver === "lww") return "The value with the latest timestamp stays.";
  if (read.length === 0) return "It is not based on any earlier version.";
  const stays = now.versions.some(({ id }) => read.includes(id));
  return stays ? "The version that its client had read stays, too." : "It replaces what its client had read.";
}

/** @param {string} id of a write */
function writer(id) {
  const { client, node } = originOf(id);
  return `client ${client}'s write through node ${node}`;
}
