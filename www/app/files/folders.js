// Gives a dropped folder and a chosen one the same form.

/** @import { Folder } from "../../lib/files" */

const FILES_MAX = 1000;
/** Hidden files, and the folders of tools. */
const SKIPPED = /(^|\/)(\.|(node_modules|__pycache__|venv)(\/|$))/;

/**
 * @param {(File | FileSystemDirectoryEntry)[]} given the files of a chosen folder have its name in their paths
 * @returns {{ files: File[], folders: Folder[] }}
 */
export function filesAndFolders(given) {
  const files = given.filter((it) => "size" in it);
  const folders = given.filter((it) => "createReader" in it).map(dropped);
  return files[0]?.webkitRelativePath ? { files: [], folders: [chosen(files)] } : { files, folders };
}

/** @param {File[]} files @returns {Folder} */
function chosen(files) {
  const [name] = files[0].webkitRelativePath.split("/");
  const named = files.map((it) => new File([it], it.webkitRelativePath.slice(name.length + 1)));
  return {
    name,
    file: async (path) => named.find((it) => it.name === path),
    list: async () => limited(named.filter((it) => !SKIPPED.test(it.name))),
  };
}

/** @param {FileSystemDirectoryEntry} root @returns {Folder} */
function dropped(root) {
  /** @param {FileSystemEntry} entry @returns {Promise<File>} */
  const fileOf = (entry) =>
    new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject)).then(
      (file) => new File([file], entry.fullPath.slice(root.fullPath.length + 1)),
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
      for (const entry of batch.filter(({ name }) => !SKIPPED.test(name)))
        if (entry.isFile) files.push(await fileOf(entry));
        else readers.push(/** @type {FileSystemDirectoryEntry} */ (entry).createReader());
      limited(files);
    }
    return files.sort((a, b) => a.name.localeCompare(b.name));
  };
  return { name: root.name, file, list };
}

/** @param {File[]} files */
function limited(files) {
  if (files.length > FILES_MAX) throw new Error(`It has more than ${FILES_MAX} files.`);
  return files;
}
