// The adversary of a PBFT whose rules were changed. It has one more move: a lying primary gives a second number to a
// request that has one. The usual judge compares the nodes' texts with each other, and this one with the requests.

import { PBFT_CLASS_STRATEGIES, PBFT_STRATEGIES } from "./index.js";
import { PLAIN } from "./stories.js";

/** @import { Adversary } from "./adversary.js" */

export const ONCE = "A node executes each request once.";

/** Only one node has prepared a request, and it is left one commit short. The next view begins without its proof. */
const LONE_COMMIT = {
  nodes: 4,
  liars: [3],
  focus: 1,
  story: [
    { ...PLAIN, end: "prepared", teases: true },
    { ...PLAIN, end: "done", requests: 1 },
  ],
};

/** @param {Adversary} adversary */
function proposeAgain(adversary) {
  const { board, forge, view } = adversary;
  const { model } = board.decided.at(-1) ?? {};
  if (!model || !board.isLiars(view)) return;
  const [liar, number] = [board.primaryOf(view), board.lastNumber + 1];
  adversary.tell(liar, [{ message: forge.vote("pre_prepare", { view, number, model }, liar) }], board.honest);
  for (const slot of board.slotsIn(view)) adversary.playSlot(slot, { ...PLAIN, end: "done", others: "done" });
}

/** Each request writes one letter. A liar may make up requests with other letters. @param {Adversary} adversary */
function judgeTexts({ run }) {
  const written = run.requests.flatMap(({ op }) => op.write ?? []);
  for (const request of run.requests.filter(({ op, isAnswered }) => op === "read" && isAnswered)) {
    const letters = [...String(request.result)];
    const isSurplus = (/** @type {string} */ letter) =>
      letters.filter((it) => it === letter).length > written.filter((it) => it === letter).length;
    const twice = written.find(isSurplus);
    const text = `Node ${request.node} has the text "${request.result}". It has written "${twice}" more often than clients asked.`;
    if (twice) run.fail(ONCE, text, { request });
  }
}

/**
 * @param {boolean} isClass
 * @returns {import("../../judge/search/plan.js").Strategy}
 */
export function pbftOutcomes(isClass) {
  const usual = isClass ? PBFT_CLASS_STRATEGIES["pbft-class"] : PBFT_STRATEGIES.pbft;
  return {
    ...usual,
    setup: (random, index) => ({ ...usual.setup(random, index), ...(index % 13 === 6 && LONE_COMMIT) }),
    move: (random, setup) => ({ ...usual.move?.(random, setup), repeats: random.chance(15) }),
    begin(run, setup) {
      const adversary = /** @type {Adversary} */ (usual.begin(run, setup));
      return {
        play(move) {
          adversary.play(move);
          if (move.repeats) proposeAgain(adversary);
        },
        finish() {
          adversary.finish();
          judgeTexts(adversary);
        },
      };
    },
  };
}
