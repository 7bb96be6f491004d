//! The clients of the ten workloads. They send requests, and write the history.

mod actions;
mod generator;
pub mod history;
mod kafka;
pub mod reply;
mod worker;

use self::generator::Generator;
use self::history::Entry;
use self::kafka::Progress;
use self::worker::Worker;
use crate::Workload;
use crate::net::{Network, wire};
use crate::plan::{Action, Plan, Request, Settings};
use crate::random::Random;
use crate::recording::{ActorId, Fate, Operation};
use crate::time::{MICROSECOND, MILLISECOND, SECOND};

const REMARKS_MAX: usize = 10;

/// What the workers act on.
pub struct Context<'a> {
    pub now: u64,
    pub settings: &'a Settings,
    pub network: &'a mut Network,
    pub log: &'a mut Log,
}

/// What the workers have done and seen.
#[derive(Default)]
pub struct Log {
    pub history: Vec<Entry>,
    pub operations: Vec<Operation>,
    /// The id of each operation's request. Those of the final phase have none.
    pub request_ids: Vec<Option<u64>>,
    pub generated: Vec<Request>,
    pub remarks: Vec<Remark>,
    progress: Progress,
}

/// A mistake of the program that does not end the test, such as a malformed reply.
pub struct Remark {
    pub fault: String,
    pub example: String,
    pub count: usize,
    /// Whether a limit of Synod has left a part of the run unchecked. Such a run cannot pass.
    pub is_gap: bool,
}

impl Log {
    pub fn remark(&mut self, fault: &str, example: impl FnOnce() -> String) {
        self.add_remark(fault, false, example);
    }

    /// Like `remark`, for something that Synod could not run or read.
    pub fn gap(&mut self, fault: &str, example: impl FnOnce() -> String) {
        self.add_remark(fault, true, example);
    }

    fn add_remark(&mut self, fault: &str, is_gap: bool, example: impl FnOnce() -> String) {
        if let Some(remark) = self.remarks.iter_mut().find(|remark| remark.fault == fault) {
            remark.count += 1;
        } else if self.remarks.iter().filter(|it| it.is_gap == is_gap).count() < REMARKS_MAX {
            let fault = fault.to_owned();
            self.remarks.push(Remark { fault, example: example(), count: 1, is_gap });
        }
    }
}

/// The workers that send requests. They start with the main phase.
#[derive(Default)]
pub struct Clients<'a> {
    workers: Vec<Worker>,
    generator: Option<Generator<'a>>,
    main_start: u64,
    final_start: Option<u64>,
}

