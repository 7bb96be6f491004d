//! Elections (section 5.2), with PreVote (thesis, section 9.6).

use super::config::Config;
use super::message::{Ask, Message, Vote};
use super::options::explain_left_out;
use super::state::{Outbox, Raft, Role, Votes};
use super::{Milestone, Mutant, Rule};
use crate::base::{NodeId, explain};
use crate::protocol::machine::StateMachine;
use crate::protocol::validate::NUMBER_MAX;

impl Votes {
    /// A candidate begins with its own vote, if it is a voter.
    fn own(id: NodeId, config: &Config) -> Box<Votes> {
        let granted = config.votes(id).then_some(id).into_iter().collect();
        Box::new(Votes { granted, refused: Vec::new() })
    }

    /// Whether the votes are a majority of the voters: of both sets while the configuration is
    /// joint (section 6).
    pub(super) fn wins(&self, config: &Config, mutant: Option<Mutant>) -> bool {
        config.has_quorum(&self.granted, mutant)
    }
}

impl<M: StateMachine> Raft<M> {
    /// The election timer has fired: for an election timeout, the node has neither heard from a leader nor
    /// granted a vote.
    pub(super) fn on_election_timeout(&mut self, out: &mut Outbox<M>) {
        explain::reached();
        if self.is_leader() {
            return;
        }
        // A node that is not in the newest configuration always uses PreVote: the others may
        // have continued without it, and it must not disturb them (thesis, 4.2.3).
        if self.options.pre_vote || !self.config().votes(self.id) {
            self.pre_campaign(out);
        } else if self.is_far_behind {
            // Its heartbeats may wait behind the data that it needs. In a later term it would
            // refuse that data, and depose the leader.
            explain::applied(Rule::AskFirstWhileBehind);
            self.pre_campaign(out);
        } else {
            self.campaign(false, out);
        }
    }

    /// TimeoutNow (thesis, 3.10): as if the election timer had fired.
    pub(super) fn on_timeout_now(&mut self, from: NodeId, term: u64, out: &mut Outbox<M>) {
        if term < self.disk.term {
            return out.ignore("a handover from an older term");
        }
        if self.is_leader() || self.leader.is_some_and(|leader| leader != from) {
            return out.ignore("a handover from a node that does not lead");
        }
        self.campaign(true, out);
    }

    /// Thesis, 9.6: asks whether an election could be won, before the term is raised.
    fn pre_campaign(&mut self, out: &mut Outbox<M>) {
        if !self.may_campaign() || self.disk.term >= NUMBER_MAX {
            return;
        }
        self.role = Role::PreCandidate(Votes::own(self.id, self.config()));
        let term = self.disk.term + 1;
        let ask = Ask { term, last: self.disk.log.last(), transfer: false };
        self.ask_voters(Milestone::PreCampaigned { term }, &Message::PreVote(ask), out);
    }

    /// Section 5.2: "to begin an election, a follower increments its current term and transitions
    /// to candidate state. It then votes for itself and issues RequestVote RPCs in parallel".
    pub(super) fn campaign(&mut self, transfer: bool, out: &mut Outbox<M>) {
        if !self.may_campaign() || self.disk.term >= NUMBER_MAX {
            return;
        }
        self.disk.term += 1;
        self.disk.vote = Some(self.id);
        self.role = Role::Candidate(Votes::own(self.id, self.config()));
        let term = self.disk.term;
        let ask = Ask { term, last: self.disk.log.last(), transfer };
        self.ask_voters(Milestone::Campaigned { term, transfer }, &Message::RequestVote(ask), out);
    }

    /// Reports the start of an election, and sends `question` to the other voters. The timer starts again, in
    /// case nobody wins.
    #[track_caller]
    fn ask_voters(&mut self, fact: Milestone<M::Fact>, question: &Message<M>, out: &mut Outbox<M>) {
        self.leader = None;
        self.reset_election_timer(out);
        out.milestone(fact);
        let config = self.config();
        for node in config.everybody() {
            if node != self.id && config.votes(node) {
                out.send(node, question.clone());
            }
        }
        self.count_votes(out);
    }

    /// A node answers RequestVote, or PreVote if `pre`. The candidate counts each voter once, and wins with a
    /// majority (section 5.2).
    pub(super) fn on_vote(&mut self, from: NodeId, vote: Vote, pre: bool, out: &mut Outbox<M>) {
        let is_voter = self.config().votes(from);
        let votes = match &mut self.role {
            // A granted PreVote carries the requested term. A refused one carries the voter's term.
            Role::PreCandidate(votes)
                if pre && (!vote.granted || vote.term == self.disk.term + 1) =>
            {
                votes
            }
            Role::Candidate(votes) if !pre => votes,
            _ => return out.ignore("a vote in an election that is over"),
        };
        if !is_voter {
            return out.ignore("a vote from a node that has no vote");
        }
        let side = if vote.granted { &mut votes.granted } else { &mut votes.refused };
        // Section 5.2: votes "from a majority of the servers". A duplicated vote counts once.
        if side.contains(&from) && !self.options.is(Mutant::VotesNotVoters) {
            explain::applied(Rule::IgnoreCountedVote);
            return out.ignore("a vote that is already counted");
        }
        explain::applied(Rule::CountVote);
        explain_left_out(side.contains(&from));
        side.push(from);
        self.count_votes(out);
    }

    fn count_votes(&mut self, out: &mut Outbox<M>) {
        let config = self.config();
        match &self.role {
            Role::Candidate(votes) if votes.wins(config, self.options.mutant) => {
                explain::left_out(|| !votes.wins(config, None));
                self.become_leader(votes.granted.clone(), out);
            }
            Role::PreCandidate(votes) if votes.wins(config, self.options.mutant) => {
                self.campaign(false, out);
            }
            _ => {}
        }
    }
}
