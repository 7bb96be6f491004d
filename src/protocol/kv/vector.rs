//! Version vectors and dots: they say which writes are known, and which of two versions came first.
//!
//! A version vector counts, for each actor, how many of its writes are known (Parker et al. 1983;
//! Fidge 1988 and Mattern 1989 for events). A *dot* names one single write. A plain vector can say
//! only "this actor's first n writes". A dotted one says "these writes, and that one write beside
//! them". A write needs that if its client has not read everything (Preguiça, Baquero, Almeida,
//! Fonte and Gonçalves, *Dotted Version Vectors: Logical Clocks for Optimistic Replication*, 2010).

use crate::base::words::joined;
use crate::base::{ClientId, DebugDisplay, Display, Micros, NodeId, Schema, SerializeDisplay};
use crate::protocol::validate::NUMBER_MAX;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use std::collections::BTreeMap;

/// The owner of an entry in a vector: a replica, or a client.
///
/// A replica that has lost its disk gets a new name. Under its old name, the other replicas may
/// still count writes that it no longer knows. As text: `2`, `2@1200.500`, or `c7` for client 7.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, DebugDisplay, Display)]
#[display(if self.node().is_none(), "c{}", self.rest())]
#[display(if self.rest() == 0, "{}", _0 >> Actor::TIME_BITS)]
#[display("{}@{}", _0 >> Actor::TIME_BITS, Micros(self.rest()))]
pub struct Actor(u64);

impl Actor {
    const TIME_BITS: u32 = 48;
    const CLIENTS: u64 = 0xffff;

    /// The replica at `node` that has used its name since its own clock showed `born`.
    pub const fn replica(node: NodeId, born: Micros) -> Actor {
        let time = born.0 & ((1 << Actor::TIME_BITS) - 1);
        Actor((node.0 as u64) << Actor::TIME_BITS | time)
    }

    /// A client, if vectors have one entry for each client.
    pub const fn client(client: ClientId) -> Actor {
        Actor(Actor::CLIENTS << Actor::TIME_BITS | client as u64)
    }

    /// The replica's node; none for a client.
    pub const fn node(self) -> Option<NodeId> {
        let node = self.0 >> Actor::TIME_BITS;
        if node == Actor::CLIENTS { None } else { Some(NodeId(node as u16)) }
    }

    /// The time from which a replica has had its name, or the number of a client.
    const fn rest(self) -> u64 {
        self.0 & ((1 << Actor::TIME_BITS) - 1)
    }

    /// Reads the name that `Display` writes.
    fn read(text: &str) -> Option<Actor> {
        if let Some(client) = text.strip_prefix('c') {
            return client.parse().ok().map(Actor::client);
        }
        let (node, born) = text.split_once('@').unwrap_or((text, "0"));
        let node: u16 = node.parse().ok()?;
        let born = Micros::try_from_ms(born.parse().ok()?)?;
        (u64::from(node) != Actor::CLIENTS).then(|| Actor::replica(NodeId(node), born))
    }
}

/// One single write: the actor that counted it, and its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Display, SerializeDisplay)]
#[display("{actor}:{counter}")]
pub struct Dot {
    /// The actor that counted the write.
    pub actor: Actor,
    /// The write's number, from 1.
    pub counter: u64,
}

/// How two versions are related (Lamport 1978: happened before, or neither).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Schema)]
#[schemars(rename = "KvOrder")]
#[serde(rename_all = "snake_case")]
pub enum Causality {
    /// The first happened before the second.
    Before,
    /// The second happened before the first.
    After,
    /// They are the same.
    Equal,
    /// Neither knew of the other.
    Concurrent,
}

/// For each actor, how many of its writes are known. An actor without an entry counts 0.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Schema, Display)]
#[schemars(
    with = "BTreeMap<String, u64>",
    extend("additionalProperties" = { "type": "integer", "minimum": 0, "maximum": NUMBER_MAX }),
    description = "How many writes of each actor are known. An actor is a node, `node@born_ms` after \
                   it lost its disk, or `c` and a client's number."
)]
#[display("{{{}}}", joined(self.iter().map(|(actor, counter)| Dot { actor, counter }), " "))]
pub struct VersionVector {
    /// Sorted by actor; no counter is 0.
    pub(super) entries: Vec<(Actor, u64)>,
}

type Counters = [(Actor, u64)];

impl VersionVector {
    /// The empty vector: nothing is known.
    pub const fn new() -> VersionVector {
        VersionVector { entries: Vec::new() }
    }

