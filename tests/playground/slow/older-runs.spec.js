// Runs of format version 1 whose meaning depends on a default that has changed.
import { expect, test } from "@playwright/test";
import { pack, unpackRun } from "../../../www/run/links/share.js";
import { failOnErrors, openLesson, seek } from "../../common/runs.js";

failOnErrors();

/** Node 1 stands for election while node 0 leads. It wins only with the earlier default. */
const CHALLENGE = {
  version: 1,
  protocol: "raft",
  nodes: 3,
  until_ms: 560,
  script: [
    { at_ms: 10, do: "timeout", node: 0, timer: "election" },
    { at_ms: 500, do: "timeout", node: 1, timer: "election" },
  ],
};

const linkOf = (scenario) => pack({ link: 1, scenario, position: 0, now_ms: 0 });
const offer = (page) => page.locator(".notice", { hasText: "protect_leader" });

async function roleOfChallenger(page) {
  await seek(page, 560);
  return page.evaluate(() => window.synod.simulation.node(1).view.role);
}

test("an older link plays today's default, offers the other, and is shared as version 2", async ({
  page,
}) => {
  await page.goto(`./#/raft?run=${await linkOf(CHALLENGE)}`);
  await expect(offer(page)).toContainText("It plays with today’s default");
  expect(await roleOfChallenger(page)).toBe("candidate");
  await page.getByRole("button", { name: "Use the earlier default" }).click();
  await expect(offer(page)).toHaveCount(0);
  expect(await roleOfChallenger(page)).toBe("leader");
  const link = await page.evaluate(() => window.synod.link());
  const { scenario } = await unpackRun(link.split("run=")[1]);
  expect([scenario.version, scenario.options.protect_leader]).toEqual([2, false]);
});

test("an older file plays the default that its expectations need, and says so", async ({ page }) => {
  await openLesson(page, "raft", "slow-follower-snapshot");
  await expect(offer(page)).toHaveCount(0);
  const expects = { ...CHALLENGE, expect: { milestones: [{ kind: "elected", node: 1 }] } };
  await page.evaluate((scenario) => window.synod.load(scenario), expects);
  await expect(offer(page)).toContainText("Its expected results need the earlier default");
  expect(await roleOfChallenger(page)).toBe("leader");
});

test("embedded runs, comparisons and histories offer the other default too", async ({ page }) => {
  const run = await linkOf(CHALLENGE);
  const later = await pack({ link: 1, scenario: CHALLENGE, position: 0, now_ms: 560 });
  for (const route of [`embed?run=${run}`, `compare?left=${run}&right=${run}`, `histories?run=${later}`]) {
    await page.goto(`./#/${route}`);
    await page.getByRole("button", { name: "Use the earlier default" }).click();
    await expect(offer(page)).toHaveCount(0);
  }
});
