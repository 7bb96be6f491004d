//! Leadership transfer (thesis, section 3.10).

use super::leader_state::Transfer;
use super::state::{Raft, Role, Timer};
use super::{Message, Milestone, Reply};
use crate::base::{Effects, NodeId, RequestId};
use crate::protocol::machine::StateMachine;

impl<M: StateMachine> Raft<M> {
    /// Thesis, 3.10, step 1: "the prior leader stops accepting new client requests".
    pub(super) fn on_transfer(&mut self, request: RequestId, to: NodeId, out: &mut Effects<Self>) {
        let votes = self.config().voters.contains(&to);
        let Role::Leader(leader) = &mut self.role else { return };
        if to == self.id {
            return out.reply(request, Reply::Changed);
        }
        if !votes {
            return out.reply(request, Reply::Refused("the node has no vote"));
        }
        if let Some(transfer) = &mut leader.transfer {
            if transfer.to != to {
                return out.reply(request, Reply::Refused("another transfer is under way"));
            }
            transfer.request = request;
            return;
        }
        leader.transfer = Some(Transfer { to, request, sent: false });
        // A lease is no longer safe, because every voter will accept the successor's election.
        leader.rounds.lease_until = None;
        out.milestone(Milestone::TransferStarted { to });
        out.set_timer(Timer::Transfer, self.options.election_timeout[1]);
        self.hand_over_if_ready(to, out);
    }

    /// Steps 2 and 3: once the successor has the leader's whole log, the leader asks it to start an
    /// election without waiting for a timeout.
    pub(super) fn hand_over_if_ready(&mut self, node: NodeId, out: &mut Effects<Self>) {
        let Role::Leader(leader) = &mut self.role else { return };
        if let Some(transfer @ Transfer { to, sent: false, .. }) = leader.transfer
            && to == node
            && leader.peer(node).is_some_and(|peer| peer.matched == self.disk.log.last_index())
        {
            leader.transfer = Some(Transfer { sent: true, ..transfer });
            // TimeoutNow is valid during the whole term, even if it arrives late and the transfer has been
            // aborted. From this moment on the voters may elect another leader at any time, which a lease
            // (thesis, 6.4.1) assumes to be impossible.
            leader.rounds.lease_until = None;
            leader.rounds.lease_disabled = true;
            out.send(node, Message::TimeoutNow { term: self.disk.term });
        }
    }

    /// "If leadership transfer does not complete after about an election timeout, the prior leader
    /// aborts the transfer and resumes accepting client requests."
    pub(super) fn on_transfer_timeout(&mut self, out: &mut Effects<Self>) {
        let Role::Leader(leader) = &mut self.role else { return };
        if let Some(Transfer { to, request, .. }) = leader.transfer.take() {
            out.milestone(Milestone::TransferAborted { to });
            out.reply(
                request,
                Reply::Refused("the node did not take over within an election timeout"),
            );
        }
    }
}
