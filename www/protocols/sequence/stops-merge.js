// The stops at which edits reach another replica: what it does with them, and how replicas find those that are missing.

import { capital, nodesListed } from "../../lib/format.js";
import { tellViolation } from "../../run/story/stop-writer.js";
import { gapsOf, guaranteesOf, holdersOf } from "./cluster.js";
import {
  authorOf,
  editsIn,
  historyOf,
  isPartOf,
  knows,
  lettersOf,
  nameOf,
  shifted,
  targetsOf,
} from "./document.js";
import { QUOTED, editWords, editsWords, isUsers, operationWords, whyWaiting } from "./gaps.js";
import { allWords, haveConverged } from "./headline.js";
import { NAMED, focusOn, isAnyFollowed } from "./stops-edits.js";
import { isContinuation } from "./typing.js";
import { lettersWords, nameWords, quoted } from "./words.js";

/** @import { Decision, Telling } from "../../run/story/types" */
/** @typedef {import("./document.js").Edit} Edit */
/** Letters that one replica has typed in a row. @typedef {{ id: string, text: string }} Word */

/**
 * The note of the milestone "took", from src/protocol/sequence/merge.rs.
 * @typedef {object} Merge
 * @property {Edit[]} edits those that the node has applied
 * @property {string[]} released those of them that had waited
 * @property {{ first: Word, second: Word, by: "name" | "arrival" | "neighbours" } | null} order two words for one place
 * @property {{ word: Word, after: string, is_new: boolean }[]} anchored words that follow a tombstone
 */
/** @typedef {Merge & { moment: Moment<SequenceView>, node: number, from: number, isRepair: boolean, isVisible: boolean }} Arrival */

/** A headline quotes so many letters of a whole text. */
const TEXT_QUOTED = 32;

/** @param {Arrival} arrival @returns {Telling | undefined} */
function tellOrder({ moment, node, order }) {
  if (!order) return undefined;
  const { first, second, by } = order;
  const [a, b] = [first, second].map(({ text }) => lettersWords(text, QUOTED));
  const [lower, higher] = [first, second].map(({ id }) => nameWords(nameOf(id)));
  const rule = `by name: ${lower} comes before ${higher}`;
  const earlier = holdersOf(moment, first.id).find(
    (id) => id !== node && holdersOf(moment, second.id).includes(id),
  );
  const why = {
    name:
      earlier === undefined || moment.options.mutant
        ? `Both were typed at the same place, and neither author saw the other’s. Every replica breaks such a tie ${rule}.`
        : `Node ${earlier} has the same order, and nobody had to ask. Both break the tie ${rule}.`,
    arrival:
      "Both were typed at the same place. Here the later arrival goes first, so other replicas may order them the other way.",
    neighbours:
      "Both were typed at the same place, but in front of different letters. Each keeps to its own neighbours, whatever arrives first.",
  }[by];
  return {
    name: `Node ${node} orders them`,
    headline: `Node ${node} puts ${a} before ${b}`,
    why,
    mark: { focus: { letters: [first.id, second.id] } },
    claims: { order },
    listed: "reason",
    isUnusual: true,
  };
}

/** A word beside letters that another replica has deleted without knowing it. @param {Arrival} arrival @returns {Telling | undefined} */
function tellMeeting({ moment, node, anchored }) {
  for (const { word, after, is_new } of anchored) {
    const deletion = historyOf(moment).written.findLast(
      ({ edit }) =>
        edit.kind === "delete" && targetsOf(edit).includes(after) && knows(moment.detail(node).view, edit.id),
    );
    if (!deletion || knows(deletion, word.id)) continue;
    const text = lettersWords(word.text, QUOTED);
    const place = `${capital(nameWords(nameOf(word.id)))} typed it after a letter that node ${deletion.node} deleted at the same time.`;
    return {
      name: `Node ${node} keeps ${lettersWords(word.text, NAMED)}`,
      headline: is_new
        ? `Node ${node} puts ${text} after a deleted letter`
        : `Node ${node} applies ${editWords(moment, deletion.edit, 12)}, but ${lettersWords(word.text, 12)} stays`,
      why: is_new
        ? `${place} The tombstone of that letter still marks the place.`
        : `Node ${deletion.node} had not seen ${text}. A deletion removes only the letters that its author saw.`,
      mark: { focus: { letters: [word.id] } },
      claims: { meeting: { word, after } },
      listed: "reason",
      isUnusual: true,
    };
  }
  return undefined;
}

