// The API for a node's code, used for completion and for the list beside the editor. docs/reference/custom-nodes.md has the details.

/** @typedef {[name: string, form: string, help: string]} Entry */

/** @type {Entry[]} */
export const CALLS = [
  ["send", "send(node, message)", "sends a message to a node"],
  ["broadcast", "broadcast(message)", "sends a message to all nodes, this one too"],
  [
    "set_timer",
    "set_timer(name, ms)",
    "calls on_timer(name) after ms milliseconds; without ms, cancels the timer",
  ],
  ["save", "save(value)", "writes a value to disk, replacing the previous one"],
  ["reply", "reply(client, result)", "answers a client's request"],
  ["log", "log(…)", "shows a line beside the run"],
  ["time", "time()", "this node's clock, in milliseconds"],
  ["random", "random()", "a number from 0 to 1"],
  ["me", "me", "this node's number"],
  ["nodes", "nodes", "the numbers of all nodes"],
  ["sign", "sign(value)", "this node's signature of a value"],
  ["verify", "verify(node, value, signature)", "whether that node signed the value"],
  ["digest", "digest(value)", "a hash that is the same for equal values"],
];

/** @type {Entry[]} */
export const HANDLERS = [
  ["on_start", "on_start(saved)", "the node starts or restarts; saved is the last saved value"],
  ["on_message", "on_message(sender, message)", "a message arrives"],
  ["on_timer", "on_timer(name)", "a timer fires"],
  ["on_request", "on_request(client, op)", "a client sends a request"],
];

/** A Python class reaches the network and the disk only through its driver. @type {typeof CALLS} */
const CLASS_CALLS = [
  [
    "call_peer",
    'call_peer(peer, "method", …)',
    "calls a method of another node's object, through the network",
  ],
  ...CALLS.filter(([name]) => ["log", "sign", "verify", "digest"].includes(name)),
];

/** @param {Record<string, string>} helps by form @returns {Entry[]} */
const entries = (helps) =>
  Object.entries(helps).map(([form, help]) => [form.replace(/\(.*/, ""), form, help]);

/**
 * What Synod gives to some code.
 * @typedef {object} Supplied
 * @property {Entry[]} names global names
 * @property {Entry[]} methods those of `self`
 * @property {Record<string, Entry[]>} members those of each supplied class
 */

/** What the driver of each class adds. @type {Record<string, Partial<Supplied>>} */
const OF_CLASS = {
  PaxosNode: {
    methods: entries({
      "_simulate_prepare_response(peer, number)":
        "calls handle_prepare on a node; silence counts as a refusal",
    }),
  },
  VectorClockStore: {
    names: entries({
      "VectorClock(node_id)": "a counter for each node",
      "VersionedValue(value, clock, node_id)": "a value with the clock and the node of its write",
    }),
    members: {
      VectorClock: entries({
        clock: "the counters, by node",
        "increment()": "adds 1 to the counter of the clock's own node",
        "merge(other)": "takes the greater counter for each node",
        "update_from(other)": "the same as merge",
        "copy()": "a clock with the same counters",
        "compare(other)": '"happens-before", "happens-after", "equal" or "concurrent"',
      }),
      VersionedValue: entries({
        value: "what was written",
        clock: "the clock of the write",
        node_id: "the node that took the write",
      }),
    },
  },
  CRDTDocument: {
    methods: entries({ "_get_position(index)": "the position of the visible character at an index" }),
  },
  PBFTNode: {
    methods: entries({
      "_broadcast(message)": "calls the method for the message's type on all nodes",
      "_compute_digest(operation)": "a short text that is the same for equal values",
      "_sign(value)": "this node's signature of a value or a message",
      "_verify(node_id, value, signature)": "whether that node signed the value",
      "_verify_signature(message)": "whether the message's sender signed it",
      "_execute(sequence, digest)": "executes a request, and answers its client",
    }),
  },
  DistributedLockManager: {
    names: entries({
      "LockInfo(holder, count=1, expires_at=None)": "a lock that is held; it takes further fields too",
      "RaftNode(node_id, peers)": "a working Raft, unless you import or define your own",
    }),
    members: {
      RaftNode: entries({
        "replicate_command(command)": "await it; returns whether the command is committed",
        on_commit: "set it to a function, which then gets each committed command on every node",
        "is_leader()": "whether this node leads",
      }),
      LockInfo: entries({
        holder: "the client that holds the lock",
        count: "how often the holder has acquired it",
        expires_at: "when the grant ends, or None",
      }),
    },
  },
};

/** @param {string | null | undefined} name the Python class that Synod drives; none for handlers @returns {Supplied} */
export function suppliedTo(name) {
  if (!name) return { names: [...HANDLERS, ...CALLS], methods: [], members: {} };
  const { names = [], methods = [], members = {} } = OF_CLASS[name] ?? {};
  return { names: [...CLASS_CALLS, ...names], methods, members };
}

export const PYTHON_NOTES = [
  "Your code runs in CPython, without files, threads or a network. Clocks, random numbers and `asyncio` follow the simulation.",
  "Messages and saved values are JSON. Tuples come back as lists, and the keys of a dict come back as strings.",
];
