// Changes to the reference classes that beat the targets, as pairs of an old text and a new one. Each follows the hints.

export const FASTER_CLASSES = {
  paxos: [
    [
      `replies = [
            call_peer(peer, "handle_prepare", proposal_number)
            for peer in self.all_nodes
        ]
        return [reply for reply in replies if reply and reply["promised"]]`,
      `return self._ask("handle_prepare", proposal_number, lambda it: it["promised"])

    def _ask(self, method, argument, agrees):
        replies = []
        for peer in sorted(self.all_nodes, key=lambda it: it != self.node_id):
            reply = len(replies) < self.majority and call_peer(peer, method, argument)
            if reply and agrees(reply):
                replies.append(reply)
        return replies`,
    ],
    ["self._send_accept(proposal)", 'self._ask("handle_accept", proposal, bool)'],
  ],
  raft: [
    [
      "self.send_heartbeats()\n        while",
      "if self.commit_index == index - 1:\n            self.send_heartbeats()\n        while",
    ],
    [
      "self.commit_index = max(self.commit_index, stored)",
      `if self.commit_index < stored < len(self.log):
                self.send_heartbeats()
            self.commit_index = max(self.commit_index, stored)`,
    ],
  ],
  pbft: [
    ["self._broadcast(message)", "self._broadcast(message)\n        return message"],
    [
      "self._say(MessageType.PRE_PREPARE, self.sequence, digest)\n        self._accept(self.sequence, digest)",
      `self.proposals[self.sequence] = digest
        self.handle_prepare(self._say(MessageType.PRE_PREPARE, self.sequence, digest))`,
    ],
    [
      "self._accept(message.sequence, message.digest)",
      "self._accept(message.sequence, message.digest)\n            self.handle_prepare(message)",
    ],
    ["if (each.type,", "if (MessageType.PREPARE if each.type == MessageType.PRE_PREPARE else each.type,"],
  ],
  locks: [
    [
      "self.raft.on_commit = self._apply",
      "self.raft.on_commit = lambda batch: [self._apply(it) for it in batch]\n        self.batch = []",
    ],
    [
      "await self.raft.replicate_command((key, time.time(), action, arguments))",
      `if not self.batch:
            self.sending = asyncio.create_task(self._send_batch())
        self.batch.append((key, time.time(), action, arguments))
        await self.sending`,
    ],
    [
      "def _apply(",
      `async def _send_batch(self):
        await asyncio.sleep(0.005)
        batch, self.batch = self.batch, []
        await self.raft.replicate_command(batch)

    def _apply(`,
    ],
  ],
};
