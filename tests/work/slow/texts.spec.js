// Texts in a backup, and the keys of shared ones.

import { expect } from "@playwright/test";
import { gunzipSync } from "node:zlib";
import { TextReplica, init } from "../../../www/package/text-node.js";
import { comment, put, stored, textOf, watchErrors } from "../../editor/tabs.js";
import { pair, saved, test, visit } from "../../relay/devices.js";
import { shareWithHistory } from "../../relay/sharing.js";
import { readJson } from "../../released/samples.js";
import { storeListed, storeReleased } from "../../released/storage.js";
import { all, backupOf, call, keptOf, putItems } from "../kept.js";

watchErrors();

const titlesOf = async (page) => (await keptOf(page, "texts")).map(({ value }) => value.title).sort();

async function written(device, doc, words) {
  const page = await device(`./#/editor?doc=${doc}`);
  await put(page, 0, words);
  await stored(page);
  return page;
}

test("a backup merges a text with its own copy, but not with another of its name", async ({ device }) => {
  const lab = await written(device, "notes", "From the lab.");
  await comment(lab, 0, 4, "Which one?");
  const home = await written(device, "notes", "At home.");
  const backup = await backupOf(lab);
  await all(home, "restore", backup, "a.json");
  expect((await all(home, "restore", backup, "a.json")).words).toContain("nothing new");
  expect(await titlesOf(home)).toEqual(["notes", "notes 2"]);
  expect(await textOf(home)).toBe("At home.");
  await visit(home, "./#/editor?doc=notes+2");
  await home.locator(".cm-content .commented").first().click();
  await expect(home.locator(".comments")).toContainText("Which one?");

  await put(home, 13, " And back.");
  await put(lab, 0, "Hello. ");
  await all(lab, "restore", await backupOf(home), "b.json");
  await expect.poll(() => textOf(lab)).toBe("Hello. From the lab. And back.");
  expect(await titlesOf(lab)).toEqual(["notes", "notes 2"]);
});

test("a backup has a shared text, and none of its keys", async ({ device }) => {
  const [ann, bob, links] = await pair(device);
  for (const writer of [ann, bob]) {
    const backup = await backupOf(writer);
    const all64 = backup.kinds.texts.map(({ value }) => gunzipSync(Buffer.from(value.file, "base64")));
    for (const link of Object.values(links))
      expect(JSON.stringify(backup) + all64.join()).not.toContain(link.split("key=")[1].slice(-20));
    expect((await all(writer, "restore", backup, "a.json")).words).toContain("nothing new");
    const other = await device("./#/editor?doc=other");
    await all(other, "restore", backup, "a.json");
    await visit(other, "./#/editor?doc=Plan");
    expect(await textOf(other)).toBe("Minutes.\n");
    expect(await other.evaluate(() => window.synod.editor.current.sharing.state)).toBeNull();
  }
});

test("a link in a text, in its history or in a comment loses its key in a backup, and only there", async ({
  device,
}) => {
  const [ann, , links] = await pair(device);
  const words = `Größe 😀 ${links.edit}more`;
  await visit(ann, "./#/editor?doc=links");
  await put(ann, 0, links.owner);
  await ann.evaluate(() => {
    const { view } = window.synod.editor;
    view.dispatch({ changes: { from: 0, to: view.state.doc.length } });
  });
  await put(ann, 0, words);
  await comment(ann, 0, 5, `Or ${links.read}`);
  await stored(ann);
  const backup = await backupOf(ann);
  const { value } = backup.kinds.texts.find(({ id }) => id === "links");
  const json = String(gunzipSync(Buffer.from(value.file, "base64")));
  await init();
  const history = TextReplica.decode(Buffer.from(JSON.parse(json).document, "base64")).insertedText();
  expect(json + history).toContain("key=-");
  for (const link of Object.values(links)) expect(json + history).not.toContain(link.slice(-20));

  const other = await device("./#/editor?doc=other");
  await all(other, "restore", backup, "a.json");
  await visit(other, "./#/editor?doc=links");
  const token = links.edit.split("key=")[1];
  expect(await textOf(other)).toBe(words.replace(token, "-".repeat(token.length)));
  await put(other, 0, "New. ");
  await all(ann, "restore", await backupOf(other), "b.json");
  await ann.reload();
  await expect.poll(() => textOf(ann).catch(String)).toBe(`New. ${words}`);
});

