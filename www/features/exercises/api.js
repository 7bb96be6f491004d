// The API for a node's code, used for completion and for the list beside the editor. docs/reference/custom-nodes.md has the details.

/** @type {[name: string, form: string, help: string][]} */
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
  ["log", "log(…)", "shows a line in the run's events"],
  ["time", "time()", "this node's clock, in milliseconds"],
  ["random", "random()", "a number from 0 to 1"],
  ["me", "me", "this node's number"],
  ["nodes", "nodes", "the numbers of all nodes"],
  ["sign", "sign(value)", "this node's signature of a value"],
  ["verify", "verify(node, value, signature)", "whether that node signed the value"],
  ["digest", "digest(value)", "a hash that is the same for equal values"],
];

/** @type {[name: string, form: string, help: string][]} */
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

/** The names that the editor offers for some code. @param {boolean} isClass whether it is a Python class in place of handlers */
export const completionsFor = (isClass) => [
  ...(isClass ? CLASS_CALLS : CALLS).map(([label, detail, info]) => ({
    label,
    detail,
    info,
    type: "function",
  })),
  ...(isClass ? [] : HANDLERS).map(([label, detail, info]) => ({ label, detail, info, type: "method" })),
];

export const PYTHON_NOTES = [
  "Your code runs in CPython, without files, threads or a network. Clocks, random numbers and `asyncio` follow the simulation.",
  "Messages and saved values are JSON. Tuples come back as lists, and the keys of a dict come back as strings.",
];
