//! PBFT's options, and its mutants: each leaves out one rule.

use super::{Authentication, KeyRing, Keys};
use crate::base::quorum::{byzantine_faults, byzantine_quorum};
use crate::base::{
    DescribeChoices, DescribeOptions, InvalidValue, Micros, NodeId, Schema, beyond_limits,
};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The most replicas. A set of replicas is one machine word.
pub(super) const REPLICAS_MAX: usize = 31;

/// The options of PBFT, with the defaults of a small cluster on a local network.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, DescribeOptions, Schema)]
#[schemars(rename = "PbftOptions")]
#[serde(default, deny_unknown_fields)]
pub struct Options {
    /// A signature convinces every replica that sees it. A MAC convinces only one receiver and costs
    /// far less. Without signatures, view changes work differently.
    #[describe("Authentication", group = "Messages", default = Authentication::Signatures)]
    pub auth: Authentication,
    /// How long a backup waits for a request to be executed before it asks for another primary. The
    /// timeout doubles with each further view that fails.
    ///
    /// Section 4.5.2.
    #[describe("View-change timeout", group = "Time", from = 1, default = Micros::from_ms(300))]
    #[serde(rename = "view_timeout_ms")]
    pub view_timeout: Micros,
    /// After this long without progress, a replica tells the others what it has, so that they send
    /// the rest.
    ///
    /// Castro and Liskov 2002, on retransmission.
    #[describe("Ask again after", from = 1, default = Micros::from_ms(150))]
    #[serde(rename = "status_ms")]
    pub status: Micros,
    /// A replica takes a checkpoint each time it has executed this many requests (K in the 2002
    /// paper).
    ///
    /// Section 4.3.
    #[describe("Checkpoint interval", group = "Log", from = 1, to = 1_000, default = 10)]
    pub checkpoint_interval: u32,
    /// How many requests the primary may order beyond the last stable checkpoint (k in the 1999
    /// paper, L in 2002). It must be at least the checkpoint interval.
    #[describe("Window", from = 1, to = 2_000, default = 20)]
    pub window: u32,
    /// Replicas answer a read without ordering it first, and the client waits until a quorum gives
    /// the same reply. That takes two message delays instead of five.
    ///
    /// Writes then need a quorum of answers too (section 5.1). Where a liar answers wrongly and an
    /// honest replica lags, a client may wait for a quorum in vain (Berger, Reiser and Bessani,
    /// *Making Reads in BFT State Machine Replication Fast, Linearizable, and Live*, 2021).
    #[describe("Fast reads", default = false)]
    pub read_only: bool,
    /// Each of these replicas also runs on a second node. The two copies share a key, and together
    /// they count as one faulty replica.
    ///
    /// Bano et al., *Twins*, 2021.
    #[describe("Twins", group = "Faulty replicas")]
    pub twins: Vec<NodeId>,
    /// Leave out one rule of the protocol, to see what the rule is for.
    #[describe("Break a rule", group = "Rules")]
    pub mutant: Option<Mutant>,
    /// The keys of the run, which follow from its seed.
    #[serde(skip)]
    pub keys: KeyRing,
}

impl Options {
    /// How many replicas a cluster of `nodes` has. Twins do not count.
    pub(super) fn replicas(&self, nodes: usize) -> usize {
        nodes.saturating_sub(self.twins.len()).max(1)
    }

    /// How many prepares a prepared request needs. The primary sends none (section 4.2).
    pub(super) fn prepare_quorum(&self, replicas: usize) -> usize {
        let mut needed = byzantine_quorum(replicas).saturating_sub(1);
        if self.is(Mutant::SmallPreparedQuorum) {
            needed = needed.saturating_sub(1);
        }
        needed
    }

    /// How many commits a committed request needs (section 4.2).
    pub(super) fn commit_quorum(&self, replicas: usize) -> usize {
        let mut needed = byzantine_quorum(replicas);
        if self.is(Mutant::SmallCommitQuorum) {
            needed = (needed - 1).max(1);
        }
        needed
    }

    /// How many announcements of a checkpoint a replica waits for, where the rule asks for `needed`.
    pub(super) fn checkpoint_quorum(&self, needed: usize) -> usize {
        if self.is(Mutant::SingleCheckpoint) { 1 } else { needed }
    }

