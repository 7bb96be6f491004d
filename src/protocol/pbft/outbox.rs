//! What a replica sends. A faulty replica's messages and replies are changed here, on their way out
//! (byzantine.rs). The rest of the protocol runs the same code on all replicas.

use super::conduct::Liar;
use super::plan::Plan;
use super::refusals;
use super::{
    Answer, Body, Message, Milestone, NewView, Note, Party, Pbft, PrePrepare, Reply, Request,
    Sealed, Timer, ViewChange,
};
use crate::base::{Effects, Micros, NodeId, RequestId};
use crate::protocol::machine::KvOutput;
use std::sync::Arc;

/// The effects of one input.
pub(super) struct Outbox<'a> {
    pub effects: &'a mut Effects<Pbft>,
    /// Changes what a faulty replica sends. Correct replicas have none.
    pub liar: Option<Box<Liar>>,
}

impl Outbox<'_> {
    #[track_caller]
    pub fn milestone(&mut self, milestone: Milestone) {
        self.effects.milestone(milestone);
    }

    #[track_caller]
    pub fn ignore(&mut self, reason: &'static str) {
        refusals::name_rule(reason);
        self.effects.ignore(reason);
    }

    #[track_caller]
    pub fn set_timer(&mut self, timer: Timer, after: Micros) {
        self.effects.set_timer(timer, after);
    }

    #[track_caller]
    pub fn cancel_timer(&mut self, timer: Timer) {
        self.effects.cancel_timer(timer);
    }
}

impl Pbft {
    /// Sends a message to all other replicas.
    #[track_caller]
    pub(super) fn broadcast(&self, message: Message, out: &mut Outbox) {
        match out.faulty(self) {
            Some(mut faulty) => faulty.broadcast(&message),
            None => {
                for to in self.others.iter() {
                    out.effects.send(*to, message.clone());
                }
            }
        }
    }

    /// Sends a message to one replica and its twins.
    #[track_caller]
    pub(super) fn send(&self, to: NodeId, message: Message, out: &mut Outbox) {
        for node in self.nodes_of(to) {
            match out.faulty(self) {
                Some(mut faulty) => faulty.send(node, &message),
                None => out.effects.send(node, message.clone()),
            }
        }
    }

    /// REPLY.
    #[track_caller]
    pub(super) fn reply(&self, id: RequestId, result: KvOutput, read_only: bool, out: &mut Outbox) {
        let answer = Answer { view: self.disk.view, id, result, read_only };
        match out.faulty(self) {
            Some(mut faulty) => faulty.reply(answer),
            None => {
                let sealed = self.seal_for(Party::Client(id.client), answer);
                out.effects.reply(id, Reply(Arc::new(sealed)));
            }
        }
    }

    /// Seals `body` and sends it to all other replicas. Returns it for this replica's own log.
    #[track_caller]
    pub(super) fn announce<T: Body>(
        &self,
        kind: fn(Arc<Sealed<T>>) -> Message,
        body: T,
        out: &mut Outbox,
    ) -> Arc<Sealed<T>> {
        let sealed = Arc::new(self.seal(body));
        self.broadcast(kind(Arc::clone(&sealed)), out);
        sealed
    }

    /// Sends PRE-PREPARE for a request, with the next sequence number.
    pub(super) fn propose(&mut self, request: Arc<Request>, out: &mut Outbox) {
        let id = request.id();
        self.order(request, out);
        if let Some(old) = out.faulty_repetition(self, id) {
            self.order(old, out);
        }
    }

    /// Sends VIEW-CHANGE. Returns what was sent.
    #[track_caller]
    pub(super) fn announce_view_change(
        &self,
        mut change: ViewChange,
        out: &mut Outbox,
    ) -> Arc<Sealed<ViewChange>> {
        let lie = out.falsify_view_change(self, &mut change);
        let sealed = Arc::new(self.seal(change).marked(self.id, lie));
        self.broadcast(Message::ViewChange(Arc::clone(&sealed)), out);
        sealed
    }

    /// Sends NEW-VIEW, with a pre-prepare for each number of the plan. Returns what was sent.
    #[track_caller]
    pub(super) fn announce_new_view(
        &self,
        changes: Vec<Arc<Sealed<ViewChange>>>,
        mut plan: Plan,
        out: &mut Outbox,
    ) -> Arc<Sealed<NewView>> {
        let lie = out.falsify_plan(&mut plan);
        let view = self.disk.view;
        let numbered = (plan.start.seq + 1..).zip(plan.chosen);
        let pre_prepares = numbered.map(|(seq, (digest, request))| {
            Arc::new(self.seal(PrePrepare { view, seq, digest, request }).marked(self.id, lie))
        });
        let new_view = NewView { view, pre_prepares: pre_prepares.collect(), changes };
        let sealed = Arc::new(self.seal(new_view).marked(self.id, lie));
        self.broadcast(Message::NewView(Arc::clone(&sealed)), out);
        sealed
    }

    /// Sends a short message to one replica.
    #[track_caller]
    pub(super) fn note(&self, to: NodeId, note: Note, out: &mut Outbox) {
        let sealed = self.seal_for(Party::Replica(to), note);
        self.send(to, Message::Note(Arc::new(sealed)), out);
    }

    /// Seals a message to all replicas.
    pub(super) fn seal<T: Body>(&self, body: T) -> Sealed<T> {
        Sealed::to_all(&self.keys, self.me, body)
    }

    /// Seals a message to one party.
    pub(super) fn seal_for<T: Body>(&self, to: Party, body: T) -> Sealed<T> {
        Sealed::to_one(&self.keys, self.me, to, body)
    }
}
