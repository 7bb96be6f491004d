//! From a file to verdicts, orders and explanations.

use self::evidence::{KEYS_MAX, Proof};
pub use self::excerpt_file::EXCERPT_TITLE;
use super::examination::Examination;
use super::judgement::{
    Answer, BlameRecord, GuaranteeJudgement, Judgement, KeyJudgement, SequentialJudgement,
    WorkRecord,
};
use super::{incomplete, isolation};
use crate::model::bank::Bank;
use crate::model::echo::Echo;
use crate::model::fenced_mutex::{Granted, TokenState, Tokens};
use crate::model::grow_only::GrowOnly;
use crate::model::kind::Kind;
use crate::model::mutex::{PermitCall, Permits};
use crate::model::queue::Queue;
use crate::model::queue::drains;
use crate::model::register::KeyValue;
use crate::read::formats::{self, Parsed};
use crate::read::notes::{Note, NoteKind};
use crate::read::overrides::Overrides;
use crate::read::record::{Calls, Record};
use crate::search::excerpt::{Cuttable, excerpt};
use crate::search::history::{Call, History};
use crate::search::limits::{Limits, OnProgress, Work};
use crate::search::linear::{Blame, Finding, PartVerdict, Unwritten, check_parts_on_all_cores};
use crate::search::model::Model;
use crate::search::sequential::{Sequential, brief_effort, check_sequential_within};
use crate::transactions::{Consistency, Request, Workload};
use serde_json::Value;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;
use synod_types::InvalidValue;

/// The limits of the searches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    /// For linearizability.
    pub linear: Limits,
    /// For sequential consistency.
    pub sequential: Limits,
}

impl Default for Budget {
    /// A few seconds.
    fn default() -> Budget {
        Budget { linear: Limits::steps(20_000_000), sequential: Limits::steps(1_000_000) }
    }
}

/// The options of the checker.
#[derive(Clone, Copy)]
pub struct CheckOptions<'a> {
    /// The type of the object. By default the history names it, or the checker infers it.
    pub model: Option<Kind>,
    /// The initial value of the object, or null.
    pub initial: &'a Value,
    /// Whether to skip the check for sequential consistency.
    pub linearizable_only: bool,
    /// The limits of the searches.
    pub budget: Budget,
    /// Called regularly with the work done so far. It returns false to stop all searches.
    pub go_on: OnProgress<'a>,
    /// Gets the part of the work that is done, from 0 to 1. It covers reading, and the check of transactions. The length of a
    /// search is not known before its end, so a search calls `go_on` instead.
    pub on_progress: &'a dyn Fn(f64),
    /// The model of the test's workload. It applies to a log whose operations fit it, unless [`CheckOptions::model`] is set.
    pub workload: Option<Kind>,
    /// Whether the test may have given its registers an initial value that the history does not record. A history that
    /// is linearizable only with such a value then has no verdict.
    pub may_have_initial: bool,
    /// Whether [`CheckOptions::initial`] is the initial value even if it is null. Only the judge of a test's folder needs this.
    pub has_initial: bool,
    /// Whether the search for sequential consistency after a violation may take only about as long as the verdict.
    pub brief_sequential: bool,
    /// What a history of transactions must satisfy.
    pub consistency: Consistency,
    /// The workload of transactions that the history must have. By default the checker infers it.
    pub transactions: Option<Workload>,
    /// Whether a very long cycle of transactions also gets its [`history`](crate::transactions::Example::history).
    pub long_excerpts: bool,
}

impl Default for CheckOptions<'_> {
    fn default() -> Self {
        CheckOptions {
            model: None,
            initial: &Value::Null,
            linearizable_only: false,
            budget: Budget::default(),
            go_on: &|_| true,
            on_progress: &|_| {},
            workload: None,
            may_have_initial: false,
            has_initial: false,
            brief_sequential: false,
            consistency: Consistency::default(),
            transactions: None,
            long_excerpts: false,
        }
    }
}

