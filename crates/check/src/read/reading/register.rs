//! Converts the operations on registers and maps.

use super::{Descriptions, Reading, Timing, answer, boolean, field};
use crate::model::kind::Kind;
use crate::model::register::{KvCall, KvResult};
use crate::read::entry::Entry;
use crate::read::overrides::Overrides;
use crate::read::record::Calls;
use serde_json::Value;
use synod_types::InvalidValue;

impl Reading {
    /// Makes empty readings for pieces of the history, which other threads can fill. `None` if an operation of this
    /// model may depend on earlier ones, or if the names of processes still need a check.
    pub(crate) fn pieces(&self) -> Option<impl Fn(usize) -> Reading + Sync + use<>> {
        let (model, ranks, exact) = (self.model, self.ranks.clone(), self.exact);
        let piece = move |operations| {
            let empty = Reading::new(model, Overrides::default(), ranks.clone(), exact);
            let mut piece = empty.expect("registers need no initial value");
            piece.deferred = Some(Vec::with_capacity(operations));
            piece.reserve(operations);
            piece
        };
        (matches!(self.calls, Calls::Registers(..)) && !self.has_bad_bytes).then_some(piece)
    }

    /// Adds the operations of the next piece.
    pub(crate) fn append(&mut self, mut piece: Reading) {
        let numbers: Vec<i64> = piece.deferred.iter().flatten().map(|it| self.value(it)).collect();
        if let (Calls::Registers(_, all), Calls::Registers(_, calls)) =
            (&mut self.calls, &mut piece.calls)
        {
            for call in calls.iter_mut() {
                let (from, to) = match &mut call.op {
                    KvCall::Put(_, value) => (None, Some(value)),
                    KvCall::Cas(_, from, to) => (from.as_mut(), Some(to)),
                    KvCall::Get(_) | KvCall::Delete(_) => (None, None),
                };
                let read = match &mut call.returned {
                    Some((_, KvResult::Value(read))) => read.as_mut(),
                    _ => None,
                };
                [from, to, read].into_iter().flatten().for_each(|it| *it = numbers[*it as usize]);
            }
            all.append(calls);
        }
        self.operations.append(&mut piece.operations);
        self.places.append(&mut piece.places);
        self.denied.append(&piece.denied);
        self.denials.append(&piece.denials);
    }

    pub(super) fn register(
        &mut self,
        entry: &Entry,
        key: &str,
        timing: Timing,
    ) -> Result<Descriptions, InvalidValue> {
        let key = || key.to_owned();
        let completed = timing.returned.is_some();
        let (op, words, result) = match (entry.op.as_str(), self.model) {
            ("read", Kind::Register | Kind::CasRegister) | ("get", Kind::Map) => {
                let read = answer(entry, completed)?;
                let read = read.map(|read| self.optional_value(read));
                (KvCall::Get(key()), entry.op.clone(), read.map(KvResult::Value))
            }
            ("write", Kind::Register | Kind::CasRegister) | ("put", Kind::Map) => {
                let value = field("value", &entry.value)?;
                let words = format!("{} {}", entry.op, self.words(value));
                let op = match self.optional_value(value) {
                    Some(number) => KvCall::Put(key(), number),
                    None => KvCall::Delete(key()),
                };
                (op, words, completed.then_some(KvResult::Ok))
            }
            ("delete", Kind::Map) => {
                let done = completed.then_some(KvResult::Ok);
                (KvCall::Delete(key()), "delete".to_owned(), done)
            }
            ("cas", Kind::CasRegister | Kind::Map) => {
                let (from, to) = (field("from", &entry.from)?, field("to", &entry.to)?);
                if to.is_null() {
                    return Err(InvalidValue::new("to", "null", "a value"));
                }
                let words = format!("cas {} to {}", self.words(from), self.words(to));
                let op = KvCall::Cas(key(), self.optional_value(from), self.value(to));
                let swapped = answer(entry, completed)?.map(boolean).transpose()?;
                (op, words, swapped.map(KvResult::Swapped))
            }
            _ => return self.unknown_op(entry),
        };
        let response = result.map(|result| match result {
            KvResult::Ok => "ok".to_owned(),
            KvResult::Value(_) => self.words(entry.result.as_ref().unwrap_or(&Value::Null)),
            KvResult::Swapped(true) => "swapped".to_owned(),
            KvResult::Swapped(false) => "not swapped".to_owned(),
        });
        if let (Calls::Registers(_, calls), true) = (&mut self.calls, timing.counts) {
            calls.push(timing.call(op, result));
        }
        Ok((words, response))
    }
}
