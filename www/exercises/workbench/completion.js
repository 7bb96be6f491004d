// What the editor offers while the learner types: the names that Synod supplies, and those of the code itself.

import { autocompletion } from "@codemirror/autocomplete";
import { localCompletionSource as javascriptNames } from "@codemirror/lang-javascript";
import { localCompletionSource as pythonNames, pythonLanguage } from "@codemirror/lang-python";
import { syntaxTree } from "@codemirror/language";
import { classIn } from "../code/classes.js";
import { suppliedTo } from "./api.js";

/** @typedef {import("@codemirror/autocomplete").Completion & { help?: string }} Completion */
/** @typedef {import("@codemirror/autocomplete").CompletionContext} Context */

const PYTHON_WORDS = `False None True abs all any assert async await break continue dict enumerate except finally frozenset
  global import isinstance lambda len list max min print raise range return reversed set sorted sum tuple while zip`;
const JAVASCRIPT_WORDS = `Array JSON Map Math Number Object Set break const continue false function null return
  structuredClone switch throw true typeof undefined while`;

const WORD = /[\p{L}\p{N}_$]*/u;
const ONLY_WORD = /^[\p{L}\p{N}_$]*$/u;
/** A method with its parameters, and the first line of its docstring. */
const METHOD = /^[ \t]+(?:async +)?def +(\w+) *\(([^)]*)\)[^\n]*(?:\n\s*"""\s*([^\n"]+))?/gm;

/** @param {import("./api.js").Entry[]} entries @returns {Completion[]} */
const described = (entries, boost = 1) =>
  entries.map(([label, form, help]) => ({
    label,
    detail: form.slice(form.indexOf(label) + label.length),
    help,
    boost,
  }));

/** @param {string} text @param {RegExp} pattern whose first group is a name @returns {Completion[]} */
const found = (text, pattern) => Array.from(text.matchAll(pattern), ([, label]) => ({ label }));

/** The Python classes at the top level. @param {string} code */
const classesIn = (code) =>
  Array.from(code.matchAll(/^class +(\w+).*(?:\n(?:[ \t#)].*)?$)*/gm), ({ 0: text, 1: name, index }) => ({
    name,
    text,
    from: index,
  }));

/** The methods and fields of a Python class. @param {string} text @returns {Completion[]} */
function membersOf(text) {
  const indent = /\n([ \t]+)[^\s#]/.exec(text)?.[1] ?? "    ";
  const methods = Array.from(text.matchAll(METHOD))
    .filter(([head, name]) => /^\S/.test(head.slice(indent.length)) && !name.startsWith("__"))
    .map(([, label, parameters, help]) => ({
      label,
      detail: `(${parameters.replace(/^\s*(?:self|cls)\b,?\s*/, "").replaceAll(/\s+/g, " ")})`,
      help,
    }));
  return [
    ...methods,
    ...found(text, /\bself\.(\w+)(?=(?:, *self\.\w+)*(?: *:[^=\n]+)? *=(?!=))/g),
    ...found(text, new RegExp(`^${indent}(\\w+) *[:=]`, "gm")),
  ];
}

/** What can follow a dot. @param {string} code @param {number} at @param {string} owner such as `self.raft` @param {boolean} isPython */
function members(code, at, owner, isPython) {
  const classes = isPython ? classesIn(code) : [];
  const driven = isPython ? classIn(code) : null;
  const supplied = suppliedTo(driven);
  const within = classes.findLast(({ from }) => from < at);
  if (owner === "self" && within)
    return [...membersOf(within.text), ...described(within.name === driven ? supplied.methods : [], 0)];
  // `self.raft = RaftNode(…)` shows the class of `self.raft`.
  const made = new RegExp(`${owner.replaceAll(/[.$]/g, "\\$&")}(?: *:[^=\\n]+)? *= *([A-Z]\\w*)\\(`);
  const type = (owner && made.exec(code)?.[1]) || owner;
  const own = classes.find(({ name }) => name === type);
  if (own) return membersOf(own.text);
  if (Object.hasOwn(supplied.members, type)) return described(supplied.members[type]);
  return [
    ...classes.flatMap(({ name, text }) => (name === driven ? [] : membersOf(text))),
    ...described(Object.values(supplied.members).flat(), 0),
    ...found(code, /(?<!\bself)\.([a-z_]\w*)/gi),
    ...(isPython ? [] : found(code, /[{,]\s*([a-z_]\w*):/gi)),
  ];
}

/** The names that stand by themselves. @param {Context} context @param {string} code @param {boolean} isPython */
function names(context, code, isPython) {
  const { state, pos } = context;
  const local = (isPython ? pythonNames : javascriptNames)(context)?.options ?? [];
  const variables = local.filter(
    ({ label }) => !isPython || !new RegExp(`^[ \\t]+(?:async +)?def +${label}\\(self`, "m").test(code),
  );
  // Python's variables belong to the whole function, also those that a block assigns.
  /** @type {Completion[]} */
  const ofFunction = [];
  for (let node = syntaxTree(state).resolveInner(pos, -1); node.parent; node = node.parent)
    if (node.name === "FunctionDefinition")
      node
        .getChild("Body")
        ?.cursor()
        .iterate(({ name, from, to }) => {
          if (name === "VariableName" && to < pos) ofFunction.push({ label: state.sliceDoc(from, to) });
        });
  const words = (isPython ? PYTHON_WORDS : JAVASCRIPT_WORDS).split(/\s+/);
  return [
    ...described(suppliedTo(isPython ? classIn(code) : null).names),
    ...words.map((label) => ({ label, boost: -1 })),
    ...[...variables, ...ofFunction].map(({ label }) => ({ label, boost: 2 })),
  ];
}

/** @param {Context} context @returns {import("@codemirror/autocomplete").CompletionResult | null} */
export function complete(context) {
  const { state, pos } = context;
  const { name } = syntaxTree(state).resolveInner(pos, -1);
  const from = context.matchBefore(WORD)?.from ?? pos;
  const before = state.sliceDoc(state.doc.lineAt(pos).from, from);
  if (/Comment|Number/.test(name)) return null;
  const isPython = pythonLanguage.isActiveAt(state, pos);
  // The word that is being typed is no name yet.
  const code = state.sliceDoc(0, from) + state.sliceDoc(pos);
  const owner = /([\w$.]*)(?<!\.)\.$/.exec(before)?.[1];
  let options;
  if (/(?:\w\[|\]\[|\.get\()["']$/.test(before)) options = found(code, /["'](\w+)["'](?=[:\]])/g);
  else if (/String/.test(name)) return null;
  else if (owner !== undefined) options = members(code, from, owner, isPython);
  else if (from < pos || context.explicit) options = names(context, code, isPython);
  else return null;
  // Otherwise the names with an underscore would come first.
  options = options.map((option) => ({ ...option, sortText: option.label.replace(/^_/, "z_") }));
  const distinct = new Map(options.toReversed().map((option) => [option.label, option]));
  return { from, options: [...distinct.values()], validFor: ONLY_WORD };
}

/** @param {Completion} option */
const drawHelp = ({ help }) =>
  help
    ? Object.assign(document.createElement("span"), { className: "completion-help", textContent: help })
    : null;

export const completion = autocompletion({
  override: [complete],
  // Enter begins a new line, unless the arrow keys have chosen a completion.
  selectOnOpen: false,
  icons: false,
  addToOptions: [{ render: drawHelp, position: 90 }],
});
