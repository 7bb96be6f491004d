// The history rescues a text, a person is one on two devices, and a text is shared without its history.
import { expect } from "@playwright/test";
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { barriersIn } from "../../common/barriers.js";
import { button } from "../../common/controls.js";
import { pair, saved, share, test } from "../../relay/devices.js";
import {
  callOneself,
  choose,
  comment,
  converge,
  opened,
  put,
  reload,
  restoreFirst,
  textOf,
  toggle,
  watchErrors,
} from "../tabs.js";

watchErrors();

const FIRST = "The salary is 9000.\n";
const SECOND = "We agreed on this after a long discussion.\n";
const notices = (page) => page.locator("#notices");

/** Ann shares a text, and Bob adds a line. */
async function writtenByTwo(device) {
  const [ann, bob] = await pair(device, FIRST);
  await converge([ann, bob], FIRST);
  await put(bob, FIRST.length, SECOND);
  await saved(bob);
  await converge([ann, bob], SECOND);
  return [ann, bob];
}

test("the list has the text before a wipe, and undoing its restore says whose words go", async ({
  device,
}) => {
  const [ann, bob] = await writtenByTwo(device);
  await bob.locator(".cm-content").press("ControlOrMeta+a");
  await bob.keyboard.press("Delete");
  await expect.poll(() => textOf(ann)).toBe("");
  await button(ann, "Versions").click();
  await ann.getByRole("button", { name: "Before Bob deleted 63 characters" }).click();
  expect(await barriersIn(ann, "#editor-versions")).toEqual([]);
  await button(ann, "Restore this version").click();
  await converge([ann, bob], FIRST + SECOND);
  await button(ann, "Undo").click();
  await expect(notices(ann)).toContainText("Undoing the restore has removed words by Bob.");
  await expect(notices(bob)).toContainText("Ann has undone a restore, which removed words that you wrote.");
});

test("a restore asks again about words that come back while it asks", async ({ device }) => {
  const [ann, bob] = await writtenByTwo(device);
  await put(bob, FIRST.length, "", 10);
  await expect.poll(() => textOf(ann)).not.toContain("We agreed");
  await restoreFirst(ann);
  await button(bob, "Undo").click();
  await converge([ann, bob], SECOND);
  await button(ann, "Restore and remove their text").click();
  await expect(ann.getByRole("dialog")).toContainText(/We agreed.*Choose again/s);
  await button(ann, "Restore and keep their text").click();
  expect(await textOf(ann)).toBe(FIRST + SECOND);
});

test("the question shows the text that each answer gives", async ({ device }) => {
  const [ann, bob] = await pair(device, FIRST);
  await converge([ann, bob], FIRST);
  await put(bob, FIRST.indexOf("9000"), "7525", 4);
  await converge([ann, bob], "7525");
  await restoreFirst(ann);
  const outcome = (answer) => ann.getByRole("figure", { name: `If you ${answer}` }).locator("blockquote");
  await expect(outcome("keep")).toHaveText("The salary is 7525.");
  await expect(outcome("remove")).toHaveText("The salary is 9000.");
  await expect(outcome("keep").locator("mark")).toHaveText("7525");
  expect(await barriersIn(ann, "dialog")).toEqual([]);
  await button(ann, "Restore and keep their text").click();
  expect(await textOf(ann)).toBe("The salary is 7525.\n");
});

test("a notice is above the Find bar", async ({ device }) => {
  const [ann, bob] = await writtenByTwo(device);
  await restoreFirst(ann, "remove");
  await expect(notices(bob)).toContainText("which removed words that you wrote");
  await bob.locator(".cm-content").press("ControlOrMeta+f");
  const isAbove = await bob.locator(".cm-panels").evaluate((bar) => {
    const { left, top } = bar.getBoundingClientRect();
    const all = document.getElementById("notices");
    Object.assign(all.style, { left: `${left}px`, top: `${top}px`, bottom: "auto" });
    return all.contains(document.elementFromPoint(left + 20, top + 10));
  });
  expect(isAbove).toBe(true);
});

test("a writer learns once that a restore made offline has removed their words", async ({ device }) => {
  const [ann, bob] = await writtenByTwo(device);
  await toggle(ann, "Offline");
  await restoreFirst(ann, "remove");
  await toggle(ann, "Offline");
  await expect(notices(bob)).toContainText("which removed words that you wrote");
  await button(bob, "Show the text before").click();
  await expect(bob.locator("#editor-past")).toContainText(SECOND.trim());
  await reload(bob);
  await converge([ann, bob], FIRST);
  await bob.evaluate(() => window.synod.editor.settle());
  await expect(notices(bob)).not.toContainText("restored");
});

test("a second device asks who the user is, and readers of a clean copy get no deleted word", async ({
  device,
}) => {
  const ann = await device("./#/editor?doc=Plan");
  await callOneself(ann, "Ann");
  await put(ann, 0, FIRST);
  await comment(ann, 14, 18, "Is 9000 right?");
  const phone = await device((await share(ann)).owner);
  await callOneself(phone, "Ann");
  await button(phone, "Yes, I am Ann").click();
  await reload(phone);
  await expect(phone.getByRole("button", { name: /^Edit the comment/ })).toBeVisible();

  await put(ann, 14, "fair", 4);
  await choose(ann, "Save as a file");
  const [download] = await Promise.all([
    ann.waitForEvent("download"),
    button(ann, "Text without its history").click(),
  ]);
  expect(gunzipSync(readFileSync(await download.path())).toString()).not.toContain("Is 9000");
  await choose(ann, "Duplicate without history");
  await opened(ann, "Plan (clean copy)");
  await button(ann, "Share").click();
  const reader = await device(await ann.locator("#link-read").inputValue());
  await converge([ann, reader], "The salary is fair.\n");
  const held = await reader.evaluate(() => {
    const { replica, annotations } = window.synod.editor.text;
    return [
      replica.historyLength,
      annotations
        .all()
        .map(({ key }) => key.split("/")[0])
        .sort(),
    ];
  });
  expect(held).toEqual([FIRST.length, ["author", "identity", "person", "title"]]);
});
