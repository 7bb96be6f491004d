// `synod/text` for bundlers: the text type alone. A top-level `await` here would break bundles that are no ES modules.
import start from "../pkg/text.js";

export { TextReplica } from "../pkg/text.js";
export { TabSync } from "./tab-sync.js";

/** @type {typeof import("./text.js").init} */
export async function init(source) {
  await start({ module_or_path: /** @type {import("../pkg/text.js").InitInput} */ (source) });
}