/// Reads a history of operations or of transactions, and judges it.
pub(crate) fn judge_history(
    bytes: Cow<'_, [u8]>,
    options: &CheckOptions<'_>,
) -> Result<Examination, InvalidValue> {
    /// Reading takes about this part of the time.
    const READING: f64 = 0.7;
    let CheckOptions { model, initial, workload, transactions, on_progress, .. } = *options;
    let CheckOptions { consistency, long_excerpts, .. } = *options;
    let on_read =
        |done: usize, total: usize| on_progress(READING * done as f64 / total.max(1) as f64);
    let overrides = Overrides {
        model,
        initial,
        workload,
        transactions,
        on_progress: &on_read,
        ..Overrides::default()
    };
    let mut parsed = formats::read_any(bytes, overrides)?;
    let unread = match parsed.unread().take() {
        Some(unread) if unread.may_explain && !unread.is_cut => return Err(unread.error),
        unread => unread,
    };
    let mut examination = match parsed {
        Parsed::Operations(record) => judge_operations(record, options),
        Parsed::Transactions(history) => {
            let on_checked = |done| on_progress(READING + (1.0 - READING) * done);
            isolation::judgement(history, Request { consistency, long_excerpts }, &on_checked)
                .into()
        }
    };
    if let Some(unread) = unread {
        incomplete::account_for(&mut examination.judgement, unread, model, consistency)?;
    }
    on_progress(1.0);
    Ok(examination)
}

fn judge_operations(mut record: Record, options: &CheckOptions<'_>) -> Examination {
    let text = "No isolation level was checked: the history has no transactions.";
    if options.consistency.is_demanded() {
        record
            .notes
            .push(Note::not_judged(format!("{text} Leave out the level and the anomalies.")));
    } else if options.consistency != Consistency::default() {
        record.notes.push(Note::unchecked(text));
    }
    let checker = Checker { record: &record, options };
    let mut found = checker.check_all();
    checker.note_coverage(&mut found);
    let evidence = checker.evidence(&mut found);
    let verdict = found.verdict();
    let Found { linearizable, keys, sequential, sessions, work, mut notes, .. } = found;
    notes.append(&mut record.notes);
    notes.retain(|note| note.kind != NoteKind::Assumed || !record.operations.is_empty());
    let mut judgement = Judgement {
        version: 1,
        form: record.form,
        model: record.model.to_owned(),
        title: record.title,
        about: record.about,
        unit: record.unit,
        processes: record.processes,
        operations: record.operations,
        verdict,
        notes,
        linearizable,
        keys,
        sequential,
        sessions,
        work,
        transactions: None,
    };
    judgement.withdraw_passes();
    Examination { judgement, evidence, faults: record.context.faults }
}

fn queue_words(record: &Record, (held, gone): &(Arc<[i64]>, usize)) -> String {
    let values: Vec<String> = held.iter().map(|value| record.value(*value)).collect();
    match gone {
        _ if held.len() == *gone => "empty".to_owned(),
        0 => format!("[{}]", values.join(" ")),
        gone => format!("[{}] without {gone} of them", values.join(" ")),
    }
}

/// The verdicts on a history.
#[derive(Default)]
struct Found {
    linearizable: Option<Answer>,
    keys: Vec<KeyJudgement>,
    sequential: Option<SequentialJudgement>,
    sessions: Option<Vec<GuaranteeJudgement>>,
    work: WorkRecord,
    /// Whether the history is eventually consistent, if its model promises only that.
    eventual: Option<Answer>,
    notes: Vec<Note>,
    /// The excerpts for the first keys that are not linearizable.
    proofs: BTreeMap<String, Proof>,
    /// The description of an initial value that the checker has assumed.
    initial: Option<String>,
}

impl Found {
    fn verdict(&self) -> Answer {
        let sessions =
            self.sessions.as_ref().map(|all| match all.iter().any(|each| each.broken > 0) {
                true => Answer::No,
                false => Answer::Yes,
            });
        let is_judged = self.notes.iter().all(|note| note.kind != NoteKind::NotJudged);
        match self.eventual.or(self.linearizable).or(sessions) {
            Some(Answer::No) => Answer::No,
            Some(Answer::Yes) if is_judged => Answer::Yes,
            _ => Answer::Unknown,
        }
    }
}

/// Runs the checks on one history and explains their results.
struct Checker<'a> {
    record: &'a Record,
    options: &'a CheckOptions<'a>,
}

