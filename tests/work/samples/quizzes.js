// A quiz with one answer. Two samples may answer the same question, or different ones.
export const sample = (n) => ({
  id: "#/quiz?protocol=raft&seed=4711",
  value: [0, 1, 2].map((place) => (place === Math.abs(n) % 3 ? { text: "1 1", picked: [n] } : null)),
});

export const holds = (merged, value) =>
  value.every((answer, place) => !answer || String(answer.picked) === String(merged[place]?.picked));
