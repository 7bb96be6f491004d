// Each package is built from what is committed here, installed into an empty folder, and does its main job there.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";

const root = process.cwd();
const git = `file://${root}`;

/** What all installations share: a checkout to install from, and cargo's output. */
const shared = mkdtempSync(join(tmpdir(), "synod-packages-"));
const checkout = join(shared, "checkout");
after(() => rmSync(shared, { recursive: true, force: true }));

/** Whether a package works does not depend on how fast it is: without optimisation it is there sooner. */
const env = {
  ...process.env,
  CARGO_TARGET_DIR: join(shared, "target"),
  CARGO_PROFILE_RELEASE_OPT_LEVEL: "0",
  CARGO_PROFILE_RELEASE_LTO: "off",
  CARGO_PROFILE_RELEASE_CODEGEN_UNITS: "16",
  CARGO_PROFILE_MODULE_OPT_LEVEL: "0",
  CARGO_PROFILE_MODULE_LTO: "off",
  CARGO_PROFILE_MODULE_CODEGEN_UNITS: "16",
};

/** @param {string} command @param {string[]} args @param {string} cwd */
const run = (command, args, cwd) =>
  execFileSync(command, args, {
    cwd,
    env,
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

/** Serves the page, and looks whether it is there. @param {string} command @param {string[]} args @param {string} cwd */
async function serves(command, args, cwd) {
  // In a group of its own: npx starts the server as another process.
  const server = spawn(command, args, { cwd, env: { ...env, PORT: "0" }, detached: true });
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
  } finally {
    if (server.pid && server.exitCode === null) process.kill(-server.pid);
  }
}

const STALE = "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t2\n";

for (const [from, args] of /** @type {[string, string[]][]} */ ([
  ["a checkout", ["--path", checkout]],
  ["git", ["--git", git, "synod"]],
])) {
  test(
    `cargo installs synod from ${from}`,
    inEmptyFolder(async (folder) => {
      run("cargo", ["install", "--locked", "--root", folder, ...args], folder);
      const synod = join(folder, "bin", "synod");
      writeFileSync(join(folder, "history.txt"), STALE);
      assert.throws(
        () => run(synod, ["check", "history.txt"], folder),
        (/** @type {any} */ error) => error.status === 1 && error.stdout.includes("Nobody ever wrote 2"),
      );
      await serves(synod, ["serve", "--port", "0"], folder);
    }),
  );
}

/** The examples of the library, as a program of its own. */
const MAIN = `
use synod::check::{Answer, Terms, judge_file};
use synod::scenario::{BUDGET, Scenario, Verdict, run};
use synod::text::{Replica, ReplicaId};

fn main() {
    let judgement = judge_file(${JSON.stringify(STALE)}.as_bytes(), &Terms::default()).unwrap();
    assert_eq!(judgement.linearizable, Some(Answer::No));
    let scenario = Scenario::parse(r#"{ "protocol": "raft", "until_ms": 2000 }"#).unwrap();
    assert_eq!(run(&scenario, BUDGET).unwrap().verdict, Verdict::Ok);
    let (mut ann, mut bob) = (Replica::new(ReplicaId(1)), Replica::new(ReplicaId(2)));
    ann.insert(0, "Hello").unwrap();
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
    assert.equal(run("cargo", ["run", "--quiet"], folder), "Hello\n");
  }),
);

const USE = `
import { TextReplica, check, run } from "synod";
const { linearizable } = check(${JSON.stringify(STALE)});
const { verdict } = await run({ protocol: "raft", until_ms: 2000 });
for (const protocol of ["paxos", "pbft", "kv", "locks", "sequence", "commit", "crdt"]) await run({ protocol, until_ms: 10 });
const replica = new TextReplica("0000000000000001");
console.log(linearizable, verdict, replica.text() === "");
`;

/** The same with types, as strict as they come. */
const TYPED = `
import { TextReplica, check, run, type Judgement, type Report } from "synod";
const judged: Judgement = check("", { steps: 5 });
const report: Report = await run({ protocol: "raft" });
console.log(judged.linearizable, report.verdict, new TextReplica("1").text());
`;
const TSC = ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2022", "--types", "", "use.ts"];

for (const from of ["a file", "git"]) {
  test(
    `npm installs synod from ${from}`,
    inEmptyFolder(async (folder) => {
      writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
      writeFileSync(join(folder, "use.js"), USE);
      if (from === "a file") {
        run("./build.sh", ["build"], checkout);
        run("npm", ["pack", "--pack-destination", folder], checkout);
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
      assert.equal(run("node", ["use.js"], folder), "no ok true\n");
      writeFileSync(join(folder, "use.ts"), TYPED);
      run(join(root, "node_modules", ".bin", "tsc"), TSC, folder);
      await serves("npx", ["synod", "serve"], folder);
    }),
  );
}
