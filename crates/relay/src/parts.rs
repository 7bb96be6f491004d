//! Large frames travel in parts, because a WebSocket keeps buffers as large as its largest message.

use crate::frames::Refusal;
use crate::memory::{Budget, Lease, OVERHEAD};
use axum::body::Bytes;

pub const PIECE_BYTES: usize = 32 << 10;
pub const MORE: u8 = 0;
pub const LAST: u8 = 1;
/// The type and the id of a request.
const HEADER_BYTES: usize = 5;

/// Returns the WebSocket messages for a frame.
pub fn split(frame: Bytes) -> impl Iterator<Item = Bytes> {
    (0..frame.len()).step_by(PIECE_BYTES).map(move |start| match &frame[start..] {
        _ if frame.len() <= PIECE_BYTES => frame.clone(),
        rest if rest.len() <= PIECE_BYTES => [&[LAST], rest].concat().into(),
        rest => [&[MORE], &rest[..PIECE_BYTES]].concat().into(),
    })
}

/// A frame whose parts are arriving.
#[derive(Default)]
pub struct Upload {
    /// After a refusal, only the header stays.
    pub frame: Vec<u8>,
    pub refusal: Option<Refusal>,
    leases: Vec<Lease>,
}

impl Upload {
    pub fn add(&mut self, piece: &[u8], bytes_max: Result<usize, Refusal>, memory: &Budget) {
        if self.refusal.is_some() {
            return;
        }
        self.frame.extend_from_slice(piece);
        let lease = match bytes_max {
            Ok(max) if self.frame.len() > max => Err(Refusal::TooLarge),
            Ok(_) => memory.take(piece.len() + OVERHEAD).ok_or(Refusal::Memory),
            Err(refusal) => Err(refusal),
        };
        match lease {
            Ok(lease) => self.leases.push(lease),
            Err(refusal) => {
                let frame = self.frame.iter().take(HEADER_BYTES).copied().collect();
                *self = Upload { frame, refusal: Some(refusal), leases: Vec::new() };
            }
        }
    }
}
