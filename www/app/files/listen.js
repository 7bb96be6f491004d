// Listens for files on the whole window: those that are dropped, and those of any file input. So no page has a listener of its own.

import { errorWords, notice } from "../../lib/notices.js";
import { loadAdvice } from "../../lib/single-file.js";

/** Returns the function that opens files. @param {import("../main.js").Shell} shell */
export function listenForFiles(shell) {
  /** Files open in the order in which they came. */
  let last = Promise.resolve();
  /**
   * @param {(File | FileSystemDirectoryEntry)[]} given
   * @param {DragEvent} [drop]
   */
  const open = (given, drop) =>
    (last = last
      .then(async () => (await import("./intake.js")).openFiles(shell, given, drop))
      .catch((error) =>
        notice(`No file was opened. ${errorWords(error)} ${loadAdvice("reload the page")}`, {
          bad: true,
          stays: true,
        }),
      ));

  // The second editor's frame passes its files on (intake.js).
  addEventListener("synod-files", (/** @type {any} */ { detail }) => open(detail.given, detail.drop));
  addEventListener("change", ({ target }) => {
    if (!(target instanceof HTMLInputElement) || !target.files?.length) return;
    void open([...target.files]);
    target.value = ""; // So that the same file can be chosen again.
  });
  // When the page redraws under the pointer, the last event before the drop can be `dragenter`. So that must accept it too.
  for (const type of /** @type {const} */ (["dragenter", "dragover", "dragleave", "drop"]))
    addEventListener(type, (event) => {
      // A run in somebody else's page must not turn into another page.
      if (!event.dataTransfer?.types.includes("Files") || (shell.shown === "embed" && parent !== window))
        return;
      event.preventDefault();
      document.body.classList.toggle("dropping", type === "dragover");
      if (type !== "drop") return;
      // The browser empties the items when this listener returns.
      const given = [...event.dataTransfer.items].flatMap((item) => {
        const entry = /** @type {FileSystemDirectoryEntry | null} */ (item.webkitGetAsEntry());
        return (entry?.isDirectory ? entry : item.getAsFile()) ?? [];
      });
      void open(given, event);
    });
  return open;
}
