// Which text a backup, a file or an undo goes into. Random runs (text-laws.spec.js) rarely hit these cases.

import { expect } from "@playwright/test";
import { gunzipSync, gzipSync } from "node:zlib";
import { button } from "../../common/controls.js";
import {
  choose,
  comment,
  dropFile,
  openTab,
  opened,
  put,
  stored,
  textOf,
  toggle,
  watchErrors,
} from "../../editor/tabs.js";
import { test } from "../../relay/devices.js";
import { pressShare } from "../../relay/sharing.js";
import { keptOf, putItems } from "../kept.js";
import { Writer } from "../writers.js";

watchErrors();

const [PLAN, REMARK] = ["We meet on Friday.", " I will not come."];

/** Changes the annotations of a .synod file. */
function annotated(bytes, change) {
  const file = JSON.parse(String(gunzipSync(bytes)));
  return gzipSync(JSON.stringify({ ...file, annotations: change(file.annotations) }));
}
const withoutIdentity = (entries) => entries.filter(({ key }) => key !== "identity");

/** A backup as 0.1.9 made it of texts that were never saved, shared or duplicated. */
function asReleased(backup) {
  const strip = ({ file, ...rest }) => ({
    ...rest,
    file: annotated(Buffer.from(file, "base64"), withoutIdentity).toString("base64"),
  });
  const texts = backup.kinds.texts.map((entry) => ({ ...entry, value: strip(entry.value) }));
  return { ...backup, kinds: { texts } };
}

/** Ann has shared a text. Bob has a private copy from its file, with a remark. */
async function withPrivateCopy(device) {
  const [ann, bob] = [await Writer.on(device), await Writer.on(device)];
  await ann.write("plan", PLAN);
  const links = await ann.share("plan");
  const { doc } = await bob.openFile(await ann.save("plan"));
  await bob.write(doc, REMARK);
  return { ann, bob, links, copy: doc };
}

/** What a new reader gets. */
async function readBy(device, links) {
  const reader = await Writer.on(device);
  await reader.openLink(links.read);
  return textOf(reader.page);
}

test("an older backup of a text does not merge into its duplicate of the same name", async ({ device }) => {
  const [a, b, c] = [await Writer.on(device), await Writer.on(device), await Writer.on(device)];
  await a.write("letter", "Dear");
  await b.restore(asReleased(await a.backUp()));
  await b.write("letter", " Ann. Yours, Eva.");
  const copy = await a.duplicate("letter");
  await a.write(copy, " Bob.");
  await a.remove("letter");
  await a.show(copy);
  await a.page.evaluate(() => window.synod.editor.text.annotations.set("title", "letter"));
  expect((await c.openFile(await a.save(copy))).doc).toBe("letter");
  await c.restore(asReleased(await b.backUp()));
  expect(await c.contents()).toEqual(["Dear Ann. Yours, Eva.", "Dear Bob."]);
});

test("two copies in one backup stay two, and neither reaches the readers", async ({ device }) => {
  const { ann, bob, links } = await withPrivateCopy(device);
  await ann.write("plan", " At ten.");
  await bob.openLink(links.edit);
  const [backup, empty] = [await bob.backUp(), await Writer.on(device)];
  expect(await empty.restore(backup)).toContain("opened as private texts");
  expect(await empty.contents()).toEqual([`${PLAN} At ten.`, PLAN + REMARK]);
  for (const each of [bob, empty]) expect(await each.restore(backup)).toContain("nothing new");
  expect(await ann.restore(backup)).toContain("“plan 2” opened as a private text");
  expect(await ann.contents()).toEqual([PLAN + REMARK, `shared: ${PLAN} At ten.`]);
});

test("of two copies in a backup, only one merges into the text from which both grew", async ({ device }) => {
  const { ann, bob, links } = await withPrivateCopy(device);
  const third = await Writer.on(device);
  await third.restore(await ann.backUp());
  await ann.write("plan", " At ten.");
  await bob.openLink(links.edit);
  await third.restore(await bob.backUp());
  expect(await third.contents()).toEqual([`${PLAN} At ten.`, PLAN + REMARK]);
  await ann.write("plan", " Sharp.");
  await third.restore(await ann.backUp());
  expect(await third.contents()).toEqual([`${PLAN} At ten. Sharp.`, PLAN + REMARK]);
});

