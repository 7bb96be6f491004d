// What a script needs to start and to fail.
import { readFileSync } from "node:fs";

/** An error that the user can fix. It is printed without a stack trace. */
export class Failure extends Error {}

/** npm only warns about `engines`. An older Node lacks built-ins that the web app has, so the grader would fail correct code. */
export function needNode() {
  const { engines } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8"));
  const least = Number(engines.node.replace(">=", ""));
  if (parseInt(process.versions.node, 10) < least)
    throw new Failure(
      `Node ${least} or later is needed; found: v${process.versions.node}. Install it (https://nodejs.org), then run this again.`,
    );
}
