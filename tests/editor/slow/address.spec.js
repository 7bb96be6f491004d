// What the address of a text opens when somebody passes it on.
import { expect } from "@playwright/test";
import { headline, share, test, visit } from "../../relay/devices.js";
import { converge, openTab, put, stored, textOf, turnTo, watchErrors } from "../tabs.js";

watchErrors();

const REFUSED = "This address does not open the text here";

test("a copied address opens the same text or none, and a damaged link opens", async ({ device }) => {
  const [ann, bob] = [await device("./#/editor?doc=notes"), await device("./#/editor?doc=notes")];
  await put(ann, 0, "Minutes.");
  await put(bob, 0, "Shopping.");
  await Promise.all([ann, bob].map(stored));
  await bob.goto(ann.url());
  await expect(headline(bob)).toHaveText(REFUSED);
  const other = await openTab(ann.context(), "other");
  await visit(other, ann.url());
  expect(await textOf(other)).toBe("Minutes.");

  const links = await share(ann);
  await expect(ann).toHaveURL(/room=/);
  await bob.goto(ann.url());
  await expect(headline(bob)).toHaveText(REFUSED);
  await visit(bob, `${links.read.replace("?key=", "%3Fkey%3D")}?utm_source=mail).`);
  expect(bob.url()).not.toContain("key");
  await converge([ann, bob], "Minutes.");
  await turnTo(bob, "notes");
  expect(await textOf(bob)).toBe("Shopping.");
  await visit(bob, ann.url());
  expect(await textOf(bob)).toBe("Minutes.");
});

test("the owner's link leaves the address before its text opens, and survives a reload", async ({
  device,
  relay,
}) => {
  const [ann, laptop] = [await device("./#/editor?doc=notes"), await device()];
  await put(ann, 0, "Minutes.");
  const { owner } = await share(ann);
  await laptop.goto(owner.slice(0, -2));
  await expect(laptop.locator(".editor-failure")).toContainText("was cut off");
  expect(laptop.url()).not.toContain("key=");

  await relay.kill();
  await laptop.goto(`${owner}.`);
  await expect(headline(laptop)).toHaveText("The relay cannot be reached");
  expect(laptop.url()).not.toContain("key=");
  await relay.restart();
  await laptop.reload();
  await laptop.waitForFunction(() => window.synod?.editor?.current?.sharing.share.role === "owner");
  expect(laptop.url()).not.toContain("key=");
});
