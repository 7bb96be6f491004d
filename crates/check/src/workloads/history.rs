//! The operations of a `history.edn`, with all that a test's verdict depends on: nodes, times, errors and faults.

use super::test::{Test, Workload};
use super::values::{brief, edn, elements};
use crate::read::edn::Reader;
use crate::read::log::unpaired;
use crate::read::record::Status;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::Range;
use synod_types::words::listed;
use synod_types::{InvalidValue, Micros};

pub(super) const MILLISECOND: u64 = 1_000_000;
const SECOND: u64 = 1000 * MILLISECOND;

/// An update should reach the other nodes within this time without faults.
const REPLICATION_NS: u64 = 2 * SECOND;

/// The steps of the nemesis that begin and end each fault.
const FAULTS: [[&str; 2]; 3] =
    [[":start-partition", ":stop-partition"], [":kill", ":start"], [":pause", ":resume"]];

/// The position of an event. The order of the events decides, not their times.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Point {
    pub index: usize,
    pub line: usize,
    pub time_ns: u64,
    /// Without a time, the line names the event.
    pub has_time: bool,
}

impl Point {
    /// The position as a time for the general checkers.
    pub(super) fn tick(self) -> Micros {
        Micros(self.index as u64)
    }
}

impl fmt::Display for Point {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.has_time {
            return write!(out, "line {}", self.line);
        }
        write!(out, "{}.{:03} s", self.time_ns / SECOND, self.time_ns % SECOND / MILLISECOND)
    }
}

#[derive(Debug)]
pub(super) struct Operation {
    pub process: usize,
    pub node: usize,
    pub function: &'static str,
    pub status: Status,
    pub call: Point,
    /// The same as `call` if the history ends first.
    pub end: Point,
    pub request: Value,
    /// Null unless the operation succeeded.
    pub reply: Value,
    pub error: Value,
    /// The committed offsets that an assign received, or those that a poll could not commit. Only Synod records them.
    pub offsets: Value,
    pub is_final: bool,
    /// Since when there had been no fault at the call. `None` during a fault.
    pub healthy_since_ns: Option<u64>,
    /// How much of the test had passed without a fault, at the call and at the end.
    pub fault_free_ns: Range<u64>,
}

impl Operation {
    pub(super) fn is_ok(&self) -> bool {
        self.status == Status::Ok
    }

    /// Whether there was a fault while the operation was open.
    pub(super) fn meets_fault(&self) -> bool {
        let fault_free = self.fault_free_ns.end.saturating_sub(self.fault_free_ns.start);
        self.healthy_since_ns.is_none()
            || fault_free < self.end.time_ns.saturating_sub(self.call.time_ns)
    }

    /// Whether this update could be replicated before a later operation began.
    pub(super) fn had_time_to_reach(&self, later: &Operation) -> bool {
        let since = later.healthy_since_ns.map(|healthy| healthy.max(self.end.time_ns));
        since.is_some_and(|since| later.call.time_ns.saturating_sub(since) >= REPLICATION_NS)
    }

    /// Why the operation did not succeed: "got no reply in time".
    pub(super) fn failure(&self) -> String {
        let name = |name: &str| brief(name.trim_start_matches(':'));
        match (self.error.as_str(), elements(&self.error)) {
            (Some(":net-timeout"), _) => "got no reply in time".to_owned(),
            (Some(text), _) => format!(
                "{} ({})",
                if self.status == Status::Fail { "failed" } else { "has an unknown outcome" },
                name(text.trim_start_matches("indeterminate: ").trim_end_matches('.'))
            ),
            (_, [Value::String(code), Value::String(text)]) => {
                format!("got the error {} ({})", name(code), brief(text))
            }
            (_, [Value::String(code), ..]) => format!("got the error {}", name(code)),
            _ => "did not succeed".to_owned(),
        }
    }
}

pub(super) struct History<'a> {
    pub text: &'a str,
    pub test: &'a Test,
    /// In the order of their calls.
    pub operations: Vec<Operation>,
    /// Whether the nemesis killed a node.
    pub has_kills: bool,
}

