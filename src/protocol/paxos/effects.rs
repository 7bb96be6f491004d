//! What a node does with an input. Its roles and `rules.rs` decide; this file turns their results
//! into messages, timers, replies and milestones. The roles themselves send nothing.
//!
//! Long because: it follows each input through both phases, in the order of the paper.

use super::handle::Handler;
use super::ledger::Ledger;
use super::proposer::Reported;
use super::rules::PROPOSED_AT_ONCE;
use super::{
    Accept, Ballot, Command, Learning, Message, Milestone, Mutant, Op, Paxos, Promise, Reads,
    Reply, Rule, Snapshot, Timer, Value, Values,
};
use crate::base::{Micros, NodeId, RequestId, explain};
use crate::protocol::machine::{KvOp, Outcome, StateMachine};
use std::sync::Arc;

/// The inputs of a node.
impl Handler<'_, '_> {
    /// The node starts, for the first time or after a crash.
    pub(super) fn start(&mut self) {
        self.execute();
        if self.node.is_single() {
            return self.set_ask_timer();
        }
        // The node may have granted a lease before a crash and forgotten the leader. So it refuses
        // all proposers for as long as a lease lasts (Live, 5.2).
        if self.node.options.reads == Reads::Lease && !self.node.promised().is_none() {
            self.node.grant_lease(None);
        }
        self.set_election_timer();
    }

    /// Passes a message to the role that it is for.
    pub(super) fn on_message(&mut self, from: NodeId, message: Message) {
        if let Some(reason) = self.node.reason_to_ignore(from, &message) {
            return self.out.ignore(reason);
        }
        match message {
            Message::Prepare { ballot, from: first } => self.on_prepare(from, ballot, first),
            Message::Promise(promise) => self.on_promise(from, &promise),
            Message::Accept(request) => self.on_accept(from, request),
            Message::Accepted { ballot, slot, values } => {
                self.on_accepted(from, ballot, slot, &values);
            }
            Message::Refuse { ballot, promised } => self.on_refuse(from, ballot, promised),
            Message::Chosen { slot, values } => self.on_chosen(from, slot, &values),
            Message::Heartbeat { ballot, chosen, lease } => {
                self.on_heartbeat(from, ballot, chosen, lease);
            }
            Message::HeartbeatReply { ballot, lease } => {
                self.on_heartbeat_reply(from, ballot, lease);
            }
            Message::Ask { from: slot } => self.on_ask(from, slot),
            Message::Install { snapshot } => self.on_install(from, &snapshot),
        }
    }

    pub(super) fn on_timer(&mut self, timer: Timer) {
        match timer {
            Timer::Ballot => self.on_ballot_timeout(),
            Timer::Ask => self.on_ask_timeout(),
            Timer::Election => self.on_election_timeout(),
            Timer::Heartbeat => {
                self.send_heartbeat();
                for (acceptor, request) in self.node.overdue_proposals() {
                    self.out.send(acceptor, Message::Accept(request));
                }
            }
        }
    }

    pub(super) fn on_request(&mut self, id: RequestId, op: Op) {
        if self.node.is_single() {
            return self.on_proposal(id, &op);
        }
        match op {
            Op::Machine(op) => self.on_command(id, op),
            Op::Propose(_) => {
                self.out.reply(id, Reply::Refused("many values are decided here, not one"));
            }
        }
    }
}

/// Phase 1: a proposer asks the acceptors to promise its ballot.
impl Handler<'_, '_> {
    /// Single-decree: the node proposes the first text that it gets, and tells clients the choice.
    fn on_proposal(&mut self, id: RequestId, op: &Op) {
        if let Some(chosen) = self.node.chosen(1).filter(|_| !self.node.options.always_prepares()) {
            explain::applied(Rule::AnswerKnownValue);
            return self.out.reply(id, Reply::Chosen(chosen.clone()));
        }
        let value = Value::text(op.text());
        self.out.milestone(Milestone::Asked { request: id, digest: value.digest() });
        if self.node.proposer.add_request(id, value) {
            self.prepare();
        }
    }

