//! A judge that knows no graph. It tries each order of commits, and each snapshot for each transaction.

use crate::sloppy::{History, Step, Store, Transaction};

/// Whether some execution at the level with this name gives the history. Read uncommitted counts as read committed.
pub fn is_valid(history: &History, level: &str) -> bool {
    let waiting: Vec<&Transaction> = history.all.iter().filter(|it| it.ending != "fail").collect();
    Execution { history, level, committed: Vec::new(), stores: vec![Store::default()] }
        .can_finish(&waiting)
}

struct Execution<'a> {
    history: &'a History,
    level: &'a str,
    committed: Vec<&'a Transaction>,
    /// The store at the start, and after each commit.
    stores: Vec<Store>,
}

impl<'a> Execution<'a> {
    /// An `:info` need not commit.
    fn can_finish(&mut self, waiting: &[&'a Transaction]) -> bool {
        waiting.iter().all(|it| it.ending == "info")
            || (0..waiting.len()).any(|chosen| {
                let mut rest = waiting.to_vec();
                let next = rest.remove(chosen);
                if rest.iter().any(|other| self.must_precede(other, next)) || !self.can_commit(next)
                {
                    return false;
                }
                let mut store = self.stores[self.committed.len()].clone();
                writes(next).for_each(|(key, value)| self.history.write(&mut store[key], value));
                self.stores.push(store);
                self.committed.push(next);
                let can_finish = self.can_finish(&rest);
                self.stores.pop();
                self.committed.pop();
                can_finish
            })
    }

    fn must_precede(&self, one: &Transaction, other: &Transaction) -> bool {
        let is_ordered = match self.level.starts_with("strong-session") {
            true => one.process == other.process,
            false => self.level.starts_with("strong") || self.level.starts_with("strict"),
        };
        is_ordered && one.ending == "ok" && one.end < other.call
    }

    fn can_commit(&self, next: &Transaction) -> bool {
        if next.ending == "info" {
            return true;
        }
        let must_be_seen = |other: &&Transaction| {
            !self.level.ends_with("snapshot-isolation")
                || self.must_precede(other, next)
                || writes(other).any(|(key, _)| writes(next).any(|(own, _)| own == key))
        };
        let oldest = self.committed.iter().rposition(must_be_seen).map_or(0, |last| last + 1);
        self.stores[oldest..].iter().any(|snapshot| self.gives_reads(snapshot, next))
    }

    fn gives_reads(&self, snapshot: &Store, transaction: &Transaction) -> bool {
        let mut view = snapshot.clone();
        transaction.steps.iter().all(|step| match step {
            Step::Write(key, value) => {
                self.history.write(&mut view[*key], *value);
                true
            }
            Step::Read(key, list)
                if self.level.ends_with("committed") && view[*key] == snapshot[*key] =>
            {
                self.stores.iter().any(|store| store[*key] == *list)
            }
            Step::Read(key, list) => view[*key] == *list,
        })
    }
}

fn writes(transaction: &Transaction) -> impl Iterator<Item = (usize, u32)> {
    transaction.steps.iter().filter_map(|step| match *step {
        Step::Write(key, value) => Some((key, value)),
        Step::Read(..) => None,
    })
}
