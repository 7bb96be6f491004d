//! What a file holds.

use super::notes::Note;
use super::record::Record;
use super::transactions::Transactions;
use super::unread::Unread;
use synod_types::InvalidValue;

/// A history of either kind.
#[derive(Debug)]
pub(crate) enum Parsed {
    Operations(Record),
    Transactions(Transactions),
}

impl Parsed {
    /// Adds the line of each operation. Transactions have theirs already.
    pub(crate) fn with_lines(mut self, lines: Vec<u64>) -> Parsed {
        if let Parsed::Operations(record) = &mut self {
            record.context.lines = lines;
        }
        self
    }

    pub(crate) fn unread(&mut self) -> &mut Option<Unread> {
        match self {
            Parsed::Operations(record) => &mut record.unread,
            Parsed::Transactions(history) => &mut history.unread,
        }
    }

    /// Adds what the reader has left at the end of the file. If the lines above it are refused too, the syntax error comes first.
    pub(crate) fn up_to(
        read: Result<Parsed, InvalidValue>,
        unread: Option<Unread>,
    ) -> Result<Parsed, InvalidValue> {
        let Some(unread) = unread else { return read };
        let Ok(mut parsed) = read else { return Err(unread.error) };
        *parsed.unread() = Some(unread);
        Ok(parsed)
    }

    pub(crate) fn notes(&mut self) -> &mut Vec<Note> {
        match self {
            Parsed::Operations(record) => &mut record.notes,
            Parsed::Transactions(history) => &mut history.notes,
        }
    }
}
