// Tells which files are new or changed since the last commit, so that a sample can include what an author works on.

import { spawnSync } from "node:child_process";

const git = (...args) => spawnSync("git", ["--no-optional-locks", ...args], { encoding: "utf8" });
/** Without Git or without a commit, as in CI's copy, nothing counts as changed. */
const hasCommit = git("rev-parse", "--verify", "HEAD").status === 0;
const status = hasCommit ? git("status", "--porcelain", "--untracked-files=all", "www/content").stdout : "";

/** @param {string} path of a file or a folder in www/content */
export const isChanged = (path) => status.includes(path.replaceAll("\\", "/"));
