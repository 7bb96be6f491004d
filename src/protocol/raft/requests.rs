//! Clients' requests (section 8).

use super::state::{Outbox, Raft, Role};
use super::{Op, Payload, ReadRight, Reads, Reply};
use crate::base::RequestId;
use crate::protocol::machine::StateMachine;

impl<M: StateMachine> Raft<M> {
    pub(super) fn on_request(&mut self, id: RequestId, op: Op<M::Op>, out: &mut Outbox<M>) {
        let op = match op {
            Op::Admin(admin) => return self.on_admin(id, admin, out),
            Op::Machine(op) => op,
        };
        let reads = self.options.reads;
        let is_read = M::is_read(&op);
        if is_read && reads == Reads::Local {
            // Not linearizable: this node may be deposed, or behind.
            return self.read_now(id, &op, ReadRight::Local, out);
        }
        let Role::Leader(leader) = &mut self.role else {
            // Section 8: "the server will reject the client's request and supply information
            // about the most recent leader it has heard from".
            return out.reply(id, Reply::NotLeader(self.known_leader()));
        };
        if is_read && matches!(reads, Reads::ReadIndex | Reads::Lease) {
            return self.on_read(id, op, out);
        }
        if leader.transfer.is_some() {
            return out.reply(id, Reply::NotLeader(None));
        }
        if self.options.sessions
            && let Some(session) = self.state.session(id.client)
        {
            // Section 8: "if it receives a command whose serial number has already been executed,
            // it responds immediately without re-executing the request".
            if session.serial == id.serial {
                let Some(output) = session.output.clone() else {
                    self.state.machine.hear(&mut leader.clocks, id.client, self.now);
                    return out.ignore("a request that is already being handled");
                };
                return out.reply(id, Reply::Done(output));
            }
            if session.serial > id.serial {
                return out.ignore("a request older than the client's latest");
            }
        }
        self.append_own(Payload::Command { id, op }, out);
        self.replicate(out);
    }
}
