// What the page says and shows of PBFT in random free play, held against the replicas' states and the trace.
import { centreOf, contains } from "../../../www/run/picture/geometry.js";
import { numbersIn } from "../../common/reading.js";
import { testTruth } from "../../common/truth.js";

/** What the simulator has recorded, read without the view's help. */
function engineOf(sim, moment) {
  const events = sim.trace(0, sim.position);
  const views = moment.nodes.map(({ id }) => sim.node(id).view);
  const facts = (name) =>
    events.flatMap((event) =>
      event.kind === "milestone" && event.name === name ? { node: event.node, ...event.fact[name] } : [],
    );
  const has = (name, node, place) =>
    facts(name).some(
      (fact) => fact.node === node && Object.entries(place).every(([key, value]) => fact[key] === value),
    );
  const sent = (kind, to) =>
    events
      .filter(
        (event) =>
          event.kind === "deliver" && event.name === kind && (event.node ?? `c${event.client}`) === to,
      )
      .map((event) => sim.message(event.message));
  return { events, views, facts, has, sent };
}

function checkClaims({ claims = {}, event }, { views, has, sent, events }, { sim, moment, assert }) {
  const {
    primary,
    backups,
    wants,
    asked,
    accepted = [],
    prepared,
    committed,
    executed,
    blocked,
    stable,
  } = claims;
  const placeOf = ({ view, seq, digest }) => ({ view, seq, digest });
  if (primary) {
    assert.deepEqual([views[primary.node].role, views[primary.node].view], ["primary", primary.view]);
    assert.equal(primary.view % views[0].replicas, views[primary.node].replica);
  }
  for (const id of backups?.nodes ?? [])
    assert.deepEqual([views[id].role, views[id].view], ["backup", backups.view]);
  for (const id of wants?.nodes ?? [])
    assert.ok(has("view_change_started", id, { view: wants.view }), `node ${id} wants no view ${wants.view}`);
  if (asked) assert.ok(asked.nodes.length >= views[0].quorum);
  for (const id of asked?.nodes ?? [])
    assert.ok(
      views.some(
        ({ replica }, node) => replica === id && has("view_change_started", node, { view: asked.view }),
      ),
    );
  for (const { nodes, seq, digest } of accepted)
    for (const id of nodes)
      assert.ok(
        views[id].log.some((slot) => slot.seq === seq && slot.digest === digest) || views[id].low >= seq,
        `node ${id} has not accepted it`,
      );
  for (const id of prepared?.nodes ?? [])
    assert.ok(has("prepared", id, placeOf(prepared)), `node ${id} has not prepared it`);
  for (const id of committed?.nodes ?? [])
    assert.ok(has("committed", id, placeOf(committed)), `node ${id} has not committed it`);
  for (const id of executed?.nodes ?? []) {
    const { seq, digest } = executed;
    const decided = moment.options.mutant === "no_commit_phase" ? "prepared" : "committed";
    assert.ok(
      views[id].executed >= seq && (has(decided, id, { seq, digest }) || has("state_fetched", id, {})),
      `node ${id} has not executed it`,
    );
  }
  for (const id of blocked?.nodes ?? []) assert.ok(views[id].executed < blocked.seq);
  for (const id of stable?.nodes ?? []) assert.equal(views[id].low, stable.seq);
  for (const id of claims.responders ?? [])
    assert.ok(
      sent("Reply", `c${event.client}`).some(
        ({ body }) => body.auth.sender === id && body.result === event.data.result,
      ),
      `node ${id} has not sent that result`,
    );
  if (claims.replied?.isLie)
    assert.ok(views.some(({ replica, faulty }) => replica === claims.replied.node && faulty));
  for (const id of claims.refuses?.nodes ?? [])
    assert.ok(
      events.some(
        ({ kind, node, rules }) => kind === "ignore" && node === id && rules?.includes(claims.refuses.rule),
      ),
    );
  if (claims.differ)
    assert.ok(
      sim
        .violations()
        .some(({ invariant, subject }) => invariant === "agreement" && subject.slot === claims.differ.seq),
    );
}

/** The nodes that begin a headline. */
function subjectOf(headline, count) {
  if (/^All \d+ replicas/.test(headline)) return [...Array(count).keys()];
  return numbersIn(/^Nodes? (\d+(?:(?:, | and )\d+)*)/.exec(headline)?.[1] ?? "");
}

/** Reads the numbers in the words. */
function checkWords({ headline, watch }, { views, has, facts, events }, { moment, assert }) {
  const ids = subjectOf(headline, views.length);
  const seq = Number(/number (\d+)/.exec(headline)?.[1]);
  const view = Number(/[Vv]iew (\d+)/.exec(headline)?.[1]);
  const value = /your (\w+) = (-?\d+)/i.exec(headline);
  const each = (pattern, holds) =>
    pattern.test(headline) && ids.forEach((id) => assert.ok(holds(views[id], id), `false of node ${id}`));
  const isAt = ({ log, low }) =>
    low >= seq ||
    log.some(
      (slot) => slot.seq === seq && slot.digest && (!value || slot.op === `put ${value[1]} ${value[2]}`),
    );
  const isNow = moment.now === events.at(-1)?.at_ms;
  each(/ (has|have) prepared /, (_, id) => has("prepared", id, { seq }));
  each(/ executes? .* as number/, ({ executed }) => executed >= seq);
  each(/ (times? out and asks? for|joins the change to) view/, (_, id) =>
    has("view_change_started", id, { view }),
  );
  each(/ becomes the primary/, (_, id) => has("view_entered", id, { view, primary: true }));
  each(/ wants? view/, (own) => own.view === view && own.role === "changing view");
  each(/ cannot execute number/, ({ executed }) => executed < seq);
  each(/ lies\b/, ({ replica }) => views.some((own) => own.replica === replica && own.faulty));
  if (isNow) each(/ (accepts? .* as|the primary, proposes .* as) number/, isAt);
  if (/ is prepared as number/.test(headline)) assert.ok(facts("prepared").some((fact) => fact.seq === seq));
  if (/ is executed as number/.test(headline)) assert.ok(views.some(({ executed }) => executed >= seq));
  const leader = /^View \d+: node (\d+) is the primary/.exec(headline);
  if (leader) assert.deepEqual([views[leader[1]].role, views[leader[1]].view], ["primary", view]);
  const faulty = /(\d+) of \d+ replicas (?:is|are) faulty/.exec(watch);
  const lost = events
    .filter(({ name, data }) => name === "disk_loss" && !data.disk_loss.no_effect)
    .map(({ node }) => node);
  if (faulty)
    assert.equal(
      Number(faulty[1]),
      new Set(views.filter((own, id) => own.faulty || lost.includes(id)).map(({ replica }) => replica)).size,
    );
  if (/so agreement holds/.test(watch)) assert.deepEqual(moment.violations, []);
}

