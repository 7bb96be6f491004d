// Python as students write it: several modules, notebooks, several exercises in one file, and tests beside the code.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { joinFiles, locate, splitFiles, withPlaces } from "../../../www/exercises/code/bundle.js";
import { CLASSES, classIn, classesIn, driving } from "../../../www/exercises/code/classes.js";
import { importedBy, missingRaft, withRaft } from "../../../www/exercises/code/imports.js";
import { readNotebook } from "../../../www/exercises/code/notebook.js";
import { run, startPython } from "../../exercises/run.js";

await startPython();

/** A class that prints an expression for a request. `echo` returns its argument to a peer. */
const printing = (expression) => `class PaxosNode:
    def __init__(self, node_id, all_nodes):
        self.count = 0
    def echo(self, value):
        return value
    def propose(self, value):
        print(${expression})
        return True
`;

/** What the code prints, or its error with the place. */
function outputOf(code, op = { propose: "a" }, later = []) {
  const script = [{ at_ms: 1, do: "request", node: 0, op }, ...later];
  const options = { language: "python", code };
  const { states, violations } = run({ protocol: "custom", nodes: 2, options, script, until_ms: 300 });
  if (violations.length > 0) return withPlaces(violations[0].text, code);
  const logs = states.flatMap(({ commands }) => [...commands.matchAll(/^log (.*)$/gm)]);
  const lines = logs.map(([, text]) => JSON.parse(text));
  return lines.filter((line) => !line.startsWith("Synod s")).join("|");
}

/** The first file with those that it imports. */
function workOf(byName) {
  const [main, ...others] = Object.entries(byName).map(([name, code]) => ({ name, code }));
  return joinFiles(importedBy(main, others));
}

function notebookOf(...sources) {
  const cells = [{ cell_type: "markdown", source: ["# Paxos"] }];
  cells.push(...sources.map((source) => ({ cell_type: "code", source: source.split(/(?<=\n)/) })));
  return readNotebook("hw.ipynb", JSON.stringify({ cells, nbformat: 4 }));
}

function notebookOutput(...sources) {
  const files = notebookOf(...sources);
  const main = files.find(({ code }) => classesIn(code).length > 0);
  return outputOf(joinFiles(importedBy(main, files)));
}

test("files become one text and come back, and each line finds its file", () => {
  const files = [
    { name: "a/main.py", code: "one\ntwo\n" },
    { name: "a/b.py", code: "" },
    { name: "c.py", code: "three\nfour" },
  ];
  const code = joinFiles(files, "RaftNode");
  const split = splitFiles(code);
  assert.deepEqual(
    [split.files.map(({ firstLine: _, ...file }) => file), split.className],
    [files, "RaftNode"],
  );
  assert.deepEqual(locate(code, 2), { file: "a/main.py", line: 2 });
  assert.deepEqual(locate(code, code.split("\n").indexOf("four") + 1), { file: "c.py", line: 2 });
  assert.equal(joinFiles(files.slice(0, 1)), files[0].code);
  const forged = joinFiles([{ name: "a.py", code }, files[2]]);
  assert.deepEqual(
    splitFiles(forged).files.map(({ name }) => name),
    ["a.py", "c.py"],
  );
});

