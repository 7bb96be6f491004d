//! Records an edit of whole lines in one way, whichever keys have made it: a line owns the line break at its end.
//!
//! Enter at the end of a line and Enter at the start of the next one give the same text. Only the second leaves the
//! first line alone. Two writers who delete one line must also delete the same line break.
//!
//! It also chooses the side of deleted letters on which typing begins, because an undo can bring them back. The typed letters
//! should then still be in their word. At a word's end, typing goes behind deleted letters that would continue the word, up to
//! the first deleted line break. At a word's start, it goes behind those that would not join the word. At a line's start, it
//! goes behind the deleted lines. With the deleted letters in brackets:
//!
//! ```text
//! on Friday[Monday]      and " at ten" give     on Friday[Monday] at ten
//! Room 4[, floor 2]      and "1" give           Room 41[, floor 2]
//! the [big ]cup          and "tea" give         the [big ]teacup
//! One⏎[Two⏎]             and "Three" give       One⏎[Two⏎]Three
//! ```
//!
//! A replacement stays in front of what it deletes. So words that another writer appends at the same time follow both.
//! Backspace and then typing is a replacement too. A selected word that is replaced keeps its side of what was deleted earlier:
//! `the [big ]cup` becomes `the [big ]mug[cup]`.

use crate::text::id::Id;
use crate::text::oplog::Op;
use crate::text::tree::Place;
use crate::text::{Anchor, Bias, ElementId, Error, Extent, ME, Replica};
use std::ops::Range;

impl Replica {
    /// Gives the same text as [`replace`](Replica::replace). Lines that it adds or deletes merge as whole lines.
    #[doc(hidden)]
    pub fn replace_by_lines(
        &mut self,
        mut index: usize,
        len: usize,
        text: &str,
    ) -> Result<(), Error> {
        let end = index.saturating_add(len);
        if text.is_empty() {
            while (len > 0 && self.is_break(index) && self.is_break(index.saturating_add(len)))
                && !(len == 1 && self.is_emptied(index))
            {
                index += 1;
            }
            return self.delete(index, len);
        }
        let adds_line = text.starts_with('\n') && self.is_break(end);
        let adds_last_line = text.starts_with('\n') && index > 0 && end == self.len();
        let starts_line = index == 0 || self.is_break(index - 1);
        let goes_on = self.typed_until().is_some_and(|until| until.chars == index);
        let begins_typing =
            len == 0 && index <= self.len() && !goes_on && self.deleted_at() != Some(index);
        let has_letters = end < self.len() && !self.is_break(end);
        let is_prefix = starts_line && (has_letters || begins_typing) && !text.ends_with('\n');
        if begins_typing
            && !adds_line
            && let Some(left) = self.side_of_word(index, text)
        {
            return self.insert_after(self.tree.id(left), text);
        }
        if let Some(left) = self.side_of_replacement(index..end, text) {
            self.delete(index, len)?;
            self.join_step();
            return self.insert_after(left, text);
        }
        if !adds_line && !adds_last_line && !is_prefix {
            return self.replace(index, len, text);
        }
        if len > 0 {
            self.delete(index, len)?;
            self.join_step();
        }
        if adds_line {
            return self.insert(index + 1, &format!("{}\n", &text[1..]));
        }
        let before = index.checked_sub(1).map(|it| self.tree.visible(it as u32));
        let deleted = self.deleted_after(before);
        let left = if is_prefix && !adds_last_line {
            deleted.filter(|&place| self.has_break_at(place)).last()
        } else {
            deleted.take_while(|&place| !self.has_break_at(place)).last()
        };
        match left {
            Some(left) => self.insert_after(self.tree.id(left), text),
            None => self.insert(index, text),
        }
    }

    /// Like [`replace_by_lines`](Replica::replace_by_lines), with indexes in UTF-16 code units.
    #[doc(hidden)]
    pub fn replace_by_lines_utf16(
        &mut self,
        index: usize,
        len: usize,
        text: &str,
    ) -> Result<(), Error> {
        let range = super::choose::scalars(self, index..index.saturating_add(len))?;
        self.replace_by_lines(range.start as usize, range.len(), text)
    }

    /// The index behind the last letter that we have inserted. Typing that goes on there must use the plain
    /// [`replace`](Replica::replace), also for Enter. Otherwise another writer's words could land inside it.
    /// There is none if another writer has deleted that letter: typing then begins again.
    #[doc(hidden)]
    pub fn typed_until(&mut self) -> Option<Extent> {
        let own = &self.log.agents[ME as usize];
        let run = own.runs.iter().rposition(|run| matches!(run.op, Op::Insert { .. }))?;
        let (seq, has_done_more) = (own.run_end(run) - 1, run + 1 < own.runs.len());
        let element = Some(ElementId { replica: own.name, seq });
        let place = self.tree.locate(Id { agent: ME, seq })?;
        if self.tree.span(place).dels > 0 && !has_done_more {
            return None;
        }
        self.resolve(&Anchor { element, bias: Bias::Before })
    }