const textsIn = ({ texts, parts }, part) =>
  texts
    .filter(({ box }) => parts.has(part) && contains(parts.get(part), centreOf(box)))
    .map(({ text }) => text);

/** The picture shows the number and the view that the headline names, and crowns only a primary. */
function checkPicture(story, { views }, { picture, size, drawing }, { moment, assert }) {
  // The quoted label of a message claims nothing.
  const headline = story.headline.replaceAll(/“[^”]*”/g, "");
  const texts = drawing.texts.map(({ text }) => text);
  if (size !== "laptop" || views.length > 7) return;
  const named = /number (\d+)/.exec(headline)?.[1];
  const isCheckpoint = /checkpoint|state after/.test(headline);
  const labels = picture === "phases" ? /^(Number|No\.) \d/ : /^((prepare |commit )?no\.|commit) \d/;
  const shown = texts
    .filter((text) => labels.test(text))
    .flatMap((text) => numbersIn(text.split(/,| in /)[0]));
  if (named && !isCheckpoint && (shown.length > 0 || drawing.parts.has("pre-prepare")))
    assert.ok(
      shown.includes(Number(named)),
      `The headline names number ${named}, and the picture “${picture}” ${shown}`,
    );
  // Each replica that the headline names shows that number on its own card.
  if (named && picture === "cluster" && / (accepts?|prepared) /.test(headline))
    for (const id of subjectOf(headline, views.length)) {
      const label = textsIn(drawing, `node ${id}`).find((text) => labels.test(text));
      if (label) assert.equal(numbersIn(label)[0], Number(named), `The card of node ${id} shows “${label}”`);
    }
  const wanted = /(?:wants?|for|to|of|into) view (\d+)/.exec(headline)?.[1];
  // One replica that the user has sent ahead changes nothing while the others go on voting.
  if (wanted && !headline.startsWith("You made") && drawing.parts.has("pre-prepare"))
    assert.fail(`The headline names view ${wanted}, and the picture a number`);
  if (wanted && drawing.parts.has("new view"))
    assert.ok(texts.some((text) => new RegExp(`^(Change to v|To v|V)iew ${wanted}$`).test(text)));
  for (const { id, status } of moment.nodes) {
    if (status !== "crashed" && textsIn(drawing, `node ${id}`).some((text) => /\bPrimary/.test(text)))
      assert.equal(views[id].role, "primary");
    for (const votes of ["prepares", "commits"]) {
      const [, have] =
        textsIn(drawing, `${votes} ${id}`)
          .map((text) => /(\d+)(?: of |\/)\d+$/.exec(text))
          .find(Boolean) ?? [];
      if (have)
        assert.ok(
          views[id].log.some((slot) => slot[votes].length >= Number(have)),
          `node ${id} has no ${have} ${votes}`,
        );
    }
  }
}

/** A request that the replicas are said to be too few for gets no result. */
function checkStuck({ request, why }, { player, assert }) {
  if (!/PBFT needs|the same reply from/.test(why) || player.nextEntry) return;
  const ahead = new player.simulation.constructor(player.scenario);
  ahead.seek_ms(player.now + 3000);
  const end = ahead.requests(request.client).find(({ serial }) => serial === request.serial);
  ahead.free();
  assert.notEqual(end?.status, "answered", "The request finishes after all");
}

const lie = (node, ...ways) => ({ at_ms: 0, do: "conduct", node, ways });

testTruth(
  "pbft",
  (seen) => {
    const { stop, story, sim, moment, drawings } = seen;
    const engine = engineOf(sim, moment);
    if (stop) checkClaims(stop, engine, seen);
    checkWords(story, engine, seen);
    for (const drawn of drawings) checkPicture(story, engine, drawn, seen);
    if (stop?.kind === "stuck") checkStuck(stop, seen);
  },
  {
    variants: [
      { script: [lie(0, "equivocate", "to_node_2", "to_node_3")] },
      {
        script: [lie(0, "equivocate", "collude", "to_node_2"), lie(3, "equivocate", "collude", "to_node_2")],
      },
      { script: [lie(0, "forge", "to_node_1", "to_node_2"), lie(1, "lie_view_change")] },
      { script: [lie(0, "equivocate"), lie(2, "wrong_reply")] },
      { nodes: 7, options: { auth: "macs" } },
      { options: { mutant: "no_commit_phase" } },
      { options: { checkpoint_interval: 1, window: 2 } },
      { options: { read_only: true } },
      { network: { latency_ms: [5, 15] } },
    ],
  },
);
