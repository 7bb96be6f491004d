export const sample = (n) => ({ id: "echo javascript", value: { code: `// change ${n}`, base: null } });