test("a new text is not shared because a tab of 0.1.8 has given it a shared text's name", async ({
  device,
}) => {
  const [ann, bob] = await pair(device);
  await ann.goto("./#/six-ways");
  await ann.reload();
  // That tab deletes the history and the annotations. It does not know the keys, so they stay.
  const keys = await putItems(ann);
  await call(ann, "texts", "remove", "Plan");
  await visit(ann, "./#/editor?doc=Plan");
  await put(ann, 0, "Private.");
  await stored(ann);
  await ann.goto("./#/six-ways");
  await ann.reload();
  await putItems(ann, keys);
  await ann.reload();

  await visit(ann, "./#/editor?doc=Plan");
  expect(await ann.evaluate(() => window.synod.editor.current.sharing.state)).toBeNull();
  const { id } = (await keptOf(ann, "texts")).find(({ value }) => value.isShared);
  await visit(ann, `./#/editor?doc=${id}`);
  await saved(ann);
  expect([await textOf(ann), await textOf(bob)]).toEqual(["Minutes.\n", "Minutes.\n"]);
});

test("no link is shown whose keys are not on the disk", async ({ device }) => {
  const page = await written(device, "memo", "Words.");
  await page.evaluate(() => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (...args) {
      if (this.name === "items") throw new DOMException("full", "QuotaExceededError");
      return put.apply(this, args);
    };
  });
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await expect(page.locator(".text-share")).toContainText("cannot store the keys");
  await expect(page.locator("#link-read")).toHaveCount(0);
  await page.reload();
  await shareWithHistory(page);
  await expect(page.locator("#link-read")).toBeVisible();
});

test("a backup has the edits that a full storage has refused", async ({ device }) => {
  const page = await written(device, "memo", "Stored.");
  await page.evaluate(() => {
    IDBObjectStore.prototype.add = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await put(page, 7, " Refused.");
  const other = await device("./#/editor?doc=other");
  await all(other, "restore", await backupOf(page), "a.json");
  await visit(other, "./#/editor?doc=memo");
  expect(await textOf(other)).toBe("Stored. Refused.");
});

test("a text that is deleted from the list closes in its editors, and stays deleted", async ({ device }) => {
  const page = await written(device, "memo", "Words.");
  const second = await page.context().newPage();
  await visit(second, "./#/editor?doc=memo");
  await page.goto("./#/six-ways");
  await call(page, "texts", "remove", "memo");
  await expect(second).not.toHaveURL(/memo/);
  await page.reload();
  expect(await titlesOf(page)).not.toContain("memo");
});

for (const doc of ["memo", "notes"])
  test(`an editor does not go back to “${doc}” while another tab is still deleting it`, async ({
    device,
  }) => {
    const editor = await written(device, doc, "Words.");
    const other = await editor.context().newPage();
    await other.goto("./#/six-ways");
    // A deletion begins with this announcement. Here it gets no further.
    await other.evaluate((it) => localStorage.setItem("synod-deleted-text", JSON.stringify(it)), doc);
    await expect(editor).toHaveURL(doc === "memo" ? /doc=notes&/ : /doc=notes\+2&/);
  });

test("the texts of earlier releases go through a backup whole", async ({ device }) => {
  const { doc, stored_text } = readJson("88185d29", "expected.json").editor;
  const fills = [
    (page) => storeReleased(page, "cb12141"),
    (page) => storeReleased(page, "27b35a5c"),
    (page) => storeListed(page, readJson("88185d29", "storage.json").editor).then(() => [[doc, stored_text]]),
  ];
  for (const fill of fills) {
    const [old, fresh] = [await device(), await device()];
    const texts = await fill(old);
    for (const page of [old, fresh]) await page.goto("./#/six-ways");
    expect((await all(fresh, "restore", await backupOf(old), "a.json")).left).toEqual([]);
    for (const [name, text] of texts) {
      await visit(fresh, `./#/editor?doc=${encodeURIComponent(name)}`);
      expect(await textOf(fresh)).toBe(text);
    }
  }
});
