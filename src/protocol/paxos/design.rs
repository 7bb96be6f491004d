//! Simpler designs that lead to single-decree Paxos (Simple, section 2.2). Each one fails.

use super::{Accept, Ballot, Promise, Report, Rule, Value};
use crate::base::{DescribeChoices, OptionInfo, Schema, Setting, explain};
use serde::{Deserialize, Serialize};

/// A simpler design, or null for Paxos.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, Schema)]
#[schemars(inline)]
#[serde(from = "Option<Design>")]
pub struct Simpler(pub(super) Option<Design>);

/// A scenario may also name Paxos.
impl From<Option<Design>> for Simpler {
    fn from(design: Option<Design>) -> Simpler {
        Simpler(design.filter(|design| !design.is_paxos()))
    }
}

impl Setting for Simpler {
    const PLAIN: OptionInfo =
        OptionInfo { choices: Design::DESCRIBED.split_at(1).1, ..<Option<Design>>::PLAIN };
}

/// Paxos, or a simpler design that fails.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[derive(Serialize, Deserialize, DescribeChoices, Schema)]
#[schemars(rename = "PaxosDesign")]
#[serde(rename_all = "snake_case")]
pub enum Design {
    /// Acceptors promise in phase 1, and accept in phase 2.
    #[default]
    Paxos,
    /// There is no phase 1. If the acceptors keep different values, no value gets a majority.
    #[describe("an acceptor keeps its first value")]
    FirstValue,
    /// There is no phase 1. A later proposer can replace a chosen value.
    #[describe("an acceptor accepts every value")]
    EveryValue,
    /// Phase 1 only reports votes. Two proposers can both find none.
    #[describe("a proposer asks first, without promises")]
    AskFirst,
    /// Phase 1 only reports votes. An earlier ballot can still be chosen after a later one has asked.
    #[describe("an acceptor ignores ballots below its vote")]
    RisingBallots,
    /// A late message can replace a vote with one of an earlier ballot.
    #[describe("a vote does not raise the promise")]
    PromiseOnce,
}

impl Design {
    pub(super) fn is_paxos(self) -> bool {
        self == Design::Paxos
    }

    pub(super) fn has_phase_1(self) -> bool {
        !matches!(self, Design::FirstValue | Design::EveryValue)
    }

    /// Whether an acceptor's response in phase 1 is a promise.
    pub(super) fn promises(self) -> bool {
        matches!(self, Design::Paxos | Design::PromiseOnce)
    }

    /// Why an acceptor that has accepted `value` in `ballot` ignores a request, if it does.
    pub(super) fn ignores(
        self,
        request: &Accept,
        ballot: Ballot,
        value: &Value,
    ) -> Option<&'static str> {
        match self {
            Design::FirstValue if request.values.as_slice().first() != Some(value) => {
                explain::applied(Rule::KeepFirstValue);
                Some("it keeps the first value that it accepted")
            }
            Design::RisingBallots if request.ballot < ballot => {
                explain::applied(Rule::KeepLaterBallot);
                Some("it has accepted a later ballot")
            }
            _ => None,
        }
    }

    /// An acceptor's response in phase 1 of a simpler design. Its vote may be later than `ballot`.
    /// A proposer would ignore that as malformed, so the acceptor reports it as a vote in `ballot`.
    pub(super) fn response(ballot: Ballot, reports: impl Iterator<Item = Report>) -> Promise {
        let reports = reports.map(|report| Report { ballot: report.ballot.min(ballot), ..report });
        Promise { ballot, reports: reports.collect(), snapshot: None }
    }
}
