// Reads a folder or an archive, with the archives inside it, into one list of files. Only their code stays in memory.
import { existsSync, readFileSync, readdirSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { LINK, isArchive, openArchive } from "./archives.js";
import { contentsOf, refusalOf } from "./contents.js";
import { Exceeded, Quota, skippedFolderOf } from "./quota.js";

/** @typedef {import("./archives.js").Entry} Entry */
/** An archive counts as a folder. The path of a folder ends with an empty part. @typedef {import("./contents.js").Contents & { parts: string[] }} Handed */

export const DEPTH_MAX = 4;
/** An archive inside another one is held in memory. */
const INNER_MB_MAX = 200;
/** What archivers, editors and Python leave in a folder. No student has written it, so it is not listed. */
const CLUTTER = /^(\.(?!\.$).*|__MACOSX|__pycache__|Thumbs\.db|desktop\.ini)$/;
const PACKAGES = /^(venv|node_modules|site-packages)$/;
/** The files that show a virtual environment, and the folders that it then owns. */
const ENVIRONMENT = {
  marks: ["pyvenv.cfg", "conda-meta"],
  owns: /^(bin|etc|include|lib|lib64|scripts|share|conda-meta|pyvenv\.cfg)$/i,
};

/** Whether a folder or file never holds a student's work. @param {string} name */
export const isJunk = (name) => CLUTTER.test(name) || PACKAGES.test(name);

/** Whether a folder is the module that `synod init` writes. @param {string} folder */
export const isSupplied = (folder) => basename(folder) === "synod" && existsSync(join(folder, "py.typed"));

/**
 * Returns all files below a folder, or those of an archive or a single file. The paths begin with the name of `path`.
 * @param {string} path
 * @returns {Promise<Handed[]>}
 */
export async function readHanded(path) {
  const name = basename(path);
  /** @type {Handed[]} */
  const found = [];
  const isFolder = statSync(path).isDirectory();
  const tops = isFolder ? readdirSync(path).map((top) => [name, top]) : [[name]];
  for (const parts of tops) {
    const entries = [...listDisk(isFolder ? join(path, parts[1]) : path, parts)];
    await readAll(entries, [], new Quota(), found);
  }
  return found;
}

/**
 * It follows a link only at the top, where the teacher has made it. A student's link could lead to another student's work.
 * @param {string} path
 * @param {string[]} parts
 * @returns {Generator<Entry>}
 */
function* listDisk(path, parts, isLink = false) {
  const entry = {
    parts: parts.map((part) => part.normalize()),
    size: 0,
    path,
    read: () => readFileSync(path),
  };
  let isFolder = false;
  try {
    if (isLink) return yield { ...entry, problem: LINK };
    const stats = statSync(path);
    if (stats.isFile()) return yield { ...entry, size: stats.size };
    if (!stats.isDirectory()) return yield { ...entry, problem: "This is not a regular file." };
    isFolder = true;
    yield { ...entry, parts: [...entry.parts, ""] };
    if (parts.length > 1 && isJunk(basename(path))) return;
    for (const inner of readdirSync(path, { withFileTypes: true }))
      yield* listDisk(join(path, inner.name), [...parts, inner.name], inner.isSymbolicLink());
  } catch (error) {
    yield { ...entry, problem: problemOf(error), isFolder };
  }
}

/**
 * @param {Entry[]} entries
 * @param {string[]} outer the path of their archive
 * @param {Quota} quota
 * @param {Handed[]} found
 */
async function readAll(entries, outer, quota, found) {
  const own = withoutJunk(entries, outer, found);
  const skipped = quota.foldersToSkip(own.map((entry) => ({ parts: entry.parts, cost: costOf(entry) })));
  /** Whether each of those folders may hold work. @type {Map<string, boolean>} */
  const unread = new Map();
  for (const entry of own) {
    const folder = skippedFolderOf(entry.parts, skipped);
    if (folder === undefined) await readEntry(entry, [...outer, ...entry.parts], quota, found);
    else unread.set(folder, unread.get(folder) || mayHoldWork(entry));
  }
  for (const [folder, isUnread] of unread) {
    const parts = [...outer, ...folder.split("/")];
    found.push({ parts: [...parts, ""] }, { parts, problem: skipped.get(folder), isUnread });
  }
}

/** @param {Entry} entry */
const mayHoldWork = ({ parts }) => /\.(py|js|ipynb)$/i.test(parts.join("/")) || isArchive(parts.join("/"));

/** What reading an entry takes from the quota, as far as its name and its size tell. @param {Entry} entry */
function costOf({ parts, size, path, problem, isCharged }) {
  const name = parts.at(-1) ?? "";
  const isRead = !problem && (isArchive(name) ? size <= INNER_MB_MAX * 1e6 : !refusalOf(name, size));
  const megabytes = isRead ? size / 1e6 : 0;
  return {
    files: Number(isRead),
    "MB of code": /\.(py|js)$/i.test(name) ? megabytes : 0,
    "MB of data": isCharged || (path && isArchive(name)) ? 0 : megabytes,
  };
}

/**
 * Returns the entries that students have made, and lists the folders of the others.
 * @param {Entry[]} entries
 * @param {string[]} outer
 * @param {Handed[]} found
 */
function withoutJunk(entries, outer, found) {
  /** @type {Entry[]} */
  const own = [];
  const [environments, supplied] = [
    foldersWith(entries, ENVIRONMENT.marks),
    foldersWith(entries, ["py.typed"]),
  ];
  const listed = new Set();
  // On a disk, the first part is the name that the teacher has given.
  const first = outer.length > 0 ? 0 : 1;
  for (const entry of entries) {
    const { parts } = entry;
    const upTo = (/** @type {number} */ end) => parts.slice(0, end).join("/");
    const isOurs = (/** @type {number} */ at) => parts[at] === "synod" && supplied.has(upTo(at + 1));
    const isOwned = (/** @type {number} */ at) =>
      ENVIRONMENT.owns.test(parts[at]) && environments.has(upTo(at));
    const at = parts.findIndex(
      (part, place) => place >= first && (isJunk(part) || isOurs(place) || isOwned(place)),
    );
    if (at < 0) {
      own.push(entry);
      continue;
    }
    const isListed = !CLUTTER.test(parts[at]) && !isOurs(at);
    // An environment's folders are listed as one, unless it shares its folder with all else.
    const folder = !isListed
      ? [...parts.slice(0, at), ""]
      : parts.slice(0, isOwned(at) && at > first + 1 ? at : at + 1);
    if (listed.has(folder.join("/"))) continue;
    listed.add(folder.join("/"));
    const contents = isListed && { problem: "This folder holds installed packages.", isMinor: true };
    found.push({ parts: [...outer, ...folder], ...contents });
  }
  return own;
}

/** The folders that have a file or folder with one of some names. @param {Entry[]} entries @param {string[]} names */
function foldersWith(entries, names) {
  const folders = new Set();
  for (const { parts } of entries) {
    const at = parts.findIndex((part) => names.includes(part));
    if (at >= 0) folders.add(parts.slice(0, at).join("/"));
  }
  return folders;
}

/** @param {Entry} entry @param {string[]} parts @param {Quota} quota @param {Handed[]} found */
async function readEntry(entry, parts, quota, found) {
  const name = parts[parts.length - 1];
  if (entry.parts.includes("..")) {
    const shown = [...parts.slice(0, -entry.parts.length), entry.parts.join("/")];
    if (name) found.push({ parts: shown, problem: "This name leads out of its folder." });
  } else if (!name) found.push({ parts });
  else if (entry.problem) {
    // A folder may hold work. Of a link, only the name tells whether it leads to one.
    const mayBeFolder =
      entry.isFolder || ((entry.problem === LINK || !entry.size) && !/\.[a-z]\w*$/i.test(name));
    const isMinor = !mayBeFolder && !isArchive(name) && refusalOf(name, 0)?.isMinor;
    found.push({ parts, problem: entry.problem, isMinor });
  } else {
    try {
      if (isArchive(name)) await readArchive(entry, parts, quota, found);
      else found.push({ parts, ...(refusalOf(name, entry.size) ?? (await readFile(entry, name, quota))) });
    } catch (error) {
      // The files after one that exceeds the quota are still listed, so that each student has a row.
      found.push({
        parts,
        problem: problemOf(error),
        isUnread: error instanceof Exceeded && mayHoldWork(entry),
      });
    }
  }
}

/** @param {Entry} entry @param {string} name @param {Quota} quota */
async function readFile(entry, name, quota) {
  quota.charge("files", 1);
  quota.charge("MB of data", costOf(entry)["MB of data"]);
  const contents = contentsOf(name, await entry.read());
  const texts = [contents.exported ?? "", ...(contents.sources ?? []).map(({ code }) => code)];
  quota.charge("MB of code", texts.reduce((sum, text) => sum + text.length, 0) / 1e6);
  return contents;
}

/** @param {Entry} entry @param {string[]} parts @param {Quota} outer @param {Handed[]} found */
async function readArchive(entry, parts, outer, found) {
  if (outer.depth === DEPTH_MAX)
    return void found.push({
      parts,
      problem: `This archive is inside ${DEPTH_MAX} others. Synod opens none that deep.`,
    });
  if (!entry.path && entry.size > INNER_MB_MAX * 1e6)
    return void found.push({
      parts,
      problem: `This archive is inside another, and larger than ${INNER_MB_MAX} MB.`,
    });
  outer.charge("files", 1);
  outer.charge("MB of data", costOf(entry)["MB of data"]);
  found.push({ parts: [...parts, ""] });
  const quota = new Quota(outer);
  const charge = (/** @type {number} */ size) => quota.charge("MB of data", size / 1e6);
  await openArchive(entry, charge, (entries) => {
    // An archive with thousands of empty entries is small, and slow to list.
    charge(entries.length * 1000);
    return readAll(entries, parts, quota, found);
  });
}

/** @param {unknown} error */
export function problemOf(error) {
  const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
  return code ? `This cannot be read (${code}).` : message;
}
