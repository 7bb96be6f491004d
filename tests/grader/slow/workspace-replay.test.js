// A node's recorded inputs give the same outputs in plain Python as in Synod, and debuggers stop in the failing step.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { exerciseFor, scenarioOf, textOf } from "../../../www/exercises/judge/format.js";
import { REPLAY_SCRIPT, recordingOf, stepsUpTo } from "../../../www/exercises/workspace/recording.js";
import { readSources } from "../../../www/exercises/workspace/source.js";
import { starterFile } from "../../../www/exercises/workspace/starters.js";
import { storeIn, writeStored } from "../../../www/exercises/workspace/store.js";
import { exerciseOf, run, startPython } from "../../exercises/run.js";
import { sampleOf } from "../../common/sample.js";
import { PYTHONS, emptyFolder, runIn, solutionOf } from "../workspace.js";

await startPython();
const SAME = /^The node has done the same as in Synod\.$/m;

/** Writes the files, and reads the first as a work. */
async function sourceOf(id, files) {
  const folder = emptyFolder();
  for (const [name, code] of Object.entries(files)) writeFileSync(join(folder, name), code);
  const exercises = [await exerciseOf(id)];
  const [source] = readSources(join(folder, Object.keys(files)[0]), { exercises, wanted: exercises });
  return { folder, source };
}

/** Records a run, and returns a function that replays it. Without a failure, it records the whole run. */
function record({ folder, source }, scenario, failure = { at_ms: Infinity, line: null, text: "" }) {
  const steps = stepsUpTo(run(scenario).states, scenario, failure);
  const about = { source, folder, scenario, check: "Trial", text: failure.text, line: failure.line };
  writeStored(storeIn(folder), "trial/run.json", recordingOf(steps, about));
  writeStored(storeIn(folder), "replay.py", REPLAY_SCRIPT);
  return (python, args = [], input = "", flags = []) =>
    runIn(folder, python, [...flags, ".synod/replay.py", "trial/run", ...args], { input });
}

function assertSame(replay, args = []) {
  for (const python of PYTHONS) {
    const { status, text } = replay(python, args);
    assert.ok(
      status === 0 && SAME.test(text),
      `${python}\n${/Here the replay[^]{0,3000}/.exec(text) ?? text.slice(-3000)}`,
    );
  }
}

const plainRun = ({ source }, script, nodes = 3) => ({
  ...{ protocol: "custom", nodes, until_ms: 450, options: { language: "python", code: source.code } },
  script: script.map((entry) => ({ do: "request", ...entry })),
});

const SIX = ["paxos", "raft", "clocks", "text", "pbft", "locks"];
for (const id of SIX)
  for (const style of ["classes.py", ...(sampleOf(SIX).includes(id) ? ["solution.py"] : [])])
    test(`the solution ${id}/${style} replays as it ran`, async () => {
      const work = await sourceOf(id, { [`${id}.py`]: solutionOf(`${id}/${style}`) });
      const { exercise, code } = work.source;
      const isWhole = ({ deep, search, scenario }) => !deep && !search && !scenario.parts;
      const { scenario } = runCheck(
        run,
        exercise,
        // No run meets this, so the verdict has the scenario.
        { ...exercise.checks.findLast(isWhole), expect: { messages: 0 } },
        "python",
        code,
        [1],
      );
      assertSame(record(work, scenario));
    });

test("the imports of a written starter change nothing in Synod", async () => {
  for (const id of SIX)
    for (const withHandlers of [false, true]) {
      const whole = await exerciseOf(id);
      const written = starterFile(whole, withHandlers);
      const exercise = exerciseFor(whole, "python", written);
      assert.equal(Boolean(exercise.isClass), !withHandlers);
      const [before, after] = [textOf(exercise.source.python, "starter"), written].map((code) => {
        const check = exercise.checks.find(({ search }) => !search);
        return runCheck(run, exercise, check, "python", code, [1]).failure?.text.replaceAll(/line \d+/g, "");
      });
      assert.equal(after, before, id);
    }
});

