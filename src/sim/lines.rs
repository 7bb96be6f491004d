//! Which lines of a protocol's source each event has run. [`crate::base::explain`] says where they come from.

use crate::base::explain::{Call, LineKind};
use serde::Serialize;
use std::ops::Range;

/// A line that an event has run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct SourceLine {
    /// Its file, as a path that starts with `src/`.
    pub file: String,
    /// Its number, from 1. For a call of several lines, that of the function's name.
    pub line: u32,
    /// What it has done.
    pub kind: LineKind,
    /// The rule, the kind of the milestone or message, or the reason to ignore the input. It may be empty.
    pub name: &'static str,
}

/// The calls of a run. A run has millions of them, but few different ones, so each of those is stored once.
#[derive(Clone, Debug, Default)]
pub(super) struct Lines {
    different: Vec<Call>,
    /// Each call as its event and its index in `different`, in order.
    calls: Vec<(u32, u32)>,
}

impl Lines {
    pub fn add(&mut self, event: u32, call: Call) {
        let index = self.different.iter().position(|known| *known == call).unwrap_or_else(|| {
            self.different.push(call);
            self.different.len() - 1
        });
        self.calls.push((event, index as u32));
    }

    /// Keeps only the calls of the first `events` events.
    pub fn cut(&mut self, events: u32) {
        self.calls.truncate(self.start_of(events));
    }

    pub fn weight(&self) -> usize {
        self.calls.capacity() * size_of::<(u32, u32)>()
    }

    fn start_of(&self, event: u32) -> usize {
        self.calls.partition_point(|(other, _)| *other < event)
    }

    /// The different calls of some events, in the order of their first appearance.
    pub fn of(&self, events: Range<u32>) -> Vec<SourceLine> {
        let (mut lines, mut is_seen) = (Vec::new(), vec![false; self.different.len()]);
        let rest = &self.calls[self.start_of(events.start)..];
        for (_, index) in rest.iter().take_while(|(event, _)| *event < events.end) {
            if !std::mem::replace(&mut is_seen[*index as usize], true) {
                let Call { at, kind, name } = self.different[*index as usize];
                lines.push(SourceLine { file: in_crate(at.file()), line: at.line(), kind, name });
            }
        }
        lines
    }

    /// The events that have run a line, in order.
    pub fn events_at(&self, file: &str, line: u32) -> Vec<u32> {
        let is_at = |call: &Call| call.at.line() == line && in_crate(call.at.file()) == file;
        let wanted: Vec<bool> = self.different.iter().map(is_at).collect();
        let calls = self.calls.iter().filter(|(_, index)| wanted[*index as usize]);
        let mut events: Vec<u32> = calls.map(|(event, _)| *event).collect();
        events.dedup();
        events
    }
}

/// A file's path from the crate's folder. The compiler gives a full path if the crate is a dependency.
fn in_crate(file: &str) -> String {
    let folder = &file!()[..file!().len() - "src/sim/lines.rs".len()];
    let path = file.strip_prefix(folder).unwrap_or(file);
    path.chars().map(|letter| if letter == '\\' { '/' } else { letter }).collect()
}
