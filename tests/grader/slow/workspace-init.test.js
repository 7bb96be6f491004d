// `synod init`: the learner's folder, and its module `synod` in plain Python.
import assert from "node:assert/strict";
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { PYTHONS, emptyFolder, runIn, solutionOf, synod } from "../workspace.js";

const SIX = ["paxos", "raft", "clocks", "text", "pbft", "locks"];
const [classes, handlers] = [emptyFolder(), emptyFolder()];
synod(classes, "init", ".");
synod(handlers, "init", ".", "--handlers");
const read = (...path) => readFileSync(join(...path), "utf8");

/** Runs a script in each Python, and returns what the last one prints. */
function python(folder, script) {
  return PYTHONS.map((program) => {
    const { status, text } = runIn(folder, program, ["-c", script]);
    assert.equal(status, 0, text);
    return text;
  }).at(-1);
}

test("the starters of both styles can be imported in plain Python", () => {
  for (const folder of [classes, handlers]) python(folder, `import ${SIX.join(", ")}`);
  assert.match(read(classes, "raft.py"), /^from synod import call_peer$[^]*^class RaftNode/m);
  assert.match(read(handlers, "raft.py"), /^from synod import .*\bset_timer\b[^]*^def on_message/m);
  for (const id of SIX) assert.doesNotMatch(read(classes, `${id}.py`), /---- solution/);
});

test("a second run replaces nothing, and follows no link", () => {
  const folder = emptyFolder();
  symlinkSync("elsewhere.py", join(folder, "paxos.py"));
  synod(folder, "init", ".");
  const changed = ["raft.py", "README.md", "test_exercises.py", "synod/__init__.py"];
  for (const name of changed) writeFileSync(join(folder, name), "mine");
  const { status, text } = synod(
    folder,
    "init",
    ".",
    "--handlers",
    "--exercise",
    "raft",
    "--exercise",
    "echo",
  );
  assert.equal(status, 0);
  assert.match(
    text,
    /Wrote echo\.py\.\nKept your raft\.py[^]*test_echo = checks_of[^]*The folder synod differs/,
  );
  for (const name of changed) assert.equal(read(folder, name), "mine");
  assert.ok(!existsSync(join(folder, "elsewhere.py")));
});

test("a place that cannot take the folder is refused, and stays as it is", () => {
  const folder = emptyFolder();
  mkdirSync(join(folder, "synod"));
  writeFileSync(join(folder, "file"), "");
  for (const [args, message] of [
    [["."], /in the way/],
    [["file"], /cannot be written as a folder/],
    [["new", "--exercise", "rafts"], /There is no exercise “rafts”/],
    [[], /missing required argument 'FOLDER'/],
  ]) {
    const { status, text } = synod(folder, "init", ...args);
    assert.deepEqual([status, message.test(text)], [2, true], text);
  }
  assert.deepEqual(readdirSync(folder).sort(), ["file", "synod"]);
});

test("the types declare all that the runtime and its drivers supply", () => {
  const missing = python(
    classes,
    `
import ast, synod
from synod.classes import direct
from synod import api, classes, node
from synod.plain.bridge import Bridge
def names(body):
    return {getattr(part, "name", None) or getattr(getattr(part, "target", None), "id", None): part for part in body}
declared = names(ast.parse(open("synod/__init__.pyi", encoding="utf-8").read()).body)
missing = {*api.CALLS, *dir(synod)} - {*declared} | {name for name in declared if name and not hasattr(synod, name)}
for name in ${JSON.stringify(SIX)}:
    driver = classes.driver_for(node.Node(Bridge({'node': 0, 'nodes': 4, 'seed': [1, 2]}, print), 0, 4, False), name)
    base = direct._BASES.get(driver.CLASS)
    missing |= {f"{name}: {method}" for method in driver.methods() if not hasattr(base, method)}
    missing |= {*driver.methods()} - {*names(declared["PBFTBase"].body)} if name == "pbft" else set()
    for supplied, value in driver.names().items():
        missing |= {supplied} - {*declared}
        if isinstance(value, type) and supplied in declared:
            members = {member for member in vars(value) if member[0] != "_"}
            stub = declared[supplied].body
            known = {*names(stub), *(part.targets[0].id for part in stub if isinstance(part, ast.Assign))}
            missing |= {f"{supplied}.{member}" for member in members - known}
raft = synod.RaftNode("a", [])
missing |= {f"plain {name}" for name in names(declared["RaftNode"].body) if name and not hasattr(raft, name)}
print(sorted(missing))`,
  );
  assert.equal(missing, "[]\n");
});

