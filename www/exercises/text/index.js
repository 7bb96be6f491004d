// The descriptor of the exercise on a shared text.

import { text, textClass, textWords } from "./adversary/index.js";
import { LONG_CLASS_TEXTS, LONG_TEXTS } from "./adversary/long.js";
import { TEXT_PROMISES, textOutcomes } from "./adversary/outcomes.js";
import { documentGaps } from "./generator.js";
import { watchTextClass } from "./monitor/class.js";
import { watchText } from "./monitor/index.js";

/** @type {import("../judge/descriptor.js").Descriptor} */
export default {
  monitors: { text: watchText, "text-class": watchTextClass },
  generators: { "document-gaps": documentGaps },
  strategies: { text, "text-words": textWords, ...LONG_TEXTS },
  classStrategies: { "text-class": textClass, ...LONG_CLASS_TEXTS },
  outcomes: () => ({
    promises: TEXT_PROMISES,
    strategy: textOutcomes,
    ideas: ["Remove an erased letter from the list at once.", "Apply an edit again when it arrives twice."],
  }),
};
