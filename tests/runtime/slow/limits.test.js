// The limits on a node's code count rounds and values, and leave room for large runs of plain solutions.

import assert from "node:assert/strict";
import { test } from "node:test";
import { compiledLibrary } from "../../../www/exercises/grader/python-library.js";
import { LANGUAGES, Program } from "../../../www/exercises/runtime/program.js";
import { loadPython } from "../../../www/exercises/runtime/python.js";
import { launchInstalled } from "../../../www/exercises/runtime/python-interpreter.js";
import { run, setProgram } from "../../../www/wasm/nodes.js";
import { withHandlerTime } from "../../exercises/run.js";

const launch = (options) => launchInstalled({ ...options, stdLibURL: compiledLibrary() });
LANGUAGES.python = await loadPython(launch, { heap_mb: 96 });

function started(language, code) {
  const program = new Program();
  program.start(0, 1, 0, 1, 2, language, code, "null");
  return program;
}
const errorOf = (language, code) => started(language, code).firstError;
const commandsOf = (code) => started("python", code).states[1].commands;

/** Runs a scenario. Returns its report and its states. */
function play(language, code, script, { traced = false, nodes = 1 } = {}) {
  const program = new Program({ traced });
  setProgram(program);
  const report = run({
    protocol: "custom",
    nodes,
    options: { language, code },
    script: script.map((entry) => ({ do: "request", node: 0, ...entry })),
    until_ms: script.at(-1).at_ms + 100,
  });
  assert.equal(program.firstError, null);
  return { ...report, states: program.states };
}
const restartAt = (at_ms) => [
  { at_ms, do: "crash" },
  { at_ms: at_ms + 1, do: "restart" },
];

test("quadratic loops pass, and an endless one fails on its own line", () => {
  const LOOPS = {
    python: (outer) =>
      `n = 0\nwhile n != ${outer}:\n    n += 1\n    for _ in range(${outer < 0 ? 2 : outer}): pass`,
    javascript: (outer) =>
      `let n = 0;\nwhile (n++ != ${outer})\n  for (let i = 0; i < ${Math.abs(outer)}; i++);`,
  };
  for (const [language, loops] of Object.entries(LOOPS)) {
    assert.equal(errorOf(language, loops(1500)), null);
    const { text, line, unfinished } = errorOf(language, loops(-1));
    assert.match(text, /Endless loop: this loop went on for [\d,]+ rounds, and/);
    assert.deepEqual([line, unfinished], [2, undefined]);
  }
  const nested = withHandlerTime(0, () => errorOf("javascript", "for (;;) for (let i = 0; i < 1000; i++);"));
  assert.match(nested.text, /30,000,000 rounds together/);
});

test("a task's loop may go on for as long as the run", () => {
  const program = started(
    "python",
    `import asyncio
async def on_start(saved):
    for n in range(250_000):
        if n % 50_000 == 0:
            await asyncio.sleep(1)
    log("done")`,
  );
  for (let second = 1; second <= 5; second++) program.timer(program.state, second * 1000, "asyncio");
  assert.equal(program.states.at(-1).commands, 'log "done"');
});

test("growing variables fail a node at the same step on every machine", () => {
  const stepsUntilError = () => {
    const program = started(
      "javascript",
      "const all = []; function on_timer() { all.push('x'.repeat(8e5)); }",
    );
    while (!program.firstError) program.timer(program.state, program.states.length, "tick");
    assert.match(program.firstError.text, /too much memory/);
    return program.states.length;
  };
  assert.equal(withHandlerTime(0, stepsUntilError), withHandlerTime(5, stepsUntilError));
});

test("each node has Python's recursion limit, and can raise it", () => {
  const code = `import sys
def depth(n): return n and 1 + depth(n - 1)
def items(n):
    yield n
    if n:
        for item in items(n - 1):
            yield item
`;
  assert.equal(commandsOf(`${code}log(depth(990), sum(items(500)))`), 'log "990 125250"');
  assert.equal(commandsOf(`${code}sys.setrecursionlimit(10**6)\nlog(depth(15_000))`), 'log "15000"');
  assert.match(
    commandsOf(`${code}log(sys.getrecursionlimit())\ndepth(1100)`),
    /^log "1000"\n.*line 2: Recursion/,
  );
  assert.match(commandsOf(`${code}sys.setrecursionlimit(10**9)\ndepth(-1)`), /line 2: RecursionError/);
});

test("a full heap fails the node on its line, and the next node has the memory again", () => {
  for (const grow of [
    "for each in seen: seen.append(list(seen))",
    "while True: seen += map(str, range(99))",
  ]) {
    const { text, line } = errorOf(
      "python",
      `seen = [0]\ndef on_start(saved):\n    global seen\n    ${grow}`,
    );
    assert.match(text, /^MemoryError.*too much memory/);
    assert.equal(line, 4);
    assert.equal(commandsOf("log(len('x' * 30_000_000))"), 'log "30000000"');
  }
});

