#!/usr/bin/env node
// The npm package's program: serves the page, analyses positions, helps to solve and grade exercises, or names a page's relay.
// The native CLI has the other commands: docs/reference/commands.md.
import { fileURLToPath } from "node:url";
import { Command, CommanderError, InvalidArgumentError, Option } from "commander";
import { DEADLINE_SECONDS, WORK_SECONDS } from "../exercises/grader/limits.js";
import { servePage } from "../exercises/workspace/links.js";
import { quoted } from "../exercises/workspace/options.js";
import { storeIn } from "../exercises/workspace/store.js";
import { escapeControls } from "../lib/text.js";
import { version } from "../system/files.js";
import { needNode } from "../system/node-version.js";
import { built } from "./built.js";
import { setRelay } from "./set-relay.js";

const NATIVE = "check test run hunt merge node locks list open relay rooms completions notices".split(" ");
const GET_NATIVE = `To get the native CLI, run "cargo install --locked --path ." in a checkout of Synod, or unpack it from a release.`;
const IN_PAGE = `Or run "npx synod serve", and drop your file on the web app: a history on #/histories, the log of a Raft on #/raft-log, a recording on #/recording.`;
const SUBMISSIONS = `FOLDER can also be a zip or tar archive, such as the download of Moodle or Canvas. Each file, folder or archive in it belongs to one student: an exported .json file, or .py, .ipynb and .js files.`;
/** The largest value of `--jobs`, `--timeout` and `--deadline`. */
const NUMBER_MAX = 100_000;

const words = process.argv.slice(2);
if (words.length === 0 || /^--(port|share)\b/.test(words[0])) words.unshift("serve");

/** Says how to run the user's command with the native CLI. */
function needsNative() {
  const reason = ["serve", "relay"].includes(words[0])
    ? "The npm package has no relay."
    : `"${words[0]}" is a command of the native CLI, not of the npm package.`;
  const command = `  synod ${words.map(quoted).join(" ")}`;
  const inPage = ["check", "open"].includes(words[0]) ? [IN_PAGE] : [];
  return new Error([`${reason} ${GET_NATIVE}`, "Then run, without npx:", command, ...inPage].join("\n"));
}

/** @param {{ port?: number, share?: boolean }} options */
async function serve(options) {
  if (options.share) throw needsNative();
  process.env.PORT = String(options.port ?? (process.env.PORT || 8080));
  const port = Number(process.env.PORT);
  const address = await servePage(fileURLToPath(built("../../dist/")), storeIn("."));
  if (port !== 0 && !address.endsWith(`:${port}/`))
    console.error(
      `Port ${port} is taken. Browsers keep saved texts for each address: those saved at that port stay there.`,
    );
  console.log(`Synod is at ${address}`);
}

/** @param {string} folder @param {string} address */
function nameRelay(folder, address) {
  const url = setRelay(folder, address);
  console.log(`The web app in ${folder} now names ${url ? `the relay ${url}` : "no relay"}`);
  if (url) console.log("Start that relay with --allow-origin and the site of the web app.");
  if (url?.startsWith("ws:")) console.error("This relay has no TLS, so a page on HTTPS cannot reach it.");
}

/** @param {number} min @param {number} max */
const wholeNumber = (min, max) => (/** @type {string} */ text) => {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new InvalidArgumentError(`It needs a whole number from ${min} to ${max}.`);
};
const [count, port] = [wholeNumber(1, NUMBER_MAX), wholeNumber(0, 65535)];
const several = (/** @type {string} */ value, /** @type {string[]} */ earlier = []) => [...earlier, value];

const program = new Command("synod")
  .version(`synod ${version()} (npm package)`)
  .addHelpText("after", `\nThe native CLI has further commands: ${NATIVE.join(", ")}.\n${GET_NATIVE}`)
  .showHelpAfterError("Add --help to see what it takes.")
  .configureOutput({ outputError: (text, write) => write(text.replaceAll(/.+/g, escapeControls)) })
  .exitOverride()
  .hook("preAction", (_, command) => {
    // In `--csv --json`, the second option would count as the name of a file.
    const [name] = Object.entries(command.opts()).find(([, value]) => /^--\w/.test(value)) ?? [];
    if (name) command.error(`error: option '--${name}' has no value`);
  });

