//! The answers about a position of the key-value store.

use super::compare::explain;
use super::position::{Position, Version};
use crate::base::words::{joined, listed};
use crate::position::answer::{Answers, Cell, Finding, Headline, Reason};
use crate::position::question::Question;
use serde::Serialize;
use std::collections::BTreeMap;

/// What a sync and a read do with the versions. Versions are in the order of their names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Future {
    /// The pairs of versions in which neither replaces the other.
    pub concurrent: Vec<[String; 2]>,
    /// The pairs in which the first version replaces the second.
    pub replaces: Vec<[String; 2]>,
    /// The versions that are left when all replicas have synced.
    pub survive: Vec<String>,
    /// The sets of versions that one read can return.
    pub reads: Vec<Vec<String>>,
}

/// For each result of a read, the sets of replicas that give it.
type Reads = BTreeMap<Vec<String>, Vec<Vec<usize>>>;

impl Position {
    /// Compares the versions, and tries every sync and read.
    pub fn future(&self) -> Answers<Future> {
        let versions = self.versions_at(0..self.replicas.len());
        let later = |at: usize| versions[at + 1..].iter().copied();
        let pairs: Vec<[&Version; 2]> = versions
            .iter()
            .enumerate()
            .flat_map(|(at, a)| later(at).map(move |b| [*a, b]))
            .collect();
        let ordered = pairs.iter().flat_map(|[a, b]| [[*a, *b], [*b, *a]]);
        let reads = self.reads();
        let summary = Future {
            concurrent: pairs.iter().copied().filter(are_concurrent).map(names_of).collect(),
            replaces: ordered.filter(|[a, b]| a.replaces(b)).map(names_of).collect(),
            survive: merged(&versions),
            reads: reads.keys().cloned().collect(),
        };
        let findings: Vec<Finding> = (pairs.iter().map(|pair| self.compare(*pair)))
            .chain(versions.iter().map(|version| self.survival(version, &versions)))
            .chain(reads.iter().map(|(result, sets)| self.read(result, sets, &summary.survive)))
            .collect();
        let headline = Some(self.headline(&summary, &findings));
        Answers { summary, headline, findings }
    }

    /// The distinct versions at some replicas, in the order of their names.
    fn versions_at(&self, nodes: impl IntoIterator<Item = usize>) -> Vec<&Version> {
        let mut versions: Vec<&Version> =
            nodes.into_iter().flat_map(|node| &self.replicas[node]).collect();
        versions.sort_by_key(|version| &version.name);
        versions.dedup_by_key(|version| &version.name);
        versions
    }

    fn reads(&self) -> Reads {
        let count = self.replicas.len();
        let mut reads = Reads::new();
        for set in (0_u32..1 << count).filter(|set| set.count_ones() as usize == self.r) {
            let nodes: Vec<usize> = (0..count).filter(|node| set >> node & 1 == 1).collect();
            reads.entry(merged(&self.versions_at(nodes.clone()))).or_default().push(nodes);
        }
        reads
    }

    /// The copies of the named versions at some replicas.
    fn cells(&self, names: &[String], nodes: impl IntoIterator<Item = usize>) -> Vec<Cell> {
        let at = |node: usize| {
            let named = self.replicas[node].iter().filter(|version| names.contains(&version.name));
            named.map(move |version| Cell::Version { node, name: version.name.clone() })
        };
        nodes.into_iter().flat_map(at).collect()
    }

    fn compare(&self, pair: [&Version; 2]) -> Finding {
        let versions = names_of(pair);
        let cells = self.cells(&versions, 0..self.replicas.len());
        let brief = match pair {
            [newer, older] | [older, newer] if newer.replaces(older) => {
                format!("{} replaces {}", newer.name, older.name)
            }
            _ => "concurrent".to_owned(),
        };
        let reason = Reason::new(explain(pair[0], pair[1])).brief(brief).cells(cells);
        Finding::new(&self.names, Question::Concurrent { versions }, are_concurrent(&pair), reason)
    }

