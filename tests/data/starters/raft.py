# Wrong on purpose: votes still count after the term has changed, and a command succeeds before its commit.

import asyncio
import random
import time
from dataclasses import dataclass
from enum import Enum


class NodeState(Enum):
    FOLLOWER, CANDIDATE, LEADER = range(1, 4)


@dataclass
class LogEntry:
    term: int
    index: int
    command: object


class RaftNode:
    def __init__(self, node_id, peers):
        self.node_id, self.peers = node_id, peers
        self.current_term, self.voted_for, self.log = 0, None, []
        self.state, self.leader_id = NodeState.FOLLOWER, None
        self.commit_index = self.last_applied = 0
        self._forget_followers()
        self.reset_election_timer()

    def _forget_followers(self):
        self.match_index = dict.fromkeys(self.peers, 0)
        self.next_index = dict.fromkeys(self.peers, 1 + len(self.log))

    def _with_each_peer(self, method):
        return asyncio.gather(*map(method, self.peers), return_exceptions=True)

    def _is_impatient(self):
        return time.monotonic() > self.last_heartbeat + self.election_timeout / 1000

    def reset_election_timer(self):
        self.last_heartbeat, self.election_timeout = time.monotonic(), 150 * (1 + random.random())

    async def request_vote(self, peer):
        """Returns a dict with the key "vote_granted"."""
        pass

    async def send_append_entries(self, peer):
        pass

    async def handle_append_entries(self, request):
        pass

    async def run(self):
        while True:
            leads = self.state is NodeState.LEADER
            if leads or self._is_impatient():
                await (self.send_heartbeats if leads else self.start_election)()
            await asyncio.sleep(0.05 if leads else 0.01)

    async def start_election(self):
        self.reset_election_timer()
        self.current_term, self.voted_for, self.state = self.current_term + 1, self.node_id, NodeState.CANDIDATE
        ballots = await self._with_each_peer(self.request_vote)
        supporters = [it for it in ballots if type(it) is dict and it.get("vote_granted")]
        if 2 * len(supporters) < len(self.peers):
            self.state = NodeState.FOLLOWER
        else:
            await self.become_leader()

    async def become_leader(self):
        self._forget_followers()
        self.state, self.leader_id = NodeState.LEADER, self.node_id
        await self.send_heartbeats()

    async def send_heartbeats(self):
        await self._with_each_peer(self.send_append_entries)

    async def replicate_command(self, command):
        if self.state is not NodeState.LEADER:
            return False
        self.log.append(entry := LogEntry(self.current_term, 1 + len(self.log), command))
        # Open: so far, no other node has the entry.
        return True
