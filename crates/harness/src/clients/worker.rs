//! A worker runs one operation at a time against its node.

use super::Context;
use super::actions::{self, Call};
use super::history::{Entry, TIMEOUT};
use super::kafka::{self, Offsets};
use super::reply::{self, Field};
use crate::Workload;
use crate::edn::{Edn, string};
use crate::net::wire;
use crate::plan::{Action, Request};
use crate::random::Random;
use crate::recording::{ActorId, Operation, Outcome};
use crate::text::excerpt;
use serde_json::{Value, json};
use std::collections::VecDeque;

pub struct Worker {
    pub process: u64,
    pub client: ActorId,
    pub node: ActorId,
    pub queue: VecDeque<Request>,
    /// The highest offsets that this client has polled.
    pub polled: Offsets,
    /// The keys that this client polls, with the first offset that it wants.
    positions: Offsets,
    msg_id: u64,
    open: Option<(Open, Awaited)>,
}

/// An operation that has not ended.
struct Open {
    action: Action,
    invocation: Entry,
    random: Random,
    /// The reply to a poll, while the worker commits its offsets.
    poll_reply: Option<Value>,
}

/// The reply that a worker waits for.
struct Awaited {
    kind: &'static str,
    result: Field,
    deadline: u64,
}

impl Worker {
    pub fn new(process: u64, client: ActorId, node: ActorId) -> Worker {
        Worker {
            process,
            client,
            queue: VecDeque::new(),
            polled: Offsets::new(),
            positions: Offsets::new(),
            node,
            msg_id: 0,
            open: None,
        }
    }

    pub fn is_free(&self) -> bool {
        self.open.is_none() && self.queue.is_empty()
    }

    /// When the worker acts next, unless a reply comes first. The main phase began at `start`.
    pub fn next_due(&self, start: u64) -> Option<u64> {
        match &self.open {
            Some((_, awaited)) => Some(awaited.deadline),
            None => self.queue.front().map(|request| start + request.time_ns),
        }
    }

    /// Gives up on the open operation, or starts the next one.
    pub fn on_due(&mut self, is_final: bool, context: &mut Context) {
        if let Some((open, _)) = self.open.take() {
            self.fail(open, false, TIMEOUT.to_owned(), context);
        } else if let Some(request) = self.queue.pop_front() {
            self.start(request, is_final, context);
        }
    }

    pub fn on_reply(&mut self, reply: Value, context: &mut Context) {
        let node = &context.settings.nodes[self.node as usize];
        let Some((open, awaited)) = self.open.take_if(|_| reply["in_reply_to"] == self.msg_id)
        else {
            if let Some(body) = reply.as_str()
                && let Some(why) = wire::why_unreadable(body)
            {
                let fault = format!("A client ignored a message {why}.");
                context.log.gap(&fault, || format!("{node} sent {}", excerpt(body)));
            } else if reply["in_reply_to"].as_u64().is_none_or(|id| id == 0 || id > self.msg_id) {
                let fault = "A client ignored a message whose \"in_reply_to\" is not the \"msg_id\" of its request.";
                context
                    .log
                    .remark(fault, || format!("{node} sent {}", excerpt(&reply.to_string())));
            }
            return;
        };
        if reply["type"] == "error" {
            if !reply::is_integer(&reply["code"]) {
                let fault = "An error has no integer in \"code\", so it does not say whether the operation happened.";
                context
                    .log
                    .remark(fault, || format!("{node} sent {}", excerpt(&reply.to_string())));
            }
            let (name, is_definite) = reply::error(&reply["code"]);
            self.fail(open, is_definite, format!("[:{name} {}]", Edn(&reply["text"])), context);
        } else if let Err(fault) = reply::check(&reply, awaited.kind, awaited.result) {
            let fault = format!("The reply to {} {}.", awaited.kind, excerpt(&fault));
            context.log.remark(&fault, || format!("{node} sent {}", excerpt(&reply.to_string())));
            let error = Some(string(&format!("indeterminate: {fault}")));
            self.end(Outcome::Info, Entry { error, ..open.invocation }, context);
        } else {
            self.on_success(open, reply, context);
        }
    }

