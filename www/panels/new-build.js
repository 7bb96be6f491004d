// While ./build.sh serve runs, a page that is open hears of each new build. It never reloads over somebody's work: only a
// page that nobody has touched loads the new build by itself.

import { notice } from "./notices.js";
import { reload } from "./reload.js";

/**
 * @param {string} address where the server tells of builds
 * @param {() => Promise<string> | undefined} link the address of what is shown
 */
export function followBuilds(address, link) {
  new EventSource(address).addEventListener("message", ({ data }) => {
    const { kind, words } = JSON.parse(data);
    if (kind === "style") return freshStyles();
    if (kind === "failed") return notice(`The new build has failed: ${words}`, { bad: true });
    if (!navigator.userActivation?.hasBeenActive) return location.reload();
    notice("There is a new build of this page.", {
      stays: true,
      actions: [{ label: "Load it", run: () => void reload(link) }],
    });
  });
}

/** Styles can change under a page without disturbing it. */
function freshStyles() {
  for (const sheet of document.querySelectorAll('link[rel="stylesheet"]')) {
    const next = /** @type {HTMLLinkElement} */ (sheet.cloneNode());
    next.href = `${next.href.split("?")[0]}?${Date.now()}`;
    next.addEventListener("load", () => sheet.remove());
    sheet.after(next);
  }
}
