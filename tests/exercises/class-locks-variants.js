// Changes to our solution of `DistributedLockManager`.

import { readFileSync } from "node:fs";
import { withRaft } from "../../www/exercises/code/imports.js";
import { changed } from "./class-variants.js";

const SUBMITS = `return await self._submit("acquire", client_id, lock_id, timeout)`;
const REPLICATES = "await self.raft.replicate_command((key, time.time(), action, arguments))";

const WAITS = [
  SUBMITS,
  `is_granted = await self._submit("acquire", client_id, lock_id, timeout)
        while any(waiter == client_id for waiter, _ in self.lock_queues[lock_id]):
            await asyncio.sleep(0.02)
        return is_granted or (lock_id in self.locks and self.locks[lock_id].holder == client_id)`,
];

/** Changes to our solution that do harm, each with a check that fails and the rule that it names. */
export const WRONG = {
  "checks the lock before it waits for Raft": [
    "A leader is cut off",
    /only after Raft has committed it/,
    [
      SUBMITS,
      `is_free = lock_id not in self.locks\n        return await self._submit("acquire", client_id, lock_id, timeout) or is_free`,
    ],
  ],
  "counts a second acquire on the leader alone": [
    "A leader crashes",
    /only after Raft has committed it/,
    [
      SUBMITS,
      `if lock_id in self.locks and self.locks[lock_id].holder == client_id:\n            return self._take(client_id, lock_id, timeout)\n        ${SUBMITS}`,
    ],
  ],
  "takes a lost command for a grant": [
    "A leader is cut off",
    /only after Raft has committed it/,
    ["self.results[key] = False", "self.results[key] = True"],
  ],
  "changes nothing on followers": [
    "A leader crashes",
    /same locks and queues/,
    [
      "key, now, action, arguments = command",
      "key, now, action, arguments = command\n        if key not in self.results:\n            return",
    ],
  ],
  "reads the clock while it applies": [
    "Any timeouts",
    /same locks and queues|expires/,
    ["max(self.clock, now)", "time.time()"],
  ],
  "serves the last waiter first": ["First come, first served", /waited longest/, [".popleft()", ".pop()"]],
  "lets anybody release": [
    "Only the holder releases",
    /Only the holder releases/,
    ["if not held or held.holder != client_id:", "if not held:"],
  ],
  "frees a lock at the first release": [
    "Only the holder releases",
    /Only the holder releases/,
    ["if held.count == 0:", "if True:"],
  ],
  "finds only cycles of two": [
    "Large runs",
    /No cycle of waiting owners stays.*did not find/,
    ["if holder not in seen:", "if not seen:"],
  ],
  "follows only the first wait": [
    "Any waits",
    /No cycle of waiting owners stays/,
    ["wanted.append(lock_id)", "wanted.append(lock_id)\n                        break"],
  ],
  "takes any waiting holder for a deadlock": [
    "No false deadlock",
    /refused only if it would close a cycle/,
    ["wanted.append(lock_id)", "return True"],
  ],
  "forgets the timeout of a waiter": [
    "Any timeouts",
    /expires/,
    ["queue.append((client_id, timeout))", "queue.append((client_id, None))"],
  ],
  "begins a waiter's lease at its request": [
    "Any timeouts",
    /expires/,
    ["queue.append((client_id, timeout))", "queue.append((client_id, timeout and timeout + self.clock))"],
    [
      "popleft()\n            self._grant_lock(client_id, lock_id, timeout)",
      "popleft()\n            self._grant_lock(client_id, lock_id, timeout and timeout - self.clock)",
    ],
  ],
  "ignores the queue when a lock expires": [
    "Any timeouts",
    /expires|waited longest|all others wait/,
    [
      "self._overdue(self.clock):\n            self._pass_on(lock_id)",
      "self._overdue(self.clock):\n            del self.locks[lock_id]",
    ],
  ],
  "leaves a cycle that a grant closes": [
    "A grant closes a cycle",
    /No cycle of waiting owners stays.*cem waited for bob's "door"/,
    ["        self._break_cycles(lock_id)\n", ""],
  ],
  "breaks cycles only after a release": [
    "Every race",
    /No cycle of waiting owners stays/,
    ["        self._break_cycles(lock_id)\n", ""],
    [
      "held.count == 0:\n            self._pass_on(lock_id)",
      "held.count == 0:\n            self._pass_on(lock_id)\n            self._break_cycles(lock_id)",
    ],
  ],
  "gives up on cycles of more than 32": [
    "Large runs",
    /No cycle of waiting owners stays/,
    ["while wanted:", "while wanted and len(seen) < 32:"],
  ],
  "keeps 64 waiters at most": [
    "Large runs",
    /waited longest|same locks and queues/,
    ["defaultdict(deque)", "defaultdict(lambda: deque(maxlen=64))"],
  ],
  "ends every lease within ten seconds": [
    "Large runs",
    /expires/,
    ["self.clock + timeout", "self.clock + min(timeout, 10)"],
  ],
  "sorts its waiters by the leaders' clocks": [
    "Every race",
    /waited longest|same locks and queues/,
    ["self.clock = max(self.clock, now)", "self.clock, self.stamp = max(self.clock, now), now"],
    ["self.heard = {}", "self.stamps, self.heard = {}, {}"],
    [
      "queue.append((client_id, timeout))",
      `queue.append((client_id, timeout))
            self.stamps[client_id, lock_id] = self.stamp
            self.lock_queues[lock_id] = deque(sorted(queue, key=lambda it: self.stamps[it[0], lock_id]))`,
    ],
  ],
  "follows only the last wait": [
    "Every race",
    /No cycle of waiting owners stays/,
    ["wanted.append(lock_id)", "wanted[:] = [lock_id]"],
  ],
  "looks at its own locks after a lost command": [
    "Every race",
    /only after Raft has committed it.*Later in this run: Both \w+ and \w+ were told/,
    WAITS,
  ],
  "logs a plain grant if the lock seems free": [
    "A leader that lags",
    /just been elected.*Later in this run: Both \w+ and \w+ were told/,
    [
      SUBMITS,
      `is_free = lock_id not in self.locks and not self.results
        return await self._submit("grant" if is_free else "acquire", client_id, lock_id, timeout)`,
    ],
    [
      '{"acquire": self._take,',
      '{"grant": lambda *given: not self._grant_lock(*given), "acquire": self._take,',
    ],
  ],
  "takes the locks of an owner that only waits": [
    "Any waits",
    /A holder keeps its lock|all others wait/,
    [
      "            queue.append((client_id, timeout))\n",
      `            queue.append((client_id, timeout))
            for name in [name for name, it in self.locks.items() if it.holder == client_id and len(queue) > 1]:
                self._pass_on(name)\n`,
    ],
  ],
  "numbers its commands from 1 on every node": [
    "Every race",
    /only after Raft has committed it/,
    ["self.heard = {}", "self.count, self.heard = 0, {}"],
    ["key = uuid.uuid4().hex", "key = self.count = self.count + 1"],
  ],
  "drops repeated commands by a number that a restart resets": [
    "Any cluster",
    /./,
    ["self.heard = {}", "self.name, self.count, self.done, self.heard = node_id, 0, {}, {}"],
    ["key = uuid.uuid4().hex", "self.count += 1\n        key = self.name, self.count"],
    [
      "self.clock = max(",
      "if key in self.done:\n            return\n        self.done[key] = True\n        self.clock = max(",
    ],
  ],
  "answers True once it has waited long enough for a free lock": [
    "Every race",
    /only after Raft has committed it/,
    [
      SUBMITS,
      `is_free = lock_id not in self.locks and not self.results
        task = asyncio.create_task(self._submit("acquire", client_id, lock_id, timeout))
        await asyncio.wait([task], timeout=1)
        return task.result() if task.done() else is_free`,
    ],
  ],
  "tells a waiter to wait before its place is committed": [
    "Every race",
    /./,
    [
      SUBMITS,
      `if self.locks.get(lock_id, LockInfo(client_id)).holder != client_id:
            asyncio.create_task(self._submit("acquire", client_id, lock_id, timeout))
            return False
        ${SUBMITS}`,
    ],
  ],
  "lets the next holder inherit a lease": [
    "Any timeouts",
    /expires|A holder keeps its lock/,
    ["        del self.locks[lock_id]\n", "        old = self.locks.pop(lock_id)\n"],
    [
      "popleft()\n            self._grant_lock(client_id, lock_id, timeout)",
      "popleft()\n            self._grant_lock(client_id, lock_id, timeout)\n            self.locks[lock_id].expires_at = self.locks[lock_id].expires_at or old.expires_at",
    ],
  ],
};

