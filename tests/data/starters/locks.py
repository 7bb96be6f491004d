# Wrong on purpose: acquire answers before Raft has committed anything, and a waiter that closes a cycle stays in line.
# Synod supplies RaftNode and LockInfo.

import time
from collections import defaultdict, deque


class DistributedLockManager:
    def __init__(self, node_id, peers):
        self.locks, self.lock_queues, self.client_locks = {}, defaultdict(deque), defaultdict(set)
        self.node_id, self.peers, self.raft = node_id, peers, RaftNode(node_id, peers)

    def _grant_lock(self, client_id, lock_id, timeout):
        pass

    def _detect_deadlock(self, client_id, requested_lock):
        """Whether the client now waits for itself, through others."""
        pass

    async def acquire(self, client_id, lock_id, timeout=None):
        held = self.locks.get(lock_id)
        if held is None:
            self._grant_lock(client_id, lock_id, timeout)
        elif held.holder == client_id:
            held.count += 1
        else:
            self.lock_queues[lock_id].append(dict(client_id=client_id, timeout=timeout, timestamp=time.time()))
            is_stuck = self._detect_deadlock(client_id, lock_id)
            if is_stuck:
                pass
            return False
        return True
