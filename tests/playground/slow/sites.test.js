// Sites and slow links: their pictures, their gestures with words and undo, and what a replay makes of them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { clientVerbs, nodeVerbs, siteMenu, slowVerb } from "../../../www/run/controls/verbs.js";
import { linesOf } from "../../../www/run/picture/as-text.js";
import { cutAlong } from "../../../www/run/picture/drawn-line.js";
import {
  centreOf,
  crossingsOf,
  encloses,
  overlap,
  straight,
  stretchIn,
} from "../../../www/run/picture/geometry.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { paint, picturesOf } from "../../../www/run/picture/paint.js";
import { readySites, resizedSites } from "../../../www/run/catalog/sites.js";
import { FREE_SIZES, freePlay } from "../../common/free-play.js";
import { SIZES, directorOf, faultsOf } from "../../common/lessons.js";

const { laptop, phone } = FREE_SIZES;
const WRITE = { do: "request", client: 0, op: { put: ["x", 1] } };

async function cluster(protocol, nodes, sites) {
  const run = await freePlay(protocol, { nodes, sites: readySites(sites, nodes) });
  const { player, view } = run;
  const moment = () => (player.frame(), momentOf(player));
  const context = () => ({ moment: moment(), view, info: player.info });
  const choose = (verbs, label) => run.act(verbs.find((verb) => verb.label === label).intent);
  const menuOf = (name) =>
    siteMenu(
      moment().sites.find((site) => site.name === name),
      context(),
    );
  return Object.assign(run, {
    ...{ moment, context, choose, menuOf },
    atSite: (name, label) => choose(menuOf(name).verbs, label),
    wait: (ms) => player.seek(player.now + ms),
    crashed: () => moment().nodes.flatMap(({ id, status }) => (status === "crashed" ? id : [])),
    /** A phone gives a picture the height that it wants. */
    draw(size = laptop, picture = undefined) {
      player.frame();
      const { wantedHeight } = run.paint(picture, size);
      const height = size === phone ? Math.max(size.height, wantedHeight) : size.height;
      return run.paint(picture, { ...size, height });
    },
  });
}

const textsOf = ({ texts }) => texts.map(({ text }) => text);
const membersOf = (sites) => sites.map(({ nodes }) => nodes);

function checkFrames(drawing, moment, where) {
  assert.deepEqual(faultsOf(drawing), [], where);
  const discs = moment.nodes.map(({ id }) => drawing.parts.get(`node ${id}`));
  for (const { name, nodes } of moment.sites) {
    const inside = discs.flatMap((disc, id) => (encloses(drawing.parts.get(`site ${name}`), disc) ? id : []));
    assert.deepEqual(inside, nodes, `${name}, ${where}`);
  }
  for (const { head } of drawing.sites) assert.ok(!discs.some((disc) => overlap(disc, head)), where);
}

for (const protocol of ["raft", "paxos", "kv"])
  test(`${protocol}: each frame has exactly its nodes, each distance a label, and nothing covers words`, async () => {
    for (const nodes of [3, 5, 9])
      for (const sites of [2, 3]) {
        const run = await cluster(protocol, nodes, sites);
        for (const deed of ["", "cut", "crash"]) {
          if (deed) run.act(run.menuOf("West").verbs.find(({ id }) => id === deed).intent);
          for (const size of [laptop, phone]) {
            const where = `${nodes} nodes in ${sites} sites, ${size.width} px, ${deed}`;
            const drawing = run.draw(size);
            checkFrames(drawing, run.moment(), where);
            const distances = textsOf(drawing).filter((text) => /^\+\d+ ms$/.test(text));
            assert.deepEqual(distances, sites === 2 ? ["+20 ms"] : ["+10 ms", "+10 ms", "+20 ms"], where);
            assert.equal(drawing.walls.length > 0, deed !== "", where);
            for (const [a, , b] of drawing.walls)
              assert.ok(
                !drawing.sites.some(({ box }) => stretchIn(box, a, b)),
                `A wall crosses a site: ${where}`,
              );
          }
        }
      }
  });

