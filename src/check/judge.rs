//! The checker's entry point: from a file to verdicts, orders and explanations.

use super::collections::{Growing, Queue};
use super::document::Kind;
use super::drains;
use super::encoding::text_of;
use super::formats;
use super::linear::{
    Blame, Call, Finding, GoOn, History, Limits, PartVerdict, Unwritten, Work, check_parts_while,
};
use super::model::Model;
use super::record::{Calls, Form, Record, Shown, Status};
use super::sequential::{Sequential, check_sequential_while};
use super::sessions::{Access, Breach, Guarantee, sessions};
use super::totals::Bank;
use crate::base::InvalidValue;
use serde::Serialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::Arc;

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
pub struct Terms<'a> {
    /// The type of the object. By default the history names it, or the checker infers it.
    pub model: Option<Kind>,
    /// The initial value of the object, or null.
    pub initial: &'a Value,
    /// Whether to skip the check for sequential consistency.
    pub linearizable_only: bool,
    /// The limits of the searches.
    pub budget: Budget,
    /// Called regularly with the work done so far. It returns false to stop all searches.
    pub go_on: GoOn<'a>,
}

impl Default for Terms<'_> {
    fn default() -> Self {
        Terms {
            model: None,
            initial: &Value::Null,
            linearizable_only: false,
            budget: Budget::default(),
            go_on: &|_| true,
        }
    }
}

/// The result of checking a history.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct Judgement {
    /// The format version: 1.
    pub version: u32,
    /// The format of the input.
    pub form: Form,
    /// The name of the model. With `nothing_promised` there is no verdict.
    pub model: String,
    /// The title of the history, if any.
    pub title: Option<String>,
    /// The description of the history, if any.
    pub about: Option<String>,
    /// The unit of times.
    pub unit: String,
    /// The names of the clients.
    pub processes: Vec<String>,
    /// The operations. All other fields refer to them by their index in this list.
    pub operations: Vec<Shown>,
    /// Whether the history is linearizable. Null if the system does not claim that.
    pub linearizable: Option<Answer>,
    /// Each key, in order of name.
    pub keys: Vec<KeyJudgement>,
    /// Whether the history is sequentially consistent. Null if `linearizable` is null, or if this check was skipped.
    pub sequential: Option<SequentialJudgement>,
    /// The four session guarantees, for a store that returns causal contexts.
    pub sessions: Option<Vec<GuaranteeJudgement>>,
    /// The search's work for linearizability.
    pub work: WorkRecord,
}

/// A verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[cfg_attr(not(target_arch = "wasm32"), schemars(rename = "HistoryAnswer"))]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// The property holds.
    Yes,
    /// The property is violated.
    No,
    /// The search reached a limit.
    Unknown,
}

/// The result for one key.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct KeyJudgement {
    /// The key.
    pub key: String,
    /// Its operations that can have had an effect, in the history's order.
    pub operations: Vec<usize>,
    /// Whether they are linearizable.
    pub linearizable: Option<Answer>,
    /// A valid order, if there is one. It may leave out operations without a response.
    pub order: Option<Vec<usize>>,
    /// The explanation, if there is no valid order.
    pub blame: Option<BlameRecord>,
}

/// The shortest prefix of a key's operations that is not linearizable, and the reason.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[cfg_attr(not(target_arch = "wasm32"), schemars(rename = "HistoryBlame"))]
pub struct BlameRecord {
    /// The operation whose return completes the prefix.
    pub operation: usize,
    /// Whether the prefix is known to be the shortest. False if the search for a shorter one reached a limit.
    pub shortest: bool,
    /// The operations that had begun by then.
    pub prefix: Vec<usize>,
    /// A valid order of the prefix without that return.
    pub order: Vec<usize>,
    /// The responses that conflict with the response of `operation`. Empty if no order of the updates explains that
    /// response.
    pub against: Vec<usize>,
    /// The operations that overlap `operation`.
    pub under_way: Vec<usize>,
    /// The possible states of the object during `operation`, as text. Empty if they do not explain the violation.
    pub states: Vec<String>,
    /// The explanation as text.
    pub text: String,
}

/// Whether a history is sequentially consistent.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct SequentialJudgement {
    /// The verdict.
    pub verdict: Answer,
    /// A valid order of all operations, if there is one.
    pub order: Option<Vec<usize>>,
    /// The explanation as text.
    pub text: String,
    /// The search's work.
    pub work: WorkRecord,
}

