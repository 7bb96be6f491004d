// What an open page does when ./build.sh serve has a new build, or a failed one.
import { expect, test } from "@playwright/test";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { EVENTS, Pages } from "../../tools/open-pages.js";
import { makePage, stopBundler } from "../../tools/page.js";
import { serveFolder } from "../../tools/serve.js";

/** The hashes of the first build's files. */
const FIRST = { "main.js": "1", "style.css": "1" };

/**
 * Serves the page as ./build.sh serve does. `open` lists the event streams that pages have opened.
 * @param {Record<string, string> | null} [build] null: the first build has not ended
 */
async function serveWithBuilds(build = FIRST) {
  process.env.PORT = "0";
  let pages = new Pages();
  if (build) pages.built(build);
  /** @type {import("node:http").ServerResponse[]} */
  const open = [];
  /** @type {Pages["respond"]} */
  const first = (request, response) => {
    if (request.url === EVENTS) open.push(response);
    return pages.respond(request, response);
  };
  const address = await serveFolder("dist", { head: () => pages.head(), first });
  /** The server forgets all that it knew, and the streams break. @param {Record<string, string>} next */
  const restart = (next) => {
    pages = new Pages();
    pages.built(next);
    for (const stream of open) stream.destroy();
  };
  return { address, open, pages, restart };
}

test("tabs share one stream of builds, also if main.js throws, and a good build ends the failure", async ({
  context,
}) => {
  const { address, open, pages } = await serveWithBuilds();
  await context.route("**/main.js", (route) =>
    route.fulfill({ contentType: "text/javascript", body: "throw 1" }),
  );
  const [first, second] = [await context.newPage(), await context.newPage()];
  await first.goto(address);
  await expect.poll(() => open.length).toBe(1);
  await second.goto(address);
  pages.failed("A brace is missing.");
  for (const tab of [first, second])
    await expect(tab.locator("#notices")).toContainText("A brace is missing.");
  expect(open.length).toBe(1);
  await first.close();
  await expect.poll(() => open.length).toBe(2);
  pages.built(FIRST);
  await expect(second.locator("#notices")).toBeEmpty();
});

test("a tab waits for the first build, and tabs that open after a failed build show its error", async ({
  context,
}) => {
  const { address, pages } = await serveWithBuilds(null);
  const [first, second] = [await context.newPage(), await context.newPage()];
  await first.goto(`${address}#/learn`);
  await expect(first.locator("body")).toContainText("Synod is being built");
  pages.built(FIRST);
  pages.failed("A brace is missing.");
  await expect(first.locator("#notices")).toContainText("A brace is missing.");
  await second.goto(`${address}#/learn`);
  await expect(second.locator("#notices")).toContainText("A brace is missing.");
});

test("a page that somebody works in offers a new build, and one that nobody has touched takes it", async ({
  page,
}) => {
  const { address, open, pages } = await serveWithBuilds();
  await page.goto(`${address}#/raft`);
  await expect.poll(() => open.length).toBe(1);
  pages.built({ ...FIRST, "main.js": "2" });
  await expect.poll(() => open.length).toBe(2);

  await page.waitForFunction(() => window.synod?.player?.sim);
  await page.locator("#headline").click();
  const shown = () => page.evaluate(() => window.synod.player.sim && window.synod.player.position);
  await page.evaluate(() => {
    window.synod.player.pause();
    window.synod.player.seek(900);
  });
  const position = await shown();
  pages.built({ ...FIRST, "main.js": "3" });
  await expect(page.locator("#notices")).toContainText("There is a new build of this page.");
  expect(open.length).toBe(2);
  await page.getByRole("button", { name: "Load it" }).click();
  await expect.poll(() => open.length).toBe(3);
  await page.waitForFunction(() => window.synod?.player?.sim);
  await expect.poll(shown).toBe(position);
});

test("a build's error stays on other pages, and a restarted server ends it or offers its new build", async ({
  page,
}) => {
  const { address, pages, restart } = await serveWithBuilds();
  const notices = page.locator("#notices");
  await page.goto(`${address}#/raft`);
  pages.failed("A brace is missing.");
  await expect(notices).toContainText("A brace is missing.");
  await page.getByRole("link", { name: "Paxos" }).click();
  await expect(page).toHaveURL(/paxos\?lesson/);
  await expect(notices).toContainText("A brace is missing.");
  restart(FIRST);
  await expect(notices).toBeEmpty();
  restart({ ...FIRST, "main.js": "2" });
  await expect(notices).toContainText("There is a new build of this page.");
});

