//! The messages that tabs broadcast.

use super::Summary;
use crate::text::{ReplicaId, Version};

/// What a message is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Announces the sender's `version`. It asks for a heartbeat, and for the operations that the sender lacks. With `to`
    /// it asks only that tab.
    Hello,
    /// A heartbeat with the sender's `version`.
    Here,
    /// Asks the tab `to` for a heartbeat. With a `version` it also asks for what the sender lacks.
    Ping,
    /// The sender's latest `changes`.
    Changes,
    /// The `changes` that the tab `to` lacks, up to the sender's `version`. Other tabs may apply them too.
    Missing,
    /// The sender's cursors have moved. The caller adds their positions.
    Cursors,
    /// The sender leaves.
    Bye,
}

impl Kind {
    /// The kind's name on the channel.
    pub fn name(self) -> &'static str {
        match self {
            Kind::Hello => "hello",
            Kind::Here => "here",
            Kind::Ping => "ping",
            Kind::Changes => "changes",
            Kind::Missing => "missing",
            Kind::Cursors => "cursors",
            Kind::Bye => "bye",
        }
    }

    /// The kind with this [`name`](Kind::name).
    pub fn named(name: &str) -> Option<Kind> {
        use Kind::{Bye, Changes, Cursors, Hello, Here, Missing, Ping};
        let all = [Hello, Here, Ping, Changes, Missing, Cursors, Bye];
        all.into_iter().find(|kind| kind.name() == name)
    }
}

/// A message to all other tabs. Its [`Kind`] says which of the optional fields it needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// What the message is for.
    pub kind: Kind,
    /// The sender's replica.
    pub from: ReplicaId,
    /// The tab that the message is meant for.
    pub to: Option<ReplicaId>,
    /// The operations that the sender knows.
    pub version: Option<Version>,
    /// Bytes for [`Replica::apply`](crate::text::Replica::apply).
    pub changes: Option<Vec<u8>>,
    /// The state of the sender's annotations.
    #[doc(hidden)]
    pub summary: Option<Summary>,
}

impl Message {
    /// A message without any optional field.
    pub fn new(kind: Kind, from: ReplicaId) -> Message {
        Message { kind, from, to: None, version: None, changes: None, summary: None }
    }

    /// Whether the message has all fields that its kind needs.
    pub fn is_complete(&self) -> bool {
        match self.kind {
            Kind::Hello | Kind::Here => self.version.is_some(),
            Kind::Ping => self.to.is_some(),
            Kind::Changes => self.changes.is_some(),
            Kind::Missing => self.to.is_some() && self.version.is_some() && self.changes.is_some(),
            Kind::Cursors | Kind::Bye => true,
        }
    }
}