test("the undo of a deletion merges nothing", async ({ device }) => {
  const { ann, bob, links, copy } = await withPrivateCopy(device);
  await ann.write("plan", " At ten.");
  const shared = await bob.openLink(links.edit);
  await (
    await bob.remove(copy)
  )();
  expect(await bob.contents()).toEqual([PLAN + REMARK, `shared: ${PLAN} At ten.`]);
  const undo = await bob.remove(shared);
  await undo();
  // Now an equal text is there.
  await undo();
  expect(await bob.contents()).toEqual([`${PLAN} At ten.`, PLAN + REMARK]);
});

test("a backup does not merge into a text whose links have ended", async ({ device }) => {
  const { ann, bob, links, copy } = await withPrivateCopy(device);
  const backup = await bob.backUp();
  await bob.remove(copy);
  await bob.openLink(links.edit);
  const next = await ann.replaceLinks("plan");
  await bob.page.waitForFunction(() => window.synod.editor.current.sharing.ended);
  await bob.restore(backup);
  await bob.openLink(next.edit);
  expect(await bob.contents()).toEqual([PLAN + REMARK, `shared: ${PLAN}`]);
  expect(await readBy(device, next)).toBe(PLAN);
});

test("a link does not publish a text that was deleted and brought back", async ({ device }) => {
  const [ann, bob] = [await Writer.on(device), await Writer.on(device)];
  await ann.write("plan", PLAN);
  const links = await ann.share("plan");
  const shared = await bob.openLink(links.edit);
  const undo = await bob.remove(shared);
  await bob.page.goto(`./#/editor?doc=${shared}`);
  await expect(bob.page.locator("#editor")).toContainText("does not open the text here");
  await undo();
  await bob.write("plan", REMARK);
  await bob.openLink(links.edit);
  expect(await bob.contents()).toEqual([PLAN + REMARK, `shared: ${PLAN}`]);
  expect(await readBy(device, links)).toBe(PLAN);
});

test("a link does not publish a text that has lost its keys", async ({ device }) => {
  const [ann, bob] = [await Writer.on(device), await Writer.on(device)];
  await ann.write("plan", PLAN);
  const links = await ann.share("plan");
  const doc = await bob.openLink(links.edit);
  await bob.write("other", "Other.");
  const [keys] = await putItems(bob.page);
  await putItems(bob.page, [{ ...keys, json: null }]);
  await bob.page.reload();
  await bob.write(doc, REMARK);
  await bob.openLink(links.edit);
  expect(await bob.contents()).toEqual(["Other.", PLAN + REMARK, `shared: ${PLAN}`]);
});

for (const end of ["goes online", "closes"])
  test(`a deleted text stays apart from the next one of its name when its offline tab ${end}`, async ({
    device,
  }) => {
    const ann = await Writer.on(device);
    await ann.write("notes", "Diary.");
    const second = await openTab(ann.page.context(), "notes");
    await toggle(second, "Offline");
    await stored(second);
    await ann.remove("notes");
    await ann.page.goto("./#/editor?doc=notes");
    await opened(ann.page, "notes 2");
    await ann.write("notes 2", "Public.");
    const links = await ann.share("notes 2");
    if (end === "closes") await second.close();
    else await toggle(second, "Offline").then(() => stored(second));
    const reopen = async () => {
      await ann.page.goto("./#/editor?doc=notes");
      return ann.settled();
    };
    await expect.poll(reopen).toBe("notes");
    expect(await ann.contents()).toEqual(["Diary.", "shared: Public."]);
    expect(await readBy(device, links)).toBe("Public.");
  });

test("a backup leaves alone the address of an empty text in an offline tab", async ({ device }) => {
  const [ann, other] = [await Writer.on(device), await Writer.on(device)];
  await other.write("notes", PLAN);
  const second = await openTab(ann.page.context(), "notes");
  await toggle(second, "Offline");
  await stored(second);
  expect(await ann.restore(await other.backUp())).toContain("“notes 2” opened");
});