test("green code that imports none of the supplied names can be tried by hand", () => {
  for (const id of SIX) writeFileSync(join(classes, `my_${id}.py`), solutionOf(`${id}/classes.py`));
  writeFileSync(join(classes, "my_echo.py"), solutionOf("echo/solution.py"));
  python(
    classes,
    `
import synod
synod.supply()
import my_paxos, my_raft, my_clocks, my_pbft, my_locks, my_echo
names = ["a", "b", "c", "d"]
old, new = ([my_paxos.PaxosNode(name, set(names)) for name in names] for _ in range(2))
assert old[0].propose("x") and not old[1].propose("y") and new[1].propose("y")
assert [it.accepted_proposal.value for it in (old[3], new[3])] == ["x", "y"]

one, other = my_clocks.VectorClockStore("a"), my_clocks.VectorClockStore("b")
one.put("key", "tea"), other.sync_with(one)
assert other.get("key")[0] == "tea"

replicas = [my_pbft.PBFTNode(name, names, 1) for name in names]
replicas[0].request("pay")
assert sorted(entry[1] for entry in synod.issued if entry[0] == "execute") == names

my_echo.on_request("c1#1", {"echo": "hi"})
assert synod.issued[-1] == ("reply", "c1#1", {"echo": "hi", "from": 0})

async def main():
    manager = my_locks.DistributedLockManager("a", [])
    assert [await manager.acquire(client, "door") for client in ("ann", "bob")] == [True, False]
    cluster = [my_raft.RaftNode(name, [it for it in names if it != name]) for name in names]
    cluster[0].election_timeout = 0
    running = asyncio.create_task(cluster[0].run())
    while not cluster[3].leader_id:
        await asyncio.sleep(0)
    assert await cluster[0].replicate_command("go") and cluster[3].log[-1].command == "go"
asyncio.run(asyncio.wait_for(main(), 60))`,
  );
  writeFileSync(join(classes, "tried.py"), "print(VectorClock('a').increment(), defaultdict.__name__)");
  assert.equal(
    runIn(classes, PYTHONS[0], ["-m", "synod", "run", "tried.py"]).text,
    "VectorClock('a', {'a': 1}) defaultdict\n",
  );
});

