//! A judgement with the evidence for its violations.

use super::judgement::Judgement;
use crate::read::record::Fault;
use serde::Serialize;
use std::ops::Deref;

/// The result of checking a history, with the evidence for its violations.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "Judgement"))]
pub struct Examination {
    /// The verdicts. In JSON, its fields stand beside the others.
    #[serde(flatten)]
    pub judgement: Judgement,
    /// The evidence for each of the first ten keys that have a `blame`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub evidence: Vec<Evidence>,
    /// The faults of the test's nemesis, in order of their starts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub faults: Vec<Fault>,
}

impl Examination {
    /// The evidence for a key's violation.
    pub fn evidence_on(&self, key: &str) -> Option<&Evidence> {
        self.evidence.iter().find(|evidence| evidence.key == key)
    }
}

impl From<Judgement> for Examination {
    fn from(judgement: Judgement) -> Examination {
        Examination { judgement, evidence: Vec::new(), faults: Vec::new() }
    }
}

impl Deref for Examination {
    type Target = Judgement;

    fn deref(&self) -> &Judgement {
        &self.judgement
    }
}

/// What a bug report needs about the violation on one key.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryEvidence"))]
pub struct Evidence {
    /// The key.
    pub key: String,
    /// A few operations that cannot be ordered, whatever the others returned. They are in order of their calls. Empty if no
    /// small set was found.
    pub excerpt: Vec<Exhibit>,
    /// The sentence that introduces the excerpt, or reports that the search found no small set. Null if the blamed operation is the whole
    /// excerpt, or if the model does not ask for an order.
    pub text: Option<String>,
    /// The node that gave the blamed response and the faults that were open, as text. Null if the history has neither.
    pub circumstances: Option<String>,
    /// The excerpt as a history in JSON Lines, which is not linearizable either.
    pub history: Option<String>,
}

/// An operation of an excerpt.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryExhibit"))]
pub struct Exhibit {
    /// Its index among the operations.
    pub operation: usize,
    /// Its role and its node in a few words, such as `wrote the value, on n1`. May be empty.
    pub label: String,
    /// Its lines, its response, its node, the open fault and its role.
    pub text: String,
}
