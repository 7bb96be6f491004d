// Ways to finish the starter of `DistributedLockManager`.

import { withBodies, withLine, withMethods } from "../edits.js";
import { standInFor } from "./read.js";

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
          self._grant_lock(first["client_id"], lock_id, first["timeout"])
      for entry in list(self.lock_queues[lock_id]):
          if entry["client_id"] != self.locks[lock_id].holder and self._detect_deadlock(entry["client_id"], lock_id):
              self.lock_queues[lock_id].remove(entry)`;

/** The open parts as a careful learner writes them, who trusts the given code. */
export function completed(starter = standInFor("locks")) {
  const code = withBodies(starter, {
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
export function mended(starter = standInFor("locks")) {
  let code = withBodies(starter, {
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
