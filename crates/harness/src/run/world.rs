//! The phases of a run, and the loop that connects processes, network, services and clients.

use super::adversary::{Adversary, Field};
use super::nemesis::Nemesis;
use super::nodes::{Greeting, Node};
use super::states::States;
use super::traffic::Traffic;
use super::{Abort, AbortKind, Respite, Run, Watch};
use crate::Workload;
use crate::clients::{Clients, Context, Log};
use crate::net::Network;
use crate::net::services::{Service, Services, Stale};
use crate::net::wire;
use crate::plan::{Action, Plan};
use crate::recording::{ActorId, Fate, Outcome, Recording, Role};
use crate::text::excerpt;
use crate::time::{MILLISECOND, SECOND, seconds};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use synod_supervisor::Cluster;

const RECOVERY: u64 = 10 * SECOND;
/// The loop asks at least this often whether it should stop.
const STEP_MAX: u64 = 500 * MILLISECOND;

pub struct World<'a> {
    pub plan: &'a Plan,
    pub watch: Watch<'a>,
    pub now: u64,
    pub cluster: Cluster,
    pub nodes: Vec<Node>,
    /// The clients that have sent `init` or `topology`, with their nodes.
    pub greeters: BTreeMap<ActorId, usize>,
    pub network: Network,
    pub nemesis: Nemesis,
    pub traffic: Traffic,
    pub states: Option<States>,
    pub log: Log,
    /// Whether the main phase has begun.
    pub has_begun: bool,
    is_virtual: bool,
    respite: Option<Respite>,
    adversary: Option<Adversary<'a>>,
    clients: Clients<'a>,
    services: Services,
    stale_reads: Vec<(usize, Stale)>,
    printed_sends: usize,
    printed_remarks: usize,
}

