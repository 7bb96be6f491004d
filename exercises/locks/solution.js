// A lock manager on a replicated log. All nodes execute the same requests in the same order, so they know the same locks.
// The log is Raft's: its code is given. It calls execute(op, client) for each entry, on every node.
//
// Requests: { acquire: lock, by: owner }, { release: lock, by: owner, token }, { write: [resource, value], token },
// { alive: owner }, { held: lock }. Time comes through the log too: { tick: milliseconds }.

const lease = 1000; // an owner that is silent for this many milliseconds has lost its locks

let locks = {}; // { lock: { owner, token, count } }
let queues = {}; // who waits for a lock, in order: { lock: [{ owner, client, index }] }
let heard = {}; // when each owner was heard of last
let clock = 0; // the time of the last tick
let grants = 0; // how many grants there were
let newest = {}; // the greatest token that each resource has seen

/** Returns the result of a request. If that is LATER, the client waits for answer(client, result). */
function execute(op, client) {
  if (op.tick !== undefined) return tick(op.tick);
  if (op.by) heard[op.by] = clock;
  if (op.alive) heard[op.alive] = clock;
  if (op.acquire) return acquire(op.acquire, op.by, client);
  if (op.release) return release(op.release, op.by, op.token);
  if (op.write) return write(op.write[0], op.token);
  if (op.held) return locks[op.held]?.owner ?? null;
  return "ok";
}

/** Gives a free lock to an owner, with a token that is greater than all before. */
function grant(lock, owner) {
  grants += 1;
  locks[lock] = { owner, token: grants, count: 1 };
  return { granted: grants };
}

function acquire(lock, owner, client) {
  const held = locks[lock];
  // ---- solution
  if (!held) return grant(lock, owner);
  if (held.owner === owner) {
    held.count += 1;
    return { granted: held.token };
  }
  // ---- starter
  // // Part 1: return grant(lock, owner) for a free lock. An owner that has the lock already gets it once more, with the same token.
  // ---- end
  if (is_deadlock(owner, lock)) return { refused: "deadlock" };
  queues[lock] ??= [];
  queues[lock].push({ owner, client });
  return LATER;
}

function release(lock, owner, token) {
  // ---- solution
  const held = locks[lock];
  if (!held || held.owner !== owner || held.token !== token) return { refused: "not yours" };
  held.count -= 1;
  if (held.count === 0) pass_on(lock);
  return "released";
  // ---- starter
  // // Part 2: only the holder may release a lock, with its token. Taken twice, it has to be released twice. Then call
  // // pass_on(lock). Answer "released", or { refused: "not yours" }.
  // ---- end
}

/** A lock has become free: who comes next? */
function pass_on(lock) {
  delete locks[lock];
  // ---- solution
  const next = queues[lock]?.shift();
  if (next) answer(next.client, grant(lock, next.owner));
  // ---- starter
  // // Part 3: grant it to the owner that has waited longest, and notify its client with answer(client, result).
  // ---- end
}

/** Whether `owner` would wait for ever if it waited for `lock`: does its holder wait, directly or through others, for `owner`? */
function is_deadlock(owner, lock) {
  // ---- solution
  const seen = new Set();
  const ways = [lock];
  while (ways.length > 0) {
    const holder = locks[ways.pop()]?.owner;
    if (holder === owner) return true;
    if (!holder || seen.has(holder)) continue;
    seen.add(holder);
    for (const other of Object.keys(queues))
      if (queues[other].some((one) => one.owner === holder)) ways.push(other);
  }
  return false;
  // ---- starter
  // // Part 4: follow who waits for whom. A circle may have more than two members.
  // return false;
  // ---- end
}

function tick(now) {
  clock = now;
  // ---- solution
  for (const lock of Object.keys(queues))
    queues[lock] = queues[lock].filter(({ owner }) => clock - heard[owner] <= lease);
  for (const lock of Object.keys(locks)) if (clock - heard[locks[lock].owner] > lease) pass_on(lock);
  // ---- starter
  // // Part 5: an owner that has been silent for longer than `lease` loses its locks, and its places in the queues.
  // ---- end
  return LATER;
}

/** A resource that a lock guards. An owner with an old token may not know that its lock is gone. */
function write(resource, token) {
  // ---- solution
  if (token < (newest[resource] ?? 0)) return { refused: "old token" };
  newest[resource] = token;
  return "written";
  // ---- starter
  // // Part 6: refuse a token that is older than one that the resource has seen, with { refused: "old token" }.
  // return "written";
  // ---- end
}
