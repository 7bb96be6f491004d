// The user chooses sites, and acts on them and on a link: with a mouse, a finger or the keyboard.
import { expect, test } from "@playwright/test";
import { chooseMore, chooseOnNode, failOnErrors, openOwn } from "../../common/runs.js";
import { centre, drag } from "../page.js";

failOnErrors();
test.use({ hasTouch: true, reducedMotion: "reduce" });

const site = (page, name) => page.locator("#stage").getByRole("button", { name: `Site ${name}` });
const item = (page, name) => page.getByRole("menu").getByText(name, { exact: true });
const text = (page) => page.getByRole("list", { name: "The picture as text" });
const headline = (page) => page.locator("h1:visible").first();

async function openSites(page, ...choices) {
  await openOwn(page, "raft");
  for (const choice of choices) {
    await page.locator("#size").click();
    await item(page, choice).click();
  }
}

const PRESSES = {
  mouse: (target) => target.click(),
  finger: (target) => target.tap(),
  keyboard: (target) => target.press("Enter"),
};

for (const [name, press] of Object.entries(PRESSES))
  test(`a ${name} crashes a site, and one undo brings it back`, async ({ page }) => {
    await openSites(page, "Two sites");
    await press(site(page, "East"));
    await press(page.getByRole("menuitem", { name: "Crash the site" }));
    await expect(headline(page)).toHaveText("You crashed the site East");
    await expect(page.locator("#stage .is-crashed")).toHaveCount(2);
    await page.keyboard.press("Control+z");
    await expect(page.locator("#stage .is-crashed")).toHaveCount(0);
  });

test("sites outlast another size and a reload, and a node moves by its menu or by a drag", async ({
  page,
}) => {
  await openSites(page, "Three sites", "5 nodes");
  await expect(page.locator("#size")).toHaveText("5 nodes");
  await chooseOnNode(page, 3, "Move to West");
  await expect(text(page)).toContainText("Site West: nodes 3 and 4.");
  await page.locator("#size").click();
  await expect(page.getByRole("menuitemcheckbox", { name: "Three sites 2 + 1 + 2" })).toBeChecked();
  await page.keyboard.press("Escape");
  const { x, y } = await site(page, "Central").boundingBox();
  await drag(page, await centre(page, 1), { x: x + 5, y: y + 150 });
  await expect(headline(page)).toHaveText("You moved node 1 to Central");
  await page.reload();
  await expect(text(page)).toContainText("Site Central: nodes 1 and 2.");
});

test("a note crosses no site's frame, and a note on the run keeps the bar in one line", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openSites(page, "5 nodes", "Three sites");
  await chooseMore(page, "Traffic");
  await page.evaluate(() => window.synod.page.session.pauseAt(500));
  await site(page, "East").click();
  await page.getByRole("menuitem", { name: /^Cut/ }).click();
  const note = page.locator("#stage svg").getByText(/^Client 1 reaches only/);
  const [words, name] = [await note.boundingBox(), await site(page, "East").boundingBox()];
  const frame = await page.evaluate(() => window.synod.page.input.stage.drawing.sites[0].box);
  expect(words.x + words.width).toBeLessThan(name.x + name.width - frame.width + 8);
  const { height } = await page.locator(".run-status").boundingBox();
  await page.locator("#verdict").evaluate((verdict) => verdict.append("45 notes on this run, or more"));
  expect((await page.locator(".run-status").boundingBox()).height).toBe(height);
});

test("a link's menu slows it, and the form of the links makes it normal again", async ({ page }) => {
  await openSites(page);
  const [a, b] = await Promise.all([1, 2].map((id) => centre(page, id)));
  await page.mouse.click((a.x + b.x) / 2, (a.y + b.y) / 2);
  await item(page, "Slow it by 50 ms").click();
  await expect(page.locator("#stage svg").getByText("Slow: 60 ms")).toBeVisible();
  await chooseMore(page, "Cut links…");
  await page.getByRole("combobox", { name: "Node" }).selectOption("1");
  await page.getByRole("checkbox", { name: "slow between 1 and 2" }).uncheck();
  await expect(page.locator("#stage svg").getByText("Slow: 60 ms")).toHaveCount(0);
});
