#![doc = include_str!("../README.md")]
// The simulator needs only the models and the search, which compile in a tenth of the time. So the page's wasm modules leave out
// the checking of files, unless they ask for `gzip`. Only tools/modules.js sets `synod_module`: users always get every item.
#![cfg_attr(all(synod_module, not(feature = "gzip")), allow(unused))]

mod model;
// Only Synod's program, its harness and its page need this.
#[cfg(any(not(synod_module), feature = "gzip"))]
#[doc(hidden)]
pub mod raft;
#[cfg(any(not(synod_module), feature = "gzip"))]
mod read;
#[cfg(all(synod_module, not(feature = "gzip")))]
mod read {
    pub(crate) mod encoding;
    pub(crate) mod reported;
}
#[cfg(any(not(synod_module), feature = "gzip"))]
mod report;
mod search;
#[cfg(any(not(synod_module), feature = "gzip"))]
pub mod transactions;
#[cfg(any(not(synod_module), feature = "gzip"))]
pub mod workloads;

// Checking a file, and the result.
pub use model::kind::Kind;
pub use synod_types::{ClientId, InvalidValue, Micros};
#[cfg(any(not(synod_module), feature = "gzip"))]
pub use {
    read::document::{Document, DocumentOf},
    read::entry::{Ending, Entry},
    read::notes::{Note, NoteKind},
    read::record::{Fault, Form, Moment, Shown, Status},
    report::examination::{Evidence, Examination, Exhibit},
    report::judge::{Budget, CheckOptions},
    report::judgement::{
        Answer, BlameRecord, BreachRecord, GuaranteeJudgement, Judgement, KeyJudgement,
        SequentialJudgement, WorkRecord,
    },
    workloads::file::{examine_file, judge_file},
};

// Checking calls against a model.
pub use search::history::{Call, History};
pub use search::limits::{Limits, OnProgress, Work};
pub use search::linear::{Blame, Unwritten, Verdict, check, is_linearizable};
pub use search::model::{Layers, Model, Timed};
pub use search::sequential::{Sequential, check_sequential};

// The built-in models.
pub use model::counter::{Counter, CounterCall};
pub use model::fifo_lock::{FifoLock, LockAction, LockCall, LockState};
pub use model::grow_only::{GrowOnly, ListCall};
pub use model::mutex::{Held, PermitCall, Permits};
pub use model::queue::{Queue, QueueCall};
pub use model::register::{KeyValue, KvCall, KvResult};

// Only our own crates need these.
#[doc(hidden)]
pub use {
    model::bank::{Balances, Bank, BankCall},
    model::consensus::Consensus,
    model::fenced_resource::{Fenced, FencedCall, FencedResult},
    model::text_store::{TextCall, TextStore},
    model::unique_ids::UniqueIds,
    read::encoding::{BAD_BYTE, Decoded, bad_byte, decode, lossy_utf8, text_of},
    read::reported::{ReportedCall, key_value, proposal},
    search::guided::Guided,
    search::linear::{Finding, Summary, check_briefly, check_parts},
};
#[cfg(any(not(synod_module), feature = "gzip"))]
#[doc(hidden)]
pub use {
    read::document::OPERATIONS_MAX,
    read::formats::{FORMS, TEXT_MAX},
    read::gzip::{unpacked_start, unpacked_within},
    report::judge::EXCERPT_TITLE,
};
