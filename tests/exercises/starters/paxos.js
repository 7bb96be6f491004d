// The starter of `PaxosNode` as a learner might complete it, with wrong variants and correct ones of other shapes.

import { replaced, withBodies, withLine, withMethods } from "../edits.js";
import { standInFor } from "./read.js";

const BODIES = {
  handle_prepare: `
    if self.promised_proposal is not None and proposal_number <= self.promised_proposal:
        return {"promised": False}
    self.promised_proposal = proposal_number
    return {"promised": True, "accepted": self.accepted_proposal}`,
  handle_accept: `
    if self.promised_proposal is not None and proposal.number < self.promised_proposal:
        return False
    self.promised_proposal = proposal.number
    self.accepted_proposal = proposal
    return True`,
  _send_accept: `return [peer for peer in self.all_nodes if call_peer(peer, "handle_accept", proposal)]`,
};
const NUMBER = "self.proposal_number = (self.proposal_number // 10 + 1) * 10 + int(self.node_id[4:])";

export const completed = (starter = standInFor("paxos")) => withBodies(starter, BODIES);
export const withOwnNumbers = (code, text = NUMBER) => withLine(code, "propose", /\+=/, text);
export const withHonestResult = (code) =>
  withLine(code, "propose", /return/, "$& and proposal.value == value");
export const mended = (starter) => withHonestResult(withOwnNumbers(completed(starter)));

const changed = (from, to) => () => replaced(mended(), from, to);

/** Each has the code, the rule that it breaks, and the method that gets the blame. */
export const WRONG = {
  "a promise is not remembered": [
    changed("self.promised_proposal = proposal_number", "pass"),
    /goes back/,
    "handle_",
  ],
  "a promise hides the accepted value": [
    changed('"accepted": self.accepted_proposal', '"accepted": None'),
    /reports the last/,
    "handle_prepare",
  ],
  "an accept does not raise the promise": [
    changed("self.promised_proposal = proposal.number", "pass"),
    /goes back/,
    "handle_accept",
  ],
  "the first accepted value stays": [
    changed(
      "self.accepted_proposal = proposal\n",
      "self.accepted_proposal = Proposal(proposal.number, (self.accepted_proposal or proposal).value)\n",
    ),
    /reports the last/,
    "handle_prepare",
  ],
  "a promise forgets the accepted value": [
    changed(
      'return {"promised": True, "accepted": self.accepted_proposal}',
      'last, self.accepted_proposal = self.accepted_proposal, None\n        return {"promised": True, "accepted": last}',
    ),
    /reports the last/,
    "handle_prepare",
  ],
  "a value that counts as false is not reported": [
    changed(
      '"accepted": self.accepted_proposal',
      '"accepted": self.accepted_proposal if self.accepted_proposal and self.accepted_proposal.value else None',
    ),
    /reports the last/,
    "handle_prepare",
  ],
  "an accept is compared with the accepted number only": [
    changed(
      "self.promised_proposal is not None and proposal.number < self.promised_proposal",
      "self.accepted_proposal and proposal.number < self.accepted_proposal.number",
    ),
    /goes back/,
    "handle_accept",
  ],
  "silence counts as an accept": [
    changed('"handle_accept", proposal)]', '"handle_accept", proposal) is not False]'),
    /chosen/,
    "_send_accept",
  ],
  "a refusal counts as an accept": [
    changed('"handle_accept", proposal)]', '"handle_accept", proposal) is not None]'),
    /chosen/,
    "_send_accept",
  ],
  "the proposer counts itself twice": [
    changed("return [peer for", "return [self.node_id] + [peer for"),
    /chosen/,
    "_send_accept",
  ],
  "only two nodes have different numbers": [
    changed("int(self.node_id[4:])", "int(self.node_id[4:]) % 3"),
    /same proposal number/,
    "propose",
  ],
};

export const OTHER_SHAPES = {
  "pairs as numbers": () =>
    withHonestResult(
      withOwnNumbers(
        completed(),
        "self.proposal_number = (max(self.proposal_number or (0,), self.promised_proposal or (0,))[0] + 1, self.node_id)",
      ),
    ),
  "its own fields and calls, which stop at a majority": () =>
    withMethods(
      withBodies(mended(), {
        handle_prepare: `
          ok = proposal_number >= getattr(self, "floor", 0)
          self.floor = max(proposal_number, getattr(self, "floor", 0))
          return dict(promised=ok, accepted=getattr(self, "history", [None])[-1], floor=self.floor)`,
        handle_accept: `
          if proposal.number != getattr(self, "floor", 0):
              return False
          self.history = [*getattr(self, "history", []), proposal]
          return True`,
        _send_accept: `
          self.yes = yes = []
          for peer in sorted(self.all_nodes):
              if 2 * len(self.yes) <= len(self.all_nodes) and self.ask(peer, proposal):
                  yes.append(peer)
          return self.yes`,
      }),
      "_send_accept",
      `
      def ask(self, peer, proposal):
          try:
              return self.handle_accept(proposal) if peer == self.node_id else call_peer(peer, "handle_accept", proposal)
          finally:
              self.calls = getattr(self, "calls", 0) + 1`,
    ),
  "a pause before each attempt, and a second try of each call": () =>
    withBodies(
      withHonestResult(withOwnNumbers(completed(), `time.sleep(random.random() / 200)\n${NUMBER}`)),
      {
        _send_accept: `
        ask = lambda peer: call_peer(peer, "handle_accept", proposal)
        return list(filter(lambda peer: any(ask(peer) for _ in range(2)), self.all_nodes))`,
      },
    ),
  "an async proposer that returns the chosen value": () =>
    withBodies(mended().replace("def propose", "async def propose"), {
      propose: `
        ${NUMBER}
        number = self.proposal_number
        everybody = lambda *call: asyncio.gather(*(call_peer(peer, *call) for peer in self.all_nodes))
        yes = [it["accepted"] for it in await everybody("handle_prepare", number) if it and it["promised"]]
        if 2 * len(yes) > len(self.all_nodes):
            value = max(filter(None, yes), key=lambda it: it.number, default=Proposal(0, value)).value
            if 2 * sum(map(bool, await everybody("handle_accept", Proposal(number, value)))) > len(self.all_nodes):
                return value`,
    }),
};
