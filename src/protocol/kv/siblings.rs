//! The concurrent versions of one key, with one of three kinds of clocks.

use super::{Actor, Causality, Clocks, Dot, DvvSet, Version, VersionVector, WriteId};
use crate::base::Digest;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The most concurrent versions of one key that a replica stores.
pub const SIBLINGS_MAX: usize = 512;

/// The concurrent versions of a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Siblings {
    /// Each version has a dot, and one vector covers them all: the default.
    Dotted(DvvSet<Arc<Version>>),
    /// One vector of replicas' counters covers them all, as in Riak before dotted vectors. A write
    /// replaces nothing unless its client has read all versions. So versions that a client has
    /// replaced stay, and look concurrent.
    Server(ServerSet),
    /// Each version has a vector of clients' counters. If a client does not know its own last write,
    /// its next write gets the same number, and one of the two is lost.
    Client(ClientSet),
}

/// Versions with one plain vector of replicas' counters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerSet {
    clock: VersionVector,
    /// Sorted by write.
    versions: Vec<Arc<Version>>,
}

/// Versions each with a plain vector of clients' counters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientSet {
    /// Sorted by write.
    versions: Vec<(VersionVector, Arc<Version>)>,
}

/// The number of a write, and the limit for plain vectors.
#[derive(Clone, Copy, Debug)]
pub struct Count {
    /// The replica that accepts the write.
    pub replica: Actor,
    /// The write's number at that replica.
    pub counter: u64,
    /// The most entries that a plain vector may have; 0 for no limit.
    pub limit: usize,
}

impl Siblings {
    /// No versions.
    pub fn none(clocks: Clocks) -> Siblings {
        match clocks {
            Clocks::Dvv => Siblings::Dotted(DvvSet::default()),
            Clocks::ServerVv => Siblings::Server(ServerSet::default()),
            Clocks::ClientVv => Siblings::Client(ClientSet::default()),
        }
    }

    /// How many versions there are.
    pub fn len(&self) -> usize {
        match self {
            Siblings::Dotted(set) => set.versions().len(),
            Siblings::Server(set) => set.versions.len(),
            Siblings::Client(set) => set.versions.len(),
        }
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    fn at(&self, place: usize) -> &Arc<Version> {
        match self {
            Siblings::Dotted(set) => &set.versions()[place].1,
            Siblings::Server(set) => &set.versions[place],
            Siblings::Client(set) => &set.versions[place].1,
        }
    }

    /// The versions.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &Arc<Version>> {
        (0..self.len()).map(|place| self.at(place))
    }

    /// The writes that made the versions.
    pub(super) fn ids(&self) -> impl ExactSizeIterator<Item = WriteId> {
        self.iter().map(|version| version.id())
    }

    /// The dot of the version at `place`, if versions have dots.
    pub fn dot(&self, place: usize) -> Option<Dot> {
        match self {
            Siblings::Dotted(set) => set.versions().get(place).map(|(dot, _)| *dot),
            _ => None,
        }
    }

    /// The vector of the version at `place`, if each has its own.
    pub fn vector(&self, place: usize) -> Option<&VersionVector> {
        match self {
            Siblings::Client(set) => set.versions.get(place).map(|(vector, _)| vector),
            _ => None,
        }
    }

    /// The vector that covers all versions, if they share one.
    fn shared(&self) -> Option<&VersionVector> {
        match self {
            Siblings::Dotted(set) => Some(set.clock()),
            Siblings::Server(set) => Some(&set.clock),
            Siblings::Client(_) => None,
        }
    }

    /// The vectors, each once.
    fn vectors(&self) -> impl Iterator<Item = &VersionVector> {
        self.shared().into_iter().chain((0..self.len()).filter_map(|place| self.vector(place)))
    }

    /// All writes that are known here: the context that a reader gets.
    pub fn clock(&self) -> VersionVector {
        let join = || self.vectors().fold(VersionVector::new(), |all, vector| all.joined(vector));
        self.shared().map_or_else(join, VersionVector::clone)
    }

    /// How many writes of a replica are known here.
    pub fn counted(&self, replica: Actor) -> u64 {
        self.shared().map_or(0, |clock| clock.get(replica))
    }

    /// Adds a write whose client has read `context`. It replaces the versions that the context
    /// covers, and is concurrent with the others. Returns what the client knows from now on, if a
    /// vector can say it. If the replica has meanwhile counted other writes that the client has not
    /// read, no vector can, and the client has to read again.
    pub fn update(
        &mut self,
        context: &VersionVector,
        count: Count,
        version: Arc<Version>,
    ) -> Option<VersionVector> {
        let client = Actor::client(version.id().request.client);
        let Count { replica: actor, counter, limit } = count;
        let mut knows = context.clone();
        match self {
            Siblings::Dotted(set) => {
                let gapless = context.get(actor) >= set.clock().get(actor);
                set.update(context, Dot { actor, counter }, version);
                knows.raise(actor, counter);
                gapless.then_some(knows)
            }
            Siblings::Server(set) => {
                set.update(context, count, version);
                None
            }
            Siblings::Client(set) => {
                knows.increment(client);
                if limit > 0 {
                    knows.truncate(limit);
                }
                set.add(knows.clone(), version);
                Some(knows)
            }
        }
    }

