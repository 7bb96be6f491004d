// Finds in a Rust file what the page shows of it: colours, functions, and the lines that only serve the page.
// Lines count from 1, as the compiler counts them.
import { highlightCode, tagHighlighter, tags } from "@lezer/highlight";
import { parser } from "@lezer/rust";

/** @typedef {ReturnType<typeof parser.parse>["topNode"]} SyntaxNode */

/**
 * @typedef {object} SourceLine
 * @property {number} number
 * @property {{ text: string, classes: string }[]} tokens together they are the line's text
 * @property {boolean} isPale whether the line only explains the run to the page
 * @property {string[]} mutants the mutants that its code names, such as "old_term_commit"
 */

/**
 * @typedef {object} SourceFunction
 * @property {string} name
 * @property {string} owner the type or trait that it belongs to, or ""
 * @property {number} first the first line of its comment and attributes
 * @property {number} head the line of its name
 * @property {number} last
 */

/** @typedef {{ lines: SourceLine[], functions: SourceFunction[] }} Source */

const CLASSES = tagHighlighter([
  { tag: tags.comment, class: "tok-comment" },
  { tag: tags.keyword, class: "tok-keyword" },
  { tag: tags.string, class: "tok-string" },
  { tag: [tags.number, tags.bool], class: "tok-number" },
]);

/** The start of a statement that does nothing unless the run records explanations (src/base/explain.rs). */
const EXPLAINS = /^(explain::\w+\(|(\w+\.)?explain(_\w+)?\(|if explain::is_on\(\))/;

/**
 * @param {string} file the text of a Rust file
 * @returns {Source}
 */
export function parseRust(file) {
  const text = file.replaceAll("\r\n", "\n").trimEnd();
  const tree = parser.parse(text);
  const lines = colouredLines(text, tree);
  const lineAt = (/** @type {number} */ offset) => text.slice(0, offset).split("\n").length;
  const textOf = (/** @type {SyntaxNode | null | undefined} */ node) =>
    node ? text.slice(node.from, node.to) : "";
  /** @type {SourceFunction[]} */
  const functions = [];
  tree.iterate({
    enter({ name, node }) {
      if (name === "ExpressionStatement" && EXPLAINS.test(textOf(node)))
        for (const line of lines.slice(lineAt(node.from) - 1, lineAt(node.to))) line.isPale = true;
      if (name !== "FunctionItem") return;
      const head = lineAt(node.from);
      let first = head;
      while (/^\s*(\/\/|#\[)/.test(textOfLine(lines[first - 2]))) first--;
      const owner = textOf(ownerOf(node)).replace(/<.*/s, "");
      functions.push({
        name: textOf(node.getChild("BoundIdentifier")),
        owner,
        first,
        head,
        last: lineAt(node.to),
      });
    },
  });
  return { lines, functions };
}

/** @param {SourceLine | undefined} line */
export const textOfLine = (line) => line?.tokens.map(({ text }) => text).join("") ?? "";

/**
 * @param {string} text
 * @param {ReturnType<typeof parser.parse>} tree
 * @returns {SourceLine[]}
 */
function colouredLines(text, tree) {
  /** @type {SourceLine["tokens"][]} */
  const rows = [[]];
  const addToken = (/** @type {string} */ text, /** @type {string} */ classes) =>
    rows.at(-1)?.push({ text, classes });
  highlightCode(text, tree, CLASSES, addToken, () => rows.push([]));
  return rows.map((tokens, index) => {
    const code = tokens.filter(({ classes }) => classes !== "tok-comment");
    const mutants = code.flatMap(({ text }) => text.match(/(?<=\bMutant::)[A-Z][a-z]\w*/g) ?? []);
    return { number: index + 1, tokens, isPale: false, mutants: mutants.map(snakeCase) };
  });
}

/** @param {string} variant */
export const snakeCase = (variant) => variant.replaceAll(/(?<=.)[A-Z]/g, "_$&").toLowerCase();

/** Returns the name of the trait, or the type of the `impl`, around a function. @param {SyntaxNode} node */
function ownerOf(node) {
  const list = node.parent?.name === "AttributeItem" ? node.parent.parent : node.parent;
  if (list?.name !== "DeclarationList") return null;
  return list.parent?.name === "ImplItem"
    ? list.parent.getChildren("Type").at(-1)
    : list.parent?.getChild("TypeIdentifier");
}

/**
 * Returns the innermost function that holds a line.
 * @param {Source} source
 * @param {number} line
 */
export const functionAt = ({ functions }, line) =>
  functions.findLast(({ first, last }) => first <= line && line <= last);

/**
 * @param {Source} source
 * @param {string} name such as "binding", or "Reported::binding" if the file has several of that name
 */
export const functionNamed = ({ functions }, name) =>
  functions.find((it) => name === it.name || name === `${it.owner}::${it.name}`);
