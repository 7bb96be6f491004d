// Rewrites a learner's JavaScript for a walk: each call and each statement reports itself to `$walk` (javascript-tracer.js),
// with functions that read the variables in scope. Line numbers do not change.

import { parser } from "@lezer/javascript";
import { insertAll, lineFinder } from "../guard.js";

/** @typedef {import("@lezer/common").SyntaxNode} SyntaxNode */

export const WALK = "$walk";

const FUNCTION = /^(FunctionDeclaration|FunctionExpression|ArrowFunction|MethodDeclaration|Property)$/;
const SCOPE = /^(Script|Block|ForStatement|CatchClause|SwitchBody)$/;
const LOOP = /^(For|While|Do)Statement$/;
/** The statements at which a walk stops. The others only group statements, or declare something. */
const STATEMENT =
  /^((Expression|Return|Throw|Break|Continue|If|Switch|For|While|Do|Labeled)Statement|VariableDeclaration)$/;
const CALL_END = `} catch ($error) { ${WALK}.raise($call, $error); throw $error; } finally { ${WALK}.leave($call); }`;

/** @param {string} code */
export function instrument(code) {
  const tree = parser.parse(code);
  const declared = declarationsIn(tree, code);
  const lineAt = lineFinder(code);
  /** @type {[at: number, text: string][]} */
  const added = [[0, `${WALK}.top(${readerOf(declared.get(keyOf(tree.topNode)) ?? [])});`]];
  const scopeAt = (/** @type {SyntaxNode} */ node) => readerOf(namesAt(node, declared));
  const report = (/** @type {SyntaxNode} */ statement, at = statement) =>
    `${WALK}.line($call, ${lineAt(statement.from)}, ${lineAt(headEnd(statement))}, ${scopeAt(at)});`;
  const beginCall = (/** @type {SyntaxNode} */ owner) =>
    `const $call = ${WALK}.enter(${JSON.stringify(nameOf(owner, code))}, ${scopeAt(owner)}); try {`;

  /** The texts to put around a node, and those to put inside its braces. @param {SyntaxNode} node @param {SyntaxNode} parent */
  const wrappingOf = (node, parent) => {
    const isBody = isFunction(parent) && node.to === parent.to && node.prevSibling !== null;
    if (isBody && node.name === "Block") return { inside: [beginCall(parent), CALL_END] };
    // A callback without a block stays part of the statement that it stands in.
    if (isBody && parent.parent?.name === "VariableDeclaration")
      return {
        around: [`{ ${beginCall(parent)} ${report(node)} return ${WALK}.give($call, (`, `)); ${CALL_END} }`],
      };
    if (!ancestorOf(node, isFunction)) return {};
    if (parent.name === "ReturnStatement" && node.type.is("Expression"))
      return { around: [` ${WALK}.give($call, (`, "))"] };
    const round = LOOP.test(parent.name) && node.type.is("Statement") ? report(parent, node) : "";
    if (node.name === "Block") return { inside: [round, ""] };
    if (!STATEMENT.test(node.name) || /^(ForSpec|LabeledStatement)$/.test(parent.name)) return {};
    // A loop's own variables are not in scope before it.
    const own = report(node, parent);
    return { around: /^(Block|SwitchBody)$/.test(parent.name) ? [own, ""] : [`{${round}${own}`, "}"] };
  };

  /** @type {[at: number, text: string][]} */
  const endings = [];
  tree.iterate({
    enter({ node, from, to }) {
      const { inside, around = ["", ""] } =
        (node.parent && !node.type.isSkipped && wrappingOf(node, node.parent)) || {};
      const [before, after] = inside ?? around;
      added.push([inside ? from + 1 : from, before]);
      endings.push([inside ? to - 1 : to, after]);
    },
    leave: () => void added.push(/** @type {[number, string]} */ (endings.pop())),
  });
  return insertAll(
    code,
    added.filter(([, text]) => text),
  );
}

/** A property is a function only if it is a method. @param {SyntaxNode} node */
const isFunction = (node) =>
  FUNCTION.test(node.name) && (node.name !== "Property" || !!node.getChild("ParamList"));
const isScope = (/** @type {SyntaxNode} */ node) => SCOPE.test(node.name) || isFunction(node);
const keyOf = (/** @type {SyntaxNode} */ { name, from }) => `${name} ${from}`;

/** @param {SyntaxNode} node @param {(node: SyntaxNode) => boolean} test */
function ancestorOf(node, test) {
  let found = node.parent;
  while (found && !test(found)) found = found.parent;
  return found;
}

/** The variables of each scope, by its key. @param {import("@lezer/common").Tree} tree @param {string} code */
function declarationsIn(tree, code) {
  /** @type {Map<string, string[]>} */
  const declared = new Map();
  tree.iterate({
    enter({ name, node, from, to }) {
      const { parent } = node;
      const isShorthand =
        name === "PropertyName" && parent?.name === "PatternProperty" && !parent.getChild(":");
      if (!isShorthand && (name !== "VariableDefinition" || /^(Function|Class)/.test(parent?.name ?? "")))
        return;
      const declaration = ancestorOf(node, (it) => !it.name.includes("Pattern"));
      if (declaration?.name === "AssignmentExpression") return;
      const isHoisted = declaration?.getChild("var");
      const key = keyOf(ancestorOf(node, isHoisted ? isFunction : isScope) ?? tree.topNode);
      declared.set(key, [...(declared.get(key) ?? []), code.slice(from, to)]);
    },
  });
  return declared;
}

/** The local variables that are in scope at a node, the outer ones first. @param {SyntaxNode} at @param {Map<string, string[]>} declared */
function namesAt(at, declared) {
  const names = [];
  for (let node = at; node.parent; node = node.parent) {
    names.unshift(...(declared.get(keyOf(node)) ?? []));
    if (isFunction(node) && /^(MethodDeclaration|Property)$/.test(node.name)) names.unshift("this");
  }
  return names;
}

/** Each variable has a function of its own, because reading one before its declaration throws. @param {string[]} names */
const readerOf = (names) => `() => [${[...new Set(names)].map((name) => `["${name}", () => ${name}]`)}]`;

/** Where a statement ends, without the statements in it. @param {SyntaxNode} statement */
function headEnd(statement) {
  if (/^(Do|Labeled)Statement$/.test(statement.name)) return statement.from;
  const hasHead = /^(If|Switch|For|While)Statement$/.test(statement.name);
  return (hasHead ? statement.firstChild?.nextSibling : statement)?.to ?? statement.from;
}

/** @param {SyntaxNode} owner a function @param {string} code */
function nameOf(owner, code) {
  const isNamed = /^(Function|Method)Declaration$|^Property$/.test(owner.name);
  const isAssigned = /^(VariableDeclaration|Property|PropertyDeclaration)$/.test(owner.parent?.name ?? "");
  const name = isNamed
    ? (owner.getChild("VariableDefinition") ?? owner.getChild("PropertyDefinition"))
    : isAssigned && owner.prevSibling?.prevSibling;
  return name ? code.slice(name.from, name.to) : "callback";
}
