// Finds the works in one student's files: which file solves which exercise, and which modules belong to it.
// A work is one student's code for one exercise. Users read it as a "submission".
import { posix } from "node:path";
import { exerciseFor } from "../engine.js";
import { TEST_FILE, byFunctions, recognise, sharesFunctions } from "../common/recognise.js";
import { exportedCodes } from "../common/exported.js";
import { codesOf, readWorks } from "../common/work.js";
import { joinFiles } from "../code/bundle.js";
import { CLASSES, classIn, classesIn, driving } from "../code/classes.js";
import { Modules, missingRaft, withRaft } from "../code/imports.js";
import { CODE_MB_MAX } from "./contents.js";

/** @import { Exercise, Language } from "../engine.js" */

/** `wanted` has the exercises that the teacher has named, if any. @typedef {{ exercises: Exercise[], wanted: Exercise[] }} Course */
/** @typedef {import("./layouts.js").OwnFile} OwnFile */
/** A module, and the file that holds it. @typedef {import("../code/bundle.js").SourceFile & { file: string }} Source */
/**
 * @typedef {object} Found
 * @property {string} file
 * @property {Exercise} [exercise] missing if it is not recognised
 * @property {Language} language
 * @property {string} code with its modules
 * @property {string[]} modules the other files whose code it has
 * @property {boolean} [isPasted]
 * @property {boolean} [isGuess] for handlers, whether only the file's path suggests the exercise
 * @property {boolean} [isSpare] it counts only if the student has nothing better
 * @property {string} [remark]
 * @property {string} [misread] why it must not run: one of its files is in another encoding
 */
/** What is not graded, and why. @typedef {{ file: string, problem: string, isMinor?: boolean, exercise?: Exercise, language?: Language }} Left */

/** Code that the grader does not read. With an exercise's name, it is meant as a solution. */
const OTHER_CODE = /\.([cm]js|[cm]?ts|pyw|java|go|rs|c|cpp)$/i;
const HANDLER = /\bon_(start|message|timer|request)\b/;
const CLASS_LINE = new RegExp(`^class +(${Object.keys(CLASSES).join("|")})\\b`, "m");
const [RAFT, LOCKS] = ["RaftNode", "DistributedLockManager"];

/**
 * Returns all works, whether or not they are wanted, and what holds none.
 * @param {OwnFile[]} files
 * @param {Course} course
 * @param {Source[]} [neighbours] further modules that the files can import
 * @returns {{ works: Found[], left: Left[] }}
 */
export function worksIn(files, course, neighbours = []) {
  const { works, left } = separateWorksIn(files, course, neighbours);
  return { works: works.map((work) => withMisread(withOwnRaft(work, works), files)), left };
}

/** @param {Found} work @param {OwnFile[]} files @returns {Found} */
function withMisread(work, files) {
  const bad = files.find(({ file, misread }) => misread && [work.file, ...work.modules].includes(file));
  if (!bad) return work;
  return {
    ...work,
    misread: bad.file === work.file ? bad.misread : `It imports ${bad.name}. ${bad.misread}`,
  };
}

/** The same, but a lock manager gets no Raft that it does not import by name. So the files may be those of several students. @type {typeof worksIn} */
export const separateWorksIn = (files, course, neighbours = []) => {
  const own = files.map((file) => ({ file, sources: sourcesOf(file) }));
  // A file wins over a notebook of the same name.
  const python = own
    .filter(({ file }) => file.language === "python")
    .sort((a, b) => Number(!/\.py$/i.test(a.file.name)) - Number(!/\.py$/i.test(b.file.name)))
    .flatMap(({ sources }) => sources);
  const importable = new Modules([...python, ...neighbours]);
  /** @type {Left[]} */
  const left = [];
  const works = own.flatMap(({ file, sources }) => {
    try {
      if (file.exported) return worksOfExport(file, course, left);
      const found = sources.flatMap((source) => worksOfSource(file, source, importable, course));
      if (found.length === 0) left.push(leftOf(file, sources, importable, course));
      return found;
    } catch (error) {
      left.push({ file: file.file, problem: /** @type {Error} */ (error).message });
      return [];
    }
  });
  // A class that another file extends is a module of that file's work.
  const importers = works.filter(({ modules }) => modules.length > 0);
  const imported = new Set(importers.flatMap(({ modules }) => modules));
  const isPart = (/** @type {Found} */ work) =>
    imported.has(work.file) &&
    importers.some(
      (other) =>
        other.modules.includes(work.file) &&
        !work.modules.includes(other.file) &&
        !other.isSpare &&
        (other.exercise === work.exercise || !classIn(work.code)),
    );
  return { works: works.filter((work) => !isPart(work)), left };
};

/** @param {OwnFile} file @returns {Source[]} */
function sourcesOf({ file, name, sources = [] }) {
  return sources.map((source, place) => ({
    name: place === 0 ? name : posix.join(posix.dirname(name), source.name),
    code: source.code,
    file,
  }));
}