    /// Phase 1 (a) (Simple, 2.2): "a proposer selects a proposal number n and sends a prepare
    /// request with number n".
    fn prepare(&mut self) {
        let node = &mut *self.node;
        if node.acceptors == 0 {
            return;
        }
        let Some(ballot) = node.proposer.prepare(node.id, &node.options) else { return };
        let from = if node.is_single() { 1 } else { node.learner.next() };
        self.out.milestone(Milestone::Prepared { ballot });
        if !self.node.acceptor.design.has_phase_1() {
            return self.propose_one(Reported::default());
        } else if self.node.is_single() {
            self.set_ballot_timer();
        } else {
            self.node.prepared_at = self.node.now;
            self.set_election_timer();
        }
        self.send_to_first(self.node.acceptors, Message::Prepare { ballot, from });
    }

    /// Phase 1 (b): an acceptor answers a prepare request. `Acceptor::prepare` decides whether it promises.
    fn on_prepare(&mut self, from: NodeId, ballot: Ballot, first: u64) {
        if self.node.is_too_far_behind(first) {
            return self.out.ignore("a proposer that lacks a large snapshot");
        }
        let node = &mut *self.node;
        let unknown = node.options.always_prepares().then(Ledger::default);
        let ledger = unknown.as_ref().unwrap_or(&node.learner.ledger);
        match node.acceptor.prepare(ballot, first, ledger, &node.options) {
            Err(promised) => self.refuse(from, ballot, promised),
            Ok(promise) => {
                if self.node.acceptor.design.promises() {
                    self.out.milestone(Milestone::promised(&promise, self.node.is_single()));
                }
                self.send(from, Message::Promise(promise));
                if from != self.node.id {
                    self.on_later_ballot(ballot);
                }
            }
        }
    }

    /// Tells a proposer that this acceptor has promised a later ballot, so that it need not wait for a timeout.
    fn refuse(&mut self, proposer: NodeId, ballot: Ballot, promised: Ballot) {
        self.out.milestone(Milestone::Refused { ballot, promised });
        self.send(proposer, Message::Refuse { ballot, promised });
    }

    /// A proposer counts a promise. With those of a quorum, phase 1 is finished, and it may propose.
    fn on_promise(&mut self, from: NodeId, promise: &Promise) {
        let Paxos { proposer, options, .. } = &mut *self.node;
        if let Err(reason) = proposer.add_promise(from, promise, options) {
            return self.out.ignore(reason);
        }
        if let Some(snapshot) = &promise.snapshot {
            self.install(snapshot);
        }
        for report in promise.reports.as_slice().iter().filter(|report| report.chosen) {
            self.learn(report.slot, &report.value);
            self.execute();
        }
        let [needed, _] = self.node.own_quorums();
        if let Some(reported) = self.node.proposer.finish_phase_1(needed) {
            explain::left_out(|| needed < self.node.quorums()[0]);
            if self.node.is_single() {
                self.propose_one(reported);
            } else {
                self.lead(&reported);
            }
        }
    }

    /// An acceptor has promised a later ballot to another proposer.
    fn on_refuse(&mut self, from: NodeId, ballot: Ballot, promised: Ballot) {
        explain::reached();
        match self.node.proposer.add_refusal(from, ballot, promised) {
            Ok(()) => self.on_later_ballot(promised),
            Err(reason) => self.out.ignore(reason),
        }
    }

    /// Another proposer works on a later ballot.
    fn on_later_ballot(&mut self, later: Ballot) {
        if self.node.is_single() {
            self.back_off(later);
        } else {
            self.step_down(later);
        }
    }

    /// Single-decree: "it's probably a good idea to abandon a proposal if some proposer has begun
    /// trying to issue a higher-numbered one" (Simple, 2.2). But then "two proposers each keep
    /// issuing a sequence of proposals with increasing numbers, none of which are ever chosen"
    /// (2.4). So the node waits a random time first, which lets the other proposer finish.
    /// Responses to its own ballot still count.
    fn back_off(&mut self, later: Ballot) {
        let Paxos { proposer, options, .. } = &mut *self.node;
        let Some(ballot) = proposer.ballot().filter(|own| *own < later && !proposer.backs_off)
        else {
            return;
        };
        if !options.back_off {
            return self.prepare();
        }
        let [low, high] = proposer.back_off(options);
        let wait = self.ctx.between(low, high);
        self.out.milestone(Milestone::BackedOff { ballot, wait });
        self.out.set_timer(Timer::Ballot, wait);
    }

