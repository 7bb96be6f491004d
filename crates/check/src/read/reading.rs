//! Validates the entries of a history and converts them to calls to a model.

mod bank;
mod counter;
mod echo;
mod fifo_lock;
mod grow_only;
mod mutex;
mod queue;
mod register;
mod text_store;
mod unique_ids;

use super::bad_line::TRANSACTIONS;
use super::encoding::refuse_bad_byte;
use super::entry::Entry;
use super::notes::{Names, Note};
use super::numbering::{ByInteger, Numbering};
use super::overrides::Overrides;
use super::record::{Calls, Context, Form, Moment, Ranks, Record, Shown, Status};
use super::values::{kind_of, long_integer, named, reports_failure, whole};
use crate::model::grow_only::GrowOnly;
use crate::model::kind::Kind;
use crate::model::mutex::Permits;
use crate::model::queue::Queue;
use crate::model::register::KeyValue;
use crate::search::history::Call;
use serde_json::Value;
use std::collections::BTreeMap;
use synod_types::words::counted;
use synod_types::{InvalidValue, Micros};

/// The operations converted so far.
pub(crate) struct Reading {
    model: Kind,
    initial: Value,
    calls: Calls,
    values: Vec<String>,
    /// The index of each value in `values`. Integers are the most common values and have their own map.
    integers: ByInteger,
    others: BTreeMap<String, u32>,
    /// Of a piece: each value that a call refers to. Only the whole history numbers them.
    deferred: Option<Vec<Value>>,
    /// Whether some string looks like another value, such as a number.
    has_lookalike: bool,
    /// Whether descriptions include the type of a value: "the text 1", "the number 1".
    exact: bool,
    processes: Numbering,
    ids: BTreeMap<String, usize>,
    ranks: Ranks,
    operations: Vec<Shown>,
    places: Vec<usize>,
    /// The drains without a response, each with its key and its index among the operations.
    open_drains: Vec<(Timing, String, usize)>,
    /// Whether the file has bytes that are not UTF-8.
    has_bad_bytes: bool,
    /// How many acquires returned a token that is checked, how many returned something else, and how many nothing.
    grants: [usize; 3],
    /// The operations that have no result in their model, but returned `false`.
    denied: Names,
    /// Their results.
    denials: Names,
    /// The results of updates without a status that clearly report a failure.
    failures: Names,
    notes: Vec<Note>,
}

impl Reading {
    /// Converts all operations that `each` supplies. If two different values look the same, a second pass adds their
    /// types.
    pub(crate) fn all(
        model: Kind,
        overrides: Overrides<'_>,
        ranks: Ranks,
        mut each: impl FnMut(&mut Reading) -> Result<(), InvalidValue>,
    ) -> Result<Reading, InvalidValue> {
        let mut reading = Reading::new(model, overrides, ranks, false)?;
        each(&mut reading)?;
        if reading.has_ambiguous_values() {
            reading = Reading::new(model, overrides, reading.ranks, true)?;
            each(&mut reading)?;
        }
        Ok(reading)
    }

