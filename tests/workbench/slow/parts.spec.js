// A learner's way through an exercise: one part at a time, and then the target.

import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { textOf } from "../../../www/exercises/judge/format.js";
import { barriersIn } from "../../common/barriers.js";
import { button } from "../../common/controls.js";
import {
  check,
  choosePart,
  expectGreen,
  focusEditor,
  graded,
  heading,
  open,
  searchTo,
  status,
  type,
} from "../workbench.js";

const read = (path) => readFileSync(`www/content/exercises/${path}`, "utf8");
const echo = textOf(read("echo/solution.js"), "solution");
const paxos = textOf(read("paxos/solution.js"), "solution");
const line = (page, text) => page.locator(".exercise-editor .cm-line", { hasText: text });

test.use({ viewport: { width: 1280, height: 720 } });

test("a newcomer solves the first warm-up part by part, and beats its target", async ({ page }) => {
  await searchTo(page);
  await page.goto("/#/exercises");
  await expect(page.locator("#exercise-menu")).toHaveText("Echo", { timeout: 30_000 });
  await page.getByLabel("Language").selectOption("javascript");
  await expect(heading(page)).toHaveText("Part 1: Answer a client");
  await expect(page.locator(".exercise-brief dt")).toHaveText(["Why", "What"]);
  await expect(page.locator(".exercise-checks li h3")).toHaveText(["Echo"]);
  await expect(line(page, "function relay")).toHaveCount(0);
  await focusEditor(page);
  await page.keyboard.insertText("\nreply(client, { echo: value, from: me });");
  await graded(page);
  await expect(heading(page), "the part stays while the learner types").toHaveText(/^Part 1/);
  await button(page, "Go to part 2").click();
  await expect(heading(page)).toHaveText("Part 2: Ask another node");
  await expect(heading(page)).toBeFocused();
  await expect(line(page, "function relay")).toBeInViewport();
  await expect(line(page, "function echo")).toHaveCount(0);
  await expect(button(page, "Part 1: Answer a client (done)")).toBeVisible();
  await expect(page.locator(".exercise-cost")).toHaveCount(0);
  expect(await barriersIn(page)).toEqual([]);

  await type(page, echo);
  await expectGreen(page);
  await expect(heading(page)).toHaveText("Beat the target");
  const cost = page.locator(".exercise-cost");
  const messages = cost.getByRole("row", { name: "Messages per request" }).getByRole("cell");
  await expect(messages).toHaveText(["2.0", "2.0", "below 1.5"]);
  await expect(cost).not.toContainText("You beat");
  await type(page, echo.replace('send(sender, { type: "pong", client, value })', "echo(client, value)"));
  await expect(cost).toContainText("You beat the target.");
  await expect(messages).toHaveText(["1.0", "2.0", "below 1.5"]);
  await button(page, "Watch a measured run").click();
  await page.waitForFunction(
    () => window.synod.exercises.workbench.panel.run?.title === "Echo: Measured run",
  );
  expect(await barriersIn(page)).toEqual([]);
});

test("pasted code opens the first part that fails, and a slip while typing does not leave it", async ({
  page,
}) => {
  await open(page);
  await type(page, paxos.replace("last ? last.value : proposal.value", "proposal.value"));
  await graded(page);
  await expect(heading(page)).toHaveText("Part 3: Pick a safe value");
  await expect(line(page, "function handle_promise")).toBeInViewport();
  await expect(line(page, "function handle_prepare")).toHaveCount(0);
  await page.keyboard.type(")");
  await graded(page);
  await expect(status(page)).toHaveText("The code has a syntax error.");
  await expect(heading(page)).toHaveText(/^Part 3/);
  await expect(page.locator(".exercise-checks li")).toHaveText([/No check can run.*Line \d+: SyntaxError/s]);
  await expect(page.getByRole("button", { name: "Watch it fail" })).toHaveCount(0);
});

test("the learner moves between parts, and unfolds the given code", async ({ page }) => {
  await open(page);
  await choosePart(page, 4);
  await expect(line(page, "function next_ballot")).toBeInViewport();
  await expect(line(page, "function on_request")).toHaveCount(0);
  await page.locator(".folded", { hasText: "on_request" }).click();
  await expect(line(page, "function on_request")).toHaveCount(1);
  await expect(line(page, "function propose")).toHaveCount(0);
  await page.getByLabel("All code").check();
  await expect(page.locator(".folded")).toHaveCount(0);
  await expect(line(page, "function next_ballot")).toBeInViewport();
});

test("a line of 80 columns fits beside the stage, and the first check is in view", async ({ page }) => {
  await open(page);
  await graded(page);
  await expect(check(page, "Promise").getByRole("button", { name: "Watch it fail" })).toBeInViewport();
  await type(page, `// ${"x ".repeat(38)}x\n`.repeat(120));
  const { height } = await line(page, "x x").last().boundingBox();
  expect(height).toBeLessThan(25);
  const stage = await page.locator(".exercise-stage").boundingBox();
  expect(stage.width * stage.height).toBeGreaterThan(490 * 610);
});

test("the learner reads and types while Python loads", async ({ page }) => {
  let release;
  const released = new Promise((done) => (release = done));
  await page.route("**/pyodide.asm.wasm*", (route) => released.then(() => route.continue()));
  await page.goto("/#/exercises?lesson=echo");
  await expect(status(page)).toContainText("Loading Python", { timeout: 30_000 });
  await expect(page.locator(".exercise-brief")).toBeVisible();
  await focusEditor(page);
  await page.keyboard.type('\nreply(client, {"echo": value, "from": me})');
  await expect(status(page)).toContainText("Loading Python");
  release();
  await graded(page);
  await expect(check(page, "Echo").getByRole("img")).toHaveAccessibleName("passes");
});

test("work of a release opens, and its stored verdicts are computed again", async ({ page }) => {
  const passed = JSON.parse(read("paxos/exercise.json")).checks.map(({ name }) => name);
  const code = paxos.replace("highest = promised;", "");
  await page.addInitScript(
    (works) => {
      if (origin === "null") return;
      localStorage.setItem("synod-exercises-language", "javascript");
      localStorage.setItem("synod.exercises", works);
    },
    JSON.stringify({ paxos: { javascript: { code, hints: 3, shown: false, passed } } }),
  );
  await page.goto("/#/exercises");
  await graded(page);
  await expect(heading(page)).toHaveText("Part 5: Survive a crash");
  const stored = await page.evaluate(() => window.synod.exercises.workbench.shelf.works.paxos.javascript);
  expect(stored.code).toBe(code);
  expect(stored.passed).toContain("Promise");
  expect(stored.passed).not.toContain("Ballot after a crash");
});

test("an exercise without tasks shows all its text, checks and hints", async ({ page }) => {
  const { tasks, target, ...file } = JSON.parse(read("echo/exercise.json"));
  const checks = file.checks.map(({ part, ...check }) => check);
  await page.route("**/echo/exercise.json*", (route) =>
    route.fulfill({ json: { ...file, checks, hints: ["Use reply."] } }),
  );
  await open(page, "javascript", "echo");
  await expect(heading(page)).toHaveText(file.goal);
  await expect(page.locator(".exercise-task").getByText("The nodes share no variables.")).toBeVisible();
  await expect(page.locator(".exercise-checks li")).toHaveCount(checks.length);
  await button(page, "Hint 1 of 1").click();
  await expect(page.locator(".exercise-help")).toHaveText("Use reply.");
  await button(page, "Part 2").click();
  await page.keyboard.type("!");
  await expect(line(page, "You choose the messages.!")).toBeVisible();
});
