// Makes the run of a cell stop at its point.

import { cellOf } from "./situations.js";

/**
 * @param {Pick<import("../../run/session/session.js").Session, "setSteps">} session it has just opened the cell's scenario
 * @param {import("./types").Situation} situation
 * @param {string} system
 */
export function guideCell(session, situation, system) {
  const { point, shows: why, tone } = cellOf(situation, system);
  if (!point) return;
  const { at_ms: now, position, headline, clients } = point;
  const parts = clients.map((client) => `client ${client}`);
  const broken = tone === "broken";
  const stop = {
    place: { now, position },
    headline,
    why,
    broken,
    mark: broken ? { wrong: parts } : { outline: parts },
  };
  session.setSteps([stop], situation.story);
}
