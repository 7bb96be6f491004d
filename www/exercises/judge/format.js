// What an exercise consists of, and the scenarios and texts that are made from it. read.js reads it from its folder.
// These are the types after reading. validate.js has the fields of the file, which says `monitor` for `rules`. cost.js has the target.

import { generate } from "./generators/index.js";
import { withoutWaits } from "./search/waits.js";
import { classIn } from "../code/classes.js";

/** @typedef {import("../code/options.js").Language} Language */
/** @typedef {Scenario & { script: ScriptEntry[], until_ms: number }} CodeScenario */

/**
 * @typedef {object} Check
 * @property {string} name
 * @property {string} demands one sentence
 * @property {number} [part] the number of the part that makes it pass
 * @property {number} [seeds] how many seeds to try; 1 by default
 * @property {string} [generate] the generator that makes a scenario for each seed
 * @property {string} [search] the strategy with which an adversary searches for a failing run
 * @property {number} [steps] the search ends after so many steps of nodes
 * @property {number} [runs] or after so many runs
 * @property {"safety" | "progress"} [judges] only in "Change a rule": the search judges outcomes, and no rules
 * @property {string[]} [promises] with `judges`, what the search tries to break
 * @property {string[]} [waived] with `judges`, the extras that it does not demand (search/outcomes.js)
 * @property {boolean} [deep] whether it runs only after the quick checks have passed
 * @property {boolean} [extra] whether it leaves the marks alone, like the checks of an extra part
 * @property {CheckScenario} scenario with a generator, that of the first seed; with a search, an idle cluster
 * @property {Expect} expect
 */
/**
 * A short form of a scenario. `scenarioOf` adds the protocol and its options.
 * @typedef {object} CheckScenario
 * @property {number} nodes
 * @property {Record<string, string>} [parts] test nodes, which run the exercise's code: node number to name of the code
 * @property {"consensus" | "key_value"} [model]
 * @property {Partial<ScriptEntry>[]} script an entry without `do` is a request
 * @property {number} until_ms
 * @property {Scenario["network"]} [network]
 * @property {Scenario["clients"]} [clients]
 */
/**
 * The conditions that a run must meet. An error in the code always fails a check.
 * @typedef {object} Expect
 * @property {unknown[]} [results] the expected results of the script's requests, in order; `{"any": true}` matches any
 *   result, and `{"one_of": […]}` matches one of several
 * @property {boolean} [extra_fields] a message among the results may have more fields than the expected one
 * @property {string} [monitor] the protocol whose rules every step of the learner's nodes must follow
 * @property {boolean} [responds] a node also breaks those rules if it stays silent
 * @property {boolean} [linearizable]
 * @property {boolean} [answered] every request is answered
 * @property {number} [busy] the minimum number of answered requests
 * @property {number} [messages] the maximum number of messages, those of clients included
 * @property {number} [longest] the maximum length of an answer
 * @property {boolean} [prefixes] of any two answers, one must be a prefix of the other
 * @property {"locks" | "cost"} [figures] which performance figures to report when the check passes
 * @property {number[][]} [same] groups of requests that have the same answer
 */
/**
 * The text of one part in exercise.json.
 * @typedef {object} Task
 * @property {string} title
 * @property {string} why the problem that the part solves
 * @property {string} what what the code must achieve
 * @property {string[]} hints
 * @property {string[]} [methods] the part's functions, also those that only another starter has; by default, those
 *   with the part's comment
 * @property {number[]} [matches] in a class, the parts of the handlers whose links open this part
 * @property {string[]} [shows] further functions that the editor leaves unfolded
 * @property {boolean} [extra] whether the exercise is done without this part
 */
/**
 * @typedef {object} Exercise
 * @property {string} id the name of its folder
 * @property {string} title
 * @property {string} goal
 * @property {{ label: string, chapter: string, step: string }} [reading] a section of the course that prepares for it
 * @property {string[]} text paragraphs
 * @property {string[]} hints those of an exercise without tasks
 * @property {Task[]} [tasks] the text of each part
 * @property {import("./cost.js").Target} [target]
 * @property {Check[]} checks
 * @property {{ text: string, checks: string[] }[]} [requirements] what a solution must do, each with its checks
 * @property {Record<Language, string>} source the solution, with the starter code in marked sections
 * @property {Cluster | RequestHunt} [hunt] describes the strategy "hunt"
 * @property {string} [uses] the exercise whose solution this one builds on
 * @property {Record<Language, string>} library that exercise's code, which is appended to the learner's
 * @property {Record<string, string>} parts the code of the test nodes, by name
 * @property {string} [class] the Python class that a learner can write in place of handlers
 * @property {Exercise} [classes] the exercise for code that defines that class
 * @property {boolean} [isClass] whether this is such an exercise; it has a solution only in Python
 */