    fn new(
        model: Kind,
        Overrides { initial, has_bad_bytes, .. }: Overrides<'_>,
        ranks: Ranks,
        exact: bool,
    ) -> Result<Reading, InvalidValue> {
        let mut reading = Reading {
            model,
            initial: initial.clone(),
            calls: Calls::Locks(Vec::new()),
            values: Vec::new(),
            integers: ByInteger::default(),
            others: BTreeMap::new(),
            deferred: None,
            has_lookalike: false,
            exact,
            processes: Numbering::default(),
            ids: BTreeMap::new(),
            ranks,
            operations: Vec::new(),
            places: Vec::new(),
            open_drains: Vec::new(),
            has_bad_bytes,
            grants: [0; 3],
            denied: Names::default(),
            denials: Names::default(),
            failures: Names::default(),
            notes: Vec::new(),
        };
        if has_bad_bytes {
            refuse_bad_byte("initial", &initial.to_string())?;
        }
        let held = reading.optional_value(initial);
        reading.calls = match model {
            Kind::Register | Kind::CasRegister | Kind::Map => {
                Calls::Registers(KeyValue { initial: held }, Vec::new())
            }
            Kind::Semaphore => {
                let permits = initial.as_u64().and_then(|permits| u32::try_from(permits).ok());
                let permits = permits.ok_or_else(|| {
                    let expected = "the number of permits of the semaphore";
                    InvalidValue::new("initial", kind_of(initial), expected)
                })?;
                Calls::Permits(Permits::Shared(permits), Vec::new())
            }
            Kind::Bank => Calls::Bank(bank::given_total(initial)?, Vec::new()),
            _ if held.is_some() => {
                let expected =
                    "nothing: only registers, maps, semaphores and banks have an initial value";
                return Err(InvalidValue::new("initial", initial.to_string(), expected));
            }
            Kind::FifoLock => Calls::Locks(Vec::new()),
            Kind::AppendList => Calls::GrowOnly(GrowOnly::List, Vec::new()),
            Kind::TextStore => Calls::Texts(Vec::new()),
            Kind::Mutex => Calls::Permits(Permits::Shared(1), Vec::new()),
            Kind::ReentrantMutex => Calls::Permits(Permits::Reentrant, Vec::new()),
            Kind::Set | Kind::EventualSet => Calls::GrowOnly(GrowOnly::Set, Vec::new()),
            Kind::Counter | Kind::EventualCounter => Calls::Counters(Vec::new()),
            Kind::Queue => Calls::Queues(Queue::Unordered, Vec::new()),
            Kind::FifoQueue => Calls::Queues(Queue::InOrder, Vec::new()),
            Kind::UniqueIds => Calls::Ids(Vec::new()),
            Kind::Echo => Calls::Echoes(Vec::new()),
        };
        Ok(reading)
    }

    /// Makes room for this many operations. A vector that grows is in memory twice for a while.
    pub(crate) fn reserve(&mut self, operations: usize) {
        self.operations.reserve_exact(operations);
        self.places.reserve_exact(operations);
        if let Calls::Registers(_, calls) = &mut self.calls {
            calls.reserve_exact(operations);
        }
    }

    /// Whether two values look the same, such as the string "1" and the number 1.
    fn has_ambiguous_values(&self) -> bool {
        let mut values: Vec<&String> = self.values.iter().filter(|_| self.has_lookalike).collect();
        values.sort_unstable();
        values.windows(2).any(|pair| pair[0] == pair[1])
    }

    /// The process index of the `n`-th operation.
    pub(crate) fn process(&self, n: usize) -> usize {
        self.operations[n].process
    }

    /// The process name of the `n`-th operation.
    pub(crate) fn process_name(&self, n: usize) -> &str {
        &self.processes.names[self.process(n)]
    }

    pub(crate) fn rank(&self, moment: Moment) -> Micros {
        self.ranks.rank(moment)
    }

    /// Describes a value.
    fn words(&self, value: &Value) -> String {
        match value {
            Value::String(_) if self.exact => format!("the text {}", shown(value)),
            Value::Number(_) if self.exact => format!("the number {value}"),
            _ => shown(value),
        }
    }

    /// Interns a JSON value and returns its index.
    fn value(&mut self, value: &Value) -> i64 {
        if let Some(deferred) = &mut self.deferred {
            deferred.push(value.clone());
            return deferred.len() as i64 - 1;
        }
        let next = self.values.len() as u32;
        let number = *match whole(value).or_else(|| long_integer(value)) {
            Some(whole) => self.integers.entry(whole).get_or_insert(next),
            None => self.others.entry(value.to_string()).or_insert(next),
        };
        if number == next {
            self.has_lookalike |= is_lookalike(value);
            self.values.push(self.words(value));
        }
        number.into()
    }

    /// The index of a process, which may be new.
    pub(crate) fn process_named(&mut self, name: &str) -> usize {
        self.processes.number(name) as usize
    }

    /// Reads the `n`-th operation.
    pub(crate) fn take(&mut self, n: usize, entry: &Entry) -> Result<(), InvalidValue> {
        let process = match entry.process.as_i64() {
            Some(name) => self.processes.number_of_integer(name),
            None => self.processes.number(&named("process", &entry.process)?),
        };
        self.take_of(process as usize, n, entry)
    }

