// The one way in for files, with real drops.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test } from "@playwright/test";
import { drop } from "../../common/drop.js";
import { failOnErrors } from "../../common/runs.js";

failOnErrors();

const RELEASED = "tests/data/released";
const [LESSON, PLAYLIST] = [`${RELEASED}/8caf3ed1/split.lesson.json`, `${RELEASED}/8caf3ed1/playlist.json`];
const FINE = "0 :invoke :write 1\n0 :ok :write 1\n";
const notices = (page) => page.locator("#notices");
const headline = (page) => page.locator("h1:visible").first();
const textOf = (page) => page.evaluate(() => window.synod.editor?.view?.state.sliceDoc());

function written(name, content) {
  const path = test.info().outputPath(name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  return path;
}

test("each kind of file leads from any page to its own, and the page names it", async ({ page }) => {
  await page.goto("./#/");
  for (const [path, address, words] of [
    ["examples/stale-read.log", /#\/histories$/, "Not linearizable"],
    ["examples/raft.log", /#\/raft-log/, /commit/],
    ["examples/timed-out-write.csv", /#\/histories$/, "Linearizable"],
    [`${RELEASED}/a49579a7/chapter.json`, /chapter=_file/],
    ["www/content/exercises/echo/solution.js", /#\/exercises/],
    [PLAYLIST, /#\/playlist/],
    ["www/content/puzzles/typo.json", /puzzle=_file/],
    ["www/content/scenarios/paxos/duel.json", /#\/paxos\?run=/],
    ["examples/figure-8.txt", /#\/position.*Figure/],
    [`${RELEASED}/88185d29/test-run`, /#\/recording/],
    [`${RELEASED}/8caf3ed1/plan.synod`, /#\/editor\?doc=/],
    [LESSON, /\?run=/],
  ]) {
    const isCode = path.endsWith(".js");
    await drop(page, isCode ? written("echo.js", readFileSync(path)) : path);
    await expect(notices(page).locator(".notice:not(.bad)").last()).toContainText(
      isCode ? "echo.js" : path.split("/").at(-1),
    );
    await expect(page).toHaveURL(address);
    if (words) await expect(headline(page)).toContainText(words);
  }
});

test("several files are each used or refused by name", async ({ page }) => {
  await page.goto("./#/learn");
  const others = [written("a.md", "first"), written("b.md", "second"), written("photo.png", "\0PNG")];
  await drop(page, LESSON, PLAYLIST, written("script.js", "let fitsNoExercise;"), ...others);
  for (const name of ["split.lesson.json", "playlist.json", "a.md", "b.md"])
    await expect(notices(page).locator(".notice:not(.bad)").last()).toContainText(`Opened ${name}`);
  await expect(notices(page).locator(".bad")).toContainText("photo.png was not opened. Synod opens");
  await expect(notices(page).locator(".bad")).toContainText("script.js was not opened. Choose its exercise");
  expect(await textOf(page)).toBe("second");
  await page.goBack();
  await expect.poll(() => textOf(page)).toBe("first");
});

test("a lesson that is opened twice on the start page is stored once", async ({ context }) => {
  for (const isLast of [false, true]) {
    const page = await context.newPage();
    await page.goto("./#/");
    await drop(page, LESSON);
    await expect(notices(page)).toContainText("Opened split.lesson.json");
    await page.goto("./#/work");
    await expect(page.getByRole("link", { name: "A split store" })).toHaveCount(1);
    if (!isLast) await page.close();
  }
});

test("a drop counts even if the page has just changed under the pointer", async ({ page }) => {
  await page.goto("./#/work");
  await expect(headline(page)).toHaveText("Your work");
  await page.evaluate(() => {
    const style = "position: fixed; inset: 0";
    const cover = () => document.body.append(Object.assign(document.createElement("div"), { style }));
    for (const type of ["dragenter", "dragover"]) addEventListener(type, cover);
  });
  await drop(page, PLAYLIST);
  await expect(page).toHaveURL(/#\/playlist/);
});

test("the editor takes a log as text, but no export", async ({ page }) => {
  await page.goto("./#/editor?doc=mine");
  await drop(page, written("a.log", FINE));
  await expect.poll(() => textOf(page)).toBe(FINE);
  await drop(page, `${RELEASED}/88185d29/exercises.json`);
  await expect(page).toHaveURL(/#\/exercises/);
  expect(await textOf(page)).toBe(FINE);
});

test("a folder of logs is checked as one", async ({ page }) => {
  const lines = readFileSync("examples/raft.log", "utf8").split("\n");
  const linesOf = (node) => lines.filter((it) => it.includes(`"node":${node}`)).join("\n");
  for (const node of [0, 1, 2]) written(`logs/n${node}/out.log`, linesOf(node));
  await page.goto("./#/playlist");
  await drop(page, test.info().outputPath("logs"));
  await expect(page.locator("#raft-log")).toContainText("n0/out.log:10");
});

test("a student's folder gives its code, and neither its library nor its tests", async ({ page }) => {
  written("mine/echo.py", "# mine\n");
  for (const name of ["echo_test.py", "synod/py.typed", "synod/runtime/raft.py"])
    written(`mine/${name}`, "# other\n");
  await page.goto("./#/learn");
  await drop(page, test.info().outputPath("mine"));
  await expect(notices(page).locator(".notice span")).toHaveText([
    "Opened echo.py in “Echo”.",
    "echo_test.py was not opened. It holds tests.",
  ]);
  await expect(page.locator("#exercises .cm-content")).toHaveText("# mine");
});

test("a file on the second editor opens in the whole page", async ({ page }) => {
  await page.goto("./#/editor");
  const second = page.frameLocator("#editor iframe").locator(".cm-content");
  await second.evaluate(
    (target, text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "playlist.json"));
      target.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    },
    readFileSync(PLAYLIST, "utf8"),
  );
  await expect(page).toHaveURL(/#\/playlist\?list=/);
});

test("Histories shows no verdict but that of the user's file", async ({ page }) => {
  await page.goto("./#/");
  const seen = await page.evaluateHandle(() => {
    const all = new Set();
    const record = () => all.add(document.querySelector("#histories h1")?.textContent);
    new MutationObserver(record).observe(document.body, {
      subtree: true,
      childList: true,
      characterData: true,
    });
    return all;
  });
  await drop(page, written("short.log", FINE));
  await expect(headline(page)).toHaveText("Linearizable");
  expect(await seen.evaluate((all) => [...all])).not.toContain("Not linearizable");
  await page.reload();
  await expect(page.locator(".history-verdicts")).toContainText("short.log");
  await drop(page, written("long.log", FINE.padEnd(300_000)));
  await expect(page.locator(".history-verdicts")).toContainText("long.log");
  await page.reload();
  await expect(page.locator("#history-sentence")).toHaveText(
    "The page has not kept long.log. Open it again.",
  );
  await drop(page, written("a.log", FINE), written("b.log", FINE));
  await expect(page.locator("#history-sentence")).toContainText("none was checked: a.log and b.log");
});

test("a scenario's code asks before it runs, and the scenario survives a reload", async ({ page }) => {
  const code = readFileSync("www/content/exercises/echo/solution.js", "utf8");
  const scenario = { protocol: "custom", title: "My own run", options: { language: "javascript", code } };
  const path = written("run.json", JSON.stringify(scenario));
  await page.goto("./#/learn");
  await drop(page, path);
  await page.getByRole("button", { name: "Do not run it" }).click();
  await expect(notices(page)).toContainText("run.json was not opened.");
  await expect(page).toHaveURL(/#\/learn$/);
  await drop(page, path);
  await page.getByRole("button", { name: "Run the code" }).click();
  await expect(notices(page)).toContainText("Opened run.json as a scenario.");
  await page.reload();
  await expect.poll(() => page.evaluate(() => window.synod.simulation?.scenario().title)).toBe("My own run");
});