test("a long saved value is in no state until a restart needs it", () => {
  const CODE = {
    python: `def on_start(saved):\n    global text\n    text = saved or ""
def on_request(client, op):\n    global text\n    text = text[:op] + "$&" * op\n    save(text)\n    reply(client, len(text))`,
    javascript: `let text; function on_start(saved) { text = saved ?? ""; }
function on_request(client, op) { save(text = text.slice(0, op) + "$&".repeat(op)); reply(client, text.length); }`,
  };
  const script = [
    ...[{ at_ms: 1, op: 900 }, { at_ms: 20, op: 1000 }, ...restartAt(50), ...restartAt(60)],
    ...[{ at_ms: 70, op: 5000 }, { at_ms: 90, op: 2 }, ...restartAt(120), { at_ms: 130, op: 10 }],
  ];
  for (const [language, code] of Object.entries(CODE)) {
    const { history, states } = play(language, code, script);
    assert.deepEqual(
      history.map(({ result }) => result),
      [1800, 3000, 13_000, 6, 26],
    );
    const long = states.filter(({ commands }) => commands.length > 1000);
    assert.deepEqual(
      long.map(({ commands }) => commands.split("\nsave ")[1]),
      [`"${"$&".repeat(1500)}"`],
    );
  }
});

test("a linked list of thousands of letters reaches other nodes and survives a restart", () => {
  const code = `class Letter:
    def __init__(self, value, before):
        self.value, self.before, self.after = value, before, []
class CRDTDocument:
    def __init__(self, site_id):
        self.last, self.all = None, set()
    def insert(self, index, char):
        for _ in range(500):
            self.last = Letter(char, self.last)
            self.all.add(self.last)
            if self.last.before: self.last.before.after.append({"next": self.last})
        return "ignored"
    def apply_operation(self, operation): return None
    def merge(self, other):
        if len(other.all) > len(self.all): self.last, self.all = other.last, other.all
    def text(self):
        letter, values = self.last, []
        while letter:
            assert letter in self.all and (not letter.before or letter.before.after[0]["next"] is letter)
            values.append(letter.value)
            letter = letter.before
        return "".join(values[::-500])`;
  const reads = [0, 1].map((node) => ({ at_ms: 190, node, op: "read" }));
  const script = [{ at_ms: 1, op: { type: [0, "deep"] } }, ...restartAt(30), ...reads];
  const { history } = play("python", code, script, { nodes: 2 });
  assert.deepEqual(
    history.map(({ result }) => result),
    ["deep", "deep", "deep"],
  );
});

test("the notes and the disk follow a long Raft log, as they do on the stage", () => {
  const code = `class RaftNode:
    def __init__(self, node_id, peers):
        self.state, self.current_term, self.voted_for, self.commit_index, self.log = "leader", 1, None, 0, []
    def run(self): print(len(self.log), sum(entry["term"] for entry in self.log))
    def replicate_command(self, command):
        action, number = command["op"]["put"]
        if action == "add": self.log += [{"term": 1, "command": None} for _ in range(number)]
        if action == "cut": del self.log[number:]
        if action == "replace": self.log[number] = {"term": 5, "command": None}
        if action == "change": self.log[number]["term"] = 9
        return True`;
  const puts = [
    ["add", 200],
    ["add", 1],
    ["cut", 150],
    ["replace", 70],
    ["change", -1],
    ["cut", 100],
  ];
  const script = [...puts.map((put, at) => ({ at_ms: 1 + 20 * at, op: { put } })), ...restartAt(200)];
  const [plain, traced] = [false, true].map((traced) => play("python", code, script, { traced }));
  const notes = plain.states.flatMap(({ notes = [] }) => notes.map((text) => JSON.parse(text)));
  assert.deepEqual(
    notes.filter(({ log }) => log).map(({ kept = 0, log }) => [kept, log.length]),
    [
      [0, 0],
      [0, 200],
      [200, 1],
      [150, 0],
      [70, 80],
      [149, 1],
      [100, 0],
      [0, 100],
    ],
  );
  for (const { states } of [plain, traced]) assert.match(states.at(-1).commands, /^log "100 104"/);
});

test("Python's messages have the text that JavaScript would write", () => {
  const values = `[1.0], {"b": 1, 2: 0}, "é", [1e-7], 1e22, 2**70, -0.0, {True: 1, "true": 2}, [0.5, "\\n"]`;
  const texts = `[1] {"2":0,"b":1} "é" [1e-7] 1e+22 1.1805916207174113e+21 0 {"true":2} [0.5,"\\n"]`;
  const commands = commandsOf(`for value in (${values}): reply("c0#1", value)`);
  assert.equal(commands.replaceAll("reply c0#1 ", "").replaceAll("\n", " "), texts);
  assert.match(commandsOf(`save([float("nan")])`), /save needs a value that can be written as JSON/);
});