impl<'a> World<'a> {
    pub fn new(plan: &'a Plan, cluster: Cluster, is_virtual: bool, watch: Watch<'a>) -> World<'a> {
        World {
            plan,
            watch,
            now: 0,
            cluster,
            nodes: vec![Node::default(); plan.settings.nodes.len()],
            greeters: BTreeMap::new(),
            network: Network::new(&plan.settings, is_virtual),
            nemesis: Nemesis::default(),
            traffic: Traffic::default(),
            states: plan.settings.checks_raft.then(|| States::new(&plan.settings.nodes)),
            log: Log::default(),
            has_begun: false,
            is_virtual,
            respite: None,
            adversary: None,
            clients: Clients::default(),
            services: Services::default(),
            stale_reads: Vec::new(),
            printed_sends: 0,
            printed_remarks: 0,
        }
    }

    pub fn run_phases(&mut self) -> Result<(), Abort> {
        let plan = self.plan;
        (0..self.nodes.len()).try_for_each(|node| self.start_node(node))?;
        self.run_for(0, are_greeted)?;
        if plan.settings.workload == Workload::Broadcast {
            (0..self.nodes.len()).for_each(|node| self.greet(node, Greeting::Topology));
            self.run_for(0, are_greeted)?;
        }

        self.has_begun = true;
        self.nemesis = Nemesis::new(plan, self.now);
        self.with_clients(|clients, context| *clients = Clients::start(plan, context));
        self.network.cuts_flights = plan.is_hunted;
        let mut end = self.now + plan.settings.time_limit_ns;
        if let Some(script) = &plan.script {
            let script_end = |world: &World| world.adversary.as_ref()?.end;
            self.adversary = Some(Adversary::new(plan, script, self.now));
            self.run_for(0, |world| script_end(world).is_some())?;
            end = script_end(self).unwrap_or(end);
        }
        self.run_for(end.saturating_sub(self.now), are_free)?;

        if plan.settings.has_final_phase() {
            self.end_all_faults()?;
            self.run_for(RECOVERY, are_greeted)?;
            self.network.reduce_jitter();
            self.read_finally()?;
            self.give_respite()?;
        } else if (self.watch.is_unlucky)(plan, &self.log.history) {
            self.give_last_chance()?;
        }
        Ok(())
    }

    fn read_finally(&mut self) -> Result<(), Abort> {
        let last_worker = self.plan.last_worker;
        self.with_clients(|clients, context| clients.start_final_phase(last_worker, context));
        self.run_for(0, are_free)
    }

    /// A correct node may be slow: after a long partition, its next retry can be many seconds away. So if the final reads may
    /// only have come too early, they become ordinary reads, and the clients read again later.
    fn give_respite(&mut self) -> Result<(), Abort> {
        self.respite = (self.watch.respite)(self.plan, &self.log.history);
        let Some(Respite { duration_ns, .. }) = self.respite else { return Ok(()) };
        self.log.history.iter_mut().for_each(|entry| entry.mark = None);
        self.run_for(duration_ns, are_greeted)?;
        self.read_finally()
    }

    /// Asks one node after the other to write, read and swap a new key, until one has done all three.
    fn give_last_chance(&mut self) -> Result<(), Abort> {
        if !self.plan.faults.is_empty() {
            self.end_all_faults()?;
            self.run_for(RECOVERY, are_greeted)?;
        }
        let requests = self.plan.requests().iter().chain(&self.log.generated);
        let used: BTreeSet<u64> = requests.filter_map(|it| it.action.register()).collect();
        let new_keys = (0..).filter(|key| !used.contains(key));
        let workers = self.nodes.len().min(self.plan.settings.concurrency);
        'nodes: for (worker, key) in (0..workers).zip(new_keys) {
            let (write, cas) =
                (Action::Write { key, value: 1 }, Action::Cas { key, from: 1, to: 2 });
            for action in [write, Action::Read { key }, cas] {
                self.with_clients(|clients, context| clients.ask_finally(worker, action, context));
                self.run_for(0, are_free)?;
                if self.log.operations.last().is_some_and(|it| it.outcome != Outcome::Ok) {
                    continue 'nodes;
                }
            }
            break;
        }
        Ok(())
    }

    /// Ends the processes, and collects the records.
    pub fn finish(mut self, abort: Option<Abort>) -> Run {
        if let Some(reason) =
            self.cluster.why_not_repeatable().filter(|_| self.is_virtual && abort.is_none())
        {
            self.log.remark(
                &format!("The same seed may give another run, because {reason}."),
                String::new,
            );
        }
        let Log { history, mut operations, request_ids, generated, remarks, .. } = self.log;
        operations.iter_mut().for_each(|operation| operation.end = operation.end.min(self.now));
        let mut plan = self.plan.clone();
        if self.has_begun {
            plan.requests.get_or_insert(generated);
        }
        plan.script = None;
        if let Some(adversary) = &self.adversary {
            plan.faults = self.nemesis.faults;
            plan.settings.time_limit_ns = adversary.duration(self.now);
        }
        let recording = Recording {
            workload: plan.settings.workload.name().to_owned(),
            virtual_time: self.is_virtual,
            end: self.now,
            actors: self.network.actors,
            messages: self.network.messages,
            logs: self.traffic.logs,
            faults: self.nemesis.recorded,
            operations,
            ..Recording::default()
        };
        let has_spun = self.nodes.iter().any(|node| node.has_spun);
        Run {
            plan,
            raft: self.states.map(|states| states.finish(recording.logs.len())),
            recording,
            history,
            request_ids,
            remarks,
            stale_reads: self.stale_reads,
            fault_sentences: self.nemesis.sentences,
            round_times: self.adversary.map(|it| it.round_times).unwrap_or_default(),
            has_spun,
            has_polled: self.cluster.has_polled(),
            respite: self.respite,
            main_start: self.nemesis.start,
            abort,
        }
    }

    pub fn settle(&mut self, id: usize, fate: Fate) {
        self.network.settle(self.now, id, fate);
        if let Some(adversary) = self.adversary.as_mut().filter(|_| fate == Fate::Delivered) {
            adversary.on_delivery(&self.network.messages[id]);
        }
        if self.watch.logs_receives && fate == Fate::Delivered {
            self.print_news();
            (self.watch.print)(self.now, &format!("recv {}", self.network.line(id)));
        }
    }

    /// Runs for `duration`, and then until the condition holds.
    fn run_for(&mut self, duration: u64, is_done: impl Fn(&World) -> bool) -> Result<(), Abort> {
        let end = self.now + duration;
        loop {
            self.do_what_is_due()?;
            if self.now >= end && is_done(self) {
                return Ok(());
            }
            if (self.watch.stop)() {
                let headline = format!("The run was interrupted at {}.", seconds(self.now));
                return Err(Abort::new(AbortKind::Interrupted, None, headline)
                    .with("The store has its history so far, which `synod check` can judge."));
            }
            (self.watch.progress)(self.plan, self.has_begun.then_some(self.now));
            let dues = [
                self.network.next_due(),
                self.clients.next_due(self.now),
                self.nemesis.next_due(),
                self.adversary.as_ref().and_then(Adversary::next_due),
                (end > self.now).then_some(end),
            ];
            let dues = dues.into_iter().chain(self.nodes.iter().map(Node::deadline)).flatten();
            let deadline = dues.fold(self.now + STEP_MAX, u64::min).max(self.now);
            let event = self.cluster.advance(Duration::from_nanos(deadline))?;
            self.now = self.cluster.now().as_nanos() as u64;
            if let Some(event) = event {
                self.on_event(event.node, event.kind)?;
            }
        }
    }

    fn do_what_is_due(&mut self) -> Result<(), Abort> {
        self.cause_due_faults()?;
        while let Some(id) = self.network.arrive(self.now) {
            match self.network.role(self.network.messages[id].to) {
                Role::Node => self.deliver_to_node(id),
                Role::Service => self.deliver_to_service(id),
                Role::Client => self.deliver_to_client(id)?,
            }
        }
        self.with_clients(Clients::act);
        if let World { adversary: Some(adversary), now, network, nemesis, clients, log, .. } = self
        {
            adversary.act(&mut Field { now: *now, network, nemesis, clients, log });
        }
        self.print_news();
        self.check_greetings()
    }

    fn deliver_to_service(&mut self, id: usize) {
        self.settle(id, Fate::Delivered);
        let message = &self.network.messages[id];
        let service = Service::ALL[message.to as usize - self.nodes.len()];
        let caller = self.network.name(message.from);
        let random = self.network.random(id).of("service");
        let Some(reply) = self.services.serve(service, caller, &message.body, random) else {
            let why = wire::why_unreadable(&message.body);
            let why = why.unwrap_or_else(|| "of a type that it does not know".to_owned());
            let fault = format!("{} ignored a request {why}.", service.name());
            return self.log.remark(&fault, || format!("{caller} sent {}", excerpt(&message.body)));
        };
        self.stale_reads.extend(reply.stale.map(|stale| (self.network.messages.len(), stale)));
        self.network.send(self.now, message.to, message.from, reply.body);
    }

    fn deliver_to_client(&mut self, id: usize) -> Result<(), Abort> {
        if let Some(&node) = self.greeters.get(&self.network.messages[id].to) {
            return self.on_greeting_reply(node, id);
        }
        let fate = self.with_clients(|clients, context| clients.on_message(id, context));
        self.settle(id, fate);
        Ok(())
    }

    fn with_clients<T>(&mut self, act: impl FnOnce(&mut Clients<'a>, &mut Context) -> T) -> T {
        let World { now, plan, network, log, clients, .. } = self;
        act(clients, &mut Context { now: *now, settings: &plan.settings, network, log })
    }

    fn print_news(&mut self) {
        while self.watch.logs_sends && self.printed_sends < self.network.messages.len() {
            (self.watch.print)(
                self.now,
                &format!("send {}", self.network.line(self.printed_sends)),
            );
            self.printed_sends += 1;
        }
        // In real time the report, which has all remarks, may be a minute away.
        while !self.is_virtual
            && let Some(remark) = self.log.remarks.get(self.printed_remarks)
        {
            (self.watch.print)(self.now, &remark.fault);
            self.printed_remarks += 1;
        }
    }
}

fn are_greeted(world: &World) -> bool {
    world.nodes.iter().all(|node| node.deadline().is_none())
}

fn are_free(world: &World) -> bool {
    world.clients.are_free()
}
