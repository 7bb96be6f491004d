// After a deletion, only the link itself brings a key back.
import { expect } from "@playwright/test";
import { button } from "../../common/controls.js";
import { choose, put, reload, watchErrors } from "../../editor/tabs.js";
import { deleteEverything, tabOf } from "../../work/kept.js";
import { headline, share, test, visit } from "../devices.js";

watchErrors();

const WORDS = "Our price is 900.";
const roleOf = (page) => page.evaluate(() => window.synod.editor.current?.sharing.share?.role);
const go = (page, hash) => page.evaluate((to) => void (location.hash = to), hash);

async function linksOf(device) {
  const ann = await device("./#/editor?doc=Offer");
  await put(ann, 0, WORDS);
  return share(ann);
}

async function expectOpen(page, role) {
  await expect(page.locator(".cm-content")).toContainText(WORDS);
  await expect.poll(() => roleOf(page)).toBe(role);
}

async function expectRefused(page) {
  await expect(headline(page)).toHaveText("This address does not open the text here");
  expect(await page.evaluate(() => history.state?.secret ?? null)).toBeNull();
}

async function deleteText(page) {
  const address = page.url();
  await choose(page, "Delete this text");
  await button(page, "Delete").click();
  await expect(page).not.toHaveURL(address);
  await page.waitForURL(/doc=/);
}

function blockStorage() {
  const refuse = () => {
    throw new DOMException("blocked", "SecurityError");
  };
  IDBFactory.prototype.open = IDBFactory.prototype.databases = refuse;
  for (const name of ["localStorage", "sessionStorage"]) Object.defineProperty(window, name, { get: refuse });
}

test("Back and a reload revive no key of a deleted text, in any tab", async ({ device }) => {
  const links = await linksOf(device);
  const bob = await device(links.edit);
  const away = await bob.context().newPage();
  await visit(away, links.edit);
  await away.goto("./icon.svg");
  await deleteText(bob);
  for (const tab of [bob, away]) {
    await tab.goBack();
    await expectRefused(tab);
    await tab.reload();
    await expectRefused(tab);
  }
  await visit(bob, links.edit);
  await expectOpen(bob, "edit");
  await reload(bob);
  await expectOpen(bob, "edit");
});

test("a link to read does not revive the deleted right to edit, and other texts keep their keys", async ({
  device,
}) => {
  const [links, others] = [await linksOf(device), await linksOf(device)];
  const bob = await device(others.edit);
  await visit(bob, links.edit);
  await deleteText(bob);
  await expectOpen(bob, "edit");
  await visit(bob, links.read);
  await expectOpen(bob, "read");
  await bob.goBack();
  await bob.goBack();
  await bob.reload();
  await expectOpen(bob, "read");
  await bob.goBack();
  await expectOpen(bob, "edit");
});

for (const storage of ["works", "is blocked"])
  test(`Back revives no key after “Delete everything” where the storage ${storage}`, async ({ device }) => {
    const links = await linksOf(device);
    const bob = await device();
    if (storage !== "works") await bob.addInitScript(blockStorage);
    await visit(bob, links.edit);
    await go(bob, "#/work");
    await deleteEverything(bob);
    await bob.goBack();
    await expectRefused(bob);
    await visit(bob, links.edit);
    await reload(bob);
    await expectOpen(bob, "edit");
  });

test("a page that returns from the back/forward cache after a deletion starts again", async ({ device }) => {
  const bob = await device((await linksOf(device)).edit);
  const turn = (type) =>
    bob.evaluate((name) => void dispatchEvent(new PageTransitionEvent(name, { persisted: true })), type);
  // Some browsers keep messages from a cached page, and do not evict it.
  await bob.addInitScript(() => Object.defineProperty(BroadcastChannel.prototype, "onmessage", { set() {} }));
  await reload(bob);
  await expectOpen(bob, "edit");
  await turn("pagehide");
  await deleteEverything(await tabOf(bob.context()));
  await turn("pageshow");
  await expectRefused(bob);
});