impl<'a> Clients<'a> {
    /// Starts the main phase.
    pub fn start(plan: &'a Plan, context: &mut Context) -> Clients<'a> {
        let settings = &plan.settings;
        let worker = |index| {
            Worker::new(
                index as u64,
                context.network.add_client(),
                (index % settings.nodes.len()) as ActorId,
            )
        };
        let mut workers: Vec<Worker> = (0..settings.concurrency).map(worker).collect();
        for request in plan.requests() {
            workers[request.worker].queue.push_back(request.clone());
        }
        let generator = match plan.script {
            Some(_) => Some(Generator::on_demand(settings)),
            None => plan.requests.is_none().then(|| Generator::new(settings)),
        };
        Clients { workers, generator, main_start: context.now, final_start: None }
    }

    /// Gives a script's request to a free worker of the node, and returns that worker.
    pub fn ask(&mut self, time: u64, node: usize, wish: Action, log: &mut Log) -> Option<usize> {
        let worker = self.workers.iter().position(|it| it.node as usize == node && it.is_free())?;
        let generator = self.generator.as_mut()?;
        let request = generator.scripted(time - self.main_start, worker, wish, &log.progress);
        log.generated.push(request.clone());
        self.workers[worker].queue.push_back(request);
        Some(worker)
    }

    pub fn is_free(&self, worker: usize) -> bool {
        self.workers[worker].is_free()
    }

    /// Lets each worker read, one just after the other.
    pub fn start_final_phase(&mut self, last_worker: usize, context: &Context) {
        self.final_start = Some(context.now);
        let keys: Vec<String> = context.log.progress.highest.keys().cloned().collect();
        let actions = match context.settings.workload {
            Workload::Broadcast => vec![Action::ReadMessages],
            Workload::GSet => vec![Action::ReadSet],
            Workload::GCounter | Workload::PnCounter => vec![Action::ReadCounter],
            Workload::Kafka if !keys.is_empty() => {
                vec![Action::Crash, Action::Rewind(keys), Action::Poll]
            }
            _ => vec![],
        };
        for turn in 1..=self.workers.len() {
            let worker = (last_worker + turn) % self.workers.len();
            let time_ns = context.now - self.main_start + turn as u64 * MICROSECOND;
            let requests = actions.iter().map(|action| Request {
                id: worker as u64,
                time_ns,
                worker,
                action: action.clone(),
            });
            self.workers[worker].queue.extend(requests);
        }
    }

    /// Gives a worker a request that does not belong to the main phase.
    pub fn ask_finally(&mut self, worker: usize, action: Action, context: &Context) {
        self.final_start.get_or_insert(context.now);
        let (id, time_ns) = (context.log.operations.len() as u64, context.now - self.main_start);
        self.workers[worker].queue.push_back(Request { id, time_ns, worker, action });
    }

    /// Does all that is due.
    pub fn act(&mut self, context: &mut Context) {
        loop {
            if let Some(generator) = &mut self.generator
                && let Some(request) = generator.generate(
                    context.now - self.main_start,
                    &self.workers,
                    &context.log.progress,
                )
            {
                context.log.generated.push(request.clone());
                self.workers[request.worker].queue.push_back(request);
            }
            let Some((_, worker)) = self.next_worker().filter(|&(due, _)| due <= context.now)
            else {
                return;
            };
            self.workers[worker].on_due(self.final_start.is_some(), context);
            self.keep_polling(worker, context);
        }
    }

    /// Gives a message to the worker whose client it is for.
    pub fn on_message(&mut self, id: usize, context: &mut Context) -> Fate {
        let message = &context.network.messages[id];
        let Some(worker) = self.workers.iter().position(|worker| worker.client == message.to)
        else {
            return Fate::ReceiverDown;
        };
        self.workers[worker].on_reply(wire::value(&message.body), context);
        self.keep_polling(worker, context);
        Fate::Delivered
    }

    pub fn next_due(&self, now: u64) -> Option<u64> {
        let generator =
            self.generator.as_ref().filter(|_| self.workers.iter().any(Worker::is_free));
        let request =
            generator.and_then(|it| Some(self.main_start + it.next_due(now - self.main_start)?));
        request.into_iter().chain(self.next_worker().map(|(due, _)| due)).min()
    }

    pub fn are_free(&self) -> bool {
        self.workers.iter().all(Worker::is_free)
    }

    fn next_worker(&self) -> Option<(u64, usize)> {
        let workers = self.workers.iter().enumerate();
        workers.filter_map(|(index, worker)| Some((worker.next_due(self.main_start)?, index))).min()
    }

    /// In kafka's final phase a worker polls until it has seen the highest offsets, for at most 10 seconds.
    fn keep_polling(&mut self, index: usize, context: &Context) {
        let worker = &mut self.workers[index];
        let Some(start) = self.final_start.filter(|_| worker.is_free()) else { return };
        let time = context.now + 200 * MILLISECOND;
        if time < start + 10 * SECOND
            && context.log.progress.keys_beyond(&worker.polled).next().is_some()
        {
            let id = Random::new(time - start).bits();
            worker.queue.push_back(Request {
                id,
                time_ns: time - self.main_start,
                worker: index,
                action: Action::Poll,
            });
        }
    }
}
