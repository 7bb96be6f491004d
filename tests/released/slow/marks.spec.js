// An author's file opens, whatever the picture draws of it.
import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { watchErrors } from "../../editor/tabs.js";
import { readJson } from "../samples.js";

watchErrors();

const fileOf = (value) => ({
  name: "mine.json",
  mimeType: "application/json",
  buffer: Buffer.from(JSON.stringify(value)),
});

async function openChapter(page, chapter) {
  await page.goto("./#/learn");
  await page.locator("#learn input[type=file]").setInputFiles(fileOf(chapter));
  await expect(page.locator("#learn h1")).toHaveText(chapter.title);
}

for (const [release, file] of [
  ...["five-locks", "five-slots", "stopped-timer"].map((name) => ["4fefe6d5", `chapters/${name}.json`]),
  ["a49579a7", "chapter.json"],
  ["8caf3ed1", "chapter.json"],
])
  test(`${file} of ${release} opens`, async ({ page }) => {
    const chapter = readJson(release, file);
    await openChapter(page, chapter);
    await expect(page.locator(".figure-caption").first()).toContainText(chapter.steps[0].watch.stops[0].say);
  });

test("a chapter warns of a guess, a part and a message that are not drawn, and the guess can be answered", async ({
  page,
}) => {
  const chapter = JSON.parse(
    /^ {4}\{$.*?^ {4}\}$/ms.exec(readFileSync("docs/authoring/chapter.md", "utf8"))[0],
  );
  chapter.steps.shift();
  delete chapter.pseudocode;
  const { predict } = chapter.steps[0];
  predict.answer.is = "node {node} hat";
  predict.guesses[1].part = "node 4 hat";
  predict.stops[0].mark = { outline: ["node 9"], messages: [{ kind: "Promise" }] };
  await openChapter(page, chapter);
  await expect(page.locator("#notices")).toContainText(/line 1.*“node 4 hat”.*“node 9”.*And 1 more/);
  await page.getByRole("button", { name: "Dismiss" }).click();
  await page.getByRole("group", { name: "Other answers" }).getByRole("button", { name: "Node 4" }).click();
  await expect(page.locator(".figure-caption .is-right")).toBeVisible();
});

test("a lesson warns of a part that is not drawn", async ({ page }) => {
  const lesson = readJson("debd4afc", "week-2.lesson.json");
  lesson.steps[0].mark = { outline: ["node 0 hat"] };
  await page.goto("./#/raft");
  await page.locator("#scenarios").click();
  await page.getByLabel("open a lesson file").setInputFiles(fileOf(lesson));
  await expect(page.locator("#notices")).toContainText("In step 1: There is no part “node 0 hat”");
  await expect(page.locator("#headline")).toHaveText(lesson.steps[0].headline);
});
