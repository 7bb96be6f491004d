// Reads one step of the simulator for the stops: its message, its rules and what its node has sent.

/** @import { Decision, StepContext } from "../../run/story/types" */

/**
 * A step at a node.
 * @template V
 * @typedef {object} Step
 * @property {TraceEvent} event the event that the decision has matched
 * @property {Moment} moment
 * @property {StepContext} context
 * @property {number} id the node
 * @property {V} view its state after the step
 * @property {any} fact what the event reports, if it is a milestone
 * @property {number} from the sender of the message that has arrived, or -1
 * @property {any} body of that message
 * @property {MessageDetail | undefined} message
 * @property {(rule: RuleName) => boolean} uses whether the node has applied a rule in this step
 * @property {(name: string) => boolean} reports whether the step has a milestone of this kind
 * @property {() => MessageDetail[]} sent the messages that the node has sent in this step
 */

/**
 * Makes a decision for events at nodes. It does not say the same twice in a row.
 * @param {Decision["when"]} when
 * @param {(step: Step<any>) => ReturnType<Decision["tell"]>} tell
 * @returns {Decision}
 */
export const stopAt = (when, tell) => ({
  when,
  tell(event, moment, context) {
    const step = event.node === null ? null : stepOf(event, event.node, moment, context);
    const telling = step && tell(step);
    if (!telling || telling.headline === context.previous?.headline) return null;
    // A single reply says what the node has decided, so it gets its label first.
    const sent = step.sent();
    const messages = sent.length === 1 ? [{ id: sent[0].id }] : undefined;
    return { ...telling, mark: { ...(messages && { messages }), ...telling.mark } };
  },
});

/** @param {TraceEvent} event @param {number} id @param {Moment} moment @param {StepContext} context @returns {Step<any>} */
function stepOf(event, id, moment, context) {
  const { events } = context;
  const input = event.kind === "milestone" || event.kind === "ignore" ? event.cause : event.id;
  const arrived = events.find((each) => each.id === input)?.message;
  const message = arrived == null ? undefined : moment.message(arrived);
  return {
    ...{ event, moment, context, id, message },
    view: moment.detail(id).view,
    fact: Object.values(event.fact ?? {})[0],
    from: message?.from.node ?? -1,
    body: message?.body,
    uses: (rule) => Boolean(event.rules?.includes(rule)),
    reports: (name) => events.some((each) => each.kind === "milestone" && each.name === name),
    sent: () =>
      moment.flights
        .filter(({ from, sent }) => from === id && sent === event.at_ms)
        .map((flight) => moment.message(flight.id))
        .filter(({ sent_by }) => sent_by === input),
  };
}

/** Selects the messages at whose arrival a node applies one of these rules. @param {RuleName[]} rules */
export const deliveredWith = (...rules) => rules.map((rule) => ({ kind: "deliver", rule }));

/** Joins the sentences that there is reason for. @param {(string | false | 0 | null | undefined)[]} sentences */
export const joined = (...sentences) => sentences.filter(Boolean).join(" ");
