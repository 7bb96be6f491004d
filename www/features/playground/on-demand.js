// Every page downloads the playground, also the start page. So its large dialogs are fetched when the first one opens.

import { notice } from "../../lib/notices.js";
import { loadAdvice } from "../../lib/single-file.js";

/** @param {(dialogs: typeof import("./panels/dialogs.js")) => unknown} open */
export function withDialogs(open) {
  const words = `The dialog could not be loaded. ${loadAdvice("reload the page")}`;
  void import("./panels/dialogs.js").then(open, () => notice(words, { bad: true }));
}
