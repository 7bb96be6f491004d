// The lab of ordered texts, used as a person would.
import { expect, test } from "@playwright/test";

/** @param {import("@playwright/test").Page} page */
async function open(page) {
  /** @type {string[]} */
  const errors = [];
  page.on("pageerror", (error) => errors.push(String(error)));
  await page.goto("./#/lab");
  await expect(page.locator(".lab-table tbody tr")).toHaveCount(4);
  return errors;
}

/** @param {import("@playwright/test").Page} page @param {"algorithm" | "example"} menu @param {string} label */
async function choose(page, menu, label) {
  await page.locator(`#lab-${menu}`).click();
  await page.getByRole("menu").getByText(label, { exact: true }).click();
}

test("the picture is in sight at first, and shows the text with each algorithm", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page);
  await expect(page.getByRole("img", { name: "The tree of the letters" })).toBeInViewport({ ratio: 1 });
  await expect(page.locator(".lab-tile text")).toHaveText([..."(HelloWorld)"]);
  await page.getByRole("button", { name: "Try Logoot" }).click();
  await expect(page.getByRole("img", { name: "The identifiers of the letters" })).toBeVisible();
  await expect(page.locator(".lab-tile text")).toHaveText([
    ...(await page.getByLabel("Replica A").inputValue()),
  ]);
  await expect(page.locator(".lab-node text").first()).toHaveText(/^\d+A$/);
});

test("shows who mixes letters and who keeps words whole", async ({ page }) => {
  const errors = await open(page);
  const verdict = (/** @type {string} */ algorithm) =>
    page.locator(".lab-table tr", { hasText: algorithm }).locator("td").nth(1);
  for (const [name, words] of [
    ["Logoot", "torn apart"],
    ["LSEQ", "torn apart"],
    ["RGA", "whole"],
    ["FugueMax", "whole"],
  ])
    await expect(verdict(name)).toContainText(words);
  await choose(page, "example", "Two people type backwards");
  await expect(verdict("RGA")).toContainText("torn apart");
  await expect(verdict("FugueMax")).toContainText("whole");
  await choose(page, "algorithm", "RGA");
  await expect(page.locator("#lab h1")).toContainText("RGA mixes the letters");
  expect(errors).toEqual([]);
});

test("replicas differ while the network is off, and agree whatever order changes come in", async ({
  page,
}) => {
  const errors = await open(page);
  for (const algorithm of ["Logoot", "LSEQ", "RGA", "FugueMax"]) {
    await choose(page, "algorithm", algorithm);
    await choose(page, "example", "Start empty");
    await page.getByLabel("Network on").check();
    const [a, b] = [page.getByLabel("Replica A"), page.getByLabel("Replica B")];
    await a.fill("a🙂 base");
    await expect(b).toHaveValue("a🙂 base");
    await page.getByLabel("Network on").uncheck();
    await a.fill("a🙂 new base");
    await b.fill("🙂 base");
    await b.fill("🙂 base!");
    await expect(page.locator("#lab h1")).toContainText("on the way");
    await page.getByRole("button", { name: "Deliver all twice, in any order" }).click();
    await expect(page.locator("#lab h1")).toContainText("All replicas show the same text");
    expect(await a.inputValue()).toBe(await b.inputValue());
    await expect(a).toHaveValue("🙂 new base!");
  }
  expect(errors).toEqual([]);
});
