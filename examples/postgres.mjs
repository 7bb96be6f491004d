// Records a list-append history from PostgreSQL, for `synod check`. It needs `npm install pg`.
//
//   node examples/postgres.mjs repeatable-read > history.json
//   synod check history.json --consistency snapshot-isolation
//
// The variables PGHOST, PGPORT, PGUSER, PGPASSWORD and PGDATABASE choose the server. The script creates one table, and
// drops it at the end. For another database, change `connect`, `execute`, `isAborted` and the table.
import { randomInt } from "node:crypto";
import pg from "pg";

/** @typedef {[kind: "append", key: number, element: number] | [kind: "r", key: number, list: number[] | null]} Step */

const LEVELS = ["read-committed", "repeatable-read", "serializable"];
const CLIENTS = 8;
/** With few keys, transactions conflict often. */
const ACTIVE_KEYS = 6;
/** After this many appends, a new key replaces the oldest one. So the lists stay short. */
const APPENDS_PER_KEY = 24;
const TABLE = `synod_lists_${randomInt(1e9)}`;

const [level, count = "2000"] = process.argv.slice(2);
if (!LEVELS.includes(level) || !/^[1-9]\d*$/.test(count)) {
  console.error(`Usage: node postgres.mjs ${LEVELS.join("|")} [TRANSACTIONS] > history.json`);
  process.exit(2);
}

let remaining = Number(count);
let appends = 0;
let processes = 0;

async function connect() {
  const db = new pg.Client();
  db.on("error", () => {}); // A lost connection also fails the next query.
  await db.connect();
  return db;
}

/** Runs one transaction, and returns its steps with the reads filled in. @param {pg.Client} db @param {Step[]} steps */
async function execute(db, steps) {
  const append = `INSERT INTO ${TABLE} AS t VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET list = t.list || $2`;
  const read = `SELECT list FROM ${TABLE} WHERE key = $1`;
  /** @type {Step[]} */
  const results = [];
  await db.query(`BEGIN ISOLATION LEVEL ${level.replace("-", " ")}`);
  for (const step of steps) {
    const [kind, key, element] = step;
    const { rows } = await (kind === "r" ? db.query(read, [key]) : db.query(append, [key, [element]]));
    results.push(kind === "r" ? [kind, key, rows[0]?.list ?? null] : step);
  }
  await db.query("COMMIT");
  return results;
}

/** Whether the transaction has certainly not committed: a serialization failure, or a deadlock. @param {unknown} error */
const isAborted = (error) =>
  error instanceof pg.DatabaseError && ["40001", "40P01"].includes(error.code ?? "");

/** The checker needs each element to be appended only once. @returns {Step} */
function randomStep() {
  const key = Math.floor(appends / APPENDS_PER_KEY) + randomInt(ACTIVE_KEYS);
  return randomInt(2) ? ["r", key, null] : ["append", key, ++appends];
}

/** The order of the lines tells the checker which transactions overlapped. @param {object} event */
const record = (event) => console.log(JSON.stringify({ f: "txn", ...event }));

/** Runs one transaction after another. A client with an unknown outcome must end, because that transaction may still commit. */
async function runClient() {
  const process = processes++;
  const db = await connect();
  while (remaining-- > 0) {
    // Sorting by key avoids deadlocks, each of which would cost a second.
    const steps = Array.from({ length: randomInt(1, 5) }, randomStep).sort((a, b) => a[1] - b[1]);
    record({ process, type: "invoke", value: steps });
    try {
      record({ process, type: "ok", value: await execute(db, steps) });
    } catch (error) {
      record({ process, type: isAborted(error) ? "fail" : "info", value: steps, error: String(error) });
      if (!isAborted(error)) break;
      await db.query("ROLLBACK").catch(() => {}); // If this fails, the connection is lost.
    }
  }
  await db.end();
}

/** Runs a statement on a connection of its own. @param {string} sql */
async function runStatement(sql) {
  const db = await connect();
  await db.query(sql).finally(() => db.end());
}

await runStatement(`CREATE TABLE ${TABLE} (key integer PRIMARY KEY, list integer[])`);
const workers = Array.from({ length: CLIENTS }, async () => {
  while (remaining > 0) await runClient();
});
await Promise.all(workers).finally(() => runStatement(`DROP TABLE ${TABLE}`));
