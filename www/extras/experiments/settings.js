// Reads and validates an experiment's settings from a link or a field, and writes them into a link.

import { shortened } from "../../lib/format.js";

/** @typedef {import("./experiment.js").Control} Control */
/** @typedef {import("./experiment.js").Settings} Settings */

/** @param {Control[]} controls @returns {Settings} */
export const initialSettings = (controls) =>
  Object.fromEntries(controls.map(({ key, initial }) => [key, initial]));

/** The controls that have an effect with these settings. @param {Control[]} controls @param {Settings} settings */
export const effective = (controls, settings) =>
  controls.filter(({ matters }) => matters?.(settings) ?? true);

/**
 * A setting as the page shows it: the label of a choice, or a number.
 * @param {Control} control
 * @param {Settings} settings
 */
export const settingOf = ({ key, choices }, settings) =>
  choices?.find(([value]) => value === settings[key])?.[1] ?? settings[key];

/**
 * Parses a control's value from a field or a link.
 * @param {Control} control
 * @param {string} text
 * @returns {{ value: number | string } | { wrong: string }} the value, or an error message that names the limits
 */
export function readSetting({ label, choices, least = 0, most = Infinity, step = 1, unit = "" }, text) {
  const quoted = `“${shortened(text, 40)}”`;
  if (choices) {
    if (choices.some(([value]) => value === text)) return { value: text };
    return { wrong: `${label}: ${quoted} is not one of ${choices.map(([value]) => value).join(", ")}.` };
  }
  const value = text.trim() === "" ? NaN : Number(text);
  const whole = Math.abs(value / step - Math.round(value / step)) < 1e-9;
  if (value >= least && value <= most && whole) return { value };
  const steps = step === 1 ? "a whole number" : `a multiple of ${step}`;
  return { wrong: `${label}: choose ${steps} from ${least} to ${most}${unit && ` ${unit}`}, not ${quoted}.` };
}

/**
 * Resets each setting that conflicts with the others to its initial value.
 * @param {Control[]} controls
 * @param {Settings} settings
 * @returns {Settings}
 */
export function fitted(controls, settings) {
  const invalid = controls.filter(({ key, fits }) => fits && !fits(String(settings[key]), settings));
  return { ...settings, ...initialSettings(invalid) };
}

/**
 * Reads a link's settings. Missing and invalid settings get their initial values.
 * @param {Control[]} controls
 * @param {URLSearchParams} query
 */
export function readSettings(controls, query) {
  const settings = initialSettings(controls);
  /** @type {string[]} */
  const wrong = [];
  for (const control of controls) {
    const text = query.get(control.key);
    if (text === null) continue;
    const read = readSetting(control, text);
    if ("value" in read) settings[control.key] = read.value;
    else wrong.push(read.wrong);
  }
  for (const { key, label, fits, choices = [] } of controls) {
    if (!fits || fits(String(settings[key]), settings)) continue;
    const allowed = choices.map(([value]) => value).filter((value) => fits(value, settings));
    wrong.push(`${label}: the other settings allow ${allowed.join(", ")}, not “${settings[key]}”.`);
  }
  return { settings: fitted(controls, settings), wrong };
}

/**
 * The settings that differ from their initial values, for a link.
 * @param {Control[]} controls
 * @param {Settings} settings
 * @returns {Record<string, string>}
 */
export const changedSettings = (controls, settings) =>
  Object.fromEntries(
    controls
      .filter(({ key, initial }) => settings[key] !== initial)
      .map(({ key }) => [key, String(settings[key])]),
  );
