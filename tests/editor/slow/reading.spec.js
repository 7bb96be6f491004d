// Reading is calm: the preview keeps the reader's state and follows the editor, and notices leave the text where it is.
import { expect, test } from "@playwright/test";
import { annAndBob, choose, converge, drawn, openTab, put, textOf, toggle, watchErrors } from "../tabs.js";

watchErrors();
test.use({ viewport: { width: 1280, height: 720 } });

const numbered = (count, write) => Array.from({ length: count }, (_, k) => write(k)).join("");
const paragraphs = (from, count) => numbered(count, (k) => `Paragraph ${from + k} ends.\n\n`);
const previewOf = (page) => page.locator("#editor-preview");

async function previewed(context, text) {
  const page = await openTab(context);
  await put(page, 0, text);
  await choose(page, "Preview");
  await expect(previewOf(page)).not.toBeEmpty();
  await drawn(page);
  return page;
}

/** Replaces words as if another person had done it, and waits until the preview has been updated. */
async function otherReplaces(page, old, fresh) {
  await page.evaluate(
    ([old, fresh]) => {
      const { editor } = window.synod;
      const at = editor.view.state.sliceDoc().indexOf(old);
      if (at < 0) throw new Error(`the text has no "${old}"`);
      const patches = [{ at, deleted: old.length, text: fresh }];
      editor.text.edit(patches);
      editor.onPatches(patches);
      editor.preview.pane.copy();
    },
    [old, fresh],
  );
  await drawn(page);
}

/** Returns how far below the preview's top some words are, and selects them backwards if asked to. */
const find = (page, words, selects = false) =>
  previewOf(page).evaluate(
    (preview, [words, selects]) => {
      const walker = document.createTreeWalker(preview, NodeFilter.SHOW_TEXT);
      while (walker.nextNode() && !walker.currentNode.data.includes(words));
      const node = walker.currentNode;
      const from = node.data.indexOf(words);
      if (from < 0) return NaN;
      if (selects) getSelection().setBaseAndExtent(node, from + words.length, node, from);
      const range = new Range();
      range.setStart(node, from);
      range.setEnd(node, from + 1);
      return Math.round(range.getBoundingClientRect().top - preview.getBoundingClientRect().top);
    },
    [words, selects],
  );

const scrollTo = async (page, words) =>
  previewOf(page).evaluate((preview, by) => (preview.scrollTop += by), (await find(page, words)) - 2);
const selected = (page) => page.evaluate(() => String(getSelection()));

test("the preview keeps its place while others write above, below and inside", async ({ context }) => {
  const long = numbered(400, (k) => `word${k} `);
  const list = numbered(80, (k) => `- Item ${k} ends.\n`);
  const page = await previewed(context, `${paragraphs(0, 40)}${long}\n\n${list}\n${paragraphs(40, 40)}`);
  await scrollTo(page, "Paragraph 20 ");
  await otherReplaces(page, "Paragraph 1 ", "# New\n\nParagraph 20, too.\n\nParagraph 1 ");
  await otherReplaces(page, paragraphs(5, 9), "");
  await otherReplaces(page, "Paragraph 70 ", "Below\n\n");
  await otherReplaces(page, "Paragraph 2 ", "<details><summary>Unfinished\n\n");
  expect(await find(page, "Paragraph 20 ")).toBe(2);

  await scrollTo(page, "word200 ");
  for (let k = 0; k < 10; k++) await otherReplaces(page, "word3 ", "word3 more words ");
  expect(await find(page, "word200 ")).toBeGreaterThanOrEqual(2);
  expect(await find(page, "word200 ")).toBeLessThanOrEqual(2 + 26);

  await scrollTo(page, "Item 40 ");
  await otherReplaces(page, "- Item 2 ", "- One\n- Two\n\n- Item 2 ");
  expect(await find(page, "Item 40 ")).toBe(2);
});