test("each way to import finds the learner's module", () => {
  const helper = "LIMIT = 7\ndef limit():\n    return LIMIT\n";
  for (const [statement, use, main, path] of [
    ["import helper", "helper.limit()", "paxos.py", "helper.py"],
    ["import json, helper as h", "h.limit()", "paxos.py", "helper.py"],
    ["from helper import *", "limit()", "paxos.py", "helper.py"],
    ["from helper import (\n    limit,  # one\n)", "limit()", "paxos.py", "helper.py"],
    ["from .helper import limit", "limit()", "p/paxos.py", "p/helper.py"],
    ["from . import helper", "helper.limit()", "p/paxos.py", "p/helper.py"],
    ["from . import limit", "limit()", "p/paxos.py", "p/__init__.py"],
    ["from ..common.helper import limit", "limit()", "p/q/paxos.py", "p/common/helper.py"],
    ["import common.helper", "common.helper.limit()", "paxos.py", "common/helper.py"],
    ["import common.helper as h", "h.limit()", "paxos.py", "common/helper.py"],
    ["from common import helper", "helper.limit()", "src/paxos.py", "common/helper.py"],
    ["from common import *", "limit()", "paxos.py", "common/__init__.py"],
    ["import common.helper", "common.helper.limit()", "paxos.py", "helper.py"],
    [
      "import sys, os\nsys.path.append(os.path.dirname(__file__))\nimport helper",
      "helper.limit()",
      "a/paxos.py",
      "lib/helper.py",
    ],
    ["def late():\n    from helper import limit\n    return limit()", "late()", "paxos.py", "helper.py"],
    [
      "try:\n    from .helper import limit\nexcept ImportError:\n    from helper import limit",
      "limit()",
      "paxos.py",
      "helper.py",
    ],
    ["from types import SimpleNamespace, limit", "limit()", "paxos.py", "types.py"],
  ]) {
    const code = workOf({
      [main]: `${statement}\nLIMIT = 1\n${printing(use)}`,
      [path]: helper,
      "other.py": "(",
    });
    assert.equal(splitFiles(code).files.length, 2, statement);
    assert.equal(outputOf(code), "7", statement);
  }
});

test("a package can offer the main file's class, and modules can import each other", () => {
  const code = workOf({
    "p/node.py": `from p import VERSION, a\n${printing("VERSION, a.both()")}`,
    "p/__init__.py": "from .node import PaxosNode\nVERSION = 2",
    "p/a.py": "from . import b\nX = 1\ndef both():\n    return b.plus()",
    "p/b.py": "from . import a\ndef plus():\n    return a.X + 1",
  });
  assert.equal(outputOf(code), "2 2");
});

test("objects of a module's classes reach a peer, also if two files use one name", () => {
  const message = (field) => `from __future__ import annotations
from dataclasses import dataclass
from typing import ClassVar
@dataclass
class Message:
    ${field}: int
    kinds: ClassVar[list] = []
`;
  const sent = "[Message(1), a.Message(2), a.Kind.ONE, b.Message(3)]";
  const code = workOf({
    "paxos.py": `${message("x")}import a, b\n${printing(`call_peer("node1", "echo", ${sent}) == ${sent}`)}`,
    "a.py": `${message("y")}class Kind(Enum):\n    ONE = 1`,
    "b.py": message("z"),
  });
  assert.equal(outputOf(code), "True");
});

test("a waiting method changes a module's variable once", () => {
  const code = workOf({
    "paxos.py": `import ids\n${printing('ids.take(), call_peer("node1", "echo", 0), ids.take()')}`,
    "ids.py": "last = 0\ndef take():\n    global last\n    last += 1\n    return last",
  });
  assert.equal(outputOf(code), "1 0 2");
});

test("a whole object is copied with the classes and lambdas of its modules", () => {
  const code = workOf({
    "text.py": `import parts
class Box: pass
class CRDTDocument:
    def __init__(self, site_id):
        self.box, self.own = parts.Box(), Box()
    def merge(self, other):
        print(other.box.sizes["new"], type(other.box) is parts.Box, type(other.own) is Box)
    def text(self):
        return ""`,
    "parts.py":
      "START = 5\nclass Box:\n    def __init__(self):\n        self.sizes = defaultdict(lambda: START)",
  });
  assert.match(outputOf(code, { sync: 1 }), /^5 True True/);
});

test("an error names the module's file and line", () => {
  const withHelper = (helper) =>
    outputOf(workOf({ "paxos.py": `import helper\n${printing("helper.f()")}`, "helper.py": helper }));
  assert.match(withHelper("\ndef f():\n    return 1 / 0"), /line 3 of helper.py: ZeroDivisionError/);
  assert.match(withHelper("\ndef f(:"), /line 2 of helper.py: SyntaxError/);
  assert.match(withHelper("[][0]"), /line 1 of helper.py: IndexError/);
  assert.match(withHelper(""), /line 8 of paxos.py: AttributeError: module 'helper' has no attribute 'f'/);
});

test("handlers can have modules and tests too", () => {
  const code = workOf({
    "own.py": `import unittest
from synod import log
from helper import *
def on_request(client, op):
    log(name())
class T(unittest.TestCase): pass`,
    "helper.py": "def name():\n    return f'{me} of {len(nodes)}'\ndef on_timer(name): pass",
  });
  assert.equal(outputOf(code), "0 of 2");
});

