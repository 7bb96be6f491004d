// The runs of an experiment as CSV.

import { csvFormatRow } from "d3-dsv";
import { effective } from "./settings.js";
import { withUnit } from "./words.js";

/** A spreadsheet runs a cell that starts with one of these characters as a formula. */
const FORMULA = /^[=+\-@\t\r]/;

/** Keeps text as text in a spreadsheet. @param {string | number | null} value */
const cellOf = (value) =>
  typeof value === "string" && FORMULA.test(value) ? `'${value}` : String(value ?? "");

/** Formats rows as CSV (RFC 4180). @param {(string | number | null)[][]} rows */
export const csvOf = (rows) => rows.map((row) => `${csvFormatRow(row.map(cellOf))}\r\n`).join("");

/** Rounds to ten digits, to remove floating-point noise. @param {number | null | undefined} value */
export const rounded = (value) => (value == null ? null : Number(value.toPrecision(10)));

/**
 * Returns a CSV table with one row for each run: its measurements, and the settings. A run that is not done yet has a row
 * too, which says so.
 * @param {import("./study.js").Study} study
 */
export function csvOfRuns({ experiment, settings, results, unfinished }) {
  const measured = results.all.flatMap(({ figures }) => Object.keys(figures ?? {}));
  const keys = [...new Set([...experiment.measures.map(({ key }) => key), ...measured])];
  const unitOf = (/** @type {string} */ key) => experiment.measures.find((each) => each.key === key)?.unit;
  const controls = effective(experiment.controls, settings);
  const [axis, ...named] = [experiment.x(settings), ...controls].map(({ label, unit }) =>
    withUnit({ label: label.toLowerCase(), unit }),
  );
  const measures = keys.map((key) => withUnit({ label: key, unit: unitOf(key) }));
  const chosen = controls.map(({ key }) => settings[key]);
  /** @type {(string | number | null)[][]} */
  const rows = [["series", axis, "seed", ...measures, "error", ...named]];
  for (const { key, name } of experiment.series(settings))
    for (const x of experiment.xs(settings, key))
      for (let seed = 1; seed <= experiment.seeds; seed++) {
        const { figures, error = unfinished } =
          results.runs(key, x).find(({ spot }) => spot.seed === seed) ?? {};
        rows.push([name, x, seed, ...keys.map((of) => rounded(figures?.[of])), error, ...chosen]);
      }
  return csvOf(rows);
}
