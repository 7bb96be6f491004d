// The texts that describe a judgement. Pure.

import { capital, counted, formatCount } from "../../lib/format.js";

/** @typedef {Judgement["keys"][number]} KeyJudgement */

/** The model name of a run that has no guarantee to check. */
const NOTHING_PROMISED = "nothing_promised";

/** The models that the user can choose. */
export const MODEL_CHOICES = {
  register: "a register",
  cas_register: "a register with compare-and-swap",
  map: "a key-value map",
  text_store: "a store of texts",
  append_list: "a list that only grows",
  mutex: "a lock",
  reentrant_mutex: "a reentrant lock",
  fifo_lock: "a lock with a queue",
  semaphore: "a semaphore",
  set: "a set",
  counter: "a counter",
  queue: "an unordered queue",
  fifo_queue: "a FIFO queue",
  unique_ids: "unique ids",
  bank: "a bank with a constant total",
  eventual_counter: "an eventually consistent counter",
  eventual_set: "an eventually consistent set",
  echo: "an echo server",
  list_append: "lists (list-append)",
  rw_register: "registers (rw-register)",
};

/** @type {Record<string, string>} */
const MODELS = {
  ...MODEL_CHOICES,
  consensus: "a single decision",
  fenced_locks: "locks, their tokens and what they guard",
  siblings: "a store that keeps siblings",
  [NOTHING_PROMISED]: "copies that may differ",
};

/**
 * The models that check a property other than linearizability: the headlines for a pass and a violation, and the
 * meaning of a pass.
 * @type {Record<string, { yes: string, no: string, means: string } | undefined>}
 */
const OTHER_GUARANTEES = {
  bank: {
    yes: "Balances are consistent",
    no: "Not linearizable",
    means: "Every read has the same total and no negative balance. Stale reads are allowed.",
  },
  eventual_counter: {
    yes: "Eventually consistent",
    no: "Not eventually consistent",
    means: "Each final read has the sum of the additions. Earlier reads may lag.",
  },
  eventual_set: {
    yes: "Eventually consistent",
    no: "Not eventually consistent",
    means: "No acknowledged element is lost. Reads may lag.",
  },
  workload: {
    yes: "Valid",
    no: "Not valid",
    means: "The history keeps the promises of its workload.",
  },
  echo: {
    yes: "Every echo is right",
    no: "An echo is wrong",
    means: "Each reply has the value of its request.",
  },
};

/** Whether the verdict is about an order of the operations. @param {Judgement} judgement */
export const isAboutOrder = (judgement) => !OTHER_GUARANTEES[judgement.model] && !whyNotJudged(judgement);

/** Whether the blamed operation fits no order. Otherwise it breaks a weaker promise. @param {Judgement} judgement */
export const blamesOrder = ({ model }) => !model.startsWith("eventual") && model !== "workload";

/** What the operations act on, after "on". @param {Judgement} judgement */
export const objectWords = ({ model, keys }) =>
  model === "workload" ? `Maelstrom’s workload ${keys[0].key}` : (MODELS[model] ?? model);

/** Why a history has no verdict, unless a limit is the reason. @param {Judgement} judgement */
function whyNotJudged({ notes }) {
  const reasons = notes.filter(({ kind }) => kind === "not_judged");
  return reasons.map(({ text }) => text).join(" ");
}

/** The verdict in the words of `synod check`. @param {Judgement} judgement */
export function headline(judgement) {
  const { verdict, sessions, operations, model, transactions } = judgement;
  if (transactions) return capital(transactions.summary.replaceAll(/(?<=[a-z])-(?=[a-z])/g, " "));
  if (operations.length === 0 && verdict !== "no") return "Not judged: it has no operations of clients";
  if (model === NOTHING_PROMISED) return "Not judged: this system promises no single copy";
  if (verdict === "unknown") return whyNotJudged(judgement) ? "Not judged" : "Undecided";
  if (!sessions) return (OTHER_GUARANTEES[model] ?? { yes: "Linearizable", no: "Not linearizable" })[verdict];
  if (verdict === "no") return "Session guarantees are broken";
  return `${sessions.every(({ held }) => held > 0) ? "All" : "The tested"} session guarantees held`;
}

