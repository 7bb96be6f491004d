//! Lets a protocol explain an event to the page: which rule a node has applied, and data that no message or milestone
//! carries.
//!
//! These functions work like a logger. A core, a state machine, a client or a monitor can call them anywhere.
//! So they cannot change a run, and its trace hash does not cover them. They do nothing unless the
//! run records explanations: see [`Simulation::explain`](crate::sim::Simulation::explain). A hunt records none.
//!
//! A run that explains itself also knows which lines of the source each step has run. The compiler supplies them:
//! [`rule`] and the methods of [`Effects`](super::Effects) have `#[track_caller]`, and note the line that calls them. A helper
//! that only passes an effect on needs that attribute too, or the page would show the helper in place of the decision.
//! A closure does not pass the caller on.

use super::describe::Kinds;
use super::monitor::Violation;
use serde::Serialize;
use serde_json::{Map, Value};
use std::cell::{Cell, RefCell};
use std::panic::Location;
use synod_types::ClientId;

thread_local! {
    static IS_RECORDING: Cell<bool> = const { Cell::new(false) };
    static PENDING: RefCell<Pending> = RefCell::default();
}

/// The explanations that the simulator has not yet attached to an event.
#[derive(Default)]
#[cfg_attr(not(feature = "runs"), allow(dead_code))]
pub(crate) struct Pending {
    pub rules: Vec<&'static str>,
    pub notes: Vec<(&'static str, Value)>,
    pub subjects: Vec<(Violation, Subject)>,
    pub calls: Vec<Call>,
}

/// What a line of a protocol has done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[doc(hidden)]
pub enum LineKind {
    Rule,
    Milestone,
    Message,
    Reply,
    Timer,
    Ignore,
    Reached,
    Mutant,
}

/// A line that has run, with the name of its rule, milestone or message, or its reason to ignore the input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Call {
    pub at: &'static Location<'static>,
    pub kind: LineKind,
    pub name: &'static str,
}

/// Notes the caller's line.
#[inline]
#[track_caller]
pub(crate) fn line(kind: LineKind, name: impl FnOnce() -> &'static str) {
    if is_on() {
        add_line(kind, name());
    }
}

#[cold]
#[inline(never)]
#[track_caller]
fn add_line(kind: LineKind, name: &'static str) {
    let call = Call { at: Location::caller(), kind, name };
    with_pending(|pending| {
        if !pending.calls.contains(&call) {
            pending.calls.push(call);
        }
    });
}

/// Notes a line that may be all that a step has to show: a handler that has no effect, or a quorum that is not complete.
#[inline]
#[track_caller]
#[cfg_attr(not(feature = "hunt"), allow(unused))]
pub(crate) fn reached() {
    line(LineKind::Reached, || "");
}

/// Notes the line that decides a milestone, where another function reports it.
#[inline]
#[track_caller]
#[cfg_attr(not(feature = "hunt"), allow(unused))]
pub(crate) fn decided(milestone: &'static str) {
    line(LineKind::Milestone, || milestone);
}

/// Notes that the mutant has just acted, if `differs`: the correct protocol would have done something else.
#[inline]
#[track_caller]
#[doc(hidden)]
pub fn left_out(differs: impl FnOnce() -> bool) {
    if is_on() && differs() {
        add_line(LineKind::Mutant, "");
    }
}

/// Whether explanations are recorded. Use it only to skip the work of preparing one.
#[inline]
#[must_use]
pub(crate) fn is_on() -> bool {
    IS_RECORDING.get()
}

/// Says that the node or client has just applied a rule. Call it in the branch that decides. `name` is in snake case,
/// and stays the same between releases, because authors' files select events by it.
#[inline]
#[track_caller]
pub fn rule(name: &'static str) {
    if is_on() {
        add_rule(name);
    }
}

/// Like [`rule`], for a built-in protocol. The page's types and the manual list the variants of its enum.
#[inline]
#[cfg_attr(not(feature = "hunt"), allow(unused))]
#[track_caller]
pub(crate) fn applied<R: Kinds>(name: R) {
    rule(R::NAMES[name.place()]);
}

#[cold]
#[track_caller]
fn add_rule(name: &'static str) {
    add_line(LineKind::Rule, name);
    with_pending(|pending| {
        if !pending.rules.contains(&name) {
            pending.rules.push(name);
        }
    });
}

/// Attaches data to the current event. If the node reports a milestone whose kind is `name` for the same input, the data
/// goes to the event of that milestone. `data` is called only if the run records explanations.
#[inline]
pub fn note<T: Serialize>(name: &'static str, data: impl FnOnce() -> T) {
    if is_on() {
        add_note(name, json_of(data()));
    }
}

#[cold]
fn add_note(name: &'static str, data: Value) {
    with_pending(|pending| pending.notes.push((name, data)));
}

/// A value as JSON, or the error if it has no JSON form.
fn json_of(value: impl Serialize) -> Value {
    serde_json::to_value(value).unwrap_or_else(|error| error.to_string().into())
}

pub(crate) fn with_pending<T>(access: impl FnOnce(&mut Pending) -> T) -> T {
    PENDING.with_borrow_mut(access)
}

/// While this value lives, the thread records explanations.
#[cfg(feature = "runs")]
pub(crate) struct Recording(());

#[cfg(feature = "runs")]
impl Recording {
    pub fn start() -> Recording {
        IS_RECORDING.set(true);
        Recording(())
    }
}

#[cfg(feature = "runs")]
impl Drop for Recording {
    fn drop(&mut self) {
        IS_RECORDING.set(false);
        PENDING.take();
    }
}

/// What a violation is about, so that a picture can mark it. All parts are optional.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(transparent)]
#[must_use]
pub struct Subject(Map<String, Value>);

impl Subject {
    /// The way in which the property is violated, if it has several.
    pub fn case(self, case: &'static str) -> Subject {
        self.with("case", case)
    }

    /// The key or the lock.
    pub fn key(self, key: impl std::fmt::Display) -> Subject {
        self.with("key", key.to_string())
    }

    /// The log index, slot or sequence number.
    pub fn slot(self, slot: u64) -> Subject {
        self.with("slot", slot)
    }

    /// The term or view.
    pub fn epoch(self, epoch: u64) -> Subject {
        self.with("epoch", epoch)
    }

    /// The clients that are involved.
    pub fn clients(self, clients: impl IntoIterator<Item = ClientId>) -> Subject {
        self.with("clients", Vec::from_iter(clients))
    }

    /// Any other part.
    pub fn with(mut self, name: &str, value: impl Serialize) -> Subject {
        self.0.insert(name.to_owned(), json_of(value));
        self
    }
}

impl Violation {
    /// Says what the violation is about. Like a [`note`], the subject goes to the violation's event. The simulator finds
    /// it by the violation's text, so do not change the text afterwards.
    #[must_use]
    pub fn about(self, subject: Subject) -> Violation {
        if is_on() {
            with_pending(|pending| pending.subjects.push((self.clone(), subject)));
        }
        self
    }
}
