//! An invocation or a completion, as the parsers of all logs produce it.

use super::blocks::BLOCK_BYTES;
use super::clock::Stamp;
use super::remarks::Skipped;
use crate::read::bad_line::{BadLine, Expected};
use crate::read::compact::{Slot, Store};
use crate::read::recognise::is_known;
use std::borrow::Cow;

/// The `:type` of an event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Stage {
    #[default]
    Invoke,
    Ok,
    Fail,
    Info,
}

impl Stage {
    pub(super) const EXPECTED: Expected = ":invoke, :ok, :fail or :info";

    pub(super) const ALL: [Stage; 4] = [Stage::Invoke, Stage::Ok, Stage::Fail, Stage::Info];

    pub(super) fn named(name: &str) -> Option<Stage> {
        Stage::ALL.into_iter().find(|it| it.name() == name)
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Stage::Invoke => "invoke",
            Stage::Ok => "ok",
            Stage::Fail => "fail",
            Stage::Info => "info",
        }
    }
}

/// An invocation or a completion. Its values are in the store of its [`Batch`].
#[derive(Debug, Default)]
pub(super) struct Event<'a> {
    pub line: usize,
    pub process: Slot,
    pub stage: Stage,
    pub verb: Cow<'a, str>,
    pub key: Option<Slot>,
    pub value: Slot,
    /// Whether the event has a value, which may be nil.
    pub has_value: bool,
    /// Null, or a field that looks like another name for the value.
    pub result: Slot,
    pub error: Slot,
    /// The node that the client talked to, or null.
    pub node: Slot,
    pub time: Stamp,
    pub index: Option<i64>,
    pub is_final: bool,
    /// Null, or an object with the field that holds a fencing token.
    pub token: Slot,
}

impl Event<'_> {
    /// An error that quotes the event.
    pub(super) fn wrong(&self, expected: Expected) -> BadLine {
        let found = match &*self.verb {
            "" => format!("`:{}`", self.stage.name()),
            verb => format!("`:{} :{verb}`", self.stage.name()),
        };
        BadLine { line: self.line, found, expected }
    }
}

/// False for the nemesis, and for other processes that are named by keywords and do what no model knows.
pub(super) fn may_be_client(process: &str, verb: &str) -> bool {
    match process {
        ":nemesis" | "nemesis" => false,
        _ => !process.starts_with(':') || matches!(verb, "" | "txn") || is_known(verb),
    }
}

/// The events in a part of a text.
#[derive(Debug, Default)]
pub(super) struct Batch<'a> {
    pub events: Vec<Event<'a>>,
    pub store: Store,
    pub skipped: Skipped,
    /// The error that follows the events.
    pub error: Option<BadLine>,
}

impl Batch<'_> {
    /// A batch with room for the events that this many bytes usually have.
    pub(super) fn for_bytes(bytes: usize) -> Self {
        Batch { events: Vec::with_capacity(bytes.min(BLOCK_BYTES) / 64), ..Batch::default() }
    }
}

/// Receives each batch in the order of the text, with the offset at which it ends.
pub(super) type OnBatch<'a> = &'a mut dyn FnMut(Batch<'_>, usize) -> Result<(), BadLine>;
