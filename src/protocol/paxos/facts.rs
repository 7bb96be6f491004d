//! What is true of the whole cluster, whatever its nodes know: which values are chosen, and which ballots have a quorum.

use super::{Ballot, Mutant, Paxos, Value, Voters};
use crate::base::queries::{guarantees, queries};
use crate::base::{Cluster, NodeId, Schema};
use serde::Serialize;

/// The answer lists this many of the latest ballots that have chosen a value. It also lists the first
/// one, and the first that has chosen another value.
const LATEST_CHOICES: usize = 64;

queries! {
    "PaxosQueries" with super::Rule;
    fn answer(cluster: &Cluster<Paxos>; query);
    /// The votes and promises of a ballot such as `"2.1"`. The default slot is 1.
    ballot { ballot: String, slot: Option<u64> } -> Option<BallotFacts> =
        read_ballot(&ballot).map(|ballot| ballot_facts(cluster, ballot, slot.unwrap_or(1)));
    /// The rules that the nodes keep. A mutant breaks one or more.
    guarantees { guarantees: bool } -> Guarantees = Guarantees::under(cluster.options.mutant);
    /// The values that single-decree Paxos has chosen, and whether they are sure to stay.
    overview {} -> Overview = overview(cluster);
}

guarantees! {
    "PaxosGuarantees";
    /// Two quorums are large enough to share an acceptor, unless the options say otherwise.
    needs_quorum unless HalfQuorum,
    /// An acceptor refuses a ballot below its promise.
    refuses_lower_ballots unless AcceptBelowPromise,
    /// A promise survives a crash.
    stores_promises unless AcceptorForgets | PromiseNotPersisted,
    /// A proposer counts only promises for its current ballot.
    ignores_old_promises unless StalePromises,
    /// A proposer prefers a reported value to its own.
    adopts_reported unless KeepsOwnValue,
    /// A proposer takes the value of the highest reported ballot.
    adopts_highest unless KeepsOwnValue | LowestAccepted | MostFrequent,
    /// Only the votes of one ballot add up.
    counts_one_ballot unless CountsValues,
    /// A repeated vote does not count.
    counts_voters_once unless VotesNotVoters,
    /// A leader puts a no-op only into a slot without a reported vote.
    fills_only_gaps unless GapsUnasked,
    /// Commands are executed in the order of their slots.
    executes_in_order unless SkipsHoles,
}

/// How many promises and how many votes are a quorum.
fn quorums(cluster: &Cluster<Paxos>) -> [usize; 2] {
    cluster.options.quorums(acceptors(cluster))
}

fn acceptors(cluster: &Cluster<Paxos>) -> u16 {
    cluster.options.acceptors_of(cluster.nodes.len() as u16)
}

#[derive(Serialize, Schema)]
#[schemars(rename = "PaxosBallotFacts")]
struct BallotFacts {
    /// The acceptors that have accepted the ballot's value for the slot.
    voters: Voters,
    /// How many votes choose a value.
    needed: usize,
    /// Whether the voters are a quorum.
    is_chosen: bool,
    /// Single-decree: whether a quorum has promised the ballot.
    is_promised: bool,
}

fn ballot_facts(cluster: &Cluster<Paxos>, ballot: Ballot, slot: u64) -> BallotFacts {
    let [promises, needed] = quorums(cluster);
    let voters = cluster.monitor.voters(slot, ballot);
    let is_promised = cluster.monitor.promisers(ballot).len() >= promises;
    BallotFacts { voters, needed, is_chosen: voters.len() >= needed, is_promised }
}

#[derive(Serialize, Schema)]
#[schemars(rename = "PaxosOverview")]
struct Overview {
    /// What quorums have accepted, in that order.
    chosen: Vec<Chosen>,
    risk: Option<Risk>,
}

#[derive(Serialize, Schema)]
#[schemars(inline)]
struct Chosen {
    #[schemars(with = "String")]
    ballot: Ballot,
    value: Value,
}

/// Why a later ballot may choose another value.
#[derive(Serialize, Schema)]
#[schemars(inline)]
#[serde(rename_all = "snake_case")]
enum Risk {
    Design,
    Mutant,
    Quorums,
    LostDisk,
}

fn overview(cluster: &Cluster<Paxos>) -> Overview {
    let [promises, votes] = quorums(cluster);
    let risk = if cluster.options.design.0.is_some() {
        Some(Risk::Design)
    } else if cluster.options.mutant.is_some_and(|mutant| mutant != Mutant::SkipsHoles) {
        // In which order commands are executed does not matter to what is chosen.
        Some(Risk::Mutant)
    } else if promises + votes <= usize::from(acceptors(cluster)) {
        Some(Risk::Quorums)
    } else {
        cluster.monitor.has_lost_a_disk().then_some(Risk::LostDisk)
    };
    let choices = cluster.monitor.choices();
    let conflict = choices.iter().position(|(_, value)| *value != choices[0].1);
    let is_listed = |k: usize| k == 0 || Some(k) == conflict || k + LATEST_CHOICES >= choices.len();
    let chosen = choices.iter().enumerate().filter(|(k, _)| is_listed(*k));
    let chosen =
        chosen.map(|(_, (ballot, value))| Chosen { ballot: *ballot, value: value.clone() });
    Overview { chosen: chosen.collect(), risk }
}

/// Reads a ballot as JSON has it: `4.2`.
fn read_ballot(name: &str) -> Option<Ballot> {
    let (round, node) = name.split_once('.')?;
    Some(Ballot { round: round.parse().ok()?, node: NodeId(node.parse().ok()?) })
}
