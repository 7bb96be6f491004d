// The workbench over an hour's work: its layout, search, files, and the deep search.

import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { textOf } from "../../../www/exercises/judge/format.js";
import {
  content,
  expectGreen,
  giveEchoRequirements,
  graded,
  open,
  openTab,
  status,
  type,
} from "../workbench.js";

const solutionOf = (path) => textOf(readFileSync(`www/content/exercises/${path}`, "utf8"), "solution");
const paxos = solutionOf("paxos/solution.js");
const echo = solutionOf("echo/solution.js");
const button = (page, name) => page.getByRole("button", { name, exact: true });
const codeOf = (page) => page.evaluate(() => window.synod.exercises.editor.code);
const cursorLine = (page) => page.locator(".cm-activeLine");
const openFiles = (page, files) =>
  page.locator(".exercise-bar input[type=file]").setInputFiles(
    Object.entries(files).map(([name, text]) => ({
      name,
      mimeType: "text/plain",
      buffer: Buffer.from(text),
    })),
  );

test.use({ viewport: { width: 1280, height: 720 } });

test("28 lines and all sentences of the first failure are in view; search and divider work", async ({
  page,
}) => {
  await open(page);
  await type(page, paxos.replace("last ? last.value : proposal.value", "proposal.value"));
  await graded(page);
  const scroller = page.locator(".exercise-editor .cm-scroller");
  const { height, width } = await scroller.boundingBox();
  expect(height / (await cursorLine(page).boundingBox()).height).toBeGreaterThanOrEqual(28);
  // "What ran" arrives after the verdict, and can be of any length. Only its start has to be in view.
  const failure = page.locator(".first-failure");
  await expect(failure.locator(".exercise-places > div > p").first()).toBeInViewport({ ratio: 1 });
  const sentences = await failure.locator("li > :is(h3, p)").all();
  expect(sentences).toHaveLength(3);
  for (const part of [scroller, ...sentences]) await expect(part).toBeInViewport({ ratio: 1 });
  await failure.getByRole("button", { name: /^Line/ }).click();
  await expect(cursorLine(page).locator(".cm-lintRange-error").first()).toBeInViewport();

  await page.keyboard.press("ControlOrMeta+f");
  await page.keyboard.type("next_ballot");
  await page.getByRole("textbox", { name: "Replace" }).pressSequentially("new_ballot");
  await button(page, "Replace all").click();
  expect((await codeOf(page)).match(/\w+_ballot\(/g)).toEqual(["new_ballot(", "new_ballot("]);

  const divider = page.getByRole("separator");
  const { x, y } = await divider.boundingBox();
  await page.mouse.move(x + 12, y + 200);
  await page.mouse.down();
  await page.mouse.move(x - 188, y + 200);
  await page.mouse.up();
  const widthNow = async () => (await scroller.boundingBox()).width;
  await expect.poll(widthNow).toBeCloseTo(width - 200, -1);
  await divider.press("ArrowRight");
  await expect.poll(widthNow).toBeGreaterThan(width - 190);
  const moved = await widthNow();
  await page.reload();
  await expect.poll(widthNow).toBeCloseTo(moved, 0);
  await page.getByRole("tab", { name: "Checks" }).press("End");
  await expect(page.getByRole("tabpanel", { name: "How it works" })).toContainText("What a node can do");
  // A long pane does not make a small window scroll.
  await page.setViewportSize({ width: 1024, height: 600 });
  await expect(page.locator(".exercise-bar")).toBeInViewport({ ratio: 1 });
  expect((await scroller.boundingBox()).height).toBeGreaterThan(300);
});

test("only the deep search makes an exercise done, and green says what it covered", async ({ page }) => {
  await giveEchoRequirements(page);
  // This search would take hours.
  await open(page, "javascript", "echo", 10_000);
  const code = `${echo}\nfunction unused() {\n  log("not called");\n}\n`;
  await type(page, code);
  await expect(page.locator(".exercise-search")).toContainText(/\d runs/, { timeout: 60_000 });
  await expect(status(page)).toContainText("The deep search is running.");
  await expect(page.locator(".exercise-done, .cm-line.unreached")).toHaveCount(0);
  await openTab(page, "Requirements");
  await expect(page.getByRole("tabpanel")).toContainText("0 of 1 met");
  await openTab(page, "Checks");
  await button(page, "Stop").click();
  await expect(status(page)).toContainText("has stopped");
  await button(page, "Go on searching").click();
  await content(page).press("ControlOrMeta+End");
  await page.keyboard.type(")");
  await expect(page.locator(".first-failure")).toContainText("SyntaxError");
  await expect(page.locator(".exercise-search")).toHaveCount(0);
  await page.keyboard.press("Backspace");

  await page.goto("about:blank");
  await open(page, "javascript", "echo");
  await expectGreen(page);
  await expect(page.locator(".exercise-done")).toBeInViewport({ ratio: 1 });
  await expect(page.locator(".exercise-done")).toContainText(/No mistake was found in [1-9][\d,]* runs/);
  await button(page, "What the checks can miss").click();
  await expect(page.getByRole("heading", { name: "What the checks can miss" })).toBeFocused();
  await openTab(page, "Checks");
  const covered = page.getByRole("region", { name: "What the checks covered" });
  await expect(covered).toContainText(/\d+ of \d+ reached/s);
  const line = code.split("\n").findIndex((text) => text.includes("not called")) + 1;
  await covered.getByRole("button", { name: `Line ${line}` }).click();
  await expect(cursorLine(page)).toContainText('log("not called");never ran');
  await openTab(page, "Requirements");
  await expect(page.getByRole("tabpanel")).toContainText("1 of 1 met");
  await content(page).press("Space");
  await expect(page.locator(".cm-line.unreached")).toHaveCount(0);
});

test("a fault that only the deep search finds withholds the target, and is watched on the stage", async ({
  page,
}) => {
  await open(page, "javascript", "echo", 0.2);
  const fast = echo.replace('send(sender, { type: "pong", client, value })', "echo(client, value)");
  const forgetful = "let name;\nfunction on_start(saved) {\n  name = saved ? -1 : me;\n  save(1);\n}\n";
  await type(page, fast.replace("from: me", "from: name") + forgetful);
  const failure = page.locator(".first-failure");
  await expect(failure).toContainText("Any faults");
  await expect(status(page)).toHaveText("4 of 5 checks pass. Next: Any faults.");
  await page.getByRole("navigation", { name: "Parts" }).getByRole("button").last().click();
  await expect(page.locator(".exercise-cost")).toContainText(/1\.0.*The target counts once all checks pass/s);
  await expect(button(page, "Beat the target (done)")).toHaveCount(0);
  await failure.getByRole("button", { name: "Watch it fail" }).click();
  await expect(page.getByRole("tab", { name: "Run" })).toBeFocused();
  await page.waitForFunction(() =>
    window.synod.exercises.workbench.panel.run?.script.some((it) => it.do === "restart"),
  );
});

test("a dropped file goes to its exercise, is saved again, and loses no work", async ({ page }) => {
  await open(page, "javascript", "echo");
  await type(page, "// mine\n");
  await openFiles(page, { "echo.js": "\ufeff// from a file\r\n", "notes.pdf": "%PDF" });
  await expect(content(page)).toHaveText("// from a file");
  await expect(page.locator("#notices")).toContainText("notes.pdf was not opened.");
  await page.reload();
  await button(page, "Earlier code").click();
  await page.getByRole("menuitem", { name: "Before opening echo.js" }).click();
  await expect(content(page)).toHaveText("// mine");

  await content(page).evaluate((target, code) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([code], "homework.js"));
    target.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, paxos);
  await expect(page).toHaveURL(/lesson=paxos/);
  const saved = page.waitForEvent("download");
  await button(page, "Save .js").click();
  expect((await saved).suggestedFilename()).toBe("paxos.js");
  expect(readFileSync(await (await saved).path(), "utf8")).toBe(paxos);
  await page.goBack();
  await expect(content(page)).toHaveText("// mine");
});

