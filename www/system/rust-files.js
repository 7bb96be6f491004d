// The Rust source that the page shows. Each file has the same address in the page as in the checkout, so a path from the
// compiler is an address too.
import { readFileSync } from "node:fs";
import { filesBelow } from "./files.js";
import { readRequirements } from "./requirements.js";

/** Returns the paths of the protocols' files, and of the text's files that apply edits and order the letters. */
export const rustPaths = () => [
  ...filesBelow("src/protocol")
    // The folder `custom` only runs other people's nodes. An editor's hidden files are not sources.
    .filter((path) => /^(?!custom\/)[\w/]+\.rs$/.test(path))
    .map((path) => `src/protocol/${path}`),
  "src/text/order.rs",
  "src/text/remote.rs",
];

/**
 * Reads a file without its tests. They come last, so all other lines keep their numbers.
 * src/cli/embed_page.rs must cut at the same place, because the service worker checks each file's hash.
 * @param {string} path
 */
export const readRust = (path) => readFileSync(path, "utf8").split("\n#[cfg(test)]")[0];

/** Returns the files that name each variant of `Mutant`, so that the page need not load them all to find out. */
function filesByMutant() {
  /** @type {Record<string, string[]>} */
  const files = {};
  for (const path of rustPaths())
    for (const variant of new Set(readRust(path).match(/(?<=\bMutant::)[A-Z][a-z]\w*/g)))
      (files[variant] ??= []).push(path);
  return files;
}

/**
 * Returns a function that reads each file of the page, by its address.
 * @returns {Map<string, () => string>}
 */
export const rustFiles = () =>
  new Map(rustPaths().map((path) => [path, () => readRust(path)])).set("src/mutants.json", () =>
    JSON.stringify(filesByMutant()),
  );

/** The system that shows the functions of a folder, if it is not the folder's name. The other protocols are not among the six. */
const SYSTEM_OF = { text: "sequence", machine: "raft", protocol: "raft", commit: "", crdt: "" };

/**
 * Returns what the functions that decide are for: their comments and requirements. All comments would double the search's index.
 * @param {string} path
 * @param {string} source
 */
function descriptions(path, source) {
  const requirements = Object.values(readRequirements()).flat();
  const functions = source.matchAll(
    /((?:^ *\/\/\/.*\n)*)(?: *#\[.*\n)*^( *)(?:pub\S* )?fn (\w+)([^]*?)^\2\}/gm,
  );
  const described = [...functions].flatMap(([, comment, , name, body]) => {
    const met = requirements.filter(({ code }) => code === `${path}:${name}`);
    const texts = met.map(({ text, run }) => `${text} ${/lesson=([\w-]+)/.exec(run)?.[1]}`);
    const decides = met.length > 0 || /explain::applied|\.milestone\(|\.state\(/.test(body);
    return decides ? [[name, [comment, ...texts].join(" ").replaceAll(/[\s/]+/g, " ")]] : [];
  });
  return Object.fromEntries(described);
}

/** Returns the names of each file's functions, for the search. The parser would add a second to each build of the page. */
export const functionNames = () =>
  rustPaths().flatMap((path) => {
    const [, folder = ""] = /^src\/(?:protocol\/)?(\w+)\//.exec(path) ?? [];
    const system = /** @type {Record<string, string>} */ (SYSTEM_OF)[folder] ?? folder;
    const withoutMacros = readRust(path).replaceAll(/^\w+! \{.*?^\}/gms, "");
    const names = new Set(withoutMacros.match(/(?<=^ *(pub\S* )?(const )?fn )\w+/gm));
    return system ? [{ system, path, names: [...names], about: descriptions(path, withoutMacros) }] : [];
  });
