// `./build.sh release`: writes everything that is published into the folder `release`.
import { hash } from "node:crypto";
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { basename, join, resolve } from "node:path";
import { rustPaths } from "../www/system/rust-files.js";
import { Failure } from "../www/system/script.js";
import { build } from "./build.js";
import { CRATES, PACKAGES } from "./crates.js";
import { neededGlibc } from "./glibc.js";
import { target } from "./needs.js";
import { hostTarget } from "./notices.js";
import { Steps, say } from "./run.js";

/** @typedef {import("./run.js").Step} Step */

const OUT = "release";
/** The folders that the archives are made from. `cargo publish` runs in the one named `crates`. */
const STAGE = resolve(target, "stage");
/** The size limit of crates.io: `max_upload_size` in its configuration. */
const CRATE_BYTES_MAX = 10 * 1024 * 1024;
/** The page is too large for one crate, so `synod-python` holds these parts of it. */
const IN_SECOND_CRATE = ["python", "pkg/hunt_bg.wasm", "pkg/kv_bg.wasm", "pkg/locks_bg.wasm"];
/** The files that Cargo needs to load the workspace, and those that `include` in Cargo.toml names. */
const WORKSPACE = [
  "Cargo.toml",
  "Cargo.lock",
  "README.md",
  "src",
  "crates",
  "examples",
  "benches",
  "tools",
  "www/content",
];
const LICENCES = ["LICENSE-MIT", "LICENSE-APACHE"];

/** @param {{ isNpmOnly?: boolean }} [what] */
export async function release({ isNpmOnly = false } = {}) {
  const { version } = JSON.parse(readFileSync("package.json", "utf8"));
  if (!readFileSync("Cargo.toml", "utf8").includes(`\nversion = "${version}"`))
    throw new Failure(`package.json has the version ${version}, but Cargo.toml has another.`);
  const { GITHUB_REF_TYPE: kind, GITHUB_REF_NAME: tag } = process.env;
  if (kind === "tag" && tag !== `v${version}`)
    throw new Failure(`The tag is ${tag}, but the version is ${version}.`);
  await build();
  for (const folder of [OUT, STAGE]) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
  }
  const steps = new Steps(isNpmOnly ? 1 : 5);
  await steps.take("Packing the npm package", packForNpm);
  if (!isNpmOnly) await packOthers(steps, version);
  const files = readdirSync(OUT).sort();
  const sum = (/** @type {string} */ file) => hash("sha256", readFileSync(join(OUT, file)));
  writeFileSync(join(OUT, "SHA256SUMS"), files.map((file) => `${sum(file)}  ${file}\n`).join(""));
  for (const file of files)
    say(`${join(OUT, file)}  ${(statSync(join(OUT, file)).size / 1e6).toFixed(2)} MB`);
}

/**
 * Packs everything but the npm package.
 * @param {Steps} steps
 * @param {string} version
 */
async function packOthers(steps, version) {
  const name = `synod-${version}`;
  await steps.take("Packing the static site", (step) => packSite(step, `${name}-site`));
  await steps.take("Making the single file", async () => {
    const { makeSingle } = await import("./single.js");
    await makeSingle("dist", join(OUT, `${name}.html`));
  });
  await steps.take("Packing the crates", (step) => packCrates(step, version));
  await steps.take("Compiling the program", async (step) =>
    packProgram(step, `${name}-${await hostTarget()}`),
  );
}

/** @param {Step} step @param {string} name */
function packSite(step, name) {
  copyPage(join(STAGE, name));
  return archive(step, name);
}

/** Copies the npm package's files, because npm takes only the README beside package.json. @param {string} folder */
export function stageForNpm(folder) {
  /** @type {{ files: string[], scripts?: object }} */
  const manifest = JSON.parse(readFileSync("package.json", "utf8"));
  for (const path of manifest.files.filter((path) => !path.startsWith("!")))
    cpSync(path, join(folder, path), { recursive: true });
  renameSync(join(folder, "www/package/README.md"), join(folder, "README.md"));
  // The script builds a checkout, and its tools are not in the package.
  delete manifest.scripts;
  writeFileSync(join(folder, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
}

/** @param {Step} step */
function packForNpm(step) {
  const folder = join(STAGE, "npm");
  stageForNpm(folder);
  return step.run("npm", ["pack", folder, "--pack-destination", OUT]);
}

/** Packs the crates from a copy of the workspace, to which it adds the finished page. @param {Step} step @param {string} version */
async function packCrates(step, version) {
  const workspace = join(STAGE, "crates");
  const filter = (/** @type {string} */ path) => !["node_modules", "target"].includes(basename(path));
  for (const path of [...WORKSPACE, ...LICENCES].filter(existsSync))
    cpSync(path, join(workspace, path), { recursive: true, verbatimSymlinks: true, filter });
  copyPage(join(workspace, "page"));
  // The crate has these files already, and src/cli/embed_page.rs fills them in.
  for (const path of rustPaths()) writeFileSync(join(workspace, "page", path), "");
  const python = join(workspace, "crates/python");
  mkdirSync(join(python, "page/pkg"), { recursive: true });
  for (const path of IN_SECOND_CRATE) renameSync(join(workspace, "page", path), join(python, "page", path));
  cpSync("dist/NOTICES.txt", join(python, "NOTICES.txt"));
  const where = ["--manifest-path", join(workspace, "Cargo.toml"), "--target-dir", join(workspace, "target")];
  // `./build.sh test packages` builds the packed crates.
  await step.run("cargo", ["package", "--no-verify", "--allow-dirty", ...where, ...PACKAGES]);
  for (const file of CRATES.map((crate) => `${crate}-${version}.crate`)) {
    const packed = join(workspace, "target", "package", file);
    const { size } = statSync(packed);
    if (size > CRATE_BYTES_MAX)
      throw new Failure(`${file} has ${size} bytes; the registry takes ${CRATE_BYTES_MAX}.`);
    if (size > 0.8 * CRATE_BYTES_MAX)
      say(`${file} takes ${Math.round((100 * size) / CRATE_BYTES_MAX)}% of the registry's limit.`);
    cpSync(packed, join(OUT, file));
  }
}

/** @param {Step} step @param {string} name */
async function packProgram(step, name) {
  const env = { SYNOD_PAGE: resolve("dist") };
  await step.run("cargo", ["build", "--locked", "--profile=published", "--bin", "synod"], { env });
  const program = join(target, "published", "synod");
  const glibc = process.platform === "linux" && (await neededGlibc(program, process.env.SYNOD_GLIBC_MAX));
  if (glibc) say(`The program needs glibc ${glibc} or later.`);
  for (const path of [program, "dist/NOTICES.txt", "README.md"])
    cpSync(path, join(STAGE, name, basename(path)));
  await archive(step, name);
}

/** Copies the finished page without its source maps. @param {string} to */
const copyPage = (to) => cpSync("dist", to, { recursive: true, filter: (path) => !path.endsWith(".map") });

/** Adds the licences to a folder of the stage, and packs it. @param {Step} step @param {string} name */
function archive(step, name) {
  for (const licence of LICENCES) cpSync(licence, join(STAGE, name, licence));
  // Without this variable, tar on macOS adds a file for each file's attributes.
  return step.run("tar", ["-czf", join(OUT, `${name}.tar.gz`), "-C", STAGE, name], {
    env: { COPYFILE_DISABLE: "1" },
  });
}
