// Starts the service worker, and says when there is a new version. That one never takes over by itself: somebody may be working.

import { notice } from "../panels/notices.js";
import { reload } from "../panels/reload.js";

/** A page that stays open for days looks for a new version so often at most. */
const ASK_MS = 60 * 60 * 1000;

/** @param {() => Promise<string> | undefined} link the address of what is shown */
export async function keepOffline(link) {
  const { serviceWorker } = navigator;
  // There are none without a secure connection, nor for a file. A page inside another one leaves this to the outer one.
  if (!serviceWorker || location.protocol === "file:" || window.parent !== window) return;
  const registration = await serviceWorker.register("sw.js", { updateViaCache: "none" });
  void serviceWorker.ready.then(({ active }) => active?.postMessage("fetch the rest"));
  // ./build.sh serve announces new builds itself.
  if (document.querySelector('meta[name="synod-builds"]')) return;
  const follow = (/** @type {ServiceWorker | null} */ next) =>
    next?.addEventListener("statechange", () => next.state === "installed" && announce(next, link));
  if (registration.waiting) announce(registration.waiting, link);
  follow(registration.installing);
  registration.addEventListener("updatefound", () => follow(registration.installing));
  let asked = Date.now();
  document.addEventListener("visibilitychange", () => {
    if (document.hidden || Date.now() - asked < ASK_MS) return;
    asked = Date.now();
    registration.update().catch(() => {}); // Without a network there is nothing new.
  });
}

/**
 * @param {ServiceWorker} next
 * @param {() => Promise<string> | undefined} link
 */
function announce(next, link) {
  const { serviceWorker } = navigator;
  if (!serviceWorker.controller) return; // On the first visit nothing is older.
  notice("There is a new version of Synod. Your work stays when you load it.", {
    stays: true,
    actions: [
      {
        label: "Load the new version",
        run: () => {
          // Somebody may have said so in another tab.
          if (next.state !== "installed") return void reload(link);
          serviceWorker.addEventListener("controllerchange", () => void reload(link), { once: true });
          next.postMessage("take over");
        },
      },
    ],
  });
}
