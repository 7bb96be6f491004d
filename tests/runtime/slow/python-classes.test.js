// What all classes share: recognition, supplied names, copies, waiting by replay, restarts and errors.

import assert from "node:assert/strict";
import { test } from "node:test";
import { classIn } from "../../../www/exercises/code/classes.js";
import { run, runTraced, startPython } from "../../exercises/run.js";

await startPython();

const paxosWith = (methods, rest = "") => `class PaxosNode:
    def __init__(self, node_id, all_nodes):
        self.count = 0
${methods}
${rest}`;
const proposal = (at_ms, node = 0) => ({ at_ms, do: "request", node, op: { propose: "a" } });
const scenarioOf = (code, script = [proposal(1)]) => ({
  ...{ protocol: "custom", nodes: 2, options: { language: "python", code }, script, until_ms: 400 },
  ...{ network: { latency_ms: [10, 10] }, clients: { latency_ms: [1, 1] } },
});

/** The lines that the nodes log, and the first error. */
function outcomeOf(code, script) {
  const { states, violations, line } = run(scenarioOf(code, script));
  const logs = states.flatMap(({ commands }) =>
    [...commands.matchAll(/^log (.*)$/gm)].map(([, text]) => JSON.parse(text)),
  );
  const isNotice = (text) => text.startsWith("Synod supplies");
  return {
    logs: logs.filter((text) => !isNotice(text)),
    notice: logs.find(isNotice),
    error: violations[0]?.text,
    line,
  };
}

test("a class counts only if the code has no handlers", () => {
  assert.equal(classIn("class RaftNode:\n    def on_message(self): pass"), "RaftNode");
  assert.equal(classIn("class RaftNode: pass\ndef on_message(sender, message): pass"), null);
  assert.equal(classIn("class RaftNode: pass\non_message = RaftNode().take"), null);
  assert.equal(classIn("class RaftNode: pass\nclass DistributedLockManager: pass"), "DistributedLockManager");
  assert.equal(classIn("# class RaftNode\nclass RaftNodes: pass"), null);
});

test("Synod supplies missing names and says so, but the learner's own definitions win", () => {
  const methods = `
    def _simulate_prepare_response(self, peer, number):
        return "own method"
    def propose(self, value):
        print(defaultdict(int)[1], deque(), self._simulate_prepare_response("node1", 1))
        return True`;
  const { logs, notice } = outcomeOf(paxosWith(methods, 'def deque():\n    return "own function"'));
  assert.deepEqual(logs, ["0 own function own method"]);
  assert.equal(notice, "Synod supplies defaultdict");
});

test("a demonstration does not run, and later definitions do", () => {
  const rest = `
def build():
    return PaxosNode("x", set())
cluster = {}
for name in "ab":
    cluster[name] = build()
first = cluster["a"]
print("demonstration")
LIMIT = 3`;
  const proposing = (value) =>
    paxosWith(`    def propose(self, value):\n        print(${value})\n        return True`, rest);
  assert.deepEqual(outcomeOf(proposing("LIMIT")).logs, ["3"]);
  assert.match(
    outcomeOf(proposing("first")).error,
    /line 5: “first” belongs to the demonstration.*call_peer/,
  );
  assert.match(outcomeOf(proposing('{}["node1"]')).error, /KeyError.*runs alone.*call_peer/);
});

test("a peer gets a copy with the same types", () => {
  const methods = `
    def echo(self, value):
        value[0].append("changed")
        return value[1:]
    def propose(self, value):
        sent = ([], {1: (2, 3.0)}, {"x"}, b"y", 2**70, Colour.RED, Point(1), deque([1]), {"$": 1}, defaultdict(list))
        print([repr(call_peer(peer, "echo", sent)) == repr(sent[1:]) for peer in ("node0", "node1")], sent[0])
        return True`;
  const rest = "class Colour(Enum):\n    RED = 1\n@dataclass(frozen=True)\nclass Point:\n    x: int";
  assert.deepEqual(outcomeOf(paxosWith(methods, rest)).logs, ["[True, True] []"]);
});

const WAITING = paxosWith(`
    def bump(self):
        self.count += 10
        self.seen.append("other")
    def relay(self):
        call_peer("node0", "bump")
        return "relayed"
    def propose(self, value):
        self.count += 1
        seen = self.seen = []
        drawn, before = random.random(), self.count
        self.drawn, began = drawn, time.time()
        print("once")
        for _ in range(2):
            try:
                seen.append(call_peer("node1", "relay"))
            finally:
                self.count += 100
        time.sleep(0.02)
        print(before, self.count, seen, seen is self.seen, drawn == self.drawn, round((time.time() - began) * 1000))
        return True`);

test("a waiting method behaves like a thread, while its node serves other calls", () => {
  assert.deepEqual(outcomeOf(WAITING).logs, [
    "once",
    "1 221 ['other', 'relayed', 'other', 'relayed'] True True 100",
  ]);
  assert.equal(runTraced(scenarioOf(WAITING)).trace_hash, run(scenarioOf(WAITING)).trace_hash);
});

test("a call without a reply returns None, and fields survive a restart", () => {
  const code = paxosWith(`
    def propose(self, value):
        self.count += 1
        print(self.count, call_peer("node1", "propose", value))
        return True`);
  const act = (at_ms, action, node) => ({ at_ms, do: action, node });
  const script = [
    act(0, "crash", 1),
    proposal(1),
    act(100, "crash", 0),
    act(110, "restart", 0),
    proposal(120),
  ];
  assert.deepEqual(outcomeOf(code, script).logs, ["1 None", "2 None"]);
});

test("every error names a line of the learner's code", () => {
  for (const [body, error, line] of [
    ['call_peer("node7", "propose")', /there is no node 'node7'/, 5],
    ['call_peer("node1", "missing")', /PaxosNode has no method 'missing'/, 5],
    ['call_peer("node1", "propose", len)', /cannot be copied/, 5],
    ['call_peer("node1", "propose")', /missing 1 required positional argument/, 4],
    ["self.send_rpc(value)", /To reach another node, use call_peer/, 5],
    ["return 1, 2", /must return True or False/, 4],
    ["raise NotImplementedError", /propose: this method is still empty/, 4],
    [
      'PaxosNode.n = getattr(PaxosNode, "n", 0) + 1; call_peer("node1", "__eq__", self.n)',
      /Keep all state/,
      5,
    ],
  ]) {
    const outcome = outcomeOf(
      paxosWith(`    def propose(self, value):\n        ${body}`).replace(
        /$/,
        "\n    def __eq__(self, other): return False",
      ),
    );
    assert.match(outcome.error ?? "", error);
    assert.equal(outcome.line, line, body);
  }
});

test("gather does not hide a mistake in a task", () => {
  const code = paxosWith(`    async def wrong(self):
        return {}["key"]
    async def propose(self, value):
        await asyncio.gather(self.wrong(), return_exceptions=True)
        return True`);
  assert.match(outcomeOf(code).error, /line 5: KeyError/);
});
