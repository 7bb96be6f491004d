//! Reads the logs of Jepsen and related tools. All cores parse events, and one pairs each invocation with its completion.

mod blocks;
mod clock;
mod completion;
mod event;
mod lines;
mod maps;
mod remarks;
mod rest;
#[cfg(test)]
mod tests;
pub(crate) mod unpaired;

use self::clock::Clock;
use self::completion::{has_stray_result, matches_value, repeats, status};
use self::event::{Batch, Event, OnBatch, Stage, may_be_client};
use self::remarks::Remarks;
use super::bad_line::{BadLine, Expected, ONLY_TRANSACTIONS, TRANSACTIONS};
use super::compact::{Compact, Slot, Store};
use super::faults::Disturbance;
use super::numbering::Numbering;
use super::recognise::share_a_model;
use super::record::Status;
use super::transactions::{Builder, edn_text, has_steps};
use super::unread::Unread;
use super::values::{Shape, shortened};
use crate::model::kind::Kind;
use std::collections::BTreeSet;

pub(crate) use self::clock::Times;
pub(crate) use self::lines::has_event;

/// How a log is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Written {
    /// In lines such as `3 :invoke :cas [1 2]`, with any prefix, among other lines.
    Lines,
    /// In maps.
    Maps,
    /// In lines of JSON, each with a line of the log as its `message`. Jepsen writes them with `--logging-json`.
    Messages,
}

/// An operation of a log. Its values are in [`Log::store`].
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Logged {
    /// Its number in [`Log::processes`].
    pub process: u32,
    verb: u32,
    /// The `:key` field, if `has_key` is set.
    key: Slot,
    has_key: bool,
    argument: Slot,
    answer: Slot,
    /// The index of the invocation among all events.
    pub call: u32,
    /// The index of the completion among all events.
    pub end: Option<u32>,
    pub status: Status,
    /// Whether it is marked with `:final? true`.
    pub is_final: bool,
}

/// A parsed log. It has either operations or transactions.
#[derive(Debug, Default)]
pub(crate) struct Log {
    pub operations: Vec<Logged>,
    /// `None` if the log must not have transactions.
    pub transactions: Option<Builder>,
    pub processes: Numbering,
    /// The line number of each event of an operation.
    pub lines: Vec<u32>,
    pub clock: Clock,
    pub remarks: Remarks,
    /// The line at which [`Log::read_start`] has stopped.
    pub unread: Option<Unread>,
    /// The events that are not of clients.
    pub disturbances: Vec<Disturbance>,
    /// The node of each event of an operation, as a number in `node_names`. The list may end early.
    pub nodes: Vec<Option<u32>>,
    pub node_names: Numbering,
    /// The names of the operations, without colons.
    verbs: Numbering,
    store: Store,
    /// For each process, the index of its pending operation or transaction.
    open: Vec<Option<u32>>,
    /// The error for the first end without a call. It applies if the log has a call after all.
    first_lone_end: Option<BadLine>,
    /// The line of the latest event.
    last_line: usize,
}

/// The error for a completion that does not match its invocation.
const AS_CALLED: Expected = "the same operation and argument as in the client’s :invoke";

impl Log {
    /// Reads a log up to its first syntax error. An event that contradicts earlier ones is refused, because one of those may be
    /// the wrong one. `on_progress` gets the number of bytes that are done.
    pub(crate) fn read_start(
        text: &str,
        written: Written,
        transactions: Option<Builder>,
        on_progress: &dyn Fn(usize),
    ) -> Result<Log, BadLine> {
        let empty = Log { transactions, ..Log::default() };
        let (log, error) = empty.fill(text, written, blocks::BLOCK_BYTES, on_progress)?;
        log.lost_completion().cloned().map_or(Ok(()), Err)?;
        match (log, error) {
            (log, None) => Ok(log),
            (log, Some(bad)) if log.is_empty() => Err(bad),
            (log, Some(bad)) => {
                let unread = rest::unread(text, written, bad, (log.last_line, &log.clock));
                Ok(Log { unread: Some(unread), ..log })
            }
        }
    }

