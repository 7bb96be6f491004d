//! The sentences that explain a violation.

use super::Checker;
use crate::model::register::KeyValue;
use crate::read::record::{Calls, Form, Shown, Status};
use synod_types::words::{counted, noun};

/// How many responses or states a sentence names.
const NAMED: usize = 4;

impl Checker<'_> {
    /// Explains a response with a value that no client had written.
    pub(super) fn unwritten(&self, operation: usize, value: &str, later: bool) -> String {
        let operations = &self.record.operations;
        let Shown { key, .. } = &operations[operation];
        let reason = match (value, later) {
            ("nothing", false) => format!("{} was never empty", noun("key", key)),
            (_, false) => format!("Nobody ever wrote {value}"),
            (_, true) => format!("Nobody had begun to write {value} by then"),
        };
        let failed = self.failed_write(operation, value).map_or(String::new(), |place| {
            let Shown { op, .. } = &operations[place];
            format!(" Note that {}’s {op} failed, so it had no effect.", self.who(place))
        });
        // The string "1" and the number 1 look the same.
        let twin = match value.split_once(' ') {
            Some(("the", rest)) => match rest.split_once(' ') {
                Some(("text", same)) => Some(format!("the number {same}")),
                Some(("number", same)) => Some(format!("the text {same}")),
                _ => None,
            },
            _ => None,
        };
        let known = |twin: &String| self.record.values.iter().flatten().any(|it| it == twin);
        let twin = twin.filter(known).map_or(String::new(), |twin| {
            format!(" The written value is {twin}, and a text is never equal to a number.")
        });
        let initial = match self.may_be_initial(operation) {
            true => {
                format!(
                    " If {} starts with {value}, set that as the initial value.",
                    noun("key", key)
                )
            }
            false => String::new(),
        };
        format!("{reason}, but {}.{failed}{twin}{initial}", self.describe(operation))
    }

    /// A failed operation that would have written the value that `operation` saw.
    pub(super) fn failed_write(&self, operation: usize, value: &str) -> Option<usize> {
        let Shown { key, end, .. } = &self.record.operations[operation];
        self.record.operations.iter().position(|other| {
            let writes = other.op.strip_suffix(value).is_some_and(|op| op.ends_with(' '));
            other.status == Status::Fail && other.key == *key && writes && Some(other.call) <= *end
        })
    }

    /// Whether an operation may have seen an initial value that the user has not set. A log does not record that value.
    pub(super) fn may_be_initial(&self, operation: usize) -> bool {
        let Shown { key, call, .. } = &self.record.operations[operation];
        let is_earlier = |other: &Shown| {
            other.status == Status::Ok && other.key == *key && other.end < Some(*call)
        };
        matches!(self.record.calls, Calls::Registers(KeyValue { initial: None }, _))
            && self.record.form != Form::Report
            && !self.record.operations.iter().any(is_earlier)
    }

    /// Explains why an operation cannot be ordered.
    pub(super) fn why(
        &self,
        key: &str,
        operation: usize,
        (against, needed): (&[usize], bool),
        states: &[String],
    ) -> String {
        let key = &noun("key", key);
        if !against.is_empty() {
            // If the set is not minimal, its latest responses are the most likely to matter.
            let skipped = if needed { 0 } else { against.len().saturating_sub(NAMED) };
            let named = against.iter().skip(skipped).take(NAMED);
            let places: Vec<usize> = named.copied().chain([operation]).collect();
            let mut others = self.describe_each(&places);
            let described = others.pop().unwrap_or_default();
            if against.len() > NAMED {
                others.push(counted(against.len() - NAMED, "other"));
            }
            let without = match needed {
                true => {
                    ", even if all other responses are ignored. Without any one of them, an order explains the rest"
                }
                false => "",
            };
            return format!(
                "These responses cannot all be right: {}; and {described}. No order of the operations on {key} explains all of them{without}.",
                others.join("; ")
            );
        }
        let states: Vec<String> = states.iter().map(|state| brief(state)).collect();
        let described = self.describe(operation);
        let Shown { call, end, .. } = &self.record.operations[operation];
        let span = match (end, self.record.unit.as_str()) {
            // A log has line numbers instead of times.
            (Some(end), "line") => {
                format!("from its call in line {call} to its return in line {end}")
            }
            (None, "line") => format!("after its call in line {call}"),
            (Some(end), unit) => format!("from its call at {call} to its return at {end} {unit}"),
            (None, unit) => format!("after its call at {call} {unit}"),
        };
        match &states[..] {
            [] => format!(
                "Given the other responses, no order of the operations on {key} explains that {described}."
            ),
            [only] => format!(
                "No order explains that {described}: {}, {key} can only have been {only}.",
                span.trim_end()
            ),
            [most @ .., last] => {
                let named = match states.get(..NAMED) {
                    Some(first) if !are_few(&states) => {
                        let others = states.len() - NAMED;
                        format!("{} or one of {others} other states", first.join(", "))
                    }
                    _ => format!("{} or {last}", most.join(", ")),
                };
                format!(
                    "No order explains that {described}: {}, {key} can only have been {named}.",
                    span.trim_end(),
                )
            }
        }
    }

    /// Like [`Checker::describe`], but adds the time if a description is ambiguous: "process 3’s read returned 1 (line
    /// 12)".
    pub(super) fn describe_each(&self, places: &[usize]) -> Vec<String> {
        let operations = &self.record.operations;
        let each = places.iter().map(|place| {
            let (text, one) = (self.describe(*place), &operations[*place]);
            match operations.iter().filter(|it| it.reads_as(one)).count() {
                1 => text,
                _ => format!("{text} ({})", one.position_text(&self.record.unit)),
            }
        });
        each.collect()
    }

    /// "process 3’s read returned 1".
    pub(super) fn describe(&self, place: usize) -> String {
        let Shown { op, result, status, .. } = &self.record.operations[place];
        let who = self.who(place);
        match result {
            Some(result) => format!("{who}’s {op} returned {}", brief(result)),
            None if *status == Status::Fail => format!("{who}’s {op} failed"),
            None => format!("{who}’s {op} got no response"),
        }
    }

    /// "process 3".
    pub(super) fn who(&self, place: usize) -> String {
        let process = self.record.operations[place].process;
        let who = match self.record.form {
            Form::Report => "client",
            _ => "process",
        };
        let name = self.record.processes.get(process);
        let name = name.map_or("?", String::as_str);
        // A number needs a noun.
        match name.parse::<u64>() {
            Ok(_) => format!("{who} {name}"),
            Err(_) => name.to_owned(),
        }
    }
}

/// Whether a sentence can name all the possible states.
pub(super) fn are_few(states: &[String]) -> bool {
    (1..=NAMED + 1).contains(&states.len())
}

/// Shortens a long value to its beginning and its last word.
pub(super) fn brief(value: &str) -> String {
    const LONGEST: usize = 80;
    if value.chars().count() <= LONGEST {
        return value.to_owned();
    }
    let begin: String = value.chars().take(LONGEST / 2).collect();
    let begin = begin.rsplit_once(' ').map_or(&*begin, |(words, _)| words);
    let last = value.rsplit(' ').next().filter(|last| last.chars().count() < LONGEST / 4);
    format!("{begin} … {}", last.unwrap_or_default()).trim_end().to_owned()
}
