// Ways to finish the sheet's `DistributedLockManager`, and changes to our own solution.

import { changed } from "./class-variants.js";
import { starterOf, withBodies, withLine, withMethods } from "./sheet.js";

const FINDS_CYCLES = `
  todo, seen = [requested_lock], set()
  while todo:
      owner = self.locks[todo.pop()].holder
      if owner not in seen:
          seen.add(owner)
          todo += [name for name, line in self.lock_queues.items() if any(it["client_id"] == owner for it in line)]
  return client_id in seen`;

const GIVES_BACK = `
      info = self.locks.get(lock_id)
      if info is None or info.holder != client_id:
          return False
      info.count -= 1
      if info.count == 0:
          self._free(lock_id)
      return True

  def _free(self, lock_id):
      del self.locks[lock_id]
      if self.lock_queues[lock_id]:
          first = self.lock_queues[lock_id].popleft()
          self._grant_lock(first["client_id"], lock_id, first["timeout"])`;

/** The open parts as a careful learner writes them, who trusts the given code. */
export function completed() {
  const code = withBodies(starterOf("DistributedLockManager"), {
    _detect_deadlock: FINDS_CYCLES,
    _grant_lock: `
      self.locks[lock_id] = LockInfo(holder=client_id, count=1)
      asyncio.create_task(self.raft.replicate_command({"lock": lock_id, "to": client_id}))`,
  });
  return withMethods(
    withLine(code, "__init__", /RaftNode\(/, "$&\nself.raft.on_commit = self._learn"),
    "_grant_lock",
    `
  def _learn(self, grant):
      if not self.raft.is_leader():
          self.locks[grant["lock"]] = LockInfo(grant["to"])

  async def release(self, client_id, lock_id):${GIVES_BACK}`,
  );
}

/** The given method now decides what the log brings. Locks expire only when a request comes, and a deadlock raises. */
export function mended() {
  let code = withBodies(starterOf("DistributedLockManager"), {
    _detect_deadlock: FINDS_CYCLES,
    _grant_lock: "self.locks[lock_id] = LockInfo(holder=client_id, ends=timeout and self.now + timeout)",
  });
  code = withLine(code, "acquire", /^\s+pass$/, "self.lock_queues[lock_id].pop()\nreturn Deadlock()");
  code = withLine(
    code,
    "__init__",
    /RaftNode\(/,
    "$&\nself.raft.on_commit, self.open, self.now = self._learn, {}, 0",
  );
  code = withMethods(
    code.replace("async def acquire(", "def _acquire("),
    "_grant_lock",
    `
  async def acquire(self, *arguments):
      return await self._through_log("_acquire", arguments)

  async def release(self, *arguments):
      return await self._through_log("_release", arguments)

  async def _through_log(self, name, arguments):
      key = uuid.uuid4()
      done = self.open[key] = asyncio.get_running_loop().create_future()
      if not await self.raft.replicate_command([key, name, arguments, time.time()]):
          return False
      if isinstance(await done, Deadlock):
          raise done.result()
      return done.result()

  def _learn(self, command):
      key, name, arguments, self.now = command
      for lock_id in [name for name, info in self.locks.items() if info.ends and info.ends < self.now]:
          self._free(lock_id)
      result = getattr(self, name)(*arguments)
      if key in self.open:
          self.open.pop(key).set_result(result)

  def _release(self, client_id, lock_id):${GIVES_BACK}`,
  );
  return `${code}\nclass Deadlock(Exception):\n    pass\n`;
}

const SUBMITS = `return await self._submit("acquire", client_id, lock_id, timeout)`;
const REPLICATES = "await self.raft.replicate_command((key, time.time(), action, arguments))";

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
    "Any waits",
    /No cycle of waiting owners stays.*did not find/,
    ["if holder not in seen:", "if not seen:"],
  ],
  "follows only the first wait": [
    "Any waits",
    /No cycle of waiting owners stays/,
    ["wanted.append(lock_id)", "wanted.append(lock_id)\n                        break"],
  ],
  "takes any waiting holder for a deadlock": [
    "Any requests",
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
};

const APPLIES = `    def apply(self):
        for entry in self.log[self.applied:self.commit_index]:
            self.applied += 1
            self.on_commit(entry.command)
`;

/** Correct designs of other shapes. `raft` is our solution of the Raft exercise as a class. */
export const OTHER_SHAPES = {
  "its own Raft": (code, raft) =>
    changed(
      raft,
      ["        self.next_index = {}", "        self.applied = 0\n        self.next_index = {}"],
      ["    def advance_commit(self):", `${APPLIES}\n    def advance_commit(self):`],
      ["max(self.commit_index, known)", "max(self.commit_index, known)\n        self.apply()"],
      ["max(self.commit_index, stored)", "max(self.commit_index, stored)\n            self.apply()"],
    ) + code.replace("self.raft.is_leader()", "self.raft.state == NodeState.LEADER"),
  "acquire waits for the grant": (code) =>
    changed(code, [
      SUBMITS,
      `is_granted = await self._submit("acquire", client_id, lock_id, timeout)
        while any(waiter == client_id for waiter, _ in self.lock_queues[lock_id]):
            await asyncio.sleep(0.02)
        return is_granted or (lock_id in self.locks and self.locks[lock_id].holder == client_id)`,
    ]),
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
