// A clean copy is a new text with the words of another one, and nothing else. It is built from the words alone, so no
// operation and no annotation can carry a deleted passage into it. Even a comment may quote one.

import { textReplica } from "../../../../wasm/text.js";
import { freshReplicaName } from "../../model/people/names.js";
import { firstAuthor } from "../../model/people/roster.js";
import { IDENTITY } from "../catalog.js";
import { LINE_END } from "./read-file.js";

/**
 * @param {import("../text").Parts<"annotations" | "person" | "replica">} text the user of this text becomes the author
 * @param {string} title
 * @param {string} words
 * @param {string} [identity] the copy's
 * @returns {import("./synod-file.js").TextFile}
 */
export function cleanFile(text, title, words, identity = freshReplicaName()) {
  const replica = textReplica(freshReplicaName());
  const lineEnd = text.annotations.get(LINE_END);
  const entries = [
    { key: IDENTITY, value: identity },
    ...firstAuthor(replica.name, text.person),
    ...(lineEnd ? [{ key: LINE_END, value: lineEnd }] : []),
  ];
  try {
    replica.insert(0, words);
    return {
      title,
      document: replica.encode(),
      authors: [{ replica: replica.name, ...text.person }],
      annotations: entries.map((entry) => ({ ...entry, rev: 1, by: replica.name })),
    };
  } finally {
    replica.free();
  }
}
