#!/usr/bin/env node
// The npm package's program: serves the page, analyses positions, helps to solve and grade exercises, or names a page's relay.
// The native program has the other commands: docs/reference/commands.md.
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { version } from "../system/files.js";
import { servePage } from "../exercises/workspace/links.js";
import { quoted } from "../exercises/workspace/options.js";
import { storeIn } from "../exercises/workspace/store.js";
import { built } from "./built.js";
import { setRelay } from "./set-relay.js";

const NATIVE = "check test run hunt merge node locks list open relay rooms completions notices".split(" ");
const GET_NATIVE = `To get the native program, run "cargo install --locked --path ." in a checkout of Synod, or unpack it from a release.`;

const USAGE = `Usage: synod [serve] [--port PORT]
       synod analyse raft|paxos|kv FILE [options]
       synod init FOLDER [options]
       synod grade FILE|FOLDER [options]
       synod set-relay FOLDER ADDRESS|none
The native program of the same name has further commands: ${NATIVE.join(", ")}.
${GET_NATIVE}`;

const NO_RELAY = "The npm package has no relay.";

const IN_PAGE = `Or run "npx synod serve", and drop your file on the page: a history on #/histories, the log of a Raft on #/raft-log, a recording on #/recording.`;

/** Says how to run the user's command with the native program. @param {string} reason @param {string[]} words */
function needsNative(reason, words) {
  const command = `  synod ${words.map(quoted).join(" ")}`;
  const inPage = ["check", "open"].includes(words[0]) ? [IN_PAGE] : [];
  return new Error([`${reason} ${GET_NATIVE}`, "Then run, without npx:", command, ...inPage].join("\n"));
}

async function serve() {
  const { values, positionals } = parseArgs({ options: { port: { type: "string" } }, strict: false });
  const { port = process.env.PORT || "8080", ...unknown } = values;
  const [command] = positionals;
  const words = process.argv.slice(2);
  if (command === "relay" || "share" in unknown)
    throw needsNative(NO_RELAY, ["serve", "relay"].includes(words[0]) ? words : ["serve", ...words]);
  if (NATIVE.includes(command))
    throw needsNative(`"${command}" is a command of the native program, not of the npm package.`, words);
  if (!["", "serve"].includes(positionals.join(" ")) || Object.keys(unknown).length > 0)
    throw new Error(USAGE);
  process.env.PORT = String(port);
  const address = await servePage(fileURLToPath(built("../../dist/")), storeIn("."));
  if (Number(port) !== 0 && !address.endsWith(`:${Number(port)}/`))
    console.error(
      `Port ${port} is taken. Browsers keep saved texts for each address: those saved at that port stay there.`,
    );
  console.log(`Synod is at ${address}`);
}

async function grade() {
  built("../pkg/");
  const { gradeFileOrFolder } = await import("../exercises/workspace/grade.js");
  process.exitCode = await gradeFileOrFolder(process.argv.slice(3));
}

async function analyse() {
  const { analyseCommand } = await import("./analyse.js");
  process.exitCode = await analyseCommand(process.argv.slice(3));
}

async function init() {
  const { initCommand } = await import("../exercises/workspace/init.js");
  process.exitCode = await initCommand(process.argv.slice(3));
}

/** @param {string[]} args */
function configure(args) {
  if (args[0] === "--help") return console.log(USAGE);
  if (args.length !== 2) throw new Error(USAGE);
  const [folder, address] = args;
  const url = setRelay(folder, address);
  console.log(`The page in ${folder} now names ${url ? `the relay ${url}` : "no relay"}`);
  if (url) console.log("Start that relay with --allow-origin and the site of the page.");
  if (url?.startsWith("ws:")) console.error("This relay has no TLS, so a page on HTTPS cannot reach it.");
}

try {
  if (process.argv[2] === "grade") await grade();
  else if (/^analy[sz]e$/.test(process.argv[2])) await analyse();
  else if (process.argv[2] === "init") await init();
  else if (/^(help|--help|-h)$/.test(process.argv[2])) console.log(USAGE);
  else if (/^(--version|-V)$/.test(process.argv[2])) console.log(`synod ${version()} (npm package)`);
  else if (process.argv[2] === "set-relay") configure(process.argv.slice(3));
  else await serve();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
}
