// Runs the commands of the README and the guides, in order, in an empty folder for each page. That folder has the
// checkout's examples, www, tools and dist. The language of a block decides what happens:
//
//     sh        each line runs, and must end with exit code 0. `cd` holds for the rest of the page
//     console   each line that begins with `$` runs, and must print the lines below it. A line `…` stands for any lines.
//               These blocks run on every page of the manual
//     js        the block runs in Node. A comment behind `console.log(…);` is the line that it must print
//
// A command inside a sentence must be the beginning of one in a block.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { PAGES, blocksOf, proseOf, read } from "../manual.js";
import { findProgram } from "../../relay/program.js";

const INSTALL = "tests/packages/install.test.js";

/** Commands that compile, install, watch or need pytest or Go. Each has a file that runs it, and words of that file. */
const RUN_ELSEWHERE = {
  "synod locks watch": ["tests/locks/slow/watch.spec.js", 'start("watch"'],
  "./build.sh serve": ["tests/tools/slow/serve-rust.test.js", "the draft is served first"],
  "./build.sh test": [".ci/run", "./build.sh test"],
  "./build.sh test wasm": ["tests/tools/test-suites.test.js", "CI runs all of Rust, wasm-pack"],
  'PATH="$HOME/.cache/synod/bin:$PATH" wasm-pack test --headless --chrome': [
    "tools/tests.js",
    '"wasm-pack", ["test", "--headless", "--chrome"]',
  ],
  "./build.sh build": ["tests/tools/slow/page-build.test.js", "the released addresses stay"],
  "./build.sh single": ["tests/site/slow/single.spec.js", "one file holds every page"],
  "./build.sh release npm": [INSTALL, 'run("./build.sh", ["release", "npm"]'],
  "SYNOD_PAGE=none cargo install --locked --path .": [INSTALL, "SYNOD_PAGE=none cargo install"],
  "cargo install --locked --path .": [INSTALL, "cargo installs synod from a checkout"],
  "cargo run --example own_protocol": [INSTALL, "cargo adds the library from git"],
  "cargo doc --open": ["tools/lint.js", '"doc"'],
  "npm install ./synod-*.tgz": [INSTALL, 'released(".tgz")'],
  "python3 -m synod grade paxos.py --watch": [
    "tests/grader/slow/workspace-grade.test.js",
    "--watch grades each save",
  ],
  "go test -v 2>&1 | tee out.log | synod check": [
    "tests/checker/slow/state-printers.test.js",
    "go test -v 2>&1 | tee out.log | synod check",
  ],
  "cargo test -- --nocapture --test-threads=1 2>&1 | tee out.log | synod check": [
    "tests/checker/slow/state-printers.test.js",
    "cargo test -- --nocapture --test-threads=1 2>&1 | tee out.log | synod check",
  ],
  "pytest -k test_paxos": ["tests/grader/slow/workspace-init.test.js", '"-k", "test_paxos"'],
};

const SERVER = /^(synod|\S+\.bin\/synod|node \S+synod\.js) (serve|relay|open)\b/;

/** A test uses only loopback, a free port and its own folder. It opens no browser, and a busy machine may take its time. */
const ADAPTATIONS = [
  ["0.0.0.0", "127.0.0.1"],
  [/ --port \d+/, ""],
  [SERVER, "$& --port 0"],
  [/^synod (serve|open)\b/, "$& --page dist"],
  [/^synod open\b/, "$& --no-browser"],
  [/ \/(?=var|backup)/g, " ./"],
  [/^synod test --challenge/, "synod test --shrink-limit 600 --challenge"],
];

/** The numbers that this command prints depend on the version of Python. */
const VARYING = /^synod test /;
/** How many runs and steps fit into a search's budget changes with each new move of its strategy. */
const SEARCH_COUNT = /\d[\d,]*(?= (?:runs reached|runs, [\d,]+ steps|steps, \d+ of))/g;
/** Blocks in these languages are data or excerpts. */
const NOT_RUN = ["json", "python", "go", "rust", "html"];
const HAS_VIRTUAL_TIME = process.platform === "linux" && process.arch === "x64";
/** A limit for a command that never ends, not for a busy machine. */
const HANG_MS = 900_000;
const DIST = resolve(process.env.SYNOD_DIST ?? "dist");

