// People keep their identity across page loads, texts and devices.
import { expect, test } from "@playwright/test";
import {
  callOneself,
  openTab,
  put,
  reload,
  restoreFirst,
  stored,
  textOf,
  turnTo,
  watchErrors,
} from "../tabs.js";

watchErrors();

const authorsOf = (page) =>
  page.evaluate(() => {
    const { text } = window.synod.editor;
    return text.replica.attribution().map(({ replica }) => text.author(replica).name);
  });

test("a late name renames all texts, and the next person at the keyboard renames none", async ({
  context,
}) => {
  const page = await openTab(context, "diary");
  await put(page, 0, "Monday.");
  await stored(page);
  await turnTo(page, "notes");
  await put(page, 0, "One.");
  await stored(page);
  await reload(page);
  await callOneself(page, "Ann");
  await put(page, 4, " Two.");
  await callOneself(page, "Bbo");
  await put(page, 9, " Three.");
  await callOneself(page, "Bob");
  await page.getByRole("button", { name: "I was Bbo" }).click();
  await stored(page);
  await reload(page);
  expect(await authorsOf(page)).toEqual(["Ann", "Ann", "Bob"]);
  await restoreFirst(page, "keep");
  expect(await textOf(page)).toBe("One. Two.");
  await turnTo(page, "diary");
  expect(await authorsOf(page)).toEqual(["Ann"]);
});

test("a restore asks about a namesake, whose clock is behind", async ({ context, browser, baseURL }) => {
  const device = await browser.newContext({ baseURL });
  await device.clock.setFixedTime(new Date(2020, 0, 2, 12));
  const [first, second] = [await openTab(context), await openTab(device)];
  const send = async (from, to) => {
    const file = await from.evaluate(() => {
      const { text } = window.synod.editor;
      text.noteMoment();
      return { document: text.replica.encode(), authors: [], annotations: text.annotations.all() };
    });
    await to.evaluate((sent) => window.synod.editor.text.takeFile(sent), file);
  };
  for (const page of [first, second]) await callOneself(page, "Sam");
  await put(first, 0, "Friday?");
  await send(first, second);
  await put(second, 7, " Yes.");
  await send(second, first);
  await restoreFirst(first);
  await expect(first.locator("#editor-versions li")).toHaveText([
    /2020.*Sam \(2\)/,
    /Today.*Sam\s+Before a file was merged/,
  ]);
  await expect(first.getByRole("dialog")).toContainText("Keep what Sam (2) wrote?");
  await device.close();
});
