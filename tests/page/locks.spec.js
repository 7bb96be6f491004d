// The lock manager's page, used as a person would: make a deadlock and see its victim, crash the leader
// while a hundred wait, put a holder to sleep.
import { expect, test } from "@playwright/test";
import { failOnErrors, openLesson, seek } from "./runs.js";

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

test("a deadlock that one makes is drawn, and its victim named @journey", async ({ page }) => {
  await open(page, "deadlock", 560);
  const [waits, stage] = [page.locator(".locks-waits"), page.locator("#stage")];
  await expect(waits).toContainText("Client 0 waits for client 1, which holds lock b");
  await expect(stage).toContainText("No cycle");
  // Client 1 asks for a before the script lets it.
  await page.getByLabel("Client that asks").fill("1");
  await page.getByLabel("Lock", { exact: true }).fill("a");
  await page.getByRole("button", { name: "Ask", exact: true }).click();
  await seek(page, 620);
  await expect(page.locator("#headline")).toHaveText("Deadlock: the service refuses client 1");
  await expect(stage).toContainText("Cycle broken");
  await expect(stage).toContainText("Victim");
  await expect(waits).toContainText(
    "Last victim: client 1. Client 1 waits for client 0, and client 0 for client 1.",
  );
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
  await expect(page.locator("#headline")).toHaveText("The storage rejects client 0: token 1 is too old");
  await expect(diagram).toContainText("newest token seen 2");
  await expect(diagram).toContainText("client 0's write with token 1");
  await open(page, "sleeper-unfenced", 1390);
  await expect(page.locator("#headline")).not.toHaveText(/rejects/);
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

test("the page warns that a lease is too short to wait with", async ({ page }) => {
  await open(page, "sleeper", 100);
  const ask = async (/** @type {string} */ lease) => {
    await page.getByLabel(/^Time to live/).fill(lease);
    await page.getByRole("button", { name: "Ask", exact: true }).click();
  };
  await ask("600");
  await ask("200");
  const cautions = page.locator(".notice").filter({ hasText: "repeats its request every 500 ms" });
  await expect(cautions).toHaveCount(1);
  await expect(cautions).toContainText("With a lease of 200 ms");
});

test("a lock is asked for in the bar", async ({ page }) => {
  await open(page, "reentrancy", 100);
  await page.getByLabel("Kind of request").selectOption("share");
  await page.getByLabel("Lock", { exact: true }).fill("mine");
  await page.getByRole("button", { name: "Ask", exact: true }).click();
  await seek(page, 140);
  const held = (await table(page))?.locks.find((/** @type {any} */ lock) => lock.name === "mine");
  expect(held.holders[0].mode).toBe("shared");
  await expect(page.locator("#diagram")).toContainText("mine");
});

test("the bar says how long a request waits, and what clients can hold", async ({ page }) => {
  await open(page, "sleeper", 300);
  await page.getByLabel("Kind of request").selectOption("try to share");
  await page.getByLabel("Lock", { exact: true }).fill("mine");
  await page.getByLabel(/^Time to live/).fill("5000");
  await page.getByRole("button", { name: "Ask", exact: true }).click();
  await page.getByLabel("Kind of request").selectOption("acquire");
  await page.getByLabel("Client that asks").fill("2");
  await page.getByLabel("Lock", { exact: true }).fill("mine");
  await page.getByLabel(/^Longest wait/).fill("100");
  await page.getByRole("button", { name: "Ask", exact: true }).click();
  await seek(page, 380);
  const mine = (await table(page))?.locks.find((/** @type {any} */ lock) => lock.name === "mine");
  expect([mine.holders[0].mode, mine.queue[0].client]).toEqual(["shared", 2]);
  await seek(page, 640);
  const then = (await table(page))?.locks.find((/** @type {any} */ lock) => lock.name === "mine");
  expect(then.queue).toEqual([]);
});

test("a client that waits is put to sleep from the queue, and from the stage its clock is set", async ({
  page,
}) => {
  await open(page, "client-failure", 390);
  await page.locator(".queue").getByRole("button", { name: "Client 1" }).click();
  await page.getByRole("menuitem", { name: "Pause" }).click();
  await expect(page.locator(".queue")).toContainText("paused");
  const card = page.locator('#stage [data-client="1"]');
  await expect(card).toHaveAttribute("aria-label", "Client 1, paused");
  await page.locator('#stage [data-client="2"]').click();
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
