// After one visit every page opens without a network. A new version is offered, and takes over when somebody says so.
import { expect, test } from "@playwright/test";
import { longUnless } from "../../common/long.js";
import {
  appendFileSync,
  cpSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import sirv from "sirv";
import { hashOf } from "../../../tools/offline.js";
import { textOf as textOfExercise } from "../../../www/exercises/judge/format.js";
import { TITLES } from "../../../www/run/catalog/titles.js";
import { listen } from "../../../www/system/listen.js";
import { writeServiceWorker } from "../../../tools/offline.js";
import { serveFolder } from "../../../www/system/serve.js";
import { expectFonts } from "../../common/fonts.js";
import { expectRustSource } from "../../common/rust-source.js";
import { controlled, installed } from "../../common/service-worker.js";
import { errors, openIn, put, reload, stored, textOf, watchErrors } from "../../editor/tabs.js";
import { searchTo } from "../../workbench/workbench.js";

/** @typedef {import("@playwright/test").Page} Page */

test.use({ serviceWorkers: "allow" });
watchErrors();

const SAMPLE = ["kv", "learn", "histories", "glossary"];

for (const isSample of [true, false])
  test(
    `${isSample ? "a sample of the pages" : "each page"} opens without a network after one visit`,
    longUnless(isSample),
    async ({ page, context }) => {
      test.slow(!isSample, "it loads the page some twenty times");
      page.on("pageerror", (error) => errors.push(String(error)));
      await page.goto("./#/raft");
      await installed(page);
      const others = ["home", "learn", "glossary", "editor", "lab", "histories", "raft-log", "position", "quiz", "hunt", "experiments", "exercises", "playlist", "compare", "embed"]; // prettier-ignore
      await context.setOffline(true);
      for (const name of isSample ? SAMPLE : [...Object.keys(TITLES), ...others]) {
        await page.goto("about:blank");
        await page.goto(`./#/${name}`);
        await page.reload();
        await page.waitForFunction(
          ([page, isOther]) =>
            isOther ? document.getElementById(page)?.firstElementChild : window.synod?.player?.sim,
          /** @type {const} */ ([name, others.includes(name)]),
        );
        await expect(page.locator(".missing")).toHaveCount(0);
        await expectFonts(page);
        if (name === "kv") await expectRustSource(page);
        if (name === "glossary") {
          await page.keyboard.type("/2PC");
          await expect(page.locator(".hits b").first()).toHaveText("two-phase commit");
        }
        if (name in TITLES) await expect(page.getByRole("slider", { name: "Steps" })).toBeVisible();
      }
    },
  );

/** Python takes seconds to start, and much longer on a busy machine. */
const PYTHON_START = { timeout: 60_000 };

test("exercises run without a network, in both languages and out of reach of the page", async ({
  page,
  context,
}) => {
  const hasPython = () =>
    page.evaluate(
      async (hash) => !!(await caches.match(`kept/${encodeURIComponent(hash)}`)),
      hashOf(readFileSync("dist/python/pyodide.asm.wasm")),
    );
  await page.goto("./#/raft");
  await installed(page);
  expect(await hasPython(), "Python is not fetched in advance").toBe(false);
  await context.setOffline(true);
  await page.goto("./#/exercises");
  await expect(page.locator(".exercise-checks li").first()).toContainText("Python could not be downloaded");
  await context.setOffline(false);
  await page.reload();
  await expect(page.locator(".exercise-status [role=status]")).toContainText("Next:", PYTHON_START);
  await expect.poll(hasPython).toBe(true);
  await context.setOffline(true);
  const code = (/** @type {string} */ file) => ({
    code: textOfExercise(readFileSync(`www/content/exercises/paxos/${file}`, "utf8"), "solution"),
  });
  const paxos = { javascript: code("solution.js"), python: code("solution.py") };
  await page.evaluate((works) => localStorage.setItem("synod.exercises", works), JSON.stringify({ paxos }));
  await page.goto("about:blank");
  await searchTo(page);
  await page.goto("./#/exercises?lesson=paxos&style=handlers");
  for (const language of ["javascript", "python"]) {
    await page.getByLabel("Language").selectOption(language);
    await expect(page.locator(".exercise-status [role=status]")).toHaveText("All checks pass.", PYTHON_START);
    const [origin, seen] = await page.evaluate(async () => {
      // A sandbox that has run a check refuses this code.
      const sandbox = new window.synod.exercises.hunter.sandbox.constructor();
      const code = `log((() => {}).constructor("return origin")());`;
      const scenario = { protocol: "custom", nodes: 1, options: { code } };
      const { states } = await sandbox.ask("learn", { scenario, to_ms: 1, known: 1 });
      return [states[0].commands, sandbox.frame.contentDocument];
    });
    expect([origin, seen]).toEqual(['log "null"', null]);
  }
});

test("a text that was written before the network went is there after a reload", async ({ context, page }) => {
  await openIn(page, "train");
  await put(page, 0, "written before the tunnel");
  await stored(page);
  await controlled(page); // It need not wait for what other pages need.
  await context.setOffline(true);
  await reload(page);
  expect(await textOf(page)).toBe("written before the tunnel");
});

test("a new version is offered, and pages that are open go on with theirs", async ({ page, context }) => {
  test.slow();
  const folder = mkdtempSync(join(tmpdir(), "synod-"));
  cpSync("dist", folder, { recursive: true });
  process.env.PORT = "0";
  const end = new AbortController();
  const address = `${await serveFolder(folder, { signal: end.signal })}#/raft`;
  const running = (/** @type {Page} */ tab) => tab.waitForFunction(() => window.synod?.player?.sim);
  await page.goto(address);
  await running(page);
  await installed(page);
  const other = await context.newPage();
  await other.goto(address);
  await running(other);
  await publishNext(folder);
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await expect(page.locator("#notices")).toContainText("There is a new version of Synod.");
  await page.reload(); // It waits, whatever is loaded again.
  await running(page);
  expect(await version(page)).toBe("");
  await page.getByRole("button", { name: "Load the new version" }).click();
  await expect.poll(() => version(page).catch(() => "loading")).toBe("2");

  // The other tab has not been loaded again, and finds the code that it has not fetched yet.
  expect(await version(other)).toBe("");
  await other.getByRole("button", { name: "Dismiss" }).click();
  await other.getByRole("link", { name: "Editor", exact: true }).click();
  await other.waitForFunction(() => window.synod.editor?.view);
  end.abort();
  rmSync(folder, { recursive: true });
});

test("a link that needs the new version opens after the update", async ({ page }) => {
  test.slow();
  const folder = mkdtempSync(join(tmpdir(), "synod-"));
  cpSync("dist", folder, { recursive: true });
  process.env.PORT = "0";
  const end = new AbortController();
  const address = await serveFolder(folder, { signal: end.signal });
  await page.goto(`${address}#/histories`);
  await installed(page);
  await page.goto("about:blank");
  // The next build has an example under a new name.
  for (const name of readdirSync(folder).filter((it) => it.endsWith(".js") && it !== "sw.js")) {
    const code = readFileSync(join(folder, name), "utf8");
    writeFileSync(join(folder, name), code.replaceAll("write-skew", "added-later"));
  }
  await publishNext(folder);
  const notices = page.locator("#notices .notice");
  const offersOnly = (/** @type {RegExp} */ words) =>
    expect(notices).toHaveText([words], { timeout: 60_000 });
  await page.goto(`${address}#/nowhere`);
  await offersOnly(/^This link may need the new version/);
  await page.goto(`${address}#/histories`);
  await offersOnly(/^There is a new version/);
  await page.goto(`${address}#/histories?lesson=added-later`);
  await offersOnly(/^This link may need the new version/);
  await expect(page).not.toHaveURL(/added-later/);
  await page.getByRole("button", { name: "Load the new version" }).click();
  await expect.poll(() => version(page).catch(() => "loading")).toBe("2");
  await page.waitForFunction(() => window.synod?.histories?.example === "added-later");
  await expect(notices).toHaveCount(0);
  end.abort();
  rmSync(folder, { recursive: true });
});

/**
 * Opens a copy of the page with the service worker of ./build.sh serve.
 * @param {Page} page
 */
async function openAsServed(page) {
  const folder = mkdtempSync(join(tmpdir(), "synod-"));
  cpSync("dist", folder, { recursive: true });
  await writeServiceWorker(folder, true);
  process.env.PORT = "0";
  const end = new AbortController();
  const files = sirv(folder, { dev: true });
  const { address } = await listen((request, response) => {
    request.url = request.url?.replace("/.offline/", "/");
    files(request, response);
  }, end.signal);
  await page.goto(`${address}#/editor?doc=notes`);
  await installed(page);
  const reloadOffline = async () => {
    end.abort();
    rmSync(folder, { recursive: true });
    await page.context().setOffline(true);
    await reload(page);
  };
  return { folder, reloadOffline };
}

test("under ./build.sh serve the network comes first, and the stored files stand in for it", async ({
  page,
}) => {
  const { folder, reloadOffline } = await openAsServed(page);
  appendFileSync(join(folder, "style.css"), ":root { --test-version: 2 }");
  await reload(page);
  expect(await version(page)).toBe("2");
  await reloadOffline();
});

test("under ./build.sh serve a new build needs no takeover, and is the one that opens offline", async ({
  page,
}) => {
  const { folder, reloadOffline } = await openAsServed(page);
  /** How many files are stored after each build. @type {number[]} */
  const counts = [];
  for (const number of [2, 3, 4]) {
    // The modules of an earlier build must not stand in for a missing one.
    if (number === 4) rmSync(join(folder, "pkg/raft.js"));
    appendFileSync(join(folder, "style.css"), `:root { --test-version: ${number} }`);
    await writeServiceWorker(folder, true);
    counts.push(
      await page.evaluate(async () => {
        const registration = await navigator.serviceWorker.ready;
        await registration.update();
        const next = registration.installing;
        while (next?.state === "installing")
          await new Promise((done) => next.addEventListener("statechange", done, { once: true }));
        return (await (await caches.open(`synod-files ${registration.scope}`)).keys()).length;
      }),
    );
  }
  expect(counts.map((count) => count - counts[0])).toEqual([0, 3, 3]); // the style and both HTML files
  expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).waiting?.state)).toBe(
    "installed",
  );
  await reloadOffline();
  expect(await version(page)).toBe("4");
  await expect(page.evaluate(() => fetch("pkg/raft.js"))).rejects.toThrow("Failed to fetch");
});

/** @param {Page} page */
const version = (page) =>
  page.evaluate(() => getComputedStyle(document.documentElement).getPropertyValue("--test-version"));

/** Changes the page in `folder` as a later build would: another style, and code under another name. @param {string} folder */
async function publishNext(folder) {
  writeFileSync(
    join(folder, "style.css"),
    `${readFileSync(join(folder, "style.css"))} :root { --test-version: 2 }`,
  );
  // An open page may look for an update at any moment, so sw.js changes only once, at the end.
  const scripts = readdirSync(folder).filter((name) => name.endsWith(".js") && name !== "sw.js");
  const editor = scripts.find((name) => name.startsWith("editor-")) ?? "";
  for (const name of scripts) {
    const code = readFileSync(join(folder, name), "utf8").replaceAll(editor, "editor-next.js");
    rmSync(join(folder, name));
    writeFileSync(join(folder, name === editor ? "editor-next.js" : name), code);
  }
  await writeServiceWorker(folder, false);
}
