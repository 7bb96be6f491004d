// A browser may delete what a site stores. The page asks it not to, and warns if the browser does not agree.
import { expect, test } from "@playwright/test";
import { barriersIn } from "../../common/barriers.js";
import { failOnErrors } from "../../common/runs.js";
import { open } from "../../workbench/workbench.js";

/** @typedef {import("@playwright/test").Page} Page */

failOnErrors();
test.use({ timezoneId: "UTC" });

/** Replaces the browser's decision, and counts the requests. @param {Page} page @param {boolean} grants */
const decide = (page, grants) =>
  page.addInitScript((answer) => {
    if (origin === "null") return; // A sandboxed frame has no storage.
    Object.assign(navigator.storage, {
      persisted: async () => answer && "asked" in sessionStorage,
      persist: async () => {
        sessionStorage.asked = Number(sessionStorage.asked ?? 0) + 1;
        return answer;
      },
    });
  }, grants);

/** @param {Page} page */
const asked = (page) => page.evaluate(() => Number(sessionStorage.asked ?? 0));
/** @param {Page} page */
const warning = (page) => page.getByText(/The browser may delete/);

/** @param {Page} page */
async function writeCode(page) {
  await open(page, "javascript", "echo");
  await expect(page.locator(".exercise-checks li").first()).toContainText("There was no answer to");
  expect(await asked(page)).toBe(0);
  await expect(warning(page)).toBeHidden();
  await page.locator("#exercises .cm-content").pressSequentially("# a");
  expect(await asked(page)).toBe(1);
}

test("without persistent storage the exercises warn, and say when they were last exported", async ({
  page,
}) => {
  await decide(page, false);
  await writeCode(page);
  await expect(warning(page)).toBeVisible();
  await expect(warning(page)).toContainText("You have not exported it yet.");
  expect(await barriersIn(page)).toEqual([]);
  await page.clock.setFixedTime("2030-03-04T09:30Z");
  await page.getByRole("button", { name: "Export" }).click();
  await expect(warning(page)).toContainText("Last exported on 4 Mar 2030, 09:30.");
  await page.reload();
  await expect(warning(page)).toContainText("Last exported on 4 Mar 2030, 09:30.");
});

test("with persistent storage the exercises do not warn", async ({ page }) => {
  await decide(page, true);
  await writeCode(page);
  await expect(warning(page)).toHaveCount(0);
});

test("a browser that has no persistent storage warns too", async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, "storage"));
  await page.goto("./#/exercises");
  await expect(page.locator("#exercises .cm-content")).toContainText("Echo");
  await page.locator("#exercises .cm-content").pressSequentially("# a");
  await expect(warning(page)).toBeVisible();
});

test("a playlist asks at its first moment, and says when it was last saved as a file", async ({ page }) => {
  await decide(page, false);
  await page.goto("./#/playlist");
  const add = async () => {
    await page.getByLabel("Links to add").fill("#/raft?lesson=leader-crash");
    await page.getByRole("button", { name: "Add", exact: true }).click();
  };
  await expect(page.getByLabel("Links to add")).toBeVisible();
  expect(await asked(page)).toBe(0);
  await add();
  expect(await asked(page)).toBe(1);
  await page.clock.setFixedTime("2030-03-04T09:30Z");
  await page.getByRole("button", { name: "Save as a file" }).click();
  await expect(warning(page)).toContainText("Last saved as a file on 4 Mar 2030, 09:30.");
  await page.getByRole("button", { name: "New playlist" }).click();
  await add();
  await expect(warning(page)).toContainText("You have not saved it as a file yet.");
});

test("the course asks at its first finished step, and its list warns", async ({ page }) => {
  await decide(page, false);
  await page.goto("./#/learn");
  await page.getByRole("link", { name: "Invent Paxos" }).click();
  await page.getByRole("button", { name: "Skip it" }).click();
  const option = page.getByRole("button", { name: "More than half of them." });
  await expect(option).toBeVisible();
  expect(await asked(page)).toBe(0);
  await option.click();
  expect(await asked(page)).toBe(1);
  await page.getByRole("link", { name: "All chapters" }).click();
  await expect(warning(page)).toBeVisible();
});
