// Reads the values that a user types.

/**
 * What somebody typed, as a value: `7`, `dark`, the set `[milk, eggs]`, the record `{"theme": "dark"}`.
 * @param {string} text
 * @returns {import("../../pkg/types.js").StoredValue}
 */
export function valueOf(text = "") {
  const trimmed = text.trim();
  if (trimmed.startsWith("[") && trimmed.endsWith("]")) {
    const items = trimmed.slice(1, -1).split(",");
    return items
      .map((item) => item.trim())
      .filter(Boolean)
      .map(plainOf);
  }
  if (trimmed.startsWith("{") && trimmed.endsWith("}")) return recordOf(trimmed) ?? trimmed;
  return trimmed === "" ? 1 : plainOf(trimmed);
}

/** A number where one is written as such: `007` and `1e3` are texts, and stay what they are. @param {string} text */
function plainOf(text) {
  const number = Number(text);
  return Number.isSafeInteger(number) && String(number) === text ? number : text;
}

/** The record that somebody typed: as JSON, or without its quotes, `{theme: dark}`. @param {string} text */
function recordOf(text) {
  try {
    return JSON.parse(text);
  } catch {
    const parts = text.slice(1, -1).split(",");
    const fields = parts.map((part) => part.split(":").map((side) => side.trim()));
    const fits = fields.every((field) => field.length === 2 && /^\w+$/.test(field[0]) && field[1] !== "");
    return fits ? Object.fromEntries(fields.map(([name, value]) => [name, plainOf(value)])) : null;
  }
}
