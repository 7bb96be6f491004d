// Paxos in a real browser, from the first click to a chosen value.
import { expect, test } from "@playwright/test";
import { failOnErrors, openOwn, seek } from "../common/runs.js";
import { decided, propose } from "./page.js";

failOnErrors();

test("two proposers that are asked by hand come to one value", async ({ page }) => {
  await openOwn(page, "paxos");
  await expect(page.locator("#headline")).toHaveText("Nobody has proposed anything yet");
  await propose(page, "tea", 0);
  await propose(page, "coffee", 2);
  await page.evaluate(() => window.synod.player.seek(15));
  await expect(page.locator("#headline")).toContainText(/propose|prepare/i);
  await seek(page, 1500);
  const values = await decided(page);
  expect(new Set(values).size).toBe(1);
  expect(["tea", "coffee"]).toContain(values[0]);
  await expect(page.locator("#headline")).toContainText(`“${values[0]}” is chosen`);
  // Both clients received the same value.
  const history = await page.evaluate(() => window.synod.simulation.report().history);
  expect(history.map((/** @type {any} */ asked) => asked.result)).toEqual([values[0], values[0]]);
  await expect(page.locator("#verdict")).toContainText("At most one value is chosen");
  // Whoever comes later hears of it.
  await propose(page, "water", 1);
  await seek(page, 2000);
  const late = () => page.evaluate(() => window.synod.simulation.report().history.at(-1));
  await expect.poll(async () => (await late()).result).toBe(values[0]);
  expect(JSON.stringify((await late()).op)).toContain("water");
});
