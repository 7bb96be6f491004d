// The ways between a run and the board: "Edit position", the runs that the board builds, and "Play from here".
import { expect, test } from "@playwright/test";
import { button } from "../../common/controls.js";
import { chooseMore, chooseOnNode, failOnErrors, openOwn, openRun } from "../../common/runs.js";

failOnErrors();
test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });

const nodeCount = (page) => page.evaluate(() => window.synod.player.scenario.nodes);

test("edit the position of a run, watch a built run through a reload, and return", async ({ page }) => {
  await openRun(page, "raft?lesson=figure-8&step=c-majority");
  await chooseMore(page, "Edit position");
  await expect(page).toHaveURL(/#\/position\?protocol=raft&text=1\+2\+4%0A1\+2%0A1\+2%0A1%0A1\+3/);
  await page.getByText("Show me how").first().click();
  await expect(page.locator("#headline")).toHaveText(/wins term 1/);
  await page.locator("#transport .next").click();
  await page.reload();
  await expect(page.locator("#headline")).toHaveText(/writes entry 1/);
  await button(page, "Back to the position").click();
  await expect(page).toHaveURL(/#\/position\?protocol=raft&text=1\+2\+4/);
});

test("the steps from a position become a lesson without an action", async ({ page }) => {
  await page.goto("./#/position?protocol=raft&text=1+1+3/1+2/1+1+3/1/1+1");
  await button(page, "Play from here").click();
  await expect(page.locator("#transport .next")).toBeVisible();
  await button(page, "Share").click();
  await expect(button(page, "Save as a file")).toBeVisible();
  await expect(button(page, "Make a lesson")).toHaveCount(0);
  await button(page, "Close").click();
  await page.locator("#transport .next").click();
  await button(page, "Share").click();
  await button(page, "Make a lesson").click();
  await button(page, "Save and open").click();
  await expect(page.locator("#steps .steps span")).toHaveText([/Node \d times out/]);
  await button(page, "Share").click();
  await expect(button(page, "Edit the lesson")).toBeVisible();
});

test("a position replaces one's own cluster with a notice that brings it back", async ({ page }) => {
  await openOwn(page, "raft");
  await chooseOnNode(page, 2, "Crash");
  await page.goto("./#/position?protocol=raft&text=1+2/1+2/1/1/-");
  await button(page, "Play from here").click();
  await expect(page).toHaveURL(/#\/raft\?cluster=own&view=logs$/);
  await expect(page.locator("#notices")).toContainText("replaces your earlier Raft cluster");
  expect(await nodeCount(page)).toBe(5);
  await button(page, "Bring it back").click();
  await page.reload();
  await expect(page.locator('#stage [data-node="2"]').first()).toHaveAttribute("aria-label", /crashed/);
  expect(await nodeCount(page)).toBe(3);
});
