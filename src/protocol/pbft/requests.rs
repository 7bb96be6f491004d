//! Clients' requests (section 4.1). A replica answers what it has executed, and uses a timer to
//! check that the primary orders the rest.

use super::outbox::Outbox;
use super::{Message, Mutant, Pbft, Request, Rule, Timer};
use crate::base::{RequestId, explain};
use crate::protocol::machine::{KvMachine, Outcome, StateMachine};
use serde_json::json;
use std::sync::Arc;

impl Pbft {
    /// REQUEST, from its client (section 4.1). The primary assigns it a number. A backup relays it, and starts
    /// a timer in case the primary ignores it.
    pub(super) fn on_request(&mut self, request: Arc<Request>, out: &mut Outbox) {
        explain::reached();
        if self.reply_again(&request, out) || self.read_at_once(&request, out) {
            return;
        }
        self.expect_execution(&request, out);
        if self.is_primary() {
            self.order_waiting(out);
        } else if !self.disk.changing {
            // Section 4.4: "if the replica is not the primary, it relays the request to the
            // primary. If the primary does not multicast the request to the group, it will
            // eventually be suspected to be faulty".
            explain::applied(Rule::RelayRequest);
            explain::note("relayed", || json!({ "request": request.id(), "to": self.primary() }));
            self.send(self.primary(), Message::Relay(request), out);
        }
    }

    /// A request that a backup has relayed to the primary.
    pub(super) fn on_relay(&mut self, request: Arc<Request>, out: &mut Outbox) {
        explain::reached();
        if !self.is_primary() {
            return out.ignore("a forwarded request, but this node is not the primary");
        }
        if !self.reply_again(&request, out) {
            self.expect_execution(&request, out);
            self.order_waiting(out);
        }
    }

    /// Section 4.1: "if the request has already been processed, the replicas simply re-send the
    /// reply". A request is processed if its timestamp is not later than that of the client's last
    /// reply. Returns whether it is.
    fn reply_again(&self, request: &Request, out: &mut Outbox) -> bool {
        match self.disk.state.outcome_of_retry(request.id()) {
            None => return false,
            Some(Outcome::Stale) => out.ignore("a request older than the client's latest"),
            Some(Outcome::Repeated(result)) => {
                explain::applied(Rule::RepeatReply);
                explain::note("repeated", || request.id());
                self.reply(request.id(), result, false, out);
            }
            Some(_) => {}
        }
        true
    }

    /// Section 5.1: a replica answers a read at once, "in its tentative state", which is here the
    /// state after the last executed number. A read that the client repeats is ordered like a
    /// write. Returns whether the read was answered.
    fn read_at_once(&mut self, request: &Request, out: &mut Outbox) -> bool {
        let RequestId { client, serial } = request.id();
        let is_repeated = self.reads.get(&client).is_some_and(|last| *last >= serial);
        if !self.options.read_only || !KvMachine::is_read(request.op()) || is_repeated {
            return false;
        }
        self.reads.insert(client, serial);
        explain::applied(Rule::ReadAtOnce);
        explain::note("read", || request.id());
        let result = self.machine().query(request.op());
        self.reply(request.id(), result, true, out);
        true
    }

    /// Remembers a request that has to be executed before the timer expires.
    pub(super) fn expect_execution(&mut self, request: &Arc<Request>, out: &mut Outbox) {
        let id = request.id();
        if self.disk.has_executed(id) {
            return;
        }
        match self.waiting.iter_mut().find(|known| known.id().client == id.client) {
            Some(known) if known.id().serial >= id.serial => return,
            Some(known) => *known = Arc::clone(request),
            None => self.waiting.push_back(Arc::clone(request)),
        }
        self.watch_primary(out);
        self.start_status_timer(out);
    }

    /// Section 4.4: "a backup starts a timer when it receives a request and the timer is not
    /// already running. It stops the timer when it is no longer waiting to execute the request, but
    /// restarts it if at that point it is waiting to execute some other request."
    ///
    /// If a client gives up its request and sends another, the timer keeps running, since nothing
    /// was executed.
    pub(super) fn watch_primary(&mut self, out: &mut Outbox) {
        if self.disk.changing {
            return;
        }
        let is_waiting = |id: RequestId| {
            let mut waiting = self.waiting.iter().map(|request| request.id());
            waiting.any(|known| known.client == id.client && known.serial >= id.serial)
        };
        if self.awaited.is_some_and(|id| is_waiting(id) && !self.disk.has_executed(id)) {
            return;
        }
        let next = self.waiting.front().map(|request| request.id());
        self.awaited = next.filter(|_| !self.is_primary() || self.others_left());
        self.lag.restart_timer();
        match self.awaited {
            Some(_) => out.set_timer(Timer::ViewChange, self.view_timeout()),
            None => out.cancel_timer(Timer::ViewChange),
        }
    }

    /// Whether another replica has left this view for a later one. Then the primary needs a timer
    /// too. Faulty replicas may help the remaining backups and not the primary. Then those backups
    /// see no problem, and no other replica would leave the view in which the primary executes
    /// nothing.
    fn others_left(&self) -> bool {
        let changes = self.changes.iter().flatten();
        let mut later = changes.filter(|change| change.body().view > self.disk.view);
        later.any(|change| change.sender() != self.me) && !self.options.acts(Mutant::NoJoin)
    }

    /// Stops waiting for requests that are executed.
    pub(super) fn forget_executed(&mut self) {
        self.waiting.retain(|request| !self.disk.has_executed(request.id()));
    }
}
