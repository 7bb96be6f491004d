// The law that a user gets what they ask for. A request's first message goes to the node that its card names. If that
// node has reached a quorum for a while, the request succeeds within seconds on screen.

import assert from "node:assert/strict";
import { awaitedLock, sceneOf } from "../../www/protocols/locks/scene.js";
import { actionsIn, press, valuesOf } from "../../www/run/controls/forms.js";
import { STEADY } from "../../www/run/player/pace.js";
import { momentOf } from "../../www/run/picture/moment.js";
import { reachedBy } from "../../www/run/picture/reach.js";
import { FREE_SIZES, freePlay } from "./free-play.js";
import { randomMove } from "./random-moves.js";

/** The law excludes liars, other options and held messages. */
const PLAIN =
  /^(request|crash|restart|pause|resume|isolate|reconnect|partition|heal|timeout|drop|duplicate)$/;
const ROUNDS = 3;
/** In seconds on screen. */
const SECONDS = { while: 25, usual: 5, detour: 15, views: 30 };
const virtual = (seconds) => seconds * 1000 * STEADY;

const draw = (run) => run.paint(run.view.play.picture, FREE_SIZES.laptop);

function actAtRandom(run, random) {
  const { actions = [] } = randomMove({ ...run, drawing: draw(run) }, random) ?? {};
  if (!actions.every((action) => PLAIN.test(action.do))) return;
  try {
    run.player.act(actions);
  } catch (error) {
    // The simulator may refuse a user's move.
    if (run.player.dead || error instanceof TypeError) throw error;
  }
  run.player.seek(run.player.now + Math.floor(random() * 60));
}

/** The requests that the picture offers first, each with the node that the user sees beside it. */
function offers(run) {
  const { controls, editors } = draw(run);
  const pressed = controls
    .filter(({ name }) => /^(client|proposer) \d+$/.test(name))
    .map((form) => {
      const typed = run.desk.typedIn(form.name);
      const shown = form.name.startsWith("client") ? valuesOf(form, typed).asks : form.name;
      return [press(form, form.buttons[0], typed), shown];
    });
  const typed = editors
    .filter(({ blocked }) => !blocked)
    .map(({ edit, label }) => [edit({ at: 0, remove: 0, insert: "a" }), label]);
  return [...pressed, ...typed].flatMap(([intent, shown]) => {
    const actions = actionsIn(intent);
    return actions ? { actions, node: /\d+$/.exec(shown)?.map(Number)[0] } : [];
  });
}

/** Whether at most one node is out of reach, which each new cluster tolerates. */
function hasQuorum(moment, client, node) {
  const asked = reachedBy(moment, { client });
  const isCentral = (id) =>
    reachedBy(moment, { node: id }).filter((other) => asked.includes(other)).length >=
    moment.nodes.length - 1;
  return asked.some((id) => id === (node ?? id) && isCentral(id));
}

/** A request may have to find a node, wait for a second ballot, or replace one or two primaries of PBFT. */
function secondsFor(moment, { op, client = 0 }, node) {
  const { nodes } = moment;
  if (nodes.some(({ role }) => /chang/.test(role))) return SECONDS.views;
  if (node === undefined) return SECONDS.detour;
  const hasMissedBallot = op.propose !== undefined && nodes.some(({ epoch }) => epoch > nodes[node].epoch);
  const lacksPrimary =
    nodes[node].role === "backup" &&
    !nodes.some(({ id, role }) => role === "primary" && hasQuorum(moment, client, id));
  return hasMissedBallot || lacksPrimary ? SECONDS.detour : SECONDS.usual;
}

/** Returns whether the law demanded success. */
function checkRequest(run, { actions, node }, isSettled) {
  const { player } = run;
  const { now, position } = player;
  const asked = actions.find((action) => action.do === "request");
  // A write under a lock needs the storage.
  const isOwed =
    isSettled && hasQuorum(momentOf(player), asked.client ?? 0, asked.op.write ? asked.node : node);
  const waiting = player.queued.filter((each) => each.client === asked.client).length;
  const seconds = secondsFor(momentOf(player), asked, node);
  player.act(actions);
  player.seek(now + virtual(seconds) * (isSettled ? 1 : 2 + waiting));
  // The request before it may have to time out.
  if (!isSettled && player.queued.length > 0) player.seek(player.now + player.scenario.clients.timeout_ms);
  player.frame();
  const sim = player.simulation;
  // Each proposal of Paxos has a new client.
  const { client } =
    asked.client === undefined
      ? sim.trace(position, player.position).find((it) => it.client !== null)
      : asked;
  const request = sim.requests(client).at(-1);
  assert.ok(request.event >= position, "The request has not left");
  const isOwn = ({ client: from, serial } = {}) => from === client && serial === request.serial;
  const ids = sim
    .trace(request.event, player.position)
    .filter(({ name, message }) => name === "Request" && message !== null)
    .map(({ message }) => message);
  const flying = momentOf(player).flights.map(({ id }) => id);
  const first = Math.min(...[...ids, ...flying].filter((id) => isOwn(sim.message(id).request ?? undefined)));
  if (node !== undefined) assert.equal(sim.message(first).to.node, node, "The request goes elsewhere");
  const isQueued = request.op.acquire && awaitedLock(sceneOf(momentOf(player)), client);
  if (isOwed && !isQueued) assert.equal(request.status, "answered", `Node ${node}: ${request.words}`);
  return isOwed;
}

export async function tryRequests(protocol, seeds, seeded) {
  const failures = [];
  let owed = 0;
  for (const seed of seeds) {
    const [run, random] = [await freePlay(protocol, { seed }), seeded(seed)];
    const { player } = run;
    try {
      for (let round = 0; round < ROUNDS; round++) {
        for (let k = 0; k < 3; k++) actAtRandom(run, random);
        const isSettled = random() < 0.6;
        if (isSettled) player.seek(player.now + virtual(SECONDS.while));
        const all = offers(run);
        if (all.length > 0) owed += checkRequest(run, all[Math.floor(random() * all.length)], isSettled);
      }
    } catch (error) {
      if (!(error instanceof assert.AssertionError)) throw error;
      failures.push(`SYNOD_SEED=${seed}: ${error.message}\n${JSON.stringify(player.scenario.script)}`);
    } finally {
      run.director.close();
      player.close();
    }
  }
  assert.ok(failures.length === 0, `${failures.length} runs fail\n\n${failures.join("\n\n")}\n`);
  assert.ok(owed >= Math.floor(seeds.length / 4), `Only ${owed} requests had to succeed`);
}
