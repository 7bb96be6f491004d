// The .synod file format: a text with its whole history, its authors and its annotations. The file is JSON, compressed
// with gzip, whose checksum detects damage. docs/reference/texts.md describes the format.
//
// The keys of the annotations, and their values. A "version" is how many operations of each replica the text had.
//   title, line-end           the text's name; how a line ends in files
//   identity                  16 hexadecimal digits. Only texts with the same ones merge (../copies.js)
//   clean-copy/IDENTITY       `true`: that text was made as a clean copy of this one
//   moments/REPLICA/N         a list of `[count, seconds, received]` (moments.js)
//   version/ID                `name`, the `replica` and `count` of the named moment, and optionally the version `shown`
//   author/REPLICA            `id`, `name` and `tone` of the replica's user. Without `id`, the ID is `name:NAME`
//   person/ID                 `name`, `tone`, and `joined`, which orders namesakes. After a change of name, or on a second
//                             device, `became` is the person's next ID, and `edition` counts the changes of `became`
//   successor/OLD/NEW         the signature by which the owner of the room OLD confirms the move to the room NEW
//   restored/REPLICA/COUNT    a restore that ended at COUNT: its `kind` ("restore", "undo", "redo"), and who `lost` words
//   offline/REPLICA/COUNT     `true`: with this operation, the replica began to write without a connection
//   file-merge/REPLICA/N      the version before a file was merged
//   restore/REPLICA           the version after the replica's last restore
//   apart/REPLICA             the version with which it last came online with unsent edits
//   journal/REPLICA/N         page N of its journal: up to 240 bytes in base64, without text (src/text/merge/entry.rs)
//   comment/ID                `text`, `quote`, `person`, `name`, `tone`, `at`, and the passage's ends `from` and `to`, as
//                             `TextReplica.anchor()` writes them, in base64
//   comment-reply/COMMENT/ID  `text`, `person`, `name`, `tone`, `at`, and its `order` among the replies
//   comment-edit/POST/ID      the new `text` of a comment or reply
//   comment-deleted/ID        a deleted comment with an empty `text`. It gives a place to later replies and edits
//   comment-resolved/COMMENT  the IDs of the comment, replies and edits that were resolved
//   comment-place/COMMENT/ID  `from` and `to` of a further place of the passage, after a paste over it
//   conflict/ID               from earlier releases: `from`, `to`, the wording `before`, a hash of the `merged` wording,
//                             and `sides`, each with `words`, `isWhole` and `writers`
//   conflict-settled/ID       "kept" or "replaced"

import { fromBase64, streamBytes, toBase64 } from "../../../../lib/bytes.js";
import { decodeText } from "../../../../lib/encoding.js";
import { fieldsOf, isInteger } from "../../../../lib/unchecked.js";
import { ENTRIES_MAX, isEntry } from "../../model/entries.js";
import { cleanPerson, isReplicaName } from "../../model/people/names.js";

const FORMAT = 1;
/** The limit after decompression: a small file can expand to a huge one. */
const UNPACKED_MAX = 256 * 1024 * 1024;

/**
 * @typedef {object} TextFile
 * @property {string} title
 * @property {Uint8Array} document as `TextReplica.encode()` writes it
 * @property {{ replica: string, name: string, tone: number }[]} authors
 * @property {import("../annotations.js").Entry[]} annotations
 */

/** @param {TextFile} file @returns {Promise<Blob>} */
export async function packText({ title, document, authors, annotations }) {
  const json = JSON.stringify({ synod: FORMAT, title, document: toBase64(document), authors, annotations });
  const compressed = new Blob([json]).stream().pipeThrough(new CompressionStream("gzip"));
  // With gzip's own type, a browser may add ".gz" to the name or unpack the file.
  return new Blob([await new Response(compressed).arrayBuffer()], { type: "application/octet-stream" });
}

/**
 * Throws an error with the reason if the file is damaged or not a .synod file.
 * @param {Uint8Array<ArrayBuffer>} bytes
 * @returns {Promise<TextFile>}
 */
export async function unpackText(bytes) {
  let file;
  try {
    file = fieldsOf(JSON.parse(await decompress(bytes)));
  } catch (error) {
    throw error instanceof RangeError ? error : new Error("It is damaged, or was not saved by Synod.");
  }
  if (!isInteger(file.synod) || file.synod < 1) throw new Error("It was not saved by Synod.");
  if (file.synod > FORMAT) throw new Error("It was saved by a newer version of Synod.");
  const { title, document, authors, annotations } = file;
  const isValid =
    typeof title === "string" &&
    typeof document === "string" &&
    document.length > 0 &&
    document.length % 4 === 0 &&
    !/[^A-Za-z0-9+/]/.test(document.replace(/==?$/, "")) &&
    Array.isArray(authors) &&
    authors.every(isAuthor) &&
    Array.isArray(annotations) &&
    annotations.every(isEntry);
  if (!isValid) throw new Error("A part of it is missing or invalid.");
  if (annotations.length > ENTRIES_MAX) throw new RangeError("It is too large.");
  return {
    title,
    document: fromBase64(document),
    authors: authors.map((author) => ({ replica: author.replica, ...cleanPerson(author) })),
    annotations,
  };
}

/** @param {unknown} author @returns {author is TextFile["authors"][number]} */
function isAuthor(author) {
  const { replica, name, tone } = fieldsOf(author);
  return isReplicaName(replica) && typeof name === "string" && isInteger(tone);
}

/** @param {Uint8Array<ArrayBuffer>} bytes */
async function decompress(bytes) {
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  const unpacked = await streamBytes(stream, UNPACKED_MAX);
  if (unpacked === null) throw new RangeError("It is too large.");
  return decodeText(unpacked);
}

/**
 * Removes the title, so that a file does not rename the text in this browser.
 * @param {TextFile} file
 * @returns {TextFile}
 */
export const withoutTitle = (file) => ({
  ...file,
  annotations: file.annotations.filter(({ key }) => key !== "title"),
});
