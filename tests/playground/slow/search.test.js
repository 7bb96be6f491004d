// The search has the answer to a question among its first three hits, and the definition of a term first.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { test } from "node:test";
import { readLessons } from "../../../tools/lessons.js";
import { searchIndex } from "../../../tools/search-entries.js";
import { experimentOf } from "../../../www/extras/experiments/index.js";
import { readSettings } from "../../../www/extras/experiments/settings.js";
import { Finder } from "../../../www/common/search/finder.js";
import { MEANINGS, meaningIn } from "../../../www/common/search/glossary.js";
import { passagesOf } from "../../../www/common/search/passages.js";
import { TERMS as TOOLTIPS } from "../../../www/protocols/common/terms.js";
import { EXAMPLES } from "../../../www/extras/histories/examples.js";
import { TRANSACTION_EXAMPLES } from "../../../www/extras/histories/transaction-examples.js";
import { parseRoute } from "../../../www/run/links/route.js";
import { readJson } from "../../../www/system/files.js";
import { breaksIn } from "../../common/breaks.js";

const index = searchIndex(assert.ifError);
const finder = await Finder.of(index);
const chapterOf = (name) => readJson(`www/content/course/chapters/${name}.json`);
const fieldsOf = ({ href }) => Object.fromEntries(new URLSearchParams(parseRoute(href).query));

/** Such as "raft/figure-8", "learn/limits" or "glossary/quorum". */
function nameOf(hit) {
  const { lesson, counterexample, question, step, term, system, topic, situation } = fieldsOf(hit);
  const name = lesson ?? counterexample ?? question ?? step ?? term ?? system ?? topic ?? situation;
  return `${parseRoute(hit.href).page}/${name}`;
}

const firstThree = (question) => finder.find(question).found.slice(0, 3).map(nameOf);

