// A lecturer's file with a chapter or a puzzle. The tab keeps it, so that a reload and the links between steps work.

import { DataFile } from "../../lib/data/file.js";
import { recall, remember } from "../../lib/session.js";
import { fieldsOf } from "../../lib/unchecked.js";

/** @typedef {"chapter" | "puzzle"} Kind */

/** The file's name in an address. No chapter or puzzle of the course can have it. */
export const OWN = "_file";

/** Returns false if storage failed. @param {Kind} kind @param {DataFile} file */
export const keepFile = (kind, { name, text }) => remember(`synod-own-${kind}`, { name, text });

/** The file that this tab had open before a reload. @param {Kind} kind */
export function keptFile(kind) {
  const { name, text } = fieldsOf(recall(`synod-own-${kind}`));
  if (typeof text === "string") return new DataFile(String(name), text);
  throw new Error(`This link needs a ${kind}'s file. Open the file below the list of ${kind}s.`);
}

/** @param {File} file */
export const dataFileOf = async (file) => new DataFile(file.name, new Uint8Array(await file.arrayBuffer()));