/// How often a session guarantee was kept.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct GuaranteeJudgement {
    /// Its name.
    pub name: String,
    /// How often it was kept.
    pub held: u64,
    /// How often it was violated.
    pub broken: u64,
    /// The first violations.
    pub breaches: Vec<BreachRecord>,
}

/// A violation of a session guarantee.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[cfg_attr(not(target_arch = "wasm32"), schemars(rename = "HistoryBreach"))]
pub struct BreachRecord {
    /// The read that shows it.
    pub operation: usize,
    /// The operations that the read conflicts with.
    pub against: Vec<usize>,
    /// The explanation as text.
    pub text: String,
}

/// The cost of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[cfg_attr(not(target_arch = "wasm32"), schemars(rename = "HistoryWork"))]
pub struct WorkRecord {
    /// Steps.
    pub steps: u64,
    /// The peak number of cached configurations.
    pub configurations: usize,
    /// The approximate peak size of the cache, in bytes.
    pub bytes: usize,
}

impl From<Work> for WorkRecord {
    fn from(work: Work) -> WorkRecord {
        let Work { steps, configurations, bytes } = work;
        WorkRecord { steps, configurations, bytes }
    }
}

/// Judges a history, in any of the forms of docs/HISTORY.md.
///
/// # Errors
/// The text is not a valid history. The error has the JSON path or the line, what was found, and what was expected.
pub fn judge_text(text: &str, budget: Budget) -> Result<Judgement, InvalidValue> {
    let terms = Terms { budget, ..Terms::default() };
    judge_file(text.as_bytes(), &terms)
}

/// Judges the history in a file of any form of docs/HISTORY.md.
///
/// # Errors
/// As [`judge_text`]; or the file is not in UTF-8 or UTF-16.
pub fn judge_file(bytes: &[u8], terms: &Terms<'_>) -> Result<Judgement, InvalidValue> {
    let text = text_of(bytes)?;
    let record = formats::read(&text, terms.model, terms.initial)?;
    drop(text);
    Ok(judge(record, terms))
}

fn judge(record: Record, terms: &Terms<'_>) -> Judgement {
    let checker = Checker { record: &record, terms };
    let value = |value: &Option<i64>| value.map_or("nothing".to_owned(), |v| record.value(v));
    let name = |client: &u32| match record.processes.get(*client as usize) {
        Some(name) => name.clone(),
        None => client.to_string(),
    };
    let found = match &record.calls {
        Calls::Registers(model, calls) => checker.check(model, calls, value),
        Calls::Growing(model, calls) => {
            let words = |state: &Arc<[i64]>| {
                let items: Vec<String> = state.iter().map(|item| record.value(*item)).collect();
                match model {
                    Growing::List => format!("[{}]", items.join(" ")),
                    Growing::Set => format!("{{{}}}", items.join(" ")),
                }
            };
            let mismatch = |blame: &Blame<_>| checker.mismatch_in_read(*model, calls, blame);
            checker.check_with(model, calls, words, &mismatch, &|_, _| true)
        }
        Calls::Texts(calls) => checker.check(&Calls::TEXT, calls, |text| format!("“{text}”")),
        Calls::Locks(calls) => checker.check(&Calls::LOCK, calls, |lock| lock.words(&name)),
        Calls::Proposals(calls) => checker.check(&Calls::PROPOSAL, calls, |decided| {
            decided.clone().unwrap_or("nothing".to_owned())
        }),
        Calls::Fenced(calls) => checker.check(&Calls::FENCED, calls, |(token, held)| match held {
            None => format!("token {token}"),
            Some(held) => format!("{held}, token {token}"),
        }),
        Calls::Permits(model, calls) => checker.check(model, calls, |held| held.words(&name)),
        Calls::Counters(calls) => checker.check(&Calls::COUNTER, calls, i64::to_string),
        Calls::Queues(model, calls) => checker.queues(model, calls),
        Calls::Ids(calls) => checker.check(&Calls::IDS, calls, |_| "given out".to_owned()),
        Calls::Bank(total, calls) => {
            let total = total.unwrap_or_default();
            let words = |_: &()| format!("{total} in all, with no account below 0");
            checker.check(&Bank { total }, calls, words)
        }
        Calls::Accesses(accesses) => checker.accesses(accesses),
        Calls::NoModel => Found::default(),
    };
    let Found { linearizable, keys, sequential, sessions, work } = found;
    Judgement {
        version: 1,
        form: record.form,
        model: record.model.to_owned(),
        title: record.title,
        about: record.about,
        unit: record.unit,
        processes: record.processes,
        operations: record.operations,
        linearizable,
        keys,
        sequential,
        sessions,
        work,
    }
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
}