test("the untouched sample opens nothing, but one with a comment opens once", async ({ device }) => {
  const [page, other] = [await device("./#/editor"), await Writer.on(device)];
  const first = new Writer(page);
  await first.settled();
  const untouched = asReleased(await first.backUp());
  for (const each of [other, other, first]) expect(await each.restore(untouched)).toContain("nothing new");
  expect(await keptOf(other.page, "texts")).toEqual([]);
  await first.show("sample-5e1d70c4");
  await comment(page, 2, 8, "Where?");
  const commented = asReleased(await first.backUp());
  expect(await other.restore(commented)).toContain("“Sample” opened");
  expect(await other.restore(commented)).toContain("nothing new");
});

test("two texts that began as the sample stay two", async ({ device }) => {
  const writers = [new Writer(await device("./#/editor")), new Writer(await device("./#/editor"))];
  for (const [k, writer] of writers.entries()) await writer.write(await writer.settled(), `word${k}`);
  await writers[0].restore(asReleased(await writers[1].backUp()));
  expect((await writers[0].contents()).map((words) => words.match(/word\d/g))).toEqual([
    ["word0"],
    ["word1"],
  ]);
});

test("a backup goes into its text and not into a shared duplicate, and their files merge later", async ({
  device,
}) => {
  const [desk, laptop] = [await Writer.on(device), await Writer.on(device)];
  await desk.write("notes", PLAN);
  await laptop.restore(await desk.backUp());
  await laptop.write("notes", REMARK);
  await desk.share(await desk.duplicate("notes"));
  await desk.restore(await laptop.backUp());
  expect(await desk.contents()).toEqual([PLAN + REMARK, `shared: ${PLAN}`]);
  await desk.write("notes", " Sorry.");
  await laptop.save("notes");
  await laptop.openFile(await desk.save("notes"));
  expect(await laptop.contents()).toEqual([`${PLAN}${REMARK} Sorry.`]);
});

test("a comment in a backup does not reach the readers", async ({ device }) => {
  const [ann, laptop] = [await Writer.on(device), await Writer.on(device)];
  await ann.write("plan", PLAN);
  await laptop.restore(await ann.backUp());
  await ann.share("plan");
  await laptop.show("plan");
  await comment(laptop.page, 0, 2, "Not me.");
  await ann.restore(await laptop.backUp());
  expect(await ann.contents()).toEqual([PLAN, `shared: ${PLAN}`]);
  await ann.show("plan");
  expect(await ann.page.evaluate(() => window.synod.editor.text.annotations.under("comment/"))).toEqual([]);
});

test("a .synod file asks before it merges into a shared text, and never enters one to read", async ({
  device,
}) => {
  const { ann, bob, links, copy } = await withPrivateCopy(device);
  const [file, reader] = [await bob.save(copy), await Writer.on(device)];
  await reader.openLink(links.read);
  expect(await reader.openFile(file)).toEqual({ doc: "plan 2", wasAsked: false });

  expect(await ann.openFile(file, "Cancel")).toEqual({ doc: "plan", wasAsked: true });
  await expect(ann.page.locator("#notices")).toContainText("“plan” is unchanged");
  expect(await ann.openFile(file, "Open as a private text")).toEqual({ doc: "plan 2", wasAsked: true });
  // On another page, the text that was shown last is not the user's choice.
  await ann.show("plan");
  await ann.showWork();
  expect(await ann.openFile(file)).toEqual({ doc: "plan 2", wasAsked: false });
  expect(await readBy(device, links)).toBe(PLAN);

  await ann.show("plan");
  expect(await ann.openFile(file, "Merge")).toEqual({ doc: "plan", wasAsked: true });
  expect(await readBy(device, links)).toBe(PLAN + REMARK);
  expect(await ann.openFile(file)).toEqual({ doc: "plan", wasAsked: false });
});

