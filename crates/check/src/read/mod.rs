//! Reads the bytes of a file as a [`Record`](record::Record): operations to show, and calls to a model.
//!
//! `formats` detects the format and calls its reader. `log` reads Jepsen's logs with the parser `edn`, `table` reads CSV
//! and JSON Lines, `document` reads Synod's own JSON, and `from_report` reads the report of a run. `recognise` infers the
//! model, and `reading` converts each operation to a call. A history of transactions goes to `transactions` instead.

pub(crate) mod bad_line;
pub(crate) mod compact;
pub(crate) mod dates;
pub(crate) mod document;
pub(crate) mod edn;
pub(crate) mod encoding;
pub(crate) mod entry;
pub(crate) mod faults;
pub(crate) mod formats;
pub(crate) mod from_log;
pub(crate) mod from_report;
pub(crate) mod gzip;
pub(crate) mod log;
pub(crate) mod notes;
pub(crate) mod numbering;
pub(crate) mod overrides;
pub(crate) mod packed;
pub(crate) mod parsed;
pub(crate) mod reading;
pub(crate) mod recognise;
pub(crate) mod record;
pub(crate) mod reported;
pub(crate) mod table;
pub(crate) mod transactions;
pub(crate) mod unread;
pub(crate) mod values;