    /// Like [`Reading::take`], with the index of the process in place of its name.
    pub(crate) fn take_of(
        &mut self,
        process: usize,
        n: usize,
        entry: &Entry,
    ) -> Result<(), InvalidValue> {
        if entry.op == "txn" {
            return Err(InvalidValue::new("", "a transaction", TRANSACTIONS));
        }
        let id = entry.id.as_ref().map(|id| named("id", id)).transpose()?;
        if let Some(known) = id.clone().and_then(|id| self.ids.insert(id, n)) {
            let found = format!("the id of operations[{known}]");
            return Err(InvalidValue::new("id", found, "one that no other operation has"));
        }
        let mut status = entry.outcome()?;
        if let Some(failure) = unstated_failure(entry).filter(|_| status == Status::Ok) {
            self.failures.add(failure);
            status = Status::Unknown;
        }
        let (call, end) = (Moment::of(&entry.call), entry.end.as_ref().map(Moment::of));
        let key = match (&entry.key, self.model.only_key()) {
            (Some(key), _) => named("key", key)?,
            (None, Some(only)) => only.to_owned(),
            (None, None) => {
                return Err(InvalidValue::new("key", "nothing", "a key: a text or a number"));
            }
        };
        let called = self.ranks.rank(call);
        let answered = end.filter(|_| status == Status::Ok);
        let timing = Timing {
            client: process as u32,
            called,
            returned: answered.map(|end| self.ranks.rank(end)),
            counts: status != Status::Fail,
        };
        let (op, result) = self.convert(entry, &key, timing)?;
        self.places.resize(self.calls.count(), n);
        self.keep(entry, Shown { id, process, key, op, result, call, end, status })
    }

    /// Adds the calls of an operation, and returns its descriptions.
    fn convert(
        &mut self,
        entry: &Entry,
        key: &str,
        timing: Timing,
    ) -> Result<Descriptions, InvalidValue> {
        match self.model {
            Kind::Register | Kind::CasRegister | Kind::Map => self.register(entry, key, timing),
            Kind::FifoLock => self.lock(entry, key, timing),
            Kind::TextStore => self.text(entry, key, timing),
            Kind::Mutex | Kind::ReentrantMutex | Kind::Semaphore => self.permit(entry, key, timing),
            Kind::AppendList | Kind::Set | Kind::EventualSet => self.grow_only(entry, key, timing),
            Kind::Counter | Kind::EventualCounter => self.counter(entry, key, timing),
            Kind::Queue | Kind::FifoQueue => self.queue(entry, key, timing),
            Kind::UniqueIds => self.id(entry, timing),
            Kind::Bank => self.bank(entry, timing),
            Kind::Echo => self.echo(entry, key, timing),
        }
    }

    fn keep(&mut self, entry: &Entry, shown: Shown) -> Result<(), InvalidValue> {
        if self.has_bad_bytes {
            refuse_bad_byte("process", &self.processes.names[shown.process])?;
            refuse_bad_byte("key", &shown.key)?;
            refuse_bad_byte("value", &shown.op)?;
            refuse_bad_byte("result", shown.result.as_deref().unwrap_or_default())?;
        }
        let has_no_result =
            matches!(&*entry.op, "write" | "put" | "delete" | "append" | "add" | "enqueue");
        if has_no_result
            && shown.status == Status::Ok
            && entry.result != entry.value
            && let Some(result) = entry.result.as_ref().and_then(possible_failure)
        {
            self.denied.add(&entry.op);
            self.denials.add(result);
        }
        self.operations.push(shown);
        Ok(())
    }

    /// Notes the results that no model has checked.
    fn note_results(&mut self) {
        self.notes.extend(self.failures.words().map(|results| {
            Note::not_judged(format!(
                "An update returned {results}, so it is unclear whether it took effect. Give it a `status`: ok, fail or unknown."
            ))
        }));
        self.notes.extend(self.denied.words().zip(self.denials.words()).map(|(verbs, results)| {
            Note::assumed(format!(
                "Ignored the result {results} of {verbs}. An operation that had no effect needs the status `fail`, \
                 and one that timed out the status `unknown`."
            ))
        }));
        let text = match self.grants {
            [0, 0, _] | [_, 0, 0] => return,
            [0, others, _] if self.model == Kind::Semaphore => format!(
                "Ignored the results of {}: tokens of a semaphore are not checked.",
                counted(others, "acquire")
            ),
            [0, others, _] => format!(
                "Fencing tokens were not checked: {} returned something, but no whole number named `token` or `fence`. Any result but `false` counts as success.",
                counted(others, "acquire")
            ),
            [tokens, others, none] => format!(
                "{} of {} returned no fencing token, so only the tokens of the others were compared.",
                others + none,
                counted(tokens + others + none, "acquire")
            ),
        };
        self.notes.push(Note::unchecked(text));
    }