test("a long text's preview appears in parts, whole, and at the editor's place", async ({ context }) => {
  const page = await openTab(context);
  await put(page, 0, `[Top][end]\n\n${paragraphs(0, 5000)}[end]: https://example.org\n`);
  await page.evaluate(() => {
    const { view } = window.synod.editor;
    const anchor = view.state.sliceDoc().indexOf("Paragraph 4000 ");
    view.dispatch({ selection: { anchor }, scrollIntoView: true });
    const host = document.querySelector("#editor-preview");
    window.parts = new Map();
    const progress = () => getComputedStyle(host, "::after").content;
    const note = () => window.parts.set(host.querySelectorAll("p").length, progress());
    new MutationObserver(note).observe(host, { childList: true, subtree: true });
  });
  await choose(page, "Preview");
  await expect(previewOf(page)).toHaveAttribute("aria-busy", "false");
  await expect(previewOf(page).locator("p")).toHaveCount(5001);
  await expect(previewOf(page).locator("a")).toHaveText("Top");
  await expect(previewOf(page).locator("p").nth(4001)).toBeInViewport();
  const parts = await page.evaluate(() => [...window.parts]);
  expect(parts[0][0]).toBeLessThan(500);
  expect(parts[0][1]).toMatch(/Rendering: .*3.* %/);
  expect(parts.at(-1)[1]).toBe("none");
});

test("hundreds of blocks keep their order while others add and delete them", async ({ context }) => {
  const page = await previewed(context, paragraphs(0, 330));
  for (const [old, fresh] of [
    ["Paragraph 100 ", `${paragraphs(1000, 150)}Paragraph 100 `],
    ["Paragraph 250 ", "Inside\n\nParagraph 250 "],
    [paragraphs(190, 60), ""],
    [paragraphs(0, 100), ""],
    ["Paragraph 1000 ", "First\n\nParagraph 1000 "],
  ]) {
    await otherReplaces(page, old, fresh);
    const expected = (await textOf(page)).trim().split("\n\n");
    expect(await previewOf(page).locator("p").allTextContents()).toEqual(expected);
    await expect(previewOf(page).locator("div:empty")).toHaveCount(0);
  }
});

test("the parts of a long paragraph have no gaps, and long code is rendered only a few times", async ({
  context,
}) => {
  const page = await openTab(context);
  const lines = "A line of a long text.\n".repeat(1000);
  await put(page, 0, `${lines}\n~~~\n${lines.repeat(20)}~~~\n`);
  await page.evaluate(() => {
    window.updates = 0;
    const options = { attributeFilter: ["aria-busy"] };
    new MutationObserver(() => window.updates++).observe(document.querySelector("#editor-preview"), options);
  });
  await choose(page, "Preview");
  await expect(previewOf(page)).toHaveAttribute("aria-busy", "false");
  const parts = await previewOf(page).locator("p").all();
  const [first, last] = [await parts[0].boundingBox(), await parts.at(-1).boundingBox()];
  expect(parts.length).toBeGreaterThan(2);
  expect(last.y + last.height - first.y).toBe(1000 * 26);
  expect(await page.evaluate(() => window.updates)).toBeLessThan(11);
});

test("the preview keeps its selection, focus and folds while others write", async ({ context }) => {
  const fold =
    "<details><summary>Costs</summary>\n\nThe hall costs 100 euros, see [prices](https://example.org).\n\n</details>\n\n";
  const page = await previewed(
    context,
    `Start\n\n${fold}<details open><summary>Notes</summary>None</details>\n\nEnd`,
  );
  const folds = () =>
    previewOf(page)
      .locator("details")
      .evaluateAll((all) => all.map(({ open }) => open));
  await page.getByText("Notes", { exact: true }).last().click();
  await previewOf(page).getByText("Costs", { exact: true }).click();
  await previewOf(page).getByRole("link").focus();
  await find(page, "costs 100", true);
  for (const [old, fresh] of [
    ["The hall", "Now the *large* hall"],
    [" euros", " new euros"],
    ["Now the", "A first paragraph.\n\n- Now the"],
    ["costs 100", "**costs** 100"],
    [">Costs<", ">All costs<"],
    ["https://example.org", "https://example.org/costs"],
    ["Start\n\n", `Start\n\n${fold}`],
  ]) {
    await otherReplaces(page, old, fresh);
    expect(await selected(page), fresh).toBe("costs 100");
    expect(await page.evaluate(() => document.activeElement.closest("details[open] a")?.text), fresh).toBe(
      "prices",
    );
  }
  expect(await page.evaluate(() => getSelection().focusNode.data)).toBe("costs");
  expect(await folds()).toEqual([false, true, false]);

  // For a while, the folds are code.
  await otherReplaces(page, "Start", "```\nStart");
  expect(await folds()).toEqual([]);
  await otherReplaces(page, "Start", "Start\n```");
  expect(await folds()).toEqual([false, true, false]);
  expect(await selected(page)).toBe("costs 100");

  const [moved] = /<details><summary>All[^]*?<\/details>\n\n/.exec(await textOf(page));
  await otherReplaces(page, moved, "");
  await otherReplaces(page, "End", moved);
  expect(await folds()).toEqual([false, false, true]);
});

