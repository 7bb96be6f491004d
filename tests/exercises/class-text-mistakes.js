// Shortcuts that spoil a correct CRDTDocument, and that only a search or a long run shows. The labels are model-labelled.

import { readFileSync } from "node:fs";
import { textOf } from "../../www/exercises/judge/format.js";
import { replaced } from "./edits.js";

const FOLDER = "tests/data/class-solutions";

/** Correct classes of different shapes. */
export const DESIGNS = Object.fromEntries(
  ["growable-array", "digits", "causal-tree", "dots"].map((name) => [
    name,
    readFileSync(`${FOLDER}/text-${name}.py`, "utf8"),
  ]),
);

const OURS = textOf(readFileSync("www/content/exercises/text/classes.py", "utf8"), "solution");
const [array, digits, tree, dots, ours] = [...Object.values(DESIGNS), OURS].map(
  (code) =>
    (...changes) =>
      replaced(code, ...changes),
);

const PATH = "return start + ((rank, self.site_id, self.counter),)";
const MERGE = "def merge(self, other):";
/** Adds lines to the beginning of `merge`. */
const merging = (...lines) => [MERGE, [MERGE, ...lines].join("\n        ")];
const MERGED = "other.characters:\n            self._insert_character(character)";
/** Adds lines to the end of our `merge`. */
const afterMerging = (...lines) => [MERGED, [MERGED, ...lines].join("\n        ")];
const APPLY = "def apply_operation(self, operation):";
const applying = (...lines) => [APPLY, [APPLY, ...lines].join("\n        ")];
/** Adds a field. */
const having = (line) => ["self.site_id = site_id", `self.site_id = site_id\n        ${line}`];
const PURGE = "self.characters = [it for it in self.characters if it.visible]";

