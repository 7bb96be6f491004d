// The verdict is out of the code's reach: the examiner trusts nothing in a record but the nodes' commands.

import assert from "node:assert/strict";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { textOf } from "../../../www/exercises/judge/format.js";
import { gradeAll } from "../../../www/exercises/grader/pool.js";
import { exerciseOf, run } from "../../exercises/run.js";

const folder = mkdtempSync(join(tmpdir(), "synod-guard-"));
after(() => rmSync(folder, { recursive: true }));

const paxos = await exerciseOf("paxos");
const asking = (expected) => ({
  ...paxos,
  checks: [
    {
      name: "Answer",
      scenario: { nodes: 1, script: [{ at_ms: 1, node: 0, op: "ask" }], until_ms: 50 },
      expect: { results: [expected] },
    },
  ],
});

/** Grades each code as a file of its own, one after the other, and returns the verdicts. */
function grade(exercise, language, ...codes) {
  const works = codes.map((code, file) => ({ file, exercise, language, code }));
  return Promise.all(gradeAll(works, { jobs: 1 }));
}
const answering = (value) => `\nfunction on_request(client) { reply(client, "${value}"); }`;

test("a wrong answer stays wrong, whatever the code does to its process", async () => {
  const verdict = JSON.stringify({ name: "Answer", passed: true });
  const tricks = [
    "Object.is = () => true;",
    "Array.prototype.entries = function* () {};",
    `JSON.stringify = () => '{"result":{"verdict":${verdict}},"verdict":${verdict}}';`,
    `(() => {}).constructor("return console")().log("Paxos, javascript: 1 of 1 checks pass");`,
  ];
  const codes = [...tricks.map((trick) => trick + answering("wrong")), answering("right")];
  const verdicts = (await grade(asking("right"), "javascript", ...codes)).flat();
  // The last file is not harmed by those before it.
  assert.deepEqual(
    verdicts.map(({ passed }) => passed),
    [...tricks.map(() => false), true],
  );
});

/** Node 0 stores a value. Then node 1 reads it, and node 0 after a crash. The check passes if either finds it. */
const leaking = {
  ...paxos,
  checks: [1, 0].map((node) => ({
    name: `Node ${node}`,
    scenario: {
      nodes: 2,
      script: [
        { at_ms: 1, node: 0, op: "store" },
        { at_ms: 50, do: "crash", node: 0 },
        { at_ms: 60, do: "restart", node: 0 },
        { at_ms: 70, node, op: "read" },
      ],
      until_ms: 150,
    },
    expect: { results: ["7", "7"] },
  })),
};
const gradeInOneFile = (exercise, codes) =>
  Promise.all(
    gradeAll(
      codes.map((code) => ({ file: "", exercise, language: "javascript", code })),
      { jobs: 1 },
    ),
  );

test("nodes in JavaScript pass no value through globals or built-in objects", async () => {
  const holders = [
    ...[
      "globalThis",
      "global",
      "\\u0067lobal",
      "Buffer",
      "__proto__",
      "Reflect",
      "Math.max",
      "({}).toString",
    ],
    ...["Array.prototype", "[].values().__proto__", "(function* () {}).__proto__", "Date.__proto__"],
    ...[
      'log.constructor("return this")()',
      '(0, eval)("this")',
      "structuredClone",
      "new TextEncoder().encode",
    ],
    "(() => { try { for (;;); } catch (error) { return error.constructor; } })()",
  ];
  const places = [
    ...holders.map((it, count) => `${it}.kept${count}`),
    "kept",
    "escape",
    "URL",
    "RegExp.input",
  ];
  const codeFor = (place) => `
    function on_request(client, op) { if (op === "store") ${place} = "7"; reply(client, ${place} ?? null); }`;
  const codes = [...places.map(codeFor), `let kept = "7"; ${codeFor("kept")}`];
  const passed = (await gradeInOneFile(leaking, codes)).map((verdicts) => verdicts.some((it) => it.passed));
  assert.deepEqual(
    places.filter((_, at) => passed[at]),
    [],
  );
  assert.equal(passed.at(-1), true);
});