    /// Single-decree: a ballot gets more time after each one that has failed, since the network may
    /// be slow. A part of the time is random, so that two proposers do not keep in step.
    #[track_caller]
    fn set_ballot_timer(&mut self) {
        let Paxos { proposer, options, .. } = &*self.node;
        let mut timeout = options.ballot_timeout;
        if options.back_off {
            let spread = self.ctx.between(Micros::ZERO, options.back_off_span[1]);
            timeout = proposer.lengthened(timeout) + spread;
        }
        self.out.set_timer(Timer::Ballot, timeout);
    }

    /// Single-decree: the ballot has failed, or the wait after a refusal is over.
    fn on_ballot_timeout(&mut self) {
        explain::reached();
        if self.node.proposer.time_out() {
            self.prepare();
        }
    }
}

/// Phase 2: the proposer asks the acceptors to accept a value.
impl Handler<'_, '_> {
    /// Phase 2 (a) of single-decree Paxos. `Proposer::choose` decides which value the proposer may propose.
    fn propose_one(&mut self, reported: Reported) {
        let Some((ballot, (value, bound))) = self.node.choose(reported) else { return };
        let bound = bound.map(|vote| (vote.ballot, vote.acceptor));
        self.out.milestone(Milestone::Proposed { ballot, value: value.clone(), bound });
        if !self.node.proposer.backs_off {
            self.set_ballot_timer();
        }
        self.propose(1, value.into());
    }

    /// Asks the acceptors to accept values for the slots from `slot` on.
    fn propose(&mut self, slot: u64, values: Values) {
        let Some(request) = self.node.propose(slot, values) else { return };
        self.send_to_first(self.node.acceptors, Message::Accept(request));
    }

    /// Phase 2 (b): an acceptor votes for a proposal, unless it has promised a later ballot. `Acceptor::accept`
    /// decides that. The vote goes to the proposer, or to all learners.
    fn on_accept(&mut self, from: NodeId, request: Accept) {
        let node = &mut *self.node;
        let (ballot, single) = (request.ballot, node.is_single());
        let first = match node.acceptor.accept(&request, &node.options) {
            Ok(first) => first,
            Err(promised) => return self.refuse(from, ballot, promised),
        };
        let accepted = request.values.slots_from(request.slot);
        for (slot, value) in accepted.filter(|(slot, _)| *slot >= first) {
            let value = value.clone();
            self.out.milestone(Milestone::Accepted { slot, ballot, value, alone: single });
        }
        let vote = Message::Accepted { ballot, slot: request.slot, values: request.values };
        match node.options.learners {
            Learning::Proposer => self.send(from, vote),
            Learning::Everybody => self.send_to_first(self.node.nodes, vote),
        }
        // This comes last: the node may prepare a ballot of its own here, which is a promise.
        if !single && from != self.node.id {
            self.learn_up_to(ballot, request.chosen);
            self.follow(from, ballot);
        }
    }
}

/// Learning what is chosen (Simple, 2.3), and executing it in order.
impl Handler<'_, '_> {
    /// A learner counts an acceptor's vote (Simple, 2.3). A value is chosen once a quorum has voted for it in
    /// one ballot. A message can have votes for several slots.
    fn on_accepted(&mut self, from: NodeId, ballot: Ballot, slot: u64, values: &Values) {
        explain::reached();
        let single = self.node.is_single();
        if !single && self.node.proposer.attempt.is_some() {
            self.step_down(ballot);
        }
        let [_, quorum] = self.node.own_quorums();
        if single && self.node.chosen(1).is_some() {
            return self.on_further_vote(from, ballot, values);
        }
        let mut chosen: Option<(u64, u64)> = None;
        for (slot, value) in values.slots_from(slot) {
            let Paxos { learner, options, mutant, .. } = &mut *self.node;
            if let Some(voters) =
                learner.count(from, (slot, ballot, value), quorum, options, mutant)
            {
                explain::left_out(|| quorum < self.node.quorums()[1]);
                if single {
                    let value = value.clone();
                    self.out.milestone(Milestone::ValueChosen { ballot, value, voters });
                } else if chosen.is_none() {
                    explain::note("chosen", || serde_json::json!({ "voters": voters }));
                }
                self.learn(slot, value);
                chosen = Some((chosen.map_or(slot, |(first, _)| first), slot));
            }
        }
        let Some((first, last)) = chosen else { return };
        if single {
            self.notify_learners(ballot, values);
        } else {
            self.out.milestone(Milestone::Chosen { first, last, ballot });
        }
        self.execute();
    }

