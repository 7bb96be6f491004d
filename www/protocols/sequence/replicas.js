// What both pictures of the replicated text share: labels of edits, the look of cards, clients and conflicts.

import { capital, counted } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";
import { grown } from "../../run/picture/geometry.js";
import { drawOutline } from "../../run/picture/marks.js";
import { authorOf, deletedText, historyOf, knows } from "./document.js";
import { quoted } from "./words.js";

/** @typedef {import("./document.js").Edit} Edit */
/** @typedef {import("./document.js").Letter} Letter */

/** A label quotes so many letters. */
const QUOTED = 13;
const VERBS = { insert: "Insert", delete: "Delete", restore: "Undo delete" };
/** The legend names the authors if there are at most so many. */
const AUTHORS_MAX = 3;

/** @param {number} node */
export const authorColour = (node) => colourOf(node + 1);

/** @param {MessageDetail} message @returns {Edit[]} */
function editsIn({ body }) {
  const { edits, repair, summary_reply: reply } = Object(body);
  return edits ?? repair ?? reply?.edits ?? [];
}

/** @param {Moment} moment @param {Edit} edit */
function editWords(moment, edit) {
  const text = edit.kind === "delete" ? deletedText(historyOf(moment), edit) : edit.text;
  return {
    verb: VERBS[/** @type {keyof typeof VERBS} */ (edit.kind)] ?? "Undo",
    what: text ? quoted(text, QUOTED) : "",
  };
}

/** @param {MessageDetail} message @param {Moment} moment @returns {MessageLabel | undefined} */
export function editLabel(message, moment) {
  const { kind, from, to, reply, request } = message;
  if (to.node == null) return { text: "Response", colour: "soft", routine: true };
  if (from.node == null) return { text: capital(request?.words ?? kind), colour: "soft" };
  const edits = editsIn(message);
  if (edits.length === 0)
    return { text: reply ? "Nothing new" : "What am I missing?", colour: "soft", routine: true };
  const authors = new Set(edits.map(({ id }) => authorOf(id)));
  const colour = authors.size === 1 ? authorColour([...authors][0]) : "soft";
  const count = edits.reduce((sum, { len }) => sum + len, 0);
  if (edits.length > 1) return { text: counted(count, kind === "Edits" ? "edit" : "missing edit"), colour };
  const { verb, what } = editWords(moment, edits[0]);
  const words = moment.mark.focus?.tags === "id" ? withIds(edits[0], what) : what;
  return { text: verb, colour, cargo: words ? [{ text: words, colour }] : [] };
}

/** Names the place of an edit as its message does. @param {Edit} edit @param {string} what its quoted letters */
function withIds({ kind, left, target, len }, what) {
  if (kind === "insert") return `${what} ${left ? `after ${left}` : "at start"}`;
  return kind === "delete" && len === 1 ? target : what;
}

/** Says what waits at a node, from the longest wording to the shortest. @param {Moment<SequenceView>} moment @param {number} id */
export function waitingWords(moment, id) {
  const { view } = moment.detail(id);
  const count = counted(view.waiting, "edit waits", "edits wait");
  const recent = view.waiting === 1 ? moment.recent() : [];
  const cause = recent.findLast(({ name, node }) => name === "waits" && node === id)?.cause;
  const message = recent.find((event) => event.id === cause)?.message;
  const edit =
    message == null ? null : editsIn(moment.message(message)).find((each) => !knows(view, each.id));
  if (!edit) return [count];
  const { verb, what } = editWords(moment, edit);
  return [`Waiting: ${verb.toLowerCase()} ${what}`.trim(), count];
}

/** @param {NodeSummary} node @returns {import("../../run/picture/cards.js").CardLook} */
export const cardLook = ({ id, glance: { edits } }) => ({
  role: [`Has ${counted(edits, "edit")}`, counted(edits, "edit")],
  colour: authorColour(id),
  active: true,
});

/** The clients that type by themselves or have sent a request. @param {Moment} moment */
export function typistsOf(moment) {
  const count = moment.scenario.clients?.count ?? 0;
  const { askers } = historyOf(moment);
  return [...Array(moment.clients).keys()].filter((id) => id < count || askers.has(id));
}

/** Adds the authors and tombstones among some letters to the legend. @param {Drawing} drawing @param {Omit<Letter, "id">[]} letters */
export function addKey(drawing, letters) {
  const authors = [...new Set(letters.map(({ node }) => node))].sort((a, b) => a - b);
  for (const node of authors.length <= AUTHORS_MAX ? authors : [])
    drawing.key.push({ look: "solid", colour: authorColour(node), text: `typed at node ${node}` });
  if (letters.some(({ deleted }) => deleted))
    drawing.key.push({ look: "struck", colour: "soft", text: "tombstone" });
}

/** Outlines two replicas that have the same edits but different texts. @param {Drawing} drawing @param {Moment<SequenceView>} moment */
export function drawConflict(drawing, moment) {
  if (moment.violations.length === 0) return;
  const pair = moment.violations.findLast(({ nodes }) => {
    if (nodes.length !== 2) return false;
    const [a, b] = nodes.map((id) => moment.detail(id).view);
    return a.text !== b.text && JSON.stringify(a.version) === JSON.stringify(b.version);
  });
  const cards = pair?.nodes.flatMap((id) => drawing.parts.get(`node ${id}`) ?? []) ?? [];
  for (const card of cards) drawOutline(drawing, card, "bad");
  const counts = new Set(pair?.nodes.map((id) => moment.nodes[id].glance.edits));
  const same = counts.size === 1 ? "Same edits" : "Same version vector";
  if (cards.length > 0)
    drawing.note(`${same}, different texts`, drawing.take(grown(cards[0], 8)), {
      colour: "bad",
      optional: true,
    });
}
