// `synod/text` for bundlers: the text type alone. A top-level `await` here would break bundles that are no ES modules.
import { guardText } from "../lib/text-arguments.js";
import start, { TabSync as BareSync, TextReplica } from "../pkg/text.js";

guardText(TextReplica, BareSync);

export { TextReplica };
export { TabSync } from "./tab-sync.js";

/** @type {typeof import("./text.js").init} */
export async function init(source) {
  await start({ module_or_path: /** @type {import("../pkg/text.js").InitInput} */ (source) });
}
