// Ways to finish the starter of `CRDTDocument`.

import { withBodies, withLine } from "../edits.js";
import { standInFor } from "./read.js";

/** Lists of digits, as a learner would first write them. `digit` chooses one between `low` and `high`. */
export const digits = (digit = "(low + high) // 2") => `
  position, is_bounded = [], True
  for depth in itertools.count():
      low = left[depth] if depth < len(left) else 0
      high = right[depth] if is_bounded and depth < len(right) else 64
      if high - low > 1:
          return position + [${digit}]
      position.append(low)
      is_bounded = is_bounded and low == high`;

export const completed = (starter = standInFor("text"), body = digits()) =>
  withBodies(starter, { _generate_position_between: body });

const withoutDuplicates = (code) =>
  withLine(
    code,
    "_insert_character",
    /\.insert\(/,
    `
    twins = [it for it in self.characters if it.id == character.id]
    for twin in twins:
        twin.visible &= character.visible
    if not twins:
        $&`,
  );

/** Mends all but the positions. */
export const withOperationsMended = (code) =>
  withBodies(withoutDuplicates(code), {
    _delete_by_id: 'self._insert_character(Character(char_id, "", False))',
    merge: "for one in other.characters:\n    self._insert_character(one)",
  });

const UNIQUE = `
  self.counter += 1${digits("(low + high) // 2, int(self.site_id[4:]) + 1, self.counter")}`;

export const mended = (starter) => withOperationsMended(completed(starter, UNIQUE));
