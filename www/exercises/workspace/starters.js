// Prepares a starter for an editor: it imports the names that Synod supplies.
import { readFileSync } from "node:fs";
import { classStarter } from "../common/styles.js";
import { textOf } from "../engine.js";
import { splitLibrary } from "../code/library.js";
import { withoutStrings } from "../code/python-text.js";

const STUB = readFileSync(new URL("python/synod/__init__.pyi", import.meta.url), "utf8");
const [FOR_CLASSES, FOR_HANDLERS] = STUB.split(/^# For (?:a class|handlers|the lock.*)\.$/m)
  .slice(1)
  .map((section) => Array.from(section.matchAll(/^(?:def |class )?(\w+)[(:]/gm), ([, name]) => name));
const PBFT = "class PBFTNode:";

/**
 * Imports the supplied names that the solution uses, so that the editor has them at hand.
 * @param {import("../engine.js").Exercise} exercise
 * @param {boolean} withHandlers whether to take handlers also where there is a class
 */
export function starterFile(exercise, withHandlers) {
  const ofClass = withHandlers ? null : classStarter(exercise);
  const { source, library } = (ofClass && exercise.classes) || exercise;
  const withBase = (/** @type {string} */ code) => code.replace(PBFT, "class PBFTNode(PBFTBase):");
  const starter = withBase(textOf(source.python, "starter"));
  const code = withoutStrings(`${starter}\n${textOf(source.python, "solution")}`);
  const isWanted = (/** @type {string} */ name) =>
    new RegExp(`(?<![.\\w]|def )${name}\\b`).test(code) &&
    !new RegExp(
      `^(?:(?:async )?def |class |import |from .* import .*\\b)?${name}\\b(?![.[]|\\(.*\\)$)`,
      "m",
    ).test(code);
  const names = (ofClass ? FOR_CLASSES : FOR_HANDLERS).filter(isWanted).sort();
  const hidden = splitLibrary(library.python).exports.filter((name) => STUB.includes(name));
  const lines = [
    ...(hidden.length > 0 ? ["from typing import TYPE_CHECKING", ""] : []),
    ...(names.length > 0 ? [`from synod import ${names.join(", ")}`] : []),
    ...(hidden.length > 0
      ? [
          "",
          "if TYPE_CHECKING:  # Synod adds these later",
          `    from synod import ${hidden.sort().join(", ")}`,
        ]
      : []),
  ];
  return lines.length > 0 ? withImports(starter, lines.join("\n")) : starter;
}

/** Inserts lines after the comments and imports at the top of a file. @param {string} code @param {string} lines */
function withImports(code, lines) {
  const [head] = /** @type {RegExpExecArray} */ (/^(?:#.*\n)*(?:\n*(?:import|from) .*\n)*/.exec(code));
  return `${head}${head && "\n"}${lines}\n${code.slice(head.length)}`;
}
