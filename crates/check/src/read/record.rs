//! The internal representation of a history, the same for all input formats.

use super::notes::Note;
use super::unread::Unread;
use crate::model::bank::{Balances, BankCall};
use crate::model::consensus::Consensus;
use crate::model::counter::{Counter, CounterCall};
use crate::model::echo::EchoCall;
use crate::model::fenced_mutex::Granted;
use crate::model::fenced_resource::{Fenced, FencedCall, FencedResult};
use crate::model::fifo_lock::{FifoLock, LockCall};
use crate::model::grow_only::{GrowOnly, ListCall};
use crate::model::kind::Kind;
use crate::model::mutex::{PermitCall, Permits};
use crate::model::queue::{Queue, QueueCall};
use crate::model::register::{KeyValue, KvCall, KvResult};
use crate::model::text_store::{TextCall, TextStore};
use crate::model::unique_ids::{Issued, UniqueIds};
use crate::search::history::Call;
use crate::search::sessions::Access;
use serde::{Deserialize, Serialize, Serializer};
use serde_json::{Number, Value};
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;
use synod_types::Micros;

/// The format of an input file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryForm"))]
#[serde(rename_all = "snake_case")]
pub enum Form {
    /// The form of docs/reference/history.md.
    History,
    /// A run's report, or the operations of one.
    Report,
    /// A log of one register, as Jepsen writes it.
    RegisterLog,
    /// A store of strings, with one EDN map per line.
    TextLog,
    /// A log of anything else, as Jepsen writes it.
    Log,
    /// Invocations and completions as maps, in EDN or JSON.
    Operations,
}

/// The outcome of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryStatus"))]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// The client received a response.
    Ok,
    /// It had no effect.
    Fail,
    /// It may have taken effect at any time after its call, or never.
    Unknown,
}

/// An operation, prepared for display.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryOperation"))]
pub struct Shown {
    /// Its id, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// The client: an index into `processes`.
    pub process: usize,
    /// The key.
    pub key: String,
    /// A description of the operation.
    pub op: String,
    /// A description of the response.
    pub result: Option<String>,
    /// When it was called.
    #[cfg_attr(feature = "schemas", schemars(with = "f64"))]
    pub call: Moment,
    /// The time of the response or of the timeout, if known.
    #[serde(rename = "return")]
    #[cfg_attr(feature = "schemas", schemars(with = "Option<f64>"))]
    pub end: Option<Moment>,
    /// The outcome.
    pub status: Status,
}

impl Shown {
    /// The time of the return, or else of the call: "line 7", "at 12 ms".
    pub(crate) fn position_text(&self, unit: &str) -> String {
        let at = self.end.unwrap_or(self.call);
        match unit {
            "line" => format!("line {at}"),
            "" => format!("at {at}"),
            unit => format!("at {at} {unit}"),
        }
    }

    /// The name of the operation, without its arguments.
    pub(crate) fn verb(&self) -> &str {
        self.op.split(' ').next().unwrap_or_default()
    }

    /// Whether both operations have the same description.
    pub(crate) fn reads_as(&self, other: &Shown) -> bool {
        let words = [self, other].map(|it| (it.process, &it.key, &it.op, &it.result));
        words[0] == words[1]
    }
}

/// The operations as calls to a model.
#[derive(Clone, Debug)]
pub(crate) enum Calls {
    Registers(KeyValue, Vec<Call<KvCall, KvResult>>),
    Locks(Vec<Call<LockCall, bool>>),
    GrowOnly(GrowOnly, Vec<Call<ListCall, Option<Vec<i64>>>>),
    Texts(Vec<Call<TextCall, Option<String>>>),
    Proposals(Vec<Call<String, String>>),
    Fenced(Vec<Call<FencedCall, FencedResult>>),
    Permits(Permits, Vec<Call<PermitCall, Granted>>),
    /// The value that was sent, and the one that came back.
    Echoes(Vec<Call<EchoCall, i64>>),
    Counters(Vec<Call<CounterCall, Option<i64>>>),
    Queues(Queue, Vec<Call<QueueCall, Option<i64>>>),
    Ids(Vec<Call<Issued, ()>>),
    /// The total balance, which is given or comes from the first read, and all reads.
    Bank(Option<i128>, Vec<Call<BankCall, Balances>>),
    /// The responses of a store with siblings, which has no sequential model.
    Accesses(Vec<Access>),
    /// There is no model: replicas may give different responses.
    NoModel,
}

