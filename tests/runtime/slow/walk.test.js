// The walk through the lines of a node's step, in each language and style.

import assert from "node:assert/strict";
import { test } from "node:test";
import { fieldRows, localRows, overCalls } from "../../../www/exercises/workbench/walk/moves.js";
import { joinFiles } from "../../../www/exercises/code/bundle.js";
import { Program } from "../../../www/exercises/runtime/program.js";
import { walkStep } from "../../../www/exercises/runtime/walk/index.js";
import { run, setProgram } from "../../../www/wasm/nodes.js";
import { program, startPython } from "../../exercises/run.js";

await startPython();

/** Runs two nodes with one request to node 0, and returns the walks through that node's steps, from its start on. */
function walksOf(language, code, op = { n: 2 }, until_ms = 60) {
  const traced = new Program({ traced: true });
  setProgram(traced);
  try {
    const script = [{ at_ms: 1, do: "request", node: 0, op }];
    const timing = { network: { latency_ms: [10, 10] }, clients: { latency_ms: [1, 1] } };
    run({ protocol: "custom", nodes: 2, options: { language, code }, script, until_ms, ...timing });
  } finally {
    setProgram(program);
  }
  const { states } = traced;
  const inputsOf = ({ before, input }) => [...(before === 0 ? [] : inputsOf(states[before])), input];
  const pasts = states.slice(1).map((state) => ({ inputs: inputsOf(state), commands: state.commands }));
  const walks = pasts.filter(({ inputs }) => inputs[0].who === 0).map((past) => walkStep(past));
  traced.forget();
  for (const walk of walks) assert.equal(walk.differs, false, walk.input);
  return walks;
}

/** Each statement with what it does. */
const told = ({ lines }) =>
  lines.map(({ line, changes, effects, skipped }) =>
    [
      line,
      ...(skipped ? [`(${skipped} left out)`] : []),
      ...[...changes.locals, ...changes.fields].map(
        ({ name, before = "", after = "" }) => `${name}: ${before}>${after}`,
      ),
      ...effects.map(({ verb, text }) => `${verb} ${text}`.trim()),
    ].join(" | "),
  );
const textsOf = (variables) => Object.fromEntries(variables.map(({ name, text }) => [name, text]));

const HANDLERS = {
  python: `total = 0
def double(n):
    return 2 * n

def on_request(client, op):
    global total
    for k in [1, op["n"]]:
        total += double(k)
    print("total", total)
    send(1, {"total": total,
             "ok": True})`,
  javascript: `let total = 0;
function double(n) {
  return 2 * n;
}
function on_request(client, op) {

  for (const k of [1, op.n])
    total += double(k);
  log("total", total);
  send(1, { total,
            ok: true });
}`,
};

for (const [language, code] of Object.entries(HANDLERS))
  test(`a handler in ${language}: lines, calls, variables and commands`, () => {
    const [, walk] = walksOf(language, code);
    const isPython = language === "python";
    assert.equal(walk.input, `Client 0 requests ${isPython ? "{'n': 2}" : "{n: 2}"}`);
    assert.deepEqual(told(walk), [
      ...["7 | k: >1", "8", "3 | Returns 2", "8 | total: 0>2"],
      ...["7 | k: 1>2", "8", "3 | Returns 4", "8 | total: 2>6"],
      ...(isPython ? ["7"] : []),
      "9 | Prints total 6",
      `10 | Sends to node 1 ${isPython ? "{'total': 6, 'ok': True}" : "{total: 6, ok: true}"}`,
    ]);
    assert.deepEqual(walk.lines[6].calls, ["on_request", "double"]);
    assert.deepEqual(textsOf(walk.lines[6].locals), { n: "2" });
    const last = walk.lines.at(-1);
    assert.equal(last.last, 11);
    assert.deepEqual(fieldRows(last, "")[0], { name: "total", before: "0", after: "6", isChange: true });
    assert.deepEqual(localRows(walk.lines[4]).at(-1), {
      name: "k",
      before: "1",
      after: "2",
      isChange: true,
      isNew: true,
    });
    assert.deepEqual([overCalls(walk.lines, 1, 1), overCalls(walk.lines, 3, -1)], [3, 1]);
  });

const paxosWith = (propose) => `class PaxosNode:
    def __init__(self, node_id, all_nodes):
        self.seen = []
    def count(self, n):
        return n + 1
${propose}`;

