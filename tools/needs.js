// Finds the tools that a verb needs. If one is missing, installs it or says how to install it.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, dirname, isAbsolute, join, resolve } from "node:path";
import { cache } from "../www/system/files.js";
import { Failure } from "../www/system/script.js";
import { Steps, ask, say } from "./run.js";
import { apt, isDebian } from "./system-packages.js";

/** @typedef {import("./run.js").Step} Step */

export { cache };
/** Cargo's output. The variable overrides `build.target-dir` in the user's settings, so Cargo writes where the tools read. */
export const target = (process.env.CARGO_TARGET_DIR ||= resolve(
  process.env.CARGO_BUILD_TARGET_DIR || "target",
));

/** The lock file of 0.15.2 names a version of webpki-roots that Cargo could not get. */
const WASM_PACK = "0.15.1";
const windows = process.platform === "win32";

/** @param {string} name @param {string} file */
const versionIn = (name, file) =>
  new RegExp(`name = "${name}"\\r?\\nversion = "([^"]+)"`).exec(readFileSync(file, "utf8"))?.[1] ?? "";
/** The version of wasm-bindgen that the modules are compiled with. */
const bindgen = versionIn("wasm-bindgen", "Cargo.lock");

process.env.PATH = [
  join(process.cwd(), "node_modules", ".bin"),
  join(cache, "bin"),
  process.env.PATH,
  join(process.env.CARGO_HOME ?? join(homedir(), ".cargo"), "bin"),
].join(delimiter);

// The compiler is faster if its allocator, jemalloc, uses huge pages.
if (existsSync("/sys/kernel/mm/transparent_hugepage"))
  process.env.MALLOC_CONF ??= "thp:always,metadata_thp:always";

/** Whether version `a` is at least `b`. @param {string} a @param {string} b */
export function reaches(a, b) {
  const [left, right] = [a, b].map((version) => version.split(".").map((part) => parseInt(part, 10) || 0));
  const at = right.findIndex((part, i) => part !== (left[i] ?? 0));
  return at < 0 || (left[at] ?? 0) > right[at];
}

/** Rust, its linker, and its target for the browser. @param {{ wasm: boolean }} what */
export async function needRust({ wasm }) {
  const least = /rust-version = "([^"]+)"/.exec(readFileSync("Cargo.toml", "utf8"))?.[1] ?? "1";
  const found = /rustc (\S+)/.exec((await ask("rustc", "--version")) ?? "")?.[1];
  if (!found)
    throw new Failure(`Rust ${least} or later is missing. Install it with rustup (https://rustup.rs).`);
  if (!reaches(found, least))
    throw new Failure(
      `Rust ${least} or later is needed; this is ${found}. Run "rustup update stable", or install rustup (https://rustup.rs).`,
    );
  if (!(await ask("cargo", "--version")))
    throw new Failure("cargo is missing. Install Rust with rustup (https://rustup.rs).");
  if (!(await ask("cc", "--version")))
    throw new Failure(
      process.platform === "darwin"
        ? "Rust needs a C compiler for linking, and none was found. Run: xcode-select --install"
        : "Rust needs a C compiler for linking, and none was found. Install gcc (on Debian and Ubuntu: apt install gcc libc6-dev).",
    );
  if (!wasm) return;
  await needWasmTarget();
}

async function needWasmTarget() {
  const name = "wasm32-unknown-unknown";
  const installed = async () =>
    existsSync((await ask("rustc", "--print", "target-libdir", "--target", name)) ?? "");
  if (await installed()) return;
  const { code, output } = await new Steps(1).take("Installing Rust's wasm target (once)", (step) =>
    step.output("rustup", ["target", "add", name]),
  );
  if (code !== 0)
    throw new Failure(
      `Rust's target ${name} is missing, and rustup could not add it:\n${output}If you have no rustup, install it (https://rustup.rs).`,
    );
  if (!(await installed()))
    throw new Failure(
      `rustup has added the target ${name}, but the first rustc in PATH is not rustup's. Put ~/.cargo/bin first in PATH.`,
    );
}

