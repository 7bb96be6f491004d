// Builds the program, and runs benches/lock-service with it. That compares with the `etcd` in PATH, if there is one.
import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { buildProgram } from "../tools/program.js";

process.env.SYNOD_PAGE = "none";
const program = process.env.SYNOD_PROGRAM ?? (await buildProgram(["build", "--release", "--bin", "synod"]));
// The temporary folder may be in memory, where a sync costs nothing.
const folder = resolve(program, `../lock-bench-${process.pid}`);
const manifest = ["--manifest-path", "benches/lock-service/Cargo.toml"];
execFileSync("cargo", ["run", "--quiet", "--release", ...manifest, "--", program, folder], {
  stdio: "inherit",
});
