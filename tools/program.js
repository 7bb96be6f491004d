// Builds the program `synod` for the tests and benchmarks that run it.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { Failure } from "../www/system/script.js";

/** With these arguments cargo reuses the build of `cargo test`. */
export const FOR_TESTS = ["test", "--test", "cli", "--no-run"];

/**
 * Returns the path of the program. Waits while another cargo uses the target folder.
 * @param {string[]} [args] cargo's arguments
 * @returns {Promise<string>}
 */
export async function buildProgram(args = FOR_TESTS) {
  const all = [...args, "--quiet", "--message-format=json-render-diagnostics"];
  const { stdout } = await promisify(execFile)("cargo", all, { maxBuffer: 2 ** 28 }).catch((error) => {
    throw new Failure(`The program synod could not be built.\n${error.message}`);
  });
  const messages = stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  return messages.find(({ target }) => target?.name === "synod" && target.kind.includes("bin")).executable;
}