    /// Single-decree: the node knows the chosen value. A vote matters only if it runs a ballot anyway.
    fn on_further_vote(&mut self, from: NodeId, ballot: Ballot, values: &Values) {
        let [_, quorum] = self.node.own_quorums();
        let voters = self.node.proposer.add_vote(from, ballot, quorum);
        let Some((voters, value)) = voters.zip(values.as_slice().first()) else { return };
        self.out.milestone(Milestone::ValueChosen { ballot, value: value.clone(), voters });
        self.notify_learners(ballot, values);
        self.finish(value);
    }

    /// Single-decree: a distinguished learner "informs the other learners when a value has been
    /// chosen" (Simple, 2.3). Here that is the ballot's proposer, even if it works on a later
    /// ballot by now.
    fn notify_learners(&mut self, ballot: Ballot, values: &Values) {
        let proposer = &self.node.proposer;
        let is_proposer = ballot.node == self.node.id || proposer.phase_2() == Some(ballot);
        if is_proposer && self.node.options.learners == Learning::Proposer {
            let chosen = Message::Chosen { slot: 1, values: values.clone() };
            self.send_to_first(self.node.nodes, chosen);
        }
    }

    /// Writes into the ledger that a value is chosen.
    fn learn(&mut self, slot: u64, value: &Value) {
        if !self.node.learner.learn(slot, value) {
            return;
        }
        let alone = self.node.is_single();
        self.out.milestone(Milestone::Learned { slot, value: value.clone(), alone });
        // This mutant does not wait until the value is the next one, as `Learner::advance` does.
        if slot > self.node.learner.next() && self.node.options.acts(Mutant::SkipsHoles) {
            self.apply(slot, value);
        }
    }

    /// Executes the chosen values that are next, without gaps.
    fn execute(&mut self) {
        while let Some((slot, value)) = self.node.learner.advance() {
            self.apply(slot, &value);
            if self.node.is_single() {
                return self.finish(&value);
            }
        }
        if self.node.is_single() {
            return;
        }
        if let Some(slot) = self.node.learner.take_snapshot(self.node.options.snapshot_every) {
            self.node.acceptor.compact(slot);
            self.out.milestone(Milestone::SnapshotTaken { slot });
        }
    }

    /// Runs a chosen value on the state machine. A command that is chosen in two slots runs once.
    fn apply(&mut self, slot: u64, value: &Value) {
        let outcome = self.node.learner.apply(slot, value, self.node.now);
        if !self.node.is_single() {
            self.out.milestone(Milestone::Executed { slot, chain: self.node.chain() });
        }
        // The leader also answers commands that others have proposed: their clients may still wait.
        let answers = self.node.proposer.phase_2().is_some();
        let Some((id, outcome)) = outcome.filter(|_| answers) else { return };
        self.out.milestone(match outcome {
            Outcome::New(_) => {
                Milestone::Acknowledged { request: id, slot, digest: value.digest() }
            }
            _ => Milestone::DuplicateSkipped { request: id, slot },
        });
        if let Outcome::New(output) | Outcome::Repeated(output) = outcome {
            self.out.reply(id, Reply::Done(output));
        }
    }

    /// Single-decree: the value is known, so the node answers its clients and stops proposing.
    fn finish(&mut self, value: &Value) {
        self.out.cancel_timer(Timer::Ballot);
        self.out.cancel_timer(Timer::Ask);
        for id in self.node.proposer.finish() {
            self.out.reply(id, Reply::Chosen(value.clone()));
        }
    }

    /// Another node says what is chosen.
    fn on_chosen(&mut self, from: NodeId, slot: u64, values: &Values) {
        explain::reached();
        let before = self.node.executed();
        for (slot, value) in values.slots_from(slot) {
            self.learn(slot, value);
            self.execute();
        }
        self.node.take_answer(slot..=slot);
        self.ask_for_more(from, before);
    }

    /// Another node sends its snapshot.
    fn on_install(&mut self, from: NodeId, snapshot: &Arc<Snapshot>) {
        explain::reached();
        let before = self.node.executed();
        self.install(snapshot);
        self.node.take_answer(0..=snapshot.slot);
        // The node may have accepted the later slots meanwhile, as the next heartbeat shows. A question
        // before that would bring another snapshot.
        if !self.node.expects_snapshots {
            self.ask_for_more(from, before);
        }
    }

