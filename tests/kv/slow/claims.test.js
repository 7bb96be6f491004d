// What the page says of the key-value store, held against its runs.
import { holdClaims } from "../../common/claims.js";

/** @typedef {import("../../common/claims.js").Run} Run */
/** @typedef {import("../../../www/types.js").StageState} StageState */

/** @param {Run} run @param {string} name */
const tally = ({ report }, name) =>
  report.tallies.find((/** @type {any} */ each) => each.name === name).count;

/** @param {any} view @param {string} key @returns {any[]} what a node has of a key */
const versions = (view, key) =>
  view?.keys.find((/** @type {any} */ each) => each.key === key)?.versions ?? [];

/** @param {any[]} all in a form to compare; what is deleted is as good as gone */
const form = (all) =>
  all.every(({ value }) => value === null)
    ? ""
    : all
        .map(({ id }) => id)
        .sort()
        .join();

/** @param {Run} run @param {string} key @returns {any[][]} what each node that keeps it has in the end */
const last = ({ report }, key) =>
  report.final
    .filter((/** @type {any} */ { view }) => view.keys.some((/** @type {any} */ each) => each.key === key))
    .map((/** @type {any} */ { view }) => versions(view, key));

/** @param {StageState} state @returns {any[]} */
const upViews = ({ nodes, detail }) =>
  nodes.filter(({ status }) => status === "up").map(({ id }) => ({ id, ...detail(id)?.view }));

holdClaims("kv", [
  {
    says: /A tombstone stays for a grace time/,
    holds: ({ state }) => state.options?.mutant !== "early_reap",
  },
  { says: /The store keeps them all/, holds: ({ state }) => state.options?.mutant !== "overwrite_on_merge" },
  {
    says: /^(?:Both|All (\d+)|The (\d+) running) nodes agree on every key$/,
    holds: ({ state }, all = 2, some = all) => {
      const views = upViews(state).filter(({ role }) => role === "member");
      /** @type {Map<string, Set<string>>} */
      const forms = new Map();
      for (const view of views)
        for (const { key, replicas } of view.keys)
          for (const other of views.filter(({ id }) => replicas.includes(id)))
            forms.set(key, (forms.get(key) ?? new Set()).add(form(versions(other, key))));
      return views.length === some && [...forms.values()].every(({ size }) => size === 1);
    },
  },
  {
    says: /^The nodes differ on “(.+?)”: node (\d+) has .+, node (\d+) has/,
    holds: ({ state }, key, one, other) =>
      form(versions(state.detail(one)?.view, String(key))) !==
      form(versions(state.detail(other)?.view, String(key))),
  },
  {
    says: /in their next sync/,
    holds: ({ run }) => run.scenario.options?.anti_entropy_ms !== 0,
  },
  {
    says: /Read repair and syncs are off/,
    holds: ({ run: { scenario } }) =>
      scenario.options.anti_entropy_ms === 0 && scenario.options.read_repair === false,
  },
  {
    says: /when a client reads the key/,
    holds: ({ run }) => run.scenario.options?.read_repair !== false,
  },
  // What the scenarios tell of their own runs.
  {
    lesson: true,
    says: /The tab “Counts” shows no stale read\./,
    holds: ({ run }) => tally(run, "reads") > 9 && tally(run, "stale reads") === 0,
  },
  {
    lesson: true,
    says: /They can also return an older value than the read before\./,
    holds: ({ run }) =>
      ["stale reads", "own writes missed", "reads gone back"].every((name) => tally(run, name) > 0),
  },
  {
    lesson: true,
    says: /all replicas of a key end up with the same versions\./,
    holds: ({ run }) => {
      /** @type {Map<string, Set<string>>} */
      const forms = new Map();
      for (const { id, view } of run.report.final)
        for (const { key, replicas } of view.keys)
          if (replicas.includes(id))
            forms.set(key, (forms.get(key) ?? new Set()).add(form(versions(view, key))));
      return forms.size > 0 && [...forms.values()].every(({ size }) => size === 1);
    },
  },
  {
    lesson: true,
    says: /All (\w+) versions look concurrent, but only the last two are\./,
    holds: ({ run }, many) => many === "twelve" && last(run, "note").every(({ length }) => length === 12),
  },
  {
    lesson: true,
    says: /there are never more than two versions/,
    holds: ({ run }) => last(run, "note").every(({ length }) => length === 2),
  },
  {
    lesson: true,
    says: /One person's milk is gone/,
    holds: ({ run }) => last(run, "cart").every((all) => !JSON.stringify(all).includes("milk")),
  },
  {
    lesson: true,
    says: /a read returns their union: bread, eggs and milk/,
    holds: ({ run }) => JSON.stringify(run.report.history).includes('["bread","eggs","milk"]'),
  },
  {
    lesson: true,
    says: /The old price still wins, because its timestamp is later\./,
    holds: ({ run }) => last(run, "price").every(([{ value }]) => value === 10),
  },
  {
    lesson: true,
    says: /Its write does not replace “(.+)”, so both versions stay\./,
    holds: ({ run }, kept) =>
      last(run, "text").every((all) => all.length === 2 && all.some(({ value }) => value === kept)),
  },
  {
    lesson: true,
    says: /One read happens to ask node 0 and finds it\. The next read asks the other two nodes and does not\./,
    holds: ({ run }) => {
      const reads = run.report.history.filter((/** @type {any} */ { op }) => op.get);
      return (
        JSON.stringify(reads.map((/** @type {any} */ { result }) => result.found.values)) === "[[12],[10]]"
      );
    },
  },
  {
    lesson: true,
    says: /Here they come from three of the four nodes\./,
    holds: ({ run }) =>
      run.report.milestones.filter(
        (/** @type {any} */ { kind, text }) => kind === "ring_changed" && / to hand over$/.test(text),
      ).length === 3,
  },
  {
    lesson: true,
    says: /The nodes remove it only after they have asked every node twice, and none still has the value\./,
    holds: ({ run }) => last(run, "secret").length === 0,
  },
]);