test("sets, hashes, random numbers, clocks and signatures are those of Synod", async () => {
  const work = await sourceOf("own", {
    "own.py": `
import datetime, random, secrets, time, uuid
from dataclasses import dataclass

@dataclass(frozen=True)
class Vote:
    node: str
    later: Later | None = None

class Later: pass

def on_request(client, op):
    names = {f"node{number}" for number in range(7)}
    value = {"b": [1.0, 1e-7, 1e21, -0.0, 0.1 + 0.2], "10": "é😀\\n", "9": None, "€": {}}
    reply(client, [
        list(names), [name for name in names - {"node3"}], [*{"tea", "€", "milk"}], list({(view, 1) for view in range(6)}),
        [vote.node for vote in {Vote("a"), Vote("bb")}], hash("node1") % 150, hash((None, 1.5, b"a")),
        random.random(), random.randint(1, 1000), random.getrandbits(70) % 1000, random.sample(range(9), 3),
        uuid.uuid4(), secrets.token_hex(4), time.time(), time.strftime("%Y %S"), datetime.datetime.now().isoformat(),
        value, sign(2**60), sign(value), digest(value), verify(me, value, sign(value)),
    ])
    set_timer("odd", 12.3456)
`,
  });
  const replay = record(work, plainRun(work, [{ at_ms: 10, node: 1, op: "go" }]));
  assertSame(replay);
  assert.match(replay(PYTHONS[0]).text, /answers client c\d#\d: \[\['node6', 'node5'/);
});

test("a copy of an object keeps its lambdas, also those of another module", async () => {
  const store = solutionOf("clocks/classes.py").replace(
    "self.store = {}",
    "self.parts = parts.make(); self.own = lambda: 'own'\n        self.store = {}",
  );
  const work = await sourceOf("clocks", {
    "clocks.py":
      `import parts\nLIMIT: int = 3\ndef typed(a: int) -> list:\n    return [b for b in a]\n${store}`.replace(
        /( +)def sync_with\(self, other\):\n/,
        "$&$1    assert (other.own(), other.parts['new']) == ('own', 'part')\n",
      ),
    "parts.py":
      "from collections import defaultdict\nWORD = 'part'\nclass A:\n    b: int\ndef make() -> dict:\n    return defaultdict(lambda: WORD)\n",
  });
  assert.match(work.source.code, /other\.own\(\)/);
  const scenario = plainRun(work, [{ at_ms: 10, node: 0, op: { put: ["cart", "tea"] } }]);
  assert.deepEqual(run(scenario).violations, []);
  assertSame(record(work, scenario));
});

test("a class's steps are told as calls and results, with Python's values", async () => {
  const work = await sourceOf("paxos", { "paxos.py": solutionOf("paxos/classes.py") });
  const replay = record(work, plainRun(work, [{ at_ms: 10, node: 0, op: { propose: "red" } }]));
  const [proposer, acceptor] = ["0", "1"].map((node) => replay(PYTHONS[0], ["--node", node, "--all"]).text);
  assert.match(proposer, /asks \{'propose': 'red'\}\n +calls node \d: handle_prepare\(/);
  assert.match(proposer, /node \d returns True\n[^]*answers client \S+ 'red'/);
  assert.match(
    acceptor,
    /node 0 calls handle_accept\(Proposal\(number=.+, value='red'\)\)\n +returns to node 0: True/,
  );
  assert.doesNotMatch(proposer + acceptor, /asyncio|\$/);
});

const COUNTER = {
  "own.py":
    "from rules import check\ncount = 0\n\ndef on_request(client, op):\n    global count\n    count += 1\n    breakpoint()\n    reply(client, check(count))\n",
  "rules.py": "def check(count):\n    left = 3 - count\n    return 6 // left\n",
};

async function failingCounter() {
  const work = await sourceOf("own", COUNTER);
  const script = [10, 50, 90].map((at_ms) => ({ at_ms, node: 1, op: "go" }));
  const check = { name: "Trial", demands: "", expect: {}, scenario: { nodes: 2, script, until_ms: 200 } };
  const { failure } = runCheck(run, work.source.exercise, check, "python", work.source.code);
  assert.match(failure.text, /ZeroDivisionError/);
  const scenario = scenarioOf(work.source.exercise, check, "python", work.source.code);
  return { ...work, replay: record(work, scenario, failure) };
}

test("breakpoint() does nothing in Synod, and debuggers stop only in the failing step, at the real lines", async () => {
  const { replay, folder } = await failingCounter();
  for (const python of PYTHONS) {
    const stopped = replay(python, [], "p 'count', count\nc\n").text;
    assert.match(stopped, /passed 2 times[^]*own\.py\([78]\)on_request\(\)[^]*\('count', 3\)/);
    assert.match(stopped, /rules\.py", line 3, in check\n +return 6 \/\/ left/);
    assert.match(stopped, SAME);
    const asked = replay(
      python,
      ["--pdb"],
      "p 'first', count\nc\nc\np 'then', left\nc\np 'last', left\nc\n",
    ).text;
    assert.match(
      asked,
      /\('first', 2\)[^]*rules\.py\(3\)check\(\)[^]*\('then', 0\)[^]*has failed\. Its[^]*\('last', 0\)/,
    );
    const outer = replay(python, [], `b ${folder}/rules.py:2\nc\nc\np 'outer', count\nq\nq\n`, [
      "-m",
      "pdb",
    ]).text;
    assert.match(outer, /\('outer', 3\)/);
  }
  assert.match(replay(PYTHONS[0], ["--step", "2"], "p 'count', count\nq\n").text, /\('count', 1\)/);
});

test("a replay of changed code says where it departs", async () => {
  const { replay, folder } = await failingCounter();
  writeFileSync(
    join(folder, "own.py"),
    `\uFEFF${COUNTER["own.py"].replace("breakpoint()", "print('at', count)").replaceAll("\n", "\r\n")}`,
  );
  assertSame(replay);
  writeFileSync(join(folder, "rules.py"), "def check(count):\n    return 3\n");
  const { status, text } = replay(PYTHONS[0]);
  assert.equal(status, 1);
  assert.match(
    text,
    /prints at 2\n.*\n.*departs from the recording\.\n +in Synod: answers client \S+ 6\n +here: +answers client \S+ 3\n/,
  );
  assert.match(text, /in 2 of 4 steps\. Your code has changed/);
  assert.match(replay(PYTHONS[0], ["--node", "7"]).text, /your code ran on the nodes 0, 1/);
});
