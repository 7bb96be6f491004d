// Each package is built from what is committed here, installed into an empty folder, and does its main job there.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { after, test } from "node:test";
import { PARTS } from "../../tools/crates.js";
import { chromium } from "@playwright/test";
import config from "../playwright.config.js";
import { cache, needChromium } from "../../tools/needs.js";
import { hostTarget } from "../../tools/notices.js";
import { Steps } from "../../tools/run.js";
import { readRust, rustPaths } from "../../www/system/rust-files.js";
import { serveFolder } from "../../www/system/serve.js";

const root = process.cwd();
const git = `file://${root}`;

/** The folder with the checkout to install from. */
const shared = mkdtempSync(join(tmpdir(), "synod-packages-"));
const checkout = join(shared, "checkout");
after(() => rmSync(shared, { recursive: true, force: true }));

/** These tests do not depend on speed, and an unoptimised build ends sooner. */
const env = {
  ...process.env,
  // The compiled dependencies serve the next run too. Cargo compiles our own crates again, because the checkout is new.
  CARGO_TARGET_DIR: join(cache, "packages-target"),
  SYNOD_CACHE: cache,
  CARGO_PROFILE_RELEASE_OPT_LEVEL: "0",
  CARGO_PROFILE_RELEASE_LTO: "off",
  CARGO_PROFILE_RELEASE_CODEGEN_UNITS: "16",
  // At the levels 0 and 1, the crate with the page would exceed the size limit.
  CARGO_PROFILE_PUBLISHED_OPT_LEVEL: "s",
  CARGO_PROFILE_PUBLISHED_LTO: "off",
  CARGO_PROFILE_PUBLISHED_CODEGEN_UNITS: "16",
};

/** @param {string} command @param {string[]} args @param {string} cwd */
const run = (command, args, cwd, PATH = process.env.PATH) =>
  execFileSync(command, args, {
    cwd,
    env: { ...env, PATH },
    encoding: "utf8",
    maxBuffer: 1 << 30,
    stdio: ["ignore", "pipe", "pipe"],
  });

run("git", ["clone", "--quiet", git, checkout], root);

/** @param {(folder: string) => Promise<void> | void} work */
const inEmptyFolder = (work) => async () => {
  const folder = mkdtempSync(join(shared, "empty-"));
  await work(folder);
};

/** Starts a server, and checks that it serves the page with Python and the Rust source. @param {string} command @param {string[]} args @param {string} cwd */
async function serves(command, args, cwd, PATH = process.env.PATH) {
  // In a group of its own: npx starts the server as another process.
  const server = spawn(command, args, { cwd, env: { ...env, PATH, PORT: "0" }, detached: true });
  try {
    const [line] = await Promise.race([
      new Promise((resolve) => server.stdout.once("data", (data) => resolve([String(data)]))),
      new Promise((_, fail) => server.once("exit", () => fail(new Error("the server has ended")))),
    ]);
    const address = /http:\S+/.exec(line)?.[0] ?? "";
    const page = await fetch(address);
    assert.match(await page.text(), /<html/);
    const wasm = await fetch(new URL("pkg/check_bg.wasm", address));
    assert.equal(wasm.headers.get("content-type"), "application/wasm");
    const { sizes } = await (await fetch(new URL("python/index.json", address))).json();
    assert.ok(sizes["pyodide.asm.wasm"] > 0);
    for (const [name, size] of Object.entries(sizes))
      assert.equal((await (await fetch(new URL(`python/${name}`, address))).blob()).size, size, name);
    for (const path of rustPaths())
      assert.equal(await (await fetch(new URL(path, address))).text(), readRust(path), path);
  } finally {
    if (server.pid && server.exitCode === null) process.kill(-server.pid);
  }
}

const STALE = "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t2\n";

const rustc = run("sh", ["-c", "command -v rustc"], root).trim();

/** Returns a PATH in which the given shell scripts hide the programs of those names. */
function pathWith(folder, stubs) {
  for (const [name, script] of Object.entries(stubs))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return [folder, process.env.PATH].join(delimiter);
}
const NO_NODE = { node: "exit 127", npm: "exit 127" };
const NO_WASM_TARGET = {
  rustc: `case "$*" in *target-libdir*) exit 1 ;; esac\nexec "${rustc}" "$@"`,
  rustup: "exit 1",
};
const lacksWasmTarget = (error) => error.stderr.includes("target wasm32-unknown-unknown is missing");

/** Checks that a program judges a history. */
function judges(synod, folder) {
  writeFileSync(join(folder, "history.txt"), STALE);
  assert.throws(
    () => run(synod, ["check", "history.txt"], folder),
    (error) => error.status === 1 && error.stdout.includes("Nobody ever wrote 2"),
  );
}

