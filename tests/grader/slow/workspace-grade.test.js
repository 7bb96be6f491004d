// `synod grade FILE`, once and with --watch.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parseRoute } from "../../../www/run/links/route.js";
import { unpackRun } from "../../../www/run/links/share.js";
import { servePage, serverOf, shortPathOf } from "../../../www/exercises/workspace/links.js";
import { ENV, PROGRAM, emptyFolder, runIn, solutionOf, synod } from "../workspace.js";

function folderWith(files) {
  const folder = emptyFolder();
  for (const [name, code] of Object.entries(files)) writeFileSync(join(folder, name), code);
  return folder;
}

const ECHO = solutionOf("echo/solution.js");

test("a failure is printed whole, with its place, prints, link and replay", async () => {
  const folder = folderWith({
    "echo.py":
      "import answers\n\ndef on_request(client, op):\n    for n in range(30):\n        print(n, '\\x1b[2J')\n    answers.give(op)\n",
    "answers.py": "def give(op):\n    return op['missing']\n",
  });
  const { status, text } = synod(folder, "grade", "echo.py");
  assert.equal(status, 1);
  assert.match(
    text,
    /^ {2}fails +Echo\nanswers\.py:2: .*KeyError: 'missing'.*\n +code +return op\['missing'\]$/m,
  );
  assert.match(text, /the last 20 of 30; \.synod\/echo\/echo\.txt has all\n.* node 0 {2}10 \\u\{1b\}\[2J$/m);
  assert.equal(readFileSync(join(folder, ".synod/echo/echo.txt"), "utf8").split("\n").length, 31);
  assert.match(text, /fails +Many at once: the same error as in “Echo”/);
  assert.match(text, /^Begin with “Echo”, at answers\.py:2\n.*synod\.js serve --port 8080$/m);
  assert.doesNotMatch(text, /[^\P{Cc}\n]|npx/u);
  const route = parseRoute(new URL(/watch +(\S+)/.exec(text)[1]).hash);
  // Earlier releases know only the page "custom".
  assert.match(text, /watch +\S+#\/custom\?/);
  assert.match(route.note, /line 2 of answers\.py: KeyError/);
  const { scenario, position } = await unpackRun(route.run);
  assert.deepEqual(
    [route.page, position, scenario.options.code.includes("op['missing']")],
    ["exercises", 0, true],
  );
  const replayed = runIn(folder, "sh", ["-c", /debug +(.*) --pdb/.exec(text)[1]]);
  assert.match(replayed.text, /answers\.py", line 2, in give[^]*has done the same as in Synod/);
});

test("the first broken rule is printed with its harm", () => {
  const code = solutionOf("raft/classes.py").replace("self.term_at(stored) == self.current_term", "True");
  const { text } = synod(
    folderWith({ "raft.py": code }),
    "grade",
    "raft.py",
    "--check",
    "Entries of older terms",
  );
  assert.match(text, /Broken rule: .* Later in this run: Node 0 had committed entry 1, .* in its place/);
});

test("success says what it covered, and which lines never ran", () => {
  const folder = folderWith({ "echo.js": `function unused() {\n  return 1;\n}\n${ECHO}` });
  const { status, text } = synod(folder, "grade", "echo.js");
  assert.equal(status, 0, text);
  assert.match(text, /^ PASSED {2}Echo: (\d) of \1 checks pass $/m);
  assert.match(
    text,
    /found in [\d,]+ runs[^]*Coverage goals reached[^]*never ran.*\n {2}echo\.js:2: return 1;$/m,
  );
  assert.match(text, /^No mistake was found in [1-9][\d,]* runs\. That is no proof\. --list says what/m);
  assert.match(synod(folder, "grade", "echo.js", "--list").text, /^What the checks can miss\n {2}A search/m);
});

test("a syntax error is reported once, without a node or a run", () => {
  const folder = folderWith({ "echo.js": `${ECHO}\nlet 1;` });
  const { status, text } = synod(folder, "grade", "echo.js");
  assert.equal(status, 1);
  assert.match(
    text,
    /^Echo.*\necho\.js:\d+: No check can run: .*SyntaxError.*\n\nEcho: 0 of \d checks pass\.\n$/,
  );
  const [{ checks }] = JSON.parse(synod(folder, "grade", "echo.js", "--for-tests").stdout);
  assert.match(checks[1].report, /^echo\.js:\d+: line \d+: SyntaxError/);
});

test("an extra part without its method is not attempted", () => {
  const code = solutionOf("locks/classes.py").replace("def heartbeat(", "def unused(");
  const { status, text } = synod(folderWith({ "locks.py": code }), "grade", "locks.py");
  assert.equal(status, 0, text);
  assert.match(text, /^ {2}not run Heartbeats .*: not attempted .*needs a method heartbeat/m);
  assert.doesNotMatch(text, /has failed|Links play/);
});

test("one check can be chosen, and passing it is not called success", () => {
  const folder = folderWith({ "mine.js": ECHO, "wrong.js": "function on_request() {}" });
  const { status, text } = synod(folder, "grade", "mine.js", "--exercise", "echo", "--check", "THERE and");
  assert.equal(status, 0);
  assert.match(text, /^Echo, as JavaScript\n {2}passes +There and back\n\n.*The others have not run/);
  assert.doesNotMatch(text, /PASSED/);
  const linked = synod(
    folder,
    "grade",
    "wrong.js",
    "--exercise=echo",
    "--check=echo",
    "--for-tests",
    "--page",
    "https://example.org/a/#/x",
  );
  const [{ passed, checks }] = JSON.parse(linked.stdout);
  assert.deepEqual([linked.status, passed, checks.map(({ result }) => result)], [1, false, ["fails"]]);
  assert.match(checks[0].report, /https:\/\/example\.org\/a\/#\/custom\?run=/);
});

test("what cannot be graded ends with 2, and a file with --csv still gets the table", () => {
  const folder = folderWith({ "echo.js": ECHO, "notes.js": "" });
  for (const [args, message] of [
    [["echo.js", "--check", "a"], /“a” fits several checks/],
    [["echo.js", "--check", "none"], /There is no check “none”\. There are: “Echo”/],
    [["notes.js"], /“notes\.js” is not graded\. The file is empty/],
    [["missing.py"], /There is no file/],
    [[".", "--watch"], /--watch needs one file/],
    [["echo.js", "--watch", "--csv", "marks.csv"], /--watch does not go with --csv/],
    [["echo.js", "--port", "0"], /--port needs --watch/],
    [["echo.js", "--watch", "--port", "65536"], /--port .* needs a whole number/],
    [["echo.js", "--page", "javascript:1"], /--page needs the address/],
  ]) {
    const { status, text } = synod(folder, "grade", ...args);
    assert.deepEqual([status, message.test(text)], [2, true], text);
  }
  assert.match(synod(folder, "grade", "echo.js", "--csv", "marks.csv").text, /^student +file/);
});

test("a short link leads to the whole one, on the server that has noted itself", async (t) => {
  process.env.PORT = "0";
  const [page, store, end] = [folderWith({ "index.html": "page" }), emptyFolder(), new AbortController()];
  t.after(() => end.abort());
  assert.equal(serverOf(store).isRunning, false);
  const address = await servePage(page, store, end.signal);
  assert.deepEqual(serverOf(store), { address, isRunning: true });
  const get = async (path) => (await fetch(address + path)).text();
  assert.match(
    await get(shortPathOf(store, "#/custom?run=a-b_c&note=a+%22")),
    /url=\/#\/custom\?run=a-b_c&amp;note=a\+%22"/,
  );
  assert.match(await get("run/0123456789ab"), /does not know that run/);
  assert.deepEqual([await get(""), await get("run/..%2Fserver.json")], ["page", "not found\n"]);
});

/** Starts to watch. `next` returns the output up to the next match. */
function watch(t, folder, file, env = {}, args = []) {
  const child = spawn(process.execPath, [PROGRAM, "grade", file, "--watch", ...args], {
    cwd: folder,
    env: { ...ENV, ...env },
  });
  const ended = once(child, "exit");
  t.after(() => child.kill() && ended);
  let text = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (more) => (text += more));
  return async function next(pattern) {
    while (!pattern.test(text))
      await Promise.race([
        once(child.stdout, "data"),
        ended.then(() => assert.fail(`It has ended:\n${text}`)),
      ]);
    const { index, 0: found } = pattern.exec(text);
    const read = text.slice(0, index + found.length);
    text = text.slice(read.length);
    return read;
  };
}

test("--watch grades each save, also an atomic one and that of a module", { timeout: 120_000 }, async (t) => {
  const main = `from words import FROM\n${solutionOf("echo/solution.py").replaceAll('"from"', "FROM")}`;
  const folder = folderWith({ "echo.py": main });
  const next = watch(t, folder, "echo.py");
  const round = () => next(/Waiting for the next save/);
  assert.match(await round(), /0 of \d checks pass/);
  writeFileSync(join(folder, "words.py"), "FROM = 'from'");
  assert.match(await round(), /PASSED/);
  writeFileSync(join(folder, "draft"), "FROM = 'to'");
  renameSync(join(folder, "draft"), join(folder, "words.py"));
  const failed = await round();
  const [, address] = /watch +(http:\/\/127\.0\.0\.1:\d+\/)#\/custom/.exec(failed);
  assert.match(await (await fetch(`${address}run/0123456789ab`)).text(), /does not know that run/);
  rmSync(join(folder, "echo.py"));
  assert.match(await round(), /There is no file/);
  writeFileSync(join(folder, "echo.py"), solutionOf("echo/solution.py"));
  assert.match(await round(), /PASSED/);
});

test("--port wins over the variable PORT", { timeout: 120_000 }, async (t) => {
  const next = watch(t, folderWith({ "echo.js": ECHO }), "echo.js", { PORT: "none" }, ["--port", "0"]);
  assert.match(await next(/Waiting for the next save/), /PASSED/);
});

test("a save cancels the deep search", { timeout: 120_000 }, async (t) => {
  const folder = folderWith({ "echo.js": ECHO });
  const next = watch(t, folder, "echo.js", { SYNOD_DEPTH: "1000" });
  assert.match(await next(/running .*: 0 %|Waiting/), /0 %$/);
  writeFileSync(join(folder, "echo.js"), "oops(");
  const text = await next(/Waiting for the next save/);
  assert.match(text, /Echo: 0 of \d+ checks pass/);
  assert.doesNotMatch(text, /PASSED|passes .*\(deep\)/);
});
