// The controls on a replica's card: its text as a field, and the button that takes it offline.

import { buttonWidth } from "../../run/controls/layout.js";
import { focusIndex, lettersOf } from "./document.js";
import { drawExcerpt } from "./lines.js";
import { presenceVerb } from "./offline.js";
import { authorColour, waitingWords } from "./replicas.js";
import { STRIP, drawStrip } from "./tagged.js";
import { LENGTH_MAX, typingActions, whyBlocked } from "./typing.js";

const FIELD_MIN = { width: 70, height: 28 };
const [ROW, GAP] = [26, 4];
const BUTTON_WIDTH = buttonWidth("Go offline");
/** A card of this width has room for a line beside its button. */
const WIDE = 240;
/** A card's body of this size has room for a strip of letters with their IDs. */
const LARGE = { width: 300, height: 100 };
/** The largest size comes first. A phone zooms into a field with a size below 16. */
const FONT_SIZES = [26, 20, 16];

/**
 * Draws a replica's text as a field. Returns false if the picture has no controls, or no room for them.
 * @param {Drawing} drawing
 * @param {Moment<SequenceView>} moment
 * @param {NodeSummary} node
 * @param {Box} body
 * @param {{ isBare?: boolean }} [how] `isBare`: the picture shows tombstones and waiting edits elsewhere
 */
export function drawEditable(drawing, moment, node, body, { isBare = false } = {}) {
  if (!drawing.desk || body.width < FIELD_MIN.width || body.height < FIELD_MIN.height) return false;
  const field = { ...body, y: body.y - 2 };
  /** Takes a row from the foot of the field, if that has room to spare. */
  const takeRow = (height = ROW) => {
    if (field.height - height - GAP < FIELD_MIN.height) return null;
    field.height -= height + GAP;
    return { ...field, y: field.y + field.height + GAP, height };
  };
  const hasStrip = !isBare && body.width >= LARGE.width && body.height >= LARGE.height;
  const foot = moment.nodes.length > 1 && body.width >= BUTTON_WIDTH ? takeRow(hasStrip ? STRIP : ROW) : null;
  if (foot)
    drawSwitch(drawing, moment, node.id, {
      ...foot,
      height: ROW,
      x: foot.x + foot.width - BUTTON_WIDTH,
      width: BUTTON_WIDTH,
    });
  const letters = lettersOf(moment, node.id);
  const isWaiting = moment.detail(node.id).view.waiting > 0;
  if (!isBare && (isWaiting || hasStrip || letters.some(({ deleted }) => deleted))) {
    const line =
      foot && foot.width >= WIDE
        ? { ...foot, width: foot.width - BUTTON_WIDTH - 2 * GAP }
        : takeRow(hasStrip ? STRIP : ROW);
    if (line && isWaiting)
      drawing.cell(drawing.part(`waiting ${node.id}`, line), waitingWords(moment, node.id), {
        colour: "warn",
        look: "dashed",
      });
    else if (line && hasStrip) drawStrip(drawing, letters, focusIndex(moment, letters), line);
    else if (line)
      drawExcerpt(drawing, letters, nearestTombstone(letters, focusIndex(moment, letters)), line);
  }
  drawing.editor(field, editorOf(moment, node, fontSize(moment, field)));
  return true;
}

/** @param {import("./document.js").Letter[]} letters one of which is deleted @param {number} index */
function nearestTombstone(letters, index) {
  const before = letters.findLastIndex(({ deleted }, k) => deleted && k <= index);
  const after = letters.findIndex(({ deleted }, k) => deleted && k > index);
  return before < 0 || (after >= 0 && after - index < index - before) ? after : before;
}

/** The largest size at which the longest text has about enough room. @param {Moment} moment @param {Box} field */
function fontSize({ nodes }, { width, height }) {
  const longest = Math.max(12, ...nodes.map(({ glance }) => glance.length));
  const capacity = (/** @type {number} */ size) =>
    Math.floor((height - 8) / (1.35 * size)) * (width / (0.7 * size));
  return FONT_SIZES.find((size) => capacity(size) >= longest && width >= 7 * size) ?? FONT_SIZES.at(-1);
}

/** The letters of each replica's field. @param {Moment} moment */
const fieldLettersOf = (moment) =>
  moment.nodes.map(({ id: node }) =>
    lettersOf(moment, node)
      .filter(({ deleted }) => !deleted)
      .map(({ id, text, node: author }) => ({ id: String(id), text, colour: authorColour(author) })),
  );

/** @param {Moment<SequenceView>} moment @param {NodeSummary} node @param {number} [size] @returns {import("../../run/controls/types").Editor} */
function editorOf(moment, node, size) {
  const letters = moment.memoUntilEvent(fieldLettersOf)[node.id];
  const isCut = letters.length < moment.detail(node.id).view.length;
  const blocked = isCut ? "This text is too long to edit here." : whyBlocked(moment, node);
  return {
    name: `text ${node.id}`,
    label: `Text of node ${node.id}`,
    letters,
    size,
    hint: blocked ? "" : "Type here",
    maxLength: LENGTH_MAX,
    blocked,
    edit: (change) => typingActions(moment.you, node.id, change),
  };
}

/** @param {Drawing} drawing @param {Moment} moment @param {number} id @param {Box} box */
function drawSwitch(drawing, moment, id, box) {
  const { label, intent } = presenceVerb(moment, id);
  const button = { label, spoken: `${label}: node ${id}`, press: () => intent };
  drawing.control(box, { name: `link ${id}`, buttons: [button] });
}
