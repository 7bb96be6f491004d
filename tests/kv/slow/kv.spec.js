// The key-value store's page, used as a person would: make a conflict, see it, and resolve it with a
// function of one's own, which can reach nothing and hold up nobody.
import { expect, test } from "@playwright/test";
import { failOnErrors, openOwn, tryIt } from "../../common/runs.js";
import { RESOLVE, open, resolveWith, themes, values } from "../page.js";

failOnErrors();

test("a resolver that hangs is stopped, and the versions stay", async ({ page }) => {
  await open(page, "two-themes", 700);
  await resolveWith(page, "function resolve() { for (;;); }");
  await expect(page.getByRole("alert").filter({ hasText: "did not return within 1 second" })).toBeVisible();
  await expect(page.getByText("The versions stay as they were")).toBeVisible();
  await expect.poll(() => page.workers().length).toBe(0);
  expect(await page.locator("iframe").count()).toBe(0);
  expect(await values(page, "config")).toEqual([themes, themes]);
  // The page is alive, and another resolver is as welcome as ever.
  await resolveWith(page, "const resolve = (versions) => versions[0].value;");
  await page.waitForFunction(() => window.synod.simulation.node(0).view.keys[0].values.length === 1);
});

test("a resolver that throws, or returns nonsense, gets an error message, and the versions stay", async ({
  page,
}) => {
  await open(page, "two-themes", 700);
  for (const [code, words] of [
    ['function resolve() { throw new RangeError("no idea"); }', "RangeError: no idea"],
    ["function resolve() {}", "returned nothing"],
    ["function resolve() { return () => 1; }", "returned nothing"],
    ["function resolve() { const a = {}; a.a = a; return a; }", "circular"],
    ["function resolve() { return 1.5; }", "it returned 1.5"],
    ["function resolve() { return [[1]]; }", "it returned [[1]]"],
    ['function resolve() { return "x".repeat(5000); }', "a value of 5000 bytes"],
    ["function other() { return 1; }", "there is no function resolve"],
    ["function resolve( {", "SyntaxError"],
    ["async function resolve() { await new Promise(() => {}); }", "did not return within 1 second"],
  ]) {
    await resolveWith(page, code);
    await expect(page.locator("dialog .wrong")).toContainText(words);
    expect(await values(page, "config")).toEqual([themes, themes]);
  }
});

test("a resolver reaches no network, no storage and no page", async ({ page }) => {
  await open(page, "two-themes", 700);
  /** @type {string[]} */
  const asked = [];
  page.on("response", (response) => {
    if (!/^(blob|data|about):|\/sandbox\.html$/.test(response.url())) asked.push(response.url());
  });
  const origin = new URL(page.url()).origin;
  for (const [code, words] of [
    [`async function resolve() { return (await fetch("${origin}/index.html")).status; }`, "Failed to fetch"],
    [`function resolve() { importScripts("${origin}/main.js"); return 1; }`, "NetworkError"],
    [
      `function resolve() { const x = new XMLHttpRequest(); x.open("GET", "${origin}/", false); x.send(); return 1; }`,
      "NetworkError",
    ],
    [
      `async function resolve() { await new Promise((yes, no) => { const s = new WebSocket("${origin.replace("http", "ws")}/"); s.onerror = () => no(new Error("no socket")); s.onopen = yes; }); return 1; }`,
      "no socket",
    ],
    ["function resolve() { return localStorage.length; }", "localStorage is not defined"],
    [
      "async function resolve() { await new Promise((yes, no) => { const r = indexedDB.open('x'); r.onsuccess = yes; r.onerror = no; }); return 1; }",
      "access to the Indexed Database API is denied",
    ],
    ["function resolve() { return document.title; }", "document is not defined"],
    [
      "async function resolve() { return (await import('data:text/javascript,export default 1')).default; }",
      "Failed to fetch dynamically",
    ],
  ]) {
    await resolveWith(page, code);
    await expect(page.locator("dialog .wrong")).toContainText(words);
  }
  expect(asked).toEqual([]);
  expect(await values(page, "config")).toEqual([themes, themes]);
});

