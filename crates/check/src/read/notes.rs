//! Notes: what the checker skipped, assumed or could not check.

use serde::Serialize;
use synod_types::words::{counted, listed};

/// Something that a reader of the verdict must know.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryNote"))]
pub struct Note {
    /// What the note is about.
    pub kind: NoteKind,
    /// The note, in whole sentences.
    pub text: String,
}

/// The kinds of notes, the most important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryNoteKind"))]
#[serde(rename_all = "snake_case")]
pub enum NoteKind {
    /// Why the history cannot pass, although no search reached a limit.
    NotJudged,
    /// The verdict depends on something that the history does not say.
    Assumed,
    /// The verdict does not cover something.
    Unchecked,
    /// A part of the file was left out.
    Skipped,
}

impl Note {
    pub(crate) fn not_judged(text: impl Into<String>) -> Note {
        Note { kind: NoteKind::NotJudged, text: text.into() }
    }

    pub(crate) fn assumed(text: impl Into<String>) -> Note {
        Note { kind: NoteKind::Assumed, text: text.into() }
    }

    pub(crate) fn unchecked(text: impl Into<String>) -> Note {
        Note { kind: NoteKind::Unchecked, text: text.into() }
    }

    pub(crate) fn skipped(text: impl Into<String>) -> Note {
        Note { kind: NoteKind::Skipped, text: text.into() }
    }
}

/// Counts the cases of something, and keeps the line of the first.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Cases {
    count: usize,
    first_line: usize,
}

impl Cases {
    pub(crate) fn add(&mut self, line: usize) {
        if self.count == 0 {
            self.first_line = line;
        }
        self.count += 1;
    }

    /// Adds the cases of a later part of the file.
    pub(crate) fn append(&mut self, later: Cases) {
        if self.count == 0 {
            self.first_line = later.first_line;
        }
        self.count += later.count;
    }

    /// "1 read (line 4)", "3 reads (the first in line 4)", or `None` if there was no case.
    pub(crate) fn words(self, noun: &str) -> Option<String> {
        let first = if self.count == 1 { "" } else { "the first in " };
        (self.count > 0)
            .then(|| format!("{} ({first}line {})", counted(self.count, noun), self.first_line))
    }
}

/// Collects the first few different names of something.
#[derive(Clone, Debug, Default)]
pub(crate) struct Names {
    names: Vec<String>,
    has_more: bool,
}

impl Names {
    const COUNT_MAX: usize = 12;
    const LETTERS_MAX: usize = 40;

    pub(crate) fn add(&mut self, name: &str) {
        let end = name.char_indices().nth(Names::LETTERS_MAX).map_or(name.len(), |(at, _)| at);
        if self.names.iter().any(|known| *known == name[..end]) {
            return;
        }
        match self.names.len() < Names::COUNT_MAX {
            true => self.names.push(name[..end].to_owned()),
            false => self.has_more = true,
        }
    }

    /// Adds the names of a later part of the file.
    pub(crate) fn append(&mut self, later: &Names) {
        later.names.iter().for_each(|name| self.add(name));
        self.has_more |= later.has_more;
    }

    /// "`a`, `b` and `c`", or `None` if there is no name.
    pub(crate) fn words(&self) -> Option<String> {
        let names = self.names.iter().map(|name| format!("`{name}`"));
        let more = self.has_more.then(|| "others".to_owned());
        (!self.names.is_empty()).then(|| listed(names.chain(more)))
    }
}