test("each picture of each protocol names the sites of a scenario, and says who is in them", async () => {
  const sites = [
    { name: "<b>Oslo</b>", nodes: [0, 2] },
    { name: "A long name of forty letters, or nearly", nodes: [1, 3], distance_ms: { "<b>Oslo</b>": 15 } },
  ];
  for (const protocol of ["raft", "paxos", "kv", "pbft", "locks", "sequence", "commit", "crdt"]) {
    const { player, view } = await directorOf({ protocol, nodes: 4, sites, clients: { count: 1 } });
    player.seek(100);
    player.frame();
    for (const [picture] of picturesOf(view, player.scenario.options))
      for (const size of [SIZES.laptop, SIZES.phone]) {
        const drawing = paint(view, picture, momentOf(player), size);
        const where = `${protocol}, ${picture}, ${size.width} px`;
        drawing.problems = [];
        assert.deepEqual(faultsOf(drawing), [], where);
        assert.ok(!Object.values(drawing.markup).join().includes("<b>"), where);
        assert.ok(
          textsOf(drawing).some((text) => text.startsWith("+15 ms")),
          where,
        );
        assert.deepEqual(
          linesOf(drawing).filter((line) => line.startsWith("Site")),
          [
            `Site <b>Oslo</b>: nodes 0 and 2, client 0. A message takes 15 ms longer to ${sites[1].name}.`,
            `Site ${sites[1].name}: nodes 1 and 3. A message takes 15 ms longer to <b>Oslo</b>.`,
          ],
          where,
        );
      }
  }
});

test("many sites, many nodes and empty sites are drawn too", async () => {
  for (const [nodes, count] of [
    [2, 3],
    [5, 1],
    [5, 5],
    [16, 16],
    [40, 3],
  ]) {
    const sites = Array.from({ length: count }, (_, k) => ({
      name: `S${k}`,
      nodes: [...Array(nodes).keys()].filter((id) => id % count === k),
      distance_ms: Object.fromEntries(Array.from({ length: k }, (_, other) => [`S${other}`, 10 * k + other])),
    }));
    const { player, view } = await directorOf({ protocol: "raft", nodes, sites, clients: { count: 6 } });
    player.frame();
    for (const size of Object.values(SIZES)) {
      const drawing = paint(view, undefined, momentOf(player), size);
      assert.deepEqual(faultsOf(drawing), [], `${nodes} nodes in ${count} sites, ${size.width} px`);
      assert.equal(drawing.sites.length, count);
    }
  }
});

test("a crash, a restart and a cut of a site are one gesture each, with its words", async () => {
  const run = await cluster("raft", 5, 2);
  assert.equal(run.atSite("East", "Crash the site").headline, "You crashed the site East");
  assert.equal(run.stop.name, "You crashed East");
  assert.deepEqual(run.crashed(), [0, 1, 2]);
  assert.ok(textsOf(run.draw()).includes("East is down"));
  run.atSite("East", "Restart the site");
  assert.equal(run.stop.name, "You restarted East");
  assert.deepEqual(run.crashed(), []);
  run.player.edits.undo();
  assert.deepEqual(run.crashed(), [0, 1, 2]);
  run.player.edits.undo();
  assert.deepEqual(run.crashed(), []);

  run.act({ do: "cut", from: 0, to: 1 });
  assert.equal(run.atSite("East", "Cut it off, with its clients").headline, "You cut off the site East");
  assert.equal(run.moment().cuts.length, 2 * (3 * 2 + 1), "The earlier cut stays");
  assert.deepEqual(run.moment().clientCuts.get(0), [3, 4]);
  run.atSite("East", "Heal all links");
  assert.deepEqual([run.moment().cuts, run.moment().clientCuts.size], [[], 0]);
  assert.deepEqual(membersOf(run.moment().sites), [
    [0, 1, 2],
    [3, 4],
  ]);
});