    /// Takes the events up to the first syntax error, and returns that error too.
    fn fill(
        mut self,
        text: &str,
        written: Written,
        block_bytes: usize,
        on_progress: &dyn Fn(usize),
    ) -> Result<(Log, Option<BadLine>), BadLine> {
        let mut is_consistent = true;
        let take = &mut |batch: Batch<'_>, done| {
            let taken = batch.events.iter().try_for_each(|event| self.take(event, &batch.store));
            is_consistent = taken.is_ok();
            taken?;
            self.remarks.skipped.append(batch.skipped);
            on_progress(done);
            batch.error.map_or(Ok(()), Err)
        };
        let syntax_error = match parse(text, written, block_bytes, take) {
            Err(bad) if !is_consistent => return Err(bad),
            parsed => parsed.err(),
        };
        if let Some(builder) = self.transactions.as_mut().filter(|_| self.remarks.has_no_calls) {
            builder.forget_calls(!self.remarks.has_no_processes);
        }
        Ok((self, syntax_error))
    }

    /// The first skipped line that looks like the completion of a call which has none.
    fn lost_completion(&self) -> Option<&BadLine> {
        self.remarks.skipped.suspects.iter().find_map(|(name, bad)| {
            let process =
                self.processes.find(name).or_else(|| self.processes.find(&format!(":{name}")))?;
            let pending = (*self.open.get(process as usize)?)?;
            let line = match &self.transactions {
                Some(builder) => builder.line_of_call(pending),
                None => self.line(self.operations[pending as usize].call),
            };
            (line < bad.line).then_some(bad)
        })
    }

    /// Whether no client did anything.
    pub(crate) fn is_empty(&self) -> bool {
        self.processes.names.is_empty()
    }

    pub(crate) fn verb(&self, logged: &Logged) -> &str {
        &self.verbs.names[logged.verb as usize]
    }

    pub(crate) fn key(&self, logged: &Logged) -> Option<Compact<'_>> {
        logged.has_key.then(|| self.store.get(logged.key))
    }

    /// The argument of an operation, and its result or null.
    pub(crate) fn values(&self, logged: &Logged) -> [Compact<'_>; 2] {
        [self.store.get(logged.argument), self.store.get(logged.answer)]
    }

    /// The line of an event.
    pub(crate) fn line(&self, event: u32) -> usize {
        self.lines[event as usize] as usize
    }

    /// Removes the operations of keyword processes that do not belong to the model of the other clients. A fault may be
    /// called `join` or `add`, but one that reads or writes is a client's operation, and stays to be refused.
    pub(crate) fn keep_clients(&mut self, model: Option<Kind>) {
        let is_keyword: Vec<bool> =
            self.processes.names.iter().map(|name| name.starts_with(':')).collect();
        if !is_keyword.contains(&true) {
            return;
        }
        let of_clients =
            self.operations.iter().filter(|logged| !is_keyword[logged.process as usize]);
        let verbs: BTreeSet<&str> =
            of_clients.map(|logged| &*self.verbs.names[logged.verb as usize]).collect();
        let belongs = |verb: &String| match model {
            _ if matches!(&**verb, "read" | "write" | "get" | "put" | "cas") => true,
            Some(model) => model.has_verb(verb),
            None => share_a_model(verbs.iter().copied().chain([&**verb])),
        };
        let belongs: Vec<bool> = self.verbs.names.iter().map(belongs).collect();
        let mut is_client = Vec::from_iter(is_keyword.iter().map(|is| !is));
        for logged in &self.operations {
            is_client[logged.process as usize] |= belongs[logged.verb as usize];
        }
        self.operations.retain(|logged| {
            let stays = is_client[logged.process as usize];
            if !stays {
                let (process, verb) = (
                    &self.processes.names[logged.process as usize],
                    &self.verbs.names[logged.verb as usize],
                );
                self.remarks.skip_event(process, verb, self.lines[logged.call as usize] as usize);
            }
            stays
        });
    }

    /// Refuses an event that was taken for a fault although its process is a client. It may explain the other responses.
    pub(crate) fn refuse_faults_of_clients(&self) -> Result<(), BadLine> {
        let is_transactions = self.transactions.as_ref().is_some_and(Builder::is_chosen);
        let is_client = |process: u32| {
            is_transactions || self.operations.iter().any(|logged| logged.process == process)
        };
        let mut seen = BTreeSet::new();
        let mut firsts = self.disturbances.iter().filter(|it| seen.insert(&it.process));
        match firsts.find(|it| self.processes.find(&it.process).is_some_and(is_client)) {
            None => Ok(()),
            Some(Disturbance { process, verb, line, .. }) => Err(BadLine {
                line: *line,
                found: format!("`:{verb}` of the client {process}"),
                expected: "an operation of the model, with its :invoke. A fault needs a process of its own, such as :nemesis",
            }),
        }
    }

    fn take(&mut self, event: &Event<'_>, store: &Store) -> Result<(), BadLine> {
        self.last_line = event.line;
        let Some(process) = self.client(event, store)? else {
            return Ok(());
        };
        if self.remarks.has_no_processes && process > 0 {
            return Err(event.wrong("a :process in every event, or in none"));
        }
        self.open.resize(self.processes.names.len(), None);
        self.see_node(store.get(event.node));
        self.clock.see(event.line, process as usize, &event.time, event.index);
        match (event.stage, self.open[process as usize].take()) {
            (Stage::Invoke, _) if self.first_lone_end.is_some() => {
                Err(self.first_lone_end.take().expect("it was just seen"))
            }
            (Stage::Invoke, None) => {
                self.open[process as usize] = Some(self.invoke(process, event, store)?);
                Ok(())
            }
            (Stage::Invoke, Some(_)) if self.remarks.has_no_processes => {
                Err(event.wrong("a :process, because the calls overlap"))
            }
            (Stage::Invoke, Some(_)) => {
                Err(event.wrong("the completion of this client’s previous operation"))
            }
            (_, None) => self.add_lone_end(process, event, store),
            (_, Some(pending)) => self.complete(pending, event, store),
        }
    }

    /// Keeps the node of the next event.
    fn see_node(&mut self, node: Compact<'_>) {
        let number = match node.as_str() {
            _ if node.is_null() => return,
            Some(name) => self.node_names.number(name),
            None => self.node_names.number(&edn_text(&node.to_value())),
        };
        self.nodes.resize(self.lines.len(), None);
        self.nodes.push(Some(number));
    }

    /// Adds a transaction that has only its end. Elle takes a history in which no transaction has a call.
    fn add_lone_end(
        &mut self,
        process: u32,
        end: &Event<'_>,
        store: &Store,
    ) -> Result<(), BadLine> {
        if self.first_lone_end.is_none() {
            let error = end.wrong("an :invoke of this client first");
            let is_first = self.transactions.as_ref().is_some_and(Builder::is_empty);
            if !(is_first && is_transaction(&end.verb, store.get(end.value))) {
                return Err(error);
            }
            self.first_lone_end = Some(error);
            self.remarks.has_no_calls = true;
        }
        let transaction = self.invoke(process, end, store)?;
        self.complete(transaction, end, store)
    }

    /// The number of an event's process. `None` if the event is not of a client.
    fn client(&mut self, event: &Event<'_>, store: &Store) -> Result<Option<u32>, BadLine> {
        let process = store.get(event.process);
        if let Some(number) = process.as_i64() {
            return Ok(Some(self.processes.number_of_integer(number)));
        }
        if process.shape() == Shape::Number {
            return Ok(Some(self.processes.number(&process.to_value().to_string())));
        }
        let Some(name) = process.as_str() else {
            return self.unnamed_client(event, store).map(Some);
        };
        let is_waiting =
            || self.processes.find(name).is_some_and(|it| self.open[it as usize].is_some());
        // The events of a nemesis describe the faults that it injects. They are `:info`, without a call.
        let is_fault = name.starts_with(':') && event.stage == Stage::Info && !is_waiting();
        if is_fault || !may_be_client(name, &event.verb) {
            let value = Some(store.get(event.value)).filter(|value| !value.is_null());
            self.disturbances.push(Disturbance {
                process: name.to_owned(),
                verb: shortened(&event.verb),
                value: value.map(|it| shortened(&edn_text(&it.to_value()))).unwrap_or_default(),
                has_failed: event.stage == Stage::Fail,
                line: event.line,
                after: self.lines.len() as u32,
            });
            return Ok(None);
        }
        Ok(Some(self.processes.number(name)))
    }

    /// The client of an event without a process. Only transactions may lack it, as in some of Elle's examples.
    fn unnamed_client(&mut self, event: &Event<'_>, store: &Store) -> Result<u32, BadLine> {
        self.remarks.has_no_processes |=
            self.is_empty() && is_transaction(&event.verb, store.get(event.value));
        if self.remarks.has_no_processes && store.get(event.process).is_null() {
            return Ok(self.processes.number("unnamed"));
        }
        let found = "an operation without its process".to_owned();
        Err(BadLine { line: event.line, found, expected: "a :process" })
    }

    /// Adds an operation or a transaction, and returns its index.
    fn invoke(&mut self, process: u32, event: &Event<'_>, store: &Store) -> Result<u32, BadLine> {
        let (line, value) = (event.line, store.get(event.value));
        let is_transaction = is_transaction(&event.verb, value);
        match &mut self.transactions {
            Some(builder) if is_transaction || builder.is_chosen() && value.is_list() => {
                let transaction = builder.call(process, value, line)?;
                builder.set_index(transaction, event.index);
                return Ok(transaction);
            }
            Some(builder) if builder.is_chosen() => return Err(event.wrong(ONLY_TRANSACTIONS)),
            None if is_transaction => return Err(self.unwanted_transaction(line)),
            unused @ Some(_) => *unused = None,
            None => {}
        }
        self.operations.push(Logged {
            process,
            verb: self.verbs.number(&event.verb),
            key: event.key.map(|key| self.store.copy(store.get(key))).unwrap_or_default(),
            has_key: event.key.is_some(),
            argument: self.store.copy(value),
            answer: Slot::default(),
            call: self.lines.len() as u32,
            end: None,
            status: Status::Unknown,
            is_final: event.is_final,
        });
        self.lines.push(line as u32);
        Ok(self.operations.len() as u32 - 1)
    }

    fn complete(&mut self, pending: u32, end: &Event<'_>, store: &Store) -> Result<(), BadLine> {
        let Some(builder) = &mut self.transactions else {
            return self.complete_operation(pending as usize, end, store);
        };
        let status = status(Compact::NULL, end, store);
        if (end.stage, status) == (Stage::Fail, Status::Unknown) {
            self.remarks.timed_out.add(end.line);
            builder.doubt_failure(pending);
        }
        builder.set_index(pending, end.index);
        builder.end(pending, status, store.get(end.value), end.line)
    }

    /// Gives an operation the outcome and the result of its completion.
    fn complete_operation(
        &mut self,
        place: usize,
        end: &Event<'_>,
        store: &Store,
    ) -> Result<(), BadLine> {
        let logged = &self.operations[place];
        let verb = &*self.verbs.names[logged.verb as usize];
        let (argument, value) = (self.store.get(logged.argument), store.get(end.value));
        if is_transaction(verb, value) {
            return Err(self.unwanted_transaction(end.line));
        }
        let same_verb = end.verb.is_empty() || end.verb == verb;
        let same_key = end.key.is_none_or(|key| self.key(logged) == Some(store.get(key)));
        let same_value = !repeats(verb) || matches_value(argument, value, end.stage);
        // An `:info` has no result, so its key and value may be placeholders.
        if !(same_verb && (end.stage == Stage::Info || same_key && same_value)) {
            return Err(end.wrong(AS_CALLED));
        }
        let mut status = status(argument, end, store);
        let is_read = matches!(verb, "read" | "get");
        match (end.stage, status) {
            (Stage::Ok, _) if has_stray_result(verb, end, store) => {
                self.remarks.stray_results.add(end.line);
                status = Status::Unknown;
            }
            (Stage::Fail, Status::Unknown) if !is_read => self.remarks.timed_out.add(end.line),
            (Stage::Info, _) if !same_value => self.remarks.placeholders.add(end.line),
            (Stage::Ok, _) if is_read && !end.has_value => self.remarks.without_value.add(end.line),
            _ => {}
        }
        // The call has left out what it writes.
        let fills_argument = status == Status::Ok && repeats(verb) && argument.is_null();
        let logged = &mut self.operations[place];
        if fills_argument {
            logged.argument = self.store.copy(value);
        }
        if status == Status::Ok && !repeats(verb) {
            let token = store.get(end.token);
            let has_token = !token.is_null() && verb == "acquire" && value.to_value() != false;
            logged.answer = self.store.copy(if has_token { token } else { value });
        }
        logged.status = status;
        logged.is_final |= end.is_final;
        logged.end = Some(self.lines.len() as u32);
        self.lines.push(end.line as u32);
        Ok(())
    }

    /// The error also names the first operation. That may be the line to remove, such as a client's `:init`.
    fn unwanted_transaction(&self, line: usize) -> BadLine {
        let mut found = "a transaction".to_owned();
        if let Some(first) = self.operations.first() {
            found += &format!(" after another kind of operation in line {}", self.line(first.call));
        }
        BadLine { line, found, expected: TRANSACTIONS }
    }
}

fn parse(
    text: &str,
    written: Written,
    block_bytes: usize,
    take: OnBatch<'_>,
) -> Result<(), BadLine> {
    match written {
        Written::Maps => maps::parse(text, block_bytes, take),
        Written::Lines => lines::parse(text, block_bytes, lines::add_line, take),
        Written::Messages => lines::parse(text, block_bytes, lines::add_message, take),
    }
}

/// Whether an operation does several things at once: `[[:r 1 nil] [:append 2 3]]`. An independent test pairs such a
/// list with a key.
fn is_transaction(verb: &str, value: Compact<'_>) -> bool {
    verb == "txn"
        || verb.is_empty() && value.is_list() && value.items().all(Compact::is_list)
        || has_steps(value)
        || value.items().nth(1).is_some_and(has_steps)
}
