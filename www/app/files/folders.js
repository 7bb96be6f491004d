// Gives a dropped folder and a chosen one the same form.

import { counted } from "../../lib/format.js";
import { nextTask } from "../../lib/tasks.js";

/** @import { Folder } from "../../lib/files" */

const FILES_MAX = 50_000;
/** Hidden files, and the folders of tools. */
const SKIPPED = /(^|\/)(\.|(node_modules|__pycache__|venv)(\/|$))/;

/**
 * @param {(File | FileSystemDirectoryEntry)[]} given the files of a chosen folder have its name in their paths
 * @param {(words: string) => void} onProgress
 * @returns {{ files: File[], folders: Folder[] }}
 */
export function filesAndFolders(given, onProgress) {
  const files = given.filter((it) => "size" in it);
  const folders = given.filter((it) => "createReader" in it).map((it) => dropped(it, onProgress));
  return files[0]?.webkitRelativePath ? { files: [], folders: [chosen(files)] } : { files, folders };
}

/**
 * Yields a few items for each task. Waiting for a file is no break: Chromium handles its answers in one task while more arrive.
 * @template T
 * @param {T[]} items
 */
export async function* inBatches(items, size = 8) {
  for (let from = 0; from < items.length; from += size) {
    if (from > 0) await nextTask();
    yield items.slice(from, from + size);
  }
}

/**
 * `new File` waits for another process of the browser. With thousands of files, that would block the page.
 * @param {File} file
 * @param {string} name
 */
export const renamed = (file, name) =>
  Object.defineProperty(file, "name", { value: name, configurable: true });

/** @param {File[]} files @returns {Folder} */
function chosen(files) {
  const [name] = files[0].webkitRelativePath.split("/");
  const named = files.map((it) => renamed(it, it.webkitRelativePath.slice(name.length + 1)));
  return {
    name,
    file: async (path) => named.find((it) => it.name === path),
    list: async () => limited(named.filter((it) => !SKIPPED.test(it.name))),
  };
}

/**
 * @param {FileSystemDirectoryEntry} root
 * @param {(words: string) => void} onProgress
 * @returns {Folder}
 */
function dropped(root, onProgress) {
  /** @param {FileSystemEntry} entry @returns {Promise<File>} */
  const fileOf = (entry) =>
    new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject)).then(
      (file) => renamed(file, entry.fullPath.slice(root.fullPath.length + 1)),
    );
  const file = (/** @type {string} */ path) =>
    new Promise((resolve, reject) => root.getFile(path, {}, resolve, reject)).then(fileOf, () => undefined);
  const list = async () => {
    /** @type {File[]} */
    const files = [];
    for (const readers = [root.createReader()]; readers.length > 0;) {
      // A reader gives its entries in batches, and then an empty one.
      /** @type {FileSystemEntry[]} */
      const batch = await new Promise((resolve, reject) => readers[0].readEntries(resolve, reject));
      if (batch.length === 0) readers.shift();
      const entries = batch.filter(({ name }) => !SKIPPED.test(name));
      for (const entry of entries)
        if (!entry.isFile) readers.push(/** @type {FileSystemDirectoryEntry} */ (entry).createReader());
      for await (const some of inBatches(entries.filter(({ isFile }) => isFile))) {
        files.push(...(await Promise.all(some.map(fileOf))));
        onProgress(`Found ${counted(limited(files).length, "file")}…`);
      }
    }
    return files.sort((a, b) => a.name.localeCompare(b.name));
  };
  return { name: root.name, file, list };
}

/** @param {File[]} files */
function limited(files) {
  if (files.length > FILES_MAX) throw new Error(`It has more than ${counted(FILES_MAX, "file")}.`);
  return files;
}