/** How many characters of a value a verdict shows. The operation's description has the whole value. */
const VALUE_SHOWN = 60;

/** Truncates very long words with an ellipsis. @param {string} text */
export function shortened(text) {
  return text.replaceAll(/(\S+?)([,:;.]?)(?=\s|$)/gu, (whole, word, end) => {
    const letters = [...word];
    return letters.length > VALUE_SHOWN + 20 ? `${letters.slice(0, VALUE_SHOWN).join("")}…${end}` : whole;
  });
}

/** @param {Judgement} judgement */
export function summary(judgement) {
  const { verdict, linearizable, keys, model, work } = judgement;
  if (verdict === "unknown" && whyNotJudged(judgement)) return whyNotJudged(judgement);
  const promise = OTHER_GUARANTEES[model];
  if (promise && verdict === "yes") return promise.means;
  // A failure that blames no operation is a note.
  if (model === "workload" && verdict === "no" && !keys[0].blame)
    return judgement.notes.find(({ kind }) => kind === "unchecked")?.text ?? "";
  if (promise && linearizable === null) return "The check reached a limit.";
  const what = MODELS[model] ?? model;
  const effort = work.steps === 0 ? "No search was needed" : `The search took ${counted(work.steps, "step")}`;
  const broken = keys.filter((key) => key.linearizable === "no");
  if (linearizable === "yes")
    return keys.length > 1
      ? `Each of the ${formatCount(keys.length)} keys has an order of its operations that explains every response of ${what}. ${effort}.`
      : `One order explains every response of ${what}: each operation takes effect between its call and its return. ${effort}.`;
  if (linearizable === "no") {
    const blame = shortened(broken[0].blame?.text ?? "");
    const others = broken.length - 1;
    const more = others > 0 ? ` ${counted(others, "other key fails", "other keys fail")} too.` : "";
    const isFirst = broken[0].blame?.shortest ?? true;
    return `${blame}${isFirst ? "" : " The first wrong response may be earlier: the search for it reached a limit."}${more}`;
  }
  if (linearizable === "unknown")
    return `The search reached a limit after ${counted(work.steps, "step")}, with up to ${counted(work.configurations, "configuration")} in memory. A valid order may still exist.`;
  if (model === NOTHING_PROMISED)
    return "The protocol does not promise its clients a single copy, so the page only draws the history.";
  return "The store promises no single copy, so the page checks each client’s session guarantees instead.";
}

/**
 * Formats a time: `12 ms`, or `line 12` for a log.
 * @param {number | string} at
 * @param {string} unit
 */
export function moment(at, unit) {
  return unit === "line" ? `line ${at}` : `${at} ${unit}`;
}

/**
 * Describes an operation.
 * @param {Judgement} judgement
 * @param {number} place
 * @param {number} rank its index in the order, or -1
 */
export function operationWords({ operations, processes, unit, form }, place, rank) {
  const { process, op, key, result, call, return: end, status } = operations[place];
  const name = processes[process];
  const who = /^\d+$/.test(name) ? `${form === "report" ? "Client" : "Process"} ${name}` : name;
  const span =
    end === null
      ? `called at ${moment(call, unit)}, never answered`
      : `called at ${moment(call, unit)}, ${status === "unknown" ? "given up" : "returned"} at ${moment(end, unit)}`;
  const said = { ok: `→ ${result ?? "ok"}`, fail: "→ refused, no effect", unknown: "→ outcome unknown" }[
    status
  ];
  const nth = rank < 0 ? "" : ` Number ${rank + 1} in the order.`;
  return `${who}: ${op}${op.includes(key) ? "" : ` (${key})`} ${said}; ${span}.${nth}`;
}

/** Why an operation is highlighted. @param {Judgement} judgement @param {KeyJudgement | undefined} key @param {number} place */
export function highlightWords(judgement, key, place) {
  const { blame } = key ?? {};
  if (!blame) return "";
  if (place === blame.operation)
    return blamesOrder(judgement) ? "It fits no order." : "It breaks the promise.";
  if (blame.against.includes(place)) return "It conflicts with the other operations in red.";
  if (blame.under_way.includes(place)) return "It is concurrent with the operation that has the cross.";
  return "";
}
