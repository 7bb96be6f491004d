//! One version of a value, and the write that made it.

use super::value::Value;
use crate::base::{Digest, Display, HashAs, Micros, NodeId, RequestId, Schema, SerializeDisplay};
use serde::{Deserialize, Deserializer, Serialize, de};

/// Identifies a write independently of all vectors, for readers and for checkers. Ordered by
/// timestamp, which decides when the last writer wins.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[derive(Schema, Display, SerializeDisplay)]
#[schemars(with = "String")]
#[schemars(
    description = "Which write: its request, the node that accepted it, and that node's clock \
    in milliseconds, as in `c0#1@2/12.345`."
)]
#[display("{request}@{node}/{at}")]
pub struct WriteId {
    /// The time by the clock of the node that accepted it.
    pub at: Micros,
    /// The node that accepted it.
    pub node: NodeId,
    /// The client's request.
    pub request: RequestId,
}

impl WriteId {
    /// Reads `c0#1@2/12.345`.
    fn read(text: &str) -> Option<WriteId> {
        let (request, place) = text.strip_prefix('c')?.split_once('@')?;
        let (client, serial) = request.split_once('#')?;
        let (node, at) = place.split_once('/')?;
        Some(WriteId {
            at: Micros::try_from_ms(at.parse().ok()?)?,
            node: NodeId(node.parse().ok()?),
            request: RequestId { client: client.parse().ok()?, serial: serial.parse().ok()? },
        })
    }
}

impl<'de> Deserialize<'de> for WriteId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<WriteId, D::Error> {
        let text = String::deserialize(deserializer)?;
        WriteId::read(&text).ok_or_else(|| {
            let expected = "a write as in c0#1@2/12.345: request, node, milliseconds";
            de::Error::invalid_value(de::Unexpected::Str(&text), &expected)
        })
    }
}

/// The value that one write has stored.
#[derive(Debug, PartialEq, Eq, Serialize, HashAs, Display, Schema)]
#[schemars(rename = "KvVersion")]
#[hash(id, digest)]
#[display("{}", value.as_ref().map_or("deleted".into(), Value::to_string))]
pub struct Version {
    id: WriteId,
    value: Option<Value>,
    /// The versions that the writing client had read: for checkers only, since the vectors decide.
    read: Box<[WriteId]>,
    #[serde(skip)]
    pub(super) digest: u64,
}

impl Version {
    /// The version that write `id` made; a tombstone if it has no value.
    pub fn new(id: WriteId, value: Option<Value>, read: Box<[WriteId]>) -> Version {
        let digest = Digest::of(&(id, &value));
        Version { id, value, read, digest }
    }

    /// Which write made it.
    pub fn id(&self) -> WriteId {
        self.id
    }

    /// The version's value; none for a tombstone.
    pub fn value(&self) -> Option<&Value> {
        self.value.as_ref()
    }

    /// Whether the version marks a deletion.
    pub fn is_tombstone(&self) -> bool {
        self.value.is_none()
    }

    /// The versions that the writing client had read.
    pub fn read(&self) -> &[WriteId] {
        &self.read
    }
}
