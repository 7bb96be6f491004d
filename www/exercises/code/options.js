// The options of a scenario whose nodes run their own code: see docs/reference/custom-nodes.md.

/** @typedef {"javascript" | "python"} Language */
/** @typedef {{ language?: string, code?: string, node?: number }} NodeProgram */

/**
 * Lists the default program, then the programs of individual nodes.
 * @param {Scenario} scenario
 * @returns {NodeProgram[]}
 */
export function programsOf({ options }) {
  const { parts = [], ...common } = /** @type {NodeProgram & { parts?: NodeProgram[] }} */ (options ?? {});
  if (!Array.isArray(parts) || parts.some((part) => !part))
    throw new Error("options.parts must be a list of objects, each with a node and its code.");
  return [common, ...parts];
}
