//! Builds a history from calls and ends, and refuses what the checker cannot judge.

use super::atoms::{Atom, Atoms};
use super::history::{
    Action, Key, KeyId, KeyedValue, Place, Step, Transaction, Transactions, TxnId, ValueId,
    Workload,
};
use super::lists;
use super::steps::{RawStep, key_and_steps, quoted};
use crate::read::bad_line::{BadLine, Expected};
use crate::read::compact::{Compact, Store};
use crate::read::encoding::BAD_BYTE;
use crate::read::notes::Note;
use crate::read::record::{Form, Status};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use synod_types::words::counted;

const AS_CALLED: Expected = "the steps of the call, with the same keys and written values";
const ONCE: Expected = "each value at most once for a key, even in failed transactions: a read must show which write it saw";
const ALL_INDEPENDENT: Expected =
    "an independent key before the steps of every transaction, or of none";

/// A history so far. It takes the events in the order of real time.
#[derive(Debug)]
pub(crate) struct Builder {
    history: Transactions,
    /// The workload once it is known, and the line that showed it. The user's choice has no line.
    workload: Option<(Workload, Option<usize>)>,
    /// The number of each key, after its independent key.
    keys: BTreeMap<(Option<Atom>, Atom), KeyId>,
    /// The session of each process on each independent key.
    sessions: BTreeMap<(u32, Option<Atom>), u32>,
    /// The value with which each register starts, unless that is `nil`.
    initial: Option<Atom>,
    values: BTreeMap<(KeyId, Atom), ValueId>,
    events: u32,
    /// Whether a list was written to a register. Only then can a read of a register return one.
    has_written_lists: bool,
    /// Whether the file has bytes that are not UTF-8.
    has_bad_bytes: bool,
}

impl Builder {
    /// A builder that infers the workload, unless it is given.
    pub(crate) fn new(workload: Option<Workload>, initial: &Value, has_bad_bytes: bool) -> Builder {
        // Lists start empty anyway.
        let initial = if *initial == Value::Array(Vec::new()) { &Value::Null } else { initial };
        let (mut store, mut atoms) = (Store::default(), Atoms::default());
        let slot = store.add(initial);
        Builder {
            initial: (!initial.is_null()).then(|| atoms.intern(store.get(slot))),
            history: Transactions {
                workload: Workload::ListAppend,
                form: Form::Operations,
                all: Vec::new(),
                processes: Vec::new(),
                session_count: 0,
                has_calls: true,
                has_sessions: true,
                initial: initial.clone(),
                title: None,
                about: None,
                notes: Vec::new(),
                unread: None,
                steps: Vec::new(),
                keys: Vec::new(),
                values: Vec::new(),
                lists: vec![Vec::new()],
                atoms,
            },
            workload: workload.map(|workload| (workload, None)),
            keys: BTreeMap::new(),
            sessions: BTreeMap::new(),
            values: BTreeMap::new(),
            events: 0,
            has_written_lists: false,
            has_bad_bytes,
        }
    }

    /// Whether the history is known to be one of transactions.
    pub(crate) fn is_chosen(&self) -> bool {
        !self.is_empty() || self.workload.is_some()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.events == 0
    }

    /// Adds the call of a transaction.
    pub(crate) fn call(
        &mut self,
        process: u32,
        value: Compact<'_>,
        line: usize,
    ) -> Result<TxnId, BadLine> {
        let (part, steps) = self.split(value, line)?;
        let (id, first) = (self.history.all.len() as TxnId, self.history.steps.len() as u32);
        for step in steps.items() {
            let step = RawStep::parse(step, line)?;
            let key = self.key(part, step.key);
            let action = match step.write.zip(step.value) {
                Some((workload, value)) => {
                    self.require(workload, &step)?;
                    Action::Write(self.write(id, key, value, &step)?)
                }
                None => Action::Unanswered,
            };
            self.history.steps.push(Step { key, action });
        }
        let (call, steps) = (self.place(line), first..self.history.steps.len() as u32);
        let next = self.sessions.len() as u32;
        self.history.all.push(Transaction {
            process,
            session: *self.sessions.entry((process, part)).or_insert(next),
            status: Status::Unknown,
            has_doubtful_failure: false,
            call,
            end: None,
            index: None,
            steps,
        });
        Ok(id)
    }

