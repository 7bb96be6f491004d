// What the page does where its code does not arrive, and where the browser is too old.
import AxeBuilder from "@axe-core/playwright";
import { expect, test } from "@playwright/test";
import { longUnless } from "../../common/long.js";
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { chooseProtocol, openOwn } from "../../common/runs.js";

test("a page whose code cannot be fetched says so, and a reload brings it with the run that was open", async ({
  page,
}) => {
  await page.goto("./#/raft?lesson=leader-crash");
  await page.waitForFunction(() => window.synod?.player?.sim);
  const position = await page.evaluate(() => {
    window.synod.player.pause();
    window.synod.player.seek(900);
    return window.synod.player.position;
  });
  await page.route(/editor-[^/]*\.js$/, (route) => route.abort());
  await page.getByRole("link", { name: "Editor", exact: true }).click();
  const missing = page.locator("#editor .missing");
  await expect(missing).toContainText("Editor could not be loaded");
  await page.unroute(/editor-[^/]*\.js$/);
  await missing.getByRole("button", { name: "Reload the page" }).click();
  await page.waitForFunction(() => window.synod?.editor?.view);
  await expect(missing).toHaveCount(0);
  await page.evaluate(() => (location.hash = "#/raft"));
  await expect
    .poll(() => page.evaluate(() => window.synod.player?.sim && window.synod.player.position))
    .toBe(position);
});

test("a protocol whose code could not be fetched comes at the next try, without a reload", async ({
  page,
}) => {
  await page.goto("./#/raft");
  await page.waitForFunction(() => window.synod?.player?.sim);
  await page.route("**/pkg/kv.js*", (route) => route.abort());
  await chooseProtocol(page, "Key-value store");
  await expect(page.locator("#notices")).toContainText("cannot be fetched");
  await page.unroute("**/pkg/kv.js*");
  await chooseProtocol(page, "Key-value store");
  await page.waitForFunction(() => window.synod.player.info.name === "kv");
});

const gzippedSize = (paths) =>
  paths.reduce(
    (sum, path) => sum + gzipSync(readFileSync(`${process.env.SYNOD_DIST ?? "dist"}${path}`)).length,
    0,
  );

const PROFILE = process.env.SYNOD_PROFILE;
/**
 * The budget is for the published modules. The profile `release` optimises Raft's neither at link time nor for size, so it is
 * larger by these bytes. After a change of a profile, compare what this test prints for `build` and for `build local`.
 */
const UNOPTIMISED_BYTES = PROFILE === "published" ? 0 : 66_000;

test(
  "one's own cluster plays a write after few requests, and at most 790 KB gzipped",
  longUnless(PROFILE !== "published"),
  async ({ page }) => {
    /** @type {string[]} */
    const paths = [];
    page.on("request", (request) =>
      paths.push(new URL(request.url()).pathname.replace(/\/$/, "/index.html")),
    );
    await openOwn(page, "raft");
    await page.locator("#stage").getByLabel("Value").fill("77");
    await page.getByRole("button", { name: "Write", exact: true }).click();
    await page.getByRole("button", { name: "Play", exact: true }).click();
    await expect(page.locator('#stage [data-client][aria-label*="77: ok"]').first()).toBeAttached();
    expect(paths.length, paths.join("\n")).toBeLessThanOrEqual(24);
    expect(paths).toContain("/pkg/raft_bg.wasm");
    expect(paths.filter((path) => path.endsWith(".woff2"))).toHaveLength(2);
    const bytes = gzippedSize(paths);
    console.log(`One's own Raft cluster: ${bytes} bytes gzipped, in ${paths.length} requests`);
    // The modules of `serve` are far larger.
    if (PROFILE !== "quick") expect(bytes).toBeLessThanOrEqual(790_000 + UNOPTIMISED_BYTES);
  },
);

test("the start page fetches only Raft's core, and at most 352 KB gzipped beside it", async ({ page }) => {
  const paths = [];
  page.on("request", (request) => paths.push(new URL(request.url()).pathname.replace(/\/$/, "/index.html")));
  await page.goto("./");
  await expect(page.locator("#home [data-node]")).toHaveCount(3);
  expect(paths.filter((path) => path.endsWith(".wasm"))).toEqual(["/pkg/raft_bg.wasm"]);
  const bytes = gzippedSize(paths.filter((path) => !path.startsWith("/pkg/")));
  console.log(`The start page without its core: ${bytes} bytes gzipped`);
  expect(bytes).toBeLessThanOrEqual(352_000);
});

