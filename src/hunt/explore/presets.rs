//! Bounds that are known to be useful, and the mutants that each of them shows.

use super::bounds::{Bounds, one_of};
use crate::scenario::{ScenarioError, describe};
use serde::Serialize;

/// Named bounds.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Preset {
    /// The name for `synod hunt --preset`.
    pub name: &'static str,
    /// The bounds in a few words.
    pub title: &'static str,
    /// The bounds.
    pub bounds: Bounds,
    /// Whether searching the correct protocol takes too long for the page.
    pub is_large: bool,
    /// The mutants for which these bounds are suggested.
    pub shows: &'static [&'static str],
}

/// A [`Preset`] with its bounds as JSON.
struct Row {
    name: &'static str,
    title: &'static str,
    bounds: &'static str,
    is_large: bool,
    shows: &'static [&'static str],
}

const PAXOS: &[Row] = &[
    Row {
        name: "two-proposers",
        title: "Two proposers, one ballot each",
        bounds: r#"{ "protocol": "paxos", "ballots": [1, 1, 0] }"#,
        is_large: false,
        shows: &[
            "shared_ballots",
            "half_quorum",
            "keeps_own_value",
            "accept_below_promise",
            "promise_not_persisted",
            "acceptor_forgets",
        ],
    },
    Row {
        name: "one-proposer",
        title: "Three acceptors, and a separate proposer with two ballots",
        bounds: r#"{ "protocol": "paxos", "ballots": [0, 0, 0, 2], "options": { "acceptors": 3 } }"#,
        is_large: false,
        shows: &["round_not_persisted", "votes_not_voters"],
    },
    Row {
        name: "separate-proposers",
        title: "Three acceptors, and two separate proposers with one ballot each",
        bounds: r#"{ "protocol": "paxos", "ballots": [0, 0, 0, 1, 1], "options": { "acceptors": 3 } }"#,
        is_large: false,
        shows: &[],
    },
    Row {
        name: "three-ballots",
        title: "Two proposers, one of which tries again",
        bounds: r#"{ "protocol": "paxos", "ballots": [2, 1, 0] }"#,
        is_large: false,
        shows: &["lowest_accepted", "stale_promises", "counts_values"],
    },
    Row {
        name: "four-ballots",
        title: "Two proposers, two ballots each",
        bounds: r#"{ "protocol": "paxos", "ballots": [2, 2, 0], "crashes": false }"#,
        is_large: true,
        shows: &[],
    },
    Row {
        name: "three-proposers",
        title: "Three proposers, one of which tries again",
        bounds: r#"{ "protocol": "paxos", "ballots": [2, 1, 1], "crashes": false }"#,
        is_large: true,
        shows: &[],
    },
    Row {
        name: "five-nodes",
        title: "Five nodes and two ballots",
        bounds: r#"{ "protocol": "paxos", "ballots": [1, 1, 0, 0, 0], "crashes": false }"#,
        is_large: true,
        shows: &[],
    },
    Row {
        name: "five-nodes-retry",
        title: "Five nodes and three ballots",
        bounds: r#"{ "protocol": "paxos", "ballots": [2, 1, 0, 0, 0], "crashes": false }"#,
        is_large: true,
        shows: &["most_frequent"],
    },
];

const RAFT: &[Row] = &[
    Row {
        name: "one-term",
        title: "One term, one write",
        bounds: r#"{ "protocol": "raft", "terms": 1, "writes": 1 }"#,
        is_large: false,
        shows: &["vote_not_persisted", "half_quorum"],
    },
    Row {
        name: "four-nodes",
        title: "Four nodes and one term",
        bounds: r#"{ "protocol": "raft", "nodes": 4, "terms": 1, "writes": 0 }"#,
        is_large: false,
        shows: &["votes_not_voters"],
    },
    Row {
        name: "two-terms",
        title: "Two terms, one write",
        bounds: r#"{ "protocol": "raft", "terms": 2, "writes": 1 }"#,
        is_large: false,
        shows: &[
            "no_log_check",
            "no_term_check",
            "truncate_always",
            "keeps_leading",
            "acknowledge_before_durable",
        ],
    },
    Row {
        name: "three-terms",
        title: "Three terms, one write",
        bounds: r#"{ "protocol": "raft", "terms": 3, "writes": 1, "crashes": false }"#,
        is_large: true,
        shows: &["length_only_check"],
    },
    Row {
        name: "figure-8",
        title: "Figure 8: nodes 0 and 2 take turns for four terms",
        bounds: r#"{ "protocol": "raft", "candidates": [0, 2, 0, 2], "writes": 2, "crashes": false,
            "options": { "batch": 1, "no_op": false } }"#,
        is_large: true,
        shows: &["old_term_commit", "match_own_last"],
    },
];

/// The mutants that no bounds can show, each with what it needs.
const OUT_OF_REACH: &[(&str, &str)] = &[
    ("gaps_unasked", "Multi-Paxos"),
    ("skips_holes", "Multi-Paxos"),
    ("lease_not_honoured", "leases"),
    ("lease_from_answer", "leases"),
    ("read_before_commit", "reads"),
    ("reused_read_token", "reads"),
    ("early_single_change", "changes of members"),
    ("old_snapshot", "snapshots"),
    // Only the heartbeat to a follower that waits for a snapshot leaves a conflicting entry in place.
    ("commit_own_last", "snapshots"),
    ("no_random_timeout", "a check of liveness"),
    ("no_rearm", "a check of liveness"),
];

/// Returns the presets of a built-in protocol, smallest first. Only Paxos and Raft have some.
pub fn presets(protocol: &str) -> Vec<Preset> {
    let rows = match protocol {
        "paxos" => PAXOS,
        "raft" => RAFT,
        _ => &[],
    };
    let preset = |&Row { name, title, bounds, is_large, shows }| {
        let bounds = serde_json::from_str(bounds).expect("a test reads each preset");
        Preset { name, title, bounds, is_large, shows }
    };
    rows.iter().map(preset).collect()
}

impl Bounds {
    /// Returns small bounds that show what goes wrong in a mutant. Without a mutant, returns the default bounds.
    ///
    /// # Errors
    /// The search does not cover the protocol, or it cannot show the mutant.
    pub fn suggested(protocol: &str, mutant: Option<&str>) -> Result<Bounds, ScenarioError> {
        check_reach(protocol, mutant)?;
        let default = if protocol == "raft" { "two-terms" } else { "three-ballots" };
        let fits =
            |it: &Preset| mutant.map_or(it.name == default, |mutant| it.shows.contains(&mutant));
        let preset = presets(protocol).into_iter().find(fits);
        let bounds = preset.map_or_else(|| Bounds::new(protocol), |preset| preset.bounds);
        Ok(Bounds { mutant: mutant.map(str::to_owned), ..bounds })
    }
}

/// Refuses a built-in protocol that the search does not cover, and a mutant whose missing rule would never apply.
pub(super) fn check_reach(protocol: &str, mutant: Option<&str>) -> Result<(), ScenarioError> {
    if presets(protocol).is_empty() {
        let expected = "paxos or raft: the search of every run covers no other built-in protocol";
        return Err(ScenarioError::new("protocol", format!("{protocol:?}"), expected));
    }
    let Some(mutant) = mutant else { return Ok(()) };
    one_of("mutant", mutant, &describe(protocol)?.mutants)?;
    OUT_OF_REACH.iter().find(|(name, _)| *name == mutant).map_or(Ok(()), |(_, need)| {
        let expected = format!("a rule that the search of every run can show. This one needs {need}: use the random hunt");
        Err(ScenarioError::new("mutant", format!("{mutant:?}"), expected))
    })
}
