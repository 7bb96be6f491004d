// Changes to the reference solutions that beat the targets. Each follows the target's hints.

/** @type {Record<string, Record<"javascript" | "python", [from: string, to: string][]>>} */
export const FASTER = {
  echo: {
    javascript: [['send(sender, { type: "pong", client, value })', "echo(client, value)"]],
    python: [['send(sender, {"type": "pong", "client": client, "value": value})', "echo(client, value)"]],
  },
  broadcast: {
    javascript: [
      ['send(node, { type: "value", value }); unconfirmed.push', "unconfirmed.push"],
      [
        "if (!values.includes(value)) values.push(value); send",
        "values = [...new Set([...values, ...value])]; send",
      ],
      ["it.value !== value", "!value.includes(it.value)"],
      [
        'for (const { node, value } of unconfirmed) send(node, { type: "value", value });',
        `for (const node of others) {
          const value = unconfirmed.filter((it) => it.node === node).map((it) => it.value);
          if (value.length > 0) send(node, { type: "value", value });
        }`,
      ],
    ],
    python: [
      ['send(node, {"type": "value", "value": value}) unconfirmed.append', "unconfirmed.append"],
      ["if value not in values: values.append(value) send", "values[:] = {*values, *value}\n        send"],
      ["it != (sender, value)", "it[0] != sender or it[1] not in value"],
      [
        "for node, value in unconfirmed:",
        `for node in {node for node, _ in unconfirmed}:
        value = [value for to, value in unconfirmed if to == node]`,
      ],
    ],
  },
  paxos: {
    javascript: [
      [
        "if (!proposal) propose(op.propose);",
        `if (proposal || deferred) return;
        if (time() > heard_ms + 40) return propose(op.propose);
        deferred = op;
        set_timer("retry", 60);`,
      ],
      ["let waiting", "let [heard_ms, deferred] = [-100, null];\nlet waiting"],
      ["propose(proposal.value);", "propose(proposal.value);\nelse if (!chosen) propose(deferred.propose);"],
      ['if (message.type === "prepare")', 'heard_ms = time();\nif (message.type === "prepare")'],
    ],
    python: [
      [
        'if not proposal: propose(op["propose"])',
        `if proposal or deferred:
        return
    if time() > heard_ms + 40:
        return propose(op["propose"])
    deferred.append(op["propose"])
    set_timer("retry", 60)`,
      ],
      ["waiting = []", "heard_ms, deferred = -100, []\nwaiting = []"],
      [
        'propose(proposal["value"])',
        'propose(proposal["value"])\n    elif not chosen:\n        propose(deferred[0])',
      ],
      ["global highest", "global highest, heard_ms\n    heard_ms = time()"],
    ],
  },
  raft: {
    javascript: [
      ["lead(); advance();", "if (commit === entries.length - 1) lead();\nadvance();"],
      [
        "advance(); }",
        "const before = commit;\nadvance();\nif (before < commit && commit < entries.length) lead(); }",
      ],
    ],
    python: [
      ["lead() advance()", "if commit == len(entries) - 1:\n        lead()\n    advance()"],
      [
        "advance() def advance",
        "before = commit\n    advance()\n    if before < commit < len(entries):\n        lead()\n\n\ndef advance",
      ],
    ],
  },
  clocks: {
    javascript: [
      ['message.type === "sync"', 'message.type === "sync" && digest(store) !== digest(message.store)'],
    ],
    python: [['message["type"] == "sync"', 'message["type"] == "sync" and store != message["store"]']],
  },
  text: {
    javascript: [
      ["for (const letter of text)", "const word = [];\nfor (const letter of text)"],
      [
        'broadcast({ type: "edit", add: one }); at += 1; }',
        'word.push(one);\nat += 1; }\nbroadcast({ type: "edit", letters: word });',
      ],
    ],
    python: [
      ["for letter in text:", "word = []\n    for letter in text:"],
      [
        'broadcast({"type": "edit", "add": one}) at += 1',
        'word.append(one)\n        at += 1\n    broadcast({"type": "edit", "letters": word})',
      ],
    ],
  },
  pbft: {
    javascript: [
      [
        'broadcast({ type: "request"',
        'if (primary(view) === me && !(client in pending)) handle_request(client, op);\nelse broadcast({ type: "request"',
      ],
    ],
    python: [
      [
        'broadcast({"type": "request"',
        'if primary(view) == me and client not in pending:\n        return handle_request(client, op)\n    broadcast({"type": "request"',
      ],
    ],
  },
  locks: {
    javascript: [
      [
        "function answer_at_once(op) {",
        'function answer_at_once(op) {\nif (op.write && op.token < newest[op.write[0]]) return { refused: "old token" };',
      ],
    ],
    python: [
      [
        "def answer_at_once(op):",
        `def answer_at_once(op):
    if "write" in op and op["token"] < newest.get(op["write"][0], 0):
        return {"refused": "old token"}`,
      ],
    ],
  },
};
