//! How a faulty replica lies. It runs the whole protocol like a correct one. [`Faulty`] can read
//! its state but not change it: it changes what the replica sends, holds it back, or adds to it. It
//! signs with the replica's own key and with those of allies.
//!
//! The code with the protocol's rules never calls this module. `handle.rs` shows each input to the liar first, and
//! `outbox.rs` passes it every message and reply.

use super::conduct::{Held, Liar, Misbehaviour};
use super::lie::{Lie, Told};
use super::outbox::Outbox;
use super::plan::Plan;
use super::receive::ValidInput;
use super::{
    Answer, Authentication, Body, Certificate, Checkpoint, Claim, Digest, Message, Milestone,
    Mutant, Note, Party, Pbft, Phase, PrePrepare, Replicas, Reply, Request, Sealed, State, Timer,
    ViewChange, Vote,
};
use crate::base::{Conduct, Effects, Micros, NodeId, RequestId, Wire, explain};
use crate::protocol::machine::{KvMachine, KvOp, KvOutput, Replicated, StateMachine};
use std::sync::Arc;

/// At most this many messages are kept to be sent again.
const REPLAYS_KEPT: usize = 64;

/// A faulty replica while it handles an input.
pub(super) struct Faulty<'a> {
    pub replica: &'a Pbft,
    pub liar: &'a mut Liar,
    out: &'a mut Effects<Pbft>,
}

/// Only `handle.rs` (inputs) and `outbox.rs` (outputs) call these.
impl Outbox<'_> {
    /// `None` for a correct replica.
    pub fn faulty<'a>(&'a mut self, replica: &'a Pbft) -> Option<Faulty<'a>> {
        let liar = self.liar.as_deref_mut()?;
        Some(Faulty { replica, liar, out: self.effects })
    }

    /// Shows an input to the replica's liar, if it has one. Returns true if the input is only for
    /// the liar. Otherwise the replica processes it next, as a correct one does.
    #[inline]
    pub fn is_taken_by_liar(&mut self, replica: &mut Pbft, input: &ValidInput) -> bool {
        if let ValidInput::Conduct(conduct) = *input {
            replica.disk.faulty |= !conduct.is_honest();
            self.set_conduct(replica, conduct);
            return true;
        }
        self.faulty(replica).is_some_and(|mut faulty| faulty.take(input))
    }

    /// The replica misbehaves in these ways from now on, or no longer.
    fn set_conduct(&mut self, replica: &Pbft, conduct: Conduct) {
        if conduct.is_honest() {
            let held = self.liar.take().map(|liar| liar.held).unwrap_or_default();
            held.into_iter().for_each(|(_, held)| send_now(held, self.effects));
            return self.cancel_timer(Timer::Late);
        }
        let liar = self.liar.get_or_insert_default();
        liar.conduct = conduct;
        self.effects.milestone(Milestone::Misbehaves);
        if liar.does(Misbehaviour::Collude) {
            let whisper = Arc::new(replica.seal(Note::Whisper { back: false }));
            for to in replica.others.iter() {
                self.effects.send(*to, Message::Note(Arc::clone(&whisper)));
            }
        }
    }

    /// A faulty primary repeats old requests: the one that it orders again after request `after`.
    pub fn faulty_repetition(&self, replica: &Pbft, after: RequestId) -> Option<Arc<Request>> {
        self.liar.as_ref().filter(|liar| liar.does(Misbehaviour::Replay))?;
        let slots = replica.disk.slots.iter().rev();
        let mut requests = slots.filter_map(|slot| slot.request().cloned());
        requests.find(|request| request.id() != after)
    }

    /// A faulty replica lies in its view change. It does so before the view change is sealed, since
    /// it may use its own as the next primary. Returns the lie, if the report has changed.
    pub fn falsify_view_change(&mut self, replica: &Pbft, change: &mut ViewChange) -> Option<Lie> {
        let faulty = self.faulty(replica).filter(|it| it.does(Misbehaviour::LieViewChange))?;
        let truth = change.prepared.clone();
        faulty.hide_prepared(change);
        (change.prepared != truth).then_some(Lie::FalseReport)
    }

    /// A faulty primary ignores what the view changes show, and begins its view with null requests.
    /// Returns the lie, if the plan has changed.
    pub fn falsify_plan(&self, plan: &mut Plan) -> Option<Lie> {
        self.liar.as_ref().filter(|liar| liar.does(Misbehaviour::LieViewChange))?;
        let nulls = vec![(Digest::NULL, None); plan.chosen.len().max(1)];
        let truth = std::mem::replace(&mut plan.chosen, nulls);
        (plan.chosen != truth).then_some(Lie::FalseView)
    }
}

