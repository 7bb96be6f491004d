//! Dotted version vector sets: the concurrent versions of a value under one vector.

use super::vector::{Dot, VersionVector};

/// The concurrent versions of one value, each with its dot, under one vector. The vector covers
/// these versions and all that they have replaced (Preguiça et al. 2010; Almeida, Baquero,
/// Gonçalves, Preguiça and Fonte, *Scalable and Accurate Causality Tracking for Eventually
/// Consistent Stores*, 2014).
///
/// If the vector of another set covers a version's dot, and that set does not hold the version, then
/// the version was replaced there. So no version needs a vector of its own. Riak's `dvvset` stores
/// no dots, since an actor's values have the last numbers below its counter. Here a replica numbers
/// its writes over all keys, which leaves gaps, so each version carries its dot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DvvSet<V> {
    pub(super) clock: VersionVector,
    /// Sorted by dot.
    pub(super) versions: Vec<(Dot, V)>,
}

impl<V> Default for DvvSet<V> {
    fn default() -> DvvSet<V> {
        DvvSet { clock: VersionVector::new(), versions: Vec::new() }
    }
}

impl<V: Clone> DvvSet<V> {
    /// All writes that the set knows: the context that a reader gets ("join").
    pub fn clock(&self) -> &VersionVector {
        &self.clock
    }

    /// The versions with their dots, in order of the dots.
    pub fn versions(&self) -> &[(Dot, V)] {
        &self.versions
    }

    /// Adds a write whose client has read `context`. It replaces the versions that the context
    /// covers, and is concurrent with the others ("discard" and "event").
    pub fn update(&mut self, context: &VersionVector, dot: Dot, value: V) {
        self.discard(context);
        self.add(dot, value);
    }

    /// Removes the versions that `context` covers, and merges the context into the vector.
    pub fn discard(&mut self, context: &VersionVector) {
        self.versions.retain(|(dot, _)| !context.covers(*dot));
        self.clock.merge(context);
    }

    /// Adds a version.
    pub fn add(&mut self, dot: Dot, value: V) {
        self.clock.raise(dot.actor, dot.counter);
        let place = self.versions.partition_point(|(known, _)| *known < dot);
        self.versions.insert(place, (dot, value));
    }

    /// Merges two sets ("sync"): a version of one stays if the other holds it too, or does not know
    /// of it. Commutative, associative and idempotent.
    pub fn sync(&self, other: &DvvSet<V>) -> DvvSet<V> {
        let holds = |dot: &Dot| other.versions.binary_search_by_key(dot, |(dot, _)| *dot).is_ok();
        let stays = |dot: &Dot| holds(dot) || !other.clock.covers(*dot);
        let own = self.versions.iter().filter(|(dot, _)| stays(dot));
        let new = other.versions.iter().filter(|(dot, _)| !self.clock.covers(*dot));
        let mut versions: Vec<(Dot, V)> = own.chain(new).cloned().collect();
        versions.sort_unstable_by_key(|(dot, _)| *dot);
        DvvSet { clock: self.clock.joined(&other.clock), versions }
    }

    /// Keeps the versions for which `keep` is true. The others count as replaced.
    pub fn retain(&mut self, mut keep: impl FnMut(Dot, &V) -> bool) {
        self.versions.retain(|(dot, value)| keep(*dot, value));
    }

    /// Whether a correct node can have made it.
    pub(super) fn is_valid(&self) -> bool {
        let dots = || self.versions.iter().map(|(dot, _)| *dot);
        self.clock.is_valid()
            && dots().is_sorted_by(|a, b| a < b)
            && dots().all(|dot| dot.counter > 0 && self.clock.covers(dot))
    }
}

#[cfg(test)]
mod tests {
    use super::super::vector::{Actor, Causality};
    use super::*;
    use crate::base::{Chance, Draws, Micros, NodeId};
    use std::collections::BTreeSet;

    fn actor(node: u16) -> Actor {
        Actor::replica(NodeId(node), Micros::ZERO)
    }

