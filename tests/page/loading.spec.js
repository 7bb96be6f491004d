// What the page does where its code does not arrive, where the browser is too old, and where there is a new build.
import { expect, test } from "@playwright/test";
import { EVENTS, HEAD, Pages } from "../../tools/live.js";
import { serveFolder } from "../../tools/serve.js";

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
  await page.getByRole("link", { name: "Texts", exact: true }).click();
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
  await page.getByRole("link", { name: "Key-value" }).click();
  await expect(page.locator("#notices")).toContainText("cannot be fetched");
  await page.unroute("**/pkg/kv.js*");
  await page.getByRole("link", { name: "Key-value" }).click();
  await page.waitForFunction(() => window.synod.page.info.name === "kv");
});

test("a run opens with few requests", async ({ page }) => {
  /** @type {string[]} */
  const requests = [];
  page.on("request", (request) => requests.push(request.url()));
  await page.goto("./#/raft");
  await page.waitForFunction(() => window.synod?.player?.sim);
  expect(requests.length, requests.join("\n")).toBeLessThan(20);
});

test("a view is fetched with its protocol, and the page says so if that fails", async ({ page }) => {
  await page.route(/\/kv-\w+\.js$/, (route) => route.abort());
  await page.goto("./#/raft");
  await page.waitForFunction(() => window.synod?.player?.sim);
  await page.getByRole("link", { name: "Key-value" }).click();
  await expect(page.locator("#notices")).toContainText("Key-value cannot be fetched. Check the connection");
  await expect(page).toHaveURL(/#\/raft/);
});

test("scenarios that could not be fetched come at the next try", async ({ page }) => {
  await page.route("**/points/paxos.json", (route) => route.abort(), { times: 1 });
  await page.goto("./#/paxos");
  await expect(page.locator("#notices")).toContainText("The scenarios of Paxos could not be loaded");
  await page.locator("#nav a[href='#/paxos']").first().click();
  await expect(page.locator("#gallery .rules")).toBeVisible();
});

test("a file of the scenarios that is missing or damaged is named", async ({ page }) => {
  await page.route("**/points/paxos.json", (route) => route.fulfill({ status: 404 }));
  await page.route("**/points/raft.json", (route) => route.fulfill({ body: "{" }));
  await page.goto("./#/paxos");
  await expect(page.locator("#notices")).toContainText("The file points/paxos.json is missing.");
  await page.goto("./#/raft");
  await expect(page.locator("#notices")).toContainText("The file points/raft.json is not valid JSON.");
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
  await page.getByRole("link", { name: "Paxos" }).click();
  await expect(page).toHaveURL(/paxos\?lesson/);
  release();
  expect(await loaded).toContain("you went to another page");
  expect(await page.evaluate(() => window.synod.page.info.name)).toBe("paxos");
});

test("an old browser shows which ones the page works in", async ({ page }) => {
  await page.goto("./");
  await expect(page.locator(".old-browser")).toHaveCount(0);
  await page.addInitScript(() => Reflect.deleteProperty(String.prototype, "toWellFormed"));
  await page.reload();
  await expect(page.locator(".old-browser")).toContainText("Firefox from 125");
});

/** Serves the page as ./build.sh serve does. `open` lists the event streams that pages have opened. */
async function serveWithBuilds(isBuilt = true) {
  process.env.PORT = "0";
  const pages = Object.assign(new Pages(), { isBuilt });
  /** @type {import("node:http").ServerResponse[]} */
  const open = [];
  /** @type {Pages["respond"]} */
  const first = (request, response) => {
    if (request.url === EVENTS) open.push(response);
    return pages.respond(request, response);
  };
  const address = await serveFolder("dist", { head: HEAD, first });
  /** @param {import("../../tools/live.js").Build["kind"]} kind */
  const notify = (kind = "page", words = "") => pages.notify({ kind, words });
  return { address, open, pages, notify };
}

test("tabs share one stream of builds, also if main.js throws, and a good build ends the failure", async ({
  context,
}) => {
  const { address, open, notify } = await serveWithBuilds();
  await context.route("**/main.js", (route) =>
    route.fulfill({ contentType: "text/javascript", body: "throw 1" }),
  );
  const [first, second] = [await context.newPage(), await context.newPage()];
  await first.goto(address);
  await expect.poll(() => open.length).toBe(1);
  await second.goto(address);
  notify("failed", "A brace is missing.");
  for (const tab of [first, second])
    await expect(tab.locator("#notices")).toContainText("A brace is missing.");
  expect(open.length).toBe(1);
  await first.close();
  await expect.poll(() => open.length).toBe(2);
  notify("style");
  await expect(second.locator("#notices")).toBeEmpty();
});

test("a tab waits for the first build, and tabs that open after a failed build show its error", async ({
  context,
}) => {
  const { address, pages, notify } = await serveWithBuilds(false);
  const [first, second] = [await context.newPage(), await context.newPage()];
  await first.goto(`${address}#/learn`);
  await expect(first.locator("body")).toContainText("Synod is being built");
  pages.isBuilt = true;
  notify("failed", "A brace is missing.");
  await expect(first.locator("#notices")).toContainText("A brace is missing.");
  await second.goto(`${address}#/learn`);
  await expect(second.locator("#notices")).toContainText("A brace is missing.");
});

test("a page that somebody works in offers a new build, and one that nobody has touched takes it", async ({
  page,
}) => {
  const { address, open, notify } = await serveWithBuilds();
  await page.goto(`${address}#/raft`);
  await expect.poll(() => open.length).toBe(1);
  notify();
  await expect.poll(() => open.length).toBe(2);

  await page.waitForFunction(() => window.synod?.player?.sim);
  await page.locator("#headline").click();
  const shown = () => page.evaluate(() => window.synod.player.sim && window.synod.player.position);
  await page.evaluate(() => {
    window.synod.player.pause();
    window.synod.player.seek(900);
  });
  const position = await shown();
  notify();
  await expect(page.locator("#notices")).toContainText("There is a new build of this page.");
  expect(open.length).toBe(2);
  await page.getByRole("button", { name: "Load it" }).click();
  await expect.poll(() => open.length).toBe(3);
  await page.waitForFunction(() => window.synod?.player?.sim);
  await expect.poll(shown).toBe(position);
});