/** @param {OwnFile} handed @param {Source} source @param {Modules<Source>} importable @param {Course} course @returns {Found[]} */
function worksOfSource({ file, language = "python", isPasted }, source, importable, course) {
  const { code } = source;
  if (!code.trim()) return [];
  const sources = language === "python" ? importable.importedBy(source) : [source];
  const path = `${posix.dirname(file)}/${posix.basename(source.name)}`;
  const classes = language === "python" && classIn(code) ? classesIn(code) : [];
  const exercise = recognise(course.exercises, { path, language, code: classes.length > 0 ? "" : code });
  // A file with an exercise's name may import its handlers, and an exercise's hidden code may have them.
  const hasHandlers =
    (exercise && language === "javascript") ||
    (exercise ? sources : [source]).some((it) => HANDLER.test(it.code));
  const isServed = (/** @type {Exercise | undefined} */ it) =>
    it?.library[language] && sharesFunctions(it, language, code);
  if (classes.length === 0 && !hasHandlers && ![exercise, ...course.wanted].some(isServed)) return [];
  if (sources.reduce((sum, it) => sum + it.code.length, 0) > CODE_MB_MAX * 1e6)
    throw new RangeError(`With its modules, the code is larger than ${CODE_MB_MAX} MB.`);
  const modules = [...new Set(sources.map((it) => it.file))].filter((it) => it !== file);
  const isSpare = isPasted || TEST_FILE.test(source.name);
  const work = { file, language, code: joinFiles(sources), modules, isPasted, isSpare };
  if (classes.length === 0)
    return [{ ...work, exercise, isGuess: !byFunctions(course.exercises, language, code) }];
  return classes.toReversed().flatMap((name) =>
    exercisesOfClass(name, exercise, course).map((own) => ({
      ...work,
      exercise: own,
      code: driving(work.code, name),
      // The Raft beside a lock manager may be only its part.
      isSpare: isSpare || (name === RAFT && classes.includes(LOCKS)),
    })),
  );
}

/** A teacher's exercise may have one of our classes. @param {string} name @param {Exercise | undefined} named the one that the path names @param {Course} course */
function exercisesOfClass(name, named, { exercises, wanted }) {
  const asked = wanted.filter((exercise) => exercise.class === name);
  if (asked.length === 1) return asked;
  if (named?.class === name) return [named];
  return asked.length > 0 ? asked : exercises.filter(({ id }) => id === CLASSES[name]);
}

/** @param {OwnFile} handed @param {Source[]} sources @param {Modules<Source>} importable @param {Course} course @returns {Left} */
function leftOf({ file, name, problem, isMinor, language, misread }, [source], importable, { exercises }) {
  const exercise = recognise(exercises, { path: posix.basename(name), language: "python", code: "" });
  if (problem && exercise && OTHER_CODE.test(name) && !TEST_FILE.test(name))
    return { file, problem, exercise };
  if (problem) return { file, problem, isMinor };
  if (TEST_FILE.test(name) || /^(import|from) +(unittest|pytest)\b/m.test(source.code))
    if (!exercise || TEST_FILE.test(name))
      return { file, problem: "These are the student's own tests.", isMinor: true };
  const isUser =
    language === "python" && importable.importedBy(source).some(({ code }) => CLASS_LINE.test(code));
  if (isUser) return { file, problem: "This only uses the class of another file.", isMinor: true };
  if (!source.code.trim()) return { file, problem: "The file is empty.", isMinor: !exercise, exercise };
  const wanted =
    exercise?.class && language === "python" ? `no class ${exercise.class}` : "no class of an exercise";
  const lack = `This defines ${wanted} at its top level, and no handler such as on_message.`;
  return { file, problem: misread ?? lack, isMinor: !exercise, exercise };
}

/** @param {OwnFile} handed @param {Course} course @param {Left[]} left gets what cannot be graded @returns {Found[]} */
function worksOfExport({ file, exported = "" }, { exercises }, left) {
  const read = readWorks(
    exported,
    exercises.map(({ id }) => id),
  );
  if (read.left.length > 0) left.push({ file, problem: read.left.slice(0, 3).join(" ") });
  return exercises.flatMap((exercise) =>
    Object.entries(read.works[exercise.id] ?? {}).flatMap(([of, work]) => {
      const language = /** @type {Language} */ (of);
      if (codesOf(work).some((code) => code.length > CODE_MB_MAX * 1e6)) {
        left.push({ file, exercise, language, problem: `The code is larger than ${CODE_MB_MAX} MB.` });
        return [];
      }
      const codes = exportedCodes(read.works, exercise, language);
      const remarks = [
        /^\W*synod_backup/.test(exported) && "This is a backup, not an export. Only its current code counts.",
        codes.length > 1 && "The export has both styles of Python, and the better one counts.",
      ];
      const remark = remarks.filter(Boolean).join(" ") || undefined;
      return codes.map((code) => ({ file, exercise, language, code, modules: [], remark }));
    }),
  );
}