/**
 * The cluster in which a hunt searches for failing runs.
 * @typedef {object} Cluster
 * @property {number} nodes
 * @property {"consensus" | "key_value"} model
 * @property {"proposals" | "registers"} workload the kind of requests that the clients send
 */
/**
 * A hunt with the exercise's own requests.
 * @typedef {object} RequestHunt
 * @property {number} nodes
 * @property {"no_errors" | "convergence" | "prefixes" | "reference" | "answers"} property
 * @property {string} demands the property in words
 * @property {Extract<ScriptEntry, { do: "request" }>["op"][]} requests
 * @property {RequestHunt["requests"][number]} [read] the final request to each node, for `convergence`
 * @property {unknown[]} [answers] the right answer to each of the requests, for `answers`
 * @property {boolean} [crashes] whether nodes crash; true by default
 * @property {boolean} [restarts] whether crashed nodes restart; true by default
 * @property {number} until_ms
 */

/**
 * The form of an exercise that fits some code: that of `classes.json` if the code defines the exercise's class.
 * @param {Exercise} exercise
 * @param {Language} language
 * @param {string} code
 */
export const exerciseFor = (exercise, language, code) =>
  exercise.classes && language === "python" && classIn(code) === exercise.class ? exercise.classes : exercise;

/** The line that begins a section of a source file. */
export const MARK = /^\s*(?:\/\/|#) ---- (solution|starter|machine|library|end)\s*$/;

/** The sections of a source file that make up the solution, the starter and the library. */
const SECTIONS = {
  solution: ["end", "solution", "machine"],
  starter: ["end", "starter", "machine"],
  library: ["end", "solution", "library"],
};

/**
 * Extracts the solution, the starter or the library from a source file. A mark begins each section. The source has the
 * starter and library sections as comments, and this function uncomments them.
 * @param {string} source
 * @param {keyof typeof SECTIONS} wanted
 */
export function textOf(source, wanted) {
  let within = "end";
  const lines = source.split("\n").flatMap((line) => {
    const mark = MARK.exec(line);
    if (mark) within = mark[1];
    if (mark || !SECTIONS[wanted].includes(within)) return [];
    const isComment = within === "starter" || within === "library";
    return [isComment ? line.replace(/^(\s*)(?:\/\/|#) ?/, "$1") : line];
  });
  return lines.join("\n");
}

/** The name of the rules that an exercise's checks use, if any. @param {Pick<Exercise, "checks">} exercise */
export const monitorOf = ({ checks }) => checks.find(({ expect }) => expect.monitor)?.expect.monitor;

/**
 * Builds the scenario that runs a check with the given code. For a check that is played live, it only resembles the run.
 * @type {typeof draftOf}
 */
export const scenarioOf = (...given) => withoutWaits(draftOf(...given));

/**
 * Like `scenarioOf`, but the script may wait for conditions.
 * @param {Exercise} exercise
 * @param {Check} check
 * @param {Language} language
 * @param {string} code
 * @param {number} [seed]
 * @returns {CodeScenario}
 */
export function draftOf(exercise, check, language, code, seed = 1) {
  const {
    parts = {},
    model = null,
    script,
    ...rest
  } = check.generate ? generate(check.generate, seed) : check.scenario;
  const testNodes = Object.entries(parts).map(([node, name]) => ({
    node: Number(node),
    code: exercise.parts[name],
  }));
  return {
    protocol: "custom",
    title: `${exercise.title}: ${check.name}`,
    watch: check.demands,
    seed,
    options: {
      language,
      code: code + exercise.library[language],
      model,
      ...(testNodes.length > 0 && { parts: testNodes }),
    },
    ...rest,
    script: script.map((entry) => /** @type {ScriptEntry} */ ({ do: "request", ...entry })),
  };
}
