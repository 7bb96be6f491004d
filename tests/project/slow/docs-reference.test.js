// The manual's tables are made from the programs' help, from `describe` and from docs/face.schema.json.
// `UPDATE=1 node --test tests/project/slow/docs-reference.test.js` writes them again.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { TITLES } from "../../../www/run/titles.js";
import { PAGES, read } from "../manual.js";
import { started } from "../../common/modules.js";
import { findProgram } from "../../relay/program.js";

/** The first comment says what belongs between the two. */
const GENERATED = /<!-- generated: (.*?) -->\n.*?<!-- end -->/gs;
/** A line of a help text with a name, and after it what the name means. */
const ENTRY = /^ {2,6}(\S.*?)(?: {2,}(.*))?$/;
/** Every command has these. */
const COMMON = /--help$|--version$|^--color |^help$/;
const LABELS = { "possible values": "Values", alias: "Alias" };

const program = await findProgram();
const helpOf = (file, ...args) =>
  execFileSync(file, [...args, "--help"], { encoding: "utf8", argv0: "synod" });
const nativeHelp = (...command) => helpOf(program, "--color", "never", ...command);

const code = (text) => `\`${text}\``;
const row = (cells) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;
const table = (head, rows) => [row(head), `|${"---|".repeat(head.length)}`, ...rows.map(row)].join("\n");
/** Escapes what Markdown would take for markup, except between backticks. */
const plain = (text) => text.replaceAll(/`.*?`|[*<$]/g, (found) => (found.length > 1 ? found : `\\${found}`));

/** Returns the `[name, meaning]` of each argument, option or subcommand in a help text. */
function entriesOf(help) {
  const entries = [];
  // Indented lines directly below a sentence are its example, unless they are options.
  const lists = help.split(/^Examples?:/m)[0].replaceAll(/^\S.*\.\n(?: +[^ -].*\n)+/gm, "");
  for (const line of lists.split("\n")) {
    const [, name, meaning = ""] = ENTRY.exec(line) ?? [];
    if (name) entries.push([name, meaning]);
    else if (/^ +\S/.test(line)) entries.at(-1)[1] += ` ${line.trim()}`;
  }
  return entries.filter(([name]) => !COMMON.test(name));
}

function optionsIn(help) {
  const rows = entriesOf(help).map(([name, meaning]) => {
    const [, byDefault = ""] = /\[default: (.*?)\]/.exec(meaning) ?? [];
    const words = meaning
      .replace(/ ?\[default: .*?\]/, "")
      .replaceAll(/ ?\[(possible values|alias): (.*?)\]/g, (_, label, list) => `. ${LABELS[label]}: ${list}`);
    return [code(name), plain(byDefault), plain(words.replace(/^\. /, ""))];
  });
  assert.ok(rows.length > 0, help);
  return `Usage: ${code(/^usage: (.*)/im.exec(help)[1])}\n\n${table(["option", "default", "meaning"], rows)}`;
}

const commands = entriesOf(nativeHelp());

function valuesOf({ kind, least, greatest, unit, choices }) {
  if (choices.length > 0) return choices.map(({ name }) => code(name)).join(", ");
  const limits = [least, greatest].map((limit) => limit?.toLocaleString("en")).join(" to ");
  const number = least === null ? "" : `${limits} ${unit ?? ""}`.trim();
  return (
    { switch: "true, false", number, range: `[from, to], each ${number}`, nodes: "a list of nodes" }[kind] ??
    kind
  );
}

async function protocolTables(protocol) {
  const { options, details, invariants, workloads } = (await started(protocol)).describe(protocol);
  const mutants = details.options.find(({ name }) => name === "mutant")?.choices ?? [];
  const settings = details.options.filter(({ name }) => name !== "mutant");
  const defaultOf = (name) => name.split(".").reduce((value, key) => value?.[key], options) ?? null;
  const explained = (choices) =>
    choices.map(({ name, label, help }) => `${code(name)}: ${plain(help || `${label}.`)}`);
  const rows = settings.map((option) => [
    code(option.name),
    code(JSON.stringify(defaultOf(option.name))),
    valuesOf(option) + (option.optional ? ", or null" : ""),
    [plain(option.help), ...explained(option.choices)].join("<br>"),
  ]);
  const mutantRows = mutants.map(({ name, label, help, source = "" }) => [
    code(name),
    ...[label, help, source].map(plain),
  ]);
  return [
    invariants.length > 0 && `Properties: ${invariants.map(code).join(", ")}.`,
    workloads.length > 0 && `Workloads of the clients: ${workloads.map(code).join(", ")}.`,
    rows.length > 0 && table(["option", "default", "values", "meaning"], rows),
    mutants.length > 0 &&
      table(["`mutant`", "what changes", "what goes wrong", "source of the rule"], mutantRows),
  ]
    .filter(Boolean)
    .join("\n\n");
}

