// Texts that several devices share through the real relay, on plain HTTP.
import { expect } from "@playwright/test";
import { keptOf } from "../../work/kept.js";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { barriersIn } from "../../common/barriers.js";
import { button } from "../../common/controls.js";
import { headline, saved, share, status, test, visit } from "../devices.js";
import { RELEASES, storeReleased } from "../../released/storage.js";
import {
  callOneself,
  choose,
  comment,
  converge,
  dropFile,
  openIn,
  openTab,
  opened,
  put,
  reload,
  select,
  stored,
  textOf,
  toggle,
  turnTo,
  watchErrors,
} from "../../editor/tabs.js";

watchErrors();

const START = "Marmalade for breakfast.\n";
const titles = (page) => page.locator(".docs a");

/** Returns the owner of a shared text, and its links. */
async function owner(device) {
  const ann = await device("./#/editor?doc=Groceries");
  await callOneself(ann, "Annabelle");
  await put(ann, 0, START);
  return [ann, await share(ann)];
}

async function type(page, words) {
  await select(page, 0);
  await page.keyboard.type(words);
}

/** Runs one of the owner's actions, and confirms it. */
async function confirm(page, label) {
  await button(page, "Share").click();
  await button(page, label).click();
  await expect(button(page, "Cancel")).toBeFocused();
  await button(page, label).click();
}

test("two devices write together and apart, and the relay learns no word", async ({
  device,
  relay,
  traffic,
}) => {
  const [ann, links] = await owner(device);
  const secureFeatures = () =>
    [isSecureContext, crypto.subtle, navigator.locks, navigator.clipboard].some(Boolean);
  expect(await ann.evaluate(secureFeatures)).toBe(false);
  const bob = await device("./#/editor?doc=Groceries");
  await callOneself(bob, "Bartholomew");
  await put(bob, 0, "An unrelated list.");
  await visit(bob, links.edit);
  await converge([ann, bob], START);
  expect(await textOf(bob)).toBe(START);
  await expect(titles(bob)).toHaveText([/^Groceries\s+to edit$/, "Groceries not shared"]);
  await expect(headline(ann)).toHaveText("You and Bartholomew are editing");
  await select(ann, 0);
  await select(bob, START.length);
  await Promise.all([ann.keyboard.type("Cinnamon "), bob.keyboard.type("Rhubarb ")]);
  await converge([ann, bob], `Cinnamon ${START}Rhubarb `);
  await comment(ann, 0, 8, "Expensive spice");
  await expect(bob.locator(".comments")).toContainText("Expensive spice");

  await toggle(bob, "Offline");
  await type(bob, "Pumpkin ");
  await stored(bob);
  await reload(bob);
  await expect(status(bob)).toContainText("Offline, with unsent changes");
  await type(ann, "Walnuts ");
  await saved(ann);
  expect(await textOf(ann)).not.toContain("Pumpkin");
  await ann.context().close();
  await toggle(bob, "Offline");
  await saved(bob);
  await converge([bob, await device(links.edit)], "Pumpkin ", "Walnuts ", START);

  await relay.kill();
  const files = readdirSync(relay.folder).map((name) => readFileSync(join(relay.folder, name)));
  const keys = Object.values(links).map((link) => link.split("key=")[1]);
  const secrets = ["Marmalade", "Pumpkin", "Groceries", "Annabelle", "Bartholomew", "Expensive", ...keys];
  for (const bytes of [Buffer.concat(files), Buffer.concat(traffic)]) {
    expect(bytes.length).toBeGreaterThan(1000);
    expect(secrets.filter((word) => bytes.includes(word) || bytes.includes(word, 0, "utf16le"))).toEqual([]);
  }
});

test("a reader follows the text, and cannot write until they get the link to edit", async ({ device }) => {
  const [ann, links] = await owner(device);
  await comment(ann, 0, 9, "Which kind?");
  const reader = await device(links.read);
  await converge([ann, reader], START);
  await expect(headline(reader)).toHaveText("You can read this text");
  await select(reader, 0, 9);
  for (const key of [
    "ControlOrMeta+x",
    "x",
    "Enter",
    "Backspace",
    "Delete",
    "ControlOrMeta+v",
    "ControlOrMeta+z",
  ])
    await reader.keyboard.press(key);
  await dropFile(reader.locator("#editor-text .cm-content"), "file");
  await expect(reader.locator("#notices")).toContainText("only read");
  await expect(button(reader, "Comment")).toBeDisabled();
  await expect(reader.locator(".comments")).toContainText("Which kind?");
  await expect(reader.getByRole("button", { name: /Reply|Resolve|Delete/ })).toHaveCount(0);
  await expect(reader.getByLabel("Version of the text")).toBeEnabled();
  await reader.getByLabel("Version of the text").press("Home");
  await expect(button(reader, "Back to now")).toBeVisible();
  await expect(button(reader, "Restore this version")).toBeHidden();
  await button(reader, "Back to now").click();
  await button(reader, "Share").click();
  await expect(reader.locator("dialog input")).toHaveValue(links.read);
  await button(reader, "Copy the link to read").click();
  await button(reader, "Close").click();
  await reader.locator("#new-doc").press("ControlOrMeta+v");
  await expect(reader.locator("#new-doc")).toHaveValue(links.read);
  await put(ann, 0, "More. ");
  await converge([ann, reader], "More. ");
  expect(await textOf(reader)).toBe(`More. ${START}`);

  await visit(reader, links.edit);
  await saved(reader);
  await type(reader, "Mine. ");
  await converge([ann, reader], "Mine. ");
  await expect(titles(reader)).toHaveCount(1);
});