/** By the check that has to find them. */
export const MISTAKES = {
  "Two documents": {
    "shares a list through a default argument": ours(
      "site_id):",
      "site_id, kept=[]):",
      "self.characters = []",
      "self.characters = kept",
    ),
  },
  "Any order": {
    "skips a merge if the texts are equal": ours(...merging("if other.text() == self.text(): return")),
    "skips a merge if it has as many characters": ours(
      ...merging("if [it.id for it in other.characters] == [it.id for it in self.characters]: return"),
    ),
    "skips a merge if the other has typed nothing new": ours(
      ...having("self.merged = {}"),
      ...merging(
        "if self.merged.get(other.site_id) == len(other.characters): return",
        "self.merged[other.site_id] = len(other.characters)",
      ),
    ),
    "skips a merge if the ids and the sum of the erased counters agree": ours(
      ...merging(
        "digest = lambda doc: ([it.id for it in doc.characters], len(doc.text()), sum(it.id.position[-1][2] for it in doc.characters if not it.visible))",
        "if digest(self) == digest(other): return",
      ),
    ),
    "skips a merge if each site's count, highest counter and erased letters agree": ours(
      ...merging(
        "dots = lambda doc: sorted(it.id.position[-1][1:] for it in doc.characters)",
        "digest = lambda doc: ([site for site, _ in dots(doc)], dict(dots(doc)), [it.id for it in doc.characters if not it.visible])",
        "if digest(self) == digest(other): return",
      ),
    ),
    "trusts its cursor while the text keeps its length": array(
      ...having("self.cursor = {}"),
      "after = self._id_at(index - 1) if index > 0 else None",
      "after = self.cursor.get((index, len(self.text()))) or (self._id_at(index - 1) if index > 0 else None)",
      "self._insert_character(typed)",
      "self._insert_character(typed)\n        self.cursor = {(index + 1, len(self.text())): typed.id}",
      "erased = self._id_at(index)",
      "erased, self.cursor = self._id_at(index), {}",
    ),
    "keeps only the ids of 32 or more tombstones that a merged copy has too": array(
      ...having("self.swept = set()"),
      "if self._index_of(character.id) is not None:",
      "if character.id in self.swept or self._index_of(character.id) is not None:",
      "each.id)\n        self._retry()",
      `each.id)
        self._retry()
        both = {each.id for each in other.characters if not each.visible} - self.swept
        if len(both) >= 32:
            self.swept |= both
            self.characters = [each for each in self.characters if each.id not in both]`,
    ),
    "puts the letter in place of the counter": ours("self.counter += 1", "self.counter = char"),
    "puts the letter in place of the site": ours(
      "self.counter += 1",
      "self.counter, self.char = self.counter + 1, char",
      PATH,
      "return start + ((rank, self.char, self.counter),)",
      "CharacterID(position, self.site_id)",
      "CharacterID(position, '')",
    ),
    "takes a null character for a tombstone": ours("if it.visible]", "if it.visible and it.value != '\\0']"),
    "takes the highest counter for all before it": dots(
      "if count == self.seen_up_to[site] + 1:",
      "if count > self.seen_up_to[site] and len(dots) != 1 or count == self.seen_up_to[site] + 1:",
    ),
    "retries waiting operations only twice": array(
      "while True:\n            left",
      "for _ in range(2):\n            left",
    ),
    "does not retry after a merge": array("each.id)\n        self._retry()", "each.id)"),
    "takes the other's waiting operations for its own": array(...merging("self.waiting = other.waiting")),
    "keeps one waiting operation for each letter": array(
      "self.waiting.append(operation)",
      'key = lambda it: it.get("char_id") or it["character"].after\n        self.waiting = [it for it in self.waiting if key(it) != key(operation)] + [operation]',
    ),
    "orders by the wall clock": array(
      "self.counter + 1",
      "max(self.counter + 1 if self.counter < time.time() * 1000 + 5000 else 0, int(time.time() * 1000) + len(self.characters))",
    ),
    "counts in a global variable": ours(
      "class CRDTDocument:",
      "SERIAL = itertools.count()\n\n\nclass CRDTDocument:",
      "self.counter += 1",
      "self.counter = next(SERIAL)",
    ),
    "sorts only in text": digits(
      "self.characters.sort(key=lambda each: each.id)",
      "pass",
      "def text(self):",
      "def text(self):\n        self.characters.sort(key=lambda each: each.id)",
    ),
    "drops the tombstones that a merged copy has too": ours(
      "for character in other.characters:\n            self._insert_character(character)",
      `both = {it.id for it in other.characters if not it.visible} & {it.id for it in self.characters if not it.visible and it.value}
        for character in other.characters:
            self._insert_character(character)
        self.characters = [it for it in self.characters if it.id not in both]`,
    ),
    "drops the tombstones that all known sites have": ours(
      ...having("self.acks = {}"),
      "for character in other.characters:\n            self._insert_character(character)",
      `for character in other.characters:
            self._insert_character(character)
        self.acks[other.site_id] = {it.id for it in other.characters if not it.visible}
        sites = ({it.id.site_id for it in self.characters} | set(self.acks)) - {self.site_id}
        if len(sites) > 1:
            self.characters = [it for it in self.characters if not all(it.id in self.acks.get(site, ()) for site in sites)]`,
    ),
    "drops its tombstones once a day": ours(
      ...having("self.day = 0"),
      ...applying(
        `if time.time() // 86400 > self.day: self.day, ${PURGE.replace("= [", "= time.time() // 86400, [")}`,
      ),
    ),
    "reuses the counter of its last letter after erasing it": ours(
      "self._delete_by_id(erased)\n        return",
      "self._delete_by_id(erased)\n        self.counter -= erased.position[-1][1:] == (self.site_id, self.counter) and self.counter > 3\n        return",
    ),
    "waits only for its author's earlier operations": tree(
      "return all(self.clock.get(site, 0) >= count for site, count in operation[1].items())",
      "return self.clock.get(operation[0][0], 0) == operation[0][1] - 1",
    ),
  },
  "Long texts": {
    "has decimals with 200 digits": ours(
      "start = left or ()",
      `decimal.getcontext().prec = 200
        low = left[0] if left else decimal.Decimal(0)
        high = right[0] if right else low + 1
        return (low + (high - low) * decimal.Decimal(random.uniform(0.4, 0.6)), self.site_id)
        start = left or ()`,
      "from dataclasses",
      "import decimal\nfrom dataclasses",
    ),
    "halves a float towards 0": ours("rank = 0", "rank = 1.0", "[0] - 1", "[0] / 2"),
    "has positions of at most 128 digits": digits(
      "if high - low > 1:",
      "if high - low > 1 or len(path) > 128:",
    ),
    "compares times as texts of three digits": array(
      "return self.time < other.time",
      'return f"{self.time:03}" < f"{other.time:03}"',
    ),
    "finds a letter's depth by recursion": tree(
      "self.sides = ([], [])",
      "self.sides = ([], [])\n        self.depth()\n\n    def depth(self):\n        return self.parent.depth() + 1 if self.parent else 0",
    ),
    "walks its tree with a generator that calls itself": tree(
      "class CRDTDocument:",
      `sys.setrecursionlimit(400)


def walk(branch):
    for child in reversed(branch.sides[0]):
        yield from walk(child)
    yield branch
    for child in reversed(branch.sides[1]):
        yield from walk(child)


class CRDTDocument:`,
      "def _walk(self):",
      "def _walk(self):\n        return list(walk(self.branches[None]))",
      "class Branch:",
      "import sys\n\n\nclass Branch:",
    ),
    "searches only 2,048 characters": array(
      "enumerate(self.characters)",
      "enumerate(self.characters[:2048])",
    ),
  },
  "Long absences": {
    "reads one digit of a site's name": digits("self.site_id[4:]", "self.site_id[-1]"),
    "adds up the characters of a site's name": digits(
      "int(self.site_id[4:]) + 1",
      "sum(map(ord, self.site_id))",
    ),
    "joins site and counter without a separator": dots(
      ...having("self.names = set()"),
      "elif not self._has_seen(dot):",
      `elif not self._has_seen(dot) and f"{dot[0]}{dot[1]}" not in self.names:
            self.names.add(f"{dot[0]}{dot[1]}")`,
    ),
    "drops its tombstones at every 100th merge": ours(
      ...having("self.merges = 0"),
      ...afterMerging("self.merges += 1", `if self.merges % 100 == 0: ${PURGE}`),
    ),
    "drops its tombstones beyond 1,000": ours(
      ...merging(`if sum(not it.visible for it in self.characters) > 1000: ${PURGE}`),
    ),
    "lets at most 1,000 operations wait": array(
      "self.waiting.append(operation)",
      "self.waiting = self.waiting[-999:] + [operation]",
    ),
    "merges the last 1,000 operations": tree("in other.log:", "in other.log[-1000:]:"),
    "remembers the last 256 operations": array(
      ...having("self.recent = []"),
      "if self._index_of(character.id) is not None:\n            return True",
      "if character.id in self.recent:\n            return True",
      "self.characters.insert(at, character)",
      "self.characters.insert(at, character)\n        self.recent = self.recent[-255:] + [character.id]",
    ),
    "applies waiting operations by recursion": tree(
      "while ready :=",
      "if ready :=",
      "self._apply(self.held.pop(each[0]))",
      "self._apply(self.held.pop(each[0]))\n            self.apply_operation(operation)",
    ),
  },
};
