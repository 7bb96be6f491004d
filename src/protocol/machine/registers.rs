//! The default state machine: named registers, each of which holds a whole number or nothing.

use super::traits::{Answer, NoFact, StateMachine, Step};
use crate::base::{ClientId, Display, Draws, Micros, RequestId, Schema, SerializeAs, schema};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// An operation on one register.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, Schema, Display)]
#[serde(rename_all = "snake_case")]
pub enum KvOp {
    /// Writes a value.
    #[display("put {_0} {_1}")]
    Put(Arc<str>, i64),
    /// Reads the value.
    #[display("get {_0}")]
    Get(Arc<str>),
    /// Writes the last value if the register holds the first (`null`: nothing).
    #[display("cas {_0} {} {_2}", KvOutput::Value(*_1))]
    Cas(Arc<str>, Option<i64>, i64),
    /// Empties the register.
    #[display("delete {_0}")]
    Delete(Arc<str>),
}

/// The output of an operation on a register.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Display, SerializeAs)]
pub enum KvOutput {
    /// The write or the deletion is done. In JSON `"ok"`.
    #[display("ok")]
    #[json("ok")]
    Ok,
    /// The value that a read has found. In JSON the number, or `null` for nothing.
    #[display(if _0.is_none(), "nothing")]
    #[display("{}", _0.unwrap_or_default())]
    #[json(_0)]
    Value(Option<i64>),
    /// Whether a compare-and-swap has found the expected value. In JSON a boolean.
    #[display("{}", if *_0 { "swapped" } else { "not swapped" })]
    #[json(_0)]
    Swapped(bool),
}

schema!(KvOutput as "KvOutput" {
    "description": "`\"ok\"` of a write; the value or null of a read; whether a \
                    compare-and-swap was done.",
    "anyOf": [{ "const": "ok" }, { "type": ["integer", "null"] }, { "type": "boolean" }]
});

/// Registers by name. A clone shares them until one of the two is changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Schema)]
#[serde(transparent)]
pub struct KvMachine {
    registers: Arc<BTreeMap<Arc<str>, i64>>,
}

impl KvMachine {
    /// The value of the register `key`.
    pub fn value(&self, key: &str) -> Option<i64> {
        self.registers.get(key).copied()
    }

    /// Executes an operation.
    pub fn carry_out(&mut self, op: &KvOp) -> KvOutput {
        match op {
            KvOp::Put(key, value) => self.set(key, *value),
            KvOp::Cas(key, expected, value) => {
                let fits = self.value(key) == *expected;
                if fits {
                    self.set(key, *value);
                }
                return KvOutput::Swapped(fits);
            }
            KvOp::Delete(key) => {
                if self.registers.contains_key(key) {
                    Arc::make_mut(&mut self.registers).remove(key);
                }
            }
            KvOp::Get(_) => return self.query(op),
        }
        KvOutput::Ok
    }

    fn set(&mut self, key: &Arc<str>, value: i64) {
        let registers = Arc::make_mut(&mut self.registers);
        match registers.get_mut(key) {
            Some(current) => *current = value,
            None => {
                registers.insert(Arc::clone(key), value);
            }
        }
    }
}

impl StateMachine for KvMachine {
    type Op = KvOp;
    type Output = KvOutput;
    type Options = ();
    type Fact = NoFact;
    type Watch = ();
    type Clocks = ();
    type Dials = ();
    type Memory = ();
    type Stamp = ();

    const MODEL: Option<&'static str> = Some("key_value");

    const WORKLOADS: &'static [&'static str] = &["register", "registers", "writes", "reads"];

    fn apply(
        &mut self,
        _step: &mut Step<'_, KvMachine>,
        _id: RequestId,
        op: &KvOp,
    ) -> Answer<KvOutput> {
        Answer::Now(self.carry_out(op))
    }

    fn is_read(op: &KvOp) -> bool {
        matches!(op, KvOp::Get(_))
    }

    fn query(&self, op: &KvOp) -> KvOutput {
        match op {
            KvOp::Get(key) => KvOutput::Value(self.value(key)),
            KvOp::Cas(key, expected, _) => KvOutput::Swapped(self.value(key) == *expected),
            KvOp::Put(..) | KvOp::Delete(_) => KvOutput::Ok,
        }
    }

    /// `register`: reads, writes and swaps of `x`; `registers`: the same for five names; `writes`:
    /// only writes; `reads`: nine reads for each write. No value is written twice, so a read shows
    /// which write it has seen.
    fn workload(workload: usize, (): &(), client: ClientId, n: u64, rng: &mut Draws) -> KvOp {
        const NAMES: [&str; 5] = ["x", "y", "z", "u", "v"];
        let name = match workload {
            1 => NAMES[rng.between(0, 4) as usize],
            _ => "x",
        };
        let key: Arc<str> = Arc::from(name);
        let fresh = fresh_value(client, n);
        let part = rng.between(0, 99);
        match (workload, part) {
            (2, _) | (3, 0..10) => KvOp::Put(key, fresh),
            (3, _) => KvOp::Get(key),
            (_, 0..45) => KvOp::Put(key, fresh),
            (_, 45..90) => KvOp::Get(key),
            // It expects a value that was probably written recently, so that some swaps succeed.
            (_, 90..95) => KvOp::Cas(key, None, fresh),
            _ => KvOp::Cas(key, Some(fresh - 1_000), fresh),
        }
    }

    fn dials(&self, (): &(), (): &(), _: Micros) {}

    fn stamp((): &(), _: Option<&KvOp>) {}

    fn weight(&self) -> usize {
        size_of::<Self>() + self.registers.len() * 48
    }
}

/// The number that a built-in client writes in its `n`-th operation. No other write has it.
pub(crate) fn fresh_value(client: ClientId, n: u64) -> i64 {
    (n as i64).saturating_mul(1_000).saturating_add(i64::from(client % 1_000) + 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn registers_hold_what_was_written() {
        let key: Arc<str> = "x".into();
        let mut kv = KvMachine::default();
        let mut outputs = Vec::new();
        for op in [
            KvOp::Get(key.clone()),
            KvOp::Cas(key.clone(), None, 1),
            KvOp::Cas(key.clone(), None, 2),
            KvOp::Put(key.clone(), 3),
            KvOp::Get(key.clone()),
            KvOp::Delete(key.clone()),
            KvOp::Get(key),
        ] {
            outputs.push(kv.carry_out(&op).to_string());
        }
        let expected = ["nothing", "swapped", "not swapped", "ok", "3", "ok", "nothing"];
        assert_eq!(outputs, expected);
    }

    #[test]
    fn the_json_of_operations_is_short() {
        let op: KvOp = serde_json::from_str(r#"{ "cas": ["x", null, 4] }"#).expect("an operation");
        assert_eq!(op.to_string(), "cas x nothing 4");
        assert!(serde_json::from_str::<KvOp>(r#"{ "put": ["x", 1.5] }"#).is_err());
    }

    #[test]
    fn a_clone_is_a_snapshot() {
        let mut kv = KvMachine::default();
        kv.carry_out(&KvOp::Put("x".into(), 1));
        let kept = kv.clone();
        kv.carry_out(&KvOp::Put("x".into(), 2));
        assert_eq!((kept.value("x"), kv.value("x")), (Some(1), Some(2)));
    }
}
