// Runs only under ./build.sh serve, which adds this script to the page. Vite reloads the page after a change.
// This script keeps the run on screen across that reload, and shows the state of the Rust build (tools/vite/rust.js).

import { notice } from "../lib/notices.js";
import { writeRoute } from "../run/links/address-bar.js";
import { lessonLink } from "../run/links/address.js";
import { keepOffline } from "./offline/offline.js";

const RECONNECT_MS = 1000;
const ASK_MS = 1000;
const hot = /** @type {NonNullable<ImportMeta["hot"]>} */ (import.meta.hot);

const firstAddress = location.href;
let hasFailed = false;
hot.on("vite:error", () => (hasFailed = true));

/** Writes the run on screen into the address. Other pages keep their state there already. */
async function keepRun() {
  // If a scenario is broken, the start page opens instead. The user wants the scenario back once it is mended.
  if (hasFailed && document.body.dataset.page === "home")
    return void writeRoute(firstAddress, { changesPage: true });
  if (document.body.dataset.page !== "run") return;
  /** @type {import("../features/playground/page.js").Playground | undefined} */
  const page = window.synod?.page;
  if (!page?.session.player.sim) return;
  const { director, selection } = page.session;
  // A ready scenario is linked by its name, so that a change of its file shows.
  writeRoute(lessonLink(director, selection.picture) || (await page.link()));
}

const isServerRunning = () =>
  fetch(".synod-serve").then(
    ({ ok }) => ok,
    () => false,
  );

let statusShown = { text: "", removal: new AbortController() };

// Vite waits for its listeners before it reloads, and ignores their errors.
hot.on("vite:beforeFullReload", keepRun);
hot.on("vite:ws:disconnect", async () => {
  const pause = () => new Promise((done) => setTimeout(done, RECONNECT_MS));
  // The connection also closes when the user leaves the page.
  await pause();
  if (!(await isServerRunning())) {
    const advice = navigator.serviceWorker?.controller
      ? "To open other pages, reload: this browser has stored a copy of Synod."
      : "To open other pages, run ./build.sh serve again.";
    notice(`The server has stopped. ${advice}`, { stays: true });
  }
  while (!(await isServerRunning())) await pause();
  await keepRun();
});

hot.on("synod:status", ({ error, isAwaited, progress }) => {
  const waiting = `A part of Synod is still being built${progress ? `: ${progress}` : ""}. The page that needs it will open by itself.`;
  const text = error ? `The build has failed. ${error}` : isAwaited ? waiting : "";
  if (text === statusShown.text) return;
  statusShown.removal.abort();
  statusShown = { text, removal: new AbortController() };
  if (text) notice(text, { stays: true, signal: statusShown.removal.signal, bad: Boolean(error) });
});

/** Asks for the state of the build, and names the module that the server should compile first after an edit. */
function ask() {
  if (document.hidden) return;
  const { page } = document.body.dataset;
  const open = page === "run" ? window.synod?.page?.session.player.info?.name : page === "editor" && "text";
  hot.send("synod:ask", { open });
}
ask();
setInterval(ask, ASK_MS);

hot.on("synod:optimised", () => {
  if (window !== window.top) return;
  notice("The optimised build is ready. The page runs faster after your next reload.");
  keepOffline(() => undefined).catch((error) => console.warn("Synod cannot work offline here:", error));
});