/** @param {Arrival} arrival @returns {Telling | undefined} */
function tellRelease({ moment, node, from, edits, released }) {
  if (released.length === 0) return undefined;
  const what = `${operationWords(moment, released[0])}${released.length > 1 ? " and other edits" : ""}`;
  return {
    name: "The wait ends",
    headline: `Node ${node} can now apply ${what}`,
    why: `Node ${from} has sent what was missing. Node ${node} applies that first, and then what had to wait.`,
    mark: { focus: focusOn(edits) },
    claims: { released },
    listed: "reason",
    isUnusual: true,
  };
}

/** Why new edits leave a text as it was. @param {Arrival} arrival */
function whyUnchanged({ moment, node, edits }) {
  const tombstones = new Set(lettersOf(moment, node).flatMap(({ id, deleted }) => (deleted ? [id] : [])));
  const isTwice = edits.every(
    (edit) => edit.kind === "delete" && targetsOf(edit).every((id) => tombstones.has(id)),
  );
  return isTwice
    ? "Those letters were already deleted there, so nothing changes."
    : "Its text stays the same.";
}

/** @param {Arrival} arrival @returns {Telling} */
function tellPlain(arrival) {
  const { moment, node, from, edits, isRepair, isVisible } = arrival;
  const what = editsWords(moment, edits);
  const [{ kind, id }] = edits;
  const mark = { focus: focusOn(edits) };
  if (isVisible && haveConverged(moment)) {
    const { text } = moment.detail(node).view;
    return {
      name: "All replicas agree",
      headline: `${allWords(moment)} show ${text && [...text].length <= TEXT_QUOTED ? quoted(text, TEXT_QUOTED) : "the same text"}`,
      why: `Node ${node} has just got ${what} from node ${from}. Now they have the same edits, and so the same text.`,
      mark,
    };
  }
  const holders = holdersOf(moment, id);
  const lacking = moment.nodes.map((each) => each.id).filter((other) => !holders.includes(other));
  const effect = {
    insert: "It puts the letters between the neighbours that the edit names.",
    delete: "It hides the letters that the edit names.",
    restore: "It shows the deleted letters again.",
  }[kind];
  const how = !isVisible
    ? whyUnchanged(arrival)
    : edits.length > 1
      ? "Each edit names letters, not positions, so it fits whatever was typed meanwhile."
      : effect;
  const rest =
    edits.length === 1 && lacking.length > 0
      ? ` ${capital(nodesListed(lacking))} still ${lacking.length > 1 ? "lack" : "lacks"} the edit.`
      : "";
  return {
    name: isRepair ? `Node ${node} catches up` : `Node ${node} gets it`,
    headline: `Node ${node} gets ${what} from node ${from}`,
    why: `${how}${rest}`,
    mark,
    claims: rest ? { lacking: { id, nodes: lacking } } : {},
  };
}

/** Whether an edit only adds to the one before it: a piece of a long text, or a script's next letter. @param {Arrival} arrival */
function goesOn({ moment, edits }) {
  const [first] = edits;
  const isNextLetter = first.len === 1 && first.left === shifted(first.id, -1);
  return isContinuation(moment, first) || (isNextLetter && !isUsers(moment, edits));
}

/** The message whose arrival has caused a milestone. @param {Moment} moment @param {TraceEvent[]} events @param {TraceEvent} milestone */
function causeOf(moment, events, milestone) {
  const arrival = events.findLast(({ id, message }) => id < milestone.id && message != null);
  return moment.message(Number(arrival?.message));
}

