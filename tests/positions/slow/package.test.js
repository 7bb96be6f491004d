// Positions in the npm package: its functions, and its command beside the native one.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { after, test } from "node:test";
import { analyse, positionRun, run } from "../../../www/package/node.js";
import { findProgram } from "../../relay/program.js";

const FIGURE_8C = "Figure 8\r\nS1: 1,2,4\r\nS2: 1,2\r\nS3: 1,2\r\nS4: 1\r\nS5: 1,3\r\n";
const TITLED = "N = 3\nS1: 3 A@2\nS2: 3 A@2\nS3: -";
const folder = mkdtempSync(join(tmpdir(), "synod-analyse-"));
after(() => rmSync(folder, { recursive: true }));

const native = await findProgram();
const ask = (command, args, input) => spawnSync(command, args, { input, encoding: "utf8" });
const askNative = (args, input) => ask(native, ["analyse", ...args], input);
const askNpm = (args, input) => ask(process.execPath, ["www/package/synod.js", "analyse", ...args], input);

test("the package answers, and its runs are scenarios", async () => {
  const { can_win, findings } = await analyse("raft", FIGURE_8C);
  assert.deepEqual(can_win, [0, 1, 2, 4]);
  const { question } = findings.find(({ id }) => id === "lose-2-2");
  const { scenario, steps } = await positionRun("raft", FIGURE_8C, question);
  assert.equal((await run(scenario)).verdict, "ok");
  assert.ok(steps.length > 1);
  await assert.rejects(analyse("raft", "1\nx y z\n1"), { name: "PositionError", line: 2 });
  await assert.rejects(positionRun("raft", FIGURE_8C, { ask: "win", node: 3 }), { name: "NoRun" });
});

test("the package gives no pass for a doubtful text, or for a run that leaves something out", async () => {
  const { decided, readings } = await analyse("paxos", TITLED);
  assert.deepEqual([decided, readings.map(({ chosen }) => chosen)], [false, [[], ["A"]]]);
  const script = [{ at_ms: 200, do: "crash", node: 0 }];
  assert.equal((await run({ protocol: "raft", until_ms: 100, script })).verdict, "undecided");
  const expect = { violated: ["election safety"] };
  assert.equal((await run({ protocol: "raft", until_ms: 100, expect })).verdict, "unmet");
});

test("the package's command prints what the native command prints", () => {
  for (const [args, input, code] of [
    [["raft", "-"], Buffer.from(`\ufeff${FIGURE_8C}`, "utf16le"), 0],
    [["paxos", "-", "--json"], "2 B@2\n3 A@1\n3 C@3", 1],
    [["paxos", "-", "--run", "choose-A"], "3 A@1\n2 B@2\n3 A@3", 0],
    [["kv", "-"], "R = 1\nA {x", 2],
    [["paxos", "-"], TITLED, 3],
    [["paxos", "-", "--json"], TITLED, 3],
    [["paxos", "-", "--json", "--reading", "2"], TITLED, 0],
  ]) {
    const [ours, theirs] = [askNpm(args, input), askNative(args, input)];
    const read = ({ stdout }) => (args.length > 2 ? JSON.parse(stdout) : stdout);
    assert.deepEqual([ours.status, theirs.status], [code, code], ours.stderr + theirs.stderr);
    assert.deepEqual(read(ours), read(theirs));
    assert.equal(ours.stderr, theirs.stderr.replace("synod: ", ""));
  }
});

test("both commands refuse an endless text, and escape the name of a file", async () => {
  for (const [command, ...start] of [[native], [process.execPath, "www/package/synod.js"]]) {
    const child = spawn(command, [...start, "analyse", "raft", "-"]);
    const endless = new Readable({ read: () => void endless.push("1 ".repeat(4096)) });
    endless.pipe(child.stdin).on("error", () => endless.destroy());
    const [said, [code]] = await Promise.all([text(child.stderr), once(child, "close")]);
    assert.deepEqual([code, /standard input: The text is longer than 64 KB/.test(said)], [2, true], said);
    const { stderr } = ask(command, [...start, "analyse", "raft", join(folder, "a\u001b[2Jb")]);
    assert.match(stderr, /a\\u\S+\[2Jb: there is no such file/);
  }
});

test("both commands write the same runs", () => {
  const [ours, theirs] = [askNpm, askNative].map((askOne) => {
    const to = join(folder, askOne.name);
    assert.equal(askOne(["raft", "-", "--runs", to], "1 2/1/-").status, 0);
    return readdirSync(to).map((file) => [file, JSON.parse(readFileSync(join(to, file), "utf8"))]);
  });
  assert.ok(ours.length > 3);
  assert.deepEqual(ours, theirs);
});

test("the package's command replaces its own runs, and no other file", () => {
  const to = join(folder, "again");
  const write = () => askNpm(["raft", "-", "--runs", to], "1 2/1/-");
  assert.deepEqual([write().status, write().status], [0, 0]);
  const [other, text] = [join(to, "possible.json"), '{ "protocol": "raft", "notes": [] }'];
  writeFileSync(other, text);
  const { status, stderr } = write();
  assert.match(stderr, /possible\.json: this file is not a scenario/);
  assert.deepEqual([status, readFileSync(other, "utf8")], [2, text]);
});
