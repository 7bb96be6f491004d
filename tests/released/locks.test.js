// Real nodes of `synod locks` open the journals of the releases, and respond to their requests as those releases did.
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdirSync, rmSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import { sameEntry } from "../locks/nodes.js";
import { findProgram, freePort } from "../relay/program.js";
import { copyOf, readJson, withKeysOf } from "./samples.js";

const PROGRAM = await findProgram();
const RELEASE = "4fefe6d5";
const LIMIT = { timeout: 180_000 };

async function startCluster(t, { data, secret = "", prepare }, release = RELEASE) {
  const nodes = [];
  t.after(async () => {
    const running = nodes.filter(({ child }) => !child.killed).map(({ address }) => address);
    try {
      if (running.length > 1) await sameEntry(running, secret);
    } finally {
      await Promise.all(nodes.map(({ kill }) => kill()));
    }
  });
  const cwd = join(copyOf(t, release), "locks");
  if (data) execFileSync("tar", ["-xzf", data], { cwd });
  prepare?.(cwd);
  const addresses = (await Promise.all([0, 1, 2].map(freePort))).map((port) => `127.0.0.1:${port}`);
  const env = { ...process.env, SYNOD_LOCKS_NODES: addresses.join(","), SYNOD_LOCKS_SECRET: secret };
  for (const [id, address] of addresses.entries()) {
    const child = spawn(PROGRAM, ["locks", "serve", "--node", `${id}`, "--data", "data"], { cwd, env });
    const ended = once(child, "exit");
    nodes.push({ address, child, kill: () => (child.kill("SIGKILL"), ended) });
    let log = "";
    await new Promise((listens, fails) => {
      child.stderr.on("data", (text) => (log += text).includes("listens at") && listens());
      ended.then(() => fails(new Error(log)));
    });
  }
  return { nodes, run: (command, ...args) => spawnSync(command, args, { cwd, env, encoding: "utf8" }) };
}

/** Sends a step's request, and follows redirects. A dead node counts as no response. `fetch` cannot set `Host`. */
async function send(address, step, secret) {
  const [method, path] = step.request.split(" ");
  const all = {
    "Content-Type": "application/json",
    Authorization: secret && `Bearer ${secret}`,
    ...step.headers,
  };
  const headers = Object.fromEntries(Object.entries(all).filter(([, value]) => value));
  const sent = request(`http://${address}${path}`, { method, headers, agent: false });
  sent.end(JSON.stringify(step.body)?.padEnd(step.pad_to));
  const [response] = await once(sent, "response").catch(() => []);
  if (!response) return {};
  const body = await json(response);
  if (response.statusCode === 307) return send(new URL(response.headers.location).host, step, secret);
  return { status: response.statusCode, body };
}

/** Repeats a request while the cluster asks for that. */
async function call(t, address, step, secret) {
  for (;;) {
    t.signal.throwIfAborted();
    const { status, body } = await send(address, step, secret);
    if (status === step.status || ![undefined, 202, 503].includes(status)) return { status, body };
  }
}

/** The node that a step asks. */
async function nodeFor(t, nodes, { at }, secret) {
  if (!["leader", "follower"].includes(at)) return nodes[0];
  for (;;)
    for (const node of nodes) {
      const { body } = await call(t, node.address, { request: "GET /node" }, secret);
      if (body.role === at && body.leader !== null) return node;
    }
}

for (const [release, file] of [
  ...["stored.json", "routes.json", "secret.json"].map((file) => [RELEASE, file]),
  ...["stored.json", "routes.json", "young.json", "upgraded.json"].map((file) => ["a49579a7", file]),
  ...["stored.json", "routes.json"].map((file) => ["8caf3ed1", file]),
])
  test(`the requests of ${release}'s ${file} get their responses`, LIMIT, async (t) => {
    const sample = readJson(release, `locks/${file}`);
    const { nodes } = await startCluster(t, sample, release);
    // A new "$name" stands for a token above all earlier ones.
    const tokens = new Map([["$stored", sample.last_token ?? 0]]);
    const filled = (value) => JSON.parse(JSON.stringify(value), (_, part) => tokens.get(part) ?? part);
    for (const step of sample.steps) {
      if (step.at === "last node") await Promise.all(nodes.slice(1).map(({ kill }) => kill()));
      const { address } = await nodeFor(t, nodes, step, sample.secret);
      const { status, body } = await call(t, address, filled(step), sample.secret);
      const { token } = filled(step.response);
      if (typeof token === "string") {
        assert.ok(body.token > Math.max(...tokens.values()), step.note);
        tokens.set(token, body.token);
      }
      const expected = filled(step.response);
      assert.deepEqual([step.note, status, withKeysOf(expected, body)], [step.note, step.status, expected]);
    }
  });

