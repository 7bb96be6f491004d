//! Judges the history in the folder of a finished test, for `synod check`.

use super::history::{History, Operation};
use super::kafka::recorded::{fill_polls, lacks_messages};
use super::problem::{Problem, Severity};
use super::test::{Test, Workload};
use super::values::{brief, edn};
use super::{Analysis, analyse_history};
use crate::read::encoding::{text_at_start, text_of};
use crate::read::formats::{TEXT_MAX, cleaned};
use crate::read::notes::Note;
use crate::read::record::{Form, Moment, Shown};
use crate::report::examination::Examination;
use crate::report::judge::{CheckOptions, Extras, judge_history};
use crate::report::judgement::{Answer, BlameRecord, Judgement, KeyJudgement, WorkRecord};
use std::borrow::Cow;
use std::collections::BTreeSet;
use synod_types::InvalidValue;

/// The problems of a larger history are not worth a second reading if they can only become notes.
const BYTES_MAX_FOR_NOTES: usize = 32 << 20;

/// Like [`judge_file_with_progress`](crate::judge_file_with_progress), and adds the problems that [`analyse`](super::analyse) finds as notes.
///
/// The test's own verdict applies if the history has no general model, or if a run of `synod test` failed for another reason
/// than its model. The judgement then has the model `workload`.
///
/// # Errors
/// The file is not a valid history.
pub fn judge_test(
    bytes: Cow<'_, [u8]>,
    test: &Test,
    options: &CheckOptions<'_>,
    extras: Extras,
    on_progress: &dyn Fn(f64),
) -> Result<Judgement, InvalidValue> {
    examine_test(bytes, test, options, extras, on_progress).map(|it| it.judgement)
}

/// Like [`judge_test`], with the evidence.
pub(super) fn examine_test(
    bytes: Cow<'_, [u8]>,
    test: &Test,
    options: &CheckOptions<'_>,
    extras: Extras,
    on_progress: &dyn Fn(f64),
) -> Result<Examination, InvalidValue> {
    if test.workload == Workload::Kafka {
        return judge_kafka(bytes, &[], test, options, extras, on_progress);
    }
    if bytes.len() > BYTES_MAX_FOR_NOTES && !test.is_by_synod {
        return judge_history(bytes, options, extras, on_progress);
    }
    let general = judge_history(Cow::Borrowed(&bytes), options, extras, on_progress);
    let Ok(text) = text_of(&bytes) else { return general };
    let test = Test { consistency: extras.consistency, ..test.clone() };
    let analysed = History::read(&text, &test)
        .and_then(|history| Ok((analyse_history(&history, options)?, history)));
    let Ok((analysis, history)) = analysed else { return general };
    let has_failed = analysis.valid == Answer::No;
    match general {
        Ok(general) if general.verdict == Answer::No || !(has_failed && test.is_by_synod) => {
            Ok(with_notes(general, &analysis))
        }
        Err(invalid) if !has_failed => Err(invalid),
        _ => Ok(own_judgement(&history, &analysis).into()),
    }
}

/// Judges a kafka test. `others` are further files with its history, which may have the results that `bytes` lacks.
pub(super) fn judge_kafka(
    bytes: Cow<'_, [u8]>,
    others: &[&[u8]],
    test: &Test,
    options: &CheckOptions<'_>,
    extras: Extras,
    on_progress: &dyn Fn(f64),
) -> Result<Examination, InvalidValue> {
    let general = || judge_history(Cow::Borrowed(&bytes), options, extras, on_progress);
    let text = cleaned(text_at_start(&bytes, TEXT_MAX));
    let mut history = match History::read(&text, test) {
        Ok(history) if !history.operations.is_empty() && bytes.len() <= TEXT_MAX => history,
        Ok(_) => return general(),
        Err(invalid) => return general().or(Err(invalid)),
    };
    for other in others {
        if history.operations.iter().any(lacks_messages) {
            fill_polls(&mut history, &cleaned(text_at_start(other, TEXT_MAX)));
        }
    }
    let judgement = own_judgement(&history, &analyse_history(&history, options)?);
    on_progress(1.0);
    Ok(judgement.into())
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
    let effect = match severity {
        Severity::Failure => {
            "`synod test` counts that as a failure, but this verdict is only about the history."
        }
        Severity::Warning => "Maelstrom does not notice that.",
        Severity::Unknown => return None,
    };
    Some(Note::unchecked(format!("{promise} {text} {effect}")))
}

/// A judgement with all operations under one key, and the first failure as its blame.
fn own_judgement(history: &History<'_>, analysis: &Analysis) -> Judgement {
    let key = history.test.workload.name();
    let processes =
        Vec::from_iter(BTreeSet::from_iter(history.operations.iter().map(|it| it.process)));
    let failure = analysis.problems.first().filter(|it| it.severity == Severity::Failure);
    let blame = failure.and_then(|problem| blame(history, problem));
    let linearizable = blame.as_ref().map(|_| Answer::No);
    let gaps = analysis.problems.iter().filter(|it| it.severity == Severity::Unknown);
    let gaps = gaps.map(|it| match analysis.valid {
        Answer::Unknown => Note::not_judged(&it.text),
        _ => Note::unchecked(&it.text),
    });
    Judgement {
        version: 1,
        form: Form::Operations,
        model: "workload".to_owned(),
        title: None,
        about: None,
        unit: "line".to_owned(),
        processes: processes.iter().map(usize::to_string).collect(),
        operations: history.operations.iter().map(|it| shown(it, key, &processes)).collect(),
        verdict: analysis.valid,
        notes: gaps
            .chain(analysis.problems.iter().skip(blame.iter().len()).filter_map(note))
            .collect(),
        linearizable,
        keys: vec![KeyJudgement {
            key: key.to_owned(),
            operations: (0..analysis.operations).collect(),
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
