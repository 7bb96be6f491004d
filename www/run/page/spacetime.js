// The picture "Timeline": the run as a space-time diagram.

import { byId } from "../../lib/dom.js";
import { plainLabel } from "../picture/chosen-messages.js";
import { momentOf } from "../picture/moment.js";
import { Spacetime } from "../stage/spacetime.js";
import { pastOf } from "../stage/spacetime-story.js";

/** The labels of more messages than this are made anew. */
const LABELS_KEPT = 5000;
/** A protocol without roles still shows which nodes have crashed. */
const NO_ROLES = {};

export class SpacetimeFace {
  /** @param {RunPage} run */
  constructor(run) {
    this.run = run;
    /** The labels of messages by id, and the run and focus for which they were made. */
    this.labels = { of: "", known: /** @type {Map<number, { text: string, isOwn: boolean }>} */ (new Map()) };
    this.diagram = new Spacetime(byId("spacetime-diagram"), run.state, {
      go: (id) => run.openEvent(id),
      seek: (ms) => {
        run.player.pause();
        run.player.seek(ms);
      },
      redraw: () => run.redraw(),
    });
  }

  get isShown() {
    return this.run.shown.face === "time";
  }

  /** Turns to it, or back. */
  turn() {
    const { face, faceBefore } = this.run.shown;
    this.run.state.set(this.isShown ? { face: faceBefore } : { face: "time", faceBefore: face });
  }

  draw() {
    const { run } = this;
    const { player, director, view } = run;
    const { nodes, clients } = player.frameReader;
    const moment = momentOf(player, { mark: { focus: director.story().mark?.focus } });
    const of = JSON.stringify([view.protocol, player.histories, moment.mark.focus?.values]);
    if (of !== this.labels.of || this.labels.known.size > LABELS_KEPT) this.labels = { of, known: new Map() };
    const stops = director.isGuided
      ? director.steps
      : (director.free?.stops ?? []).filter(({ place }) => place.now <= player.now);
    this.diagram.draw({
      // A getter, because the player frees a simulation when it replaces it.
      get sim() {
        return run.player.simulation;
      },
      histories: player.histories,
      nodes,
      clients,
      you: player.you,
      labelOf: (id) => this.labelOf(id, moment),
      past: pastOf(view.timeline ?? NO_ROLES, moment),
      stops: stops.map(({ name, place }) => ({ name, at: place.now })),
      playing: player.playing,
    });
  }

  /** @param {number} id @param {Moment} moment */
  labelOf(id, moment) {
    const { view, player } = this.run;
    let label = this.labels.known.get(id);
    if (label) return label;
    const message = player.simulation.message(id);
    const { text, cargo = [], subject } = view.label?.(message, moment) ?? plainLabel(message, view);
    label = { text: [text, ...cargo.map((cell) => `[${cell.text}]`)].join(" "), isOwn: Boolean(subject) };
    // A view may know too little of a message that is not sent yet.
    if (message.sent_by < moment.position) this.labels.known.set(id, label);
    return label;
  }
}
