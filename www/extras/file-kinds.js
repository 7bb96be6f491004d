// The kinds of files that the side pages open. It imports none of the pages, so a drop loads only the one that it needs.

import { fileText, withUnixLines } from "../lib/encoding.js";
import { navigate } from "../run/links/address-bar.js";
import { positionHash, routeHash } from "../run/links/route.js";

/** @import { FileKind, Sample } from "../lib/files" */

/** The folder of a test may have its files in `latest`. @param {string[]} names */
const inTest = (...names) => names.flatMap((name) => [name, `latest/${name}`]);

// These guesses only choose the page. There the checker decides what the file is, and says what is wrong with it.

/** Whether a line has a match of each pattern. Markdown only quotes such lines. @param {Sample} sample @param {RegExp[]} patterns */
const hasLine = ({ start, ending }, ...patterns) =>
  ending !== "md" && start.split("\n").some((line) => patterns.every((it) => it.test(line)));

/** @param {Sample} sample */
const hasStates = (sample) => hasLine(sample, /["']role\\?["']\s*:/i, /["']term\\?["']\s*:/i);

/** Jepsen's events, records of operations, or the head of a table. A test's output can have a Raft's states too. @param {Sample} sample */
const hasOperations = (sample) =>
  hasLine(sample, /\s:invoke\b/) ||
  hasLine(sample, /"process"/i, /"(invoke|call)\w*"/i) ||
  (!hasStates(sample) &&
    hasLine(
      sample,
      /(^|[,;\t{])\W{0,3}(process|client)\w*"?[,;\t:]/i,
      /[,;\t{]\W{0,3}(op|operation|f|call)"?[,;\t:]/i,
    ));

const POSITION_BYTES_MAX = 20_000;
/** The start of a row of the board, by protocol. */
const ROWS = { raft: /^S\d+ ?:/gm, paxos: /^A\d+ ?:/gm, kv: /^\w+ ?: [<([]\d+,/gm };
/** @param {string} text */
const protocolOf = (text) => Object.entries(ROWS).find(([, row]) => Number(text.match(row)?.length) > 1)?.[0];

/** Its page then says what is wrong with it. @type {FileKind["claims"]} */
const isOtherJson = ({ ending }, found) => !found && ending === "json";
/** @param {FileKind} [found] */
const isUnknown = (found) => !found || (found.page === "editor" && !found.keys);

/** @param {string} page @param {string} [hash] @returns {FileKind["open"]} */
const shownOn =
  (page, hash) =>
  async (files, { from, here, isAlone, folder, show }) => {
    // A check can take long. So the file waits neither for the last one nor for its own.
    const isHere = from === page && isAlone;
    void ((isHere && here) || (await show(page, hash))).openFiles(files, folder);
    // The page's own result names the files, or refuses them.
    return isHere || (page === "histories" && files.length > 1) ? "" : undefined;
  };

/** @param {"openChapter" | "openPuzzle" | "showExport"} method @returns {FileKind["open"]} */
const inCourse =
  (method) =>
  async ([file], { show }) =>
    (await show("learn"))[method](file);

/** @type {FileKind[]} */
export const KINDS = [
  {
    what: "a playlist",
    page: "playlist",
    keys: ["playlist"],
    claims: isOtherJson,
    isKept: true,
    open: async ([file], { show }) => (await show("playlist")).openFile(file),
  },
  {
    what: "a chapter",
    page: "learn",
    keys: ["synod_chapter"],
    claims: isOtherJson,
    open: inCourse("openChapter"),
  },
  { what: "a puzzle", page: "learn", keys: ["synod_puzzle"], open: inCourse("openPuzzle") },
  // A lecturer looks at an export without taking it.
  {
    what: "an export",
    page: "learn",
    claims: ({ keys }) => keys.has("synod_exercises"),
    open: inCourse("showExport"),
  },
  {
    what: "a recording",
    page: "recording",
    keys: ["synod_recording"],
    claims: (_, found) => !found,
    folder: { marks: inTest("recording.json.gz"), notOn: ["histories", "raft-log"] },
    open: shownOn("recording"),
  },
  {
    what: "a history",
    page: "histories",
    keys: ["history", "operations"],
    is: (sample) => sample.ending === "edn" || hasOperations(sample),
    claims: ({ keys }, found) => isUnknown(found) || keys.has("protocol"),
    folder: {
      marks: inTest("history.edn", "history.txt", "history.edn.gz", "history.txt.gz", "jepsen.log"),
      notOn: ["raft-log"],
    },
    isJoined: true,
    open: shownOn("histories", routeHash("histories", { opening: "1" })),
  },
  {
    what: "the log of a Raft",
    page: "raft-log",
    is: hasStates,
    claims: (sample, found) => isUnknown(found) || (found?.page === "histories" && hasStates(sample)),
    isJoined: true,
    open: shownOn("raft-log"),
  },
  {
    what: "a position",
    page: "position",
    is: ({ ending, start }) => ending === "txt" && protocolOf(start) !== undefined,
    claims: ({ isText }, found) => isText && isUnknown(found),
    async open([file], { show }) {
      if (file.size > POSITION_BYTES_MAX) throw new Error("It is too long for a position.");
      const text = withUnixLines(await fileText(file));
      const board = await show("position");
      board.leave(() => navigate(positionHash(protocolOf(text) ?? board.protocol, { text })));
    },
  },
];
