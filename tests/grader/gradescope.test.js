// The zip for Gradescope, unpacked into an empty folder and run under Gradescope's default limits. The test stops the scripts'
// processes for half of the time, and adds up their memory. So it needs Linux's /proc, and no container.

import assert from "node:assert/strict";
import { execFile, execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { createServer } from "node:http";
import { delimiter, join } from "node:path";
import { before, describe, test } from "node:test";
import { promisify } from "node:util";
import { summaryOf } from "../../www/exercises/judge/stages.js";
import { GOOD, classSolution, exerciseOf, folderWith, synod } from "./handed-in.js";

const MEMORY_MB_MAX = 768;
const TIME_MS_MAX = 600_000;
const SLICE_MS = 50;
const skip = !process.env.SYNOD_LONG ? "a long test" : process.platform !== "linux" && "needs Linux";

/** Stands for /autograder. */
const box = folderWith({});
const results = join(box, "results/results.json");
/** The image has a Node that is too old, as Ubuntu 22.04's is. */
const oldNode = folderWith({ node: "#!/bin/sh\nexit 1\n" });
const env = {
  AUTOGRADER: box,
  PATH: [oldNode, process.env.PATH].join(delimiter),
  SYNOD_DEPTH: process.env.SYNOD_DEPTH,
};
const script = (name, more) => promisify(execFile)(join(box, "source", name), { env: { ...env, ...more } });

/** Serves this machine's Node as nodejs.org serves a release. */
async function withReleases(isWhole, act) {
  const name = `node-v26.0.0-linux-${process.arch}`;
  const folder = folderWith({});
  mkdirSync(join(folder, name, "bin"), { recursive: true });
  symlinkSync(process.execPath, join(folder, name, "bin/node"));
  const archive = execFileSync("tar", ["-cz", "-C", folder, name]);
  const sum = createHash("sha256")
    .update(isWhole ? archive : "other")
    .digest("hex");
  const sums = ["darwin-arm64.tar.gz", `linux-${process.arch}.tar.gz`, `linux-${process.arch}.tar.xz`].map(
    (end) => `${sum}  node-v26.0.0-${end}\n`,
  );
  const files = { "/SHASUMS256.txt": sums.join(""), [`/${name}.tar.gz`]: archive };
  const server = createServer(({ url }, response) =>
    response.writeHead(files[url] ? 200 : 404).end(files[url]),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  return act({ NODE_RELEASES: `http://127.0.0.1:${server.address().port}` }).finally(() => server.close());
}

/** The resident memory of a process and of its descendants. Shared pages count for each, so this is an upper bound. */
function megabytesOf(pid) {
  try {
    const own = Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))[1]) / 1024;
    const children = readdirSync("/proc").filter(
      (other) => /^\d+$/.test(other) && parentOf(other) === String(pid),
    );
    return children.reduce((sum, child) => sum + megabytesOf(child), own);
  } catch {
    return 0;
  }
}

function parentOf(pid) {
  try {
    return readFileSync(`/proc/${pid}/stat`, "utf8").split(") ").at(-1).split(" ")[1];
  } catch {
    return null;
  }
}

/** Runs `run_autograder` on half of one core. Returns the results, and the scores that the file has had. */
async function submit(t, files) {
  rmSync(join(box, "submission"), { recursive: true, force: true });
  rmSync(results, { force: true });
  cpSync(folderWith(files), join(box, "submission"), { recursive: true });
  const core = /Cpus_allowed_list:\s+(\d+)/.exec(readFileSync("/proc/self/status", "utf8"))[1];
  const options = {
    env,
    cwd: box,
    detached: true,
    stdio: "ignore",
    timeout: TIME_MS_MAX,
    killSignal: "SIGKILL",
  };
  const child = spawn("taskset", ["-c", core, join(box, "source/run_autograder")], options);
  const [began_ms, scores] = [performance.now(), new Set()];
  let [slices, peak_mb] = [0, 0];
  const timer = setInterval(() => {
    const isStopped = slices++ % 2 === 0;
    process.kill(-child.pid, isStopped ? "SIGSTOP" : "SIGCONT");
    if (!isStopped) return;
    peak_mb = Math.max(peak_mb, megabytesOf(child.pid));
    const score = existsSync(results) && /"score": ([\d.]+)/.exec(readFileSync(results, "utf8"));
    if (score) scores.add(Number(score[1]));
  }, SLICE_MS);
  const [status] = await once(child, "exit").finally(() => clearInterval(timer));
  t.diagnostic(`${Math.round((performance.now() - began_ms) / 1000)} s, at most ${Math.round(peak_mb)} MB`);
  assert.equal(status, 0);
  assert.ok(peak_mb > 0 && peak_mb < MEMORY_MB_MAX, `${peak_mb} MB`);
  return { ...JSON.parse(readFileSync(results, "utf8")), scores };
}

describe("Gradescope's scripts", { skip }, () => {
  before(() => {
    const zip = join(box, "autograder.zip");
    const { status, stderr } = synod(
      "--autograder",
      zip,
      ...["paxos", "raft", "own"].map((id) => `--exercise=${id}`),
    );
    assert.equal(status, 0, stderr);
    execFileSync("unzip", ["-q", zip, "-d", join(box, "source")]);
    execFileSync("chmod", ["+x", join(oldNode, "node")]);
  });

  test("with an old Node, a student is told why there is no mark", async () => {
    await assert.rejects(script("run_autograder"));
    assert.match(JSON.parse(readFileSync(results, "utf8")).output, /needs Node 26/);
  });

  test("setup.sh installs Node, and refuses a damaged download", async () => {
    await assert.rejects(
      withReleases(false, (more) => script("setup.sh", more)),
      /did NOT match/,
    );
    assert.match((await withReleases(true, (more) => script("setup.sh", more))).stdout, /grader is ready/);
  });

  test("correct works get all points, and the results grow as the works end", async (t) => {
    const { score, scores, output } = await submit(t, {
      "paxos.py": classSolution("paxos"),
      "raft.py": classSolution("raft"),
      "own.js": GOOD,
    });
    const pointsOf = (id) => summaryOf(exerciseOf(id), []).total;
    assert.equal(score, pointsOf("paxos") + pointsOf("raft") + pointsOf("own"), output);
    assert.ok(scores.has(0) && scores.size > 2, [...scores].join());
  });

  test("works that use up their memory or never end cost only their own points", async (t) => {
    const { score, output } = await submit(t, {
      "a/own.py":
        "def on_request(client, op):\n    seen = [0]\n    for each in seen:\n        seen.append(list(seen))",
      "b/own.js":
        "function on_request() { const seen = [0]; for (let i = 0; i < seen.length; i++) seen.push([...seen]); }",
      "c/own.js": "function on_request() { (function f() { try { f(); } finally { f(); } })(); }",
      "d/own.js": GOOD,
    });
    assert.equal(score, 1, output);
    assert.match(output, /^a\/own.py.*0 of 1.*memory/m);
  });
});