/** @type {Decision[]} */
export const mergeStops = [
  {
    when: { kind: "violation" },
    tell({ id }, moment) {
      const violation = moment.violations.find(({ event }) => event === id);
      if (violation?.nodes.length !== 2) return undefined;
      const [a, b] = violation.nodes.map(
        (node) => `node ${node} shows ${lettersWords(moment.detail(node).view.text, TEXT_QUOTED)}`,
      );
      return {
        ...tellViolation(violation),
        why: `${capital(a)}, and ${b}. Neither can find a missing edit, so no comparison repairs that.`,
      };
    },
  },
  {
    when: { name: "took" },
    tell({ id, node, fact, notes }, moment, { isByUser }) {
      const { from, way, changes } = Object(fact).took;
      /** @type {Arrival} */
      const arrival = {
        ...notes?.took,
        moment,
        node,
        from,
        isRepair: way === "repair",
        isVisible: changes.length > 0,
      };
      const special = tellOrder(arrival) ?? tellMeeting(arrival) ?? tellRelease(arrival);
      const isFollowed = isByUser || isAnyFollowed(moment, arrival.edits);
      if (!special && !isFollowed && !arrival.isRepair) return undefined;
      const isEnd = haveConverged(moment);
      if (!special && !isEnd && !isByUser && !arrival.isRepair && goesOn(arrival)) return undefined;
      const told = special ?? tellPlain(arrival);
      const end = isEnd && (special || !arrival.isVisible) ? ` ${allWords(moment)} now agree.` : "";
      return {
        ...told,
        why: told.why + end,
        ...(isFollowed &&
          !moment.scenario.clients?.count &&
          !moment.options.mutant && { repeats: `took ${id}` }),
        claims: { ...told.claims, took: arrival.edits },
      };
    },
  },
  {
    when: { name: "waits" },
    tell(event, moment, { events }) {
      const node = Number(event.node);
      const edits = editsIn(causeOf(moment, events, event));
      const { waiting } = gapsOf(moment, node);
      const early = waiting.find(({ id }) => edits.some((edit) => isPartOf(edit, id))) ?? waiting[0];
      return {
        name: `Node ${node} must wait`,
        headline: `Node ${node} cannot apply ${operationWords(moment, early.id)} yet`,
        why: whyWaiting(moment, node, early),
        claims: { waits: early },
      };
    },
  },
  {
    when: { kind: "deliver", rule: "ignore_known_edits" },
    tell(event, moment, { isByUser }) {
      const message = moment.message(Number(event.message));
      const edits = editsIn(message);
      if (!isByUser && !isUsers(moment, edits) && !(message.copy && isAnyFollowed(moment, edits)))
        return undefined;
      const isUnsure = !guaranteesOf(moment).has_unique_ids;
      return {
        name: `Node ${event.node} ignores it`,
        headline: `Node ${event.node} ${isUnsure ? "ignores" : "already has"} ${editsWords(moment, edits)}`,
        why: `It recognises an edit by its author and its number${isUnsure ? ". Here two different edits can share both" : ", and never applies one twice"}.`,
        mark: { messages: [{ id: message.id }] },
        claims: { knew: edits },
      };
    },
  },
  {
    when: { kind: "deliver", rule: "send_missing_edits" },
    tell({ id, node }, moment) {
      const sent = moment.flights.filter(({ from, sent }) => from === node && sent === moment.now);
      const message = sent.map((flight) => moment.message(flight.id)).find(({ sent_by }) => sent_by === id);
      const edits = message ? editsIn(message) : [];
      const to = Number(message?.to.node);
      // The other node's list may be out of date.
      const lacked = edits.filter((edit) => !knows(moment.detail(to).view, shifted(edit.id, edit.len - 1)));
      if (!message || lacked.length === 0) return undefined;
      const isRelayed = lacked.every((edit) => authorOf(edit.id) !== node);
      return {
        name: `Nodes ${Math.min(Number(node), to)} and ${Math.max(Number(node), to)} compare`,
        // The edits can arrive while this is on screen, so it does not say that they are missing.
        headline: `Node ${node} compares, and sends ${editsWords(moment, lacked)} to node ${to}`,
        why: `Node ${to} has told it how many edits it has from each replica. Node ${node} sends the rest${isRelayed ? ", although they were typed elsewhere" : ""}.`,
        mark: { messages: [{ id: message.id }], focus: focusOn(lacked) },
        repeats: `sends ${node} ${to}`,
        claims: { lacked: { node: to, edits: lacked } },
      };
    },
  },
];
