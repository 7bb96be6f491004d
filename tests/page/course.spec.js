// The front door and the course, used as a new student would: every step is done, with the mouse and with the keyboard alone.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { matches } from "../../www/features/course/goal.js";
import { resolveNode } from "../../www/run/press.js";
import { barriersIn } from "./barriers.js";
import { keyboard, mouse } from "./gestures.js";
import { longUnless } from "./long.js";
import { failOnErrors } from "./runs.js";

failOnErrors();

/** A step may depend on acting soon after an event. */
const POLL = { intervals: [50], timeout: 0 };

/** @typedef {import("../../www/features/course/chapter.js").Chapter} Chapter */
/** @typedef {import("@playwright/test").Page} Page */

/** @param {string} name @returns {any} */
const read = (name) => JSON.parse(readFileSync(`www/content/course/${name}.json`, "utf8"));

/**
 * Does a step in the way that its chapter tells.
 * @param {Page} page
 * @param {import("./gestures.js").Hand} hand
 * @param {"home" | "learn"} where
 * @param {import("../../www/features/course/chapter.js").Step} step
 */
async function doStep(page, hand, where, { task, way = [], then }) {
  const panel = page.locator(`#${where} .step`);
  const scene = page.locator(`#${where} .scene`);
  await expect(panel.locator(".step-task")).toHaveText(task);
  for (const { press, node, until } of way) {
    const from = await page.evaluate((name) => window.synod[name].guide.scene.player.position, where);
    if (node === undefined) await hand.press(page, panel.getByRole("button", { name: press, exact: true }));
    else await hand.choose(page, scene, await numberOf(page, where, node), press);
    if (until) await expect.poll(() => hasHappened(page, where, from, until.happens ?? []), POLL).toBe(true);
  }
  if (then !== undefined) await expect(panel.getByRole("status")).toContainText(then.slice(0, 40));
}

/** @param {Page} page @param {string} where @param {import("../../www/features/course/chapter.js").NodeRef} node */
async function numberOf(page, where, node) {
  const nodes = await page.evaluate(
    (name) => window.synod[name].guide.scene.player.frame().everyNode(),
    where,
  );
  return Number(resolveNode(node, nodes)?.id);
}

/** @param {Page} page @param {string} where @param {number} from @param {import("../../www/features/course/goal.js").Pattern[]} patterns */
async function hasHappened(page, where, from, patterns) {
  /** @type {TraceEvent[]} */
  const events = await page.evaluate(
    ({ where, from }) => {
      const { simulation } = window.synod[where].guide.scene.player;
      return simulation.trace(from, simulation.position);
    },
    { where, from },
  );
  return patterns.every((pattern) => events.some((event) => matches(pattern, event)));
}

/** The chapters that CI does in the page. tests/js/course.test.js does every chapter without it. @type {Record<string, string[]>} */
const SAMPLE = { mouse: ["one-server", "locks"], keyboard: ["two-leaders"] };

for (const [name, hand] of Object.entries({ mouse, keyboard })) {
  const isLong = () => test.slow(hand === keyboard, "the Tab key has many stops");
  test(
    `the front door leads to a first insight and to the course, by ${name}`,
    longUnless(hand === mouse),
    async ({ page }) => {
      isLong();
      await page.goto("./");
      const home = page.locator("#home");
      await expect(home.locator("[data-node]")).toHaveCount(5);
      await hand.hurry(page, home.locator(".scene"));
      const { steps } = read("door");
      for (const [k, step] of steps.entries()) {
        await doStep(page, hand, "home", step);
        if (step.then !== undefined && k < steps.length - 1)
          await hand.press(page, home.getByRole("button", { name: "Continue" }));
      }
      await hand.press(page, home.getByRole("link", { name: "Start the course" }));
      await expect(page.locator("#learn h1")).toHaveText(read("chapters/one-server").title);
      // A reader who comes back finds a living cluster.
      await page.evaluate(() => (location.hash = "#/"));
      await expect(home.locator(".step-task")).toHaveText(steps[0].task);
      await expect(home.locator("[data-node][aria-label*=crashed]")).toHaveCount(0);
    },
  );

  for (const chapterName of read("chapters/index")) {
    /** @type {Chapter} */
    const chapter = read(`chapters/${chapterName}`);
    test(
      `“${chapter.title}” can be done by ${name}`,
      longUnless(SAMPLE[name].includes(chapterName)),
      async ({ page }) => {
        isLong();
        await page.goto(`./#/learn?chapter=${chapterName}`);
        const learn = page.locator("#learn");
        await expect(learn.locator(".step")).toBeVisible();
        await hand.hurry(page, learn.locator(".scene"));
        for (const [k, step] of chapter.steps.entries()) {
          await doStep(page, hand, "learn", step);
          if (step.then !== undefined && k < chapter.steps.length - 1)
            await hand.press(page, learn.getByRole("button", { name: "Continue" }));
        }
        await expect(learn.locator(".course-end a").first()).toHaveAttribute("href", chapter.next[0].href);
        await page.goto("./#/learn");
        const entry = learn.getByRole("link", { name: chapter.title });
        await expect(entry).toContainText("done");
        // The browser keeps it.
        await page.reload();
        await expect(entry).toContainText("done");
      },
    );
  }
}