for (const [kind, async, wait] of [
  ["blocking", "", ""],
  ["async", "async ", "await "],
])
  test(`a method that waits (${kind}) shows each line once, in the step in which it runs`, () => {
    const code = paxosWith(`    ${async}def propose(self, value):
        print("begins")
        first = ${wait}call_peer("node1", "count", 1)
        self.seen.append(first)
        self.last = ${wait}call_peer("node1", "count", first)
        return True`);
    const [start, ...walks] = walksOf("python", code, { propose: "a" });
    assert.deepEqual(told(start), ["3 | self.seen: >[]"]);
    assert.deepEqual(walks.map(told), [
      ["7 | Prints begins", "8 | Calls node 1 count(1) | Waits"],
      [
        "8 | first: >2 | Goes on after the wait",
        "9 | self.seen: []>[2]",
        "10 | Calls node 1 count(2) | Waits",
      ],
      ["10 | self.last: >3 | Goes on after the wait", "11 | Returns True | Then Synod answers client 0 'a'"],
    ]);
    assert.equal(walks[1].input, "Node 1 replies 2");
    assert.deepEqual(textsOf(walks[2].lines[1].locals), { value: "'a'", first: "2" });
  });

test("a walk goes into the other files of a work", () => {
  const main = "import tally\ndef on_request(client, op):\n    tally.add(op['n'])";
  const other = "count = 0\ndef add(n):\n    global count\n    count += n";
  const code = joinFiles([
    { name: "main.py", code: main },
    { name: "tally.py", code: other },
  ]);
  assert.deepEqual(told(walksOf("python", code)[1]), ["3", "8 | count: 0>2"]);
});

test("an error shows where it is raised, with the variables there", () => {
  const python = "def pick(key):\n    return {}[key]\ndef on_request(client, op):\n    pick(op['n'])";
  const { lines } = walksOf("python", python)[1];
  assert.deepEqual(told({ lines }).slice(0, 2), ["4", "2 | Raises KeyError(2)"]);
  assert.deepEqual(textsOf(lines[1].locals), { key: "2" });
  assert.match(told({ lines }).at(-1), /^4 \| Raises KeyError\(2\) \| The node fails: line 2: KeyError/);
  const javascript = "function on_request(client, op) {\n  const none = null;\n  none.key;\n}";
  assert.match(
    told(walksOf("javascript", javascript)[1])[1],
    /^3 \| Throws TypeError: .* The node fails: line 3/,
  );
});

const LOOPS = {
  python: (rounds) => `def on_request(client, op):
    items = []
    while len(items) < ${rounds}:
        items.append(len(items))
    print(len(items))`,
  javascript: (rounds) => `function on_request(client, op) {
  const items = [];
  while (items.length < ${rounds})
    items.push(items.length);
  log(items.length);
}`,
};

for (const [language, loopOf] of Object.entries(LOOPS))
  test(`in ${language}, a walk passes over a long loop, and ends within a very long one`, () => {
    const [, long] = walksOf(language, loopOf(3000));
    assert.equal(long.lines.length, 53);
    assert.ok(told(long).includes("4 | items[20]: >20"));
    assert.match(told(long).at(-2), /^[34] \| \(595[01] left out\) \| items\[25\]: >25 .*>more changes$/);
    assert.equal(told(long).at(-1), "5 | Prints 3000");
    assert.match(textsOf(long.lines.at(-1).locals).items, /^\[0, 1, 2, .{300,420} … 2,\d{3} more\]$/);
    assert.equal(long.isCut, false);
    const [, longer] = walksOf(language, loopOf(40_000));
    assert.deepEqual([longer.isCut, longer.lines.length], [true, 52]);
  });

test("endless recursion ends the walk, and the next walk is whole", () => {
  const codes = {
    python: "def on_request(client, op):\n    on_request(client, op)",
    javascript: "function on_request(client, op) {\n  on_request(client, op);\n}",
  };
  for (const [language, code] of Object.entries(codes)) {
    const [, walk] = walksOf(language, code);
    assert.ok(walk.isCut && walk.lines.length < 30);
    assert.match(told(walk).at(-1), /The node fails: .*call itself without end/);
  }
  const throughC =
    "class A:\n    def __getattr__(self, name):\n        return self.other\ndef on_request(client, op):\n    A().x";
  assert.match(told(walksOf("python", throughC)[1]).at(-1), /The node fails: .*RecursionError/);
  assert.equal(walksOf("python", HANDLERS.python)[1].lines.length, 11);
});

