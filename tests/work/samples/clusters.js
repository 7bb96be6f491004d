// A cluster with two branches.
const branch = (values) => ({
  ...{ format: 1, name: `Writes ${values}`, touched: true, position: 0, now: 0, end: 1000 },
  origins: values.map(() => "user"),
  scenario: {
    protocol: "raft",
    nodes: 3,
    script: values.map((value, k) => ({
      at_ms: 500 + k,
      do: "request",
      client: 0,
      op: { put: ["x", value] },
    })),
  },
});

export const sample = (n) => ({
  id: "raft-sample",
  value: { branches: [branch([1, 2]), { ...branch([1, Math.abs(n)]), parent: 0, fork_ms: 501 }], shown: 1 },
});
