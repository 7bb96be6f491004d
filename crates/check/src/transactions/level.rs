//! The isolation levels, and what each forbids.

use super::anomaly::{Anomaly, Class, Order, Source};
use serde::Serialize;
use std::fmt;
use std::str::FromStr;
use synod_types::InvalidValue;
use synod_types::words::joined;

/// An isolation level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "IsolationLevel"))]
#[serde(rename_all = "kebab-case")]
pub enum Level {
    /// Writes form no cycle.
    ReadUncommitted,
    /// Transactions also read only committed versions.
    ReadCommitted,
    /// Each transaction reads one snapshot, and two that write the same key do not overlap.
    SnapshotIsolation,
    /// Adya's level. Without predicates it forbids the same as `serializable`. PostgreSQL's level of this name is weaker.
    RepeatableRead,
    /// The transactions appear to run one after the other.
    Serializable,
    /// `read-uncommitted`, in the order of each process.
    StrongSessionReadUncommitted,
    /// `read-committed`, in the order of each process.
    StrongSessionReadCommitted,
    /// `snapshot-isolation`, in the order of each process.
    StrongSessionSnapshotIsolation,
    /// `serializable`, in the order of each process.
    StrongSessionSerializable,
    /// `read-uncommitted`, in the order of real time.
    StrongReadUncommitted,
    /// `read-committed`, in the order of real time.
    StrongReadCommitted,
    /// `snapshot-isolation`, in the order of real time.
    StrongSnapshotIsolation,
    /// `serializable`, in the order of real time.
    StrictSerializable,
}

impl Level {
    /// All levels. Each stands after the levels that it implies.
    pub const ALL: &[Level] = &[
        Level::ReadUncommitted,
        Level::ReadCommitted,
        Level::SnapshotIsolation,
        Level::RepeatableRead,
        Level::Serializable,
        Level::StrongSessionReadUncommitted,
        Level::StrongSessionReadCommitted,
        Level::StrongSessionSnapshotIsolation,
        Level::StrongSessionSerializable,
        Level::StrongReadUncommitted,
        Level::StrongReadCommitted,
        Level::StrongSnapshotIsolation,
        Level::StrictSerializable,
    ];

    /// Elle's name for the level.
    pub fn name(self) -> &'static str {
        match self {
            Level::ReadUncommitted => "read-uncommitted",
            Level::ReadCommitted => "read-committed",
            Level::SnapshotIsolation => "snapshot-isolation",
            Level::RepeatableRead => "repeatable-read",
            Level::Serializable => "serializable",
            Level::StrongSessionReadUncommitted => "strong-session-read-uncommitted",
            Level::StrongSessionReadCommitted => "strong-session-read-committed",
            Level::StrongSessionSnapshotIsolation => "strong-session-snapshot-isolation",
            Level::StrongSessionSerializable => "strong-session-serializable",
            Level::StrongReadUncommitted => "strong-read-uncommitted",
            Level::StrongReadCommitted => "strong-read-committed",
            Level::StrongSnapshotIsolation => "strong-snapshot-isolation",
            Level::StrictSerializable => "strict-serializable",
        }
    }

    /// The plain level, and the order that this level respects in addition.
    pub(super) fn parts(self) -> (Level, Order) {
        match self {
            Level::StrongSessionReadUncommitted => (Level::ReadUncommitted, Order::Process),
            Level::StrongSessionReadCommitted => (Level::ReadCommitted, Order::Process),
            Level::StrongSessionSnapshotIsolation => (Level::SnapshotIsolation, Order::Process),
            Level::StrongSessionSerializable => (Level::Serializable, Order::Process),
            Level::StrongReadUncommitted => (Level::ReadUncommitted, Order::Realtime),
            Level::StrongReadCommitted => (Level::ReadCommitted, Order::Realtime),
            Level::StrongSnapshotIsolation => (Level::SnapshotIsolation, Order::Realtime),
            Level::StrictSerializable => (Level::Serializable, Order::Realtime),
            plain => (plain, Order::Any),
        }
    }

    pub(super) fn implies(self, other: Level) -> bool {
        let ((plain, order), (other_plain, other_order)) = (self.parts(), other.parts());
        // Repeatable read allows phantoms, which snapshot isolation forbids.
        let are_apart = (plain, other_plain) == (Level::RepeatableRead, Level::SnapshotIsolation);
        plain as u8 >= other_plain as u8 && order >= other_order && !are_apart
    }

    /// Whether the level forbids an anomaly that was found with the help of `source`.
    pub(super) fn forbids(self, anomaly: Anomaly, source: Source) -> bool {
        use Class::*;
        let weakest = match anomaly.class {
            G0 | DuplicateElements | CyclicVersions | GarbageRead => Level::ReadUncommitted,
            G1a | G1b | G1c | DirtyUpdate | IncompatibleOrder | FutureRead => Level::ReadCommitted,
            Internal | LostUpdate | GSingle | GNonadjacent => Level::SnapshotIsolation,
            G2 => Level::RepeatableRead,
        };
        let (plain, order) = self.parts();
        plain as u8 >= weakest as u8 && order >= anomaly.order && self.trusts(source)
    }

    fn trusts(self, source: Source) -> bool {
        self.implies(match source {
            Source::Observed | Source::WriteThenRead => Level::ReadUncommitted,
            Source::ReadThenWrite => Level::ReadCommitted,
            Source::Snapshot if self == Level::RepeatableRead => self,
            Source::Snapshot => Level::SnapshotIsolation,
            Source::Process => Level::StrongSessionSnapshotIsolation,
            Source::Realtime => Level::StrongSnapshotIsolation,
        })
    }
}

