// What people are used to from other editors.
import { expect, test } from "@playwright/test";
import {
  callOneself,
  choose,
  converge,
  drawn,
  openTab,
  put,
  select,
  textOf,
  toggle,
  watchErrors,
} from "../tabs.js";

watchErrors();

test("one undo takes back a sentence", async ({ context }) => {
  const page = await openTab(context);
  await page.locator(".cm-content").focus();
  // Typed at once, so that no pause ends a step on a slow machine.
  await page.evaluate((text) => {
    const { view } = window.synod.editor;
    for (const insert of text) {
      const { head } = view.state.selection.main;
      const userEvent = insert === "\n" ? "input" : "input.type"; // as the library's own keys do
      view.dispatch({ changes: { from: head, insert }, selection: { anchor: head + 1 }, userEvent });
    }
  }, "We met on Monday. Then we agreed.\nEverybody left");
  for (const left of ["We met on Monday. Then we agreed.\n", "We met on Monday. ", ""]) {
    await page.keyboard.press("ControlOrMeta+z");
    expect(await textOf(page)).toBe(left);
  }
  await page.keyboard.press("ControlOrMeta+Shift+Z");
  expect(await textOf(page)).toBe("We met on Monday. ");
});

test("the history says who wrote, shows one step for one deletion, and marks what changed", async ({
  context,
}) => {
  const [ann, bob] = [await openTab(context), await openTab(context)];
  await callOneself(ann, "Ann");
  await callOneself(bob, "Bob");
  await put(ann, 0, Array.from({ length: 200 }, (_, k) => `Line ${k + 1}.\n`).join(""));
  await converge([ann, bob], "Line 200.");
  const end = (await textOf(ann)).length;
  await put(bob, end, "The last sentence.");
  await converge([ann, bob], "The last sentence.");
  await put(bob, end, "", 18);
  await expect.poll(async () => (await textOf(ann)).length).toBe(end);
  await ann.getByRole("button", { name: "Versions" }).click();
  const versions = ann.locator("#editor-versions li");
  await expect(versions).toHaveText([/Today \d+:\d\d\s+Bob/, /Today \d+:\d\d\s+Ann/]);

  const slider = ann.getByLabel("Version of the text");
  const width = (await slider.boundingBox())?.width;
  await slider.focus();
  await ann.keyboard.press("ArrowLeft");
  expect((await slider.boundingBox())?.width).toBe(width);
  await expect(ann.locator("#editor-past .was-added")).toHaveText("The last sentence.");
  await expect(ann.locator("#editor-past .was-added")).toBeInViewport();
  await choose(ann, "Preview");
  await expect(ann.locator("#editor-preview")).toContainText("The last sentence.");
  await choose(ann, "Preview");
  await slider.focus();
  await expect(slider).toHaveAttribute("aria-valuetext", /Bob/);
  await ann.keyboard.press("ArrowRight");
  await expect(ann.locator("#editor-past .was-deleted")).toHaveText("The last sentence.");

  await versions.last().getByRole("button").click();
  await ann.getByRole("button", { name: "Name this version" }).click();
  await ann.getByLabel("Name", { exact: true }).fill("First draft");
  await ann.getByLabel("Name", { exact: true }).press("Enter");
  await bob.getByRole("button", { name: "Versions" }).click();
  await expect(bob.locator("#editor-versions .named")).toHaveText("First draft");
});

test("a click on a person leads to their cursor", async ({ context }) => {
  const [ann, bob] = [await openTab(context), await openTab(context)];
  await callOneself(bob, "Bob");
  await put(ann, 0, "a line\n".repeat(300));
  await converge([ann, bob], "a line");
  await expect(ann.locator(".caret")).toHaveCount(1);
  await bob.evaluate(() => window.synod.editor.view.dispatch({ selection: { anchor: 1500 } }));
  await expect(ann.locator(".caret")).toHaveCount(0);
  // On a phone the people stand below the text, and the preview takes its place.
  await ann.setViewportSize({ width: 390, height: 844 });
  await choose(ann, "Preview");
  await ann.getByRole("button", { name: "Bob" }).click();
  await expect(ann.locator(".caret")).toBeInViewport();
});

test("one's name is remembered for the next tab, and another tab keeps its own", async ({ context }) => {
  const page = await openTab(context);
  await callOneself(page, "Alan"); // This is one of the default names too.
  const next = await openTab(context);
  await expect(next.locator("#editor-story")).toContainText("You are editing in 2 tabs");
  await expect(next.getByLabel("Your name")).toHaveValue("Alan");
  await callOneself(next, "Eve");
  await page.reload();
  await expect(page.getByLabel("Your name")).toHaveValue("Alan");
});

for (const key of ["Enter", "Tab"])
  test(`a user who types the default name and presses ${key} has that name in the next tab`, async ({
    context,
  }) => {
    const page = await openTab(context);
    const field = page.getByLabel("Your name");
    const name = await field.inputValue();
    await field.fill(name);
    await field.press(key);
    const next = await openTab(context);
    await expect(next.locator("#editor-story")).toContainText("You are editing in 2 tabs");
    await expect(next.getByLabel("Your name")).toHaveValue(name);
  });

