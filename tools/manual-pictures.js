// Makes the files of docs/pictures from the finished page: `node tools/manual-pictures.js [FILE…]`. Needs ImageMagick,
// and Gifsicle for the animation, for which ImageMagick takes many minutes.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { findProgram, startRelay } from "../tests/relay/program.js";
import { withBrowser } from "./browser.js";

/** @typedef {import("@playwright/test").Page} Page */
/**
 * @typedef {object} Studio
 * @property {import("@playwright/test").BrowserContext} context a new browser profile
 * @property {string} address of the page
 * @property {string} folder an empty folder
 */
/** @typedef {(studio: Studio) => Promise<string[]>} Picture Takes screenshots, and returns the arguments of ImageMagick or Gifsicle for them. */

const LAPTOP = { width: 1280, height: 720 };
/** How long the animation shows a frame of a movement, a pointer before its click, and its last frame, in milliseconds. */
const [FRAME_MS, POINTING_MS, READING_MS] = [160, 500, 2400];
/** A movement takes this many frames. */
const FRAMES = 5;
/** The animation gives up if its words have not come after this many frames. */
const FRAMES_MAX = 200;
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

/** Draws the mouse pointer, which a screenshot lacks. Runs in the page. */
function showPointer() {
  const pointer = document.body.appendChild(document.createElement("div"));
  pointer.style.cssText = `position: fixed; z-index: 1000; left: -50px; width: 26px; height: 26px; margin: -13px;
    border: 3px solid #e07b00; border-radius: 50%; pointer-events: none`;
  const follow = (/** @type {PointerEvent} */ { x, y }) =>
    Object.assign(pointer.style, { left: `${x}px`, top: `${y}px` });
  addEventListener("pointermove", follow, true);
}

/** @param {import("@playwright/test").Locator} target */
async function boxOf(target) {
  const box = await target.first().boundingBox();
  if (!box) throw new Error(`The page does not show ${target}`);
  return box;
}

/** Acts on a page whose clock moves only between screenshots. */
class Film {
  /** @type {{ path: string, shown_ms: number }[]} */
  frames = [];

  /** @param {Studio} studio @param {Page} page */
  constructor(studio, page) {
    this.studio = studio;
    this.page = page;
  }

  /** Adds a frame. @param {number} shown_ms @param {number} [passed_ms] how far the page's clock moves first */
  async take(shown_ms, passed_ms = FRAME_MS) {
    await this.page.clock.runFor(passed_ms);
    this.frames.push({ path: await shoot(this.studio, this.page), shown_ms });
  }

  /** Points at a button, and clicks it. @param {string | RegExp} name */
  async click(name) {
    const { x, y, width, height } = await boxOf(this.page.getByRole("button", { name, exact: true }));
    await this.page.mouse.move(x + width / 2, y + height / 2);
    await this.take(POINTING_MS, 0);
    await this.page.mouse.down();
    await this.page.mouse.up();
  }

  /** Draws a line between node 0 and the two nodes below it. */
  async cutOffLeader() {
    const { mouse } = this.page;
    const [leader, right, left] = await Promise.all(
      [0, 1, 2].map((id) => boxOf(this.page.locator(`#stage [data-node="${id}"]`))),
    );
    const y = (leader.y + leader.height + left.y) / 2;
    await mouse.move(left.x, y);
    await mouse.down();
    for (let frame = 1; frame <= FRAMES; frame++) {
      await mouse.move(left.x + ((right.x + right.width - left.x) * frame) / FRAMES, y);
      await this.take(FRAME_MS);
    }
    await mouse.up();
  }

  /**
   * Films the running cluster until the headline or the list has some words, and for a while after that.
   * @param {RegExp} words
   * @param {number} [more_ms]
   */
  async runTo(words, more_ms = 0) {
    const said = this.page.locator("#headline, .step-list").filter({ hasText: words });
    for (let frames = 0; (await said.count()) === 0; frames++) {
      if (frames === FRAMES_MAX) throw new Error(`The page never says ${words}`);
      await this.take(FRAME_MS);
    }
    for (let ms = 0; ms < more_ms; ms += FRAME_MS) await this.take(FRAME_MS);
  }
}

