// The web app, the CLI and the manual use one name for each thing.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parser } from "@lezer/javascript";
import { MEANINGS } from "../../www/common/search/glossary.js";
import { filesBelow } from "../../www/system/files.js";
import { PAGES, proseOf, read } from "./manual.js";

/** For each term or label, the other names that must not stand for it. */
const OTHER_NAMES = {
  heal: ["mend", "restore links"],
  "deliberate bug": ["wrong on purpose"],
  "failing schedule": ["a find"],
  lecturer: ["teacher"],
  "list of scenarios": ["gallery"],
  misconception: ["wrong rule"],
  node: ["servers"],
  pause: ["freeze it", "freeze its holder"],
  property: ["invariant", "guarantees hold"],
  "start page": ["front door"],
  step: ["remove this stop", "next stop"],
  student: ["learner's code", "learners' work"],
  submission: ["a work"],
  "Start again": ["Rewind"],
  Reset: ["Start over"],
  "Put the rule back": ["Restore the rule"],
  "Copy the link": ["Copy link"],
  "Save as a file": ["Download this"],
  "Edit position": ["Open on the board"],
  "Open with all tools": ["Play with all tools", "Open as a full page"],
};

/** Matches a phrase and its plural, but no part of an identifier or a path. A label must match in its capitals. */
function patternOf(phrase) {
  const words = phrase.replaceAll(" ", "\\s+").replaceAll("'", "['’]");
  return new RegExp(`(?<![\\w./-])${words}s?(?![\\w/-]|\\.\\w)`, /^[A-Z]/.test(phrase) ? "" : "i");
}

const RETIRED = Object.entries(OTHER_NAMES).flatMap(([term, phrases]) =>
  phrases.map((phrase) => ({ term, pattern: patternOf(phrase) })),
);

const retiredIn = (text) => RETIRED.filter(({ pattern }) => pattern.test(text));

/** Whether a string is for a reader, and not a key such as "mend". */
const isProse = (text) => /^[A-Z]|\w\s+\w/.test(text.trim());

/** Returns the strings of a script. Of a tag in a template, only the labels remain. */
function stringsInScript(source) {
  const strings = [];
  const labelsOf = (tag) => tag.match(/(?<=(?:title|label|placeholder)=")[^"]*/g)?.join(" | ") ?? "";
  parser.parse(source).iterate({
    enter({ name, from, to, node }) {
      if (name !== "String" && name !== "TemplateString") return;
      const holes = node.getChildren("Interpolation").flatMap((hole) => [hole.from, hole.to]);
      const edges = [from + 1, ...holes, to - 1];
      const pieces = edges.flatMap((edge, k) => (k % 2 ? [] : [source.slice(edge, edges[k + 1])]));
      strings.push(pieces.join("0").replaceAll(/<\/?[a-z][^>]*>/g, (tag) => ` ${labelsOf(tag)} `));
    },
  });
  return strings.filter(isProse);
}

/** Returns the strings of a JSON value. Keywords and other names are left out: a search should also find the words that we do not use. */
const stringsInData = (value) =>
  typeof value === "string"
    ? [value].filter(isProse)
    : Object.entries(value ?? {}).flatMap(([key, each]) =>
        ["keywords", "also", "synonyms"].includes(key) ? [] : stringsInData(each),
      );

const stringsInRust = (source) =>
  [...source.matchAll(/\/\/.*|'\\?"'|"((?:[^"\\]|\\[^])*)"/g)]
    .map(([, text = ""]) => text.replaceAll(/\{.*?\}/g, "0"))
    .filter(isProse);

/** Code spans hold released names, which are allowed. */
const withoutCode = (text) => text.replaceAll(/`[^`\n]*`/g, "0");

/** Returns a file's text. A noun that `counted` puts into a sentence is in the plural, after a number. */
const sourceOf = (file) => read(file).replaceAll(/(?<=counted\([^"\n]*")[\w ]+(?=")/g, "2 $&s");

/** Returns a complaint for each retired name in the texts of some files. Only files that have such a word are parsed. */
const complaintsAbout = (files, textsOf) =>
  files
    .filter((file) => retiredIn(sourceOf(file)).length > 0)
    .flatMap((file) =>
      textsOf(file)
        .map(withoutCode)
        .flatMap((text) =>
          retiredIn(text).map(
            ({ term, pattern }) => `${file}: say “${term}”, not “${pattern.exec(text)[0]}”`,
          ),
        ),
    );

const filesIn = (folder, ending) =>
  filesBelow(folder)
    .filter((path) => path.endsWith(ending))
    .map((path) => `${folder}/${path}`);

test("the page and the npm package use no retired name", () => {
  const scripts = filesIn("www", ".js").filter((file) => !file.startsWith("www/pkg/"));
  assert.deepEqual(
    complaintsAbout(scripts, (file) => stringsInScript(sourceOf(file))),
    [],
  );
});

test("the scenarios, the course and the exercises use no retired name", () => {
  assert.deepEqual(
    complaintsAbout(filesIn("www/content", ".json"), (file) => stringsInData(JSON.parse(read(file)))),
    [],
  );
});

test("the native program uses no retired name", () => {
  const sources = ["src/cli", "crates/harness/src"].flatMap((folder) => filesIn(folder, ".rs"));
  assert.deepEqual(
    complaintsAbout(sources, (file) => stringsInRust(sourceOf(file))),
    [],
  );
});

test("the manual uses no retired name, except where it describes the source code or earlier releases", () => {
  const pages = PAGES.filter((page) => !/internals|CHANGELOG/.test(page));
  assert.deepEqual(
    complaintsAbout(pages, (page) => [proseOf(page)]),
    [],
  );
});

test("a retired name is found in a sentence or a label, but not in code", () => {
  const termsIn = (source) =>
    stringsInScript(source)
      .flatMap(retiredIn)
      .map(({ term }) => term);
  assert.deepEqual(termsIn("html`<p>Crash ${count}\n servers.</p>`"), ["node"]);
  assert.deepEqual(termsIn('html`<button title="Rewind"></button>`'), ["Start again"]);
  assert.deepEqual(
    termsIn('// The gallery\nact("mend", html`<p class="wide gallery">A ${invariant}</p>`)'),
    [],
  );
});

test("the manual defines no term of the page's glossary again", () => {
  const names = MEANINGS.flatMap(({ term, also = [] }) => [term, ...also]);
  const [, glossary] = read("docs/README.md").split("\n## Glossary\n");
  const terms = glossary.match(/(?<=^\| )[^|]+(?= \|)/gm).slice(1);
  assert.ok(terms.includes("scenario"));
  assert.deepEqual(
    terms.filter((term) => names.includes(term)),
    [],
  );
});
