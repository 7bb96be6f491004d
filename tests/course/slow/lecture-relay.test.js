// A lecturer and followers on the real relay.
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { test } from "node:test";
import { WebSocket } from "ws";
import { newKeys, readToken, tokenOf } from "../../../www/lib/relay/keys.js";
import { Follower } from "../../../www/common/lecture/follower.js";
import { Lecturer } from "../../../www/common/lecture/lecturer.js";
import { Poll, nextVote } from "../../../www/common/lecture/poll.js";
import { startRelay } from "../../relay/program.js";

const RUN = { runs: [{ scenario: { protocol: "raft" }, steps: [] }] };
const QUESTION = { runs: [], question: { chapter: "a", step: "b", poll: "p", counts: null } };
const slideAt = (now, content = RUN) => ({
  content,
  positions: [{ now, position: 0, reached: -1, picture: "" }],
});
const timeOf = (follower) => follower.slide?.positions[0].now;

async function classroom(t) {
  const relay = await startRelay();
  t.after(() => relay.stop());
  const room = { relay: relay.url, keys: newKeys(), WebSocket };
  const [events, poll] = [new EventEmitter(), new Poll("p", 2)];
  const onChange = () => events.emit("change");
  const onVote = (vote, from) => onChange(poll.add(vote, from));
  const closing = (member) => (t.after(() => member.close()), member);
  return {
    relay,
    poll,
    lead: () => closing(new Lecturer(room, { onChange, onVote })),
    follow: (seen = () => {}) =>
      closing(new Follower({ ...room, keys: readToken(tokenOf(room.keys, "read")) }, () => onChange(seen()))),
    async until(holds) {
      while (!holds()) await once(events, "change", { signal: AbortSignal.timeout(30_000) });
    },
  };
}

test("a follower ignores old positions and cannot lead, and a late one reads a short log", async (t) => {
  const { lead, follow, until } = await classroom(t);
  const times = [];
  const [lecturer, follower] = [lead(), follow(() => times.push(timeOf(follower) ?? 0))];
  for (let now = 1; now <= 55; now++) {
    lecturer.show(slideAt(now));
    await until(() => timeOf(follower) === now);
  }
  const old = {
    number: lecturer.number - 1,
    base: lecturer.base,
    positions: JSON.stringify(slideAt(7).positions),
  };
  await lecturer.connection.append(old);
  const late = follow();
  await until(() => late.slide);
  assert.equal(timeOf(late), 55);
  assert.ok(late.connection.tail.records < 10);
  await assert.rejects(late.connection.append({ ...old, number: 999 }));
  late.connection.signal({ ...old, number: 999 });
  lecturer.show(slideAt(56));
  await until(() => timeOf(follower) === 56 && lecturer.followers === 2);
  assert.deepEqual(
    times,
    times.toSorted((a, b) => a - b),
  );
});

test("votes arrive although the lecturer or the relay was away", async (t) => {
  const { relay, poll, lead, follow, until } = await classroom(t);
  const [first, follower] = [lead(), follow()];
  first.show(slideAt(1, QUESTION));
  await until(() => follower.slide);
  first.close();
  await until(() => !follower.hasLecturer);
  follower.vote(nextVote(null, "p", 0));
  const second = lead();
  second.show(slideAt(1, QUESTION));
  await until(() => poll.counts[0] === 1);
  await relay.kill();
  follower.vote(nextVote(follower.lastVote, "p", 1));
  second.show(slideAt(2, QUESTION));
  await relay.restart();
  await until(() => poll.counts[1] === 1 && timeOf(follower) === 2);
  assert.deepEqual(poll.counts, [0, 1]);
  await second.end();
  await until(() => follower.connection.state === "deleted");
});
