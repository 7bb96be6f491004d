//! The list of Synod's own protocols.

use super::registered::Registered;
use super::registry::Registry;
use std::sync::LazyLock;

macro_rules! list {
    ($($name:literal: $core:ty $(, if $feature:literal)?;)*) => {
        /// The names of all protocols, also of those whose feature is off.
        pub(super) const NAMES: &[&str] = &[$($name),*];

        /// The protocols whose feature is on.
        pub(super) const ALL: &[&Registered] =
            &[$($(#[cfg(feature = $feature)])? builtin_protocol($name),)*];

        /// Returns the protocol of that name. Called in a constant, this links no other protocol.
        pub const fn builtin_protocol(name: &str) -> &'static Registered {
            $(
                $(#[cfg(feature = $feature)])?
                if is_same(name, $name) {
                    // The code behind a static is compiled once, in this crate, and not again for each wasm module.
                    static PROTOCOL: Registered = Registered::of::<$core>($name);
                    return &PROTOCOL;
                }
            )*
            panic!("no protocol has this name")
        }

        /// Like [`builtin_protocol`], but links no code that only a hunt calls.
        pub const fn builtin_protocol_for_runs(name: &str) -> &'static Registered {
            $(
                $(#[cfg(feature = $feature)])?
                if is_same(name, $name) {
                    static PROTOCOL: Registered = Registered::of::<$core>($name).without_hunting();
                    return &PROTOCOL;
                }
            )*
            panic!("no protocol has this name")
        }
    };
}

// The page lists the protocols in this order. docs/authoring/protocol.md says how to add one.
list! {
    "paxos": crate::protocol::paxos::Paxos, if "paxos";
    "raft": crate::protocol::raft::KvRaft, if "raft";
    "pbft": crate::protocol::pbft::Pbft, if "pbft";
    "kv": crate::protocol::kv::Kv, if "kv";
    "locks": crate::protocol::locks::Designed, if "locks";
    "sequence": crate::protocol::sequence::Sequence, if "sequence";
    "commit": crate::base::CoreOf<crate::protocol::commit::TwoPhaseCommit>;
    "crdt": crate::base::CoreOf<crate::protocol::crdt::Crdt>;
    "custom": crate::protocol::custom::Custom, if "custom";
}

/// The registry that free functions use.
pub(crate) fn registry() -> &'static Registry {
    static BUILTIN: LazyLock<Registry> = LazyLock::new(|| Registry::of(ALL));
    &BUILTIN
}

/// Compares two names. `==` on strings cannot be used in a constant.
const fn is_same(a: &str, b: &str) -> bool {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let mut at = 0;
    while at < a.len() && at < b.len() && a[at] == b[at] {
        at += 1;
    }
    at == a.len() && at == b.len()
}
