//! The sentences that explain a violation.

use super::Bench;
use crate::base::counted;
use crate::check::record::{Form, Shown, Status};

impl Bench<'_> {
    /// Explains a response with a value that no client had written.
    pub(super) fn unwritten(&self, operation: usize, value: &str, later: bool) -> String {
        let operations = &self.record.operations;
        let Shown { key, .. } = &operations[operation];
        let said = match (value, later) {
            ("nothing", false) => format!("{} was never empty", noun(key)),
            (_, false) => format!("Nobody ever wrote {value}"),
            (_, true) => format!("Nobody had begun to write {value} by then"),
        };
        let failed = operations.iter().position(|other| {
            let writes = other.op.strip_suffix(value).is_some_and(|op| op.ends_with(' '));
            other.status == Status::Fail && other.key == *key && writes
        });
        let failed = failed.map_or(String::new(), |place| {
            let Shown { op, .. } = &operations[place];
            format!(" {}’s {op} failed, so that it had no effect.", self.who(place))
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
            format!(" What was written is {twin}, and a text is never equal to a number.")
        });
        format!("{said}, and yet {}.{failed}{twin}", self.told(operation))
    }

    /// Explains why an operation cannot be ordered.
    pub(super) fn why(
        &self,
        key: &str,
        operation: usize,
        (against, needed): (&[usize], bool),
        states: &[String],
    ) -> String {
        const NAMED: usize = 4;
        let key = &noun(key);
        if !against.is_empty() {
            let named = against.iter().take(NAMED);
            let places: Vec<usize> = named.copied().chain([operation]).collect();
            let mut others = self.told_apart(&places);
            let told = others.pop().unwrap_or_default();
            if against.len() > NAMED {
                others.push(counted(against.len() - NAMED, "other"));
            }
            let without = match needed {
                true => {
                    ", whatever else was answered; without any one of them there is one that gives the others"
                }
                false => "",
            };
            return format!(
                "The answers cannot all be right: {}; and {told}. No order of what was done to {key} gives all of them{without}.",
                others.join("; ")
            );
        }
        let states: Vec<String> = states.iter().map(|state| brief(state)).collect();
        let told = self.told(operation);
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
                "No order of what was done to {key}, as it was answered, explains that {told}."
            ),
            [only] => format!(
                "No order explains that {told}: {}, {key} can only have been {only}.",
                span.trim_end()
            ),
            [most @ .., last] => {
                let named = match states.get(..NAMED) {
                    Some(first) if states.len() > NAMED + 1 => {
                        let others = states.len() - NAMED;
                        format!("{} or one of {others} other states", first.join(", "))
                    }
                    _ => format!("{} or {last}", most.join(", ")),
                };
                format!(
                    "No order explains that {told}: {}, {key} can only have been {named}.",
                    span.trim_end(),
                )
            }
        }
    }

    /// Like [`Checker::describe`], but adds the time if a description is ambiguous: "process 3’s read returned 1 (line
    /// 12)".
    pub(super) fn told_apart(&self, places: &[usize]) -> Vec<String> {
        let operations = &self.record.operations;
        let each = places.iter().map(|place| {
            let (text, one) = (self.told(*place), &operations[*place]);
            match operations.iter().filter(|it| it.reads_as(one)).count() {
                1 => text,
                _ => format!("{text} ({})", one.whereabouts(&self.record.unit)),
            }
        });
        each.collect()
    }

    /// "process 3’s read returned 1".
    pub(super) fn told(&self, place: usize) -> String {
        let Shown { op, result, .. } = &self.record.operations[place];
        let who = self.who(place);
        match result {
            Some(result) => format!("{who}’s {op} was answered {}", brief(result)),
            None => format!("{who}’s {op} was not answered"),
        }
    }

    /// "process 3".
    fn who(&self, place: usize) -> String {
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

/// Shortens a long value to its beginning and its last word.
fn brief(value: &str) -> String {
    const LONGEST: usize = 80;
    if value.chars().count() <= LONGEST {
        return value.to_owned();
    }
    let begin: String = value.chars().take(LONGEST / 2).collect();
    let begin = begin.rsplit_once(' ').map_or(&*begin, |(words, _)| words);
    let last = value.rsplit(' ').next().filter(|last| last.chars().count() < LONGEST / 4);
    format!("{begin} … {}", last.unwrap_or_default()).trim_end().to_owned()
}

/// The name of a key in a sentence: "x", "key 7".
fn noun(key: &str) -> String {
    match key.parse::<f64>() {
        Ok(_) => format!("key {key}"),
        Err(_) => key.to_owned(),
    }
}
