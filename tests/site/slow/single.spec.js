// The page as one file, opened as by a double click or from a web server.
import { expect, test } from "@playwright/test";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { makeSingle } from "../../../tools/single.js";
import { textOf as textOfExercise } from "../../../www/exercises/judge/format.js";
import { serveFolder } from "../../../www/system/serve.js";
import { expectFonts } from "../../common/fonts.js";
import { expectRustSource } from "../../common/rust-source.js";
import { converge, errors, opened, put, reload, stored, textOf, watchErrors } from "../../editor/tabs.js";

watchErrors();

/** A limit for workers that hang, not for a busy machine. */
const WORK_MS = 120_000;

test("one file holds every page, asks for nothing, and says what it cannot do", async ({ page }) => {
  test.slow();
  const folder = mkdtempSync(join(tmpdir(), "synod-"));
  const file = join(folder, "synod.html");
  await makeSingle("dist", file);
  /** @type {string[]} */
  const asked = [];
  page.on("request", (request) => void asked.push(request.url()));
  page.on("pageerror", (error) => errors.push(String(error)));
  const address = pathToFileURL(file).href;
  await page.goto(address);
  await page.waitForFunction(() => window.synod);
  for (const protocol of ["raft", "kv"]) {
    await page.evaluate((name) => (location.hash = `#/${name}`), protocol);
    await page.waitForFunction(
      (name) => window.synod.player?.info.name === name && window.synod.player.sim,
      protocol,
    );
    await expect(page.getByRole("slider", { name: "Steps" })).toBeVisible();
  }
  await expectFonts(page);
  await expectRustSource(page);
  await page.keyboard.press("x");
  const [slide] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "PNG" }).click(),
  ]);
  expect(readFileSync(await slide.path(), "latin1")).toMatch(/^\x89PNG/);
  await page.getByRole("button", { name: "Share" }).click();
  await expect(page.getByRole("dialog")).toContainText("this link works only on this computer");
  expect(await page.getByLabel("Link", { exact: true }).inputValue()).toContain(`${address}#/kv`);
  // A click on the dialog's padding leaves it open. A click on the backdrop closes it.
  await page.getByRole("dialog").click({ position: { x: 8, y: 60 } });
  await expect(page.getByRole("dialog")).toBeVisible();
  await page.mouse.click(2, 2);
  await expect(page.getByRole("dialog")).toBeHidden();
  await page.keyboard.press("?");
  const [notices] = await Promise.all([
    page.waitForEvent("popup"),
    page.getByRole("link", { name: "licences and notices" }).click(),
  ]);
  expect(await notices.locator("pre").textContent()).toBe(readFileSync("dist/NOTICES.txt", "utf8"));
  await notices.close();
  await page.keyboard.press("Escape");
  await page.keyboard.type("/2PC");
  await page.locator(".hits a").first().click();
  await expect(page.locator("#glossary .is-found dt")).toHaveText("two-phase commit");
  // These pages compute in workers.
  await page.evaluate(() => (location.hash = "#/position"));
  await expect(page.locator("#position .answer-card").first()).toContainText("Could this happen? Yes");
  await page.evaluate(() => (location.hash = "#/histories"));
  await expect(page.locator("#histories h1")).toHaveText("Not linearizable");
  await page.evaluate(() => (location.hash = "#/experiments?question=rules"));
  await expect(page.locator("#experiment-progress")).toHaveText(/^\d+ runs$/, { timeout: WORK_MS });
  await expect(page.locator("#experiment-failures")).toHaveCount(0);
  await expect(page.locator("#experiments td a[href*='run=']")).not.toHaveCount(0);
  await page.evaluate(() => (location.hash = "#/hunt?protocol=raft&mutant=half_quorum"));
  await page.locator("#hunt-start").click();
  await expect(page.locator("#hunt-play")).toBeVisible({ timeout: WORK_MS });
  await page.evaluate(() => (location.hash = "#/learn?chapter=paxos&step=every-run"));
  await page.locator("#learn .explore-chart").scrollIntoViewIfNeeded();
  await expect(page.locator("#learn .explore-end")).toContainText("No new states", { timeout: WORK_MS });
  await page.evaluate(() => (window.synodSearchDepth = 0.01));
  await page.evaluate(() => (location.hash = "#/exercises?lesson=paxos&style=handlers"));
  const promise = page.locator(".exercise-checks li").first();
  await expect(promise).toContainText("There was no answer to");
  await promise.getByRole("button", { name: "Watch it fail" }).click();
  await expect(page.locator(".exercise-scene .transport")).toBeVisible();
  const source = readFileSync("www/content/exercises/paxos/solution.py", "utf8");
  const code = page.locator("#exercises .cm-content");
  await code.press("ControlOrMeta+a");
  await page.keyboard.insertText(textOfExercise(source, "solution"));
  await expect(page.locator(".exercise-status [role=status]")).toHaveText("All checks pass.", {
    timeout: WORK_MS,
  });
  await page.evaluate(() => (location.hash = "#/editor"));
  await page.waitForFunction(() => window.synod.editor?.view);
  await expect(page.locator("#editor-story")).toContainText("its tabs cannot sync");
  await expect(page.getByLabel("Hostile channel")).toBeHidden();
  await put(page, 0, "kept");
  await stored(page);
  await reload(page);
  expect(await textOf(page)).toBe("kept");
  expect(asked.filter((url) => !/^(file|blob|data):/.test(url))).toEqual([]);
  rmSync(folder, { recursive: true });
});

