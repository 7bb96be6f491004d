//! The bounds of a search, as the caller gives them.

use crate::base::{InvalidValue, NodeId};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// Which runs a search covers. A field that is `None` has its default. A field of another protocol is an error.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Bounds {
    /// The protocol's name: `paxos`, `raft`, or any name for [`Search::of`](super::Search::of).
    pub protocol: String,
    /// The rule that is left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mutant: Option<String>,
    /// The protocol's options, as in a scenario. The search refuses timeouts, and rules that need a clock.
    #[serde(default, skip_serializing_if = "Map::is_empty")]
    pub options: Map<String, Value>,
    /// The number of nodes. The default is 3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub nodes: Option<u16>,
    /// Whether nodes crash and restart, any number of times. By default they do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub crashes: Option<bool>,
    /// The timers that fire. The default is `ballot` for Paxos, `election` for Raft, and all for your own protocol.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timers: Option<Vec<String>>,
    /// The properties to check. The default is all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub properties: Option<Vec<String>>,
    /// Paxos: how many ballots each node may begin. By default two nodes begin one each.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ballots: Option<Vec<u8>>,
    /// Raft: the highest term. The default is the number of `candidates`, or else 2.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub terms: Option<u8>,
    /// Raft: how many writes the leaders get. The default is 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub writes: Option<u8>,
    /// Raft: the only node that stands in term 1, in term 2, and so on. By default every node may stand.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub candidates: Option<Vec<NodeId>>,
    /// Your own protocol: the requests, as in a script. Each arrives at most once, at any node. The default is two of the
    /// protocol's examples.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub requests: Option<Vec<Value>>,
    /// Your own protocol: how often timers fire at each node. By default there is no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timeouts: Option<u8>,
    /// Your own protocol: the kind of fact that some run must report. By default any fact will do whose class is
    /// `Decision`, or else `Leadership`, or else any fact that is not quiet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub witness: Option<String>,
}

impl Bounds {
    /// The default bounds of a protocol.
    pub fn new(protocol: &str) -> Bounds {
        Bounds { protocol: protocol.to_owned(), ..Bounds::default() }
    }

    /// The mutant, whether its field or the options name it.
    pub(super) fn mutant_name(&self) -> Option<&str> {
        self.mutant.as_deref().or_else(|| self.options.get("mutant")?.as_str())
    }

    /// Refuses the fields of other protocols.
    pub(super) fn allow_only(&self, own: &[&str]) -> Result<(), InvalidValue> {
        let given = [
            ("ballots", self.ballots.is_some()),
            ("terms", self.terms.is_some()),
            ("writes", self.writes.is_some()),
            ("candidates", self.candidates.is_some()),
            ("requests", self.requests.is_some()),
            ("timeouts", self.timeouts.is_some()),
            ("witness", self.witness.is_some()),
        ];
        match given.iter().find(|(name, is_given)| *is_given && !own.contains(name)) {
            Some((name, _)) => {
                let expected = format!("the bounds of {}: {}", self.protocol, own.join(", "));
                Err(InvalidValue::new(*name, "a bound of another protocol", expected))
            }
            None => Ok(()),
        }
    }
}

/// Returns `value` if it is within `range`.
pub(super) fn in_range<N: Copy + PartialOrd + std::fmt::Display>(
    path: &str,
    value: N,
    range: [N; 2],
) -> Result<N, InvalidValue> {
    InvalidValue::of_number(path, value, range).map_or(Ok(value), Err)
}

/// Checks that `name` is one of `known`.
pub(super) fn one_of(path: &str, name: &str, known: &[String]) -> Result<(), InvalidValue> {
    let expected = match known {
        _ if known.iter().any(|it| it == name) => return Ok(()),
        [] => "none, because the protocol has none".to_owned(),
        _ => format!("one of {}", known.join(", ")),
    };
    Err(InvalidValue::new(path, format!("{name:?}"), expected))
}
