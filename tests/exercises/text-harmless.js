// The mutants of the solutions for a shared text that break no demand, by reason. The labels are model-labelled.

export const HARMLESS_IN_TEXT_HANDLERS = {
  "A node's new place is below all that it knows, so the count never decides.": [
    "top level: let count = «0 → 1»;",
    "top level: let count = «0 → (-1)»;",
    "compare: part < «3 → (2)»",
    "between: «count += 1; → ;»",
    "between: count «+= → -=» 1",
    "between: count «+= → =» 1",
    "between: count += «1 → 2»",
    "between: count += «1 → (0)»",
  ],
  "Any first place will do.": ["between: goes_on ? right[start.length][0] - 1 : «1 → (0)»"],
  "The exchanges come a little earlier or later.": [
    'on_start: ("sync", «100 → 101»)',
    'on_start: ("sync", «100 → (99)»)',
    'on_timer: ("sync", «100 → 101»)',
    'on_timer: ("sync", «100 → (99)»)',
  ],
  "Both steps lack that part.": [
    "compare: let part = «0 → (-1)»;",
    "compare: part «< → <=» 3",
    "compare: part < «3 → 4»",
  ],
  "A position is no number, so only null compares like this.": [
    "type: left «=== → >=» null",
    "type: left «=== → <=» null",
  ],
  "A missing field counts as false, and only the picture reads this type.": [
    "type: «{ position: between(left, next ? next.position : null), letter, deleted: false, } → {position: between(left, next ? next.position : null), letter}»",
    'type: «{ type: "edit", add: one } → {add: one}»',
    'erase: «{ type: "edit", remove: position } → {remove: position}»',
    'on_message: «{ type: "sync_reply", letters } → {letters}»',
  ],
  "A node may get letters that it has.": [
    "on_message: «(sender === me) → (false)»",
    "on_message: «return; → ;»",
    'on_message: message.type «=== → <=» "sync"',
  ],
  "Copies still reach each node, as a request or as a reply.": [
    'on_message: «(message.type === "sync") → (false)»',
    'on_message: «send(sender, { type: "sync_reply", letters }); → ;»',
    'on_message: «{ type: "sync_reply", letters } → {type: "sync_reply"}»',
    "on_timer: node «!== → >» me",
    "on_timer: node «!== → <» me",
    "on_timer: node !== «me → 0»",
    'on_timer: «{ type: "sync", letters, } → {letters}»',
    'on_timer: «{ type: "sync", letters, } → {type: "sync"}»',
  ],
  "The first step that differs is smaller on the left.": [
    "between: compare([step], [right[at]]) «=== → >=» 0",
  ],
  "Another place between the same neighbours works too.": [
    "between: right[start.length][0] - «1 → 2»",
    "between: goes_on ? right[start.length][0] - 1 : «1 → 2»",
  ],
  "A node knows all its own letters, so it never picks a place twice.": [
    "between: «[place, me, count] → [place, me]»",
  ],
  "The list is sorted afterwards.": ["add: letters.«push → unshift»"],
  "Only the letter of a tombstone changes, and nobody sees it.": [
    "remove: compare(other.position, position) «=== → !==» 0",
    "remove: compare(other.position, position) «=== → >=» 0",
    "remove: compare(other.position, position) «=== → <=» 0",
    "remove: compare(other.position, position) === «0 → 1»",
    "remove: compare(other.position, position) === «0 → (-1)»",
    'remove: «{ position, letter: known ? known.letter : "", deleted: true } → {position, deleted: true}»',
    'remove: «known ? known.letter : "" → ""»',
  ],
};

export const HARMLESS_IN_TEXT_CLASS = {
  "The counter still never repeats.": [
    "__init__: self.counter = «0 → 1»",
    "__init__: self.counter = «0 → (-1)»",
    "insert: self.counter «+= → -=» 1",
    "insert: self.counter += «1 → 2»",
  ],
  "The other case of the comparison cannot occur.": [
    'apply_operation: operation["type"] «== → >=» "insert"',
    "_insert_character: at «== → >=» len(ids)",
    "_insert_character: ids[at] «!= → >» character.id",
  ],
  "Any first rank will do, and any lower one after it.": [
    "_generate_position_between: rank = «0 → 1»",
    "_generate_position_between: rank = «0 → (-1)»",
    "_generate_position_between: right[len(start)][0] - «1 → 2»",
  ],
  "The right neighbour never sorts before the left one.": [
    "_generate_position_between: right[: len(start)] «== → <=» start",
  ],
};

export const HARMLESS_IN_GROWABLE_ARRAY = {
  "The other case of the comparison cannot occur.": [
    "__lt__: self.time «< → <=» other.time",
    "__lt__: self.site_id «< → <=» other.site_id",
    "_retry: len(left) «== → >=» len(self.waiting)",
    '_attempt: operation["type"] «== → >=» "insert"',
  ],
  "Any fixed order of the sites will do.": ["__lt__: self.site_id «< → >» other.site_id"],
  "A new time is still above all known ones.": [
    "__init__: self.counter = «0 → 1»",
    "__init__: self.counter = «0 → (-1)»",
    "insert: self.counter + «1 → 2»",
  ],
  "The method returns None anyway.": ["_index_of: «return None → pass»"],
  "An operation that has taken effect keeps waiting, which costs only time.": [
    "_insert_character: return «True → False»",
    "_delete_by_id: «return True → pass»",
    "_delete_by_id: return «True → False»",
  ],
};
