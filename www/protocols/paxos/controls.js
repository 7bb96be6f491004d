// The controls in the pictures of single-decree Paxos: a form for each node, and a button above them.

import { actionsIn, press } from "../../run/controls/forms.js";
import { ROW, buttonWidth } from "../../run/controls/layout.js";
import { colourOf } from "../../run/picture/drawing.js";
import { viewOf } from "./standing.js";
import { obstacleOf, proposal, valueField } from "./verbs.js";

/** @typedef {import("../../run/controls/types").Form} Form */

const GAP = 6;
/** The height that the button takes from a picture. */
const FORM_HEIGHT = ROW + GAP;

/** Whether the user gives values to the nodes directly. The picture then has no clients. @param {Drawing} drawing @param {Moment} moment */
export const isFree = ({ desk }, { options }) => Boolean(desk || options.always_prepare);

/** @param {Moment} moment @param {number} id @param {string} [label] @returns {Required<Form>} */
const formOf = (moment, id, label = "Propose") => ({
  name: `proposer ${id}`,
  label: `Node ${id}`,
  fields: [valueField(moment, id)],
  buttons: [
    {
      ...{ label, spoken: `${label} at node ${id}`, blocked: obstacleOf(moment, id) },
      press: ({ value }) => proposal(id, value),
    },
  ],
});

/** A form in each node's row. A low row has only the button. @param {Moment} moment @returns {import("../../run/ring/types").Column} */
export const proposeColumn = (moment) => ({
  title: "new value",
  letters: [12.4, 22],
  cells(id) {
    const forms = ["Propose", "Send", "Go"].map((label) => formOf(moment, id, label));
    const [{ name, fields, buttons }] = forms;
    const button = {
      ...buttons[0],
      label: `Propose ${fields[0].value}`,
      press: () => proposal(id, fields[0].value),
    };
    return { forms: [...forms, { name, buttons: [button] }] };
  },
});

/**
 * Lets the outermost two nodes that can take a value, and differ in colour, propose at the same moment.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @returns {import("../../run/controls/types").Button}
 */
function competition({ desk }, moment) {
  const ready = moment.nodes.map(({ id }) => id).filter((id) => !obstacleOf(moment, id));
  const apart = ready.filter((id) => !viewOf(moment, id).acceptor);
  const ids = apart.length > 1 ? apart : ready;
  const last = ids.findLast((id) => colourOf(id + 1) !== colourOf(ids[0] + 1)) ?? ids[ids.length - 1];
  return {
    label: "Let two compete",
    blocked: ids.length < 2 ? "That takes two running nodes that are not proposing already." : undefined,
    press() {
      const intents = [ids[0], last].map((id) => {
        const form = formOf(moment, id);
        return press(form, form.buttons[0], desk?.typedIn(form.name) ?? {});
      });
      return (
        intents.find((intent) => !actionsIn(intent)) ?? intents.flatMap((intent) => actionsIn(intent) ?? [])
      );
    },
  };
}

/**
 * Draws the button if the user can act, and a picture in the area below it.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {() => void} drawPicture
 */
export function drawWithButtons(drawing, moment, drawPicture) {
  if (!drawing.desk) return drawPicture();
  const { area } = drawing;
  const button = competition(drawing, moment);
  const box = { x: area.x, y: area.y - 2, width: buttonWidth(button.label) + GAP, height: ROW };
  drawing.control(box, { name: button.label, buttons: [button] });
  drawing.area = { ...area, y: area.y + FORM_HEIGHT, height: area.height - FORM_HEIGHT };
  drawPicture();
  drawing.area = area;
}
