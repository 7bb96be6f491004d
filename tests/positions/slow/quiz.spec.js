// The quiz, as a learner answers it and as a teacher prints it.

import { expect, test } from "@playwright/test";
import { getDocument } from "pdfjs-dist/legacy/build/pdf.mjs";
import { barriersIn } from "../../common/barriers.js";
import { failOnErrors } from "../../common/runs.js";

failOnErrors();

/** Opens the first hard question of Raft's that passes a test, and returns its task. */
async function openTask(page, passes) {
  await page.goto("./#/quiz?protocol=raft&seed=2014&level=hard&sheet=3");
  await expect(page.locator(".quiz-steps button")).toHaveCount(8);
  const tasks = await page.evaluate(() => window.synod.quiz.questions.sitting.tasks);
  const place = tasks.findIndex(passes);
  await page.getByRole("button", { name: `Question ${place + 1},` }).click();
  await expect(page.locator("#quiz h1")).toHaveText(tasks[place].prompt);
  return tasks[place];
}

test("a wrong answer leads to the run that refutes it, and back", async ({ page }) => {
  const { choices, solution } = await openTask(page, ({ topic }) => topic === "last_safe");
  const { label, cells } = choices.at(-2);
  expect(solution.picked).not.toContain(choices.length - 2);
  await page.locator(`#quiz [data-part="entry ${cells[0].index} at ${cells[0].node}"]`).click();
  await expect(page.locator(".quiz-verdict")).toContainText("Not right");
  await expect(page.locator(".quiz-claim")).toHaveText(`${label} can be lost`);
  const address = page.url();
  await page.getByRole("button", { name: "Watch it be lost" }).click();
  await expect(page.locator("body")).toHaveAttribute("data-page", "run");
  await page.reload();
  await page.getByRole("button", { name: "Back to the quiz" }).click();
  await expect(page).toHaveURL(address);
  await expect(page.locator(".quiz-verdict")).toContainText(label);
});

test("ticks survive a reload before they are checked, and count as no answer", async ({ page }) => {
  await openTask(page, ({ several }) => several);
  await page.locator("#quiz h1").focus();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Space");
  const state = () =>
    page.evaluate(() => {
      const { sitting, place } = window.synod?.quiz?.questions ?? {};
      return sitting && [sitting.picks[place], sitting.verdicts[place]];
    });
  expect(await state()).toEqual([[0], null]);
  await page.reload();
  await expect.poll(state).toEqual([[0], null]);
  await page.getByRole("button", { name: "Check" }).click();
  await expect(page.locator(".quiz-verdict h2")).toBeVisible();
  await page.reload();
  await expect(page.locator(".quiz-verdict h2")).toBeVisible();
});

test("a double click on “Check” shows the verdict, and stays at its question", async ({ page }) => {
  const { prompt } = await openTask(page, ({ several }) => several);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Space");
  await page.getByRole("button", { name: "Check" }).click();
  await page.getByRole("button", { name: "Next question" }).dispatchEvent("click", { detail: 2 });
  expect(await page.locator("#quiz h1").innerText()).toBe(prompt);
  await page.getByRole("button", { name: "Next question" }).click();
  await expect(page.locator(".quiz-verdict")).toHaveCount(0);
});

test("the keyboard answers on a phone's board", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const { choices, solution } = await openTask(page, ({ topic }) => topic === "winners");
  await expect(page.locator("#quiz h1")).toBeFocused();
  await page.keyboard.press("Tab");
  for (const place of choices.keys()) {
    if (solution.picked.includes(place)) await page.keyboard.press("Space");
    await page.keyboard.press("ArrowDown");
  }
  expect(await barriersIn(page)).toEqual([]);
  await page.keyboard.press("Tab");
  await expect(page.getByRole("button", { name: "Check" })).toBeInViewport();
  await page.keyboard.press("Enter");
  await expect(page.locator(".quiz-verdict h2")).toHaveText("Right");
  await expect(page.locator(".quiz-verdict")).toBeFocused();
  expect(await barriersIn(page)).toEqual([]);
  expect(await page.locator("#quiz").evaluate((host) => host.scrollWidth - host.clientWidth)).toBe(0);
});

test("each sheet is one page without answers, and the key has them", async ({ page }) => {
  const printed = async () => {
    const data = new Uint8Array(await page.pdf({ format: "Letter" }));
    const pdf = await getDocument({ data, verbosity: 0 }).promise;
    const pages = [];
    for (let number = 1; number <= pdf.numPages; number++) {
      const { items } = await (await pdf.getPage(number)).getTextContent();
      pages.push(items.map(({ str }) => str).join(""));
    }
    return pages;
  };
  await page.goto("./#/quiz?protocol=paxos&seed=987654&sheets=2");
  await page.getByLabel("Sheets").fill("3");
  await page.getByLabel("Sheets").press("Enter");
  await expect(page.locator(".quiz-sheet")).toHaveCount(3);
  const sheets = await printed();
  expect(sheets.map((text) => text.match(/^Paxos: sheet (\d)/)?.[1])).toEqual(["1", "2", "3"]);
  expect(sheets.join()).not.toMatch(/987654|misconception|Print/);
  await page.getByRole("button", { name: "Answer key" }).click();
  await expect(page.locator(".quiz-reasons")).toHaveCount(3);
  const [overview, ...reasons] = await printed();
  expect(overview).toContain("seed 987654");
  expect(reasons.map((text) => text.match(/^Paxos: key to sheet (\d)/)?.[1])).toEqual(["1", "2", "3"]);
  expect(reasons.join()).toMatch(/key to sheet 1.*misconception.*key to sheet 3/);
});

