//! Bytes that nobody wrote: damaged ones, and sound ones that say the oddest things.

use crate::checksum::fix;
use crate::pair::Rng;

/// Changes a few bytes, or cuts, doubles or mixes in a piece of another message.
pub fn damage(bytes: &mut Vec<u8>, other: &[u8], rng: &mut Rng) {
    for _ in 0..=rng.below(3) {
        if bytes.len() < 2 {
            return;
        }
        let at = rng.below(bytes.len());
        let end = at + rng.below((bytes.len() - at).min(12)) + 1;
        match rng.below(8) {
            0 | 1 => bytes[at] ^= 1 << rng.below(8),
            2 => bytes[at] = rng.below(256) as u8,
            3 => bytes[at] = bytes[at].wrapping_add(1),
            4 => bytes[at] = bytes[at].wrapping_sub(1),
            5 => drop(bytes.drain(at..end)),
            6 => {
                let again = bytes[at..end].to_vec();
                bytes.splice(at..at, again);
            }
            _ => {
                let from = rng.below(other.len());
                let to = from + rng.below((other.len() - from).min(12)) + 1;
                bytes.splice(at..end, other[from..to].iter().copied());
            }
        }
    }
}

fn put(out: &mut Vec<u8>, mut n: usize) {
    while n >= 0x80 {
        out.push(n as u8 | 0x80);
        n >>= 7;
    }
    out.push(n as u8);
}

/// A distance of either sign.
fn put_distance(out: &mut Vec<u8>, from: usize, to: usize) {
    let distance = to as i64 - from as i64;
    put(out, ((distance << 1) ^ (distance >> 63)) as usize);
}

/// A document in the right form whose replicas refer to any elements there are.
pub fn document(rng: &mut Rng) -> Vec<u8> {
    let names = 1 + rng.below(3);
    let turns = 1 + rng.below(8);
    let mut out = vec![0xD2];
    put(&mut out, names);
    put(&mut out, turns);
    for name in 0..names {
        out.extend((name as u64 * 7919 % 11).to_le_bytes());
    }
    let (mut entries, mut elements) = (Vec::new(), 0);
    let mut cursors = [0; 3];
    let choices = (names - 1).max(1);
    let mut author = names - 1;
    for _ in 0..turns {
        let (count, skipped) = (1 + rng.below(3), rng.below(choices));
        author = (author + 1 + skipped) % names;
        put(&mut out, count * choices + skipped);
        for _ in 0..count {
            let cursor = &mut cursors[author];
            elements += entry(&mut entries, elements, cursor, rng);
        }
    }
    out.extend(entries);
    put(&mut out, elements);
    put_text(&mut out, elements);
    out.extend([0; 4]);
    fix(&mut out);
    out
}

/// An entry of any kind. Returns how many elements it inserts.
fn entry(out: &mut Vec<u8>, elements: usize, cursor: &mut usize, rng: &mut Rng) -> usize {
    let kind = match rng.below(12) {
        _ if elements == 0 => 1,
        1 | 2 => 1,
        3..=6 => 3,
        7 => 4,
        8 => 6,
        9 => 7,
        rest => [0, 2, 5][rest % 3],
    };
    let len = if kind < 4 { rng.below(3) } else { 0 };
    put(out, len << 3 | kind);
    let place = match kind {
        4 | 6 => 1 + rng.below(elements),
        _ => rng.below(elements + 1),
    };
    match kind {
        0 | 5 => {}
        4 => put_distance(out, *cursor + 1, place),
        7 => {
            // One's own deletions, or far enough back to name another replica.
            let back = rng.below(6);
            put(out, back);
            if back > 2 {
                put(out, rng.below(3));
            }
        }
        _ => put_distance(out, *cursor, place),
    }
    if kind == 3 {
        let right = match rng.below(3) {
            0 => 0,
            _ => rng.below(elements + 1),
        };
        put(out, elements + 1 - right);
    }
    match kind {
        0..4 => *cursor = elements + len + 1,
        4 | 6 => *cursor = place - 1,
        5 => *cursor = cursor.saturating_sub(1),
        _ => {}
    }
    if kind < 4 { len + 1 } else { 0 }
}

/// The first operations of one of three replicas, in the right form, which refer to any operations
/// of theirs: known, unknown, or no elements at all.
pub fn update(author: usize, rng: &mut Rng) -> Vec<u8> {
    let mut out = vec![0xA1];
    put(&mut out, 3);
    for name in 0..3 {
        out.extend((name * 17 % 5_u64 + 1000).to_le_bytes());
    }
    let runs = 1 + rng.below(4);
    put(&mut out, 1);
    put(&mut out, author);
    put(&mut out, 0);
    put(&mut out, runs);
    let (mut seq, mut text) = (0, String::new());
    for _ in 0..runs {
        let len = 1 + rng.below(3);
        match rng.below(8) {
            0 if seq > 0 => {
                put(&mut out, len << 6 | 3);
                put(&mut out, rng.below(seq) + 1);
            }
            1 | 2 => {
                put(&mut out, 1 << 6 | 1);
                put_id(&mut out, author, seq, rng);
                seq += 1;
                continue;
            }
            3 => {
                put(&mut out, len << 6 | 7);
                put(&mut out, (author + 1 + rng.below(2)) % 3);
                put_distance(&mut out, 0, rng.below(6));
            }
            _ => {
                let (left, right) = (rng.below(4).min(2), rng.below(4).min(2));
                let left = if seq == 0 && left == 1 { 0 } else { left };
                put(&mut out, len << 6 | right << 4 | left << 2);
                for _ in [left, right].into_iter().filter(|&reported| reported == 2) {
                    put_id(&mut out, author, seq, rng);
                }
                text.extend((0..len).map(|at| (b'a' + at as u8) as char));
            }
        }
        seq += len;
    }
    out.extend(text.as_bytes());
    out.extend([0; 4]);
    fix(&mut out);
    out
}

/// An operation of the author that is earlier than `seq`, or any of another's.
fn put_id(out: &mut Vec<u8>, author: usize, seq: usize, rng: &mut Rng) {
    let agent = match rng.below(3) {
        own if own == author && seq == 0 => (author + 1) % 3,
        agent => agent,
    };
    put(out, agent);
    if agent == author {
        put_distance(out, seq, rng.below(seq));
    } else {
        put_distance(out, 0, rng.below(6));
    }
}

/// So many letters as a squeezed block, in which nothing is squeezed.
fn put_text(out: &mut Vec<u8>, len: usize) {
    out.push((len.min(15) << 4) as u8);
    if let Some(mut rest) = len.checked_sub(15) {
        while rest >= 255 {
            out.push(255);
            rest -= 255;
        }
        out.push(rest as u8);
    }
    out.extend((0..len).map(|at| b'a' + (at % 26) as u8));
}
