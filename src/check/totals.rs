//! Sequential specifications of counters, a bank and an id generator.

use super::model::Model;

/// Counters by key, from 0.
#[derive(Clone, Copy, Debug, Default)]
pub struct Counter;

/// An operation on a counter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CounterCall {
    /// Adds a number, which may be negative.
    Add(String, i64),
    /// Reads the sum.
    Read(String),
}

impl Model for Counter {
    type State = i64;
    type Op = CounterCall;
    /// The result of a [`CounterCall::Read`]. `None` for an add.
    type Outcome = Option<i64>;

    fn init(&self) -> i64 {
        0
    }

    fn step(&self, state: &i64, op: &CounterCall, outcome: Option<&Option<i64>>) -> Option<i64> {
        match (op, outcome) {
            (CounterCall::Add(_, value), _) => Some(state.wrapping_add(*value)),
            (CounterCall::Read(_), Some(Some(read))) if read != state => None,
            (CounterCall::Read(_), _) => Some(*state),
        }
    }

    fn is_read(&self, op: &CounterCall) -> bool {
        matches!(op, CounterCall::Read(_))
    }

    fn is_silent(&self, op: &CounterCall) -> bool {
        !self.is_read(op)
    }

    fn part<'a>(&self, op: &'a CounterCall) -> &'a str {
        match op {
            CounterCall::Add(key, _) | CounterCall::Read(key) => key,
        }
    }
}

/// Accounts with transfers between them. The model checks only what snapshot isolation guarantees: every read finds the
/// same total, and no negative balance.
#[derive(Clone, Copy, Debug)]
pub struct Bank {
    /// The sum of all balances.
    pub total: i128,
}

/// A read of all accounts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BankCall;

/// A summary of the balances in one read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Balances {
    /// Their sum.
    pub total: i128,
    /// The lowest balance.
    pub least: i64,
}

impl Bank {
    pub(super) const ACCOUNTS: &str = "the accounts";
}

impl Model for Bank {
    type State = ();
    type Op = BankCall;
    type Outcome = Balances;

    fn init(&self) {}

    fn step(&self, _state: &(), _op: &BankCall, outcome: Option<&Balances>) -> Option<()> {
        let fits = |read: &Balances| read.total == self.total && read.least >= 0;
        outcome.is_none_or(fits).then_some(())
    }

    fn is_read(&self, _op: &BankCall) -> bool {
        true
    }

    fn part<'a>(&self, _op: &'a BankCall) -> &'a str {
        Bank::ACCOUNTS
    }
}

/// A generator that never returns the same id twice.
#[derive(Clone, Copy, Debug, Default)]
pub struct UniqueIds;

/// An id that the generator returned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Issued {
    /// The key under which the id is checked. All unique ids may share one key.
    pub id: String,
    /// Whether the id occurs only once.
    pub once: bool,
}

impl Model for UniqueIds {
    /// Whether it was given out.
    type State = bool;
    type Op = Issued;
    type Outcome = ();

    fn init(&self) -> bool {
        false
    }

    fn step(&self, state: &bool, op: &Issued, _outcome: Option<&()>) -> Option<bool> {
        (op.once || !state).then_some(!op.once)
    }

    fn is_read(&self, _op: &Issued) -> bool {
        false
    }

    fn looks(&self, op: &Issued, _outcome: Option<&()>) -> bool {
        op.once
    }

    fn part<'a>(&self, op: &'a Issued) -> &'a str {
        &op.id
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sums_are_kept() {
        let add = CounterCall::Add("c".into(), -2);
        let read = CounterCall::Read("c".into());
        assert_eq!(Counter.step(&5, &add, Some(&None)), Some(3));
        assert_eq!(Counter.step(&3, &read, Some(&Some(3))), Some(3));
        assert_eq!(Counter.step(&3, &read, Some(&Some(5))), None);
        let bank = Bank { total: 10 };
        let read = |total, least| bank.step(&(), &BankCall, Some(&Balances { total, least }));
        assert!(read(10, 0).is_some() && read(9, 0).is_none() && read(10, -1).is_none());
    }

    #[test]
    fn an_id_is_given_out_once() {
        let issued = |once| Issued { id: "7".into(), once };
        assert_eq!(UniqueIds.step(&false, &issued(true), None), Some(false));
        assert_eq!(UniqueIds.step(&false, &issued(false), None), Some(true));
        assert_eq!(UniqueIds.step(&true, &issued(false), None), None);
    }
}
