// Reads the file of a recording, and checks every field that the page uses.

import { isGzip, streamBytes } from "../../lib/bytes.js";
import { encodingProblem, lossyText } from "../../lib/encoding.js";
import { inSlices, nextTask } from "../../lib/tasks.js";
import { eventsOf, prepareLines } from "./events.js";

/** @import { Failure, Fault, Message, Operation, RaftLog, RaftState, Recording, Run, StoryStep } from "./types" */

const VERSION = 1;
/** A string in Chromium cannot be much longer. */
const MEGABYTES_MAX = 500;
/** So much of a list is parsed at once. */
const PIECE_BYTES = 2 ** 19;
const [QUOTE, ESCAPE, COMMA, OPEN, CLOSE, BRACE, UNBRACE] = new TextEncoder().encode('"\\,[]{}');
const NODES_MAX = 1000;
const FATES = /** @type {const} */ (["delivered", "partitioned", "receiver_down", "in_flight"]);
const FAULTS = /** @type {const} */ (["partition", "heal", "kill", "restart", "pause", "resume"]);
const INCOMPLETE = "This recording is damaged or incomplete. Get a new copy of it.";
const OTHER_FILE = "This file is not a recording. Choose recording.json.gz in the folder of a test.";

/**
 * Throws an error with a message for the user. Each stage is a task, and the last sorts the events of the run that opens first.
 * @param {Blob} file
 * @returns {Promise<Recording>}
 */
export async function readRecording(file) {
  const bytes = await unpacked(file);
  const json = lossyText(bytes);
  if (!json.includes('"synod_recording"')) throw new Error(OTHER_FILE);
  await nextTask();
  const problem = encodingProblem(bytes);
  if (problem) throw new Error(problem);
  await nextTask();
  const isUtf16 = bytes[0] >= 0xfe;
  const data = await parsed(isUtf16 ? new TextEncoder().encode(json) : bytes).catch(() =>
    Promise.reject(new Error(INCOMPLETE)),
  );
  const version = count(data.synod_recording, "the version");
  if (version !== VERSION)
    throw new Error(
      `This recording has version ${version}, and this Synod reads version ${VERSION}. Update Synod.`,
    );
  await nextTask();
  const whole = data.whole == null ? null : await runOf(data.whole);
  const shrunk = data.shrunk == null ? null : await runOf(data.shrunk);
  await nextTask();
  for (const run of [whole, shrunk]) if (run?.isLog && run.raft) await prepareLines(run, run.raft);
  eventsOf(shrunk ?? whole ?? refuse("the run"));
  await nextTask();
  return { whole, shrunk };
}

/**
 * Like `JSON.parse`, in short tasks. It parses each outermost list in pieces. In the rest of the text, a number stands for its items.
 * @param {Uint8Array} bytes in UTF-8, which are far quicker to search than a string
 */
async function parsed(bytes) {
  /** The pieces of each list. @type {unknown[][][]} */
  const lists = [];
  let [rest, from] = ["", 0];
  for await (const at of inSlices(cutsIn(bytes))) {
    const piece = lossyText(bytes.subarray(from, at));
    if (bytes[at] === OPEN) rest += `${piece}[${lists.push([]) - 1}`;
    else lists[lists.length - 1].push(JSON.parse(`[${piece}]`));
    from = bytes[at] === CLOSE ? at : at + 1;
  }
  rest += lossyText(bytes.subarray(from));
  return JSON.parse(rest, (_, it) => (Array.isArray(it) ? lists[it[0]].flat() : it));
}

/** Yields the places of the brackets of each outermost list, and of a few commas between its items. @param {Uint8Array} bytes */
function* cutsIn(bytes) {
  for (let at = 0, depth = 0, last = 0; at < bytes.length; at++) {
    const byte = bytes[at];
    if (byte === QUOTE) while (++at < bytes.length && bytes[at] !== QUOTE) at += bytes[at] === ESCAPE ? 1 : 0;
    else if (byte === COMMA && depth === 1 && at - last > PIECE_BYTES) yield (last = at);
    else if ((byte === OPEN && depth++ === 0) || (byte === CLOSE && --depth === 0)) yield (last = at);
    else if (depth > 0) depth += byte === BRACE ? 1 : byte === UNBRACE ? -1 : 0;
  }
}

/** @param {Blob} file */
async function unpacked(file) {
  const start = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  const most = MEGABYTES_MAX * 2 ** 20;
  const reading = isGzip(start)
    ? streamBytes(file.stream().pipeThrough(new DecompressionStream("gzip")), most)
    : file.size <= most && file.arrayBuffer().then((it) => new Uint8Array(it));
  const bytes = reading && (await reading.catch(() => Promise.reject(new Error(INCOMPLETE))));
  if (bytes) return bytes;
  throw new Error(`This file is too large. The page reads at most ${MEGABYTES_MAX} MB after unpacking.`);
}

/** @param {string} what @returns {never} */
function refuse(what) {
  throw new Error(`This recording is damaged: ${what} is missing or wrong.`);
}