    /// The same set without clocks: all writes that are known, and those that nobody has replaced.
    #[derive(Clone, Debug, Default, PartialEq, Eq)]
    struct Model {
        known: BTreeSet<Dot>,
        live: BTreeSet<Dot>,
    }

    impl Model {
        fn sync(&self, other: &Model) -> Model {
            let known = &self.known | &other.known;
            let replaced = &(&self.known - &self.live) | &(&other.known - &other.live);
            Model { live: &known - &replaced, known }
        }
    }

    /// Replicas of one key, and clients that read and write at them in any order.
    struct Cluster {
        sets: Vec<DvvSet<Dot>>,
        models: Vec<Model>,
        contexts: Vec<(VersionVector, BTreeSet<Dot>)>,
        counters: Vec<u64>,
    }

    impl Cluster {
        fn new() -> Cluster {
            Cluster {
                sets: vec![DvvSet::default(); 4],
                models: vec![Model::default(); 4],
                contexts: vec![Default::default(); 3],
                counters: vec![0; 4],
            }
        }

        fn step(&mut self, rng: &mut Draws) {
            let replica = rng.between(0, 3) as usize;
            let client = rng.between(0, 2) as usize;
            match rng.between(0, 3) {
                0 => {
                    let known = self.models[replica].known.clone();
                    self.contexts[client] = (self.sets[replica].clock().clone(), known);
                }
                1 => {
                    // A replica numbers its writes over all keys, which leaves gaps.
                    self.counters[replica] += rng.between(1, 3);
                    let dot = Dot { actor: actor(replica as u16), counter: self.counters[replica] };
                    let (context, read) = &self.contexts[client];
                    self.sets[replica].update(context, dot, dot);
                    let model = &mut self.models[replica];
                    model.live = &model.live - read;
                    model.live.insert(dot);
                    model.known.extend(read.iter().copied().chain([dot]));
                }
                _ => {
                    let other = rng.between(0, 3) as usize;
                    let synced = self.sets[replica].sync(&self.sets[other]);
                    assert_eq!(synced, self.sets[other].sync(&self.sets[replica]));
                    assert_eq!(synced, synced.sync(&synced));
                    assert_eq!(synced, synced.sync(&self.sets[other]));
                    self.models[replica] = self.models[replica].sync(&self.models[other]);
                    self.sets[replica] = synced;
                }
            }
        }
    }

    #[test]
    fn a_set_holds_the_versions_that_nobody_has_replaced() {
        for seed in 0..300 {
            let mut rng = Draws::new(Chance::from_seed(seed));
            let mut cluster = Cluster::new();
            for _ in 0..60 {
                cluster.step(&mut rng);
                for (set, model) in cluster.sets.iter().zip(&cluster.models) {
                    let dots = set.versions().iter().map(|(dot, _)| dot);
                    assert!(dots.eq(&model.live), "seed {seed}");
                    assert!(set.is_valid());
                }
                let [a, b, c] = [0, 1, 2].map(|n| &cluster.sets[n]);
                assert_eq!(a.sync(b).sync(c), a.sync(&b.sync(c)), "seed {seed}");
            }
        }
    }

    #[test]
    fn a_write_is_strictly_newer_than_its_context() {
        let mut set = DvvSet::default();
        let dot = |counter| Dot { actor: actor(0), counter };
        set.update(&VersionVector::new(), dot(1), "dark");
        set.update(&VersionVector::new(), dot(2), "light");
        let values = |set: &DvvSet<&'static str>| -> Vec<&str> {
            set.versions().iter().map(|(_, value)| *value).collect()
        };
        assert_eq!(values(&set), ["dark", "light"], "nothing known: siblings");
        let read_first: VersionVector = [(actor(0), 1)].into_iter().collect();
        let mut one_behind = set.clone();
        one_behind.update(&read_first, dot(3), "dim");
        assert_eq!(values(&one_behind), ["light", "dim"], "what was read goes");
        let context = set.clock().clone();
        set.update(&context, dot(4), "auto");
        assert_eq!(values(&set), ["auto"]);
        assert_eq!(set.clock().compare(&context), Causality::After);
    }
}
