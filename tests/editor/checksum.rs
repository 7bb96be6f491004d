//! The checksum at the end of each document and update, so that tests can forge valid ones.

/// An independent implementation of the checksum.
pub fn checksum(bytes: &[u8]) -> u32 {
    const ODD: u64 = 0xd6e8_feb8_6659_fd93;
    fn mix(sum: u64, word: &[u8]) -> u64 {
        let word = word.iter().rfold(0, |n, &byte| n << 8 | u64::from(byte));
        let sum = (sum ^ word).wrapping_mul(ODD);
        sum ^ (sum >> 32)
    }
    let whole = bytes.len() / 32 * 32;
    let mut lanes = [1, 2, 3, 4];
    for (at, word) in bytes[..whole].chunks(8).enumerate() {
        lanes[at % 4] = mix(lanes[at % 4], word);
    }
    let mut sum = 0x9e37_79b9_7f4a_7c15 ^ bytes.len() as u64;
    for lane in lanes {
        sum = mix(sum, &lane.to_le_bytes());
    }
    let words = bytes[whole..].len() / 8 * 8 + whole;
    for word in bytes[whole..words].chunks(8) {
        sum = mix(sum, word);
    }
    (mix(sum, &bytes[words..]).wrapping_mul(ODD) >> 32) as u32
}

/// Puts the right checksum at the end.
pub fn fix(bytes: &mut [u8]) {
    if let Some(at) = bytes.len().checked_sub(4) {
        let sum = checksum(&bytes[..at]);
        bytes[at..].copy_from_slice(&sum.to_le_bytes());
    }
}
