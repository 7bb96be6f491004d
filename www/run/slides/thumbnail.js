// A small picture of a ready scenario's key step. The page draws it from the run, one picture in each frame.

import { unsafeSVG } from "lit-html/directives/unsafe-svg.js";
import { until } from "lit-html/directives/until.js";
import { html, nothing } from "../../lib/dom.js";
import { protocolInfo } from "../../wasm/simulator.js";
import { FormState } from "../controls/form-state.js";
import { momentOf } from "../picture/moment.js";
import { paint } from "../picture/paint.js";
import { markupOf } from "../picture/slide.js";
import { ownScenario } from "../play/scenario.js";
import { playOf } from "../player/shared.js";
import { Session } from "../session/session.js";

export const SIZE = { width: 704, height: 396 };

/** The pictures wait for each other, so that the page stays responsive. */
let queue = Promise.resolve("");
/** A cache. @type {WeakMap<Lesson | View, Promise<unknown>>} */
const known = new WeakMap();

/**
 * Returns the SVG markup of a moment. The protocol must be loaded.
 * @param {Scenario} scenario
 * @param {(session: Session) => void} go moves to the moment
 * @param {string} [picture]
 * @param {SharedPlay} [play]
 */
export function sketch(scenario, go, picture, play) {
  const draw = async () => {
    await new Promise((done) => setTimeout(done));
    const info = protocolInfo(scenario.protocol ?? "");
    const session = new Session(info);
    const { player, director } = session;
    try {
      session.load(scenario, { play });
      go(session);
      player.frame();
      return markupOf(
        paint(director.view, picture ?? director.picture, momentOf(player, director.guide.story()), SIZE, {
          desk: player.hasCards ? new FormState(info, { isStill: true }) : undefined,
        }),
      );
    } finally {
      session.close();
    }
  };
  return (queue = queue.then(draw, draw));
}

/** An empty frame that shows a picture when it is ready. @param {Promise<string>} markup */
export const thumbnail = (markup) => frameOf(contentOf(markup));

/** A picture that fails stays empty: its title says the same. @param {Promise<string>} markup */
const contentOf = (markup) =>
  markup.then(unsafeSVG, (error) => {
    console.warn("Synod could not draw a small picture:", error);
    return nothing;
  });

/** @param {Promise<unknown>} content */
const frameOf = (content) =>
  html`<svg class="thumbnail" viewBox="0 0 ${SIZE.width} ${SIZE.height}" aria-hidden="true">
    ${until(content)}
  </svg>`;

/**
 * The move to the step that a lesson's small picture shows.
 * @param {Lesson} lesson @param {number} [rule] with a rule left out, that is the last step
 */
export const toKeyStep =
  (lesson, rule = -1) =>
  (/** @type {Session} */ session) => {
    session.setLesson(lesson, rule);
    const { steps, thumbnail } = lesson.guide ?? {};
    const key = rule < 0 && thumbnail ? steps?.findIndex(({ id }) => id === thumbnail) : undefined;
    session.goToStep(key ?? session.director.steps.length - 1);
  };

/** The protocol must be loaded. @param {Lesson} lesson */
export function lessonThumbnail(lesson) {
  // A user's code runs only on request.
  if (lesson.scenario.protocol === "custom") return nothing;
  const content = known.get(lesson) ?? contentOf(sketch(lesson.scenario, toKeyStep(lesson)));
  known.set(lesson, content);
  return frameOf(content);
}

/** The user's own cluster as it first opens. @param {View} view */
export function ownThumbnail(view) {
  const { protocol, play } = view;
  if (!play) return nothing;
  const scenario = ownScenario(protocol, play);
  const go = (/** @type {Session} */ session) => session.seek(scenario.open_ms ?? 0);
  const content =
    known.get(view) ?? contentOf(sketch(scenario, go, play.picture, playOf({ scenario, isOwn: true })));
  known.set(view, content);
  return frameOf(content);
}
