// Names the settings in which two runs differ.

import { settingsOf, valueAt } from "../catalog/options.js";

/**
 * Returns for each run the words of the settings that differ, such as "Pre-vote: on".
 * @param {ProtocolInfo} info
 * @param {Scenario[]} scenarios two, with all defaults filled in
 */
export function differingSettings({ common, details }, scenarios) {
  const differs = (/** @type {string[]} */ path) =>
    new Set(scenarios.map((scenario) => JSON.stringify(valueAt(scenario, path)))).size > 1;
  // Where a run ends changes nothing in it.
  const changed = settingsOf(common, details.options).filter(
    ({ option, path }) => option.name !== "until_ms" && differs(path),
  );
  return scenarios.map((scenario) => [
    ...changed.map(({ option, path }) => `${option.label}: ${valueWords(option, valueAt(scenario, path))}`),
    ...(differs(["sites"]) ? [sitesWords(scenario)] : []),
  ]);
}

/**
 * @param {OptionInfo} option
 * @param {unknown} value
 */
function valueWords({ kind, choices, unit }, value) {
  if (kind === "switch") return value ? "on" : "off";
  if (kind === "choice") return choices.find(({ name }) => name === value)?.label ?? "none";
  const numbers = [value ?? []].flat().join(kind === "range" ? " to " : ", ");
  return numbers ? `${numbers} ${unit ?? ""}`.trim() : "none";
}

/** @param {Scenario} scenario */
function sitesWords({ sites = [] }) {
  if (sites.length < 2) return "Sites: 1";
  const sizes = sites.map(({ nodes = [] }) => nodes.length).join(" + ");
  const distances = sites.flatMap(({ distance_ms = {} }) => Object.values(distance_ms));
  return `Sites: ${sites.length} (${sizes} nodes, up to ${Math.max(...distances)} ms apart)`;
}
