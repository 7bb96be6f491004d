// The page opens the texts that each release left in a browser.
import { expect, test } from "@playwright/test";
import { openIn, textOf, watchErrors } from "../editor/tabs.js";
import { pathOf, readJson as read, restoreRelay } from "./samples.js";
import { saved, test as withRelay, visit } from "../relay/devices.js";
import { all, backupOf } from "../work/kept.js";
import { RELEASES, storeListed, storeReleased } from "./storage.js";

watchErrors();

const authorsOf = (page) =>
  page.evaluate(() => {
    const { text } = window.synod.editor;
    return [...new Set(text.replica.attribution().map(({ replica }) => text.author(replica).name))].sort();
  });

for (const release of RELEASES)
  test(`texts that ${release} stored open whole`, async ({ page }) => {
    for (const [name, text] of await storeReleased(page, release)) {
      await openIn(page, encodeURIComponent(name));
      await expect.poll(() => textOf(page)).toBe(text);
    }
  });

test("the work in each release's keys moves into the store, and the keys stay", async ({ browser }) => {
  const KINDS = {
    "synod.exercises": "code",
    "synod.chapters": "chapters",
    "synod-course": "first-course",
    "synod-playlists": "playlists",
    "synod-lessons": "lessons",
    "synod-own-raft": "clusters",
  };
  for (const release of [
    "27b35a5c",
    "d60f3611",
    "debd4afc",
    "4fefe6d5",
    "a49579a7",
    "8caf3ed1",
    "88185d29",
  ]) {
    const file = read(release, "storage.json");
    const items = file.localStorage ?? { ...file.exercises.localStorage, ...file.own.localStorage };
    const page = await browser.newPage();
    await storeListed(page, { localStorage: items });
    await page.goto("./#/work");
    const { kinds } = await backupOf(page);
    for (const [key, kind] of Object.entries(KINDS).filter(([key]) => key in items)) {
      expect(kinds, release).toHaveProperty([kind]);
      expect(await page.evaluate((key) => localStorage[key], key)).toBe(items[key]);
    }
    for (const [exercise, works] of Object.entries(JSON.parse(items["synod.exercises"] ?? "{}")))
      for (const [language, { code }] of Object.entries(works))
        expect(kinds.code.find(({ id }) => id === `${exercise} ${language}`).value.code).toBe(code);
    expect((await all(page, "listWork")).filter(({ failure }) => failure)).toEqual([]);
    await page.close();
  }
});

test("the draft of an offline tab of 4fefe6d5 opens with its conflict and its comment", async ({ page }) => {
  const { doc, text, conflict, commented, comment } = read("4fefe6d5", "expected.json").draft;
  await storeListed(page, { indexedDB: read("4fefe6d5", "draft.json").indexedDB });
  await openIn(page, doc);
  await page.locator(".in-conflict", { hasText: "Staff" }).click();
  await page.getByRole("button", { name: "Change to" }).click();
  await expect.poll(() => textOf(page)).toBe(text);
  await expect(page.locator(".comments")).toContainText(comment);
  const marked = async (kind) => (await page.locator(`.cm-content ${kind}`).allTextContents()).join("");
  await expect.poll(() => marked(".in-conflict")).toBe(conflict);
  await expect.poll(() => marked(".commented")).toBe(commented);
});

test("a browser of 88185d29 keeps the words of a closed offline tab, its comment and its authors", async ({
  page,
}) => {
  const { doc, stored_text, comment } = read("88185d29", "expected.json").editor;
  await storeListed(page, read("88185d29", "storage.json").editor);
  await openIn(page, doc);
  await expect.poll(() => textOf(page)).toBe(stored_text);
  await page.locator(".cm-content .commented").first().click();
  await expect(page.locator(".comments")).toContainText(comment);
  expect(await authorsOf(page)).toEqual(["Writer 1", "Writer 2"]);
});

test("the list of authors that 27b35a5c stored becomes a part of its texts", async ({ page }) => {
  const { authors } = read("27b35a5c", "storage.json").databases["synod-text"].stores;
  for (const [name] of await storeReleased(page, "27b35a5c")) {
    await openIn(page, encodeURIComponent(name));
    const replicas = await page.evaluate(() => window.synod.editor.text.people.text.writers());
    const names = authors.rows.map(({ value }) => value).filter(({ replica }) => replicas.includes(replica));
    expect(names.length).toBeGreaterThan(0);
    const annotated = await page.evaluate(() => window.synod.editor.text.annotations.under("author/"));
    expect(Object.fromEntries(annotated)).toEqual(
      Object.fromEntries(names.map(({ replica, ...person }) => [replica, person])),
    );
  }
});

withRelay("a browser of d60f3611 keeps its texts, keys, name and panel", async ({ device, relay }) => {
  const { text, storage, relay: links } = read("d60f3611", "expected.json");
  await restoreRelay(relay, pathOf("d60f3611", links.folder));
  const owner = await device();
  await storeReleased(owner, "d60f3611");
  await visit(owner, `./#/editor?doc=${storage.doc}`);
  await saved(owner);
  expect(await owner.evaluate(() => window.synod.editor.text.person.name)).toBe(storage.name);
  for (const comment of text.comments) await expect(owner.locator("#editor")).toContainText(comment);
  // The relay's data lacks one sentence, which only this browser has.
  const reader = await device(`./${links.read}`);
  await expect.poll(() => textOf(reader)).toContain(storage.unsent);
  expect((await textOf(reader)).replace(storage.unsent, "").trim()).toBe(text.text.trim());
  await visit(owner, `./#/editor?doc=${storage.unshared.doc}`);
  expect(await textOf(owner)).toBe(storage.unshared.text);
  await owner.goto("./#/raft");
  await expect(owner.locator(`[data-panel=${storage.panel}]`)).toBeVisible();
});
