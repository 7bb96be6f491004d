// Finds the constants among a node's variables, so that its card shows only state.

/**
 * Whether the code never gives a top-level name another value. A list or dict can still change, so it counts only if
 * its name is in capitals.
 * @param {import("../code/options.js").NodeProgram} program
 * @param {string} name
 * @param {unknown} value
 */
export function isConstant({ language, code = "" }, name, value) {
  if (!/^\w+$/.test(name) || (typeof value === "object" && /[a-z]/.test(name))) return false;
  const has = (/** @type {string} */ pattern) => new RegExp(pattern, "m").test(code);
  if (language !== "python") return has(`^const ${name}\\b`);
  return has(`^${name}\\b *[:=]`) && !has(`\\bglobal\\b.*\\b${name}\\b|\\bglobals\\(`);
}
