// The public histories of porcupine, for the benchmarks in Node.
import { existsSync, readFileSync } from "node:fs";
import { SOURCES, pathOf } from "../../tools/public-data.js";

/** Returns each history with its verdict. Prints the name of each one that is missing. */
export function porcupineHistories() {
  const listed = SOURCES.filter(({ repository }) => repository.endsWith("/porcupine"));
  return listed
    .flatMap(({ files }) => files)
    .flatMap(({ file, verdict = "" }) => {
      if (existsSync(pathOf(file))) return [{ file, verdict, text: readFileSync(pathOf(file), "utf8") }];
      console.log(`Left out: ${pathOf(file)} is missing. See docs/internals/testing.md.`);
      return [];
    });
}
