// Writes what Chromium shows as text, and compares that with a stored file. `UPDATE=1` writes the file again.
//
// A still has Playwright's ARIA snapshot, and what that leaves out: the address, the focus, the pictures and the styles in use.
// The clock is paused, and moves only between a user's actions. probe.js explains why the texts do not depend on the machine's speed.
import { diff } from "@codemirror/merge";
import { test as base, expect } from "@playwright/test";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { installProbe } from "./probe.js";

const DIST = process.env.SYNOD_DIST ?? "dist";
const VERSION = JSON.parse(readFileSync("package.json", "utf8")).version;
const START = Date.parse("2030-03-04T09:30Z");
const FRAME_MS = 16;
/** How the clock moves after an action: a few frames, the short delays, and the frames that these ask for. */
const MOMENT = [1, 1, 1, 16, 16, 1, 1].map((frames) => frames * FRAME_MS);
/** After this time, each temporary notice has gone. */
const LONG_MS = 16_000;
/** In minified code. A method of this name has more arguments, or a body after them. */
const DYNAMIC_IMPORT = /(?<![\w."'`])import\((?=[^(),]+\)(?!\{))/g;
/** The lines of Rust are left out, so that an edit of a core changes no still. */
const RUST_LISTING = /^(( *)- group "Rust source"):(?:\n\2 .*)*/gm;
/** Longer lines are cut. */
const WIDTH = 220;

/** Hides what differs between machines and releases. Each version of zlib packs a link differently. */
const masked = (text) =>
  text
    .replaceAll(/127\.0\.0\.1(:|%3A)\d+/g, "HOST")
    .replaceAll(/(?<==)[\w-]{44,}/g, "PACKED")
    .replaceAll(/(?<=browser=|sample-)[\da-f]{8,}/g, "ID")
    // These count the time for which a step of states.js has waited.
    .replaceAll(/[\d.]+ m?s, [\d.]+ MB/g, "TIME, MEMORY")
    .replaceAll(/(?<=Messages sent\s+- definition: )"\d+"/g, "COUNT")
    .replaceAll(VERSION, "VERSION")
    .replaceAll("\u00a0", " ");

const cut = (line, width) => (line.length > width ? `${line.slice(0, width)}… (${line.length})` : line);

/** Returns the lines that are new, and for each group of lines that has only gone, its first line. */
function changedLines(before, now) {
  const all = [...new Set([...before, ...now])];
  const letters = new Map(all.map((line, k) => [line, String.fromCharCode(0x100 + k)]));
  const [a, b] = [before, now].map((lines) => lines.map((line) => letters.get(line)).join(""));
  return diff(a, b).flatMap(({ fromA, toA, fromB, toB }) => {
    const more = toA - fromA > 1 ? ` (and ${toA - fromA - 1} more)` : "";
    const sign = before.length > 0 ? "+ " : "";
    const gone = toA - fromA > toB - fromB ? [`- ${cut(before[fromA].trim(), 70)}${more}`] : [];
    return [...gone, ...now.slice(fromB, toB).map((line) => sign + cut(line, WIDTH))];
  });
}

function changedNames(title, before = [], now) {
  const only = (sign, names, others) =>
    names.filter((name) => !others.includes(name)).map((name) => sign + name);
  const changes = [...only("+", now, before), ...only("-", before, now)];
  return changes.length > 0 ? [`${title}: ${changes.join(" ")}`] : [];
}

/** Returns the lines that say how a still differs from the one before. */
const changesOf = (before, now) => [
  ...["title", "address", "focus"].flatMap((key) => (now[key] === before[key] ? [] : `${key}: ${now[key]}`)),
  ...now.sent.map((line) => cut(line.replaceAll("\n", " "), WIDTH)),
  ...["scrolled", "stored", "styles"].flatMap((key) => changedNames(key, before[key], now[key])),
  ...["tree", "pictures"].flatMap((key) => changedLines(before[key] ?? [], now[key])),
];

export class Camera {
  /** The text so far. */
  lines = [];
  /** The last still of each tab. */
  stills = new Map();

  /** @param {import("@playwright/test").Browser} browser */
  constructor(browser) {
    this.browser = browser;
  }

  /** Begins as a new visitor, with one tab and an empty storage. */
  async startAgain() {
    await this.context?.close();
    this.stills.clear();
    this.context = await this.browser.newContext({ locale: "en-GB", timezoneId: "UTC" });
    await this.context.addInitScript(installProbe);
    await this.context.clock.pauseAt(START);
    await this.openTab();
  }

  /** Opens a tab, which is then `this.page`. */
  async openTab() {
    const page = (this.page = await this.context.newPage());
    this.stills.set(page, {});
    await page.evaluate((name) => (window.name = name), `${1000 * this.stills.size}`);
    // A name of the same length keeps the source maps true.
    await page.route(/\/\/[^/]+\/[\w-]+\.js$/, (route, request) => {
      const name = new URL(request.url()).pathname;
      if (request.resourceType() !== "script" || /worker|sandbox/.test(name)) return route.fallback();
      const body = readFileSync(join(DIST, name), "utf8").replaceAll(DYNAMIC_IMPORT, "imporT(");
      return route.fulfill({ body, contentType: "text/javascript" });
    });
    return page;
  }

  /** Lets time pass in each tab, and last in the one that is in use. */
  async pass(times = MOMENT) {
    const others = [...this.stills.keys()].filter((page) => page !== this.page && !page.isClosed());
    for (const page of others.length > 0 ? [this.page, ...others, this.page] : [this.page]) {
      // Unlike the headless shell, the whole browser gives a tab in the background few frames.
      if (others.length > 0) await page.bringToFront();
      await page.evaluate((all) => window.probe?.pass(all), times);
    }
  }

  /** Lets some seconds pass, in steps, so that what a timer starts can end before the next one. */
  wait(ms) {
    return this.pass([...Array(8).fill(FRAME_MS * Math.ceil(ms / 8 / FRAME_MS)), ...MOMENT]);
  }

  /** Takes a step of states.js. It waits for the page, so the clock runs for an unknown time. Then all that is temporary passes. */
  async reach(step) {
    await this.context.clock.setFixedTime(START);
    let isDone = false;
    const done = step(this.page).finally(() => (isDone = true));
    done.catch(() => {});
    // A navigation ends the script that moves the clock.
    while (!isDone) await this.pass([FRAME_MS, FRAME_MS]).catch(() => {});
    await done;
    await this.wait(LONG_MS);
  }

  async still() {
    const [facts, tree] = await Promise.all([
      this.page.evaluate(() => window.probe.read()),
      this.page.locator("body").ariaSnapshot(),
    ]);
    // A link's address joins its line, and a row does not repeat its cells.
    const short = tree
      .replaceAll(RUST_LISTING, "$1")
      .replaceAll(/:\n *- \/url:/g, " →")
      .replaceAll(/- '?row ".*:$/gm, "- row:");
    const lines = masked(short).split("\n");
    const maskedFacts = JSON.parse(JSON.stringify(facts), (_, value) =>
      typeof value === "string" ? masked(value) : value,
    );
    return { ...maskedFacts, tree: lines.map((line) => line.replace("- ", "")) };
  }

  /** Adds what has changed in this tab to the text, or the whole still. */
  async shoot(title, { whole = false } = {}) {
    const now = await this.still();
    this.lines.push(`# ${title}`, ...changesOf(whole ? {} : this.stills.get(this.page), now), "");
    this.stills.set(this.page, now);
    expect
      .soft(
        now.sent.filter((line) => line.startsWith("error: ")),
        title,
      )
      .toEqual([]);
  }

  /** Lets `fill` write a new text, and compares that with a file. */
  async compare(path, fill) {
    this.lines = [];
    await fill();
    const text = this.lines.map((line) => line.trimEnd()).join("\n");
    if (process.env.UPDATE) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
    }
    const stored = existsSync(path) ? readFileSync(path, "utf8") : "";
    const message = `${path} differs. If you meant that, run this test with UPDATE=1`;
    expect.soft(text, message).toBe(stored);
  }
}

export const test = base.extend({
  // The page is not painted, so a screenshot would be empty.
  screenshot: "off",
  camera: async ({ browser }, use) => {
    const camera = new Camera(browser);
    await camera.startAgain();
    await use(camera);
    await camera.context.close();
  },
});
