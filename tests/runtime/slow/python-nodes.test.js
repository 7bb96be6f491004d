// What Python offers to the code of nodes: the modules that programs for learners use, the same values in each run, and no way out.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { isExtra } from "../../../www/exercises/judge/stages.js";
import { checkAll, exerciseOf } from "../../exercises/run.js";
import { answerOf, statesOf } from "../python-run.js";

/** Correct solutions in many styles. The name of each begins with its exercise. */
const SOLUTIONS = "tests/data/python-solutions";

test("dataclasses, enum, typing and uuid work as programs for learners use them", () => {
  const answer = answerOf(`
from dataclasses import dataclass, field, asdict
from enum import Enum
from typing import ContextManager, Dict, List, Optional, Pattern
import uuid

class Role(Enum):
    FOLLOWER = 1
    LEADER = 2

@dataclass
class Entry:
    term: int
    command: Optional[str] = None
    acks: List[int] = field(default_factory=list)

first, second = Entry(1), Entry(1)
first.acks.append(4)
answer = [asdict(first), second.acks, first == second, Role.LEADER.name, {Role.LEADER: "led"}[Role.LEADER], len(uuid.uuid4())]
`);
  assert.deepEqual(answer, [{ term: 1, command: null, acks: [4] }, [], false, "LEADER", "led", 32]);
});

test("random numbers and the order of members are the same in each run", () => {
  const code = (/** @type {number} */ again) => `
import random, uuid
from enum import Enum
elsewhere = [[0] * ${again} for _ in range(${again})]  # what follows has another place in memory

class Colour(Enum):
    RED = 1
    GREEN = 2
    BLUE = 3
    WHITE = 4
    BLACK = 5
    GREY = 6
    PINK = 7

answer = [random.randint(1, 1000), uuid.uuid4(), [colour.name for colour in {Colour.RED, Colour.GREEN, Colour.BLUE, Colour.WHITE, Colour.BLACK, Colour.GREY, Colour.PINK}]]
`;
  const first = answerOf(code(0));
  assert.equal(first.length, 3, first);
  for (const again of [1, 2, 3, 4]) assert.deepEqual(answerOf(code(again)), first);
});

/** Synod skips a top-level statement that needs what a node lacks. An error in the first handler fails the node. */
const errorOf = (body) => answerOf(`def on_start(saved):\n${body.replace(/^/gm, "    ")}`);

test("code reaches neither JavaScript nor files", () => {
  for (const name of [
    "js",
    "pyodide",
    "pyodide.ffi",
    "pyodide_js",
    "_pyodide",
    "synod.node",
    "importlib",
    "builtins",
    "__main__",
  ])
    assert.match(errorOf(`import ${name}`), /no module named/, name);
  assert.match(errorOf("from synod import node"), /ImportError/);
  assert.match(errorOf("from os import path"), /ImportError/);
  assert.match(errorOf("import sys\nsys.modules"), /AttributeError/);
  assert.match(errorOf("import dataclasses\ndataclasses.sys"), /AttributeError/);
  assert.match(errorOf("open('x', 'w')"), /NameError/);
});

test("every module that the manual lists can be imported", () => {
  const manual = readFileSync("docs/reference/custom-nodes.md", "utf8");
  const table = manual.slice(manual.indexOf("| modules |")).split("\n\n")[0];
  const names = table.split("\n").flatMap((row) => row.split("|")[1].match(/(?<=`)\w+(?=`)/g) ?? []);
  assert.ok(names.length > 30);
  assert.equal(answerOf(`import ${names.join(", ")}\nanswer = 1`), 1);
});

test("a node leaves nothing behind in modules, classes or builtins", () => {
  const code = `
import asyncio, collections, decimal, logging, math, random
async def idle(): pass
answer = [hasattr(math, "mark"), "mark" in __builtins__, decimal.getcontext().prec, logging.getLogger("a").level,
    random.random(), asyncio.create_task(idle()).get_name(), hasattr(collections.Counter, "mark")]
math.mark = __builtins__["mark"] = decimal.getcontext().prec = 5
logging.getLogger("a").setLevel(5)
random.seed(5)
try:
    collections.Counter.mark = 5
except TypeError:
    pass`;
  const first = answerOf(code);
  assert.deepEqual(first.toSpliced(4, 1), [false, false, 28, 0, "Task-1", false]);
  assert.deepEqual(answerOf(code), first);
});

