//! The calls of a coordinator: each asks several nodes for one request of a client, and waits for
//! enough responses (Dynamo, section 4.5).

use super::client::found;
use super::state::{Asked, Call, CallKind, Kv, Out, Timer};
use super::{Item, Key, Message, Milestone, Mutant, Reply, Rule, Siblings, Store, position_of};
use crate::base::{Micros, NodeId, RequestId, explain};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::Arc;

impl Kv {
    /// Asks the other nodes of `asked`. This node has already done its part.
    pub(super) fn start_call(
        &mut self,
        id: RequestId,
        key: &Key,
        kind: CallKind,
        asked: Vec<Asked>,
        out: &mut Out,
    ) {
        self.next_call += 1;
        let (timeout, sloppy) = (self.options.patience, self.options.sloppy);
        let first_timeout = if sloppy { Micros(timeout.0 / 2) } else { timeout };
        let mut responded = Vec::with_capacity(asked.len());
        responded.push(self.id);
        let call = Call {
            number: self.next_call,
            id,
            key: Arc::clone(key),
            kind,
            asked,
            responded,
            done: false,
            asked_stand_ins: !sloppy,
            due: self.now + first_timeout,
        };
        for asked in call.asked.iter().filter(|(node, _)| *node != self.id) {
            self.ask(&call, *asked, out);
        }
        self.continue_call(call, out);
    }

    /// Asks a node to store the versions of the key, or to send those that it has.
    fn ask(&self, call: &Call, (node, hint): Asked, out: &mut Out) {
        let (number, heard) = (call.number, self.beat_of(node));
        let message = match (&call.kind, self.item(&call.key).map(Arc::clone)) {
            (CallKind::Write { .. }, Some(item)) => {
                Message::Store(Store { call: number, heard, hint, item })
            }
            _ => Message::Fetch { call: number, key: Arc::clone(&call.key) },
        };
        out.send(node, message);
    }

    /// Sends a write again to a node that found its message too old.
    pub(super) fn send_again(&mut self, to: NodeId, number: u64, out: &mut Out) {
        let Some(call) = self.calls.iter().find(|call| call.number == number) else { return };
        let asked = call.asked.iter().find(|(node, _)| *node == to);
        let is_stored = self.item(&call.key).is_some();
        if let (CallKind::Write { .. }, Some(asked), true) = (&call.kind, asked, is_stored) {
            self.ask(call, *asked, out);
        }
    }

    /// Removes the call that a response belongs to from the list and returns it, if the response
    /// counts.
    pub(super) fn take_call(&mut self, from: NodeId, number: u64) -> Option<Call> {
        let place = self.calls.iter().position(|call| call.number == number)?;
        let call = &self.calls[place];
        // Section 4.5: W *nodes* have stored it, R *nodes* have responded. A duplicate does not count.
        let is_duplicate =
            call.responded.contains(&from) && !self.options.acts(Mutant::AcksNotAckers);
        let was_asked = call.asked.iter().any(|(node, _)| *node == from);
        if is_duplicate || !was_asked {
            explain::applied(Rule::IgnoreExtraResponse);
            return None;
        }
        explain::applied(Rule::CountResponse);
        self.calls.remove(place)
    }

    /// Responds to the client once enough nodes have responded, and ends the call once all have.
    pub(super) fn continue_call(&mut self, mut call: Call, out: &mut Out) {
        if !call.done && call.responded.len() >= self.needed(&call) {
            call.done = true;
            self.respond(&call, out);
        }
        if call.responded.len() >= call.asked.len() {
            return self.repair(&call, out);
        }
        let place = self.calls.partition_point(|other| other.number < call.number);
        self.calls.insert(place, call);
        self.set_call_timer(out);
    }

    pub(super) fn needed(&self, call: &Call) -> usize {
        match call.kind {
            CallKind::Write { .. } => self.options.w as usize,
            CallKind::Read { .. } => self.options.r as usize,
        }
    }

