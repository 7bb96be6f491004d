// Records what the page in dist was built from, so that no build makes it again.
// `node tools/page-stamp.js` prints "current" if dist is the up-to-date result of `./build.sh build`. Cargo's build script asks that.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";

const STAMP = "www/pkg/.page";
/** What the page is built from. Of the documents, it needs only the schemas. */
const INPUTS =
  "Cargo.lock Cargo.toml LICENSE-MIT LICENSE-APACHE crates examples/raft.log examples/state_printer.go examples/state_printer.py examples/state_printer.rs exercises package-lock.json package.json src tools www";
const OUTPUTS = ["www/pkg", "dist"];
/** `./build.sh single` adds a file to the finished page. */
const IGNORED =
  /(^|\/)(node_modules|target|__pycache__)$|^crates\/[^/]+\/tests$|^www\/pkg(\/\.page)?$|^dist\/synod\.html$/;

/** Returns a hash of the names and contents of files and folders. @param {string[]} paths */
function hashOf(paths) {
  const hash = createHash("sha256");
  const add = (/** @type {string} */ path) => {
    if (!existsSync(path)) return;
    if (!statSync(path).isDirectory()) return void hash.update(`\0${path}\0`).update(readFileSync(path));
    for (const name of readdirSync(path).sort()) if (!IGNORED.test(`${path}/${name}`)) add(`${path}/${name}`);
  };
  paths.forEach(add);
  return hash.digest("hex");
}

export function hashSources() {
  const schemas = existsSync("docs")
    ? readdirSync("docs").filter((file) => file.endsWith(".schema.json"))
    : [];
  return hashOf([...INPUTS.split(" "), ...schemas.sort().map((file) => `docs/${file}`)]);
}

/** @param {string} profile @param {string} sources */
const stampOf = (profile, sources) => `${profile} ${sources} ${hashOf(OUTPUTS)}`;

/** Whether dist was built from these sources with this profile, and has not changed since. @param {string} profile @param {string} sources */
export const isPageCurrent = (profile, sources) =>
  existsSync(STAMP) && readFileSync(STAMP, "utf8") === stampOf(profile, sources);

/** @param {string} profile @param {string} sources their hash before the build, so that a save during it makes the page outdated */
export const stampPage = (profile, sources) => writeFileSync(STAMP, stampOf(profile, sources));

if (import.meta.main) console.log(isPageCurrent("published", hashSources()) ? "current" : "outdated");
