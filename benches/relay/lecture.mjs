// The page's own lecturer and followers, with their encryption: all follow some steps, and then all vote.
// One process does the work of all devices here, so load.mjs measures the delays instead.
import { setTimeout as sleep } from "node:timers/promises";
import { WebSocket } from "ws";
import { startRelay } from "../../tests/relay/program.js";
import { newKeys, readToken, tokenOf } from "../../www/lib/relay/keys.js";
import { Follower } from "../../www/common/lecture/follower.js";
import { Lecturer } from "../../www/common/lecture/lecturer.js";
import { Poll, nextVote } from "../../www/common/lecture/poll.js";
import { readJson } from "../../www/system/files.js";

const STEPS = 3;
const TIMEOUT_MS = 30_000;

/** @param {number} step */
const positionsAt = (step) => [
  { now: step, position: step, reached: -1, picture: "", isAtStep: false, isMoving: false, isOver: false },
];

/** @param {string} what @param {() => boolean} holds */
async function until(what, holds) {
  const deadline = performance.now() + TIMEOUT_MS;
  while (!holds()) {
    if (performance.now() > deadline) throw new Error(`Not all followers ${what}.`);
    await sleep(10);
  }
}

/** Throws unless each follower gets each step, and each vote is counted. @param {number} size */
export async function leadClass(size) {
  const relay = await startRelay();
  const place = { relay: relay.url, keys: newKeys(), WebSocket };
  const poll = new Poll("poll", 2);
  const lecturer = new Lecturer(place, { onChange() {}, onVote: (vote, from) => poll.add(vote, from) });
  const keys = readToken(tokenOf(place.keys, "read"));
  const followers = Array.from({ length: size }, () => new Follower({ ...place, keys }, () => {}));
  const content = {
    runs: [
      {
        scenario: readJson("www/content/scenarios/raft/stale-read.json"),
        steps: [],
        recap: "",
        leftOut: "",
        touched: false,
        acted: null,
      },
    ],
  };
  try {
    for (let step = 1; step <= STEPS; step++) {
      lecturer.show({ content, positions: positionsAt(step) });
      await until(`got step ${step}`, () =>
        followers.every(({ slide }) => slide?.positions[0].position === step),
      );
    }
    const question = { chapter: "raft", step: "vote", poll: "poll", counts: null };
    lecturer.show({ content: { runs: [], question }, positions: positionsAt(0) });
    await until("got the question", () => followers.every(({ slide }) => slide?.content.question));
    for (const follower of followers) follower.vote(nextVote(null, "poll", 1));
    await until("were counted", () => poll.counts[1] === size);
    return { steps: STEPS, votes: poll.counts[1] };
  } finally {
    for (const member of [lecturer, ...followers]) member.close();
    await relay.stop();
  }
}
