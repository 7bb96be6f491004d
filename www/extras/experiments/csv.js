// The runs of an experiment as CSV.

import { csvFormatRow } from "d3-dsv";
import { effective, settingOf } from "./settings.js";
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

/** A column has the label that the page shows. @param {{ label: string, unit?: string }} of */
const nameOf = (of) => withUnit(of).replace(/^./, (first) => first.toLowerCase());

/**
 * Returns a CSV table with one row for each run: its measurements, and the settings. A run that is not done yet has a row
 * too, which says so.
 * @param {import("./study.js").Study} study
 */
export function csvOfRuns({ experiment, settings, results, unfinished }) {
  const measured = results.all.flatMap(({ figures }) => Object.keys(figures ?? {}));
  const labels = new Map(experiment.measures.map((measure) => [measure.key, nameOf(measure)]));
  const keys = [...new Set([...labels.keys(), ...measured])];
  const controls = effective(experiment.controls, settings);
  const [axis, ...named] = [experiment.x(settings), ...controls].map(nameOf);
  const measures = keys.map((key) => experiment.columns?.[key] ?? labels.get(key) ?? key);
  const chosen = controls.map((control) => settingOf(control, settings));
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
