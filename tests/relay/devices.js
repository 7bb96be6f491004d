// Browsers with separate storage that share texts through the real program.
import { test as base, expect } from "@playwright/test";
import { DIST, findProgram, startRelay } from "./program.js";
import { shareWithHistory } from "./sharing.js";
import config from "../playwright.config.js";
import { button } from "../common/controls.js";
import { callOneself, errors, put } from "../editor/tabs.js";

/** The browser maps this name to loopback. Its pages are not a secure context, as on plain HTTP in a classroom. */
const HOST = "classroom.test";
const { launchOptions } = config.use;

export const test = base.extend({
  launchOptions: [
    {
      ...launchOptions,
      args: [...launchOptions.args, `--host-resolver-rules=MAP ${HOST} 127.0.0.1`, "--no-proxy-server"],
    },
    { scope: "worker" },
  ],
  relay: [
    async ({}, use) => {
      await findProgram();
      // On loopback, the relay admits a page with a host name only if it is allowed. The port is not known yet.
      const relay = await startRelay({
        page: DIST,
        args: ["--allow-origin", "*"],
      });
      await use(relay);
      await relay.stop();
    },
    // Cargo may have to build the program.
    { timeout: 0 },
  ],
  /** The requests and WebSocket messages of all devices. */
  traffic: async ({}, use) => use([]),
  /** Starts a device. With an address, it waits for the editor there. */
  device: async ({ browser, relay, traffic }, use) => {
    const contexts = [];
    await use(async (address) => {
      const context = await browser.newContext({ baseURL: `http://${HOST}:${relay.port}/` });
      contexts.push(context);
      const page = await context.newPage();
      page.on("pageerror", (error) => errors.push(String(error)));
      page.on("request", (request) => traffic.push(Buffer.from(request.url() + (request.postData() ?? ""))));
      page.on("websocket", (socket) => {
        traffic.push(Buffer.from(socket.url()));
        for (const event of ["framesent", "framereceived"])
          socket.on(event, ({ payload }) => traffic.push(Buffer.from(payload)));
      });
      if (address) await visit(page, address);
      return page;
    });
    await Promise.all(contexts.map((context) => context.close()));
  },
});

export const status = (page) => page.locator("#editor-status");
export const headline = (page) => page.locator("#editor h1");

/** Opens an address, and waits for its editor. */
export async function visit(page, address) {
  // If only the route changes, the previous editor stays for a moment.
  await page.evaluate(() => void (window.previousView = window.synod?.editor?.view));
  await page.goto(address);
  await page.waitForFunction(
    () => window.synod?.editor?.view && window.synod.editor.view !== window.previousView,
  );
}

/** Waits until the relay has confirmed all edits. The status line alone is one frame late. */
export async function saved(page) {
  await page.evaluate(() => window.synod.editor.text?.noteMoment());
  await expect
    .poll(() => page.evaluate(() => window.synod.editor.current?.sharing.state?.status))
    .toBe("saved");
  await expect(status(page)).toContainText("Saved on the relay");
}

/** Shares the open text with its history as its owner, and returns the links. */
export async function share(page) {
  await shareWithHistory(page);
  const [edit, read, owner] = await Promise.all(
    ["edit", "read", "owner"].map((role) => page.locator(`#link-${role}`).inputValue()),
  );
  await button(page, "Close").click();
  await saved(page);
  return { edit, read, owner };
}

/** Returns the owner of a shared text, a second writer, and the links. */
export async function pair(device, start = "Minutes.\n") {
  const ann = await device("./#/editor?doc=Plan");
  await callOneself(ann, "Ann");
  await put(ann, 0, start);
  const links = await share(ann);
  const bob = await device(links.edit);
  await callOneself(bob, "Bob");
  await saved(bob);
  return [ann, bob, links];
}
