//! The expected results of a run. A scenario with expectations is a test.

use super::facts::{ExpectFact, ExpectMilestone, often};
use super::report::Report;
use crate::base::{NodeId, counted};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// Conditions on the report. Fields that are left out are not checked.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct Expect {
    /// Exactly these invariants are violated.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub violated: Option<Vec<String>>,
    /// Whether the clients' history is linearizable.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub linearizable: Option<bool>,
    /// The least share of requests answered, from 0 to 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answered: Option<f64>,
    /// Facts that occur, and how often.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub facts: Vec<ExpectFact>,
    /// The same, by the words of their sentences.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub milestones: Vec<ExpectMilestone>,
    /// What was counted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub tallies: Vec<ExpectTally>,
    /// What nodes look like in the end.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub nodes: Vec<ExpectNode>,
    /// The responses that clients received.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub results: Vec<ExpectResult>,
}

/// How often something was counted that is no violation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct ExpectTally {
    /// The name.
    pub name: String,
    /// The minimum count; 1 when both limits are left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_least: Option<u64>,
    /// How often at the most.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_most: Option<u64>,
}

/// What a node looks like in the end.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct ExpectNode {
    /// The node.
    pub node: NodeId,
    /// A JSON pointer into its record: `/view/role`, `/status`.
    pub at: String,
    /// The expected value.
    pub is: Value,
}

/// A response that a client received.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct ExpectResult {
    /// The index of the operation among those of the script and the user, in order of their calls.
    pub request: usize,
    /// The result; null where there must be none.
    pub is: Value,
}

impl Expect {
    /// Whether the expectations depend on milestones of this kind.
    pub(super) fn reads(&self, kind: &str) -> bool {
        !self.milestones.is_empty() || self.facts.iter().any(|fact| fact.kind == kind)
    }

    /// The expectations that `report` does not meet, one sentence each. `built_in` is the number of
    /// built-in clients.
    pub fn unmet(&self, report: &Report, built_in: u16) -> Vec<String> {
        let mut unmet = Vec::new();
        if let Some(expected) = &self.violated {
            let mut expected = expected.clone();
            let mut found: Vec<_> = report.violations.iter().map(|v| v.invariant.clone()).collect();
            expected.sort_unstable();
            found.sort_unstable();
            found.dedup();
            if found != expected {
                let [found, expected] = [named(&found), named(&expected)];
                unmet.push(format!("the run violates {found}, and should violate {expected}"));
            }
        }
        if let Some(expected) = self.linearizable
            && report.linearizable != Some(expected)
        {
            let said = match (report.linearizable, expected) {
                (None, _) => "cannot be judged, and an expectation needs its verdict",
                (Some(_), true) => "is not linearizable, and should be",
                (Some(_), false) => "is linearizable, and should not be",
            };
            unmet.push(format!("the clients' history {said}"));
        }
        if let Some(least) = self.answered
            && report.availability.answered_share < least
        {
            let found = report.availability.answered_share;
            let [found, least] = [found, least].map(|share| (share * 1000.0).round() / 10.0);
            unmet.push(format!(
                "{found} % of the requests were answered, and should be at least {least} %"
            ));
        }
        unmet.extend(self.facts.iter().filter_map(|fact| fact.unmet(report)));
        unmet.extend(self.milestones.iter().filter_map(|milestone| milestone.unmet(report)));
        unmet.extend(self.tallies.iter().filter_map(|tally| tally.unmet(report)));
        unmet.extend(self.nodes.iter().filter_map(|node| node.unmet(report)));
        let asked: Vec<_> =
            report.history.iter().filter(|o| o.client >= u32::from(built_in)).collect();
        for ExpectResult { request, is } in &self.results {
            match asked.get(*request) {
                Some(operation) if operation.result == *is => {}
                Some(operation) => {
                    let found = &operation.result;
                    unmet.push(format!(
                        "request {request} was answered {found}, and should be answered {is}"
                    ));
                }
                None => unmet.push(format!("there is no request {request}")),
            }
        }
        unmet
    }
}

impl ExpectTally {
    fn unmet(&self, report: &Report) -> Option<String> {
        let Some(found) = report.tallies.iter().find(|tally| tally.name == self.name) else {
            return Some(format!("this protocol counts nothing of the name `{}`", self.name));
        };
        let least = self.at_least.unwrap_or(u64::from(self.at_most.is_none()));
        let most = self.at_most.unwrap_or(u64::MAX);
        if (least..=most).contains(&found.count) {
            return None;
        }
        let (count, often) = (counted(found.count, "time"), often(least, self.at_most));
        Some(format!("`{}` was counted {count}, and should be counted {often}", self.name))
    }
}

impl ExpectNode {
    fn unmet(&self, report: &Report) -> Option<String> {
        let record = report.final_nodes.get(self.node.index());
        let record = record.and_then(|record| serde_json::to_value(record).ok());
        let found = record.as_ref().and_then(|record| record.pointer(&self.at));
        if found == Some(&self.is) {
            return None;
        }
        let found = found.map_or("nothing".to_owned(), Value::to_string);
        Some(format!("node {} has {found} at {}, and should have {}", self.node, self.at, self.is))
    }
}

/// Names in a sentence.
fn named(names: &[String]) -> String {
    match names {
        [] => "nothing".to_owned(),
        names => names.iter().map(|name| format!("`{name}`")).collect::<Vec<_>>().join(" and "),
    }
}
