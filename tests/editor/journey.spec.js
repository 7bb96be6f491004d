// The editor in two tabs of a real browser.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { button } from "../common/controls.js";
import {
  annAndBob,
  choose,
  comment,
  converge,
  openTab,
  put,
  reload,
  restoreFirst,
  select,
  selectionOf,
  stored,
  textOf,
  toggle,
} from "./tabs.js";

test("every word is still there after typing at once, going offline, a merge and a reload", async ({
  context,
}) => {
  const [ann, bob] = [await openTab(context), await openTab(context)];
  const type = (tab, words) => tab.locator(".cm-content").pressSequentially(words);
  await expect(ann.locator("#editor-status")).toContainText("In sync with 1 other editor");
  // Both type at the same place at once, and no word is torn apart.
  await Promise.all([ann, bob].map((tab) => tab.locator(".cm-content").focus()));
  await Promise.all([ann.keyboard.type("tent ", { delay: 10 }), bob.keyboard.type("stove ", { delay: 10 })]);
  await converge([ann, bob], "tent ", "stove ");
  await toggle(bob, "Offline");
  await type(ann, "rope ");
  await type(bob, "pegs ");
  expect(await textOf(ann)).not.toContain("pegs");
  await toggle(bob, "Offline");
  await converge([ann, bob], "tent", "rope", "pegs");
  // From here on, only the storage can bring the words back.
  await bob.close();
  await expect(ann.locator("#editor-status")).toContainText("No other editor");
  await reload(ann);
  // Typing itself must store the last word. So wait for the write that follows opening, and skip the one at closing, as a crash does.
  await ann.waitForFunction(() => window.synod.editor.text.check === undefined);
  await stored(ann);
  await ann.evaluate(() => (window.synod.editor.text.rescue = () => {}));
  await type(ann, "map ");
  const merged = await textOf(ann);
  await stored(ann);
  await reload(ann);
  expect(await textOf(ann)).toBe(merged);
  expect(merged.trim().split(" ").sort()).toEqual(["map", "pegs", "rope", "stove", "tent"]);
});

// The steps share two tabs, because opening them takes most of the time.
test("nobody's action loses or moves what another has made, and each dialog does what it says", async ({
  context,
}) => {
  const [ann, bob] = await annAndBob(context);
  const bothHave = (text) => expect.poll(() => Promise.all([ann, bob].map(textOf))).toEqual([text, text]);
  await put(ann, 0, "The roof leaks.");
  await bothHave("The roof leaks.");

  await test.step("a comment and a selection stay with their words", async () => {
    await comment(ann, 4, 8, "Since when?");
    await expect(bob.locator(".comments")).toContainText("Since when?");
    await select(ann, 9, 14);
    await put(bob, 0, "Note: ");
    await bothHave("Note: The roof leaks.");
    for (const tab of [ann, bob]) await expect(tab.locator("#editor-text .commented")).toHaveText("roof");
    expect(await selectionOf(ann)).toEqual([15, 20]);
    await expect(bob.locator("#editor-text .selected-by")).toHaveText("leaks");
    await expect(bob.locator("#editor h1")).toHaveText("You and Ann are editing");
  });

  await test.step("a reply has its author, and only they can edit it", async () => {
    await button(bob, "Reply").click();
    await bob.getByLabel("Your reply").fill("May.");
    await button(bob, "Save the reply").click();
    await expect(ann.locator(".comment-post")).toHaveText([/Ann,[^]*Since when\?/, /Bob,[^]*May\./]);
    await expect(ann.locator(".comments").getByRole("button", { name: /^Edit/ })).toHaveAccessibleName(
      /Since when/,
    );
  });

  await test.step("undo and redo concern only one's own edit", async () => {
    await put(ann, 21, " Badly.");
    await bothHave("Note: The roof leaks. Badly.");
    await button(bob, "Undo").click();
    await bothHave("The roof leaks. Badly.");
    await button(bob, "Redo").click();
    await bothHave("Note: The roof leaks. Badly.");
  });

  await test.step("a restore asks about the other's words, and can keep them", async () => {
    await restoreFirst(ann, "keep");
    await bothHave("Note: The roof leaks.");
  });

  await test.step("Look inside shows the letters at the cursor, with their writers", async () => {
    await select(ann, 6);
    await button(ann, "Look inside").click();
    await expect(ann.locator(".inside-legend bdi")).toHaveText(["Bob", "Ann"]);
    await button(ann, "Look inside").click();
  });

  await test.step("a new title reaches the other tab, and names a saved file with the text", async () => {
    await choose(ann, "Rename");
    await ann.getByLabel("New name").fill("Roof");
    await ann.keyboard.press("Enter");
    await expect(bob.locator(".docs a")).toHaveText(["Roof"]);
    await bob.close();
    const file = await save(ann, ".txt");
    expect([file.name, String(file.buffer)]).toEqual(["Roof.txt", "Note: The roof leaks."]);
  });

  const withHistory = await save(ann, "Text with its history");
  await put(ann, 0, "Urgent. ");

  await test.step("a file with the history merges into its own text, and a clean copy has only the words", async () => {
    await ann.locator("#editor-file").setInputFiles(withHistory);
    await expect(ann.locator("#notices")).toContainText("Roof");
    expect(await textOf(ann)).toBe("Urgent. Note: The roof leaks.");
    const kept = async (kind) => String(gunzipSync((await save(ann, kind)).buffer));
    expect(String(gunzipSync(withHistory.buffer))).toMatch(/Since when/);
    expect(await kept("Text without its history")).not.toMatch(/Since when|"Bob"/);
  });
});

/** Saves the text in one of the dialog's formats, and returns the file. */
async function save(tab, kind) {
  await button(tab, "Save as a file").click();
  const [download] = await Promise.all([
    tab.waitForEvent("download"),
    tab.getByRole("button", { name: kind }).click(),
  ]);
  const buffer = readFileSync(await download.path());
  return { name: download.suggestedFilename(), mimeType: "application/octet-stream", buffer };
}
