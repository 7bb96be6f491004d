//! A position of the key-value store: the versions of one key at each replica, and R.

use crate::base::words::joined;
use crate::position::error::PositionError;
use crate::position::limits::{NODES_MAX, VERSIONS_MAX, WRITERS_MAX, check_nodes, check_word};
use crate::position::names::{Names, write_readable};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fmt::{self, Write as _};

/// The replicas of one key. It is within the [limits](crate::position::limits). Its vectors need not come from a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Unchecked")]
pub struct Position {
    pub(crate) names: Names,
    /// The number of replicas that a read merges.
    pub(crate) r: usize,
    pub(crate) replicas: Vec<Vec<Version>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Unchecked {
    #[serde(default)]
    names: Names,
    r: usize,
    replicas: Vec<Vec<Version>>,
}

/// A version, which stands for a set of writes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Version {
    /// The same name is the same version.
    pub name: String,
    /// For each writer, the number of its first writes that the version stands for.
    pub vector: Vec<(String, u32)>,
    /// One more write: a writer, and the number of the write.
    pub dot: Option<(String, u32)>,
}

/// A writer, and the number of one of its writes.
pub(super) type Write<'a> = (&'a str, u32);

impl Position {
    pub(crate) fn named(
        mut names: Names,
        r: usize,
        replicas: Vec<Vec<Version>>,
    ) -> Result<Position, PositionError> {
        check_nodes(&mut names, replicas.len(), 1..=NODES_MAX)?;
        let mut known = Vec::new();
        for (node, versions) in replicas.iter().enumerate() {
            check_replica(versions, &mut known).map_err(|it| PositionError::at_node(node, it))?;
        }
        if !(1..=replicas.len()).contains(&r) {
            let cause = format!(
                "R is {r}. It must be from 1 to the number of replicas, {}.",
                replicas.len()
            );
            return Err(PositionError::new(cause));
        }
        Ok(Position { names, r, replicas })
    }

    /// The names of the replicas.
    pub fn names(&self) -> &Names {
        &self.names
    }

    /// The number of replicas that a read merges.
    pub fn r(&self) -> usize {
        self.r
    }

    /// The versions at each replica.
    pub fn replicas(&self) -> &[Vec<Version>] {
        &self.replicas
    }
}

/// Checks the versions of a replica, and adds the new ones to `known`.
fn check_replica<'a>(versions: &'a [Version], known: &mut Vec<&'a Version>) -> Result<(), String> {
    for (at, version) in versions.iter().enumerate() {
        version.check()?;
        let name = &version.name;
        if versions[..at].iter().any(|other| other.name == *name) {
            return Err(format!("This replica has {name} twice."));
        }
        match known.iter().find(|other| other.name == *name) {
            Some(other) if other.has_same_writes(version) => {}
            Some(other) => {
                return Err(format!(
                    "“{version}” differs from “{other}”. The same name is the same version."
                ));
            }
            None => known.push(version),
        }
        if known.len() > VERSIONS_MAX {
            return Err(format!("A position has at most {VERSIONS_MAX} versions."));
        }
        if known.iter().flat_map(|it| it.writers()).collect::<BTreeSet<_>>().len() > WRITERS_MAX {
            return Err(format!("The vectors have more than {WRITERS_MAX} writers."));
        }
    }
    Ok(())
}

impl Version {
    /// Whether it stands for all writes of `other`, and for more.
    pub fn replaces(&self, other: &Version) -> bool {
        self.has_writes_of(other) && !other.has_writes_of(self)
    }

    pub(in crate::position) fn has_same_writes(&self, other: &Version) -> bool {
        self.has_writes_of(other) && other.has_writes_of(self)
    }

    /// The last write of `other` that this version does not stand for, of the first writer that has one.
    pub(super) fn lacks<'a>(&self, other: &'a Version) -> Option<Write<'a>> {
        let in_vector = other.vector.iter().flat_map(|(writer, counter)| {
            // If the last write is this version's dot, the write before it can still be missing.
            [*counter, counter.saturating_sub(1)].map(|number| (writer.as_str(), number))
        });
        let dot = other.dot.iter().map(|(writer, number)| (writer.as_str(), *number));
        dot.chain(in_vector).find(|write| !self.stands_for(*write))
    }

    /// The entry of a writer in the vector. It is 0 if there is none.
    pub(super) fn counter(&self, writer: &str) -> u32 {
        self.vector.iter().find(|(it, _)| it == writer).map_or(0, |(_, counter)| *counter)
    }

    pub(super) fn has_dot(&self, (writer, number): Write) -> bool {
        self.dot.as_ref().is_some_and(|dot| dot.0 == writer && dot.1 == number)
    }

    fn stands_for(&self, write: Write) -> bool {
        write.1 <= self.counter(write.0) || self.has_dot(write)
    }

    fn has_writes_of(&self, other: &Version) -> bool {
        self.lacks(other).is_none()
    }

    fn writers(&self) -> impl Iterator<Item = &str> {
        self.vector.iter().chain(&self.dot).map(|(writer, _)| writer.as_str())
    }

    fn check(&self) -> Result<(), String> {
        let name = &self.name;
        check_word(name, "version's name")?;
        self.writers().try_for_each(|writer| check_word(writer, "writer"))?;
        let mut seen = BTreeSet::new();
        if let Some((writer, _)) = self.vector.iter().find(|(writer, _)| !seen.insert(writer)) {
            return Err(format!("The vector of {name} has {writer} twice."));
        }
        match self.dot {
            Some((_, 0)) => Err(format!("The dot of {name} is 0, and writes count from 1.")),
            _ => Ok(()),
        }
    }
}

impl TryFrom<Unchecked> for Position {
    type Error = PositionError;

    fn try_from(Unchecked { names, r, replicas }: Unchecked) -> Result<Position, PositionError> {
        Position::named(names, r, replicas)
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let entries = self.vector.iter().map(|(writer, counter)| format!("{writer}:{counter}"));
        write!(f, "{} {{{}}}", self.name, joined(entries, " "))?;
        self.dot.iter().try_for_each(|(writer, number)| write!(f, " + {writer}:{number}"))
    }
}

/// Writes the text that reads back as this position.
impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = String::new();
        writeln!(text, "R = {}", self.r)?;
        for (node, versions) in self.replicas.iter().enumerate() {
            let versions =
                if versions.is_empty() { "-".to_owned() } else { joined(versions, "; ") };
            writeln!(text, "{}{versions}", self.names.label(node))?;
        }
        write_readable(f, self, &text)
    }
}
