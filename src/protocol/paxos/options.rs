//! The settings of a scenario, and the mutants: Paxos with one rule left out.

use super::design::Simpler;
use crate::base::{
    DescribeChoices, DescribeOptions, InvalidValue, Micros, Schema, beyond_limits, quorum::majority,
};
use crate::protocol::election::invalid_timeout;
use serde::{Deserialize, Serialize};

/// The options of Paxos, with the defaults of a small cluster on a local network.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, DescribeOptions, Schema)]
#[schemars(rename = "PaxosOptions")]
#[serde(default, deny_unknown_fields)]
pub struct Options {
    /// One value for the whole run, or one command for each slot of a log.
    #[describe("What is decided", group = "Roles", default = Mode::Multi)]
    pub mode: Mode,
    /// This many nodes, counted from node 0, are acceptors. The others only propose and learn. 0
    /// makes every node an acceptor.
    #[describe("Acceptors", to = 101, default = 0)]
    pub acceptors: u16,
    /// If acceptors send their votes to every node, all nodes learn the value sooner. But this
    /// takes more messages.
    ///
    /// Simple, section 2.3.
    #[describe("Acceptors send their votes to", default = Learning::Proposer)]
    pub learners: Learning,
    /// The quorum of phase 1. 0 stands for a majority of the acceptors.
    #[describe("Promises needed", group = "Quorums", to = 101, default = 0)]
    pub phase1_quorum: u16,
    /// The quorum of phase 2. The two quorums together must be larger than the number of acceptors.
    ///
    /// 0 stands for a majority here too.
    #[describe("Votes needed", to = 101, default = 0)]
    pub phase2_quorum: u16,
    /// Quorums may then be so small that they share no acceptor, and two values can be chosen.
    #[describe("Allow quorums that do not overlap", default = false)]
    pub unsafe_quorums: bool,
    /// Single-decree: a proposer that has no quorum after this time tries a higher ballot.
    #[describe("Ballot timeout", group = "Ballots", from = 0.001, default = Micros::from_ms(100))]
    #[serde(rename = "ballot_timeout_ms")]
    pub ballot_timeout: Micros,
    /// A proposer that hears of a later ballot waits a random time. Without this, two proposers can
    /// block each other forever.
    ///
    /// Simple, section 2.4.
    #[describe("Wait after a refusal", default = true)]
    pub back_off: bool,
    /// The first wait is a random time from this range. The range doubles with each further wait.
    ///
    /// Up to sixteen times.
    #[describe("First wait after a refusal", default = [10, 60].map(Micros::from_ms))]
    #[serde(rename = "back_off_ms")]
    pub back_off_span: [Micros; 2],
    /// If an acceptor gets a second request for the ballot that it promised last, it promises that
    /// ballot again.
    ///
    /// So a promise that was lost or doubled does no harm (Parliament, 2.3).
    #[describe("Promise again", default = true)]
    pub repromise: bool,
    /// Single-decree: how often a node that does not know the chosen value asks another node. 0 means
    /// never.
    #[describe("Time between questions", default = Micros::from_ms(300))]
    #[serde(rename = "ask_ms")]
    pub ask: Micros,
    /// Single-decree: a node runs a ballot for each request, even if it knows the chosen value. As
    /// an acceptor it then reports only its vote.
    #[describe("Always run a ballot", default = false)]
    pub always_prepare: bool,
    /// Multi-Paxos: a node that hears from no leader for a random time from this range tries to
    /// take over.
    #[describe("Election timeout", group = "Leader and log", from = 0.002,
        default = [150, 300].map(Micros::from_ms))]
    #[serde(rename = "election_timeout_ms")]
    pub election_timeout: [Micros; 2],
    /// Multi-Paxos: how often a leader sends a message to each other node, even if there is nothing
    /// new.
    #[describe("Heartbeat interval", from = 0.001, to = 999_999_999.999,
        default = Micros::from_ms(50))]
    #[serde(rename = "heartbeat_ms")]
    pub heartbeat: Micros,
    /// Multi-Paxos: after this many slots, a node replaces them with a snapshot of its state. 0
    /// keeps the whole log.
    #[describe("Slots between snapshots", default = 0)]
    pub snapshot_every: u32,
    /// Multi-Paxos: how the leader answers a read (get).
    #[describe("Reads", default = Reads::Log)]
    pub reads: Reads,
    /// How far any clock may run fast or slow, in parts per million. The lease is shortened by about
    /// twice that.
    #[describe("Assumed clock drift", unit = "ppm", to = 500_000, default = 0)]
    pub lease_drift_ppm: u32,
    /// Leave out one rule of the protocol, to see what the rule is for.
    #[describe("Break a rule", group = "Rules")]
    pub mutant: Option<Mutant>,
    /// Single-decree: run one of the simpler protocols from which the course derives Paxos. Each of
    /// them fails.
    #[describe("Simpler design")]
    pub design: Simpler,
}

