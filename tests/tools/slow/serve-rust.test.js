// Which wasm modules `./build.sh serve` serves after a change of Rust. tests/tools/slow/builds.spec.js tests the open page.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { constants, getPriority } from "node:os";
import { join } from "node:path";
import test from "node:test";
import { LONG } from "../../common/sample.js";
import { servedCheckout } from "../served-checkout.js";

const LIMIT = { timeout: 180_000 };

/** @param {import("node:test").TestContext} t */
async function checkout(t) {
  const served = await servedCheckout();
  t.after(served.remove);
  return { ...served, module: () => served.get("pkg/raft_bg.wasm") };
}

test("the draft is served first, and the optimised modules replace it", LIMIT, async (t) => {
  const { root, compiler, printed, start, get, module } = await checkout(t);
  const address = await start("draft one");
  const optimiser = await compiler("quick one");
  assert.equal(getPriority(optimiser.pid), constants.priority.PRIORITY_LOW);
  const [draft, script] = await Promise.all([module(), get("pkg/raft.js?try=1")]);
  assert.equal(draft, "draft one");
  assert.match(script, /draft one/);
  assert.deepEqual(readFileSync(join(root, "wrapped"), "utf8").match(/\w+\.wasm/g), ["raft.wasm"]);
  assert.equal((await fetch(`${address}lessons/raft/absent.json`)).status, 404);

  optimiser.end();
  await printed("The optimised build is ready");
  assert.equal(await module(), "quick one");
  await start("quick one");
  assert.equal(await module(), "quick one");
});

test("the first modules are served at once, and a request for another one waits for it", LIMIT, async (t) => {
  const { save, compiler, finish, printed, start, get, module } = await checkout(t);
  await start("first one");
  const waiting = get("pkg/check_bg.wasm");
  assert.equal(await module(), "draft one");
  (await compiler("commit one")).end(false);
  await printed("The server keeps serving the last good modules");
  save("two");
  // The awaited module goes before those that usually come first.
  await finish("two", ["raft", "check"]);
  assert.equal(await waiting, "draft two");
});

test(
  "after a save the open page's module is compiled alone, and no outdated one is served",
  LIMIT,
  async (t) => {
    const { save, compiler, finish, printed, start, get, module } = await checkout(t);
    await start("first one");
    await finish("one", ["commit"]);
    assert.equal(await get("pkg/paxos_bg.wasm"), "draft one");
    const background = await compiler("clocks one");
    save("two");
    await background.gone;
    await finish("two", ["paxos"]);
    await printed("Rust: built in");
    assert.equal(await get("pkg/paxos_bg.wasm"), "draft two");
    const waiting = module();
    await finish("two", ["raft"]);
    assert.equal(await waiting, "draft two");
  },
);

test("the Rust source is served only while the modules are compiled from it", LIMIT, async (t) => {
  const { save, compiler, finish, printed, start } = await checkout(t);
  const address = await start("first one");
  const path = "src/protocol/raft/commit.rs";
  const source = () => fetch(address + path);
  assert.match(await (await source()).text(), /fn advance_commit/);
  save("two");
  const compiling = await compiler("raft two");
  assert.equal((await source()).status, 409);
  compiling.end(false);
  await printed("The server keeps serving the last good modules");
  assert.equal((await source()).status, 409);
  save("fn edited() {}", path);
  await finish("two", ["raft"]);
  await printed("Rust: built in");
  assert.equal(await (await source()).text(), "fn edited() {}");
});

test("the optimiser ends when tests begin, and starts again even if they are killed", LIMIT, async (t) => {
  const { root, compiler, printed, start, module } = await checkout(t);
  await start("draft one");
  const optimiser = await compiler("quick one");
  const script = `import("./tools/tests-first.js").then((it) => it.announceTests()); process.stdin.resume()`;
  const tests = spawn("node", ["-e", script], {
    cwd: root,
    env: { ...process.env, CARGO_TARGET_DIR: "target" },
  });
  t.after(() => tests.kill());
  await optimiser.gone;
  await printed("waits until the tests have ended");
  tests.kill("SIGKILL");
  (await compiler("quick one")).end();
  await printed("The optimised build is ready");
  assert.equal(await module(), "quick one");
});

test("a save does not wait for the optimiser, whose outdated modules are never served", LIMIT, async (t) => {
  const { save, compiler, finishEdit, printed, start, module } = await checkout(t);
  await start("draft one");
  const outdated = await compiler("quick one");
  save("two");
  await finishEdit("two");
  await printed("Rust: built in");
  outdated.end();
  const failing = await compiler("quick two");
  assert.equal(await module(), "draft two");

  failing.end(false);
  await printed("The server keeps serving the unoptimised modules");
  save("broken");
  (await compiler("raft broken")).end(false);
  await printed("The server keeps serving the last good modules");
  assert.equal(await module(), "draft two");

  save("two");
  await finishEdit("two");
  (await compiler("quick two")).end();
  await printed("The optimised build is ready");
  assert.equal(await module(), "quick two");
});

test(
  "stopping the server ends the optimiser, and the next server starts with the draft",
  { ...LIMIT, ...LONG },
  async (t) => {
    const { save, compiler, finishEdit, printed, start, stop } = await checkout(t);
    await start("draft one");
    (await compiler("quick one")).end();
    await printed("The optimised build is ready");
    save("two");
    await finishEdit("two");
    const optimiser = await compiler("quick two");
    await start("draft two");
    await optimiser.gone;
    await compiler("quick two");
    await stop();
    save("one");
    await start("draft one");
  },
);

test("a file that is saved during a compilation is compiled again", LIMIT, async (t) => {
  const { root, save, compiler, finish, lines, printed, launch } = await checkout(t);
  const { first } = await launch("raft one");
  const port = readFileSync(join(root, "target/serve/port"), "utf8");
  assert.match(await (await fetch(`http://127.0.0.1:${port}/`)).text(), /Synod is being built/);
  save("two");
  first.end();
  await finish("two", ["text"]);
  const second = await compiler("raft two");
  save("three");
  second.end();
  const third = await compiler("raft three");
  assert.doesNotMatch(lines.values.join("\n"), /Rust: built/);
  third.end();
  await printed("Rust: built in");
  const response = await fetch(`http://127.0.0.1:${port}/pkg/raft_bg.wasm`);
  assert.equal(await response.text(), "draft three");
});

test("a first compilation that fails ends the server", LIMIT, async (t) => {
  const { ended, first } = await (await checkout(t)).launch("raft one");
  first.end(false);
  assert.deepEqual(await ended, [1, null]);
});
