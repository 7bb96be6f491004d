// The options of a scenario whose nodes run their own code: see docs/CUSTOM.md.

/** @typedef {{ language?: string, code?: string, node?: number }} NodeProgram */

/** The code that nodes run by default, then that of single nodes. @param {Scenario} scenario @returns {NodeProgram[]} */
export function programsOf({ options }) {
  const { parts = [], ...common } = /** @type {NodeProgram & { parts?: NodeProgram[] }} */ (options ?? {});
  return [common, ...parts];
}
