// The manual's tables are made from the programs' help, from `describe`, and from the exercises' requirements.
// `UPDATE=1 node --test tests/project/slow/docs-reference.test.js` writes them again.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { TITLES } from "../../../www/run/catalog/titles.js";
import { readRequirements } from "../../../www/system/requirements.js";
import { PAGES, read } from "../manual.js";
import { started } from "../../common/modules.js";
import { findProgram } from "../../relay/program.js";

/** The first comment says what belongs between the two. */
const GENERATED = /<!-- generated: (.*?) -->\n.*?<!-- end -->/gs;
/** A line of a help text with a name, and after it what the name means. */
const ENTRY = /^ {2,6}(\S.*?)(?: {2,}(.*))?$/;
/** Every command has these. */
const COMMON = /--help$|--version$|^--color |^help$/;
/** A link in place of fewer rows would save nothing. */
const SHARED_ROWS_MIN = 3;
/** Every command of `synod locks` has this option, so the manual describes it once. */
const OF_ALL_LOCKS = "`--nodes <ADDRESSES>`";
const LABELS = { "possible values": "Values", alias: "Alias" };

const program = await findProgram();
const helpOf = (file, ...args) =>
  execFileSync(file, [...args, "--help"], { encoding: "utf8", argv0: "synod" });
const nativeHelp = (...command) => helpOf(program, "--color", "never", ...command);

const code = (text) => `\`${text}\``;
const row = (cells) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;
const table = (head, rows) => [row(head), `|${"---|".repeat(head.length)}`, ...rows.map(row)].join("\n");
const anchorOf = (heading) => heading.toLowerCase().match(/\w+/g).join("-");
const paragraphs = (...texts) => texts.filter(Boolean).join("\n\n");
/** Escapes what Markdown would take for markup, except between backticks. */
const plain = (text) => text.replaceAll(/`.*?`|[*<$]/g, (found) => (found.length > 1 ? found : `\\${found}`));

/**
 * A table of options. The rows that it shares with an earlier table of the page become one line that links there.
 * `place` has the `heading` above the table, and the page's `earlier` tables, to which this one is added.
 */
function optionTable(head, rows, { heading, earlier }) {
  const sharedWith = ({ lines }) => rows.filter((cells) => lines.includes(row(cells)));
  const source = earlier.find((other) => sharedWith(other).length >= SHARED_ROWS_MIN);
  const shared = source ? sharedWith(source) : [];
  const own = rows.filter((cells) => !shared.includes(cells));
  earlier.push({ heading, lines: own.map(row) });
  const names = shared.map(([name]) => name.replace(/ <.*>/, "")).join(", ");
  const link = source && `As for [${source.heading}](#${anchorOf(source.heading)}): ${names}.`;
  return paragraphs(own.length > 0 && table(head, own), link);
}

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

function optionRows(help) {
  return entriesOf(help).map(([name, meaning]) => {
    const [, byDefault = ""] = /\[default: (.*?)\]/.exec(meaning) ?? [];
    const words = meaning
      .replace(/ ?\[default: .*?\]/, "")
      .replaceAll(/ ?\[(possible values|alias): (.*?)\]/g, (_, label, list) => `. ${LABELS[label]}: ${list}`);
    return [code(name), plain(words.replace(/^\. /, "") + (byDefault && `. Default: ${byDefault}`))];
  });
}

const isOfAllLocks = ([name]) => name === OF_ALL_LOCKS;

function optionsIn(help, place) {
  const rows = optionRows(help).filter((cells) => !isOfAllLocks(cells));
  assert.ok(rows.length > 0, help);
  return paragraphs(code(/^usage: (.*)/im.exec(help)[1]), optionTable(["option", "meaning"], rows, place));
}

