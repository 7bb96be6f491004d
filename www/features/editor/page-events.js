// Connects the editor's page to the events of its tab: closing, hiding and returning.

import { onThemeChange } from "../../lib/color.js";
import { nothing, render } from "../../lib/dom.js";
import { onShareChange } from "./sharing/shares.js";
import { onDeletion } from "./background.js";
import { isAtRisk } from "./status-words.js";

/** @param {EditorPage} page */
export function listenToTab(page) {
  const { host } = page;
  addEventListener("beforeunload", (event) => {
    const { text, background, outbox } = page;
    // An editor that has failed cannot compare its text with the relay's.
    const isUnsaved = text !== null && isAtRisk(text, page.failed ? null : (page.sharing?.state ?? null));
    if (isUnsaved || outbox.wouldStrandChanges || background.hasUnstored) event.preventDefault();
  });
  addEventListener("focus", () => void page.listDocuments());
  addEventListener("pagehide", () => {
    page.text?.rescue();
    page.text?.room.leave();
  });
  // The browser's Back button may restore the page from the back/forward cache.
  addEventListener("pageshow", (event) => event.persisted && page.text?.comeBack());
  document.addEventListener("visibilitychange", () => !document.hidden && page.text?.comeBack());
  document.addEventListener("resume", () => page.text?.comeBack());
  onThemeChange(() => {
    const second = host.querySelector("iframe")?.contentDocument?.documentElement;
    if (second) second.dataset.theme = document.documentElement.dataset.theme;
  });
  // The app hides the editor while it shows another page. The user is not editing then.
  new MutationObserver(() => {
    if (host.hidden && !page.failed) for (const text of [page.text, page.secondText]) text?.suspend();
  }).observe(host, { attributeFilter: ["hidden"] });
  onShareChange(() => page.connect());
  onDeletion((doc) => {
    if (doc !== page.doc || !page.text?.suspended) return;
    void page.close(false);
    render(nothing, host);
  });
}
