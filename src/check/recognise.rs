//! Infers the model of a history from its operations and responses.

use super::document::Kind;
use super::log::TRANSACTIONS;
use crate::base::InvalidValue;
use serde_json::Value;
use std::collections::BTreeSet;

/// The features of a history that identify its model.
#[derive(Debug, Default)]
pub(super) struct Features<'a> {
    verbs: BTreeSet<&'a str>,
    /// A client wrote or read a value that is not a string.
    other_than_texts: bool,
    /// A client read a number, which may be written as a string.
    sums: bool,
    /// A client read an object, such as account balances.
    accounts: bool,
}

impl<'a> Features<'a> {
    pub(super) fn of(verbs: BTreeSet<&'a str>) -> Features<'a> {
        Features { verbs, ..Features::default() }
    }

    /// Records an operation with its argument and result.
    pub(super) fn see(&mut self, verb: &str, given: &Value, answer: &Value) {
        self.sums |= verb == "read" && (answer.is_number() || answer.is_string());
        self.accounts |= verb == "read" && answer.is_object();
        self.other_than_texts |= matches!(verb, "put" | "append") && !given.is_string();
        self.other_than_texts |= verb == "get" && !answer.is_string() && !answer.is_null();
    }

    fn only(&self, verbs: &[&str]) -> bool {
        self.verbs.iter().all(|verb| verbs.contains(verb))
    }
}

/// The first model that has all these operations.
///
/// # Errors
/// No model has all these operations.
pub(super) fn recognise(features: &Features<'_>) -> Result<Kind, InvalidValue> {
    let fits = |model| match model {
        Kind::CasRegister | Kind::AppendList => {
            !features.accounts || features.verbs.contains("write")
        }
        Kind::TextStore => !features.other_than_texts,
        Kind::Counter => features.sums,
        Kind::Set => !features.accounts,
        _ => true,
    };
    for (verbs, model) in [
        (&["read", "write", "cas"][..], Kind::CasRegister),
        (&["get", "put", "append"], Kind::TextStore),
        (&["get", "put", "delete", "cas"], Kind::Map),
        (&["join", "enter", "try", "leave"], Kind::FifoLock),
        (&["append", "read"], Kind::AppendList),
        (&["acquire", "release"], Kind::Mutex),
        (&["add", "read"], Kind::Counter),
        (&["add", "broadcast", "read"], Kind::Set),
        (&["enqueue", "dequeue", "drain"], Kind::Queue),
        (&["generate"], Kind::UniqueIds),
        (&["transfer", "read"], Kind::Bank),
    ] {
        if features.only(verbs) && fits(model) {
            return Ok(model);
        }
    }
    let asked: Vec<&str> = features.verbs.iter().copied().collect();
    let found = format!("the operations {}", asked.join(", "));
    Err(InvalidValue::new("", found, KNOWN))
}

/// The name, the argument and the result of an operation.
pub(super) type Sample<'a> = (&'a str, &'a Value, &'a Value);

/// The index of the first operation that shares no model with the earlier ones, and the error for it.
pub(super) fn first_mismatch<'a>(
    all: impl Iterator<Item = Sample<'a>>,
) -> Option<(usize, InvalidValue)> {
    let mut features = Features::default();
    for (place, (verb, given, answer)) in all.enumerate() {
        let others: Vec<&str> =
            features.verbs.iter().copied().filter(|other| *other != verb).collect();
        features.verbs.insert(verb);
        features.see(verb, given, answer);
        if verb == "txn" {
            return Some((place, InvalidValue::new("", "a transaction", TRANSACTIONS)));
        }
        if recognise(&features).is_err() {
            let beside = match others.is_empty() {
                true => String::new(),
                false => format!(" beside {}", others.join(", ")),
            };
            let found = format!("the operation `{verb}`{beside}");
            return Some((place, InvalidValue::new("", found, KNOWN)));
        }
    }
    None
}

const KNOWN: &str = "the operations of one model: read, write and cas; get, put, append, delete and cas; join, enter, try and leave; \
    append and read; acquire and release; add and read; enqueue, dequeue and drain; generate; or transfer and read";
