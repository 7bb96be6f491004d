// Free play becomes a lesson, as a lecturer makes one.
import { expect, test } from "@playwright/test";
import { button } from "../../common/controls.js";
import { chooseOnNode, failOnErrors, openOwn } from "../../common/runs.js";

failOnErrors();
test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });

const field = (page, name) => page.getByRole("textbox", { name, exact: true });

test("play, name the stops, and then open, link, embed, save and edit the lesson", async ({ page }, info) => {
  const headline = page.locator("#headline");
  await openOwn(page, "raft");
  await button(page, "Write").click();
  await button(page, "Next step").click();
  await chooseOnNode(page, 1, "Crash");
  await button(page, "Share").click();
  await button(page, "Make a lesson").click();
  await page.getByRole("heading", { name: "Make a lesson" }).waitFor();
  await field(page, "Title").fill("A <b>write</b>");
  for (const key of ["Tab", "Tab", "Space", "Shift+Tab", "ArrowDown", "Tab", "Tab"])
    await page.keyboard.press(key);
  await page.keyboard.type("Ask");
  await field(page, "Sentence").fill("Who stores it first?");
  await expect(page.locator("#lesson-editor svg")).toContainText("write x = 42");

  await page.reload();
  await button(page, "Share").click();
  await button(page, "Make a lesson").click();
  await button(page, "Save and open").click();
  await expect(page.locator("#scenarios")).toHaveText("A <b>write</b>");
  await expect(page.locator("#watch")).toHaveText("Who stores it first?");
  await expect(page.locator("#steps .steps span")).toHaveText(["Ask", /leader/, "You crashed node 1"]);
  await button(page, "Next step").click();
  await button(page, "Next step").click();
  await page.reload();
  await expect(headline).toHaveText("You crashed node 1");

  await button(page, "Share").click();
  const link = await page.locator("#share-link").inputValue();
  expect(link).toMatch(/step=you-crashed-node-1$/);
  const download = page.waitForEvent("download");
  await button(page, "Save as a file").click();
  const path = info.outputPath("lesson.json");
  await (await download).saveAs(path);
  await page.goto(link.replace("#/raft", "#/embed"));
  await expect(page.locator("#embed .scene-headline")).toHaveText("You crashed node 1");
  await expect(page.locator("#embed .stage")).toContainText("write x = 42");

  await openOwn(page, "raft");
  await expect(headline).toHaveText("You crashed node 1");
  await page.locator("#scenarios").click();
  await button(page, "Delete A <b>write</b>").click();
  await expect(page.locator(".saved-lessons li")).toHaveCount(0);
  await page.getByLabel("open a lesson file").setInputFiles(path);
  await expect(page.locator("#gallery")).toBeHidden();
  await expect(page.locator("#scenarios")).toHaveText("A <b>write</b>");
  await button(page, "Share").click();
  await button(page, "Edit the lesson").click();
  await expect(field(page, "Step")).toHaveValue("Ask");
  await field(page, "Title").fill("Renamed");
  await field(page, "Headline").fill("It begins");
  await button(page, "Save and open").click();
  await expect(headline).toHaveText("It begins");
  await page.locator("#scenarios").click();
  await expect(page.locator(".saved-lessons li button:first-child > span")).toHaveText(["Renamed"]);
});