test("no letter is lost when the relay is killed and restored from an old backup", async ({
  device,
  relay,
}) => {
  const [ann, links] = await owner(device);
  const restore = await relay.backUp();
  const [bob, late] = [await device(links.edit), await device("./#/editor?doc=other")];
  await type(ann, "Confirmed. ");
  await converge([ann, bob], "Confirmed. ");
  await type(ann, "Typed while ");
  await Promise.all([ann.keyboard.type("the relay dies"), relay.kill()]);
  await ann.keyboard.type(". ");
  await put(bob, (await textOf(bob)).length, "Bob's end.");
  for (const page of [ann, bob]) await expect(status(page)).toContainText("Offline, with unsent changes");
  // A text in the background still sends its changes.
  await turnTo(bob, "other");
  await expect(bob.locator(".docs")).toContainText("not sent");
  await late.goto(links.read);
  await expect(headline(late)).toHaveText("The relay cannot be reached");

  await restore();
  await expect(status(late)).toContainText("Up to date with the relay");
  await converge([ann, late], `Typed while the relay dies. Confirmed. ${START}Bob's end.`);
  await expect(bob.locator(".docs")).not.toContainText("not sent");
  await saved(ann);
});

test("the owner replaces the links from a cleared browser, then deletes the text", async ({ device }) => {
  const [before, old] = await owner(device);
  await before.context().close();
  const [ann, bob, stranger] = [await device(old.owner), await device(old.edit), await device()];
  expect(ann.url()).not.toContain("key=");
  await converge([ann, bob], START);
  await confirm(ann, "Replace the links");
  await expect(ann.locator("dialog")).toContainText("These are the new links");
  await button(ann, "Close").click();
  const links = await share(ann);
  await expect(headline(bob)).toHaveText("The owner has replaced this link");
  await type(bob, "Unsent. ");
  await type(ann, "Private. ");
  await saved(ann);
  await stranger.goto(old.read);
  await expect(headline(stranger)).toHaveText("The owner has replaced this link");
  await stranger.goto(links.edit.slice(0, -3));
  await expect(headline(stranger)).toHaveText("This link cannot be read");
  expect(await textOf(bob)).toBe(`Unsent. ${START}`);
  await visit(bob, links.edit);
  await saved(bob);
  await converge([ann, bob], "Unsent. ", "Private. ");
  await expect(titles(bob)).toHaveCount(1);

  await confirm(ann, "Delete from the relay");
  await expect(headline(bob)).toContainText("has deleted this text");
  await stranger.goto(links.edit);
  await expect(headline(stranger)).toContainText("has deleted this text");
  await expect(status(ann)).not.toContainText("relay");
  await visit(stranger, (await share(ann)).read);
  await converge([ann, stranger], "Unsent. ", "Private. ");
});

test("a former writer's copy and the text to read differ in the list", async ({ device }) => {
  const [ann, old] = await owner(device);
  const bob = await device(old.edit);
  await converge([ann, bob], START);
  await confirm(ann, "Replace the links");
  await expect(headline(bob)).toHaveText("The owner has replaced this link");
  await button(ann, "Close").click();
  await visit(bob, (await share(ann)).read);
  await expect(titles(bob)).toHaveText([/^Groceries\s*to read$/, /^Groceries\s*link has ended$/]);
});

test("the owner's browser ends the links that a backup has brought back @long", async ({ device, relay }) => {
  const [ann, old] = await owner(device);
  const restore = await relay.backUp();
  const expectHeadline = async (link, words) => {
    const visitor = await device();
    await visitor.goto(link);
    await expect(headline(visitor)).toContainText(words);
  };
  await confirm(ann, "Replace the links");
  await expect(ann.locator("dialog")).toContainText("These are the new links");
  await button(ann, "Close").click();
  const links = await share(ann);
  await restore();
  await expectHeadline(old.edit, "has replaced this link");
  await converge([ann, await device(links.read)], START);

  await confirm(ann, "Delete from the relay");
  await expect(ann.locator("#notices")).toContainText("deleted from the relay");
  await restore();
  await reload(ann);
  await expectHeadline(old.read, "has replaced this link");
  await expectHeadline(links.edit, "has deleted this text");
});

