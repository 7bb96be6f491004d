//! The storage as a machine of its own, which clients reach without the lock service (Kleppmann,
//! *How to do distributed locking*, 2016). It knows neither locks nor leases.

use super::table::{LockTable, Step};
use super::{Fact, LockOp, LockOutput, Options};
use crate::base::{ClientId, Micros, RequestId};
use crate::protocol::machine::Answer;
use std::collections::BTreeMap;

/// The log index that the storage's facts carry. No entry has it.
pub(super) const NO_ENTRY: u64 = 0;

/// The state of the storage. All of it is on disk.
#[derive(Clone, Debug, Default)]
pub(super) struct Storage {
    /// Only its resources are used.
    pub table: LockTable,
    /// Each client's newest request, with its result.
    newest: BTreeMap<ClientId, (u64, LockOutput)>,
}

impl Storage {
    /// Whether an operation is for the storage, and not for the lock service.
    pub fn takes(op: &LockOp) -> bool {
        matches!(op, LockOp::Write(..) | LockOp::Read(_))
    }

    /// Executes a request at most once. Returns nothing if its client has sent a later one.
    pub fn execute(
        &mut self,
        options: &Options,
        id: RequestId,
        op: &LockOp,
    ) -> Option<(LockOutput, Vec<Fact>)> {
        if let Some((serial, output)) = self.newest.get(&id.client)
            && id.serial <= *serial
        {
            return (id.serial == *serial).then(|| (output.clone(), Vec::new()));
        }
        let mut step = Step::new(options, NO_ENTRY, Micros::ZERO);
        let Answer::Now(output) = self.table.execute(&mut step, id, op) else { return None };
        self.newest.insert(id.client, (id.serial, output.clone()));
        Some((output, step.facts))
    }

    pub fn weight(&self) -> usize {
        size_of::<Storage>() + self.newest.len() * 96
    }
}