/** The address and the title that a browser's header and footer would show. */
async function printedMargins(page) {
  await page.evaluate(() =>
    addEventListener("beforeprint", () => (window.margins = `${location.href} ${document.title}`)),
  );
  await page.pdf();
  return page.evaluate(() => window.margins);
}

test("the address of sheets has no seed, and opens them only in the teacher's browser", async ({
  page,
  context,
  browser,
}) => {
  const sheetOf = (tab) => tab.locator(".quiz-sheet").innerText();
  await page.goto("./#/quiz?protocol=kv&seed=987654&sheets=1");
  const [sheet, address] = [await sheetOf(page), page.url()];
  expect(address + (await printedMargins(page))).not.toContain("987654");
  await page.reload();
  expect([await sheetOf(page), page.url()]).toEqual([sheet, address]);
  const later = await context.newPage();
  await later.goto(`${address}&key=1`);
  await expect(later.locator(".quiz-overview")).toContainText("seed 987654");
  await later.close();

  const other = await browser.newPage();
  await other.goto(`${address}&key=1`);
  await expect(other.locator("#notices")).toContainText("only in the browser that made them");
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.getByRole("button", { name: "Copy the link" }).click();
  await expect(page.locator("#notices")).toContainText("The link is copied");
  await other.goto(await page.evaluate(() => navigator.clipboard.readText()));
  expect(await sheetOf(other)).toBe(sheet);
  await other.close();
});

test("sheets and a quiz for practice never share a seed, and no address has that of sheets", async ({
  page,
}) => {
  const seedOfKey = async () => {
    await page.getByRole("button", { name: "Answer key" }).click();
    return (await page.locator(".quiz-overview header").innerText()).match(/seed (\d+)/)[1];
  };
  await page.goto("./#/quiz?protocol=kv&seed=2014&level=easy");
  const addresses = [];
  page.on("framenavigated", (frame) => addresses.push(frame.url()));
  await page.getByRole("button", { name: "Sheets for a class" }).click();
  const seed = await seedOfKey();
  expect(seed).not.toBe("2014");

  await page.locator(".quiz-overview").getByRole("link", { name: "1" }).click();
  await expect(page.locator(".quiz-head")).toContainText("Sheet 1");
  await page.reload();
  await expect(page.locator(".quiz-head")).toContainText("Sheet 1");
  expect(await page.evaluate(() => window.synod.quiz.questions.sitting.order.seed)).toBe(Number(seed));
  await page.goBack();
  await page.getByRole("link", { name: "Quiz me" }).click();
  await expect(page.locator(".quiz-steps button")).toHaveCount(8);
  expect(addresses.join()).not.toContain(seed);

  await page.goto(`./#/quiz?protocol=kv&seed=${seed}&level=easy&sheet=2`);
  await expect(page.locator(".quiz-head")).toContainText("Sheet 2");
  expect(page.url()).not.toContain(seed);
  await page.getByRole("button", { name: "Sheets for a class" }).click();
  expect(await seedOfKey()).not.toBe(seed);
});

test("a question on the screen is printed without its seed", async ({ page }) => {
  await page.goto("./#/quiz?protocol=kv&seed=2014");
  await expect(page.locator(".quiz-steps button")).toHaveCount(8);
  const address = page.url();
  expect(await printedMargins(page)).not.toContain("seed");
  await expect(page).toHaveURL(address);
});

test("sheets and their key are drawn one by one, and an unfinished pile is not printed", async ({ page }) => {
  await page.goto("./#/quiz?protocol=paxos&seed=987654&sheets=3");
  await expect(page.locator(".quiz-sheet")).toHaveCount(3);
  await page.emulateMedia({ media: "print" });
  await page.evaluate(() => {
    const pile = document.querySelector(".quiz-pile");
    window.seen = [];
    const note = () =>
      window.seen.push([pile.querySelectorAll(".quiz-reasons").length, pile.checkVisibility()]);
    new MutationObserver(note).observe(pile, { childList: true, subtree: true });
    location.hash = "#/quiz?protocol=paxos&seed=987654&sheets=3&key=1";
  });
  await expect(page.locator(".quiz-reasons")).toHaveCount(3);
  expect(await page.evaluate(() => window.seen)).toEqual([0, 1, 2, 3].map((count) => [count, count === 3]));
});

test("one click prints the number of sheets that was just typed", async ({ page }) => {
  await page.goto("./#/quiz?protocol=paxos&seed=987654&sheets=1");
  await expect(page.locator(".quiz-sheet")).toHaveCount(1);
  await page.evaluate(() => {
    window.printed = [];
    window.print = () => window.printed.push(document.querySelectorAll(".quiz-sheet").length);
  });
  for (const [count, delay] of [
    ["3", 100],
    ["5", 0],
    ["2", 0],
  ]) {
    await page.getByLabel("Sheets").fill(count);
    await page.getByRole("button", { name: "Print the sheets" }).click({ delay });
    await expect.poll(() => page.evaluate(() => window.printed.splice(0))).toEqual([Number(count)]);
  }
});