    /// Whether nothing is known.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// How many actors have an entry.
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// The entries, by actor.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (Actor, u64)> + '_ {
        self.entries.iter().copied()
    }

    fn place(&self, actor: Actor) -> Result<usize, usize> {
        self.entries.binary_search_by_key(&actor, |(known, _)| *known)
    }

    /// How many of `actor`'s writes are known.
    pub fn get(&self, actor: Actor) -> u64 {
        self.place(actor).map_or(0, |place| self.entries[place].1)
    }

    /// Whether `dot` is known.
    pub fn covers(&self, dot: Dot) -> bool {
        self.get(dot.actor) >= dot.counter
    }

    /// Raises the entry of `actor` to `counter`, if it is lower.
    pub fn raise(&mut self, actor: Actor, counter: u64) {
        match self.place(actor) {
            Ok(place) => self.entries[place].1 = self.entries[place].1.max(counter),
            Err(_) if counter == 0 => {}
            Err(place) => self.entries.insert(place, (actor, counter)),
        }
    }

    /// Counts one more write of `actor`, and returns its dot.
    pub fn increment(&mut self, actor: Actor) -> Dot {
        let counter = self.get(actor).saturating_add(1);
        self.raise(actor, counter);
        Dot { actor, counter }
    }

    /// Adds all writes that `other` knows. Merging is commutative, associative and idempotent, so
    /// messages may arrive in any order, and twice.
    pub fn merge(&mut self, other: &VersionVector) {
        if !self.merge_in_place(other) {
            *self = self.joined(other);
        }
    }

    /// Merges without a new list, if this vector has an entry for each actor of `other`. Most merges
    /// are of this kind. If it returns false, the entries up to the first missing one are merged.
    fn merge_in_place(&mut self, other: &VersionVector) -> bool {
        let mut entries = self.entries.iter_mut();
        other.iter().all(|(actor, counter)| match entries.find(|own| own.0 >= actor) {
            Some(own) if own.0 == actor => {
                own.1 = own.1.max(counter);
                true
            }
            _ => false,
        })
    }

    /// All writes that either vector knows: the greater of each two counters.
    pub fn joined(&self, other: &VersionVector) -> VersionVector {
        let mut entries = Vec::with_capacity(self.len() + other.len());
        let rests =
            self.each_actor(other, |actor, own, others| entries.push((actor, own.max(others))));
        entries.extend_from_slice(if rests.0.is_empty() { rests.1 } else { rests.0 });
        VersionVector { entries }
    }

    /// How this vector is related to `other`.
    pub fn compare(&self, other: &VersionVector) -> Causality {
        let (mut less, mut more) = (false, false);
        let (own_rest, other_rest) = self.each_actor(other, |_, own, others| {
            less |= own < others;
            more |= own > others;
        });
        less |= other_rest.iter().any(|(_, counter)| *counter > 0);
        more |= own_rest.iter().any(|(_, counter)| *counter > 0);
        match (less, more) {
            (false, false) => Causality::Equal,
            (true, false) => Causality::Before,
            (false, true) => Causality::After,
            (true, true) => Causality::Concurrent,
        }
    }

    /// Calls `see` for each actor that one of the vectors names, with its counter in this vector and in
    /// `other`, until one vector ends. Returns the remaining entries of both.
    fn each_actor<'a>(
        &'a self,
        other: &'a VersionVector,
        mut see: impl FnMut(Actor, u64, u64),
    ) -> (&'a Counters, &'a Counters) {
        // Most vectors name the same actors.
        let mut same = 0;
        for (a, b) in self.iter().zip(other.iter()).take_while(|(a, b)| a.0 == b.0) {
            see(a.0, a.1, b.1);
            same += 1;
        }
        let (mut own, mut others) = (&self.entries[same..], &other.entries[same..]);
        while let ([a, own_rest @ ..], [b, other_rest @ ..]) = (own, others) {
            if a.0 == b.0 {
                see(a.0, a.1, b.1);
                (own, others) = (own_rest, other_rest);
            } else if a.0 < b.0 {
                see(a.0, a.1, 0);
                own = own_rest;
            } else {
                see(b.0, 0, b.1);
                others = other_rest;
            }
        }
        (own, others)
    }

    /// Whether this vector knows all that `other` knows.
    pub fn descends(&self, other: &VersionVector) -> bool {
        matches!(self.compare(other), Causality::After | Causality::Equal)
    }

    /// Removes the entries with the lowest counters until `most` are left. Dynamo keeps its vectors
    /// short in this way (section 4.4), and then some versions look concurrent that are not.
    pub fn truncate(&mut self, most: usize) {
        while self.entries.len() > most {
            let lowest = self.iter().enumerate().min_by_key(|(_, (_, counter))| *counter);
            let Some((place, _)) = lowest else { return };
            self.entries.remove(place);
        }
    }

    /// Whether a correct node can have made it.
    pub(super) fn is_valid(&self) -> bool {
        let is_valid = |(_, counter): &(Actor, u64)| (1..=NUMBER_MAX).contains(counter);
        self.entries.is_sorted_by(|a, b| a.0 < b.0) && self.entries.iter().all(is_valid)
    }
}

impl FromIterator<(Actor, u64)> for VersionVector {
    fn from_iter<I: IntoIterator<Item = (Actor, u64)>>(entries: I) -> VersionVector {
        let mut vector = VersionVector::new();
        for (actor, counter) in entries {
            vector.raise(actor, counter);
        }
        vector
    }
}

impl Serialize for VersionVector {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.iter().map(|(actor, counter)| (actor.to_string(), counter)))
    }
}

