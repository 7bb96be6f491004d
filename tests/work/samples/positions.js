// A position of Paxos.
export const sample = (n) => ({ id: "paxos", value: `${n} A@1\n-\n-` });
