//! Infers the model of a history from its operations and responses.

use super::document::Kind;
use super::log::TRANSACTIONS;
use crate::base::InvalidValue;
use serde_json::Value;
use std::collections::BTreeSet;

/// The features of a history that identify its model.
#[derive(Debug, Default)]
pub(super) struct Signs<'a> {
    verbs: BTreeSet<&'a str>,
    /// A client wrote a value that is not a string.
    other_than_texts: bool,
    /// A client read a number, which may be written as a string.
    sums: bool,
    /// A client read an object, such as account balances.
    accounts: bool,
}

impl<'a> Signs<'a> {
    pub(super) fn of(verbs: BTreeSet<&'a str>) -> Signs<'a> {
        Signs { verbs, ..Signs::default() }
    }

    /// Records an operation with its argument and result.
    pub(super) fn see(&mut self, verb: &str, given: &Value, answer: &Value) {
        self.sums |= verb == "read" && (answer.is_number() || answer.is_string());
        self.accounts |= verb == "read" && answer.is_object();
        self.other_than_texts |= matches!(verb, "put" | "append") && !given.is_string();
    }

    fn only(&self, verbs: &[&str]) -> bool {
        self.verbs.iter().all(|verb| verbs.contains(verb))
    }
}

/// The first model that has all these operations.
///
/// # Errors
/// No model has all these operations.
pub(super) fn recognise(signs: &Signs<'_>) -> Result<Kind, InvalidValue> {
    let fits = |model| match model {
        Kind::CasRegister | Kind::AppendList => !signs.accounts || signs.verbs.contains("write"),
        Kind::TextStore => !signs.other_than_texts,
        Kind::Counter => signs.sums,
        Kind::Set => !signs.accounts,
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
        if signs.only(verbs) && fits(model) {
            return Ok(model);
        }
    }
    let asked: Vec<&str> = signs.verbs.iter().copied().collect();
    let found = format!("the operations {}", asked.join(", "));
    Err(InvalidValue::new("", found, KNOWN))
}

/// The name, the argument and the result of an operation.
pub(super) type Sign<'a> = (&'a str, &'a Value, &'a Value);

/// The index of the first operation that shares no model with the earlier ones, and the error for it.
pub(super) fn first_odd<'a>(all: impl Iterator<Item = Sign<'a>>) -> Option<(usize, InvalidValue)> {
    let mut signs = Signs::default();
    for (place, (verb, given, answer)) in all.enumerate() {
        let others: Vec<&str> =
            signs.verbs.iter().copied().filter(|other| *other != verb).collect();
        signs.verbs.insert(verb);
        signs.see(verb, given, answer);
        if verb == "txn" {
            return Some((place, InvalidValue::new("", "a transaction", TRANSACTIONS)));
        }
        if recognise(&signs).is_err() {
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

const KNOWN: &str = "those of one model: read, write and cas; get, put, append, delete and cas; join, enter, try and leave; \
    append and read; acquire and release; add and read; enqueue, dequeue and drain; generate; or transfer and read";
