//! Keeps what protocols say through [`crate::base::explain`], beside the trace and outside its hash.

use super::json::exact;
use super::lines::Lines;
use crate::base::Subject;
use crate::base::explain::with_pending;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// The approximate size of a note or a subject in bytes.
const NOTE_WEIGHT: usize = 256;

/// The explanations of a run's events.
#[derive(Clone, Debug, Default)]
pub(super) struct Explanations {
    /// How many events are explained. A replay of those records nothing.
    pub events: u32,
    /// Each rule with its event, in the order of the events.
    rules: Vec<(u32, &'static str)>,
    notes: BTreeMap<(u32, &'static str), Value>,
    subjects: BTreeMap<u32, Subject>,
    pub lines: Lines,
}

impl Explanations {
    /// Attaches all pending rules, notes and lines to `event`.
    pub fn attach_all(&mut self, event: u32) {
        with_pending(|pending| {
            self.rules.extend(pending.rules.drain(..).map(|rule| (event, rule)));
            self.notes.extend(pending.notes.drain(..).map(|(name, data)| ((event, name), data)));
            pending.calls.drain(..).for_each(|call| self.lines.add(event, call));
        });
    }

    /// Attaches the first pending note of this name to `event`.
    pub fn attach_note(&mut self, event: u32, name: &'static str) {
        with_pending(|pending| {
            if let Some(place) = pending.notes.iter().position(|(other, _)| *other == name) {
                self.notes.insert((event, name), pending.notes.remove(place).1);
            }
        });
    }

    /// Attaches the pending subject of the violation with this text to `event`.
    pub fn attach_subject(&mut self, event: u32, text: &str) {
        with_pending(|pending| {
            if let Some(place) = pending.subjects.iter().position(|(it, _)| it.text == text) {
                self.subjects.insert(event, pending.subjects.remove(place).1);
            }
        });
    }

    /// Keeps only the explanations of the first `events` events.
    pub fn cut(&mut self, events: u32) {
        self.events = self.events.min(events);
        self.rules.truncate(self.rules.partition_point(|(event, _)| *event < events));
        self.notes.split_off(&(events, ""));
        self.subjects.retain(|event, _| *event < events);
        self.lines.cut(events);
    }

    /// The approximate size in bytes.
    pub fn weight(&self) -> usize {
        self.rules.capacity() * size_of::<(u32, &str)>()
            + (self.notes.len() + self.subjects.len()) * NOTE_WEIGHT
            + self.lines.weight()
    }

    pub fn rules_of(&self, event: u32) -> Vec<&'static str> {
        let rest = &self.rules[self.rules.partition_point(|(other, _)| *other < event)..];
        rest.iter().take_while(|(other, _)| *other == event).map(|(_, rule)| *rule).collect()
    }

    pub fn subject_of(&self, event: u32) -> Subject {
        self.subjects.get(&event).cloned().unwrap_or_default()
    }

    pub fn notes_of(&self, event: u32) -> Map<String, Value> {
        let notes = self.notes.range((event, "")..(event + 1, ""));
        notes.map(|((_, name), data)| ((*name).to_owned(), exact(data.clone()))).collect()
    }
}
