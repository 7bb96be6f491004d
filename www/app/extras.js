// Registers the side pages and the exercises with the shell. No other file of the core imports from their folders, so
// the core also runs without this file. Their code is fetched only when it is needed.

import { INVITE, LED_LECTURE, onInvite } from "../common/lecture/controls.js";
import { noticeError } from "../lib/notices.js";
import { recall } from "../lib/session.js";
import { beforeErasure } from "../lib/work/erase.js";
import { addKinds } from "../lib/work/kinds.js";
import { playlists } from "../run/links/kept-playlists.js";
import { presented } from "../run/links/playlist.js";
import { setOwnCodeLoader } from "../wasm/simulator.js";
import { FILE_KINDS, GROUPS, addPages, hooks } from "./pages.js";
import { OWN_VIEWS } from "./views.js";

/** @import { Walker } from "../run/story/playlist-trail.js" */

addPages({
  learn: {
    name: "Course",
    label: "Course",
    load: async () => (await import("../extras/course/page.js")).LearnPage,
  },
  follow: {
    name: "The lecture",
    label: "Lecture",
    classes: "follow-page",
    load: async () => (await import("../extras/course/lecture/follow.js")).FollowPage,
  },
  "exercise-list": {
    name: "The list of exercises",
    label: "Exercises",
    load: async () => (await import("../exercises/workbench/list.js")).ExerciseListPage,
  },
  exercises: {
    name: "Exercises",
    label: "Exercises",
    load: async () => (await import("../exercises/workbench/page.js")).ExercisesPage,
  },
  quiz: {
    name: "The quiz",
    label: "Quiz me",
    tool: { group: GROUPS.students, about: "Practise questions on logs and votes" },
    classes: "position-page quiz-page",
    load: async () => (await import("../extras/position/quiz/page.js")).QuizPage,
  },
  experiments: {
    name: "Experiments",
    label: "Experiments",
    tool: { group: GROUPS.students, about: "Measure what agreement costs" },
    load: async () => (await import("../extras/experiments/page.js")).ExperimentsPage,
  },
  position: {
    name: "The board",
    label: "Set up a position",
    tool: { group: GROUPS.lecturers, about: "Type in logs, and ask who can win" },
    load: async () => (await import("../extras/position/page.js")).PositionPage,
  },
  playlist: {
    name: "Playlist",
    label: "Playlists",
    tool: { group: GROUPS.lecturers, about: "Put runs in order for a lecture" },
    load: async () => (await import("../extras/playlist/page.js")).PlaylistPage,
  },
  hunt: {
    name: "Hunt",
    label: "Hunt for bugs",
    tool: { group: GROUPS.engineers, about: "Search for a run that breaks a protocol" },
    load: async () => (await import("../extras/hunt/page.js")).HuntPage,
  },
  histories: {
    name: "Histories",
    label: "Check a history",
    tool: { group: GROUPS.engineers, about: "Was your database consistent?" },
    load: async () => (await import("../extras/histories/page.js")).HistoriesPage,
  },
  "raft-log": {
    name: "The check of a Raft",
    label: "Check your Raft",
    tool: { group: GROUPS.students, about: "Which line of its log breaks a rule?" },
    classes: "recording-page",
    load: async () => (await import("../extras/recording/raft/page.js")).RaftLogPage,
  },
  recording: {
    name: "The recording",
    label: "Replay a test",
    tool: { group: GROUPS.engineers, about: "Watch where your own program failed" },
    classes: "recording-page",
    load: async () => (await import("../extras/recording/page.js")).RecordingPage,
  },
  cluster: {
    name: "The real cluster",
    label: "Real cluster",
    classes: "cluster-page",
    tag: "main",
    load: async () => (await import("../extras/cluster/page.js")).ClusterPage,
  },
});

FILE_KINDS.push(
  async () => (await import("../exercises/workbench/file-kinds.js")).KINDS,
  async () => (await import("../extras/file-kinds.js")).KINDS,
);

addKinds({
  code: async () => (await import("../exercises/workbench/kept-code.js")).keptCode,
  changes: async () => (await import("../exercises/workbench/kept-changes.js")).keptChanges,
  chapters: async () => (await import("../extras/course/progress.js")).keptChapters,
  "first-course": async () => (await import("../extras/course/progress.js")).keptFirstCourse,
  puzzles: async () => (await import("../extras/course/puzzle/games.js")).games,
  quizzes: async () => (await import("../extras/position/quiz/answers.js")).quizzes,
  positions: async () => (await import("../extras/position/stored.js")).positions,
  playlists: async () => playlists,
});

// A run whose nodes have a student's code.
setOwnCodeLoader(() => import("../exercises/sandbox/known.js"));
OWN_VIEWS.custom = async (info) => (await import("../exercises/pictures/view.js")).exercisesView(info);

/** The bar of playlists, once one has been presented. @type {typeof import("../extras/playlist/lecture.js") | undefined} */
let playlistBar;

hooks.opening = async () => {
  if (playlistBar || !presented()) return;
  const loaded = await import("../extras/playlist/lecture.js");
  // Two routes may have waited for it.
  if (!playlistBar) loaded.listenForLecture();
  playlistBar = loaded;
};

hooks.opened = (shell, route) => {
  const { compare, embed } = shell.pages;
  /** @type {Record<string, unknown>} */
  const walkers = { run: shell.session?.director, compare: compare?.pair, embed: embed?.scene.director };
  // A playlist moves the director itself, although its global type is read-only.
  const walker = /** @type {Walker | undefined} */ (walkers[shell.shown]);
  // Moments of a playlist are shown in the presentation view.
  const presents = Boolean(playlistBar?.drawLecture(route, walker)) && shell.shown === "run";
  if (presents !== shell.presents) shell.run?.layout.present(presents);
  shell.presents = presents;
};

const loadLecture = () => import("../extras/course/lecture/starting.js");
const hasLecture = () => recall(LED_LECTURE) ?? recall(LED_LECTURE, "localStorage");

// Without its key, nobody could end the lecture.
beforeErasure.push(async () => hasLecture() && (await loadLecture()).endKept());

// A lecturer starts to lead a class, or continues an earlier lecture once the first page is open.
hooks.started = async (shell) => {
  /** @param {"invite" | "arrive" | "resume"} how */
  const lead = async (how) => (await loadLecture())[how](shell);
  onInvite(() => lead("invite").catch(noticeError));
  const isSent = location.hash.endsWith(`${INVITE}=1`);
  await shell.opening;
  // A frame of the exercises shares the tab's storage.
  if ((isSent || hasLecture()) && !frameElement)
    lead(isSent && top === window ? "arrive" : "resume").catch(noticeError);
};
