// Tells written code from a starter. A starter gets stored too, for example with the number of hints that were opened.

/** The starters of each exercise that this page has loaded, in all styles. @type {Map<string, string[]>} */
export const starters = new Map();

/** @param {string} code */
const squeezed = (code) => code.replaceAll(/\s/g, "");

/** Whether some code differs from the starters by more than white space. @param {string} exercise @param {string} code */
export const isWritten = (exercise, code) =>
  !starters.get(exercise)?.some((starter) => squeezed(starter) === squeezed(code));