/** @param {any} value @param {string} what @returns {string} */
const text = (value, what) => (typeof value === "string" ? value : refuse(what));
/** @param {any} value @param {string} what @returns {number} */
const count = (value, what) => (Number.isSafeInteger(value) && value >= 0 ? value : refuse(what));
/** @param {any} value @param {string} what */
const time = (value, what) => count(value, what) / 1e6;
/** @param {any} value @param {string} what @returns {any[]} */
const list = (value, what) => (Array.isArray(value) && !value.includes(null) ? value : refuse(what));
/** @param {any} value @param {string} what */
const texts = (value, what) => list(value, what).map((each) => text(each, what));
/** @template {string} T @param {any} value @param {readonly T[]} choices @param {string} what @returns {T} */
const oneOf = (value, choices, what) => choices[choices.indexOf(value)] ?? refuse(what);
/** @template T @param {any} value @param {T[]} items @param {string} what */
const itemAt = (value, items, what) => items[count(value, what)] ?? refuse(what);
/** @param {any} value @param {Run["actors"]} actors @param {string} what @returns {number} */
const actor = (value, actors, what) => itemAt(value, actors, what) && value;
/** @type {typeof actor} */
const node = (value, actors, what) => (itemAt(value, actors, what).role === "node" ? value : refuse(what));

/** @param {any} run @returns {Promise<Run>} */
async function runOf(run) {
  const actors = list(run.actors, "the list of actors").map(({ name, role }) => ({
    name: text(name, "an actor's name"),
    role: oneOf(role, ["node", "service", "client"], "an actor's role"),
  }));
  const servers = actors.filter(({ role }) => role !== "client");
  if (!servers.some(({ role }) => role === "node")) refuse("the list of nodes");
  if (servers.length > NODES_MAX) throw new Error(`The page cannot draw more than ${NODES_MAX} nodes.`);
  const messages = list(run.messages, "the list of messages").map((row, id) => messageOf(row, id, actors));
  const operations = list(run.operations, "the list of operations").map((row) => operationOf(row, actors));
  const leftOut = (/** @type {string} */ name) => count(run.left_out?.[name], "the field left_out");
  const failure = run.failure == null ? null : failureOf(run.failure, { actors, messages, operations });
  const story = list(run.story ?? [], "the story").map((step) => storyStepOf(step, messages));
  const wrong = failure?.operations.at(-1);
  if (wrong && story.length > 0) wrong.answerer = failure?.nodes[0] ?? wrong.node;
  const logs = list(run.logs, "the log").map((row) => ({
    at: time(row[0], "a log line's time"),
    node: node(row[1], actors, "a log line's node"),
    text: text(row[2], "a log line's text"),
    line: count(row[3] ?? 0, "a log line's number"),
  }));
  const raft = run.raft == null ? null : await raftOf(run.raft, { actors, logs });
  return {
    ...{ actors, messages, operations, failure, story },
    logs,
    raft,
    isLog: raft !== null && run.workload === "raft-log",
    workload: text(run.workload, "the workload"),
    command: text(run.command, "the command"),
    isVirtual: run.virtual_time === true,
    end: time(run.end, "the end of the run"),
    verdict: oneOf(run.verdict, ["valid", "invalid", "unknown"], "the verdict"),
    warnings: texts(run.warnings, "the list of warnings"),
    leftOut: { messages: leftOut("messages"), logs: leftOut("logs"), bodies: leftOut("bodies") },
    faults: list(run.faults, "the list of faults")
      .map((fault) => faultOf(fault, actors))
      .sort((a, b) => a.at - b.at),
  };
}

/**
 * @param {any} raft
 * @param {Pick<Run, "actors" | "logs">} run
 * @returns {Promise<RaftLog>}
 */
async function raftOf(raft, run) {
  const what = "a state of Raft";
  await nextTask();
  const states = list(raft.states, what).map((row, id) => stateOf(row, id, run));
  await nextTask();
  /** @type {RaftLog["entries"]} */
  const entries = run.actors.map(() => new Map());
  const [earlier, latest] = /** @type {RaftState[][]} */ ([[], []]);
  const files = run.actors.map(() => "");
  for (const state of states) {
    state.before = latest[state.node];
    latest[state.node] = state;
    if (state.before) state.before.restartsNext = state.isRestart;
    const [, file = "", line] = /^(?:line |(.*):)(\d+)$/s.exec(state.place) ?? [];
    files[state.node] = file;
    if (state.row < 0) earlier[state.node] = state;
    else run.logs[state.row].line = Number(line ?? 0);
    const own = entries[state.node];
    for (const entry of state.added) own.get(entry.index)?.push(entry) ?? own.set(entry.index, [entry]);
  }
  const findingOf = (/** @type {any} */ finding) => {
    const [rule, headline, why, cause] = texts(
      [finding.rule ?? finding.kind, finding.headline, finding.why, finding.cause],
      what,
    );
    const state = itemAt(finding.state, states, what);
    return state.row < 0 && finding.rule
      ? refuse(what)
      : { state, rule, entry: count(finding.entry ?? 0, what), headline, why, cause };
  };
  const [findings, stalls] = [raft.findings, raft.stalls ?? []].map((it) => list(it, what).map(findingOf));
  const hasCommands = states.some(({ added }) => added.some(({ command }) => command !== null));
  const digits = String(states.reduce((most, { last }) => Math.max(most, last), 0)).length;
  const [summary, report] = [text(raft.summary, what), texts(raft.report, what)];
  const notes = report.filter(
    (it) => it.startsWith("Note: ") && !stalls.some(({ headline }) => it.includes(headline)),
  );
  const test = {
    name: text(raft.test?.name ?? raft.test?.title ?? "", what),
    failure: text(raft.test?.failure?.text ?? "", what),
  };
  return {
    test,
    states,
    earlier,
    entries,
    hasCommands,
    digits,
    files,
    findings,
    stalls,
    summary,
    report,
    notes,
  };
}

