//! The lock manager's options, and its mutants: each leaves out one rule.

use super::op::TTL_MAX;
use crate::base::{DescribeChoices, DescribeOptions, Micros, OptionInfo, Schema};
use crate::protocol::machine::Switches;
use serde::{Deserialize, Serialize};

/// The options of the lock manager. In a scenario they are in `options.machine`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, DescribeOptions, Schema)]
#[schemars(rename = "LockOptions")]
#[describe(under = "machine")]
#[serde(default, deny_unknown_fields)]
pub struct Options {
    /// How long a session lasts after the client's last message. A client may ask for a different
    /// time.
    #[describe("Time to live", group = "Sessions and tokens", from = 0.001, to = TTL_MAX.0 / 1_000,
        default = Micros::from_ms(1_000))]
    #[serde(rename = "ttl_ms")]
    pub ttl: Micros,
    /// A protected resource refuses any token older than the newest it has seen.
    #[describe("Fencing", default = true)]
    pub fencing: bool,
    /// A client stops using a lock when its clock says that the lease may have ended. This relies on
    /// accurate clocks.
    #[describe("Clients check their lease", default = true)]
    pub check_lease: bool,
    /// Whenever a client starts to wait, the service looks for a cycle in the wait-for graph.
    #[describe("Detect deadlocks", group = "Deadlocks", default = true)]
    pub detect: bool,
    /// Which client the service refuses to break a deadlock. That client keeps the locks that it
    /// holds.
    #[describe("Deadlock victim", default = Victim::Youngest)]
    pub victim: Victim,
    /// Leave out one rule of the lock manager, to see what the rule is for.
    ///
    /// In a scenario this is `options.mutant`.
    #[describe("Break a rule", group = "Rules", name = "mutant")]
    #[serde(skip_serializing)]
    pub mutant: Option<Mutant>,
}

impl Options {
    /// Whether a resource refuses a token that is older than one it has seen.
    pub(super) fn is_fenced(&self) -> bool {
        self.fencing && !self.is(Mutant::NoFencingCheck)
    }
}

impl Switches for Options {
    const DESCRIBED: &'static [OptionInfo] = Options::DESCRIBED;

    fn mutant(&self) -> Option<String> {
        let mutant = self.mutant?;
        Some(Mutant::NAMES[mutant as usize].to_owned())
    }
}

/// Which client the service refuses to break a deadlock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[derive(Serialize, Deserialize, DescribeChoices, Schema)]
#[serde(rename_all = "snake_case")]
pub enum Victim {
    /// Older sessions keep waiting.
    #[default]
    #[describe("the client with the youngest session")]
    Youngest,
    /// If several clients hold equally few, it is the one with the youngest session.
    #[describe("the client that holds the fewest locks")]
    FewestLocks,
    /// The client whose request closed the cycle.
    #[describe("the client that closed the cycle")]
    Requester,
}

/// The lock manager with one rule left out. Each variant says what goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[derive(Serialize, Deserialize, DescribeChoices, Schema)]
#[schemars(rename = "LockMutant")]
#[serde(rename_all = "snake_case")]
pub enum Mutant {
    /// A client that was paused past its lease overwrites what the next holder wrote.
    ///
    /// Kleppmann, *How to do distributed locking*, 2016.
    #[describe("the storage does not check tokens", source = "Kleppmann 2016")]
    NoFencingCheck,
    /// A client trusts its lease for longer than the service does.
    ///
    /// Gray and Cheriton, *Leases*, 1989, section 2.
    #[describe(
        "count the lease from the response, not from the request",
        source = "Gray and Cheriton 1989"
    )]
    LeaseFromAnswer,
    /// Clients lose their locks before their leases have ended.
    ///
    /// Burrows, *The Chubby lock service*, 2006, section 2.9, and etcd extend leases instead.
    #[describe("a new leader ends silent sessions at once", source = "Chubby 2.9")]
    ExpiresAtOnce,
    /// A lease ends while its holder still trusts it.
    ///
    /// The renewal came before the end was committed (Burrows 2006, section 2.8).
    #[describe("end a session that was just renewed", source = "Chubby 2.8")]
    ExpiresDespiteRenewal,
    /// The copies of the lock table disagree.
    ///
    /// An entry of the log should say when a lease ends (Schneider, *Implementing fault-tolerant
    /// services*, 1990, on agreement of inputs).
    #[describe("each copy ends leases by its own clock", source = "Schneider 1990")]
    ExpiresByOwnClock,
    /// The service can grant the same token twice.
    ///
    /// A snapshot holds all of the state (Raft, section 7).
    #[describe("a snapshot forgets the newest token", source = "Raft 7")]
    ForgetsTokens,
    /// A late or wrong release frees a lock that another client holds.
    ///
    /// Burrows 2006, section 2.4, on late requests.
    #[describe("let any client release a lock", source = "Chubby 2.4")]
    ReleaseUnchecked,
    /// The service can grant a lock to a client that no longer asks for it.
    ///
    /// The service mistakes a retry for a new request (Raft, section 8).
    #[describe("a repeated request joins the queue again", source = "Raft 8")]
    QueuedTwice,
    /// The service reports deadlocks that do not exist, and refuses clients for no reason.
    ///
    /// Knapp, *Deadlock detection in distributed databases*, 1987, on phantoms.
    #[describe("look for cycles among waits that have ended", source = "Knapp 1987")]
    StaleEdges,
    /// If three clients wait for each other, they wait forever.
    ///
    /// Holt, *Some deadlock properties of computer systems*, 1972: cycles of any length.
    #[describe("look only for cycles of two clients", source = "Holt 1972")]
    PairsOnly,
    /// A stream of readers can keep a writer waiting forever.
    ///
    /// Gray and Reuter, *Transaction Processing*, 1993, section 7.8.2.
    #[describe("readers overtake a waiting writer", source = "Gray and Reuter 1993")]
    ReadersOvertake,
    /// A lock can be granted to a client that is gone.
    ///
    /// Burrows 2006, section 2.8.
    #[describe("the queue keeps clients whose session has expired", source = "Chubby 2.8")]
    ExpiredKeepsWaiting,
    /// Clients wait for longer than the limit that they set.
    ///
    /// Burrows 2006, section 2.9, on what a new master takes over.
    #[describe("a new leader forgets when waits time out", source = "Chubby 2.9")]
    ForgetsWaits,
}
