// Waits for the service worker, in the tests that allow it.
import { expect } from "@playwright/test";

/** @typedef {import("@playwright/test").Page} Page */

/** @param {Page} page waits until the service worker answers for this page */
export const controlled = (page) =>
  page.evaluate(async () => {
    await navigator.serviceWorker.ready;
    while (!navigator.serviceWorker.controller)
      await new Promise((done) =>
        navigator.serviceWorker.addEventListener("controllerchange", done, { once: true }),
      );
  });

/** @param {Page} page waits until all files are on this device as well */
export async function installed(page) {
  await controlled(page);
  const reply = await page.evaluate(
    () =>
      new Promise((done) => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = ({ data }) => done(data);
        navigator.serviceWorker.controller?.postMessage("fetch the rest", [port2]);
      }),
  );
  expect(reply).toBe("all is here");
}
