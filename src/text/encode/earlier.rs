//! Reads documents of format `0xD2`: the names, the turns, the entries in sequence, and the text as an LZ4
//! block.

use super::super::Error;
use super::super::id::ReplicaId;
use super::bytes::Reader;
use super::document::{Columns, Kind};

pub(super) const DOCUMENT: u8 = 0xD2;

/// The maximum factor by which a block grows when it is decompressed.
const GROWTH: usize = 255;

pub(super) fn read(mut reader: Reader<'_>) -> Result<Columns, Error> {
    let names = reader.count(8)?;
    let turns = reader.count(1)?;
    let mut columns = Columns::default();
    for _ in 0..names {
        columns.names.push(ReplicaId(reader.word()?));
    }
    let choices = names.saturating_sub(1).max(1) as u64;
    for _ in 0..turns {
        let turn = reader.number()?;
        columns.turns.push(short(turn / choices)?);
        if names > 2 {
            columns.skipped.push((turn % choices) as u32);
        }
    }
    // How many operations each replica has made, and which replica made the last one.
    let mut made = vec![0; names];
    let mut last = names.saturating_sub(1);
    for turn in 0..turns {
        let skipped = columns.skipped.get(turn).copied().unwrap_or(0);
        last = (last + 1 + skipped as usize) % names.max(1);
        let made = made.get_mut(last).ok_or(Error::Truncated)?;
        for _ in 0..columns.turns[turn] {
            entry(&mut reader, &mut columns, made)?;
        }
    }
    let len = usize::try_from(reader.number()?).unwrap_or(usize::MAX);
    columns.text = expand(reader.0, len)?;
    Ok(columns)
}

fn short(n: u64) -> Result<u32, Error> {
    u32::try_from(n).map_err(|_| Error::Corrupt("a number of more than 32 bits"))
}

/// Reads an entry of a replica that has `made` operations so far.
fn entry(reader: &mut Reader<'_>, columns: &mut Columns, made: &mut u64) -> Result<(), Error> {
    let head = reader.number()?;
    let kind = Kind::ALL[head as usize & 7];
    let len = short((head >> 3) + 1)?;
    columns.entry(kind, len);
    match kind {
        Kind::InsertHere | Kind::BackspaceHere => {}
        Kind::Insert | Kind::InsertBefore => columns.inserted.push(reader.short()?),
        Kind::InsertBetween => {
            columns.inserted.push(reader.short()?);
            columns.others.push(reader.short()?);
        }
        Kind::Delete | Kind::Backspace => columns.deleted.push(reader.short()?),
        // A number before the first operation stands for another replica.
        Kind::Restore => {
            let back = reader.number()?;
            let deletion = match back.checked_sub(*made) {
                None | Some(0) => [0, short(back)?],
                Some(other) => [short(other)?, reader.short()?],
            };
            columns.others.extend(deletion);
        }
    }
    *made += u64::from(len);
    Ok(())
}

/// Decompresses a block, which must hold exactly `len` bytes.
fn expand(block: &[u8], len: usize) -> Result<Vec<u8>, Error> {
    if len > block.len().saturating_mul(GROWTH) {
        return Err(Error::Truncated);
    }
    let mut bytes = Vec::new();
    bytes.try_reserve_exact(len).map_err(|_| Error::Full)?;
    bytes.resize(len, 0);
    match lz4_flex::block::decompress_into(block, &mut bytes) {
        Ok(n) if n == len => Ok(bytes),
        _ => Err(Error::Corrupt("a compressed text")),
    }
}