/** A second design, in which the leader asks the log to end a lease. */
export const TIMERS = readFileSync("tests/data/class-solutions/locks-timers.py", "utf8");
const timers =
  (...pairs) =>
  () =>
    changed(TIMERS, ...pairs);
const NAMES_LEASE = "self.locks[lock_id].lease == lease";
const ENDS_EARLY = /expires|A holder keeps its lock|all others wait/;

/** Our solution on a changed copy of the Raft exercise's, which has no `on_commit`. */
const onRaft =
  (...pairs) =>
  (code, raft) =>
    withRaft(`from raft import RaftNode\n${code}`, pairs.length > 0 ? changed(raft, ...pairs) : raft);

/** Like `WRONG`, for other designs. Each function gets our solution, and that of the Raft exercise. */
export const WRONG_SHAPES = {
  "ends whichever grant there is": ["Every race", ENDS_EARLY, timers([` and ${NAMES_LEASE}`, ""])],
  "names only the holder in an expiry": [
    "Every race",
    ENDS_EARLY,
    timers([NAMES_LEASE, "self.locks[lock_id].holder == lease"], ["lease=info.lease", "lease=info.holder"]),
  ],
  "lets an expiry overtake a renewal": [
    "Every race",
    ENDS_EARLY,
    timers([
      "info.lease = next(self.serials)",
      'info.lease = getattr(info, "lease", None) or next(self.serials) + 1',
    ]),
  ],
  "counts leases for each lock from the start again": [
    "Every race",
    ENDS_EARLY,
    timers(
      [
        "info.lease = next(self.serials)",
        "info.lease = self.leases[lock_id] = self.leases.get(lock_id, 0) + 1",
      ],
      ["self.outbox = []\n        self.answers", "self.leases, self.outbox = {}, []\n        self.answers"],
      ['entry["timeout"])', 'entry["timeout"])\n        else:\n            del self.leases[lock_id]'],
    ),
  ],
  "times leases only on the leader": [
    "Any timeouts",
    /expires/,
    timers(["None if timeout is None", "None if timeout is None or not self.raft.is_leader()"]),
  ],
  "frees an overdue lock on the leader alone": [
    "Any timeouts",
    /./,
    timers(
      [
        "in self.locks.items():\n                if self.raft",
        "in list(self.locks.items()):\n                if self.raft",
      ],
      [
        'asyncio.create_task(self._propose(do="expire", lock_id=lock_id, lease=info.lease))',
        "self._free(lock_id)\n                    self._break_deadlocks()",
      ],
    ),
  ],
  "remembers an expired lock as its holder's": [
    "Any timeouts",
    /./,
    timers([
      `${NAMES_LEASE}:\n            self._free(lock_id)`,
      `${NAMES_LEASE}:
            holder = self.locks[lock_id].holder
            self._free(lock_id)
            if lock_id in self.locks:
                self.client_locks[holder].add(lock_id)`,
    ]),
  ],
  "sorts a batch by client": [
    "Large runs",
    /waited longest|all others wait|order of the log/,
    timers([
      "in batch:\n            fields",
      'in sorted(batch, key=lambda it: it[1].get("client_id", "")):\n            fields',
    ]),
  ],
  "takes equal requests of a batch for one": [
    "Every race",
    /./,
    timers(
      ["        for key, request in batch:\n", "        known = {}\n        for key, request in batch:\n"],
      [
        'result = getattr(self, "_on_" + fields.pop("do"))(**fields)',
        `if str(request) not in known:
                known[str(request)] = getattr(self, "_on_" + fields.pop("do"))(**fields)
            result = known[str(request)]`,
      ],
    ),
  ],
  "sends only the first batch of a burst": [
    "Large runs",
    /gets its answer|waited longest|same locks/,
    timers(["range(0, len(waiting), BATCH)", "[0]"]),
  ],
  "has a Raft that votes for any log": [
    "Any cluster",
    /The Raft below the locks/,
    onRaft(['(request["last_term"], request["last_index"]) >= own', "own"]),
  ],
  "has a Raft that votes for the longer log": [
    "Every race",
    /The Raft below the locks/,
    onRaft([
      '(request["last_term"], request["last_index"]) >= own',
      '(request["last_index"], request["last_term"]) >= own[::-1]',
    ]),
  ],
  "has a Raft that votes by the last term alone": [
    "Every race",
    /The Raft below the locks/,
    onRaft(['(request["last_term"], request["last_index"]) >= own', 'request["last_term"] >= own[0]']),
  ],
  "has a Raft that commits an entry of an older term by counting": [
    "Every race",
    /The Raft below the locks/,
    onRaft(["self.term_at(stored) == self.current_term", "True"]),
  ],
  "has a Raft that votes twice": [
    "Any cluster",
    /The Raft below the locks/,
    onRaft(['self.voted_for in (None, request["candidate"])', "self.voted_for != self.node_id"]),
  ],
  "has a Raft that commits what two nodes have": [
    "Any cluster",
    /The Raft below the locks/,
    onRaft(["lengths[-self.majority]", "lengths[-2]"]),
  ],
  "has a Raft that cuts its log at a late message": [
    "Any cluster",
    /The Raft below the locks/,
    onRaft(["        known = min(", "        del self.log[index:]\n        known = min("]),
  ],
};

