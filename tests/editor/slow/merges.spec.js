// What the editor shows after a merge, the replies to a comment, and saving an earlier version.
import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { saved, share, test as testWithRelay } from "../../relay/devices.js";
import {
  annAndBob,
  choose,
  comment,
  converge,
  openIn,
  opened,
  put,
  reload,
  select,
  textOf,
  toggle,
  watchErrors,
} from "../tabs.js";

watchErrors();

const button = (page, name) => page.getByRole("button", { name });

test("both sides see a conflict, one settles it, and an earlier version can be saved", async ({
  context,
}) => {
  const [ann, bob] = await annAndBob(context);
  await put(ann, 0, "We pay 100 euros on Monday.");
  await converge([ann, bob], "Monday");
  await toggle(ann, "Offline");
  await put(ann, 7, "150", 3);
  await put(bob, 7, "120", 3);
  await put(bob, 20, "Friday", 6);
  await toggle(ann, "Offline");
  for (const page of [ann, bob])
    await expect(page.locator("#editor-text .in-conflict")).toHaveText(/^(120150|150120)$/);
  await expect(ann.locator(".unseen-added")).toHaveText("Friday");
  await button(ann, "Mark as seen").click();
  await expect(ann.locator(".unseen-added")).toHaveCount(0);
  await reload(ann);
  await button(ann, "Compare").click();
  await button(ann, "Why this order?").click();
  await expect(ann.locator("#editor-inside")).toContainText(/Why “1[25]0” comes before “1[25]0”/);
  await button(ann, "Compare").click();
  await button(ann.locator(".wordings li", { hasText: "Bob" }), "Use this").click();
  await converge([ann, bob], "We pay 120 euros on Friday.");
  await expect(button(bob, "Compare")).toHaveCount(0);
  await button(ann, "Undo").click();
  await button(bob, "Compare").click();
  await button(bob, "Keep as it is").click();
  await expect(button(ann, "Compare")).toHaveCount(0);

  await ann.evaluate(() => window.synod.editor.current.history.show(1));
  await ann.getByRole("button", { name: "Save as a file" }).click();
  const [download] = await Promise.all([ann.waitForEvent("download"), button(ann, ".txt").click()]);
  expect(readFileSync(await download.path(), "utf8")).toBe("We pay 100 euros on Monday.");
  await choose(ann, "Duplicate");
  await opened(ann, "notes (earlier version)");
  expect(await textOf(ann)).toBe("We pay 100 euros on Monday.");
});

test("the side panel takes the place of the versions when the user needs it", async ({ page }) => {
  await openIn(page);
  await put(page, 0, "The roof leaks.");
  const panel = button(page, "Texts and people");
  for (const act of [() => panel.click(), () => comment(page, 4, 8, "Since when?")]) {
    await button(page, "Versions").click();
    await expect(panel).toHaveAttribute("aria-expanded", "false");
    await act();
    await expect(page.locator("#editor-panel")).toBeVisible();
    await expect(page.locator("#editor-versions")).toBeHidden();
  }
  await page.setViewportSize({ width: 375, height: 667 });
  await expect(page.locator("#editor-status")).toBeInViewport();
  await panel.click();
  await expect(page.locator("#editor-panel")).toBeInViewport();
});

test("a comment moves with its line, and is answered, edited and resolved", async ({ context }) => {
  const [ann, bob] = await annAndBob(context);
  await put(ann, 0, "Costs come later.\nThe roof leaks.");
  await comment(ann, 22, 26, "Since when?");
  await select(ann, 18, 33);
  for (const key of ["ControlOrMeta+x", "Backspace", "Home", "ControlOrMeta+v", "Enter"])
    await ann.keyboard.press(key);
  await expect.poll(() => textOf(bob)).toBe("The roof leaks.\nCosts come later.");
  await expect(bob.locator(".commented")).toHaveText("roof");
  await expect(button(bob, "Edit the comment")).toHaveCount(0);
  for (const [action, words] of [
    ["Reply", "May"],
    ["Edit the reply", "June"],
  ]) {
    await button(bob, action).click();
    await bob.getByLabel("Your reply").fill(words);
    await button(bob, "Save the reply").click();
  }
  await expect(ann.locator(".comment-reply")).toContainText(/Bob.*edited\s*(New\s*)?June/s);
  await button(ann, "Resolve").click();
  await expect(bob.locator(".commented")).toHaveCount(0);
  await bob.getByText("1 resolved").click();
  await button(bob, "Reopen").click();
  await expect(ann.locator(".commented")).toHaveText("roof");
  await expect(bob.locator(".merge-line")).toHaveCount(0);
});

test("the dialog follows the other person, and the box at the cursor settles with one click", async ({
  context,
}) => {
  const [ann, bob] = await annAndBob(context);
  await put(ann, 0, "Book the hall.\nPay 400 euros.\nClean up.");
  await converge([ann, bob], "Clean");
  await toggle(bob, "Offline");
  await put(ann, 19, "650", 3);
  await select(bob, 16, 16);
  for (const key of ["Alt+ArrowDown", "Alt+ArrowUp", "Alt+ArrowUp"]) await bob.keyboard.press(key);
  await toggle(bob, "Offline");
  await button(ann, "Compare").click();
  await expect(ann.locator(".wordings li")).toHaveText([/Bob\s*400/, /Ann\s*650/]);
  await bob.locator(".in-conflict", { hasText: "400" }).click();
  await button(bob, "Use “650”").click();
  await converge([ann, bob], "Pay 650 euros.\nBook the hall.\nClean up.");
  await expect(ann.getByRole("dialog")).toBeHidden();
  await expect(ann.getByText("Somebody else has just settled this conflict.")).toBeVisible();
});

