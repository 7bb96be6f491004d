// The script time of one frame of playback, for each picture, at 1280×720. Needs a built dist/.
import { withBrowser } from "../tools/browser.js";

const ROUTES = [
  "raft",
  "paxos",
  "pbft?lesson=silent-primary",
  "kv?lesson=quorums-overlap",
  "locks?lesson=sleeper",
  "sequence?lesson=five-typists",
  "commit",
];
const FRAMES = 300;
const BUDGET_MS = 8;

/** Plays from the first step, and returns the time of each frame. This function runs in the page. @param {number} count */
async function frameTimes(count) {
  const { page: run, player } = window.synod;
  const { draw } = run;
  /** @type {number[]} */
  const times = [];
  run.draw = (/** @type {number} */ now) => {
    const start = performance.now();
    draw(now);
    times.push(performance.now() - start);
  };
  while (times.length < count) {
    if (!player.playing) {
      run.goToStep(0);
      player.play();
    }
    await new Promise(requestAnimationFrame);
  }
  run.draw = draw;
  player.pause();
  return times;
}

await withBrowser(async (browser, address) => {
  console.log(`Script time of a frame, in ms. The budget is ${BUDGET_MS}.`);
  for (const route of ROUTES) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await page.addInitScript(() => localStorage.setItem("synod-pace", "none"));
    await page.goto(`${address}#/${route}`, { waitUntil: "networkidle" });
    for (const face of await page.locator("#faces button:not(:last-child)").all()) {
      await face.click();
      const times = (await page.evaluate(frameTimes, FRAMES)).sort((a, b) => a - b);
      const at = (/** @type {number} */ share) => times[Math.floor(share * times.length)].toFixed(1);
      console.log(
        `${route.split("?")[0].padEnd(9)} ${(await face.innerText()).padEnd(9)} median ${at(0.5)}, 95th ${at(0.95)}`,
      );
    }
    await page.close();
  }
});