/** Checks that a program is whole: it judges, serves the page with no other program on the PATH, and has the notices. */
async function isWhole(synod, folder) {
  judges(synod, folder);
  await serves(synod, ["serve", "--port", "0"], folder, folder);
  assert.match(run(synod, ["notices"], folder), NOTICES);
}

/** An npm package of the page, and a crate. */
const NOTICES = /^(?=[^]*lit-html)(?=[^]*ed25519-dalek)/;

// This comes first: after a build that succeeded, cargo would not run the build script again.
test(
  "cargo install says that the wasm target is missing",
  inEmptyFolder((folder) => {
    const PATH = pathWith(folder, NO_WASM_TARGET);
    assert.throws(
      () => run("cargo", ["install", "--locked", "--root", folder, "--path", checkout], folder, PATH),
      lacksWasmTarget,
    );
  }),
);

test(
  "cargo installs synod from a checkout, with the page, and changes no file there",
  inEmptyFolder(async (folder) => {
    run("cargo", ["install", "--locked", "--root", folder, "--path", checkout], folder);
    await isWhole(join(folder, "bin", "synod"), folder);
    assert.equal(run("git", ["status", "--porcelain", "--ignored"], checkout), "");
  }),
);

test(
  "with SYNOD_PAGE=none, cargo installs synod without building the page",
  inEmptyFolder((folder) => {
    const install = `SYNOD_PAGE=none cargo install --locked --root . --path '${checkout}'`;
    run("sh", ["-c", install], folder, pathWith(folder, NO_WASM_TARGET));
    judges(join(folder, "bin", "synod"), folder);
  }),
);

test("`release npm` makes only the npm package", () => {
  run("./build.sh", ["release", "npm"], checkout);
  assert.match(readdirSync(join(checkout, "release")).sort().join(" "), /^SHA256SUMS synod-[\d.]+\.tgz$/);
});

for (const [what, stubs] of [
  ["without Node", NO_NODE],
  ["with an old Node", { node: "echo v24.11.0" }],
]) {
  test(
    `${what}, cargo installs synod from git without the web app, and says so`,
    inEmptyFolder((folder) => {
      const install = `cargo install --locked --root . --git '${git}' synod 2>&1`;
      assert.match(
        run("sh", ["-c", install], folder, pathWith(folder, stubs)),
        /without its web app.*Node 26/,
      );
      const synod = join(folder, "bin", "synod");
      judges(synod, folder);
      assert.throws(
        () => run(synod, ["serve", "--port", "0"], folder),
        (error) => error.status === 2 && /without the web app/.test(error.stderr),
      );
    }),
  );
}

const { version, devDependencies } = JSON.parse(readFileSync("package.json", "utf8"));
let isReleased = false;

/** Returns the path of the release's file with this ending. The first call makes the release. */
function released(ending) {
  if (!isReleased) run("./build.sh", ["release"], checkout);
  isReleased = true;
  const files = readdirSync(join(checkout, "release")).filter((file) => file.endsWith(ending));
  assert.equal(files.length, 1, ending);
  return join(checkout, "release", files[0]);
}

/** Unpacks a file of the release, checks that it has our licences, and returns its folder. */
function unpacked(ending, folder) {
  const file = released(ending);
  run("tar", ["-xzf", file], folder);
  const inside = join(folder, run("tar", ["-tzf", file], folder).split("/")[0]);
  assert.match(readFileSync(join(inside, "LICENSE-MIT"), "utf8"), /Permission is hereby granted/);
  assert.match(readFileSync(join(inside, "LICENSE-APACHE"), "utf8"), /Version 2\.0/);
  return inside;
}

test(
  "the packed crate installs without Node, and serves the page",
  inEmptyFolder(async (folder) => {
    const patches = PARTS.flatMap((name) => [
      "--config",
      `patch.crates-io.${name}.path=${JSON.stringify(unpacked(`${name}-${version}.crate`, folder))}`,
    ]);
    const crate = unpacked(`synod-${version}.crate`, folder);
    for (const path of rustPaths()) assert.equal(readFileSync(join(crate, "page", path), "utf8"), "", path);
    const args = ["install", "--root", folder, "--path", crate, ...patches];
    run("cargo", args, folder, pathWith(folder, NO_NODE));
    await isWhole(join(folder, "bin", "synod"), folder);
  }),
);

test(
  "Python's crate has its notices",
  inEmptyFolder((folder) => {
    const notices = join(unpacked(`synod-python-${version}.crate`, folder), "NOTICES.txt");
    assert.match(readFileSync(notices, "utf8"), /PYTHON SOFTWARE FOUNDATION LICENSE/);
  }),
);

