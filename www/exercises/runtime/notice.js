// The driver of a class logs the names that it supplies. That line is part of the trace, but is no print of the learner's.

/** @param {Pick<TraceEvent, "kind" | "name" | "fact">} event */
export const isSuppliedNotice = ({ kind, name, fact }) =>
  kind === "milestone" && name === "log" && /^Synod supplies [\w.]+(, [\w.]*)*,?$/.test(String(fact.log));
