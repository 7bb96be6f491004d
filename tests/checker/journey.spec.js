// The checker in a real browser, from a pasted history to its verdict.
import { expect, test } from "@playwright/test";
import { failOnErrors } from "../common/runs.js";
import { open, title } from "./page.js";

failOnErrors();

test("what is pasted is judged, and what is wrong with it said", async ({ page }) => {
  await open(page, "overlap");
  await page.locator(".history-form summary").click();
  const field = page.getByLabel("A history", { exact: true });
  await field.fill("INFO jepsen.util - 1 :invoke :write 3\nINFO jepsen.util - 1 :ok :write 3\n");
  await page.getByRole("button", { name: "Check it" }).click();
  await expect(page.locator(".history-verdicts")).toContainText("1 operation by 1 process");
  await expect(title(page)).toBeInViewport();
  await expect(title(page)).toHaveText("Linearizable");
  await field.fill(
    '{"version": 1, "model": "register", "operations": [{"process": 1, "op": "read", "call": 5, "return": 1}]}',
  );
  await page.getByRole("button", { name: "Check it" }).click();
  await expect(title(page)).toHaveText("This history cannot be judged");
  await expect(page.locator("#history-sentence")).toHaveText(
    "operations[0].return: found 1, before its call (line 1), expected 5 or later.",
  );
  await expect(page.locator(".history-formats")).toContainText("Supported formats: a history as JSON");
});

/** Drops files on the page. @param {import("@playwright/test").Page} page @param {Record<string, string>} files */
const drop = (page, files) =>
  page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(files)) dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, files);

const FINE = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 1\n";
const ONLY_ENDS =
  "{:process 0, :type :ok, :value [[:append :x 1]]}\n{:process 1, :type :ok, :value [[:r :x []]]}\n";

test("only a file that was checked in full gets a green verdict", async ({ page }) => {
  await open(page, "overlap");
  await drop(page, { "a.log": FINE, "b.log": FINE });
  await expect(title(page)).toHaveText("This history cannot be judged");
  await expect(page.locator("#history-sentence")).toContainText("You dropped 2 files");
  await drop(page, { "a.log": FINE });
  await expect(title(page)).toHaveText("Linearizable");

  // The page loads the checker's module only after the worker has answered.
  const shown = await page.evaluateHandle(() => {
    const heading = /** @type {HTMLElement} */ (document.querySelector("#histories h1"));
    const all = new Set();
    const record = () =>
      all.add(`${heading.textContent}|${document.querySelector(".history-verdicts b")?.textContent ?? ""}`);
    new MutationObserver(record).observe(heading, { subtree: true, childList: true, characterData: true });
    return all;
  });
  await drop(page, { "ends.edn": ONLY_ENDS });
  await expect(title(page)).toHaveText("Not judged");
  expect(await shown.evaluate((all) => [...all])).toEqual(["Checking …|", "Not judged|ends.edn"]);
  await expect(page.getByRole("button", { name: "Strict serializable: undecided" })).toBeVisible();
  await page.getByRole("button", { name: "Serializable: holds", exact: true }).click();
  await expect(title(page)).toHaveText("Serializable");

  await page.locator(".history-form summary").click();
  await page.getByLabel("A history", { exact: true }).fill(FINE);
  await page.getByRole("button", { name: "Check it" }).click();
  await expect(title(page)).toHaveText("Linearizable");
});
