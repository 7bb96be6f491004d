// Saves the current moment as a slide: its headline, its sentence and its picture.

import { embeddedFonts } from "../../lib/fonts.js";
import { FormState } from "../controls/form-state.js";
import { momentOf } from "../picture/moment.js";
import { paint } from "../picture/paint.js";
import { SLIDE, SLIDE_PICTURE, slideOf } from "../picture/slide.js";

/** A PNG has this many pixels for each pixel of the slide. */
const PNG_SCALE = 2;

/** Returns an SVG document in the colours of the current theme. @param {Director} director @param {string} picture @param {boolean} [canAct] whether the page shows the picture with its controls */
export async function slideSvg(director, picture, canAct = false) {
  const { player } = director;
  const story = director.guide.story();
  const moment = momentOf(player, { ...story, hasDots: false });
  const desk = canAct || player.hasCards ? new FormState(player.info, { isStill: true }) : null;
  return themedSlide(paint(director.view, picture, moment, SLIDE_PICTURE, { desk }), story);
}

/** Returns the slide of any drawing, in the colours of the current theme. @param {Drawing} drawing @param {Parameters<typeof slideOf>[1]} story */
export async function themedSlide(drawing, story) {
  const style = getComputedStyle(document.documentElement);
  return slideOf(
    drawing,
    story,
    (colour) => style.getPropertyValue(`--${colour}`).trim(),
    await embeddedFonts(),
  );
}

/** @param {string} svg of a slide */
export async function slideCanvas(svg) {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = document.createElement("canvas");
  [canvas.width, canvas.height] = [SLIDE.width * PNG_SCALE, SLIDE.height * PNG_SCALE];
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas;
}

/** @param {HTMLCanvasElement} canvas @returns {Promise<Blob>} */
export async function pngOf(canvas) {
  const blob = await new Promise((done) => canvas.toBlob(done));
  if (!blob) throw new Error("The browser cannot make a picture of this size.");
  return blob;
}
