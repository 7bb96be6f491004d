// Makes small changes to a solution, anywhere in its file.

import { pythonLanguage } from "@codemirror/lang-python";
import { parser } from "@lezer/javascript";

/** What an operator, a name or a literal may become. */
const REPLACEMENTS = {
  "<": ["<=", ">"],
  "<=": ["<", ">"],
  ">": [">=", "<"],
  ">=": [">", "<", "==="],
  "===": ["!==", ">=", "<="],
  "!==": ["===", ">", "<"],
  "&&": ["||"],
  "||": ["&&"],
  "+": ["-"],
  "-": ["+"],
  "*": ["+"],
  "/": ["*"],
  "+=": ["-=", "="],
  "-=": ["+=", "="],
  true: ["false"],
  false: ["true"],
  max: ["min"],
  min: ["max"],
  some: ["every"],
  every: ["some"],
  shift: ["pop"],
  push: ["unshift"],
  continue: ["break"],
  majority: ["(majority - 1)", "(majority + 1)", "2", "nodes.length / 2"],
  quorum: ["(quorum - 1)", "(quorum + 1)", "3"],
  me: ["0"],
};

/** The changes of one node of the syntax tree, as [node, new text]. */
function javascriptChanges(node, source) {
  const textAt = (it) => source.slice(it.from, it.to);
  const { name, parent, firstChild, lastChild } = node;
  const text = textAt(node);
  const to = (...texts) => texts.map((it) => [node, it]);
  if (name === "Number") return to(`${Number(text) + 1}`, `(${Number(text) - 1})`);
  if (!firstChild) return Object.hasOwn(REPLACEMENTS, text) ? to(...REPLACEMENTS[text]) : [];
  if (/^(Expression|Return|Continue)Statement$/.test(name)) return to(";");
  if (name === "ParenthesizedExpression" && parent.name === "IfStatement") return to("(true)", "(false)");
  if (name === "UnaryExpression" && text.startsWith("!")) return to(text.slice(1));
  if (name === "ConditionalExpression")
    return to(textAt(lastChild), textAt(lastChild.prevSibling.prevSibling));
  if (name === "BinaryExpression" && /^(&&|\|\||\?\?|\+|-)$/.test(textAt(firstChild.nextSibling)))
    return to(textAt(firstChild), textAt(lastChild));
  if (name === "ForStatement" && /^for \(const/.test(text))
    return [[lastChild, `{ ${textAt(lastChild)} break; }`]];
  if (name === "CallExpression" && /^Math\.(max|min)\(/.test(text))
    return to(
      ...itemsOf(lastChild)
        .filter((it) => it.name !== "Spread")
        .map(textAt),
    );
  if (!/^(Object|Array)Expression$/.test(name)) return [];
  const items = itemsOf(node).filter((it) => it.name !== "Spread");
  const written = (it) => (it.prevSibling.name === "Spread" ? "..." : "") + textAt(it);
  return to(
    ...items.map(
      (item) =>
        text[0] +
        items
          .filter((it) => it !== item)
          .map(written)
          .join(", ") +
        text.at(-1),
    ),
  );
}

const PYTHON_REPLACEMENTS = {
  ...REPLACEMENTS,
  ">=": [">", "<", "=="],
  "==": ["!=", ">=", "<="],
  "!=": ["==", ">", "<"],
  and: ["or"],
  or: ["and"],
  True: ["False"],
  False: ["True"],
  any: ["all"],
  all: ["any"],
  sorted: ["list"],
  popleft: ["pop"],
};

/** The same for Python. */
function pythonChanges(node, source) {
  const textAt = (it) => source.slice(it.from, it.to);
  const { name, parent, firstChild, lastChild, prevSibling } = node;
  const text = textAt(node);
  const to = (...texts) => texts.map((it) => [node, it]);
  const isItem =
    /^(Tuple|Member)Expression$/.test(parent.name) &&
    /^\w/.test(text) &&
    name !== "PropertyName" &&
    prevSibling &&
    (source[node.to] === "," || source.endsWith(", ", node.from));
  // A condition, or an item of a key or a tuple, becomes a constant.
  const constants = /^(if|elif)$/.test(prevSibling?.name) ? to("True", "False") : isItem ? to("0") : [];
  if (text === "*" && parent.name !== "BinaryExpression") return [];
  if (name === "Number") return to(`${Number(text) + 1}`, `(${Number(text) - 1})`);
  if (/^(self\.)?(majority|quorum|f)$/.test(text))
    return name === "PropertyName"
      ? []
      : to(`(${text} - 1)`, `(${text} + 1)`, /quorum/.test(text) ? "3" : /majority/.test(text) ? "2" : "1");
  if (!firstChild)
    return Object.hasOwn(PYTHON_REPLACEMENTS, text) ? to(...PYTHON_REPLACEMENTS[text]) : constants;
  // A statement that is only a string is a comment.
  if (name === "ExpressionStatement" && firstChild.name === "String") return [];
  if (/^(Expression|Return|Continue|Update|Delete)Statement$/.test(name)) return to("pass");
  // Without the assignment of a local variable, the code would only raise a NameError.
  if (name === "AssignStatement" && firstChild.name === "MemberExpression" && !isInConstructor(node, source))
    return to("pass");
  if (name === "ForStatement" && lastChild.prevSibling.prevSibling.name === "in")
    return [[lastChild.prevSibling, `list(${textAt(lastChild.prevSibling)})[:1]`]];
  // The parser reads `not a or b` as `not (a or b)`.
  if (name === "UnaryExpression" && /^not \w+ (and|or) /.test(text))
    return [...constants, ...to(text.replace(/^not \w+ \w+ /, ""))];
  if (name === "BinaryExpression" && /^(and|or|\+|-)$/.test(textAt(firstChild.nextSibling)))
    return [...constants, ...to(textAt(firstChild), textAt(lastChild))];
  if (name === "CallExpression" && text.endsWith(".copy()")) return to(text.slice(0, -".copy()".length));
  if (name === "CallExpression" && /^(max|min)\([^=]*$/.test(text))
    return to(...itemsOf(lastChild).map(textAt));
  return constants;
}

/** Without a field's first assignment, the code would only raise an AttributeError. */
function isInConstructor({ parent }, source) {
  return source.startsWith("def __init__(", parent.parent?.from);
}

const LANGUAGES = {
  javascript: { parser, changesOf: javascriptChanges, definition: /^function (\w+)/gm },
  python: { parser: pythonLanguage.parser, changesOf: pythonChanges, definition: /\bdef (\w+)/g },
};

/** The children of a list, without its punctuation. */
function itemsOf(node) {
  const items = [];
  for (let child = node.firstChild; child; child = child.nextSibling)
    if (/^\w/.test(child.name)) items.push(child);
  return items;
}

/**
 * Lists the mutants of a solution. A mutant's name has the function, the old text and the new text.
 * @param {string} source
 * @param {"javascript" | "python"} language
 * @returns {{ name: string, code: string, firstLine: number, lastLine: number }[]}
 */
export function mutantsOf(source, language) {
  const { parser, changesOf, definition } = LANGUAGES[language];
  const lineAt = (at) => source.slice(0, at).split("\n").length;
  const mutants = new Map();
  const names = new Set();
  parser.parse(source).iterate({
    enter({ node }) {
      if (!node.parent) return;
      if (/^(Import|Scope)Statement$|^(TypeDef|Decorator)$/.test(node.name)) return false;
      for (const [{ from, to }, text] of changesOf(node, source)) {
        const code = source.slice(0, from) + text + source.slice(to);
        if (mutants.has(code) || code === source) continue;
        const within = [...source.slice(0, from).matchAll(definition)].at(-1)?.[1] ?? "top level";
        const shown =
          node.firstChild || node.parent.name === "IfStatement"
            ? node
            : node.parent.name === "BooleanLiteral"
              ? node.parent.parent
              : node.parent;
        const [before, after] =
          language === "python" && node.name === "ForStatement"
            ? ["for ", ""]
            : [source.slice(shown.from, from), source.slice(to, shown.to)];
        let name = `${within}: ${before}«${source.slice(from, to)} → ${text}»${after}`.replaceAll(
          /\s+/g,
          " ",
        );
        while (names.has(name)) name += " again";
        names.add(name);
        mutants.set(code, { name, code, firstLine: lineAt(from), lastLine: lineAt(to) });
      }
    },
  });
  return [...mutants.values()];
}
