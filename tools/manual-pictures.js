// Makes the files of docs/pictures from the finished page: `node tools/manual-pictures.js [FILE…]`. Needs ImageMagick.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { findProgram, startRelay } from "../tests/js/relay-program.js";
import { withBrowser } from "./browser.js";

/** @typedef {import("@playwright/test").Page} Page */
/**
 * @typedef {object} Studio
 * @property {import("@playwright/test").BrowserContext} context a new browser profile
 * @property {string} address of the page
 * @property {string} folder an empty folder
 */
/** @typedef {(studio: Studio) => Promise<string[]>} Picture Takes screenshots, and returns ImageMagick's arguments for them. */

const LAPTOP = { width: 1280, height: 720 };
/** Each step of the animation moves for this many frames, and then stands for reading. Times are in milliseconds. */
const [FRAMES, FRAME_MS, READING_MS] = [8, 70, 2800];
/** A palette makes a screenshot about a third as large. */
const PALETTE = ["+repage", "+dither", "-colors", "255", "-strip", "-define", "png:format=png8"];
const NODE = "[data-node]:visible";

/** @param {Page} page @param {string} name */
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

/**
 * Opens a route, and waits until the page shows an element.
 * @param {Studio} studio @param {string} route @param {string} selector
 */
async function open({ context, address }, route, selector, size = LAPTOP) {
  const page = await context.newPage();
  await page.setViewportSize(size);
  await page.goto(`${address}#/${route}`, { waitUntil: "networkidle" });
  await page.locator(selector).first().waitFor();
  return page;
}

let screenshots = 0;

/** Returns the path of a new screenshot. @param {Studio} studio @param {Page} page */
async function shoot({ folder }, page) {
  const path = join(folder, `${screenshots++}.png`);
  await page.screenshot({ path });
  return path;
}

/**
 * A picture of one route.
 * @param {string} route
 * @param {string} selector an element that shows that the page is ready
 * @param {{ size?: typeof LAPTOP, act?: (page: Page, studio: Studio) => Promise<unknown> }} [how]
 * @returns {Picture}
 */
const still =
  (route, selector, { size, act } = {}) =>
  async (studio) => {
    const page = await open(studio, route, selector, size);
    await act?.(page, studio);
    return [await shoot(studio, page), ...PALETTE];
  };

/** Presses Next through all steps, with a clock that moves only between screenshots. @type {Picture} */
async function animation(studio) {
  await studio.context.clock.install();
  const page = await open(studio, "raft?lesson=leader-crash", NODE);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const steps = await page.locator("[data-step]").count();
  await page.clock.pauseAt(Date.now() + 600_000);
  const frames = [];
  for (let step = 0; step < steps; step++) {
    for (let frame = 1; frame <= FRAMES; frame++) {
      await page.clock.runFor(FRAME_MS);
      frames.push("-delay", String((frame < FRAMES ? FRAME_MS : READING_MS) / 10), await shoot(studio, page));
    }
    await page.keyboard.press("PageDown");
  }
  return [...frames, "+dither", "+remap", "-layers", "Optimize", "-loop", "0"];
}

/** Types a name and a text into an open editor. @param {Page} page @param {string} name @param {string} text */
async function write(page, name, text) {
  await page.getByLabel("Your name").fill(name);
  await page.keyboard.press("Enter");
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText(text);
}

/** Two tabs that have written one text, side by side. @type {Picture} */
async function twoTabs(studio) {
  const tab = () => open(studio, "editor?doc=trip", ".cm-content", { width: 640, height: 506 });
  const [ada, bo] = [await tab(), await tab()];
  await write(ada, "Ada", "# The trip\n\nWe meet at the station at nine.");
  await bo.getByText("at nine").waitFor();
  await write(bo, "Bo", "\nI bring the map and the tickets.");
  for (const page of [ada, bo]) await page.getByText("16 words").waitFor();
  const both = [await shoot(studio, ada), await shoot(studio, bo)];
  return [...both, "-bordercolor", "#c8c8c8", "-border", "1", "+append", ...PALETTE];
}

/** Tests examples/broadcast.py, and opens the recording. @param {Page} page @param {Studio} studio */
async function openRecording(page, { folder }) {
  const node = fileURLToPath(new URL("../examples/broadcast.py", import.meta.url));
  const args = ["test", "--challenge", "3c", "--seed", "1", "--shrink-limit", "600", "--bin", node];
  spawnSync(await findProgram(), args, { cwd: folder });
  const buffer = readFileSync(join(folder, "store/latest/recording.json.gz"));
  await page.locator("#recording input[type=file]").setInputFiles({ name: "run.gz", mimeType: "", buffer });
  await page.locator(NODE).first().waitFor();
}

/** @type {Record<string, Picture>} */
const PICTURES = {
  "synod.gif": animation,
  "two-tabs.png": twoTabs,
  "start.png": still("", NODE),
  "paxos.png": still("paxos?lesson=shared-acceptor&step=4", NODE),
  "figure-8.png": still("raft?lesson=figure-8&step=3", NODE),
  "frame.png": still("embed?protocol=raft&lesson=leader-crash&step=4", NODE, {
    size: { width: 900, height: 560 },
  }),
  "chapter.png": still("learn?chapter=paxos&step=two-winners", NODE),
  "exercise.png": still("exercises?lesson=raft", ".cm-content", {
    async act(page) {
      await page.waitForFunction(() => Reflect.get(window, "synod").exercises.grader.state === "done");
      await page.frameLocator("iframe:visible").locator(NODE).first().waitFor();
    },
  }),
  "presentation.png": still("raft?lesson=leader-crash&step=4", NODE, {
    act: (page) => press(page, "Present"),
  }),
  "stale-read.png": still("histories?lesson=stale", "#histories h1"),
  "write-skew.png": still("histories?lesson=write-skew", "#histories h1"),
  "recording.png": still("recording", ".recording-start", { act: openRecording }),
  "share.png": still("editor?doc=trip", ".cm-content", {
    async act(page) {
      await write(page, "Ada", "# The trip\n\nWe meet at the station at nine.");
      await press(page, "Share");
      await page.getByRole("dialog").getByText("Saved on the relay").waitFor();
    },
  }),
};

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PICTURES);
const unknown = names.find((name) => !Object.hasOwn(PICTURES, name));
if (unknown) throw new Error(`There is no picture ${unknown}. There are: ${Object.keys(PICTURES).join(" ")}`);

const relay = await startRelay({ page: "dist" });
const folder = mkdtempSync(join(tmpdir(), "synod-pictures-"));
try {
  await withBrowser(async (browser) => {
    for (const name of names) {
      const context = await browser.newContext({ reducedMotion: "reduce", serviceWorkers: "block" });
      context.setDefaultTimeout(180_000);
      const args = await PICTURES[name]({ context, address: relay.address, folder });
      await context.close();
      execFileSync("convert", [...args, join("docs/pictures", name)]);
    }
  });
} finally {
  rmSync(folder, { recursive: true });
  await relay.stop();
}
