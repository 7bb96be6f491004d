// Marks the statements and conditions of a learner's JavaScript, so that a run reports its coverage. Line numbers do not
// change.

import { parser } from "@lezer/javascript";
import { cached, insertAll, lineFinder, syntaxErrorLine } from "./guard.js";

/** @typedef {import("@lezer/common").SyntaxNode} SyntaxNode */

/** The names of the inserted calls. */
const HIT = "$hit";
const DECIDE = "$decide";
const STATEMENT = /Statement$|^VariableDeclaration$/;
const STATEMENT_LISTS = new Set(["Script", "Block", "SwitchBody"]);
/** The body of such a statement can be another statement, without braces. */
const CONTROLS = new Set(["IfStatement", "ForStatement", "WhileStatement", "DoStatement"]);

/** Returns the marked code, and the line of each mark. The two marks of a condition have line 0. */
const mark = cached((code) => {
  /** @type {[at: number, text: string][]} */
  const added = [];
  /** @type {number[]} */
  const lines = [];
  if (syntaxErrorLine(code) !== null) return { code, lines };
  const lineAt = lineFinder(code);
  parser.parse(code).iterate({
    enter({ name, from, to, node }) {
      const parent = node.parent?.name ?? "";
      if (STATEMENT.test(name) && (STATEMENT_LISTS.has(parent) || CONTROLS.has(parent))) {
        const call = `${HIT}(${lines.push(lineAt(from)) - 1});`;
        if (CONTROLS.has(parent)) added.push([from, `{${call}`], [to, "}"]);
        else added.push([from, call]);
      }
      const range = conditionOf(node, code);
      if (range) added.push([range[0], ` ${DECIDE}(${lines.push(0, 0) - 2},(`], [range[1], "))"]);
    },
  });
  return { code: insertAll(code, added), lines };
});

/** The range of the expression on which a statement or an operator decides. @param {SyntaxNode} node @param {string} code */
function conditionOf(node, code) {
  if (node.name === "IfStatement") {
    const parentheses = node.getChild("ParenthesizedExpression");
    return parentheses && [parentheses.from + 1, parentheses.to - 1];
  }
  if (node.name !== "ConditionalExpression" && node.name !== "BinaryExpression") return null;
  const operator = node.getChild("LogicOp");
  return operator && code.slice(operator.from, operator.to) !== "??" ? [node.from, operator.from] : null;
}

/**
 * Returns the code that one node runs, and the globals that its marks call.
 * @param {string} own
 * @param {import("./coverage.js").Coverage} coverage
 */
export function withMarks(own, coverage) {
  const { code, lines } = mark(own, false);
  coverage.addRunnable(lines);
  const isHit = new Uint8Array(lines.length);
  const hit = (/** @type {number} */ number) => {
    if (isHit[number] !== 0) return;
    isHit[number] = 1;
    coverage.reach(number, lines[number]);
  };
  const decide = (/** @type {number} */ number, /** @type {unknown} */ value) => {
    hit(value ? number : number + 1);
    return value;
  };
  return { code, globals: { [HIT]: hit, [DECIDE]: decide } };
}
