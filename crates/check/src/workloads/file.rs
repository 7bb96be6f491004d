//! The checker's entry point: judges a file without the folder of its test.

use super::kafka::recorded;
use super::stored::examine_test;
use super::test::{Test, Workload};
use crate::read::gzip::unpacked;
use crate::report::examination::Examination;
use crate::report::judge::{Budget, CheckOptions, Extras, judge_history};
use crate::report::judgement::Judgement;
use std::borrow::Cow;
use synod_types::InvalidValue;

/// Judges a history in any supported format. See [`judge_file`].
///
/// # Errors
/// The text is not a valid history. The error has the JSON path or the line, what was found, and what was expected.
pub fn judge_text(text: &str, budget: Budget) -> Result<Judgement, InvalidValue> {
    let options = CheckOptions { budget, ..CheckOptions::default() };
    judge_file(text.as_bytes(), &options)
}

/// Judges the history in a file. The content decides the format: a log of Jepsen or Maelstrom, EDN, JSON, JSON Lines,
/// CSV, or the report of a run.
///
/// # Errors
/// As [`judge_text`]; or the file has a key or a value that is not in UTF-8, nor in UTF-16 with a byte order mark.
pub fn judge_file(bytes: &[u8], options: &CheckOptions<'_>) -> Result<Judgement, InvalidValue> {
    judge_file_with(bytes, options, Extras::default())
}

/// Like [`judge_file`], with further options.
///
/// # Errors
/// As [`judge_file`].
pub fn judge_file_with(
    bytes: &[u8],
    options: &CheckOptions<'_>,
    extras: Extras,
) -> Result<Judgement, InvalidValue> {
    judge_file_with_progress(bytes.into(), options, extras, &|_| {})
}

/// Like [`judge_file_with`], for large files. It frees owned bytes as soon as it has read them.
///
/// `on_progress` gets the part of the work that is done, from 0 to 1. It covers reading, and the check of transactions. The
/// length of a search is not known before its end, so a search calls [`CheckOptions::go_on`] instead.
///
/// # Errors
/// As [`judge_file`].
pub fn judge_file_with_progress(
    bytes: Cow<'_, [u8]>,
    options: &CheckOptions<'_>,
    extras: Extras,
    on_progress: &dyn Fn(f64),
) -> Result<Judgement, InvalidValue> {
    examine_file(bytes, options, extras, on_progress).map(|it| it.judgement)
}

/// Like [`judge_file_with_progress`], and adds the few operations that prove each violation, and the test's faults.
///
/// # Errors
/// As [`judge_file`].
pub fn examine_file(
    bytes: Cow<'_, [u8]>,
    options: &CheckOptions<'_>,
    extras: Extras,
    on_progress: &dyn Fn(f64),
) -> Result<Examination, InvalidValue> {
    let bytes = unpacked(bytes)?;
    match leaves_choice(options, extras) && recorded::is_history(&bytes) {
        true => examine_test(bytes, &Test::new(Workload::Kafka), options, extras, on_progress),
        false => judge_history(bytes, options, extras, on_progress),
    }
}

/// Whether the options leave it to the history or its test how to judge it.
pub(super) fn leaves_choice(options: &CheckOptions<'_>, extras: Extras) -> bool {
    options.model.is_none() && options.initial.is_null() && extras.transactions.is_none()
}
