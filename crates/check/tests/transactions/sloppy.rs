//! Records small random histories from a store that reads old snapshots and checks no conflicts.

use crate::event;
use fastrand::Rng;

pub const KEYS: usize = 3;

/// The state of each key. A register is a list of at most one element.
pub type Store = [Vec<u32>; KEYS];

#[derive(Clone)]
pub enum Step {
    Write(usize, u32),
    Read(usize, Vec<u32>),
}

pub struct Transaction {
    pub process: usize,
    /// `ok`, `fail` or `info`.
    pub ending: &'static str,
    pub call: usize,
    pub end: usize,
    pub steps: Vec<Step>,
}

pub struct History {
    pub has_lists: bool,
    pub all: Vec<Transaction>,
}

impl History {
    pub fn random(seed: usize, count_max: usize) -> History {
        let random = &mut Rng::with_seed(seed as u64);
        let mut history = History { has_lists: random.bool(), all: Vec::new() };
        let mut snapshots = vec![Store::default()];
        let (mut written, mut free_from) = ([0; KEYS], [0; 4]);
        let (keys, count) = (random.usize(1..=KEYS), random.usize(2..=count_max));
        for number in 0..count {
            let age = if random.bool() { 0 } else { random.usize(..snapshots.len().min(4)) };
            let mut view = snapshots[snapshots.len() - 1 - age].clone();
            let mut newest = snapshots[snapshots.len() - 1].clone();
            let mut steps = Vec::new();
            for _ in 0..random.usize(1..=4) {
                let key = random.usize(..keys);
                if random.bool() {
                    history.write(&mut view[key], written[key]);
                    history.write(&mut newest[key], written[key]);
                    steps.push(Step::Write(key, written[key]));
                    written[key] += 1;
                } else {
                    let mut list = if random.u8(..8) == 0 { &newest } else { &view }[key].clone();
                    history.corrupt_sometimes(&mut list, random.u32(..=written[key]), random);
                    steps.push(Step::Read(key, list));
                }
            }
            let (ending, is_applied) = match random.u8(..10) {
                0 => ("fail", random.u8(..5) == 0),
                1 => ("info", random.bool()),
                _ => ("ok", true),
            };
            snapshots.extend(is_applied.then_some(newest));
            let process = random.usize(..free_from.len());
            let call = free_from[process].max(number + random.usize(..4));
            let end = call + random.usize(1..6);
            free_from[process] = end + 1;
            // No two events have the same time.
            let [call, end] = [call, end].map(|time| time * count + number);
            history.all.push(Transaction { process, ending, call, end, steps });
        }
        history
    }

    pub fn write(&self, state: &mut Vec<u32>, value: u32) {
        if !self.has_lists {
            state.clear();
        }
        state.push(value);
    }

    fn corrupt_sometimes(&self, list: &mut Vec<u32>, value: u32, random: &mut Rng) {
        match random.u8(..40) {
            0 => random.shuffle(list),
            1 if !list.is_empty() => drop(list.remove(random.usize(..list.len()))),
            2 => self.write(list, value),
            _ => {}
        }
    }

    pub fn edn(&self) -> String {
        let mut events = Vec::new();
        for it in &self.all {
            for (time, stage) in [(it.call, "invoke"), (it.end, it.ending)] {
                let steps: String =
                    it.steps.iter().map(|step| self.step_edn(step, stage == "ok")).collect();
                events.push((time, event(it.process, stage, &steps)));
            }
        }
        events.sort();
        events.into_iter().map(|(_, line)| line).collect()
    }

    fn step_edn(&self, step: &Step, has_result: bool) -> String {
        match step {
            Step::Write(key, value) if self.has_lists => format!("[:append {key} {value}]"),
            Step::Write(key, value) => format!("[:w {key} {value}]"),
            Step::Read(key, list) if !has_result || list.is_empty() => format!("[:r {key} nil]"),
            Step::Read(key, list) if self.has_lists => format!("[:r {key} {list:?}]"),
            Step::Read(key, list) => format!("[:r {key} {}]", list[0]),
        }
    }
}
