// The page and the HTML report play a recording of `synod test`.
import { expect, test } from "@playwright/test";
import { gzipSync } from "node:zlib";
import { sample, treeBroadcast } from "../recordings.js";
import { barriersIn } from "../../common/barriers.js";
import { failOnErrors } from "../../common/runs.js";

failOnErrors();

/** @param {import("@playwright/test").Page} page @param {Buffer} bytes */
async function drop(page, bytes) {
  await expect(page.locator(".recording-start")).toBeAttached();
  await page.evaluate((base64) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0))], "run.gz"));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, bytes.toString("base64"));
}

test("a dropped recording opens on its failure, and a node's output stays text", async ({ page }) => {
  const file = gzipSync(
    JSON.stringify({ synod_recording: 1, whole: treeBroadcast(25, 50), shrunk: sample().whole }),
  );
  const button = (/** @type {string} */ name) => page.getByRole("button", { name, exact: true });
  const headline = page.getByRole("heading", { level: 1 });
  await page.goto("/#/recording");
  await drop(page, file.subarray(0, 300));
  await expect(page.locator(".recording-start [role=alert]")).toContainText("damaged or incomplete");
  await drop(page, file);
  await expect(headline).toHaveText("Node n3 never got value 7");
  await expect(page.getByRole("textbox")).toHaveValue("7");
  await page.keyboard.press("PageDown");
  await expect(headline).not.toHaveText("Node n3 never got value 7");
  await page.keyboard.press("PageUp");
  await expect(headline).toHaveText("Node n3 never got value 7");

  await button("Lost: gossip 7, from n1 to n3").click();
  await expect(page.locator("[aria-current=true] code")).toHaveText('{"type":"gossip","message":7}');
  await button("All messages").click();
  await expect(page.locator("samp")).toHaveText("</script><img src=x>\\u{1b}");
  await button("Node n3, up").click();
  await button("Next event").click();
  await expect(headline).toHaveText("n3 gets “<img src=x>” from n1");
  await expect(page.locator("#recording :is(img, image)")).toHaveCount(0);

  await button("Whole run").click();
  await expect(button("Lost: broadcast 0, from n11 to n24")).toBeVisible();
  await page.getByRole("textbox").fill("31");
  await page.keyboard.press("Enter");
  await expect(page.locator("#recording .story")).toContainText("It is in 25 messages.");
  await button("Timeline").click();
  await expect(page.getByRole("application")).toBeVisible();
  for (const key of ["ArrowRight", "ArrowDown", "Enter"]) await page.getByRole("application").press(key);
  await expect(headline).toHaveText("n0 gets “broadcast 31” from c1");
  await button("Details").click();
  expect(await barriersIn(page)).toEqual([]);
});
