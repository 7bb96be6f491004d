// Histories of transactions, in their page and in the course.
import { expect, test } from "@playwright/test";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { ring } from "../transaction-histories.js";
import { barriersIn } from "../../common/barriers.js";
import { button } from "../../common/controls.js";
import { failOnErrors } from "../../common/runs.js";

failOnErrors();

const title = (page) => page.locator("#histories h1");
const openFile = (page, text) =>
  page
    .locator("#histories input[type=file]")
    .setInputFiles({ name: "own.txt", mimeType: "text/plain", buffer: Buffer.from(text) });

async function saved(page, label) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, label).click()]);
  return readFileSync(await download.path(), "utf8");
}

test("an anomaly is drawn, judged at another level, and saved", async ({ page }) => {
  await page.goto("./#/histories?lesson=write-skew");
  await expect(title(page)).toHaveText("Not serializable");
  await expect(page.locator(".anomaly svg:visible .anomaly-arrow")).toContainText([
    "does not see",
    "does not see",
  ]);
  await page.getByRole("button", { name: /^Snapshot isolation:/ }).click();
  await expect(page.locator(".history-case")).toContainText("Allowed at the chosen level.");
  await expect(page.getByLabel("Level", { exact: true })).toHaveValue("snapshot-isolation");
  expect(await saved(page, "Save the picture")).toMatch(/^<svg(?![^]*var\()/);
  await openFile(page, await saved(page, "Save the smallest history"));
  await expect(title(page)).toHaveText("Not strict serializable");
  await expect(page.locator(".history-case h2")).toHaveText("Write skew G2-item");
});

test("a reload keeps the chosen level, of an example and of a file, and the next history has its own", async ({
  page,
}) => {
  const level = page.getByLabel("Level", { exact: true });
  const chooseAndReload = async () => {
    await page.getByRole("button", { name: /^Snapshot isolation:/ }).click();
    await expect(page.locator(".history-case")).toContainText("Allowed at the chosen level.");
    await page.reload();
    await expect(level).toHaveValue("snapshot-isolation");
  };
  await page.goto("./#/histories?lesson=write-skew");
  await chooseAndReload();
  await openFile(page, readFileSync("examples/write-skew.edn", "utf8"));
  await expect(title(page)).toHaveText("Not strict serializable");
  await chooseAndReload();
});

test("the folder of a test is judged at its level, and its long keys fit a phone", async ({ page }, info) => {
  const folder = info.outputPath("test");
  mkdirSync(folder);
  writeFileSync(
    `${folder}/history.txt`,
    ring(3, (k) => `${k}<img src=x>${"W".repeat(200)}`),
  );
  writeFileSync(`${folder}/jepsen.log`, "Command line:\nlein run test --consistency-models serializable\n");
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./#/histories");
  await page.getByRole("button", { name: "Your history" }).click();
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    page.getByRole("menuitem", { name: "Open the folder" }).click(),
  ]);
  await chooser.setFiles(folder);
  await expect(title(page)).toHaveText("Not serializable");
  await expect(page.locator(".anomaly li").first()).toContainText("<img src=x>");
  const gaps = await page.locator(".anomaly-step:visible").evaluateAll((steps) =>
    steps.map((step) => {
      const [, key, value] = [...step.querySelectorAll("text")].map((text) => text.getBBox());
      return Math.sign(value.x - key.x - key.width);
    }),
  );
  expect(gaps).toEqual(Array(6).fill(1));
  expect(await page.locator("#histories").evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
});

test("a learner changes a story, and takes it to the page of histories", async ({ page }) => {
  await page.goto("./#/learn?chapter=transactions&step=lost-update");
  const section = page.locator('[data-step="lost-update"]');
  const choose = (name, value) => button(section.getByRole("group", { name }), value).click();
  await expect(section.locator(".story-verdict")).toContainText("Lost update");
  await choose("Bo reads balance", "120");
  await expect(section.locator(".story-order li")).toContainText([/100/, /Ada.*120/s, /Bo.*170/s]);
  await expect(section.locator(".story-standing")).toContainText("without changing what the reads return");
  await button(section, "Show me").click();
  await expect(section.locator(".article-task")).not.toContainText("Done");
  await button(section, "Start again").click();
  await choose("Ada ends", "abort");
  await expect(section.locator(".article-task")).toContainText("Done");
  expect(await barriersIn(page, '[data-step="lost-update"], [data-step="dirty-read"]')).toEqual([]);
  await choose("Ada ends", "commit");
  await button(section, "Open with all tools").click();
  await expect(page.locator(".history-case h2")).toContainText("Lost update");
});
