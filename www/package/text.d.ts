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

/**
 * Loads the wasm module. Wait for it before you make a replica. Further calls load nothing.
 * @param source the address or the bytes of `synod/text.wasm`, if your bundler does not find that file
 */
export function init(source?: InitInput): Promise<void>;