test("a replacement whose confirmation is lost finishes when the relay is back @long", async ({
  device,
  relay,
}) => {
  const [RETIRE, ann] = [5, await device()];
  let retiring;
  await ann.routeWebSocket(/rooms/, (socket) => {
    const server = socket.connectToServer();
    socket.onMessage((frame) => {
      if (frame[0] === RETIRE) {
        retiring = socket;
        server.onMessage(() => {});
        server.onClose(() => {});
      }
      server.send(frame);
    });
  });
  await visit(ann, "./#/editor?doc=plan");
  await put(ann, 0, START);
  await share(ann);
  await confirm(ann, "Replace the links");
  await ann.waitForFunction(() => window.synod.editor.current.sharing.ended);
  await relay.kill();
  await retiring.close();
  await expect(ann.locator("dialog")).toContainText("The old links may still work");
  await relay.restart();
  await expect(ann.locator("dialog")).toContainText("These are the new links");
  await converge([ann, await device(await ann.locator("#link-read").inputValue())], START);
});

test("a tab that hears late of a replacement does not replace the links again", async ({ device }) => {
  const [first] = await owner(device);
  const second = await openTab(first.context(), "Groceries");
  await saved(second);
  // This tab's store gets the new keys, but its open text does not react to them.
  await second.evaluate(() => void (window.synod.editor.current.connect = () => {}));
  const replace = (tab) =>
    tab.evaluate(async () => {
      const { sharing } = window.synod.editor.current;
      await sharing.replaceLinks();
      return sharing.share.room;
    });
  const room = await replace(first);
  await second.waitForFunction(() => window.synod.editor.current.sharing.ended === "replaced");
  await expect.poll(async () => (await keptOf(second, "texts"))[0].value.isShared).toBe(true);
  expect(await replace(second)).toBe(room);
});

test("the dialog says where links open, and files and duplicates get no keys", async ({
  device,
  relay,
  baseURL,
}) => {
  const page = await device(`${baseURL}#/editor?doc=notes`);
  await button(page, "Share").click();
  await expect(page.locator("dialog")).toContainText("This page has no relay");
  await visit(page, `${relay.address}#/editor?doc=notes`);
  await put(page, 0, START);
  await toggle(page, "Offline");
  await button(page, "Share").click();
  await expect(page.locator("dialog")).toContainText("do not work yet");
  await button(page, "Close").click();
  await toggle(page, "Offline");
  const links = await share(page);
  await button(page, "Share").click();
  await expect(page.locator("dialog")).toContainText("only on this machine");
  await expect(page.locator("dialog")).not.toContainText("do not work yet");
  await button(page, "QR code of the link to read").click();
  await expect(page.locator("dialog .qr")).toBeVisible();
  expect(await barriersIn(page, "dialog")).toEqual([]);
  await button(page, "Close").click();
  await choose(page, "Save as a file");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: ".synod" }).click(),
  ]);
  const file = gunzipSync(readFileSync(await download.path())).toString();
  for (const link of Object.values(links)) expect(file).not.toContain(link.split("key=")[1]);
  await choose(page, "Duplicate");
  await opened(page, "notes (copy)");
  await expect(status(page)).not.toContainText("relay");
});

test(
  "a second tab follows the keys of the first, and its Offline switch holds edits back",
  { tag: "@long" },
  async ({ device }) => {
    const first = await device("./#/editor?doc=plan");
    const second = await openTab(first.context(), "plan");
    await share(first);
    await saved(second);
    await confirm(first, "Replace the links");
    await expect(first.locator("dialog")).toContainText("These are the new links");
    const reader = await device(await first.locator("#link-read").inputValue());
    await toggle(second, "Offline");
    await put(second, 0, START);
    await stored(second);
    await first.evaluate(() => window.synod.editor.text.comeBack());
    await stored(first);
    expect(await textOf(first)).toBe("");
    await first.close();
    await toggle(second, "Offline");
    await converge([second, reader], START);
  },
);

for (const release of RELEASES)
  test(
    `texts that ${release} stored can be shared`,
    { tag: release === RELEASES[0] ? "@long" : [] },
    async ({ device }) => {
      const [ann, bob] = [await device(), await device()];
      const summary = (page) =>
        page.evaluate(() => {
          const { title, text, comments } = window.synod.editor.current;
          const authors = text?.replica.attribution().map(({ replica }) => text.author(replica).name);
          return [
            title,
            text?.replica.text(),
            text?.replica.historyLength,
            [...new Set(authors)],
            comments.length,
          ];
        });
      for (const [doc, text] of await storeReleased(ann, release)) {
        await openIn(ann, encodeURIComponent(doc));
        await visit(bob, (await share(ann)).read);
        await expect.poll(() => summary(bob)).toEqual(await summary(ann));
        expect(await textOf(bob)).toBe(text);
      }
    },
  );
