// Changes to our CRDTDocument. Each replaces the bodies of some methods, and may put `code` before the class.

const BETWEEN = `
  start = left or ()
  is_below = right is not None and right[:len(start)] == start
  rank = right[len(start)][0] - 1 if is_below else 0
  return start + ((rank, self.site_id, self.counter),)`;

const between = (from, to) => ({ _generate_position_between: BETWEEN.replace(from, to) });

const BUFFERED = {
  __init__: "self.site_id, self.counter, self.characters, self.early = site_id, 0, [], set()",
  _delete_by_id: `
    self.early.add(char_id)
    for known in self.characters:
        known.visible = known.visible and known.id != char_id`,
};

const BUFFERED_INSERT = `
  if character.id not in [it.id for it in self.characters]:
      bisect.insort(self.characters, character, key=lambda it: it.id)
  if character.id in self.early or not character.visible:
      self._delete_by_id(character.id)`;

/** Each has one mistake. `rule` is the rule that it breaks first, and `method` has the line that Synod names. */
export const WRONG = {
  "has no counter in a position": {
    rule: /id of its own/,
    method: "insert",
    bodies: between("self.counter", "0"),
  },
  "has no site in a position": {
    rule: /fits between any two neighbours/,
    method: "_generate_position_between",
    bodies: between("self.site_id", "0"),
  },
  "ignores a right neighbour that is two steps deeper": {
    rule: /where it was typed/,
    method: "_generate_position_between",
    bodies: between("right[:len(start)] == start", "right[:-1] == start"),
  },
  "halves floats": {
    rule: /where it was typed/,
    bodies: {
      _generate_position_between: `
        low, high = left[0] if left else 0.0, right[0] if right else 1.0
        return ((low + high) / 2, self.site_id, self.counter)`,
    },
  },
  "has fractions that two sites can share": {
    rule: /where it was typed/,
    code: "from fractions import Fraction",
    bodies: {
      _generate_position_between: `
        low, high = left[0] if left else Fraction(0), right[0] if right else Fraction(1)
        return ((low + high) / 2, self.site_id, self.counter)`,
    },
  },
  "lets a late copy of a letter replace its tombstone": {
    rule: /stays deleted/,
    bodies: {
      _insert_character: `
        others = [it for it in self.characters if it.id != character.id]
        self.characters = sorted([*others, character], key=lambda it: it.id)`,
    },
  },
  "removes a deleted letter without a tombstone": {
    rule: /stays deleted/,
    bodies: { _delete_by_id: "self.characters = [it for it in self.characters if it.id != char_id]" },
  },
  "merges only letters that it lacks": {
    rule: /stays deleted/,
    method: "merge",
    bodies: {
      merge: `
        known = {it.id for it in self.characters}
        for character in other.characters:
            if character.id not in known:
                self._insert_character(character)`,
    },
  },
  "skips tombstones of unknown letters in a merge": {
    rule: /stays deleted/,
    bodies: {
      merge: `
        known = {it.id for it in self.characters}
        for character in other.characters:
            if character.visible or character.id in known:
                self._insert_character(character)`,
    },
  },
  "forgets its early deletions in a merge": {
    rule: /stays deleted/,
    method: "merge",
    code: "import bisect",
    bodies: {
      ...BUFFERED,
      _insert_character: BUFFERED_INSERT,
      merge: `
        by_id = {it.id: it for it in self.characters}
        for character in other.characters:
            by_id.setdefault(character.id, character).visible &= character.visible
        self.characters = sorted(by_id.values(), key=lambda it: it.id)`,
    },
  },
};

export const CORRECT = {
  "buffers early deletions, and does not merge the buffer": {
    code: "import bisect",
    bodies: { ...BUFFERED, _insert_character: BUFFERED_INSERT },
  },
  "has random fractions, and an index that shares the characters": {
    code: "from fractions import Fraction",
    bodies: {
      __init__: "self.site_id, self.counter, self.characters, self.by_id = site_id, 0, [], {}",
      _generate_position_between: `
        low, high = left or Fraction(0), right or Fraction(1)
        return low + (high - low) * Fraction(random.randrange(1, 2**48), 2**48)`,
      _insert_character: `
        if self.by_id.setdefault(character.id, character) is character:
            self.characters = sorted([*self.characters, character], key=lambda it: it.id)
        self.by_id[character.id].visible &= character.visible`,
    },
  },
  "has no tombstones, but a set of deleted ids": {
    bodies: {
      __init__: "self.site_id, self.counter, self.characters, self.gone = site_id, 0, [], set()",
      _insert_character: `
        if character.id not in self.gone and character not in self.characters:
            self.characters = sorted([*self.characters, character], key=lambda it: it.id)`,
      _delete_by_id: `
        self.gone.add(char_id)
        self.characters = [it for it in self.characters if it.id != char_id]`,
      merge: `
        for char_id in other.gone:
            self._delete_by_id(char_id)
        for character in other.characters:
            self._insert_character(character)`,
    },
  },
  "is a replicated growable array, in which a letter waits for its left neighbour": {
    bodies: {
      __init__: "self.site_id, self.edits = site_id, set()",
      text: 'return "".join(letter for _, letter in self._shown())',
      _shown: `
        after = defaultdict(list)
        for id, parent, letter in sorted(it for it in self.edits if len(it) == 3):
            after[parent].append((id, letter))
        shown, todo = [], list(after[()])
        while todo:
            id, letter = todo.pop()
            todo += after[id]
            shown += [] if (id,) in self.edits else [(id, letter)]
        return shown`,
      insert: `
        time = 1 + max((it[0][0] for it in self.edits), default=0)
        return self.apply_operation(((time, self.site_id), self._shown()[index - 1][0] if index else (), char))`,
      delete: "return self.apply_operation((self._shown()[index][0],))",
      apply_operation: `
        self.edits.add(operation)
        return operation`,
      merge: "self.edits |= other.edits",
    },
  },
};
