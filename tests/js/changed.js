// Tells which files are new or changed since the last commit, so that a sample can include what an author works on.

import { spawnSync } from "node:child_process";

const args = ["--no-optional-locks", "status", "--porcelain", "--untracked-files=all", "www/content"];
/** Without Git, nothing counts as changed. */
const status = spawnSync("git", args, { encoding: "utf8" }).stdout ?? "";

/** @param {string} path of a file or a folder in www/content */
export const isChanged = (path) => status.includes(path.replaceAll("\\", "/"));
