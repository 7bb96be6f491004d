//! Raft's options, and its mutants: each leaves out one rule.

use super::Rule;
use crate::base::{
    DescribeChoices, DescribeOptions, InvalidValue, Micros, OptionInfo, Schema, beyond_limits,
    explain,
};
use crate::protocol::election::invalid_timeout;
use crate::protocol::machine::Switches;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// The options of Raft, with the defaults of a small cluster on a local network.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, DescribeOptions, Schema)]
#[schemars(rename = "RaftOptions", bound = "O: Switches", transform = without_nulls)]
#[serde(default, deny_unknown_fields, bound = "O: Switches")]
#[describe(bound = O: Switches)]
pub struct Options<O = ()> {
    /// A follower that hears from no leader for this long starts an election. Each node draws its
    /// own random time from the range, so that they rarely start together.
    ///
    /// Section 5.2.
    #[describe("Election timeout", group = "Elections", from = 0.002,
        default = [150, 300].map(Micros::from_ms))]
    #[serde(rename = "election_timeout_ms")]
    pub election_timeout: [Micros; 2],
    /// How often a leader sends a message to each follower, even if there is nothing new. Keep it
    /// well below the election timeout.
    #[describe("Heartbeat interval", from = 0.001, to = 999_999_999.999,
        default = Micros::from_ms(50))]
    #[serde(rename = "heartbeat_ms")]
    pub heartbeat: Micros,
    /// Before a node raises its term, it asks the others whether it could win. So a node that was
    /// cut off does not unseat the leader when it returns.
    ///
    /// Thesis, section 9.6.
    #[describe("Pre-vote", default = false)]
    pub pre_vote: bool,
    /// A leader that loses contact with a majority steps down. Nodes that still hear from a leader
    /// ignore vote requests.
    ///
    /// Both rules use the shortest election timeout (thesis, sections 6.2 and 4.2.3).
    #[describe("Check quorum", default = false)]
    pub check_quorum: bool,
    /// Nodes that still hear from a leader ignore vote requests. Check quorum and leases switch
    /// this on too.
    ///
    /// So a removed node or one that returns cannot depose it (section 6, thesis 4.2.3).
    #[describe("Protect the leader", default = true)]
    pub protect_leader: bool,
    /// A new leader first adds an empty entry (a no-op) to its log. When it commits that entry, it
    /// also commits all entries of older terms.
    ///
    /// Section 8.
    #[describe("No-op on election", default = true)]
    pub no_op: bool,
    /// The largest number of entries that a leader sends in one AppendEntries message.
    #[describe("Entries per message", group = "Log", from = 1, to = 10_000, default = 64)]
    pub batch: u32,
    /// How many AppendEntries messages a leader sends to one follower before it waits for a
    /// response.
    ///
    /// Thesis, section 10.2.1.
    #[describe("Messages in flight", from = 1, to = 1_000, default = 8)]
    pub window: u32,
    /// A follower whose log conflicts with the leader's says where the conflicting term begins.
    /// Without this, the leader goes back one entry at a time.
    ///
    /// End of section 5.3.
    #[describe("Fast log repair", default = true)]
    pub fast_backtrack: bool,
    /// After this many entries, a node replaces them with a snapshot of its state. 0 keeps the
    /// whole log.
    ///
    /// Section 7.
    #[describe("Entries between snapshots", default = 0)]
    pub snapshot_every: u32,
    /// The nodes remember each client's latest request, so a retry has no second effect. Without
    /// sessions, a retried request may run twice.
    ///
    /// Each client's last reply is part of the replicated state (section 8).
    #[describe("Client sessions", group = "Retries and reads", default = true)]
    pub sessions: bool,
    /// How a node answers a read (get).
    #[describe("Reads", default = Reads::ReadIndex)]
    pub reads: Reads,
    /// How far any clock may run fast or slow, in parts per million. The lease is shortened by about
    /// twice that.
    ///
    /// Thesis, section 6.4.1.
    #[describe("Assumed clock drift", unit = "ppm", to = 500_000, default = 0)]
    pub lease_drift_ppm: u32,
    /// Leave out one rule of the protocol, to see what the rule is for.
    #[describe("Break a rule", group = "Rules")]
    pub mutant: Option<Mutant>,
    /// The options of the replicated machine, if it has any.
    #[serde(skip_serializing_if = "is_nothing")]
    pub machine: O,
}

