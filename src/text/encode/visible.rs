//! The visible text of a saved document, as ranges of all text that was ever inserted. With them a reader gets the text
//! without the history, and no letter is stored twice.

use super::super::Error;
use super::super::content::Content;
use super::bytes::{Reader, unzigzag, zigzag};
use super::column::{numbers, put_numbers, skip_numbers};

/// Ranges of scalars, in document order.
#[derive(Clone, Debug, Default)]
pub(super) struct Visible {
    /// The signed distance from the end of one range to the start of the next.
    gaps: Vec<u32>,
    lengths: Vec<u32>,
    /// The end of the range that was added last.
    end: u32,
}

impl Visible {
    /// Adds a range, or extends the last one if the two touch.
    pub fn push(&mut self, start: u32, len: u32) {
        match self.lengths.last_mut() {
            Some(last) if start == self.end => *last += len,
            _ => {
                self.gaps.push(zigzag(i64::from(start) - i64::from(self.end)) as u32);
                self.lengths.push(len);
            }
        }
        self.end = start + len;
    }

    pub fn write(&self, out: &mut Vec<u8>) {
        put_numbers(out, &self.gaps);
        put_numbers(out, &self.lengths);
    }

    pub fn read(reader: &mut Reader<'_>) -> Result<Visible, Error> {
        Ok(Visible { gaps: numbers(reader)?, lengths: numbers(reader)?, end: 0 })
    }

    pub fn skip(reader: &mut Reader<'_>) -> Result<(), Error> {
        skip_numbers(reader)?;
        skip_numbers(reader)
    }

    /// Copies the ranges out of `inserted`. Together they cannot be longer than it is.
    pub fn text(&self, inserted: &Content) -> Result<String, Error> {
        const OUTSIDE: Error = Error::Corrupt("visible text that nobody inserted");
        let limit = i64::from(inserted.len());
        let total: i64 = self.lengths.iter().map(|&len| i64::from(len)).sum();
        if total > limit {
            return Err(OUTSIDE);
        }
        let mut text = String::with_capacity(total as usize);
        let mut end = 0;
        for (&gap, &len) in self.gaps.iter().zip(&self.lengths) {
            let start = end + unzigzag(gap.into());
            end = start + i64::from(len);
            if start < 0 || end > limit {
                return Err(OUTSIDE);
            }
            text.push_str(inserted.slice(start as u32, len));
        }
        Ok(text)
    }
}
