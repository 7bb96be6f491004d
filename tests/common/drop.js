// A real drop, which can hold a folder.
import { resolve } from "node:path";

/**
 * Drops files and folders, as from a file manager.
 * @param {import("@playwright/test").Page} page
 * @param {string[]} paths
 */
export async function drop(page, ...paths) {
  await page.waitForFunction(() => window.synod);
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: paths.map((it) => resolve(it)), dragOperationsMask: 1 };
  for (const type of /** @type {const} */ (["dragEnter", "dragOver", "drop"]))
    await browser.send("Input.dispatchDragEvent", { type, x: 600, y: 300, data });
}