impl<'a> History<'a> {
    pub(super) fn read(text: &'a str, test: &'a Test) -> Result<History<'a>, InvalidValue> {
        let (history, error) = History::read_start(text, test);
        error.map_or(Ok(history), Err)
    }

    /// The operations up to the first error, and that error.
    pub(super) fn read_start(text: &'a str, test: &'a Test) -> (History<'a>, Option<InvalidValue>) {
        let mut builder = Builder::default();
        let error = builder.add_all(text, test).err();
        let Builder { operations, has_kills, .. } = builder;
        (History { text, test, operations, has_kills }, error)
    }

    /// The operations with this name.
    pub(super) fn all(&self, function: &str) -> impl DoubleEndedIterator<Item = &Operation> {
        self.operations.iter().filter(move |it| it.function == function)
    }

    /// The successful operations with this name.
    pub(super) fn ok(&self, function: &str) -> impl DoubleEndedIterator<Item = &Operation> {
        self.all(function).filter(|it| it.is_ok())
    }

    /// The reads after the time for recovery.
    pub(super) fn final_reads(&self) -> Vec<&Operation> {
        if self.test.workload != Workload::GSet {
            return self.all("read").filter(|it| it.is_final).collect();
        }
        // This workload does not mark them. They follow a pause of 10 seconds.
        let are_close = |one: &Operation, next: &Operation| {
            next.call.time_ns.saturating_sub(one.call.time_ns) < 9 * SECOND
        };
        let last = self.operations.chunk_by(are_close).next_back().unwrap_or_default();
        match last.iter().all(|it| it.function == "read") {
            true => last.iter().collect(),
            false => Vec::new(),
        }
    }

    /// The name of the node that got an operation.
    pub(super) fn node(&self, operation: &Operation) -> String {
        let name = self.test.nodes.get(operation.node).cloned();
        name.unwrap_or_else(|| format!("the node of process {}", operation.process))
    }

    /// "the read on n1 at 4.200 s".
    pub(super) fn name(&self, operation: &Operation) -> String {
        let noun = match operation.function {
            "txn" => "transaction",
            "generate" => "request for an id",
            function => function,
        };
        format!("the {noun} on {} at {}", self.node(operation), operation.call)
    }
}

#[derive(Default)]
struct Builder {
    events: usize,
    operations: Vec<Operation>,
    /// The open operation of each process.
    open: BTreeMap<usize, usize>,
    faults: BTreeSet<&'static str>,
    healed_ns: u64,
    /// The time without faults before the latest fault.
    earlier_fault_free_ns: u64,
    has_kills: bool,
}

impl Builder {
    fn add_all(&mut self, text: &str, test: &Test) -> Result<(), InvalidValue> {
        if !has_edn_maps(text)
            && let (events, error) = unpaired::events(text)
            && (error.is_some() || !events.is_empty())
        {
            for (line, mut event) in events {
                // A line of text has its error as unread EDN.
                let unread = event[":error"].as_str().filter(|it| it.starts_with(['[', '"']));
                if let Some(error) = unread.and_then(|it| Reader::new(it, line).value(0).ok()) {
                    event[":error"] = error;
                }
                self.add(event, line, test)?;
            }
            return error.map_or(Ok(()), |bad| Err(bad.into()));
        }
        let mut reader = Reader::new(text, 1);
        while reader.peek().is_some() {
            let line = reader.line();
            self.add(reader.value(0)?, line, test)?;
        }
        Ok(())
    }

