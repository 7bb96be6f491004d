// The paragraphs of a chapter's step, as the search reads them, and as a reader sees them who looks the step up.

/**
 * The parts of a chapter's step that have words.
 * @typedef {object} Step
 * @property {string[]} text
 * @property {string[]} [then]
 * @property {{ question: string, options: { label: string, why: string, breaks?: unknown }[] }} [choice]
 * @property {{ run: string, after?: { say?: string }[] }} [predict]
 * @property {{ run: string, stops?: { say?: string }[] }} [watch]
 * @property {{ run: string, won?: string }} [attack]
 * @property {{ won?: string }} [story]
 */

/** What a step's figure tells once it is solved or played, in paragraphs. @param {Step} step */
function answerOf({ choice, predict, watch, attack, story }) {
  if (choice)
    return choice.options
      .toSorted((a, b) => Number("breaks" in a) - Number("breaks" in b))
      .map(
        ({ label, why, breaks }) => `${breaks ? "*Wrong:*" : `${choice.question} *Right:*`} ${label} ${why}`,
      );
  const captions = (watch?.stops ?? predict?.after)?.map(({ say }) => say).join(" ");
  const answer = captions ? `*In the figure:* ${captions}` : (attack ?? story)?.won;
  return answer ? [answer] : [];
}

/** In their order on the page. The field `answer` of an address counts them. @param {Step} step */
export const passagesOf = (step) => [...step.text, ...answerOf(step), ...(step.then ?? [])];

/**
 * The passages as hits show them, alone: no “So” points back, a wrong answer has its question, and a bug is declared.
 * The paragraphs after a figure draw its lesson, so they are about the correct protocol.
 * @param {Step} step
 * @param {boolean} [hasBug] whether its figure has a deliberate bug
 */
export function quotesOf(step, hasBug) {
  const text = step.text.map((each) => (hasBug ? `${each} (The figure here has a deliberate bug.)` : each));
  const answer = answerOf(step).map((each) =>
    hasBug
      ? each.replace(/^(\*In the figure:\* )?/, "With a deliberate bug: ")
      : each.replace("*Wrong:*", () => `${step.choice?.question} A wrong answer:`),
  );
  return [...text, ...answer, ...(step.then ?? [])].map((each) =>
    each.replaceAll(/[*`]/g, "").replace(/^(?:So|But) (?!far)(.)/, (_, first) => first.toUpperCase()),
  );
}

/** Whether a quote tells one run or a wrong rule, and so is seldom the answer. @param {string} quote */
export const isAside = (quote) => /(In the figure|With a deliberate bug|A wrong answer):/.test(quote);

/**
 * Whether a step's figure or puzzle plays a protocol that lacks one of its rules. Custom code in a chapter always does.
 * @param {Step} step
 * @param {Record<string, Scenario & { like?: string }>} runs those of its chapter
 * @param {Scenario} [puzzle] the run of its puzzle
 */
export function showsBug({ watch, predict, attack }, runs, puzzle) {
  /** @type {(run?: Scenario & { like?: string }) => Record<string, any>} */
  const settingsOf = (run) => (run ? { ...settingsOf(runs[run.like ?? ""]), ...run.options } : {});
  const run = puzzle ?? runs[(watch ?? predict ?? attack)?.run ?? ""];
  const { mutant, design, code, reads, back_off, machine } = settingsOf(run);
  const switches = [back_off, machine?.fencing, machine?.detect];
  return Boolean(mutant ?? design ?? code) || reads === "local" || switches.includes(false);
}
