//! The result of checking a history, as `--json` and the wasm module write it.

use crate::read::notes::Note;
use crate::read::record::{Form, Shown};
use crate::search::limits::Work;
use crate::transactions::TransactionJudgement;
use serde::Serialize;

/// The result of checking a history.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct Judgement {
    /// The format version: 1.
    pub version: u32,
    /// The format of the input.
    pub form: Form,
    /// The name of the model. With `nothing_promised` there is no verdict.
    pub model: String,
    /// The title of the history, if any.
    pub title: Option<String>,
    /// The description of the history, if any.
    pub about: Option<String>,
    /// The unit of times.
    pub unit: String,
    /// The names of the clients.
    pub processes: Vec<String>,
    /// The operations. All other fields refer to them by their index in this list.
    pub operations: Vec<Shown>,
    /// Whether the history keeps what its model promises. `unknown` if a search reached a limit, or if a note of the kind
    /// `not_judged` gives another reason.
    pub verdict: Answer,
    /// What the checker skipped, assumed or could not check, the most important first.
    pub notes: Vec<Note>,
    /// Whether the history is linearizable: `yes` only if the verdict is. Null if the system does not claim that, unless a
    /// violation disproves it.
    pub linearizable: Option<Answer>,
    /// Each key, in order of name.
    pub keys: Vec<KeyJudgement>,
    /// Whether the history is sequentially consistent. Null if `linearizable` is null, if this check was skipped, or
    /// if a note has the kind `not_judged`.
    pub sequential: Option<SequentialJudgement>,
    /// The four session guarantees, for a store that returns causal contexts.
    pub sessions: Option<Vec<GuaranteeJudgement>>,
    /// The search's work for linearizability.
    pub work: WorkRecord,
    /// The result for a history of transactions. `operations` and `keys` are then empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub transactions: Option<TransactionJudgement>,
}

/// A verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryAnswer"))]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// The property holds.
    Yes,
    /// The property is violated.
    No,
    /// The search reached a limit. As a `verdict`, also: the history shows too little, or a part of it was not checked.
    Unknown,
}

/// The result for one key.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct KeyJudgement {
    /// The key.
    pub key: String,
    /// Its operations that can have had an effect, in the history's order.
    pub operations: Vec<usize>,
    /// Whether they are linearizable.
    pub linearizable: Option<Answer>,
    /// A valid order, if there is one. It may leave out operations without a response.
    pub order: Option<Vec<usize>>,
    /// The explanation, if there is no valid order.
    pub blame: Option<BlameRecord>,
}

/// The shortest prefix of a key's operations that is not linearizable, and the reason.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryBlame"))]
pub struct BlameRecord {
    /// The operation whose return completes the prefix.
    pub operation: usize,
    /// Whether the prefix is known to be the shortest. False if the search for a shorter one reached a limit.
    pub shortest: bool,
    /// The operations that had begun by then.
    pub prefix: Vec<usize>,
    /// A valid order of the prefix without that return.
    pub order: Vec<usize>,
    /// The responses that conflict with the response of `operation`. Empty if no order of the updates explains that
    /// response.
    pub against: Vec<usize>,
    /// The operations that overlap `operation`.
    pub under_way: Vec<usize>,
    /// The possible states of the object during `operation`, as text. Empty if they do not explain the violation.
    pub states: Vec<String>,
    /// The explanation as text.
    pub text: String,
}

/// Whether a history is sequentially consistent.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct SequentialJudgement {
    /// The verdict.
    pub verdict: Answer,
    /// A valid order of all operations, if there is one.
    pub order: Option<Vec<usize>>,
    /// The explanation as text.
    pub text: String,
    /// The search's work.
    pub work: WorkRecord,
}

/// How often a session guarantee was kept.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct GuaranteeJudgement {
    /// Its name.
    pub name: String,
    /// How often it was kept.
    pub held: u64,
    /// How often it was violated.
    pub broken: u64,
    /// The first violations.
    pub breaches: Vec<BreachRecord>,
}

/// A violation of a session guarantee.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryBreach"))]
pub struct BreachRecord {
    /// The read that shows it.
    pub operation: usize,
    /// The operations that the read conflicts with.
    pub against: Vec<usize>,
    /// The explanation as text.
    pub text: String,
}

/// The cost of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryWork"))]
pub struct WorkRecord {
    /// Steps.
    pub steps: u64,
    /// The peak number of cached configurations.
    pub configurations: usize,
    /// The approximate peak size of the cache, in bytes.
    pub bytes: usize,
}

impl From<Work> for WorkRecord {
    fn from(work: Work) -> WorkRecord {
        let Work { steps, configurations, bytes } = work;
        WorkRecord { steps, configurations, bytes }
    }
}
