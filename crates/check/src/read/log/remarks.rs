//! Collects what the reader of a log skips or assumes.

use crate::read::bad_line::BadLine;
use crate::read::notes::{Cases, Names, Note};

/// The reader's skipped input and assumptions so far.
#[derive(Debug, Default)]
pub(crate) struct Remarks {
    pub(super) skipped: Skipped,
    /// The events that are not of clients, with their processes and operations.
    events: Cases,
    processes: Names,
    verbs: Names,
    /// Whether the events name no process.
    pub(super) has_no_processes: bool,
    /// Whether the events are only the ends of transactions.
    pub(super) has_no_calls: bool,
    /// The failures whose reason is a timeout.
    pub(super) timed_out: Cases,
    /// The `:info` events whose value differs from the argument.
    pub(super) placeholders: Cases,
    /// The successful reads without a `:value`.
    pub(super) without_value: Cases,
    /// The successful operations whose result seems to be in another field.
    pub(super) stray_results: Cases,
}

impl Remarks {
    pub(crate) fn skip_event(&mut self, process: &str, verb: &str, line: usize) {
        self.events.add(line);
        self.processes.add(process);
        self.verbs.add(verb);
    }

    pub(crate) fn skip_field(&mut self, name: &str) {
        self.skipped.fields.add(name);
    }

    /// Whether the text is the log of a test, even if it has no operations.
    pub(crate) fn is_of_test(&self, has_nemesis: bool) -> bool {
        self.skipped.has_logger || has_nemesis
    }

    pub(crate) fn notes(&self) -> Vec<Note> {
        let events = self.events.words("event").zip(self.processes.words().zip(self.verbs.words()));
        let notes = [
            self.stray_results.words("operation").map(|operations| {
                Note::not_judged(format!("The result of {operations} was not checked: it must be in :value, or be a :fail, and not in another field."))
            }),
            events.map(|(events, (processes, verbs))| {
                Note::skipped(format!("Skipped {events} of {processes}, taken for faults and not for a client’s operations: {verbs}."))
            }),
            self.skipped.lines.words("line").map(|lines| Note::skipped(format!("Skipped {lines} without an operation."))),
            self.skipped.fields.words().map(|fields| Note::skipped(format!("Ignored these fields: {fields}."))),
            match (self.has_no_calls, self.has_no_processes) {
                (false, false) => None,
                (false, true) => Some(Note::assumed("No event has a :process. All transactions count as those of one client.")),
                (true, false) => Some(Note::unchecked("No transaction has an :invoke, so the order in real time was not checked.")),
                (true, true) => Some(Note::unchecked(
                    "No transaction has an :invoke or a :process, so neither real time nor the order of a process was checked.",
                )),
            },
            self.timed_out.words("operation").map(|operations| {
                Note::assumed(format!("{operations} failed with a timeout, and may have taken effect all the same."))
            }),
            self.placeholders.words("operation").map(|operations| {
                Note::assumed(format!("{operations} ended in :info with another value. The value of the :invoke counts."))
            }),
            self.without_value.words("read").map(|reads| {
                Note::assumed(format!("{reads} succeeded without a :value. That counts as nil."))
            }),
        ];
        notes.into_iter().flatten().collect()
    }
}

/// What the parser skipped.
#[derive(Debug, Default)]
pub(super) struct Skipped {
    /// The lines without an event.
    lines: Cases,
    /// Whether Jepsen's logger or `synod test` wrote one of them.
    has_logger: bool,
    /// The fields of maps that the checker does not use.
    pub(super) fields: Names,
    /// The lines that may be damaged completions, each with its process.
    pub(super) suspects: Vec<(String, BadLine)>,
}

impl Skipped {
    pub(super) fn skip_line(&mut self, line: &str, number: usize) {
        if !line.trim().is_empty() {
            self.lines.add(number);
            self.has_logger = self.has_logger
                || line.starts_with("Command line:")
                || line.split_whitespace().any(is_logger);
        }
    }

    /// Adds what was skipped in a later part of the file.
    pub(super) fn append(&mut self, later: Skipped) {
        self.lines.append(later.lines);
        self.has_logger |= later.has_logger;
        self.fields.append(&later.fields);
        self.suspects.extend(later.suspects);
    }
}

/// Whether a word names a logger of Jepsen or Maelstrom, such as `jepsen.core:`.
fn is_logger(word: &str) -> bool {
    let word = word.trim_start_matches('[');
    let name = word.strip_prefix("jepsen.").or(word.strip_prefix("maelstrom."));
    name.is_some_and(|name| !name.is_empty() && !name.starts_with("log"))
}