    /// Multi-Paxos: the node replaces its state with a snapshot that is further ahead.
    fn install(&mut self, snapshot: &Arc<Snapshot>) {
        if !self.node.is_single() && self.node.learner.install(snapshot) {
            let Snapshot { slot, chain, .. } = **snapshot;
            self.node.acceptor.compact(slot);
            self.out.milestone(Milestone::SnapshotInstalled { slot, chain });
            self.execute();
        }
    }

    /// Asks for the rest of what is chosen, if the last response has helped.
    fn ask_for_more(&mut self, from: NodeId, before: u64) {
        let learner = &self.node.learner;
        if learner.executed > before
            && learner.executed < learner.reported
            && let Some(question) = self.node.ask_for_next()
        {
            self.send(from, question);
        }
    }

    /// A learner asks what is chosen. The node sends what it knows, or else its own vote.
    fn on_ask(&mut self, from: NodeId, slot: u64) {
        match self.node.answer(slot) {
            Some(answer) => self.out.send(from, answer),
            None => self.out.ignore("this node does not know the answer"),
        }
    }

    /// Single-decree: the news of the choice may be lost. So a learner asks the other nodes in turn (Simple,
    /// 2.3).
    fn on_ask_timeout(&mut self) {
        explain::reached();
        if let Some(next) = self.node.next_to_ask() {
            self.out.send(next, Message::Ask { from: 1 });
            self.set_ask_timer();
        }
    }

    #[track_caller]
    fn set_ask_timer(&mut self) {
        let interval = self.node.options.ask;
        if interval > Micros::ZERO && self.node.learner.next() == 1 {
            self.out.set_timer(Timer::Ask, interval);
        }
    }
}

/// Multi-Paxos: a proposer that has finished phase 1 for all slots leads. It needs only phase 2 for
/// each command (Simple, section 3).
impl Handler<'_, '_> {
    #[track_caller]
    fn set_election_timer(&mut self) {
        let [low, high] = self.node.options.election_timeout;
        let answered_by = self.node.question.map(|(_, at)| at + self.node.snapshot_wait());
        let wait = answered_by.unwrap_or_default().since(self.node.now);
        self.out.set_timer(Timer::Election, self.ctx.between(low, high) + wait);
    }

    /// No message came from a leader, or phase 1 found no quorum.
    fn on_election_timeout(&mut self) {
        explain::reached();
        if self.node.proposer.leading().is_none() {
            self.node.leader = None;
            self.prepare();
        }
    }

    /// Phase 1 is finished for all slots. The new leader finishes what its predecessors began.
    fn lead(&mut self, reported: &Reported) {
        let Some((ballot, promised, [first, last])) = self.node.take_lead(reported) else { return };
        self.out.cancel_timer(Timer::Election);
        self.out.milestone(Milestone::Elected { ballot, promised, first, last });
        self.send_heartbeat();
        for slot in (first..=last).step_by(PROPOSED_AT_ONCE as usize) {
            let end = last.min(slot + PROPOSED_AT_ONCE - 1);
            let values = (slot..=end).map(|slot| self.recovered(slot, last, reported)).collect();
            self.propose(slot, values);
        }
    }

    /// A new leader fills a gap with "a special no-op command that leaves the state unchanged"
    /// (Simple, section 3), so that the commands after the gap can be executed.
    fn recovered(&mut self, slot: u64, last: u64, reported: &Reported) -> Value {
        self.node.recovered(slot, last, reported).cloned().unwrap_or_else(|| {
            self.out.milestone(Milestone::GapFilled { slot });
            Value::noop()
        })
    }

    /// The leader says that it is alive, and how many slots are chosen. With leases, it also asks for a new
    /// one.
    fn send_heartbeat(&mut self) {
        let (now, leases) = (self.node.now, self.node.options.reads == Reads::Lease);
        let Some((ballot, leading)) = self.node.proposer.leading_mut() else { return };
        let lease = if leases { leading.lease.request(now) } else { 0 };
        self.out.set_timer(Timer::Heartbeat, self.node.options.heartbeat);
        let heartbeat = Message::Heartbeat { ballot, chosen: self.node.executed(), lease };
        self.send_to_others(self.node.nodes, &heartbeat);
        if leases && self.node.is_acceptor() {
            self.node.grant_lease(Some(self.node.id));
            self.node.count_grant(self.node.id, lease);
        }
    }

