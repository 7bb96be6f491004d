//! Judges the history in the folder of a finished test, for `synod check`.

use super::ending::Ending;
use super::history::{History, Operation};
use super::kafka::recorded::{fill_polls, lacks_messages};
use super::problem::{Problem, Severity};
use super::settling::UNSETTLED;
use super::test::{Test, Workload};
use super::values::{brief, edn};
use super::{Analysis, analyse_history};
use crate::read::encoding::{Decoded, decode, refuse_bad_byte, text_at_start};
use crate::read::formats::{TEXT_MAX, cleaned};
use crate::read::notes::Note;
use crate::read::record::{Form, Moment, Shown};
use crate::report::examination::Examination;
use crate::report::judge::{CheckOptions, judge_history};
use crate::report::judgement::{Answer, BlameRecord, Judgement, KeyJudgement, WorkRecord};
use std::borrow::Cow;
use std::collections::BTreeSet;
use synod_types::InvalidValue;

/// Like [`examine_file`](crate::examine_file), and also applies the rules of [`analyse`](super::analyse).
///
/// If those find more than the history's model, the judgement has the model `workload`. Their warnings become notes.
///
/// # Errors
/// The file is not a valid history.
pub(super) fn examine_test(
    bytes: Cow<'_, [u8]>,
    test: &Test,
    options: &CheckOptions<'_>,
) -> Result<Examination, InvalidValue> {
    if test.workload == Workload::Kafka {
        return judge_kafka(bytes, &[], test, options);
    }
    let general = judge_history(Cow::Borrowed(&bytes), options);
    let Decoded { text, bad_line } = decode(&*bytes);
    let test = Test { consistency: options.consistency, ..test.clone() };
    let text = cleaned(text);
    let (history, unread) = History::read_start(&text, &test);
    // The model passes a history whose last line was cut off, so these rules must see that history too.
    let is_last =
        |bad: &InvalidValue| bad.path == format!("line {}", text.trim_end().lines().count());
    if unread.as_ref().is_some_and(|bad| general.is_err() || !is_last(bad)) {
        return general;
    }
    if bad_line.is_some() {
        refuse_bad_bytes(&history)?;
    }
    let Ok(mut analysis) = analyse_history(&history, options) else { return general };
    if unread.is_some() {
        // The cut has left a request open.
        analysis.problems.retain(|it| !it.is_about_progress());
        analysis.valid = Problem::verdict_of(&analysis.problems);
    }
    if !test.is_by_synod {
        excuse_bad_luck(&mut analysis, &test);
    }
    let is_unsettled = analysis.problems.iter().any(|it| it.kind == UNSETTLED);
    let is_own = match general.as_ref().map(|it| it.verdict) {
        _ if analysis.operations == 0 => false,
        // The model knows nothing of faults and latency.
        Ok(Answer::No) => is_unsettled,
        Ok(Answer::Yes) => analysis.valid != Answer::Yes,
        Ok(Answer::Unknown) | Err(_) => analysis.valid == Answer::No,
    };
    match is_own {
        true => Ok(own_judgement(&history, &analysis).into()),
        false => general.map(|general| with_notes(general, &analysis)),
    }
}

/// A correct node may refuse every `cas` of a short run. Only `synod test` then adds one that must succeed.
/// Without a log, which names the nodes, the history gets a note, as it does without its folder.
fn excuse_bad_luck(analysis: &mut Analysis, test: &Test) {
    let severity = if test.nodes.is_empty() { Severity::Warning } else { Severity::Unknown };
    let unlucky = analysis.problems.iter_mut().filter(|it| it.kind.starts_with("never-ok-"));
    unlucky.for_each(|problem| problem.severity = severity);
    analysis.problems.sort_by_key(|problem| problem.severity);
    analysis.valid = Problem::verdict_of(&analysis.problems);
}

/// Applies the verdict of a test that has not passed, unless its history shows a violation.
pub(super) fn with_ending(
    mut examination: Examination,
    Ending { verdict, text }: Ending,
    bytes: &[u8],
    test: Option<Test>,
) -> Examination {
    if examination.verdict == Answer::No {
        return examination;
    }
    // Without a log, the workload is the one that has most of these operations.
    let tests = test.map_or(Vec::from(Workload::ALL.map(Test::new)), |test| vec![test]);
    let history_text = cleaned(text_at_start(bytes, TEXT_MAX));
    let histories = tests.iter().map(|test| History::read_start(&history_text, test).0);
    let Some(history) = histories.max_by_key(|it| it.operations.len()) else { return examination };
    let note = if verdict == Answer::No { Note::unchecked(text) } else { Note::not_judged(text) };
    examination.judgement = judgement(&history, verdict, None, vec![note]);
    examination
}

