// Plays a walk: a file with one step on each line. A step is one or more actions, separated by " ; ", and ends with a still.
//
//     click More ; click Details ; key Escape        # starts a comment
//
// A place is the name of a control, or the start of that name. An open menu or dialog hides the controls behind it.
// `Crash #2` is the second of that name, `$ .rows a` a CSS selector, and `$ #stage @ 0.5 0.1` a point in an element's box.
import { expect } from "@playwright/test";
import { readFileSync } from "node:fs";
import { basename } from "node:path";

/** Playback draws one frame in each such time. */
const TICK_MS = 96;

function parse(place) {
  const [, name, nth = 1, x = 0.5, y = 0.5] = /^(.*?)(?: #(\d+))?(?: @ (\S+) (\S+))?$/.exec(place);
  return { name, nth: Number(nth), x: Number(x), y: Number(y) };
}

const pointAt = ({ page }, place) => page.evaluate((it) => window.probe.pointAt(it), parse(place));
const element = ({ page }, place) => page.evaluateHandle((it) => window.probe.find(it), parse(place));
const clicker = (options) => async (camera, place) =>
  camera.page.mouse.click(...(await pointAt(camera, place)), options);
const unescaped = (text) => text.replaceAll("\\n", "\n");

/** Presses the pointer at the first place, and moves it through the others. */
async function press(camera, places) {
  const points = [];
  for (const place of places.split(" > ")) points.push(await pointAt(camera, place));
  await camera.page.mouse.move(...points[0]);
  await camera.page.mouse.down();
  for (const point of points.slice(1)) await camera.page.mouse.move(...point);
}

/** Each gets the rest of its action, split at the first " = ". */
export const ACTIONS = {
  async open({ page }, address) {
    // A control that is hidden during the loading loses the focus only if a real frame falls into that time.
    await page.evaluate(() => document.activeElement?.blur());
    await page.goto(`./#/${address}`);
  },
  back: ({ page }) => page.goBack(),
  async reload({ page }) {
    // Without this, the new page would begin at the time of the first.
    await page.clock.setSystemTime(await page.evaluate(() => Date.now()));
    await page.reload();
  },
  /** Opens the link that was copied last. */
  follow: async ({ page }) => page.goto(await page.evaluate(() => window.probe.copied)),
  /** Turns to the tab with this number. A new one opens the same address. */
  async tab(camera, number) {
    const [address, known] = [camera.page.url(), [...camera.stills.keys()][number - 1]];
    if (known) camera.page = known;
    else await (await camera.openTab()).goto(address);
  },
  window({ page }, size) {
    const [width, height] = size.split(" ").map(Number);
    return page.setViewportSize({ width, height });
  },
  motion: ({ page }) => page.emulateMedia({ reducedMotion: "no-preference" }),
  wait: (camera, ms) => camera.wait(Number(ms)),
  watch: (camera, ms) => camera.pass(Array(Math.ceil(ms / TICK_MS)).fill(TICK_MS)),

  click: clicker(),
  rightclick: clicker({ button: "right" }),
  hover: async (camera, place) => camera.page.mouse.move(...(await pointAt(camera, place))),
  press,
  release: ({ page }) => page.mouse.up(),
  drag: (camera, places) => press(camera, places).then(() => camera.page.mouse.up()),
  async wheel(camera, place, deltas) {
    // Chromium scrolls in real time, and in another thread.
    const [[clientX, clientY], [deltaX, deltaY]] = [
      await pointAt(camera, place),
      deltas.split(" ").map(Number),
    ];
    await camera.page.evaluate((how) => window.probe.wheel(how), { clientX, clientY, deltaX, deltaY });
  },

  focus: async (camera, place) => (await element(camera, place)).focus(),
  async key(camera, keys) {
    for (const [k, key] of keys.split(" ").entries()) {
      if (k > 0) await camera.pass([16]);
      await camera.page.keyboard.press(key);
    }
  },
  type: (camera, text) => camera.page.keyboard.insertText(unescaped(text)),
  fill: async (camera, place, text = "") =>
    (await element(camera, place)).fill(unescaped(text), { force: true }),
  choose: async (camera, place, label) =>
    (await element(camera, place)).selectOption({ label }, { force: true }),
  /** Copies, cuts or pastes. The system's clipboard is shared with the other tests. */
  clipboard: ({ page }, type, text = "") =>
    page.evaluate((how) => window.probe.clipboard(how), { type, text: unescaped(text) }),
  /** Drops a file on the page, by default the one that was saved last. */
  drop: ({ page }, path) =>
    page.evaluate(
      (file) => window.probe.drop(file),
      path ? { name: basename(path), bytes: [...readFileSync(path)] } : null,
    ),
};

/** @param {import("./camera.js").Camera} camera @param {string} text of the walk */
export async function walk(camera, text) {
  const steps = text.split("\n").filter((line) => line.trim() && !line.startsWith("#"));
  for (const step of steps) {
    try {
      for (const action of step.split(" ; ")) {
        const [, verb, first, second] = /^(\w+) ?(.*?)(?: = (.*))?$/.exec(action);
        await ACTIONS[verb](camera, first, second);
        await camera.pass();
      }
    } catch (error) {
      // The walk goes on, because its text shows where the page began to differ.
      expect.soft(error.message.split("\n")[0], `the step “${step}” has failed`).toBe("");
    }
    await camera.shoot(step);
  }
}