test("new styles arrive without a reload, and a frame does not reload by itself", async ({ page }) => {
  const { address, pages } = await serveWithBuilds();
  await page.route("**/host", (route) =>
    route.fulfill({ contentType: "text/html", body: '<iframe src="./#/lab"></iframe>' }),
  );
  /** @type {string[]} */
  const loads = [];
  page.on("request", (request) => request.isNavigationRequest() && loads.push(request.url()));
  const frameStarted = page.waitForRequest(`**${EVENTS}`);
  await page.goto(`${address}host`);
  await frameStarted;
  // Playwright's look into a page would count as a user's action, so this test watches only requests.
  for (const hash of ["2", "3", "4"]) {
    const styles = page.waitForResponse(/style\.css\?/);
    pages.built({ "main.js": hash, "style.css": hash });
    await styles;
  }
  expect(loads).toHaveLength(2);
  await expect(page.frameLocator("iframe").locator("#notices")).toBeEmpty();
});

test("a page of the draft says when the optimised build is ready, and does not reload", async ({ page }) => {
  const { address, open, pages } = await serveWithBuilds();
  pages.built(FIRST, { isDraft: true });
  await page.goto(`${address}#/raft`);
  await expect.poll(() => open.length).toBe(1);
  pages.built(FIRST);
  await expect(page.locator("#notices")).toContainText("The optimised build is ready.");
  expect(open.length).toBe(1);
  await page.reload();
  await expect.poll(() => open.length).toBe(2);
  const styles = page.waitForResponse(/style\.css\?/);
  pages.built({ ...FIRST, "style.css": "2" });
  await styles;
  expect(await page.locator("#notices").innerText()).toBe("");
});

test("the code editor and the charts work with the libraries that serve bundles apart", async ({ page }) => {
  const root = mkdtempSync(join(tmpdir(), "synod-"));
  await makePage(join(root, "page"), "www/pkg", { fresh: true }).finally(stopBundler);
  process.env.PORT = "0";
  const address = await serveFolder(join(root, "page"));
  const library = page.waitForResponse("**/libraries/@codemirror/view.js");
  await page.goto(`${address}#/exercises?lesson=paxos`);
  await library;
  await expect(page.locator(".exercise-editor .cm-line span").first()).toBeVisible();
  await page.goto(`${address}#/experiments?question=rules`);
  await expect(page.locator("#experiment-chart svg a").first()).toBeVisible();
  rmSync(root, { recursive: true });
});

test("a dismissed offer does not come back, and an offer stays beside an error", async ({ page }) => {
  const { address, pages } = await serveWithBuilds();
  const notices = page.locator("#notices");
  await page.goto(`${address}#/raft`);
  await page.locator("#headline").click();
  pages.built({ ...FIRST, "main.js": "2" }, { isDraft: true });
  await notices.getByRole("button", { name: "Dismiss" }).click();
  pages.built({ ...FIRST, "main.js": "2" });
  pages.failed("A brace is missing.", "rust");
  await expect(notices).toContainText("A brace is missing.");
  await expect(notices).not.toContainText("new build");
  pages.built({ ...FIRST, "main.js": "3" });
  await expect(notices).toContainText(/A brace is missing.*There is a new build/s);
});

test("a page of the draft says that it needs the server", async ({ page }) => {
  const { address, pages } = await serveWithBuilds();
  pages.built(FIRST, { isDraft: true });
  await page.route("**/.synod-*", (route) => route.abort());
  await page.goto(`${address}#/raft`);
  await expect(page.locator("#notices")).toContainText(
    "The server has stopped, and this unoptimised build needs it.",
  );
});

test("styles that arrive while earlier ones still load leave one stylesheet", async ({ page }) => {
  const { address, open, pages } = await serveWithBuilds();
  /** @type {import("@playwright/test").Route[]} */
  const held = [];
  await page.route(/style\.css\?/, (route) => void held.push(route));
  await page.goto(`${address}#/lab`);
  await expect.poll(() => open.length).toBe(1);
  for (const count of [1, 2]) {
    pages.built({ ...FIRST, "style.css": `new ${count}` });
    await expect.poll(() => held.length).toBeGreaterThanOrEqual(count);
  }
  for (const route of held) await route.continue();
  await expect(page.locator('link[rel="stylesheet"]')).toHaveCount(1);
});
