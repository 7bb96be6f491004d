// Registers a ready scenario that is new, changed or deleted: `node tools/scenario.js PROTOCOL/NAME`. It updates the protocol's
// list of scenarios, and the trace hash that the tests expect. Run it at the top of the checkout.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { anything, listOf, object, text, within } from "../www/lib/data/shapes.js";
import { requireKnown } from "../www/lib/data/shapes.js";
import { dataFileAt, readData } from "./data-file.js";
import { protocolsWithLessons, scenarioPath, stepsPath } from "./lessons.js";

const HASHES = "tests/data/gallery-hashes.json";

/** Returns the lines to print. @param {string} argument */
async function register(argument) {
  const [, protocol, name] = /^(\w+)\/([a-z0-9-]+)$/.exec(argument) ?? [];
  if (!name || name === "index")
    throw new Error(
      "usage: node tools/scenario.js PROTOCOL/NAME\nThe name has small letters, digits and hyphens.",
    );
  const protocols = protocolsWithLessons().filter((it) => it !== "custom");
  requireKnown(protocol, protocols, "protocol", []);
  const [path, index] = [scenarioPath(protocol, name), scenarioPath(protocol, "index")];
  /** @type {string[]} */
  const names = readData(index, listOf(text));
  /** @type {Record<string, Record<string, string>>} */
  const hashes = readData(HASHES, object);
  const { [name]: before, ...others } = hashes[protocol] ?? {};
  if (!existsSync(path)) {
    if (!before && !names.includes(name))
      throw new Error(`There is no file ${path}. Write the scenario first.`);
    writeJson(
      index,
      names.filter((it) => it !== name),
    );
    writeJson(HASHES, { ...hashes, [protocol]: others });
    return [`Removed ${argument} from ${index} and ${HASHES}.`];
  }
  const hash = await hashOf(protocol, path);
  if (!names.includes(name)) writeJson(index, [...names, name]);
  writeJson(HASHES, sorted({ ...hashes, [protocol]: sorted({ ...others, [name]: hash }) }));
  const steps = stepsPath(protocol, name);
  return [
    `${argument} is listed in ${index}.`,
    `Its trace hash is ${hash}${before && before !== hash ? `, and was ${before}` : ""}.`,
    `${existsSync(steps) ? "Check its steps" : `Write its steps into ${steps}, and check them`} with:`,
    `  node --test --test-name-pattern=${argument} tests/js/steps.test.js tests/js/rules.test.js`,
  ];
}

/** Runs a scenario. Throws with the place of a field that the simulator refuses. @param {string} protocol @param {string} path */
async function hashOf(protocol, path) {
  const wasm = `www/pkg/${protocol}_bg.wasm`;
  if (!existsSync(wasm)) throw new Error(`There is no ${wasm}. Run ./build.sh build first.`);
  const { initSync, run } = await import(pathToFileURL(resolve(`www/pkg/${protocol}.js`)).href);
  initSync({ module: readFileSync(wasm) });
  const file = dataFileAt(path);
  const scenario = file.read(anything);
  try {
    return String(within([], () => run(scenario)).trace_hash);
  } catch (error) {
    throw file.explain(error);
  }
}

/** In the order in which tests/sim/gallery.rs writes the hashes. @template T @param {Record<string, T>} record */
const sorted = (record) => Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));

/** @param {string} path @param {unknown} value */
const writeJson = (path, value) => writeFileSync(path, `${JSON.stringify(value, null, 2)}\n`);

try {
  console.log((await register(process.argv.slice(2).join(" "))).join("\n"));
} catch (error) {
  console.error(/** @type {Error} */ (error).message);
  process.exitCode = 2;
}
