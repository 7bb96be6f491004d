// The tools of build.sh.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import test from "node:test";
import { neededGlibc } from "../../../tools/glibc.js";
import { needChromium, needRust, reaches } from "../../../tools/needs.js";
import { Steps, causeOf, progressIn } from "../../../tools/run.js";
import { occupant } from "../../../www/system/listen.js";
import { serveFolder } from "../../../www/system/serve.js";

test("a step shows how far its command is", () => {
  const after = (/** @type {string[]} */ ...lines) => progressIn(lines.at(-1) ?? "", lines.join("\n"));
  assert.equal(after("Building [=>  ] 3/88: serde, syn"), "3 of 88 crates (serde)");
  assert.equal(after("Running tests/kv.rs (target/debug/deps/kv-1)"), "tests/kv.rs");
  assert.equal(progressIn(" tests/kv.rs (kv-1)", "   Running tests/kv.rs (kv-1)"), "tests/kv.rs");
  const start = "Running 379 tests using 3 workers";
  assert.equal(after(start), undefined);
  assert.equal(after(start, "  ✓  2 first", "  ✘  1 second"), "2 of 379 done");
  assert.equal(after("✔ a test in Node"), "1 done");
});

test("a long step says whether it has failed", async (t) => {
  const log = t.mock.method(console, "log", () => {});
  const steps = new Steps(2);
  await steps.take("One", async (step) => (step.started -= 60_000));
  const failing = steps.take("Two", async (step) => {
    step.started -= 60_000;
    throw new Error("broken");
  });
  await assert.rejects(failing, /broken/);
  const lines = log.mock.calls.map((call) => call.arguments[0]).join("\n");
  assert.match(lines, /One: done in 1 min/);
  assert.match(lines, /Two: failed after 1 min/);
});

const withGlibc = { skip: !process.report.getReport().header.glibcVersionRuntime && "it needs glibc" };

test("a release fails if its program needs a later glibc than it may", withGlibc, async () => {
  const needed = await neededGlibc("/bin/ls");
  assert.ok(reaches(needed, "2.17"), needed);
  assert.equal(await neededGlibc("/bin/ls", needed), needed);
  await assert.rejects(neededGlibc("/bin/ls", "2.9"), /must start on 2\.9/);
  await assert.rejects(neededGlibc("README.md"), /cannot read/);
});

test("versions are compared by number", () => {
  for (const [a, b, expected] of /** @type {[string, string, boolean][]} */ ([
    ["1.95.0", "1.90", true],
    ["1.90.0", "1.90", true],
    ["1.99.0", "1.100", false],
    ["1.100.1", "1.90", true],
    ["1.89.9", "1.90", false],
    ["2.0.0", "1.90", true],
    ["1.96.0-nightly", "1.96", true],
  ]))
    assert.equal(reaches(a, b), expected, `${a} against ${b}`);
});

test("the tests get the browser's whole path, without which Playwright does not start it", async (t) => {
  const { PATH, CHROMIUM } = process.env;
  t.after(() => Object.assign(process.env, { PATH, CHROMIUM: CHROMIUM ?? "" }));
  const folder = mkdtempSync(join(tmpdir(), "synod-"));
  writeFileSync(join(folder, "chromium-headless-shell"), "#!/bin/sh\necho Chromium 150.0\n", { mode: 0o755 });
  process.env.PATH = `${folder}${delimiter}${PATH}`;
  delete process.env.CHROMIUM;
  await needChromium(/** @type {any} */ ({}));
  assert.equal(process.env.CHROMIUM, join(folder, "chromium-headless-shell"));
});

test("a wasm-bindgen from PATH is used only if it has the version of the modules", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "synod-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const [, locked] = /"wasm-bindgen"\r?\nversion = "(.*)"/.exec(readFileSync("Cargo.lock", "utf8"));
  const program = join(folder, "wasm-bindgen");
  const isUsed = (version) => {
    writeFileSync(program, `#!/bin/sh\necho wasm-bindgen ${version}\n`, { mode: 0o755 });
    const code = 'import("./tools/needs.js").then((needs) => console.log(needs.bindgenPath()))';
    const env = { PATH: folder, SYNOD_CACHE: folder };
    return `${spawnSync(process.execPath, ["-e", code], { env }).stdout}`.trim() === program;
  };
  assert.deepEqual([locked, `${locked}0`].map(isUsed), [true, false]);
});

