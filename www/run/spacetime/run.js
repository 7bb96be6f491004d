// The space-time diagram of a simulated run, in the words of its protocol's view.

import { plainLabel } from "../picture/chosen-messages.js";
import { momentOf } from "../picture/moment.js";
import { pastOf } from "./story.js";
import { Spacetime } from "./spacetime.js";

/** The cache of labels is emptied at this size. */
const LABELS_KEPT = 5000;
/** A protocol without roles still shows which nodes have crashed. */
const NO_ROLES = {};
/** The window after an action shows at least so many virtual milliseconds. */
const AFTER_ACTION_MS = 50;

export class RunDiagram extends Spacetime {
  /** The labels of messages by id. @type {Map<number, { text: string, isOwn: boolean }>} */
  labels = new Map();
  /** Identifies the run and the focus for which the labels were made. */
  labelled = "";
  /** The time of the latest action that is a stop of free play. @type {number | undefined} */
  actedAt = undefined;

  /** @param {Director} director its player's frame must have been read */
  drawRun(director) {
    const { player, view, guide } = director;
    const { nodes, clients } = player.frameReader;
    const { focus } = guide.story().mark;
    const moment = momentOf(player, { mark: { focus } });
    const labelled = JSON.stringify([view.protocol, player.histories, focus?.values]);
    if (labelled !== this.labelled || this.labels.size > LABELS_KEPT) this.labels.clear();
    this.labelled = labelled;
    const passed =
      guide.steps.length === 0 ? director.foundStops.filter(({ place }) => place.now <= player.now) : [];
    const actedAt = passed.findLast(({ kind }) => kind === "action")?.place.now;
    if (actedAt !== this.actedAt && actedAt !== undefined && this.store.now.follows && !player.playing)
      this.from = this.to = 0;
    this.actedAt = actedAt;
    this.draw({
      // A getter, because the player frees a simulation when it replaces it.
      get sim() {
        return player.simulation;
      },
      ...{ nodes, clients, you: player.you, histories: player.histories, playing: player.playing },
      labelOf: (id) => this.labelOf(id, view, moment),
      past: pastOf(view.timeline ?? NO_ROLES, moment),
      stops: [...guide.steps, ...passed].map(({ name, place }) => ({ name, at: place.now })),
    });
  }

  /** The window begins at the latest action, while its consequences are few. @override */
  open() {
    super.open();
    const { actedAt } = this;
    if (actedAt === undefined || actedAt < this.from) return;
    const span = Math.max(AFTER_ACTION_MS, 1.3 * (this.sim.now_ms - actedAt));
    this.show(actedAt - 0.08 * span, span);
    this.grows = true;
  }

  /** @param {number} id @param {View} view @param {Moment} moment */
  labelOf(id, view, moment) {
    const known = this.labels.get(id);
    if (known) return known;
    const message = moment.message(id);
    const { text, cargo = [], subject } = view.label?.(message, moment) ?? plainLabel(message, view);
    const label = {
      text: [text, ...cargo.map((cell) => cell.text)].join(" "),
      isOwn: Boolean(subject),
    };
    // A view may know too little of a message that is not sent yet.
    if (message.sent_by < moment.position) this.labels.set(id, label);
    return label;
  }
}
