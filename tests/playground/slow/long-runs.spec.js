// However a long run opens, no single call simulates much of it.
import { expect, test } from "@playwright/test";
import { packRun } from "../../../www/run/links/share.js";
import { failOnErrors, openOwn } from "../../common/runs.js";

failOnErrors();

const END_MS = 20_000;
const scenario = { version: 4, protocol: "raft", nodes: 9, seed: 5, clients: { count: 2 }, until_ms: END_MS };

/** From now on, notes the longest time that one call has newly simulated. Returns a function that reads it. */
async function watchStrides(page) {
  await page.evaluate(() => {
    const prototype = Object.getPrototypeOf(window.synod.player.simulation);
    window.longestStride = 0;
    for (const name of ["seek_ms", "advance_ms"]) {
      const move = prototype[name];
      prototype[name] = function (ms) {
        const before = this.end_ms;
        move.call(this, ms);
        window.longestStride = Math.max(window.longestStride, this.end_ms - before);
      };
    }
  });
  return () => page.evaluate(() => window.longestStride);
}

const WAYS = {
  "a link that looks ahead": [(run) => `raft?run=${run}`, () => window.synod.player.end],
  "an embedded run": [(run) => `embed?run=${run}`, () => window.synod.embed?.scene.player?.end],
  "a comparison": [(run) => `compare?left=${run}&right=${run}`, () => window.synod.compare?.clock?.end],
};

for (const [way, [routeOf, endOf]] of Object.entries(WAYS))
  test(`${way} opens in slices`, async ({ page }) => {
    await openOwn(page, "raft");
    const longest = await watchStrides(page);
    await page.goto(`./#/${routeOf(await packRun({ scenario, position: 0, now_ms: 0, ahead_ms: END_MS }))}`);
    await expect.poll(() => page.evaluate(endOf), { timeout: 60_000 }).toBeGreaterThanOrEqual(END_MS);
    expect(await longest()).toBeLessThan(END_MS / 10);
  });

test("a stored cluster opens in slices in a new tab, and so does another size of it", async ({
  page,
  context,
}) => {
  await openOwn(page, "raft");
  await page.evaluate((ms) => {
    const { session } = window.synod.page;
    session.pauseAt(ms);
    session.act({ do: "crash", node: 1 });
  }, END_MS);
  await page.goto("./#/work");
  await expect(page.getByText("Your own cluster").filter({ visible: true }).first()).toBeVisible();
  const tab = await context.newPage();
  await tab.goto("./#/raft?cluster=new");
  await tab.waitForFunction(() => window.synod?.player?.sim);
  const longest = await watchStrides(tab);
  await tab.goto("./#/raft?cluster=own");
  await tab.waitForFunction((ms) => window.synod.player.now >= ms, END_MS);
  await tab.evaluate(() => window.synod.page.session.changeSetup({ nodes: 21 }));
  await tab.waitForFunction(() => window.synod.player.scenario.nodes === 21);
  await expect(tab.locator("#stage [data-node='20']").first()).toBeAttached();
  expect(await longest()).toBeLessThan(END_MS / 10);
});
