// The puzzles, played through the page's controls: by mouse, by keyboard and by touch.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { barriersIn } from "../../common/barriers.js";
import { button } from "../../common/controls.js";
import { longUnless } from "../../common/long.js";
import { failOnErrors } from "../../common/runs.js";
import { outcome, solve } from "../puzzle-player.js";

failOnErrors();

const SAMPLE = "two-votes";

const textOf = (name) => readFileSync(`www/content/puzzles/${name}.json`, "utf8");
const read = (name) => JSON.parse(textOf(name));

async function open(page, name, more = "") {
  await page.goto(`/#/learn?puzzle=${name}${more}`);
  await expect(page.locator(".puzzle-task")).toHaveText(read(name).task);
}

/** Steps through a replay by its key. */
async function finishReplay(page) {
  await page.locator(".puzzle").focus();
  while (!(await outcome(page).isVisible())) await page.keyboard.press("n");
}

for (const name of read("index"))
  test(
    `${name}: the stored solution works, and fails with the rule`,
    longUnless(name === SAMPLE),
    async ({ page }) => {
      const puzzle = read(name);
      await open(page, name);
      await solve(page, puzzle);
      await expect(outcome(page)).toContainText("No shorter solution is known");
      await button(page, "Put the rule back").click();
      await expect(page.locator(".puzzle-brief")).toContainText(puzzle.rule.says);
      await finishReplay(page);
      await expect(outcome(page)).toContainText("The same attack fails");
      await page.getByRole("link", { name: "All puzzles" }).click();
      await page.reload();
      await expect(page.getByRole("link", { name: puzzle.title })).toContainText("Solved in");
      await expect(page.getByText(/^1 of \d+ solved$/)).toBeVisible();
    },
  );

test("keys play a puzzle; clicking through, hints and a replay solve nothing", async ({ page }) => {
  const { hints } = read("typo");
  const press = async (keys) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await open(page, "typo");
  await press("nnnnnn");
  await expect(outcome(page)).toContainText("The run is over");
  await button(page, "Start again").click();
  await press("hh");
  await expect(page.getByRole("img", { name: "0 of 1 left" })).toBeVisible();
  await expect(page.locator(".puzzle-count")).toHaveText("Moves: 1 · shortest known: 1");
  await press("u");
  await expect(page.getByRole("img", { name: "1 of 1 left" })).toBeVisible();
  for (const k of hints.keys()) {
    await button(page, `Hint ${k + 1} of ${hints.length}`).click();
    await expect(page.locator(".puzzle-hints li")).toHaveText(hints.slice(0, k + 1));
  }
  await button(page, "Show a solution").click();
  await finishReplay(page);
  await expect(outcome(page)).toContainText("A replay does not count");
  await expect(page.locator(".puzzle-page > header")).not.toContainText("solved");
  await button(page, "Try it yourself").click();
  await press("nhnnn");
  await page.getByRole("group", { name: "Messages" }).getByRole("button", { name: /^Held/ }).press("Enter");
  await page.getByRole("menuitem", { name: "Deliver" }).press("Enter");
  await expect(outcome(page)).toBeFocused();
  await expect(page.locator(".puzzle-page > header")).toContainText("solved");
});

test("a link replays its solution, and a damaged link says so", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "short-log");
  await solve(page, read("short-log"));
  await button(page, "Copy a link to my solution").click();
  await expect(page.getByText("The link to your solution is copied.")).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.goto(link);
  await expect(outcome(page)).toContainText("This solution takes 1 move", { timeout: 30_000 });
  await page.goto(link.slice(0, -2));
  await expect(page.locator(".puzzle").getByRole("alert")).toContainText(
    "The solution in this link is damaged",
  );
  await expect(button(page, "Deliver")).toBeEnabled();
  await page.goto("/#/learn?puzzle=none");
  await expect(page.getByText("There is no puzzle “none” here.")).toBeVisible();
});

test("a teacher's puzzle opens from a file, and a mistake has its place", async ({ page }) => {
  const choose = (text) =>
    page
      .locator("#learn input[type=file]")
      .setInputFiles({ name: "own.json", mimeType: "application/json", buffer: Buffer.from(text) });
  const text = textOf("typo").replace("The letter that stays", "My own puzzle");
  await page.goto("/#/learn?puzzle");
  await choose(text.replace("strong eventual consistency", "peace"));
  await expect(page.locator("#notices")).toContainText(/own\.json, line \d+, column \d+, at goal\.breaks/);
  await choose(text);
  await expect(page.getByRole("heading", { name: "My own puzzle" })).toBeVisible();
  await page.reload();
  await solve(page, read("typo"));
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test("a finger plays in the picture, and nothing is a barrier", { tag: "@long" }, async ({ page }) => {
    await page.goto("/#/learn?puzzle");
    await expect(page.getByRole("heading", { name: "Puzzles" })).toBeVisible();
    expect(await barriersIn(page)).toEqual([]);
    await page.getByRole("link", { name: read(SAMPLE).title }).tap();
    await expect(button(page, "Deliver")).toBeInViewport({ ratio: 1 });
    await expect(page.locator(".puzzle-task")).toBeInViewport();
    await page.locator(".target.message.selected").tap();
    await page.getByRole("menuitem", { name: "Deliver" }).tap();
    await page.locator('.puzzle [data-node="1"]').tap();
    await page.getByRole("menuitem", { name: "Crash" }).tap();
    await expect(button(page, "Restart")).toBeVisible();
    await button(page, "Hint 1 of 3").tap();
    expect(await barriersIn(page)).toEqual([]);
    await button(page, "Start again").tap();
    await solve(page, read(SAMPLE), (target) => target.tap());
    await expect(outcome(page)).toBeInViewport({ ratio: 0.9 });
    expect(await barriersIn(page)).toEqual([]);
    expect(await page.locator("#learn").evaluate((host) => host.scrollWidth - host.clientWidth)).toBe(0);
  });
});
