//! A faulty replica that lies only to some nodes: its audience. All other nodes receive what a
//! correct replica would send.
//!
//! With an audience, equivocation needs only one request. The primary cannot forge a second one, so
//! it tells its audience another number for the same request.

use super::byzantine::Faulty;
use super::conduct::Misbehaviour;
use super::lie::Lie;
use super::{Message, Phase, PrePrepare, Vote};
use crate::base::NodeId;

impl Faulty<'_> {
    /// Whether the replica misbehaves towards a node. Without an audience, it does so towards all.
    pub fn lies_to(&self, node: NodeId) -> bool {
        let is_ally = self.liar.allies().has(self.replica.replica_of(node));
        self.liar.audience().is_none_or(|audience| audience.has(node) && !is_ally)
    }

    /// Whether the replica is the primary or the primary's ally, and so tells or backs a second story.
    fn backs_second_story(&self) -> bool {
        self.replica.is_primary() || self.liar.allies().has(self.replica.primary())
    }

    /// What the audience of an equivocating replica receives instead of a message.
    pub fn second_story(&self, message: &Message) -> Option<Message> {
        if message.sender() != Some(self.replica.me) {
            return Some(message.clone());
        }
        match message {
            Message::PrePrepare(sealed) => {
                let ordered = PrePrepare { seq: sealed.body().seq + 1, ..sealed.body().clone() };
                Some(Message::PrePrepare(self.seal_lie(ordered, Lie::OtherNumber)))
            }
            // The audience gets its votes from `agree_with`.
            Message::Vote(_) if self.backs_second_story() => None,
            Message::Vote(sealed) => {
                let vote = Vote { digest: sealed.body().digest.altered(), ..*sealed.body() };
                Some(Message::Vote(self.seal_lie(vote, Lie::FalseDigest)))
            }
            _ => Some(message.clone()),
        }
    }

    /// A replica has sent a prepare. If it is in the audience, it gets votes for the same request.
    pub fn agree_with(&mut self, sender: NodeId, prepare: Vote) {
        let replica = self.replica;
        let has_story = self.does(Misbehaviour::Equivocate) && self.liar.audience().is_some();
        let is_current = replica.is_active() && prepare.view == replica.disk.view;
        if !has_story || !is_current || !self.backs_second_story() {
            return;
        }
        let own = replica.slot(prepare.seq).and_then(|slot| slot.digest());
        let lie = (own != Some(prepare.digest)).then_some(Lie::FalseVote);
        for &phase in self.voting_phases() {
            let vote = Message::Vote(self.seal_lie(Vote { phase, ..prepare }, lie));
            replica.nodes_of(sender).for_each(|node| self.emit(node, vote.clone()));
        }
    }

    /// The phases in which the replica votes. The primary sends no prepare.
    pub fn voting_phases(&self) -> &'static [Phase] {
        match self.replica.is_primary() {
            true => &[Phase::Commit],
            false => &[Phase::Prepare, Phase::Commit],
        }
    }
}
