// Refuses a Node that is too old. npm only warns about `engines`.
import { join } from "node:path";
import { ROOT, readJson } from "./files.js";
import { Failure } from "./script.js";

/** An older Node lacks built-ins that the web app has, so the grader would fail correct code. */
export function needNode() {
  const least = Number(readJson(join(ROOT, "package.json")).engines.node.replace(">=", ""));
  if (parseInt(process.versions.node, 10) < least)
    throw new Failure(
      `Node ${least} or later is needed; found: v${process.versions.node}. Install it (https://nodejs.org), then run this again.`,
    );
}
