#!/usr/bin/env node
// `npx synod`: serves the page, or grades exercises. The other commands are those of the native program: docs/COMMANDS.md.
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { serveFolder } from "../../tools/serve.js";
import { built } from "./built.js";

const USAGE = `usage: synod [serve] [--port PORT]
       synod grade FOLDER [options]
The other commands are in the native program: cargo install --git URL synod`;

async function serve() {
  const { values, positionals } = parseArgs({ options: { port: { type: "string" } }, strict: false });
  const { port = process.env.PORT || "8080", ...unknown } = values;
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

try {
  await (process.argv[2] === "grade" ? grade() : serve());
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
}
