// Builds the program, and runs benches/lock-service with it. That compares with the `etcd` in PATH, if there is one.
// If SYNOD_OTHER names another `synod`, such as the last release, it compares with that instead.
import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { buildProgram } from "../tools/program.js";

process.env.SYNOD_PAGE = "none";
const program = process.env.SYNOD_PROGRAM ?? (await buildProgram(["build", "--release", "--bin", "synod"]));
// The temporary folder may be in memory, where a sync costs nothing.
const folder = resolve(program, `../lock-bench-${process.pid}`);
const manifest = ["--manifest-path", "benches/lock-service/Cargo.toml"];
const other = process.env.SYNOD_OTHER ?? [];
execFileSync("cargo", ["run", "--quiet", "--release", ...manifest, "--", program, folder].concat(other), {
  stdio: "inherit",
});
