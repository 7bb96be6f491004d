export const sample = (n) => ({ id: "paxos", value: { [`step-${n}`]: { done: true, misses: n % 3 } } });

export const holds = (merged, value) => Object.keys(value).every((step) => merged[step]?.done);