test("one's own cluster needs no ready scenario, and its gallery fetches them", async ({ page }) => {
  await page.route("**/lessons/raft/all.json", (route) => route.abort(), { times: 1 });
  await openOwn(page, "raft");
  await page.locator("#scenarios").click();
  await expect(page.locator("#gallery").getByRole("alert")).toContainText("could not be loaded");
  await page.keyboard.press("Escape");
  await page.locator("#scenarios").click();
  await page.locator('#gallery [data-lesson="leader-crash"]').click();
  await expect(page).toHaveURL(/raft\?lesson=leader-crash/);
});

test("a view is fetched with its protocol, and the page says so if that fails", async ({ page }) => {
  await page.route(/\/kv-\w+\.js$/, (route) => route.abort());
  await page.goto("./#/raft");
  await page.waitForFunction(() => window.synod?.player?.sim);
  await chooseProtocol(page, "Key-value store");
  await expect(page.locator("#notices")).toContainText(
    "Key-value store cannot be fetched. Check the connection",
  );
  await expect(page).toHaveURL(/#\/raft/);
});

test("scenarios that could not be fetched come at the next try", async ({ page }) => {
  await page.route("**/lessons/paxos/all.json", (route) => route.abort(), { times: 1 });
  await page.goto("./#/paxos");
  await expect(page.locator("#notices")).toContainText("The scenarios of Paxos could not be loaded");
  await page.goto("./#/paxos");
  await page.getByRole("button", { name: "About this run", exact: true }).click();
  await expect(page.locator("#about .rules")).toBeVisible();
});

test("a file of the scenarios that is missing or damaged is named", async ({ page }) => {
  await page.route("**/lessons/paxos/all.json", (route) => route.fulfill({ status: 404 }));
  await page.route("**/lessons/raft/all.json", (route) => route.fulfill({ body: "{" }));
  await page.goto("./#/paxos");
  await expect(page.locator("#notices")).toContainText("The file lessons/paxos/all.json is missing.");
  await page.goto("./#/raft");
  await expect(page.locator("#notices")).toContainText("The file lessons/raft/all.json is not valid JSON.");
});

test("a scenario whose protocol arrives late does not replace the one that was chosen since", async ({
  page,
}) => {
  await page.goto("./#/raft");
  await page.waitForFunction(() => window.synod?.player?.sim);
  let release = () => {};
  const released = new Promise((resolve) => (release = () => resolve(null)));
  await page.route("**/pkg/kv.js*", (route) => released.then(() => route.continue()));
  const asked = page.waitForRequest("**/pkg/kv.js*");
  const loaded = page.evaluate(() => window.synod.load({ protocol: "kv" }).catch(String));
  await asked;
  await chooseProtocol(page, "Paxos");
  await expect(page).toHaveURL(/paxos\?lesson/);
  release();
  expect(await loaded).toContain("you went to another page");
  expect(await page.evaluate(() => window.synod.player.info.name)).toBe("paxos");
});

test("an old browser shows which ones the page works in", async ({ page }) => {
  await page.goto("./");
  await expect(page.locator(".old-browser")).toHaveCount(0);
  await page.addInitScript(() => Reflect.deleteProperty(String.prototype, "toWellFormed"));
  await page.reload();
  await expect(page.locator(".old-browser")).toContainText("Firefox from 125");
  const { passes, violations, incomplete } = await new AxeBuilder({ page })
    .include(".old-browser button")
    .withRules("color-contrast")
    .analyze();
  expect([passes.length, violations, incomplete]).toEqual([1, [], []]);
  await page.getByRole("button", { name: "Try it anyway" }).click();
  await expect(page.locator(".old-browser")).toHaveCount(0);
});

test("while a system loads, the page says so, and does not show the previous one", async ({ page }) => {
  await openOwn(page, "raft");
  const request = new Promise((resolve) => page.route("**/pbft_bg.wasm", resolve));
  await page.getByRole("link", { name: "Synod" }).click();
  await page.getByRole("link", { name: "PBFT" }).click();
  await expect(page.locator("#loading")).toHaveText("Loading PBFT…");
  for (const part of ["#headline", "#stage"]) await expect(page.locator(part)).toBeHidden();
  await (await request).continue();
  await expect(page.locator("#watch")).toHaveText(/^PBFT .* keeps one order .* Write, or click/);
  await expect(page.locator("#stage")).toBeVisible();
  await expect(page.locator("#loading")).toBeEmpty();
});
