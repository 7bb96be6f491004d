// Records histories from a real PostgreSQL with examples/postgres.mjs, and judges them with `synod check`.
// `./build.sh test postgres` sets POSTGRES_BIN, the folder of the server's programs.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { chownSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { findProgram } from "../relay/program.js";

const program = await findProgram();
const folder = mkdtempSync(join(tmpdir(), "synod-postgres-"));
const idOfNobody = (flag) => Number(execFileSync("id", [flag, "nobody"]));
// PostgreSQL refuses to run as root.
const owner = process.getuid() === 0 ? { uid: idOfNobody("-u"), gid: idOfNobody("-g") } : null;
// No variable of the tester may lead to another server.
const env = { PATH: process.env.PATH, PGHOST: folder, PGUSER: "synod", PGDATABASE: "postgres" };
const OUTPUT = { encoding: "utf8", maxBuffer: 1 << 26 };

const server = (program, ...args) =>
  execFileSync(join(process.env.POSTGRES_BIN ?? "", program), ["-D", "data", ...args], {
    cwd: folder,
    env,
    ...owner,
  });

before(() => {
  if (owner) chownSync(folder, owner.uid, owner.gid);
  server("initdb", "--username=synod", "--auth=trust", "--no-sync");
  server("pg_ctl", "start", "--wait", "--log=log", "-o", `-c listen_addresses= -c fsync=off -k '${folder}'`);
});

after(() => {
  server("pg_ctl", "stop", "--wait", "--mode=immediate");
  rmSync(folder, { recursive: true });
});

const record = (level) =>
  execFileSync(process.execPath, ["examples/postgres.mjs", level, "5000"], { env, ...OUTPUT });

/** Asserts the exit code of `synod check`, and returns what it printed. */
function check(history, level, code) {
  const args = ["check", "--consistency", level];
  const { status, stdout, stderr } = spawnSync(program, args, { input: history, ...OUTPUT });
  assert.equal(status, code, stdout + stderr);
  return stdout;
}

test("SERIALIZABLE is serializable", () => {
  const history = record("serializable");
  assert.ok(history.includes('"fail"'), "some transactions conflict");
  assert.ok(!history.includes('"info"'), "every outcome is known");
  check(history, "serializable", 0);
});

test("REPEATABLE READ is snapshot isolation, with write skew", () => {
  const history = record("repeatable-read");
  check(history, "snapshot-isolation", 0);
  assert.match(check(history, "serializable", 1), /write skew, G2-item/i);
});

test("READ COMMITTED is not snapshot isolation", () => {
  const history = record("read-committed");
  check(history, "read-committed", 0);
  assert.match(check(history, "snapshot-isolation", 1), /G-single-item/);
});
