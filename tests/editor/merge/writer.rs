//! A person with a replica and a journal, who edits as the editor does.

use std::collections::BTreeMap;
use synod::text::merge::{Conflict, Cut, Journal};
use synod::text::{Replica, ReplicaId};

/// The pages of journals, by writer and number.
pub type Pages = BTreeMap<(ReplicaId, usize), Vec<u8>>;

#[derive(Clone)]
pub struct Writer {
    pub replica: Replica,
    pub journal: Journal,
    pub pages: Pages,
    /// False for a tab of a release without journals.
    pub keeps_journal: bool,
    /// True for a program that calls `mend_lines`.
    pub mends_unasked: bool,
    cuts: Vec<Cut>,
}

/// `N` writers who all have a text that a further one wrote.
pub fn writers<const N: usize>(text: &str) -> [Writer; N] {
    let mut first = Writer::new(9);
    first.splice(0, 0, text);
    std::array::from_fn(|k| first.reload(k as u64 + 1))
}

/// Exchanges everything until nobody has a repair left to make.
pub fn sync(all: &mut [Writer]) {
    for _ in 0..5 {
        let sent = all.to_vec();
        all.iter_mut().for_each(|each| sent.iter().for_each(|other| each.receive(other)));
        if all
            .iter()
            .zip(&sent)
            .all(|(a, b)| a.replica.version() == b.replica.version() && a.pages == b.pages)
        {
            return;
        }
    }
    panic!("the repairs do not end");
}

impl Writer {
    pub fn new(name: u64) -> Writer {
        let (replica, journal) = (Replica::new(ReplicaId(name)), Journal::default());
        Writer {
            replica,
            journal,
            pages: Pages::new(),
            keeps_journal: true,
            mends_unasked: false,
            cuts: Vec::new(),
        }
    }

    /// The same person after a new page load.
    pub fn reload(&self, name: u64) -> Writer {
        let mut writer = Writer {
            cuts: self.cuts.clone(),
            mends_unasked: self.mends_unasked,
            ..Writer::new(name)
        };
        writer.receive(self);
        writer
    }

    pub fn text(&self) -> String {
        self.replica.text()
    }

    /// The index of the first `words` in the text.
    pub fn find(&self, words: &str) -> usize {
        let text = self.text();
        text[..text.find(words).unwrap_or_else(|| panic!("no {words:?} in {text:?}"))]
            .chars()
            .count()
    }

    pub fn splice(&mut self, at: usize, len: usize, text: &str) {
        let edit = if self.keeps_journal { Replica::replace_by_lines } else { Replica::replace };
        edit(&mut self.replica, at, len, text).expect("inside the text");
        self.record();
    }

    /// Makes an edit that is written as in `"Pay [100|150] euros"`.
    pub fn edit(&mut self, edit: &str) {
        let parts: Vec<_> = edit.split(['[', '|', ']']).collect();
        let [before, old, new, after] = parts[..] else { panic!("no edit: {edit}") };
        let at = self.find(&format!("{before}{old}{after}")) + before.chars().count();
        self.replica.seal_step();
        self.overwrite(at, old.chars().count(), new);
    }

    /// Like `splice`, for an edit that may settle a conflict by hand.
    pub fn overwrite(&mut self, at: usize, len: usize, text: &str) {
        let units =
            |chars: usize| self.text().chars().take(chars).map(char::len_utf16).sum::<usize>();
        let range = units(at)..units(at + len);
        if self.keeps_journal && len > 0 {
            self.journal.record_deletion(&mut self.replica, range).expect("inside the text");
        }
        self.splice(at, len, text);
    }

    pub fn type_keys(&mut self, at: usize, keys: &str) {
        for (key, at) in keys.chars().zip(at..) {
            if !self.mends_unasked && self.replica.typed_until().is_some_and(|end| end.chars == at)
            {
                self.replica.insert(at, &key.to_string()).expect("inside the text");
                self.record();
            } else {
                self.splice(at, 0, &key.to_string());
            }
        }
    }