    fn start(
        &mut self,
        Request { id, action, .. }: Request,
        is_final: bool,
        context: &mut Context,
    ) {
        let Context { now, settings, .. } = *context;
        let (function, value) = actions::invocation(&action, settings.workload);
        let mark = match action {
            Action::ReadMessages | Action::ReadCounter if is_final => {
                Some(":final? true".to_owned())
            }
            Action::Rewind(_) => Some(":seek-to-beginning? true".to_owned()),
            _ => None,
        };
        let Worker { process, client, node, .. } = *self;
        let log = &mut *context.log;
        let operation = Some(log.operations.len());
        log.operations.push(Operation {
            process,
            client,
            node,
            function: function.to_owned(),
            start: now,
            end: u64::MAX,
            outcome: Outcome::Info,
            value: actions::words(&action, None).unwrap_or_else(|| value.clone()),
        });
        log.request_ids.push((!is_final).then_some(id));
        let invocation = Entry {
            time: now,
            kind: "invoke",
            process: Some(process),
            function,
            value,
            error: None,
            mark,
            operation,
        };
        log.history.push(invocation.clone());

        if let Some(call) = actions::call(&action, settings.workload, &self.positions) {
            let random =
                Random::new(settings.seed).of(if is_final { "final" } else { "main" }).nth(id);
            self.send(Open { action, invocation, random, poll_reply: None }, call, context);
        } else if let Action::Rewind(keys) = action {
            self.positions = keys.into_iter().map(|key| (key, 0)).collect();
            self.end(Outcome::Ok, invocation, context);
        } else {
            self.end(Outcome::Info, invocation, context);
        }
    }

    fn send(&mut self, open: Open, Call { kind, fields, result }: Call, context: &mut Context) {
        self.msg_id += 1;
        let body = wire::object(
            [("type", json!(kind))]
                .into_iter()
                .chain(fields)
                .chain([("msg_id", json!(self.msg_id))]),
        );
        context.network.request(context.now, self.client, self.node, body, open.random.of(kind));
        let timeout = context.settings.client_timeout();
        self.open = Some((open, Awaited { kind, result, deadline: context.now + timeout }));
    }

    fn on_success(&mut self, mut open: Open, reply: Value, context: &mut Context) {
        let has_committed = open.poll_reply.is_some();
        let reply = open.poll_reply.take().unwrap_or(reply);
        let progress = &mut context.log.progress;
        match &open.action {
            Action::Poll => {
                let offsets = kafka::highest_polled(&reply);
                if !has_committed && !offsets.is_empty() {
                    return self.commit(
                        Open { poll_reply: Some(reply), ..open },
                        &offsets,
                        context,
                    );
                }
                open.invocation.mark = None;
                for known in [&mut self.polled, &mut progress.polled, &mut progress.highest] {
                    offsets.iter().for_each(|(key, &offset)| kafka::raise(known, key, offset));
                }
            }
            Action::Send { key, .. } => kafka::raise(
                &mut progress.highest,
                key,
                reply["offset"].as_i64().unwrap_or(i64::MAX),
            ),
            Action::Assign(keys) => {
                open.invocation.mark = Some(format!(":committed {}", Edn(&reply["offsets"])));
                // Maelstrom's client asks for the committed offsets, but does not use them.
                let position = |key| self.positions.get(key).copied().unwrap_or(0);
                self.positions = keys.iter().map(|key| (key.clone(), position(key))).collect();
            }
            _ => {}
        }
        let value = actions::completion(&open.action, &reply).unwrap_or(open.invocation.value);
        if let Some(index) = open.invocation.operation {
            context.log.operations[index].value =
                actions::words(&open.action, Some(&reply)).unwrap_or_else(|| value.clone());
        }
        self.end(Outcome::Ok, Entry { value, ..open.invocation }, context);
    }

    fn commit(&mut self, mut open: Open, offsets: &Offsets, context: &mut Context) {
        // If the commit gets no reply, it may still happen. The checker must know that.
        open.invocation.mark = Some(format!(":committing {}", Edn(&json!(offsets))));
        for (key, offset) in offsets {
            kafka::raise(&mut self.positions, key, offset.saturating_add(1));
        }
        self.send(
            open,
            Call {
                kind: "commit_offsets",
                fields: vec![("offsets", json!(offsets))],
                result: None,
            },
            context,
        );
    }

    fn fail(&mut self, open: Open, is_definite: bool, error: String, context: &mut Context) {
        let outcome = if actions::counts_as_failed(&open.action, is_definite) {
            Outcome::Fail
        } else {
            Outcome::Info
        };
        self.end(outcome, Entry { error: Some(error), ..open.invocation }, context);
    }

    fn end(&mut self, outcome: Outcome, entry: Entry, context: &mut Context) {
        if let Some(index) = entry.operation {
            let operation = &mut context.log.operations[index];
            (operation.end, operation.outcome) = (context.now, outcome);
        }
        let kind = match outcome {
            Outcome::Ok => "ok",
            Outcome::Fail => "fail",
            Outcome::Info => "info",
        };
        context.log.history.push(Entry { time: context.now, kind, ..entry });
        if outcome == Outcome::Info {
            self.replace_process(context);
        }
    }

    /// The operation may still happen, so its process must not start another.
    fn replace_process(&mut self, context: &mut Context) {
        use Workload::{LinKv, TxnListAppend, TxnRwRegister, UniqueIds};
        self.process += context.settings.concurrency as u64;
        if !matches!(context.settings.workload, UniqueIds | LinKv | TxnListAppend | TxnRwRegister) {
            let queue = std::mem::take(&mut self.queue);
            *self = Worker {
                queue,
                ..Worker::new(self.process, context.network.add_client(), self.node)
            };
        }
    }
}
