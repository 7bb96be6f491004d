// The checker's functions, with clear errors for a history of the wrong type. The wasm bindings would misread it.
import { bytesOf } from "../lib/bytes.js";

/** @param {Pick<typeof import("../pkg/check.js"), "check" | "checkFile">} wasm */
export const checks = (wasm) => ({
  /** @type {typeof wasm.check} */
  check(text, options) {
    if (typeof text === "string") return wasm.check(text, options);
    throw new TypeError(
      "check takes the text of a history. Pass JSON.stringify(operations), or give the bytes of a file to checkFile.",
    );
  },
  /** @type {typeof wasm.checkFile} */
  checkFile(file, options) {
    const bytes = bytesOf(file);
    if (bytes) return wasm.checkFile(bytes, options);
    throw new TypeError("checkFile takes the bytes of a file as a Uint8Array, such as readFileSync(path).");
  },
});