/** Whether the npm packages of the lock file are there. */
function hasPackages() {
  const installed = "node_modules/.installed.json";
  return (
    [installed, "node_modules/vite"].every(existsSync) &&
    readFileSync(installed).equals(readFileSync("package-lock.json"))
  );
}

/** @param {Step} step */
async function installPackages(step) {
  const npm = windows ? "npm.cmd" : "npm";
  if (!(await ask(npm, "--version")))
    throw new Failure("npm is missing. It comes with Node (https://nodejs.org).");
  // With NODE_ENV=production, npm would leave out the tools of the build.
  await step.run(npm, ["ci", "--prefer-offline", "--include=dev"]);
  copyFileSync("package-lock.json", "node_modules/.installed.json");
}

/** Installs the npm packages, if they are missing or outdated. */
export async function needPackages() {
  if (!hasPackages()) await new Steps(1).take("Installing the npm packages", installPackages);
}

/** Whether a program is wasm-bindgen in the version of the modules. @param {string} path */
const isMatchingBindgen = (path) =>
  spawnSync(path, ["--version"], { encoding: "utf8" }).stdout?.split(/\s+/)[1] === bindgen;

/**
 * Returns the path of the program that writes the JavaScript around wasm modules. That is wasm-bindgen itself, if the tests have
 * installed it or PATH has the right version. Otherwise it is the small program of tools/bindgen, which may not exist yet.
 */
export function bindgenPath() {
  const whole = placesOf("wasm-bindgen").find(isMatchingBindgen);
  if (whole) return whole;
  const sources = ["tools/bindgen/src/main.rs", "tools/bindgen/Cargo.toml"].map((file) => readFileSync(file));
  const made = createHash("sha256").update(Buffer.concat(sources)).digest("hex").slice(0, 8);
  return join(cache, `bindgen-${bindgen}-${made}`);
}

/** Compiles tools/bindgen in its own target folder, so that it can run beside the other build. @param {Step} step */
async function compileBindgen(step) {
  const aside = join(cache, "bindgen-target");
  const args = ["build", "--locked", "--profile=draft", "--package=synod-bindgen", "--target-dir", aside];
  const env = { CARGO_BUILD_TARGET: undefined, RUSTFLAGS: undefined };
  await step.run("cargo", args, { env });
  mkdirSync(cache, { recursive: true });
  copyFileSync(join(aside, "draft", "synod-bindgen"), bindgenPath());
  rmSync(aside, { recursive: true, force: true });
}

/**
 * Installs the npm packages and wasm-bindgen, if they are missing, while the modules compile.
 * @param {string} what
 * @param {(step: Step) => Promise<void>} compile
 */
export async function needBuildTools(what, compile) {
  const packages = hasPackages();
  const bindgen = existsSync(bindgenPath());
  const steps = new Steps(1 + (packages ? 0 : 1) + (bindgen ? 0 : 1));
  await Promise.all([
    packages || steps.take("Installing the npm packages", installPackages),
    bindgen || steps.take("Compiling wasm-bindgen (once)", compileBindgen),
    steps.take(what, compile),
  ]);
}

const MAC = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome";
/** Chromium without windows starts pages in half the time. */
const SHELL = "chromium-headless-shell";
const FONTS = "fonts-dejavu-core";
const BROWSERS = [SHELL, "chromium", "google-chrome", "google-chrome-stable", "chromium-browser", MAC];

/** The path of the first of some programs that runs. @param {string[]} programs */
async function firstThatRuns(programs) {
  for (const path of programs.flatMap(placesOf)) if (await ask(path, "--version")) return path;
  return undefined;
}

/** Where a program is, in the order in which a shell finds it. @param {string} program */
function placesOf(program) {
  const folders = isAbsolute(program) ? [""] : (process.env.PATH ?? "").split(delimiter).filter(Boolean);
  return folders.map((folder) => join(folder, program)).filter((path) => existsSync(path));
}

