// Raft in a real browser: one's own cluster, from the first write to a reload.
import { expect, test } from "@playwright/test";
import { button } from "../common/controls.js";
import {
  chooseMore,
  chooseOnNode,
  failOnErrors,
  openDetails,
  openRun,
  openPseudocode,
} from "../common/runs.js";
import { LAPTOP, node, reload, state, you } from "./page.js";

failOnErrors();
test.use({ viewport: LAPTOP, reducedMotion: "reduce" });

test("write a value in one's own cluster, follow it, undo a crash, reload and start again", async ({
  page,
}) => {
  await page.goto("./");
  await page.getByRole("link", { name: "Playground", exact: true }).click();
  await expect(page).toHaveURL(/#\/raft\?cluster=own$/);
  await expect(page.locator("#scenarios")).toHaveText("Scenarios");
  await page.locator("#stage").getByLabel("Value").fill("77");
  await button(page, "Write").click();
  await expect(page.locator("#headline")).toContainText("x = 77");
  await openPseudocode(page);
  const lit = new Set();
  for (let presses = 0; !/77: ok/.test(await you(page).getAttribute("aria-label")); presses++) {
    expect(presses).toBeLessThan(10);
    const before = await page.locator("#headline").textContent();
    await page.locator("#transport .next").click();
    await expect(page.locator("#headline")).not.toHaveText(before);
    for (const line of await page.locator("#side .lit").allTextContents()) lit.add(line);
  }
  expect(lit.size).toBeGreaterThan(1);

  const written = await state(page);
  await chooseOnNode(page, 1, "Crash");
  await expect(node(page, 1)).toHaveAttribute("aria-label", /crashed/);
  // A text field keeps its own undo.
  await page.locator("#stage").getByLabel("Value").press("ControlOrMeta+z");
  expect(await state(page)).not.toEqual(written);
  await page.locator("#headline").click();
  await page.keyboard.press("ControlOrMeta+z");
  expect(await state(page)).toEqual(written);
  await page.keyboard.press("ControlOrMeta+Shift+z");
  await expect(node(page, 1)).toHaveAttribute("aria-label", /crashed/);
  await button(page, "Undo").click();
  expect(await state(page)).toEqual(written);

  await reload(page);
  expect(await state(page)).toEqual(written);
  await expect(you(page)).toHaveAttribute("aria-label", /77: ok/);
  await chooseMore(page, "Start again");
  await expect(you(page)).not.toHaveAttribute("aria-label", /77/);
});

test("of two leaders, the table of the logs marks the one with the later term", async ({ page }) => {
  await openRun(page, "raft?lesson=minority-leader&step=second-leader");
  await openDetails(page, "Tables");
  await expect(page.locator('th:has([title="leader"])')).toHaveText("2");
});