    /// A leader's heartbeat. Unless the node knows a later ballot, it follows that leader, asks for the chosen
    /// values that it lacks, and grants the lease.
    fn on_heartbeat(&mut self, from: NodeId, ballot: Ballot, chosen: u64, lease: u64) {
        let promised = self.node.leader_ballot.max(self.node.promised());
        if ballot < promised {
            explain::applied(Rule::RefuseOldLeader);
            self.out.ignore("a leader with an old ballot");
            return self.out.send(from, Message::Refuse { ballot, promised });
        }
        if self.node.is_acceptor() {
            self.node.acceptor.promised = ballot;
        }
        self.learn_up_to(ballot, chosen);
        if self.node.learner.next() <= chosen
            && let Some(question) = self.node.ask_for_next()
        {
            self.out.send(from, question);
        }
        if lease > 0 && self.node.is_acceptor() {
            self.node.grant_lease(Some(from));
            self.out.send(from, Message::HeartbeatReply { ballot, lease });
        }
        // This comes last because the node may prepare a ballot of its own here, which is a
        // promise.
        self.follow(from, ballot);
    }

    /// The leader of `ballot` says that every slot up to `last` is chosen.
    fn learn_up_to(&mut self, ballot: Ballot, last: u64) {
        let learner = &mut self.node.learner;
        learner.reported = learner.reported.max(last);
        for slot in learner.next()..=last {
            let Some(value) = self.node.chosen_in(slot, ballot).cloned() else { break };
            self.learn(slot, &value);
        }
        self.execute();
    }

    /// Accepts the sender of a message as the leader, unless the node knows of a later ballot.
    fn follow(&mut self, from: NodeId, ballot: Ballot) {
        if self.node.proposer.attempt.is_some() {
            self.step_down(ballot);
        }
        if self.node.accept_leader(from, ballot) {
            self.set_election_timer();
        }
    }

    /// Another proposer works on a later ballot, so the node gives up its own.
    fn step_down(&mut self, later: Ballot) {
        let Some(ballot) = self.node.proposer.ballot() else { return self.set_election_timer() };
        if later <= ballot {
            return;
        }
        explain::applied(Rule::GiveUpBallot);
        if self.node.give_up_ballot() {
            self.out.cancel_timer(Timer::Heartbeat);
            self.out.milestone(Milestone::SteppedDown { ballot, later });
        }
        // Without a random wait, two nodes can keep deposing each other (Simple, 2.4).
        if self.node.options.back_off {
            self.set_election_timer();
        } else {
            self.prepare();
        }
    }
}

/// Clients of a leader, and its leases (Live, 5.2).
impl Handler<'_, '_> {
    /// A client sends a command. The leader gives it a slot; other nodes name the leader.
    fn on_command(&mut self, id: RequestId, op: KvOp) {
        if self.node.proposer.leading().is_none() {
            explain::applied(Rule::Redirect);
            return self.out.reply(id, Reply::NotLeader(self.node.leader));
        }
        let learner = &self.node.learner;
        if self.node.may_read(&op) {
            self.out.milestone(Milestone::ReadServed { slot: learner.executed });
            return self.out.reply(id, Reply::Done(learner.state.machine.query(&op)));
        }
        match learner.state.outcome_of_retry(id) {
            Some(Outcome::Repeated(output)) => {
                explain::applied(Rule::RepeatResult);
                return self.out.reply(id, Reply::Done(output));
            }
            Some(Outcome::Stale) => {
                return self.out.ignore("a request older than the client's latest");
            }
            _ => {}
        }
        let Some(slot) = self.node.proposer.next_slot() else { return };
        explain::applied(Rule::AssignSlot);
        explain::note("assigned", || serde_json::json!({ "slot": slot, "request": id }));
        let value = Value::new(Command::Machine { id, op });
        self.out.milestone(Milestone::Asked { request: id, digest: value.digest() });
        self.propose(slot, value.into());
    }

    /// An acceptor has granted the lease.
    fn on_heartbeat_reply(&mut self, from: NodeId, ballot: Ballot, lease: u64) {
        explain::reached();
        if self.node.proposer.phase_2() == Some(ballot) && from.0 < self.node.acceptors {
            self.node.count_grant(from, lease);
        } else {
            self.out.ignore("a lease for a ballot that is over");
        }
    }
}