/** The path of Playwright's own browser, if it is installed. */
async function playwrights() {
  const { chromium } = await import("@playwright/test");
  const path = chromium.executablePath();
  return existsSync(path) ? path : undefined;
}

/** Returns the path of an installed Chromium or Chrome. $CHROMIUM comes first. */
export const findChromium = async () =>
  process.env.CHROMIUM || ((await firstThatRuns(BROWSERS)) ?? (await playwrights()));

/** A Chromium for the page's tests, whose path goes into $CHROMIUM. @param {Step} step */
export async function needChromium(step) {
  let found = await findChromium();
  if (!found && isDebian()) {
    // Older releases of Debian have only the whole browser.
    await apt(step, SHELL, FONTS).catch(() => apt(step, "chromium", FONTS));
    found = await findChromium();
  }
  if (!found)
    throw new Failure(
      "The page's tests need Chromium or Chrome, and neither was found. Install Chrome, or run:\n" +
        "  npx playwright install --with-deps chromium\nor put the path of one into CHROMIUM.",
    );
  process.env.CHROMIUM = found;
}

/**
 * Firefox for some tests of the editor. Its path goes into $FIREFOX. Without it, CI fails, and other runs skip those tests.
 * @param {Step} step
 */
export async function needFirefox(step) {
  const find = async () => (await firstThatRuns(["firefox", "firefox-esr"])) ?? "";
  process.env.FIREFOX ||= await find();
  if (!process.env.FIREFOX && isDebian()) {
    await apt(step, "firefox-esr");
    process.env.FIREFOX = await find();
  }
  if (process.env.FIREFOX) return;
  if (process.env.CI) throw new Failure("CI needs Firefox. Install it, or put its path into FIREFOX.");
  say("Firefox is missing, so the editor's tests in Firefox are skipped.");
}

/**
 * WebKitGTK's driver and a screen for it. Their paths go into $WEBKIT_DRIVER and $XVFB. Without them, CI fails, and other runs
 * skip the tests in WebKit.
 * @param {Step} step
 */
export async function needWebKit(step) {
  // Neither program has the option --version.
  const find = () => {
    process.env.WEBKIT_DRIVER ||= placesOf("WebKitWebDriver")[0] ?? "";
    process.env.XVFB ||= placesOf("Xvfb")[0] ?? "";
    return process.env.WEBKIT_DRIVER && process.env.XVFB;
  };
  if (!find() && isDebian()) await apt(step, "webkit2gtk-driver", "xvfb");
  if (find()) return;
  if (process.env.CI)
    throw new Failure(
      "CI needs WebKitWebDriver and Xvfb. Install them (on Debian and Ubuntu: apt install webkit2gtk-driver xvfb),\n" +
        "or put their paths into WEBKIT_DRIVER and XVFB.",
    );
  say("WebKitWebDriver or Xvfb is missing, so the tests in WebKit are skipped.");
}

/** The languages of the nodes that the tests of `synod test` run. @param {Step} step @param {{ long: boolean }} what */
export async function needNodeLanguages(step, { long }) {
  const packages = {
    python3: "python3",
    ...(long ? { go: "golang-go", ruby: "ruby", javac: "default-jdk-headless" } : {}),
  };
  const missing = Object.entries(packages).filter(([program]) => placesOf(program).length === 0);
  if (missing.length === 0) return;
  const programs = missing.map(([program]) => program).join(", ");
  if (!isDebian()) throw new Failure(`The tests of synod test need these programs in PATH: ${programs}.`);
  await apt(step, ...missing.map(([, name]) => name));
}

/** Python for the tests of a learner's folder. The long ones install pytest and mypy. @param {Step} step @param {{ long: boolean }} what */
export async function needPython(step, { long }) {
  await needNodeLanguages(step, { long: false });
  if (!long || (await ask("python3", "-c", "import ensurepip; print(1)"))) return;
  if (!isDebian()) throw new Failure("The long tests need a python3 that can make virtual environments.");
  await apt(step, "python3-venv");
}

