//! What later ballots can do. They are above all promises, so only the votes matter.
//!
//! One ballot is enough to decide: a new vote is the highest, so it never lets a quorum force a value that none forced before.

use super::position::Position;
use super::votes::{LastVote, distinct, vote_cells};
use super::{contradiction, headline};
use crate::base::words::joined;
use crate::position::answer::{Answers, Finding, Reason};
use crate::position::question::Question;
use serde::Serialize;
use std::collections::BTreeMap;

/// What later ballots can do in a position of Paxos.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Future {
    /// For each smallest quorum, such as `0 2`, the value that a new ballot must propose. `None` if it is free.
    pub forces: BTreeMap<String, Option<String>>,
    /// The typed values that a later ballot can choose, for the first time or again.
    pub can_be_chosen: Vec<String>,
    /// Whether a later ballot can choose a value that no acceptor holds.
    pub fresh: bool,
}

impl Position {
    /// What each quorum forces on the next proposer, and which values can still be chosen.
    ///
    /// An impossible position gets these answers too, but no runs. It gets none if one ballot has two values, because then a
    /// quorum may have no highest vote.
    pub fn future(&self) -> Answers<Future> {
        let headline = Some(headline::of(self));
        let mut answers = Answers { summary: Future::default(), headline, findings: Vec::new() };
        if contradiction::two_values_in_a_ballot(self).is_some() {
            return answers;
        }
        let Answers { summary, findings, .. } = &mut answers;
        for quorum in self.quorums() {
            let forced = self.highest_vote(&quorum).map(|vote| vote.value.to_owned());
            summary.forces.insert(joined(&quorum, " "), forced);
            findings.push(force(self, quorum));
        }
        summary.can_be_chosen = self.choosable().into_iter().map(str::to_owned).collect();
        findings.extend(self.values().into_iter().map(|value| choose(self, value)));
        summary.fresh = self.free_quorum().is_some();
        findings.push(fresh(self));
        if contradiction::find(self).is_some() {
            findings.iter_mut().for_each(|finding| finding.has_run = false);
        }
        answers
    }
}

fn force(position: &Position, quorum: Vec<usize>) -> Finding {
    let names = &position.names;
    let highest = position.highest_vote(&quorum);
    let reason = match highest {
        None => Reason::new("None of them has voted, so no vote binds the proposer.").brief("free"),
        Some(LastVote { ballot, node, value }) => Reason::new(format!(
            "Their highest vote is that of {}, for {value} in ballot {ballot}. A proposer takes \
            over the value of the highest vote.",
            names.one(node)
        ))
        .brief(format!("forces {value}"))
        .cells(vote_cells(&[node])),
    };
    let reason = reason.nodes(quorum.clone());
    Finding::new(names, Question::Force { quorum }, highest.is_some(), reason).with_run()
}

fn choose(position: &Position, value: &str) -> Finding {
    let names = &position.names;
    let question = Question::Choose { value: value.to_owned() };
    let Some((quorum, LastVote { ballot, node, .. })) = position.quorum_for(value) else {
        let newer = newest_voters(position);
        let why = format!(
            "{} have newer votes than any for {value}, and every quorum includes one of them. \
            A proposer takes the newest vote, so none proposes {value} again.",
            names.subjects(&newer)
        );
        let reason = Reason::new(why).brief("every quorum has a newer vote");
        return Finding::new(names, question, false, blocked(reason, newer));
    };
    let why = format!(
        "The highest vote of {} is {value} in ballot {ballot}. A proposer that hears from them \
        must propose {value}.",
        names.all(&quorum)
    );
    let reason = Reason::new(why).cells(vote_cells(&[node]));
    Finding::new(names, question, true, through(position, reason, quorum)).with_run()
}

fn fresh(position: &Position) -> Finding {
    let names = &position.names;
    let Some(quorum) = position.free_quorum() else {
        let voters = newest_voters(position);
        let why = format!(
            "{} have voted, and every quorum includes one of them. So each proposer hears of a \
            vote, and must take over a value.",
            names.subjects(&voters)
        );
        let reason = Reason::new(why).brief("every quorum has a vote");
        return Finding::new(names, Question::Fresh, false, blocked(reason, voters));
    };
    let why = format!(
        "{} have not voted. A proposer that hears only from them may propose any value.",
        names.subjects(&quorum)
    );
    let reason = through(position, Reason::new(why), quorum);
    Finding::new(names, Question::Fresh, true, reason).with_run()
}

/// The acceptors with the newest votes, just enough to meet every quorum.
fn newest_voters(position: &Position) -> Vec<usize> {
    distinct(position.votes().iter().rev().take(position.blocking()).map(|vote| vote.node))
}

fn through(position: &Position, reason: Reason, quorum: Vec<usize>) -> Reason {
    reason.brief(format!("with {}", position.names.brief(&quorum))).nodes(quorum)
}

fn blocked(reason: Reason, voters: Vec<usize>) -> Reason {
    reason.cells(vote_cells(&voters)).against(voters)
}
