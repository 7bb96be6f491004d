// Handles the build notifications of ./build.sh serve. The server adds this script to the page. It is an entry point of its
// own, so it also works if main.js throws. Only a page that nobody has touched reloads by itself.

import { notice } from "./notices.js";
import { reload } from "./reload.js";

/** @typedef {{ kind: "page" | "style" | "failed", words: string }} Build */

const NAME = "synod-builds";

/** Removes the notice of the last build. */
let lastNotice = new AbortController();
/** Whether the page's scripts are older than the last good build. */
let outdated = false;

/** @param {Build} build */
function onBuild({ kind, words }) {
  lastNotice.abort();
  lastNotice = new AbortController();
  const { signal } = lastNotice;
  if (kind === "failed") return notice(`The build has failed. ${words}`, { bad: true, stays: true, signal });
  if (kind === "style") replaceStyles();
  else outdated = true;
  if (!outdated) return;
  if (!navigator.userActivation?.hasBeenActive) return location.reload();
  notice("There is a new build of this page.", {
    signal,
    stays: true,
    actions: [{ label: "Load it", run: () => void reload(linkOfRun) }],
  });
}

/** The link of the run, if one is on screen. Other pages keep their state in the address. */
function linkOfRun() {
  const { synod } = /** @type {{ synod?: { link(): Promise<string> | undefined } }} */ (window);
  return document.body.dataset.page === "run" ? synod?.link() : undefined;
}

/** Styles can change without a reload. */
function replaceStyles() {
  for (const sheet of document.querySelectorAll('link[rel="stylesheet"]')) {
    const next = /** @type {HTMLLinkElement} */ (sheet.cloneNode());
    next.href = `${next.href.split("?")[0]}?${Date.now()}`;
    next.addEventListener("load", () => sheet.remove());
    sheet.after(next);
  }
}

// A browser opens only six connections to a host. So one tab holds the stream until it closes, and forwards each event.
const tabs = new BroadcastChannel(NAME);
tabs.addEventListener("message", ({ data }) => onBuild(data));
// A new tab asks whether the last build has failed.
const newTabs = new BroadcastChannel(`${NAME}-new-tabs`);
newTabs.postMessage(null);
void navigator.locks.request(NAME, () => {
  /** @type {Build | undefined} */
  let last;
  newTabs.addEventListener("message", () => last?.kind === "failed" && tabs.postMessage(last));
  const address = document.querySelector(`meta[name="${NAME}"]`)?.getAttribute("content") ?? "";
  new EventSource(address).addEventListener("message", ({ data }) => {
    const build = (last = JSON.parse(data));
    tabs.postMessage(build);
    onBuild(build);
  });
  return new Promise(() => {});
});
