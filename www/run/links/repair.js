// Undoes what mail and chat programs do to a link. The router calls this before any page sees the address.
//
// A field is repaired only as far as its kind of value allows. Free text, such as a note or the name of a text, can
// contain any character, so it stays as it is.

import { announcedRole, tokenLength } from "../../lib/relay/token-layout.js";

/** The fields whose values are in base64url. */
const CODES = [
  "key",
  "run",
  "failure",
  "change",
  "left",
  "right",
  "list",
  "moves",
  "file",
  "browser",
  "room",
];
/** The fields whose values are names or numbers: they have no space, and end in a letter or a digit. */
const NAMES = [
  ...["lesson", "cluster", "counterexample", "protocol", "mutant", "without", "example", "chapter", "puzzle"],
  ...["question", "step", "part", "rule", "at", "view", "show", "seed", "level", "sheet", "sheets", "mine"],
  ...["situation", "system", "nodes", "side"],
];

/** A tracking parameter. A program may append it with "?" or "#", although the address has both already. */
const TRACKER = /(^|[?#])(utm_\w+|\w+clid|mc_[ce]id|xtor)=.*/is;
/** An escaped "/", "?" or "=" in the name of the page or of a field. Only a second encoding puts it there. */
const ESCAPED_STRUCTURE = /(^|&)[^=&]*%(25)*(2F|3F|3D)/i;
/** How many encodings on top of each other are undone. */
const LAYERS_MAX = 4;
/** What wrapping leaves inside a word: spaces, invisible characters, the ">" of a quote, and the "=" or "\" before a break. */
const FILLERS = /[\s\p{Cc}\p{Default_Ignorable_Code_Point}>=\\]/gu;

/**
 * Returns the route that the sender of a link meant. An undamaged route keeps its meaning.
 * @param {string} hash
 */
export function repairLink(hash) {
  const [, page, query] = /** @type {string[]} */ (/^#?\/?([^?&#]*).?(.*)/s.exec(unwrapped(hash)));
  const fields = query.split("&").map(repairField).filter(Boolean);
  return `#/${repairName(page)}${fields.length > 0 ? "?" : ""}${fields.join("&")}`;
}

/** Undoes the encodings of a whole link: HTML's entities and percent signs, in any order. @param {string} hash */
function unwrapped(hash) {
  for (let layer = 0; layer < LAYERS_MAX; layer++) {
    hash = hash
      .replace(/&amp(;|%3B)/gi, "&")
      .replace(/&#(x[\da-f]{1,4}|\d{1,5});/gi, (_, code) => String.fromCharCode(Number(`0${code}`)));
    if (ESCAPED_STRUCTURE.test(hash)) hash = hash.replace(/%[2-7][\da-f]/gi, decodeURIComponent);
  }
  return hash;
}

/** Returns "" for a field that the sender did not write. @param {string} field `NAME=VALUE` or `NAME` */
function repairField(field) {
  const [written, ...rest] = field.replace(TRACKER, "").split("=");
  const [name, value] = [repairName(written), rest.join("=")];
  // Without its key, a link that is cut here would open another text.
  if (rest.length === 0) return name === "k" || name === "ke" ? "key" : name;
  if (name === "key") return `key=${repairToken(value)}`;
  if (CODES.includes(name)) return `${name}=${repairCode(value)}`;
  return `${name}=${NAMES.includes(name) ? repairName(value) : value}`;
}

/** Drops what follows a name's last letter or digit. @param {string} escaped */
function repairName(escaped) {
  const [start] = joined(escaped).split(/[?#\]]/);
  const [name = ""] = /^.*[\p{L}\p{N}]/su.exec(start) ?? [];
  return encodeURIComponent(name);
}

/** Drops everything from the first character that base64url lacks. @param {string} escaped */
const repairCode = (escaped) => joined(escaped).split(/[^\w-]/)[0];

/** A token announces its length, so it also loses letters, "-" and "_" that follow it. @param {string} escaped */
function repairToken(escaped) {
  // Quoted-printable mail writes "=" as "=3D".
  const token = repairCode(escaped).replace(/^3D/, "");
  const role = announcedRole(token);
  return role ? token.slice(0, tokenLength(role)) : token;
}

/** Decodes a word fully, joins its pieces, and takes back typographic dashes. @param {string} escaped */
function joined(escaped) {
  const once = escaped.replace(/%(25)+(?=[\da-f]{2})/gi, "%");
  const word = new URLSearchParams(`word=${once}`).get("word") ?? "";
  return word
    .replace(FILLERS, "")
    .replace(/[\u2010-\u2012\u2212]/g, "-")
    .replace(/[\u2013\u2014]/g, "--");
}
