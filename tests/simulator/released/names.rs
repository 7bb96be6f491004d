//! Every name that the modules of the first release had. A name that is missing here is missed by somebody's program: where
//! one has to change, the former one stays as a deprecated alias.
#![allow(unused_imports)]

mod base {
    pub use synod::base::{
        Chance, Class, ClientId, Conduct, Context, Core, Digest, Draws, Effect, Effects, Ground,
        Hardships, Input, Judgement, Membership, Micros, Milestone, Misfit, Monitor, NodeId, Pace,
        Ratio, RequestId, Seq, Target, Violation, Wire, counted, join, named, names_of,
        plain_words,
    };
}
mod base_quorum {
    pub use synod::base::quorum::{byzantine_faults, byzantine_quorum, majority};
}
mod check {
    pub use synod::check::{
        Answer, AppendList, BadLine, Blame, BlameRecord, BreachRecord, Brief, Budget, Call,
        Consensus, Document, Ending, Entry, Fenced, FencedCall, FencedResult, FifoLock, Finding,
        Form, GuaranteeJudgement, HISTORY_VERSION, History, Judgement, KeyJudgement, KeyValue,
        Kind, KvCall, KvResult, Limits, ListCall, LockCall, LockDeed, LockState, Model,
        OPERATIONS_MAX, PartVerdict, Sequential, SequentialJudgement, Shown, Status, TEXT_MAX,
        TextCall, TextStore, Told, Verdict, Work, WorkRecord, check, check_briefly, check_parts,
        check_sequential, judge_text, key_value, proposal, read_register_log, read_text_store,
    };
}
mod hunt {
    pub use synod::hunt::{
        Bounds, Breach, Budget, Catch, End, Fate, Figures, Found, Hunt, Order, Progress, Quarry,
        Reach, Search, Seen, Shrunk, Space, Strategy, Survey, Tell, Trial, exhaust, no_return,
        shrink, try_out,
    };
}
mod protocol_kv {
    pub use synod::protocol::kv::{
        Actor, Basis, Beat, Bits, Branch, Branches, CallView, Causality, Clocks, Context, Count,
        Delete, Disk, Dot, DvvSet, Entries, FAN, Forward, Found, FoundVersion, Grave, Invariants,
        Item, KEY_MAX, Key, KeyView, Kv, Leaf, Leaves, Member, Memory, Message, Milestone, Mutant,
        News, Op, Options, Owed, Parcel, Part, Put, Range, Refusal, Reply, Resolver, Ring,
        SIBLINGS_MAX, Siblings, Store, Table, Timer, Tree, VALUE_MAX, Value, Version,
        VersionVector, VersionView, View, Way, WriteId, position_of,
    };
}
mod protocol_locks {
    pub use synod::protocol::locks::{
        COUNT_MAX, Clocks, Dial, Dials, Error, Fact, Hold, HolderView, Lock, LockOp, LockOutput,
        LockTable, LockTableView, LockView, LockWatch, Locks, Memory, Mode, Mutant, NAME_MAX,
        Options, Place, ResourceView, Seen, Session, SessionView, Stamp, TTL_MAX, Terms, Victim,
        Wait, WaitEnd, WaitView, Waiter, WaiterView,
    };
}
mod protocol_machine {
    pub use synod::protocol::machine::{
        Answer, Described, Fact, INTERNAL, KvMachine, KvOp, KvOutput, NoFact, Outcome, Replicated,
        Session, StateMachine, Step, Switches, Watch,
    };
}
mod protocol_paxos {
    pub use synod::protocol::paxos::{
        Accept, Ballot, BallotView, Command, Disk, Invariants, Learning, Message, Milestone, Mode,
        MustView, Mutant, Op, Options, Paxos, Promise, Proposal, ProposerView, Reads, Reply,
        Report, RoleName, SlotView, Snapshot, Timer, Value, Values, View, VoteView, Voters,
    };
}
mod protocol_pbft {
    pub use synod::protocol::pbft::{
        Answer, Authentication, Body, Certificate, Checkpoint, CheckpointView, Claim, Digest, Disk,
        Execution, Invariants, KeyRing, Keys, Memory, Message, Milestone, Mutant, NewView, Note,
        Options, Party, Pbft, Phase, PrePrepare, Proof, Replicas, Reply, Request, RoleName, Seal,
        Sealed, SessionView, SlotView, Stamp, State, Timer, View, ViewChange, Vote, Way,
    };
}
mod protocol_raft {
    pub use synod::protocol::raft::{
        Admin, Append, AppendReply, AppendResult, Ask, Batch, Config, Disk, ElectionView, Entry,
        EntryView, Invariants, KvRaft, Log, LogView, Message, Milestone, Mutant, Op, Options,
        Payload, PeerView, Position, Raft, ReadRight, Reads, Reply, RoleName, SessionView,
        Snapshot, StepDown, Timer, View, Vote,
    };
}
mod protocol_sequence {
    pub use synod::protocol::sequence::{
        Caret, Change, Delete, Disk, EditView, Entry, How, Insert, Invariants, Memory, Message,
        Milestone, Mutant, Op, Options, Peer, Refusal, Reply, Run, Sequence, Summary, TEXT_MAX,
        Timer, View, Way, name_of, node_of, shown_name,
    };
}
mod scenario {
    pub use synod::scenario::{
        Availability, BUDGET, Expect, ExpectMilestone, ExpectNode, ExpectResult, ExpectTally,
        FORMAT_VERSION, Latency, Network, ProtocolInfo, Report, Scenario, ScenarioError,
        ScriptEntry, Verdict, action_object, build, build_walk, contradicts, describe, ground,
        least_nodes, protocols, read_action, report, run, sample_op,
    };
}
mod sim {
    pub use synod::sim::{
        Action, ActionError, Body, CLIENTS_MAX, Choice, Clients, Conditions, Counts, DRIFT_PPM_MAX,
        Entry, Event, EventKind, Flight, Loss, Mark, MarkCode, MessageDetail, MessageFate,
        MilestoneRecord, NODES_MAX, NONE, NodeDetail, Operation, OverBudget, Peer, PeerRecord,
        Pick, Place, Reply, Request, Run, SEED_MAX, Setup, Simulation, Spot, Status, Tally,
        TimerRecord, Trace, TraceEvent, ViolationRecord, Walk, check_newcomer, check_order,
        check_sense,
    };
}
mod text {
    pub use synod::text::{
        Anchor, Author, Bias, Edit, Element, ElementId, Error, Extent, Omission, Patch, Replica,
        ReplicaId, Snapshot, Version, What,
    };
}
mod text_lab {
    pub use synod::text::lab::{
        Algorithm, Change, Edit, Origin, Row, Sequence, Side, Totals, site_name,
    };
}
mod text_lab_fugue {
    pub use synod::text::lab::fugue::Fugue;
}
mod text_lab_logoot {
    pub use synod::text::lab::logoot::Logoot;
}
mod text_lab_position {
    pub use synod::text::lab::position::{Position, Step, Strategy, generate_position_between};
}
mod text_lab_rga {
    pub use synod::text::lab::rga::Rga;
}

/// A program may convert each released error into its own, which needs them to be different types.
#[test]
fn released_errors_convert_apart() {
    #[derive(Debug, PartialEq)]
    struct Own(&'static str);
    impl From<scenario::ScenarioError> for Own {
        fn from(_: scenario::ScenarioError) -> Own {
            Own("scenario")
        }
    }
    impl From<sim::ActionError> for Own {
        fn from(_: sim::ActionError) -> Own {
            Own("action")
        }
    }
    assert_eq!(Own::from(sim::ActionError::new("node", "9", "a node")), Own("action"));
    assert_eq!(scenario::describe("gossip").err().map(Own::from), Some(Own("scenario")));
}
