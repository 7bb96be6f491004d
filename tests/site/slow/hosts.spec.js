// The page on servers that behave differently from ours: hosts that change files, and other programs that take the port.
import { expect, test } from "@playwright/test";
import { once } from "node:events";
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { writeServiceWorker } from "../../../tools/offline.js";
import { contentTypeOf } from "../../../tools/vite/respond.js";
import { longUnless } from "../../common/long.js";
import { controlled, installed } from "../../common/service-worker.js";
import { opened, put, stored, textOf } from "../../editor/tabs.js";

/** @typedef {import("@playwright/test").Page} Page */
/** @typedef {{ status?: number, headers?: Record<string, string>, body?: string | Buffer }} Reply */

test.use({ serviceWorkers: "allow" });

/** The server of the running test. `reply` replaces its reply for a path, if it returns one. */
const host = {
  address: "",
  folder: "",
  server: createServer(),
  /** @type {(path: string) => Reply | undefined} */
  reply: () => undefined,
  read: (/** @type {string} */ path) => readFileSync(join(host.folder, path)),
  stop: () => void host.server.close().closeAllConnections(),
};

test.beforeEach(async () => {
  host.folder = mkdtempSync(join(tmpdir(), "synod-"));
  cpSync("dist", host.folder, { recursive: true, filter: (path) => !path.endsWith(".map") });
  host.reply = () => undefined;
  host.server = createServer((request, response) => {
    const path = new URL(request.url ?? "", "http://localhost").pathname.slice(1) || "index.html";
    const { status = 200, headers, body } = host.reply(path) ?? fileAt(path);
    response.writeHead(status, {
      "content-type": contentTypeOf(path),
      "cache-control": "no-cache",
      ...headers,
    });
    response.end(body);
  }).listen(0, "127.0.0.1");
  await once(host.server, "listening");
  host.address = `http://127.0.0.1:${/** @type {any} */ (host.server.address()).port}/`;
});
test.afterEach(() => {
  host.stop();
  rmSync(host.folder, { recursive: true });
});

/** @param {string} path @returns {Reply} */
function fileAt(path) {
  try {
    return { body: host.read(path) };
  } catch {
    return { status: 404, headers: { "content-type": "text/plain" }, body: "not found" };
  }
}

/** Most tests open the playlist, because it plays no run and so leaves the processor free. @param {Page} page */
const shown = (page) => expect(page.locator("#playlist h1")).toBeVisible();
/** @param {Page} page */
const workers = (page) =>
  page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);

/** Publishes a later build. */
async function publishNext() {
  appendFileSync(join(host.folder, "style.css"), ":root { --test-version: 2 }");
  await writeServiceWorker(host.folder, false);
}

const HTML = { "content-type": "text/html" };
const OTHER = { headers: HTML, body: '<h1>Another site</h1><script src="/main.js"></script>' };

/** What another program answers, and the address at which the user opens it. @type {Record<string, [string, (path: string) => Reply]>} */
const OTHERS = {
  "a site": ["", () => OTHER],
  "a site without a start page": ["admin", (path) => (path === "admin" ? OTHER : { status: 404 })],
  "a site that redirects": [
    "",
    (path) => (path === "login" ? OTHER : { status: 302, headers: { location: "/login" } }),
  ],
};

for (const [other, [path, reply]] of Object.entries(OTHERS))
  test(
    `${other} that takes the port is shown with its own files, and Synod's texts stay`,
    longUnless(other === "a site"),
    async ({ page, context }) => {
      await page.goto(`${host.address}#/editor?doc=notes`);
      await opened(page, "notes");
      await put(page, 0, "kept");
      await stored(page);
      await installed(page);

      host.reply = (path) => (path === "main.js" ? { body: 'document.title = "Its script"' } : reply(path));
      const tab = await context.newPage();
      await tab.goto(host.address + path);
      await expect(tab.locator("h1")).toHaveText("Another site");
      await expect(tab).toHaveTitle("Its script");
      expect(await workers(tab)).toBe(0);
      // The tab that was open still finds code that it has not loaded yet.
      await page.evaluate(() => (location.hash = "#/playlist"));
      await shown(page);
      await page.close();

      host.reply = () => undefined;
      await tab.goto("about:blank");
      await tab.goto(`${host.address}#/editor?doc=notes`);
      await opened(tab, "notes");
      expect(await textOf(tab)).toBe("kept");
      await controlled(tab);
    },
  );

test("a mistyped address does not end offline use, and the page opens when its server has ended", async ({
  page,
}) => {
  await page.goto(`${host.address}#/playlist`);
  await installed(page);
  expect((await page.goto(`${host.address}mistyped`))?.status()).toBe(404);
  host.stop();
  await page.goto(`${host.address}#/playlist`);
  await shown(page);
});

