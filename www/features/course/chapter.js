// Loads the chapters of the course. Each chapter is a JSON file, whose format docs/COURSE.md describes.

/** @typedef {import("./goal.js").Goal} Goal */

/** A node, named by its number or by its role or status. @typedef {number | "leader" | "follower" | "crashed"} NodeRef */

/** An action as in a script, without a time. @typedef {{ do: Action["do"], node?: NodeRef, [field: string]: unknown }} StepAction */

/**
 * A button under the stage.
 * @typedef {object} Button
 * @property {string} label
 * @property {StepAction | StepAction[]} do
 */

/**
 * An entry in a node's menu.
 * @typedef {object} Entry
 * @property {string} label
 * @property {StepAction} do an action without its node
 * @property {"up" | "crashed" | "paused"} [on] the entry appears when the node has this status; "up" by default
 */

/**
 * One click in the solution of a step.
 * @typedef {object} Press
 * @property {string} press the label of a button or of an entry
 * @property {NodeRef} [node] the node whose menu has the entry
 * @property {Goal} [until] the goal to wait for before the next click
 */

/**
 * @typedef {object} Step
 * @property {string} task what to do, in one short sentence
 * @property {string} [text] background to read first
 * @property {Scenario} [run] a new run for this step; by default the previous step's run continues
 * @property {number} [open_ms] the time at which that run opens
 * @property {string} [picture] replaces the chapter's picture in this step
 * @property {Button[]} [buttons]
 * @property {Goal} goal the condition that completes the step
 * @property {Press[]} [way] one solution; if it is absent, waiting is enough and the run plays by itself
 * @property {string} [then] the explanation after the step; without it the next step follows at once
 */

/**
 * @typedef {object} Chapter
 * @property {string} title
 * @property {string} about one sentence on what the chapter teaches
 * @property {(string | Entry)[]} [menu] each node's menu: names from `ENTRIES`, or custom entries
 * @property {boolean} [plays] whether the run plays before the reader has acted
 * @property {string} [picture] the name of one of the protocol's pictures; the default is its first one
 * @property {number} [thumbnail] the list of chapters shows the end of this step, counted from 1
 * @property {Step[]} steps
 * @property {{ label: string, text: string, href: string }[]} next links to follow afterwards: an exercise, an
 *   experiment or a scenario
 */

/** The name of a step's picture, if the chapter chooses one. @param {Chapter} chapter @param {number} number the step's index */
export const pictureOf = (chapter, number) => chapter.steps[number].picture ?? chapter.picture;

/** @template T @param {string} name @returns {Promise<T>} */
async function read(name) {
  const response = await fetch(new URL(`learn/${name}.json`, document.baseURI));
  if (!response.ok) throw new Error(`The course's file “${name}” cannot be fetched.`);
  return response.json();
}

/** The names of all chapters, in their order. @returns {Promise<string[]>} */
export const readOrder = () => read("chapters/index");

/** @param {string} name @returns {Promise<Chapter>} */
export const readChapter = (name) => read(`chapters/${name}`);

/** Reads the short chapter of the start page. @returns {Promise<Chapter>} */
export const readDoor = () => read("door");