test("showing a value runs none of the learner's code", () => {
  const python = `import collections, dataclasses, enum
Role = enum.Enum("Role", "LEADER")
@dataclasses.dataclass(slots=True)
class Entry:
    term: int
class Noisy(list):
    def noise(self, *args):
        print("noise")
    __repr__ = __str__ = __iter__ = __len__ = __eq__ = __getattr__ = noise
class Box:
    __repr__ = __getattr__ = Noisy.noise
    size = property(Noisy.noise)
def on_request(client, op):
    box, noisy, entry, role, items = Box(), Noisy([1]), Entry(1), Role.LEADER, iter([7])
    box.box, counts, huge = box, collections.defaultdict(int, {(1,): set()}), 10 ** 5000
    entry.term = 2
    print(next(items), id(box))`;
  const { lines } = walksOf("python", python)[1];
  assert.deepEqual(textsOf(lines.at(-1).locals.slice(2)), {
    ...{ box: "Box(box=…)", noisy: "Noisy([1])", entry: "Entry(term=2)", role: "Role.LEADER" },
    ...{ items: "<list_iterator>", counts: "{(1,): set()}", huge: "<int of 16,610 bits>" },
  });
  assert.deepEqual(told({ lines }).slice(-2), ["16 | entry: Entry(term=1)>Entry(term=2)", "17 | Prints 7 1"]);
  const javascript = `class Box { toJSON() { log("noise"); } toString() { log("noise"); } }
function on_request(client, op) {
  const box = Object.assign(new Box(), { map: new Map([[1, new Set(["a"])]]) });
  const lazy = { get size() { log("noise"); }, box };
  box.box = box;
}`;
  assert.deepEqual(textsOf(walksOf("javascript", javascript)[1].lines.at(-1).locals.slice(2)), {
    box: 'Box {map: Map {1 => Set {"a"}}, box: …}',
    lazy: '{size: (getter), box: Box {map: Map {1 => Set {"a"}}, box: …}}',
  });
});

test("a change deep in a large value names its place", () => {
  const code = `table = {name: {"votes": set(range(30)), "log": list(range(500))} for name in "ab"}
def on_request(client, op):
    table["b"]["log"].insert(250, "new")
    table["a"]["votes"].add("me")
    table["c"] = table.pop("b")["log"][0]`;
  const steps = told(walksOf("python", code)[1]);
  assert.deepEqual(steps.slice(0, 2), [
    "3 | table['b']['log'][250]: >'new'",
    "4 | table['a']['votes']{…}: >'me'",
  ]);
  assert.match(steps[2], /^5 \| table\['b'\]: \{'votes'.*> \| table\['c'\]: >0$/);
});

test("JavaScript of any form does the same in a walk", () => {
  const code = `const twice = (n) => 2 * n, { floor } = Math
class A { #own = 1; constructor(n) { this.n = n } get own() { return(this.#own) } static of() {} }
class B extends A { constructor() { super(3) } }
function* upTo(n) { for (let k = 0; k < n; k++) yield k }
const object = { method({ a, b: [c] = [4] }, ...rest) { return a + c + rest.length }, arrow: () => ({}) }
function on_request(client, op) {
  "use strict"
  let sum = 0 // no semicolon
  outer: for (const k of upTo(3)) for (var j = 0; ; j++) if (j > k) continue outer; else if (j) sum += j; else ;
  do sum++; while (sum < 6)
  switch (sum) { case 6: sum += twice(1); default: { sum += hoisted() } }
  try { throw new Error("caught") } catch ({ message }) { sum += message.length } finally { sum++ }
  ;[sum] = [[1, 2].map(function (n) { return /* one */ n }).length + sum]
  function hoisted() { return object.method({ a: new B().own }) }
  A.of()
  log(floor(sum), j)
}`;
  const walk = walksOf("javascript", code)[1];
  assert.equal(told(walk).at(-1), "16 | Prints 22 3");
  assert.deepEqual(
    new Set(walk.lines.map(({ calls }) => calls.at(-1))),
    new Set(["on_request", "upTo", "twice", "hoisted", "constructor", "own", "method", "callback"]),
  );
});
