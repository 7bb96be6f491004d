//! Parses and validates Synod's own history format (docs/reference/history.md).

use super::bad_line::TRANSACTIONS;
use super::dates::Exponents;
use super::edn::Reader;
use super::entry::{Entry, PackedEntry};
use super::overrides::Overrides;
use super::parsed::Parsed;
use super::reading::Reading;
use super::record::{Form, Moment, Ranks, Record};
use super::transactions::{Workload, from_rows};
use crate::model::kind::Kind;
use serde::de::IntoDeserializer;
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use synod_types::{InvalidValue, unique};

/// The format version that this build reads.
pub const HISTORY_VERSION: u32 = 1;

/// The most operations that a history may have.
pub const OPERATIONS_MAX: usize = 1_000_000;

/// A history in Synod's own JSON format.
pub type Document = DocumentOf<Entry>;

/// A history of operations on one object.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "History"))]
#[serde(deny_unknown_fields)]
pub struct DocumentOf<E> {
    /// The format version: 1.
    pub version: u32,
    /// The type of the object.
    #[cfg_attr(feature = "schemas", schemars(with = "Subject"))]
    pub model: Kind,
    /// The initial value of each register (default: empty), the number of permits of a semaphore, or the total or the first balances of a bank.
    #[serde(default)]
    pub initial: Value,
    /// A title to display.
    #[serde(default)]
    pub title: Option<String>,
    /// A description to display.
    #[serde(default)]
    pub about: Option<String>,
    /// The unit of times, such as `ms`.
    #[serde(default)]
    pub unit: String,
    /// The operations.
    pub operations: Vec<E>,
}

/// A [`Document`] that needs less memory, and may have transactions.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PackedDocument {
    pub version: u32,
    pub model: Subject,
    #[serde(default, deserialize_with = "unique")]
    pub initial: Value,
    pub title: Option<String>,
    pub about: Option<String>,
    #[serde(default)]
    pub unit: String,
    pub operations: Vec<PackedEntry>,
}

/// What the field `model` names.
#[derive(Clone, Copy)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema), schemars(untagged, inline))]
pub(crate) enum Subject {
    Object(Kind),
    // Without a workload, the steps decide.
    Transactions(#[cfg_attr(feature = "schemas", schemars(with = "Workload"))] Option<Workload>),
}

impl Subject {
    /// The user's choice, if any.
    pub(crate) fn chosen(overrides: Overrides<'_>) -> Option<Subject> {
        let transactions = overrides.transactions.map(|it| Subject::Transactions(Some(it)));
        overrides.model.map(Subject::Object).or(transactions)
    }
}

impl<'de> Deserialize<'de> for Subject {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Subject, D::Error> {
        let name = String::deserialize(deserializer)?;
        match Workload::named(&name) {
            None => Kind::deserialize(name.into_deserializer()).map(Subject::Object),
            workload => Ok(Subject::Transactions(workload)),
        }
    }
}

/// Reads the text of a document.
pub(crate) fn read(text: &str, overrides: Overrides<'_>) -> Result<Parsed, InvalidValue> {
    let mut document: PackedDocument = InvalidValue::read_text(text)?;
    Exponents::refuse_in_json(text)?;
    if document.version != HISTORY_VERSION {
        let found = document.version.to_string();
        return Err(InvalidValue::new("version", found, HISTORY_VERSION.to_string()));
    }
    if !overrides.initial.is_null() {
        document.initial = overrides.initial.clone();
    }
    document.model = Subject::chosen(overrides).unwrap_or(document.model);
    history(document, &|| Reader::new(text, 1).lines_in("operations"), overrides)
}

/// Converts a document. `lines` finds the line of each operation.
pub(crate) fn history(
    document: PackedDocument,
    lines: &dyn Fn() -> Vec<u64>,
    overrides: Overrides<'_>,
) -> Result<Parsed, InvalidValue> {
    let transactions = match document.model {
        Subject::Object(model) => {
            return record(&document, model, overrides).map(Parsed::Operations);
        }
        Subject::Transactions(workload) => workload,
    };
    let builder = Overrides { initial: &document.initial, transactions, ..overrides }.builder();
    let builder = builder.ok_or_else(|| InvalidValue::new("", "transactions", TRANSACTIONS))?;
    let mut history = from_rows(&document.operations, &lines(), builder)?;
    (history.title, history.about) = (document.title, document.about);
    Ok(Parsed::Transactions(history))
}

/// Converts a document to a [`Record`].
fn record(
    document: &PackedDocument,
    model: Kind,
    overrides: Overrides<'_>,
) -> Result<Record, InvalidValue> {
    if document.operations.len() > OPERATIONS_MAX {
        let found = format!("{} of them", document.operations.len());
        let expected = format!("{OPERATIONS_MAX} at the most");
        return Err(InvalidValue::new("operations", found, expected));
    }
    let moments = document.operations.iter().map(|packed| &packed.entry);
    let moments = moments.flat_map(|entry| [Some(&entry.call), entry.end.as_ref()]);
    let ranks = Ranks::of(moments.flatten().map(Moment::of).collect());
    let overrides = Overrides { initial: &document.initial, ..overrides };
    let reading = Reading::all(model, overrides, ranks, |reading| {
        reading.reserve(document.operations.len());
        for (n, entry) in document.operations.iter().enumerate() {
            let at = |invalid: InvalidValue| invalid.under(&format!("operations[{n}]"));
            reading.take(n, &entry.unpacked()).map_err(at)?;
        }
        Ok(())
    })?;
    one_at_a_time(&document.operations, &reading)?;
    Ok(Record {
        title: document.title.clone(),
        about: document.about.clone(),
        ..reading.finish(Form::History, document.unit.clone())
    })
}

/// Checks that the operations of each process do not overlap.
fn one_at_a_time(entries: &[PackedEntry], reading: &Reading) -> Result<(), InvalidValue> {
    let moment = |n: usize| Moment::of(&entries[n].entry.call);
    let mut order: Vec<usize> = (0..entries.len()).collect();
    order.sort_by_key(|n| (reading.process(*n), reading.rank(moment(*n)), *n));
    for pair in order.windows(2) {
        let [one, next] = [pair[0], pair[1]];
        // A process may continue after a timeout, even if the time of the timeout is unknown.
        let Some(end) = entries[one].entry.end.as_ref().map(Moment::of) else {
            continue;
        };
        if reading.process(one) == reading.process(next) && moment(next) < end {
            let found = format!(
                "a call at {} by process {}, before operations[{one}] ends at {end}",
                moment(next),
                reading.process_name(next),
            );
            let path = format!("operations[{next}].call");
            return Err(InvalidValue::new(path, found, "one thing at a time"));
        }
    }
    Ok(())
}
