//! Which messages a node ignores, and why.

use super::wire::SLOTS_MAX;
use super::{Accept, Message, Paxos, Rule};
use crate::base::{NodeId, explain};
use crate::protocol::validate::{Validity, ensure};

impl Paxos {
    /// Checks that a correct node can have sent this message to this one.
    pub(super) fn validate(&self, from: NodeId, message: &Message) -> Validity {
        ensure(from != self.id, "a message from itself")?;
        ensure(from.0 < self.nodes, "a message from an unknown node")?;
        message.validate()?;
        let other_slot = self.is_single() && message.names_other_slot_than_1();
        ensure(!other_slot, "a slot that does not exist here")
    }

    /// Why the role that a message is for ignores it, if it does. Messages that the node sends to
    /// itself are no exception.
    pub(super) fn reason_to_ignore(&self, from: NodeId, message: &Message) -> Option<&'static str> {
        let from_acceptor = from.0 < self.acceptors;
        let leads = self.proposer.leading().is_some();
        match message {
            Message::Prepare { .. } | Message::Accept(_) if !self.is_acceptor() => {
                Some("this node is not an acceptor")
            }
            Message::Prepare { .. } if self.lease_excludes(from) => {
                explain::applied(Rule::HonourLease);
                Some("another leader's lease still runs")
            }
            // An acceptor answers a ballot that it has to refuse, whatever the slot.
            Message::Accept(Accept { ballot, slot, .. })
                if self.learner.is_too_far(*slot)
                    && self.acceptor.may_accept(*ballot, &self.options) =>
            {
                Some("a slot too far ahead")
            }
            Message::Accept(request) => {
                let vote = self.accepted(1)?;
                self.acceptor.design.ignores(request, vote.ballot, &vote.value)
            }
            Message::Promise(_) if !from_acceptor => {
                Some("a promise from a node that is not an acceptor")
            }
            Message::Promise(promise) => {
                let covered = promise.snapshot.as_ref().map_or(0, |snapshot| snapshot.slot);
                let last = promise.reports.as_slice().last().map_or(0, |report| report.slot);
                let known = covered.max(self.learner.next());
                (last > known + SLOTS_MAX as u64).then_some("a slot too far ahead")
            }
            Message::Accepted { .. } if !from_acceptor => {
                Some("a vote from a node that is not an acceptor")
            }
            Message::Chosen { .. } | Message::Install { .. } if leads => {
                Some("a leader counts the votes itself")
            }
            _ => None,
        }
    }

    /// Live, 5.2: while the lease that it has granted runs, an acceptor promises nothing to other proposers.
    fn lease_excludes(&self, proposer: NodeId) -> bool {
        self.grant.is_some_and(|grant| grant.excludes(proposer, self.now, &self.options))
    }
}

impl Message {
    /// Whether the message is about a slot that single-decree Paxos does not have.
    fn names_other_slot_than_1(&self) -> bool {
        match self {
            Message::Prepare { from: slot, .. } | Message::Ask { from: slot } => *slot != 1,
            Message::Promise(promise) => {
                let mut reports = promise.reports.as_slice().iter();
                promise.snapshot.is_some() || reports.any(|report| report.slot != 1)
            }
            Message::Accept(Accept { slot, values, .. })
            | Message::Accepted { slot, values, .. }
            | Message::Chosen { slot, values } => *slot != 1 || values.as_slice().len() > 1,
            Message::Install { .. } | Message::Heartbeat { .. } => true,
            Message::Refuse { .. } | Message::HeartbeatReply { .. } => false,
        }
    }
}
