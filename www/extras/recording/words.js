// Sentences for the events of a recording.

import { html, nothing } from "../../lib/dom.js";
import { counted, listed } from "../../lib/format.js";
import { oneLine, summaryOf } from "./bodies.js";
import { stateWords } from "./raft/states.js";

/** @import { Excerpt } from "./excerpt.js" */
/** @import { Fault, Message, Operation, Run, RunEvent } from "./types" */

const NAMES_MAX = 4;
const NODE_FAULTS = { kill: "is killed", restart: "starts again", pause: "is paused", resume: "continues" };

/** The verdicts in the words of `synod test`. */
export const VERDICTS = {
  valid: "Valid",
  invalid: "Not valid",
  unknown: "No verdict",
  failed: "Test failed",
};

/** The verdicts on a Raft's log in the words of `synod check`. */
export const LOG_VERDICTS = {
  ...VERDICTS,
  valid: "Clean",
  invalid: "Breaks a rule",
  refused: "Cannot be checked",
};

/** The checker's sentences have names from programs in backticks. @param {string} text */
export const withCode = (text) =>
  text.split(/`(\w+)`/).map((part, k) => (k % 2 ? html`<code>${part}</code>` : part));

/** What stands beside a verdict: what the check has assumed or left out. @param {string[]} notes */
export const drawNotes = (notes) =>
  notes.length > 0
    ? html`<ul class="recording-notes" aria-label="Notes on the verdict" tabindex="0">
        ${notes.map((note) => html`<li>${withCode(oneLine(note, 1000))}</li>`)}
      </ul>`
    : nothing;

/** @param {number} ms */
export const inSeconds = (ms) => `${(ms / 1000).toFixed(4)} s`;

/**
 * Formats the time of an event. A plain log has no clock, so its events get their line numbers.
 * @param {Excerpt} excerpt
 * @param {RunEvent | undefined} event
 */
export function whenWords(excerpt, event, ms = event?.at ?? 0) {
  if (!excerpt.run.isLog) return inSeconds(ms);
  const { node, line } = excerpt.lineOf(event) ?? { node: -1 };
  if (!line) return event ? "a line of your own" : "the start";
  return excerpt.files[node] ? `${excerpt.files[node]}:${line}` : `line ${line}`;
}

/** A time of day with or without its date, or the seconds since 1970, with the field name and brackets around it. */
const TIME_STAMP =
  /(?:"?(?:time|ts|timestamp)"?[=:] ?)?["[]?(?:(?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d\d:\d\d:\d\d|\b1\d{9}(?=\.))(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?["\]]?[\s,:|-]*/;
/** A later time is part of what the line says. */
const TIME_STAMP_START_MAX = 24;

/** A log line without its time stamp, which would fill a card. @param {string} line */
export function withoutTime(line) {
  const start = line.slice(0, 200);
  const found = TIME_STAMP.exec(start);
  return (found && found.index <= TIME_STAMP_START_MAX && start.replace(TIME_STAMP, "")) || line;
}

/** `n1 and n2`, or `12 nodes`. @param {Excerpt} excerpt @param {number[]} nodes */
export const nodeNames = ({ nameOf }, nodes) =>
  nodes.length > NAMES_MAX ? counted(nodes.length, "node") : listed(nodes.map(nameOf));

/** @param {Excerpt} excerpt @param {Fault} fault */
export function faultWords(excerpt, fault) {
  if (fault.kind === "heal") return "The network heals";
  if (fault.kind !== "partition") return `${excerpt.nameOf(fault.node)} ${NODE_FAULTS[fault.kind]}`;
  const groups = excerpt.groupsOf(fault);
  if (groups.length === 2) return `A partition cuts off ${nodeNames(excerpt, groups[0])}`;
  const links = new Set(fault.links.map((link) => link.toSorted().join()));
  return `A partition cuts ${counted(links.size, "link")}`;
}

/** @param {Excerpt} excerpt @param {Message} message */
export function fateWords({ nameOf, isClient }, { fate, to, sent, ended }) {
  const end = {
    delivered: `It arrives ${(ended - sent).toFixed(1)} ms later.`,
    partitioned: "A partition drops it.",
    receiver_down: `It is lost, because ${nameOf(to)} ${isClient(to) ? "has stopped waiting" : "is down"}.`,
    in_flight: "The run ends before it arrives.",
  };
  return `It is sent at ${inSeconds(sent)}. ${end[fate]}`;
}

/** @param {Excerpt} excerpt @param {RunEvent} event */
export function eventWords(excerpt, { kind, actor, about }) {
  const { run, nameOf } = excerpt;
  if (kind === "fault") return faultWords(excerpt, run.faults[about]);
  if (kind === "failure") return run.failure?.headline ?? "";
  if (kind === "state" && run.raft) return stateWords(excerpt, run.raft.states[about]);
  if (kind === "log" && run.isLog) return oneLine(run.logs[about].text.trim(), 120);
  if (kind === "log") return `${nameOf(actor)} writes to its log`;
  const message = run.messages[about];
  const [from, to, what] = [nameOf(message.from), nameOf(message.to), oneLine(summaryOf(message), 44)];
  if (kind === "send") return `${from} sends “${what}” to ${to}`;
  return kind === "lose" ? `“${what}” from ${from} to ${to} is lost` : `${to} gets “${what}” from ${from}`;
}

/** @param {Operation} operation */
export const operationWords = ({ name, value, outcome }) =>
  oneLine(`${name} ${value}`, 60) + { ok: "", fail: " (failed)", info: " (unknown outcome)" }[outcome];

/** @param {Excerpt} excerpt */
export const sizeWords = ({ nodes, run }) =>
  listed([
    counted(nodes.length, "node"),
    counted(run.operations.length, "operation"),
    counted(run.messages.length + run.leftOut.messages, "message"),
  ]);

/** Says what the file lacks. @param {Run} run */
export const leftOutWords = ({ isLog, leftOut: { messages, logs, bodies } }) =>
  [
    messages > 0 && `The recording lacks the last ${counted(messages, "message")}.`,
    logs > 0 &&
      isLog &&
      `The log is long, so ${counted(logs, "line")} of it cannot be played. All were checked.`,
    logs > 0 && !isLog && `The recording lacks the last ${counted(logs, "log line")}.`,
    bodies > 0 && `The recording has shortened ${counted(bodies, "long message")}. The filter may miss them.`,
  ]
    .filter(Boolean)
    .join(" ");
