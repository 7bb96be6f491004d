// The workbench of the exercises, as somebody uses it who writes Python.

import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { textOf } from "../../../www/exercises/judge/format.js";
import { packRun } from "../../../www/run/links/share.js";
import { chooseLesson } from "../../common/runs.js";
import {
  PLAYED,
  check,
  choosePart,
  content,
  expectGreen,
  focusEditor,
  graded,
  headline,
  open as openIn,
  scene,
  sentence,
  showCheck,
  type,
} from "../workbench.js";

/** @typedef {import("@playwright/test").Page} Page */

const solution = textOf(readFileSync("www/content/exercises/paxos/solution.py", "utf8"), "solution");
/** Proposes its own value where another one may have been chosen. */
const wrong = solution.replace('last["value"] if last else ', "");
/** For tests of what both languages share. JavaScript starts and runs far faster. */
const quickSolution = textOf(readFileSync("www/content/exercises/paxos/solution.js", "utf8"), "solution");

test.use({ viewport: { width: 1440, height: 900 } });

const open = (/** @type {Page} */ page) => openIn(page, "python");

/** Plays a check that fails, and waits until the stage shows its run. @param {Page} page @param {string} name */
async function watch(page, name) {
  await (await showCheck(page, name)).getByRole("button", { name: "Watch it fail" }).click();
  await page.waitForFunction(
    (it) => window.synod.exercises.workbench.panel.run?.title?.endsWith(it),
    `: ${name}`,
  );
  await expect(scene(page)).toBeVisible();
}

/** The completions ignore keys just after they have opened, so this moves the page's clock on. @param {Page} page @param {string} word */
async function awaitCompletion(page, word) {
  await expect(page.locator(".cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)")).toContainText(
    word,
  );
  await page.evaluate(() => {
    const { now } = Date;
    Date.now = () => now() + 1000;
  });
}

test("lines are marked only while a node acts that runs the learner's code, and are in view", async ({
  page,
}) => {
  await open(page);
  await type(page, solution.replace("promised = ballot\n", "promised = 0\n"));
  await expect(check(page, "Promise").getByRole("img")).toHaveAccessibleName("fails");
  await graded(page);
  await watch(page, "Promise");
  await page.evaluate(() => {
    const { player } = window.synod.exercises.stage;
    player.pause();
    player.seek(0);
  });
  const marked = page.locator(".exercise-editor .cm-line.ran");
  /** @type {Set<number>} */
  const acted = new Set();
  for (let step = 0; step < 16; step++) {
    const node = await page.evaluate(() => {
      const { player } = window.synod.exercises.stage;
      const { simulation } = player;
      player.stepOn();
      const [event] = simulation.trace(simulation.position - 1, simulation.position);
      return event.kind === "deliver" ? event.node : null;
    });
    if (node === null) continue;
    acted.add(node);
    if (node === 0) await expect(marked.filter({ hasText: "send(sender" })).toBeInViewport();
    else await expect(marked).toHaveCount(0);
  }
  expect([...acted].sort()).toEqual([0, 1]);
});

test("a failing run stops at the broken rule and its line, and Next plays the harm", async ({ page }) => {
  await open(page);
  await type(page, wrong);
  await graded(page);
  await watch(page, "Stress test");
  await expect(headline(page)).toContainText("Broken rule: A proposer takes the accepted value", PLAYED);
  await expect(sentence(page)).toContainText(/^Node \d asked to accept .*None.* See line \d+\.$/);
  await expect(scene(page).getByRole("button", { name: /^✕ Accept in/ })).toBeVisible();
  await expect(scene(page).getByRole("button", { name: "Play", exact: true })).toBeVisible();
  const line = page.locator(".cm-line:is(.wrong, .noticed)");
  await expect(line).toContainText('"type": "accept"');
  await expect(line).toBeInViewport();
  await scene(page).getByRole("button", { name: "Play on" }).click();
  await expect(sentence(page)).toContainText(/^Client \d received/);
  await expect(line).toHaveCount(0);
  await page.getByRole("button", { name: "Try it yourself" }).click();
  await expect(page.locator("#stage")).toContainText("Both chosen", PLAYED);
});

test("a failure's words cover no button, and after a fix the stage says that its run is old", async ({
  page,
}) => {
  await openIn(page, "javascript");
  await type(page, quickSolution.replace("last ? last.value : proposal.value", "proposal.value"));
  await graded(page);
  await watch(page, "Stress test");
  const caption = page.locator(".exercise-stage > header > p");
  await expect(headline(page)).toContainText("Broken rule", PLAYED);
  await page.evaluate(() => {
    const { player } = window.synod.exercises.stage;
    player.pause();
    player.seek(player.scenario.until_ms);
  });
  await expect(sentence(page)).toHaveClass(/broken/);
  const words = await sentence(page).boundingBox();
  const faces = await page.locator(".exercise-pictures").boundingBox();
  expect(faces.y + faces.height).toBeLessThanOrEqual(words.y);
  await page.getByRole("button", { name: "Timeline" }).click();
  await expect(scene(page).locator(".spacetime-diagram")).toBeVisible();

  await type(page, quickSolution);
  await expectGreen(page);
  await expect(caption).toContainText("You have changed your code since this run.");
  await expect(page.locator(".cm-line:is(.wrong, .noticed)")).toHaveCount(0);
  await caption.getByRole("button", { name: "Play it with the new code" }).click();
  await expect(caption).toHaveText("Stress test");
});

