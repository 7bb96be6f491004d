// Writes commands for the learner's shell.

/** Quotes a word for a shell, if it needs that. @param {string} word */
export function quoted(word) {
  if (/^[\p{L}\p{N}_./\\:@+-]+$/u.test(word) && (process.platform === "win32" || !word.includes("\\")))
    return word;
  return process.platform === "win32" ? `"${word}"` : `'${word.replaceAll("'", "'\\''")}'`;
}

export const PYTHON = process.platform === "win32" ? "py" : "python3";