test("a reader who acts in the wrong order reads that the step must begin again", async ({ page }) => {
  await page.goto("./#/learn?chapter=no-leader&step=4");
  const learn = page.locator("#learn");
  await mouse.hurry(page, learn.locator(".scene"));
  await learn.getByRole("button", { name: "Propose B at node 4" }).click();
  await expect(learn.locator(".step-stuck")).toContainText("cannot reach its goal");
});

test("a link to a step that does not exist says so, and opens the next step to do", async ({ page }) => {
  await page.goto("./#/learn?chapter=locks&step=99");
  await expect(page.locator("#notices")).toContainText("has the steps 1 to 5");
  await expect(page.locator("#learn .step")).toContainText("Step 1 of 5");
});

test("a reader who crashes too many servers hears what is missing, and can go on or begin again", async ({
  page,
}) => {
  await page.goto("./");
  const home = page.locator("#home");
  const crash = async (/** @type {number} */ node) =>
    mouse.choose(page, home.locator(".scene"), node, "Crash");
  const crashed = home.locator("[data-node][aria-label*=crashed]");
  await expect(home.locator("[data-node]")).toHaveCount(5);
  // The leader is the last one, so that the others cannot elect another before they are down.
  const leader = await numberOf(page, "home", "leader");
  for (const node of [0, 1, 2, 3, 4].filter((id) => id !== leader).slice(0, 2)) await crash(node);
  await crash(leader);
  await expect(crashed).toHaveCount(3);
  const words = home.locator(".step-stuck");
  await expect(words).toContainText("No majority is left: 2 of 5 servers are up, and 3 must agree.");
  await mouse.choose(page, home.locator(".scene"), leader, "Restart");
  await expect(words).toHaveCount(0);
  await crash(leader);
  await expect(words).toContainText("restart it, or start this step again");
  await home.getByRole("button", { name: "Start this step again" }).click();
  await expect(words).toHaveCount(0);
  await expect(home.getByRole("status")).toContainText("A new leader");
});

test("who asks is shown how a step is done, and can begin it again", async ({ page }) => {
  await page.goto("./#/learn?chapter=one-server&step=4");
  const step = page.locator("#learn .step");
  await expect(step).toContainText("Step 4 of 7");
  await step.getByRole("button", { name: "Show me" }).click();
  await expect(step.getByRole("status")).toContainText("took over");
  await step.getByRole("button", { name: "Start this step again" }).click();
  await expect(step.getByRole("status")).toHaveText("");
  await expect(page.locator("#learn [data-node][aria-label*=crashed]")).toHaveCount(0);
});

test("each step shows its picture, and the reader can choose another", async ({ page }) => {
  await page.goto("./#/learn?chapter=two-leaders&step=1");
  const learn = page.locator("#learn");
  const chosen = learn.locator(".segments [aria-pressed=true]");
  const art = learn.locator(".scene-stage");
  await expect(chosen).toHaveText("Cluster");
  await mouse.hurry(page, learn.locator(".scene"));
  await learn.getByRole("button", { name: "Show me" }).click();
  await learn.getByRole("button", { name: "Continue" }).click();
  await expect(chosen).toHaveText("Logs");
  await expect(art).toContainText("entry 1");
  await learn.getByRole("button", { name: "Cluster" }).click();
  await expect(art).not.toContainText("entry 1");
});

test("the list shows a small picture of each chapter", async ({ page }) => {
  await page.goto("./#/learn");
  const thumbnails = page.locator("#learn li .thumbnail");
  await expect(thumbnails).toContainText(read("chapters/index").map(() => /Node \d/));
  expect(await thumbnails.first().boundingBox()).toMatchObject({ width: 160, height: 90 });
});

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
])
  test(`the front door shows the leader and its log at first sight, ${viewport.width} px wide`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.goto("./");
    await expect(page.locator("#home [data-node][aria-label*=leader]")).toBeInViewport({ ratio: 1 });
    await page.waitForFunction(() =>
      [...window.synod.home.guide.scene.stage.drawing.parts.keys()].some((part) =>
        part.startsWith("node 0 entry"),
      ),
    );
  });

test("a run of the course opens with all tools, as it stands", async ({ page }) => {
  await page.goto("./#/learn?chapter=two-leaders&step=3");
  await page.getByRole("button", { name: "Open with all tools" }).click();
  await page.waitForFunction(() => window.synod.player?.sim);
  const leaders = page.locator('#stage [data-node][aria-label*="leader"]');
  await expect(leaders).toHaveCount(2);
  await expect(page.locator("#faces [aria-pressed=true]")).toHaveText("Logs");
});

for (const colorScheme of /** @type {const} */ (["light", "dark"]))
  test(
    `the front door and the course have no barriers, ${colorScheme}`,
    longUnless(colorScheme === "dark"),
    async ({ page }) => {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width: 390, height: 844 });
      for (const address of ["./", "./#/learn", "./#/learn?chapter=two-leaders&step=3"]) {
        await page.goto(address);
        await expect(page.locator("main h1:visible").first()).toBeVisible();
        if (!address.endsWith("learn")) await expect(page.locator(".step:visible")).toBeVisible();
        expect(await barriersIn(page)).toEqual([]);
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
      }
    },
  );