    fn unknown_op<T>(&self, entry: &Entry) -> Result<T, InvalidValue> {
        let found = format!("`{}`", entry.op);
        Err(InvalidValue::new("op", found, self.model.verbs()))
    }

    /// Like [`Reading::value`], but null gives `None`.
    fn optional_value(&mut self, value: &Value) -> Option<i64> {
        (!value.is_null()).then(|| self.value(value))
    }

    /// Builds the record.
    pub(crate) fn finish(mut self, form: Form, unit: String) -> Record {
        self.split_duplicate_ids();
        self.expand_open_drains();
        self.note_results();
        Record {
            form,
            model: self.model.name(),
            kind: Some(self.model),
            finals: None,
            notes: self.notes,
            unread: None,
            title: None,
            about: None,
            unit,
            processes: self.processes.names,
            operations: self.operations,
            calls: self.calls,
            places: self.places,
            values: Some(self.values),
            originals: self.others,
            initial: self.initial,
            context: Context::default(),
        }
    }
}

/// The descriptions of an operation and of its response.
type Descriptions = (String, Option<String>);

/// The client and the times of an operation.
#[derive(Clone, Copy)]
struct Timing {
    client: u32,
    called: Micros,
    /// The time of the response, if there was one.
    returned: Option<Micros>,
    /// Whether it can have had an effect.
    counts: bool,
}

impl Timing {
    fn call<O, R>(self, op: O, result: Option<R>) -> Call<O, R> {
        Call { client: self.client, op, called: self.called, returned: self.returned.zip(result) }
    }
}

/// The result of an operation. It is required if the operation completed.
fn answer(entry: &Entry, completed: bool) -> Result<Option<&Value>, InvalidValue> {
    match &entry.result {
        _ if !completed => Ok(None),
        Some(result) => Ok(Some(result)),
        None => Err(InvalidValue::new("result", "nothing", "the response")),
    }
}

fn field<'a>(name: &str, value: &'a Option<Value>) -> Result<&'a Value, InvalidValue> {
    value.as_ref().ok_or_else(|| InvalidValue::new(name, "nothing", "a value"))
}

fn boolean(value: &Value) -> Result<bool, InvalidValue> {
    let fault = || InvalidValue::new("result", kind_of(value), "true or false");
    value.as_bool().ok_or_else(fault)
}

/// Describes a value.
fn shown(value: &Value) -> String {
    match value {
        Value::Null => "nothing".to_owned(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

/// Whether a value is a string that looks like another value.
fn is_lookalike(value: &Value) -> bool {
    let text = value.as_str();
    text.is_some_and(|text| text == "nothing" || text.parse::<Value>().is_ok())
}

/// The result of an update without a status, if it reports a failure. Such an update counts as one without a response, so that a
/// violation holds whatever it did.
fn unstated_failure(entry: &Entry) -> Option<&str> {
    let result =
        entry.result.as_ref().filter(|_| entry.status.is_none() && entry.result != entry.value);
    let text = possible_failure(result?)?;
    let is_failure = match &*entry.op {
        "write" | "append" | "enqueue" => text == "false" || reports_failure(text),
        // These may return whether the key or the element was there, and a `put` the old value.
        "put" | "delete" | "add" => text != "false" && reports_failure(text),
        _ => false,
    };
    is_failure.then_some(text)
}

/// The result of an update as text, if it may report a failure.
fn possible_failure(result: &Value) -> Option<&str> {
    let is_success = |text: &str| {
        ["", "ok", "done", "true", "t", "success"].iter().any(|it| text.eq_ignore_ascii_case(it))
    };
    match result {
        Value::Bool(false) => Some("false"),
        Value::String(text) if !is_success(text) => Some(text),
        _ => None,
    }
}