/// Whether a type holds no data.
fn is_nothing<T>(_: &T) -> bool {
    size_of::<T>() == 0
}

/// Removes the fields that can only be null from a schema, such as the options of a machine without
/// options.
#[cfg(not(target_arch = "wasm32"))]
pub(super) fn without_nulls(schema: &mut schemars::Schema) {
    let fields = schema.get_mut("properties").and_then(|it| it.as_object_mut());
    if let Some(fields) = fields {
        fields.retain(|_, field| field["type"] != "null");
    }
}

impl<O: Switches> Options<O> {
    /// Reads options. Where the machine has mutants, the option `mutant` names one of those.
    pub(super) fn read(mut options: Value) -> Result<Options<O>, InvalidValue> {
        if !O::mutants().is_empty()
            && let Value::Object(fields) = &mut options
            && let Some(mutant) = fields.remove("mutant")
        {
            let machine = fields.entry("machine").or_insert_with(|| json!({}));
            if let Value::Object(machine) = machine {
                machine.insert("mutant".to_owned(), mutant);
            }
        }
        InvalidValue::read(options).map_err(|invalid| match invalid.path.as_str() {
            "machine.mutant" => InvalidValue { path: "mutant".to_owned(), ..invalid },
            _ => invalid,
        })
    }

    /// The options as [`Options::read`] reads them.
    pub(super) fn written(&self) -> Value {
        let mut options = serde_json::to_value(self).unwrap_or_default();
        if let Some(mutant) = self.machine.mutant() {
            options["mutant"] = mutant.into();
        }
        options
    }

    /// Whether nodes ignore vote requests within the minimum election timeout of hearing from a leader
    /// (section 6, thesis 4.2.3). Leases are safe only with that (thesis 6.4.1).
    pub(super) fn protects_leader(&self) -> bool {
        self.protect_leader || self.check_quorum || self.reads == Reads::Lease
    }

    /// How long a lease lasts from the moment its round was sent: the minimum election timeout,
    /// shortened so that it has ended by any clock within the assumed drift (thesis 6.4.1).
    pub(super) fn lease(&self) -> Micros {
        self.election_timeout[0].less_drift(self.lease_drift_ppm)
    }

    /// The descriptions of all options, the machine's first. If both have an option of the same
    /// name, the machine's counts.
    pub(super) fn described() -> Vec<OptionInfo> {
        let same = |one: &OptionInfo, among: &'static [OptionInfo]| {
            among.iter().find(|other| other.name == one.name).copied()
        };
        let (raft, machine) = (Self::DESCRIBED.iter(), O::DESCRIBED.iter());
        machine
            .filter(|option| same(option, Self::DESCRIBED).is_none())
            .copied()
            .chain(raft.map(|option| same(option, O::DESCRIBED).unwrap_or(*option)))
            .collect()
    }

    /// The first option that is invalid for a cluster of `nodes`.
    pub(super) fn first_invalid(&self, nodes: usize) -> Option<InvalidValue> {
        let described = Self::DESCRIBED.iter().chain(O::DESCRIBED);
        beyond_limits(self, described)
            .or_else(|| InvalidValue::of_number("nodes", nodes, [1, 101]))
            .or_else(|| invalid_timeout(self.election_timeout, self.heartbeat))
            .or_else(|| self.machine.fault().map(|invalid| invalid.under("machine")))
    }
}

/// Tells the page that the mutant has just made a difference, if `differs`: correct Raft would have decided otherwise.
#[inline]
#[track_caller]
pub(super) fn explain_left_out(differs: bool) {
    if differs {
        explain::left_out(|| true);
        explain::applied(Rule::LeftOut);
    }
}

/// How a node answers a read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[derive(Serialize, Deserialize, DescribeChoices, Schema)]
#[serde(rename_all = "snake_case")]
pub enum Reads {
    /// Before the leader answers, a majority must confirm that it still leads.
    ///
    /// The leader answers from the state at the commit index that it had before (thesis,
    /// section 6.4).
    #[default]
    #[describe("ask a majority first (ReadIndex)")]
    ReadIndex,
    /// While its lease runs, the leader answers without asking anyone. If a clock drifts more than
    /// assumed, a read can return an old value.
    ///
    /// A lease runs while the leader's last round of heartbeats is so recent that no other leader
    /// can have been elected (thesis, section 6.4.1).
    #[describe("trust a lease (depends on clocks)")]
    Lease,
    /// The leader adds the read to the log, like a write.
    #[describe("through the log")]
    Log,
    /// Every node answers from its own state. A node that is behind returns old values, so reads
    /// are not linearizable.
    #[describe("from any node's own state (may be stale)")]
    Local,
}