    /// Adds the end of a transaction. Its steps count only if it is `:ok`.
    pub(crate) fn end(
        &mut self,
        id: TxnId,
        status: Status,
        value: Compact<'_>,
        line: usize,
    ) -> Result<(), BadLine> {
        let end = Some(self.place(line));
        let transaction = &mut self.history.all[id as usize];
        (transaction.status, transaction.end) = (status, end);
        if status != Status::Ok {
            return Ok(());
        }
        let (called, call_line) = (transaction.steps.clone(), transaction.call.line);
        let differs = |has: String| format!(" where the call in line {call_line} has {has}");
        let (part, steps) = self.split(value, line)?;
        let count = steps.items().count();
        if count != called.len() {
            let found = counted(count, "step") + &differs(called.len().to_string());
            return Err(BadLine { line, found, expected: AS_CALLED });
        }
        for (at, step) in called.zip(steps.items()) {
            let (called, step) = (self.history.steps[at as usize], RawStep::parse(step, line)?);
            if !self.matches(called, part, &step) {
                return Err(step.wrong(&differs(self.describe(called)), AS_CALLED));
            }
            if step.write.is_none() {
                self.history.steps[at as usize].action = self.read(called.key, &step)?;
            }
        }
        Ok(())
    }

    pub(crate) fn line_of_call(&self, id: TxnId) -> usize {
        self.history.all[id as usize].call.line as usize
    }

    /// Records the `:index` of a transaction's latest event.
    pub(crate) fn set_index(&mut self, id: TxnId, index: Option<i64>) {
        self.history.all[id as usize].index = index.and_then(|index| index.try_into().ok());
    }

    /// Records that a transaction's `:fail` has a timeout as its reason.
    pub(crate) fn doubt_failure(&mut self, id: TxnId) {
        self.history.all[id as usize].has_doubtful_failure = true;
    }

    /// Records that the calls were made up from the ends. Without processes, no order of the transactions is known.
    pub(crate) fn forget_calls(&mut self, has_processes: bool) {
        (self.history.has_calls, self.history.has_sessions) = (false, has_processes);
        if !has_processes {
            (0..).zip(&mut self.history.all).for_each(|(id, it)| it.session = id);
        }
    }

    /// Completes the history. `processes` has the name for each number that [`Builder::call`] got.
    pub(crate) fn finish(mut self, form: Form, processes: Vec<String>) -> Transactions {
        let workload = self.workload.map_or(Workload::ListAppend, |(workload, _)| workload);
        if workload == Workload::ListAppend {
            lists::point_to_longest(&mut self.history);
        }
        let session_count = self.history.all.iter().map(|it| it.session as usize + 1).max();
        self.note_independent_keys();
        let session_count = session_count.unwrap_or(0);
        Transactions { workload, form, processes, session_count, ..self.history }
    }

    fn note_independent_keys(&mut self) {
        let parts = BTreeSet::from_iter(self.history.keys.iter().filter_map(|key| key.part));
        if !parts.is_empty() {
            self.history.notes.push(Note::assumed(format!(
                "The transactions are on {}, each of which is a history of its own. A key such as {} starts with its independent key.",
                counted(parts.len(), "independent key"),
                self.history.key_text(0)
            )));
        }
    }

