//! Counts the cases of each anomaly, and keeps the smallest.

use crate::read::transactions::ValueId;
use crate::transactions::anomaly::{Anomaly, Class, Source};
use crate::transactions::graph::Pattern;
use crate::transactions::graph::shortest::Hop;
use crate::transactions::index::StepId;
use std::collections::BTreeMap;

/// How many cases of one kind are kept.
const KEPT_MAX: usize = 8;

/// One case of an anomaly.
#[derive(Clone, Debug)]
pub(crate) enum Case {
    Cycle {
        hops: Vec<Hop>,
        is_shortest: bool,
    },
    /// A read has a value that it must not have.
    Value {
        read: StepId,
        value: ValueId,
        flaw: Flaw,
    },
    /// Two reads of a list differ at a position.
    Diverging {
        reads: [StepId; 2],
        position: usize,
    },
    /// A read contradicts its transaction's steps from `since` on. `values` are where they differ.
    Internal {
        since: StepId,
        read: StepId,
        values: [Option<ValueId>; 2],
    },
    /// Two transactions read one version, and then wrote.
    LostUpdate {
        reads: [StepId; 2],
        writes: [StepId; 2],
    },
    /// These orders of a register's versions contradict each other, or put a version before the initial state.
    Versions(Vec<Inference>),
}

/// What is wrong with a value in a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Flaw {
    Unwritten,
    Failed,
    Intermediate,
    Future,
    Repeated,
    /// It is committed, and follows this element of a failed transaction.
    AfterFailed(ValueId),
    /// Its writer had appended this element first, but that does not stand before it.
    NotAfter(ValueId),
}

impl Flaw {
    pub(crate) fn class(self) -> Class {
        match self {
            Flaw::Unwritten => Class::GarbageRead,
            Flaw::Failed => Class::G1a,
            Flaw::Intermediate => Class::G1b,
            Flaw::Future => Class::FutureRead,
            Flaw::Repeated => Class::DuplicateElements,
            Flaw::AfterFailed(_) => Class::DirtyUpdate,
            Flaw::NotAfter(_) => Class::IncompatibleOrder,
        }
    }
}

/// Two steps on a register, which show that the value of the first is older than the value of the second.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Inference {
    pub source: Source,
    pub steps: [StepId; 2],
}

/// The cases of one anomaly.
#[derive(Debug, Default)]
pub(crate) struct Cases {
    pub count: usize,
    /// The smallest cases with their sizes, in ascending order.
    pub smallest: Vec<(usize, Case)>,
}

#[derive(Debug, Default)]
pub(crate) struct Findings {
    /// The cases by their anomaly, and by the last source that they need.
    pub cases: BTreeMap<(Anomaly, Source), Cases>,
    /// The searches for a `G-single-item` that reached their limit. Each such component has a `G-nonadjacent-item`.
    pub unfinished: Vec<Pattern>,
    /// Whether no read shows some committed append.
    pub has_unread_appends: bool,
}

impl Findings {
    pub(crate) fn add(
        &mut self,
        anomaly: impl Into<Anomaly>,
        source: Source,
        size: usize,
        case: Case,
    ) {
        let cases = self.cases.entry((anomaly.into(), source)).or_default();
        cases.count += 1;
        let rank = cases.smallest.partition_point(|(other, _)| *other <= size);
        cases.smallest.insert(rank, (size, case));
        cases.smallest.truncate(KEPT_MAX);
    }
}
