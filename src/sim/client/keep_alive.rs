//! The requests with which a client renews what it holds. They run beside its operations: see
//! [`Core::keep_alive`].

use crate::base::{ClientId, Core, NodeId, RequestId};
use crate::sim::agenda::Due;
use crate::sim::trace::{Body, EventKind, NONE, Peer, Place, Request, Trace};
use crate::sim::world::World;

/// The state of a client's keep-alive requests.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct KeepAlive {
    /// Whether the agenda has the client's next turn.
    is_running: bool,
    sent: u64,
    /// The node that has answered the last request. Without one, the next request goes to all nodes.
    node: Option<NodeId>,
}

impl<C: Core> World<C> {
    /// Schedules the client's next keep-alive request, unless it is scheduled already.
    pub(super) fn start_keep_alive(&mut self, number: ClientId) {
        let Some(every) = C::keep_alive_every(&self.setup.options) else { return };
        if !std::mem::replace(&mut self.clients[number as usize].keep_alive.is_running, true) {
            self.agenda.enter(self.now + every, Due::KeepAlive(number));
        }
    }

    /// It is time for a client's keep-alive request. A paused client misses its turn.
    pub(in crate::sim) fn keep_alive(&mut self, number: ClientId, trace: &mut Trace<C>) {
        self.clients[number as usize].keep_alive.is_running = false;
        if self.clients[number as usize].paused.is_some() {
            return self.start_keep_alive(number);
        }
        self.read_client_clock(number, false);
        let client = &mut self.clients[number as usize];
        let serial = RequestId::BACKGROUND + client.keep_alive.sent + 1;
        let id = RequestId { client: number, serial };
        let open = client.asking.as_ref().map(|open| &trace.requests[open.request as usize].op);
        // A client that needs no request now starts again with its next operation.
        let Some(op) = C::keep_alive(&mut client.memory, id, open) else { return };
        client.keep_alive.sent += 1;
        let known = client.keep_alive.node.take();
        let options = &self.setup.options;
        let stamp = C::stamp(options, &client.memory, id, &op);
        let is_target =
            |node: &NodeId| known.map_or_else(|| C::serves(options, &op, *node), |it| it == *node);
        let targets: Vec<NodeId> = NodeId::first(self.nodes.len()).filter(is_target).collect();
        let request = trace.request(&mut self.mark, Request { id, op, stamp });
        let place = Place::Client(number as u16);
        let event = self.event(trace, place, NONE, EventKind::Request(request));
        for node in targets {
            let ends = (Peer::Client(number), Peer::Node(node));
            self.send_by_client(number, ends, Body::Request(request), event, trace);
        }
        self.start_keep_alive(number);
    }

    /// The reply to a keep-alive request arrives at its client.
    pub(super) fn hear_keep_alive(&mut self, from: NodeId, id: RequestId, reply: &C::Reply) {
        let client = &mut self.clients[id.client as usize];
        client.keep_alive.node = Some(from);
        C::kept_alive(&mut client.memory, id, reply);
    }
}
