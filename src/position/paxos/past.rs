//! Whether a position could happen, and what its histories have chosen.

use super::choice::{Choice, Tally};
use super::numbering::Label;
use super::plan::Plan;
use super::position::Position;
use super::search::Aim;
use super::votes::{LastVote, by_count, distinct, vote_cells};
use super::{contradiction, headline};
use crate::base::words::{counted, listed};
use crate::position::answer::{Answers, Finding, Reason};
use crate::position::question::Question;
use serde::Serialize;

/// What the histories of a position of Paxos have in common.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Past {
    /// Whether some run of single-decree Paxos ends in exactly this position.
    pub possible: bool,
    /// The value that every history has chosen, if there is one.
    pub chosen: Vec<String>,
    /// The value that some history has chosen, if there is one.
    pub maybe_chosen: Vec<String>,
    /// The fewest ballots that a history needs besides the typed ones.
    pub hidden_ballots: usize,
}

impl Position {
    /// Whether the position could happen, and whether a value is chosen or may have been.
    pub fn past(&self) -> Answers<Past> {
        let possible = |answer, why| Finding::new(&self.names, Question::Possible, answer, why);
        if let Some(reason) = contradiction::find(self) {
            let (headline, findings) = (Some(headline::of(self)), vec![possible(false, reason)]);
            return Answers { summary: Past::default(), headline, findings };
        }
        let plan = Plan::history(self, &Aim::Any);
        let hidden_ballots = plan.hidden().count();
        let mut summary = Past { possible: true, hidden_ballots, ..Past::default() };
        let mut findings = vec![possible(true, history(self, &plan)).with_run()];
        for value in self.values() {
            let [chosen, maybe_chosen] = choice(self, value);
            summary.chosen.extend((chosen.answer == Some(true)).then(|| value.to_owned()));
            summary
                .maybe_chosen
                .extend((maybe_chosen.answer == Some(true)).then(|| value.to_owned()));
            findings.extend([chosen, maybe_chosen]);
        }
        let headline = (!summary.chosen.is_empty()).then(|| headline::of(self));
        Answers { summary, headline, findings }
    }
}

/// Describes a history by its length, and by a vote that the position no longer shows.
pub(super) fn history(position: &Position, plan: &Plan) -> Reason {
    let Some(last) = plan.ballots.last() else { return Reason::new("Every run starts here.") };
    let length = counted(plan.ballots.len(), "ballot");
    let is_unknown = last.label == Label::Unknown;
    let unknown = if is_unknown { " The last one is the promise shown as “?”." } else { "" };
    let detail = overwritten_vote(position, plan).unwrap_or_default();
    Reason::new(format!("A run of {length} leads here.{unknown}{detail}"))
}

/// Tells of the first hidden ballot, or else of the first overwritten vote in a typed one.
fn overwritten_vote(position: &Position, plan: &Plan) -> Option<String> {
    let hidden = plan.hidden().count();
    let ballots = plan.ballots.iter().enumerate();
    let mut told = ballots.filter(|(_, ballot)| hidden == 0 || ballot.label == Label::Hidden);
    let (place, node, value) = told.find_map(|(place, ballot)| {
        Some((place, *ballot.carriers(position).first()?, ballot.proposal.as_ref()?.value))
    })?;
    let typed = plan.ballots[place..].iter().find_map(|ballot| ballot.label.typed())?;
    let when = match hidden {
        0 => "In".to_owned(),
        1 => "One is hidden: before".to_owned(),
        _ => format!("Of these ballots, {hidden} are hidden. First, before"),
    };
    let node = position.names.one(node);
    Some(format!(
        " {when} ballot {typed}, {node} votes for {value}. It overwrites that vote later."
    ))
}

/// Whether the value was chosen in every history, and whether in some.
fn choice(position: &Position, value: &str) -> [Finding; 2] {
    let names = &position.names;
    let chosen = |answer, reason| {
        Finding::new(names, Question::Chosen { value: value.to_owned() }, answer, reason)
    };
    let maybe = |answer, reason| {
        Finding::new(names, Question::MaybeChosen { value: value.to_owned() }, answer, reason)
    };
    let marked = |why: String, brief: &str, voters: &[usize]| {
        Reason::new(why).brief(brief).nodes(voters.to_vec()).cells(vote_cells(voters))
    };
    match Choice::of(position, value) {
        Choice::Certain(Tally { ballot, voters }) => {
            let why = format!(
                "{} voted for {value} in ballot {ballot}. They are a quorum, and that is \
                enough, even if nobody knows.",
                names.subjects(&voters)
            );
            let reason = marked(why, "chosen", &voters);
            [chosen(true, reason.clone()), maybe(true, reason)].map(Finding::with_run)
        }
        Choice::Possible(tally) => {
            let [no, yes] = [why_not_certain(position, value), why_maybe(position, value, &tally)]
                .map(|why| marked(why, "may be chosen", &tally.voters));
            [chosen(false, no), maybe(true, yes)].map(Finding::with_run)
        }
        Choice::Never { rival, voters } => {
            let against = Vec::from_iter(rival.map(|vote| vote.node));
            let reason = Reason::new(why_never(position, value, rival, &voters))
                .brief("never chosen")
                .cells(vote_cells(&against).chain(vote_cells(&voters)))
                .against(against.clone());
            [chosen(false, reason.clone()), maybe(false, reason)]
        }
    }
}

fn why_not_certain(position: &Position, value: &str) -> String {
    let votes = position.votes().into_iter().filter(|vote| vote.value == value);
    format!(
        "The votes for {value} are from ballots {}, and do not add up. In some history, no ballot \
        got {}.",
        listed(distinct(votes.map(|vote| vote.ballot))),
        counted(position.majority(), "vote")
    )
}

fn why_maybe(position: &Position, value: &str, Tally { ballot, voters }: &Tally) -> String {
    let later = position.voters(|vote| voters.contains(&vote.node) && vote.ballot > *ballot);
    format!(
        "{} may have chosen {value} in ballot {ballot}. An acceptor keeps only its last vote, and \
        {} {} voted since.",
        position.names.subjects(voters),
        position.names.all(&later),
        by_count(&later, "has", "have")
    )
}

fn why_never(position: &Position, value: &str, rival: Option<LastVote>, since: &[usize]) -> String {
    let (names, needed) = (&position.names, position.majority());
    if !position.events.is_empty() {
        return format!("In these events, no ballot has {} for {value}.", counted(needed, "vote"));
    }
    let few = format!("{} {}", names.all(since), by_count(since, "has", "have"));
    let Some(LastVote { ballot, node, value: other }) = rival else {
        return format!("Only {few} ever voted, and a quorum needs {needed}.");
    };
    let after = match since {
        [] => format!("Nobody has voted for {value} since."),
        _ => format!("Since then only {few} voted for {value}, and a quorum needs {needed}."),
    };
    format!(
        "{} voted for {other} in ballot {ballot}, so no earlier ballot chose {value}. {after}",
        names.subject(node)
    )
}
