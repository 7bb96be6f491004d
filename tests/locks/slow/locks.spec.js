// The lock manager's page, used as a person would: make a deadlock and see its victim, crash the leader
// while a hundred wait, put a holder to sleep.
import { expect, test } from "@playwright/test";
import { failOnErrors, openLesson, openOwn, seek } from "../../common/runs.js";

failOnErrors();

/** @type {(page: import("@playwright/test").Page, lesson?: string, ms?: number) => Promise<void>} */
const open = (page, lesson, ms) => openLesson(page, "locks", lesson, ms);

/**
 * The leader's table of locks.
 * @param {import("@playwright/test").Page} page
 */
const table = (page) =>
  page.evaluate(() => {
    const { simulation, player } = window.synod;
    const leader = player
      .frame()
      .everyNode()
      .find((/** @type {any} */ node) => node.role === "leader" && node.status === "up");
    return leader ? simulation.node(leader.id).view.machine : null;
  });

test("a hundred wait, the leader crashes, and they keep their order", async ({ page }) => {
  await open(page, "herd", 700);
  await expect(page.locator(".queue li")).toHaveCount(12);
  await expect(page.locator(".queue")).toContainText(/and \d\d more/);
  const before = (await table(page))?.locks[0];
  expect(before.waiting).toBeGreaterThan(50);
  const line = [...before.holders, ...before.queue].map((/** @type {any} */ each) => each.client);
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await expect(page.locator("#headline")).toHaveText("You crashed node 0");
  await seek(page, 4000);
  const after = (await table(page))?.locks[0];
  const rest = [...after.holders, ...after.queue].map((/** @type {any} */ each) => each.client);
  const served = line.indexOf(rest[0]);
  expect(served).toBeGreaterThan(0);
  // Those that still stand where they stood; behind them those that asked again.
  const still = line.slice(served);
  expect(rest.slice(0, still.length)).toEqual(still);
});

test("a holder that slept is refused by its token, and without a fence writes", async ({ page }) => {
  await open(page, "sleeper", 1200);
  const diagram = page.locator("#diagram");
  await expect(diagram).toContainText("client 0 still thinks it holds a");
  await expect(page.getByRole("button", { name: "Resume client 0" })).toBeVisible();
  await seek(page, 1390);
  await expect(diagram).toContainText("newest token seen 2");
  await expect(diagram).toContainText("client 0's write with token 1");
  await open(page, "sleeper-unfenced", 1390);
  await expect(diagram).not.toContainText("last rejected");
  expect((await table(page))?.resources[0].value).toBe(11);
});

test("a client is put to sleep from the diagram, with the keyboard", async ({ page }) => {
  await open(page, "sleeper", 300);
  const button = page.getByRole("button", { name: "Pause client 0" });
  await button.focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("button", { name: "Resume client 0" })).toBeVisible();
  await expect(page.locator("#diagram")).toContainText("paused");
});

test("a scenario that is opened by its address is in sight among the others", async ({ page }) => {
  await open(page, "clock-skew");
  await page.locator("#scenarios").click();
  await expect(page.locator("#gallery [aria-current]").first()).toBeInViewport({ ratio: 1 });
});

test("a client's menu asks for any lock, on any terms", async ({ page }) => {
  await openOwn(page, "locks");
  await page.locator('#stage [data-client="0"]').press("Enter");
  await page.getByRole("menuitem", { name: "Another request…" }).click();
  await page.getByLabel("Kind of request").selectOption("try to share");
  await page.getByLabel("Lock", { exact: true }).fill("mine");
  await page.getByLabel(/^Time to live/).fill("5000");
  await page.getByRole("button", { name: "Send" }).click();
  await seek(page, 300);
  const { locks, sessions } = await table(page);
  expect([locks[0].name, locks[0].holders[0].mode, sessions[0].ttl_ms]).toEqual(["mine", "shared", 5000]);
  await expect(page.getByRole("button", { name: "Release mine" })).toBeVisible();
});

test("a client that waits is put to sleep from the queue, and from the stage its clock is set", async ({
  page,
}) => {
  await open(page, "client-failure", 390);
  await page.locator(".queue").getByRole("button", { name: "Client 1" }).click();
  await page.getByRole("menuitem", { name: "Pause it" }).click();
  await expect(page.locator(".queue")).toContainText("paused");
  const card = page.locator('#stage [data-client="1"]');
  await expect(card).toHaveAttribute("aria-label", "Client 1, paused");
  await page.locator('#stage [data-client="2"]').click();
  await page.getByRole("menuitem", { name: "More" }).click();
  await page.getByRole("menuitem", { name: "Run its clock 50% slower" }).click();
  // The same by keys.
  await page.locator("#headline").click();
  await page.keyboard.press("k");
  await page.getByRole("menuitem", { name: /^Client 1/ }).press("Enter");
  await page.getByRole("menuitem", { name: "Resume" }).press("Enter");
  await expect(card).toHaveAttribute("aria-label", "Client 1");
  const script = await page.evaluate(() => window.synod.simulation.scenario().script ?? []);
  const done = script.filter((/** @type {any} */ entry) => entry.at_ms === 390);
  expect(done.map((/** @type {any} */ entry) => [entry.do, entry.client])).toEqual([
    ["pause_client", 1],
    ["skew_client", 2],
    ["resume_client", 1],
  ]);
});
