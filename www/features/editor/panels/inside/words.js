// The sentences of the look inside a text. The replica supplies the facts.

import { signOf } from "../../../../common/letters/picture.js";
import { counted, shortened } from "../../../../lib/format.js";

/** @typedef {import("../../../../pkg/text.js").TextId} TextId */
/** @typedef {import("../../../../pkg/text.js").TextInside} TextInside */
/**
 * How the view calls a replica's writer, the replica, and one of its letters.
 * @typedef {{ writer(replica: string): string, replica(replica: string): string, id(id: TextId): string }} Names
 */

const DIGITS_MIN = 2;
const QUOTE_MAX = 20;
const FATES = { kept: "", moved: "the old place of ", deleted: "the deleted " };

export const CONFLICT_OF_MEANING =
  "Conflict-free means that all tabs agree on the order of the letters, not that the words make sense, so the editor still marks conflicts of meaning.";

/**
 * Shortens the names of some replicas as far as they stay different.
 * @param {string[]} replicas
 * @param {(replica: string) => string} writer
 * @returns {Names}
 */
export function namesFor(replicas, writer) {
  const all = [...new Set(replicas)];
  let digits = DIGITS_MIN;
  while (new Set(all.map((name) => name.slice(0, digits))).size < all.length) digits++;
  const replica = (/** @type {string} */ name) => name.slice(0, digits);
  return { writer, replica, id: ([name, seq]) => `${replica(name)}:${seq}` };
}

/**
 * @param {TextId | null} a
 * @param {TextId | null} b
 */
export const isSameId = (a, b) => a?.join() === b?.join();

const quoted = (/** @type {string} */ words) => `“${shortened([...words].map(signOf).join(""), QUOTE_MAX)}”`;

/** What follows in later lines was mostly typed after the merge. @param {string} words */
const firstLine = (words) => /[^\n]+/.exec(words)?.[0] ?? words;

/**
 * Explains the nearest tie, or else the place of the letter at the cursor.
 * @param {TextInside} inside
 * @param {Names} names
 * @param {string} [author] the replica that first wrote the letter at the cursor
 * @returns {[headline: string, sentences: string]}
 */
export function orderWords({ letters, cursor, tie }, names, author) {
  if (tie) return tieWords(tie, letters, names);
  if (letters.length === 0) return ["No letters yet", "Type, and each letter appears here with its ID."];
  const { id, letter, parent, isLeft } = letters[Math.max(0, cursor - 1)];
  const own = letter === " " ? "space" : quoted(letter ?? "…");
  const act = author && author !== id[0] ? `moved ${names.writer(author)}'s` : "typed this";
  const headline = `${names.writer(id[0])} ${act} ${own}`;
  const start = `Its ID is ${names.id(id)}. It was typed`;
  if (!parent) return [headline, `${start} into the empty text, so the tree starts with it.`];
  const above = letters.find((each) => isSameId(each.id, parent))?.letter;
  const neighbour = above ? `${quoted(above)} (${names.id(parent)})` : `the letter ${names.id(parent)}`;
  const place = `${start} just ${isLeft ? "before" : "after"} ${neighbour}, so it hangs from that letter.`;
  return [headline, `${place} An edit names IDs, not positions, so it finds its place in every tab.`];
}

/**
 * @param {import("../../../../pkg/text.js").TextTie} tie
 * @param {TextInside["letters"]} letters
 * @param {Names} names
 * @returns {[string, string]}
 */
function tieWords({ siblings, fates, isById }, letters, names) {
  const roots = siblings.map(([id]) => letters.find((each) => isSameId(each.id, id)));
  const [first, second] = siblings.map(([id, words], k) => ({
    id: names.id(id),
    writer: names.writer(id[0]),
    words: `${FATES[fates[k]]}${quoted(firstLine(words))}`,
  }));
  const writers =
    first.writer === second.writer ? `Two tabs of ${first.writer}` : `${first.writer} and ${second.writer}`;
  const unit = siblings.every(([, words], k) => roots[k]?.letter === "\n" || words.endsWith("\n"))
    ? "line"
    : "word";
  const parent = roots[0]?.parent === null ? "the start of the text" : "one letter";
  const rule = isById
    ? `Then every tab puts the lower ID first: ${first.id} before ${second.id} (in the order 0–9, a–f). Tabs get their IDs at random, so it does not matter who typed first.`
    : `They had seen different letters after that place. Then every tab puts first the ${unit} whose next letter was further right: ${first.id} before ${second.id}.`;
  return [
    `Why ${first.words} comes before ${second.words}`,
    `${writers} typed at one place without seeing each other's ${unit}, so both ${unit}s hang from ${parent}. ${rule}`,
  ];
}

/**
 * Such as `3f:6–9 insert “figs” after 5e:33`: the IDs of its operations, and the letter that an insertion hangs from.
 * @param {import("../../../../pkg/text.js").TextEdit & { first?: TextInside["letters"][number] }} edit `first` is an insertion's first letter
 * @param {Names} names
 */
export function editWords({ id, kind, len, text, first }, names) {
  const ids = len === 1 ? names.id(id) : `${names.id(id)}–${id[1] + len - 1}`;
  if (kind !== "insert") return `${ids} ${kind} ${counted(len, "letter")}`;
  const place = first?.parent ? ` ${first.isLeft ? "before" : "after"} ${names.id(first.parent)}` : "";
  return `${ids} insert ${quoted(text)}${place}`;
}