test("a node changes no function or object that all nodes share", () => {
  const imports = "import asyncio, copy, dataclasses, hashlib, json, logging, random, typing\n";
  for (const owner of [
    ...["send", "json.dumps", "json.JSONEncoder.encode", "dataclasses.MISSING", "typing.List"],
    ...["type(random)", "type(asyncio.get_event_loop())", "logging.Template"],
  ])
    for (const change of [`${owner}.mark = 1`, `setattr(${owner}, "mark", 1)`])
      assert.match(answerOf(imports + change), /line 2: TypeError: all nodes share/, change);
  const code = `${imports}class Own: marks = []
answer = [len(Own.marks), 1 in copy.dispatch_table, 1 in hashlib.algorithms_available]
Own.marks.append(1), copy.dispatch_table.update({1: 1}), hashlib.algorithms_available.add(1)`;
  for (const _ of [1, 2]) assert.deepEqual(answerOf(code), [0, false, false]);
});

test("introspection leads neither to the runtime nor to the driver of a class", () => {
  for (const way of [
    ...["call_peer.__self__", "log.__globals__", 'getattr(call_peer, "__glo" + "bals__")', "vars(log)"],
    ...["self._simulate_prepare_response.__closure__", "len.__self__", "object.__subclasses__()"],
    "(frames := (frames.gi_frame.f_back.f_back.f_locals for _ in [1])).send(None)",
  ]) {
    const [{ commands }] = statesOf("python", `class PaxosNode:\n  def __init__(self, *_): ${way}`);
    assert.match(commands, /line 2: a node can use \w+ only on its own/, way);
  }
  assert.match(errorOf("import logging\nlogging.sys"), /AttributeError/);
});

test("a node can change and inspect its own functions and classes", () => {
  const code = `
import abc, functools, logging, typing
class A(abc.ABC):
    def f(self, x: "int"):
        self.__x: int = x
        self.__x += 1
        return self.__x
class B(A): pass
@functools.wraps(log)
def counted(): counted.calls += 1
counted.calls = A.count = logging.Logger.mark = 0
counted()
answer = [vars(counted)["calls"], A.__subclasses__() == [B], B().f.__self__.f(1), counted.__globals__ is globals(),
    typing.get_type_hints(A.f) == {"x": int}, isinstance(B(), typing.Sized)]`;
  assert.deepEqual(answerOf(code), [1, true, 2, true, true, false]);
});

test("clocks show the time of the simulation", () => {
  const code = `
import time
from datetime import datetime, timezone
def on_start(saved): set_timer("read", 2500)
def on_timer(name):
    global answer
    answer = [time(), time.monotonic(), str(datetime.now()), datetime.now(timezone.utc).timestamp(), time.strftime("%S")]`;
  assert.deepEqual(answerOf(code, 3000), [2500, 2.5, "1970-01-01 00:00:02.500000", 2.5, "02"]);
});

test("the spellings of stored solutions still work", () => {
  const code = `
import time, ubinascii, uuid
from collections import deque
answer = [time.ticks_diff(time.ticks_add(time.ticks_ms(), 5), 1), ubinascii.hexlify(b"a").decode(), deque([1]), uuid.UUID(int=0)]`;
  assert.deepEqual(answerOf(code), [4, "61", [1], "00000000-0000-0000-0000-000000000000"]);
});

test("uuid4 gives the string that stored solutions expect, and also a UUID", () => {
  const code = `
import copy, json, uuid
made = uuid.uuid4()
received = json.loads(json.dumps({made: [made]}))
as_text = [len(made), len("id-" + made[:8]), received[made] == [made], str(made) in {made}, f"{made}" == made, int(made, 16) > 0]
parsed = uuid.UUID(str(made))
as_uuid = [made.hex == made, made.version, isinstance(made, uuid.UUID), parsed in {made}, made == parsed, copy.deepcopy(made).int == parsed.int]
answer = [as_text, as_uuid]`;
  assert.deepEqual(answerOf(code), [
    [32, 11, true, true, true, true],
    [true, 4, true, true, true, true],
  ]);
});

