// Makes histories of transactions in JSON Lines.

/** All transactions overlap and commit. Each is a list of steps with their results. */
export function concurrent(transactions) {
  const lines = ["invoke", "ok"].flatMap((type) =>
    transactions.map((steps, process) => {
      const value = steps.map(([verb, key, value]) => [
        verb,
        key,
        verb === "r" && type !== "ok" ? null : value,
      ]);
      return JSON.stringify({ process, type, f: "txn", value });
    }),
  );
  return lines.join("\n");
}

/** A write skew through `length` transactions. */
export const ring = (length, keyOf = (k) => k) =>
  concurrent(
    Array.from({ length }, (_, k) => [
      ["r", keyOf((k + 1) % length), []],
      ["append", keyOf(k), 1],
    ]),
  );