test("a host may change the HTML: the page works offline, and gets updates", async ({ page }) => {
  host.reply = (path) =>
    path.endsWith(".html")
      ? {
          body: `${String(host.read(path)).replace(/content="([\w-]+)"/g, "content=$1")}<!-- ${Math.random()} -->`,
        }
      : undefined;
  await page.goto(`${host.address}#/playlist`);
  await installed(page);
  await publishNext();
  await page.reload();
  await Promise.all([
    page.waitForEvent("load"),
    page.getByRole("button", { name: "Load the new version" }).click(),
  ]);
  await shown(page);
  // Python is not downloaded in advance.
  await page.evaluate(() => localStorage.setItem("synod-exercises-language", "javascript"));
  host.stop();
  await page.goto("about:blank");
  await page.goto(`${host.address}#/exercises`);
  await expect(page.locator(".exercise-checks li").first()).toContainText("There was no answer to");
  await expect(page.locator("html")).toHaveCSS("--test-version", "2");
  await expect(page.locator("#notices")).toBeEmpty();
});

/** @param {string} path @returns {Reply} */
const changed = (path) => ({ body: `${host.read(path)}\n` });

for (const [file, reply, words] of /** @type {[string, (path: string) => Reply, RegExp][]} */ ([
  ["style.css", changed, /could not be stored.*changed or outdated copy of style\.css/],
  [
    "lessons/kv/all.json",
    changed,
    /Only a part of Synod.*changed or outdated copy of lessons\/kv\/all\.json/,
  ],
  ["sandbox.html", () => ({ status: 403 }), /could not be stored.*did not send sandbox\.html \(status 403\)/],
  ["sw.js", () => ({ status: 404 }), /could not be stored.*did not start sw\.js/],
]))
  test(
    `the page says that it will not work offline if the host spoils ${file}`,
    longUnless(["style.css", "sw.js"].includes(file)),
    async ({ page }) => {
      host.reply = (path) => (path === file ? reply(path) : undefined);
      await page.goto(`${host.address}#/playlist`);
      await expect(page.locator(".notice")).toHaveText([words]);
    },
  );

for (const [file, words] of Object.entries({
  "style.css": /could not be updated.*changed or outdated copy of style\.css/,
  "index.html": /could not be updated.*changed or outdated copy of index\.html/,
}))
  test(
    `the page says that an update failed if the host still sends the old ${file}`,
    longUnless(file === "index.html"),
    async ({ page }) => {
      await page.goto(`${host.address}#/playlist`);
      await installed(page);
      const old = host.read(file);
      await publishNext();
      host.reply = (path) => (path === file ? { body: old } : undefined);
      await page.reload();
      await expect(page.locator(".notice")).toHaveText([words]);
      await shown(page);
      host.reply = () => undefined;
      await page.reload();
      await expect(page.locator(".notice")).toHaveText([/There is a new version/]);
    },
  );

test("the page says that an update failed if the host has lost sw.js @long", async ({ page }) => {
  await page.goto(`${host.address}#/playlist`);
  await installed(page);
  host.reply = (path) => (path === "sw.js" ? { status: 404 } : undefined);
  await page.reload();
  await expect(page.locator(".notice")).toHaveText([/could not be updated.*did not send sw\.js/]);
});

test.describe(() => {
  test.use({ serviceWorkers: "block" });

  for (const [fault, reply, words] of /** @type {[string, () => Reply, string][]} */ ([
    ["is missing", () => ({ status: 404 }), "The file sandbox.html is missing"],
    [
      "may not be framed",
      () => ({ body: host.read("sandbox.html"), headers: { "x-frame-options": "deny" } }),
      "blocks the frame sandbox.html",
    ],
  ]))
    test(`the checks say that the sandbox cannot start if its page ${fault}`, async ({ page }) => {
      host.reply = (path) => (path === "sandbox.html" ? reply() : undefined);
      await page.goto(`${host.address}#/exercises`);
      const check = page.locator(".exercise-checks li").first();
      await expect(check).toContainText("The sandbox for your code could not be started.", {
        timeout: 50_000,
      });
      await expect(check).toContainText(words);
    });

  test("an experiment whose runs all failed says so", async ({ page }) => {
    host.reply = (path) => (path.endsWith(".wasm") ? { status: 404 } : undefined);
    await page.goto(`${host.address}#/experiments?question=rules`);
    await expect(page.locator("#experiment-failures")).toContainText(
      /All \d+ runs failed.*The first error: \S/s,
    );
  });
});
