// The verbs of build.sh in a new clone, on a machine that has Rust and Node but no browser.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { copyCheckout } from "../checkout-copy.js";

const root = copyCheckout();
after(() => rmSync(root, { recursive: true }));
for (const made of ["node_modules", "www/pkg"]) rmSync(join(root, made), { recursive: true, force: true });
mkdirSync(join(root, "bin"));
for (const path of ["tests/data/public.json", "tests/raft"])
  cpSync(path, join(root, path), { recursive: true });

/** PATH holds only these mocks. That of npm fails, which ends the verb. */
const MOCKS = {
  rustc: '[ "$1" = --print ] && echo / || echo rustc 1.100.0',
  cargo: "echo cargo 1.100.0",
  cc: "echo cc",
  python3: "echo Python",
  npm: 'echo "mock of npm $1"; [ "$1" = --version ]',
};
for (const [name, script] of Object.entries(MOCKS))
  writeFileSync(join(root, "bin", name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

for (const words of ["test", "test nginx", "test packages", "test postgres", "fmt"])
  test(`“${words}” installs the npm packages before it uses one`, () => {
    const options = { cwd: root, env: { PATH: join(root, "bin"), HOME: root }, encoding: "utf8" };
    const { stdout, stderr } = spawnSync(process.execPath, ["tools/cli.js", ...words.split(" ")], options);
    assert.match(stdout + stderr, /mock of npm ci/);
  });
