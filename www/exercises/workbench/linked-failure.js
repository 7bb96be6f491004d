// Opens a link of `synod grade` in the workbench: the student's code, and beside it the run in which that code fails.
// www/exercises/workspace/links.js writes these links.

import { errorWords, notice } from "../../lib/notices.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { programsOf } from "../code/options.js";
import { confirmCode } from "../sandbox/trust.js";
import { currentVisit, writeRoute } from "../../run/links/address-bar.js";
import { routeHash } from "../../run/links/route.js";
import { unpack, unpackRun } from "../../run/links/share.js";
import { exerciseFor } from "../engine.js";

/**
 * @typedef {import("./workbench.js").Part<
 *   "files" | "list" | "open" | "panel" | "read" | "showCheck" | "want" | "wanted"
 * >} Workbench
 */
/** @import { CodeScenario, Language } from "../engine.js" */

/** @param {Workbench} workbench @param {Route} route */
export async function openLinkedFailure(workbench, route) {
  const visit = currentVisit();
  const linked = await readLink(workbench, route).catch(() => null);
  if (visit !== currentVisit()) return;
  if (!linked) return playWithoutWorkbench(route);
  const { whole, check, language, code, verdict } = linked;
  const left = new AbortController();
  addEventListener("hashchange", () => left.abort(), { once: true });
  const refusal = await confirmCode(verdict.scenario, left.signal).then(() => "", errorWords);
  if (left.signal.aborted) return;
  const outcome = refusal ? "refused" : workbench.files.place(whole, language, code, "opening a link");
  // A reload must not bring the link's code back over later edits. After a refusal, Back returns to the link.
  writeRoute(routeHash("exercises", { lesson: whole.id }), { addsEntry: outcome === "refused" });
  workbench.want(whole.id);
  await workbench.open(whole.id, outcome === "refused" ? undefined : language);
  if (refusal) notice(refusal);
  if (outcome === "refused" || workbench.wanted !== whole.id) return;
  if (outcome === "replaced")
    notice("This is the code of the link. “Earlier code” brings back what was here.");
  workbench.showCheck(check);
  void workbench.panel.show(check.name, async () => verdict);
}

/**
 * Returns null if this page lacks the link's exercise or check, or has another version of it. Throws if the link is damaged.
 * @param {Workbench} workbench @param {Route} route
 */
async function readLink(workbench, route) {
  const scenario = /** @type {CodeScenario} */ ((await unpackRun(route.run ?? "")).scenario);
  const about = fieldsOf(await unpack(route.failure ?? "", "failure"));
  const { text, at_ms } = fieldsOf(about.failure);
  const entry = workbench.list.find(({ id }) => id === about.exercise);
  if (!entry || typeof text !== "string" || typeof at_ms !== "number") return null;
  const whole = await workbench.read(entry.id);
  const [program] = programsOf(scenario);
  /** @type {Language} */
  const language = program.language === "python" ? "python" : "javascript";
  const code = String(program.code).slice(0, Number(about.code_length));
  const { checks, library } = exerciseFor(whole, language, code);
  const check = checks.find(({ name }) => name === about.check);
  if (!check || program.code !== code + library[language]) return null;
  const failure = /** @type {import("../engine.js").Failure} */ (about.failure);
  const place = failure.places?.[Number(new URLSearchParams(route.query).get("look")) - 1];
  return {
    whole,
    check,
    language,
    code,
    // The command shrinks only what a search has found, so any run of a link may be long.
    verdict: { scenario, failure, isLong: true, place },
  };
}

/** Without its failure, the link is that of an ordinary run. That page also reports any damage. @param {Route} route */
function playWithoutWorkbench({ query }) {
  const fields = [...new URLSearchParams(query)].filter(([name]) => name !== "failure");
  location.replace(routeHash("custom", Object.fromEntries(fields)));
}
