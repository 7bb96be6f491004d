// The bundled fonts, for the tests that open the page without a server.
import { expect } from "@playwright/test";

export const FONTS = ["Inter", "Source Serif 4"];

/** Returns the families of the fonts that have arrived. This function runs in the page. */
export const loadedFonts = () =>
  [...document.fonts]
    .filter(({ status }) => status === "loaded")
    .map(({ family }) => family.replaceAll('"', ""))
    .sort();

/** @param {import("@playwright/test").Page} page */
export const expectFonts = (page) => expect.poll(() => page.evaluate(loadedFonts)).toEqual(FONTS);