test("tests, command lines and plots beside the class change nothing", () => {
  const before = `"""Paxos."""
import argparse, doctest, json, os, sys, unittest, warnings
import matplotlib.pyplot as plt, numpy as np, pytest
from pathlib import Path
from threading import Lock, Thread
from unittest.mock import MagicMock, patch
from synod import call_peer, VectorClock
try:
    import ujson as fast
except ImportError:
    fast = json
HERE = Path(__file__).parent
warnings.filterwarnings("ignore")
np.random.seed(1)
parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--tries", type=int, default=3)
options = parser.parse_args()
DEBUG = os.environ.get("DEBUG", "off")
`;
  const after = `
@pytest.fixture
def node():
    return PaxosNode("a", {"a"})
@pytest.mark.parametrize("n", range(3))
def test_promise(node, n): pass
class Cases(unittest.IsolatedAsyncioTestCase):
    node = PaxosNode("a", {"a"})
    @patch("time.time")
    def check(self): pass
class Cluster:
    def __init__(self):
        self.nodes = [PaxosNode("a", {"a"})]
        print("cluster")
def make(cls):
    print("factory")
    return cls("a", {"a"})
def all_tests():
    for each in [node]:
        print("tests", each())
`;
  const use = 'options.tries, DEBUG, fast.dumps(call_peer("node1", "echo", 1)), bool(Lock())';
  for (const end of [
    "Cluster()",
    "make(PaxosNode)",
    "all_tests()",
    "unittest.main()\ndoctest.testmod()",
    "sys.exit(0)",
  ])
    assert.equal(outputOf(before + printing(use) + after + end), "3 off 1 True", end);
});

test("a class that uses what a node lacks fails with the cause", () => {
  assert.match(
    outputOf(`import numpy as np\nZEROS = np.zeros(3)\n${printing("ZEROS")}`),
    /line 9: “ZEROS” is missing, because line 1 failed: .*no module named 'numpy'/,
  );
  assert.match(
    outputOf(`from messages import *\n${printing("Proposal")}`),
    /line 8: NameError.*no module named 'messages'/,
  );
  assert.match(
    outputOf(`from base import Base\n${printing(1).replace("Node:", "Node(Base):")}`),
    /line 2: “Base” is missing/,
  );
  assert.match(outputOf(`LIMIT = 1 / 0\n${printing(1)}`), /line 1: ZeroDivisionError/);
});

test("each exercise of one file gets its own definitions, and no demonstration runs", () => {
  const code = `import time
TIMEOUT = 1
class Message:
    kind = "paxos"
${printing("Message.kind, TIMEOUT, time.time() < 9, SHARED")}
nodes = [PaxosNode(str(i), set()) for i in range(3)]
print(nodes[0].propose("demonstration"))

from time import time
TIMEOUT = 2
SHARED = "both"
EMPTY = VectorClock("supplied to another class")
class Message:
    kind = "text"
WORDS = []
for i in range(2):
    WORDS.append(str(i))
class CRDTDocument:
    def __init__(self, site_id): pass
    def text(self):
        return ""
    def merge(self, other):
        print(Message.kind, TIMEOUT, time() < 9, SHARED, WORDS)
document = CRDTDocument("a")
print(document.merge(document))
`;
  assert.deepEqual(classesIn(`${code}'''\nclass RaftNode: pass\n'''`), ["CRDTDocument", "PaxosNode"]);
  assert.equal(driving(code, "CRDTDocument"), code);
  assert.equal(classIn(driving(code, "PaxosNode")), "PaxosNode");
  assert.equal(outputOf(driving(code, "PaxosNode")), "paxos 1 True both");
  assert.equal(outputOf(code, { sync: 1 }).split("|")[0], "text 2 True both ['0', '1']");
});

