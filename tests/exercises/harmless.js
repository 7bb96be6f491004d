// The mutants of mutants.js that are still correct solutions, by exercise and reason.

export const HARMLESS = {
  echo: {
    "No other type sorts before “ping” or after “pong”.": [
      'on_message: type «=== → <=» "ping"',
      'on_message: type «=== → >=» "pong"',
    ],
  },
  broadcast: {
    "A tick may come a millisecond earlier or later.": [
      'on_start: ("tick", «100 → 101»)',
      'on_start: ("tick", «100 → (99)»)',
      'on_timer: ("tick", «100 → 101»)',
      'on_timer: ("tick", «100 → (99)»)',
    ],
    "The only other request is an object, whose text sorts before “read”.": [
      'on_request: op «=== → >=» "read"',
    ],
    "The order of the lists does not matter.": [
      "spread: values.«push → unshift»",
      "spread: unconfirmed.«push → unshift»",
      "on_message: values.«push → unshift»",
    ],
    "The number leaves with a later tick.": [
      'spread: «send(node, { type: "value", value }); → ;»',
      'spread: «{ type: "value", value } → {value}»',
      'on_timer: for (const { node, value } of unconfirmed) «send(node, { type: "value", value }); → { send(node, { type: "value", value }); break; }»',
    ],
    "Every other message counts as a confirmation.": [
      'on_message: type «=== → >=» "value"',
      'on_message: «{ type: "confirm", value } → {value}»',
    ],
    "The sender repeats the number forever, which only costs messages.": [
      'on_message: «send(sender, { type: "confirm", value }); → ;»',
      'on_message: «{ type: "confirm", value } → {type: "confirm"}»',
      "on_message: «unconfirmed = unconfirmed.filter(is_other); → ;»",
    ],
  },
};
