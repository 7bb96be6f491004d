// Starts the service worker, and announces new versions. A new version never takes over by itself, because the user may be working.

import { notice } from "../panels/notices.js";
import { reload } from "../panels/reload.js";

/** The shortest interval between checks for a new version while a page stays open. */
const ASK_MS = 60 * 60 * 1000;

/** @param {() => Promise<string> | undefined} link the address of what is shown */
export async function keepOffline(link) {
  const { serviceWorker } = navigator;
  // Service workers need a secure connection and do not run for a file. A page in a frame leaves this to its parent.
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
  if (!serviceWorker.controller) return; // On the first visit there is no older version.
  notice(
    "There is a new version of Synod. Loading it keeps your texts, your exercises and the run on screen.",
    {
      stays: true,
      actions: [
        {
          label: "Load the new version",
          run: () => {
            // The user may have loaded it in another tab already.
            if (next.state !== "installed") return void reload(link);
            serviceWorker.addEventListener("controllerchange", () => void reload(link), { once: true });
            next.postMessage("take over");
          },
        },
      ],
    },
  );
}