const { $defs: TYPES } = JSON.parse(read("docs/face.schema.json"));
/** How the names of each protocol's types begin. */
const PREFIXES = {
  Raft: "Raft",
  Paxos: "Paxos",
  PBFT: "Pbft",
  locks: "Lock",
  kv: "Kv",
  sequence: "Sequence",
};

/** The rows of all protocols. Only the first one of each names its protocol. */
const byProtocol = (suffix, rowsOf) =>
  Object.entries(PREFIXES).flatMap(([protocol, prefix]) =>
    rowsOf(TYPES[prefix + suffix]).map((cells, k) => [k === 0 ? protocol : "", ...cells]),
  );

const ruleRows = ({ oneOf }) => oneOf.map((rule) => [code(rule.const), plain(rule.description)]);

/** The fields of an object, or of the objects in a list. */
function fieldsOf({ $ref, anyOf, items, properties = {} }) {
  const inner = $ref ? TYPES[$ref.split("/").at(-1)] : (anyOf?.[0] ?? items);
  return inner ? fieldsOf(inner) : Object.keys(properties);
}

const queryRows = ({ required: names, properties: queries }) =>
  names.map((name) => {
    const { query, answer } = queries[name].properties;
    const listed = (schema) => fieldsOf(schema).map(code).join(", ");
    return [listed(query) || "none", plain(queries[name].description), listed(answer)];
  });

/** How each generated part is made, by its name. */
const PARTS = new Map([
  [
    "synod",
    () =>
      table(
        ["command", "what it does"],
        commands.map(([name, about]) => [`[${code(name)}](#synod-${name})`, plain(about)]),
      ),
  ],
  ...commands
    .flatMap(([name]) =>
      name === "locks" ? entriesOf(nativeHelp(name)).map(([it]) => [name, it]) : [[name]],
    )
    .filter((words) => entriesOf(nativeHelp(...words)).length > 0)
    .map((words) => [`synod ${words.join(" ")}`, () => optionsIn(nativeHelp(...words))]),
  ...["init", "grade"].map((name) => [
    `npx synod ${name}`,
    () => optionsIn(helpOf(process.execPath, "www/package/synod.js", name)),
  ]),
  // The options of `custom` are code, and docs/reference/custom-nodes.md describes them.
  ...Object.keys(TITLES)
    .filter((name) => name !== "custom")
    .map((name) => [`protocol ${name}`, () => protocolTables(name)]),
  ["rules", () => table(["protocol", "rule", "what the node has just done"], byProtocol("Rule", ruleRows))],
  [
    "queries",
    () =>
      table(["protocol", "fields of the query", "answer", "its fields"], byProtocol("Queries", queryRows)),
  ],
]);

const partsOf = (page) => [...read(page).matchAll(GENERATED)];

test("the manual has one table for each command and each protocol", () => {
  const found = PAGES.flatMap(partsOf).map(([, name]) => name);
  const advice = "Give each a section with the lines <!-- generated: NAME --> and <!-- end -->.";
  const missing = [...PARTS.keys()].filter((name) => !found.includes(name));
  assert.deepEqual(missing, [], `The reference lacks: ${missing.join(", ")}. ${advice}`);
  assert.deepEqual(found.sort(), [...PARTS.keys()].sort());
});

for (const page of PAGES.filter((page) => partsOf(page).length > 0))
  test(`the tables of ${page} are current`, async () => {
    let text = read(page);
    for (const [whole, name] of partsOf(page)) {
      const part = `<!-- generated: ${name} -->\n\n${await PARTS.get(name)()}\n\n<!-- end -->`;
      text = text.replace(whole, () => part);
    }
    if (process.env.UPDATE) writeFileSync(page, text);
    assert.ok(
      read(page) === text,
      "To write them again, run: UPDATE=1 node --test tests/project/slow/docs-reference.test.js",
    );
  });
