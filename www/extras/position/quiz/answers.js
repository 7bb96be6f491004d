// The answers to quizzes, as a kind of work. A quiz's id is its address.

import { recall, remember } from "../../../lib/session.js";
import { fieldsOf, isInteger } from "../../../lib/unchecked.js";
import { Shelf } from "../../../lib/work/shelf.js";
import { TITLES } from "../../../run/catalog/titles.js";
import { POSITION_PROTOCOLS, parseRoute } from "../../../run/links/route.js";
import { LEVELS, RISING, quizHash, readAddress } from "./address.js";

/** `text` is the question's position. A draft has ticks that are not checked yet. @typedef {{ text: string, picked: number[], isDraft?: boolean }} Answer */
/** One for each question; null while nothing is picked. @typedef {(Answer | null)[]} Answers */

/** @param {Answer | null | undefined} answer */
export const isOpen = (answer) => !answer || answer.isDraft === true;

/** The `sessionStorage` key of the quiz at which this tab was last. Earlier releases kept its answers there too. @param {string} protocol */
export const tabKey = (protocol) => `synod-quiz-${protocol}`;

/** Throws if the id is no quiz. @param {string} id */
export const orderOf = (id) => readAddress(parseRoute(id).query).order;

/** The address of a quiz's first open question, or of its results. @param {Answers} answers @param {string} id */
export const onwardHash = (answers, id) =>
  quizHash({ order: orderOf(id), question: answers.findIndex(isOpen) + 1 || answers.length + 1 });

/** @type {Shelf<Answers>} */
export const quizzes = new Shelf({
  name: "quizzes",
  title: "Quizzes",
  isPassing: true,
  read(value, id) {
    if (!Array.isArray(value) || quizHash({ order: orderOf(id) }) !== id) return null;
    const answers = value
      .map(fieldsOf)
      .map(({ text, picked, isDraft }) =>
        typeof text === "string" && Array.isArray(picked) && picked.every(isInteger)
          ? { text, picked, ...(isDraft === true && { isDraft }) }
          : null,
      );
    return answers.some(Boolean) ? answers : null;
  },
  describe(answers, id) {
    const { protocol, level, seed, sheet } = orderOf(id);
    const name = `${level ? LEVELS[level] : RISING}, seed ${seed}${sheet ? `, sheet ${sheet}` : ""}`;
    const detail = `${answers.filter((answer) => !isOpen(answer)).length} of ${answers.length} answered`;
    return { title: `${TITLES[protocol] ?? protocol}: ${name}`, detail, href: onwardHash(answers, id) };
  },
  merge(newer, older, keep, _, file) {
    if (file?.age) return newer;
    const merged = newer.map(
      (answer, place) =>
        [answer, older[place]].find((each) => !isOpen(each)) ?? answer ?? older[place] ?? null,
    );
    for (const answers of [older, newer])
      if (answers.some((each, place) => each && String(each.picked) !== String(merged[place]?.picked)))
        keep(answers, answers);
    return merged;
  },
  old: {
    key: tabKey(""),
    read: () =>
      POSITION_PROTOCOLS.map((protocol) => fieldsOf(recall(tabKey(protocol)))).map(({ id, answers }) => [
        String(id),
        answers,
      ]),
    remove: (id) => remember(tabKey(orderOf(id).protocol), null),
  },
});