impl<'de> Deserialize<'de> for VersionVector {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<VersionVector, D::Error> {
        let map = BTreeMap::<String, u64>::deserialize(deserializer)?;
        let mut vector = VersionVector::new();
        for (name, counter) in map {
            let Some(actor) = Actor::read(&name) else {
                let expected = "the number of a node, or c and that of a client";
                return Err(de::Error::invalid_value(de::Unexpected::Str(&name), &expected));
            };
            if counter > NUMBER_MAX {
                let expected = "a whole number up to 2^53 - 1";
                return Err(de::Error::invalid_value(de::Unexpected::Unsigned(counter), &expected));
            }
            vector.raise(actor, counter);
        }
        Ok(vector)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Chance, Draws};

    fn actor(node: u16) -> Actor {
        Actor::replica(NodeId(node), Micros::ZERO)
    }

    fn vector(counters: &[u64]) -> VersionVector {
        let entries = (0..).map(actor).zip(counters.iter().copied());
        entries.collect()
    }

    fn random(rng: &mut Draws) -> VersionVector {
        let counters: Vec<u64> = (0..4).map(|_| rng.between(0, 3)).collect();
        vector(&counters)
    }

    #[test]
    fn the_four_cases() {
        for (a, b, expected) in [
            (&[][..], &[][..], Causality::Equal),
            (&[1], &[1], Causality::Equal),
            (&[0, 1], &[1, 1], Causality::Before),
            (&[2, 1], &[2], Causality::After),
            (&[1, 0], &[0, 1], Causality::Concurrent),
            (&[2, 0, 1], &[1, 0, 2], Causality::Concurrent),
            (&[], &[0, 0, 4], Causality::Before),
        ] {
            assert_eq!(vector(a).compare(&vector(b)), expected, "{a:?} {b:?}");
        }
    }

    #[test]
    fn merging_is_commutative_associative_and_idempotent() {
        let merged = |a: &VersionVector, b: &VersionVector| {
            let mut merged = a.clone();
            merged.merge(b);
            merged
        };
        let mut rng = Draws::new(Chance::from_seed(1));
        for _ in 0..20_000 {
            let [a, b, c] = [(); 3].map(|()| random(&mut rng));
            let ab = merged(&a, &b);
            assert_eq!(ab, merged(&b, &a));
            assert_eq!(ab, a.joined(&b));
            assert_eq!(merged(&ab, &c), merged(&a, &merged(&b, &c)));
            assert_eq!(merged(&ab, &ab), ab);
            assert!(ab.descends(&a) && ab.descends(&b) && ab.is_valid());
            // It is the least that knows both.
            if c.descends(&a) && c.descends(&b) {
                assert!(c.descends(&ab));
            }
        }
    }

    #[test]
    fn comparing_is_an_order_and_agrees_with_counting() {
        let mut rng = Draws::new(Chance::from_seed(2));
        for _ in 0..20_000 {
            let [a, b, c] = [(); 3].map(|()| random(&mut rng));
            let knows = |a: &VersionVector, b: &VersionVector| {
                (0..4).all(|n| a.get(actor(n)) >= b.get(actor(n)))
            };
            let expected = match (knows(&b, &a), knows(&a, &b)) {
                (true, true) => Causality::Equal,
                (true, false) => Causality::Before,
                (false, true) => Causality::After,
                (false, false) => Causality::Concurrent,
            };
            assert_eq!(a.compare(&b), expected, "{a} {b}");
            let turned = match expected {
                Causality::Before => Causality::After,
                Causality::After => Causality::Before,
                same => same,
            };
            assert_eq!(b.compare(&a), turned);
            if c.descends(&b) && b.descends(&a) {
                assert!(c.descends(&a));
            }
        }
    }

    #[test]
    fn an_increment_is_strictly_newer() {
        let mut rng = Draws::new(Chance::from_seed(3));
        for _ in 0..5_000 {
            let before = random(&mut rng);
            let mut after = before.clone();
            let dot = after.increment(actor(rng.between(0, 5) as u16));
            assert_eq!(before.compare(&after), Causality::Before);
            assert!(after.covers(dot) && !before.covers(dot));
        }
    }

    #[test]
    fn json_gives_back_what_went_in() {
        let mut vector = vector(&[3, 0, 1]);
        vector.raise(Actor::replica(NodeId(2), Micros(1_200_500)), 7);
        vector.raise(Actor::client(12), 2);
        let text = serde_json::to_string(&vector).expect("JSON");
        assert_eq!(text, r#"{"0":3,"2":1,"2@1200.500":7,"c12":2}"#);
        assert_eq!(serde_json::from_str::<VersionVector>(&text).expect("a vector"), vector);
        for bad in [
            r#"{"x":1}"#,
            r#"{"c":1}"#,
            r#"{"65535":1}"#,
            r#"{"0":-1}"#,
            r#"{"0":9007199254740992}"#,
            r#"{"0@-1":1}"#,
        ] {
            assert!(serde_json::from_str::<VersionVector>(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn truncation_makes_related_versions_look_concurrent() {
        let old = vector(&[1, 5, 5]);
        let mut new = vector(&[1, 5, 5, 5]);
        new.truncate(3);
        assert_eq!((new.len(), old.compare(&new)), (3, Causality::Concurrent));
    }
}
