// Decides what each file is, and in which order the files open.
//
// A file's kind comes from a field that marks its format, or else from a guess. Then the shown page may claim it: the editor
// opens a log as a text, and Histories judges a scenario. All files that the browser stores are opened. Only one of the
// others can be shown, so that comes last, and the page's own kind is preferred.

import { counted, formatCount, listed } from "../../lib/format.js";
import { errorWords } from "../../lib/notices.js";
import { inBatches, renamed } from "./folders.js";
import { sampleOf } from "./sample.js";

/** @import { FileKind, Folder } from "../../lib/files" */
/** What opens in one go. @typedef {{ kind: FileKind, files: File[], folder?: Folder }} Group */

const NAMES_MAX = 30;
/** The browser stores at most so many files of a folder. More are likely the wrong folder. */
const KEPT_MAX = 1000;

/** @param {{ name: string }[]} files */
export function namesOf(files) {
  const more = files.length > NAMES_MAX ? [`${files.length - NAMES_MAX} more`] : [];
  return listed([...files.slice(0, NAMES_MAX).map(({ name }) => name), ...more]);
}

export class Sorting {
  /** @type {Group[]} */
  groups = [];
  /** By the reason. @type {Map<string, { name: string }[]>} */
  refused = new Map();

  /**
   * @param {FileKind[]} kinds a file is of the first that fits
   * @param {string} page the one that is shown
   * @param {(words: string) => void} [onProgress]
   */
  constructor(kinds, page, onProgress) {
    this.onProgress = onProgress;
    this.kinds = kinds;
    this.page = page;
  }

  /**
   * @param {{ name: string }[]} files
   * @param {unknown} reason
   */
  refuse(files, reason) {
    const words = errorWords(reason);
    const all = this.refused.get(words) ?? [];
    for (const file of files) all.push(file);
    this.refused.set(words, all);
  }

  get refusals() {
    return [...this.refused].map(([reason, files]) => {
      // The mistake in an author's file begins with its name and line.
      const isNamed = files.length === 1 && reason.startsWith(files[0].name);
      return isNamed
        ? reason
        : `${namesOf(files)} ${files.length > 1 ? "were" : "was"} not opened. ${reason}`;
    });
  }

  /** @param {File} file */
  async kindOf(file) {
    const { kinds, page } = this;
    const sample = await sampleOf(file).catch(() => Promise.reject(new Error("It could not be read.")));
    const found =
      kinds.find(({ keys }) => keys?.some((key) => sample.keys.has(key))) ??
      kinds.find((it) => it.is?.(sample));
    const kind = kinds.find((it) => it.page === page && it.claims?.(sample, found)) ?? found;
    if (kind) return kind;
    throw new Error(`Synod opens ${listed([...new Set(kinds.map(({ what }) => what))], "or")}.`);
  }

  /** Finds the kind of each file, or refuses it. @param {File[]} files */
  async identify(files) {
    /** @type {Group[]} */
    const found = [];
    let done = 0;
    for await (const batch of inBatches(files)) {
      if (done > 0) this.onProgress?.(`Read ${formatCount(done)} of ${counted(files.length, "file")}…`);
      done += batch.length;
      for (const [k, it] of (await Promise.allSettled(batch.map((file) => this.kindOf(file)))).entries())
        if (it.status === "fulfilled") found.push({ kind: it.value, files: [batch[k]] });
        else this.refuse([batch[k]], it.reason);
    }
    return found;
  }

  /** @param {Group} group */
  add(group) {
    const joined = this.groups.find(({ kind, folder }) => kind === group.kind && kind.isJoined && !folder);
    if (joined) joined.files.push(...group.files);
    else this.groups.push(group);
  }

  /**
   * Only one guessed kind is taken from a folder. So its README becomes no text, and a test's program replaces no exercise.
   * @param {Folder} folder
   * @param {string} prefix for the names of its files
   */
  async addFolder(folder, prefix) {
    for (const kind of this.kinds)
      for (const path of kind.folder?.notOn.includes(this.page) ? [] : (kind.folder?.marks ?? [])) {
        const file = await folder.file(path);
        if (file) return void this.groups.push({ kind, files: [file], folder });
      }
    const all = await folder.list();
    // `synod init` puts its library into a student's folder. That has files such as raft.py too.
    const library = all
      .find(({ name }) => /(^|\/)synod\/py\.typed$/.test(name))
      ?.name.replace("py.typed", "");
    const files = all
      .filter(({ name }) => !library || !name.startsWith(library))
      .map((file) => renamed(file, prefix + file.name));
    if (files.length === 0) throw new Error("The folder is empty.");
    const found = this.ownFirst(await this.identify(files));
    const isGuess = (/** @type {Group} */ { kind }) => kind.isJoined || (kind.is && !kind.keys);
    const guesses = found.filter(isGuess);
    const main = (guesses.find(({ kind }) => kind.page === this.page || !kind.isKept) ?? guesses[0])?.kind;
    const isTaken = (/** @type {Group} */ group) => !isGuess(group) || group.kind === main;
    if (found.filter((it) => isTaken(it) && it.kind.isKept).length > KEPT_MAX)
      throw new Error(`It has more than ${counted(KEPT_MAX, "file")} to store.`);
    for (const group of found)
      if (isTaken(group)) this.add(group);
      else this.refuse(group.files, `The folder was opened as ${main.what}.`);
  }

  /** @param {Group[]} groups */
  ownFirst(groups) {
    const rank = (/** @type {Group} */ { kind }) => (kind.page === this.page ? -1 : this.kinds.indexOf(kind));
    return groups.toSorted((a, b) => rank(a) - rank(b));
  }

  /**
   * Returns the groups in the order in which they open.
   * @param {{ files: File[], folders: Folder[] }} given
   */
  async sort({ files, folders }) {
    for (const group of await this.identify(files)) this.add(group);
    for (const folder of folders)
      await this.addFolder(folder, folders.length > 1 ? `${folder.name}/` : "").catch((error) =>
        this.refuse([folder], error),
      );
    const [shown, ...hidden] = this.ownFirst(this.groups.filter(({ kind }) => !kind.isKept));
    for (const { files, folder } of hidden)
      this.refuse(folder ? [folder] : files, "The page shows one thing at a time.");
    // An export comes before loose code, which is likely newer.
    const kept = this.kinds.flatMap((it) => this.groups.filter(({ kind }) => kind === it && it.isKept));
    return shown ? [...kept, shown] : kept;
  }
}
