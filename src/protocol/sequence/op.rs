//! The requests of clients, and the responses.

use crate::base::{Display, Schema, counted};
use serde::{Deserialize, Deserializer, Serialize, de};
use std::sync::Arc;

/// The most Unicode scalar values that one request inserts.
pub const TEXT_MAX: usize = 256;

/// A document of this size, deleted letters included, refuses insertions.
pub(super) const DOCUMENT_MAX: usize = 100_000;

/// A client's request.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, Schema, Display)]
#[schemars(rename = "SequenceOp")]
#[serde(rename_all = "snake_case")]
pub enum Op {
    /// Inserts a text.
    #[display("{_0}")]
    Insert(Insert),
    /// Deletes letters.
    #[display("{_0}")]
    Delete(Delete),
    /// Puts the client's cursor before the letter with this index, or at the end.
    #[display("move to {_0}")]
    Move(u32),
    /// Undoes the node's last edit that still has an effect.
    #[display("undo")]
    Undo,
    /// Reads the whole text.
    #[display("read")]
    Read,
}

/// An insertion.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, Schema, Display)]
#[schemars(rename = "SequenceInsert")]
#[serde(deny_unknown_fields)]
#[display(if at.is_none(), "type “{text}”")]
#[display("insert “{text}” at {}", at.unwrap_or_default())]
pub struct Insert {
    /// The index, from 0 to the length of the text. The client's cursor when left out; it starts at
    /// the end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<u32>,
    /// The text: 1 to 256 letters.
    #[serde(deserialize_with = "short_text")]
    #[schemars(with = "String", length(min = 1, max = 256))]
    pub text: Arc<str>,
}

/// A deletion.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, Schema, Display)]
#[schemars(rename = "SequenceDelete")]
#[serde(deny_unknown_fields)]
#[display(if at.is_none(), "erase {len}")]
#[display("delete {len} at {}", at.unwrap_or_default())]
pub struct Delete {
    /// The index of the first letter. When left out, up to `len` letters before the client's cursor
    /// are deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<u32>,
    /// How many letters, at least 1.
    #[serde(deserialize_with = "at_least_one")]
    #[schemars(range(min = 1))]
    pub len: u32,
}

fn short_text<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Arc<str>, D::Error> {
    let text = String::deserialize(deserializer)?;
    let expected = &"a text of 1 to 256 letters";
    match text.chars().count() {
        1..=TEXT_MAX => Ok(text.into()),
        0 => Err(de::Error::invalid_value(de::Unexpected::Str(""), expected)),
        length => {
            let found = format!("a text of {length} letters");
            Err(de::Error::invalid_value(de::Unexpected::Other(&found), expected))
        }
    }
}

fn at_least_one<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u32, D::Error> {
    match u32::deserialize(deserializer)? {
        0 => Err(de::Error::invalid_value(
            de::Unexpected::Unsigned(0),
            &"a whole number of at least 1",
        )),
        len => Ok(len),
    }
}

/// A node's response.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Schema, Display)]
#[schemars(rename = "SequenceReply")]
#[serde(rename_all = "snake_case")]
pub enum Reply {
    /// The operation has succeeded.
    #[display("done: {}, cursor at {cursor}", counted(*len, "letter"))]
    Done {
        /// How long the node's text is now.
        len: u32,
        /// The position of the client's cursor.
        cursor: u32,
    },
    /// The text.
    #[display("“{_0}”")]
    Text(Arc<str>),
    /// The operation is refused, and has had no effect.
    #[display("refused: {_0}")]
    Refused(Refusal),
}

/// Why an operation is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Schema, Display)]
#[schemars(rename = "SequenceRefusal")]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The edit reaches beyond the end of the text.
    #[display("the edit reaches to {end}, but the text ends at {len}")]
    BeyondEnd {
        /// The end of the requested range.
        end: u64,
        /// How long the text is.
        len: u32,
    },
    /// The document has reached its size limit.
    #[display("the document is full")]
    Full,
}