    fn add(&mut self, mut event: Value, line: usize, test: &Test) -> Result<(), InvalidValue> {
        let time = event[":time"].as_u64();
        let point = Point {
            index: self.events,
            line,
            time_ns: time.unwrap_or(0),
            has_time: time.is_some(),
        };
        self.events += 1;
        let wrong = |event: &Value, expected: &str| {
            InvalidValue::new(format!("line {}", point.line), brief(edn(event)), expected)
        };
        if event[":process"] == ":nemesis" {
            self.add_fault(&event[":f"], point);
            return Ok(());
        }
        let Some(process) = event[":process"].as_u64().map(|number| number as usize) else {
            return Err(wrong(&event, "a map with the number of a `:process`"));
        };
        let functions = test.workload.functions();
        let name = event[":f"].as_str().and_then(|name| name.strip_prefix(':'));
        let Some(&function) = functions.iter().find(|known| Some(**known) == name) else {
            return Err(wrong(
                &event[":f"],
                &format!("one of the operations {}", listed(functions)),
            ));
        };
        if !has_form(test.workload, function, &event[":value"], event[":type"] == ":ok") {
            return Err(wrong(
                &event[":value"],
                &format!("the value of `{function}` in the workload {}", test.workload),
            ));
        }
        let status = match event[":type"].as_str() {
            Some(":invoke") if self.open.contains_key(&process) => {
                return Err(wrong(&event, "the end of this process’s open operation"));
            }
            Some(":invoke") => {
                self.begin(process, test.node_of(process), function, event, point);
                return Ok(());
            }
            Some(":ok") => Status::Ok,
            Some(":fail") => Status::Fail,
            Some(":info") => Status::Unknown,
            _ => return Err(wrong(&event[":type"], "the type :invoke, :ok, :fail or :info")),
        };
        let fault_free_ns = self.fault_free_ns(point);
        let open = self.open.remove(&process).map(|place| &mut self.operations[place]);
        let Some(operation) = open.filter(|open| open.function == function) else {
            return Err(wrong(&event, "an :invoke of this operation before its end"));
        };
        let mut take = |name| event.get_mut(name).map(Value::take).unwrap_or_default();
        (operation.status, operation.end) = (status, point);
        operation.fault_free_ns.end = fault_free_ns;
        match status {
            Status::Ok => {
                (operation.reply, operation.offsets) = (take(":value"), take(":committed"))
            }
            _ => (operation.error, operation.offsets) = (take(":error"), take(":committing")),
        }
        operation.is_final |= event[":final?"] == true;
        Ok(())
    }

    fn begin(
        &mut self,
        process: usize,
        node: usize,
        function: &'static str,
        mut event: Value,
        call: Point,
    ) {
        self.open.insert(process, self.operations.len());
        self.operations.push(Operation {
            process,
            node,
            function,
            status: Status::Unknown,
            call,
            end: call,
            request: event[":value"].take(),
            reply: Value::Null,
            error: Value::Null,
            offsets: Value::Null,
            is_final: event[":final?"] == true,
            healthy_since_ns: self.faults.is_empty().then_some(self.healed_ns),
            fault_free_ns: self.fault_free_ns(call)..self.fault_free_ns(call),
        });
    }

    /// How much of the time until now was without a fault.
    fn fault_free_ns(&self, now: Point) -> u64 {
        let since = if self.faults.is_empty() { self.healed_ns } else { now.time_ns };
        self.earlier_fault_free_ns.saturating_add(now.time_ns.saturating_sub(since))
    }

    fn add_fault(&mut self, step: &Value, point: Point) {
        self.has_kills |= step == ":kill";
        for [begin, end] in FAULTS {
            if step == begin {
                self.earlier_fault_free_ns = self.fault_free_ns(point);
                self.faults.insert(begin);
            } else if step == end && self.faults.remove(begin) {
                self.healed_ns = point.time_ns;
            }
        }
    }
}

/// Whether a text has the form of a `history.edn`: maps in EDN that are not in a list.
fn has_edn_maps(text: &str) -> bool {
    let mut reader = Reader::new(text, 1);
    let starts_with_map = reader.tags().is_ok() && reader.peek() == Some('{') && !reader.is_json();
    starts_with_map && reader.first_names().iter().any(|name| name == "type")
}

/// Whether a value has the form that Maelstrom's client records. The checkers rely on it.
fn has_form(workload: Workload, function: &str, value: &Value, is_reply: bool) -> bool {
    let is_list = |value: &Value| value.is_array() || value.is_null();
    let is_message = |pair: &Value| matches!(elements(pair), [offset, _] if offset.is_i64());
    let is_log = |log: &Value| is_list(log) && elements(log).iter().all(is_message);
    match (workload, function, elements(value)) {
        (Workload::Broadcast | Workload::GSet, "read", _) => is_list(value),
        (Workload::GCounter | Workload::PnCounter, "add", _) => value.is_i64(),
        (Workload::LinKv, "cas", [_, pair]) => elements(pair).len() == 2,
        (Workload::LinKv, _, pair) => pair.len() == 2,
        (_, "send", [step]) => elements(step).len() == 3 && (!is_reply || is_message(&step[2])),
        (_, "poll", [step]) => {
            !is_reply
                || elements(step).len() == 1
                || step[1].as_object().is_some_and(|logs| logs.values().all(is_log))
        }
        (_, "send" | "poll", _) => false,
        _ => true,
    }
}