program
  .command("serve")
  .description("Serves the web app on this computer. This is the default command.")
  .option("--port <PORT>", "by default, 8080 or the next free one", port)
  .addOption(new Option("--share").hideHelp())
  .action(serve);

program
  .command("analyse <PROTOCOL> <FILE>")
  .alias("analyze")
  .description("Analyses a position of raft, paxos or kv.")
  .option("--json", "prints the answers as JSON")
  .option("--reading <NUMBER>", "chooses among the readings of a doubtful text")
  .option("--runs <FOLDER>", "writes the run behind each answer as a scenario")
  .addOption(new Option("--run <ID>", "prints only this answer's scenario").conflicts(["json", "runs"]))
  .action(async (protocol, file, options) => {
    const { analyseCommand } = await import("./analyse.js");
    process.exitCode = await analyseCommand(protocol, file, options);
  });

program
  .command("init <FOLDER>")
  .description("Writes the starters in Python, the typed module synod, and tests. It replaces no file.")
  .option("--from <FILE>", "writes your code from an export of the web app, in place of starters")
  .option("--handlers", "writes starters with handlers, in place of classes")
  .option("--exercise <ID>", "writes only this starter; can be given several times", several)
  .action(async (folder, options) => {
    const { initCommand } = await import("../exercises/workspace/init.js");
    await initCommand(folder, options);
  });

program
  .command("grade [FOLDER]")
  .summary("Grades a class's exercises, or checks one file.")
  .description(SUBMISSIONS)
  .option("--exercise <ID>", "grades only this exercise; can be given several times", several)
  .option("--exercises <FOLDER>", "adds your own exercises")
  .option("--layout <KIND>", "student, plain, groups, moodle, canvas, or class for any but the first")
  .option("--csv <FILE>", "also writes the table as CSV")
  .option("--json", "prints each submission with its checks as JSON, in place of the table")
  .option("--gradescope <FILE>", "takes FOLDER as one student's, and writes Gradescope's results.json")
  .option(
    "--deadline <SECONDS>",
    `with Gradescope, the limit for all; by default, ${DEADLINE_SECONDS}`,
    count,
  )
  .option("--autograder <FILE>", "takes no FOLDER, and writes the zip for Gradescope, with the other options")
  .option("--jobs <NUMBER>", "submissions at once; by default one for each core, with Gradescope one", count)
  .option("--timeout <SECONDS>", `the time limit for one submission; by default, ${WORK_SECONDS}`, count)
  .optionsGroup("With one .py, .ipynb or .js file in place of FOLDER, it prints each failure, and takes:")
  .option("--watch", "checks the file on each save, and serves the links to failing runs")
  .option("--port <PORT>", "with --watch, serves at this port; by default, 8080 or the next free one", port)
  .option("--check <NAME>", "runs only the check with this in its name; can be given several times", several)
  .option("--list", "lists the task, its checks and its requirements, and runs nothing")
  .option("--page <ADDRESS>", "lets links name the web app at this address, such as that of your course")
  .option("--for-tests", "prints each check with its whole failure as JSON, for a runner such as pytest")
  .action(async (path, options) => {
    built("../pkg/");
    const { gradeFileOrFolder } = await import("../exercises/workspace/grade.js");
    process.exitCode = await gradeFileOrFolder(path, options);
  });

program
  .command("set-relay <FOLDER> <ADDRESS>")
  .description("Names the relay of a built web app. The address none removes it.")
  .action(nameRelay);

try {
  needNode();
  if (NATIVE.includes(words[0])) throw needsNative();
  await program.parseAsync(words, { from: "user" });
} catch (error) {
  // Commander has printed its own message, or the help.
  if (error instanceof CommanderError) process.exitCode = error.exitCode && 2;
  else {
    console.error(error instanceof Error ? error.message : error);
    process.exitCode = 2;
  }
}