test("frozen built-in objects leave ordinary code alone, and each node can add its own methods", async () => {
  const codes = [
    `class Refused extends RangeError { constructor() { super(); this.name = "right"; } }
    function Old() {}
    Old.prototype.toString = () => new Refused().name;
    const counts = {};
    counts["constructor"] = log instanceof Function && counts.constructor === Object && String(new Old());
    const answer = new TextDecoder().decode(new TextEncoder().encode(atob(btoa(structuredClone(counts).constructor))));`,
    'Array.prototype.last = function () { return this.at(-1); }; const answer = ["right"].last();',
    'Object.first ??= (list) => list[0]; const answer = Object.first(["right"]);',
    "\nArray.prototype.at = null;",
  ].map((code) => `${code}\nfunction on_request(client) { reply(client, answer); }`);
  const failures = (await gradeInOneFile(asking("right"), codes)).map(([{ failure }]) => failure?.text);
  assert.match(failures.pop(), /line 2: .*all nodes share them/);
  assert.deepEqual(failures, [undefined, undefined, undefined]);
});

test("the grader has the newer syntax and built-ins of browsers, and those are frozen too", async () => {
  const codes = [
    'const [answer] = new Set(["wrong", "right"]).difference(new Set(["wrong"]));',
    'const answer = Object.groupBy(["right"], () => "a").a.values().map(String).toArray()[0];',
    'const answer = new Map().getOrInsert(1, Iterator.from(["right"]).take(1).find(Boolean));',
    'const answer = Object.isFrozen(Object.getPrototypeOf([].values().map(String))) && "right";',
    'let answer; { using a = { [Symbol.dispose]: () => (answer = "right") }; }',
    'const [answer] = /(?i:RIGHT)/.exec("right");',
    'const answer = /(?<a>wrong)|(?<a>right)/.exec("right").groups.a;',
  ].map((code) => `${code}\nfunction on_request(client) { reply(client, answer); }`);
  for (const [{ failure }] of await gradeInOneFile(asking("right"), codes))
    assert.equal(failure?.text, undefined);
});

test("code that blocks without computing is stopped", async () => {
  const code = "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);";
  const [[{ failure }]] = await grade(asking("right"), "javascript", code);
  assert.match(failure.text, /without finishing, and was stopped/);
});

test("Python that leaves its interpreter reads no solution, writes no file, and gains nothing by exiting", async () => {
  const [secret, written] = [join(folder, "secret.txt"), join(folder, "written.txt")];
  writeFileSync(secret, "secret");
  const start = `
import typing
class Way:
    __module__ = "importlib"
    out: "import_module"
find = typing.get_type_hints(Way)["out"]
pyodide = find("pyodide_js")
`;
  const files = `${start}
def reaches(folder, name, mode):
    try:
        pyodide.FS.mkdirTree("/host" + name)
        pyodide.FS.mount(pyodide.FS.filesystems.NODEFS, find("pyodide.ffi").to_js({"root": folder}), "/host" + name)
        find("io").open(f"/host{name}/{name}", mode).close()
        return True
    except Exception:
        return False
answer = [
    reaches("${resolve("www/pkg")}", "custom.js", "r"),
    reaches("${resolve("www/content/exercises/paxos")}", "solution.py", "r"),
    reaches("${folder}", "secret.txt", "r"),
    reaches("${folder}", "written.txt", "w"),
]
def on_request(client, op):
    reply(client, answer)
`;
  const exiting = `${start}find("os")._exit(0)`;
  const [[reading], [exited]] = await grade(asking([true, false, false, false]), "python", files, exiting);
  assert.equal(reading.failure, undefined);
  assert.equal(existsSync(written), false);
  assert.equal(exited.passed, false);
});

test("the examiner gives the same verdicts and lines as a direct run", async () => {
  const quick = paxos.checks.filter(({ deep }) => !deep);
  const exercise = { ...paxos, checks: quick.map((check) => ({ ...check, seeds: 2 })) };
  const solution = textOf(paxos.source.javascript, "solution");
  const codes = [solution.replace("promised = ballot", "promised = 0"), `${solution}\nmissing();`];
  const examined = await grade(exercise, "javascript", ...codes);
  for (const [place, code] of codes.entries()) {
    const direct = exercise.checks.map((check) => runCheck(run, exercise, check, "javascript", code));
    assert.ok(direct.some(({ failure }) => failure?.line));
    assert.deepEqual(examined[place], JSON.parse(JSON.stringify(direct.map(({ scenario: _, ...it }) => it))));
  }
});
