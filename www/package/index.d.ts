/// <reference lib="esnext.disposable" />
import type { Report, Scenario } from "../pkg/types.js";

export { check, checkFile, checkFolder, drawAnomaly } from "../pkg/check.js";
export type { CheckOptions } from "../pkg/check.js";
export { TabSync, TextReplica } from "../pkg/text.js";
export type { TabHooks, TabMessage, TabPeer, TextPatch } from "../pkg/text.js";
export type { AnomalyExample, AnomalyRecord, LevelJudgement, TransactionJudgement } from "../pkg/types.js";
export type { Judgement, Report, Scenario } from "../pkg/types.js";

/** Runs a scenario (docs/reference/scenario.md) to its end. */
export function run(scenario: Partial<Scenario>): Promise<Report>;
