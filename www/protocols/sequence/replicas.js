// What both pictures of the replicated text share: labels of edits, the look of cards, clients and conflicts.

import { capital, counted } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";
import { grown } from "../../run/picture/geometry.js";
import { drawOutline } from "../../run/picture/marks.js";
import { FLAG } from "../../run/stage/frame.js";
import { gapsOf } from "./cluster.js";
import { authorOf, deletedText, editsIn, historyOf, shifted, writtenAs } from "./document.js";
import { editsWords, isUsers } from "./gaps.js";
import { isOffline } from "./offline.js";
import { isContinuation } from "./typing.js";
import { lettersWords, quoted } from "./words.js";

/** @typedef {import("./document.js").Edit} Edit */
/** @typedef {import("./document.js").Letter} Letter */

/** A label quotes so many letters. */
const QUOTED = 13;
/** A label quotes so many edits. */
const CARGO_MAX = 2;
const VERBS = { insert: "Insert", delete: "Delete", restore: "Undo delete" };
/** The legend names the authors if there are at most so many. */
const AUTHORS_MAX = 3;

/** @param {number} node */
export const authorColour = (node) => colourOf(node + 1);

/** @param {Moment} moment @param {Edit} edit */
function editWords(moment, edit) {
  const text = edit.kind === "delete" ? deletedText(historyOf(moment), edit) : edit.text;
  return {
    verb: VERBS[/** @type {keyof typeof VERBS} */ (edit.kind)] ?? "Undo",
    what: text ? (isFree(moment) ? lettersWords : quoted)(text, QUOTED) : "",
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
  if (isFree(moment)) return freeLabel(message, moment, colour);
  const count = edits.reduce((sum, { len }) => sum + len, 0);
  if (edits.length > 1) return { text: counted(count, kind === "Edits" ? "edit" : "missing edit"), colour };
  const { verb, what } = editWords(moment, edits[0]);
  const words = moment.mark.focus?.tags === "id" ? withIds(edits[0], what) : what;
  return { text: verb, colour, cargo: words ? [{ text: words, colour }] : [] };
}

/** Whether a deletion is lost together with the letters that replace it. @param {MessageDetail} message @param {Moment} moment */
function isLostWithNext(message, moment) {
  const [{ id, len, kind }] = editsIn(message);
  const isDoomed = (/** @type {import("../../run/picture/types").Flight} */ { flags }) =>
    flags & (FLAG.lost | FLAG.blocked);
  const doomed = moment.flights.filter((flight) => flight.to === message.to.node && isDoomed(flight));
  return (
    kind === "delete" &&
    doomed.some((flight) => flight.id === message.id) &&
    doomed.some((flight) => editsIn(moment.message(flight.id))[0]?.id === shifted(id, len))
  );
}

/** In free play, a message quotes what it carries. @param {MessageDetail} message @param {Moment} moment @param {Colour} colour @returns {MessageLabel} */
function freeLabel(message, moment, colour) {
  const edits = editsIn(message);
  const [first] = edits;
  const isOne = edits.length === 1;
  // One label is enough for a long text that travels in several messages.
  const goesOn =
    message.kind === "Edits" && (isContinuation(moment, first) || isLostWithNext(message, moment));
  const cargo = edits.slice(0, CARGO_MAX).map((edit) => {
    const { verb, what } = editWords(moment, edit);
    const text = isOne || edit.kind === "insert" ? what : verb.toLowerCase();
    return { text, colour: authorColour(authorOf(edit.id)) };
  });
  if (edits.length > CARGO_MAX) cargo.push({ text: `+${edits.length - CARGO_MAX}`, colour: "soft" });
  const { verb, what } = editWords(moment, first);
  const name = isOne && first.kind === "insert" && first.text?.trim() ? `Message ${what}` : "The message";
  return {
    text: isOne ? verb : "Edits",
    colour,
    cargo: cargo.filter(({ text }) => text),
    routine: goesOn,
    subject: !goesOn && isUsers(moment, edits) ? name : undefined,
  };
}

/** Names the place of an edit as its message does. @param {Edit} edit @param {string} what its quoted letters */
function withIds({ kind, left, target, len }, what) {
  if (kind === "insert") return `${what} ${left ? `after ${left}` : "at start"}`;
  return kind === "delete" && len === 1 ? target : what;
}

/** Says what waits at a node, from the longest wording to the shortest. @param {Moment<SequenceView>} moment @param {number} id */
export function waitingWords(moment, id) {
  const { waiting } = moment.detail(id).view;
  const count = counted(waiting, "edit waits", "edits wait");
  const [first] = gapsOf(moment, id).waiting;
  const edit = waiting === 1 ? writtenAs(moment, first.id)?.edit : undefined;
  if (!edit) return [count];
  const { verb, what } = editWords(moment, edit);
  const short = edit.kind === "insert" ? [`Waiting: ${what}`] : [];
  return [`Waiting: ${verb.toLowerCase()} ${what}`.trim(), ...short, count];
}

/** Whether the user plays freely. A card then says what its replica lacks. @param {Moment} moment */
const isFree = ({ mark }) => mark.focus?.free === true;

/** @param {Drawing} drawing @param {Moment} moment @param {NodeSummary} node @returns {import("../../run/picture/cards.js").CardLook} */
export function cardLook(drawing, moment, { id, glance: { edits } }) {
  const look = { colour: authorColour(id), active: true };
  if (!drawing.desk && !isFree(moment))
    return { ...look, role: [`Has ${counted(edits, "edit")}`, counted(edits, "edit")] };
  const lacked = gapsOf(moment, id).lacks.map(({ edit }) => edit);
  const lacks =
    lacked.length > 0 ? [QUOTED, 7].map((most) => `lacks ${editsWords(moment, lacked, most)}`) : [];
  const typed = lacked.length > 1 ? lacked.find(({ kind }) => kind === "insert") : undefined;
  if (typed) lacks.push(`lacks ${editsWords(moment, [typed], 10)} and more`);
  const states = lacked.length > 0 ? [...lacks, "lacks edits", "behind"] : [];
  if (isOffline(moment, id))
    return { ...look, colour: "bad", role: [...states.map((state) => `Offline · ${state}`), "Offline"] };
  return {
    ...look,
    role: lacked.length > 0 ? states.map(capital) : edits > 0 ? ["Has all edits", "Has all"] : "",
  };
}

/** The clients that type by themselves or have sent a request. The user types on the replicas' cards. @param {Moment} moment */
export function typistsOf(moment) {
  const count = moment.scenario.clients?.count ?? 0;
  const { askers } = historyOf(moment);
  return moment
    .clientStates()
    .flatMap(({ id, is_own }) => (!is_own && (id < count || askers.has(id)) ? [id] : []));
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
