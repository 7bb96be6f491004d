//! More sequential specifications: a store of texts that grow, and a lock with a queue.

use super::append_rules::{self, Verb};
use super::guided::Guided;
use super::model::{Model, Timed};
use crate::base::ClientId;
use std::collections::VecDeque;
use std::sync::Arc;

/// A store of strings. Each key starts as the empty string.
#[derive(Clone, Copy, Debug, Default)]
pub struct TextStore;

/// An operation on a store of strings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TextCall {
    /// Reads a key's text.
    Get(String),
    /// Replaces a key's text.
    Put(String, String),
    /// Adds to the end of a key's text.
    Append(String, String),
}

impl Model for TextStore {
    /// Shared, since a search remembers many states that are equal.
    type State = Arc<str>;
    type Op = TextCall;
    /// The result of a [`TextCall::Get`]. `None` for the other operations.
    type Outcome = Option<String>;

    fn init(&self) -> Arc<str> {
        Arc::from("")
    }

    fn step(
        &self,
        state: &Arc<str>,
        op: &TextCall,
        outcome: Option<&Option<String>>,
    ) -> Option<Arc<str>> {
        match op {
            TextCall::Get(_) => {
                let read = outcome.and_then(Option::as_deref);
                let fits = read.is_none_or(|text| *text == **state);
                fits.then(|| Arc::clone(state))
            }
            TextCall::Put(_, text) => Some(Arc::from(text.as_str())),
            TextCall::Append(_, text) => Some(Arc::from(format!("{state}{text}"))),
        }
    }

    fn is_read(&self, op: &TextCall) -> bool {
        matches!(op, TextCall::Get(_))
    }

    fn is_blind(&self, op: &TextCall) -> bool {
        matches!(op, TextCall::Put(..))
    }

    fn is_silent(&self, op: &TextCall) -> bool {
        !self.is_read(op)
    }

    fn guided<'a>(
        &self,
        asked: impl Iterator<Item = Timed<'a, TextCall, Option<String>>>,
    ) -> Option<Guided<'a>> {
        let (mut operations, mut spans) = (Vec::new(), Vec::new());
        for (op, outcome, span) in asked {
            operations.push(match op {
                TextCall::Get(_) => (Verb::Read, outcome?.as_ref()?.as_bytes()),
                TextCall::Put(_, text) => (Verb::Write, text.as_bytes()),
                TextCall::Append(_, text) => (Verb::Append, text.as_bytes()),
            });
            spans.push(span);
        }
        Some(append_rules::guided(operations, &spans))
    }

    fn weight(&self, state: &Arc<str>) -> usize {
        state.len()
    }

    fn part<'a>(&self, op: &'a TextCall) -> &'a str {
        match op {
            TextCall::Get(key) | TextCall::Put(key, _) | TextCall::Append(key, _) => key,
        }
    }
}

/// First-come, first-served locks. A single acquire operation would not reveal the order of the queue, so there are
/// two: a client joins the queue, and enters when it is first and the lock is free.
#[derive(Clone, Copy, Debug, Default)]
pub struct FifoLock;

/// An operation on a [`FifoLock`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LockCall {
    /// The client.
    pub client: ClientId,
    /// The name of the lock.
    pub lock: String,
    /// The action.
    pub deed: LockAction,
}

/// What can be done with a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LockAction {
    /// Takes a place at the end of the queue.
    Join,
    /// Takes the lock if it is free and the client is first in the queue.
    Enter,
    /// Takes the lock if it is free and nobody waits.
    Try,
    /// Gives the lock back.
    Leave,
}

/// A lock with its queue.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct LockState {
    holder: Option<ClientId>,
    queue: VecDeque<ClientId>,
}

impl LockState {
    /// Describes the holder and the queue.
    pub(super) fn words(&self, name: &impl Fn(&ClientId) -> String) -> String {
        let holder = match &self.holder {
            None => "free".to_owned(),
            Some(client) => format!("held by {}", name(client)),
        };
        if self.queue.is_empty() {
            return holder;
        }
        let queue: Vec<String> = self.queue.iter().map(name).collect();
        format!("{holder}, with {} waiting", queue.join(" before "))
    }
}

impl Model for FifoLock {
    type State = LockState;
    type Op = LockCall;
    /// Whether the operation succeeded.
    type Outcome = bool;

    fn init(&self) -> LockState {
        LockState::default()
    }

    fn step(&self, state: &LockState, op: &LockCall, outcome: Option<&bool>) -> Option<LockState> {
        let mut after = state.clone();
        let client = op.client;
        let holds = state.holder == Some(client);
        let done = match op.deed {
            LockAction::Join => !holds && !state.queue.contains(&client),
            LockAction::Enter => state.holder.is_none() && state.queue.front() == Some(&client),
            LockAction::Try => state.holder.is_none() && state.queue.is_empty(),
            LockAction::Leave => holds,
        };
        if outcome.is_some_and(|outcome| *outcome != done) {
            return None;
        }
        match op.deed {
            _ if !done => {}
            LockAction::Join => after.queue.push_back(client),
            LockAction::Enter => {
                after.queue.pop_front();
                after.holder = Some(client);
            }
            LockAction::Try => after.holder = Some(client),
            LockAction::Leave => after.holder = None,
        }
        Some(after)
    }

    fn is_read(&self, _op: &LockCall) -> bool {
        false
    }

    fn looks(&self, _op: &LockCall, outcome: Option<&bool>) -> bool {
        outcome == Some(&false)
    }

    fn weight(&self, state: &LockState) -> usize {
        state.queue.len() * size_of::<ClientId>()
    }

    fn part<'a>(&self, op: &'a LockCall) -> &'a str {
        &op.lock
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_grow_at_their_ends() {
        let get = |key: &str| TextCall::Get(key.into());
        let append = TextCall::Append("a".into(), "xy".into());
        let state = TextStore.step(&TextStore.init(), &append, None).expect("any");
        let state = TextStore.step(&state, &append, None).expect("any");
        let read = |text: &str| TextStore.step(&state, &get("a"), Some(&Some(text.into())));
        assert!(read("xyxy").is_some() && read("xy").is_none());
    }

    #[test]
    fn clients_enter_in_the_order_of_joining() {
        let call = |client, deed| LockCall { client, lock: "a".into(), deed };
        let mut state = FifoLock.init();
        for (client, action, outcome) in [
            (1, LockAction::Join, true),
            (2, LockAction::Join, true),
            (2, LockAction::Enter, false),
            (2, LockAction::Join, false),
            (3, LockAction::Try, false),
            (1, LockAction::Enter, true),
            (2, LockAction::Enter, false),
            (2, LockAction::Leave, false),
            (1, LockAction::Leave, true),
            (3, LockAction::Try, false),
            (2, LockAction::Enter, true),
            (2, LockAction::Leave, true),
            (3, LockAction::Try, true),
        ] {
            let op = call(client, action);
            assert!(FifoLock.step(&state, &op, Some(&!outcome)).is_none(), "{op:?}");
            state = FifoLock.step(&state, &op, Some(&outcome)).expect("the answer fits");
        }
    }
}
