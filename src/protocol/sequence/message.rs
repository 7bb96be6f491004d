//! What nodes send each other.

use super::edits::{shown, shown_version, version_text, write_edits};
use crate::base::{DescribeMessages, Schema, Wire};
use crate::text::{Edit, Version};
use serde::Serialize;
use std::fmt;
use std::sync::Arc;

/// A message between nodes. Copies share its large parts.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, DescribeMessages, Schema)]
#[schemars(rename = "SequenceMessage")]
#[serde(rename_all = "snake_case")]
pub enum Message {
    /// The edits that a node has just made.
    #[describe("edits")]
    Edits(
        #[serde(serialize_with = "shown")]
        #[schemars(with = "Vec<super::edits::EditView>")]
        Arc<[Edit]>,
    ),
    /// The edits that a node knows, to ask for those it is missing.
    ///
    /// Demers et al. 1987, anti-entropy by push and pull.
    #[describe("compare")]
    Summary(
        #[serde(serialize_with = "shown_version")]
        #[schemars(with = "Vec<super::edits::Entry>")]
        Arc<Version>,
    ),
    /// The missing edits, and those that this node knows.
    #[describe("compare", reply)]
    SummaryReply(Arc<Summary>),
    /// The edits that the answer shows to be missing.
    #[describe("repair")]
    Repair(
        #[serde(serialize_with = "shown")]
        #[schemars(with = "Vec<super::edits::EditView>")]
        Arc<[Edit]>,
    ),
}

/// The sender's version, and the edits that the receiver is missing.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Schema)]
#[schemars(rename = "SequenceSummary")]
pub struct Summary {
    /// The sender's version vector.
    #[serde(serialize_with = "shown_version")]
    #[schemars(with = "Vec<super::edits::Entry>")]
    pub version: Version,
    /// The edits that the receiver is missing.
    #[serde(serialize_with = "shown")]
    #[schemars(with = "Vec<super::edits::EditView>")]
    pub edits: Vec<Edit>,
}

impl Message {
    /// The edits that it carries.
    pub fn edits(&self) -> &[Edit] {
        match self {
            Message::Edits(edits) | Message::Repair(edits) => edits,
            Message::Summary(_) => &[],
            Message::SummaryReply(summary) => &summary.edits,
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(Message::KINDS[self.kind()])?;
        match self {
            Message::Edits(_) | Message::Repair(_) => {}
            Message::Summary(version) => write!(f, " {}", version_text(version))?,
            Message::SummaryReply(summary) => write!(f, " {}", version_text(&summary.version))?,
        }
        write_edits(f, self.edits())
    }
}
