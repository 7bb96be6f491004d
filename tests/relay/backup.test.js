// The steps for backup and restore in docs/guides/relay.md.
import assert from "node:assert/strict";
import { cpSync, rmSync } from "node:fs";
import { test } from "node:test";
import { newKeys } from "../../www/lib/relay/keys.js";
import { startRelay } from "./program.js";
import { read, visit } from "./visit.js";

test("a copy of the stopped relay's folder restores its rooms, and a writer adds a newer room again", async (t) => {
  const relay = await startRelay();
  const backup = `${relay.folder}-backup`;
  t.after(() => relay.stop());
  t.after(() => rmSync(backup, { recursive: true, force: true }));
  const [older, newer] = [newKeys(), newKeys()];
  await visit(relay, older, "before");
  await relay.kill("SIGTERM");
  cpSync(relay.folder, backup, { recursive: true });
  await relay.restart();
  for (const keys of [older, newer]) await visit(relay, keys, "after");

  await relay.kill("SIGTERM");
  rmSync(relay.folder, { recursive: true });
  cpSync(backup, relay.folder, { recursive: true });
  await relay.restart();
  assert.deepEqual(await read(relay, older), { state: "open", loaded: ["before"] });
  assert.equal((await read(relay, newer)).state, "missing");
  await visit(relay, newer, "again");
  assert.deepEqual((await read(relay, newer)).loaded, ["again"]);
});