impl fmt::Display for Level {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.pad(self.name())
    }
}

impl FromStr for Level {
    type Err = InvalidValue;

    fn from_str(text: &str) -> Result<Level, InvalidValue> {
        let name = normalised(text);
        let name = if name == "strong-serializable" { "strict-serializable" } else { &name };
        Level::ALL.iter().copied().find(|level| level.name() == name).ok_or_else(|| {
            let found = format!("the unsupported level `{}`", text.trim());
            InvalidValue::new("consistency", found, format!("one of {}", joined(Level::ALL, ", ")))
        })
    }
}

/// What a history of transactions must satisfy: one or more levels, perhaps with more or fewer anomalies than they forbid.
///
/// The default is `strict-serializable`. `parse` takes names of levels with commas between them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Consistency {
    /// A bit for each level.
    levels: u16,
    /// A bit for each anomaly that is forbidden in addition.
    anomalies: u64,
    /// A bit for each anomaly that is allowed in spite of the levels.
    allowed: u64,
    /// Whether the levels come from the command line of a stored test, and not from the caller.
    is_of_test: bool,
}

impl Consistency {
    /// Also forbids the anomalies with these names, which have commas between them. The name of a cycle includes the worse
    /// cycles. `G1` stands for `G1a`, `G1b` and `G1c`, and `-item` may be left out.
    ///
    /// # Errors
    /// A name is unknown.
    pub fn forbidding(mut self, names: &str) -> Result<Consistency, InvalidValue> {
        self.anomalies |= bits(&anomalies_named(names, "anomalies")?, Anomaly::is_as_bad_as);
        Ok(self)
    }

    /// Allows the anomalies with these names, whatever the levels say. The names are those of
    /// [`forbidding`](Self::forbidding). The name of a cycle includes the milder cycles, because it can hide them.
    ///
    /// # Errors
    /// A name is unknown.
    pub fn allowing(mut self, names: &str) -> Result<Consistency, InvalidValue> {
        self.allowed |= bits(&anomalies_named(names, "allow")?, |it, named| {
            it == named || named.class.is_cycle() && named.is_as_bad_as(it)
        });
        Ok(self)
    }

    /// The levels that the history must satisfy.
    pub fn levels(self) -> impl Iterator<Item = Level> {
        Level::ALL.iter().copied().filter(move |level| match self.levels {
            0 => *level == Level::StrictSerializable,
            levels => levels & (1 << *level as u8) != 0,
        })
    }

    /// Whether somebody chose the levels, so that they are not the default.
    pub(crate) fn names_levels(self) -> bool {
        self.levels != 0
    }

    /// Takes the levels of `other`, unless this names its own.
    pub(crate) fn or_levels_of(self, other: Consistency) -> Consistency {
        if self.names_levels() {
            self
        } else {
            Consistency { levels: other.levels, is_of_test: other.names_levels(), ..self }
        }
    }

    /// Whether the caller asks for a check of transactions. A test may name a level that its workload does not use.
    pub(crate) fn is_demanded(self) -> bool {
        self.names_levels() && !self.is_of_test || self.names_anomalies()
    }

    pub(super) fn names_anomalies(self) -> bool {
        self.anomalies != 0
    }

    pub(super) fn forbids(self, anomaly: Anomaly, source: Source) -> bool {
        let is_named = self.anomalies & anomaly.bit() != 0;
        let is_forbidden =
            |level: Level| level.forbids(anomaly, source) || is_named && level.trusts(source);
        self.allowed & anomaly.bit() == 0 && self.levels().any(is_forbidden)
    }
}

/// The anomalies in a list with commas. `option` is the path of the error.
fn anomalies_named(names: &str, option: &str) -> Result<Vec<Anomaly>, InvalidValue> {
    let short = |name: &str| normalised(name).replace("-item", "");
    let mut all = Vec::new();
    for given in names.split(',') {
        let mut name = short(given);
        if name == "g1" || name.starts_with("g1-") {
            all.extend([Class::G1a, Class::G1b].map(Anomaly::from));
            name = name.replace("g1", "g1c");
        }
        all.push(Anomaly::all().find(|it| short(&it.to_string()) == name).ok_or_else(|| {
            let found = format!("the unsupported anomaly `{}`", given.trim());
            InvalidValue::new(option, found, format!("one of {}", joined(Anomaly::all(), ", ")))
        })?);
    }
    Ok(all)
}

/// The set of the anomalies that one of the named ones includes.
fn bits(named: &[Anomaly], is_included: impl Fn(Anomaly, Anomaly) -> bool) -> u64 {
    let included = Anomaly::all().filter(|it| named.iter().any(|named| is_included(*it, *named)));
    included.map(Anomaly::bit).sum()
}

impl From<Level> for Consistency {
    fn from(level: Level) -> Consistency {
        Consistency { levels: 1 << level as u8, ..Consistency::default() }
    }
}

impl FromStr for Consistency {
    type Err = InvalidValue;

    fn from_str(names: &str) -> Result<Consistency, InvalidValue> {
        let mut all = Consistency::default();
        for name in names.split(',') {
            all.levels |= Consistency::from(name.parse::<Level>()?).levels;
        }
        Ok(all)
    }
}

/// `READ COMMITTED`, `read_committed` and `:read-committed` are the same name.
fn normalised(name: &str) -> String {
    name.trim().trim_start_matches(':').to_ascii_lowercase().replace(['_', ' '], "-")
}
