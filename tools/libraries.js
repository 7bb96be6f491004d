// For `./build.sh serve`: bundles the large libraries once, apart from the page. That halves the time of each later build.
import { build } from "esbuild";
import { createHash } from "node:crypto";
import { cpSync, existsSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";

/** CodeMirror's packages share state, so they and Lezer's must be bundled together. */
const LARGE = /^@(codemirror|lezer|observablehq)\//;
/** Their folder in the page. */
const FOLDER = "libraries";

/** Makes the page import the large libraries from their folder. @type {import("esbuild").Plugin} */
export const externalLibraries = {
  name: "external libraries",
  setup: (builder) =>
    builder.onResolve({ filter: LARGE }, ({ path }) =>
      largeLibraries().includes(path)
        ? { path: `/${FOLDER}/${path}.js`, external: true }
        : { errors: [{ text: `package.json does not list "${path}"` }] },
    ),
};

function largeLibraries() {
  const { dependencies, devDependencies } = JSON.parse(readFileSync("package.json", "utf8"));
  return Object.keys({ ...dependencies, ...devDependencies }).filter((name) => LARGE.test(name));
}

/**
 * Copies the large libraries into a page. Bundles them first if the lock file or the options have changed.
 * @param {string} page
 * @param {string} cache where the bundles are kept
 * @param {import("esbuild").BuildOptions} options
 */
export async function copyLibraries(page, cache, options) {
  const hash = createHash("sha256").update(readFileSync("package-lock.json")).update(JSON.stringify(options));
  const kept = join(cache, hash.digest("hex"));
  if (!existsSync(kept)) {
    rmSync(cache, { recursive: true, force: true });
    const entryPoints = Object.fromEntries(largeLibraries().map((name) => [name, name]));
    await build({ ...options, entryPoints, outdir: `${kept}.next` });
    renameSync(`${kept}.next`, kept);
  }
  cpSync(kept, join(page, FOLDER), { recursive: true });
}