test(
  "the released program is whole",
  inEmptyFolder(async (folder) => {
    await isWhole(join(unpacked(`-${await hostTarget()}.tar.gz`, folder), "synod"), folder);
  }),
);

test(
  "the site, the single file and the npm package have the notices",
  inEmptyFolder((folder) => {
    const site = unpacked("-site.tar.gz", folder);
    assert.match(readFileSync(join(site, "index.html"), "utf8"), /<title>Synod/);
    const npm = unpacked(".tgz", folder);
    assert.match(readFileSync(join(npm, "README.md"), "utf8"), /^import .* from "synod";$/m);
    for (const file of [join(site, "NOTICES.txt"), join(npm, "dist", "NOTICES.txt"), released(".html")])
      assert.ok(NOTICES.test(readFileSync(file, "utf8")), file);
  }),
);

test(
  "cargo embeds a page that is up to date, and builds an outdated one again",
  inEmptyFolder(async (folder) => {
    run("./build.sh", ["build"], checkout);
    // Without the wasm target, every build of the page fails.
    const PATH = pathWith(folder, NO_WASM_TARGET);
    const install = () =>
      run("cargo", ["install", "--locked", "--root", folder, "--path", checkout], folder, PATH);
    install();
    await isWhole(join(folder, "bin", "synod"), folder);

    const added = join(checkout, "www", "added.js");
    writeFileSync(added, "");
    try {
      assert.throws(install, lacksWasmTarget);
    } finally {
      rmSync(added);
    }
  }),
);

/** The examples of the library, as a program of its own. */
const MAIN = `
use synod::check::{Answer, CheckOptions, judge_file};
use synod::scenario::{BUDGET, Scenario, Verdict, run};
use synod::text::{Replica, ReplicaId};

fn main() {
    let judgement = judge_file(${JSON.stringify(STALE)}.as_bytes(), &CheckOptions::default()).unwrap();
    assert_eq!(judgement.linearizable, Some(Answer::No));
    let scenario = Scenario::parse(r#"{ "protocol": "raft", "until_ms": 2000 }"#).unwrap();
    assert_eq!(run(&scenario, BUDGET).unwrap().verdict, Verdict::Ok);
    let (mut ann, mut bob) = (Replica::new(ReplicaId(1)), Replica::new(ReplicaId(2)));
    ann.insert(0, "Hello").unwrap();
    bob.insert(0, "World").unwrap();
    bob.apply(&ann.take_changes()).unwrap();
    println!("{}", bob.text());
}
`;

test(
  "cargo adds the library from git",
  inEmptyFolder((folder) => {
    run("cargo", ["init", "--quiet", "--vcs", "none", "--name", "trial"], folder);
    run("cargo", ["add", "--quiet", "--git", git, "synod"], folder);
    writeFileSync(join(folder, "src", "main.rs"), MAIN);
    assert.equal(run("cargo", ["run", "--quiet"], folder), "HelloWorld\n");
    // The same crate defines a protocol with a bug, and hunts it.
    run("cargo", ["add", "--quiet", "serde", "serde_json", "--features", "serde/derive"], folder);
    copyFileSync(join(checkout, "examples", "own_protocol.rs"), join(folder, "src", "main.rs"));
    assert.match(run("cargo", ["run", "--quiet"], folder), /^forgetful: nodes \d and \d have both won/);
  }),
);

const USE = `
import { TabSync, TextReplica, check, run } from "synod";
const { linearizable } = check(${JSON.stringify(STALE)});
const { verdict } = await run({ protocol: "raft", until_ms: 2000 });
for (const protocol of ["paxos", "pbft", "kv", "locks", "sequence", "commit", "crdt"]) await run({ protocol, until_ms: 10 });
const [ann, bob] = [new TextReplica("0000000000000001"), new TextReplica("0000000000000002")];
ann.insert(0, "Hello");
bob.insert(0, "World");
const syncs = [];
await new Promise((onPatches) => syncs.push(new TabSync(ann, "notes"), new TabSync(bob, "notes", { onPatches })));
for (const sync of syncs) sync.close();
console.log(linearizable, verdict, bob.text());
`;
const USED = "no ok HelloWorld";

const USE_TEXT = `
import { TextReplica, init } from "synod/text";
await init();
console.log(new TextReplica().name.length);
`;

