// Reads what the test runners print: how many tests have passed, and how long each file took.
import { relative } from "node:path";
import { stripVTControlCharacters } from "node:util";

/** How each runner says what it ran: cargo and wasm-bindgen in one line, Playwright and Node in a line each. */
const CARGO = /^test result: .*?(\d+) passed; (\d+) failed; (\d+) ignored/gm;
const LINES = {
  passed: /^(?: +(\d+) passed(?: \(.*)?|\S+ pass (\d+))$/gm,
  failed: /^(?: +(\d+) failed|\S+ (?:fail|cancelled) (\d+))$/gm,
  skipped: /^(?: +(\d+) skipped|\S+ skipped (\d+))$/gm,
};

/** Adds up what test runners print. @param {string} output */
export function countTests(output) {
  const plain = stripVTControlCharacters(output);
  const sum = (/** @type {RegExp} */ lines) =>
    [...plain.matchAll(lines)].reduce((all, [, a, b]) => all + Number(a ?? b), 0);
  const counts = { passed: sum(LINES.passed), failed: sum(LINES.failed), skipped: sum(LINES.skipped) };
  for (const [, passed, failed, skipped] of plain.matchAll(CARGO)) {
    counts.passed += Number(passed);
    counts.failed += Number(failed);
    counts.skipped += Number(skipped);
  }
  return counts;
}

/** Each pattern finds a file, a duration and its unit. Playwright prints one for each test. */
const DURATIONS = [
  /^ +(?:Running (?:unittests )?|Doc-tests )(\S+)[^]*?finished in ([\d.]+)(s)$/gm,
  /^ +[✓✘] +\d+ (\S+?):\d+:\d+ .*\(([\d.]+)(ms|s|m)\)$/gm,
  /^file (\S+) took ([\d.]+) (ms)$/gm,
];
/** @type {Record<string, number>} */
const MS_IN = { ms: 1, s: 1000, m: 60_000 };

/** Returns each file with its time in milliseconds, the slowest first. @param {string} output */
export function fileTimes(output) {
  const plain = stripVTControlCharacters(output);
  /** @type {Map<string, number>} */
  const times = new Map();
  for (const [, file, duration, unit] of DURATIONS.flatMap((pattern) => [...plain.matchAll(pattern)]))
    times.set(file, (times.get(file) ?? 0) + Number(duration) * MS_IN[unit]);
  return [...times].sort(([, a], [, b]) => b - a);
}

/**
 * A reporter for `node --test`. Node's own reporters give no time for a file.
 * @param {AsyncIterable<{ type: string, data: { name: string, file?: string, details: { duration_ms: number } } }>} events
 */
export default async function* reportFileTimes(events) {
  for await (const { type, data } of events)
    if (type === "test:complete" && data.file?.endsWith(data.name) && data.name.endsWith(".js"))
      yield `file ${relative(".", data.file)} took ${Math.round(data.details.duration_ms)} ms\n`;
}
