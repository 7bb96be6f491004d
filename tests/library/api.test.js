// Code that was written against the crates of a release still compiles and runs.
//
// The compiler gets the libraries that the default suite has built, so this file builds no dependency again.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import test from "node:test";
import { gunzipSync } from "node:zlib";
import { CRATES as PUBLISHED } from "../../tools/crates.js";
import { METADATA, cargo } from "./cargo.js";

const RELEASES = "tests/data/released";
const OUTPUT = join(METADATA.target_directory, "tmp", "released-api");

/** The crates whose types occur in the API. */
const DEPENDENCIES = ["axum", "clap", "schemars", "serde", "serde_json"];

const FEATURES = {
  synod: "default runs parts paxos raft pbft kv locks sequence custom text check hunt position cli".split(
    " ",
  ),
  "synod-check": ["gzip", "schemas"],
  "synod-types": ["schemas"],
};

const artifacts = cargo("test", "--test", "cli", "--no-run", "--message-format=json-render-diagnostics")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line))
  .filter(({ reason }) => reason === "compiler-artifact");

/** Returns the compiler's arguments that make a library available. @param {string} crate */
function linkTo(crate) {
  const name = crate.replaceAll("-", "_");
  const isLibrary = ({ target }) =>
    target.name === name && ["lib", "rlib", "proc-macro"].includes(target.kind[0]);
  const built = artifacts.filter(isLibrary);
  assert.equal(built.length, 1, `the native tests must build ${crate} once`);
  const [file] = built[0].filenames;
  return ["--extern", `${name}=${file}`, "-L", `dependency=${dirname(file)}`];
}

/** Compiles a file as a crate outside the workspace. @param {string} file @param {string[]} args */
function compile(file, ...args) {
  const libraries = [...PUBLISHED, ...DEPENDENCIES].flatMap(linkTo);
  const all = [file, "--edition=2024", "--out-dir", OUTPUT, "--error-format=short", ...libraries, ...args];
  const { status, stderr, error } = spawnSync("rustc", all, { encoding: "utf8", maxBuffer: Infinity });
  const lines = readFileSync(file, "utf8").split("\n");
  const withCode = (message, number) => `${message}\n    ${lines[number - 1]}`;
  assert.ok(status === 0, String(error ?? stderr.replaceAll(/^.*?\.rs:(\d+):.*$/gm, withCode)));
}

mkdirSync(OUTPUT, { recursive: true });

test("each public item of each release exists with its types, and no exhaustive type or trait has grown", () => {
  const listings = readdirSync(RELEASES)
    .map((release) => join(RELEASES, release, "api.rs.gz"))
    .filter(existsSync);
  // Most lines are the same in all releases.
  const lines = new Set(listings.flatMap((file) => gunzipSync(readFileSync(file)).toString().split("\n")));
  for (const crate of [
    "synod",
    "synod_check",
    "synod_harness",
    "synod_relay",
    "synod_supervisor",
    "synod_types",
  ])
    assert.ok(
      [...lines].some((line) => line.startsWith(`use ${crate}::`)),
      `no listing has ${crate}`,
    );
  const file = join(OUTPUT, "listing.rs");
  writeFileSync(file, [...lines].join("\n"));
  compile(file, "--crate-type=lib", "--emit=metadata");
});

test("a program written against 27b35a5c runs", () => {
  compile(join(RELEASES, "27b35a5c", "uses-library.rs"));
  const { stdout, stderr } = spawnSync(join(OUTPUT, "uses-library"), { encoding: "utf8" });
  assert.equal(stdout, "ok\n", stderr);
});

test("each released feature exists", () => {
  for (const [crate, released] of Object.entries(FEATURES)) {
    const { features } = METADATA.packages.find(({ name }) => name === crate);
    for (const feature of released) assert.ok(feature in features, `${crate}: ${feature}`);
  }
});
