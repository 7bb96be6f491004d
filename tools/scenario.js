// Registers a ready scenario that is new, changed or deleted: `node tools/scenario.js PROTOCOL/NAME`. It updates the protocol's
// list of scenarios, and the trace hash that the tests expect. If the scenario has steps, it tests them. Run it at the top of the checkout.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { anything, listOf, object, requireKnown, text, within } from "../www/lib/data/shapes.js";
import { decodeText, withUnixLines } from "../www/lib/encoding.js";
import { dataFileAt, readData } from "../www/system/data-file.js";
import { protocolsWithLessons, scenarioPath, stepsPath } from "./lessons.js";

const HASHES = "tests/data/gallery-hashes.json";
const STEP_TESTS = ["tests/playground/slow/steps.test.js", "tests/playground/slow/rules.test.js"];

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
    ...[path, steps].filter(existsSync).flatMap(saveAsUtf8),
    `${argument} is listed in ${index}.`,
    `Its trace hash is ${hash}${before && before !== hash ? `, and was ${before}` : ""}.`,
    existsSync(steps) ? testSteps(argument) : `Write its steps into ${steps}, and run this command again.`,
  ];
}

/** Cargo embeds the scenarios as UTF-8, and the checkout has Unix line ends. Returns the lines to print. @param {string} path */
function saveAsUtf8(path) {
  const bytes = readFileSync(path);
  const plain = Buffer.from(withUnixLines(decodeText(bytes, { name: path })));
  if (plain.equals(bytes)) return [];
  writeFileSync(path, plain);
  return [`${path} is now UTF-8 with Unix line ends, and has no byte order mark.`];
}

/** Runs the tests of a scenario's steps and rules. Returns their result, with the message of each failure. @param {string} name */
function testSteps(name) {
  const args = ["--test", "--test-reporter=spec", `--test-name-pattern=^${name}[ :]`, ...STEP_TESTS];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  if (status === 0) return "Its steps and rules pass their tests.";
  process.exitCode = 1;
  // If a test file cannot start, only the output before the list of failures has the cause.
  const failures = /'test failed'/.test(stdout) ? stdout : stdout.slice(stdout.indexOf("✖ failing tests"));
  return `${failures}${stderr}`.replaceAll(/^(?: +at |﹣|ℹ).*\n/gm, "").trim();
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

/** In the order in which tests/simulator/gallery.rs writes the hashes. @template T @param {Record<string, T>} record */
const sorted = (record) => Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));

/** @param {string} path @param {unknown} value */
const writeJson = (path, value) => writeFileSync(path, `${JSON.stringify(value, null, 2)}\n`);

try {
  console.log((await register(process.argv.slice(2).join(" "))).join("\n"));
} catch (error) {
  console.error(/** @type {Error} */ (error).message);
  process.exitCode = 2;
}
