//! Causes and ends the plan's faults.

use super::Abort;
use super::world::World;
use crate::clients::history::Entry;
use crate::edn::string;
use crate::plan::{FaultKind, Plan};
use crate::recording::{self, ActorId, FaultKind as Recorded};
use std::collections::VecDeque;
use synod_types::words::joined;

#[derive(Default)]
pub struct Nemesis<'a> {
    pub recorded: Vec<recording::Fault>,
    pub sentences: Vec<(u64, String)>,
    steps: VecDeque<Step<'a>>,
}

struct Step<'a> {
    /// A step after the time limit is never due. It waits for the final phase.
    time: u64,
    fault: &'a FaultKind,
    is_end: bool,
}

impl<'a> Nemesis<'a> {
    pub fn new(plan: &'a Plan, start: u64) -> Nemesis<'a> {
        let mut steps = Vec::new();
        for fault in &plan.faults {
            let end = if fault.end_ns < plan.settings.time_limit_ns {
                start + fault.end_ns
            } else {
                u64::MAX
            };
            steps.push(Step { time: start + fault.start_ns, fault: &fault.kind, is_end: false });
            steps.push(Step { time: end, fault: &fault.kind, is_end: true });
        }
        steps.sort_by_key(|step| step.time);
        Nemesis { steps: steps.into(), ..Nemesis::default() }
    }

    pub fn next_due(&self) -> Option<u64> {
        self.steps.front().map(|step| step.time)
    }
}

impl World<'_> {
    pub fn cause_due_faults(&mut self) -> Result<(), Abort> {
        self.take_steps_until(self.now)
    }

    pub fn end_all_faults(&mut self) -> Result<(), Abort> {
        self.take_steps_until(u64::MAX)
    }

    fn take_steps_until(&mut self, time: u64) -> Result<(), Abort> {
        while self.nemesis.next_due().is_some_and(|due| due <= time)
            && let Some(step) = self.nemesis.steps.pop_front()
        {
            self.write_to_history(&step);
            let recorded = self.take_step(&step)?;
            self.nemesis
                .recorded
                .extend(recorded.into_iter().map(|kind| recording::Fault { time: self.now, kind }));
            let [start, end] = step.fault.sentences(&self.plan.settings.nodes);
            self.nemesis.sentences.push((self.now, if step.is_end { end } else { start }));
        }
        Ok(())
    }

    fn take_step(&mut self, step: &Step) -> Result<Vec<Recorded>, Abort> {
        let (nodes, recorded): (_, fn(ActorId) -> Recorded) = match (step.fault, step.is_end) {
            (FaultKind::Partition(unheard), false) => {
                let links = unheard.iter().zip(0..).flat_map(|(senders, to)| {
                    senders.iter().map(move |&from| (from as ActorId, to))
                });
                self.network.cut = links.collect();
                return Ok(vec![Recorded::Partition(self.network.cut.iter().copied().collect())]);
            }
            (FaultKind::Partition(_), true) => {
                self.network.cut.clear();
                return Ok(vec![Recorded::Heal]);
            }
            (FaultKind::Kill(nodes), false) => {
                nodes.iter().for_each(|&node| self.kill_node(node));
                (nodes, Recorded::Kill)
            }
            (FaultKind::Kill(nodes), true) => {
                nodes.iter().try_for_each(|&node| self.start_node(node))?;
                (nodes, Recorded::Restart)
            }
            (FaultKind::Pause(nodes), false) => {
                nodes.iter().for_each(|&node| self.pause_node(node));
                (nodes, Recorded::Pause)
            }
            (FaultKind::Pause(nodes), true) => {
                nodes.iter().for_each(|&node| self.resume_node(node));
                (nodes, Recorded::Resume)
            }
        };
        Ok(nodes.iter().map(|&node| recorded(node as ActorId)).collect())
    }

    /// As in Jepsen, a step has two lines, and both are `:info`.
    fn write_to_history(&mut self, step: &Step) {
        let names = &self.plan.settings.nodes;
        let set = |nodes: &[usize]| {
            format!("#{{{}}}", joined(nodes.iter().map(|&node| string(&names[node])), " "))
        };
        let (function, value) = match (step.fault, step.is_end) {
            (FaultKind::Partition(unheard), false) => {
                let entries = names
                    .iter()
                    .zip(unheard)
                    .map(|(name, nodes)| format!("{} {}", string(name), set(nodes)));
                ("start-partition", format!("[:isolated {{{}}}]", joined(entries, ", ")))
            }
            (FaultKind::Partition(_), true) => ("stop-partition", ":network-healed".to_owned()),
            (FaultKind::Kill(nodes), false) => ("kill", set(nodes)),
            (FaultKind::Kill(nodes), true) => ("start", set(nodes)),
            (FaultKind::Pause(nodes), false) => ("pause", set(nodes)),
            (FaultKind::Pause(nodes), true) => ("resume", set(nodes)),
        };
        let entry =
            |value| Entry { time: self.now, kind: "info", function, value, ..Entry::default() };
        self.log.history.extend(["nil".to_owned(), value].map(entry));
    }
}
