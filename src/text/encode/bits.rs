//! Streams of bits, the first one highest. Neither direction branches on the data, which a processor could not predict.

/// Writes bits into a buffer that is large enough for all of them.
pub(super) struct BitWriter {
    bytes: Vec<u8>,
    /// How many bits are written.
    len: usize,
    /// The latest bits, the last one lowest.
    latest: u64,
}

impl BitWriter {
    /// A writer for at most this many bytes.
    pub fn new(bytes: usize) -> BitWriter {
        BitWriter { bytes: vec![0; bytes + 8], len: 0, latest: 0 }
    }

    /// Adds `len` bits, at most 56.
    #[inline(always)]
    pub fn put(&mut self, bits: u64, len: u32) {
        let (at, unfinished) = (self.len / 8, self.len as u32 % 8);
        self.latest = self.latest << len | bits;
        let aligned = self.latest << 1 << (63 - unfinished - len);
        self.bytes[at..at + 8].copy_from_slice(&aligned.to_be_bytes());
        self.len += len as usize;
    }

    /// The bytes so far. The next bits begin a new stream.
    pub fn take(&mut self) -> &[u8] {
        &self.bytes[..std::mem::take(&mut self.len).div_ceil(8)]
    }
}

/// Reads bits. Reading past the end gives zeros.
#[derive(Clone, Copy, Default)]
pub(super) struct Bits<'a> {
    bytes: &'a [u8],
    /// How many bits are read.
    at: usize,
}

impl<'a> Bits<'a> {
    pub fn new(bytes: &'a [u8]) -> Bits<'a> {
        Bits { bytes, at: 0 }
    }

    /// The next 57 bits or more, the first one highest.
    #[inline(always)]
    pub fn peek(&self) -> u64 {
        let eight = match self.bytes.get(self.at / 8..self.at / 8 + 8) {
            Some(eight) => eight.try_into().unwrap_or_default(),
            None => padded(self.bytes.get(self.at / 8..).unwrap_or_default()),
        };
        u64::from_be_bytes(eight) << (self.at % 8)
    }

    #[inline(always)]
    pub fn skip(&mut self, len: u32) {
        self.at += len as usize;
    }

    /// Takes the next `len` bits, at most 32.
    #[inline(always)]
    pub fn take(&mut self, len: u32) -> u32 {
        let bits = self.peek() >> 1 >> (u64::BITS - 1 - len);
        self.skip(len);
        bits as u32
    }

    /// How many bytes were read, including a partly read one.
    pub fn taken(&self) -> usize {
        self.at.div_ceil(8)
    }

    /// Whether more bits were read than there are.
    pub fn is_overrun(&self) -> bool {
        self.taken() > self.bytes.len()
    }
}

#[cold]
fn padded(rest: &[u8]) -> [u8; 8] {
    let mut eight = [0; 8];
    eight[..rest.len()].copy_from_slice(rest);
    eight
}
