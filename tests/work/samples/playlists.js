// A playlist with one moment.
export const sample = (n) => ({
  id: "sample",
  value: { title: "Monday", items: [{ link: "#/raft?lesson=leader-crash", title: "", note: `Note ${n}` }] },
});