/** Each question, and what answers it. */
const QUESTIONS = {
  "two leaders": /raft\/minority-leader/,
  "lost write": /kv\/(cart-last-writer|forgotten-write|clock-skew)|raft\/minority-leader/,
  "split brain": /learn\/two-crowns|raft\/minority-leader|kv\/both-sides-write/,
  "what if the primary lies?": /pbft\/(two-stories|one-story-wins)/,
  "stale read": /raft\/stale-read/,
  deadlock: /locks\/deadlock$/,
  "no commit phase": /pbft\/.*(no|without).commit/,
  "holder loses the lock service": /locks\/.*(cut-off|service)/,
  "What happens when the leader dies?": /raft\/leader-crash/,
  "network partition": /raft\/minority-leader|kv\/both-sides-write|paxos\/minority/,
  "can a committed entry be overwritten?": /raft\/figure-8/,
  "why do we need 3f+1 replicas": /pbft\/three-replicas/,
  "GC pause while holding a lock": /locks\/sleeper/,
  "fencing tokens": /locks\/sleeper/,
  "clocks out of sync": /clock-skew|lease-and-clock/,
  livelock: /paxos\/duel/,
  "two candidates tie": /raft\/split-vote/,
  "deleted data comes back": /kv\/(tombstone|early_reap|take_old_messages)/,
  "how are conflicts resolved?": /kv\/(resolved-by-a-reader|cart-|two-themes|highest-score)/,
  "adding a server to a raft cluster": /raft\/membership-change/,
  "exactly once": /raft\/(sessions|duplicate-request)/,
  "power outage, all nodes go down": /raft\/total-restart/,
  "thundering herd": /locks\/herd/,
  "editing offline": /sequence\/offline/,
  "2PC coordinator fails": /commit\/coordinator-crashes/,
  "byzantine generals": /pbft\//,
  "what if messages get dropped?": /bad-network|lost-messages/,
  "read your own writes": /kv\/fast-and-stale/,
  "a follower falls far behind": /learn\/repair|raft\/slow-follower-snapshot|paxos\/slept|pbft\/left-behind/,
  "can paxos choose two values?":
    /paxos\/(shared-ballots|quorums-that-miss|shared-acceptor|duel)|learn\/duel/,
  "last write wins": /kv\/cart-last-writer/,
  "two clients hold the same lock": /locks\/(clock-skew|sleeper)/,
  "what if a node loses its disk": /kv\/new-name|sequence\/disk-loss/,
  "sloppy quorum": /kv\/(stand-in|both-sides-write)/,
  "more traitors than f": /pbft\/two-liars/,
  "hand in": /^work\//,
  fuzzing: /^hunt\//,
  "my raft test fails, how do I debug it": /^raft-log\//,
  "what if the master is hacked": /pbft\/(two-stories|one-story-wins|lying-new-primary)/,
  "can I read old data from a raft leader": /raft\/(stale-read|read-index|lease-and-clock)/,
  "what if 3 of 5 servers are down": /paxos\/minority|raft\/minority-leader/,
  "client crashes with the lock": /locks\/client-failure/,
  "two users edit the same word": /sequence\/(one-place|deletion-meets)/,
  "votes are not saved to disk": /raft\/vote_not_persisted|paxos\/(crash-between|promise_not)/,
  "why random election timeouts": /raft\/(quiet-election|split-vote|leader-crash)/,
  "the request is executed twice": /raft\/(duplicate-request|sessions)|executes_twice/,
  "what if R + W <= N": /kv\/(fast-and-stale|quorums-overlap)/,
  "a message arrives out of order": /sequence\/overtaken|bad-network/,
  "the old leader comes back": /raft\/(minority-leader|disruptive-returner|leader-crash|stale-read)/,
  "replicas never agree": /sequence\/two-orders|paxos\/duel|pbft\/two-liars/,
  "why do we need a majority?": /paxos\/(shared-acceptor|quorums-that-miss)/,
  zombie: /locks\/sleeper|raft\/minority-leader/,
  "zombie leader": /raft\/minority-leader/,
  dedlock: /locks\/deadlock/,
  "How do Lamport timestamps differ from vector clocks?": /learn\/logical-time/,
  "If FLP rules out consensus, how can Raft work?": /learn\/limits/,
  "How does OT differ from a CRDT?": /learn\/operational-transformation/,
  "What does the CAP theorem say?": /glossary\/CAP/,
  "How does Paxos differ from two-phase commit?": /learn\/two-phase-commit/,
  "how many nodes do I need?": /learn\/(odd-size|how-many)/,
  "2PC vs 2PL": /learn\/two-phase/,
  "deadlock vs livelock": /glossary\/livelock/,
  "serialisability vs linearisability": /learn\/linearizable-or-serializable/,
  "diffrence betwen paxso and raft": /learn\/and-raft/,
  "wat is a qourum": /glossary\/quorum/,
  "Why does AppendEntries include prevLogIndex and prevLogTerm?": /learn\/(conflict|gap)/,
  "Why does Raft need to persist votedFor?": /learn\/puzzle|raft\/vote_not_persisted/,
  "Why does PBFT need 3f+1 nodes and not 2f+1?": /learn\/(how-many|and-raft)/,
  "Why can't a Raft leader commit entries from previous terms?": /figure-8|learn\/own-term/,
  "What must an acceptor store on stable storage?": /learn\/what-to-save/,
  "Why do deleted rows reappear in Cassandra?": /learn\/deleted|kv\/tombstone/,
  "state-based vs operation-based CRDTs": /learn\/positions/,
  "Can Raft survive the loss of one of two data centers?": /raft\/two-sites/,
  "write latency across regions": /raft\/far-leader/,
  "What is an availability zone?": /glossary\/site/,
  "partial partition etcd": /raft\/partial-partition/,
  "Is Raft CP or AP?": /learn\/(limits|stand-in)/,
  "How does Raft work?": /six-ways\/raft/,
  "What is Paxos used for?": /six-ways\/paxos/,
  "Why is a majority needed in Raft?": /learn\/how-many/,
  "How does Raft deal with a delayed reply?": /learn\/old-reply/,
  "how are sequence numbers generated in Paxos?": /learn\/same-number|glossary\/ballot/,
  "why use a distributed lock?": /learn\/one-holder/,
  "phantom read vs non-repeatable read": /glossary\/non-repeatable read/,
};

test("a question finds its answer among the first three results", () => {
  const missed = Object.entries(QUESTIONS).flatMap(([question, wanted]) => {
    const first = firstThree(question);
    return first.some((name) => wanted.test(name)) ? [] : [`${question}: ${first.join(", ")}`];
  });
  assert.deepEqual(missed, []);
});

/** Terms of the exercises' requirements and questions, and what each must find first. */
const TERMS = {
  FIFO: /locks\/(queue|handover)/,
  "fair queuing": /locks\/queue/,
  "lock expiration": /locks\/client-failure/,
  "locks per second": /exercises\/locks|experiments\/locks/,
  "user intentions": /sequence\/one-place/,
  "message authentication": /pbft\/(impersonation|forged-signature|macs)/,
  "log replication": /raft\/log-repair/,
  AppendEntries: /glossary\/append/,
  "conflict resolution": /kv\/resolved-by-a-reader/,
  "strong consistency": /glossary\/linearizable/,
  "CRDT limitations": /experiments\/rules/,
  scalability: /experiments\/scaling/,
  "Byzantine vs crash": /experiments\/faults/,
  "difference between Paxos and Raft": /learn\/and-raft|six-ways\/Paxos and Raft/,
  "PBFT vs Raft": /learn\/and-raft/,
};

test("a term that a student brings finds its answer first", () => {
  for (const [term, wanted] of Object.entries(TERMS))
    assert.match(nameOf(finder.find(term, "raft").found[0]), wanted, term);
});