for (const [where, size] of Object.entries({
  laptop: { width: 1280, height: 720 },
  phone: { width: 390, height: 844 },
}))
  test(`on a ${where}, two clients make a conflict, and a click on a sibling resolves it`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await openOwn(page, "kv");
    const button = (/** @type {string | RegExp} */ name) =>
      page.getByRole("button", { name, exact: true }).last();
    const finish = () => button(/^Go to the end/).click();
    await button("Put").click();
    await finish();
    if (where === "phone") await button("Clients and nodes").click();
    await page.getByRole(where === "phone" ? "menuitem" : "button", { name: "Add a client" }).click();
    await button("Put").click();
    await finish();
    expect(await values(page, "drink")).toEqual(Array(3).fill(["coffee", "tea"]));
    await button(/sibling “tea” at node 1/).click();
    await page.getByRole("menuitem", { name: "Type a merged value…" }).click();
    await page.getByLabel("Merged value").fill("latte");
    await page.keyboard.press("Enter");
    await finish();
    await expect(page.locator("#headline")).toContainText("drink = latte is confirmed");
    expect(await values(page, "drink")).toEqual(Array(3).fill(["latte"]));
  });

test("what is chosen is what is shown: the key of another scenario, the node of a menu", async ({ page }) => {
  await open(page, "two-themes", 700);
  const key = page.getByLabel("Key to show");
  await expect(key).toHaveValue("config");
  await open(page, "cart-last-writer", 700);
  await expect(key).toHaveValue("cart");
  await tryIt(page);
  const whom = page.locator("#stage").getByLabel("Whom to ask");
  await whom.selectOption({ label: "ask node 0" });
  for (const id of [1, 0, 2]) {
    await page.evaluate((node) => {
      const { session, input } = window.synod.page;
      session.forms.type(`client ${session.player.you}`, "asks", String(node));
      input.focusRequest();
    }, id);
    await expect(whom).toHaveValue(String(id));
  }
});

test("the cone of an event is lit by pointing, and by keys", async ({ page }) => {
  await open(page, "what-came-before", 700);
  await page.evaluate(() => window.synod.page.togglePanel("tables", true));
  await page.locator(".diagram-tabs").getByRole("button", { name: "Lines" }).click();
  const lines = page.locator(".kv-lines");
  await lines.locator(".point.wrote").last().hover();
  await expect(lines.locator(".point.here")).toHaveCount(1);
  await expect(page.locator(".kv-caption")).toContainText("Its writer had read “draft”");
  const past = await lines.locator(".point.past").count();
  expect(past).toBeGreaterThan(2);
  expect(await lines.locator(".point.concurrent").count()).toBeGreaterThan(0);
  await page.mouse.move(5, 5);
  await expect(lines.locator(".point.here")).toHaveCount(0);
  await lines.focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  await expect(lines.locator(".point.here")).toHaveCount(1);
  const before = await page.evaluate(() => window.synod.player.position);
  await page.keyboard.press("Enter");
  await page.waitForFunction((then) => window.synod.player.position < then, before);
});

test("ring, vectors and counts say what they show", async ({ page }) => {
  await open(page, "both-sides-write", 1250);
  const tabs = page.locator(".diagram-tabs");
  await tabs.getByRole("button", { name: "Hash ring" }).click();
  await expect(page.locator(".kv-ring-words")).toContainText("cart is kept by nodes 2, 3 and 0");
  await tabs.getByRole("button", { name: "Node vectors" }).click();
  await expect(page.locator(".kv-vectors .concurrent").first()).toHaveText("concurrent");
  await tabs.getByRole("button", { name: "Counts" }).click();
  await expect(page.locator(".kv-counts")).toContainText("Reads up to date");
  await open(page, "fast-and-stale", 1900);
  await expect(page.locator(".kv-counts")).toContainText("21 stale");
  // Nor is anything said to hold that is not promised.
  await expect(page.locator("#verdict")).not.toContainText("quorum intersection");
  await open(page, "quorums-meet", 1900);
  await expect(page.locator("#verdict")).toContainText(
    "lost, exactness of siblings, strong convergence, quorum",
  );
  await open(page, "cart-last-writer", 1500);
  await expect(page.locator("#verdict")).toContainText(
    "Acknowledged is never lost but to a later timestamp,",
  );
});

test("on a phone the diagram shows, and the resolvers fit their dialog", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, "two-themes", 700);
  await expect(page.locator(".kv-graph")).toBeVisible();
  await page.getByRole("button", { name: RESOLVE }).click();
  const ready = await page.getByLabel("Ready resolvers").boundingBox();
  const dialog = await page.getByRole("dialog").boundingBox();
  expect((ready?.x ?? 0) + (ready?.width ?? 0)).toBeLessThan((dialog?.x ?? 0) + (dialog?.width ?? 0));
});