    /// Merges the versions of two replicas.
    pub fn sync(&self, other: &Siblings) -> Siblings {
        match (self, other) {
            (Siblings::Dotted(own), Siblings::Dotted(other)) => Siblings::Dotted(own.sync(other)),
            (Siblings::Server(own), Siblings::Server(other)) => Siblings::Server(own.sync(other)),
            (Siblings::Client(own), Siblings::Client(other)) => Siblings::Client(own.sync(other)),
            // All nodes of a run use one kind of clock. `Message::validate` refuses the others.
            _ => self.clone(),
        }
    }

    /// Keeps only the version with the latest timestamp. The vector still covers the others, so this
    /// set replaces them at each replica that receives it.
    pub fn settle(&mut self) {
        let last = self.ids().max();
        if let Siblings::Dotted(set) = self {
            set.retain(|_, version| Some(version.id()) == last);
        }
    }

    /// Drops tombstones if there is a value too, so that no client has to choose between a value and
    /// nothing (Almeida et al. 2014: a deletion leaves a context, and no version). The vector still
    /// covers what the deletion has replaced, so that stays deleted. Only dotted versions have such a
    /// vector.
    pub fn drop_deletions(&mut self) {
        let has_value = self.iter().any(|version| !version.is_tombstone());
        if let (Siblings::Dotted(set), true) = (self, has_value) {
            set.retain(|_, version| !version.is_tombstone());
        }
    }

    /// Whether the versions have this kind of clock.
    pub fn fits(&self, clocks: Clocks) -> bool {
        matches!(
            (self, clocks),
            (Siblings::Dotted(_), Clocks::Dvv)
                | (Siblings::Server(_), Clocks::ServerVv)
                | (Siblings::Client(_), Clocks::ClientVv)
        )
    }

    pub(super) fn is_valid(&self) -> bool {
        let fits = self.len() <= 2 * SIBLINGS_MAX && self.vectors().all(VersionVector::is_valid);
        match self {
            Siblings::Dotted(set) => fits && set.is_valid(),
            Siblings::Server(_) | Siblings::Client(_) => fits,
        }
    }

    pub(super) fn digest(&self) -> u64 {
        let mut digest = Digest::default();
        let add = |vector: Option<&VersionVector>, digest: &mut Digest| {
            let entries = vector.into_iter().flat_map(VersionVector::iter);
            entries.for_each(|entry| entry.hash(digest));
        };
        add(self.shared(), &mut digest);
        for (place, version) in self.iter().enumerate() {
            add(self.vector(place), &mut digest);
            if let Some(dot) = self.dot(place) {
                dot.hash(&mut digest);
            }
            digest.write_u64(version.digest);
        }
        digest.finish()
    }
}

impl ServerSet {
    fn update(&mut self, context: &VersionVector, count: Count, version: Arc<Version>) {
        // The vector covers all versions together. If a client has read less than that, nobody can
        // tell which of them it has read.
        if context.descends(&self.clock) {
            self.versions.clear();
        }
        self.clock.merge(context);
        self.clock.raise(count.replica, count.counter);
        if count.limit > 0 {
            self.clock.truncate(count.limit);
        }
        insert(&mut self.versions, version);
    }

    fn sync(&self, other: &ServerSet) -> ServerSet {
        match self.clock.compare(&other.clock) {
            Causality::Before => return other.clone(),
            Causality::After => return self.clone(),
            Causality::Equal | Causality::Concurrent => {}
        }
        let mut both = self.clone();
        both.clock.merge(&other.clock);
        for version in &other.versions {
            insert(&mut both.versions, Arc::clone(version));
        }
        both
    }
}

fn insert(versions: &mut Vec<Arc<Version>>, version: Arc<Version>) {
    if let Err(place) = versions.binary_search_by_key(&version.id(), |known| known.id()) {
        versions.insert(place, version);
    }
}

impl ClientSet {
    /// Adds a version, unless another one covers it, and removes those that it covers.
    fn add(&mut self, vector: VersionVector, version: Arc<Version>) {
        if self.versions.iter().any(|(known, _)| known.descends(&vector)) {
            return;
        }
        self.versions.retain(|(known, _)| !vector.descends(known));
        let place = self.versions.partition_point(|(_, known)| known.id() < version.id());
        self.versions.insert(place, (vector, version));
    }

    fn sync(&self, other: &ClientSet) -> ClientSet {
        // If two versions have the same vector, only the first one stays. Each replica adds them in
        // the same order, so each keeps the same one.
        let mut versions: Vec<_> = self.versions.iter().chain(&other.versions).collect();
        versions.sort_by_key(|(_, version)| version.id());
        let mut both = ClientSet::default();
        for (vector, version) in versions {
            both.add(vector.clone(), Arc::clone(version));
        }
        both
    }
}