/** Steps of the course, and wordings of the question that each answers. */
const WORDINGS = {
  "learn/odd-size": [
    "why do clusters have an odd size?",
    "why an odd number of nodes",
    "is an even number of servers bad?",
    "why not 4 nodes?",
    "should I run three or four replicas?",
    "why does etcd recommend 3 or 5 members",
    "does a fourth node help?",
  ],
  "learn/timed-out": [
    "can a write that timed out still take effect?",
    "my write timed out, did it happen?",
    "does a timeout mean that the write failed?",
    "request timed out but the data was written",
    "can a put succeed after the client gave up?",
    "is a timed-out write lost?",
    "what if the client gets no response?",
    "client timeout",
  ],
};

test("each wording of a question finds its step of the course among the first three results", () => {
  const missed = Object.entries(WORDINGS).flatMap(([wanted, questions]) =>
    questions.filter((question) => !firstThree(question).includes(wanted)),
  );
  assert.deepEqual(missed, []);
});

/** Each question, and a statement that answers all of it. */
const ANSWERS = {
  "Why can no later proposal undo a chosen value in Paxos?":
    /Once a value is chosen, every higher ballot proposes it/,
  "Must a leader step down when it grants a vote?": /a leader steps down before it grants a vote/,
  "Does R + W > N give strong consistency?": /does not make (a|the) store linearizable/,
  "What do lastApplied and matchIndex mean in Raft?": /has applied to its state.*match index.*follower’s log/,
  "How does serializability differ from sequential consistency?":
    /orders single operations.*own order.*orders whole transactions/,
  "Can a node join without raising the quorum?": /has no vote.*join as a learner/,
  "Can Raft have two leaders?": /each term at most one leader|never in the same term/,
};

test("one of the first three hits quotes the whole answer, and none quotes a bug", () => {
  for (const [question, answer] of Object.entries(ANSWERS)) {
    const quotes = finder
      .find(question)
      .found.slice(0, 3)
      .map(({ passage }) => passage);
    assert.ok(
      quotes.some((quote) => answer.test(quote)),
      `${question} ${quotes.join(" | ")}`,
    );
    assert.ok(!quotes.some((quote) => quote.startsWith("With a deliberate bug")), question);
  }
});

test("each term, and each of its other names, finds its definition first", () => {
  for (const { term, also = [], means } of MEANINGS)
    for (const question of [term, ...also].flatMap((name) => [name, `What is ${name}?`])) {
      // Terms of different systems may share a name, as "sequence number" of Paxos and PBFT.
      const name = question.replace(/^What is |\?$/g, "");
      const sharing = MEANINGS.filter((each) => each.term === name || each.also?.includes(name));
      const first = finder.find(question).found.slice(0, new Set(sharing.map((each) => each.term)).size);
      assert.ok(
        first.some(({ entry }) => entry.meanings?.some((each) => each.means === means)),
        `${question}: ${first[0].href}`,
      );
    }
});

test("a word with several meanings lists each with its system", () => {
  const [{ entry }] = finder.find("session").found;
  assert.deepEqual(
    entry.meanings.map(({ system }) => system),
    ["Raft", "Lock manager"],
  );
  for (const { title, meanings = [] } of index.entries.filter(({ meanings }) => meanings?.length > 1)) {
    const systems = meanings.flatMap(({ system }) => system.split(", "));
    assert.ok(systems.every(Boolean) && new Set(systems).size === systems.length, title);
  }
});

test("chapters and tooltips take their definitions from the glossary", () => {
  for (const name of chapterOf("index")) {
    const chapter = chapterOf(name);
    for (const { term, means } of chapter.terms)
      assert.ok(!means && meaningIn(chapter, term), `${name}: ${term}`);
  }
  for (const [words, tip] of Object.values(TOOLTIPS).flat()) {
    const named = MEANINGS.filter(({ term }) => words.exec(term)?.[0] === term);
    assert.ok(named.length === 0 || named.some(({ means }) => means === tip), String(words));
  }
});

test("each link of the glossary leads to something that exists", () => {
  const examples = [...EXAMPLES, ...TRANSACTION_EXAMPLES].map(({ name }) => `#/histories?lesson=${name}`);
  const addresses = new Set([...index.entries.map(({ href }) => href), ...examples]);
  for (const { title, meanings = [] } of index.entries)
    for (const { means, taught, see } of meanings) {
      assert.ok(see ? addresses.has(see) : taught, title);
      assert.ok(taught || !MEANINGS.find((each) => each.means === means).taught, title);
    }
});