    /// Enough replicas have responded: W for a write, or R for a read (section 4.5). The coordinator answers
    /// the client, with a context for its next write.
    fn respond(&self, call: &Call, out: &mut Out) {
        debug_assert!(
            BTreeSet::from_iter(&call.responded).len() >= self.needed(call)
                || self.options.is(Mutant::AcksNotAckers),
            "a quorum consists of different nodes"
        );
        let copies = call.responded.len() as u32;
        let (request, key) = (call.id, Arc::clone(&call.key));
        match &call.kind {
            CallKind::Write { context, write } => {
                explain::note("acknowledged", || responders(call));
                out.milestone(Milestone::Acknowledged { request, key, write: *write, copies });
                out.reply(request, Reply::Stored(Arc::clone(context)));
            }
            CallKind::Read { merged, .. } => {
                let nothing = || Item::new(Arc::clone(&key), Siblings::none(self.options.clocks));
                let read = merged.clone().unwrap_or_else(|| Arc::new(nothing()));
                let found = found(self.options.resolver, &read);
                let (item, values) = (merged.clone(), Arc::clone(&found.values));
                explain::note("answered", || responders(call));
                out.milestone(Milestone::Answered { request, key, item, values, copies });
                out.reply(request, Reply::Found(Arc::new(found)));
            }
        }
    }

    /// Sets the timer for the first call that is due.
    #[track_caller]
    fn set_call_timer(&mut self, out: &mut Out) {
        let first = self.calls.iter().map(|call| call.due).min();
        if let Some(due) = first.filter(|due| self.call_timer.is_none_or(|set| *due < set)) {
            self.call_timer = Some(due);
            out.set_timer(Timer::Patience, due.since(self.now));
        }
    }

    /// Some replicas have not responded in time. At the first timeout the coordinator may ask stand-ins. At the
    /// second it gives up.
    pub(super) fn on_call_timeout(&mut self, out: &mut Out) {
        explain::reached();
        self.call_timer = None;
        let now = self.now;
        let calls = std::mem::take(&mut self.calls).into_iter();
        let (due, rest) = calls.partition(|call: &Call| call.due <= now);
        self.calls = rest;
        for mut call in due {
            if call.asked_stand_ins {
                self.give_up(&call, out);
                continue;
            }
            call.asked_stand_ins = true;
            let timeout = self.options.patience;
            call.due = now + Micros(timeout.0 - timeout.0 / 2);
            self.ask_stand_ins(&mut call, out);
            self.continue_call(call, out);
        }
        self.set_call_timer(out);
    }

    /// Asks the next nodes on the ring in place of those that have not responded (section 4.6).
    fn ask_stand_ins(&self, call: &mut Call, out: &mut Out) {
        if call.done && matches!(call.kind, CallKind::Read { .. }) {
            return;
        }
        let silent = call.asked.iter().filter(|(node, _)| !call.responded.contains(node));
        let owners = silent.map(|(node, hint)| Some(hint.unwrap_or(*node)));
        let was_asked = |node: &NodeId| call.asked.iter().any(|(asked, _)| asked == node);
        let next = self.ring.walk(position_of(&call.key));
        let next = next.filter(|node| !was_asked(node) && !self.is_suspect(*node));
        let stand_ins: Vec<Asked> = next.zip(owners).collect();
        if !stand_ins.is_empty() {
            explain::applied(Rule::AskStandIns);
        }
        for stand_in in &stand_ins {
            self.ask(call, *stand_in, out);
        }
        call.asked.extend(stand_ins);
    }

    /// Ends a call that has timed out. Nodes may have stored a write although it was not acknowledged.
    /// They keep it.
    fn give_up(&mut self, call: &Call, out: &mut Out) {
        if !call.done {
            explain::note("quorum_missed", || responders(call));
            out.milestone(Milestone::QuorumMissed {
                request: call.id,
                key: Arc::clone(&call.key),
                have: call.responded.len() as u32,
                need: self.needed(call) as u32,
            });
        }
        self.repair(call, out);
    }
}

/// The note on the end of a call: the nodes that have responded, each once, in order of arrival.
fn responders(call: &Call) -> Value {
    let mut seen = BTreeSet::new();
    let nodes: Vec<&NodeId> = call.responded.iter().filter(|node| seen.insert(**node)).collect();
    json!({ "responders": nodes })
}