test("the preview follows the editor, but not against a reader who scrolls it", async ({ context }) => {
  const page = await previewed(
    context,
    numbered(150, (k) => `## Part ${k}\nParagraph ${k} ends.\n\n`),
  );
  const shown = (words) => previewOf(page).getByText(words, { exact: true });
  const scroller = page.locator("#editor-text .cm-scroller");
  await scroller.evaluate((editor) => (editor.scrollTop = editor.scrollHeight));
  await expect(shown("Paragraph 149 ends.")).toBeInViewport();
  await scroller.evaluate((editor) => (editor.scrollTop /= 2));
  await drawn(page);
  const heading = await scroller.evaluate((editor) => {
    const isBelowTop = (line) => line.getBoundingClientRect().top >= editor.getBoundingClientRect().top;
    return [...editor.querySelectorAll(".cm-line:has(.md-heading)")].find(isBelowTop).textContent.slice(3);
  });
  await expect.poll(() => find(page, heading).then((top) => top > -5 && top < 100)).toBe(true);

  await scrollTo(page, "Paragraph 20 ");
  await otherReplaces(page, "## Part 1\n", paragraphs(200, 30));
  await drawn(page);
  expect(await find(page, "Paragraph 20 ")).toBe(2);

  await page.locator("#editor-text .cm-content").focus();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText(`${paragraphs(300, 30)}The **last**`);
  await expect(shown("last")).toBeInViewport();
  await page.keyboard.press("ControlOrMeta+Home");
  await expect(shown("Part 0")).toBeInViewport();
});

test("after a merge with a conflict, the text has not moved, and many lines are visible", async ({
  context,
}) => {
  const [ann, bob] = await annAndBob(context);
  await bob.setViewportSize({ width: 390, height: 664 });
  await put(ann, 0, `Pay 400 euros.\n${numbered(60, (k) => `Line ${k}\n`)}`);
  await converge([ann, bob], "Line 59");
  const measure = (page) =>
    page.locator("#editor-text .cm-scroller").evaluate((scroller) => {
      const lowest = Math.min(innerHeight, scroller.getBoundingClientRect().bottom);
      const lines = [...scroller.querySelectorAll(".cm-line")].map((line) => line.getBoundingClientRect());
      return { top: lines[0].top, count: lines.filter(({ bottom }) => bottom <= lowest).length };
    });
  const tops = () => Promise.all([ann, bob].map(async (page) => (await measure(page)).top));
  const before = await tops();
  await toggle(bob, "Offline");
  await put(ann, 4, "650", 3);
  await put(bob, 4, "521", 3);
  await expect(bob.locator("#editor h1")).toContainText("offline");
  expect(await tops()).toEqual(before);
  await toggle(bob, "Offline");
  for (const page of [ann, bob]) await expect(page.locator(".has-conflicts")).toBeInViewport({ ratio: 1 });
  expect(await tops()).toEqual(before);
  expect((await measure(ann)).count).toBeGreaterThanOrEqual(18);
  expect((await measure(bob)).count).toBeGreaterThanOrEqual(12);
});