    /// The independent key of a transaction, if it has one, and its steps.
    fn split<'a>(
        &mut self,
        value: Compact<'a>,
        line: usize,
    ) -> Result<(Option<Atom>, Compact<'a>), BadLine> {
        if self.has_bad_bytes && value.to_value().to_string().contains(BAD_BYTE) {
            return Err(BadLine { line, found: BAD_BYTE.into(), expected: "UTF-8" });
        }
        let (part, steps) = key_and_steps(value, line)?;
        let is_odd = |first: &Key| first.part.is_some() != part.is_some();
        if self.history.keys.first().is_some_and(is_odd) && steps.items().next().is_some() {
            return Err(BadLine { line, found: quoted(value), expected: ALL_INDEPENDENT });
        }
        Ok((part.map(|part| self.history.atoms.intern(part)), steps))
    }

    fn place(&mut self, line: usize) -> Place {
        self.events += 1;
        Place { order: self.events - 1, line: line as u32 }
    }

    fn key(&mut self, part: Option<Atom>, name: Compact<'_>) -> KeyId {
        let (name, keys) = (self.history.atoms.intern(name), &mut self.history.keys);
        *self.keys.entry((part, name)).or_insert_with(|| {
            keys.push(Key { part, name, longest: lists::EMPTY });
            keys.len() as KeyId - 1
        })
    }

    fn value(&mut self, key: KeyId, value: Compact<'_>) -> ValueId {
        let (value, values) = (self.history.atoms.intern(value), &mut self.history.values);
        *self.values.entry((key, value)).or_insert_with(|| {
            values.push(KeyedValue { value, key, writer: None });
            values.len() as ValueId - 1
        })
    }

    /// Refuses a step of another workload than that of the history.
    fn require(&mut self, workload: Workload, step: &RawStep<'_>) -> Result<(), BadLine> {
        if workload == Workload::ListAppend && self.initial.is_some() {
            return Err(step.wrong("", "no initial value, because each list starts empty"));
        }
        let (known, line) = *self.workload.get_or_insert((workload, Some(step.line)));
        let expected = match known {
            _ if known == workload => return Ok(()),
            Workload::ListAppend => "no mixed workloads: only :append, and reads of lists",
            Workload::RwRegister => "no mixed workloads: only :w, and reads of single values",
        };
        let reason = match line {
            Some(line) => format!(" after a step of {} in line {line}", known.name()),
            None => format!(" although the workload is {}", known.name()),
        };
        Err(step.wrong(&reason, expected))
    }

    fn write(
        &mut self,
        writer: TxnId,
        key: KeyId,
        value: Compact<'_>,
        step: &RawStep<'_>,
    ) -> Result<ValueId, BadLine> {
        if step.write == Some(Workload::RwRegister) {
            if self.is_initial(value) {
                let expected = match self.initial {
                    Some(_) => {
                        "a value other than the initial one: a read must show which write it saw"
                    }
                    None => "a value other than nil, with which a register starts",
                };
                return Err(step.wrong("", expected));
            }
            self.has_written_lists |= value.is_list();
        }
        let value = self.value(key, value);
        let Some(earlier) = self.history.values[value as usize].writer.replace(writer) else {
            return Ok(value);
        };
        let place = match self.history.all.get(earlier as usize) {
            Some(earlier) => format!("line {}", earlier.call.line),
            None => "the same transaction".to_owned(),
        };
        Err(step.wrong(&format!(", which repeats a write in {place}"), ONCE))
    }

    fn is_initial(&mut self, value: Compact<'_>) -> bool {
        self.initial.map_or(value.is_null(), |initial| self.history.atoms.is(initial, value))
    }

    fn read(&mut self, key: KeyId, step: &RawStep<'_>) -> Result<Action, BadLine> {
        let value = step.value.ok_or_else(|| step.wrong("", "a result, which may be nil"))?;
        if self.is_initial(value) {
            if self.initial.is_some() {
                self.require(Workload::RwRegister, step)?;
            }
            return Ok(Action::Read(None));
        }
        if !value.is_list() || self.has_written_lists {
            self.require(Workload::RwRegister, step)?;
            return Ok(Action::Read(Some(self.value(key, value))));
        }
        self.require(Workload::ListAppend, step)?;
        let Transactions { lists, keys, values, atoms, .. } = &mut self.history;
        let mut items = value.items().peekable();
        let is_next = |known: &&ValueId| {
            items.next_if(|item| atoms.is(values[**known as usize].value, *item)).is_some()
        };
        let shared = lists[keys[key as usize].longest as usize].iter().take_while(is_next).count();
        let rest: Vec<ValueId> = items.map(|item| self.value(key, item)).collect();
        Ok(Action::ReadList(lists::add(&mut self.history, key, shared, &rest)))
    }

    /// Whether a step of an `:ok` has the kind, the key and the written value of its call.
    fn matches(&mut self, called: Step, part: Option<Atom>, step: &RawStep<'_>) -> bool {
        let Transactions { keys, values, atoms, .. } = &mut self.history;
        let is_same_action = match (called.action, step.write.zip(step.value)) {
            (Action::Write(written), Some((workload, value))) => {
                self.workload.is_some_and(|(known, _)| known == workload)
                    && atoms.is(values[written as usize].value, value)
            }
            (action, write) => action == Action::Unanswered && write.is_none(),
        };
        let key = &keys[called.key as usize];
        is_same_action && key.part == part && atoms.is(key.name, step.key)
    }

    /// Quotes a step of a call.
    fn describe(&self, Step { key, action }: Step) -> String {
        let key = self.history.key_text(key);
        let Action::Write(value) = action else {
            return format!("`[:r {key} nil]`");
        };
        let is_register = matches!(self.workload, Some((Workload::RwRegister, _)));
        let verb = if is_register { "w" } else { "append" };
        format!("`[:{verb} {key} {}]`", self.history.value_text(value))
    }
}
