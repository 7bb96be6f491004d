//! Small histories of every model, made up from a number: sound ones, and such with answers as they come.

use synod::base::{Draws, Micros};
use synod::check::{
    Call, Consensus, Counter, CounterCall, Fenced, FencedCall, FencedResult, FifoLock, GrowOnly,
    KeyValue, KvCall, KvResult, ListCall, LockAction, LockCall, Model, PermitCall, Permits, Queue,
    QueueCall, TextCall, TextStore,
};

/// A model with operations and answers made up.
pub trait Made: Model<Outcome: Clone> {
    /// Something to ask.
    fn ask(rng: &mut Draws, client: u32) -> Self::Op;
    /// What an object in that state answers.
    fn reply(&self, state: &Self::State, op: &Self::Op) -> Self::Outcome;
    /// Some answer.
    fn guess(rng: &mut Draws, op: &Self::Op) -> Self::Outcome;
}

fn key(rng: &mut Draws) -> String {
    if rng.between(0, 3) == 0 { "b" } else { "a" }.to_owned()
}

impl Made for KeyValue {
    fn ask(rng: &mut Draws, _: u32) -> KvCall {
        let (key, value) = (key(rng), rng.between(0, 2) as i64);
        match rng.between(0, 7) {
            0..=2 => KvCall::Put(key, value),
            3 => KvCall::Cas(key, Some(value), rng.between(0, 2) as i64),
            4 => KvCall::Delete(key),
            _ => KvCall::Get(key),
        }
    }

    fn reply(&self, state: &Option<i64>, op: &KvCall) -> KvResult {
        match op {
            KvCall::Get(_) => KvResult::Value(*state),
            KvCall::Cas(_, old, _) => KvResult::Swapped(old == state),
            _ => KvResult::Ok,
        }
    }

    fn guess(rng: &mut Draws, op: &KvCall) -> KvResult {
        match op {
            KvCall::Get(_) => KvResult::Value(Some(rng.between(0, 2) as i64)),
            KvCall::Cas(..) => KvResult::Swapped(rng.between(0, 1) == 0),
            _ => KvResult::Ok,
        }
    }
}

impl Made for GrowOnly {
    fn ask(rng: &mut Draws, _: u32) -> ListCall {
        match rng.between(0, 1) {
            0 => ListCall::Append(key(rng), rng.between(0, 2) as i64),
            _ => ListCall::Read(key(rng)),
        }
    }

    fn reply(&self, state: &Self::State, op: &ListCall) -> Option<Vec<i64>> {
        matches!(op, ListCall::Read(_)).then(|| state.to_vec())
    }

    fn guess(rng: &mut Draws, op: &ListCall) -> Option<Vec<i64>> {
        let length = rng.between(0, 2);
        let list = (0..length).map(|_| rng.between(0, 2) as i64).collect();
        matches!(op, ListCall::Read(_)).then_some(list)
    }
}

impl Made for TextStore {
    fn ask(rng: &mut Draws, _: u32) -> TextCall {
        let letter = ["x", "y"][rng.between(0, 1) as usize].to_owned();
        match rng.between(0, 5) {
            0 => TextCall::Put(key(rng), letter),
            1 | 2 => TextCall::Append(key(rng), letter),
            _ => TextCall::Get(key(rng)),
        }
    }

    fn reply(&self, state: &Self::State, op: &TextCall) -> Option<String> {
        matches!(op, TextCall::Get(_)).then(|| state.to_string())
    }

    fn guess(rng: &mut Draws, op: &TextCall) -> Option<String> {
        let text = ["", "x", "xy", "yx"][rng.between(0, 3) as usize];
        matches!(op, TextCall::Get(_)).then(|| text.to_owned())
    }
}

impl Made for FifoLock {
    fn ask(rng: &mut Draws, client: u32) -> LockCall {
        let actions = [LockAction::Join, LockAction::Enter, LockAction::Try, LockAction::Leave];
        LockCall { client, lock: key(rng), deed: actions[rng.between(0, 3) as usize] }
    }

    fn reply(&self, state: &Self::State, op: &LockCall) -> bool {
        self.step(state, op, Some(&true)).is_some()
    }

    fn guess(rng: &mut Draws, _: &LockCall) -> bool {
        rng.between(0, 1) == 0
    }
}

impl Made for Permits {
    fn ask(rng: &mut Draws, client: u32) -> PermitCall {
        PermitCall { client, lock: key(rng), acquires: rng.between(0, 1) == 0 }
    }

    fn reply(&self, state: &Self::State, op: &PermitCall) -> bool {
        self.step(state, op, Some(&true)).is_some()
    }

    fn guess(rng: &mut Draws, _: &PermitCall) -> bool {
        rng.between(0, 1) == 0
    }
}