impl Options {
    /// Whether a single value is decided.
    pub fn is_single(&self) -> bool {
        self.mode == Mode::Single
    }

    /// Whether a node runs a ballot although it knows the chosen value (Simple, 2.2).
    pub(super) fn always_prepares(&self) -> bool {
        self.always_prepare && self.is_single()
    }

    /// How many of `nodes` are acceptors.
    pub fn acceptors_of(&self, nodes: u16) -> u16 {
        match self.acceptors {
            0 => nodes,
            some => some.min(nodes),
        }
    }

    /// How many of `acceptors` have to promise, and how many have to accept.
    pub fn quorums(&self, acceptors: u16) -> [usize; 2] {
        [self.phase1_quorum, self.phase2_quorum].map(|quorum| match quorum {
            0 => majority(usize::from(acceptors)),
            some => usize::from(some),
        })
    }

    /// How long a lease lasts after the leader has requested it: the shortest election timeout, less
    /// the greatest difference that the assumed drift can make (Live, 5.2).
    pub(super) fn lease(&self) -> Micros {
        self.election_timeout[0].less_drift(self.lease_drift_ppm)
    }

    /// The first option that is invalid for a cluster of `nodes`.
    pub(super) fn first_invalid(&self, nodes: usize) -> Option<InvalidValue> {
        let nodes = u16::try_from(nodes).unwrap_or(u16::MAX);
        let n = self.acceptors_of(nodes);
        beyond_limits(self, Options::DESCRIBED)
            .or_else(|| InvalidValue::of_number("nodes", nodes, [1, 101]))
            .or_else(|| InvalidValue::of_number("acceptors", self.acceptors, [0, nodes]))
            .or_else(|| InvalidValue::of_number("phase1_quorum", self.phase1_quorum, [0, n]))
            .or_else(|| InvalidValue::of_number("phase2_quorum", self.phase2_quorum, [0, n]))
            .or_else(|| InvalidValue::of_range("back_off_ms", self.back_off_span))
            .or_else(|| invalid_timeout(self.election_timeout, self.heartbeat))
            .or_else(|| self.invalid_quorums(u32::from(n)))
            .or_else(|| self.invalid_design())
    }

    fn invalid_design(&self) -> Option<InvalidValue> {
        let is_invalid = self.design.0.is_some() && !self.is_single();
        is_invalid.then(|| InvalidValue::new("mode", "multi", "single, which `design` needs"))
    }

    /// Flexible, section 3: each quorum of phase 1 must share an acceptor with each quorum of phase 2.
    /// Nothing else is required of quorums.
    fn invalid_quorums(&self, n: u32) -> Option<InvalidValue> {
        let [first, second] = self.quorums(n as u16).map(|quorum| quorum as u32);
        if first + second > n || self.unsafe_quorums {
            return None;
        }
        let found = format!("{second} of {n} acceptors, with {first} for phase 1");
        let expected = format!(
            "at least {}, so that every two quorums of the two phases share an acceptor \
             (or unsafe_quorums, to see what breaks)",
            n + 1 - first
        );
        Some(InvalidValue::new("phase2_quorum", found, expected))
    }
}

/// Whether the nodes agree on one value or on a log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[derive(Serialize, Deserialize, DescribeChoices, Schema)]
#[schemars(rename = "PaxosMode")]
#[serde(rename_all = "snake_case")]
pub enum Mode {
    /// Each slot of the log gets a command, and every node executes the commands in order.
    ///
    /// Simple, section 3.
    #[default]
    #[describe("a log of commands (Multi-Paxos)")]
    Multi,
    /// One of the proposed values is chosen, once and for all.
    ///
    /// Simple, section 2.
    #[describe("one value (single-decree Paxos)")]
    Single,
}

/// The nodes to which acceptors send their votes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[derive(Serialize, Deserialize, DescribeChoices, Schema)]
#[schemars(rename = "PaxosLearning")]
#[serde(rename_all = "snake_case")]
pub enum Learning {
    /// This takes fewer messages, but the other nodes learn the value later.
    #[default]
    #[describe("the proposer, which tells the others")]
    Proposer,
    /// Each node counts the votes for itself.
    #[describe("every node")]
    Everybody,
}