/// Judges a kafka test. `others` are further files with its history, which may have the results that `bytes` lacks.
pub(super) fn judge_kafka(
    bytes: Cow<'_, [u8]>,
    others: &[&[u8]],
    test: &Test,
    options: &CheckOptions<'_>,
) -> Result<Examination, InvalidValue> {
    let general = || judge_history(Cow::Borrowed(&bytes), options);
    let Decoded { text, mut bad_line } = decode(&bytes[..bytes.len().min(TEXT_MAX)]);
    let text = cleaned(text);
    let mut history = match History::read(&text, test) {
        Ok(history) if !history.operations.is_empty() && bytes.len() <= TEXT_MAX => history,
        Ok(_) => return general(),
        Err(invalid) => return general().or(Err(invalid)),
    };
    for other in others {
        if history.operations.iter().any(lacks_messages) {
            let other = decode(&other[..other.len().min(TEXT_MAX)]);
            bad_line = bad_line.or(other.bad_line);
            fill_polls(&mut history, &cleaned(other.text));
        }
    }
    if bad_line.is_some() {
        refuse_bad_bytes(&history)?;
    }
    let judgement = own_judgement(&history, &analyse_history(&history, options)?);
    (options.on_progress)(1.0);
    Ok(judgement.into())
}

/// Refuses the history of a file with bad bytes, if one of them is in a key or a value.
fn refuse_bad_bytes(history: &History<'_>) -> Result<(), InvalidValue> {
    history.operations.iter().try_for_each(|it| {
        refuse_bad_byte(&format!("line {}", it.call.line), &it.request.to_string())?;
        refuse_bad_byte(&format!("line {}", it.end.line), &format!("{}{}", it.reply, it.offsets))
    })
}

fn with_notes(mut examination: Examination, analysis: &Analysis) -> Examination {
    let judgement = &mut examination.judgement;
    if judgement.verdict != Answer::No && analysis.operations > 0 {
        judgement.notes.extend(analysis.problems.iter().filter_map(note));
        judgement.notes.sort_by_key(|note| note.kind);
    }
    examination
}

fn note(Problem { severity, promise, text, .. }: &Problem) -> Option<Note> {
    (*severity != Severity::Unknown).then(|| Note::unchecked(format!("{promise} {text}")))
}

/// A judgement with the first failure as its blame.
fn own_judgement(history: &History<'_>, analysis: &Analysis) -> Judgement {
    let failure = analysis.problems.first().filter(|it| it.severity == Severity::Failure);
    let blame = failure.and_then(|problem| blame(history, problem));
    let gaps = analysis.problems.iter().filter(|it| it.severity == Severity::Unknown);
    let gaps = gaps.map(|it| match analysis.valid {
        Answer::Unknown => Note::not_judged(&it.text),
        _ => Note::unchecked(&it.text),
    });
    let others = analysis.problems.iter().skip(blame.iter().len()).filter_map(note);
    let is_passed = analysis.valid == Answer::No && analysis.maelstrom == Answer::Yes;
    let passed = is_passed.then(|| Note::unchecked("Maelstrom would pass this history."));
    judgement(history, analysis.valid, blame, gaps.chain(others).chain(passed).collect())
}

/// A judgement with all operations under one key.
fn judgement(
    history: &History<'_>,
    verdict: Answer,
    blame: Option<BlameRecord>,
    notes: Vec<Note>,
) -> Judgement {
    let key = history.test.workload.name();
    let processes =
        Vec::from_iter(BTreeSet::from_iter(history.operations.iter().map(|it| it.process)));
    let linearizable = blame.as_ref().map(|_| Answer::No);
    Judgement {
        version: 1,
        form: Form::Operations,
        model: "workload".to_owned(),
        title: None,
        about: None,
        unit: "line".to_owned(),
        processes: processes.iter().map(usize::to_string).collect(),
        operations: history.operations.iter().map(|it| shown(it, key, &processes)).collect(),
        verdict,
        notes,
        linearizable,
        keys: vec![KeyJudgement {
            key: key.to_owned(),
            operations: (0..history.operations.len()).collect(),
            linearizable,
            order: None,
            blame,
        }],
        sequential: None,
        sessions: None,
        work: WorkRecord::default(),
        transactions: None,
    }
}

fn shown(operation: &Operation, key: &str, processes: &[usize]) -> Shown {
    let Operation { function, request, reply, call, end, status, .. } = operation;
    Shown {
        id: None,
        process: processes.partition_point(|process| *process < operation.process),
        key: key.to_owned(),
        op: if request.is_null() {
            (*function).to_owned()
        } else {
            format!("{function} {}", brief(edn(request)))
        },
        result: (operation.is_ok() && reply != request).then(|| brief(edn(reply))),
        call: Moment::of(&call.line.into()),
        end: (end != call).then(|| Moment::of(&end.line.into())),
        status: *status,
    }
}

fn blame(history: &History<'_>, problem: &Problem) -> Option<BlameRecord> {
    let all = &history.operations;
    let mut against: Vec<usize> = problem
        .operations
        .iter()
        .filter_map(|index| all.iter().position(|it| it.end.index == *index))
        .collect();
    let last = problem.operations.iter().max()?;
    Some(BlameRecord {
        operation: against.pop()?,
        shortest: true,
        prefix: (0..all.partition_point(|it| it.call.index <= *last)).collect(),
        order: Vec::new(),
        against,
        under_way: Vec::new(),
        states: Vec::new(),
        text: format!("{} {} ({})", problem.promise, problem.text, problem.kind),
    })
}
