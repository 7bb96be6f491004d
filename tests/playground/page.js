// What the tests of gestures in a picture share.
import { centreOf } from "../../www/run/picture/geometry.js";

const node = (page, id) => page.locator(`[data-node="${id}"]:visible`).first();
export const centre = async (page, id) => centreOf(await node(page, id).boundingBox());
export const cuts = (page) =>
  page.evaluate(() =>
    window.synod.player
      .frame()
      .everyCut()
      .map((ends) => ends.join(""))
      .sort(),
  );

export async function drag({ mouse }, first, ...rest) {
  await mouse.move(first.x, first.y);
  await mouse.down();
  for (const { x, y } of rest) await mouse.move(x, y);
  await mouse.up();
}