test("a check that is watched right after an edit shows its failure, and names the test node", async ({
  page,
}) => {
  await openIn(page, "javascript");
  // In one task, so that no check can run between the edit and the click.
  await page.evaluate(
    (insert) => {
      const { editor } = window.synod.exercises;
      editor.view.dispatch({ changes: { from: 0, to: editor.code.length, insert } });
      document.querySelector(".exercise-checks li button[aria-pressed]")?.dispatchEvent(new Event("click"));
    },
    quickSolution.replace("promised = ballot;", "promised = 0;"),
  );
  const caption = page.locator(".exercise-stage > header > p");
  await expect(headline(page)).toContainText("An acceptor never goes back on a promise", PLAYED);
  await expect(caption).toContainText("Node 1 is a test node");
});

test("Undo does not bring in the code of another exercise, and a part's link leads below its comment", async ({
  page,
}) => {
  await open(page);
  await choosePart(page, 1);
  await focusEditor(page);
  await page.keyboard.type("\nx = 1");
  const code = () => page.evaluate(() => window.synod.exercises.editor.code);
  expect(await code()).toContain('"promised": promised}\n    x = 1\n');
  await page.locator("#exercise-menu").click();
  await page.getByRole("menuitem", { name: "Your own" }).click();
  await expect(content(page)).toContainText("Your own protocol");
  await content(page).press("ControlOrMeta+z");
  expect(await code()).toContain("Your own protocol");
});

test("Enter after a whole word begins a new line, and Tab completes half a word", async ({ page }) => {
  await open(page);
  await type(page, "");
  await page.keyboard.type("x = me");
  await awaitCompletion(page, "me");
  await page.keyboard.press("Enter");
  await page.keyboard.type("y = broadc");
  await awaitCompletion(page, "broadcast");
  await page.keyboard.press("Tab");
  await expect(content(page).locator(".cm-line")).toHaveText(["x = me", "y = broadcast"]);
});

test("a line that is too long goes on to the right of its beginning", async ({ page }) => {
  await openIn(page, "javascript");
  await type(page, `function on_start(saved) {\n    log(${"1 + ".repeat(60)}1); }`);
  const lefts = await page
    .locator(".exercise-editor .cm-line")
    .last()
    .evaluate((line) => {
      const range = document.createRange();
      range.selectNodeContents(line);
      return [...new Set([...range.getClientRects()].map(({ left, top }) => `${Math.round(top)} ${left}`))];
    });
  const rows = new Map(lefts.toReversed().map((each) => /** @type {[string, string]} */ (each.split(" "))));
  const [first, ...others] = [...rows]
    .sort(([a], [b]) => Number(a) - Number(b))
    .map(([, left]) => Number(left));
  expect(others.length).toBeGreaterThan(0);
  for (const left of others) expect(left).toBeGreaterThan(first + 50);
});

test("a reader who refuses the code of a link can see it again", async ({ page }) => {
  /** @type {any} */
  const scenario = { protocol: "custom", nodes: 2, options: { code: 'log("it runs");' } };
  await page.goto(`/#/custom?run=${await packRun({ scenario, position: 0, now_ms: 0 })}`);
  const dialog = page.getByRole("dialog");
  const refuse = dialog.getByRole("button", { name: "Do not run it" });
  await refuse.click();
  await expect(page.locator("#notices")).toContainText("The code of this run was not started.");
  await page.getByRole("button", { name: "Show the code again" }).click();
  await expect(dialog).toContainText("it runs");
  await refuse.click();
  await expect(page.locator("#notices")).toContainText("The code of this run was not started.");
  await page.goBack();
  await dialog.getByRole("button", { name: "Run the code" }).click();
  await expect(page.locator("#stage")).toBeVisible();
});

for (const way of ["a link", "the gallery"])
  test(`a ready scenario with own code opens at its first step from ${way}`, async ({ page }) => {
    const empty = await packRun({ scenario: { protocol: "custom", nodes: 1 }, position: 0, now_ms: 0 });
    await page.goto(way === "a link" ? "./#/custom" : `./#/custom?run=${empty}`);
    await expect(page.locator("#stage [data-node]").first()).toBeAttached();
    if (way === "the gallery") await chooseLesson(page, "pass-it-on");
    await expect(page.locator("#headline")).toHaveText("Node 0 sends the number 1");
    await expect(page.locator("#notices")).toBeEmpty();
  });
