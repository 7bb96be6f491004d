//! States of a Raft among the lines of a history, for callers that can show only one judgement.

use super::files::{Input, decode, has_whole_state};
use super::runs::Runs;
use super::summary::Standing;
use crate::read::gzip::unpacked;
use crate::read::notes::Note;
use crate::report::examination::Examination;
use crate::report::judge::CheckOptions;
use crate::workloads::file::examine_file;
use std::borrow::Cow;
use synod_types::InvalidValue;

/// Like [`examine_file`], but a history passes only if the states in its file pass too.
///
/// # Errors
/// As [`examine_file`].
pub fn examine_with_states(
    bytes: Cow<'_, [u8]>,
    options: &CheckOptions<'_>,
) -> Result<Examination, InvalidValue> {
    let bytes = unpacked(bytes)?;
    let objection = objection_to(&bytes);
    let mut examination = examine_file(bytes, options)?;
    if let Some(objection) = objection {
        let judgement = &mut examination.judgement;
        judgement.notes.push(Note::not_judged(format!(
            "The file also has states of a Raft, and they do not pass. {objection} \
            Open it in “Check your Raft”, or run `synod check`."
        )));
        judgement.transactions.iter_mut().for_each(|it| it.withdraw_passes());
        judgement.withdraw_passes();
    }
    Ok(examination)
}

/// Why the states of a file do not pass. `None` if they do, or if it has none.
fn objection_to(bytes: &[u8]) -> Option<String> {
    decode("", bytes).ok().filter(|text| has_whole_state(text))?;
    let runs = Runs::check(&[Input::of_bytes("the file".to_owned(), bytes)], &|_| ());
    let worst = runs.ranked().into_iter().find(|run| run.standing() != Standing::Valid)?;
    Some(worst.result.as_ref().map_or_else(|_| worst.lines().join(" "), |it| it.summary.clone()))
}