test("the runtime knows the same classes as the page", () => {
  const source = readFileSync("www/exercises/runtime/python/classes/demonstration.py", "utf8");
  assert.deepEqual(/^CLASSES = frozenset\("(.*)"/m.exec(source)[1].split(" "), Object.keys(CLASSES));
});

test("a lock manager gets the learner's Raft under the name by which it imports one", () => {
  const raft = `class RaftNode:
    def __init__(self, node_id, peers):
        self.state, self.leader_id, self.current_term, self.voted_for, self.log = "follower", None, 0, None, []
        self.commit_index = 0
        print("own Raft")
    async def run(self): pass
print(RaftNode("demonstration", []))`;
  const manager = (statement, name) => `${statement}
class DistributedLockManager:
    def __init__(self, node_id, peers):
        self.raft, self.locks = ${name}(node_id, peers), {}`;
  for (const [statement, name] of [
    ["from raft import RaftNode", "RaftNode"],
    ["from .exercise2 import RaftNode as Raft", "Raft"],
    ["from solutions.ex_02 import *", "RaftNode"],
    ["import my_consensus as c", "c.RaftNode"],
    ["import week2.replication", "week2.replication.RaftNode"],
    ["from . import second", "second.RaftNode"],
  ])
    assert.equal(
      outputOf(withRaft(manager(statement, name), raft), "holders"),
      "own Raft|own Raft",
      statement,
    );
  for (const statement of ["", "from synod import RaftNode", "from typing import *", raft])
    assert.equal(missingRaft(manager(statement, "RaftNode")), null, statement);
  assert.equal(outputOf(manager(raft, "RaftNode"), "holders"), "own Raft|own Raft");
  // Without a Raft of its own, it gets the supplied one.
  assert.equal(outputOf(manager("from raft import RaftNode", "RaftNode"), "holders"), "");
});

test("a notebook runs without its magics, demonstrations and broken scratch cells", () => {
  const output = notebookOutput(
    "!pip install numpy \\\n  pandas\n%matplotlib inline\nfiles = !ls\nlen?\npip install rich",
    "%%bash\necho 'it\nrm x",
    'REST = (7\n  % 4)\nTEXT = """\n!kept"""\nif REST:\n    !echo',
    printing('"old"'),
    "node = PaxosNode('a', set())\nprint(node.propose(1))",
    "this is no Python",
    "1 / 0\ndisplay(node)\nget_ipython().system('ls')",
    "%%time\n  LIMIT = 2",
    "from __future__ import annotations\n" +
      printing("REST, TEXT.strip(), LIMIT, self.more(), self.patched()"),
    "async def demo():\n    print('demo')\nawait demo()",
    "class PaxosNode(PaxosNode):\n    def more(self):\n        return 'more'",
    "def patched(self):\n    return 'patched'\nsetattr(PaxosNode, 'patched', patched)",
  );
  assert.equal(output, "3 !kept 2 more patched");
});

test("a failure in a notebook names the cell and its line", () => {
  assert.match(
    notebookOutput("x = 1", `%time x\n${printing("1 / 0")}`),
    /line 8 of cell 3 of hw.ipynb: ZeroDiv/,
  );
  assert.match(notebookOutput(printing(1), printing("1 +")), /line 7 of cell 3 of hw.ipynb: SyntaxError/);
  assert.match(
    notebookOutput("def f(:\n    pass", printing("f()")),
    /“f” is missing, because line 1 of cell 2 of hw.ipynb failed: SyntaxError/,
  );
  const written = notebookOutput(
    "%%writefile helper.py\nA = 0",
    "%%writefile -a helper.py\ndef f():\n    return 1 / A",
    `%%writefile paxos.py\nfrom helper import f\n${printing("f()")}`,
    "%run paxos.py",
  );
  assert.match(written, /line 3 of cell 3 of hw.ipynb: ZeroDivisionError/);
  assert.throws(() => readNotebook("a.ipynb", "{"), /damaged/);
  const deep = "[".repeat(20_000) + "]".repeat(20_000);
  for (const text of [
    `{"cells":[{"cell_type":"code","source":${deep}}]}`,
    `{"cells":[],"metadata":{"kernelspec":{"language":${deep}}}}`,
  ])
    assert.throws(() => readNotebook("a.ipynb", text), /damaged: .* is not text/);
  assert.throws(() => readNotebook("a.ipynb", "null"), /no cells/);
  assert.throws(
    () => readNotebook("a.ipynb", '{"cells":[],"metadata":{"kernelspec":{"language":"R"}}}'),
    /is in R/,
  );
});