/// Runs the checks on one history and explains their results.
struct Checker<'a> {
    record: &'a Record,
    terms: &'a Terms<'a>,
}

impl Checker<'_> {
    fn check<M: Model>(
        &self,
        model: &M,
        calls: &History<M>,
        words: impl Fn(&M::State) -> String,
    ) -> Found {
        self.check_with(model, calls, words, &|_| None, &|_, _| true)
    }

    /// Like [`Checker::check`]. `mismatch` may replace the general explanation with one that is specific to the model.
    /// `is_proof` gets the calls of a key and the order that was found. If it refuses them, the verdict is unknown.
    fn check_with<M: Model>(
        &self,
        model: &M,
        calls: &History<M>,
        words: impl Fn(&M::State) -> String,
        mismatch: &dyn Fn(&Blame<M::State>) -> Option<String>,
        is_proof: &dyn Fn(&[usize], &[usize]) -> bool,
    ) -> Found {
        let Terms { budget, go_on, .. } = *self.terms;
        let (mut parts, work) = check_parts_while(model, calls, budget.linear, go_on);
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
        let orders: Option<Vec<&[usize]>> = parts
            .iter()
            .map(|part| match &part.finding {
                Finding::Ordered(order) => Some(order.as_slice()),
                _ => None,
            })
            .collect();
        let sequential = (!self.terms.linearizable_only).then(|| {
            let limits = budget.sequential;
            let (found, work) =
                check_sequential_while(model, calls, orders.as_deref(), limits, go_on);
            self.sequential(found, linearizable, work)
        });
        Found {
            linearizable: Some(linearizable),
            keys: parts.into_iter().map(|part| self.key(part, calls, &words, mismatch)).collect(),
            sequential,
            sessions: None,
            work: work.into(),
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
                if let Some(mismatch) = mismatch(&blame) {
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

    /// Checks the session guarantees of a store with causal contexts, which has no sequential model.
    fn accesses(&self, accesses: &[Access]) -> Found {
        let mut keys: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (place, shown) in self.record.operations.iter().enumerate() {
            if shown.status != Status::Fail {
                keys.entry(&shown.key).or_default().push(place);
            }
        }
        let keys = keys.into_iter().map(|(key, operations)| KeyJudgement {
            key: key.to_owned(),
            operations,
            linearizable: None,
            order: None,
            blame: None,
        });
        let kept = sessions(accesses, self.terms.budget.linear);
        let guarantees = kept.map(|kept| {
            let each = Guarantee::ALL.into_iter().zip(kept);
            each.map(|(guarantee, kept)| GuaranteeJudgement {
                name: guarantee.name().to_owned(),
                held: kept.held,
                broken: kept.broken,
                breaches: kept
                    .breaches
                    .iter()
                    .map(|breach| self.breach(guarantee, breach))
                    .collect(),
            })
            .collect()
        });
        Found { keys: keys.collect(), sessions: guarantees, ..Found::default() }
    }

    fn breach(&self, guarantee: Guarantee, breach: &Breach) -> BreachRecord {
        let place = |access: usize| self.record.places[access];
        let (read, missed) = (place(breach.read), place(breach.missed));
        let write = breach.write.map(place);
        let places: Vec<usize> = [Some(read), Some(missed), write].into_iter().flatten().collect();
        let mut described = self.describe_each(&places).into_iter();
        let [reads, misses, wrote] = [(); 3].map(|()| described.next().unwrap_or_default());
        let text = match guarantee {
            Guarantee::ReadYourWrites => {
                format!("After {misses}, {reads}, which misses that write.")
            }
            Guarantee::MonotonicReads => {
                format!("After {misses}, {reads}, which misses a write that the earlier read saw.")
            }
            Guarantee::MonotonicWrites => {
                format!(
                    "After {misses}, {wrote}; but {reads}, which has the second write without the first before it."
                )
            }
            Guarantee::WritesFollowReads => {
                format!(
                    "After {misses}, {wrote}; but {reads}, which has the write without what its client had read before it."
                )
            }
        };
        BreachRecord {
            operation: read,
            against: [Some(missed), write].into_iter().flatten().collect(),
            text,
        }
    }
}

fn answer<S>(finding: &Finding<S>) -> Answer {
    match finding {
        Finding::Ordered(_) => Answer::Yes,
        Finding::Broken(_) => Answer::No,
        Finding::Unknown => Answer::Unknown,
    }
}

mod mismatch;
mod sentences;
#[cfg(test)]
mod tests;
