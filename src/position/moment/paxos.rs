//! The promises and votes of a Paxos run as a position.

use super::shown::{Labels, Message, Shown, check_size, number};
use crate::base::quorum::majority;
use crate::position::names::with_verb;
use crate::position::paxos::Ballot;
use serde_json::{Value, json};
use std::collections::BTreeSet;

pub(super) fn text(shown: &mut Shown) -> Result<String, String> {
    if shown.options["mode"] != "single" {
        return Err("This run is Multi-Paxos, which decides a value for each slot. \
            A position is about one value, as in single-decree Paxos."
            .into());
    }
    let acceptors = number(&shown.views[0]["acceptors"]) as usize;
    check_size(acceptors, "acceptors")?;
    if shown.views[0]["quorums"] != json!([majority(acceptors), majority(acceptors)]) {
        return Err("The quorums of a position are majorities, and this run has others.".into());
    }
    shown.warn_of_faults();
    warn_of_proposers(shown);
    warn_of_learners(shown, acceptors);
    let mut labels = Labels::default();
    let lines = shown.views[..acceptors].iter().map(|view| {
        let vote = view["accepted"]["value"].as_str().zip(view["accepted"]["ballot"].as_str());
        match (view["promised"].as_str(), vote) {
            (None, None) => "-\n".to_owned(),
            (Some(promise), None) => format!("{promise} -\n"),
            (promise, Some((value, ballot))) => {
                format!("{} {}@{ballot}\n", promise.unwrap_or("-"), labels.of(value, value))
            }
        }
    });
    Ok(lines.collect())
}

/// A proposer repeats no message within a ballot. So an old ballot can go on only through messages that are under way.
fn warn_of_proposers(shown: &mut Shown) {
    let proposers = shown.under_way.iter().filter_map(|it| proposer_at_work(it, &shown.views));
    let proposers: Vec<usize> = proposers.collect::<BTreeSet<_>>().into_iter().collect();
    if !proposers.is_empty() {
        shown.warn(format!(
            "{} with messages under way. They could add promises or votes that change the answers, \
             and the position leaves them out.",
            with_verb(&proposers, "has a ballot", "have ballots")
        ));
    }
}

/// Returns the proposer whose ballot the message can still carry forward.
fn proposer_at_work(Message { from, to, kind, body }: &Message, views: &[Value]) -> Option<usize> {
    let ballot_of = |ballot: &Value| ballot.as_str().and_then(|text| text.parse::<Ballot>().ok());
    let (ballot, promised) = (ballot_of(&body["ballot"]), ballot_of(&views[*to]["promised"]));
    let prepares = |node: usize| {
        let attempt = &views[node]["proposer"];
        attempt["phase"] == 1 && attempt["ballot"] == body["ballot"]
    };
    match kind.as_str() {
        "Prepare" if ballot > promised || (ballot == promised && prepares(*from)) => Some(*from),
        "Promise" if prepares(*to) => Some(*to),
        "Accept" if ballot >= promised && views[*to]["accepted"]["ballot"] != body["ballot"] => {
            Some(*from)
        }
        _ => None,
    }
}

/// A position has no learners. That matters only if its votes do not show the choice.
fn warn_of_learners(shown: &mut Shown, acceptors: usize) {
    let votes: Vec<&Value> =
        shown.views[..acceptors].iter().map(|view| &view["accepted"]).collect();
    let has_quorum = |vote: &&Value| {
        !vote.is_null()
            && votes.iter().filter(|other| *other == vote).count() >= majority(acceptors)
    };
    let has_learned = |node: &usize| !shown.views[*node]["decided"].is_null();
    let learners: Vec<usize> = (0..shown.views.len()).filter(has_learned).collect();
    if !learners.is_empty() && !votes.iter().any(has_quorum) {
        shown.warn(format!(
            "{} which value is chosen. The answers use only the promises and the votes.",
            with_verb(&learners, "has learned", "have learned")
        ));
    }
}
