//! Equivocation: a faulty replica divides the replicas that it deceives into two groups, and names
//! different requests to them for the same sequence number.

use super::byzantine::Faulty;
use super::conduct::{Fork, Misbehaviour};
use super::lie::Lie;
use super::{Message, PrePrepare, Sealed, Vote};
use crate::base::NodeId;
use std::sync::Arc;

/// Which messages a replica receives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Side {
    First,
    Second,
    /// An ally receives those for both groups.
    Ally,
}

/// At most this many sequence numbers with two requests are remembered.
const FORKS_KEPT: usize = 64;

impl Faulty<'_> {
    /// The first group is the lower half of the deceived replicas.
    fn side(&self, node: NodeId) -> Side {
        let id = self.replica.replica_of(node);
        let deceived = self.deceived();
        if self.liar.allies().has(id) {
            Side::Ally
        } else if deceived.iter().filter(|other| *other < id).count() < deceived.len() / 2 {
            Side::First
        } else {
            Side::Second
        }
    }

    /// As primary: once it has assigned two numbers in a row, it swaps their requests for the
    /// second group. Returns the pre-prepares for that group, or `None` if `message` does not
    /// complete such a pair.
    pub fn swap_numbers(&mut self, message: &Message) -> Option<Vec<Message>> {
        let Message::PrePrepare(sealed) = message else { return None };
        let swaps = self.does(Misbehaviour::Equivocate) && self.liar.audience().is_none();
        if !swaps || sealed.sender() != self.replica.me {
            return None;
        }
        let PrePrepare { view, seq, digest, request } = sealed.body().clone();
        let before = self.replica.slot(seq - 1)?.pre_prepare.as_ref()?.body();
        let is_swapped = self.liar.forks.get(&(seq - 1)).is_some_and(|fork| fork.view == view);
        if before.request.is_none() || is_swapped {
            return None;
        }
        let fork = |digests| Fork { view, digests };
        self.liar.forks.insert(seq - 1, fork([before.digest, digest]));
        self.liar.forks.insert(seq, fork([digest, before.digest]));
        while self.liar.forks.len() > FORKS_KEPT {
            self.liar.forks.pop_first();
        }
        let first = PrePrepare { view, seq: seq - 1, digest, request };
        let second = PrePrepare { view, seq, ..before.clone() };
        let seal = |ordered| Message::PrePrepare(self.seal_lie(ordered, Lie::OtherRequest));
        Some(vec![seal(first), seal(second)])
    }

    /// What one node receives instead of a message. `swapped` are the pre-prepares for the second
    /// group.
    pub fn versions(&self, node: NodeId, message: &Message, swapped: &[Message]) -> Vec<Message> {
        if !self.does(Misbehaviour::Equivocate) {
            return vec![message.clone()];
        }
        if self.liar.audience().is_some() {
            return self.second_story(message).into_iter().collect();
        }
        let side = self.side(node);
        match message {
            Message::PrePrepare(sealed) if sealed.sender() == self.replica.me => match side {
                Side::First => vec![message.clone()],
                // Nothing, until there is a second request to swap with.
                Side::Second => swapped.to_vec(),
                Side::Ally => [std::slice::from_ref(message), swapped].concat(),
            },
            Message::Vote(sealed) if sealed.sender() == self.replica.me => {
                self.vote_for(side, sealed).into_iter().collect()
            }
            _ => vec![message.clone()],
        }
    }

    /// The vote that one group receives. `None` if the request for that group is not known yet.
    fn vote_for(&self, side: Side, sealed: &Arc<Sealed<Vote>>) -> Option<Message> {
        let vote = *sealed.body();
        let fork = self.liar.forks.get(&vote.seq).filter(|fork| fork.view == vote.view);
        let digest = match (fork, side) {
            (Some(fork), Side::First) => fork.digests[0],
            (Some(fork), Side::Second) => fork.digests[1],
            (None, Side::Second) if self.liar.allies().has(self.replica.primary()) => return None,
            (None, Side::Second) if !self.replica.is_primary() => vote.digest.altered(),
            _ => return Some(Message::Vote(Arc::clone(sealed))),
        };
        let kind = if fork.is_some() { Lie::FalseVote } else { Lie::FalseDigest };
        let lie = if digest == vote.digest { sealed.lie_of(self.replica.id) } else { Some(kind) };
        Some(Message::Vote(self.seal_lie(Vote { digest, ..vote }, lie)))
    }

    /// Votes for both requests of a number: towards each group for its own.
    pub fn vote_for_both(&mut self, seq: u64) {
        let Some(Fork { view, digests }) = self.liar.forks.get(&seq).cloned() else { return };
        for &node in self.replica.others.iter() {
            let digest = match self.side(node) {
                Side::First => digests[0],
                Side::Second => digests[1],
                Side::Ally => continue,
            };
            for &phase in self.voting_phases() {
                let vote = Vote { phase, view, seq, digest };
                self.emit(node, Message::Vote(self.seal_lie(vote, Lie::FalseVote)));
            }
        }
    }

    /// An allied primary has sent a second pre-prepare for a number: votes for both requests.
    pub fn support_ally(&mut self, ordered: &PrePrepare) {
        if self.liar.audience().is_some() {
            return;
        }
        let &PrePrepare { view, seq, digest, .. } = ordered;
        let first = self.replica.slot(seq).and_then(|slot| slot.digest());
        if let Some(first) =
            first.filter(|first| *first != digest && self.does(Misbehaviour::Equivocate))
        {
            self.liar.forks.insert(seq, Fork { view, digests: [first, digest] });
            self.vote_for_both(seq);
        }
    }
}
