// `synod rooms`, with the page's editors and with a released database.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { converged, setUp, until } from "../editors.js";
import { findProgram } from "../program.js";
import { copyOf } from "../../released/samples.js";

async function rooms(folder, ...args) {
  const command = ["rooms", "--json", "--data", folder, ...args];
  const { stdout } = await promisify(execFile)(await findProgram(), command);
  return (stdout.match(/.+/g) ?? []).map((line) => JSON.parse(line));
}

test("editors who type while their room is removed lose nothing, and the links keep working", async (t) => {
  const { relay, keys, open } = await setUp(t);
  const [ann, bob] = [await open("owner"), await open("edit")];
  ann.type("kept ");
  await converged(ann, bob);
  let typed = 0;
  const typing = setInterval(() => [ann, bob][typed++ % 2].type("x"), 10);
  await rooms(relay.folder, "--remove", keys.room).finally(() => clearInterval(typing));
  await until(() => ann.net.sockets.length > 1 && bob.net.sockets.length > 1);
  const reader = await open("read");
  await converged(ann, bob);
  await until(() => reader.read() === `kept ${"x".repeat(typed)}`, reader.read);
});

test("the rooms of a released relay are listed and removed", async (t) => {
  const folder = join(copyOf(t, "d60f3611"), "relay");
  const [first, ...others] = await rooms(folder);
  assert.match(first.room, /^[\da-f]{64}$/);
  await rooms(folder, "--remove", first.room);
  assert.deepEqual(
    (await rooms(folder)).map(({ room }) => room),
    others.map(({ room }) => room),
  );
});
