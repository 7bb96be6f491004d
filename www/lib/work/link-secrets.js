// Keeps the secrets of links out of backups and exports. A user can paste a link into any kind of work, so this looks at
// the JSON and knows no kinds.
//
// `#/editor?key=TOKEN` becomes `#/editor?room=none-3f9a1`, and the `seed` of quiz sheets becomes `set=none`. Their pages
// then say that the address works only in another browser. 3f9a1 is the end of the token, which is its checksum. By that,
// a browser that still has the link puts the key back. A seed gets no such name, because one could try all seeds.

import { pack, unpack } from "../packed.js";

/** A mail may have wrapped and quoted a link at any place. In JSON, a line break is `\n`. */
const WRAP = String.raw`(?:(?:\\[nr])+[> ]*)?`;
// A link in the note of another link is percent-encoded. Each token begins with "E", and its secret fills the next 22
// characters: see relay/token-layout.js.
const KEY = new RegExp(
  String.raw`(?<=(?:[?&;]|%(?:25)*(?:3F|26))${WRAP})${[..."key"].join(WRAP)}${WRAP}(=|%(?:25)*3D)${WRAP}(E(?:${WRAP}[\w-]){15,22}[\w-]*)`,
  "g",
);
const NO_KEY = /room(=|%(?:25)*3D)none-([\w-]{5})/g;
const QUIZ = /quiz\/?(?:\?|%(?:25)*3F)[\w%=&;-]*/g;
const SEED = /seed(=|%(?:25)*3D)\d+/g;
/** What may be packed, such as a lesson with its notes. */
const PACKED = /(?<=["=]|%3D)([\w-]{40,})/;

/** @param {string} token */
const nameOf = (token) => token.slice(-5);

/** @param {string} json @returns {Promise<string>} */
export async function withoutSecrets(json) {
  const parts = json
    .replaceAll(KEY, (_, equals, token) => `room${equals}none-${nameOf(token)}`)
    .replaceAll(QUIZ, (link) => (link.includes("sheets") ? link.replaceAll(SEED, "set$1none") : link))
    .split(PACKED);
  for (let k = 1; k < parts.length; k += 2) {
    const inner = await unpack(parts[k], "").then(JSON.stringify, () => "");
    const clean = await withoutSecrets(inner);
    if (clean !== inner) parts[k] = await pack(JSON.parse(clean));
  }
  return parts.join("");
}

/**
 * Gives a value from a file the secrets that this browser's versions of it have.
 * @param {unknown} found @param {unknown[]} versions
 * @returns {Promise<unknown>}
 */
export async function withSecrets(found, versions) {
  const json = JSON.stringify(found ?? null);
  const own = versions.map((version) => JSON.stringify(version));
  if (own.includes(json)) return found;
  for (const each of own) if ((await withoutSecrets(each)) === json) return JSON.parse(each);
  const tokens = new Map([...own.join().matchAll(KEY)].map(([, , token]) => [nameOf(token), token]));
  return JSON.parse(
    json.replaceAll(NO_KEY, (all, equals, name) =>
      tokens.has(name) ? `key${equals}${tokens.get(name)}` : all,
    ),
  );
}
