//! Parses events that are written as maps, in EDN or JSON: one a line, or in one list.
//!
//! Each block starts where an event seems to start. That place may be inside a string or another map. So the events of a
//! block count only if the block before it ended exactly there. Otherwise the block is parsed again, from the right place.

use super::blocks::{Block, split};
use super::clock::Stamp;
use super::event::{Batch, Event, OnBatch, Stage};
use crate::read::bad_line::BadLine;
use crate::read::edn::Reader;
use crate::read::values::is_token_name;
use crate::search::parallel::in_order;
use serde_json::json;
use std::borrow::Cow;

pub(super) fn parse(text: &str, block_bytes: usize, take: OnBatch<'_>) -> Result<(), BadLine> {
    let mut first = Reader::new(text, 1);
    first.tags()?;
    let brackets = [('[', ']'), ('(', ')')];
    let closing = brackets.into_iter().find(|(open, _)| first.take(*open)).map(|(_, close)| close);
    let guess = |block: &Block| {
        // The reader sees only one byte of the next block, so a wrong guess costs little.
        let is_inner = 0 < block.start && block.end < text.len();
        let mut reader = is_inner.then(|| first.within(block.start..block.end + 1, block.line))?;
        let (batch, has_more) = batch(&mut reader, block.end, closing);
        has_more.then(|| (batch, first.within(block.end..text.len(), reader.line())))
    };
    let (mut reader, mut has_more) = (first.clone(), true);
    in_order(&split(text, block_bytes, likely_start), guess, |block, guessed| {
        let events;
        match guessed {
            _ if !has_more => return Ok(()),
            Some(guessed) if reader.offset() == block.start => (events, reader) = guessed,
            _ => (events, has_more) = batch(&mut reader, block.end, closing),
        }
        take(events, block.end)
    })
}

/// The next `{` that follows a `}` or starts a line, perhaps after a tag.
fn likely_start(bytes: &[u8], from: usize) -> Option<usize> {
    memchr::memchr_iter(b'{', &bytes[from..]).map(|at| from + at).find(|at| {
        let is_in_tag = |byte: &&u8| byte.is_ascii_alphabetic() || b"#. ,\t".contains(byte);
        matches!(bytes[..*at].iter().rfind(|byte| !is_in_tag(byte)), Some(b'}' | b'\n'))
    })
}

/// Reads the events that start before the offset `end`. Also returns whether the reader stands before a further one.
fn batch<'a>(reader: &mut Reader<'a>, end: usize, closing: Option<char>) -> (Batch<'a>, bool) {
    let mut batch = Batch::for_bytes(end.saturating_sub(reader.offset()));
    let mut fill = || {
        while has_event(reader, closing)? {
            if reader.offset() >= end {
                return Ok(true);
            }
            let start = reader.line();
            add_event(reader, &mut batch).map_err(|bad| begun_in(start, bad))?;
        }
        Ok(false)
    };
    match fill() {
        Ok(has_more) => (batch, has_more),
        Err(bad) => (Batch { error: Some(bad), ..batch }, false),
    }
}

/// Moves to the next event, or to the end of the text. `closing` is the bracket that ends the list of events.
fn has_event(reader: &mut Reader<'_>, closing: Option<char>) -> Result<bool, BadLine> {
    reader.tags()?;
    match reader.peek() {
        Some('{') => Ok(true),
        None if closing.is_none() => Ok(false),
        Some(sign) if Some(sign) == closing => {
            reader.take(sign);
            reader.peek().map_or(Ok(false), |_| Err(reader.wrong("nothing after the list")))
        }
        _ => Err(reader.wrong("an operation: {:process 0, :type :invoke, ...}")),
    }
}

/// Names the first line of an operation in its error. A missing bracket or quote is noticed only much later.
fn begun_in(start: usize, mut bad: BadLine) -> BadLine {
    if bad.line != start {
        bad.found += &format!(" in the operation that begins in line {start}");
    }
    bad
}

fn may_mean_value(name: &str) -> bool {
    matches!(name, "result" | "output" | "return" | "ret" | "val" | "v")
        || name.starts_with('v') && strsim::osa_distance(name, "value") == 1
}

fn add_event<'a>(reader: &mut Reader<'a>, batch: &mut Batch<'a>) -> Result<(), BadLine> {
    let mut event = Event { line: reader.line(), ..Event::default() };
    let (mut stage, mut is_read) = (Cow::Borrowed(""), [false; 5]);
    let store = &mut batch.store;
    reader.take('{');
    while !reader.take('}') {
        let name = reader.lower_case_name()?;
        // Two events may also have lost the brackets between them.
        let mut once = |field: usize| match std::mem::replace(&mut is_read[field], true) {
            true => Err(BadLine::twice(&name, reader.line())),
            false => Ok(()),
        };
        match &*name {
            "process" => {
                once(0)?;
                event.process = reader.value_into(store, 1)?;
            }
            "type" => {
                once(1)?;
                stage = reader.lower_case_keyword()?;
            }
            "f" => {
                once(2)?;
                event.verb = reader.lower_case_keyword()?;
            }
            "key" => {
                once(3)?;
                event.key = Some(reader.value_into(store, 1)?);
            }
            "value" => {
                once(4)?;
                (event.value, event.has_value) = (reader.value_into(store, 1)?, true);
            }
            "" => return Err(reader.wrong("a name for each field")),
            "error" => event.error = reader.value_into(store, 1)?,
            "node" => event.node = reader.value_into(store, 1)?,
            "time" | "timestamp" => {
                event.time = match reader.digits() {
                    Some(time) => Stamp::Number(time.into()),
                    None => Stamp::of(reader.value(1)?),
                }
            }
            "index" => {
                let index = reader.value_into(store, 1)?;
                event.index = store.get(index).as_i64();
            }
            "final?" | "final" => event.is_final = reader.value(1)? == true,
            _ if is_token_name(&name) => {
                event.token = store.add(&json!({ name: reader.value(1)? }));
            }
            _ => {
                let value = reader.value_into(store, 1)?;
                if may_mean_value(&name) {
                    event.result = value;
                }
                batch.skipped.fields.add(&name);
            }
        }
        reader.tags()?;
    }
    event.stage = Stage::named(&stage).ok_or_else(|| BadLine {
        line: event.line,
        found: format!("an operation with the :type `{stage}`"),
        expected: Stage::EXPECTED,
    })?;
    batch.events.push(event);
    Ok(())
}