/** A lock manager may import the student's Raft by a name that its file no longer has. @param {Found} work @param {Found[]} works @returns {Found} */
function withOwnRaft(work, works) {
  const module = work.language === "python" && classIn(work.code) === LOCKS && missingRaft(work.code);
  if (!module) return work;
  const rafts = works.filter(({ language, code }) => language === "python" && classIn(code) === RAFT);
  const folder = posix.dirname(work.file);
  const rankOf = (/** @type {Found} */ { file, isSpare }) =>
    (isSpare ? 2 : 0) + Number(posix.dirname(file) !== folder);
  const [raft] = rafts.sort((a, b) => rankOf(a) - rankOf(b));
  if (!raft) return { ...work, remark: `It imports ${module}, which is missing, so it ran on Synod's Raft.` };
  return {
    ...work,
    code: withRaft(work.code, raft.code),
    modules: [...work.modules, raft.file, ...raft.modules],
  };
}

/**
 * Chooses what to grade, and gives a cause for each file that is in none of those works.
 * @param {{ works: Found[], left: Left[] }} found
 * @param {Course} course
 * @returns {{ works: (Found & { exercise: Exercise })[], left: Left[], missing: Exercise[] }}
 */
export function chooseWorks({ works, left }, { wanted }) {
  const isWanted = (/** @type {Exercise} */ exercise) => wanted.length === 0 || wanted.includes(exercise);
  const isNeeded = (/** @type {Found} */ work) => {
    if (!work.isSpare) return true;
    const others = works.filter((other) => !other.isSpare);
    if (others.some(({ exercise }) => exercise === work.exercise)) return false;
    // Without a wish of the teacher, a stand-in in a test or in locks.py is not taken for a solution.
    return (
      wanted.length > 0 ||
      others.length === 0 ||
      !(TEST_FILE.test(work.file) || (classIn(work.code) === RAFT && /lock[^/]*$/i.test(work.file)))
    );
  };
  let chosen = works.filter((work) => work.exercise && isWanted(work.exercise) && isNeeded(work));
  /** @type {Found[]} */
  let guessed = [];
  if (wanted.length === 1 && chosen.length === 0) {
    // The teacher has named the exercise, so handlers that point to no other one are taken for it.
    const unknown = works.filter(({ exercise }) => !exercise);
    guessed = unknown.length > 0 ? unknown : works.filter(({ isGuess }) => isGuess);
    chosen = guessed.map((work) => ({ ...work, exercise: wanted[0] }));
  }
  const missing = wanted.filter((exercise) => !chosen.some((work) => work.exercise === exercise));
  const used = new Set(chosen.flatMap(({ modules }) => modules));
  const unchosen = works.filter(
    (work) => !chosen.includes(work) && !guessed.includes(work) && !used.has(work.file),
  );
  const isDone = wanted.length > 0 && missing.length === 0;
  const unwanted = unchosen.filter(({ exercise }) => exercise && !isWanted(exercise));
  /** @type {Left[]} */
  const causes = [
    ...chosen.flatMap(({ file, exercise, language, misread }) =>
      misread ? [{ file, exercise, language, problem: misread }] : [],
    ),
    ...unchosen
      .filter((work) => !unwanted.includes(work) && !chosen.some(({ file }) => file === work.file))
      .map((work) => causeOf(work, isDone)),
    ...[...new Set(unwanted.map(({ file }) => file))].map((file) => {
      const ids = new Set(unwanted.filter((work) => work.file === file).map(({ exercise }) => exercise?.id));
      return {
        file,
        problem: `This has code for ${[...ids].join(", ")}, which was not asked for.`,
        isMinor: true,
      };
    }),
    ...left
      .filter(({ file }) => !used.has(file))
      .map((it) => {
        const isSolved =
          it.exercise && !it.language && chosen.some(({ exercise }) => exercise === it.exercise);
        return it.exercise && (isSolved || !isWanted(it.exercise))
          ? { ...it, exercise: undefined, isMinor: true }
          : it;
      }),
  ];
  return {
    works: chosen
      .filter(({ misread }) => !misread)
      .map((work) => ({
        ...work,
        exercise: exerciseFor(/** @type {Exercise} */ (work.exercise), work.language, work.code),
      })),
    left: causes,
    missing: missing.filter((exercise) => !causes.some((cause) => cause.exercise === exercise)),
  };
}

/** @param {Found} work one that is not graded @param {boolean} isDone whether all wanted exercises have a work @returns {Left} */
function causeOf({ file, exercise, isSpare }, isDone) {
  if (isSpare && TEST_FILE.test(file))
    return { file, problem: "These are the student's own tests.", isMinor: true };
  if (isSpare && exercise)
    return { file, problem: `Another file has the submission for ${exercise.id}.`, isMinor: true };
  return {
    file,
    problem: "The exercise is not recognised. Name the file after it, or use --exercise.",
    isMinor: isDone,
  };
}