/** Runs `force-start` once the nodes say that they need it. */
async function forceStart(t, { nodes, run }) {
  const needsIt = async ({ address }) => {
    const { body } = await call(t, address, { request: "GET /node" });
    return body.refusals.join().includes("a majority has no whole journal");
  };
  while (!(await Promise.all(nodes.map(needsIt))).includes(true));
  const { status, stderr } = run(PROGRAM, "locks", "force-start");
  assert.equal(status, 0, stderr);
}

test("the journals and marks of 9c451347 give each grant", LIMIT, async (t) => {
  const prepare = (cwd) => {
    mkdirSync(join(cwd, "data"));
    for (const name of [0, 1, 2].flatMap((id) => [`node-${id}.journal`, `node-${id}.lock`]))
      copyFileSync(join(cwd, name), join(cwd, "data", name));
  };
  const { nodes } = await startCluster(t, { prepare }, "9c451347");
  const { cluster, locks, next_token } = readJson("9c451347", "locks/expected.json");
  const ask = async (request, body) => (await call(t, nodes[0].address, { request, body })).body;
  assert.deepEqual(withKeysOf(locks, (await ask("GET /status")).locks), locks);
  assert.equal((await ask("GET /node")).cluster, cluster);
  assert.equal((await ask("POST /acquire", { client: "ann", lock: "new" })).token, next_token);
});

test("one journal of 8caf3ed1 gives its grants to two empty nodes", LIMIT, async (t) => {
  const { data, steps } = readJson("8caf3ed1", "locks/stored.json");
  const prepare = (cwd) => [0, 1].forEach((id) => rmSync(join(cwd, `data/node-${id}.journal`)));
  const { nodes, run } = await startCluster(t, { data, prepare }, "8caf3ed1");
  await forceStart(t, { nodes, run });
  const { response } = steps[0];
  assert.deepEqual(withKeysOf(response, (await call(t, nodes[0].address, steps[0])).body), response);
});

test("the copy that a node of 88185d29 has kept gives its lost grant", LIMIT, async (t) => {
  const prepare = (cwd) => {
    mkdirSync(join(cwd, "data"));
    copyFileSync(join(cwd, "node-1.bf156298.copy"), join(cwd, "data/node-1.journal"));
  };
  const { nodes, run } = await startCluster(t, { prepare }, "88185d29");
  await forceStart(t, { nodes, run });
  const { body } = await call(t, nodes[0].address, { request: "GET /status" });
  const holders = [{ client: "writer", mode: "exclusive", token: 6 }];
  assert.deepEqual(body.locks, [{ lock: "printer", holders, queue: [] }]);
});

test("`run` and `status` work on the released journals", LIMIT, async (t) => {
  const stored = readJson(RELEASE, "locks/stored.json");
  const { run } = await startCluster(t, stored);
  const locks = (...args) => run(PROGRAM, "locks", ...args);
  const { response } = stored.steps[0];
  assert.deepEqual(withKeysOf(response, JSON.parse(locks("status", "--json").stdout)), response);
  const script = `test "$SYNOD_LOCK_CLIENT" && test "$SYNOD_LOCK_TOKEN" -gt ${stored.last_token} && exit 7`;
  assert.equal(locks("run", "--shared", "--ttl", "60", "catalogue", "sh", "-c", script).status, 7);
  assert.equal(locks("run", "--wait", "0", "printer", "true").status, 75);
  assert.equal(locks("run", "free", "./no-such-command").status, 127);
});

test("nested commands and `status --json` work as in a49579a7", LIMIT, async (t) => {
  const { scripts, "status --json": reports } = readJson("a49579a7", "locks/commands.json");
  const { nodes, run } = await startCluster(t, { data: "young.tar.gz" }, "a49579a7");
  // The third script sleeps.
  for (const { note, script, code } of scripts.slice(0, 2))
    assert.equal(run("env", `SYNOD_BIN=${PROGRAM}`, "sh", "-c", script).status, code, note);
  await nodes[2].kill();
  assert.equal(run(PROGRAM, "locks", "run", "free", "true").status, 0);
  const { output } = reports[0];
  assert.deepEqual(withKeysOf(output, JSON.parse(run(PROGRAM, "locks", "status", "--json").stdout)), output);
});

for (const release of [RELEASE, "a49579a7"])
  test(`the client of ${release} takes its lock`, LIMIT, async (t) => {
    const { run } = await startCluster(t, readJson(RELEASE, "locks/secret.json"), release);
    const { status, stdout, stderr } = run("python3", "lock.py");
    assert.deepEqual([status, stdout], [0, "I hold the printer with token 1\n"], stderr);
  });
