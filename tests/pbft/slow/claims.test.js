// What the page says of PBFT, held against its runs.
import { holdClaims } from "../../common/claims.js";
import { numbersIn } from "../../common/reading.js";

/** @typedef {import("../../common/claims.js").Run} Run */
/** @typedef {import("../../../www/types.js").StageState} StageState */

/** @param {Run} run @param {string[]} names of invariants */
const broken = ({ report }, ...names) =>
  report.violations.some((/** @type {any} */ { invariant }) => names.includes(invariant));

/** Whether two requests were prepared for one number of one view. @param {Run} run */
const preparedTwice = ({ report }) =>
  report.violations.some((/** @type {any} */ { text }) => text.includes("have prepared different requests"));

/** @param {Run} run @param {string} kind @param {number} [until] */
const facts = ({ report }, kind, until = Infinity) =>
  report.milestones.filter((/** @type {any} */ each) => each.kind === kind && each.at_ms <= until);

/** @param {StageState} state @returns {any[]} what every node holds */
const views = ({ nodes, detail }) => nodes.map(({ id }) => detail(id)?.view);

/** @param {any[]} all @param {(view: any) => boolean} which @returns {number} replicas, a twin counted with its other */
const replicas = (all, which) => new Set(all.filter(which).map(({ replica }) => replica)).size;