/** PostgreSQL's server. The folder of its programs goes into $POSTGRES_BIN. @param {Step} step */
export async function needPostgres(step) {
  if (process.env.POSTGRES_BIN) return;
  // Debian keeps these programs out of PATH, in a folder for each version.
  const debian = "/usr/lib/postgresql";
  const find = () => {
    const versions = existsSync(debian) ? readdirSync(debian) : [];
    return firstThatRuns(["initdb", ...versions.map((version) => join(debian, version, "bin", "initdb"))]);
  };
  if (!(await find()) && isDebian()) await apt(step, "postgresql");
  const initdb = await find();
  if (!initdb)
    throw new Failure(
      "These tests need PostgreSQL's server. Install it, or put the folder of initdb into POSTGRES_BIN.",
    );
  process.env.POSTGRES_BIN = dirname(initdb);
}

/** nginx, whose path goes into $NGINX, and OpenSSL for a certificate. @param {Step} step */
export async function needNginx(step) {
  const find = () => {
    // Debian has /usr/sbin only in root's PATH.
    process.env.NGINX ||= ["nginx", "/usr/sbin/nginx"].flatMap(placesOf)[0] ?? "";
    return process.env.NGINX && placesOf("openssl").length > 0;
  };
  if (!find() && isDebian()) await apt(step, "nginx", "openssl");
  if (!find())
    throw new Failure("These tests need nginx and openssl. Install them. NGINX may hold the path of nginx.");
}

/** Most of wasm-bindgen-cli is an HTTP and TLS stack, which takes minutes to optimise and has little to do. */
const OPTIMISE_WASM_CRATES_ONLY = [
  "profile.release.opt-level=0",
  ...["walrus", "wasmparser", "wasm-encoder", "wasm-bindgen-cli-support"].map(
    (crate) => `profile.release.package.${crate}.opt-level=1`,
  ),
].flatMap((setting) => ["--config", setting]);

/** ChromeDriver, whose path goes into $CHROMEDRIVER. @param {Step} step */
export async function needChromeDriver(step) {
  // Node would store `undefined` as that word.
  const find = async () => (await firstThatRuns(["chromedriver"])) ?? "";
  process.env.CHROMEDRIVER ||= await find();
  if (!process.env.CHROMEDRIVER && isDebian()) {
    await apt(step, "chromium-driver");
    process.env.CHROMEDRIVER = await find();
  }
  if (!process.env.CHROMEDRIVER)
    throw new Failure(
      "The wasm tests need ChromeDriver, and it was not found. Install the version that matches your Chrome\n" +
        "(https://googlechromelabs.github.io/chrome-for-testing), or put its path into CHROMEDRIVER.",
    );
}

/**
 * wasm-pack, and the programs that it runs. They share one folder: unless wasm-pack finds wasm-bindgen in PATH, it compiles its own.
 * @param {Step} step
 */
export async function needWasmPack(step) {
  const whole = await ask("wasm-bindgen-test-runner", "--version");
  if (!whole?.includes(bindgen))
    await cargoInstall(step, "wasm-bindgen-cli", bindgen, ...OPTIMISE_WASM_CRATES_ONLY);
  // wasm-pack only starts other programs, so a debug build is fast enough and compiles sooner.
  if (!(await ask("wasm-pack", "--version"))) await cargoInstall(step, "wasm-pack", WASM_PACK, "--debug");
}

/** @param {Step} step */
export async function needShellcheck(step) {
  if (await ask("shellcheck", "--version")) return true;
  if (isDebian()) await apt(step, "shellcheck");
  return (await ask("shellcheck", "--version")) !== null;
}

/**
 * Installs a crate. Cargo uses the versions of its own lock file.
 * @param {Step} step
 * @param {string} crate
 * @param {string} version
 * @param {string[]} more
 */
async function cargoInstall(step, crate, version, ...more) {
  const args = ["install", crate, "--version", version, "--root", cache, "--force", ...more];
  const env = { CARGO_TARGET_DIR: undefined, RUSTFLAGS: undefined, CARGO_BUILD_TARGET: undefined };
  await step.run("cargo", args, { env });
}
