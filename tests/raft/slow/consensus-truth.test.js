// Off the script, the views of Raft, Paxos and PBFT call nothing chosen, forced or committed that is not. Each run makes
// seeded random moves. The tests also work out from the trace what the simulator should say.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Scene } from "../../../www/protocols/raft/scene.js";
import { headlineOf } from "../../../www/run/view-data.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { paint, picturesOf } from "../../../www/run/picture/paint.js";
import { SIZES, directorOf, lessonsOf } from "../../common/lessons.js";
import { textsIn } from "../../common/reading.js";
import { ONE_IN } from "../../common/sample.js";

const SEEDS = Array.from({ length: ONE_IN === 1 ? 100 : 4 }, (_, k) => k + 1);
const MOVES = 60;

/** Returns a function that gives a whole number below its argument. */
function randomOf(seed) {
  let state = seed * 7919;
  return (count) => {
    state = (state * 48271) % 2147483647;
    return state % count;
  };
}

/** All that the page shows at the player's position. */
function shownBy({ player, view }) {
  player.frame();
  const moment = momentOf(player);
  const { headline, watch } = headlineOf(player, view);
  const drawings = Object.fromEntries(
    picturesOf(view, moment.options).map(([name]) => [name, paint(view, name, moment, SIZES.laptop)]),
  );
  const drawn = Object.values(drawings).map(({ texts }) => texts.map(({ text }) => text).join("\n"));
  const inspected = moment.nodes.map(({ id }) => {
    const detail = moment.detail(id);
    const rows = view.facts(detail).map((row) => row.join(" "));
    return [...view.explain(detail, moment.now, moment.options, undefined, moment), ...rows].join("\n");
  });
  return { moment, drawings, drawn: drawn.join("\n"), said: `${headline}\n${watch}`, inspected };
}

/** A user's move. `own` returns an action of the protocol for a running node. */
function moveOf({ nodes, flights }, random, own) {
  const node = random(nodes.length);
  const down = nodes.find(({ status }) => status === "crashed");
  const kind = random(12);
  if (kind < 2 && down) return { do: "restart", node: down.id };
  if (kind === 2 && nodes[node].status === "up") return { do: "crash", node };
  if (kind === 3) return { do: "isolate", node };
  if (kind === 4 || kind === 5) return { do: "heal" };
  if (kind < 9 && flights.length > 0) return { do: "drop", message: flights[random(flights.length)].id };
  return nodes[node].status === "up" ? own(node, random, nodes[node]) : { do: "restart", node };
}

/**
 * Plays a run of random moves. `onEvent` gets each event just after its step, and `check` what is shown after each move.
 * @returns {Promise<void>}
 */
async function play(scenario, own, { onEvent, check }) {
  const director = await directorOf({ version: 2, clients: { count: 0 }, until_ms: 60_000, ...scenario });
  const { player } = director;
  const { simulation } = player;
  const random = randomOf(scenario.seed);
  let read = 0;
  const readEvents = () => {
    for (const event of simulation.trace(read, simulation.position)) onEvent(event, simulation);
    read = simulation.position;
  };
  for (let move = 0; move < MOVES; move++) {
    player.frame();
    player.apply(moveOf(momentOf(player), random, own));
    readEvents();
    for (let steps = random(scenario.protocol === "pbft" ? 24 : 10); steps > 0; steps--) {
      player.step();
      readEvents();
    }
    const shown = shownBy(director);
    check(shown, `${JSON.stringify(scenario)}, move ${move}:\n${shown.said}\n`);
  }
  simulation.free();
}

const propose = (node) => ({ do: "request", node, op: { propose: "ABCDE"[node] } });
const write = (node, random) => ({ do: "request", node, op: { put: ["x", random(100)] } });
const writeOrStand = (node, random, { role }) =>
  role !== "leader" && random(3) === 0 ? { do: "timeout", node, timer: "election" } : write(node, random);

test("a Paxos proposer is bound to no value before it has a quorum", async () => {
  const { scenario } = lessonsOf("paxos").find(({ name }) => name === "one-proposer");
  const director = await directorOf(scenario);
  const { player } = director;
  const stepUntil = (isDone) => {
    while (!isDone(player.simulation)) player.step();
  };
  // Three acceptors come to hold three values: each accepts its own proposal, and crashes before another hears of it.
  for (const node of [0, 1, 2]) {
    if (node > 0) player.apply(propose(node));
    stepUntil((run) => run.node(node).view.accepted);
    for (const to of [0, 1, 2, 3, 4].filter((id) => id !== node))
      player.apply({ do: "drop", from: node, to, kind: "Accept" });
    player.apply({ do: "crash", node });
  }
  for (const node of [0, 1, 2]) player.apply({ do: "restart", node });
  player.apply(propose(0));
  const reported = new Set();
  stepUntil((run) => {
    const { proposer } = run.node(0).view;
    if (proposer?.phase !== 1) return proposer?.phase === 2;
    reported.add(proposer.must.value);
    const { said, drawn, inspected } = shownBy(director);
    assert.doesNotMatch([said, drawn, inspected[0]].join("\n"), /must|forces|Adopts/);
    assert.match(inspected[0], /Another promise may still change the value/);
    return false;
  });
  assert.ok(reported.has("A"), "the first report is not the one that binds");
  assert.match(shownBy(director).said, /^Node 0 must propose C in ballot \d+\.0\nNode 2 accepted C/);
});