/**
 * @param {any} row
 * @param {number} id
 * @param {Pick<Run, "actors" | "logs">} run
 * @returns {RaftState}
 */
function stateOf(row, id, { actors, logs }) {
  const what = "a state of Raft";
  const textOrNull = (/** @type {unknown} */ value) => (value === null ? null : text(value, what));
  return {
    id,
    row: row[0] === null ? -1 : itemAt(row[0], logs, what) && row[0],
    place: text(row[1], what),
    node: node(row[2], actors, what),
    role: text(row[3], what),
    term: count(row[4], what),
    vote: textOrNull(row[5]),
    commit: count(row[6], what),
    snapshot: count(row[7], what),
    last: count(row[8], what),
    isRestart: row[9] === true,
    restartsNext: false,
    added: list(row[10], what).map((it) => ({
      state: id,
      index: count(it[0], what),
      term: count(it[1], what),
      command: textOrNull(it[2]),
    })),
    at: text(row[11] ?? "", what),
    applied: count(row[12] ?? 0, what),
    ms: Number.isFinite(row[13]) ? row[13] : undefined,
  };
}

/** @param {any} row @param {number} id @param {Run["actors"]} actors @returns {Message} */
const messageOf = (row, id, actors) => ({
  id,
  from: actor(row[0], actors, "a message's sender"),
  to: actor(row[1], actors, "a message's receiver"),
  sent: time(row[2], "a message's time"),
  ended: time(row[2] + count(row[3], "a message's delay"), "a message's delay"),
  fate: oneOf(row[4], FATES, "a message's fate"),
  body: text(row[5], "a message's body"),
});

/** @param {any} row @param {Run["actors"]} actors @returns {Operation} */
const operationOf = (row, actors) => ({
  client: actor(row[1], actors, "an operation's client"),
  node: node(row[2], actors, "an operation's node"),
  answerer: row[2],
  name: text(row[3], "an operation's function"),
  start: time(row[4], "an operation's start"),
  end: time(row[5], "an operation's end"),
  outcome: oneOf(row[6], ["ok", "fail", "info"], "an operation's outcome"),
  value: text(row[7], "an operation's value"),
});

/** @param {any} fault @param {Run["actors"]} actors @returns {Fault} */
function faultOf(fault, actors) {
  const kind = oneOf(fault.kind, FAULTS, "a fault's kind");
  const nodeOf = (/** @type {unknown} */ value) => node(value, actors, "a fault's node");
  const links = kind === "partition" ? list(fault.of, "a partition's list of links") : [];
  return {
    at: time(fault.time, "a fault's time"),
    kind,
    node: kind === "partition" || kind === "heal" ? -1 : nodeOf(fault.of),
    links: links.map((link) => [nodeOf(link[0]), nodeOf(link[1])]),
  };
}

/** @param {any} step @param {Message[]} messages @returns {StoryStep} */
function storyStepOf(step, messages) {
  const what = "a step of the story";
  const [name, headline, why] = texts([step.name, step.headline, step.why], what);
  const message = step.message == null ? null : itemAt(step.message, messages, what);
  return { name, headline, why, at: time(step.time, what), message };
}

/** @param {any} failure @param {Pick<Run, "actors" | "messages" | "operations">} run @returns {Failure} */
function failureOf({ headline, details, subject, nodes, operations, messages, cycle = [] }, run) {
  const what = "a part of the failure";
  return {
    headline: text(headline, what),
    details: texts(details, what),
    subject: subject
      ? { kind: oneOf(subject.kind, ["value", "key"], what), text: text(subject.text, what) }
      : null,
    nodes: list(nodes, what).map((each) => node(each, run.actors, what)),
    operations: list(operations, what).map((each) => itemAt(each, run.operations, what)),
    messages: list(messages, what).map((each) => itemAt(each, run.messages, what)),
    cycle: list(cycle, what).map((row) => ({
      operation: itemAt(row[0], run.operations, what),
      name: text(row[1], what),
      kind: oneOf(row[2], ["ww", "wr", "rw", "process", "realtime"], what),
    })),
  };
}