impl Liar {
    fn does(&self, way: Misbehaviour) -> bool {
        way.is_in(self.conduct)
    }

    /// The replicas that this one works with now.
    pub fn allies(&self) -> Replicas {
        match self.does(Misbehaviour::Collude) {
            true => self.allies,
            false => Replicas::default(),
        }
    }
}

impl Faulty<'_> {
    pub fn does(&self, way: Misbehaviour) -> bool {
        self.liar.does(way)
    }

    /// The replicas that this one deceives: the backups in its audience that are not its allies.
    pub fn deceived(&self) -> Replicas {
        let (me, primary, allies) = (self.replica.me, self.replica.primary(), self.liar.allies());
        let all = NodeId::first(self.replica.replicas);
        all.filter(|id| *id != me && *id != primary && !allies.has(*id) && self.lies_to(*id))
            .collect()
    }

    // Messages that the replica sends.

    /// Sends a message that is for all others.
    #[track_caller]
    pub fn broadcast(&mut self, message: &Message) {
        let changed = self.changed(message);
        self.remember(message);
        let swapped = self.swap_numbers(&changed).unwrap_or_default();
        let order = match message {
            Message::PrePrepare(sealed) => Some(sealed.body()),
            _ => None,
        };
        // The victim must not see the real pre-prepare: see `impersonate`.
        let victim = order.and_then(|_| self.victim());
        for &node in self.replica.others.iter() {
            if !self.lies_to(node) {
                self.out.send(node, message.clone());
            } else if victim != Some(self.replica.replica_of(node)) {
                self.send_versions(node, &changed, &swapped);
            }
        }
        if let Some(order) = order {
            if !swapped.is_empty() {
                self.vote_for_both(order.seq);
                self.vote_for_both(order.seq - 1);
            }
            self.impersonate(order);
        }
        if self.does(Misbehaviour::Replay)
            && let Some(old) = self.liar.replays.pop_front()
        {
            for node in self.replica.others.iter() {
                self.emit(*node, old.clone());
            }
        }
    }

    /// Sends a message that is for one node.
    #[track_caller]
    pub fn send(&mut self, node: NodeId, message: &Message) {
        if !self.lies_to(node) {
            return self.out.send(node, message.clone());
        }
        let changed = self.changed(message);
        self.send_versions(node, &changed, &[]);
    }

    #[track_caller]
    fn send_versions(&mut self, node: NodeId, message: &Message, swapped: &[Message]) {
        let versions = self.versions(node, message, swapped);
        if versions.is_empty() && matches!(message, Message::PrePrepare(_)) {
            self.record(Lie::Silence, node, message);
        }
        for message in versions {
            self.emit(node, message);
        }
    }

    /// Keeps a message to send it again later.
    fn remember(&mut self, message: &Message) {
        if self.does(Misbehaviour::Replay) {
            self.liar.replays.push_back(message.clone());
            if self.liar.replays.len() > REPLAYS_KEPT {
                self.liar.replays.pop_front();
            }
        }
    }

    /// What the replica sends to any receiver instead of a message.
    fn changed(&self, message: &Message) -> Message {
        match message {
            Message::PrePrepare(sealed) if sealed.sender() == self.replica.me => {
                let mut ordered = sealed.body().clone();
                let mut lie = sealed.lie_of(self.replica.id);
                if self.does(Misbehaviour::Forge)
                    && let Some(request) = &ordered.request
                {
                    let forged_request = self.forged_request(request);
                    ordered.digest = forged_request.digest();
                    ordered.request = Some(Arc::new(forged_request));
                    lie = Some(Lie::ForgedRequest);
                }
                if self.does(Misbehaviour::WrongDigest) {
                    ordered.digest = ordered.digest.altered();
                    lie = Some(Lie::FalseDigest);
                }
                Message::PrePrepare(self.seal_lie(ordered, lie))
            }
            Message::Vote(sealed) if self.does(Misbehaviour::WrongDigest) => {
                let vote = *sealed.body();
                Message::Vote(
                    self.seal_lie(Vote { digest: vote.digest.altered(), ..vote }, Lie::FalseDigest),
                )
            }
            Message::Checkpoint(sealed) if self.does(Misbehaviour::FalseCheckpoint) => {
                let Checkpoint { seq, digest } = *sealed.body();
                let digest = match self.replica.disk.checkpoints.get(&seq) {
                    Some((_, state)) => Digest::of(&false_state(state)),
                    None => digest.altered(),
                };
                Message::Checkpoint(self.seal_lie(Checkpoint { seq, digest }, Lie::FalseState))
            }
            Message::State(sealed) if self.does(Misbehaviour::FalseCheckpoint) => {
                let State { seq, state } = sealed.body();
                Message::State(
                    self.seal_lie(State { seq: *seq, state: false_state(state) }, Lie::FalseState),
                )
            }
            _ => message.clone(),
        }
    }

    /// Seals a message, and records for the page what is false about it.
    #[track_caller]
    pub fn seal_lie<T: Body>(&self, body: T, lie: impl Into<Option<Lie>>) -> Arc<Sealed<T>> {
        explain::reached();
        Arc::new(self.replica.seal(body).marked(self.replica.id, lie.into()))
    }

    /// A copy of a message with an invalid proof.
    fn spoilt<T: Body + Clone>(&self, sealed: &Sealed<T>) -> Arc<Sealed<T>> {
        Arc::new(sealed.spoilt().marked(self.replica.id, Some(Lie::BadProof)))
    }

    /// Records a lie to a node, for the page.
    fn record(&mut self, kind: Lie, to: NodeId, message: &Message) {
        if explain::is_on() {
            let name = Message::KINDS[message.kind()];
            self.liar.told.push(Told { kind, message: name, to: Some(to), place: message.place() });
        }
    }

    /// Records a lie to a client, for the page.
    fn record_reply(&mut self, kind: Lie) {
        if explain::is_on() {
            self.liar.told.push(Told { kind, message: "Reply", to: None, place: None });
        }
    }

    /// Sends a message to one node, unless the replica is silent towards that node. A slow replica
    /// sends it late. A node outside the audience gets nothing this way.
    #[track_caller]
    pub fn emit(&mut self, node: NodeId, message: Message) {
        let is_commit =
            matches!(&message, Message::Vote(vote) if vote.body().phase == Phase::Commit);
        if !self.lies_to(node) || (is_commit && self.replica.options.is(Mutant::NoCommitPhase)) {
            return;
        }
        if self.does(Misbehaviour::Silent)
            || (self.does(Misbehaviour::Selective) && !self.favours(node))
        {
            return self.record(Lie::Silence, node, &message);
        }
        let message = match message {
            Message::Vote(vote) if self.does(Misbehaviour::Forge) => {
                Message::Vote(self.spoilt(&vote))
            }
            Message::Checkpoint(sealed) if self.does(Misbehaviour::Forge) => {
                Message::Checkpoint(self.spoilt(&sealed))
            }
            message => message,
        };
        if let Some(lie) = message.lie_of(self.replica.id) {
            self.record(lie, node, &message);
        }
        self.send_or_hold(Held::Message(node, message));
    }

    /// Whether a selective replica sends messages to a node: to half of the others, rounded up,
    /// those that follow it in the ring of replicas.
    fn favours(&self, node: NodeId) -> bool {
        let (other, all) = (self.replica.replica_of(node).index(), self.replica.replicas);
        (other + all - self.replica.me.index()) % all <= all / 2
    }

    #[track_caller]
    fn send_or_hold(&mut self, held: Held) {
        if !self.does(Misbehaviour::Slow) {
            return send_now(held, self.out);
        }
        let after = Micros(self.replica.options.view_timeout.0 / 2);
        if self.liar.held.is_empty() {
            self.out.set_timer(Timer::Late, after);
        }
        self.liar.held.push_back((self.replica.now + after, held));
    }

    /// Sends what has been held back long enough.
    fn send_held(&mut self) {
        let (held, now) = (&mut self.liar.held, self.replica.now);
        while held.front().is_some_and(|(until, _)| *until <= now)
            && let Some((_, due)) = held.pop_front()
        {
            send_now(due, self.out);
        }
        if let Some((until, _)) = held.front() {
            self.out.set_timer(Timer::Late, until.since(now));
        }
    }

    // Inputs.

    /// Reacts to an input before the replica does. Returns true if the input is only for the liar.
    fn take(&mut self, input: &ValidInput) -> bool {
        match input {
            ValidInput::Message(message) => return self.take_message(message),
            ValidInput::Request(request) => self.reply_early(request),
            ValidInput::Timer(Timer::Late) => self.send_held(),
            _ => {}
        }
        matches!(input, ValidInput::Timer(Timer::Late))
    }

    fn take_message(&mut self, message: &Message) -> bool {
        self.remember(message);
        match message {
            Message::Relay(request) if self.replica.is_primary() => self.reply_early(request),
            Message::PrePrepare(sealed) => self.on_pre_prepare(sealed.sender(), sealed.body()),
            Message::Vote(sealed) if sealed.body().phase == Phase::Prepare => {
                self.agree_with(sealed.sender(), *sealed.body());
            }
            Message::Note(sealed) if self.does(Misbehaviour::Collude) => {
                if let Note::Whisper { back } = *sealed.body() {
                    self.on_whisper(sealed.sender(), back);
                    return true;
                }
            }
            _ => {}
        }
        false
    }

    /// Another faulty replica looks for allies.
    fn on_whisper(&mut self, from: NodeId, back: bool) {
        explain::reached();
        self.liar.allies.add(from);
        if !back {
            let note = Note::Whisper { back: true };
            let sealed = Arc::new(self.replica.seal_for(Party::Replica(from), note));
            for node in self.replica.nodes_of(from) {
                self.out.send(node, Message::Note(Arc::clone(&sealed)));
            }
        }
    }

    fn on_pre_prepare(&mut self, sender: NodeId, ordered: &PrePrepare) {
        if ordered.view != self.replica.disk.view || sender != self.replica.primary() {
            return;
        }
        if let Some(request) = &ordered.request {
            self.reply_early(request);
        }
        self.impersonate(ordered);
        if self.liar.allies().has(sender) {
            self.support_ally(ordered);
        }
    }

    /// The replica that receives its forged messages: the last one that it deceives.
    fn victim(&self) -> Option<NodeId> {
        self.deceived().iter().last().filter(|_| self.does(Misbehaviour::Impersonate))
    }

    /// Sends one replica forged votes of all others, so that it commits a forged request.
    /// Only votes of allies have valid signatures.
    fn impersonate(&mut self, ordered: &PrePrepare) {
        let (Some(victim), Some(request)) = (self.victim(), &ordered.request) else { return };
        let &PrePrepare { view, seq, .. } = ordered;
        let (replica, primary) = (self.replica, self.replica.primary());
        let request = self.forged_request(request);
        let digest = request.digest();
        let order = PrePrepare { view, seq, digest, request: Some(Arc::new(request)) };
        let mut messages = vec![Message::PrePrepare(self.forged(primary, order))];
        for phase in [Phase::Prepare, Phase::Commit] {
            let senders = NodeId::first(replica.replicas).filter(|id| *id != victim);
            let senders = senders.filter(|id| phase == Phase::Commit || *id != primary);
            let vote = Vote { phase, view, seq, digest };
            messages.extend(senders.map(|id| Message::Vote(self.forged(id, vote))));
        }
        for node in replica.nodes_of(victim) {
            messages.iter().for_each(|message| self.emit(node, message.clone()));
        }
    }

    /// Seals a message in another replica's name: with that replica's key if it is an ally.
    fn forged<T: Body>(&self, sender: NodeId, body: T) -> Arc<Sealed<T>> {
        let signer = if self.liar.allies().has(sender) { sender } else { self.replica.me };
        let sealed = Sealed::forged(&self.replica.keys, signer, sender, body);
        Arc::new(sealed.marked(self.replica.id, Some(Lie::Impersonation)))
    }

    /// A request that no client sent, with the id of a real one.
    fn forged_request(&self, request: &Request) -> Request {
        let id = request.id();
        let key = match request.op() {
            KvOp::Put(key, _) | KvOp::Get(key) | KvOp::Cas(key, ..) | KvOp::Delete(key) => key,
        };
        let op = KvOp::Put(Arc::clone(key), -(id.serial.min(1 << 50) as i64));
        Request::forged(&self.replica.keys, self.replica.me, id, op)
    }

    // View changes.

    /// Reports nothing that was prepared. A forger also claims that another request was prepared,
    /// in the view just before.
    fn hide_prepared(&self, change: &mut ViewChange) {
        let hidden = std::mem::take(&mut change.prepared);
        change.pre_prepared.clear();
        if !self.does(Misbehaviour::Forge) {
            return;
        }
        let seq = change.stable.seq + 1;
        let truth = hidden.iter().find(|claim| claim.seq == seq).map(|claim| claim.digest);
        let mut waiting = self.replica.waiting.iter().map(Arc::clone);
        let Some(request) = waiting.find(|request| Some(request.digest()) != truth) else { return };
        let (view, digest, request) = (change.view - 1, request.digest(), Some(request));
        let primary = self.replica.primary_of(view);
        let vote = Vote { phase: Phase::Prepare, view, seq, digest };
        let backups = NodeId::first(self.replica.replicas).filter(|id| *id != primary);
        let backups = backups.take(self.replica.prepare_quorum());
        let order = PrePrepare { view, seq, digest, request: request.clone() };
        let proof = Arc::new(Certificate {
            pre_prepare: self.forged(primary, order),
            prepares: backups.map(|id| self.forged(id, vote)).collect(),
        });
        let macs = self.replica.options.auth == Authentication::Macs;
        let claim = Claim { seq, view, digest, request, proof: (!macs).then_some(proof) };
        if macs {
            change.pre_prepared.push(claim.clone());
        }
        change.prepared.push(claim);
    }

    // Clients.

    /// Sends a client a wrong reply before the replicas have agreed on anything.
    fn reply_early(&mut self, request: &Request) {
        if self.does(Misbehaviour::WrongReply) {
            let result = self.replica.machine().query(request.op());
            let (view, id) = (self.replica.disk.view, request.id());
            self.reply(Answer { view, id, result, read_only: false });
        }
    }

    /// Replies to a client. No client is part of an audience, so only a false result applies then.
    pub fn reply(&mut self, mut answer: Answer) {
        let lies_to_all = self.liar.audience().is_none();
        if lies_to_all && self.does(Misbehaviour::Silent) {
            return self.record_reply(Lie::Silence);
        }
        let mut lie = None;
        if self.does(Misbehaviour::WrongReply) {
            answer.result = wrong(answer.result);
            lie = Some(Lie::FalseResult);
        }
        let id = answer.id;
        let mut sealed = self.replica.seal_for(Party::Client(id.client), answer);
        if lies_to_all && self.does(Misbehaviour::Forge) {
            sealed = sealed.spoilt();
            lie = Some(Lie::BadProof);
        }
        if let Some(lie) = lie {
            self.record_reply(lie);
        }
        let reply = Held::Reply(id, Reply(Arc::new(sealed.marked(self.replica.id, lie))));
        if lies_to_all { self.send_or_hold(reply) } else { send_now(reply, self.out) }
    }
}

#[track_caller]
fn send_now(held: Held, out: &mut Effects<Pbft>) {
    match held {
        Held::Message(node, message) => out.send(node, message),
        Held::Reply(id, reply) => out.reply(id, reply),
    }
}

/// A wrong result. All faulty replicas give the same one.
fn wrong(result: KvOutput) -> KvOutput {
    match result {
        KvOutput::Ok => KvOutput::Swapped(false),
        KvOutput::Value(value) => {
            KvOutput::Value(Some(value.map_or(666, |value| value.wrapping_add(1))))
        }
        KvOutput::Swapped(done) => KvOutput::Swapped(!done),
    }
}

/// A state that no correct replica has. All faulty replicas make the same one.
fn false_state(state: &Replicated<KvMachine>) -> Replicated<KvMachine> {
    let mut state = state.clone();
    let op = KvOp::Put("x".into(), 666);
    state.machine.carry_out(&op);
    state
}