test("a deque works as a list, and random takes what stored solutions give it", () => {
  const code = `
import copy, random
from collections import deque
queue = deque([3, 1, 2])
queue.sort()
answer = [queue.pop(0), queue[:1], queue == [2, 3], queue != [], queue + [4], [1] + queue, repr(copy.deepcopy(queue)),
          150 <= random.randint(150, 150 * 1.5) <= 225, sorted(random.sample({1, 2}, 2))]`;
  assert.deepEqual(answerOf(code), [1, [2], true, true, [2, 3, 4], [1, 2, 3], "deque([2, 3])", true, [1, 2]]);
});

test("endless loops are stopped on their line, even if the code catches the error", () => {
  for (const loop of [
    "while True: pass",
    "for _ in itertools.count(): pass",
    "[0 for _ in itertools.count()]",
    "try: all(True for _ in itertools.count())\nexcept: pass",
  ])
    assert.match(answerOf(`import itertools\n${loop}`), /line 2: Endless loop/, loop);
  assert.equal(answerOf("answer = sum(1 for _ in range(100_000))"), 100_000);
});

test("the interpreter survives endless recursion and huge values", () => {
  for (const method of [
    "__getattr__(self, name): return self.other",
    "__init__(self): A()",
    "__repr__(self): return str([A()])",
  ])
    assert.match(answerOf(`class A:\n  def ${method}\nstr(A()), A().x`), /line 2: RecursionError/, method);
  assert.match(answerOf("answer = len('x' * 600_000_000)"), /line 1: MemoryError.*too much memory/);
  assert.equal(answerOf("def depth(n): return n and 1 + depth(n - 1)\nanswer = depth(900)"), 900);
});

test("print, sys.stdout and logging write to the log", () => {
  const code = `import logging, sys
logging.basicConfig(level=logging.INFO, format="%(asctime)s %(message)s")
print("a", 1, file=sys.stderr)
sys.stdout.write("b\\n")
logging.info("c")`;
  const [start] = statesOf("python", code);
  assert.equal(start.commands, 'log "a 1"\nlog "b"\nlog "1970-01-01 00:00:00,000 c"');
});

for (const file of readdirSync(SOLUTIONS))
  test(`the correct solution ${file} passes every check that counts`, async () => {
    const exercise = await exerciseOf(file.split("-")[0]);
    const checks = exercise.checks.filter((check) => !isExtra(exercise, check));
    const verdicts = checkAll(
      { ...exercise, checks },
      "python",
      readFileSync(`${SOLUTIONS}/${file}`, "utf8"),
    );
    assert.deepEqual(
      verdicts.flatMap(({ failure }) => failure?.text ?? []),
      [],
    );
  });

const IMPORTS = `
import base64, copy, dataclasses, hashlib, hmac, json, random, string, time, types
from collections import Counter, defaultdict, deque
from dataclasses import asdict, dataclass, field, replace
from enum import Enum, IntEnum, auto
`;

