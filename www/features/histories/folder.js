// Finds the history and the isolation level in the folder of a Jepsen or Maelstrom test.

import { listed } from "../../lib/format.js";

/** The files that may hold the history, the best first. */
const HISTORIES = ["history.edn", "history.txt", "jepsen.log"];
/** The command line is near the start of a log. */
const LOG_START = 1 << 20;
/** Maelstrom's list has spaces around its commas. */
const LEVELS_IN_LOG =
  /Command line:\s*.*--(?:consistency-models|expected-consistency-model)[ =][\\"']*([\w-]+(?: *, *[\w-]+)*)/;

/** @typedef {{ name: string, file: (path: string) => Promise<File | undefined> }} Folder */

/** Lets the user choose a folder. @param {(folder: Folder) => unknown} take */
export function chooseFolder(take) {
  const input = Object.assign(document.createElement("input"), { type: "file", webkitdirectory: true });
  input.onchange = () => {
    const files = [...(input.files ?? [])];
    const name = files[0]?.webkitRelativePath.split("/")[0] ?? "";
    take({ name, file: async (path) => files.find((each) => each.webkitRelativePath === `${name}/${path}`) });
  };
  input.click();
}

/** The folder that the user has dropped, if it is one. @param {DragEvent} event @returns {Folder | null} */
export function droppedFolder({ dataTransfer }) {
  const entry = dataTransfer?.items[0]?.webkitGetAsEntry();
  if (!entry?.isDirectory) return null;
  /** @type {Folder["file"]} */
  const file = (path) =>
    new Promise((resolve) => {
      const missing = () => resolve(undefined);
      /** @type {FileSystemEntryCallback} */
      const read = (found) => /** @type {FileSystemFileEntry} */ (found).file(resolve, missing);
      /** @type {FileSystemDirectoryEntry} */ (entry).getFile(path, {}, read, missing);
    });
  return { name: entry.name, file };
}

/** Throws if the folder has no history. @param {Folder} folder */
export async function readFolder(folder) {
  for (const place of ["", "latest/"]) {
    const files = await Promise.all(HISTORIES.map((name) => folder.file(place + name)));
    // A test that crashed may leave empty files.
    const history = files.find((file) => file?.size);
    if (!history) continue;
    const log = (await files.at(-1)?.slice(0, LOG_START).text()) ?? "";
    const level = LEVELS_IN_LOG.exec(log)?.[1].replaceAll(" ", "") ?? null;
    return { file: new File([history], `${folder.name}/${place}${history.name}`), level };
  }
  throw new Error(`This folder has no history in ${listed(HISTORIES, "or")}. Choose the folder of one test.`);
}
