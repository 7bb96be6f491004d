// What the editor of the exercises offers while the learner types.
import { CompletionContext } from "@codemirror/autocomplete";
import { javascript } from "@codemirror/lang-javascript";
import { python } from "@codemirror/lang-python";
import { ensureSyntaxTree } from "@codemirror/language";
import { EditorState } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";
import { suppliedTo } from "../../../www/exercises/workbench/api.js";
import { complete } from "../../../www/exercises/workbench/completion.js";
import RUNTIME from "../../../www/exercises/runtime/python-sources.js";
import { CLASSES } from "../../../www/exercises/code/classes.js";

/** The options at the bar in the code, by name. */
function offered(text, language = python) {
  const created = EditorState.create({ doc: text.replace("|", ""), extensions: language() });
  ensureSyntaxTree(created, text.length, Infinity);
  const { state } = created.update();
  const options = complete(new CompletionContext(state, text.indexOf("|"), false))?.options ?? [];
  return Object.fromEntries(options.map((option) => [option.label, option]));
}
const labels = (...given) => Object.keys(offered(...given)).sort();

const pbft = (body) => `from enum import Enum

class Kind(Enum):
    PREPARE = 1
    COMMIT = 2

@dataclass
class Message:
    view: int
    digest: str = ""

class PBFTNode:
    def __init__(self, node_id):
        self.node_id, self.view = node_id, 0
        self.prepared: set = set()

# A comment at the margin does not end a class.
    async def handle_commit(self,
                            message):
        """Counts a commit."""
        if message.view == self.view:
            votes = 1
        ${body}

    def later(self):
        def inner(): pass
        self.executed = []
`;

test("self. offers the class's fields and methods, and the supplied methods with their help", () => {
  const options = offered(pbft("self.|"));
  const own = Object.keys(options).filter((name) => !name.startsWith("_"));
  assert.deepEqual(own.sort(), ["executed", "handle_commit", "later", "node_id", "prepared", "view"]);
  assert.equal(options.handle_commit.detail, "(message)");
  assert.equal(options.handle_commit.help, "Counts a commit.");
  assert.match(options._execute.help, /answers its client/);
});

test("a dot offers the members of a known class, or else the fields of the file's other classes", () => {
  assert.deepEqual(labels(pbft("Kind.P|")), ["COMMIT", "PREPARE"]);
  assert.ok(offered(pbft("message.di|")).digest);
  const locks =
    "class DistributedLockManager:\n    def f(self):\n        self.raft = RaftNode(1, 2)\n        self.raft.|";
  assert.deepEqual(labels(locks), ["is_leader", "on_commit", "replicate_command"]);
});

test("a word in a class offers its variables and call_peer, but no call of the handlers and no method", () => {
  const options = offered(pbft("vo|"));
  for (const name of ["votes", "message", "Message", "Enum", "call_peer", "len"])
    assert.ok(options[name], name);
  for (const name of ["vo", "send", "later"]) assert.ok(!options[name], name);
});

test("handlers get the calls, the file's names and the keys of its messages, in both languages", () => {
  const inPython = (line) =>
    `term = 0\ndef on_message(sender, message):\n    send(1, {"ballot": 1})\n    ${line}`;
  const inJavascript = (line) =>
    `let term = 0;\nfunction on_message(sender, message) {\n  send(1, { ballot: 1 });\n  ${line}\n}`;
  for (const options of [offered(inPython("se|")), offered(inJavascript("se|"), javascript)]) {
    for (const name of ["sender", "term", "on_message"]) assert.ok(options[name], name);
    assert.equal(options.send.help, "sends a message to a node");
  }
  assert.deepEqual(labels(inPython('message["b|"]')), ["ballot"]);
  assert.deepEqual(labels(inJavascript("message.|"), javascript), ["ballot"]);
});

test("comments, strings and numbers get nothing", () => {
  for (const text of ["# self.|", 'x = "se|"', "x = 1.|", "x = 15|", "x = |", "x = [0.|]"])
    assert.deepEqual(labels(text), [], text);
});

test("the runtime has each name that the editor offers to a class", () => {
  const runtime = Object.entries(RUNTIME)
    .flatMap(([name, text]) => (name.startsWith("classes/") ? [text] : []))
    .join("\n");
  for (const name of Object.keys(CLASSES)) {
    const { methods, members } = suppliedTo(name);
    for (const [label] of [...methods, ...Object.entries(members), ...Object.values(members).flat()])
      assert.match(runtime, new RegExp(`\\b${label}\\b`));
  }
});
