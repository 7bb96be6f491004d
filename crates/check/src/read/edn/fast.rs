//! Shortcuts for what a long history consists of: keywords, integers and lists. Each leaves all other input to the general
//! parser, and gives the same result as that.

use super::{Reader, plain};
use crate::read::bad_line::BadLine;
use crate::read::compact::{Slot, Store};
use std::borrow::Cow;

/// Every number with this many digits fits into an `i64`.
const DIGITS_MAX: usize = 18;

impl<'a> Reader<'a> {
    /// Like [`Reader::value`], but adds the value to a store.
    #[inline(always)]
    pub(crate) fn value_into(&mut self, store: &mut Store, depth: u32) -> Result<Slot, BadLine> {
        match self.digits() {
            Some(number) => Ok(store.add_integer(number)),
            None => self.other_into(store, depth),
        }
    }

    fn other_into(&mut self, store: &mut Store, depth: u32) -> Result<Slot, BadLine> {
        let end = match self.peek() {
            Some('[') => ']',
            Some('(') => ')',
            Some(':') => return Ok(store.add_text(self.word())),
            Some('"') => return Ok(store.add_text(&self.text()?)),
            Some('n') => return Ok(store.add(&plain(self.word()))),
            _ => return Ok(store.add(&self.value(depth)?)),
        };
        let deeper = self.deeper(depth)?;
        self.at += 1;
        let list = store.open_list();
        while !self.take(end) {
            self.value_into(store, deeper)?;
            self.tags()?;
        }
        Ok(store.close(list))
    }

    /// Reads the next value if it has only digits.
    #[inline(always)]
    pub(crate) fn digits(&mut self) -> Option<i64> {
        self.peek().filter(char::is_ascii_digit)?;
        let mut number = 0;
        for (length, byte) in self.text.as_bytes()[self.at..].iter().enumerate() {
            if byte.is_ascii_digit() && length < DIGITS_MAX {
                number = 10 * number + i64::from(byte - b'0');
            } else {
                self.at += is_usual_end(*byte).then_some(length)?;
                return Some(number);
            }
        }
        None
    }

    /// Like [`Reader::name`], in lower case.
    #[inline(always)]
    pub(crate) fn lower_case_name(&mut self) -> Result<Cow<'a, str>, BadLine> {
        let name = self.lower_case_keyword()?;
        self.colon()?;
        Ok(name)
    }

    /// Like [`Reader::keyword`], in lower case.
    #[inline(always)]
    pub(crate) fn lower_case_keyword(&mut self) -> Result<Cow<'a, str>, BadLine> {
        match self.letters() {
            Some(word) => Ok(Cow::Borrowed(word)),
            None => Ok(Cow::Owned(self.keyword()?.to_ascii_lowercase())),
        }
    }

    /// Reads the next keyword or string if it has only lower-case letters.
    #[inline(always)]
    fn letters(&mut self) -> Option<&'a str> {
        let (first, start, bytes) = (self.peek()?, self.at + 1, self.text.as_bytes());
        let end = start + bytes[start..].iter().position(|byte| !byte.is_ascii_lowercase())?;
        self.at = match (first, bytes[end]) {
            (':', next) if is_usual_end(next) => end,
            ('"', b'"') => end + 1,
            _ => return None,
        };
        Some(&self.text[start..end])
    }
}

/// Whether a byte is one of those that usually follow a word.
pub(super) fn is_usual_end(byte: u8) -> bool {
    matches!(byte, b' ' | b',' | b']' | b'}' | b'\n')
}