    /// Deletes the first `words` from their end, key by key.
    pub fn backspace(&mut self, words: &str) {
        let start = self.find(words);
        (0..words.chars().count()).rev().for_each(|k| self.overwrite(start + k, 1, ""));
    }

    pub fn cut(&mut self, at: usize, len: usize) {
        let since = self.ops();
        self.replica.seal_step();
        self.overwrite(at, len, "");
        self.cuts.splice(..0, Cut::since(&mut self.replica, since));
    }

    pub fn paste(&mut self, at: usize, text: &str) {
        let since = self.ops();
        self.replica.seal_step();
        self.splice(at, 0, text);
        if self.keeps_journal {
            self.journal.record_pastes(&self.replica, since, &self.cuts);
            self.record();
        }
    }

    /// Cuts a passage, and pastes it before `next`, or at the end.
    pub fn shift(&mut self, passage: &str, next: Option<&str>) {
        self.cut(self.find(passage), passage.chars().count());
        self.paste(next.map_or(self.replica.len(), |next| self.find(next)), passage);
    }

    pub fn undo(&mut self, steps: usize) {
        self.journal.find_void_edits(&mut self.replica);
        for _ in 0..steps {
            if self.journal.skip_harmful_step(&mut self.replica, false).is_none() {
                self.replica.undo();
            }
        }
        self.record();
    }

    pub fn redo(&mut self) {
        if self.journal.skip_harmful_step(&mut self.replica, true).is_none() {
            self.replica.redo();
        }
        self.record();
    }

    pub fn conflicts(&self) -> Vec<Conflict> {
        let search = if self.mends_unasked { Journal::conflicts } else { Journal::marks };
        search(&self.journal, &self.replica)
    }

    /// Each conflict as the wordings of its sides, sorted and joined by `|`.
    pub fn wordings(&self) -> Vec<String> {
        let show = |conflict: Conflict| {
            let mut texts: Vec<_> = conflict
                .wordings
                .into_iter()
                .filter(|each| !each.keeps_all)
                .map(|each| each.text)
                .collect();
            texts.sort();
            texts.join("|")
        };
        self.conflicts().into_iter().map(show).collect()
    }

    /// Settles the first conflict in favour of a writer, or keeps the text.
    pub fn choose(&mut self, writer: Option<u64>) {
        let conflict = self.conflicts().remove(0);
        let index = writer.map(|name| {
            let found =
                conflict.wordings.iter().position(|it| it.writers.contains(&ReplicaId(name)));
            found.unwrap_or_else(|| panic!("no wording by {name} in {conflict:?}"))
        });
        self.settle(&conflict, index);
    }

    pub fn settle(&mut self, conflict: &Conflict, wording: Option<usize>) {
        self.journal.settle(&mut self.replica, conflict, wording).expect("there is room");
        self.record();
    }

    pub fn receive(&mut self, other: &Writer) {
        self.take_pages(&other.pages);
        self.replica.merge(&other.replica);
        self.repair();
    }

    pub fn take_pages(&mut self, pages: &Pages) {
        for (&(writer, number), bytes) in pages {
            let known = self.pages.entry((writer, number)).or_default();
            if known.len() < bytes.len() {
                known.clone_from(bytes);
                self.journal.read(writer, number, bytes);
            }
        }
    }

    pub fn repair(&mut self) {
        if self.keeps_journal {
            self.journal.repair(&mut self.replica);
            if self.mends_unasked {
                self.journal.mend_lines(&mut self.replica);
            }
            self.record();
        }
    }

    pub fn record(&mut self) {
        if self.keeps_journal {
            let name = self.replica.name();
            self.journal.record(&mut self.replica);
            let pages = self.journal.take_pages(name).into_iter();
            self.pages.extend(pages.map(|(number, bytes)| ((name, number), bytes)));
        }
    }

    fn ops(&self) -> u32 {
        self.replica.version().of(self.replica.name())
    }
}
