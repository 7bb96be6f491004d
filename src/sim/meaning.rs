//! What an event or a message means, as data. The page draws from this, and never reads a sentence.

use super::json::to_value;
use super::trace::{Body, EventKind, Trace};
use crate::base::{Core, RequestId, Subject};
use serde::Serialize;
use serde_json::{Map, Value};

/// What an event means, as data.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EventExplanation {
    /// The rules that the node or client has applied. A milestone or an ignored input has the rules of the input.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub rules: Vec<&'static str>,
    /// The protocol's notes, by name.
    #[serde(skip_serializing_if = "Map::is_empty")]
    pub notes: Map<String, Value>,
    /// What a violation is about. Every violation has a subject, which may be empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub subject: Option<Subject>,
    /// The request that a client sends, repeats or ends.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request: Option<RequestId>,
    /// The response that ends the request, in words.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub response: Option<String>,
    /// The index of an action in the script.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entry: Option<u32>,
}

/// The request that a message between a client and a node belongs to.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct MessageRequest {
    /// The client and its serial number.
    #[serde(flatten)]
    pub id: RequestId,
    /// The operation. A reply lacks it if the client had stopped waiting when the node sent it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub op: Option<Value>,
    /// The operation of a request, or the response of a reply, in words.
    pub words: String,
}

impl<C: Core> Trace<C> {
    pub(super) fn explanation(&self, id: u32) -> Option<EventExplanation> {
        let explanations = self.explanations.as_ref()?;
        let event = self.events.get(id as usize)?;
        let is_effect = matches!(event.kind, EventKind::Milestone(_) | EventKind::Ignore(_));
        let mut explanation = EventExplanation {
            rules: explanations.rules_of(if is_effect { event.cause } else { id }),
            notes: explanations.notes_of(id),
            ..EventExplanation::default()
        };
        match event.kind {
            EventKind::Request(number) | EventKind::Retry(number) | EventKind::GiveUp(number) => {
                explanation.request = Some(self.requests[number as usize].id);
            }
            EventKind::Answer(number) | EventKind::Refused(number) => {
                let reply = &self.replies[number as usize];
                explanation.request = Some(reply.id);
                explanation.response = Some(reply.reply.to_string());
            }
            EventKind::Action(number, _) => explanation.entry = Some(number),
            EventKind::Violation(_) => explanation.subject = Some(explanations.subject_of(id)),
            _ => {}
        }
        (explanation != EventExplanation::default()).then_some(explanation)
    }

    /// Whether an event is a delivery, a loss or a timer, and has no note.
    pub(super) fn is_plain_traffic(&self, id: u32) -> bool {
        use EventKind::{Deliver, Fire, Lose};
        matches!(self.events[id as usize].kind, Deliver(_) | Lose(..) | Fire(_))
            && self.explanations.as_ref().is_none_or(|it| it.notes_of(id).is_empty())
    }

    pub(super) fn request_of(&self, flight: u32) -> Option<MessageRequest> {
        self.explanations.as_ref()?;
        let (id, number, words) = match self.flights.get(flight as usize)?.body {
            Body::Message(_) => return None,
            Body::Request(number) => {
                let request = &self.requests[number as usize];
                (request.id, number, request.op.to_string())
            }
            Body::Reply(number) => {
                let reply = &self.replies[number as usize];
                (reply.id, reply.request, reply.reply.to_string())
            }
        };
        let op = self.requests.get(number as usize).map(|request| to_value(&request.op));
        Some(MessageRequest { id, op, words })
    }
}