/** The option that all commands of `synod locks` share. */
function optionOfAllLocks() {
  const rows = entriesOf(nativeHelp("locks")).map(([name]) =>
    optionRows(nativeHelp("locks", name)).find(isOfAllLocks),
  );
  for (const each of rows) assert.deepEqual(each, rows[0]);
  return table(["option of each command", "meaning"], [rows[0]]);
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

/** One line for an option: the labels of its choices, or the first sentence of its help and what 0 means. */
function meaningOf({ label, help, choices }) {
  if (choices.length > 0) return `${label}: ${choices.map((choice) => choice.label).join("; ")}.`;
  const sentences = help.split(/(?<=\.) (?=[A-Z0-9])/);
  return sentences.filter((sentence, k) => k === 0 || sentence.startsWith("0 ")).join(" ");
}

async function protocolTables(protocol, place) {
  const { options, details, invariants, workloads } = (await started(protocol)).describe(protocol);
  const mutants = details.options.find(({ name }) => name === "mutant")?.choices ?? [];
  const settings = details.options.filter(({ name }) => name !== "mutant");
  const defaultOf = (name) => name.split(".").reduce((value, key) => value?.[key], options) ?? null;
  const rows = settings.map((option) => [
    code(option.name),
    code(JSON.stringify(defaultOf(option.name))),
    valuesOf(option) + (option.optional ? ", or null" : ""),
    plain(meaningOf(option)),
  ]);
  return paragraphs(
    invariants.length > 0 && `Properties: ${invariants.map(code).join(", ")}.`,
    workloads.length > 0 && `Workloads: ${workloads.map(code).join(", ")}.`,
    optionTable(["option", "default", "values", "meaning"], rows, place),
    mutants.length > 0 && `Mutants: ${mutants.map(({ name }) => code(name)).join(", ")}.`,
  );
}

const SYSTEMS = Object.entries(JSON.parse(read("www/content/protocols.json"))).filter(([, { home }]) => home);

/** A system's paper, and its code. */
function about(protocol, { paper }) {
  const core = `src/protocol/${protocol}/mod.rs`;
  return `The paper is [${paper.title}](${paper.href}). The code starts in [${code(core)}](../../${core}).`;
}

/** Each system's requirements, with their runs and their functions. */
function requirementTables() {
  const linkTo = (path, name) =>
    `${code(name)} in [${path.replace(/^src\/(protocol\/)?/, "")}](../../${path})`;
  const cellsOf = ({ text, note, run, code: place }) => [
    plain(text) + (note ? ` *${plain(note)}*` : ""),
    code(run),
    place ? linkTo(...place.split(/(?<=\.rs):/)) : "",
  ];
  const sections = Object.entries(readRequirements()).flatMap(([system, list]) => [
    `## ${TITLES[system]}`,
    table(["requirement", "run", "function"], list.map(cellsOf)),
  ]);
  return paragraphs(...sections);
}

/** How each generated part is made, by its name. */
const PARTS = new Map([
  ["synod locks", optionOfAllLocks],
  ["requirements", requirementTables],
  ...commands
    .flatMap(([name]) =>
      name === "locks" ? entriesOf(nativeHelp(name)).map(([it]) => [name, it]) : [[name]],
    )
    .filter((words) => entriesOf(nativeHelp(...words)).length > 0)
    .map((words) => [`synod ${words.join(" ")}`, (place) => optionsIn(nativeHelp(...words), place)]),
  ...["init", "grade"].map((name) => [
    `npx synod ${name}`,
    (place) => optionsIn(helpOf(process.execPath, "www/package/synod.js", name), place),
  ]),
  // The options of `custom` are code, and docs/reference/custom-nodes.md describes them.
  ...Object.keys(TITLES)
    .filter((name) => name !== "custom")
    .map((name) => [`protocol ${name}`, (place) => protocolTables(name, place)]),
  ...SYSTEMS.map(([name, { home }]) => [`about ${name}`, () => about(name, home)]),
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
    const earlier = [];
    for (const { 0: whole, 1: name, index, input } of partsOf(page)) {
      const heading = input
        .slice(0, index)
        .match(/(?<=^#+ ).*/gm)
        .at(-1);
      const part = `<!-- generated: ${name} -->\n\n${await PARTS.get(name)({ heading, earlier })}\n\n<!-- end -->`;
      text = text.replace(whole, () => part);
    }
    if (process.env.UPDATE && text !== read(page)) writeFileSync(page, text);
    assert.ok(
      read(page) === text,
      "To write them again, run: UPDATE=1 node --test tests/project/slow/docs-reference.test.js",
    );
  });