/** Free play in Raft: one write is confirmed, and one is lost behind a wall. @type {Picture} */
async function animation(studio) {
  await studio.context.clock.install();
  const page = await open(studio, "raft?cluster=own", NODE);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.clock.pauseAt(Date.now() + 600_000);
  await page.evaluate(showPointer);
  await page.evaluate(() => window.synod.player.play());
  const film = new Film(studio, page);
  await film.runTo(/leads/, 800);
  await film.click("Write");
  await film.runTo(/x = 42 is confirmed/, 1400);
  await film.cutOffLeader();
  await film.click("Write");
  await film.runTo(/x = 43 cannot finish/, 200);
  // Some viewers show only the first frame, so it has both writes and the wall.
  const poster = film.frames.slice(-1);
  await film.runTo(/is elected/, 1400);
  await film.click("Heal the partition");
  await film.runTo(/x = 43 is lost/, 600);
  await film.take(READING_MS);
  // With one palette for all frames, a frame stores only what has changed.
  const paths = film.frames.map(({ path }) => path);
  const palette = join(studio.folder, "palette.gif");
  const samples = paths.filter((_, k) => k % 25 === 0);
  execFileSync("convert", [...samples, "-append", "+dither", "-colors", "96", "-unique-colors", palette]);
  execFileSync("mogrify", ["-format", "gif", "+dither", "-remap", palette, ...paths]);
  const frames = [...poster, ...film.frames].flatMap(({ path, shown_ms }) => [
    `--delay=${shown_ms / 10}`,
    path.replace(/png$/, "gif"),
  ]);
  return ["--optimize=3", "--lossy=40", "--loopcount", ...frames, "--output"];
}

/** Follows one write, and opens the lesson's dialog at its commit. @param {Page} page */
async function makeLesson(page) {
  await press(page, "Write");
  for (let presses = 0; presses < 4; presses++) await press(page, "Next step");
  await press(page, "Share");
  await press(page, "Make a lesson");
  await page.getByLabel("Keep The leader stores it").uncheck();
  await page.getByRole("radio", { name: "Node 1 stores it" }).check();
  await page.getByLabel("Title").fill("How a write is committed");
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
  "six-ways.png": still("six-ways", "table", { size: { width: 1280, height: 800 } }),
  "paxos.png": still("paxos?lesson=shared-acceptor&step=4", NODE),
  "figure-8.png": still("raft?lesson=figure-8&step=3", NODE),
  "rust.png": still("raft?lesson=leader-crash&step=4&side=rust", ".rust-code [aria-current]"),
  "frame.png": still("embed?protocol=raft&lesson=leader-crash&step=4", NODE, {
    size: { width: 900, height: 560 },
  }),
  "chapter.png": still("learn?chapter=paxos&step=two-winners", NODE),
  "exercise.png": still("exercises?lesson=raft&style=handlers", ".cm-content", {
    async act(page) {
      await page.waitForFunction(() => Reflect.get(window, "synod").exercises.grader.state === "done");
      await page.getByRole("tab", { name: "Run" }).click();
      await page.locator(".exercise-scene").locator(NODE).first().waitFor();
    },
  }),
  "presentation.png": still("raft?lesson=leader-crash&step=4", NODE, {
    act: (page) => press(page, "Present"),
  }),
  "lesson.png": still("raft?cluster=own", NODE, { act: makeLesson }),
  "stale-read.png": still("histories?lesson=stale", "#histories h1"),
  "write-skew.png": still("histories?lesson=write-skew", "#histories h1"),
  "recording.png": still("recording", ".recording-start", { act: openRecording }),
  "raft-log.png": still("raft-log?example=figure-8", ".raft-cell"),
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

const relay = await startRelay({ page: process.env.SYNOD_DIST ?? "dist" });
const folder = mkdtempSync(join(tmpdir(), "synod-pictures-"));
try {
  await withBrowser(async (browser) => {
    for (const name of names) {
      const context = await browser.newContext({ reducedMotion: "reduce", serviceWorkers: "block" });
      context.setDefaultTimeout(180_000);
      const args = await PICTURES[name]({ context, address: relay.address, folder });
      await context.close();
      execFileSync(name.endsWith(".gif") ? "gifsicle" : "convert", [...args, join("docs/pictures", name)]);
    }
  });
} finally {
  rmSync(folder, { recursive: true });
  await relay.stop();
}
