// Which texts are copies of one text, and into which of them a file may merge.
//
// Each text has an identity. Its files and backups carry that, and a duplicate gets a new one. Only equal identities merge. An
// address, a name or a common writer proves nothing: the letter to Bob may have begun as a duplicate of the letter to Ann.
//
// One browser can have several copies of one text. Bob opens Ann's file and adds a remark, and later opens her link. Then he has
// a private copy and a shared one, and the remark must stay in the first. So nothing merges into a copy with keys unless the
// user confirms it. Where it is not clear which private copy a file belongs to, the file opens as one more. The user can
// still merge two copies, but nobody can take a merge apart.

import { wins } from "../../../lib/entries.js";
import { fieldsOf } from "../../../lib/unchecked.js";
import { textReplica } from "../../../wasm/text.js";
import { freshReplicaName } from "../model/people/names.js";
import { readVersion } from "../model/version-vector.js";
import { IDENTITY } from "./catalog.js";
import { earlierIdentity } from "./migrate.js";
import { shareOf } from "./shares.js";
import { readWhole } from "./whole-text.js";

/** @import { Entry } from "./annotations.js" */
/** @import { ListedText } from "./catalog.js" */
/**
 * What decides whether two copies merge.
 * @typedef {object} Outline
 * @property {string} [identity] only a text in which nobody has written can lack it
 * @property {boolean} isUntouched whether it is empty, or the sample as it was at first
 * @property {number} blankedKeys in how many of its links a backup has put hyphens for the key
 * @property {Map<string, number>} counts how many operations of each replica it has
 * @property {Map<string, Entry>} remarks its comments and the names of its versions
 */
/** One of this browser's texts. @typedef {Outline & { doc: string }} Copy */

/** The other annotations only describe the operations, or hold the title, which may differ between copies. */
const REMARK = /^(comment|version\/)/;

/**
 * @param {TextReplica} replica
 * @param {Entry[]} entries
 * @returns {Outline}
 */
function outlineOf(replica, entries) {
  const stored = entries.find(({ key }) => key === IDENTITY)?.value;
  const earlier = earlierIdentity(replica, entries);
  return {
    identity: typeof stored === "string" ? stored : earlier,
    isUntouched: earlier === undefined,
    blankedKeys: replica.insertedText().match(/key=\W*-{8}/g)?.length ?? 0,
    counts: readVersion(replica.version()),
    remarks: new Map(entries.filter(({ key }) => REMARK.test(key)).map((entry) => [entry.key, entry])),
  };
}

/** Throws if the file's text is damaged. @param {import("./files/synod-file.js").TextFile} file */
export function outlineOfFile({ document, annotations }) {
  const replica = textReplica(freshReplicaName());
  try {
    replica.applyQuietly(document);
    if (replica.heldBack > 0) throw new Error("a part of its history is missing");
    return outlineOf(replica, annotations);
  } catch (error) {
    throw new Error(`Its text cannot be read: ${fieldsOf(error).message}.`, { cause: error });
  } finally {
    replica.free();
  }
}

/**
 * Stores a text's identity, unless it has one. A second one could win the merge of the annotations. So this leaves a text alone
 * whose identity may still arrive, from the storage or from the relay.
 * @param {import("./text").Parts<"annotations" | "replica">} text
 */
export function storeIdentity({ annotations, replica }) {
  if (annotations.get(IDENTITY) || !annotations.wasRead || shareOf(annotations.doc)) return;
  annotations.set(IDENTITY, earlierIdentity(replica, annotations.all()) ?? annotations.by);
}

/**
 * Reads those of the listed texts that have one of the identities.
 * @param {ListedText[]} texts
 * @param {Outline["identity"][]} identities
 */
export async function copiesAmong(texts, identities) {
  const wanted = new Set(identities.filter(Boolean));
  /** @type {Copy[]} */
  const copies = [];
  // The list lacks the identity of an older text, and one that is not stored yet.
  for (const { doc } of texts.filter(({ identity }) => !identity || wanted.has(identity))) {
    const outline = await readWhole(doc, ({ replica, annotations }) => outlineOf(replica, annotations.all()));
    if (wanted.has(outline.identity)) copies.push({ ...outline, doc });
  }
  return copies;
}

/**
 * Whether a copy has all operations and remarks of another.
 * @param {Outline} copy
 * @param {Outline} other
 */
export const hasAllOf = (copy, other) =>
  [...other.counts].every(([replica, count]) => count <= (copy.counts.get(replica) ?? 0)) &&
  [...other.remarks].every(([key, entry]) => !wins(entry, copy.remarks.get(key)));

/**
 * The copy into which a file merges without a question, if there is one.
 * @param {Outline} file
 * @param {Copy[]} copies those with its identity
 * @param {boolean} [isAlone] false if other files of that identity come with it
 */
export function privateCopyFor(file, copies, isAlone = true) {
  const own = copies.filter(({ doc }) => !shareOf(doc));
  if (isAlone && own.length === 1) return own[0];
  // If the file grew from a copy, the merge gives just the file's text. So it mixes nothing.
  const earlier = own.filter((copy) => hasAllOf(file, copy));
  return earlier.find((copy) => earlier.every((other) => hasAllOf(copy, other))) ?? earlier[0];
}
