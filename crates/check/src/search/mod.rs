//! Searches for an order of operations that a [`Model`](crate::Model) accepts. No file here names a built-in model.
//!
//! A history is linearizable if such an order keeps each operation behind all that ended before it began. For example, a read
//! that overlaps `write(2)` may return the old value, but a read that begins after the write's response may not. The number of
//! orders grows exponentially with the overlaps. So a search can reach its limit, and must then give no verdict.
//! Equal times overlap, except within one client: see `own_order`.
//!
//! Start with `linear`. It first tries `direct`, which needs no search, then a model's own `guided` search, and then the
//! general search in `walk`. `sequential` and `sessions` check weaker guarantees. `excerpt` cuts a violation down
//! to a few operations.
//!
//! Unique values need no search, and sets never do. Texts, and lists and queues with repeated values, have a guided search.
//! Each key first gets a few steps, and the undecided keys then get more. So a hard key does not hide a violation on another.
//!
//! An excerpt takes two steps. `linear/explain.rs` finds responses that conflict when all other results are unknown, and
//! `excerpt` adds the updates that they are about. In `tests/checker/slow`, `small.rs`, `queues.rs` and `repeats.rs` compare
//! the verdicts with brute force.

pub(crate) mod direct;
pub(crate) mod eviction;
pub(crate) mod excerpt;
pub(crate) mod guided;
pub(crate) mod history;
pub(crate) mod limits;
pub(crate) mod linear;
pub(crate) mod model;
pub(crate) mod ordered_ops;
pub(crate) mod own_order;
pub(crate) mod parallel;
pub(crate) mod sequential;
pub(crate) mod sessions;
pub(crate) mod timeline;
pub(crate) mod walk;
