//! The names of dependencies and anomalies.

use serde::{Deserialize, Serialize, Serializer};
use std::fmt;

/// Why one transaction comes before another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "TransactionDependency"))]
#[serde(rename_all = "lowercase")]
pub enum Dependency {
    /// The second wrote a later version than the first.
    Ww,
    /// The second read what the first wrote.
    Wr,
    /// The second wrote a later version than the first read.
    Rw,
    /// One process called the first and then the second.
    Process,
    /// The first ended before the second began.
    Realtime,
}

impl Dependency {
    pub(super) fn order(self) -> Order {
        match self {
            Dependency::Ww | Dependency::Wr | Dependency::Rw => Order::Any,
            Dependency::Process => Order::Process,
            Dependency::Realtime => Order::Realtime,
        }
    }
}

impl fmt::Display for Dependency {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.pad(match self {
            Dependency::Ww => "ww",
            Dependency::Wr => "wr",
            Dependency::Rw => "rw",
            Dependency::Process => "process",
            Dependency::Realtime => "realtime",
        })
    }
}

/// The order of transactions that a level respects, or that a cycle needs. Each includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Order {
    Any,
    Process,
    Realtime,
}

impl Order {
    pub(super) const ALL: [Order; 3] = [Order::Any, Order::Process, Order::Realtime];

    pub(super) fn dependency(self) -> Option<Dependency> {
        match self {
            Order::Any => None,
            Order::Process => Some(Dependency::Process),
            Order::Realtime => Some(Dependency::Realtime),
        }
    }
}

/// How the order of two versions is known. A level that trusts one source also trusts those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Source {
    /// A list shows the order, or the first version is the initial state.
    Observed,
    /// One transaction wrote the first version, and then read the second. These edges have a graph of their own.
    WriteThenRead,
    /// One transaction read the first version and wrote the second.
    ReadThenWrite,
    /// A transaction had the second version, although it read some key from the writer of the first.
    Snapshot,
    /// One process had the first version and later the second.
    Process,
    /// A transaction with the first version ended before one with the second began.
    Realtime,
}

impl Source {
    /// The sources that only registers need.
    pub(super) const INFERRED: [Source; 4] =
        [Source::ReadThenWrite, Source::Snapshot, Source::Process, Source::Realtime];
}

/// An anomaly without its suffix, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Class {
    GarbageRead,
    DuplicateElements,
    G0,
    G1a,
    G1b,
    G1c,
    DirtyUpdate,
    IncompatibleOrder,
    FutureRead,
    LostUpdate,
    Internal,
    GSingle,
    GNonadjacent,
    G2,
    CyclicVersions,
}

/// Each class with its formal and its common name.
const NAMES: [(Class, &str, &str); 15] = [
    (Class::GarbageRead, "garbage-read", "value that nobody wrote"),
    (Class::DuplicateElements, "duplicate-elements", "append applied twice"),
    (Class::G0, "G0", "write cycle"),
    (Class::G1a, "G1a", "dirty read"),
    (Class::G1b, "G1b", "intermediate read"),
    (Class::G1c, "G1c", "circular information flow"),
    (Class::DirtyUpdate, "dirty-update", "update of a failed write"),
    (Class::IncompatibleOrder, "incompatible-order", "conflicting orders of a list"),
    (Class::FutureRead, "future-read", "read of a later write"),
    (Class::LostUpdate, "lost-update", "lost update"),
    (Class::Internal, "internal", "inconsistent read"),
    (Class::GSingle, "G-single-item", "read skew"),
    (Class::GNonadjacent, "G-nonadjacent-item", "long fork"),
    (Class::G2, "G2-item", "write skew"),
    (Class::CyclicVersions, "cyclic-versions", "conflicting orders of a register"),
];

impl Class {
    /// The cycles of transactions, the worst first.
    pub(super) const CYCLES: [Class; 5] =
        [Class::G0, Class::G1c, Class::GSingle, Class::GNonadjacent, Class::G2];

    pub(super) fn is_cycle(self) -> bool {
        Class::CYCLES.contains(&self)
    }

    pub(super) fn common_name(self) -> &'static str {
        NAMES[self as usize].2
    }
}

/// A kind of anomaly. It is shown with Elle's name, such as `G-single-item-realtime`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(with = "String"))]
pub struct Anomaly {
    pub(super) order: Order,
    pub(super) class: Class,
}

impl Anomaly {
    pub(super) fn all() -> impl Iterator<Item = Anomaly> {
        let all = Order::ALL
            .into_iter()
            .flat_map(|order| NAMES.map(|(class, ..)| Anomaly { order, class }));
        all.filter(|it| it.order == Order::Any || it.class.is_cycle())
    }

    /// The name of a cycle with these edges. The last edge is next to the first.
    pub(super) fn of_cycle(edges: &[Dependency]) -> Anomaly {
        let is_rw = |index: usize| edges[index % edges.len()] == Dependency::Rw;
        let class = match (0..edges.len()).filter(|index| is_rw(*index)).count() {
            0 if edges.contains(&Dependency::Wr) => Class::G1c,
            0 => Class::G0,
            1 => Class::GSingle,
            _ if (0..edges.len()).any(|index| is_rw(index) && is_rw(index + 1)) => Class::G2,
            _ => Class::GNonadjacent,
        };
        Anomaly { order: edges.iter().map(|edge| edge.order()).max().unwrap_or(Order::Any), class }
    }

    /// Whether to forbid `other` is also to forbid this anomaly.
    pub(super) fn is_as_bad_as(self, other: Anomaly) -> bool {
        match (self.class, other.class) {
            (Class::DirtyUpdate | Class::IncompatibleOrder, Class::G1a)
            | (Class::FutureRead, Class::G1c)
            | (Class::LostUpdate, Class::G2) => true,
            (one, two) if one.is_cycle() && two.is_cycle() => {
                one <= two && self.order <= other.order
            }
            _ => self == other,
        }
    }

    /// Its bit in a set of anomalies.
    pub(super) fn bit(self) -> u64 {
        1 << (self.order as usize * NAMES.len() + self.class as usize)
    }
}

impl From<Class> for Anomaly {
    fn from(class: Class) -> Anomaly {
        Anomaly { order: Order::Any, class }
    }
}

impl fmt::Display for Anomaly {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(NAMES[self.class as usize].1)?;
        self.order.dependency().map_or(Ok(()), |suffix| write!(out, "-{suffix}"))
    }
}

impl Serialize for Anomaly {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
