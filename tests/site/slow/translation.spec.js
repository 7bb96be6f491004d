// The page under a browser's translation.
import { expect, test } from "@playwright/test";
import { failOnErrors, openOwn } from "../../common/runs.js";
import { visit } from "../states.js";
import { translate } from "../translators.js";

failOnErrors();

const press = (page, name) => page.getByRole("button", { name }).first().click();
const frames = (page, count) =>
  page.evaluate(async (left) => {
    while (left--) await new Promise(requestAnimationFrame);
  }, count);
const wordsOf = async (page) => (await page.locator("body").innerText()).replace(/\s+/g, "").toUpperCase();

/** Addresses, and the buttons to press there. */
const VISITS = {
  "raft?cluster=own": [/^write$/i, /next step/i, /next step/i, /about this run/i, /next step/i, /^undo/i],
  "paxos?lesson=two-proposers": [/next step/i, /next step/i, /^back/i, /^share/i],
};

for (const browser of ["Chrome", "Firefox"]) {
  for (const [address, buttons] of Object.entries(VISITS))
    test(`translated as in ${browser}, ${address} says the same as in English`, async ({ page, context }) => {
      const english = await context.newPage();
      for (const each of [english, page]) {
        await each.goto(`./#/${address}`);
        await expect(each.locator("#stage [data-node]").first()).toBeVisible();
      }
      for (const name of buttons) {
        await page.evaluate(translate, browser);
        for (const each of [english, page]) await press(each, name).then(() => frames(each, 2));
        await expect(async () => expect(await wordsOf(page)).toBe(await wordsOf(english))).toPass({
          timeout: 30_000,
        });
      }
    });

  test(`translated as in ${browser}, the start page goes on to its next task`, async ({ page }) => {
    await visit(page, "home");
    await page.evaluate(translate, browser);
    await press(page, /^write$/i);
    await expect(page.locator(".step-task")).toHaveText("One copy is not enough.");
    await expect(page.locator(".step-text")).toHaveText(/^While only one node has your value in its log,/);
  });
}

test("while time passes, no text that stands is written again", async ({ page }) => {
  await openOwn(page, "raft");
  await press(page, /^play$/i);
  await expect(page.getByRole("button", { name: "Pause", exact: true })).toBeVisible();
  await frames(page, 5);
  const before = await page.evaluate(translate, "Chrome");
  expect(before.join()).toContain("Pause");
  await frames(page, 30);
  const after = await page.evaluate(translate, "Chrome");
  expect(after.filter((text) => before.includes(text) || /\d ms$/.test(text))).toEqual([]);
});

test("code and the user's text are not translated, but the sentences around them are", async ({ page }) => {
  await visit(page, "recording");
  await page.evaluate(translate, "Chrome");
  await expect(page.locator("#recording")).toContainText("synod test RUNS A PROGRAM");
  await visit(page, "editor");
  const text = page.locator("#editor .cm-content").first();
  await text.fill("my own words");
  await page.evaluate(translate, "Chrome");
  await expect(text).toHaveText("my own words");
  await openOwn(page, "sequence");
  const replica = page.locator(".replica-text").first();
  await replica.locator("textarea").fill("tea");
  await expect(replica).toContainText("tea");
  await page.evaluate(translate, "Chrome");
  await expect(replica).toContainText("tea");
});