    /// The index of the letters that our last operation has deleted, if it was a deletion.
    fn deleted_at(&mut self) -> Option<usize> {
        let run = self.log.agents[ME as usize].runs.last()?;
        let (Op::Delete { target } | Op::Backspace { target }) = run.op else { return None };
        let replica = self.log.agents[target.agent as usize].name;
        let element = Some(ElementId { replica, seq: target.seq });
        self.resolve(&Anchor { element, bias: Bias::Before }).map(|at| at.chars)
    }

    /// The deleted letters that follow a place, or that begin the text.
    fn deleted_after(&self, before: Option<Place>) -> impl Iterator<Item = Place> {
        let first = before.map_or(self.tree.first(), |place| self.tree.after(place));
        let later = std::iter::successors(first, |&place| self.tree.after(place));
        later.take_while(|&place| self.tree.span(place).dels > 0)
    }

    /// Chooses where to insert `text` among deleted letters, so that it stays with its word if an undo restores them.
    /// Returns the deleted letter to insert after, or `None` to insert before all of them.
    fn side_of_word(&mut self, index: usize, text: &str) -> Option<Place> {
        let before = index.checked_sub(1).map(|it| self.tree.visible(it as u32));
        let after = (index < self.len()).then(|| self.tree.visible(index as u32));
        let is_letter = |place: Place| self.letter_at(place).starts_with(char::is_alphanumeric);
        let is_blank = |place: Place| self.letter_at(place).starts_with(char::is_whitespace);
        let deleted = || self.deleted_after(before);
        if after.is_some_and(is_letter) {
            let is_start = !before.is_some_and(is_letter) && text.ends_with(char::is_alphanumeric);
            return is_start.then(|| deleted().last().filter(|&it| !is_letter(it)))?;
        }
        // A word includes its signs, as in `Ada.[Bo.]`. For a typed blank, so does the deleted one in `Ada["Bo"]`.
        let reach = if text.starts_with(' ') { 2 } else { 1 };
        let continues = deleted().take(reach).take_while(|&it| !is_blank(it)).any(is_letter);
        let is_end = continues && !is_blank(before?);
        deleted().take_while(|&it| is_end && !self.has_break_at(it)).last()
    }

    /// The same choice for `text` that replaces a range within one line, if that range starts with a word.
    fn side_of_replacement(&mut self, mut range: Range<usize>, text: &str) -> Option<Id> {
        if range.is_empty() || range.end > self.len() || text.starts_with('\n') {
            return None;
        }
        let first = self.tree.visible(range.start as u32);
        if !self.letter_at(first).starts_with(char::is_alphanumeric) {
            return None;
        }
        let left = self.side_of_word(range.start, text).map(|it| self.tree.id(it))?;
        (!range.any(|index| self.is_break(index))).then_some(left)
    }

    fn insert_after(&mut self, left: Id, text: &str) -> Result<(), Error> {
        let (start, len) = (self.log.next(ME), text.chars().count());
        if len >= (u32::MAX - start) as usize {
            return Err(Error::Full);
        }
        let next = self.tree.locate(left).and_then(|place| self.tree.after(place));
        let right = next.map_or(Id::EDGE, |it| self.tree.id(it));
        let op = Op::Insert { left, right, text: 0 };
        self.execute(ME, len as u32, op, text, &mut Vec::new());
        self.steps.record(&self.log, start);
        Ok(())
    }

    fn is_break(&mut self, index: usize) -> bool {
        index < self.len() && {
            let place = self.tree.visible(index as u32);
            self.has_break_at(place)
        }
    }

    /// Whether the line break at `index` ends a line whose letters are all deleted.
    fn is_emptied(&mut self, index: usize) -> bool {
        let place = self.tree.visible(index as u32);
        self.tree.previous(place).is_some_and(|previous| !self.has_break_at(previous))
            && (index == 0 || self.is_break(index - 1))
    }

    fn has_break_at(&self, place: Place) -> bool {
        self.letter_at(place) == "\n"
    }

    fn letter_at(&self, place: Place) -> &str {
        let span = self.tree.span(place);
        self.log.agents[span.agent as usize].content.slice(span.text + place.offset, 1)
    }
}