test("single-decree Paxos: what is called chosen or forced, is", async () => {
  const seen = { chosen: 0, forced: 0, unsettled: 0 };
  for (const mutant of [undefined, "acceptor_forgets", "half_quorum"])
    for (const seed of SEEDS) {
      const [votes, chosen, adopted] = [new Map(), [], new Map()];
      const onEvent = ({ name, node, fact }) => {
        if (name === "prepared") adopted.delete(node);
        if (name === "proposed" && fact.proposed.bound) adopted.set(node, fact.proposed.value);
        if (name !== "accepted") return;
        const { ballot, value } = fact.accepted;
        const voters = votes.get(ballot) ?? new Set();
        if (!voters.has(node) && voters.add(node).size === 3) chosen.push({ ballot, value });
        votes.set(ballot, voters);
      };
      const check = ({ moment, said, drawn, drawings, inspected }, where) => {
        assert.deepEqual(moment.cluster().chosen, chosen, where);
        const values = chosen.map(({ value }) => value);
        // A message's label repeats what its sender believes.
        const bands = drawings.quorums.spoken.split("\n")[0];
        const claims = [said, ...(mutant ? [] : [drawn, ...inspected])].join("\n");
        for (const [, value] of claims.matchAll(/\b([A-E]) is chosen/g))
          assert.ok(values.includes(value), where);
        if (values.length > 0) assert.ok(bands.includes(`${values[0]} is chosen`), where + bands);
        else assert.doesNotMatch(bands, /accepted [A-E][^:.]*: [A-E] is chosen/, where);
        for (const [, value] of said.matchAll(/Every later ballot must propose (\w)/g))
          assert.ok(!mutant && value === values[0], where);
        for (const [, node, value] of said.matchAll(/[Nn]ode (\d) must propose (\w)/g))
          assert.equal(adopted.get(Number(node)), value, where);
        inspected.forEach((text, node) => {
          const [, value] = /(?:must propose|It must: node \d accepted|Adopts) ([A-E])/.exec(text) ?? [];
          if (value) assert.equal(adopted.get(node), value, where + text);
          seen.forced += Number(Boolean(value));
          seen.unsettled += Number(text.includes("Reported so far"));
        });
        seen.chosen += values.length;
      };
      const options = { mode: "single", mutant };
      await play({ protocol: "paxos", nodes: 5, seed, options }, propose, { onEvent, check });
    }
  assert.ok(Object.values(seen).every(Boolean), JSON.stringify(seen));
});

test("Multi-Paxos: a slot is said to have a quorum if it has one", async () => {
  const seen = new Set();
  for (const seed of SEEDS) {
    /** The acceptors that have sent or cast a vote, by slot and ballot. */
    const votes = new Map();
    const onEvent = ({ node }, run) => {
      for (const { slot, ballot } of node === null ? [] : run.node(node).view.slots)
        votes.set(`${slot} ${ballot}`, (votes.get(`${slot} ${ballot}`) ?? new Set()).add(node));
    };
    const check = ({ moment, drawn }, where) => {
      const [, slot, quorum, count] = /Slot (\d+) has (a quorum: )?(\d+) vote/.exec(drawn) ?? [];
      if (!slot) return;
      const leaders = moment.nodes.filter(({ role, status }) => role === "leader" && status !== "crashed");
      const { ballot } = moment.detail(leaders.sort((a, b) => b.epoch - a.epoch)[0].id).view.proposer;
      const { size } = votes.get(`${slot} ${ballot}`);
      assert.deepEqual([Number(count), Boolean(quorum)], [size, size >= 2], where);
      seen.add(Boolean(quorum));
    };
    await play({ protocol: "paxos", nodes: 3, seed, options: { snapshot_every: 0 } }, writeOrStand, {
      onEvent,
      check,
    });
  }
  assert.equal(seen.size, 2);
});

