//! What a replica receives. It checks who sent an input, and then passes it to the rule for it.

use super::outbox::Outbox;
use super::refusals;
use super::{Authentication, Body, Message, Mutant, Note, Party, Pbft, Request, Sealed, Timer};
use crate::base::{Conduct, Input, NodeId};
use crate::protocol::validate::{Validity, ensure};
use std::sync::Arc;

/// An input that is well formed and comes from the sender that it names.
pub(super) enum ValidInput {
    Message(Message),
    Request(Arc<Request>),
    Timer(Timer),
    Conduct(Conduct),
}

impl Pbft {
    pub(super) fn on_input(&mut self, input: ValidInput, out: &mut Outbox) {
        let (low, progress) = (self.low(), self.progress());
        match input {
            ValidInput::Message(message) => self.on_message(message, out),
            ValidInput::Request(request) => self.on_request(request, out),
            ValidInput::Timer(Timer::ViewChange) => self.on_view_timeout(out),
            ValidInput::Timer(Timer::Status) => self.on_status_timer(out),
            // These are not part of the protocol.
            ValidInput::Timer(Timer::Late) | ValidInput::Conduct(_) => {}
        }
        self.keep_up(low, progress, out);
    }

    fn on_message(&mut self, message: Message, out: &mut Outbox) {
        match message {
            Message::Relay(request) => self.on_relay(request, out),
            Message::PrePrepare(sealed) => self.on_pre_prepare(sealed, out),
            Message::Vote(sealed) => self.on_vote(sealed, out),
            Message::Checkpoint(sealed) => self.on_checkpoint(sealed, out),
            Message::ViewChange(sealed) => self.on_view_change(sealed, out),
            Message::NewView(sealed) => self.on_new_view(sealed, out),
            Message::State(sealed) => self.on_state(&sealed, out),
            Message::Note(sealed) => self.on_note(sealed.sender(), *sealed.body(), out),
        }
    }

    fn on_note(&mut self, from: NodeId, note: Note, out: &mut Outbox) {
        match note {
            Note::Ack { view, of, digest } => self.on_ack(from, (view, of, digest), out),
            Note::Query { view, of, digest } => self.on_query(from, (view, of, digest), out),
            Note::Status { view, active, stable, executed } => {
                self.on_status(from, view, active, stable, executed, out)
            }
            Note::Fetch { seq } => self.on_fetch(from, seq, out),
            Note::Whisper { .. } => out.ignore("a message for liars only"),
        }
    }

    /// The input, or the reason why the replica ignores it.
    #[inline]
    pub(super) fn validate(&self, input: Input<Pbft>) -> Result<ValidInput, &'static str> {
        match input {
            Input::Message { message, .. } => {
                self.validate_message(&message)?;
                Ok(ValidInput::Message(message))
            }
            Input::Request { id, op, stamp } => {
                let request = Request::new(id, op, stamp);
                request.validate()?;
                ensure(self.is_from_client(&request), refusals::NOT_SIGNED)?;
                Ok(ValidInput::Request(Arc::new(request)))
            }
            Input::Timer(timer) => Ok(ValidInput::Timer(timer)),
            Input::Conduct(conduct) => Ok(ValidInput::Conduct(conduct)),
        }
    }

    /// Checks a message before its content matters. Only its seal shows who sent it, whatever the
    /// network says.
    fn validate_message(&self, message: &Message) -> Validity {
        message.validate(self.replicas, u64::from(self.options.window))?;
        ensure(message.sender() != Some(self.me), "a message in this node's own name")?;
        if message.is_authentic(&self.keys, self.me) || self.options.acts(Mutant::NoAuthentication)
        {
            return Ok(());
        }
        Err(match (message, self.options.auth) {
            (Message::Relay(_), _) => refusals::NOT_SIGNED,
            (_, Authentication::Signatures) => refusals::BAD_SIGNATURE,
            (_, Authentication::Macs) => refusals::BAD_AUTHENTICATOR,
        })
    }

    /// Whether a request is from its client.
    pub(super) fn is_from_client(&self, request: &Request) -> bool {
        request.is_authentic(&self.keys, Party::Replica(self.me))
            || self.options.acts(Mutant::NoAuthentication)
    }

    /// Whether a sealed message is from the replica that it names.
    pub(super) fn is_from_sender<T: Body>(&self, sealed: &Sealed<T>) -> bool {
        sealed.holds(&self.keys, Party::Replica(self.me))
            || self.options.acts(Mutant::NoAuthentication)
    }
}