test("only a confirmed drop puts another file into a shared text", async ({ device }) => {
  const ann = await Writer.on(device);
  const { page } = ann;
  await ann.write("plan", PLAN);
  const links = await ann.share("plan");
  await page
    .locator("#editor-file")
    .setInputFiles({ name: "a.md", mimeType: "", buffer: Buffer.from("Chosen.") });
  await opened(page, "a");
  expect(await textOf(page)).toBe("Chosen.");
  await ann.show("plan");
  await dropFile(page.locator("#editor-bar"), "Beside.");
  await opened(page, "dropped");
  expect(await textOf(page)).toBe("Beside.");
  await ann.show("plan");
  await dropFile(page.locator("#editor-text .cm-content"), " Escaped.");
  await expect(button(page, "Cancel")).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(page.locator("#notices")).toContainText("“plan” is unchanged");
  await choose(page, "Second editor");
  await dropFile(page.frameLocator("#editor-second iframe").locator(".cm-content"), " Confirmed.");
  await button(page, "Insert").click();
  await expect.poll(() => textOf(page)).toBe(`${PLAN} Confirmed.`);
  await ann.settled();
  expect(await readBy(device, links)).toBe(`${PLAN} Confirmed.`);
});

test("hyphens in place of a key reach no shared text, by a backup or by a file", async ({ device }) => {
  const [ann, laptop] = [await Writer.on(device), await Writer.on(device)];
  await ann.write("plan", PLAN);
  const links = await ann.share("plan");
  const shared = await laptop.openLink(links.edit);
  await ann.page.getByLabel("Offline", { exact: true }).check();
  await put(ann.page, PLAN.length, ` ${links.read}`);
  await laptop.restore(await ann.backUp());
  const file = await laptop.save((await laptop.texts()).find(({ hasKeys }) => !hasKeys).doc);
  await laptop.show(shared);
  expect((await laptop.openFile(file, "Merge")).wasAsked).toBe(false);
  await ann.page.getByLabel("Offline", { exact: true }).uncheck();
  await laptop.show(shared);
  await expect.poll(() => textOf(laptop.page)).toBe(`${PLAN} ${links.read}`);
});

test("a link that a mail has wrapped loses its key in a backup", async ({ device }) => {
  const [ann, other] = [await Writer.on(device), await Writer.on(device)];
  await ann.write("plan", PLAN);
  const [start, token] = (await ann.share("plan")).edit.split("key=");
  const wrapped = (key) =>
    `> ${start}key=${key.slice(0, 12)}\n> ${key.slice(12, 50)}\n> > ${key.slice(50)} ok`;
  await ann.write("notes", wrapped(token));
  await comment(ann.page, 0, 1, wrapped(token));
  const backup = await ann.backUp();
  const { value } = backup.kinds.texts.find(({ id }) => id === "notes");
  expect(String(gunzipSync(Buffer.from(value.file, "base64")))).not.toContain(token.slice(12, 22));
  await other.restore(backup);
  expect(await other.contents()).toEqual([wrapped("-".repeat(token.length)), PLAN]);
});

test("a second Share of an original leads to the clean copy that is shared", async ({ device }) => {
  const ann = await Writer.on(device);
  const { page } = ann;
  await ann.write("plan", PLAN + REMARK);
  await put(page, PLAN.length, "", REMARK.length);
  await pressShare(page);
  await button(page, "Share a clean copy").click();
  const link = await page.locator("#link-read").inputValue();
  await button(page, "Close").click();
  await ann.show("plan");
  await pressShare(page);
  await expect(page.getByRole("dialog")).toContainText("already shared a clean copy, “plan (clean copy)”");
  await button(page, "Show the links of the copy").click();
  await expect(page.locator("#link-read")).toHaveValue(link);
  expect(await ann.contents()).toEqual([PLAN, `shared: ${PLAN}`]);
});

test("only a change of a text changes its date", async ({ device }) => {
  const ann = await Writer.on(device);
  const dateOf = async (doc) => (await keptOf(ann.page, "texts")).find(({ id }) => id === doc).time;
  for (const doc of ["plan", "other"]) await ann.write(doc, PLAN);
  const written = await dateOf("plan");
  for (const doc of ["plan", "other", "plan"]) await ann.show(doc);
  expect(await dateOf("plan")).toBe(written);
  await ann.write("plan", REMARK);
  await expect.poll(() => dateOf("plan")).toBeGreaterThan(written);
});
