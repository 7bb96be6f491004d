// Runs `./build.sh serve` in a copy of the checkout, with mocks of Cargo and wasm-bindgen.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { basename, delimiter, join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { compiledLibrary } from "../../www/exercises/grader/python-library.js";
import { copyCheckout } from "./checkout-copy.js";

/** A module holds the profile and the text of src/lib.rs. Before it ends, the mock asks the test for its exit status.
 * It writes the modules also if it fails, as Cargo does when only one of them has an error.
 * A draft's run calls itself by its first module, such as "raft", and that of the other systems "commit". */
const CARGO = `#!/usr/bin/env node
const fs = require("fs");
if (process.argv[2] !== "build") process.exit(console.log("cargo 1.100.0"));
const profile = process.argv[process.argv.indexOf("--profile") + 1];
const [source, folder] = [fs.readFileSync("src/lib.rs", "utf8"), "target/wasm32-unknown-unknown/" + profile];
const names = process.argv.flatMap((word) => word.split("synod-wasm-").slice(1));
console.error("Building [=> ] 3/40: serde");
const what = [profile === "draft" ? names[0] : profile, source, process.pid];
fetch(process.env.CONTROL + "/" + what.join("/")).then(async (response) => {
  if (!response.ok) process.exitCode = 101;
  fs.mkdirSync(folder, { recursive: true });
  for (const name of names) fs.writeFileSync(folder + "/" + name + ".wasm", profile + " " + source);
});`;
/** Its last two arguments are the output folder and the module. */
const BINDGEN = `
shift $(($# - 2))
name=$(basename "$2" .wasm)
echo "$2" >>wrapped
cp "$2" "$1/$name"_bg.wasm
echo "export let initSync, run, setProgram, Simulation, profile = '$(cat "$2")';" >"$1/$name.js"`;
/** Gives the page modules that run. It waits while the checkout has a file "hold". */
const REAL_BINDGEN = `
while [ -e hold ]; do sleep 0.1; done
shift $(($# - 2))
name=$(basename "$2" .wasm)
cp "${resolve("www/pkg")}/$name.js" "${resolve("www/pkg")}/$name"_bg.wasm "$1"`;

/** With real modules the server bundles the page. At the lowest priority, the other tests would starve that build. */
const KEEP_PRIORITY = `require("os").setPriority = () => {};`;

/** Hands out values in the order of their arrival, and waits if there is none. @template T */
class Queue {
  /** @type {T[]} */
  values = [];
  #wake = () => {};
  /** @param {T} value */
  push(value) {
    this.values.push(value);
    this.#wake();
  }
  /** Removes the first value that passes a test. @param {(value: T) => boolean} passes @returns {Promise<T>} */
  async take(passes) {
    while (!this.values.some(passes)) await new Promise((done) => (this.#wake = () => done(null)));
    return this.values.splice(this.values.findIndex(passes), 1)[0];
  }
}

export async function servedCheckout({ hasRealModules = false } = {}) {
  const root = copyCheckout();
  // A fresh clone has no built modules, so the server must not need them.
  rmSync(join(root, "www/pkg"), { recursive: true });
  const [, version] = /"wasm-bindgen"\nversion = "(.*)"/.exec(readFileSync("Cargo.lock", "utf8")) ?? [];
  const bin = join(root, "cache", "bin");
  for (const folder of [bin, join(root, "src")]) mkdirSync(folder, { recursive: true });
  // In an empty cache, each server would compile Python's library again.
  const library = compiledLibrary();
  cpSync(library, join(root, "cache", basename(library)));
  writeFileSync(join(bin, "package.json"), "{}");
  writeFileSync(join(bin, "cargo"), CARGO, { mode: 0o755 });
  const head = `#!/bin/sh\n[ "$1" != --version ] || exec echo wasm-bindgen ${version}`;
  writeFileSync(join(bin, "wasm-bindgen"), head + (hasRealModules ? REAL_BINDGEN : BINDGEN), {
    mode: 0o755,
  });
  const preload = join(bin, "preload.cjs");
  writeFileSync(preload, hasRealModules ? KEEP_PRIORITY : "");
  /** Saves in one step. On a busy machine the server could see the emptied file too, and compile once more than the test expects. */
  function save(source, path = "src/lib.rs") {
    writeFileSync(join(root, "saving"), source);
    renameSync(join(root, "saving"), join(root, path));
  }
  save("one");

  /** @type {Queue<{ what: string, pid: number, gone: Promise<unknown>, end: (isGood?: boolean) => void }>} */
  const compilers = new Queue();
  const control = createServer((request, response) => {
    const [, profile, source, pid] = request.url?.split("/") ?? [];
    const end = (isGood = true) => void response.writeHead(isGood ? 200 : 500).end();
    compilers.push({ what: `${profile} ${source}`, pid: Number(pid), gone: once(response, "close"), end });
  });
  await once(control.listen(0, "127.0.0.1"), "listening");
  const CONTROL = `http://127.0.0.1:${/** @type {any} */ (control.address()).port}`;
  /** Waits until Cargo runs with this name and source. @param {string} what */
  const compiler = (what) => compilers.take((run) => run.what === what);
  /** Lets these runs succeed, in this order. By default they are those that follow the address. */
  async function finish(source, names = ["commit", "clocks", "check"]) {
    for (const name of names) (await compiler(`${name} ${source}`)).end();
  }
  /** Lets a saved source compile, while the open page is Raft's. */
  const finishEdit = (source) => finish(source, ["raft", "text", "commit", "clocks", "check"]);

  /** @type {Queue<string>} */
  const lines = new Queue();
  const printed = (/** @type {string} */ text) => lines.take((line) => line.includes(text));
  let [address, errors, stop] = ["", "", async () => {}];
  /** Starts the server, and waits for its first compilation. @param {string} what */
  async function launch(what) {
    await stop();
    const PATH = `${bin}${delimiter}${process.env.PATH}`;
    const own = { PATH, CONTROL, PORT: "0", SYNOD_CACHE: join(root, "cache"), CARGO_TARGET_DIR: "target" };
    const server = spawn("node", ["--require", preload, "tools/cli.js", "serve"], {
      cwd: root,
      env: { ...process.env, ...own },
    });
    const ended = once(server, "exit");
    stop = async () => void (server.kill(), await ended);
    server.stderr.on("data", (data) => (errors += data));
    createInterface(server.stdout).on("line", (line) => lines.push(line));
    const first = await compilers.take(() => true);
    assert.equal(first.what, what);
    return { ended, first };
  }
  /** Returns the address. With "first …" the other modules are still missing then. @param {string} what */
  async function start(what) {
    const { ended, first } = await launch(what.replace(/draft|first/, "raft"));
    const [kind, source] = what.split(" ");
    first.end();
    if (kind !== "quick") await finish(source, ["text"]);
    const line = await Promise.race([printed("Synod is at "), ended.then(() => "")]);
    assert.ok(line, `The server has ended.\n${errors}`);
    if (kind === "draft") await finish(source);
    return (address = line.split(" ")[3]);
  }
  async function remove() {
    await stop();
    control.close().closeAllConnections();
    rmSync(root, { recursive: true });
  }
  const get = async (/** @type {string} */ path) => (await fetch(address + path)).text();
  return {
    root,
    save,
    compiler,
    finish,
    finishEdit,
    lines,
    printed,
    launch,
    start,
    get,
    remove,
    stop: () => stop(),
  };
}
