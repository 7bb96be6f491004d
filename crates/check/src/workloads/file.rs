//! The checker's entry point: judges a file without the folder of its test.

use super::kafka::recorded;
use super::stored::examine_test;
use super::test::{Test, Workload};
use crate::read::gzip::unpacked;
use crate::report::examination::Examination;
use crate::report::judge::{CheckOptions, judge_history};
use crate::report::judgement::Judgement;
use std::borrow::Cow;
use synod_types::InvalidValue;

/// Judges the history in a file. The content decides the format: a log of Jepsen or Maelstrom, EDN, JSON, JSON Lines,
/// CSV, or the report of a run.
///
/// # Errors
/// The file is not a valid history. The error has the JSON path or the line, what was found, and what was expected. Keys and
/// values must be in UTF-8, or in UTF-16 with a byte order mark.
pub fn judge_file(bytes: &[u8], options: &CheckOptions<'_>) -> Result<Judgement, InvalidValue> {
    examine_file(bytes.into(), options).map(|it| it.judgement)
}

/// Like [`judge_file`], and adds the few operations that prove each violation, and the test's faults. It frees owned bytes as
/// soon as it has read them, which matters for a large file.
///
/// # Errors
/// As [`judge_file`].
pub fn examine_file(
    bytes: Cow<'_, [u8]>,
    options: &CheckOptions<'_>,
) -> Result<Examination, InvalidValue> {
    let bytes = unpacked(bytes)?;
    match leaves_choice(options) && recorded::is_history(&bytes) {
        true => examine_test(bytes, &Test::new(Workload::Kafka), options),
        false => judge_history(bytes, options),
    }
}

/// Whether the options leave it to the history or its test how to judge it.
pub(super) fn leaves_choice(options: &CheckOptions<'_>) -> bool {
    options.model.is_none() && options.initial.is_null() && options.transactions.is_none()
}
