//! The workload `lin-kv`.

use super::history::{History, Operation};
use super::problem::{Findings, Problem};
use super::values::{Item, brief, edn, key_name, map, vector};
use crate::model::register::{KeyValue, KvCall, KvResult};
use crate::read::record::Status;
use crate::report::judge::CheckOptions;
use crate::search::history::Call;
use crate::search::linear::{Blame, Finding, PartVerdict, check_parts};
use serde_json::Value;
use std::collections::BTreeMap;
use synod_types::words::joined;

const PROMISE: &str =
    "Each key must behave as a single copy: a request sees all updates that ended before it began.";
/// The maximum number of conflicting replies, and of concurrent updates, in an explanation.
const LISTED: usize = 4;

/// Whether the search covers replies that say "no": a missing key, or a `cas` that found another value. Maelstrom
/// ignores them.
#[derive(Clone, Copy, PartialEq)]
enum Refusals {
    Ignored,
    Checked,
}

pub(super) fn check(history: &History<'_>, options: &CheckOptions<'_>) -> Findings {
    let mut found = Findings::default();
    let mut search = Search::run(history, Refusals::Ignored, options);
    let mut problem = search.violation(Problem::failure, "not-linearizable");
    if problem.is_none() {
        search = Search::run(history, Refusals::Checked, options);
        problem =
            search.violation(Problem::unnoticed, "wrong-refusal").or_else(|| search.undecided());
    }
    let key = |part: &PartVerdict<_>| edn(&search.operations[part.places[0]].request[0]);
    let result = |part: &PartVerdict<_>| match part.finding {
        Finding::Ordered(_) => "{:valid? true}",
        Finding::Broken(_) => "{:valid? false}",
        Finding::Unknown => "{:valid? :unknown}",
    };
    let broken = search.parts.iter().filter(|part| matches!(part.finding, Finding::Broken(_)));
    found.figure("results", map(search.parts.iter().map(|part| (key(part), result(part)))));
    found.figure("failures", vector(broken.map(key)));
    found.problems.extend(problem);
    found
}

struct Search<'a> {
    history: &'a History<'a>,
    /// The operation of each call.
    operations: Vec<&'a Operation>,
    /// The number that stands for each value.
    numbers: BTreeMap<Item, i64>,
    parts: Vec<PartVerdict<Option<i64>>>,
}

