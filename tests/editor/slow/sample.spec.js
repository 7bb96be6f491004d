// The editor's first visit: a sample text in two editors, which never mixes with the user's own texts.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { barriersIn } from "../../common/barriers.js";
import {
  choose,
  converge,
  errors,
  inSync,
  openTab,
  opened,
  put,
  reload,
  stored,
  textOf,
  watchErrors,
} from "../tabs.js";

watchErrors();

/** Opens the editor without naming a text. */
async function visit(context) {
  const page = await context.newPage();
  page.on("pageerror", (error) => errors.push(String(error)));
  await page.goto("./#/editor");
  await page.waitForFunction(() => window.synod?.editor?.view);
  return page;
}

const docOf = (page) => page.evaluate(() => window.synod.editor.doc);
const secondOf = (page) => page.frameLocator("#editor-second iframe");

test("the first visit leads from going offline to a merged text", async ({ context }) => {
  const page = await visit(context);
  const [left, right] = [page.locator(".cm-content"), secondOf(page).locator(".cm-content")];
  await expect(page.locator("#editor-status")).toContainText("In sync with 1 other editor");
  await expect(right).toContainText("Picnic on Saturday");
  await expect(left).toBeFocused();
  const [a, b] = [await left.boundingBox(), await right.boundingBox()];
  expect(a.x + a.width).toBeLessThan(b.x);
  expect(await barriersIn(page)).toEqual([]);
  await page.getByRole("button", { name: "Light or dark" }).click();
  await expect(secondOf(page).locator("html")).toHaveAttribute("data-theme", "dark");

  await page.getByRole("button", { name: "Go offline" }).click();
  await page.keyboard.type("apples");
  await right.pressSequentially("juice");
  await expect(page.locator("#editor-story")).toContainText("is offline");
  expect(await textOf(page)).not.toContain("juice");
  const inside = page.locator("#editor-inside");
  await expect(inside).toBeHidden();
  await page.getByRole("button", { name: "Go online again" }).click();
  await expect.poll(() => textOf(page)).toMatch(/- (applesjuice|juiceapples)$/);
  const [first, second] = (await textOf(page)).endsWith("juice") ? ["apples", "juice"] : ["juice", "apples"];
  await expect(inside).toContainText(`Why “${first}” comes before “${second}”`);
  await left.press("Control+Home");
  await expect(inside.locator(".lab-tile").first()).toContainText("#");
  await expect(right).toContainText("apples");
  await expect(page.locator("#editor-story")).toContainText("Both editors show the same text again");

  // The button reconnects the second editor too.
  await secondOf(page).getByLabel("Offline").check();
  await page.getByRole("button", { name: "Go online again" }).click();
  await expect(secondOf(page).getByLabel("Offline")).not.toBeChecked();

  const merged = await textOf(page);
  await page.getByRole("button", { name: "Start your own text" }).click();
  await page.keyboard.type("mine");
  await page.keyboard.press("Enter");
  await opened(page, "mine");
  await put(page, 0, "My words.");
  expect(await textOf(page)).toBe("My words.");
  await page.goBack();
  await expect.poll(() => textOf(page).catch(() => "opening")).toBe(merged);
});

test("one button plays the first merge through both replicas, and explains it", async ({ context }) => {
  const page = await visit(context);
  await page.setViewportSize({ width: 390, height: 844 });
  const [sample, play] = [await textOf(page), page.getByRole("button", { name: "Play a merge" })];
  await play.click();
  await expect(page.locator("#editor-story")).toContainText("Both editors show the same text again");
  const [, first, second] = /plums\n(.*)\n(.*)$/.exec(await textOf(page));
  expect(await textOf(page)).toBe(`${sample}plums\n${first}\n${second}`);
  expect([first, second].sort()).toEqual(["- apples", "- juice"]);
  for (const editor of [page, secondOf(page)])
    for (const line of [first, second])
      await expect(editor.locator(".cm-line", { hasText: line })).toBeInViewport({ ratio: 0.9 });

  // The explanation is below the screen. Both the link and the lit button lead to it.
  const why = page.getByText(`Why “${first}” comes before “${second}”`);
  for (const name of ["Why this order?", "Look inside"]) {
    await page.locator(".top").evaluate((top) => top.scrollIntoView());
    await expect(why).not.toBeInViewport();
    await page.getByRole("button", { name }).click();
    await expect(why).toBeInViewport();
  }
  await expect(page.locator(".in-conflict")).toHaveCount(0);
  await stored(page);
  await reload(page);
  await expect(page.getByRole("button", { name: "Go offline" })).toBeVisible();
  await expect(play).toHaveCount(0);
});

for (const [what, act] of [
  ["a key", (page) => page.keyboard.press("Shift")],
  ["a click into the second editor", (page) => secondOf(page).locator(".cm-content").click()],
])
  test(`${what} takes over from the first merge`, async ({ context }) => {
    await context.clock.install();
    const page = await visit(context);
    await expect(page.locator("#editor-status")).toContainText("In sync with 1 other editor");
    await page.getByRole("button", { name: "Play a merge" }).click();
    await expect(page.locator("#editor-story")).toContainText("is offline");
    await act(page);
    const text = await textOf(page);
    for (let k = 0; k < 5; k++) await page.clock.runFor(2000);
    expect(await textOf(page)).toBe(text);
    await expect(page.getByRole("button", { name: "Go online again" })).toBeVisible();
  });

