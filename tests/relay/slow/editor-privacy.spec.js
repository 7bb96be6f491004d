// A key leaves the address, and deleted words leave the browser only if the user says so.
import { expect } from "@playwright/test";
import { barriersIn } from "../../common/barriers.js";
import { button } from "../../common/controls.js";
import { headline, saved, share, test, visit } from "../devices.js";
import {
  choose,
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
} from "../../editor/tabs.js";

watchErrors();

const WORDS = "Our price is 900.";
const roleOf = (page) => page.evaluate(() => window.synod.editor.current?.sharing.share?.role);
const keyOf = (link) => link.split("key=")[1];

async function sharedText(device) {
  const ann = await device("./#/editor?doc=Offer");
  await put(ann, 0, WORDS);
  return [ann, await share(ann)];
}

async function textWithSecret(device) {
  const ann = await device("./#/editor?doc=Offer");
  await put(ann, 0, "Our lowest price is 400.");
  await put(ann, 4, "price is 900", 19);
  return ann;
}

async function expectOpen(page, role, link) {
  await expect(page.locator(".cm-content")).toContainText(WORDS);
  expect(await roleOf(page)).toBe(role);
  expect(page.url() + (await page.title())).not.toContain(keyOf(link));
}

for (const role of ["read", "edit", "owner"])
  test(`the key to ${role} leaves the address, which still opens the text in its browser alone`, async ({
    device,
  }) => {
    const [, links] = await sharedText(device);
    const bob = await device("./#/editor?doc=other");
    await visit(bob, links[role]);
    await expectOpen(bob, role, links[role]);
    const address = bob.url();
    for (const step of [
      reload,
      (page) =>
        page
          .goBack()
          .then(() => opened(page, "other"))
          .then(() => page.goForward()),
    ]) {
      await step(bob);
      await expectOpen(bob, role, links[role]);
    }
    const stranger = await device();
    await stranger.goto(address);
    await expect(headline(stranger)).toHaveText("This address does not open the text here");

    // A crash of the browser can lose the last minute of `localStorage`.
    await bob.evaluate(() => localStorage.clear());
    const later = await bob.context().newPage();
    await bob.close();
    await visit(later, address);
    await expectOpen(later, role, links[role]);

    await choose(later, "Delete this text");
    await button(later, "Delete").click();
    await expect(later).not.toHaveURL(/room=/);
    await later.goto("about:blank");
    await later.goto(address);
    await expect(headline(later)).toHaveText("This address does not open the text here");
  });

test("a reload keeps the key where all storage is blocked", async ({ device }) => {
  const [, links] = await sharedText(device);
  for (const role of ["read", "owner"]) {
    const bob = await device();
    await bob.addInitScript(() => {
      const refuse = () => {
        throw new DOMException("blocked", "SecurityError");
      };
      IDBFactory.prototype.open = refuse;
      for (const name of ["localStorage", "sessionStorage"])
        Object.defineProperty(window, name, { get: refuse });
    });
    await visit(bob, links[role]);
    await expectOpen(bob, role, links[role]);
    await reload(bob);
    await expectOpen(bob, role, links[role]);
  }
});

test("without the relay, no key is lost or shown, and Share still has the links", async ({
  device,
  relay,
}) => {
  const [ann, links] = await sharedText(device);
  const bob = await device("./#/editor?doc=other");
  await relay.kill();
  await button(ann, "Share").click();
  await expect(ann.locator("#link-edit")).toHaveValue(links.edit);
  for (const role of ["edit", "read"]) {
    await bob.goto(links[role]);
    await expect(bob).not.toHaveURL(/key=/);
    await expect(headline(bob)).toHaveText("The relay cannot be reached");
  }
  const [address, later] = [bob.url(), await bob.context().newPage()];
  await bob.close();
  await relay.restart();
  await visit(later, address);
  await expectOpen(later, "edit", links.edit);
});

test("Share asks before it uploads deleted words, and shares a clean copy by default", async ({
  device,
  traffic,
}) => {
  const ann = await textWithSecret(device);
  await button(ann, "Share").click();
  await expect(button(ann, "Share a clean copy")).toBeFocused();
  expect(await barriersIn(ann, "dialog")).toEqual([]);
  await ann.keyboard.press("Escape");
  await stored(ann);
  await reload(ann);
  await button(ann, "Share").click();
  await expect(button(ann, "Share a clean copy")).toBeFocused();
  expect(traffic.filter((bytes) => bytes.includes("ws://"))).toEqual([]);

  await ann.keyboard.press("Enter");
  await opened(ann, "Offer (clean copy)");
  await expect(ann.getByRole("dialog")).toContainText(/“Offer”, stays private.*Saved on the relay/s);
  const reader = await device(await ann.locator("#link-read").inputValue());
  await converge([ann, reader], WORDS);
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
  expect(held).toEqual([WORDS.length, ["author", "identity", "person", "title"]]);
  await turnTo(ann, "Offer");
  expect([await textOf(ann), await roleOf(ann)]).toEqual([WORDS, undefined]);
});

test("the other choice shares the history, and Share asks again only after a deletion from the relay", async ({
  device,
}) => {
  const ann = await textWithSecret(device);
  await button(ann, "Share").click();
  await button(ann, "Share with the history").click();
  const reader = await device(await ann.locator("#link-read").inputValue());
  await converge([ann, reader], WORDS);
  await expect(reader.getByLabel("Version of the text")).toBeEnabled();
  await reader.getByLabel("Version of the text").press("ArrowLeft");
  await expect(reader.locator("#editor-past")).toContainText("400");
  await button(ann, "Close").click();
  await saved(ann);
  for (const name of ["Share", "Delete from the relay", "Delete from the relay"])
    await button(ann, name).click();
  await expect(ann.locator("#notices")).toContainText("deleted from the relay");
  await button(ann, "Share").click();
  await expect(button(ann, "Share a clean copy")).toBeFocused();
});

for (const offline of ["this", "the other"])
  test(`Share asks about another tab's deleted words while ${offline} tab is offline`, async ({ device }) => {
    const ann = await device("./#/editor?doc=Offer");
    await put(ann, 0, WORDS);
    const other = await openTab(ann.context(), "Offer");
    await converge([ann, other], WORDS);
    await toggle(offline === "this" ? ann : other, "Offline");
    await put(other, 0, "400");
    await put(other, 0, "", 3);
    await stored(other);
    await button(ann, "Share").click();
    await expect(button(ann, "Share a clean copy")).toBeFocused();
  });
