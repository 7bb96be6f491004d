// The board of positions: what needs a keyboard, a finger, the clipboard or the address.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { failOnErrors } from "../../common/runs.js";

failOnErrors();

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const headline = (page) => page.locator(".analysis h1");
const cell = (page, name) => page.getByRole("textbox", { name, exact: true });
const paste = (page, text) =>
  page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    document.activeElement.dispatchEvent(
      new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }),
    );
  }, text);

test("a student types Figure 8 (c), watches the entry be lost, and returns to the board", async ({
  page,
}) => {
  await page.goto("./#/position");
  await expect(cell(page, "Node 0, entry 1")).toBeAttached();
  await press(page, "Clear");
  await page.keyboard.type("1 2 4\n1 2\n1 2\n1\n1 3");
  await expect(headline(page)).toContainText("Entry 2");
  await press(page, "Watch it be lost");
  await expect(page.getByText("Back to the position")).toBeVisible();
  const visit = () => page.evaluate(() => window.synod.position.visit);
  const earlier = await visit();
  await page.goBack();
  // The board shows a moment before it reads the address, which would replace an edit.
  await expect.poll(visit).not.toBe(earlier);
  await expect(cell(page, "Node 4, entry 2")).toHaveValue("3");
  await page.keyboard.press("Control+z");
  await expect(page).toHaveURL(/1%0A1$/);
  await page.reload();
  await expect(cell(page, "Node 0, entry 3")).toHaveValue("4");
  await cell(page, "Node 0, entry 1").click();
  await page.keyboard.press("ArrowLeft");
  await expect(page.getByRole("heading", { name: "Can node 0 win? Yes" })).toBeVisible();
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Take it down" }).click();
  await expect(page.getByRole("button", { name: /^Node 0, down, Cannot win/ })).toBeFocused();
});

test("pasted text shows its mistake on its line, and the position becomes a slide and a moment of a playlist", async ({
  page,
}) => {
  await page.goto("./#/position?protocol=paxos");
  await expect(page.locator(".board input").first()).toBeAttached();
  await paste(page, "S1: 1 A@1\r\nS2: 1 A@\r\nS3: -");
  await expect(page.locator(".position-lines .wrong")).toHaveText("2");
  await expect(page.locator("#position-remarks")).toContainText("The board is set to Paxos.");
  await page.getByLabel("The position as text").fill("S1: 1 A@1\nS2: 1 A@1\nS3: -");
  await expect(headline(page)).toHaveText("A is chosen");
  await press(page, "Acceptors");
  await press(page, "Share");
  const download = page.waitForEvent("download");
  await press(page, "Save a slide as SVG");
  expect(readFileSync(await (await download).path(), "utf8")).toMatch(/<title>A is chosen<.*>S3</s);
  await press(page, "Add to the playlist");
  await page.getByRole("link", { name: "Open it" }).click();
  await expect(page.locator(".playlist-thumbnail")).toContainText("S3");
  await press(page, "Present");
  await expect(page.locator(".presented h1")).toHaveText("A is chosen");
});

test.describe("on a phone", () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 700 } });

  test("in a frame, a first tap asks about an entry and a second one edits it", async ({ page }) => {
    await page.goto("./#/embed?protocol=raft&example=figure-8c");
    const entry = cell(page, "S5, entry 2");
    await entry.tap();
    await expect(page.getByRole("heading", { name: /^Can entry 2 of term 3 be lost/ })).toBeVisible();
    await expect(entry).not.toBeFocused();
    await entry.tap();
    await page.keyboard.type("3 3");
    await press(page, "Show me how");
    await expect(page.locator("svg text", { hasText: "1 (S2)" }).first()).toBeVisible();
    await press(page, "Position");
    await expect(cell(page, "S5, entry 3")).toHaveValue("3");
  });
});

test("a doubtful text asks for its reading, and a link keeps the one that it had", async ({ page }) => {
  const text = "N = 3\nS1: 3 A@2\nS2: 3 A@2\nS3: -";
  const readings = page.getByRole("region", { name: "Readings of the text" }).getByRole("button");
  await page.goto("./#/position?protocol=paxos");
  await expect(page.locator(".board input").first()).toBeAttached();
  await paste(page, text);
  await expect(headline(page)).toHaveText("Which position do you mean?");
  await expect(readings).toHaveText([/is a node.*Nothing is chosen/s, /is no node.*A is chosen/s]);
  await readings.last().click();
  await expect(page).toHaveURL(/text=S1/);
  await page.reload();
  await expect(headline(page)).toHaveText("A is chosen");
  await expect(readings).toHaveCount(0);

  await page.goto(`./#/position?${new URLSearchParams({ protocol: "paxos", text })}`);
  await expect(headline(page)).toContainText("Nothing is chosen");
  await expect(readings).toHaveCount(2);
});
