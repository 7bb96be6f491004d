// Reads what earlier releases stored in other shapes than today's. No other file of the editor knows these shapes.
//
// - What only this browser has is rewritten once: its user, its unsent changes, and the authors of its texts.
// - A text or a file without an identity gets that of its first operation.
// - Annotations are never rewritten, because other tabs and the relay compare theirs with ours, and a reader may not write.
//   `EarlierAnnotations` translates them instead. synod-file.js lists their keys.

import { preference } from "../../../lib/preferences.js";
import { fieldsOf } from "../../../lib/unchecked.js";
import { rangeOf } from "../model/passages.js";
import { isReplicaName } from "../model/people/names.js";
import { newUser } from "../model/people/users.js";
import { countOf, readVersion } from "../model/version-vector.js";
import { SAMPLE_REPLICA } from "./sample.js";
import { roomState, shareOf, sharedDocs, updateRoomState } from "./shares.js";

/** @typedef {import("../model/people/users.js").Users} Users */
/** @typedef {import("../model/text").StoredConflict} StoredConflict */
/** @typedef {import("./text").Parts<"annotations" | "closed" | "identity" | "people" | "readOnly" | "replica" | "shelf">} TextParts */

/** The key of the user whom an earlier release knew only by name. */
const ORIGINAL = "original";

/** Makes a user of the name that an earlier release kept among the preferences. @param {Users} users */
export function migrateUser(users) {
  const name = preference("name") || preference("default-name");
  if (!name) return;
  if (!users.get(users.read(ORIGINAL))) {
    const user = preference("name") ? users.named(name, newUser().tone) : newUser({ name });
    users.save(user, { hasWritten: true });
    users.write(ORIGINAL, user.id);
  }
  if (!users.get(users.read("usual"))) users.write("usual", users.read(ORIGINAL));
}

/**
 * Gives each writer without an author one from a list. Earlier releases have only such lists, in the browser and in files.
 * Their authors have no ID, so the one with the name of this browser's first user is that user.
 * @param {TextParts} text
 * @param {import("./text-store.js").Author[]} authors
 */
export function migrateAuthors(text, authors) {
  const { people, identity } = text;
  if (text.readOnly || text.closed) return;
  const writers = readVersion(text.replica.version());
  const original = identity.users.get(identity.users.read(ORIGINAL));
  for (const author of authors.filter(({ replica }) => writers.has(replica))) {
    people.addAuthor(author.replica, author);
    if (!author.id && author.name === original?.name) people.claim(author, original);
  }
}

/** Reads the browser's list of authors if the text needs it. @param {TextParts} text */
export async function migrateStoredAuthors(text) {
  if (text.closed || !text.annotations.wasRead || !text.people.lacksAuthors()) return;
  migrateAuthors(text, await text.shelf.authors());
}

/**
 * The identity of a text that has stored none: the replica of its first operation. A replica writes in only one text, and each
 * copy of that finds the same name. All texts that began as the sample share its operations, so those do not count. If the sample
 * has only got comments, the ID of one serves.
 * @param {TextReplica} replica
 * @param {import("./annotations.js").Entry[]} entries
 * @returns {string | undefined} nothing if nobody has written in the text
 */
export function earlierIdentity(replica, entries) {
  const first = readVersion(replica.versionAfter(countOf(replica.version(), SAMPLE_REPLICA) + 1));
  const comments = entries.flatMap(({ key }) => /^comment\/(.+)/.exec(key)?.[1] ?? []);
  return [...first.keys(), ...comments.sort()].find((name) => name !== SAMPLE_REPLICA);
}

/** Earlier releases have one flag for the unsent changes of a room. @param {(doc: string) => boolean} mark returns whether the mark is stored */
export function migrateUnsent(mark) {
  for (const doc of sharedDocs()) {
    const room = shareOf(doc)?.room ?? "";
    if (fieldsOf(roomState(room)).hasUnsent && mark(doc))
      updateRoomState(room, fieldsOf({ hasUnsent: undefined }));
  }
}

const CONFLICT = "conflict/";
const SETTLED = "conflict-settled/";

/** Today the replica finds conflicts and moved passages itself. It cannot find those that an earlier release has only recorded. */
export class EarlierAnnotations {
  /** @param {import("./annotations.js").Annotations} annotations */
  constructor(annotations) {
    this.annotations = annotations;
  }

  /** @param {TextReplica} replica @returns {StoredConflict[]} */
  conflicts(replica) {
    const { annotations } = this;
    let whole = "";
    return annotations.under(CONFLICT).flatMap(([id, value]) => {
      const { before, merged, sides } = fieldsOf(value);
      const range = rangeOf(replica, value);
      if (!range || typeof before !== "string" || !Array.isArray(sides) || !sides.every(isSide)) return [];
      const now = (whole ||= replica.text()).slice(range.from, range.to);
      // Undoing a choice brings the merged wording back, and the conflict with it.
      const hasChanged = fingerprint(now) !== merged;
      const how = annotations.get(SETTLED + id);
      const isSettled = how === "kept" || (hasChanged && how !== undefined);
      const isOpen = now !== "" && !isSettled && !(hasChanged && sides.some(({ words }) => words === now));
      const wordings = sides.map(({ words, writers, isWhole }) => ({
        words,
        writers,
        place: 0,
        isCut: !isWhole,
      }));
      return [{ id, kind: "stored", ...range, places: [range], before, sides: wordings, isOpen, isSettled }];
    });
  }

  /** @param {string} id of a conflict @param {"kept" | "replaced"} how */
  settle(id, how) {
    this.annotations.set(SETTLED + id, how);
  }
}

/** How a stored conflict identifies a wording: by its length and its FNV-1a hash. @param {string} words */
function fingerprint(words) {
  let hash = 0x811c9dc5;
  for (let k = 0; k < words.length; k++) hash = Math.imul(hash ^ words.charCodeAt(k), 0x01000193);
  return `${words.length}-${(hash >>> 0).toString(36)}`;
}

/** @param {unknown} side @returns {side is { words: string, writers: string[], isWhole?: boolean }} */
function isSide(side) {
  const { words, writers } = fieldsOf(side);
  return typeof words === "string" && Array.isArray(writers) && writers.every(isReplicaName);
}
