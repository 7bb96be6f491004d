// The printers in examples, each within a mock of a Raft from tests/checker/printers.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { blocksOf } from "../../project/manual.js";
import { findProgram } from "../../relay/program.js";

const folder = mkdtempSync(join(tmpdir(), "synod-printers-"));
after(() => rmSync(folder, { recursive: true }));
const program = await findProgram();

const rustc = (...args) => execFileSync("rustc", args, { cwd: folder });

// The labs declare this version of the language, which has no `any`.
const GO_MOD = "module mock\n\ngo 1.15\n";

const PRINTERS = {
  python: {
    extension: "py",
    command: ["python3", "mock.py"],
    build: () => cpSync("examples/state_printer.py", join(folder, "state_printer.py")),
    struct: { key: "k", kind: "put" },
  },
  go: {
    extension: "go",
    command: [join(folder, "mock")],
    skip: spawnSync("go", ["version"]).status !== 0 && "it needs Go",
    build() {
      const printer = readFileSync("examples/state_printer.go", "utf8");
      writeFileSync(join(folder, "state_printer.go"), printer.replace(/^package raft$/m, "package main"));
      writeFileSync(join(folder, "go.mod"), GO_MOD);
      execFileSync("go", ["build"], { cwd: folder });
    },
    struct: { Key: "k" },
  },
  rust: {
    extension: "rs",
    command: [join(folder, "mock-rs")],
    build() {
      cpSync("examples/state_printer.rs", join(folder, "state_printer.rs"));
      rustc("--edition=2024", "mock.rs", "-o", "mock-rs");
      // Some courses still use this edition.
      writeFileSync(join(folder, "old.rs"), "#![allow(unused)] mod state_printer;");
      rustc("--edition=2018", "--crate-type=lib", "--emit=metadata", "old.rs");
    },
    // Rust's library cannot read JSON.
    encode: ({ starts, node, term, role, vote, commit, snapshot, log }) =>
      [starts, node, term, role, vote, commit, snapshot, ...log.flat()].join("\t"),
  },
};

const parse = (text) => text.trimEnd().split("\n").map(JSON.parse);

function check(log) {
  const { stdout, stderr } = spawnSync(program, ["check", "--json", "-"], { input: log, encoding: "utf8" });
  assert.equal(stderr, "");
  return JSON.parse(stdout).raft;
}

const START = { node: 0, term: 1, role: "follower", vote: -1, commit: 0, snapshot: 0, log: [] };

/** One node does all that a Raft with bugs can do to its log. */
function randomStates(count, hasOnlyTexts) {
  let seed = 1;
  const below = (end) => (seed = (seed * 48271) % 2147483647) % end;
  const entry = () => [
    1 + below(2),
    [below(2), `x${below(2)}`, [1, 1 + below(2)]][hasOnlyTexts ? 1 : below(3)],
  ];
  const append = ({ log }) => ({ log: [...log, ...Array.from({ length: 1 + below(4) }, entry)] });
  const changes = [
    append,
    append,
    () => ({}),
    () => ({ starts: true }),
    () => ({ term: 1 + below(3), role: ["follower", "candidate", "leader"][below(3)] }),
    () => ({ vote: below(3) - 1, commit: below(3) }),
    ({ log }) => ({ log: log.slice(0, below(log.length + 1)) }),
    ({ log }) => ({ log: log.length ? log.with(below(log.length), entry()) : log }),
    ({ log, snapshot }, count = below(6)) => ({ snapshot: snapshot + count, log: log.slice(count) }),
    ({ snapshot }) => ({ snapshot: below(2) * below(snapshot + 1) }),
  ];
  const states = [{ ...START, starts: true }];
  while (states.length < count) {
    const last = { ...states.at(-1), starts: false };
    states.push({ ...last, ...changes[below(changes.length)](last) });
  }
  return states;
}

/** Makes whole states of one node's lines, as docs/reference/raft-log.md defines `from` and `snapshot`. */
function wholeStates(lines) {
  let last = { snapshot: 0, log: [] };
  return lines.map(({ node, term, role, vote, commit, snapshot, from, log, boot }) => {
    snapshot ??= from ? last.snapshot : 0;
    const kept = from ? last.log.slice(snapshot - last.snapshot, from - 1 - last.snapshot) : [];
    const starts = boot !== last.boot;
    const state = { node, term, role, vote, commit, snapshot, log: [...kept, ...log], starts };
    last = { ...state, boot };
    return state;
  });
}

