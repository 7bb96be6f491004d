#!/usr/bin/env node
// `npx synod`: serves the page, grades exercises, or names a page's relay. The native program has the other commands: docs/reference/commands.md.
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { serveFolder } from "../../tools/serve.js";
import { built } from "./built.js";
import { setRelay } from "./set-relay.js";

const USAGE = `usage: synod [serve] [--port PORT]
       synod grade FOLDER [options]
       synod set-relay FOLDER ADDRESS|none
The other commands are in the native program: cargo install --git URL synod`;

const NO_RELAY = `The npm package has no relay. Install the native program: cargo install --git URL synod
Then run "synod serve --share" or "synod relay", without npx.`;

async function serve() {
  const { values, positionals } = parseArgs({ options: { port: { type: "string" } }, strict: false });
  const { port = process.env.PORT || "8080", ...unknown } = values;
  if (positionals[0] === "relay" || "share" in unknown) throw new Error(NO_RELAY);
  if (!["", "serve"].includes(positionals.join(" ")) || Object.keys(unknown).length > 0)
    throw new Error(USAGE);
  process.env.PORT = String(port);
  const address = await serveFolder(fileURLToPath(built("../../dist/")));
  if (Number(port) !== 0 && !address.endsWith(`:${Number(port)}/`))
    console.error(
      `Port ${port} is taken. Browsers keep saved texts for each address: those saved at that port stay there.`,
    );
  console.log(`Synod is at ${address}`);
}

async function grade() {
  built("../pkg/");
  const { gradeCommand } = await import("../../tools/grade/command.js");
  process.exitCode = await gradeCommand(process.argv.slice(3));
}

/** @param {string[]} args */
function configure(args) {
  if (args.length !== 2) throw new Error(USAGE);
  const [folder, address] = args;
  const url = setRelay(folder, address);
  console.log(`The page in ${folder} now names ${url ? `the relay ${url}` : "no relay"}`);
  if (url) console.log("Start that relay with --allow-origin and the site of the page.");
  if (url?.startsWith("ws:")) console.error("This relay has no TLS, so a page on HTTPS cannot reach it.");
}

try {
  if (process.argv[2] === "grade") await grade();
  else if (process.argv[2] === "set-relay") configure(process.argv.slice(3));
  else await serve();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
}
