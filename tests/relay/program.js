// Runs the real program as a relay on loopback, for tests in Node, tests of the page, and the benchmark.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { buildProgram } from "../../tools/program.js";

/** @type {Promise<string> | undefined} */
let built;

/**
 * Returns the path of the program. `./build.sh test` puts it into SYNOD_PROGRAM. Otherwise cargo builds it, which can take
 * minutes. So a test of the page first calls this in a hook without a timeout.
 */
export const findProgram = async () =>
  resolve(process.env.SYNOD_PROGRAM || (await (built ??= buildProgram())));

/** @type {Set<import("node:child_process").ChildProcess>} */
const running = new Set();
process.on("exit", () => running.forEach((child) => child.kill("SIGKILL")));

/**
 * Starts a relay with a free port and an empty folder.
 * @param {{ page?: string, args?: string[] }} [options] with the folder of a built `page`, it runs `synod serve --share`
 */
export async function startRelay({ page, args = [] } = {}) {
  const relay = new RelayProgram([...(page ? ["serve", "--share", "--page", page] : ["relay"]), ...args]);
  try {
    await relay.restart();
  } catch (error) {
    await relay.stop();
    throw error;
  }
  return relay;
}

/** The folder of the built page. */
export const DIST = process.env.SYNOD_DIST ?? "dist";

/** Returns a port for a server that cannot choose one itself. */
export async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  await once(server.close(), "close");
  return port;
}

class RelayProgram {
  /** Where the relay stores its rooms. */
  folder = mkdtempSync(join(tmpdir(), "synod-relay-"));
  port = 0;
  /** @type {import("node:child_process").ChildProcess | undefined} */
  child;
  #args;
  /** @type {string[]} */
  #backups = [];

  /** @param {string[]} args */
  constructor(args) {
    this.#args = args;
  }

  /** The address of the page. */
  get address() {
    return `http://127.0.0.1:${this.port}/`;
  }

  /** The address for WebSockets. */
  get url() {
    return `ws://127.0.0.1:${this.port}/`;
  }

  /** Kills the program if it runs, and starts it with the same port and folder. */
  async restart() {
    await this.kill();
    const args = [...this.#args, "--port", String(this.port), "--data", this.folder];
    const child = spawn(await findProgram(), args, { stdio: ["ignore", "pipe", "inherit"] });
    await once(child, "spawn");
    this.child = child;
    running.add(child);
    child.once("exit", () => running.delete(child));
    this.port = await new Promise((done, fail) => {
      createInterface({ input: child.stdout }).on("line", (line) => {
        const port = /\/\/127\.[\d.]+:(\d+)/.exec(line)?.[1];
        if (port) done(Number(port));
      });
      child.once("exit", (code) => fail(new Error(`synod ${args.join(" ")} has ended with code ${code}`)));
    });
  }

  /** Ends the program, by default as a crash does. The folder stays. @param {NodeJS.Signals} [signal] */
  async kill(signal = "SIGKILL") {
    if (!this.child || !running.has(this.child)) return;
    this.child.kill(signal);
    await once(this.child, "exit");
  }

  /** Copies the folder. Returns a function that restores the copy. */
  async backUp() {
    const copy = `${this.folder}-backup-${this.#backups.length}`;
    this.#backups.push(copy);
    await this.kill();
    cpSync(this.folder, copy, { recursive: true });
    await this.restart();
    return async () => {
      await this.kill();
      rmSync(this.folder, { recursive: true });
      cpSync(copy, this.folder, { recursive: true });
      await this.restart();
    };
  }

  /** Ends the program, and deletes its folder and backups. */
  async stop() {
    await this.kill();
    for (const folder of [this.folder, ...this.#backups]) rmSync(folder, { recursive: true, force: true });
  }
}
