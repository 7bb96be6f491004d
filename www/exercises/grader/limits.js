// The grader's default time limits. The help text reads them without loading the grader.

/** For all checks of one work. */
export const WORK_SECONDS = 300;

/** By default, Gradescope ends an autograder after ten minutes, and then gives no points at all. */
export const DEADLINE_SECONDS = 540;
