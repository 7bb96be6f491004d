// Finds out whose each file is. It knows the names in the downloads of Moodle and Canvas, and looks into an outer folder.
import { posix } from "node:path";
import { isArchive } from "./archives.js";
import { worksIn } from "./works.js";

/** @typedef {import("./entries.js").Handed} Handed */
/** `file` is the path that reports show, and `name` the student's own path. @typedef {Handed & { file: string, name: string }} OwnFile */
/** @typedef {{ student: string, id?: string, isLate?: boolean }} Student */
/** `place` is the path of its first file or folder. @typedef {Student & { place: string, files: OwnFile[] }} Submission */
/** `rest` is what the platform's name keeps of the student's own. @typedef {Student & { rest: string }} Owner */

/** "Ann Lee_123_assignsubmission_file" is a folder. Without folders, an underscore and the file's name follow. */
const MOODLE = /^(.+?)(?:_(\d+))?_assignsubmission_[a-z]+_?(.*)$/;
/** "leeann_LATE_123_4567_paxos.py" has the numbers of the student and of the file. Anonymous grading has "anon_Ab3xY" for both name and number. */
const CANVAS =
  /^(?:(?!late_anon_)(.+?)_)??(late_)?(\d+|anon_[a-z\d]{5})_(?:\d{2,}_(.+)|((?:text|link)\.html))$/i;
/** Canvas adds a number or a UUID to the name of a file that is handed in again. */
const AGAIN = /(?:-\d+|-[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})+(?=\.\w+$)/;
/** A browser adds a number to a name that it has saved before. */
const COPY = / ?\(\d+\)(?=\.\w+$)/;
/** A name that has only these words, and those of the exercises, is that of a part of a project and not of a person. */
const PROJECT_WORDS =
  `assignment attempt backup basic byzantine clock code consensus copy crdt distributed document draft editor ex exercise
  exercises final handlers homework hw impl js kv lab lib lock log main manager my new node notebook notebooks old p part project py python q
  question replication solution solutions source src starter store task test tests v vector version week work`.split(
    /\s+/,
  );

/**
 * @param {Handed[]} handed the first part of each path is the name of what the teacher has given
 * @param {import("./works.js").Course} course
 * @param {"class" | "student"} [layout] by default, the names and the contents decide
 * @returns {Submission[]}
 */
export function submissionsIn(handed, course, layout) {
  const root = handed[0].parts[0];
  const reader = new Layout(course);
  const isClass = layout
    ? layout === "class"
    : isArchive(root)
      ? reader.holdsClass(handed, 1)
      : !reader.isOneProject(handed, 1);
  if (isClass) reader.addClass(handed, 1);
  else reader.add({ student: isArchive(root) ? stemOf(root) : root, rest: "" }, handed, 0);
  return reader.result();
}

/** @param {string} name */
export const stemOf = (name) => name.replace(/(\.tar)?\.[^.]*$/i, "") || name;

/** @param {Handed} file */
const hasCode = ({ sources, exported }) => Boolean(sources ?? exported);

/** The files and folders at one depth, by name. @param {Handed[]} files @param {number} depth */
function childrenOf(files, depth) {
  /** @type {Map<string, Handed[]>} */
  const children = new Map();
  for (const file of files) {
    const name = file.parts[depth];
    if (name && !children.get(name)?.push(file)) children.set(name, [file]);
  }
  return Array.from(children, ([name, inner]) => ({
    name,
    files: inner,
    isFolder: inner.some(({ parts }) => parts.length > depth + 1),
  }));
}

class Layout {
  /** @type {Map<string, Submission>} */
  submissions = new Map();

  /** @param {import("./works.js").Course} course */
  constructor(course) {
    this.course = { exercises: course.exercises, wanted: [] };
    this.words = new Set([...PROJECT_WORDS, ...course.exercises.flatMap(({ id }) => wordsOf(id))]);
  }

  /** @param {string} name */
  isProjectName(name) {
    const words = wordsOf(name.replace(/\.(py|js|ipynb|json|txt|zip|tgz|tar|tar\.gz)$/i, ""));
    return words.length > 0 && words.every((word) => this.words.has(word));
  }

  /** @param {string} name @returns {Owner | null} */
  ownerOf(name) {
    const moodle = MOODLE.exec(name);
    if (moodle) return { student: moodle[1], id: moodle[2], rest: moodle[3] };
    const [, student, late, id, file, page] = CANVAS.exec(name) ?? [];
    if (!id || (student ? this.isProjectName(student) : !/^anon/i.test(id))) return null;
    return { student: student ?? id, id, isLate: Boolean(late), rest: file ?? page };
  }

  /** Whether a download of Moodle or Canvas is somewhere in a folder. @param {Handed[]} files @param {number} depth */
  hasDownload(files, depth) {
    const names = [...new Set(files.flatMap(({ parts }) => parts.slice(depth)))];
    return (
      names.some((name) => MOODLE.test(name)) ||
      new Set(names.flatMap((name) => this.ownerOf(name)?.id ?? [])).size > 1
    );
  }

  /** The works in a folder if it were one student's, each with the names that lead to it and to its modules. @param {Handed[]} files @param {number} depth */
  worksOf(files, depth) {
    const own = files.filter(hasCode).map((file) => ownFile(file, file.parts.slice(depth)));
    const childOf = (/** @type {string} */ file) => file.split("/")[depth - 1];
    return worksIn(own, this.course).works.map(({ file, exercise, modules }) => ({
      exercise: exercise?.id,
      child: childOf(file),
      isShared: modules.some((module) => childOf(module) !== childOf(file)),
    }));
  }