/** Our solution reads the committed entries of its Raft itself. */
const readingLog = (code, ...pairs) =>
  changed(
    code,
    ["self.raft.on_commit = self._apply", "self.applied = 0"],
    [
      "    def _apply(",
      `    def _catch_up(self):
        while self.applied < self.raft.commit_index:
            self.applied += 1
            self._apply(self.raft.log[self.applied - 1].command)

    def _apply(`,
    ],
    ...pairs,
  );

/** Correct designs of other shapes. `raft` is our solution of the Raft exercise as a class. */
export const OTHER_SHAPES = {
  "leases that the leader ends": () => TIMERS,
  "acquire waits on a future, and a deadlock's victim loses its locks": timers(
    ["self.answers = {}", "self.answers, self.blocked = {}, defaultdict(list)"],
    ["fields = dict(request)", "fields, self.key = dict(request), key"],
    [
      "            self._answer(key, result)\n",
      '            if result is not None or request["do"] != "acquire":\n                self._answer(key, result)\n',
    ],
    [
      "            self.lock_queues[lock_id].append(entry)\n",
      `            self.lock_queues[lock_id].append(entry)
            self.blocked[client_id, lock_id].append(self.key)
            return None\n`,
    ],
    [
      "        self.client_locks[client_id].add(lock_id)\n",
      `        self.client_locks[client_id].add(lock_id)
        for key in self.blocked.pop((client_id, lock_id), []):
            self._answer(key, True)\n`,
    ],
    [
      "                self.lock_queues[lock_id].remove(entry)\n",
      `                self.lock_queues[lock_id].remove(entry)
                for key in self.blocked.pop((entry["client_id"], lock_id)):
                    self._answer(key, False)
                for held in sorted(self.client_locks[entry["client_id"]]):
                    self._free(held)
                return self._break_deadlocks()\n`,
    ],
  ),
  "a replaced leader passes its requests on": (code) =>
    changed(
      code,
      ["self.heard = {}", "self.done, self.heard = set(), {}"],
      [
        REPLICATES,
        `command = (key, time.time(), action, arguments)
        for _ in range(20):
            if await self.propose(command) or key in self.done:
                break
            if self.raft.leader_id:
                await call_peer(self.raft.leader_id, "propose", command)
            await asyncio.sleep(0.06)`,
      ],
      [
        "    def _apply(",
        "    async def propose(self, command):\n        return await self.raft.replicate_command(command)\n\n    def _apply(",
      ],
      [
        "self.clock = max(",
        "if key in self.done:\n            return\n        self.done.add(key)\n        self.clock = max(",
      ],
    ),
  "leases that count ticks, and end by default after half a minute": (code) =>
    changed(
      code,
      ["self._overdue(now) or self._silent(now)", "self.locks"],
      ["self.clock = max(self.clock, now)", 'self.clock += SWEEP * (action == "tick")'],
      ["None if timeout is None else self.clock + timeout", "self.clock + (timeout or 30) + 2 * SWEEP"],
    ),
  "a Raft of another design": (code) =>
    withRaft(
      `from raft import RaftNode\n${code}`,
      readFileSync("tests/data/class-solutions/raft-batches.py", "utf8"),
    ),
  "an imported Raft without on_commit": onRaft(),
  "a Raft with slow elections": onRaft(["random.randint(150, 300)", "random.randint(2000, 4000)"]),
  "a Raft in the same file, whose log it reads only for a request": (code, raft) =>
    raft + readingLog(code, [REPLICATES, `${REPLICATES}\n        self._catch_up()`]),
  "a Raft whose log it reads in the background": (code, raft) =>
    raft +
    readingLog(
      code,
      [REPLICATES, `if ${REPLICATES}:\n            await self.turn.wait()`],
      [
        "self.heard = {}",
        "self.turn, self.heard = asyncio.Event(), {}\n        asyncio.create_task(self._follow())",
      ],
      [
        "    async def run(",
        `    async def _follow(self):
        while True:
            await asyncio.sleep(0.08)
            self._catch_up()
            self.turn.set()
            self.turn.clear()

    async def run(`,
      ],
    ),
  "it gives up on a slow commit": (code) =>
    changed(code, [
      REPLICATES,
      `await asyncio.wait([asyncio.create_task(${REPLICATES.slice("await ".length)})], timeout=0.1)`,
    ]),
  "it looks for cycles once a second, in queues of another name": (code) =>
    changed(
      code,
      ["SWEEP = 0.2", "SWEEP = 1"],
      [" and not self._detect_deadlock(client_id, lock_id):", ":"],
      ["        self._break_cycles(lock_id)\n", ""],
      ["or self._silent(now)", "or any(self.lock_queues.values())"],
      [
        '        if action == "heartbeat":',
        `        for lock_id in list(self.locks) if action == "tick" else ():
            self._break_cycles(lock_id)
        if action == "heartbeat":`,
      ],
    ).replaceAll("lock_queues", "lines"),
  "a waiter gives up after its timeout, or by a release": (code) =>
    changed(
      code,
      ["self.heard = {}", "self.since, self.heard = {}, {}"],
      [
        "queue.append((client_id, timeout))",
        "queue.append((client_id, timeout))\n            self.since[client_id, lock_id] = self.clock",
      ],
      [
        "        del self.locks[lock_id]\n",
        `        del self.locks[lock_id]
        queue = self.lock_queues[lock_id]
        for it in [it for it in queue if it[1] and self.since[it[0], lock_id] + it[1] < self.clock]:
            queue.remove(it)\n`,
      ],
      [
        "held.holder != client_id:\n",
        "held.holder != client_id:\n            self.lock_queues[lock_id] = deque(it for it in self.lock_queues[lock_id] if it[0] != client_id)\n",
      ],
    ),
  "a new leader raises until it has caught up": (code) =>
    changed(code, [
      SUBMITS,
      `if not self.raft.commit_index or self.raft.log[self.raft.commit_index - 1].term < self.raft.current_term:
            raise RuntimeError("not ready")
        ${SUBMITS}`,
    ]),
  "refusals that need no log": (code) =>
    changed(code, [
      'return await self._submit("release", client_id, lock_id)',
      `if not self.results and self.locks.get(lock_id, LockInfo(None)).holder != client_id:
            return False
        return await self._submit("release", client_id, lock_id)`,
    ]),
  "acquire waits for the grant": (code) =>
    changed(
      code,
      WAITS,
      ["self.results[key] = False", "self.results[key] = None"],
      [
        "        while any(waiter ==",
        "        if is_granted is None:\n            return False\n        while any(waiter ==",
      ],
    ),
  "a deadlock aborts the requester": (code) =>
    changed(code, [
      "            queue.append((client_id, timeout))\n",
      `            queue.append((client_id, timeout))
        elif not is_waiting:
            for name, line in self.lock_queues.items():
                self.lock_queues[name] = deque(it for it in line if it[0] != client_id)
            for name in [name for name, it in self.locks.items() if it.holder == client_id]:
                self._pass_on(name)
`,
    ]),
  "a deadlock aborts the member with the last name, which may have been waiting": (code) =>
    changed(
      code,
      [" and not self._detect_deadlock(client_id, lock_id):", ":"],
      ["        self._break_cycles(lock_id)\n", ""],
      [
        "        if key in self.results:\n",
        `        while cycle := [
            waiter
            for name, line in self.lock_queues.items()
            for waiter, _ in line
            if self._detect_deadlock(waiter, name)
        ]:
            self.heard[max(cycle)] = 0
            self._forget([max(cycle)])
        if key in self.results:\n`,
      ],
    ),
  "a deadlock drops the holder's requests": (code) =>
    changed(code, [
      "        if not is_waiting and not self._detect_deadlock(client_id, lock_id):",
      `        if self._detect_deadlock(client_id, lock_id):
            for line in self.lock_queues.values():
                for it in [it for it in line if it[0] == held.holder]:
                    line.remove(it)
        if not is_waiting:`,
    ]),
  "the leader decides one request at a time, and replicates its state": (code) =>
    changed(
      code,
      ["self.raft.on_commit = self._apply", "self.raft.on_commit, self.turn = self._install, asyncio.Lock()"],
      [
        REPLICATES,
        `async with self.turn:
            while self.raft.is_leader() and self.raft.commit_index < len(self.raft.log):
                await asyncio.sleep(0.01)
            if not self.raft.is_leader():
                return self.results.pop(key)
            draft = copy.copy(self)
            draft.locks, draft.lock_queues = copy.deepcopy((self.locks, self.lock_queues))
            draft._apply((key, time.time(), action, arguments))
            if not await self.raft.replicate_command((draft.locks, draft.lock_queues)):
                self.results[key] = False`,
      ],
      [
        "    def _apply(",
        "    def _install(self, state):\n        self.locks, self.lock_queues = state\n\n    def _apply(",
      ],
    ),
};