/// Raft with one rule left out. Each variant says what goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[derive(Serialize, Deserialize, DescribeChoices, Schema)]
#[serde(rename_all = "snake_case")]
pub enum Mutant {
    /// An entry of an older term counts as committed once a majority has it. A later leader can
    /// still overwrite it.
    ///
    /// Figure 8.
    #[describe("commit entries of older terms by counting copies", source = "5.4.2")]
    OldTermCommit,
    /// A node that restarts can vote twice in one term, so two leaders can be elected.
    #[describe("forget the vote in a crash", source = "figure 2")]
    VoteNotPersisted,
    /// A node that lacks committed entries can be elected, and then it overwrites them.
    #[describe("vote without checking the candidate's log", source = "5.4.1")]
    NoLogCheck,
    /// A long log of an old term wins over a committed entry of a newer term.
    #[describe("compare logs by length only", source = "5.4.1")]
    LengthOnlyCheck,
    /// Two halves of the cluster can each elect a leader of the same term.
    #[describe("accept half as a majority", source = "5.2")]
    HalfQuorum,
    /// A late message from a former leader can remove committed entries from a follower's log.
    #[describe("accept appends from a leader of an older term", source = "figure 2")]
    NoTermCheck,
    /// A late, shorter append removes entries that the follower has already acknowledged.
    #[describe("cut the log after every append", source = "5.3")]
    TruncateAlways,
    /// A follower can commit entries that the leader does not have.
    ///
    /// The follower commits up to its own last entry, not to min(leaderCommit, last new entry).
    #[describe("commit entries the leader did not send", source = "figure 2")]
    CommitOwnLast,
    /// The leader counts followers that do not have the entry, so it commits too early.
    ///
    /// The follower acknowledges its own last index, not the last entry of the append.
    #[describe("acknowledge entries the leader did not send", source = "5.3")]
    MatchOwnLast,
    /// The leader takes over the higher term but does not step down. One term can then have two
    /// leaders.
    #[describe("keep leading after hearing of a higher term", source = "5.1")]
    KeepsLeading,
    /// A new leader does not know yet which entries are committed, so it can answer with old values.
    #[describe("serve reads before committing an entry of the new term", source = "thesis 6.4")]
    ReadBeforeCommit,
    /// A former leader counts a late response as a new one. So it thinks that it still leads, and
    /// answers with old values.
    ///
    /// The same happens if a round reuses its token (etcd issue 20418).
    #[describe("let old responses confirm a read", source = "thesis 6.4")]
    ReusedReadToken,
    /// A majority of the old members and a majority of the new ones may have no node in common. The
    /// two can then decide differently.
    ///
    /// As first published; the gap was found later (Ongaro, 2015, on raft-dev).
    #[describe(
        "change members in one step, before committing an entry of the new term",
        source = "thesis 4.1"
    )]
    EarlySingleChange,
    /// If a vote arrives twice, the candidate counts it as two votes. So a minority can elect a
    /// leader.
    #[describe("count a duplicated vote twice", source = "5.2")]
    VotesNotVoters,
    /// A follower can lose entries in a crash that it has already acknowledged.
    ///
    /// They reach its disk only when they are committed.
    #[describe("acknowledge entries before they are on disk", source = "figure 2")]
    AcknowledgeBeforeDurable,
    /// A node's state goes back in time: it loses the effect of later entries that were already
    /// committed.
    #[describe("install an old snapshot", source = "7")]
    OldSnapshot,
    /// All nodes start an election at the same moment and split the vote, again and again.
    #[describe("use the same election timeout on every node", source = "5.2")]
    NoRandomTimeout,
    /// A former leader never starts an election again. If only that node could win, the cluster
    /// stays without a leader.
    #[describe("set no election timer after stepping down", source = "5.2")]
    NoRearm,
}
