// The mutants of the solutions of Paxos that are still correct, by reason. The labels are model-labelled.

export const HARMLESS_IN_PAXOS_HANDLERS = {
  "Ballots are larger, but still rise and belong to one node.": [
    "next_ballot: highest «/ → *» nodes.length",
    "next_ballot: Math.floor(highest / nodes.length) + «1 → 2»",
  ],
  "Only a repeated prepare is refused, and the proposer retries.": [
    "handle_prepare: ballot «< → <=» promised",
  ],
  "Equal ballots have equal values.": ["handle_promise: each.ballot «> → >=» last.ballot"],
  "All ballots are above 1.": [
    "top level: let promised = «0 → 1»;",
    "top level: let promised = «0 → (-1)»;",
    "top level: let highest = «0 → 1»;",
    "top level: let highest = «0 → (-1)»;",
    "on_message: message.ballot ?? «0 → 1»",
    "on_message: message.ballot ?? «0 → (-1)»",
    "on_message: message.promised ?? «0 → 1»",
    "on_message: message.promised ?? «0 → (-1)»",
  ],
  "A client gets its answer twice, in another order, or when it asks again.": [
    "on_request: «(!waiting.includes(client)) → (true)»",
    "on_request: waiting.«push → unshift»",
    "learn: for (const client of waiting) «reply(client, value); → { reply(client, value); break; }»",
    "learn: «waiting = []; → ;»",
  ],
  "It only costs messages or attempts.": [
    "on_request: «(!proposal) → (true)»",
    "on_message: «message.promised ?? 0 → 0»",
    "handle_accepted: «(!chosen) → (true)»",
  ],
  "Nothing reads the difference.": [
    "propose: «{ ballot: next_ballot(), value, promises: {}, asks: false, votes: {}, } → {ballot: next_ballot(), value, promises: {}, votes: {}}»",
    "handle_accepted: proposal.votes[sender] = «true → false»",
  ],
  "Only the log changes.": [
    'propose: «log("proposes", value, "in ballot", proposal.ballot); → ;»',
    "learn: «(!chosen) → (true)»",
    "learn: «(!chosen) → (false)»",
    "learn: «!chosen → chosen»",
    'learn: «log("learns that", value, "is chosen"); → ;»',
  ],
  "Only the pause before a retry changes.": [
    "propose: «60 + 60 * random() → 60»",
    "propose: «60 + 60 * random() → 60 * random()»",
    "propose: «60 → 61» + 60 * random()",
    "propose: «60 → (59)» + 60 * random()",
    "propose: 60 «+ → -» 60 * random()",
    "propose: «60 → 61» * random()",
    "propose: «60 → (59)» * random()",
    "propose: 60 «* → +» random()",
  ],
  "The timer runs only during a proposal, and does nothing once a value is chosen.": [
    "on_timer: «(!chosen && proposal) → (true)»",
    "on_timer: «!chosen && proposal → !chosen»",
    "on_timer: «!chosen && proposal → proposal»",
    "on_timer: !chosen «&& → ||» proposal",
    'learn: «set_timer("retry", null); → ;»',
  ],
  "Only the news of the choice has no ballot, and the node proposes no more after it.": [
    "on_message: «message.ballot ?? 0 → message.ballot»",
  ],
  "No other message of the node's own ballot comes before a majority has promised, and no type sorts before “accept”.":
    ['on_message: message.type «=== → <=» "promise"', 'on_message: message.type «=== → <=» "accept"'],
  "No reply has a higher ballot than the node's latest.": [
    "handle_promise: ballot «!== → <» proposal.ballot",
    "handle_accepted: ballot «!== → <» proposal.ballot",
  ],
};

export const HARMLESS_IN_PAXOS_CLASS = {
  "Only a repeated prepare is refused, and the proposer retries.": [
    "handle_prepare: proposal_number «< → <=» self.promised_proposal",
  ],
  "The numbers still rise and belong to one node.": [
    "next_number: highest // count + «1 → 2»",
    "next_number: «max(self.proposal_number, self.promised_proposal) → self.proposal_number»",
  ],
  "All numbers are above 1.": [
    "__init__: self.proposal_number = «0 → 1»",
    "__init__: self.proposal_number = «0 → (-1)»",
    "__init__: self.promised_proposal = «0 → 1»",
    "__init__: self.promised_proposal = «0 → (-1)»",
  ],
  "A proposer asks itself for a promise before any accept, so it repeats only a number that has no value yet.":
    [
      "next_number: «max(self.proposal_number, self.promised_proposal) → self.promised_proposal»",
      "next_number: «max → min»(self.proposal_number, self.promised_proposal)",
    ],
};

export const HARMLESS_IN_LEARNERS = {
  "The numbers still rise and belong to one node.": [
    "__init__: self.proposal_number = «0 → 1»",
    "__init__: self.proposal_number = «0 → (-1)»",
    "propose: self.proposal_number += «1 → 2»",
    '_send_prepare: «self.proposal_number = max(self.proposal_number, reply["round"]) → pass»',
    '_send_prepare: «max(self.proposal_number, reply["round"]) → self.proposal_number»',
    '_send_prepare: «max(self.proposal_number, reply["round"]) → reply["round"]»',
    '_send_prepare: «max → min»(self.proposal_number, reply["round"])',
  ],
  "The order of the calls does not matter.": ["in_order: «sorted → list»(self.all_nodes - {self.node_id})"],
  "Without the shortcut, a proposer goes through both phases.": [
    "propose: «self.decided is not None → False»",
    "propose: «return self.decided.value == value → pass»",
    "propose: «best is not None and self.is_quorum([it for it in promises if it == best]) → False»",
    "propose: «it == best → False»",
    "propose: it «== → !=» best",
    "propose: for «self.in_order() → list(self.in_order())[:1]»",
    'propose: «call_peer(peer, "handle_learn", proposal) → pass»',
    "handle_learn: «self.decided = proposal → pass»",
  ],
  "Equal numbers have equal values.": ["propose: earlier.number «> → >=» best.number"],
  "It only costs calls.": ["_send_prepare: «self.is_quorum(promises) → False»"],
};
