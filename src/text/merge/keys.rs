//! Records an edit of whole lines in one way, whichever keys have made it: a line owns the line break at its end.
//!
//! Enter at the end of a line and Enter at the start of the next one give the same text. Only the second leaves the
//! first line alone. Two writers who delete one line must also delete the same line break.

use crate::text::id::Id;
use crate::text::oplog::Op;
use crate::text::tree::Place;
use crate::text::{Anchor, Bias, ElementId, Error, Extent, ME, Replica};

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
        let is_prefix = (end < self.len() && !self.is_break(end))
            && (index == 0 || self.is_break(index - 1))
            && !text.ends_with('\n');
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
        match if is_prefix { self.deleted_lines_above(index) } else { self.deleted_end() } {
            Some(left) => self.insert_after(left, text),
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
    #[doc(hidden)]
    pub fn typed_until(&mut self) -> Option<Extent> {
        let own = &self.log.agents[ME as usize];
        let run = own.runs.iter().rposition(|run| matches!(run.op, Op::Insert { .. }))?;
        let element = Some(ElementId { replica: own.name, seq: own.run_end(run) - 1 });
        self.resolve(&Anchor { element, bias: Bias::Before })
    }

    /// The end of the deleted lines above the line at `index`. Others may still edit those, so typing goes behind them.
    fn deleted_lines_above(&mut self, index: usize) -> Option<Place> {
        let first = self.tree.visible(index as u32);
        let earlier =
            std::iter::successors(self.tree.previous(first), |&it| self.tree.previous(it));
        let mut deleted = earlier.take_while(|&place| self.tree.span(place).dels > 0);
        deleted.find(|&place| self.has_break_at(place))
    }

    /// The last of the deleted letters at the end of the last line. They stay in that line when it gets a line break.
    fn deleted_end(&mut self) -> Option<Place> {
        let last = self.tree.visible(self.len() as u32 - 1);
        let later = std::iter::successors(self.tree.after(last), |&it| self.tree.after(it));
        later.take_while(|&place| !self.has_break_at(place)).last()
    }

    fn insert_after(&mut self, left: Place, text: &str) -> Result<(), Error> {
        let (start, len) = (self.log.next(ME), text.chars().count());
        if len >= (u32::MAX - start) as usize {
            return Err(Error::Full);
        }
        let right = self.tree.after(left).map_or(Id::EDGE, |it| self.tree.id(it));
        let op = Op::Insert { left: self.tree.id(left), right, text: 0 };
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
        let span = self.tree.span(place);
        self.log.agents[span.agent as usize].content.slice(span.text + place.offset, 1) == "\n"
    }
}
