// Writes to the terminal. All text is escaped here, so that a learner's prints cannot move the cursor or forge a line.
import { escapeControls } from "../../lib/text.js";

const STYLES = {
  plain: "",
  good: "1;32",
  bad: "1;31",
  warning: "33",
  strong: "1",
  soft: "2",
  success: "1;30;42",
};
const CLEAR_LINE = "\r\u001b[K";
const CLEAR_SCREEN = "\u001b[2J\u001b[H";

/** A line is a list of texts, each with an optional style. @typedef {(string | [keyof typeof STYLES, string])[]} Line */

/** @param {Line} line @param {boolean} [hasColour] */
export const textOfLine = (line, hasColour = false) =>
  line
    .map((part) => {
      const [style, text] = typeof part === "string" ? ["", part] : [STYLES[part[0]], part[1]];
      return hasColour && style && text
        ? `\u001b[${style}m${escapeControls(text)}\u001b[0m`
        : escapeControls(text);
    })
    .join("");

export class Terminal {
  #hasStatus = false;
  #endsInGap = false;

  /** @param {Pick<NodeJS.WriteStream, "write"> & Partial<NodeJS.WriteStream>} stream */
  constructor(stream) {
    const { NO_COLOR, CLICOLOR_FORCE, TERM } = process.env;
    this.stream = stream;
    this.isLive = Boolean(stream.isTTY) && TERM !== "dumb";
    this.hasColour = !NO_COLOR && (this.isLive || Boolean(CLICOLOR_FORCE && CLICOLOR_FORCE !== "0"));
  }

  /** @param {...Line} lines */
  print(...lines) {
    if (this.#endsInGap && lines[0]?.length === 0) lines.shift();
    this.#endsInGap = lines.at(-1)?.length === 0;
    const text = lines.map((line) => `${textOfLine(line, this.hasColour)}\n`).join("");
    this.stream.write(`${this.#hasStatus ? CLEAR_LINE : ""}${text}`);
    this.#hasStatus = false;
  }

  /** Shows a line that the next output replaces. Only a live terminal can do that. @param {string} text */
  showStatus(text) {
    this.stream.write(`${CLEAR_LINE}${escapeControls(text).slice(0, (this.stream.columns || 80) - 1)}`);
    this.#hasStatus = true;
  }

  /** Parts the earlier output from what follows. */
  newPage() {
    this.stream.write(this.isLive ? CLEAR_SCREEN : "\n");
  }
}
