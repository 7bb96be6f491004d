//! The entry point of PBFT. Every input arrives here. Before a replica processes a message, it
//! checks who sent it.

use super::client::{self, Memory};
use super::options::{Mutant, Options, REPLICAS_MAX};
use super::outbox::Outbox;
use super::refusals;
use super::view::{self, View};
use super::wire::Kind;
use super::{
    Authentication, Body, Disk, Invariants, KeyRing, Keys, Message, Milestone, Note, Party, Pbft,
    Reply, Request, RoleName, Sealed, Stamp, Timer, Way,
};
use crate::base::wiring::{own_types, set_up_by, shown_by};
use crate::base::{
    ClientId, Context, Core, Details, Draws, Effects, Input, Judgement, NodeId, RequestId, Target,
};
use crate::protocol::machine::{KvMachine, KvOp, StateMachine};
use crate::protocol::validate::{Validity, ensure};
use std::sync::Arc;

impl Core for Pbft {
    own_types!(Options, Disk, Message, Timer, Reply, Memory, Stamp, Milestone, View, Invariants);
    type Op = KvOp;

    shown_by!(view);
    set_up_by!(super::setup::setup);

    const ROLES: &'static [&'static str] = RoleName::NAMES;
    const WORKLOADS: &'static [&'static str] = KvMachine::WORKLOADS;
    const TIMERS: &'static [Timer] = Timer::ALL;
    const CONDUCTS: &'static [&'static str] = Way::NAMES;
    /// "The client broadcasts the request to all replicas" (section 4.1).
    const RETRY_TO_ALL: bool = true;

    fn prepare(options: &mut Options, seed: u64, nodes: usize) {
        options.keys = KeyRing(Some(Keys::of(seed, options.replicas(nodes), options.auth)));
    }

    fn boot(
        options: &Arc<Options>,
        disk: Disk,
        ctx: &mut Context,
        out: &mut Effects<Self>,
    ) -> Self {
        Pbft::start(options, disk, ctx, &mut Outbox { effects: out, liar: None })
    }

    fn handle(&mut self, input: Input<Self>, ctx: &mut Context, out: &mut Effects<Self>) {
        self.now = ctx.now;
        // A faulty replica runs the same code. Its messages are changed on their way out.
        let out = &mut Outbox { effects: out, liar: self.liar.take() };
        match input {
            Input::Message { message, .. } => self.on_message(message, out),
            Input::Timer(Timer::ViewChange) => self.on_view_timeout(out),
            Input::Timer(Timer::Status) => self.on_status_timer(out),
            Input::Timer(Timer::Late) => out.send_held(self.now),
            Input::Request { id, op, stamp } => {
                self.on_client_request(Request::new(id, op, stamp), out);
            }
            Input::Conduct(conduct) => {
                self.disk.faulty |= !conduct.is_honest();
                out.set_conduct(self, conduct);
            }
        }
        self.liar = out.liar.take();
    }

    fn into_disk(self) -> Disk {
        self.disk
    }

    fn workload(workload: usize, _: &Memory, client: ClientId, n: u64, rng: &mut Draws) -> KvOp {
        KvMachine::workload(workload, &(), client, n, rng)
    }

    fn asks(options: &Options, memory: &Memory, op: &KvOp, nodes: usize) -> Target {
        client::asks(options, memory, op, nodes)
    }

    fn stamp(options: &Options, _: &Memory, id: RequestId, op: &KvOp) -> Stamp {
        // If the run has no keys yet, nobody checks this stamp, so any keys will do.
        Request::stamp(&options.keys(1), id, op)
    }

    fn show_stamp(stamp: &Stamp) -> serde_json::Value {
        serde_json::to_value(&**stamp).unwrap_or_default()
    }

    fn judge(
        options: &Options,
        memory: &mut Memory,
        id: RequestId,
        replies: &[(NodeId, Reply)],
        nodes: usize,
    ) -> Judgement {
        client::judge(options, memory, id, replies, nodes)
    }

    fn result(reply: &Reply) -> serde_json::Value {
        serde_json::to_value(reply.0.body().result).unwrap_or_default()
    }

    /// 3f + 1 for one faulty replica, and a node for each twin.
    fn least_nodes(options: &Options) -> usize {
        4 + options.twins.len()
    }

    fn details() -> Details {
        Details {
            epoch: "view",
            heartbeats: "Status",
            nodes_most: REPLICAS_MAX as u16,
            conducts: Way::DESCRIBED.to_vec(),
            refusals: refusals::ALL.to_vec(),
            ..Details::of::<Options, Kind, RoleName, Milestone>()
        }
    }

    fn model(_: &Options) -> Option<&'static str> {
        KvMachine::MODEL
    }
}

impl Pbft {
    fn on_client_request(&mut self, request: Request, out: &mut Outbox) {
        if let Err(error) = request.validate() {
            return out.ignore(error);
        }
        if !self.is_from_client(&request) {
            return out.ignore(refusals::NOT_SIGNED);
        }
        if let Some(mut faulty) = out.faulty(self) {
            faulty.reply_early(&request);
        }
        self.on_request(Arc::new(request), out);
    }

    fn on_message(&mut self, message: Message, out: &mut Outbox) {
        if let Err(reason) = self.validate(&message) {
            return out.ignore(reason);
        }
        if let Some(mut faulty) = out.faulty(self) {
            faulty.on_message(&message);
        }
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
            Note::Whisper { back } => out.on_whisper(self, from, back),
        }
    }

    /// Checks a message before its content matters. Only its seal shows who sent it, whatever the
    /// network says.
    fn validate(&self, message: &Message) -> Validity {
        message.validate(self.replicas, u64::from(self.options.window))?;
        ensure(message.sender() != Some(self.me), "a message in this node's own name")?;
        if self.options.is(Mutant::NoAuthentication) || message.is_authentic(&self.keys, self.me) {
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
        self.options.is(Mutant::NoAuthentication)
            || request.is_authentic(&self.keys, Party::Replica(self.me))
    }

    /// Whether a sealed message is from the replica that it names.
    pub(super) fn is_from_sender<T: Body>(&self, sealed: &Sealed<T>) -> bool {
        self.options.is(Mutant::NoAuthentication)
            || sealed.holds(&self.keys, Party::Replica(self.me))
    }
}
