//! Clients' requests (section 8).

use super::state::{Outbox, Raft, Role};
use super::{Op, Payload, ReadRight, Reads, Reply, Rule};
use crate::base::{RequestId, explain};
use crate::protocol::machine::{Outcome, StateMachine};

impl<M: StateMachine> Raft<M> {
    /// A client's request (section 8). The leader appends a write to its log, and answers once the entry is
    /// committed. Other nodes name the leader. The option `reads` says how a read is answered.
    pub(super) fn on_request(&mut self, id: RequestId, op: Op<M::Op>, out: &mut Outbox<M>) {
        let op = match op {
            Op::Admin(admin) => return self.on_admin(id, admin, out),
            Op::Machine(op) => op,
        };
        let reads = self.options.reads;
        let is_read = M::is_read(&op);
        explain::applied(if is_read { Rule::ReceiveRead } else { Rule::ReceiveWrite });
        if is_read && reads == Reads::Local {
            // Not linearizable: this node may be deposed, or behind.
            return self.read_now(id, &op, ReadRight::Local, out);
        }
        let Role::Leader(leader) = &mut self.role else {
            // Section 8: "the server will reject the client's request and supply information
            // about the most recent leader it has heard from".
            explain::applied(Rule::Redirect);
            return out.reply(id, Reply::NotLeader(self.known_leader()));
        };
        if is_read && matches!(reads, Reads::ReadIndex | Reads::Lease) {
            return self.on_read(id, op, out);
        }
        if leader.transfer.is_some() {
            explain::applied(Rule::RefuseDuringTransfer);
            return out.reply(id, Reply::NotLeader(None));
        }
        // Section 8: "if it receives a command whose serial number has already been executed, it
        // responds immediately without re-executing the request".
        match self.state.outcome_of_retry(id).filter(|_| self.options.sessions) {
            Some(Outcome::Repeated(output)) => {
                explain::applied(Rule::RepeatResult);
                out.reply(id, Reply::Done(output));
            }
            Some(Outcome::Stale) => out.ignore("a request older than the client's latest"),
            Some(_) => {
                self.state.machine.hear(&mut leader.clocks, id.client, self.now);
                out.ignore("a request that is already being handled");
            }
            None => {
                explain::applied(Rule::AppendCommand);
                self.append_own(Payload::Command { id, op }, out);
                self.replicate(out);
            }
        }
    }
}
