//! One budget for all payloads in memory. A payload counts once, until the last log or queue drops it.

use crate::frames::Refusal;
use axum::body::Bytes;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

/// The approximate bytes that it takes to manage one payload.
pub const OVERHEAD: usize = 128;

/// A number of free units, such as bytes or connections.
#[derive(Clone)]
pub struct Budget(Arc<AtomicUsize>);

/// Units that return to their budget when this is dropped.
pub struct Lease {
    budget: Budget,
    units: usize,
}

impl Budget {
    pub fn new(units: usize) -> Budget {
        Budget(Arc::new(AtomicUsize::new(units)))
    }

    pub fn take(&self, units: usize) -> Option<Lease> {
        self.0.try_update(Relaxed, Relaxed, |free| free.checked_sub(units)).ok()?;
        Some(Lease { budget: self.clone(), units })
    }

    /// Joins the pieces in a buffer that counts against this budget.
    pub fn buffer(&self, pieces: &[&[u8]]) -> Result<Buffer, Refusal> {
        let size: usize = pieces.iter().map(|piece| piece.len()).sum();
        let lease = self.take(size + OVERHEAD).ok_or(Refusal::Memory)?;
        Ok(Buffer { bytes: pieces.concat(), _lease: lease })
    }
}

impl Drop for Lease {
    fn drop(&mut self) {
        self.budget.0.fetch_add(self.units, Relaxed);
    }
}

pub struct Buffer {
    pub bytes: Vec<u8>,
    _lease: Lease,
}

impl Buffer {
    pub fn share(self) -> Bytes {
        Bytes::from_owner(self)
    }
}

impl AsRef<[u8]> for Buffer {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}