impl<'a> Search<'a> {
    fn run(history: &'a History<'a>, refusals: Refusals, options: &CheckOptions<'_>) -> Search<'a> {
        let mut search =
            Search { history, operations: Vec::new(), numbers: BTreeMap::new(), parts: Vec::new() };
        let mut calls = Vec::new();
        for operation in &history.operations {
            if let Some((op, result)) = search.call(operation, refusals) {
                let returned =
                    (operation.status != Status::Unknown).then_some((operation.end.tick(), result));
                calls.push(Call {
                    client: operation.process as u32,
                    op,
                    called: operation.call.tick(),
                    returned,
                });
                search.operations.push(operation);
            }
        }
        (search.parts, _) =
            check_parts(&KeyValue::default(), &calls, options.budget.linear, options.go_on);
        search
    }

    fn call(&mut self, operation: &Operation, refusals: Refusals) -> Option<(KvCall, KvResult)> {
        let Operation { function, status, request, reply, error, .. } = operation;
        let (key, argument) = (key_name(&request[0]), &request[1]);
        let is_checked = refusals == Refusals::Checked;
        Some(match (*function, status) {
            ("read", Status::Ok) if !reply[1].is_null() => {
                (KvCall::Get(key), KvResult::Value(Some(self.number(&reply[1]))))
            }
            ("read", _)
                if is_checked && (operation.is_ok() || error[0] == ":key-does-not-exist") =>
            {
                (KvCall::Get(key), KvResult::Value(None))
            }
            ("write", Status::Ok | Status::Unknown) => {
                (KvCall::Put(key, self.number(argument)), KvResult::Ok)
            }
            ("cas", _)
                if *status != Status::Fail
                    || is_checked
                        && (error[0] == ":precondition-failed"
                            || error[0] == ":key-does-not-exist") =>
            {
                let [from, to] = [0, 1].map(|place| self.number(&argument[place]));
                (KvCall::Cas(key, Some(from), to), KvResult::Swapped(*status != Status::Fail))
            }
            _ => return None,
        })
    }

    fn number(&mut self, value: &Value) -> i64 {
        let next = self.numbers.len() as i64;
        *self.numbers.entry(Item::of(value)).or_insert(next)
    }

    fn undecided(&self) -> Option<Problem> {
        let key = &self.parts.iter().find(|part| part.finding == Finding::Unknown)?.part;
        let text =
            format!("The search for an order of the requests on key {key} reached its limit.");
        Some(Problem::unknown("undecided", PROMISE, text).with_key(key))
    }

    /// The earliest violation.
    fn violation(&self, new: fn(&str, &str, String) -> Problem, kind: &str) -> Option<Problem> {
        let blames = self.parts.iter().filter_map(|part| match &part.finding {
            Finding::Broken(blame) => Some((&part.part, blame)),
            _ => None,
        });
        let (key, blame) = blames.clone().min_by_key(|(_, blame)| blame.operation)?;
        let wrong = self.operations[blame.operation];
        let text = format!(
            "On {} at {}, the {}, but {}.",
            self.history.node(wrong),
            wrong.end,
            describe(wrong),
            self.reason(key, blame)
        );
        let shown = [self.context(blame), vec![wrong]].concat();
        let lines = shown.iter().map(|it| {
            format!("{} to {}, {}: {}", it.call, it.end, self.history.node(it), describe(it))
        });
        Some(
            new(kind, PROMISE, text)
                .with_key(key)
                .with_details(lines)
                .shown_by(shown)
                .one_of(blames.count(), "keys that are not linearizable"),
        )
    }

    fn reason(&self, key: &str, blame: &Blame<Option<i64>>) -> String {
        let name = |state: &Option<i64>| {
            let value = self.numbers.iter().find(|(_, number)| Some(**number) == *state);
            value.map_or("absent".to_owned(), |(value, _)| brief(value))
        };
        match (&blame.unwritten, &blame.states[..]) {
            (Some(unwritten), _) => {
                format!("no client had written {} to key {key}", name(&unwritten.state))
            }
            (None, []) => {
                format!("no order of the requests on key {key} explains that and the other replies")
            }
            (None, states) => format!(
                "key {key} can only have been {} then",
                joined(states.iter().map(name), " or ")
            ),
        }
    }

    /// The replies that conflict with the wrong one, the last update before it, and the updates during it.
    fn context(&self, blame: &Blame<Option<i64>>) -> Vec<&'a Operation> {
        let wrong = self.operations[blame.operation];
        let others = blame
            .among
            .iter()
            .filter(|call| **call != blame.operation)
            .map(|call| self.operations[*call]);
        let updates = others.filter(|it| it.function != "read" && it.status != Status::Fail);
        let before =
            updates.clone().filter(|it| it.is_ok() && it.end < wrong.call).max_by_key(|it| it.end);
        let during = updates.filter(|it| it.end > wrong.call).take(LISTED);
        let against = blame.against.iter().rev().take(LISTED).map(|call| self.operations[*call]);
        let by_call: BTreeMap<_, _> =
            against.chain(before).chain(during).map(|it| (it.call, it)).collect();
        by_call.into_values().collect()
    }
}

/// "read returned 3", "cas from 1 to 2 succeeded".
fn describe(operation: &Operation) -> String {
    let argument = &operation.request[1];
    let outcome = if operation.is_ok() { "succeeded".to_owned() } else { operation.failure() };
    match operation.function {
        "read" if operation.is_ok() => format!("read returned {}", brief(&operation.reply[1])),
        "read" => format!("read {outcome}"),
        "write" => format!("write of {} {outcome}", brief(argument)),
        _ => format!("cas from {} to {} {outcome}", brief(&argument[0]), brief(&argument[1])),
    }
}