  /** Whether a folder that may be a student's holds a class. @param {Handed[]} files @param {number} depth @returns {boolean} */
  holdsClass(files, depth) {
    const children = childrenOf(files, depth);
    if (children.some(({ name }) => this.ownerOf(name)) || this.hasDownload(files, depth)) return true;
    const coded = children.filter((child) => child.files.some(hasCode));
    if (coded.length === 1) return coded[0].isFolder && this.holdsClass(coded[0].files, depth + 1);
    const people = coded
      .filter(({ name }) => !this.isProjectName(name))
      .map((child) => ({
        ...child,
        exercises: new Set(this.worksOf(child.files, depth).map((it) => it.exercise)),
      }))
      .filter(({ exercises }) => exercises.size > 0);
    const loose = coded.filter(({ isFolder }) => !isFolder).flatMap((child) => child.files);
    if (people.length < 2 || this.worksOf(loose, depth).some(({ isShared }) => isShared)) return false;
    // People do the same exercise. Otherwise each must be complete, as the parts of a project are not.
    const all = people.flatMap(({ exercises }) => [...exercises]);
    const isApart = people.every((child) => child.isFolder || child.files[0].exported);
    return new Set(all).size < all.length || (isApart && people.length === coded.length);
  }

  /** Whether a folder that should hold a class is one student's: its works are named after exercises, and other code is beside them. @param {Handed[]} files @param {number} depth */
  isOneProject(files, depth) {
    const coded = childrenOf(files, depth).filter((child) => child.files.some(hasCode));
    const hasWork = (/** @type {Handed[]} */ inner) => this.worksOf(inner, depth).length > 0;
    if (coded.some((child) => !this.isProjectName(child.name) && hasWork(child.files))) return false;
    if (coded.length < 2 || this.hasDownload(files, depth)) return false;
    const works = this.worksOf(files, depth);
    return (
      works.some(({ isShared }) => isShared) ||
      (works.length > 0 && coded.some((child) => !hasWork(child.files)))
    );
  }

  /** @param {Handed[]} files @param {number} depth */
  addClass(files, depth) {
    const children = childrenOf(files, depth);
    const coded = children.filter((child) => child.files.some(hasCode));
    for (const { name, files: inner, isFolder } of children) {
      const owner = this.ownerOf(name);
      const isAlone = coded.every((child) => child.name === name);
      const isOuter =
        !owner &&
        isFolder &&
        (isAlone ? this.holdsClass(inner, depth + 1) : this.hasDownload(inner, depth + 1));
      const student = isFolder && !isArchive(name) ? name : stemOf(name);
      if (isOuter) this.addClass(inner, depth + 1);
      else this.add(owner ?? { student, rest: isFolder ? "" : name }, inner, depth);
    }
    // The problem of an archive that holds the class.
    const own = files.filter(({ parts }) => parts.length === depth);
    if (own.length > 0) this.add({ student: stemOf(own[0].parts[depth - 1]), rest: "" }, own, depth - 1);
  }

  /** @param {Owner} owner @param {Handed[]} files @param {number} depth that of the file or folder with the student's name */
  add({ rest, ...student }, files, depth) {
    const key = `${student.student}/${student.id}`;
    const place = pathOf(files[0].parts.slice(0, depth + 1));
    const submission = this.submissions.get(key) ?? { ...student, place, files: [] };
    this.submissions.set(key, submission);
    for (const file of files.filter(({ parts }) => parts.at(-1) !== "")) {
      const inner = file.parts.slice(depth + 1);
      submission.files.push(
        ownFile(file, inner.length > 0 && !rest ? inner : [rest || file.parts[depth], ...inner]),
      );
    }
  }

  result() {
    const submissions = [...this.submissions.values()];
    for (const { files } of submissions) {
      files.sort((a, b) => inOrder(a.file, b.file));
      restoreNames(files);
    }
    const isShared = (/** @type {Submission} */ one) =>
      submissions.some((other) => other !== one && other.student === one.student);
    return submissions
      .map((each) =>
        each.id && isShared(each) ? { ...each, student: `${each.student} (${each.id})` } : each,
      )
      .sort((a, b) => inOrder(a.student, b.student));
  }
}

const inOrder = new Intl.Collator("en", { numeric: true }).compare;

/** @param {string} text */
const wordsOf = (text) =>
  text
    .replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, " ")
    .toLowerCase()
    .match(/\p{L}+/gu) ?? [];

/** Reports leave out the name that the teacher has given. @param {string[]} parts */
const pathOf = (parts) => parts.slice(parts.length > 1 ? 1 : 0).join("/");

/** @param {Handed} file @param {string[]} own its path within the student's files @returns {OwnFile} */
const ownFile = (file, own) => ({ ...file, file: pathOf(file.parts), name: own.join("/") });

/** Code imports `messages`, also if the file has become `messages-2.py`. Of several versions, the last gets the plain name. @param {OwnFile[]} files */
function restoreNames(files) {
  const plainOf = (/** @type {OwnFile} */ { name, file }) =>
    (CANVAS.test(posix.basename(file)) ? name.replace(AGAIN, "") : name).replace(COPY, "");
  const renamed = files.filter((file) => plainOf(file) !== file.name).sort((a, b) => inOrder(b.name, a.name));
  const taken = new Set();
  for (const file of renamed) {
    const plain = plainOf(file);
    if (taken.has(plain)) continue;
    taken.add(plain);
    const older = files.find(({ name }) => name === plain);
    if (older) older.name = plain.replace(/(?=\.\w+$)/, "-0");
    file.name = plain;
  }
}
