// What each of the six systems must do, for "About this run" and the manual. The system's exercise has that list.
import { readJson } from "./files.js";

/** @returns {Record<string, { text: string, run: string, code?: string, note?: string }[]>} by protocol */
export function readRequirements() {
  const systems = Object.entries(readJson("www/content/protocols.json")).filter(([, it]) => it.exercise);
  return Object.fromEntries(
    systems.map(([protocol, { exercise }]) => {
      const { requirements = [] } = readJson(`www/content/exercises/${exercise}/exercise.json`);
      return [protocol, requirements.filter((/** @type {{ run?: string }} */ { run }) => run)];
    }),
  );
}
