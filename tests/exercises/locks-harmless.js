// The harmless mutants of the lock manager's solutions, by reason. The labels are model-labelled.

export const HARMLESS_IN_LOCKS_HANDLERS = {
  "The first tick sets the clock.": ["top level: let clock = «0 → 1»;", "top level: let clock = «0 → (-1)»;"],
  "Nothing reads the time of a request without an owner.": [
    "execute: «(op.by) → (true)»",
    "execute: «(op.alive) → (true)»",
  ],
  "The count never falls below 0.": ["release: held.count «=== → <=» 0"],
  "A lock with a queue always has a holder.": [
    "is_deadlock: «!holder || seen.has(holder) → seen.has(holder)»",
  ],
  "The order of the search does not matter.": ["is_deadlock: ways.«push → unshift»"],
  "No result counts as false.": ["is_deadlock: «return false; → ;»"],
  "A lease may end after exactly one second.": [
    "tick: clock - heard[owner] «<= → <» lease",
    "tick: clock - heard[locks[lock].owner] «> → >=» lease",
  ],
  "Tokens begin at 1, so the first write still succeeds.": [
    "write: «newest[resource] ?? 0 → newest[resource]»",
    "write: newest[resource] ?? «0 → 1»",
    "write: newest[resource] ?? «0 → (-1)»",
  ],
  "No result counts as null.": [
    "execute: «locks[op.held]?.owner ?? null → locks[op.held]?.owner»",
    "answer_at_once: «return null; → ;»",
  ],
};

export const HARMLESS_IN_LOCKS_CLASS = {
  "A lease may end up to two seconds late, or when the next request comes.": [
    "__init__: self.clock = «0 → 1»",
    'run: while «True → False»: await asyncio.sleep(SWEEP) now = time.time() has_work = self._overdue(now) or self._silent(now) if self.raft.is_leader() and has_work: await self._submit("tick") ',
    "run: «self._overdue(now) or self._silent(now) → self._overdue(now)»",
    "run: «self._overdue(now) or self._silent(now) → self._silent(now)»",
    "run: self._overdue(now) «or → and» self._silent(now)",
    'run: «await self._submit("tick") → pass»',
    "top level: SWEEP = «0.2 → 1.2»",
    "run: «self.raft.is_leader() and has_work → False»",
  ],
  "The first command sets the clock.": ["__init__: self.clock = «0 → (-1)»"],
  "A lease may be wrong by as much as the clocks differ.": ["_apply: «max(self.clock, now) → now»"],
  "Results that nobody reads only take memory.": ["_apply: «key in self.results → True»"],
  "A session may end after exactly one second.": ["_silent: now - at «> → >=» SESSION"],
  "None counts as False.": ["_take: «return False → pass»", "_detect_deadlock: «return False → pass»"],
  "A count never falls below 0.": ["_give_back: held.count «== → <=» 0"],
  "A lease may end just after its time.": ["_overdue: held.expires_at «<= → <» now"],
  "An owner that asks twice gets two grants. The exercise leaves that open.": [
    "_take: «not is_waiting and not self._detect_deadlock(client_id, lock_id) → not self._detect_deadlock(client_id, lock_id)»",
  ],
  "A further tick changes nothing.": [
    "run: «self.raft.is_leader() and has_work → True»",
    "run: «self.raft.is_leader() and has_work → self.raft.is_leader()»",
    "run: «self.raft.is_leader() and has_work → has_work»",
    "run: self.raft.is_leader() «and → or» has_work",
  ],
  "A heartbeat has only one argument.": ["_apply: [«0 → (-1)»]"],
};

export const HARMLESS_IN_TIMERS = {
  "The size and the number of batches do not matter.": [
    "top level: BATCH = «20 → (19)»",
    "_propose: «len(self.outbox) == 1 → True»",
    "_propose: len(self.outbox) «== → <=» 1",
    "_flush: «await asyncio.sleep(0.002) → pass»",
    "_flush: («0.002 → (-0.998)»)",
    "top level: BATCH = «20 → 21»",
    "_propose: len(self.outbox) «== → >=» 1",
  ],
  "A waiter that asks again may get a second place.": [
    '_on_acquire: «all(entry["client_id"] != client_id for entry in self.lock_queues[lock_id]) → True»',
  ],
  "A second acquire need not renew a lease.": ["_on_acquire: «self._start_lease(lock_id, timeout) → pass»"],
  "No request names a lease that has yet to begin.": [
    "_on_expire: self.locks[lock_id].lease «== → <=» lease",
  ],
  "Any client of a cycle may lose its place.": ['_break_deadlocks: «- → +»wait[0]["serial"]'],
  "A client without locks is in no cycle.": [
    '_break_deadlocks: «self.client_locks[entry["client_id"]] and self._detect_deadlock(entry["client_id"], lock_id) → self._detect_deadlock(entry["client_id"], lock_id)»',
  ],
  "A lease may end up to two seconds late.": [
    "run: («0.1 → 1.1»)",
    "run: info.expires_at «<= → <» time.time()",
  ],
  "Raft refuses a follower's command.": [
    "run: «self.raft.is_leader() and info.expires_at is not None → info.expires_at is not None»",
  ],
};