const program = await findProgram();
const GUIDES = PAGES.filter((page) => page === "README.md" || page.startsWith("docs/guides/"));

/** Returns each `command` of a block, with the `output` that the block shows. */
function commandsIn({ language, text }) {
  if (language === "sh") return text.split("\n").map((line) => ({ command: line.replace(/ +# .*/, "") }));
  if (language === "js") {
    const printed = [...text.matchAll(/^ *console\.log\(.*\); \/\/ (.*)$/gm)].map(([, line]) => line);
    return [{ command: "node --input-type=module", input: text, output: printed.join("\n") || undefined }];
  }
  if (language !== "console") return [];
  return text
    .split(/^\$ /m)
    .slice(1)
    .map((entry) => {
      const [command, ...lines] = entry.trimEnd().split("\n");
      return { command, output: lines.join("\n") || undefined };
    });
}

/** Of the other pages, only the blocks that show output are run. */
const commandsOf = (page) =>
  blocksOf(page)
    .filter(({ language }) => GUIDES.includes(page) || language === "console")
    .flatMap(commandsIn);

/** Makes a folder that looks like a built checkout with the program and the npm package installed. */
function prepare(t, commands) {
  const cwd = mkdtempSync(join(tmpdir(), "synod-manual-"));
  t.after(() => rmSync(cwd, { recursive: true }));
  const link = (target, path) => {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    symlinkSync(resolve(target), join(cwd, path));
  };
  link(program, "bin/synod");
  link(".", "node_modules/synod");
  mkdirSync(join(cwd, "node_modules/.bin"));
  writeFileSync(join(cwd, "node_modules/.bin/synod"), 'exec node www/package/synod.js "$@"', { mode: 0o755 });
  for (const folder of ["www", "tools", "examples"]) link(folder, folder);
  mkdirSync(join(cwd, "backup"));
  if (commands.some(({ command }) => / dist\b/.test(command)))
    cpSync(DIST, join(cwd, "dist"), { recursive: true });
  else link(DIST, "dist");
  const PATH = `${join(cwd, "bin")}:${process.env.PATH}`;
  const env = { ...process.env, PATH, XDG_DATA_HOME: cwd, NO_COLOR: "1", npm_config_offline: "true" };
  // The pages show the situations of a whole search. They search only Echo in JavaScript, which takes a second or two.
  return { cwd, env: { ...env, SYNOD_DEPTH: "1" }, signal: t.signal };
}

/** Starts a command in a process group of its own, so that a server ends with its shell. */
function start(command, { signal, ...place }) {
  const adapted = ADAPTATIONS.reduce((line, [from, to]) => line.replace(from, to), command);
  const child = spawn("sh", ["-c", adapted], { ...place, detached: true });
  const printed = { out: "", all: "" };
  child.stdout.setEncoding("utf8").on("data", (text) => (printed.out += text));
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (printed.all += text));
  const stop = () => child.exitCode ?? child.signalCode ?? process.kill(-child.pid, "SIGKILL");
  signal.addEventListener("abort", stop);
  const closed = once(child, "close").finally(() => signal.removeEventListener("abort", stop));
  return { child, printed, closed, stop };
}

/** A server must print its address, and respond there. */
async function serve(command, place) {
  const { child, printed, closed, stop } = start(command, place);
  for await (const line of createInterface({ input: child.stdout })) {
    const [, scheme, rest] = /(ws|http)(:\/\/127\.0\.0\.1:\S+)/.exec(line) ?? [];
    if (!scheme) continue;
    try {
      const response = await fetch(`http${rest}${scheme === "ws" ? ".relay/info" : ""}`);
      assert.match(await response.text(), scheme === "ws" ? /"protocol"/ : /<title>Synod/, command);
    } finally {
      stop();
      child.stdout.resume();
      await closed;
    }
    return;
  }
  await closed;
  assert.fail(`${command} has printed no address:\n${printed.all}`);
}

/** The lock service runs until the end of its page. Its clients find it through a variable. */
async function serveLocks(command, place, t) {
  const probes = [0, 1, 2].map(() => createServer().listen(0, "127.0.0.1"));
  await Promise.all(probes.map((probe) => once(probe, "listening")));
  place.env.SYNOD_LOCKS_NODES = probes.map((probe) => `127.0.0.1:${probe.address().port}`).join(",");
  await Promise.all(probes.map((probe) => once(probe.close(), "close")));
  t.after(start(command, place).stop);
}

/** Whether a command has printed what the page shows. A line `…` stands for any lines. */
function fits(shown, printed, isVarying) {
  const literal = (line) => line.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  const pattern = (line) => (isVarying ? literal(line).replaceAll(/ *\d+/g, " *\\d+") : literal(line));
  const [wanted, found] = [shown, printed].map((text) => text.replaceAll(SEARCH_COUNT, "N"));
  const lines = wanted.split("\n").map((line) => (line === "…" ? "(?:.*\n)*" : `${pattern(line)} *\n`));
  return new RegExp(`^${lines.join("")}$`).test(`${found.trimEnd()}\n`);
}

async function finish(command, input, place) {
  const { child, printed, closed } = start(command, place);
  child.stdin.end(input);
  const [code] = await closed;
  return { code, printed };
}

/** The results of `synod test`, which takes seconds. The README repeats such a command of a guide. */
const tested = new Map();

async function run({ command, input, output }, place) {
  const { code, printed } = tested.get(command) ?? (await finish(command, input, place));
  if (VARYING.test(command)) tested.set(command, { code, printed });
  const happened = `${command} has ended with code ${code}, and printed:\n${printed.all}`;
  // A command with a verdict ends with 1 if that is a violation, and with 3 if it is undecided. Its output shows which.
  assert.ok(code === 0 || ([1, 3].includes(code) && output), happened);
  if (output)
    assert.ok(fits(output, printed.out, VARYING.test(command)), `${happened}\nThe page shows:\n${output}`);
}

// The README comes last, because a guide also needs the files that its commands write.
for (const page of PAGES.toReversed()) {
  const commands = commandsOf(page).filter(({ command }) => !Object.hasOwn(RUN_ELSEWHERE, command));
  if (commands.length === 0) continue;
  const needsVirtualTime = commands.some(({ command }) => VARYING.test(command));
  const skip = needsVirtualTime && !HAS_VIRTUAL_TIME && "its output is that of virtual time";
  test(`the commands of ${page} work, and print what it shows`, { skip, timeout: HANG_MS }, async (t) => {
    const place = prepare(t, commands);
    for (const entry of commands) {
      const [, folder] = /^cd (\S+)$/.exec(entry.command) ?? [];
      if (folder) place.cwd = join(place.cwd, folder);
      else if (entry.command === "synod locks serve") await serveLocks(entry.command, place, t);
      else await (SERVER.test(entry.command) ? serve(entry.command, place) : run(entry, place));
    }
  });
}

test("each command that does not run here has its test, and shows no output", () => {
  const all = PAGES.flatMap(commandsOf);
  for (const [command, [file, words]] of Object.entries(RUN_ELSEWHERE)) {
    const uses = all.filter((entry) => entry.command === command);
    assert.ok(uses.length > 0, `no page has the command ${command}`);
    assert.ok(!uses.some(({ output }) => output), `nothing compares the output of ${command}`);
    assert.ok(read(file).includes(words), `${file} no longer has “${words}”, for ${command}`);
  }
});

test("no command of the README or a guide stands outside the blocks that are run", () => {
  const known = PAGES.flatMap(commandsOf).map(({ command }) => `${command} `);
  // `synod = …` is a line of Cargo.toml.
  const inSentence = /`((?:synod|npx|npm|node|cargo|\.\/build\.sh) [^`=][^`]*)`/g;
  const faults = GUIDES.flatMap((page) =>
    [
      ...blocksOf(page)
        .filter((block) => !NOT_RUN.includes(block.language) && commandsIn(block).length === 0)
        .map(({ text }) => `a block needs the language sh, console or js: ${text}`),
      ...(proseOf(page).match(/(?<=\n\n) {4}.*/g) ?? []).map((line) => `a block needs a fence: ${line}`),
      ...[...proseOf(page).matchAll(inSentence)]
        .filter(([, words]) => !known.some((command) => command.startsWith(`${words} `)))
        .map(([words]) => `no command that is run begins with ${words}`),
    ].map((fault) => `${page}: ${fault}`),
  );
  assert.deepEqual(faults, []);
});