impl Calls {
    pub(crate) const LOCK: FifoLock = FifoLock;
    pub(crate) const TEXT: TextStore = TextStore;
    pub(crate) const PROPOSAL: Consensus = Consensus;
    pub(crate) const FENCED: Fenced = Fenced;
    pub(crate) const COUNTER: Counter = Counter;
    pub(crate) const IDS: UniqueIds = UniqueIds;

    /// The number of calls.
    pub(crate) fn count(&self) -> usize {
        match self {
            Calls::Registers(_, calls) => calls.len(),
            Calls::Locks(calls) => calls.len(),
            Calls::GrowOnly(_, calls) => calls.len(),
            Calls::Texts(calls) => calls.len(),
            Calls::Proposals(calls) => calls.len(),
            Calls::Fenced(calls) => calls.len(),
            Calls::Permits(_, calls) => calls.len(),
            Calls::Echoes(calls) => calls.len(),
            Calls::Counters(calls) => calls.len(),
            Calls::Queues(_, calls) => calls.len(),
            Calls::Ids(calls) => calls.len(),
            Calls::Bank(_, calls) => calls.len(),
            Calls::Accesses(accesses) => accesses.len(),
            Calls::NoModel => 0,
        }
    }
}

/// A history, ready to be checked and drawn.
#[derive(Clone, Debug)]
pub(crate) struct Record {
    pub form: Form,
    /// The name of the model.
    pub model: &'static str,
    /// The model, unless the history is a run's report.
    pub kind: Option<Kind>,
    pub title: Option<String>,
    pub about: Option<String>,
    /// The unit of times.
    pub unit: String,
    pub processes: Vec<String>,
    pub operations: Vec<Shown>,
    pub calls: Calls,
    /// For each call, its index in `operations`. Failed operations have no call.
    pub places: Vec<usize>,
    /// The descriptions of interned values. `None` if the calls hold the values themselves.
    pub values: Option<Vec<String>>,
    /// The JSON of each value that is no integer, with its index in `values`.
    pub originals: BTreeMap<String, u32>,
    /// The operations that are marked as final. `None` if the format has no such mark.
    pub finals: Option<Vec<usize>>,
    /// What the reader skipped or assumed.
    pub notes: Vec<Note>,
    pub unread: Option<Unread>,
    /// The initial value that the file or the user has given, or null.
    pub initial: Value,
    pub context: Context,
}

/// A time during which the test disturbed the system.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryFault"))]
pub struct Fault {
    /// The operation that started it, such as `start-partition`.
    pub name: String,
    /// The value of that operation, such as the nodes that it cut off. Empty if it has none.
    pub detail: String,
    /// When it began.
    #[cfg_attr(feature = "schemas", schemars(with = "f64"))]
    pub from: Moment,
    /// When it ended, if it did.
    #[cfg_attr(feature = "schemas", schemars(with = "Option<f64>"))]
    pub to: Option<Moment>,
    /// The part of that time in which the nemesis was neither starting nor ending it.
    #[serde(skip)]
    pub(crate) in_force: (Moment, Option<Moment>),
}

/// What a file says besides the operations. It explains a violation, but has no effect on the verdict.
#[derive(Clone, Debug, Default)]
pub(crate) struct Context {
    pub faults: Vec<Fault>,
    /// Each event of the nemesis: its time, its name and its line.
    pub steps: Vec<(Moment, String, usize)>,
    /// The line of each operation. Empty if the times are lines, or if the format has none.
    pub lines: Vec<u64>,
    /// The node of each operation, as an index into `node_names`. The list may end early.
    pub nodes: Vec<Option<u32>>,
    pub node_names: Vec<String>,
}

impl Record {
    /// Describes a value of a register or a collection.
    pub(crate) fn value(&self, value: i64) -> String {
        match &self.values {
            None => value.to_string(),
            Some(values) => {
                let known = usize::try_from(value).ok().and_then(|place| values.get(place));
                known.cloned().unwrap_or_default()
            }
        }
    }
}

