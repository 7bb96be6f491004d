// Real nodes of `synod locks` open the journals of 4fefe6d5, and respond to its requests as that release did.
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { request } from "node:http";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import { findProgram, freePort } from "../relay/program.js";
import { copyOf, readJson, withKeysOf } from "./samples.js";

const PROGRAM = await findProgram();
const RELEASE = "4fefe6d5";
const LIMIT = { timeout: 180_000 };

async function startCluster(t, { data, secret = "" }) {
  const nodes = [];
  t.after(() => Promise.all(nodes.map(({ kill }) => kill())));
  const cwd = join(copyOf(t, RELEASE), "locks");
  if (data) execFileSync("tar", ["-xzf", data], { cwd });
  const addresses = (await Promise.all([0, 1, 2].map(freePort))).map((port) => `127.0.0.1:${port}`);
  const env = { ...process.env, SYNOD_LOCKS_NODES: addresses.join(","), SYNOD_LOCKS_SECRET: secret };
  for (const [id, address] of addresses.entries()) {
    const child = spawn(PROGRAM, ["locks", "serve", "--node", `${id}`, "--data", "data"], { cwd, env });
    const ended = once(child, "exit");
    nodes.push({ address, kill: () => (child.kill("SIGKILL"), ended) });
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

for (const file of ["stored.json", "routes.json", "secret.json"])
  test(`the requests of ${file} get their responses`, LIMIT, async (t) => {
    const sample = readJson(RELEASE, `locks/${file}`);
    const { nodes } = await startCluster(t, sample);
    // A new "$name" stands for a token above all earlier ones.
    const tokens = new Map([["$stored", sample.last_token ?? 0]]);
    const filled = (value) => JSON.parse(JSON.stringify(value), (_, part) => tokens.get(part) ?? part);
    for (const step of sample.steps) {
      if (step.at === "last node") await Promise.all(nodes.slice(1).map(({ kill }) => kill()));
      // One of any two nodes is a follower.
      for (const { address } of nodes.slice(0, step.at === "follower" ? 2 : 1)) {
        const { status, body } = await call(t, address, filled(step), sample.secret);
        const { token } = filled(step.response);
        if (typeof token === "string") {
          assert.ok(body.token > Math.max(...tokens.values()), step.note);
          tokens.set(token, body.token);
        }
        const expected = filled(step.response);
        assert.deepEqual([step.note, status, withKeysOf(expected, body)], [step.note, step.status, expected]);
      }
    }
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

test("the released client takes its lock", LIMIT, async (t) => {
  const { run } = await startCluster(t, readJson(RELEASE, "locks/secret.json"));
  const { status, stdout, stderr } = run("python3", "lock.py");
  assert.deepEqual([status, stdout], [0, "I hold the printer with token 1\n"], stderr);
});
