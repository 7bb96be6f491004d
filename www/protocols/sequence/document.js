// The reader of a run's edits, and a replica's letters one by one, each with its ID.

import { spansOf } from "./cluster.js";

/** @typedef {import("../../pkg/types.js").SequenceEdit} Edit */
/** @typedef {{ id: string | null, text: string, node: number, deleted: boolean }} Letter */
/** How a letter was typed. `left` and `right` are IDs, or null at the ends of the text. @typedef {{ text: string, left: string | null, right: string | null, edit: Edit }} Origin */

/** An edit, who has made it, and the edits that its node had then. @typedef {{ edit: Edit, node: number, client: number, serial: number, version: SequenceView["version"] }} Written */

/**
 * @typedef {object} History
 * @property {Map<string, Origin>} origins by the letter's ID
 * @property {Edit | null} latest the last insertion or deletion
 * @property {Set<number>} askers the clients that have sent a request
 * @property {Written[]} written all edits, oldest first
 * @property {Map<number, number>} births for each node that has lost its disk, how many edits were written before its new start
 */

/** The search for the clients behind a message looks at so many of its edits. */
const SEARCHED_MAX = 16;

/** An ID is the replica's name and a number, as in "2:14". @param {string} id */
export const nameOf = (id) => id.slice(0, id.indexOf(":"));
/** @param {string} id */
const numberOf = (id) => Number(id.slice(id.indexOf(":") + 1));
/** @param {string} id @param {number} by */
export const shifted = (id, by) => `${nameOf(id)}:${numberOf(id) + by}`;
/** The node that made an edit. @param {string} id */
export const authorOf = (id) => parseInt(id);

/** Whether a replica has applied an edit. @param {Pick<SequenceView, "version">} view @param {string} id */
export const knows = ({ version }, id) =>
  version.some(({ name, count }) => name === nameOf(id) && count > numberOf(id));

/** Whether an operation is one of an edit. @param {Edit} edit @param {string} id */
export const isPartOf = (edit, id) =>
  nameOf(edit.id) === nameOf(id) &&
  numberOf(id) >= numberOf(edit.id) &&
  numberOf(id) < numberOf(edit.id) + edit.len;

/** The edits that a message carries. @param {MessageDetail} message @returns {Edit[]} */
export function editsIn({ body }) {
  const { edits, repair, summary_reply: reply } = Object(body);
  return edits ?? repair ?? reply?.edits ?? [];
}

/** The history needs no event of the replicas that get an edit. In a large cluster, those are nearly all. */
export const HISTORY_EVENTS = ["request", "wrote", "reborn"];

const HISTORY = {
  only: HISTORY_EVENTS,
  /** @returns {History} */
  start: () => ({ origins: new Map(), latest: null, askers: new Set(), written: [], births: new Map() }),

  /** @param {History} history @param {TraceEvent} event */
  take(history, { kind, node, client, fact, notes }) {
    if (kind === "request") history.askers.add(Number(client));
    const { wrote, reborn } = Object(fact);
    if (reborn) history.births.set(Number(node), history.written.length);
    for (const edit of /** @type {Edit[]} */ (wrote?.edits ?? [])) {
      history.written.push({
        edit,
        node: Number(node),
        client: wrote.request.client,
        serial: wrote.request.serial,
        version: notes?.wrote ?? [],
      });
      if (edit.kind !== "restore") history.latest = edit;
      [...(edit.text ?? "")].forEach((text, k) => {
        const left = k > 0 ? shifted(edit.id, k - 1) : (edit.left ?? null);
        history.origins.set(shifted(edit.id, k), { text, left, right: edit.right ?? null, edit });
      });
    }
  },
};

/** @param {Moment} moment @returns {History} */
export const historyOf = (moment) => moment.fold(HISTORY);

/** The edit to which an operation belongs. @param {Moment} moment @param {string} id */
export const writtenAs = (moment, id) => historyOf(moment).written.findLast(({ edit }) => isPartOf(edit, id));

/** The clients that have made the first or the last operation of some edits. @param {Moment} moment @param {Edit[]} edits */
export const clientsOf = (moment, edits) =>
  edits
    .slice(0, SEARCHED_MAX)
    .flatMap(({ id, len }) =>
      [id, shifted(id, len - 1)].flatMap((each) => writtenAs(moment, each)?.client ?? []),
    );

/** By node, as far as they have been asked for. @returns {Letter[][]} */
const documents = () => [];

/** Returns a replica's letters, with tombstones. @param {Moment} moment @param {number} node @returns {Letter[]} */
export const lettersOf = (moment, node) =>
  (moment.memoUntilEvent(documents)[node] ??= spansOf(moment, node).flatMap(
    ({ name, node, first, letters, deleted }) =>
      Array.from(letters, (text, k) => ({ id: `${name}:${first + k}`, text, node, deleted })),
  ));

/** The letters that a deletion deletes. @param {History} history @param {Edit} edit */
export const deletedText = ({ origins }, edit) =>
  targetsOf(edit)
    .map((id) => origins.get(id)?.text ?? "")
    .join("");

/** The IDs that a deletion names. @param {Edit} edit */
export function targetsOf({ target, len, backwards }) {
  if (!target) return [];
  const first = backwards ? shifted(target, 1 - len) : target;
  return Array.from({ length: len }, (_, k) => shifted(first, k));
}

/** The IDs of the letters that a picture is about: those of the step, or else that of the latest edit. @param {Moment} moment @returns {string[]} */
export function focusOf(moment) {
  if (moment.mark.focus?.letters) return moment.mark.focus.letters;
  const edit = historyOf(moment).latest;
  return edit ? [edit.target ?? edit.id] : [];
}

/** Where a replica has the letter in focus, or else the nearest letter that it was typed after. @param {Moment} moment @param {Letter[]} letters */
export function focusIndex(moment, letters) {
  /** @type {string | null | undefined} */
  let id = focusOf(moment)[0];
  const index = letters.findLastIndex((letter) => letter.id === id);
  if (index >= 0) return index;
  const { origins } = historyOf(moment);
  const places = new Map(letters.map((letter, k) => [letter.id, k]));
  // The bound ends a cycle, which a reused name can make.
  for (let left = origins.size; id && !places.has(id) && left > 0; left--) id = origins.get(id)?.left;
  return (id && places.get(id)) || 0;
}

/** Returns the start of a stretch of `count` letters around an index. @param {number} length @param {number} index @param {number} count */
export const stretchStart = (length, index, count) =>
  Math.max(0, Math.min(index - Math.floor(count / 3), length - count));
