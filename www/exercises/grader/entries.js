// Reads a folder or an archive, with the archives inside it, into one list of files. Only their code stays in memory.
import { existsSync, readFileSync, readdirSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { formatCount } from "../../lib/format.js";
import { LINK, Refusal, isArchive, openArchive } from "./archives.js";
import { contentsOf, refusalOf } from "./contents.js";

/** @typedef {import("./archives.js").Entry} Entry */
/** An archive counts as a folder. The path of a folder ends with an empty part. @typedef {import("./contents.js").Contents & { parts: string[] }} Handed */

export const DEPTH_MAX = 4;
/** An archive inside another one is held in memory. */
const INNER_MB_MAX = 200;
/** What is read from one archive, including the archives in it. */
const QUOTA = { files: 20_000, "MB of code": 100, "MB of data": 2000 };
/** An inner archive gets this share, so that one student's archive cannot use up that of the class. */
const INNER_SHARE = 1 / 4;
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

class Quota {
  /** The number of archives around the files that it counts. */
  depth = 0;
  used = { files: 0, "MB of code": 0, "MB of data": 0 };

  /** @param {Quota} [outer] */
  constructor(outer) {
    this.outer = outer;
    if (outer) this.depth = outer.depth + 1;
  }

  /** @param {keyof typeof QUOTA} what @param {number} amount */
  charge(what, amount) {
    const limit = Math.floor(QUOTA[what] * INNER_SHARE ** (this.depth - 1));
    if (this.used[what] + amount > limit) throw new Exceeded(this, `${formatCount(limit)} ${what}`);
    this.outer?.charge(what, amount);
    this.used[what] += amount;
  }
}

class Exceeded extends Refusal {
  /** @param {Quota} quota @param {string} limit */
  constructor(quota, limit) {
    super(`This holds more than ${limit}. The rest of it was not read.`);
    this.quota = quota;
  }
}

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
    await within(new Quota(), parts, found, (quota) => readAll(entries, [], quota, found));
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
  try {
    if (isLink) return yield { ...entry, problem: LINK };
    const stats = statSync(path);
    if (stats.isFile()) return yield { ...entry, size: stats.size };
    if (!stats.isDirectory()) return yield { ...entry, problem: "This is not a regular file." };
    yield { ...entry, parts: [...entry.parts, ""] };
    if (parts.length > 1 && isJunk(basename(path))) return;
    for (const inner of readdirSync(path, { withFileTypes: true }))
      yield* listDisk(join(path, inner.name), [...parts, inner.name], inner.isSymbolicLink());
  } catch (error) {
    yield { ...entry, problem: problemOf(error) };
  }
}

/** Lists what stops the reading of an archive or a folder. @param {Quota} quota @param {string[]} parts @param {Handed[]} found @param {(quota: Quota) => Promise<void>} read */
async function within(quota, parts, found, read) {
  try {
    await read(quota);
  } catch (error) {
    if (error instanceof Exceeded && error.quota !== quota) throw error;
    found.push({ parts, problem: problemOf(error) });
  }
}

/** @param {Entry[]} entries @param {string[]} outer the path of their archive @param {Quota} quota @param {Handed[]} found */
async function readAll(entries, outer, quota, found) {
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
      await readEntry(entry, [...outer, ...parts], quota, found);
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
    const isMinor = !isArchive(name) && refusalOf(name, 0)?.isMinor;
    found.push({ parts, problem: entry.problem, isMinor });
  } else if (isArchive(name)) await readArchive(entry, parts, quota, found);
  else found.push({ parts, ...(refusalOf(name, entry.size) ?? (await readFile(entry, name, quota))) });
}

/** @param {Entry} entry @param {string} name @param {Quota} quota */
async function readFile(entry, name, quota) {
  quota.charge("files", 1);
  quota.charge("MB of data", entry.size / 1e6);
  /** @type {import("./contents.js").Contents} */
  let contents;
  try {
    contents = contentsOf(name, await entry.read());
  } catch (error) {
    return { problem: problemOf(error) };
  }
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
  outer.charge("MB of data", entry.path ? 0 : entry.size / 1e6);
  found.push({ parts: [...parts, ""] });
  await within(new Quota(outer), parts, found, (quota) => {
    const tar = {
      wants: (/** @type {string[]} */ inner, /** @type {number} */ size) => {
        const name = inner[inner.length - 1] ?? "";
        return !inner.some(isJunk) && (isArchive(name) ? size <= INNER_MB_MAX * 1e6 : !refusalOf(name, size));
      },
      charge: (/** @type {number} */ size) => quota.charge("MB of data", size / 1e6),
    };
    return openArchive(entry, tar, (entries) => {
      // An archive with thousands of empty entries is small, and slow to list.
      quota.charge("MB of data", entries.length / 1000);
      return readAll(entries, parts, quota, found);
    });
  });
}

/** @param {unknown} error */
export function problemOf(error) {
  const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
  return code ? `This cannot be read (${code}).` : message;
}