test("a node and a client move by their menus, and a drawn line parts a client by its seat", async () => {
  const run = await cluster("raft", 5, 2);
  const moves = (verbs) => verbs.flatMap(({ label }) => (label.startsWith("Move") ? label : []));
  assert.deepEqual(moves(nodeVerbs(3, run.context())), ["Move to East"]);
  assert.equal(run.choose(nodeVerbs(1, run.context()), "Move to West").headline, "You moved node 1 to West");
  assert.equal(
    run.choose(clientVerbs(0, run.context()), "Move to West").headline,
    "You moved your client to West",
  );
  const drawing = run.draw();
  checkFrames(drawing, run.moment());
  const west = drawing.parts.get("site West");
  assert.ok(encloses(west, drawing.ports.get("client 0")));
  const x = (centreOf(drawing.parts.get("site East")).x + centreOf(west).x) / 2;
  run.act(cutAlong(drawing, run.moment(), { x, y: 0 }, { x, y: 100 }).actions);
  assert.deepEqual(run.moment().clientCuts.get(0), [0, 2]);
});

test("a replay crashes the site of that name: five nodes survive it in three sites, and not in two", async () => {
  const run = await cluster("raft", 5, 2);
  run.atSite("East", "Crash the site");
  run.wait(1000);
  run.act(WRITE);
  run.wait(300);
  const answered = () => run.moment().requestsOf(0).at(-1).status === "answered";
  assert.equal(answered(), false);
  assert.equal(run.player.replayWith({ sites: readySites(3, 5) }).leftOut, 0);
  assert.deepEqual(run.crashed(), [0, 1]);
  assert.equal(
    run.moment().nodes.filter(({ role, status }) => role === "leader" && status === "up").length,
    1,
  );
  run.player.replayWith({ nodes: 9 });
  assert.deepEqual(run.crashed(), [0, 1, 2]);
  assert.equal(run.player.replayWith({ sites: [] }).leftOut, 1);
  assert.deepEqual(run.crashed(), []);
});

test("after the loss of East, one's own Raft in three sites elects one leader, and keeps it", async () => {
  for (const nodes of [3, 5, 9])
    for (const ms of [0, 80, 950]) {
      const run = await cluster("raft", nodes, 3);
      run.wait(ms);
      run.atSite("East", "Crash the site");
      const { simulation, position } = run.player;
      run.wait(1500);
      const elected = simulation
        .trace(position, simulation.position)
        .filter(({ name }) => name === "elected");
      assert.equal(elected.length, 1, `${nodes} nodes, after ${ms} ms`);
    }
});

test("a replay cuts off a site with the nodes that it has there, but one crashed node stays one", async () => {
  const run = await cluster("raft", 5, 3);
  run.atSite("West", "Cut it off");
  run.player.replayWith({ sites: readySites(2, 5) });
  assert.equal(run.moment().cuts.length, 2 * 3 * 2);
  assert.deepEqual(run.moment().clientCuts.get(0), [3, 4]);
  const other = await cluster("raft", 5, 3);
  other.act({ do: "crash", node: 4 });
  other.player.replayWith({ sites: readySites(2, 5) });
  assert.deepEqual(other.crashed(), [4]);
});

test("a node of Paxos takes a value also in a site that is cut off", async () => {
  const run = await cluster("paxos", 3, 2);
  run.atSite("West", "Cut it off");
  run.act(nodeVerbs(2, run.context()).find(({ id }) => id === "propose").intent);
  assert.ok(run.moment().detail(2).view.proposer);
});

test("even sites stay even at another size, and an author's places stay", () => {
  const resized = (members, nodes, last) => {
    const sites = members.map((ids) => ({ nodes: ids }));
    return membersOf(resizedSites({ nodes: members.flat().length, sites }, nodes, last)).join(" ");
  };
  assert.equal(resized([[0, 1], [2]], 5), "0,1,2 3,4");
  assert.equal(resized([[0], [1, 2]], 5), "0,4 1,2,3");
  assert.equal(
    resized(
      [
        [0, 4],
        [1, 2, 3],
      ],
      3,
    ),
    "0 1,2",
  );
  assert.equal(resized([[0, 1, 2], [3]], 6, 1), "0,1,2,4 3,5", "The storage stays in its site");
  assert.deepEqual(resizedSites({ nodes: 3 }, 5), []);
});

