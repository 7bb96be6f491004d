// What the page says of the replicated text, held against its runs.
import { holdClaims } from "../../common/claims.js";
import { numbersIn } from "../../common/reading.js";

/** @typedef {import("../../common/claims.js").Run} Run */
/** @typedef {import("../../../www/types.js").StageState} StageState */

/** @param {StageState} state @returns {any[]} what each node that is up holds */
const views = ({ nodes, detail }) =>
  nodes.filter(({ status }) => status === "up").map(({ id }) => detail(id)?.view);

/** @param {any[]} all how many different texts there are */
const texts = (all) => new Set(all.map(({ text }) => text)).size;

/** @param {Run} run @returns {any[]} */
const last = ({ report }) => report.final.map((/** @type {any} */ { view }) => view);

/** @param {any} view the edits that a node knows, in a form to compare */
const version = (view) => JSON.stringify(view.version);

holdClaims("sequence", [
  {
    says: /^(Both|All \d+) replicas( that are up)? show the same text$/,
    holds: ({ state }, many, some) => {
      const all = views(state);
      const count = many === "Both" ? 2 : numbersIn(many)[0];
      return all.length === count && all.length < state.nodes.length === Boolean(some) && texts(all) === 1;
    },
  },
  { says: /show (\d+) different texts/, holds: ({ state }, count) => texts(views(state)) === count },
  {
    says: /^The text has ([\d,]+) letters?\./,
    holds: ({ state }, letters) => views(state).every((view) => view.length === letters),
  },
  {
    says: /The replicas have the same edits\./,
    holds: ({ state }) => new Set(views(state).map(version)).size === 1,
  },
  {
    // Only a rule that is left out can cause that.
    says: /^Yet no replica can find a missing edit/,
    holds: ({ run }) => Boolean(run.scenario.options.mutant),
  },
  {
    // With a rule left out, a version vector may not say which edits a node has.
    says: /^Node (\d+) lacks /,
    holds: ({ state, run }, id) =>
      run.scenario.options?.mutant ||
      state.nodes.some((other) => version(state.detail(other.id)?.view) !== version(state.detail(id)?.view)),
  },
  {
    says: /^Node (\d+) cannot apply /,
    holds: ({ state }, id) => state.detail(id)?.view.waiting > 0,
  },
  {
    says: /A comparison with .* can bring it/,
    holds: ({ run }) => run.scenario.options?.anti_entropy_ms !== 0,
  },
  {
    says: /All other nodes have reported that they have its edits\./,
    holds: ({ state, id, run: { scenario } }) => {
      // Whoever has lost its disk since had them when it said so.
      const lost = scenario.script?.some((/** @type {any} */ entry) => entry.do === "disk_loss");
      if (lost || scenario.options?.mutant) return true;
      const { edits } = state.detail(id)?.view ?? {};
      return state.nodes.every((node) => (state.detail(node.id)?.view.edits ?? 0) >= edits);
    },
  },
  // What the scenarios tell of their own runs.
  {
    lesson: true,
    says: /Watch all (?:five )?texts become the same\.|in the end every replica has every edit/,
    holds: ({ run }) => texts(last(run)) === 1 && new Set(last(run).map(version)).size === 1,
  },
  {
    lesson: true,
    says: /know the same edits but show different texts forever/,
    holds: ({ run }) => texts(last(run)) > 1 && new Set(last(run).map(version)).size === 1,
  },
  {
    lesson: true,
    says: /may see its word typed twice/,
    holds: ({ run }) => {
      const typed = run.report.milestones.filter((/** @type {any} */ { kind }) => kind === "wrote");
      const firsts = typed.map((/** @type {any} */ { text }) => text.replace(/^Node \d+ /, ""));
      return new Set(firsts).size < firsts.length;
    },
  },
  {
    lesson: true,
    says: /When both have taken it back, the word appears again\./,
    holds: ({ run }) => last(run).every(({ text }) => text === "a very long day"),
  },
  {
    lesson: true,
    says: /Node 1 cannot place the word, and puts it first\. Node 0 has it at the end\./,
    holds: ({ run }) => {
      const [zero, one] = last(run);
      return zero.text.endsWith(" three") && one.text.startsWith(" three");
    },
  },
  {
    lesson: true,
    says: /the text should be (\w+)\./,
    holds: ({ run }, right) => last(run)[0].text === "AYXB" && right === "AXYB",
  },
  {
    lesson: true,
    says: /except those that had reached no other replica/,
    holds: ({ run }) => last(run).every(({ text }) => text.includes("kept") && !text.includes("lost")),
  },
  {
    // It stands below the last headline too, so it has to fit there.
    lesson: true,
    says: /The texts differ until all messages have arrived\./,
    holds: ({ run }) => new Set(run.report.final.map((/** @type {any} */ { view }) => view.text)).size === 1,
  },
]);
