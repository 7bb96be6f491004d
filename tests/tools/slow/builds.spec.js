// What an open page does under ./build.sh serve when files change. Cargo is a mock, and the wasm modules are those of www/pkg.
import { expect, test } from "@playwright/test";
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { servedCheckout } from "../served-checkout.js";
import { installed } from "../../common/service-worker.js";

/** @typedef {import("@playwright/test").Page} Page */

/** @type {Awaited<ReturnType<typeof servedCheckout>>} */
let served;
let address = "";
test.beforeEach(async () => {
  test.slow();
  served = await servedCheckout({ hasRealModules: true });
  address = await served.start("first one");
});
test.afterEach(() => served.remove());

const finishDraft = () => served.finish("one");
const file = (/** @type {string} */ path) => join(served.root, path);

/** Opens a ready scenario and pauses it. Returns the number of its events so far. @param {Page} page */
async function openRun(page) {
  await page.goto(`${address}#/raft?lesson=leader-crash`);
  await page.waitForFunction(() => window.synod?.player?.sim, null, { timeout: 120_000 });
  return page.evaluate(() => {
    window.synod.player.pause();
    window.synod.player.seek(900);
    return window.synod.player.position;
  });
}

/** @param {Page} page @param {() => unknown} change @param {number} position */
async function expectReloadWithRun(page, change, position) {
  await Promise.all([page.waitForEvent("load"), change()]);
  await page.waitForFunction(
    (at) => window.synod?.player?.sim && window.synod.player.position === at,
    position,
    { timeout: 60_000 },
  );
}

/** @param {Page} page @param {number} position that of the run on the page */
async function expectEditsToShow(page, position) {
  await page.evaluate(() => Object.assign(window, { isFirstLoad: true }));
  appendFileSync(file("www/app/base.css"), "#headline { word-spacing: 7px; }");
  await expect(page.locator("#headline")).toHaveCSS("word-spacing", "7px");
  expect(await page.evaluate(() => "isFirstLoad" in window)).toBe(true);

  const scenario = file("www/content/scenarios/raft/leader-crash.json");
  const renamed = JSON.stringify({ ...JSON.parse(readFileSync(scenario, "utf8")), title: "Edited title" });
  await expectReloadWithRun(page, () => writeFileSync(scenario, renamed), position);
  expect(await page.evaluate(() => window.synod.player.sim.scenario().title)).toBe("Edited title");

  // The user has changed this run, so no ready scenario describes it.
  const changed = await page.evaluate(() => {
    window.synod.player.apply({ do: "crash", node: 0 });
    window.synod.player.pause();
    return window.synod.player.position;
  });
  const script = () => page.evaluate(() => window.synod.player.sim.scenario().script);
  const before = await script();
  const edit = () =>
    appendFileSync(file("www/run/player/player.js"), "document.body.dataset.edited = 'yes';");
  await expectReloadWithRun(page, edit, changed);
  await expect(page.locator("body")).toHaveAttribute("data-edited", "yes");
  expect(await script()).toEqual(before);
}

/** @param {Page} page @param {number} position that of the run on the page */
async function expectErrorsToShow(page, position) {
  served.save("broken");
  (await served.compiler("raft broken")).end(false);
  const later = await page.context().newPage();
  await later.goto(`${address}#/playlist`);
  for (const tab of [page, later])
    await expect(tab.locator("#notices")).toContainText("The build has failed.");
  await later.close();
  served.save("two");
  await expectReloadWithRun(page, () => served.finishEdit("two"), position);
  await expect(page.locator("#notices")).not.toContainText("failed");

  const overlay = page.locator("vite-error-overlay");
  for (const path of ["www/run/player/player.js", "www/content/scenarios/raft/prevote.json"]) {
    const good = readFileSync(file(path));
    appendFileSync(file(path), "const = ;");
    await expect(overlay).toContainText(path);
    await expectReloadWithRun(page, () => writeFileSync(file(path), good), position);
    await expect(overlay).toHaveCount(0);
  }
}

test("errors show until they are fixed, edits show, and the run stays on screen", async ({ page }) => {
  await finishDraft();
  const position = await openRun(page);
  await expectErrorsToShow(page, position);
  await expectEditsToShow(page, position);
});

test("the start page, Raft and the editor need only the first modules, and the other systems the next", async ({
  page,
}) => {
  const open = async (/** @type {string} */ name) => {
    await page.goto(`${address}#/${name}`);
    await page.waitForFunction(
      (name) => window.synod.player?.info.name === name && window.synod.player.sim,
      name,
    );
  };
  writeFileSync(file("hold"), "");
  await page.goto(address, { waitUntil: "commit" });
  await expect(page.locator("#notices")).toContainText("still being built. ");
  rmSync(file("hold"));
  await expect(page.locator("#home svg text").first()).toBeVisible();
  await open("raft");
  await page.goto(`${address}#/editor`);
  await page.waitForFunction(() => window.synod.editor?.view);
  await expect(page.locator("#notices")).toBeEmpty();
  await served.finish("one", ["commit"]);
  for (const name of ["paxos", "pbft", "kv", "locks", "sequence"]) await open(name);
});

test("a late module, workers, the sandbox and a teacher's new exercise work without a reload by Vite", async ({
  page,
}) => {
  let loads = 0;
  page.on("load", () => loads++);
  await page.goto(`${address}#/histories`, { waitUntil: "commit" });
  await expect(page.locator("#notices")).toContainText("still being built: 3 of 40 crates (serde)");
  await served.finish("one", ["commit", "check", "clocks"]);
  await expect(page.locator("#histories h1")).toHaveText("Not linearizable", { timeout: 120_000 });
  await expect(page.locator("#notices")).toBeEmpty();
  await page.evaluate(() => (location.hash = "#/experiments?question=rules"));
  await expect(page.locator("#experiment-chart svg a").first()).toBeVisible({ timeout: 120_000 });
  await page.evaluate(() => (location.hash = "#/exercises"));
  const check = page.locator(".exercise-checks li").first();
  await expect(check).toContainText("There was no answer to", { timeout: 120_000 });
  expect(loads).toBe(1);
  mkdirSync(file("exercises"));
  writeFileSync(file("exercises/index.json"), '[{ "id": "mirror", "title": "Mirror" }]');
  await expect(async () => {
    await page.locator("#exercise-menu").click();
    await expect(page.getByRole("menuitem", { name: "Mirror" })).toBeVisible({ timeout: 1000 });
  }).toPass();
});

test.describe(() => {
  test.use({ serviceWorkers: "allow" });

  test("after the optimised build the page opens without the server @long", async ({ page }) => {
    await finishDraft();
    await openRun(page);
    (await served.compiler("quick one")).end();
    await served.printed("The optimised build is ready.");
    await expect(page.locator("#notices")).toContainText("The optimised build is ready.");
    await installed(page);
    await served.stop();
    await expect(page.locator("#notices")).toContainText("The server has stopped.");
    await page.reload();
    await page.waitForFunction(() => window.synod?.player?.sim);
    await page.evaluate(() => (location.hash = "#/editor"));
    await page.waitForFunction(() => window.synod.editor?.view);
    await expect(page.locator("#notices")).toBeEmpty();
  });
});