test("the cursor follows a line that another person cuts and pastes later", async ({ context }) => {
  const [ann, bob] = await annAndBob(context);
  await put(ann, 0, "Pay 400 euros.\nClean up.\n");
  await converge([ann, bob], "Clean");
  await select(bob, 7, 7);
  await select(ann, 0, 15);
  await ann.keyboard.press("ControlOrMeta+x");
  await expect.poll(() => textOf(bob)).toBe("Clean up.\n");
  for (const key of ["ControlOrMeta+End", "ControlOrMeta+v"]) await ann.keyboard.press(key);
  await expect.poll(() => bob.evaluate(() => window.synod.editor.view.state.selection.main.head)).toBe(17);
  await bob.keyboard.type("0");
  await converge([ann, bob], "Clean up.\nPay 4000 euros.\n");
});

test("a passage keeps its author and comment when it is dragged, or pasted after a reload", async ({
  context,
}) => {
  const [ann, bob] = await annAndBob(context);
  await put(ann, 0, "The roof leaks.\nCosts come later.\n");
  await comment(ann, 4, 8, "Since when?");
  await expect(bob.locator(".commented")).toHaveText("roof");
  await select(bob, 0, 16);
  await bob.keyboard.press("ControlOrMeta+x");
  await expect.poll(() => textOf(ann)).toBe("Costs come later.\n");
  await reload(bob);
  for (const key of ["ControlOrMeta+End", "ControlOrMeta+v"]) await bob.keyboard.press(key);
  await expect.poll(() => textOf(ann)).toBe("Costs come later.\nThe roof leaks.\n");
  await expect(bob.locator(".commented")).toHaveText("roof");
  await select(bob, 18, 27);
  const [from, to] = await bob.evaluate(() => [22, 0].map((at) => window.synod.editor.view.coordsAtPos(at)));
  await bob.mouse.move(from.left, from.top + 8);
  await bob.mouse.down();
  await bob.mouse.move(to.left + 1, to.top + 8, { steps: 5 });
  await bob.mouse.up();
  await expect.poll(() => textOf(ann)).toBe("The roof Costs come later.\nleaks.\n");
  await expect(ann.locator(".commented")).toHaveText("roof");
  const authors = () => {
    const { text } = window.synod.editor;
    return text.replica.attribution().map(({ replica }) => text.author(replica).name);
  };
  await expect.poll(() => ann.evaluate(authors)).toEqual(["Ann"]);
});

testWithRelay("both devices see the conflict and the changes after one was offline", async ({ device }) => {
  const ann = await device("./#/editor?doc=Offer");
  await put(ann, 0, "We pay 100 euros on Monday.");
  const bob = await device((await share(ann)).edit);
  await converge([ann, bob], "Monday");
  await toggle(bob, "Offline");
  await put(ann, 20, "Friday", 6);
  await put(ann, 7, "150", 3);
  await saved(ann);
  await put(bob, 7, "120", 3);
  await put(bob, 0, "You", 2);
  await toggle(bob, "Offline");
  await expect(ann.locator(".unseen-added")).toHaveText("You");
  await expect(bob.locator(".unseen-added")).toHaveText("Friday");
  for (const page of [ann, bob]) await expect(page.locator(".in-conflict")).toHaveText(/^(120150|150120)$/);
});

testWithRelay("live edits conflict if they cross on the relay", async ({ device, relay }) => {
  const ann = await device("./#/editor?doc=Offer");
  await put(ann, 0, "We pay 100 euros.");
  const bob = await device((await share(ann)).edit);
  await converge([ann, bob], "euros");
  relay.child.kill("SIGSTOP");
  await put(ann, 7, "150", 3);
  await put(bob, 7, "120", 3);
  relay.child.kill("SIGCONT");
  for (const page of [ann, bob]) await expect(page.locator(".in-conflict")).toHaveText(/^(120150|150120)$/);
});

test("an undo that would spoil another's later edit is skipped, and an alert says why", async ({
  context,
}) => {
  const [ann, bob] = await annAndBob(context);
  await put(bob, 0, "Pay 100.\nGo.\nEnd");
  await converge([ann, bob], "End");
  await select(ann, 0, 0);
  await ann.keyboard.press("Alt+ArrowDown");
  await converge([ann, bob], "Go.\nPay");
  await put(bob, 8, "250", 3);
  await converge([ann, bob], "250");
  await button(ann, "Undo").click();
  await expect(ann.getByRole("alert").filter({ hasText: "Undo" })).toHaveText(
    "Undo has skipped a step, because its passage has been edited since. The text is unchanged.",
  );
  await expect(button(ann, "Undo")).toBeDisabled();
  expect(await textOf(ann)).toBe("Go.\nPay 250.\nEnd");
});