test("a slow link has its words and its look, and becomes normal again", async () => {
  for (const [sites, time] of [
    [1, "60 ms"],
    [2, "80 ms"],
  ]) {
    const run = await cluster("raft", 3, sites);
    const toggle = () => run.act(slowVerb(run.moment(), 2, 0).intent);
    assert.equal(toggle().headline, "You slowed the link between nodes 2 and 0");
    for (const size of [laptop, phone]) {
      assert.ok(textsOf(run.draw(size)).includes(`Slow: ${time}`));
      assert.deepEqual(faultsOf(run.draw(size)), []);
    }
    assert.equal(toggle().headline, "You made the link between nodes 2 and 0 normal again");
    assert.ok(!run.draw().parts.has("slow 0 2"));
  }
});

test("a link that is slow in one direction says which, and its menu makes it normal", async () => {
  const run = await cluster("raft", 3, 1);
  run.act({ do: "link", from: 2, to: 0, latency_ms: [80, 80] });
  assert.ok(textsOf(run.draw()).includes("Slow from 2 to 0: 80 ms"));
  run.act(slowVerb(run.moment(), 0, 2).intent);
  assert.ok(!run.draw().parts.has("slow 2 0"));
});

test("after a site is cut off, the picture shows the cuts of a node or a client that moves", async () => {
  const moves = [
    { do: "move", node: 1, site: "West" },
    { do: "move", node: 4, site: "East" },
    { do: "move_client", client: 0, site: "West" },
  ];
  for (const sites of [2, 3])
    for (const move of moves) {
      const run = await cluster("raft", 5, sites);
      run.atSite("West", "Cut it off");
      run.act(move);
      const { cuts, clientCuts } = run.moment();
      const cut = new Set([
        ...cuts.map(([from, to]) => `node ${from} node ${to}`),
        ...clientCuts.get(0).map((to) => `client 0 node ${to}`),
      ]);
      const nodes = [0, 1, 2, 3, 4].map((id) => `node ${id}`);
      for (const size of [laptop, phone]) {
        const { parts, ports, walls } = run.draw(size);
        const at = (name) => centreOf(ports.get(name) ?? parts.get(name));
        for (const [k, from] of ["client 0", ...nodes].entries())
          for (const to of nodes.slice(k)) {
            const isWalled = crossingsOf(walls, straight(at(from), at(to))).length % 2 === 1;
            const isShown = isWalled || parts.has(`cut ${from} ${to}`);
            const where = `${from} and ${to}, ${sites} sites, ${JSON.stringify(move)}, ${size.width} px`;
            assert.equal(isShown, cut.has(`${from} ${to}`), where);
          }
      }
    }
});

test("a client without a card stands only in its site, and a whole distance has no decimals", async () => {
  const sites = [
    { name: "A", nodes: [0, 1] },
    { name: "B", nodes: [2], clients: [0], distance_ms: { A: 5 } },
  ];
  const { player, view } = await directorOf({ protocol: "raft", nodes: 3, sites, clients: { count: 1 } });
  player.frame();
  const drawing = paint(view, undefined, momentOf(player), SIZES.laptop);
  assert.ok(encloses(drawing.parts.get("site B"), drawing.parts.get("client 0")));
  assert.deepEqual(
    textsOf(drawing).filter((text) => /^Client| ms$/.test(text)),
    ["Client 0", "+5 ms"],
  );
});

test("the user's card shows the time of a request in each system, also on a phone", async () => {
  const ops = { raft: WRITE.op, paxos: WRITE.op, pbft: WRITE.op, kv: WRITE.op, locks: { acquire: ["a"] } };
  for (const [protocol, op] of Object.entries(ops)) {
    const run = await freePlay(
      protocol,
      protocol === "paxos" ? { options: { mode: "multi" }, open_ms: 300 } : {},
    );
    run.act({ ...WRITE, node: 0, op });
    run.player.seek(run.player.now + 100);
    run.player.frame();
    const { call_ms, end_ms } = momentOf(run.player).requestsOf(0).at(-1);
    for (const size of [laptop, phone]) {
      const { texts, parts } = run.paint(undefined, size);
      const card = textsOf({ texts: texts.filter(({ box }) => encloses(parts.get("client 0"), box)) });
      assert.ok(
        card.some((text) => text.endsWith(`${end_ms - call_ms} ms`)),
        `${protocol}: ${card}`,
      );
    }
  }
});
