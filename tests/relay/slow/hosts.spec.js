// A page that the service worker has stored finds a relay that is added later.
import { expect, test } from "@playwright/test";
import { cpSync } from "node:fs";
import { setRelay } from "../../../www/package/set-relay.js";
import { serveFolder } from "../../../www/system/serve.js";
import { DIST, findProgram, startRelay } from "../program.js";
import { pressShare, shareText } from "../sharing.js";
import { failOnErrors } from "../../common/runs.js";
import { installed } from "../../common/service-worker.js";

test.use({ serviceWorkers: "allow" });
const errors = failOnErrors();
let relay, host;

test.beforeAll(() => {
  test.setTimeout(0); // Cargo may have to compile.
  return findProgram();
});
test.afterEach(async () => {
  host?.abort();
  await relay?.stop();
});

/** Serves a folder as a static host does. Writes a text there, which cannot be shared. */
async function writeWithoutRelay(page, folder, port) {
  page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  host = new AbortController();
  process.env.PORT = String(port);
  await page.goto(`${await serveFolder(folder, host)}#/editor?doc=notes`);
  await page.locator(".cm-content").fill("Quorums overlap");
  await installed(page);
  await pressShare(page);
  await expect(page.getByRole("dialog")).toContainText("This page has no relay");
  await page.keyboard.press("Escape");
}

test("a static host shares through the relay that set-relay names", async ({ page, browser }) => {
  const site = test.info().outputPath("site");
  cpSync("dist", site, { recursive: true, filter: (path) => !path.endsWith(".map") });
  await writeWithoutRelay(page, site, 0);
  relay = await startRelay();
  setRelay(site, relay.address);
  await page.reload();
  await Promise.all([
    page.waitForEvent("load"),
    page.getByRole("button", { name: "Load the new version" }).click(),
  ]);
  const link = await shareText(page);
  expect(new URL(link).origin).toBe(new URL(page.url()).origin);
  const other = await browser.newPage({ serviceWorkers: "block" });
  await other.goto(link);
  await expect(other.locator(".cm-content")).toContainText("Quorums overlap");
  const violated = await other.evaluate(
    (url) =>
      new Promise((done) => {
        addEventListener("securitypolicyviolation", (event) => done(event.effectiveDirective));
        new WebSocket(`${url}elsewhere`);
      }),
    relay.url,
  );
  expect(violated).toBe("connect-src");
  await other.close();
});

test("a stored page shares once its port is served with --share", { tag: "@long" }, async ({ page }) => {
  relay = await startRelay({ page: DIST });
  await relay.kill();
  await writeWithoutRelay(page, "dist", relay.port);
  host.abort();
  await relay.restart();
  expect((await page.reload()).fromServiceWorker()).toBe(true);
  expect(await shareText(page)).toContain(relay.address);
  await page.close();
});
