/// <reference lib="esnext.disposable" />
import type { InitInput } from "../pkg/text.js";

export { TabSync, TextReplica } from "../pkg/text.js";
export type { TabAnnotations, TabHooks, TabMessage, TabPeer } from "../pkg/text.js";
export type {
  TextAuthor,
  TextConflict,
  TextMark,
  TextPatch,
  TextRange,
  TextSnapshot,
  TextWording,
} from "../pkg/text.js";

// Each call that takes bytes takes an `ArrayBuffer`. These get theirs from a connection.
declare module "../pkg/text.js" {
  interface TextReplica {
    apply(bytes: ArrayBuffer): TextPatch[];
    applyQuietly(bytes: ArrayBuffer): void;
    changesSince(version: ArrayBuffer): Uint8Array;
    resolve(anchor: ArrayBuffer): number | undefined;
    replaceByLines(index: number, len: number, text: string): void;
  }
}

/**
 * Loads the wasm module. Wait for it before you make a replica. Further calls load nothing.
 * @param source the address or the bytes of `synod/text.wasm`, if your bundler does not find that file
 */
export function init(source?: InitInput): Promise<void>;