    fn survival(&self, version: &Version, all: &[&Version]) -> Finding {
        let name = &version.name;
        let heir = all.iter().find(|other| other.replaces(version) && survives(other, all));
        let (reason, shown) = match heir {
            Some(heir) => {
                let reason =
                    Reason::new(explain(heir, version)).brief(format!("replaced by {}", heir.name));
                (reason, vec![name.clone(), heir.name.clone()])
            }
            None => (
                Reason::new(format!("No version replaces {name}.")).brief("survives"),
                vec![name.clone()],
            ),
        };
        let reason = reason.cells(self.cells(&shown, 0..self.replicas.len()));
        Finding::new(
            &self.names,
            Question::Survive { version: name.clone() },
            heir.is_none(),
            reason,
        )
    }

    /// The finding for one result of a read. `sets` are the sets of replicas that give it.
    fn read(&self, result: &[String], sets: &[Vec<usize>], survive: &[String]) -> Finding {
        let nodes = &sets[0];
        let asked = self.names.all(nodes);
        let has = if nodes.len() == 1 { "has" } else { "have" };
        let missed: Vec<&String> = survive.iter().filter(|name| !result.contains(name)).collect();
        let why = match (result, &missed[..]) {
            ([], _) => format!("The read asks {asked}, which {has} no version."),
            (_, []) => format!("The read asks {asked}, which {has} all that survives a sync."),
            _ => format!("The read asks {asked}, and misses {}.", listed(missed)),
        };
        let reason = Reason::new(why).brief(format!("from {}", self.names.brief(nodes)));
        let reason = reason.nodes(nodes.clone()).cells(self.cells(result, nodes.clone()));
        Finding::new(&self.names, Question::Read { versions: result.to_vec() }, true, reason)
    }

    fn headline(&self, summary: &Future, findings: &[Finding]) -> Headline {
        let about = |text: String, question: Question| {
            let finding = findings.iter().find(|finding| finding.question == question);
            let why = finding.map_or(String::new(), |finding| finding.reason.why.clone());
            Headline { text, why, question: Some(question) }
        };
        let incomplete = summary.reads.iter().rfind(|read| **read != summary.survive);
        match (&summary.survive[..], incomplete) {
            ([], _) => {
                about("No replica has a version".to_owned(), Question::Read { versions: vec![] })
            }
            ([a, b, more @ ..], _) => {
                let text = match more.len() {
                    0 => format!("{a} and {b} are concurrent, so a sync keeps both"),
                    1 | 2 => {
                        format!("{} are concurrent, so a sync keeps them", listed(&summary.survive))
                    }
                    _ => format!("A sync keeps {} concurrent versions", summary.survive.len()),
                };
                about(text, Question::Concurrent { versions: [a.clone(), b.clone()] })
            }
            ([newest], Some(read)) => {
                let found =
                    if read.is_empty() { "nothing".to_owned() } else { joined(read, " and ") };
                let text = format!("{newest} is the newest version, but a read can return {found}");
                about(text, Question::Read { versions: read.clone() })
            }
            ([newest], None) => about(
                format!("Every read returns {newest}"),
                Question::Read { versions: vec![newest.clone()] },
            ),
        }
    }
}

fn are_concurrent([a, b]: &[&Version; 2]) -> bool {
    !a.replaces(b) && !b.replaces(a)
}

fn names_of(pair: [&Version; 2]) -> [String; 2] {
    pair.map(|version| version.name.clone())
}

fn survives(version: &Version, all: &[&Version]) -> bool {
    !all.iter().any(|other| other.replaces(version))
}

/// The names of the versions that no other replaces.
fn merged(versions: &[&Version]) -> Vec<String> {
    let left = versions.iter().filter(|version| survives(version, versions));
    left.map(|version| version.name.clone()).collect()
}
