//! The result of checking transactions, as `--json` and the wasm module write it.

use super::anomaly::{Anomaly, Dependency};
use super::level::Level;
use crate::read::record::Status;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// The result of checking a history of transactions at all levels.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct TransactionJudgement {
    /// The verdict in a few words: "serializable", "not serializable", "no anomaly found for serializable".
    pub summary: String,
    /// The number of transactions, with failed and unknown ones.
    pub count: usize,
    /// The number of transactions that are known to have committed.
    pub committed: usize,
    /// The number of keys.
    pub keys: usize,
    /// Every level. Each stands after the levels that it implies.
    pub levels: Vec<LevelJudgement>,
    /// The strongest levels that hold.
    pub strongest: Vec<Level>,
    /// The weakest levels that an anomaly rules out.
    pub weakest_violated: Vec<Level>,
    /// Each kind of anomaly that was found: first the forbidden ones, and among those the worst first.
    pub anomalies: Vec<AnomalyRecord>,
    /// The result with the fields of Elle.
    pub elle: ElleResult,
}

/// The verdict for one level.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct LevelJudgement {
    /// The level.
    pub level: Level,
    /// The same level without a rule about sessions or real time.
    pub plain: Level,
    /// The order that the level respects in addition: `process`, `realtime` or null.
    pub order: Option<Dependency>,
    /// Whether the verdict on the history depends on this level.
    pub asked: bool,
    /// Whether the level was checked, and no anomaly rules it out. If this is false and `anomalies` is empty, the level is undecided.
    pub holds: bool,
    /// False if the level is undecided, or holds only in the sense of "no anomaly found".
    pub proven: bool,
    /// The anomalies that rule it out, the worst first.
    pub anomalies: Vec<Anomaly>,
}

/// All cases of one kind of anomaly.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct AnomalyRecord {
    /// The formal name, such as `G2-item`.
    pub name: Anomaly,
    /// The common name of the example, such as "write skew".
    pub common_name: String,
    /// Whether the anomaly makes the verdict "no".
    pub forbidden: bool,
    /// The number of cases. The cycles of one strongly connected component count as one case.
    pub count: usize,
    /// The smallest case.
    pub example: Example,
}

/// One case of an anomaly.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "AnomalyExample"))]
pub struct Example {
    /// What is wrong, in whole sentences.
    pub text: String,
    /// Whether the edges form a cycle. Edge `i` then leads from transaction `i` to the next one.
    pub cycle: bool,
    /// False if the search for a shorter cycle reached its limit.
    pub shortest: bool,
    /// The transactions that take part.
    pub transactions: Vec<TransactionRecord>,
    /// The dependencies between them.
    pub edges: Vec<EdgeRecord>,
    /// How many transactions of a very long cycle are left out after the last one. The closing edge is then left out too.
    pub omitted: usize,
    /// A small part of the history, in EDN, that shows the same anomaly. Null for a very long cycle, unless it was asked for.
    pub history: Option<String>,
}

/// A transaction of an example.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct TransactionRecord {
    /// Its name in the sentences. `T7` is the seventh transaction that the history calls.
    pub name: String,
    /// The process that called it.
    pub process: String,
    /// How it ended.
    pub status: Status,
    /// The line of its call.
    pub call_line: usize,
    /// The line of its end, if it has one.
    pub end_line: Option<usize>,
    /// Its steps on the keys that matter.
    pub steps: Vec<StepRecord>,
    /// The number of its other steps.
    pub other_steps: usize,
}

/// A step of a transaction.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "TransactionStep"))]
pub struct StepRecord {
    /// `read`, `append` or `write`.
    pub verb: String,
    /// The key.
    pub key: String,
    /// The value. A long list has only the elements that matter: `[… 7 8]`. A read without an answer has `?`.
    pub value: String,
    /// Whether the anomaly depends on this step.
    pub marked: bool,
}

/// Why one transaction must come before another.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "TransactionEdge"))]
pub struct EdgeRecord {
    /// The kind of dependency.
    pub kind: Dependency,
    /// The earlier transaction: an index into the example's `transactions`.
    pub from: usize,
    /// An index into its `steps`. Null for `process` and `realtime`.
    pub from_step: Option<usize>,
    /// The later transaction.
    pub to: usize,
    /// An index into its `steps`. Null for `process` and `realtime`.
    pub to_step: Option<usize>,
    /// The reason, with line numbers.
    pub text: String,
}

/// The fields of Elle's result. A pass has only `valid?`.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub struct ElleResult {
    /// `true`, `false` or `"unknown"`.
    #[serde(rename = "valid?")]
    pub valid: Value,
    /// The sorted names of the forbidden anomalies.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub anomaly_types: Option<Vec<String>>,
    /// The smallest cases for each name. A cycle has `cycle` and `steps`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub anomalies: Option<BTreeMap<String, Vec<Value>>>,
    /// The weakest levels that are ruled out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not: Option<Vec<String>>,
    /// The stronger levels that are ruled out with them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub also_not: Option<Vec<String>>,
}