impl Made for Counter {
    fn ask(rng: &mut Draws, _: u32) -> CounterCall {
        match rng.between(0, 1) {
            0 => CounterCall::Add(key(rng), rng.between(0, 2) as i64 - 1),
            _ => CounterCall::Read(key(rng)),
        }
    }

    fn reply(&self, state: &i64, op: &CounterCall) -> Option<i64> {
        matches!(op, CounterCall::Read(_)).then_some(*state)
    }

    fn guess(rng: &mut Draws, op: &CounterCall) -> Option<i64> {
        let sum = rng.between(0, 2) as i64;
        matches!(op, CounterCall::Read(_)).then_some(sum)
    }
}

impl Made for Queue {
    fn ask(rng: &mut Draws, _: u32) -> QueueCall {
        match rng.between(0, 1) {
            0 => QueueCall::Enqueue(key(rng), rng.between(0, 2) as i64),
            _ => QueueCall::dequeue(key(rng)),
        }
    }

    fn reply(&self, (held, _): &Self::State, op: &QueueCall) -> Option<i64> {
        match op {
            QueueCall::Enqueue(..) => None,
            QueueCall::Dequeue { .. } => held.first().copied(),
        }
    }

    fn guess(rng: &mut Draws, op: &QueueCall) -> Option<i64> {
        let value = rng.between(0, 2) as i64;
        matches!(op, QueueCall::Dequeue { .. }).then_some(value)
    }
}

impl Made for Consensus {
    fn ask(rng: &mut Draws, _: u32) -> String {
        ["A", "B", "C"][rng.between(0, 2) as usize].to_owned()
    }

    fn reply(&self, state: &Option<String>, op: &String) -> String {
        state.as_ref().unwrap_or(op).clone()
    }

    fn guess(rng: &mut Draws, _: &String) -> String {
        Consensus::ask(rng, 0)
    }
}

impl Made for Fenced {
    fn ask(rng: &mut Draws, _: u32) -> FencedCall {
        let (token, value) = (rng.between(1, 4), rng.between(0, 2) as i64);
        match rng.between(0, 3) {
            0 => FencedCall::Acquire("lock".into()),
            1 | 2 => FencedCall::Write("thing".into(), token, value),
            _ => FencedCall::Read("thing".into()),
        }
    }

    fn reply(&self, state: &Self::State, op: &FencedCall) -> FencedResult {
        match op {
            FencedCall::Acquire(_) => FencedResult::Granted { token: state.0 + 1, again: false },
            FencedCall::Write(_, token, _) if *token >= state.0 => FencedResult::Written,
            FencedCall::Write(..) => FencedResult::TooOld,
            FencedCall::Read(_) => FencedResult::Value(state.1, state.0),
        }
    }

    fn guess(rng: &mut Draws, op: &FencedCall) -> FencedResult {
        let token = rng.between(0, 4);
        match op {
            FencedCall::Acquire(_) => {
                FencedResult::Granted { token: token + 1, again: rng.between(0, 1) == 0 }
            }
            FencedCall::Write(..) if rng.between(0, 1) == 0 => FencedResult::Written,
            FencedCall::Write(..) => FencedResult::TooOld,
            FencedCall::Read(_) => FencedResult::Value(Some(rng.between(0, 2) as i64), token),
        }
    }
}

/// A small history by three clients, each of which does one thing at a time; one answer in six is a guess,
/// and one operation in six is never answered. Their clock advances once in `tick` microseconds.
pub fn history<M: Made>(model: &M, rng: &mut Draws, tick: u64) -> Vec<Call<M::Op, M::Outcome>> {
    let count = rng.between(1, 7);
    let overlap = rng.between(0, 60);
    let mut states: Vec<(String, M::State)> = Vec::new();
    let mut free = [Micros::ZERO; 3];
    let on_clock = |time: Micros| Micros(time.0 / tick);
    (0..count)
        .map(|n| {
            let client = rng.between(0, 2) as u32;
            let op = M::ask(rng, client);
            let part = model.part(&op).to_owned();
            let known = states.iter().position(|(name, _)| *name == part);
            let known = known.unwrap_or_else(|| {
                states.push((part, model.init()));
                states.len() - 1
            });
            let sound = model.reply(&states[known].1, &op);
            let answer = match rng.between(0, 5) {
                0 => M::guess(rng, &op),
                _ => sound.clone(),
            };
            if let Some(after) = model.step(&states[known].1, &op, Some(&sound)) {
                states[known].1 = after;
            }
            let called = Micros(n * 10 + rng.between(0, overlap / 2)).max(free[client as usize]);
            let returned = called + Micros(rng.between(0, overlap));
            let lost = rng.between(0, 5) == 0;
            free[client as usize] = if lost { called } else { returned } + Micros(1);
            let returned = (!lost).then_some((on_clock(returned), answer));
            Call { client, op, called: on_clock(called), returned }
        })
        .collect()
}