test.describe("on a web server", () => {
  test.use({ serviceWorkers: "allow" });

  test("the file asks for nothing else, and does not blame the connection when it is damaged @long", async ({
    page,
    context,
  }) => {
    test.slow();
    const folder = mkdtempSync(join(tmpdir(), "synod-"));
    const file = join(folder, "synod.html");
    await makeSingle("dist", file);
    const whole = readFileSync(file, "utf8");
    writeFileSync(join(folder, "damaged.html"), whole.replaceAll('_bg.wasm":', '_lost.wasm":'));
    process.env.PORT = "0";
    const end = new AbortController();
    const address = await serveFolder(folder, { signal: end.signal });
    const asked = new Set();
    context.on("request", (request) => void (request.url().startsWith("http") && asked.add(request.url())));
    page.on("pageerror", (error) => errors.push(String(error)));
    page.on(
      "console",
      (message) => void (/sw\.js|offline/.test(message.text()) && errors.push(message.text())),
    );

    await page.goto(`${address}synod.html#/exercises`);
    const check = page.locator(".exercise-checks li").first();
    await expect(check).toContainText("There was no answer to", { timeout: WORK_MS });
    await check.getByRole("button", { name: "Watch it fail" }).click();
    await expect(page.locator(".exercise-scene .transport")).toBeVisible();
    // On a server, tabs share their texts.
    const other = await context.newPage();
    for (const tab of [page, other]) {
      await tab.goto(`${address}synod.html#/editor?doc=notes`);
      await opened(tab, "notes");
    }
    await put(page, 0, "shared");
    await converge([page, other], "shared");
    expect([...asked]).toEqual([`${address}synod.html`]);

    await page.goto(`${address}damaged.html#/histories`);
    await expect(page.locator("#histories")).toContainText(
      "The checker could not be loaded. Reload the page.",
    );
    await page.evaluate(() => (location.hash = "#/editor"));
    await expect(page.locator(".missing")).toContainText("get a new copy of this file");
    end.abort();
    rmSync(folder, { recursive: true });
  });
});

test("one file checks the log of a Raft", async ({ page }, info) => {
  const file = info.outputPath("synod.html");
  await makeSingle("dist", file);
  await page.goto(`${pathToFileURL(file).href}#/raft-log?example=figure-8`);
  await expect(page.locator("#raft-log .story h1")).toContainText("commits entry 2", { timeout: WORK_MS });
});