    /// How many matching replies a client needs: f + 1 (section 4.1), or a quorum with fast reads (section 5.1).
    pub(super) fn reply_quorum(&self, replicas: usize) -> usize {
        let needed = match self.read_only {
            true => byzantine_quorum(replicas),
            false => byzantine_faults(replicas) + 1,
        };
        if self.is(Mutant::FirstReply) { 1 } else { needed }
    }

    /// The replica that a node runs as. A twin runs as the replica that it copies.
    pub(super) fn identity(&self, node: NodeId, replicas: usize) -> NodeId {
        match node.index().checked_sub(replicas) {
            None => node,
            Some(place) => self.twins.get(place).copied().unwrap_or(node),
        }
    }

    /// The keys of the run. Options that never began a run have the keys of seed 0.
    pub fn keys(&self, nodes: usize) -> Arc<Keys> {
        match &self.keys.0 {
            Some(keys) => Arc::clone(keys),
            None => Keys::of(0, self.replicas(nodes), self.auth),
        }
    }

    /// The first option that is invalid for a cluster of `nodes`.
    pub(super) fn first_invalid(&self, nodes: usize) -> Option<InvalidValue> {
        let replicas = nodes.saturating_sub(self.twins.len());
        if !(1..=REPLICAS_MAX).contains(&replicas) {
            let found = format!("{replicas} replicas (without twins)");
            let expected = format!("1 to {REPLICAS_MAX} replicas");
            return Some(InvalidValue::new("nodes", found, expected));
        }
        if let Some(place) = self.twins.iter().position(|twin| twin.index() >= replicas) {
            let found = self.twins[place].to_string();
            let expected = format!("a replica from 0 to {}", replicas - 1);
            return Some(InvalidValue::new(format!("twins[{place}]"), found, expected));
        }
        beyond_limits(self, Options::DESCRIBED).or_else(|| {
            let least = self.checkpoint_interval;
            InvalidValue::of_number("window", self.window, [least, 2_000])
        })
    }
}

/// PBFT with one rule left out. Each variant says what goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[derive(Serialize, Deserialize, DescribeChoices, Schema)]
#[serde(rename_all = "snake_case")]
pub enum Mutant {
    /// A request can be executed although the next primary never hears of it. So its number can go
    /// to another request.
    #[describe("2f commits are enough", source = "4.2")]
    SmallCommitQuorum,
    /// Two different requests can be prepared for the same number in one view.
    #[describe("2f - 1 prepares are enough", source = "4.2")]
    SmallPreparedQuorum,
    /// Replicas that received different requests count each other's votes. So they execute
    /// different requests.
    #[describe("count votes for other requests too", source = "4.2")]
    DigestUnchecked,
    /// A request that was already executed can lose its number, even if no replica lies.
    #[describe("a new view drops prepared requests", source = "4.4")]
    DropsPrepared,
    /// A lying primary can drop a request that was already executed.
    #[describe("accept a new view without checking it", source = "4.4")]
    NewViewUnchecked,
    /// A request that was never prepared can replace one that was executed.
    #[describe("believe view changes without proof", source = "4.4")]
    ProofsUnchecked,
    /// A request from an old view can replace one that was executed in a later view.
    #[describe("prefer the older certificate", source = "4.4")]
    LowestViewWins,
    /// A lying primary can change its mind, and replace a request that is already prepared.
    #[describe("accept a second request for a number", source = "4.2")]
    SecondPrePrepare,
    /// One liar can vote in the names of all replicas.
    #[describe("believe the sender's name on a message", source = "2")]
    NoAuthentication,
    /// A single liar can give a client a false result.
    #[describe("a client believes the first reply", source = "4.1")]
    FirstReply,
    /// A replica can copy a false state from one liar, or delete messages that others still need.
    #[describe("one replica makes a checkpoint stable", source = "4.3")]
    SingleCheckpoint,
    /// A lying primary can make the replicas execute a request twice.
    #[describe("execute a request again if it is ordered again", source = "4.1")]
    ExecutesTwice,
    /// If messages are slow, the replicas leave every view before it has begun.
    #[describe("timeouts do not double", source = "4.5.2")]
    NoDoubling,
    /// A replica that notices no problem stays in its view. Then the others may be too few to begin
    /// the next view.
    #[describe("do not join f + 1 others that want a new view", source = "4.5.2")]
    NoJoin,
    /// A replica executes a request as soon as it has prepared it. The next primary may never hear of
    /// that, and give the same number to another request.
    // That is the tentative execution of section 5.1, without the rollback and the 2f + 1 replies that make it safe.
    #[describe("skip the commit phase", source = "4.2")]
    NoCommitPhase,
}