test("Raft: an entry is drawn as committed if a leader has committed it", async () => {
  const seen = new Set();
  for (const options of [{}, { no_op: false }, { mutant: "no_log_check" }])
    for (const seed of SEEDS) {
      /** The terms of a log up to each committed entry. */
      const committed = new Set();
      const upTo = (entries, index) =>
        entries
          .slice(0, index)
          .map(({ term }) => term)
          .join();
      const onEvent = ({ name, node, fact }, run) => {
        if (name !== "committed") return;
        const { entries } = run.node(node).view.log;
        for (let index = 1; index <= fact.committed.index; index++) committed.add(upTo(entries, index));
      };
      const check = ({ moment, said, drawings }, where) => {
        const scene = new Scene(moment);
        const isCommitted = (id, index) => committed.has(upTo(scene.view(id).log.entries, index));
        for (const { id, glance } of moment.nodes)
          for (const entry of scene.view(id).log.entries.filter(({ index }) => index > glance.commit)) {
            const look = scene.lookOf(id, entry);
            assert.equal(
              look !== "dashed",
              isCommitted(id, entry.index),
              `${where}node ${id}, entry ${entry.index}`,
            );
            seen.add(look);
          }
        const [leader, other] = scene.leaders;
        if (!leader || other) return;
        const [, count, index, verdict] =
          /(\d) of 3 stores? entry (\d+)\. ([^.:]*)/.exec(drawings.logs.spoken) ?? [];
        if (index) {
          const logUpTo = (id) => upTo(scene.view(id).log.entries, Number(index));
          const holders = moment.nodes.filter(({ id }) => logUpTo(id) === logUpTo(leader.id));
          assert.equal(Number(count), holders.length, where);
          assert.equal(verdict === "It is committed", isCommitted(leader.id, Number(index)), where);
          if (verdict === "Not committed") assert.ok(holders.length < 2, where);
          seen.add("band");
        }
        const [, last] =
          /committed everything up to entry (\d+)/.exec(said) ??
          /(\d+) (?:is|are) committed\n/.exec(said) ??
          [];
        if (last && !options.mutant) assert.ok(isCommitted(leader.id, Number(last)), where);
      };
      const scenario = { protocol: "raft", nodes: 3, seed, options: { snapshot_every: 0, ...options } };
      await play(scenario, writeOrStand, { onEvent, check });
    }
  for (const kind of ["dashed", "open", "band"]) assert.ok(seen.has(kind), kind);
});

test("PBFT: a certificate names the request that was ordered, and is full when its replica says so", async () => {
  const seen = new Set();
  for (const mutant of [undefined, "small_prepared_quorum", "small_commit_quorum"])
    for (const seed of SEEDS.filter((each) => !mutant || each % 4 === 1)) {
      /** The ids of the requests in order, the request at each view and number, and the numbers that are prepared. */
      const [requests, ordered, prepared] = [[], new Map(), new Set()];
      const onEvent = ({ kind, name, request, fact }) => {
        if (kind === "request") requests.push(`${request.client} ${request.serial}`);
        if (name === "prepared") prepared.add(fact.prepared.seq);
        if (name !== "ordered") return;
        const { seq, request: id } = fact.ordered;
        ordered.set(seq, [
          ...(ordered.get(seq) ?? []),
          "ABCDEFGHIJKLMNOPQRSTUVWYZ"[requests.indexOf(`${id.client} ${id.serial}`)],
        ]);
      };
      const check = ({ moment, said, drawn, drawings: { phases } }, where) => {
        const seq = Number(/^Number (\d+) in view/m.exec(drawn)?.[1]);
        for (const { id } of moment.nodes) {
          const slot = moment.detail(id).view.log.find((each) => each.seq === seq);
          for (const [part, isFull] of [
            [`prepares ${id}`, slot?.prepared],
            [`commits ${id}`, slot?.committed && slot.prepared],
          ]) {
            if (!phases.parts.has(part)) continue;
            const [, letter, have, needed] = /^(\S+): (\d) of (\d)$/.exec(textsIn(phases, part)[0]);
            if (letter !== "–") assert.ok(ordered.get(seq).includes(letter), where + part);
            // Commits can arrive before the request is prepared.
            if (part.startsWith("prepares") || slot.prepared)
              assert.equal(have === needed, isFull, where + part);
            seen.add(have === needed);
          }
        }
        const [, state, number] = / is (prepared|executed) as number (\d+)$/m.exec(said) ?? [];
        if (state === "prepared") assert.ok(prepared.has(Number(number)), where);
        if (state === "executed")
          assert.ok(
            moment.nodes.some(({ id }) => moment.detail(id).view.executed >= Number(number)),
            where,
          );
      };
      const options = { auth: "macs", mutant };
      await play({ protocol: "pbft", nodes: 4, seed, options }, write, { onEvent, check });
    }
  assert.equal(seen.size, 2);
});
