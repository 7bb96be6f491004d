// The file that a learner gives to a teacher: the work on the exercises, and the progress in the course.

/** The version of the format. Earlier releases read `works` and ignore the other fields. */
export const FILE_VERSION = 1;

/** @param {Record<string, unknown>} fields */
export const resultsFile = (fields) =>
  `${JSON.stringify({ synod_exercises: FILE_VERSION, ...fields }, null, 1)}\n`;
