// Opens the finished page in Chromium, for scripts that measure it or take pictures of it.
import { chromium } from "@playwright/test";
import { serveFolder } from "../www/system/serve.js";
import { findChromium } from "./needs.js";

/** Starts the browser that the page's tests use. @param {string[]} [args] more arguments for Chromium */
export const launchChromium = async (args = []) =>
  chromium.launch({ executablePath: await findChromium(), args: ["--disable-gpu", ...args] });

/**
 * Serves `dist` (or $SYNOD_DIST), runs the work, and then ends the browser and the server.
 * @param {(browser: import("@playwright/test").Browser, address: string) => Promise<void>} work
 * @param {string[]} [args] more arguments for Chromium
 */
export async function withBrowser(work, args = []) {
  const server = new AbortController();
  const address = await serveFolder(process.env.SYNOD_DIST ?? "dist", { signal: server.signal });
  try {
    const browser = await launchChromium(args);
    await work(browser, address).finally(() => browser.close());
  } finally {
    server.abort();
  }
}
