// Drives WebKitGTK, which has Safari's engine. Playwright drives only its own build of WebKit, so this speaks WebDriver.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { freePort } from "../relay/program.js";

/** A limit for what hangs, not for a busy machine. */
const LIMIT_MS = 90_000;
/** Like `expect`, with that limit. */
export const patiently = expect.configure({ timeout: LIMIT_MS });

/** @typedef {{ x: number, y: number }} Point */

export class WebKit {
  /** @type {import("node:child_process").ChildProcess[]} */
  #processes = [];
  #home = mkdtempSync(join(tmpdir(), "synod-webkit-"));
  #session = "";

  /** Starts a screen, the driver and the browser. @param {string} driver @param {string} xvfb the paths of these programs */
  async start(driver, xvfb) {
    // Xvfb takes a free display, and prints its number when it is ready.
    const screen = this.#spawn(xvfb, "-displayfd 1 -screen 0 1440x1000x24 -nolisten tcp -noreset".split(" "));
    const [display] = await once(screen.stdout, "data", { signal: AbortSignal.timeout(LIMIT_MS) });
    const port = await freePort();
    this.#spawn(driver, [`--port=${port}`, "--host=127.0.0.1"], {
      DISPLAY: `:${String(display).trim()}`,
      GDK_BACKEND: "x11",
      NO_AT_BRIDGE: "1",
      // Without a GPU, compositing takes most of the processor.
      WEBKIT_DISABLE_COMPOSITING_MODE: "1",
    });
    const address = `http://127.0.0.1:${port}`;
    await patiently.poll(() => request("GET", `${address}/status`).catch(() => null)).not.toBeNull();
    const timeouts = { script: LIMIT_MS, pageLoad: LIMIT_MS };
    const { sessionId } = await request("POST", `${address}/session`, {
      capabilities: { alwaysMatch: { timeouts } },
    });
    this.#session = `${address}/session/${sessionId}`;
    await this.#send("window/rect", { width: 1280, height: 800 });
  }

  /** Ends all that `start` has started, also if it failed or the browser hangs. */
  async stop() {
    for (const child of this.#processes.reverse()) {
      if (!child.pid || child.exitCode !== null || child.signalCode !== null) continue;
      process.kill(-child.pid);
      await once(child, "exit");
    }
    rmSync(this.#home, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Each program gets a process group of its own, which also holds the programs that it starts. @param {string} path @param {string[]} args */
  #spawn(path, args, env = {}) {
    const child = spawn(path, args, {
      env: { PATH: process.env.PATH, HOME: this.#home, LANG: "C.UTF-8", ...env },
      stdio: ["ignore", "pipe", "ignore"],
      detached: true,
    });
    child.stdout.resume();
    this.#processes.push(child);
    return child;
  }

  /** @param {string} command @param {object} body */
  #send = (command, body) => request("POST", `${this.#session}/${command}`, body);

  /** Loads a page again, and collects its uncaught errors from then on. @param {string} url */
  async open(url) {
    await this.#send("url", { url: "about:blank" });
    await this.#send("url", { url });
    await this.evaluate(() => {
      /** @type {string[]} */
      const uncaught = [];
      Object.assign(window, { uncaught });
      // Browsers report a second round of layout in this way. It is no error of a script.
      addEventListener(
        "error",
        ({ message }) => /^ResizeObserver loop/.test(message) || uncaught.push(message),
      );
      addEventListener("unhandledrejection", ({ reason }) => uncaught.push(String(reason)));
    });
    await this.until(() => !!window.synod);
  }

  /** The page's uncaught errors and error notices. @returns {Promise<string[]>} */
  errors = () =>
    this.evaluate(() => [
      ...Reflect.get(window, "uncaught"),
      ...[...document.querySelectorAll(".notice.bad, .missing")].map((box) => box.textContent),
    ]);

  /**
   * Calls a function in the page.
   * @template {unknown[]} Given, Result
   * @param {(...given: Given) => Result} work
   * @param {Given} args
   * @returns {Promise<Awaited<Result>>}
   */
  evaluate(work, ...args) {
    return this.#send("execute/sync", { script: `return (${work})(...arguments)`, args });
  }

  /** Waits until a function returns true in the page. @template {unknown[]} Given @param {(...given: Given) => boolean} check @param {Given} args */
  until(check, ...args) {
    return patiently.poll(() => this.evaluate(check, ...args), String(check)).toBe(true);
  }

  /** Waits until an element shows this text. @param {string} selector @param {RegExp} text */
  async shows(selector, text) {
    const read = (/** @type {string} */ wanted) => {
      const element = /** @type {HTMLElement | null} */ (document.querySelector(wanted));
      return element?.getClientRects().length ? element.innerText : "";
    };
    await patiently.poll(() => this.evaluate(read, selector), selector).toMatch(text);
  }

  /** Clicks an element with the pointer, once it is there. @param {string} selector */
  async click(selector) {
    await this.until((wanted) => !!document.querySelector(wanted)?.getClientRects().length, selector);
    const element = await this.#send("element", { using: "css selector", value: selector });
    await this.#send(`element/${Object.values(element)[0]}/click`, {});
  }

  /** @param {string} keys lower-case letters */
  async type(keys) {
    const actions = [...keys].flatMap((value) => ["keyDown", "keyUp"].map((type) => ({ type, value })));
    await this.#send("actions", { actions: [{ type: "key", id: "keys", actions }] });
  }

  /** Presses the mouse button at the first point, and releases it at the last. @param {Point[]} points in the window */
  async press(...points) {
    const [first, ...rest] = points.map(({ x, y }) => ({
      type: "pointerMove",
      x: Math.round(x),
      y: Math.round(y),
    }));
    const actions = [first, { type: "pointerDown", button: 0 }, ...rest, { type: "pointerUp", button: 0 }];
    await this.#send("actions", { actions: [{ type: "pointer", id: "mouse", actions }] });
  }
}

/** @param {string} method @param {string} url @param {object} [body] */
async function request(method, url, body) {
  const response = await fetch(url, { method, body: body && JSON.stringify(body) });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`WebKit: ${value.error}: ${value.message}`);
  return value;
}
