// A number between a minus and a plus button.

import { centreOf } from "../picture/geometry.js";

export const STEPPER = { width: 104, height: 28 };

/**
 * Draws "− W = 2 +". Without controls, it draws only the number.
 * @param {Drawing} drawing
 * @param {Box} box
 * @param {{ name: string, label: string, value: number, min: number, max: number, change: (value: number) => import("./types").Intent }} stepper
 */
export function drawStepper(drawing, box, { name, label, value, min, max, change }) {
  const side = Math.min(box.height, 26);
  const style = { size: 15, bold: true, room: box.width - 2 * side };
  drawing.text([`${label} = ${value}`, `${label} ${value}`], centreOf(box), { ...style, align: "middle" });
  const ends = [
    { sign: "−", verb: "Lower", next: value - 1, x: box.x, limit: `${label} cannot be less than ${min}.` },
    {
      sign: "+",
      verb: "Raise",
      next: value + 1,
      x: box.x + box.width - side,
      limit: `${label} cannot be more than ${max}.`,
    },
  ];
  for (const { sign, verb, next, x, limit } of ends) {
    const blocked = next < min || next > max ? limit : undefined;
    const button = {
      label: sign,
      spoken: `${verb} ${label} from ${value}`,
      blocked,
      press: () => change(next),
    };
    drawing.control({ ...box, x, width: side }, { name: `${name} ${verb}`, buttons: [button] });
  }
  return drawing.take(drawing.part(name, box));
}
