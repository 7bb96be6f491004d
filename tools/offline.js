// Writes the service worker of a finished page, which has to name every file and its hash.
import { build } from "esbuild";
import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import { join, relative, sep } from "node:path";

const WORKER = "www/sw/worker.js";
/** Files that only developers need. */
const ASIDE = /\.map$|\.LEGAL\.txt$|(^|\/)sw\.js$/;

/**
 * @param {string} folder the page
 * @param {boolean} fresh whether the network is asked first
 * @returns {Promise<Record<string, string>>} the hash of each file, by its path
 */
export async function writeServiceWorker(folder, fresh) {
  const files = Object.fromEntries(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => relative(folder, join(entry.parentPath, entry.name)).split(sep).join("/"))
      .filter((path) => !ASIDE.test(path))
      .sort()
      .map((path) => [path, hashOf(readFileSync(join(folder, path)))]),
  );
  const code = hashOf(readFileSync(WORKER));
  const name = hashOf(JSON.stringify(files)).replaceAll(/\W/g, "");
  // The server of `./build.sh serve` writes the build's identity into index.html, so each build needs its own copy.
  const site = { build: name, files: fresh ? { ...files, "index.html": name } : files, fresh, code };
  await build({
    entryPoints: [WORKER],
    outfile: join(folder, "sw.js"),
    bundle: true,
    format: "iife",
    target: "es2022",
    minify: true,
    define: { SITE: JSON.stringify(site) },
    logLevel: "silent",
  });
  return files;
}

/** As the attribute `integrity` and a Content-Security-Policy write it. @param {string | Buffer} bytes */
export const hashOf = (bytes) => `sha256-${createHash("sha256").update(bytes).digest("base64")}`;
