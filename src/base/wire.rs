//! The messages between nodes.

use super::chance::Draws;
use super::cost::Cost;
use serde::Serialize;
use std::fmt::{Debug, Display};
use std::hash::Hash;

/// A protocol's message. `Display` writes it in one line: the kind, then the fields that identify it, as in
/// `AppendEntries term=3 prev=4/2 commit=3 entries=[5/3]`.
pub trait Wire: Clone + Hash + Debug + Display + PartialEq + Serialize {
    /// Names of the kinds, in the paper's words.
    const KINDS: &'static [&'static str];

    /// Which of [`Wire::KINDS`] this message is.
    fn kind(&self) -> usize;

    /// The message's name in a sentence. The default is its kind.
    fn called(&self) -> String {
        Self::KINDS[self.kind()].to_owned()
    }

    /// Whether this message responds to another.
    fn is_reply(&self) -> bool;

    /// The message's term, ballot round or view. The page colours messages by it.
    fn epoch(&self) -> u64;

    /// Whether the message only shows that its sender is alive. The page may hide such messages and their replies if
    /// they have no effects.
    fn is_heartbeat(&self) -> bool {
        false
    }

    /// The cost of sending and checking the message.
    fn cost(&self) -> Cost {
        Cost::of(self)
    }

    /// A malformed message that no correct node sends, for tests of input validation.
    fn garbage(rng: &mut Draws) -> Self;
}
