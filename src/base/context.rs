//! What a core knows of its surroundings while it starts or handles an input.

use super::chance::{Chance, Draws};
use super::core::NodeId;
use synod_types::Micros;

/// The latest format version of scenarios. Outside a scenario, cores follow its rules.
pub(crate) const LATEST_VERSION: u32 = 4;

/// A node's number, clock, members and random number generator.
#[derive(Debug)]
pub struct Context<'a> {
    /// The node's own number.
    pub id: NodeId,
    /// The node's own clock, which may be off and may drift.
    pub now: Micros,
    /// The members the cluster began with; empty for a node that joins later.
    pub members: &'a [NodeId],
    pub(super) rng: &'a mut Draws,
    /// The format version of the scenario. A core keeps the rules of that version, so that a stored run stays the same.
    #[cfg_attr(not(feature = "hunt"), allow(unused))] // only some protocols read it
    pub(crate) version: u32,
}

impl<'a> Context<'a> {
    /// A context for one input. `rng` is the node's own and outlives its crashes.
    pub fn new(id: NodeId, now: Micros, members: &'a [NodeId], rng: &'a mut Draws) -> Context<'a> {
        Context { id, now, members, rng, version: LATEST_VERSION }
    }

    /// The same context in a scenario of that format version.
    #[cfg(feature = "runs")]
    pub(crate) fn in_version(self, version: u32) -> Context<'a> {
        Context { version, ..self }
    }

    /// A random duration in `low..=high`, from the node's random number generator.
    pub fn between(&mut self, low: Micros, high: Micros) -> Micros {
        Micros(self.rng.between(low.0, high.0))
    }

    /// The random number generator of node `id` in a run with this seed.
    pub fn rng_of(seed: u64, id: NodeId) -> Draws {
        Draws::new(Chance::from_seed(seed).of(0x6e6f_6465).of(u64::from(id.0)))
    }
}