/** Code, and the answer that CPython gives. @type {Record<string, [string, unknown]>} */
const LIKE_CPYTHON = {
  "an enum is called, indexed and iterated": [
    `class R(Enum):\n  Z = auto()\n  A = auto()\n  def low(self): return self.name.lower()
class N(IntEnum):\n  ONE = auto()
answer = [R(2).low(), R["Z"].value, [str(r) for r in R], isinstance(R.A, R), N.ONE < 2, R.Z == 1, copy.deepcopy(R.A) is R.A]`,
    ["a", 1, ["R.Z", "R.A"], true, true, false, true],
  ],
  "a frozen dataclass is ordered and hashed": [
    `@dataclass(order=True, frozen=True)  # a ballot\nclass B:\n  round: int\n  node: int
try:\n  B(1, 2).node = 3\nexcept AttributeError:
  answer = [B(1, 2) < B(2, 0), len({B(1, 2), B(1, 2)}), repr(replace(B(1, 2), node=0))]`,
    [true, 1, "B(round=1, node=0)"],
  ],
  "a dataclass has a docstring, a base and __post_init__": [
    `@dataclasses.dataclass\nclass A():\n  """Text.\n  Note: text"""\n  default: int
@dataclass\nclass B(A):\n  twice: int = field(init=False)\n  def __post_init__(self): self.twice = 2 * self.default
answer = asdict(B(2))`,
    { default: 2, twice: 4 },
  ],
  "__lt__ is enough for max": [
    "@dataclass\nclass A:\n  n: int\n  def __lt__(self, other): return self.n < other.n\nanswer = max([A(1), A(3), A(2)]).n",
    3,
  ],
  collections: [
    `d = defaultdict(list)\nd["a"].append(1)\nq = deque()\nq.append(4)
answer = [d, dict(d), Counter("abb").most_common(1), dict(Counter(["ab"])), q.popleft(), bool(q), copy.deepcopy(d)]`,
    [{ a: [1] }, { a: [1] }, [["b", 2]], { ab: 1 }, 4, false, { a: [1] }],
  ],
  "hashes and sorted JSON": [
    `answer = [hashlib.sha256(b"a").hexdigest()[:8], hmac.new(b"a", b"b", "sha256").hexdigest()[:8], json.dumps({"z": 1, "b": 2}, sort_keys=True)]`,
    ["ca978112", "08de3299", '{"b": 2, "z": 1}'],
  ],
  "dict takes all kinds of arguments": [
    'a = {"a": 1}\nanswer = [dict(), dict(b=2), dict(**a), dict(a, b=2), dict((k, 3) for k in a), dict(dict(a)).get("a")]',
    [{}, { b: 2 }, { a: 1 }, { a: 1, b: 2 }, { a: 3 }, 1],
  ],
  "a mixin does not change the hash of a string": [
    'class M: pass\nclass S(M, str): pass\nanswer = [S("a") in {"a"}, repr(S("a"))]',
    [true, "'a'"],
  ],
  "match, unpacking and the order of dicts": [
    'match {**{"z": 1}, "a": 2}:\n  case {"z": z} as all: answer = [z, *all]',
    [1, "z", "a"],
  ],
  "annotations as text": [
    '@dataclass(slots=True)\nclass A:\n  next: "A | None" = None\nanswer = repr(copy.deepcopy(A(A())))',
    "A(next=A(next=None))",
  ],
  "sorted is stable": ['answer = sorted(["b1", "a", "b2", "b0"], key=len)', ["a", "b1", "b2", "b0"]],
  "while needs no space": ["answer = 0\nwhile(answer < 3): answer += 1", 3],
};
for (const [name, [code, answer]] of Object.entries(LIKE_CPYTHON))
  test(`as in CPython: ${name}`, () => assert.deepEqual(answerOf(IMPORTS + code), answer));

test("the API works after importing time and random, and set_timer needs no time", () => {
  assert.deepEqual(answerOf(`${IMPORTS}set_timer("a")\nanswer = [time(), random() < 1]`), [0, true]);
});

test("addresses of objects do not get into a run", () => {
  const code = (/** @type {number} */ count) => `
from dataclasses import dataclass
import os, random, secrets
class A: pass
@dataclass(eq=False)
class B: pass
elsewhere = [(A(), B(), object(), lambda: 0) for _ in range(${count})]
all = [make() for make in (A, B, lambda: object()) for _ in range(9)]
answer = [str(all), str(lambda: 0), [all.index(a) for a in set(all)], id(all), os.urandom(4).hex(), secrets.token_hex(4), random.Random().random()]`;
  const first = answerOf(code(0));
  assert.equal(first.length, 7, first);
  assert.deepEqual(answerOf(code(100)), first);
});

test("common mistakes are reported with their line and with advice", () => {
  for (const [code, error] of /** @type {const} */ ([
    ["sign({1})", /line 1: sign needs .* sorted\(\)/],
    ["send([1], 1)", /line 1: send needs the number of a node/],
    ["x = 1\ndef on_start(saved):\n  x += 1", /line 3: .*“global”/],
    ["\ndef on_start(): pass", /line 2: TypeError/],
    ["count = 1\nlog(cuont)", /line 2: NameError.*Did you mean: 'count'/],
    ["def f(): f()\nf()", /line 1: .*call itself/],
    ["import time\ntime.sleep(1)", /line 2: .*set_timer/],
  ]))
    assert.match(answerOf(code), error);
});

test("common mistakes of beginners come with advice", () => {
  assert.match(answerOf("if me == 0\n    answer = 1"), /line 1: SyntaxError: expected ':'/);
  assert.match(answerOf("if me == 0:\n# comment\nanswer = 1"), /line 3: .*expected an indented block/);
  assert.match(answerOf("answer = 1 +"), /invalid syntax$/);
  assert.match(answerOf("answer = null"), /Python writes None/);
  assert.match(answerOf("answer = {}.ballot"), /read a field of a dict/);
});
