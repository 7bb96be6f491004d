// Times one action in the web app, and finds the longest task of its main thread.

/** @import { Browser, Page } from "@playwright/test" */
/** @import { Input } from "./list.mjs" */
/**
 * @typedef {object} WebAction
 * @property {string} route opens first
 * @property {(page: Page, input: Input) => Promise<unknown>} [prepare] is not timed
 * @property {(page: Page, input: Input) => Promise<unknown>} act resolves when the result is shown
 */

/** @param {Page} page */
const untilIdle = (page) =>
  page.evaluate(
    () => new Promise((done) => requestAnimationFrame(() => requestIdleCallback(done, { timeout: 500 }))),
  );

/** @param {Browser} browser @param {string} address @param {WebAction} action @param {Input} input */
export async function timeInBrowser(browser, address, { route, prepare, act }, input) {
  const context = await browser.newContext({
    baseURL: address,
    viewport: { width: 1280, height: 720 },
    serviceWorkers: "block",
    reducedMotion: "reduce",
  });
  context.setDefaultTimeout(Number(process.env.T ?? 120_000));
  const page = await context.newPage();
  try {
    await page.goto(route, { waitUntil: "networkidle" });
    await prepare?.(page, input);
    await untilIdle(page);
    await browser.startTracing(page, { categories: ["toplevel"] });
    const start = performance.now();
    try {
      await act(page, input);
      await untilIdle(page);
    } catch (error) {
      await browser.stopTracing();
      throw error;
    }
    const ms = performance.now() - start;
    return { ms, longestMs: longestTask(JSON.parse(String(await browser.stopTracing())).traceEvents) };
  } finally {
    await context.close();
  }
}

/**
 * In milliseconds of the thread's own time, which other work on the machine changes little.
 * @param {{ pid: number, tid: number, tdur?: number, args: { name?: string } }[]} events
 */
function longestTask(events) {
  const threadOf = (/** @type {(typeof events)[number]} */ { pid, tid }) => `${pid} ${tid}`;
  const main = new Set(events.filter(({ args }) => args.name === "CrRendererMain").map(threadOf));
  return (
    events.reduce((most, event) => Math.max(most, (main.has(threadOf(event)) && event.tdur) || 0), 0) / 1000
  );
}