/// How the leader answers a read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[derive(Serialize, Deserialize, DescribeChoices, Schema)]
#[schemars(rename = "PaxosReads")]
#[serde(rename_all = "snake_case")]
pub enum Reads {
    /// The leader gives the read a slot of the log, like a write.
    #[default]
    #[describe("through the log")]
    Log,
    /// While its lease runs, the leader answers without asking anyone. If a clock drifts more than
    /// assumed, a read can return an old value.
    ///
    /// During a lease, enough acceptors refuse other proposers that none of them can finish
    /// phase 1 (Live, 5.2).
    #[describe("trust a lease (depends on clocks)")]
    Lease,
}

/// Paxos with one rule left out. Each variant says what goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[derive(Serialize, Deserialize, DescribeChoices, Schema)]
#[schemars(rename = "PaxosMutant")]
#[serde(rename_all = "snake_case")]
pub enum Mutant {
    /// Two proposers can use the same ballot and propose two values in it.
    #[describe("number ballots 1, 2, 3 without the node's number", source = "Parliament 2.2")]
    SharedBallots,
    /// Each half of the acceptors can choose a value of its own.
    #[describe("accept half as a quorum", source = "Parliament 2.1")]
    HalfQuorum,
    /// A proposer can replace a value that is already chosen.
    ///
    /// Simple, 2.2.
    #[describe("ignore reported values and propose its own", source = "P2c")]
    KeepsOwnValue,
    /// A proposer can adopt an old value although a later one is already chosen.
    #[describe("adopt the value of the lowest ballot", source = "P2c")]
    LowestAccepted,
    /// A proposer can adopt an old value that many have accepted, although a later one is already
    /// chosen.
    #[describe("adopt the value that most acceptors report", source = "P2c")]
    MostFrequent,
    /// A late message of an old ballot can still get a value accepted, after a newer ballot has chosen
    /// another.
    #[describe("accept ballots below the promised one", source = "P1a")]
    AcceptBelowPromise,
    /// After a crash, an acceptor accepts what it had promised to refuse.
    #[describe("forget promises in a crash", source = "2.5")]
    PromiseNotPersisted,
    /// After a crash, an acceptor does not report the value that it accepted, although that value
    /// may already be chosen.
    ///
    /// The acceptor also accepts what it had promised to refuse.
    #[describe("forget promises and votes in a crash", source = "2.5")]
    AcceptorForgets,
    /// After a crash, a proposer can propose another value in a ballot that it has already used.
    ///
    /// Simple, 2.5: "each proposer remembers (in stable storage) the highest-numbered proposal it has
    /// tried to issue".
    #[describe("forget which ballots it has used in a crash", source = "2.5")]
    RoundNotPersisted,
    /// An acceptor may have accepted a value after it made the old promise. The proposer never
    /// hears of that value.
    #[describe("count promises made to earlier ballots", source = "2.2")]
    StalePromises,
    /// A node can learn a value that no quorum accepted in one ballot, so it was never chosen.
    #[describe("add up votes from several ballots", source = "Parliament 2.1")]
    CountsValues,
    /// If a vote arrives twice, it counts as two votes. So too few acceptors can choose a value.
    #[describe("count a duplicated vote twice", source = "Parliament 2.1")]
    VotesNotVoters,
    /// A new leader can replace commands that are already chosen.
    ///
    /// The leader fills the gaps of its own log with no-ops.
    #[describe("fill gaps without looking at the reports", source = "3")]
    GapsUnasked,
    /// Nodes execute commands in different orders, so their states differ.
    #[describe("execute commands before the gaps are filled", source = "3")]
    SkipsHoles,
    /// The old leader still answers reads while a new one takes writes, so clients get old values.
    #[describe("promise a rival while a lease runs", source = "Live 5.2")]
    LeaseNotHonoured,
    /// If responses are slow, the leader trusts its lease for longer than the acceptors granted it.
    #[describe("start a lease when the response arrives", source = "Live 5.2")]
    LeaseFromAnswer,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quorums_that_may_not_overlap_are_invalid() {
        let with = |phase1_quorum, phase2_quorum, unsafe_quorums| Options {
            phase1_quorum,
            phase2_quorum,
            unsafe_quorums,
            ..Options::default()
        };
        for (first, second, fits) in [
            (0, 0, true),
            (4, 2, true),
            (2, 4, true),
            (5, 1, true),
            (0, 2, false),
            (2, 3, false),
            (3, 2, false),
            (4, 1, false),
        ] {
            let invalid = with(first, second, false).first_invalid(5);
            assert_eq!(invalid.is_none(), fits, "{first} and {second}: {invalid:?}");
            assert_eq!(with(first, second, true).first_invalid(5), None);
        }
        let invalid = with(2, 2, false).first_invalid(5).expect("they may not overlap");
        assert_eq!(invalid.path, "phase2_quorum");
        assert!(invalid.expected.starts_with("at least 4"), "{invalid}");
        assert!(with(6, 0, true).first_invalid(5).is_some(), "there are five");
    }
}
