// Folders of `synod init` for tests, and the programs that run in them.
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { after } from "node:test";
import { textOf } from "../../www/exercises/judge/format.js";

export const PROGRAM = resolve("www/package/synod.js");
/** SYNOD_PYTHONS can list further interpreters, as PATH lists folders. */
export const PYTHONS = process.env.SYNOD_PYTHONS?.split(delimiter) ?? ["python3"];
export const ENV = { ...process.env, PORT: "0", SYNOD_DEPTH: "0.02", NO_COLOR: "1" };

const root = realpathSync(mkdtempSync(join(tmpdir(), "synod-workspace-")));
after(() => rmSync(root, { recursive: true }));

/** The name has a space, which a printed command must survive. */
export const emptyFolder = () => mkdtempSync(join(root, "my work "));

export function runIn(cwd, command, args, { input = "", env = {} } = {}) {
  const options = { cwd, input, env: { ...ENV, ...env }, encoding: "utf8", maxBuffer: 1e8 };
  const { status, stdout, stderr, error } = spawnSync(command, args, options);
  if (error) throw error;
  return { status, stdout, text: stdout + stderr };
}

export const synod = (cwd, ...args) => runIn(cwd, process.execPath, [PROGRAM, ...args]);

/** @param {string} file such as `raft/classes.py` */
export const solutionOf = (file) => textOf(readFileSync(`www/content/exercises/${file}`, "utf8"), "solution");