test("a missing wasm target names its cause", async (t) => {
  const { PATH } = process.env;
  t.after(() => Object.assign(process.env, { PATH }));
  const folder = mkdtempSync(join(tmpdir(), "synod-"));
  const stub = (/** @type {string} */ name, /** @type {string} */ script) =>
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  process.env.PATH = `${folder}${delimiter}${PATH}`;
  stub("rustc", "echo rustc 1.100.0");
  stub("rustup", "echo no network; exit 1");
  await assert.rejects(needRust({ wasm: true }), /could not add it:\nno network/);
  stub("rustup", "exit 0");
  await assert.rejects(needRust({ wasm: true }), /not rustup's/);
});

test("a folder is served, revalidated, and known as this checkout's", async (t) => {
  const end = new AbortController();
  t.after(() => end.abort());
  const { signal } = end;
  process.env.PORT = "0";
  const folder = mkdtempSync(join(tmpdir(), "synod-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const root = join(folder, "site");
  mkdirSync(join(root, "inner"), { recursive: true });
  for (const file of ["site/index.html", "site/inner/index.html", "site/a b.txt", "site/a.wasm", "outside"])
    writeFileSync(join(folder, file), file);
  const address = await serveFolder(root, { signal });
  for (const [path, expected] of Object.entries({
    "?a=b": "site/index.html",
    "inner/": "site/inner/index.html",
    "a%20b.txt": "site/a b.txt",
    "..%5Coutside": "not found\n",
    "..%2Foutside": "not found\n",
    "%00%": "not found\n",
  }))
    assert.equal(await (await fetch(address + path)).text(), expected, path);
  const typeOf = async (/** @type {string} */ path) =>
    (await fetch(address + path)).headers.get("content-type");
  assert.deepEqual(
    [await typeOf("a.wasm"), await typeOf("a b.txt")],
    ["application/wasm", "text/plain; charset=utf-8"],
  );
  const page = await fetch(address, { headers: { range: "bytes=5-2" } });
  assert.deepEqual([await page.text(), page.headers.get("cache-control")], ["site/index.html", "no-cache"]);
  const again = await fetch(address, { headers: { "if-none-match": page.headers.get("etag") ?? "" } });
  assert.equal(again.status, 304);
  assert.equal((await fetch(new URL("absent.js", address))).status, 404);

  process.env.PORT = new URL(address).port;
  assert.deepEqual(await occupant(), { address, ours: true });
  // Whoever comes second gets the next free port.
  assert.notEqual(await serveFolder(root, { signal }), address);
});

test("a server that had to take another port is found there", async (t) => {
  const { PORT } = process.env;
  const ending = new AbortController();
  t.after(() => {
    ending.abort();
    process.env.PORT = PORT ?? "";
  });
  const { signal } = ending;
  const other = createServer((_, response) => response.end("another program"));
  const port = await new Promise((resolve) =>
    other.listen({ port: 0, host: "127.0.0.1", signal }, () =>
      resolve(/** @type {any} */ (other.address()).port),
    ),
  );
  process.env.PORT = port;
  assert.deepEqual(await occupant(), { address: `http://127.0.0.1:${port}/`, ours: false });
  const next = new AbortController();
  assert.notEqual(await serveFolder(tmpdir(), { signal: next.signal }), `http://127.0.0.1:${port}/`);
  const address = await serveFolder(tmpdir(), { signal });
  // A port between the wanted one and the server's is free again.
  next.abort();
  assert.deepEqual(await occupant(), { address, ours: true });
  await new Promise((resolve) => other.close(resolve).closeAllConnections());
  assert.deepEqual(await occupant(Number(new URL(address).port)), { address, ours: true });
  for (const bad of ["80800", "-1", "abc"]) {
    process.env.PORT = bad;
    await assert.rejects(occupant(), {
      message: `PORT must be a whole number from 0 to 65535. It is “${bad}”.`,
    });
  }
});

test("a second `serve` finds one that has not built yet, and a failed first build ends the server", async () => {
  const free = createServer();
  await new Promise((resolve) => free.listen(0, "127.0.0.1", () => resolve(null)));
  const PORT = String(/** @type {any} */ (free.address()).port);
  await new Promise((resolve) => free.close(resolve));
  const folder = mkdtempSync(join(tmpdir(), "synod-"));
  // The first step of a build asks rustc for its version. This rustc starts the second server, and names no version.
  const rustc = `#!/bin/sh\n[ -n "$SECOND" ] || SECOND=1 ./build.sh serve >"${folder}/second" 2>&1\n`;
  writeFileSync(join(folder, "rustc"), rustc, { mode: 0o755 });
  const PATH = `${folder}${delimiter}${process.env.PATH}`;
  const env = { ...process.env, PATH, PORT, CARGO_TARGET_DIR: folder };
  const first = spawnSync("./build.sh", ["serve"], { env, encoding: "utf8", timeout: 120_000 });
  assert.match(readFileSync(join(folder, "second"), "utf8"), /already runs for this checkout/);
  assert.match(first.stderr, /Rust \S+ or later is missing/);
  assert.equal(first.status, 1);
  rmSync(folder, { recursive: true });
});

test("a failed build of Rust is reported with its file and line", () => {
  const cause =
    "   Compiling synod\nerror[E0425]: cannot find value `x`\n  --> modules/kv/../../src/lib.rs:3:9\n   |\n";
  assert.equal(causeOf(new Error("cargo failed", { cause })), "src/lib.rs:3:9: cannot find value `x`");
  assert.equal(causeOf(new Error("cargo failed", { cause: "killed" })), "cargo failed");
});