/// A time from the input. Integers are exact, even nanoseconds since the Unix epoch.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Moment(Time);

/// Each time has the first of these forms that holds it exactly.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Time {
    Signed(i64),
    Unsigned(u64),
    Float(f64),
}

impl PartialOrd for Moment {
    fn partial_cmp(&self, other: &Moment) -> Option<Ordering> {
        Some(self.compare(*other))
    }
}

impl fmt::Display for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.whole() {
            Some(whole) => whole.fmt(f),
            None => self.as_f64().fmt(f),
        }
    }
}

/// In wasm a time becomes a float, because JavaScript numbers are floats.
impl Serialize for Moment {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let has_integers = !cfg!(target_arch = "wasm32");
        match self.0 {
            Time::Signed(whole) if has_integers => serializer.serialize_i64(whole),
            Time::Unsigned(whole) if has_integers => serializer.serialize_u64(whole),
            _ => serializer.serialize_f64(self.as_f64()),
        }
    }
}

impl Moment {
    #[inline]
    pub(crate) fn of(number: &Number) -> Moment {
        let float = || number.as_f64().unwrap_or_default();
        let whole = number.as_i128().or_else(|| (float().fract() == 0.0).then(|| float() as i128));
        Moment(match whole.map(|whole| (whole.try_into(), whole.try_into())) {
            Some((Ok(whole), _)) => Time::Signed(whole),
            Some((_, Ok(whole))) => Time::Unsigned(whole),
            _ => Time::Float(float()),
        })
    }

    #[inline]
    pub(crate) fn compare(self, other: Moment) -> Ordering {
        match (self.whole(), other.whole()) {
            (Some(one), Some(other)) => one.cmp(&other),
            // The largest integers round up to 2^64, which is a float.
            (one, two) => self.as_f64().total_cmp(&other.as_f64()).then(two.cmp(&one)),
        }
    }

    /// The time from an earlier moment to this one.
    pub(crate) fn since(self, earlier: Moment) -> f64 {
        match (self.whole(), earlier.whole()) {
            (Some(later), Some(earlier)) => (later - earlier) as f64,
            _ => self.as_f64() - earlier.as_f64(),
        }
    }

    fn whole(self) -> Option<i128> {
        match self.0 {
            Time::Signed(whole) => Some(whole.into()),
            Time::Unsigned(whole) => Some(whole.into()),
            Time::Float(_) => None,
        }
    }

    fn as_f64(self) -> f64 {
        match self.0 {
            Time::Signed(whole) => whole as f64,
            Time::Unsigned(whole) => whole as f64,
            Time::Float(float) => float,
        }
    }
}

/// Maps times to their ranks, because only their order matters.
#[derive(Clone, Debug)]
pub(crate) enum Ranks {
    /// All times, sorted.
    Of(Arc<[Moment]>),
    /// The times are already ranks.
    Given,
}

impl Ranks {
    pub(crate) fn of(mut moments: Vec<Moment>) -> Ranks {
        moments.sort_unstable_by(|one, other| one.compare(*other));
        moments.dedup();
        Ranks::Of(moments.into())
    }

    pub(crate) fn rank(&self, moment: Moment) -> Micros {
        Micros(match self {
            Ranks::Of(moments) => moments.partition_point(|known| *known < moment) as u64,
            Ranks::Given => moment.whole().unwrap_or_default() as u64,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn moments_of_any_size_keep_their_order() {
        let written = [
            "-1e300",
            "-1e299",
            "-1.5",
            "-1",
            "0",
            "0.25",
            "0.5",
            "9007199254740992",
            "9007199254740993",
            "18446744073709551615",
            "18446744073709551616",
            "1e299",
            "1e300",
        ];
        let moment = |text: &&str| Moment::of(&text.parse().expect("it is a number"));
        let moments: Vec<Moment> = written.iter().map(moment).collect();
        let ranks = Ranks::of(moments.iter().rev().copied().collect());
        let ranked: Vec<u64> = moments.iter().map(|it| ranks.rank(*it).0).collect();
        assert_eq!(ranked, (0..written.len() as u64).collect::<Vec<_>>());
        assert_eq!(moments[0].as_f64(), -1e300);
        assert_eq!(moments[12].as_f64(), 1e300);
    }
}