test("the merge is offered again once an edit is taken back, and a double click plays it", async ({
  context,
}) => {
  const page = await visit(context);
  const play = page.getByRole("button", { name: "Play a merge" });
  await expect(page.locator("#editor-status")).toContainText("In sync with 1 other editor");
  await page.keyboard.type("x");
  await expect(play).toHaveCount(0);
  await page.keyboard.press("Backspace");
  await play.dblclick();
  await expect(page.locator("#editor-story")).toContainText("Both editors show the same text again");
  for (const editor of [page, secondOf(page)])
    expect(await editor.locator(".cm-scroller").evaluate((scroller) => scroller.scrollTop)).toBe(0);

  // The merged lines stay in sight in a phone's window, and are larger in a large one.
  await page.setViewportSize({ width: 390, height: 844 });
  for (const editor of [page, secondOf(page)])
    await expect(editor.locator(".cm-line").last()).toBeInViewport({ ratio: 0.9 });
  await page.setViewportSize({ width: 1920, height: 1080 });
  for (const editor of [page, secondOf(page)])
    await expect(editor.locator(".cm-scroller")).toHaveCSS("font-size", "24px");
});

test("the cursor keeps its height when the look inside opens, and the lines wrap again", async ({
  context,
}) => {
  const page = await visit(context);
  await expect(page.locator("#editor-status")).toContainText("In sync with 1 other editor");
  await page.evaluate(() => {
    const { view } = window.synod.editor;
    const insert = `${"word ".repeat(900)}\n${"line\n".repeat(60)}`;
    view.dispatch({ changes: { from: 0, insert }, selection: { anchor: 4000 }, scrollIntoView: true });
  });
  await stored(page);
  const height = () =>
    page.evaluate(() => {
      const { view } = window.synod.editor;
      return view.coordsAtPos(view.state.selection.main.head)?.top;
    });
  const before = await height();
  await page.getByRole("button", { name: "Look inside" }).click();
  await expect(page.locator("#editor-inside")).toContainText("Inside the CRDT");
  await expect.poll(height).toBeCloseTo(before, -0.5);
});

test("the sample's headline counts the editors of other tabs", async ({ context }) => {
  const [page, other] = [await visit(context), await visit(context)];
  await expect(page.locator("#editor-story h1")).toHaveText("4 editors share one text");
  await expect(page.locator("#editor-story")).not.toContainText("Open a second tab");
  await other.close();
  await expect(page.locator("#editor-story h1")).toHaveText("Two editors share one text");
  await expect(page.locator("#editor-story")).toContainText("Open a second tab");
});

test("the second editor shows nothing until its code has arrived", async ({ page }) => {
  const { promise: arrival, resolve: arrive } = Promise.withResolvers();
  await page.route("**/*.js", async (route) => {
    if (route.request().frame().parentFrame()) await arrival;
    await route.continue();
  });
  await page.goto("./#/editor", { waitUntil: "commit" });
  await expect(page.locator(".editor-second iframe")).toHaveCSS("opacity", "0");
  arrive();
  await expect(page.locator(".editor-second iframe")).toHaveCSS("opacity", "1");
});

test("two first visits at once get the sample once, and a later visit finds what was typed", async ({
  context,
}) => {
  // Neither tab can store or send the sample before the other has made its own.
  await context.addInitScript(() => {
    if (sessionStorage.isConnected) return;
    const [{ postMessage }, { add }] = [BroadcastChannel.prototype, IDBObjectStore.prototype];
    BroadcastChannel.prototype.postMessage = () => {};
    IDBObjectStore.prototype.add = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
    if (window !== top) return;
    window.connect = () => {
      sessionStorage.isConnected = true;
      BroadcastChannel.prototype.postMessage = postMessage;
      IDBObjectStore.prototype.add = add;
    };
  });
  const tabs = await Promise.all([visit(context), visit(context)]);
  const sample = await textOf(tabs[0]);
  expect(sample.match(/Picnic/g)).toHaveLength(1);
  await put(tabs[1], 0, "Typed. ");
  for (const tab of tabs) await tab.evaluate(() => window.connect());
  await converge(tabs, "Typed. ");
  await inSync(tabs);
  expect(await textOf(tabs[0])).toBe(`Typed. ${sample}`);
  await stored(tabs[1]);
  for (const tab of tabs) await tab.close();
  expect(await textOf(await visit(context))).toBe(`Typed. ${sample}`);
});

test("a user who has a text gets no sample", async ({ context }) => {
  const first = await openTab(context);
  expect(await textOf(first)).toBe("");
  await put(first, 0, "My notes.");
  await stored(first);
  await first.close();
  const page = await visit(context);
  expect(await textOf(page)).toBe("My notes.");
  await expect(page.locator(".docs a")).toHaveText(["notes"]);
  await expect(page.locator("#editor-second")).toBeHidden();
});

