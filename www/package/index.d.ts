/// <reference lib="esnext.disposable" />
import type { Report, Scenario } from "../pkg/types.js";
import type { Analysis, PositionProtocol, Question } from "../wasm/position-types.js";

export { check, checkFile, checkFolder, drawAnomaly } from "../pkg/check.js";
export type { CheckOptions } from "../pkg/check.js";
export { TabSync, TextReplica } from "./text.js";
export type { TabAnnotations, TabHooks, TabMessage, TabPeer } from "./text.js";
export type { TextAuthor, TextConflict, TextPatch, TextRange, TextSnapshot, TextWording } from "./text.js";
export type { AnomalyExample, AnomalyRecord, LevelJudgement, TransactionJudgement } from "../pkg/types.js";
export type { Judgement, Report, Scenario } from "../pkg/types.js";
export type { Alternative, Analysis } from "../wasm/position-types.js";
export type { Answers, Finding, Position, PositionError, Question } from "../wasm/position-types.js";

/** Runs a scenario (docs/reference/scenario.md) to its end. Only the verdict "ok" is a pass. */
export function run(scenario: Partial<Scenario>): Promise<Report>;

/**
 * Answers every question about a position (docs/reference/positions.md), as `synod analyse --json` does.
 * If `decided` is false, the text is doubtful: analyse the `text` of one of its `readings`.
 * Rejects with a `PositionError` if the text is no position.
 */
export function analyse(protocol: PositionProtocol, text: string): Promise<Analysis>;

/** Builds the run for the `question` of a finding that has one. Otherwise it rejects with an error named "NoRun". */
export function positionRun(
  protocol: PositionProtocol,
  text: string,
  question: Question,
): Promise<PositionRun>;

/** A run of the real protocol that passes through a position. */
export interface PositionRun {
  scenario: Scenario;
  /** Its named moments. `when` is in milliseconds. */
  steps: { id: string; name: string; when: number; headline: string; why: string }[];
  /** What the run shows. */
  answer: string;
  /** The history in sentences. Only the run for "possible" tells all of it. */
  story: string;
  /** When the run is in the position. */
  position_ms: number;
}
