// A library plays a recorded session: everybody's edits, a reader who follows, the document saved and opened.
import { check, timed, watched } from "./watch.mjs";

/**
 * Everybody edits; where they are several, each change is made, encoded, delivered and applied.
 * @param {Library} library
 * @param {Recording} recording
 */
function play(library, { people, steps }) {
  const send = people > 1;
  const docs = Array.from({ length: people }, (_, person) => library.create(person + 1, send));
  /** @type {Uint8Array[]} */
  const sent = [];
  watched(steps.length, (index) => {
    const { who, received, edits } = steps[index];
    for (const other of received) library.apply(docs[who], sent[other]);
    library.edit(docs[who], edits);
    if (send) sent.push(library.take(docs[who]));
  });
  return docs;
}

/** @param {Library} library @param {Recording} recording @returns {Figures} */
export function local(library, recording) {
  /** @type {any[]} */
  let docs = [];
  const local = timed(() => (docs = play(library, recording)));
  const doc = docs[recording.steps[recording.steps.length - 1].who];
  check("what was typed", library.text(doc), recording.expected);
  let bytes = /** @type {Uint8Array} */ (new Uint8Array());
  const save = timed(() => (bytes = library.save(doc)));
  let [opened, text] = /** @type {[any, string]} */ ([undefined, ""]);
  const open = timed(() => {
    opened = library.open(bytes);
    text = library.text(opened);
  });
  check("what was opened", text, recording.expected);
  // Synod and Loro read the history only when something needs it.
  const ready = open + timed(() => library.edit(opened, [[0, 0, "!"]]));
  library.edit(doc, [[0, 0, "!"]]);
  const again = timed(() => library.save(doc));
  for (const one of [...docs, opened]) library.free?.(one);
  return { local, save, again, open, ready, size: bytes.length };
}

/**
 * What each transaction sends.
 * @param {Library} library
 * @param {Recording} recording
 */
export function stream(library, { people, steps }) {
  const docs = Array.from({ length: people }, (_, person) => library.create(person + 1, true));
  /** @type {Uint8Array[]} */
  const sent = [];
  watched(steps.length, (index) => {
    const { who, received, edits } = steps[index];
    for (const other of received) library.apply(docs[who], sent[other]);
    library.edit(docs[who], edits);
    sent.push(library.take(docs[who]).slice());
  });
  for (const doc of docs) library.free?.(doc);
  return sent;
}

/** Everybody edits, and after each transaction takes what is to be sent. @param {Library} library @param {Recording} recording @returns {Figures} */
export const sending = (library, recording) => ({ sending: timed(() => void stream(library, recording)) });

/** @param {Library} library @param {Recording} recording @param {Uint8Array[]} sent @returns {Figures} */
export function remote(library, recording, sent) {
  const reader = library.create(98, false);
  let text = "";
  const remote = timed(() => {
    watched(sent.length, (index) => library.apply(reader, sent[index]));
    text = library.text(reader);
  });
  check("what was followed", text, recording.expected);
  library.free?.(reader);
  return { remote, bytes: sent.reduce((sum, update) => sum + update.length, 0) };
}