test("a user whose only text was rescued from a closing tab gets no sample", async ({ context }) => {
  const first = await openTab(context);
  await first.evaluate(() => (window.synod.editor.text.shelf.add = () => new Promise(() => {})));
  await put(first, 0, "Last words.");
  await first.evaluate(() => window.synod.editor.text.rescue());
  await first.close();
  expect(await textOf(await visit(context))).toBe("Last words.");
});

test("a file that began as the sample is not merged into another device's sample", async ({
  context,
  browser,
  baseURL,
}) => {
  const there = await browser.newContext({ baseURL });
  const [ann, bob] = [await visit(context), await visit(there)];
  await put(ann, 0, "Ann. ");
  await put(bob, 0, "Bob. ");
  const [sample, before] = [await docOf(bob), await textOf(bob)];
  await choose(ann, "Save as a file");
  const [download] = await Promise.all([
    ann.waitForEvent("download"),
    ann.getByRole("button", { name: ".synod" }).click(),
  ]);
  const buffer = readFileSync(await download.path());
  await bob.locator("#editor-file").setInputFiles({ name: "a.synod", mimeType: "application/gzip", buffer });
  await opened(bob, "Sample 2");
  expect(await textOf(bob)).toBe(await textOf(ann));
  await bob.goBack();
  await opened(bob, sample);
  expect(await textOf(bob)).toBe(before);
  await there.close();
});

test("the sample can be deleted once the second editor is closed", async ({ context }) => {
  const page = await visit(context);
  await expect(page.locator("#editor-status")).toContainText("In sync with 1 other editor");
  await choose(page, "Delete this text");
  await expect(page.locator("#notices")).toContainText("close it in the second editor");
  await choose(page, "Second editor");
  await expect(page.locator("#editor-status")).toContainText("No other editor");
  await choose(page, "Delete this text");
  await page.getByRole("button", { name: "Delete", exact: true }).click();
  await opened(page, "notes");
  await expect(page.locator(".docs a")).toHaveText(["notes"]);
});

test("the other person's name covers no letter", async ({ context }) => {
  const page = await visit(context);
  await expect(page.locator(".caret span")).toHaveCount(1);
  const { flag, above, own } = await page.evaluate(() => {
    const name = document.querySelector(".caret span");
    const line = name.closest(".cm-line");
    const lettersOf = (element) => {
      const range = document.createRange();
      range.selectNode(document.createTreeWalker(element, NodeFilter.SHOW_TEXT).nextNode());
      return range.getBoundingClientRect().toJSON();
    };
    return {
      flag: name.getBoundingClientRect().toJSON(),
      above: lettersOf(line.previousElementSibling),
      own: lettersOf(line),
    };
  });
  // The font leaves 3 px free above its tallest letters.
  expect(flag.top).toBeGreaterThanOrEqual(above.bottom - 1);
  expect(flag.bottom).toBeLessThanOrEqual(own.top + 3);
});

test("on a phone, a merge leaves both editors in sight, and a mark's offers are whole", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./#/editor");
  await page.waitForFunction(() => window.synod?.editor?.secondPage?.view);
  const offline = page.frameLocator("iframe").getByLabel("Offline");
  await offline.check();
  await page.evaluate(() => {
    const { editor } = window.synod;
    const wordings = [
      "Kindly-take-along-whatever-you-can-spare",
      "Everybody-should-carry-one-of-these-things",
    ];
    [editor, editor.secondPage].forEach(({ view }, k) => {
      const from = view.state.sliceDoc().indexOf("Please");
      view.dispatch({ changes: { from, to: from + 6, insert: wordings[k] }, userEvent: "input.type" });
    });
  });
  await offline.uncheck();
  await expect(page.locator("#editor-inside")).toBeVisible();
  await expect(page.locator("iframe")).toBeInViewport({ ratio: 0.5 });
  await page.locator("#editor-text .in-conflict").first().click();
  await expect(page.locator(".at-cursor .offer")).toHaveCount(2);
  for (const offer of await page.locator(".at-cursor .offer").all())
    await expect(offer).toBeInViewport({ ratio: 0.99 });
});

test("the sample is not called empty while it loads", async ({ page }) => {
  await page.addInitScript(() => {
    window.headlines = new Set();
    const note = () => window.headlines.add(document.querySelector("#editor-story h1")?.textContent);
    new MutationObserver(note).observe(document, { subtree: true, childList: true, characterData: true });
    // Draws after each answer of the database, as a slow machine would.
    const { transaction } = IDBDatabase.prototype;
    IDBDatabase.prototype.transaction = function (...args) {
      const begun = transaction.apply(this, args);
      begun.addEventListener("complete", () => window.synod?.editor?.draw());
      return begun;
    };
  });
  await page.goto("./#/editor");
  await expect(page.locator("#editor-status")).toContainText("In sync with 1 other editor");
  const headlines = await page.evaluate(() => [...window.headlines].filter(Boolean));
  expect(headlines).not.toEqual([]);
  expect(headlines.filter((words) => words.includes("empty"))).toEqual([]);
});
