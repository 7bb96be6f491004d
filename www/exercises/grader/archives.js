// Lists the files of a zip or tar archive. Nothing is written to a disk.
import { closeSync, createReadStream, openSync, readSync } from "node:fs";
import { Readable, pipeline } from "node:stream";
import { createGunzip } from "node:zlib";
import { formatCount } from "../../lib/format.js";

/**
 * A file on a disk or in an archive. The path of a folder ends with an empty part.
 * @typedef {object} Entry
 * @property {string[]} parts
 * @property {number} size in bytes
 * @property {() => Promise<Uint8Array> | Uint8Array} read throws a sentence
 * @property {string} [path] on the disk
 * @property {boolean} [isCharged] its bytes were counted when its archive was listed
 * @property {string} [problem] why it cannot be read
 * @property {boolean} [isFolder] its files could not be listed
 */

const ENTRIES_MAX = 100_000;
export const LINK = "This is a link, and Synod follows none.";
const TOO_MANY = `The archive has more than ${formatCount(ENTRIES_MAX)} entries.`;
/** By default, Node reads thousands of chunks ahead. */
const CHUNKS = { strategy: { highWaterMark: 4 } };

/** An error whose message is meant for the teacher. */
export class Refusal extends Error {}

/** @param {string} name */
export const isArchive = (name) => /\.(zip|tar|tgz|tar(-\d+)?\.gz)$/i.test(name);

/**
 * Passes an archive's entries to `take`. They can be read until it ends, one at a time and in their order.
 * @param {Entry} archive
 * @param {(size: number) => void} charge hears of the bytes that are unpacked to list a tar file
 * @param {(entries: Entry[]) => Promise<void>} take
 */
export async function openArchive(archive, charge, take) {
  const source = archive.path ?? (await archive.read());
  if (!/\.zip$/i.test(archive.parts.at(-1) ?? "")) return openTar(source, charge, take);
  const file = typeof source === "string" ? openSync(source, "r") : source;
  try {
    await take(await listZip(file, archive.size).catch(refuse));
  } finally {
    if (typeof file === "number") closeSync(file);
  }
}

/** @param {Error} error @returns {never} */
function refuse(error) {
  if (error instanceof Refusal) throw error;
  throw new Refusal(`The archive is damaged, or has another format than its name says: ${error.message}.`);
}

/** Windows may separate folders with backslashes, and macOS writes accents as letters of their own. @param {string} name @param {boolean} isFolder */
function partsOf(name, isFolder) {
  const parts = name.normalize().split(/[/\\]/);
  return [...parts.filter((part) => part && part !== "."), ...(isFolder || parts.at(-1) === "" ? [""] : [])];
}

/** @param {number | Uint8Array} file a descriptor, or the bytes @param {number} size */
export async function listZip(file, size) {
  const zip = await import("@zip.js/zip.js");
  const source = typeof file === "number" ? new zip.Reader(null) : new zip.Uint8ArrayReader(file);
  if (typeof file === "number")
    Object.assign(source, {
      size,
      readUint8Array(/** @type {number} */ start, /** @type {number} */ length) {
        const bytes = new Uint8Array(Math.max(0, Math.min(length, size - start)));
        return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, start));
      },
    });
  // No name becomes a path on a disk, so a strange one need not stop the rest.
  const reader = new zip.ZipReader(source, {
    filenameValidation: "tolerant",
    useWebWorkers: false,
    checkCrc32: true,
  });
  /** @type {Entry[]} */
  const entries = [];
  for await (const entry of reader.getEntriesGenerator()) {
    if (entries.length === ENTRIES_MAX) throw new Refusal(TOO_MANY);
    entries.push({
      parts: partsOf(entry.filename, entry.directory),
      size: entry.uncompressedSize,
      problem: entry.symlink ? LINK : entry.encrypted ? "This file is protected by a password." : undefined,
      // The library stops where the data exceed the stated size.
      read: () =>
        entry.directory ? new Uint8Array() : entry.getData(new zip.Uint8ArrayWriter()).catch(refuse),
    });
  }
  return entries;
}

/**
 * A tar file can only be read from start to end. One pass lists it and a second one reads it, so that no file waits in memory.
 * @param {string | Uint8Array} source a path, or the bytes
 * @param {(size: number) => void} charge
 * @param {(entries: Entry[]) => Promise<void>} take
 */
async function openTar(source, charge, take) {
  const second = membersOf(source);
  /** @param {number} wanted the entry's place */
  const read = async (wanted) => {
    for (;;) {
      const { value } = await second.next();
      if (!value) throw new Error("it has ended early");
      if (value.place === wanted) return bytesOf(value.body, value.header.size);
      await value.body.cancel();
    }
  };
  /** @type {Entry[]} */
  const entries = [];
  const list = async () => {
    for await (const { place, header, body } of membersOf(source)) {
      if (place === ENTRIES_MAX) throw new Refusal(TOO_MANY);
      charge(header.size);
      await body.cancel();
      entries.push({
        parts: partsOf(header.name, header.type === "directory"),
        size: header.size,
        isCharged: true,
        problem: header.type === "symlink" || header.type === "link" ? LINK : undefined,
        read: () => read(place).catch(refuse),
      });
    }
  };
  await list().catch(refuse);
  try {
    await take(entries);
  } finally {
    await second.return();
  }
}

/** @param {string | Uint8Array} source */
async function* membersOf(source) {
  const { createTarDecoder } = await import("modern-tar");
  const bytes = /** @type {ReadableStream<Uint8Array>} */ (
    Readable.toWeb(await uncompressed(source), CHUNKS)
  );
  let place = 0;
  for await (const member of chunksOf(bytes.pipeThrough(createTarDecoder({ strict: true }))))
    yield { ...member, place: place++ };
}

/**
 * @param {ReadableStream<Uint8Array>} body
 * @param {number} size
 */
async function bytesOf(body, size) {
  const bytes = new Uint8Array(size);
  let end = 0;
  for await (const chunk of chunksOf(body)) {
    bytes.set(chunk, end);
    end += chunk.length;
  }
  return bytes;
}

/** Node can iterate a stream, which the types of the browser do not say. @template T @param {ReadableStream<T>} stream */
const chunksOf = (stream) => /** @type {AsyncIterable<T>} */ (/** @type {unknown} */ (stream));

/** A browser may have unpacked the gzip without changing the name, so the first bytes decide. @param {string | Uint8Array} source */
async function uncompressed(source) {
  const isPath = typeof source === "string";
  const [start] = isPath ? await createReadStream(source, { end: 1 }).toArray() : [source];
  const stream = isPath
    ? createReadStream(source)
    : Readable.from([Buffer.from(source.buffer, source.byteOffset, source.length)], { objectMode: false });
  // The reader of the last stream gets any error.
  return start?.[0] === 0x1f && start[1] === 0x8b ? pipeline(stream, createGunzip(), () => {}) : stream;
}
