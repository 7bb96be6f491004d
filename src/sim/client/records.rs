//! The state of clients and their last requests, as the page shows them.

use super::PendingRequest;
use crate::base::{ClientId, Core, Micros, NodeId};
use crate::sim::json::{exact, to_value};
use crate::sim::trace::{EventKind, NONE, Peer, Place, Trace};
use crate::sim::world::World;
use serde::Serialize;
use serde_json::Value;

/// How many requests of each client a run can list.
const LISTED: usize = 8;

/// A client at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ClientSummary {
    /// The client's number.
    pub id: ClientId,
    /// Whether an action has connected it before its first request, as a user does.
    pub is_own: bool,
    /// Whether it sends requests on its own.
    pub is_automatic: bool,
    /// Whether it is paused.
    pub is_paused: bool,
    /// Whether it would take a request now.
    pub can_ask: bool,
    /// The nodes that it cannot reach.
    pub cut_from: Vec<NodeId>,
    /// The request for whose response it waits.
    pub waiting: Option<OpenRequest>,
}

/// The request for whose response a client waits.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct OpenRequest {
    /// The client's serial number for it.
    pub serial: u64,
    /// When the client first sent it, in milliseconds.
    #[serde(rename = "call_ms")]
    pub call: Micros,
    /// The node that the client has asked last.
    pub target: NodeId,
    /// The number of the current attempt, from 1.
    pub attempt: u32,
}

/// How far a request has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum RequestStatus {
    /// The client waits for the response.
    Waiting,
    /// The client has its response.
    Answered,
    /// The request has had no effect, and never will.
    Refused,
    /// The client no longer waits. The operation may still take effect.
    GaveUp,
}

/// A client's request, with its result if it has one.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct RequestRecord {
    /// The client's serial number for it.
    pub serial: u64,
    /// The operation, in the protocol's form.
    pub op: Value,
    /// The operation in words.
    pub words: String,
    /// The event in which the client first sent it.
    pub event: u32,
    /// The time of that event, in milliseconds.
    #[serde(rename = "call_ms")]
    pub call: Micros,
    /// The node that has responded, or else the node that the client has asked last.
    pub target: NodeId,
    /// How many attempts the client has begun.
    pub attempts: u32,
    /// How far it has come.
    pub status: RequestStatus,
    /// The event in which it has ended.
    pub end_event: Option<u32>,
    /// The time of that event, in milliseconds.
    #[serde(rename = "end_ms")]
    pub end: Option<Micros>,
    /// The response, in the protocol's form; null without one.
    pub result: Value,
    /// The response in words.
    pub response: Option<String>,
}

/// Where the trace has a request.
#[derive(Clone, Copy, Debug, Default)]
struct Course {
    request: u32,
    began: u32,
    /// The event of its end, or [`NONE`].
    ended: u32,
    attempts: u32,
    target: NodeId,
}

impl Course {
    fn of<C: Core>(asking: &PendingRequest<C>, ended: u32) -> Course {
        let PendingRequest { request, began, attempt: attempts, target, .. } = *asking;
        Course { request, began, ended, attempts, target }
    }

    fn record<C: Core>(self, trace: &Trace<C>) -> RequestRecord {
        let request = &trace.requests[self.request as usize];
        let ending = trace.events.get(self.ended as usize);
        let (status, reply) = match ending.map(|event| event.kind) {
            None => (RequestStatus::Waiting, None),
            Some(EventKind::Answer(reply)) => (RequestStatus::Answered, Some(reply)),
            Some(EventKind::Refused(reply)) => (RequestStatus::Refused, Some(reply)),
            Some(_) => (RequestStatus::GaveUp, None),
        };
        let reply = reply.map(|reply| &trace.replies[reply as usize]);
        RequestRecord {
            serial: request.id.serial,
            op: to_value(&request.op),
            words: request.op.to_string(),
            event: self.began,
            call: trace.events[self.began as usize].at,
            target: reply.map_or(self.target, |reply| reply.node),
            attempts: self.attempts,
            status,
            end_event: ending.map(|_| self.ended),
            end: ending.map(|event| event.at),
            result: reply.map_or(Value::Null, |reply| exact(C::result(&reply.reply))),
            response: reply.map(|reply| reply.reply.to_string()),
        }
    }
}

/// The last requests that a client has ended, in a ring.
#[derive(Clone, Debug, Default)]
pub(super) struct EndedRequests {
    ring: [Course; LISTED],
    count: usize,
}

impl<C: Core> World<C> {
    /// Ends a client's open request with an event of this kind, and returns the event.
    pub(super) fn end_request(
        &mut self,
        number: ClientId,
        cause: u32,
        kind: EventKind<C::Timer>,
        trace: &mut Trace<C>,
    ) -> u32 {
        let event = self.event(trace, Place::Client(number as u16), cause, kind);
        let has_given_up = matches!(kind, EventKind::GiveUp(_));
        self.responses += u32::from(!has_given_up);
        let client = &mut self.clients[number as usize];
        if let Some(asking) = client.asking.take() {
            let mut course = Course::of(&asking, event);
            // A client counts an attempt before it finds that it has none left.
            if has_given_up && self.setup.clients.attempts > 0 {
                course.attempts = course.attempts.min(self.setup.clients.attempts);
            }
            client.ended.ring[client.ended.count % LISTED] = course;
            client.ended.count += 1;
        }
        event
    }

    /// All clients at this moment.
    pub(in crate::sim) fn client_summaries(&self, trace: &Trace<C>) -> Vec<ClientSummary> {
        let summary = |id: ClientId| {
            let client = &self.clients[id as usize];
            let is_cut =
                |node: &NodeId| self.network.is_cut_between((Peer::Client(id), Peer::Node(*node)));
            ClientSummary {
                id,
                is_own: client.is_own,
                is_automatic: !client.scripted,
                is_paused: client.paused.is_some(),
                can_ask: self.client_busy(Some(id)).is_none(),
                cut_from: NodeId::first(self.nodes.len()).filter(is_cut).collect(),
                waiting: client.asking.as_ref().map(|asking| OpenRequest {
                    serial: asking.id.serial,
                    call: trace.events[asking.began as usize].at,
                    target: asking.target,
                    attempt: asking.attempt,
                }),
            }
        };
        (0..self.clients.len() as u32).map(summary).collect()
    }

    /// A client's last requests up to this moment, oldest first.
    pub(in crate::sim) fn request_records(
        &self,
        number: ClientId,
        trace: &Trace<C>,
    ) -> Vec<RequestRecord> {
        let Some(client) = self.clients.get(number as usize) else {
            return Vec::new();
        };
        let open = client.asking.as_ref().map(|asking| Course::of(asking, NONE));
        let EndedRequests { ring, count } = &client.ended;
        let first = count.saturating_sub(LISTED - usize::from(open.is_some()));
        let courses = (first..*count).map(|k| ring[k % LISTED]).chain(open);
        courses.map(|course| course.record(trace)).collect()
    }
}