for (const [language, { extension, command, build, skip, struct, encode = JSON.stringify }] of Object.entries(
  PRINTERS,
))
  describe(`the printer for ${language}`, { skip }, () => {
    const mock = `tests/checker/printers/mock.${extension}`;
    before(() => {
      cpSync(mock, join(folder, `mock.${extension}`));
      build();
    });

    function print(scene, states = []) {
      const options = {
        cwd: folder,
        input: states.map((it) => `${encode(it)}\n`).join(""),
        encoding: "utf8",
      };
      const { status, stdout, stderr } = spawnSync(command[0], [...command.slice(1), scene], options);
      assert.equal(status, 0, stderr);
      return stdout + stderr;
    }

    test("the guide, the file's instructions and the mock have the same call", () => {
      const bare = (code) => code.replaceAll(/\/\/!?|\s/g, "");
      const { text } = blocksOf("docs/guides/check-your-raft.md").find((it) => it.language === language);
      for (const file of [mock, `examples/state_printer.${extension}`])
        assert.ok(bare(readFileSync(file, "utf8")).includes(bare(text)), file);
    });

    test("the lines add up to each state that differs from the one before", () => {
      const states = randomStates(2000, language === "rust");
      const text = (state) => JSON.stringify({ ...state, starts: false });
      const changed = states.filter((state, at) => state.starts || text(state) !== text(states[at - 1]));
      assert.deepEqual(wholeStates(parse(print("states", states))), changed);
    });

    test("the check follows cuts, snapshots and restarts, and finds a command that changes in place", () => {
      const [a, b, c, lost] = [[1, "a"], [2, "b"], [2, "c"], [1, "lost"]]; // prettier-ignore
      const changes = [
        { node: 0, starts: true, vote: 0, role: "leader" },
        { node: 1, starts: true, vote: 0, log: [a] },
        { node: 2, starts: true },
        { node: 0, log: [a, lost], commit: 1 },
        { node: 1, term: 2, vote: 1, role: "candidate" },
        { node: 0, term: 2, vote: -1, role: "follower" },
        { node: 2, term: 2, vote: 1 },
        { node: 1, role: "leader", log: [a, b, c] },
        { node: 0, log: [a, b, c] },
        { node: 1, commit: 3, snapshot: 1, log: [b, c] },
        { node: 2, commit: 1, snapshot: 1 },
        { node: 2, log: [b, c] },
        { node: 2, starts: true },
        { node: 0, log: [a, c, c] },
      ];
      const nodes = [START, START, START];
      const states = changes.map((it) => (nodes[it.node] = { ...nodes[it.node], starts: false, ...it }));
      const log = print("states", states);
      const counts = parse(log).map(({ log }) => log.length);
      assert.deepEqual(counts, [0, 1, 0, 2, 0, 0, 0, 2, 2, 0, 0, 2, 2, 2]);
      assert.equal(check(print("states", states.slice(0, -1))).verdict, "yes");
      const { findings } = check(log);
      assert.ok(findings.some(({ rule }) => rule === "log-matching"));
      assert.ok(findings.every(({ line }) => line === states.length));
    });

    test("a long change fits into one write to a pipe, and keeps its newest commands", () => {
      const log = Array.from({ length: 1000 }, (_, at) => [10, `command ${at}`]);
      const text = print("states", [{ ...START, starts: true, log }]);
      assert.ok(Buffer.byteLength(text) <= 4096);
      const [line] = parse(text);
      assert.deepEqual([line.log.length, line.log[0], line.log.at(-1)], [1000, 10, log.at(-1)]);
      assert.ok(Math.abs(line.ms - Date.now()) < 3_600_000);
    });

    test("`at` gives way to the terms, so it never makes a line too long", () => {
      const logs = Array.from({ length: 100 }, (_, more) => Array(1900 + more).fill([1, "x"]));
      const lines = print(
        "states",
        logs.map((log) => ({ ...START, starts: true, log })),
      ).split(/(?<=\n)/);
      const placed = lines.filter((line) => JSON.parse(line).at);
      assert.ok(placed.length > 0 && placed.length < lines.length);
      assert.ok(placed.every((line) => line.length <= 4096));
    });

    test("`at` names the protocol's function and no wrapper, or is left out", () => {
      const marked = readFileSync(mock, "utf8")
        .split("\n")
        .flatMap((line, k) => {
          const name = line.match(/(?:\/\/|#) at (\w+)/)?.[1];
          return name ? `${name} mock.${extension}:${k + 1}` : [];
        });
      const places = parse(print("places")).map(({ at }) => at);
      if (language === "go") assert.match(places.shift(), /^start mock\.go:\d+$/);
      assert.deepEqual(places, language === "rust" ? marked : [...marked, undefined]);
    });

    if (language === "rust")
      test("a command is its short `Debug` text, or is left out", () => {
        const [put, none, long] = parse(print("commands"));
        assert.deepEqual([put.node, put.vote], ["127.0.0.1:80", "127.0.0.1:80"]);
        assert.deepEqual([put.log, none.log], [[[1, String.raw`Put { key: "a\n\"b\"" }`]], [1]]);
        assert.match(long.log[0][1], /^é+\.\.\.\w{8}$/);
        assert.notEqual(long.log[0][1], long.log[1][1]);
      });
    else
      test("a command is short and the same on each node, or is left out", () => {
        const text = print("commands");
        const [leader, follower, ...others] = parse(text);
        assert.deepEqual([follower.log, others], [leader.log, []]);
        assert.ok(text.length < 2000 && text.includes("[1,9223372036854775807]"));
        assert.deepEqual(leader.log.slice(1, 5), [[1, 'a\n"b"'], 1, 1, [1, struct]]);
        const [[, one], [, other], ...unprintable] = leader.log.slice(6);
        assert.match(one, /^é+\.\.\.\w{8}$/);
        assert.notEqual(one, other);
        assert.deepEqual(new Set(unprintable), new Set([1]));
        assert.deepEqual(check(text).findings, []);
      });

    if (language === "rust")
      test("a newtype is its number, and a term without a number is never printed", () => {
        const [{ node, term, vote, commit, applied, group, log }] = parse(print("newtypes"));
        assert.deepEqual([node, term, vote, commit, applied, log], [1, 3, 2, 1, 0, [3]]);
        assert.equal(group, "Pair(1, 2)");
        const { status, stderr } = spawnSync(command[0], ["no-number"], { encoding: "utf8" });
        assert.ok(status !== 0 && !stderr.includes('"log"'));
        assert.match(stderr, /`term` is \(1, 2\)\. Pass its number/);
      });

    test("a stopped node does not print", () => {
      const states = parse(print("stop")).map(({ term, vote }) => `${term} ${vote}`);
      assert.deepEqual(states, ["1 null", "2 null"]);
    });

    if (language === "go")
      test("the guide's pipe gives each test its verdict", () => {
        cpSync("tests/checker/printers/mock_test.go", join(folder, "mock_test.go"));
        const pipe = 'synod() { "$0" "$@"; }; go test -v 2>&1 | tee out.log | synod check';
        const { status, stdout } = spawnSync("sh", ["-c", pipe, program], { cwd: folder, encoding: "utf8" });
        assert.equal(status, 3, stdout);
        assert.match(stdout, /^TestFails3B[^]*no agreement[^]*passes[^]*^2 runs: 1 failed/m);
      });

    if (language === "go")
      test("the guide's first step compiles in a Raft that had a sync.Mutex", () => {
        const guide = "docs/guides/check-your-raft.md";
        assert.match(readFileSync(guide, "utf8"), /Remove the import of `sync`/);
        const lab = mkdtempSync(join(folder, "lab-"));
        const raft = `package raft
          const (Follower = iota; Candidate; Leader)
          type Raft struct {
            mu stateLock
            role, votedFor int
            currentTerm, commitIndex, lastApplied, lastIncludedIndex uint64
            log []struct { Term uint64; Command []byte }
          }
          func Make(peers []int, me int) *Raft {
            rf := &Raft{}
            ${blocksOf(guide).find((it) => it.language === "go").text}
            return rf
          }`;
        writeFileSync(join(lab, "raft.go"), raft);
        writeFileSync(join(lab, "go.mod"), GO_MOD);
        cpSync("examples/state_printer.go", join(lab, "state_printer.go"));
        execFileSync("go", ["vet"], { cwd: lab });
      });

    if (language === "rust")
      test("the guide's pipe gives each test its verdict", () => {
        rustc("--edition=2024", "--test", "mock.rs", "-o", "mock-tests");
        // Cargo hands the arguments behind `--` to the program with the tests.
        const programs = 'synod() { "$0" "$@"; }; cargo() { shift 2; ./mock-tests "$@"; }';
        const pipe = "cargo test -- --nocapture --test-threads=1 2>&1 | tee out.log | synod check";
        const options = { cwd: folder, encoding: "utf8" };
        const { status, stdout } = spawnSync("sh", ["-c", `${programs}; ${pipe}`, program], options);
        assert.equal(status, 3, stdout);
        assert.match(stdout, /^2 runs: 1 failed/m);
      });

    if (language === "python")
      test("roles and names may be enums or addresses, and the log is whole again after `down`", () => {
        const states = parse(print("names")).map((it) => `${it.node} ${it.role} ${it.vote} ${it.log}`);
        const expected = ["host:1 candidate host:1 1,x", "host:1 down host:1 ", "host:1 precandidate 2 1,x"];
        assert.deepEqual(states, expected);
      });
  });
