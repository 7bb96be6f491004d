//! What is true of the whole cluster, whatever its nodes know: which values are chosen, and which ballots have a quorum.

use super::design::Design;
use super::{Ballot, Invariants, Mutant, Options};
use crate::base::NodeId;
use serde_json::{Value, json};

/// The answer lists this many of the latest ballots that have chosen a value. It also lists the first
/// one, and the first that has chosen another value.
const LATEST_CHOICES: usize = 64;

/// Answers a query of the page:
///
/// - `{"ballot": "2.1", "slot": s}`: the votes for slot s in that ballot, and whether the ballot's promises are a quorum.
/// - Any other: the values that single-decree Paxos has chosen, and whether they are sure to stay.
pub(super) fn answer(
    monitor: &Invariants,
    (options, design): (&Options, Design),
    nodes: usize,
    query: &Value,
) -> Value {
    let acceptors = options.acceptors_of(nodes as u16);
    let [promises, votes] = options.quorums(acceptors);
    if let Some(ballot) = query["ballot"].as_str().and_then(read_ballot) {
        let voters = monitor.voters(query["slot"].as_u64().unwrap_or(1), ballot);
        return json!({
            "voters": voters,
            "needed": votes,
            "is_chosen": voters.len() >= votes,
            "is_promised": monitor.promisers(ballot).len() >= promises,
        });
    }
    let risk = if !design.is_paxos() {
        Some("design")
    } else if options.mutant.is_some_and(|mutant| mutant != Mutant::SkipsHoles) {
        // In which order commands are executed does not matter to what is chosen.
        Some("mutant")
    } else if promises + votes <= usize::from(acceptors) {
        Some("quorums")
    } else {
        monitor.has_lost_a_disk().then_some("lost_disk")
    };
    let choices = monitor.choices();
    let conflict = choices.iter().position(|(_, value)| *value != choices[0].1);
    let is_listed = |k: usize| k == 0 || Some(k) == conflict || k + LATEST_CHOICES >= choices.len();
    let chosen = choices.iter().enumerate().filter(|(k, _)| is_listed(*k));
    let chosen = chosen.map(|(_, (ballot, value))| json!({ "ballot": ballot, "value": value }));
    json!({ "chosen": chosen.collect::<Vec<_>>(), "risk": risk })
}

/// Reads a ballot as JSON has it: `4.2`.
fn read_ballot(name: &str) -> Option<Ballot> {
    let (round, node) = name.split_once('.')?;
    Some(Ballot { round: round.parse().ok()?, node: NodeId(node.parse().ok()?) })
}
