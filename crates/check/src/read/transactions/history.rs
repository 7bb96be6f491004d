//! A history of transactions, in flat arrays.

use super::atoms::{Atom, Atoms, edn_text};
use crate::read::notes::Note;
use crate::read::record::{Form, Status};
use crate::read::unread::Unread;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::ops::Range;

/// An index into [`Transactions::all`].
pub(crate) type TxnId = u32;
/// The number of a key, from 0.
pub(crate) type KeyId = u32;
/// The number of a value of one key, from 0. The same value has another number in another key.
pub(crate) type ValueId = u32;

/// What the transactions of a history do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "TransactionWorkload"))]
#[serde(rename_all = "kebab-case")]
pub enum Workload {
    /// They append to lists, and read whole lists.
    ListAppend,
    /// They write and read registers.
    RwRegister,
}

impl Workload {
    /// Elle's name for the workload.
    pub fn name(self) -> &'static str {
        match self {
            Workload::ListAppend => "list-append",
            Workload::RwRegister => "rw-register",
        }
    }

    /// The workload with this name in Elle, elle-cli or Maelstrom. `_` may stand for `-`.
    pub fn named(name: &str) -> Option<Workload> {
        let name = name.to_ascii_lowercase().replace('_', "-");
        let name = name.strip_prefix("txn-").or(name.strip_prefix("elle-")).unwrap_or(&name);
        [Workload::ListAppend, Workload::RwRegister].into_iter().find(|it| it.name() == name)
    }
}

/// The place of a call or an end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Place {
    /// Its rank in real time among all calls and ends, from 0 and without gaps.
    pub order: u32,
    /// Its line in the file. Several events may share a line.
    pub line: u32,
}

/// A transaction. [`Transactions::steps`] has its steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Transaction {
    /// An index into [`Transactions::processes`].
    pub process: u32,
    /// The transactions of one session are in the order of their process. A process has a session for each independent key.
    pub session: u32,
    /// `Unknown` stands for `:info`, for a timeout, and for a call without an end.
    pub status: Status,
    /// Whether it ended in a `:fail` whose reason is a timeout. Its status is then `Unknown`.
    pub has_doubtful_failure: bool,
    pub call: Place,
    pub end: Option<Place>,
    /// The `:index` of its last event, if the file has one. Elle names a transaction by it.
    pub index: Option<u32>,
    pub(super) steps: Range<u32>,
}

/// A step of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Step {
    pub key: KeyId,
    pub action: Action,
}

/// What a step does with its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Action {
    /// An append to a list, or a write to a register.
    Write(ValueId),
    /// A read of a register by an `:ok` transaction. `None` is the initial state.
    Read(Option<ValueId>),
    /// A read of a list by an `:ok` transaction.
    ReadList(ListRead),
    /// A read by a transaction that is not `:ok`.
    Unanswered,
}

/// The result of a read of a list: the start of a stored list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ListRead {
    pub(super) list: u32,
    pub length: u32,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Key {
    /// The key of an independent test that it belongs to.
    pub part: Option<Atom>,
    pub name: Atom,
    /// The index of its longest read in [`Transactions::lists`].
    pub longest: u32,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct KeyedValue {
    pub value: Atom,
    pub key: KeyId,
    pub writer: Option<TxnId>,
}

/// A history in which no value is written to a key twice, and each `:ok` matches its call.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Transactions {
    pub workload: Workload,
    pub form: Form,
    /// The transactions in the order of their calls, the failed ones included.
    pub all: Vec<Transaction>,
    pub processes: Vec<String>,
    pub session_count: usize,
    /// False if the order in real time is unknown: the file has only the ends of transactions, or it joins several logs.
    pub has_calls: bool,
    /// False if the file has only ends, and names no process. Each transaction then has a session of its own.
    pub has_sessions: bool,
    /// The value with which each register starts.
    pub initial: Value,
    pub title: Option<String>,
    pub about: Option<String>,
    /// What the reader skipped or assumed.
    pub notes: Vec<Note>,
    pub unread: Option<Unread>,
    pub(super) steps: Vec<Step>,
    pub(super) keys: Vec<Key>,
    pub(super) values: Vec<KeyedValue>,
    /// The empty list, the longest read of each key, and the reads that are no prefix of that.
    pub(super) lists: Vec<Vec<ValueId>>,
    pub(super) atoms: Atoms,
}

impl Transactions {
    pub(crate) fn steps(&self, transaction: TxnId) -> &[Step] {
        let Range { start, end } = self.all[transaction as usize].steps;
        &self.steps[start as usize..end as usize]
    }

    pub(crate) fn key_count(&self) -> usize {
        self.keys.len()
    }

    /// The number of values that were written or read.
    pub(crate) fn value_count(&self) -> usize {
        self.values.len()
    }

    /// The transaction that wrote a value, whatever its status. `None` if the value was only read.
    pub(crate) fn writer(&self, value: ValueId) -> Option<TxnId> {
        self.values[value as usize].writer
    }

    pub(crate) fn key_of(&self, value: ValueId) -> KeyId {
        self.values[value as usize].key
    }

    /// The longest `:ok` read of a list. Of several that are equally long, it is the one that ended first.
    pub(crate) fn longest(&self, key: KeyId) -> &[ValueId] {
        &self.lists[self.keys[key as usize].longest as usize]
    }

    pub(crate) fn elements(&self, read: ListRead) -> &[ValueId] {
        &self.lists[read.list as usize][..read.length as usize]
    }

    /// Whether a read of `key` is a prefix of its longest read. This takes constant time.
    pub(crate) fn is_prefix(&self, key: KeyId, read: ListRead) -> bool {
        read.list == self.keys[key as usize].longest
    }

    /// A key as JSON. A keyword is a string with its colon. In an independent test, it is a pair of both keys.
    pub(crate) fn key(&self, key: KeyId) -> Value {
        let Key { part, name, .. } = self.keys[key as usize];
        match part {
            Some(part) => [part, name].map(|atom| self.atoms.value(atom)).into(),
            None => self.atoms.value(name),
        }
    }

    /// A value as JSON.
    pub(crate) fn value(&self, value: ValueId) -> Value {
        self.atoms.value(self.values[value as usize].value)
    }

    /// A key as EDN: `5`, `:x` or `"x"`.
    pub(crate) fn key_text(&self, key: KeyId) -> String {
        edn_text(&self.key(key))
    }

    /// A value as EDN.
    pub(crate) fn value_text(&self, value: ValueId) -> String {
        edn_text(&self.value(value))
    }
}
