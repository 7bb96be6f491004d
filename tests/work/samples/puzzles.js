// A puzzle in which some messages have arrived.
export const sample = (n) => ({
  id: "typo",
  value: { title: "The letter that stays", moves: `v1-n${Math.abs(n)}` },
});
