// The one way in for files. Each file that the user drops or chooses, on any page, is used or refused by name.

import { closeDialog } from "../../lib/dialog.js";
import { notice } from "../../lib/notices.js";
import { openWork } from "../../lib/work/store.js";
import { addressSeen, navigate } from "../../run/links/address-bar.js";
import { parseRoute, routeHash } from "../../run/links/route.js";
import { FILE_KINDS } from "../pages.js";
import { filesAndFolders } from "./folders.js";
import { CORE_KINDS } from "./kinds.js";
import { Sorting, namesOf } from "./sorting.js";

/** @import { Opening } from "../../lib/files" */

/** A notice with more characters cannot be read before it disappears. */
const PASSING_MAX = 120;
const PROGRESS_MS = 300;

/** The words on the last files stay until the user leaves the page, or opens others. */
let told = new AbortController();

/**
 * Returns a function that says how the reading of many files goes: in a notice, unless the page has a place for it.
 * @param {import("../pages.js").Page} [page]
 * @returns {(words: string) => void} "" ends it
 */
function progressOn(page) {
  /** @type {{ at: number, shown: AbortController } | undefined} */
  let last;
  return (words) => {
    if (words ? last && performance.now() - last.at < PROGRESS_MS : !last) return;
    last?.shown.abort();
    last = { at: performance.now(), shown: new AbortController() };
    if (page?.showReading) page.showReading(words);
    else if (words) notice(words, { signal: last.shown.signal });
  };
}

/**
 * @param {import("../main.js").Shell} shell
 * @param {(File | FileSystemDirectoryEntry)[]} given
 * @param {DragEvent} [drop]
 */
export async function openFiles(shell, given, drop) {
  // The second editor is a frame, and shows only the text of the first.
  if (parseRoute(location.hash).beside && frameElement)
    return void parent.dispatchEvent(new CustomEvent("synod-files", { detail: { given, drop } }));
  const settled = () => addressSeen().then(() => shell.opening);
  const kinds = [...(await Promise.all(FILE_KINDS.map((load) => load()))).flat(), ...CORE_KINDS];
  const here = shell.pages[shell.shown];
  const tell = progressOn(here);
  const sorting = new Sorting(kinds, shell.shown, tell);
  const chosen = filesAndFolders(given, tell);
  if (chosen.folders.length > 0) tell("Reading the folder…");
  const groups = await sorting.sort(chosen).finally(() => tell(""));
  // The start page has not read the store.
  await openWork();
  told.abort();
  told = new AbortController();
  /** @type {[string[], string[]]} */
  const [opened, refused] = [[], []];
  /** @type {Opening["show"]} */
  const show = async (page, hash = routeHash(page)) => {
    if (shell.shown !== page) navigate(hash);
    await settled();
    const shown = shell.shown === page && (page === "run" ? shell.run : shell.pages[page]);
    return shown || Promise.reject(new Error("Its page did not open."));
  };
  const refuse = (/** @type {string} */ words) => void refused.push(words);
  for (const { kind, files, folder } of groups) {
    const named = folder ? [folder] : files;
    const opening = { from: sorting.page, here, isAlone: groups.length === 1, drop, folder, show, refuse };
    try {
      opened.push((await kind.open(files, opening)) ?? `Opened ${namesOf(named)} as ${kind.what}.`);
    } catch (error) {
      sorting.refuse(named, error);
    }
    await settled();
  }
  refused.push(...sorting.refusals);
  closeDialog(); // It would cover the notices.
  const { signal } = told;
  addEventListener("hashchange", () => told.abort(), { signal });
  const words = opened.filter(Boolean).join("\n");
  if (words) notice(words, { stays: opened.length > 1 || words.length > PASSING_MAX, signal });
  if (refused.length > 0) notice(refused.join("\n"), { bad: true, stays: true, signal });
}