test("the module finds the grader without a registry, or says how to get it", () => {
  const listed = runIn(classes, PYTHONS[0], ["-m", "synod", "grade", "raft.py", "--list"]);
  assert.match(listed.text, /^Raft, as a Python class\n[^]*^Part 1: /m);
  const env = { SYNOD_PACKAGE: emptyFolder() };
  const { status, text } = runIn(classes, PYTHONS[0], ["-m", "synod", "grade", "raft.py"], { env });
  assert.deepEqual([status, /was not found.*npm install \.\//.test(text)], [2, true], text);
});

test("the npm package points to the native CLI for each of its commands", () => {
  const commands = readFileSync("src/cli/commands.rs", "utf8").matchAll(/\.subcommand\((\w+)::command/g);
  const names = Array.from(commands, ([, name]) => name).filter(
    (name) => !["serve", "analyse"].includes(name),
  );
  const { status, text } = synod(classes, "--help");
  assert.equal(status, 0);
  assert.ok(text.includes(`further commands: ${names.join(", ")}.`), text);
  const refused = synod(classes, "hunt", "raft", "--seeds", "3");
  assert.equal(refused.status, 2);
  assert.match(refused.text, /"hunt" is a command of the native CLI.*cargo install --locked --path \./);
  const { text: advice } = synod(classes, "check", "my log.csv", "--initial", "0");
  assert.match(advice, /^ {2}synod check ['"]my log\.csv['"] --initial 0$/m);
});

test("an unbuilt checkout and an unbuilt package each say how to build them", () => {
  const folder = emptyFolder();
  cpSync("www/package/built.js", join(folder, "www/package/built.mjs"));
  const script = 'import("./www/package/built.mjs").then(({ built }) => built("../pkg/"))';
  const advice = () => /^Error: (.*)/m.exec(runIn(folder, process.execPath, ["-e", script]).text)?.[1];
  assert.match(advice(), /installed but not built.*ignore-scripts/);
  writeFileSync(join(folder, "build.sh"), "");
  assert.match(advice(), /^This checkout .* Run `\.\/build\.sh build`/);
});

test(
  "pytest runs each check as a test, and mypy accepts the starters",
  { skip: !process.env.SYNOD_LONG && "a long test" },
  () => {
    const folder = emptyFolder();
    const tools = process.env.SYNOD_VENV ?? join(emptyFolder(), "venv");
    const tool = (cwd, ...args) => runIn(cwd, join(tools, "bin/python"), ["-m", ...args]);
    if (!existsSync(tools)) {
      assert.equal(runIn(folder, PYTHONS[0], ["-m", "venv", tools]).text, "");
      const { status, text } = tool(folder, "pip", "install", "--quiet", "pytest", "mypy");
      assert.equal(status, 0, text);
    }
    synod(folder, "init", ".");
    for (const cwd of [folder, handlers]) assert.match(tool(cwd, "mypy", ".").text, /^Success/);

    writeFileSync(join(folder, "clocks.py"), solutionOf("clocks/classes.py"));
    const green = tool(folder, "pytest", "-q", "-k", "test_clocks");
    assert.equal(green.status, 0, green.text);
    const [{ checks }] = JSON.parse(synod(folder, "grade", "clocks.py", "--list", "--for-tests").stdout);
    assert.match(green.text, new RegExp(`^${checks.length} passed`, "m"));

    const red = tool(folder, "pytest", "-q", "-k", "test_paxos");
    assert.equal(red.status, 1);
    assert.match(
      red.text,
      /^paxos\.py:\d+: .*this method is still empty[^]*replay\.py paxos\/[^]*127\.0\.0\.1/m,
    );
    assert.doesNotMatch(red.text, /\d+ passed/);

    rmSync(join(folder, "paxos.py"));
    const missing = tool(folder, "pytest", "-q", "-k", "test_paxos");
    assert.deepEqual([missing.status, /There is no file paxos\.py/.test(missing.text)], [1, true]);
  },
);

test("an export gives its code with its modules, and never replaces or escapes", () => {
  const folder = emptyFolder();
  const init = (works, to = "mine") => {
    writeFileSync(join(folder, "work.json"), `\uFEFF${JSON.stringify({ synod_exercises: 1, works })}`);
    return synod(folder, "init", to, "--from", "work.json");
  };
  const withModule = (name) => ({ python: { code: `import log\n# ---- synod file: ${name}\nLOG = []` } });
  const first = init({ echo: { javascript: { code: "// mine" } }, raft: withModule("parts/log.py") });
  assert.match(first.text, /grade echo\.js --watch/);
  assert.deepEqual(
    ["echo.js", "raft.py", "parts/log.py"].map((name) => read(folder, "mine", name)),
    ["// mine", "import log", "LOG = []"],
  );
  assert.match(read(folder, "mine", "test_exercises.py"), /checks_of\("echo\.js"/);
  assert.match(read(folder, "mine", "README.md"), /synod grade echo\.js[^]*synod run raft\.py/);
  const { text } = runIn(join(folder, "mine"), PYTHONS[0], ["-m", "synod", "run", "echo.js"]);
  assert.match(text, /^This command runs only Python/);
  for (const [{ status, text }, message] of [
    [init({ raft: { python: { code: "other" } } }), /other code for raft\.py, which was not written/],
    [init({ raft: withModule("../out.py") }, "new"), /“\.\.\/out\.py” is not the name of a module/],
    [init({ zab: { python: { code: "" } } }, "new"), /There is no exercise “zab”/],
    [synod(folder, "init", "new", "--from", "mine/raft.py"), /not an export/],
    [synod(folder, "init", "new", "--from", "gone.json"), /no such file/],
  ])
    assert.deepEqual([status, message.test(text)], [2, true], text);
  assert.equal(read(folder, "mine", "raft.py"), "import log");
  assert.deepEqual(readdirSync(folder).sort(), ["mine", "work.json"]);
});