test("a hit in the course names the paragraph that it shows", () => {
  const hit = finder
    .find("Gilbert and Lynch partition tolerance")
    .found.find(({ entry }) => entry.kind === "section");
  const { chapter, step, answer } = fieldsOf(hit);
  const paragraph = passagesOf(chapterOf(chapter).steps.find(({ name }) => name === step))[answer];
  assert.match(paragraph, /\*CAP theorem\*/);
  assert.equal(hit.passage, paragraph.replaceAll("*", ""));
});

test("a result that is an experiment has its question, and settings that it accepts", () => {
  for (const entry of index.entries.filter(({ href }) => href.startsWith("#/experiments"))) {
    const fields = fieldsOf(entry);
    const { question, controls } = experimentOf(fields.question);
    assert.equal(entry.title, question);
    assert.deepEqual(readSettings(controls, new URLSearchParams(fields)).wrong, []);
  }
});

test("a question that names a system gets that system's entries first", () => {
  for (const [name, protocol] of Object.entries({
    Raft: "raft",
    Paxos: "paxos",
    "the lock manager": "locks",
  }))
    for (const question of [name, `a crash of the leader in ${name}`])
      assert.deepEqual(finder.find(question, "kv").found[0].entry.systems, [protocol], question);
});

test("a question about something else finds nothing, and its unknown words are named", () => {
  assert.deepEqual(finder.find("What is a banana smoothie?"), { found: [], unknown: ["banana", "smoothie"] });
  for (const question of ["", "what if?", "?!", "日本語", "<b>".repeat(100_000).replaceAll("b", "zq")])
    assert.deepEqual(finder.find(question).found, []);
  assert.deepEqual(finder.find("deadlock in Hadoop").unknown, ["hadoop"]);
});

test("a corrected word is named, and a short word is not turned into another one", () => {
  assert.deepEqual(finder.find("a dedlock of prevLogIndex and quor").typos, [["dedlock", "deadlock"]]);
  assert.deepEqual(finder.find("shark").unknown, ["shark"]);
});

test("each title finds its scenario, and each result names a run that exists", () => {
  const lessons = new Map();
  for (const entry of index.entries.filter(({ kind }) => kind === "run" || kind === "variant")) {
    const {
      systems: [protocol],
      title,
      kind,
    } = entry;
    const fields = fieldsOf(entry);
    if (fields.situation) continue;
    if (!lessons.has(protocol)) lessons.set(protocol, readLessons(protocol, assert.ifError));
    const lesson = lessons.get(protocol).find(({ name }) => name === fields.lesson);
    const stored = `www/content/counterexamples/${protocol}/mutant-${fields.counterexample?.replaceAll("_", "-")}.json`;
    assert.ok(lesson ? !fields.rule || lesson.rules[fields.rule - 1] : existsSync(stored), nameOf(entry));
    if (kind === "run")
      assert.ok(
        finder.find(title, protocol).found.some((hit) => hit.entry === entry),
        title,
      );
  }
});

test("a question about the source leads to the tab of Rust", () => {
  for (const question of ["Rust", "Rust source code", "source code", "WebAssembly", "wasm"])
    assert.equal(fieldsOf(finder.find(question).found[0]).side, "rust", question);
});

test("a function is found by its name, and leaves the best hits in the text first", () => {
  const codes = (question, open) => finder.find(question, open).found.map((hit) => fieldsOf(hit).code);
  const commitRule = "src/protocol/raft/commit.rs:advance_commit";
  for (const question of ["advance_commit", "What does Raft::advance_commit() do?"])
    assert.equal(codes(question)[0], commitRule, question);
  assert.equal(codes("advance_com").at(-1), commitRule);
  assert.match(codes("on_message", "pbft")[0], /pbft/);
  assert.match(finder.find("integrate").found.at(-1).href, /^#\/sequence\?side=rust&code=src%2Ftext/);
  for (const question of ["prepare", "quorum", "crash", ...Object.keys(QUESTIONS)]) {
    const [{ found }, all] = [finder.findInText(question, ""), finder.find(question).found];
    assert.deepEqual(all.slice(0, 3), found.slice(0, 3), question);
    assert.deepEqual(
      all.filter((hit) => !fieldsOf(hit).code),
      found.filter((hit) => !fieldsOf(hit).code),
      question,
    );
  }
});

test("a question's words find a function, and before the pages of other systems", () => {
  for (const [question, name] of Object.entries({
    "advance commit": "advance_commit",
    "commit entry older term": "advance_commit",
    "deadlock victim": "victim",
    truncate: "truncate_from",
  })) {
    const entries = finder.find(question).found.map(({ entry }) => entry);
    const at = entries.findIndex(({ title }) => title === name);
    assert.ok(at >= 0, question);
    assert.ok(
      entries.slice(0, at).every(({ systems }) => systems.includes(entries[at].systems[0])),
      question,
    );
  }
});

test("the entries are indexed in many tasks", async (t) => {
  assert.ok((await breaksIn(t, () => Finder.of(index))) > index.entries.length / 5);
});
