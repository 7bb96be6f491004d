export const sample = (n) => ({ id: "no-leader", value: [n] });

export const holds = (merged, value) => value.every((step) => merged.includes(step));
