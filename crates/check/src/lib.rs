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
    read::bad_line::BadLine,
    read::document::{Document, DocumentOf, HISTORY_VERSION, OPERATIONS_MAX},
    read::entry::{Ending, Entry},
    read::formats::TEXT_MAX,
    read::notes::{Note, NoteKind},
    read::porcupine::{read_register_log, read_text_store},
    read::record::{Fault, Form, Moment, Shown, Status},
    report::examination::{Evidence, Examination, Exhibit},
    report::judge::{Budget, CheckOptions, Extras},
    report::judgement::{
        Answer, BlameRecord, BreachRecord, GuaranteeJudgement, Judgement, KeyJudgement,
        SequentialJudgement, WorkRecord,
    },
    workloads::file::{
        examine_file, judge_file, judge_file_with, judge_file_with_progress, judge_text,
    },
};

// Checking calls against a model.
pub use search::history::{Call, History};
pub use search::limits::{Limits, OnProgress, Work};
pub use search::linear::{
    Blame, Finding, PartVerdict, Summary, Unwritten, Verdict, check, check_briefly, check_parts,
    check_parts_while, is_linearizable,
};
pub use search::model::{Layers, Model, Timed};
pub use search::sequential::{Sequential, check_sequential, check_sequential_while};

// The built-in models.
pub use model::bank::{Balances, Bank, BankCall};
pub use model::consensus::Consensus;
pub use model::counter::{Counter, CounterCall};
pub use model::fenced_resource::{Fenced, FencedCall, FencedResult};
pub use model::fifo_lock::{FifoLock, LockAction, LockCall, LockState};
pub use model::grow_only::{GrowOnly, ListCall};
pub use model::mutex::{Held, PermitCall, Permits};
pub use model::queue::{Queue, QueueCall};
pub use model::register::{KeyValue, KvCall, KvResult};
pub use model::text_store::{TextCall, TextStore};
pub use model::unique_ids::{Issued, UniqueIds};

// Only Synod's simulator, program and page need these.
#[doc(hidden)]
pub use {
    read::encoding::{Decoded, bad_byte, decode, text_of},
    read::gzip::{unpacked_start, unpacked_within},
    read::reported::{ReportedCall, key_value, proposal},
    search::guided::Guided,
};
#[cfg(any(not(synod_module), feature = "gzip"))]
#[doc(hidden)]
pub use {read::formats::FORMS, report::judge::EXCERPT_TITLE};