test("a click on Save while the exercise is loading saves it when it has arrived", async ({ page }) => {
  let release;
  const held = new Promise((resolve) => (release = resolve));
  await page.route("**/exercises/index.json*", (route) => held.then(() => route.continue()));
  await page.goto("./#/exercises?lesson=paxos&style=class");
  const saved = page.waitForEvent("download");
  await page.getByRole("button", { name: /^Save \./ }).click();
  release();
  expect((await saved).suggestedFilename()).toBe("paxos.py");
});

test("a lock manager runs on the learner's Raft, and a failure there leads to its line @long", async ({
  page,
}) => {
  await open(page, "python", "locks");
  await openFiles(page, { "locks.py": `from raft import RaftNode\n${solutionOf("locks/classes.py")}` });
  await expect(page.locator(".exercise-raft")).toContainText("has no RaftNode of yours");
  const raft = "class RaftNode:\n    def __init__(self, node_id, peers):\n        self.term = 1 / 0\n";
  await openFiles(page, { "mine.py": raft });
  await expect(page).toHaveURL(/lesson=raft/);
  await page.goBack();
  await expect(page.locator(".exercise-raft")).toContainText("is your own RaftNode");
  await page.locator(".first-failure").getByRole("button", { name: "Line 3 of raft.py" }).click();
  await expect(cursorLine(page)).toContainText("1 / 0");
  await expect(page.locator("#notices")).toContainText("ZeroDivisionError");
  await button(page, "Back to “Lock manager”").click();
  await expect(page).toHaveURL(/lesson=locks/);
});