impl Checker<'_> {
    fn check_all(&self) -> Found {
        let record = self.record;
        let mut found = match (&record.calls, record.kind) {
            (_, Some(Kind::EventualCounter | Kind::EventualSet)) => return self.eventual(),
            (Calls::Registers(model, calls), _) => self.registers(*model, calls),
            (Calls::GrowOnly(model, calls), _) => {
                let words = |state: &Arc<[i64]>| {
                    let items: Vec<String> = state.iter().map(|item| record.value(*item)).collect();
                    match model {
                        GrowOnly::List => format!("[{}]", items.join(" ")),
                        GrowOnly::Set => format!("{{{}}}", items.join(" ")),
                    }
                };
                let mismatch = |blame: &Blame<_>| self.mismatch_in_read(*model, calls, blame);
                self.check_with(model, calls, words, &mismatch, &|_, _| true)
            }
            (Calls::Texts(calls), _) => self.check(&Calls::TEXT, calls, |text| format!("“{text}”")),
            (Calls::Locks(calls), _) => {
                self.check(&Calls::LOCK, calls, |lock| lock.words(&|client| self.name(*client)))
            }
            (Calls::Proposals(calls), _) => self.check(&Calls::PROPOSAL, calls, |decided| {
                decided.clone().unwrap_or("nothing".to_owned())
            }),
            (Calls::Fenced(calls), _) => {
                self.check(&Calls::FENCED, calls, |(token, held)| match held {
                    None => format!("token {token}"),
                    Some(held) => format!("{held}, token {token}"),
                })
            }
            (Calls::Permits(model, calls), _) => self.permits(*model, calls),
            (Calls::Echoes(calls), _) => {
                let mismatch = |_: &Blame<()>| Some("an echo must return what was sent".to_owned());
                self.check_with(&Echo, calls, |()| "an echo".to_owned(), &mismatch, &|_, _| true)
            }
            (Calls::Counters(calls), _) => self.check(&Calls::COUNTER, calls, i64::to_string),
            (Calls::Queues(model, calls), _) => self.queues(model, calls),
            (Calls::Ids(calls), _) => self.check(&Calls::IDS, calls, |_| "given out".to_owned()),
            (Calls::Bank(total, calls), _) => {
                let total = total.unwrap_or_default();
                let words = |_: &()| format!("{total} in all, with no account below 0");
                self.check(&Bank { total }, calls, words)
            }
            (Calls::Accesses(accesses), _) => self.accesses(accesses),
            (Calls::NoModel, _) => Found::default(),
        };
        if found.linearizable != Some(Answer::Yes) {
            found.notes.extend(self.eventual_hint());
        }
        found
    }

    fn name(&self, client: u32) -> String {
        self.record.processes.get(client as usize).map_or_else(|| client.to_string(), String::clone)
    }

    /// Checks registers. If the first response is wrong only for an empty register, and the test may have set an initial
    /// value, it checks again with the value of that response.
    fn registers(&self, model: KeyValue, calls: &History<KeyValue>) -> Found {
        let value =
            |value: &Option<i64>| value.map_or("nothing".to_owned(), |v| self.record.value(v));
        let found = self.check(&model, calls, value);
        let blamed = found.keys.iter().filter_map(|key| Some(key.blame.as_ref()?.operation));
        let mut first =
            blamed.filter(|place| self.options.may_have_initial && self.may_be_initial(*place));
        let initial = first.find_map(|place| {
            let Call { op, returned, .. } =
                &calls[self.record.places.binary_search(&place).ok()?];
            model.needs(op, &returned.as_ref()?.1)?
        });
        if initial.is_none() {
            return found;
        }
        let mut again = self.check(&KeyValue { initial }, calls, value);
        let initial = value(&initial);
        again.notes.push(match again.linearizable {
            Some(Answer::Yes) => Note::not_judged(format!(
                "The history is linearizable if a register starts with {initial}, but not if it starts empty. Jepsen does not record which is meant: set the initial value to {initial}, or to null."
            )),
            _ => Note::assumed(format!(
                "A register is taken to start with {initial}, as a first response says. If it starts empty, the history is not linearizable."
            )),
        });
        again.initial = Some(initial);
        if again.linearizable == Some(Answer::Yes) {
            (again.linearizable, again.sequential) = (Some(Answer::Unknown), None);
        }
        again
    }

    fn permits(&self, model: Permits, calls: &[Call<PermitCall, Granted>]) -> Found {
        let words = |state: &TokenState| {
            let held = state.held.words(&|client| self.name(*client));
            state.highest().map_or(held.clone(), |token| format!("{held} after token {token}"))
        };
        let mismatch = |blame: &Blame<_>| self.token_not_higher(model, calls, blame);
        self.check_with(&Tokens(model), calls, words, &mismatch, &|_, _| true)
    }

    fn check<M: Cuttable<Op: Sync, Outcome: Sync> + Sync>(
        &self,
        model: &M,
        calls: &History<M>,
        words: impl Fn(&M::State) -> String,
    ) -> Found {
        self.check_with(model, calls, words, &|_| None, &|_, _| true)
    }

    /// Like [`Checker::check`]. `mismatch` may replace the general explanation with one that is specific to the model.
    /// `is_proof` gets the calls of a key and the order that was found. If it refuses them, the verdict is unknown.
    fn check_with<M: Cuttable<Op: Sync, Outcome: Sync> + Sync>(
        &self,
        model: &M,
        calls: &History<M>,
        words: impl Fn(&M::State) -> String,
        mismatch: &dyn Fn(&Blame<M::State>) -> Option<String>,
        is_proof: &dyn Fn(&[usize], &[usize]) -> bool,
    ) -> Found {
        let CheckOptions { budget, go_on, .. } = *self.options;
        let (mut parts, work) = check_parts_on_all_cores(model, calls, budget.linear, go_on);
        for part in &mut parts {
            if matches!(&part.finding, Finding::Ordered(order) if !is_proof(&part.places, order)) {
                part.finding = Finding::Unknown;
            }
        }
        let is = |part: &PartVerdict<M::State>, which: Answer| answer(&part.finding) == which;
        let linearizable = if parts.iter().any(|part| is(part, Answer::No)) {
            Answer::No
        } else if parts.iter().any(|part| is(part, Answer::Unknown)) {
            Answer::Unknown
        } else {
            Answer::Yes
        };
        let orders: Option<Vec<_>> = parts.iter().map(|part| part.finding.order()).collect();
        let sequential = (!self.options.linearizable_only).then(|| {
            let effort = match self.options.brief_sequential && linearizable == Answer::No {
                true => brief_effort(calls.len(), work),
                false => u64::MAX,
            };
            let limits = (budget.sequential, effort);
            let (found, work) =
                check_sequential_within(model, calls, orders.as_deref(), limits, go_on);
            self.sequential(found, linearizable, work)
        });
        let proofs = parts.iter().filter_map(|part| {
            let Finding::Broken(blame) = &part.finding else { return None };
            let failed = blame.unwritten.as_ref().and_then(|unwritten| {
                self.failed_write(self.record.places[blame.operation], &words(&unwritten.state))
            });
            let excerpt =
                blame.among.first().and_then(|_| excerpt(model, calls, &part.places, blame));
            Some((part.part.clone(), Proof { excerpt, failed }))
        });
        Found {
            linearizable: Some(linearizable),
            proofs: proofs.take(KEYS_MAX).collect(),
            keys: parts.into_iter().map(|part| self.key(part, calls, &words, mismatch)).collect(),
            sequential,
            work: work.into(),
            ..Found::default()
        }
    }

    fn queues(&self, model: &Queue, calls: &History<Queue>) -> Found {
        let words = |state: &_| queue_words(self.record, state);
        let mismatch = |blame: &Blame<_>| {
            self.mismatch_in_queue(calls, blame).or_else(|| self.overtaken(*model, calls, blame))
        };
        let is_proof = |places: &[usize], order: &[usize]| {
            matches!(model, Queue::Unordered) || drains::is_proof(calls, places, order)
        };
        self.check_with(model, calls, words, &mismatch, &is_proof)
    }

    fn shown(&self, calls: impl IntoIterator<Item = usize>) -> Vec<usize> {
        let places = &self.record.places;
        calls.into_iter().map(|call| places[call]).collect()
    }

    fn key<S, O, R>(
        &self,
        part: PartVerdict<S>,
        calls: &[Call<O, R>],
        words: &impl Fn(&S) -> String,
        mismatch: &dyn Fn(&Blame<S>) -> Option<String>,
    ) -> KeyJudgement {
        let linearizable = Some(answer(&part.finding));
        let (order, blame) = match part.finding {
            Finding::Ordered(order) => (Some(self.shown(order)), None),
            Finding::Broken(blame) => {
                let mut states: Vec<String> = Vec::new();
                for state in blame.states.iter().map(words) {
                    // Different states can have the same description.
                    if !states.contains(&state) {
                        states.push(state);
                    }
                }
                let mut described = self.blame(&part.part, &blame, states, calls);
                if let Some(Unwritten { state, later }) = &blame.unwritten {
                    described.text = self.unwritten(described.operation, &words(state), *later);
                }
                let together = "each key has a valid order by itself, but no order of all keys keeps each process’s own order";
                let is_joint = blame.among.is_empty();
                if let Some(mismatch) =
                    is_joint.then(|| together.to_owned()).or_else(|| mismatch(&blame))
                {
                    let answer = self.describe(described.operation);
                    described.text = format!("No order explains that {answer}: {mismatch}.");
                }
                (None, Some(described))
            }
            Finding::Unknown => (None, None),
        };
        // An operation such as a drain is several calls.
        let mut operations = self.shown(part.places);
        operations.sort_unstable();
        operations.dedup();
        KeyJudgement { key: part.part, operations, linearizable, order, blame }
    }

    fn blame<S, O, R>(
        &self,
        key: &str,
        blame: &Blame<S>,
        states: Vec<String>,
        calls: &[Call<O, R>],
    ) -> BlameRecord {
        let blamed = &calls[blame.operation];
        let end = blamed.returned.as_ref().map(|(at, _)| *at);
        let overlaps = |place: &usize| {
            let call = &calls[*place];
            let before = call.returned.as_ref();
            let ended = before.is_some_and(|(at, _)| *at < blamed.called);
            *place != blame.operation && !ended && end.is_none_or(|end| call.called <= end)
        };
        let operation = self.record.places[blame.operation];
        let mut against = self.shown(blame.against.iter().copied());
        against.dedup();
        against.retain(|place| *place != operation);
        let text = self.why(key, operation, (&against, blame.needed), &states);
        BlameRecord {
            operation,
            shortest: blame.shortest,
            prefix: self.shown(blame.among.iter().copied()),
            order: self.shown(blame.order.iter().copied()),
            under_way: self.shown(blame.among.iter().copied().filter(overlaps)),
            against,
            states,
            text,
        }
    }

    fn sequential(
        &self,
        found: Sequential,
        linearizable: Answer,
        work: Work,
    ) -> SequentialJudgement {
        let (verdict, order, text) = match found {
            Sequential::Ordered(order) => {
                let text = match linearizable {
                    Answer::Yes => "Every linearizable history is also sequentially consistent.",
                    Answer::No => {
                        "One order explains all responses and keeps each process’s program order, but not real time. Without a clock, no process can notice that."
                    }
                    Answer::Unknown => {
                        "One order explains all responses and keeps each process’s program order. Whether one keeps real time too is not known."
                    }
                };
                (Answer::Yes, Some(self.shown(order)), text.to_owned())
            }
            Sequential::Broken(Some(part)) => {
                let text = format!(
                    "Even if real time is ignored, no valid order of the operations on {part} keeps each process’s program order."
                );
                (Answer::No, None, text)
            }
            Sequential::Broken(None) => {
                let text = "Each key by itself has a valid order that keeps each process’s program order, but no order of all keys together does.";
                (Answer::No, None, text.to_owned())
            }
            Sequential::Unknown => {
                let text = "The search for an order reached a limit.";
                (Answer::Unknown, None, text.to_owned())
            }
        };
        SequentialJudgement { verdict, order, text, work: work.into() }
    }
}

fn answer<S>(finding: &Finding<S>) -> Answer {
    match finding {
        Finding::Ordered(_) => Answer::Yes,
        Finding::Broken(_) => Answer::No,
        Finding::Unknown => Answer::Unknown,
    }
}

mod coverage;
mod eventual;
mod evidence;
mod excerpt_file;
mod guarantees;
mod mismatch;
mod sentences;
#[cfg(test)]
mod tests;