test("moving the focus through the name field does not confirm the default name", async ({ context }) => {
  const page = await openTab(context);
  await page.getByLabel("Your name").press("Tab");
  const next = await openTab(context);
  // If both tabs start with the same default name, either one may take another.
  const names = () => Promise.all([page, next].map((tab) => tab.getByLabel("Your name").inputValue()));
  await expect.poll(async () => new Set(await names()).size).toBe(2);
});

test("a writer who types no name keeps the default one on the next visit", async ({ context }) => {
  const page = await openTab(context);
  await page.evaluate(() => window.synod.editor.text.be({ name: "Default", tone: 1 }));
  await put(page, 0, "Monday.");
  await page.close();
  await expect((await openTab(context)).getByLabel("Your name")).toHaveValue("Default");
});

test("a tab in the background stays where its reader was", async ({ context }) => {
  const [ann, bob] = [await openTab(context), await openTab(context)];
  await put(ann, 0, Array.from({ length: 400 }, (_, k) => `Line ${k + 1}.\n`).join(""));
  await converge([ann, bob], "Line 400.");
  const first = () =>
    ann.evaluate(() => {
      const { view } = window.synod.editor;
      return view.state.doc.lineAt(view.lineBlockAtHeight(view.scrollDOM.scrollTop + 5).from).text;
    });
  /** Browsers draw nothing in the background. @param {boolean} hidden */
  const hide = (hidden) =>
    ann.evaluate((now) => {
      const own = /** @type {any} */ (window);
      own.draw ??= window.requestAnimationFrame;
      window.requestAnimationFrame = now ? () => 0 : own.draw;
      Object.defineProperty(document, "hidden", { value: now, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    }, hidden);
  await ann.locator(".cm-scroller").evaluate((scroller) => (scroller.scrollTop = 3000));
  await expect.poll(first).not.toBe("Line 1.");
  await drawn(ann);
  const line = await first();
  await hide(true);
  await put(bob, 0, "Something new.\n".repeat(60));
  await expect.poll(async () => (await textOf(ann)).startsWith("Something new.")).toBe(true);
  await hide(false);
  await expect.poll(first).toBe(line);
});

test("what is not stored is announced", async ({ context }) => {
  await context.addInitScript(() => Object.defineProperty(window, "indexedDB", { get: () => undefined }));
  const page = await openTab(context);
  await put(page, 0, "x");
  await expect(page.locator("#editor-status").getByRole("alert")).toContainText("Not saved");
});

test("phones correct and capitalise", async ({ context }) => {
  const content = (await openTab(context)).locator("#editor-text .cm-content");
  await expect(content).toHaveAttribute("autocorrect", "on");
  await expect(content).toHaveAttribute("autocapitalize", "sentences");
});

test("lists continue, Ctrl+B and a task's box write Markdown, and the menu opens the search", async ({
  context,
}) => {
  const page = await openTab(context);
  await put(page, 0, "- [ ] rent\n- [ ] gas");
  await select(page, 20);
  await page.locator(".cm-content").focus();
  await page.keyboard.type("\ntax");
  await page.keyboard.press("ControlOrMeta+b");
  await choose(page, "Preview");
  const box = page.getByRole("checkbox", { name: "gas" });
  await box.click();
  await expect(box).toBeChecked();
  expect(await textOf(page)).toBe("- [ ] rent\n- [x] gas\n- [ ] **tax**");
  await page.keyboard.press("Space");
  await expect(box).not.toBeChecked();
  await choose(page, "Find and replace");
  await expect(page.getByRole("textbox", { name: "Find" })).toBeFocused();
  await expect(page.getByRole("button", { name: "Replace all" })).toBeVisible();
});

test("after a merge, one click settles the equal edits, and one brings a heading back to its line", async ({
  context,
}) => {
  const tabs = [await openTab(context), await openTab(context)];
  await put(tabs[0], 0, "red\nred\nBudget\nTravel");
  await converge(tabs, "Travel");
  await toggle(tabs[1], "Offline");
  // The tabs' names decide which of the two headings needs mending.
  for (const [k, typed] of [
    ["## ", "Rooms\n"],
    ["Staff\n", "## "],
  ].entries()) {
    await put(tabs[k], 15, typed[1]);
    await put(tabs[k], 8, typed[0]);
    for (const at of [4, 0]) await put(tabs[k], at, "blue", 3);
  }
  await toggle(tabs[1], "Offline");
  await expect(tabs[0].getByText("3 conflicts").first()).toBeVisible();
  await tabs[0].getByRole("button", { name: "Compare" }).first().click();
  await tabs[0].getByRole("button", { name: "Settle all 2 equal edits" }).click();
  await tabs[0].getByRole("button", { name: "Use this" }).click();
  for (const tab of tabs)
    await expect.poll(() => textOf(tab)).toBe("blue\nblue\nStaff\n## Budget\nRooms\n## Travel");
});
