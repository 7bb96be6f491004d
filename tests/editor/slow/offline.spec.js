// An offline tab keeps its changes to itself, and loses none of them.
import { expect, test } from "@playwright/test";
import {
  choose,
  comment,
  converge,
  openTab,
  opened,
  put,
  reload,
  stored,
  textOf,
  toggle,
  turnTo,
  watchErrors,
} from "../tabs.js";

watchErrors();

/** The text with all its annotations. */
const contentOf = (page) =>
  page.evaluate(() => {
    const { replica, annotations } = window.synod.editor.text;
    return JSON.stringify([replica.text(), annotations.all()]);
  });
const compact = (page) =>
  page.evaluate(() => window.synod.editor.text.shelf.tidy(window.synod.editor.text.replica));
const draftsIn = (page) => page.evaluate(async () => (await window.synod.editor.text.shelf.drafts()).size);

test("no tab gets an offline tab's changes until it has closed", async ({ context }) => {
  const [ann, bob] = [await openTab(context), await openTab(context)];
  await put(ann, 0, "Plan.");
  await converge([ann, bob], "Plan.");
  for (const tab of [ann, bob]) await toggle(tab, "Offline");
  await put(ann, 5, " Soon.");
  await put(bob, 0, "Secret ");
  await comment(bob, 0, 6, "Secret comment");
  await bob.evaluate(() => window.synod.editor.text.annotations.set("title", "Secret title"));
  await stored(bob);
  await compact(bob);
  await toggle(ann, "Offline");
  await expect.poll(() => draftsIn(ann)).toBe(1);
  await compact(ann);

  // Bob's last word is only rescued.
  await bob.evaluate(() => (window.synod.editor.text.shelf.add = () => new Promise(() => {})));
  await put(bob, 7, "last ");
  await bob.goto("./icon.svg");
  await reload(ann);
  await bob.goBack();
  await opened(bob, "notes");
  await expect(bob.getByLabel("Offline")).toBeChecked();
  expect(await textOf(bob)).toBe("Secret last Plan.");

  await turnTo(bob, "other");
  const [duplicate] = await Promise.all([
    context.waitForEvent("page"),
    bob.evaluate(() => void open("#/editor?doc=notes")),
  ]);
  await opened(duplicate, "notes");
  for (const tab of [ann, duplicate]) {
    expect(await textOf(tab)).toBe("Plan. Soon.");
    expect(await contentOf(tab)).not.toContain("Secret");
  }

  for (const tab of [bob, duplicate]) await tab.close();
  await expect.poll(() => textOf(ann)).toBe("Secret last Plan. Soon.");
  await expect(ann.locator(".comments")).toContainText("Secret comment");
  await expect(ann.locator(".editor-title")).toHaveText("Secret title");
  expect(await draftsIn(ann)).toBe(0);
});

test("the second editor stays offline through a reload, and closes like a tab", async ({ context }) => {
  const page = await openTab(context);
  const second = page.frameLocator("#editor-second iframe");
  await choose(page, "Second editor");
  await second.getByLabel("Offline").check();
  await second.locator(".cm-content").pressSequentially("Secret");
  await put(page, 0, "Plan");
  await reload(page);
  await expect(second.locator(".cm-content")).toHaveText("Secret");
  expect(await textOf(page)).toBe("Plan");
  await choose(page, "Second editor");
  await converge([page, await openTab(context)], "Secret", "Plan");
});