holdClaims("pbft", [
  {
    says: /^(\d+) replicas? (?:has|have) executed it, and/,
    holds: ({ state, headline }, count) =>
      replicas(views(state), (view) => view.executed >= numbersIn(headline)[0]) >= count,
  },
  {
    says: /^(\d+) honest replicas? (?:has|have) \d+ matching votes for it\./,
    holds: ({ state, headline }, count) =>
      views(state).filter(({ log }) =>
        log.some((/** @type {any} */ slot) => slot.seq === numbersIn(headline)[0] && slot.prepared),
      ).length >= count,
  },
  {
    says: /^Request \w+ is proposed as number (\d+)$/,
    holds: ({ state }, number) => views(state).some((view) => view.executed < number),
  },
  {
    says: /and no honest, active one has more than (\d+) yet/,
    holds: ({ state, headline }, most) =>
      state.nodes.every(
        ({ glance, status }) =>
          glance.faulty ||
          status !== "up" ||
          glance.number !== numbersIn(headline)[0] ||
          glance.prepares <= most,
      ),
  },
  {
    // Whatever was executed stays so.
    says: /(?:All|(\d+) of) (\d+) replicas (?:has|have) executed everything up to number (\d+)\./,
    holds: ({ state, run }, some, all, number) =>
      replicas(views(state), (view) => view.executed >= number) === (some ?? all) &&
      run.report.final.some((/** @type {any} */ { view }) => view.executed >= number),
  },
  {
    says: /(\d+) of (\d+) replicas (?:is|are) faulty\./,
    holds: ({ state }, faulty, all) =>
      replicas(views(state), (view) => view.faulty) === faulty && views(state)[0].replicas === all,
  },
  {
    says: /so agreement holds\./,
    holds: ({ run }) => !broken(run, "agreement", "state agreement", "certificate validity"),
  },
  {
    says: /No other request can be prepared for this number in this view\./,
    holds: ({ run }) => !preparedTwice(run),
  },
  {
    says: /only one of the requests can get a certificate\./,
    holds: ({ run }) => !preparedTwice(run),
  },
  {
    says: /A replica executes it after (\d+) commits\./,
    holds: ({ state, run }, commits) =>
      run.scenario.options?.mutant === "small_commit_quorum"
        ? commits === views(state)[0].quorum - 1
        : commits === views(state)[0].quorum,
  },
  {
    // What a node says of itself, as it is before the next message comes.
    says: /^Request number (\d+) has (\d+) of the (\d+) matching messages it needs/,
    holds: ({ state, id }, number, has, needs) => {
      const slot = state.detail(id)?.view.log.find((/** @type {any} */ { seq }) => seq === number);
      return slot.prepares.length === has && has < needs;
    },
  },
  {
    says: /so it will not contradict itself after a restart\./,
    holds: ({ state, id }) => !state.detail(id)?.view.faulty,
  },
  {
    says: /^Nodes? ([\d, and]+) refused the new view\./,
    holds: ({ state, run }, nodes) =>
      numbersIn(String(nodes)).every((id) =>
        facts(run, "new_view_refused", state.now).some((/** @type {any} */ { node }) => node === id),
      ),
  },
  {
    says: /^Node (\d+) is to lead view (\d+)\. It has received (\d+) of the (\d+) view-change messages that it needs/,
    holds: ({ state }, id, wanted, has, needs) => {
      const view = state.detail(id)?.view;
      return (
        wanted % view.replicas === id &&
        view.quorum === needs &&
        has < needs &&
        (view.view_changes?.length ?? 0) >= has
      );
    },
  },
  {
    says: /^Node (\d+), its primary, has begun it\./,
    holds: ({ state, run }, id) =>
      facts(run, "view_entered", state.now).some(
        (/** @type {any} */ { node, text }) => node === id && /begins/.test(text),
      ),
  },
  {
    says: /Only nodes? ([\d, and]+) (?:has|have) left the view\./,
    holds: ({ state }, nodes) => {
      const left = state.nodes.filter(({ status, role }) => status === "up" && role === "changing view");
      return left.map(({ id }) => id).join() === numbersIn(String(nodes)).join();
    },
  },
  {
    says: /^View (\d+): node (\d+) is the primary$/,
    holds: ({ state }, view, id) =>
      state.detail(id)?.view.role === "primary" && state.detail(id)?.view.view === view,
  },
  // What the scenarios tell of their own runs.
  {
    lesson: true,
    says: /execute different requests as number 1|break agreement/,
    holds: ({ run }) => broken(run, "agreement"),
  },
  {
    lesson: true,
    says: /only one request is executed as number 1/,
    holds: ({ run }) => !broken(run, "agreement"),
  },
  {
    lesson: true,
    says: /Nothing is executed until the view changes\./,
    holds: ({ run }) => facts(run, "committed")[0].at_ms > facts(run, "view_entered")[0].at_ms,
  },
  {
    lesson: true,
    says: /requests take six times as long/,
    holds: ({ run }) => {
      const [first, ...slow] = run.report.history.map((/** @type {any} */ op) => op.return_ms - op.call_ms);
      return slow.every((/** @type {number} */ ms) => Math.round(ms / first) === 6);
    },
  },
  {
    lesson: true,
    says: /in view (\d+), but only node (\d+) executes it there/,
    holds: ({ run }, view, id) => {
      const next = facts(run, "view_entered").find((/** @type {any} */ { text }) =>
        text.includes(`view ${view + 1}`),
      );
      const prepared = facts(run, "prepared").filter((/** @type {any} */ { text }) =>
        text.includes(`view ${view} `),
      );
      const early = facts(run, "committed", next.at_ms).map((/** @type {any} */ { node }) => node);
      return prepared.length === run.scenario.nodes && early.join() === String(id);
    },
  },
  {
    lesson: true,
    says: /Node (\d+) gives up on its primary just after the partition heals\. The others follow it to view (\d+)\. In the end, all replicas have executed both requests/,
    holds: ({ run }, id, view) => {
      const healed = run.scenario.script.find((/** @type {any} */ entry) => entry.do === "heal").at_ms;
      const gave = facts(run, "view_change_started").find((/** @type {any} */ { node }) => node === id).at_ms;
      const ends = run.report.final.map((/** @type {any} */ node) => [node.view.view, node.view.executed]);
      return (
        gave > healed &&
        gave < healed + 50 &&
        ends.every((/** @type {number[]} */ [last, kept]) => last === view && kept === 2)
      );
    },
  },
  {
    lesson: true,
    says: /the client believes them/,
    holds: ({ run }) => broken(run, "reply correctness"),
  },
]);