/** Bundles `use.js` with Vite, and returns the first thing that it prints in a browser. @param {string} folder */
async function bundled(folder) {
  writeFileSync(
    join(folder, "index.html"),
    '<link rel="icon" href="data:,"><script type="module" src="use.js"></script>',
  );
  run("npm", ["install", "--no-save", `vite@${devDependencies.vite}`], folder);
  run("npx", ["vite", "build"], folder);
  await new Steps(1).take("Finding a browser", needChromium);
  const browser = await chromium.launch({
    ...config.use?.launchOptions,
    executablePath: process.env.CHROMIUM,
  });
  const server = new AbortController();
  try {
    const page = await browser.newPage();
    const printed = new Promise((resolve, fail) => {
      page.once("console", (message) => resolve(message.text()));
      page.once("pageerror", fail);
    });
    process.env.PORT = "0";
    const address = await serveFolder(join(folder, "dist"), { signal: server.signal });
    return (await Promise.all([printed, page.goto(address)]))[0];
  } finally {
    await browser.close();
    server.abort();
  }
}

/** The same with types, as strict as they come. */
const TYPED = `
import { TabSync, TextReplica, check, run, type Judgement, type Report, type TextConflict } from "synod";
import * as text from "synod/text";
await text.init();
const conflicts: TextConflict[] = new text.TextReplica().conflicts();
const judged: Judgement = check("", { steps: 5 });
const report: Report = await run({ protocol: "raft" });
console.log(judged.linearizable, report.verdict, new TextReplica("1").text());
new TabSync(new TextReplica("1"), "notes", { onPatches: ([patch]) => console.log(patch.at) }).close();
`;
const TSC = ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2022", "--types", "", "use.ts"];

/** Checks that the installed package grades both languages. */
function grades(folder) {
  mkdirSync(join(folder, "class/ann"), { recursive: true });
  writeFileSync(join(folder, "class/ann/own.js"), "function on_request(client) { reply(client, 1); }");
  writeFileSync(join(folder, "class/ann/own.py"), "def on_request(client, op):\n    reply(client, 1)");
  assert.match(
    run("npx", ["synod", "grade", "class"], folder),
    /javascript +1 of 1 +passes.*\n.*python +1 of 1 +passes.*\n$/,
  );
  // The zip for Gradescope has all that the grader needs.
  run("npx", ["synod", "grade", "--autograder", "autograder.zip", "--exercise", "own"], folder);
  const box = mkdtempSync(join(shared, "autograder-"));
  run("unzip", ["-q", "autograder.zip", "-d", join(box, "source")], folder);
  mkdirSync(join(box, "submission"));
  copyFileSync(join(folder, "class/ann/own.py"), join(box, "submission/own.py"));
  for (const script of ["setup.sh", "run_autograder"])
    run("env", [`AUTOGRADER=${box}`, `source/${script}`], box);
  assert.equal(JSON.parse(readFileSync(join(box, "results/results.json"), "utf8")).score, 1);
}

/** Checks that the installed package writes a learner's folder, grades a file in it, and replays a failure. */
function helpsLearner(folder) {
  run("npx", ["synod", "init", "mine", "--exercise", "echo"], folder);
  const mine = join(folder, "mine");
  assert.throws(
    () => run("python3", ["-m", "synod", "grade", "echo.py"], mine),
    (error) => error.status === 1 && error.stdout.includes("#/custom?run="),
  );
  assert.match(run("python3", [".synod/replay.py"], mine), /has done the same as in Synod/);
}

for (const from of ["a file", "git"]) {
  test(
    `npm installs synod from ${from}`,
    inEmptyFolder(async (folder) => {
      writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
      writeFileSync(join(folder, "use.js"), USE);
      if (from === "a file") {
        copyFileSync(released(".tgz"), join(folder, "synod.tgz"));
      } else {
        // Without scripts npm builds nothing, and the package says so.
        run("npm", ["install", "--ignore-scripts", `git+${git}`], folder);
        assert.throws(
          () => run("node", ["use.js"], folder),
          (/** @type {any} */ error) => error.stderr.includes("installed but not built"),
        );
        run("npm", ["uninstall", "synod"], folder);
      }
      const packed = readdirSync(folder).find((name) => name.endsWith(".tgz"));
      run("npm", ["install", "--ignore-scripts=false", packed ? `./${packed}` : `git+${git}`], folder);
      assert.equal(run("node", ["use.js"], folder), `${USED}\n`);
      assert.equal(run("node", ["--input-type=module", "--eval", USE_TEXT], folder), "16\n");
      assert.match(
        readFileSync(join(folder, "node_modules/synod/examples/textarea.html"), "utf8"),
        /synod\/text/,
      );
      writeFileSync(join(folder, "use.ts"), TYPED);
      run(join(root, "node_modules", ".bin", "tsc"), TSC, folder);
      await serves("npx", ["synod"], folder);
      grades(folder);
      helpsLearner(folder);
      assert.equal(await bundled(folder), USED);
    }),
  );
}
