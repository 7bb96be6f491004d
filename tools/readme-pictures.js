// Makes the README's pictures and its animation from the finished page: `node tools/readme-pictures.js`. Needs ImageMagick.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { withBrowser } from "./browser.js";

const LAPTOP = { width: 1280, height: 720 };
/** The route and the window of each picture, by its file. @type {Record<string, [string, Size]>} */
const PICTURES = {
  "docs/figure-8.png": ["raft?lesson=figure-8&step=3", LAPTOP],
  "docs/paxos.png": ["paxos?lesson=shared-acceptor&step=4", LAPTOP],
  "docs/frame.png": ["embed?protocol=raft&lesson=leader-crash&step=4", { width: 900, height: 560 }],
};
const ANIMATION = { file: "docs/synod.gif", route: "raft?lesson=leader-crash" };
/** Each step moves for this many frames, and then stands for reading. Times are in milliseconds. */
const [FRAMES, FRAME_MS, READING_MS] = [8, 70, 2800];

/** @param {import("@playwright/test").Page} page @param {string} address */
async function open(page, address) {
  await page.goto(address, { waitUntil: "networkidle" });
  await page.locator("[data-node]:visible").first().waitFor();
}

/** Presses Next through all steps, with a clock that moves only between screenshots. @param {import("@playwright/test").Page} page @param {string} folder */
async function record(page, folder) {
  const steps = await page.locator("[data-step]").count();
  await page.clock.pauseAt(Date.now() + 60_000);
  /** ImageMagick's arguments for the frames. @type {string[]} */
  const frames = [];
  for (let step = 0; step < steps; step++) {
    for (let frame = 1; frame <= FRAMES; frame++) {
      const path = join(folder, `${step}-${frame}.png`);
      await page.clock.runFor(FRAME_MS);
      await page.screenshot({ path });
      frames.push("-delay", String((frame < FRAMES ? FRAME_MS : READING_MS) / 10), path);
    }
    await page.keyboard.press("PageDown");
  }
  return frames;
}

await withBrowser(async (browser, address) => {
  for (const [path, [route, viewport]] of Object.entries(PICTURES)) {
    const page = await browser.newPage({ viewport, reducedMotion: "reduce" });
    await open(page, `${address}#/${route}`);
    await page.screenshot({ path });
    await page.close();
  }
  const page = await browser.newPage({ viewport: LAPTOP });
  await page.clock.install();
  await open(page, `${address}#/${ANIMATION.route}`);
  const folder = mkdtempSync(join(tmpdir(), "synod-frames-"));
  try {
    const frames = await record(page, folder);
    execFileSync("convert", [
      ...frames,
      "+dither",
      "+remap",
      "-layers",
      "Optimize",
      "-loop",
      "0",
      ANIMATION.file,
    ]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
