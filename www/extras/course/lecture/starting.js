// Starts a lecture in this tab, or continues the one that a reload or a closed tab has left.

import { errorWords, notice, noticeError } from "../../../lib/notices.js";
import { findRelay } from "../../../lib/relay/address.js";
import { newKeys, readToken, tokenOf } from "../../../lib/relay/keys.js";
import { INVITE } from "../../../common/lecture/controls.js";
import { Lecturer } from "../../../common/lecture/lecturer.js";
import { writeRoute } from "../../../run/links/address-bar.js";
import { withFields } from "../../../run/links/route.js";
import { openInvitation, openNoRelay } from "./dialogs.js";
import { isLedElsewhere, keptLecture, keptScreen, stopLeadingHere, wasLedHere } from "./kept.js";
import { Lecture, endLecture } from "./lead.js";
import { loadQuestion } from "./question.js";
import { canContinue, keepLesson, portableHash, restoreScreen } from "./screen.js";
import "../styles.css";

/** @typedef {import("./screen.js").Shell} Shell */
/** @typedef {import("./kept.js").Kept} Kept */

/** On these pages the user is a reader, and gets no offer to lead. */
const READERS_PAGES = ["follow", "embed"];

/** The lecture that this tab leads, or is about to lead. @type {Promise<Lecture> | null} */
let current = null;
/** Removes the offer to continue. */
let offer = new AbortController();

/** Shows the link of the lecture. A lecture that nobody has ended goes on with its link. @param {Shell} shell */
export async function invite(shell) {
  const relay = await findRelay();
  if (!relay) return openNoRelay(withFields(await portableHash(shell), { [INVITE]: "1" }));
  const kept = keptLecture();
  const lecture = await lead(shell, { ...(kept ?? { token: tokenOf(newKeys()) }), relay });
  openInvitation(lecture, kept !== null);
}

/** Goes on where a page without a relay has stopped. A link never shows anything to a class that already follows. @param {Shell} shell */
export async function arrive(shell) {
  writeRoute(location.hash.replace(new RegExp(`[?&]${INVITE}=1$`), ""));
  keepLesson(shell);
  shell.presenter?.set({ presents: true });
  return keptLecture() ? resume(shell) : invite(shell);
}

/** Continues the lecture of this tab after a reload. Any other tab asks first, because the class sees what it shows. @param {Shell} shell */
export async function resume(shell) {
  const kept = keptLecture();
  if (!kept) return;
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (
    performance.getEntriesByType("navigation")
  );
  const isReload = wasLedHere() && navigation?.type === "reload";
  if (!isReload && (await isLedElsewhere())) return void (current || stopLeadingHere());
  if (wasLedHere()) await lead(shell, kept);
  else if (!current && !READERS_PAGES.includes(shell.shown))
    offerToContinue(shell, "Your lecture has not ended. The class waits at your last step.");
}

/** @param {Kept} kept */
const connect = ({ relay, token }) => new Lecturer({ relay: relay.url, keys: readToken(token) });

/** Ends the lecture for the class, whichever tab leads it. Rejects without a connection. */
export async function endKept() {
  const kept = keptLecture();
  if (kept) await connect(kept).end();
}

/** @param {Shell} shell @param {string} words */
function offerToContinue(shell, words) {
  // Another tab may end the lecture while the offer is shown.
  const withKept = (/** @type {(kept: Kept) => Promise<unknown>} */ use) => () => {
    const kept = keptLecture();
    if (kept) use(kept).catch(noticeError);
    else notice("The lecture has ended.");
  };
  const end = async (/** @type {Kept} */ kept) => endLecture(connect(kept));
  offer = new AbortController();
  notice(words, {
    signal: offer.signal,
    actions: [
      { label: "Continue the lecture", run: withKept((kept) => lead(shell, kept, true)) },
      { label: "End it", run: withKept(end) },
    ],
  });
}

/** @param {Shell} shell @param {Kept} kept @param {boolean} [returns] whether to leave another page for the lecture's last screen */
function lead(shell, kept, returns = false) {
  offer.abort();
  return (current ??= start(shell, kept, returns).catch((error) => {
    current = null;
    throw error;
  }));
}

/** @param {Shell} shell @param {Kept} kept @param {boolean} returns */
async function start(shell, kept, returns) {
  // The class must not see the run without the lecturer's actions, so the screen comes first.
  const screen = keptScreen();
  if (screen && (returns || canContinue(shell, screen)))
    await restoreScreen(shell, screen).catch((error) =>
      notice(`Your last step could not be restored. ${errorWords(error)}`, { bad: true, stays: true }),
    );
  // The question must be open before the followers send their votes again.
  const question = kept.asked && (await loadQuestion(kept.asked).catch(noticeError));
  const lecture = new Lecture(kept, shell, (hasMoved) => {
    current = null;
    if (hasMoved)
      notice("Another tab has taken over the lecture. The class no longer sees this one.", { stays: true });
  });
  if (kept.asked && question) lecture.ask(question, kept.asked);
  return lecture;
}
