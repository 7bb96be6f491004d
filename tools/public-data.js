// Other people's data that some tests and benchmarks read. `node tools/public-data.js` downloads what is missing.
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { cache, writeAtomically } from "../www/system/files.js";

/**
 * @typedef {object} Source
 * @property {string} repository on GitHub
 * @property {string} commit
 * @property {{ file: string, path: string, sha256: string, verdict?: string }[]} files
 *   `file` is the path in our folder, and `path` the path in the repository
 */

/** @type {Source[]} */
export const SOURCES = JSON.parse(
  readFileSync(new URL("../tests/data/public.json", import.meta.url), "utf8"),
);

/** The data is outside the checkout, because its licences differ from ours. */
const FOLDER = resolve(cache, "public");
/** The folder of outside data. A file that is here needs no download. */
export const OUTSIDE = resolve(
  fileURLToPath(new URL("..", import.meta.url)),
  process.env.SYNOD_DATA ?? "../shared",
);

/**
 * Returns where a listed file is, or where it belongs if it is missing. tests/common/public_path.rs does the same for Rust.
 * @param {string} file
 */
export function pathOf(file) {
  const traces = process.env.SYNOD_TRACES;
  if (traces && file.startsWith("traces/")) return join(traces, file.slice("traces/".length));
  const cached = join(FOLDER, file);
  return [cached, join(OUTSIDE, file)].find(existsSync) ?? cached;
}

/** Returns the paths of the listed files that this machine lacks. */
export const missingPublicData = () =>
  SOURCES.flatMap(({ files }) => files.map(({ file }) => pathOf(file))).filter((path) => !existsSync(path));

/**
 * Downloads each missing file, and stores it if its hash is right. Returns the number of stored files.
 * @param {Source[]} sources
 * @param {(file: string) => string} place returns where a file belongs
 * @param {(url: string) => Promise<Response>} get
 */
export async function download(sources, place, get) {
  let count = 0;
  for (const { repository, commit, files } of sources)
    for (const { file, path, sha256 } of files) {
      const target = place(file);
      if (existsSync(target)) continue;
      const url = `https://raw.githubusercontent.com/${repository}/${commit}/${path}`;
      const response = await get(url).catch((error) => {
        throw new Error(`${url}: ${error.cause?.message ?? error.message}`);
      });
      if (!response.ok) throw new Error(`${url}: status ${response.status}`);
      const bytes = Buffer.from(await response.arrayBuffer());
      if (createHash("sha256").update(bytes).digest("hex") !== sha256)
        throw new Error(`${url}: the file's hash differs from that in tests/data/public.json`);
      writeAtomically(target, bytes);
      count++;
    }
  return count;
}

if (import.meta.main) {
  try {
    console.log(`Downloaded ${await download(SOURCES, pathOf, fetch)} files into ${FOLDER}.`);
  } catch (error) {
    console.error(`The download failed. ${error instanceof Error ? error.message : error}`);
    process.exitCode = 1;
  }
}
