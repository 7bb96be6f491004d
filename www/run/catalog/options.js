// The settings of a run: where a scenario has them, and labels for their values.

/** The label of the choice "no mutant". */
export const NONE = "none: all rules apply";

/**
 * The label of a choice. For a mutant, it also cites the source of the rule that the mutant leaves out.
 * @param {import("../../types.js").Named} choice
 */
export function choiceWords({ label, source }) {
  return source ? `${label} (${source})` : label;
}

/**
 * Returns each setting of a run, with the path of its value in a scenario.
 * @param {OptionInfo[]} common those of all protocols
 * @param {OptionInfo[]} own the protocol's
 */
export const settingsOf = (common, own) => [
  ...common.map((option) => ({ option, path: option.name.split(".") })),
  ...own.map((option) => ({ option, path: ["options", ...option.name.split(".")] })),
];

/**
 * @param {unknown} scenario
 * @param {string[]} path
 */
export function valueAt(scenario, path) {
  return path.reduce(
    (value, key) => /** @type {Record<string, unknown> | undefined} */ (value)?.[key],
    scenario,
  );
}
