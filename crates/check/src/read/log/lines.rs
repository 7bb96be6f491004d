//! Parses the lines of a log, such as `INFO jepsen.util - 3 :invoke :cas [1 2]`.

use super::blocks::{Block, split};
use super::clock::Stamp;
use super::event::{Batch, Event, OnBatch, Stage, may_be_client};
use crate::read::bad_line::{BadLine, Expected};
use crate::read::compact::{Slot, Store};
use crate::read::dates::Date;
use crate::read::edn::Reader;
use crate::read::encoding::{ONE_ENCODING, hides_words};
use crate::read::recognise::is_known;
use crate::search::parallel::in_order;
use std::borrow::Cow;

/// The operations whose `:ok` has a result.
const WITH_RESULT: [&str; 7] =
    [":read", ":get", ":dequeue", ":drain", ":generate", ":echo", ":txn"];

pub(super) const LACKS_RESULT: Expected =
    "an operation with its argument or a result, which may be nil";

const EVENT: Expected =
    "one event in a line, such as `3 :invoke :write 1`, whose process is a number or a keyword";

/// Adds a line with its number to a batch.
type AddLine = for<'a> fn(&'a str, usize, &mut Batch<'a>) -> Result<(), BadLine>;

pub(super) fn parse(
    text: &str,
    block_bytes: usize,
    add: AddLine,
    take: OnBatch<'_>,
) -> Result<(), BadLine> {
    let next_line = |bytes: &[u8], from| Some(from + memchr::memchr(b'\n', &bytes[from..])? + 1);
    let batch = |block: &Block| {
        let mut batch = Batch::for_bytes(block.end - block.start);
        let mut lines = (block.line..).zip(text[block.start..block.end].lines());
        batch.error = lines.try_for_each(|(number, line)| add(line, number, &mut batch)).err();
        batch
    };
    in_order(&split(text, block_bytes, next_line), batch, |block, batch| take(batch, block.end))
}

pub(super) fn add_line<'a>(
    line: &'a str,
    number: usize,
    batch: &mut Batch<'a>,
) -> Result<(), BadLine> {
    match event(line, number, &mut batch.store)? {
        Some(event) => batch.events.push(event),
        None => skip(line, number, batch)?,
    }
    Ok(())
}

/// Adds a JSON object whose `message` is a line of the log.
pub(super) fn add_message(line: &str, number: usize, batch: &mut Batch<'_>) -> Result<(), BadLine> {
    if !line.trim_start().starts_with('{') {
        return skip(line, number, batch);
    }
    let fields = Reader::new(line, number).value(0)?;
    let Some(message) = fields["message"].as_str() else {
        add_suspects(line, number, batch);
        return Ok(());
    };
    let message = message.lines().next().unwrap_or_default();
    let Some(event) = event(message, number, &mut batch.store)? else {
        return skip(message, number, batch);
    };
    let time = match (event.time, fields.get("timestamp").or(fields.get("@timestamp"))) {
        (Stamp::Missing, Some(time)) => Stamp::of(time.clone()),
        (time, _) => time,
    };
    batch.events.push(Event { time, verb: Cow::Owned(event.verb.into_owned()), ..event });
    Ok(())
}

/// How often the bytes spell `:invoke` or `:ok`.
fn stages_in(bytes: &[u8]) -> usize {
    let is_stage = |rest: &[u8]| rest.starts_with(b"invoke") || rest.starts_with(b"ok");
    memchr::memchr_iter(b':', bytes).filter(|at| is_stage(&bytes[at + 1..])).count()
}

/// Reads a line of a log. Returns `None` if the line is not an event.
fn event<'a>(
    line: &'a str,
    number: usize,
    store: &mut Store,
) -> Result<Option<Event<'a>>, BadLine> {
    let wrong = |expected| bad_line(line, number, expected);
    // Each word with the offset of its end.
    let words = line.split_whitespace();
    let mut words =
        words.map(|word| (word, word.as_ptr().addr() - line.as_ptr().addr() + word.len()));
    let mut three = [("", 0); 3];
    let found = words.find_map(|word| {
        three = [three[1], three[2], word];
        let [(process, start), (stage, _), (verb, end)] = three;
        let (prefix, stage) = (&line[..start], Stage::named(stage.strip_prefix(':')?)?);
        // A transaction needs no `:f`.
        let is_unnamed = verb == "nil" && line[end..].trim_start().starts_with('[');
        let verb = if is_unnamed { ":txn" } else { verb };
        let process = match process.ends_with("nemesis") {
            true => ":nemesis",
            false if !verb.starts_with(':') => return None,
            false => client_in(process).or_else(|| keyword_in(process, prefix))?,
        };
        Some((prefix, process, stage, verb, end))
    });
    let Some((prefix, process, stage, verb, end)) = found else {
        if hides_words(line, stages_in) {
            return Err(wrong(ONE_ENCODING));
        }
        return damage(line).map_or(Ok(None), |expected| Err(wrong(expected)));
    };
    let mut event = Event {
        line: number,
        process: store.add_text(process),
        stage,
        verb: Cow::Borrowed(verb.trim_start_matches(':')),
        time: Date::in_prefix(prefix).map_or(Stamp::Missing, Stamp::Date),
        has_value: true,
        ..Event::default()
    };
    let mut rest = Reader::in_log(&line[end..], number);
    if !may_be_client(process, &event.verb) {
        event.value = rest.value_into(store, 0).unwrap_or_default();
        return Ok(Some(event));
    }
    event.value = match rest.peek() {
        // Jepsen always writes the result, so this log was cut off. Reading `nil` could change the verdict.
        None if stage == Stage::Ok && WITH_RESULT.contains(&verb) => {
            return Err(wrong(LACKS_RESULT));
        }
        None if stage == Stage::Invoke && matches!(verb, ":cas" | ":add") => {
            return Err(wrong(LACKS_RESULT));
        }
        None if has_lost_blank(verb) => return Err(wrong(EVENT)),
        // It was cut off within the name.
        None if !is_operation(verb) => return Err(wrong(LACKS_RESULT)),
        None => Slot::default(),
        Some(_) => match rest.value_into(store, 0) {
            Ok(value) => value,
            Err(_) if matches!(stage, Stage::Fail | Stage::Info) => Slot::default(),
            Err(bad) => return Err(bad),
        },
    };
    // Two threads have printed into one line. The reason of a failure may quote an event.
    // A single quote is the rest of a damaged value.
    let has_quote = || rest.rest().matches('"').count() % 2 == 1;
    if matches!(stage, Stage::Invoke | Stage::Ok)
        && !rest.rest().is_empty()
        && (has_event(rest.rest()) || has_quote())
    {
        return Err(wrong(EVENT));
    }
    event.error = store.add_text(rest.rest().trim());
    Ok(Some(event))
}

/// Whether a word is an operation that has grown together with its value, as `:read1`. No cut gives that.
fn has_lost_blank(verb: &str) -> bool {
    let name = verb[1..].split(|it: char| !it.is_alphabetic()).next().unwrap_or_default();
    !is_operation(verb) && is_operation(name.trim_end_matches("nil"))
}

fn bad_line(line: &str, number: usize, expected: Expected) -> BadLine {
    let found = format!("`{}`", line.trim().chars().take(200).collect::<String>());
    BadLine { line: number, found, expected }
}

/// Counts a line of other output. Refuses one that has an event in another form.
fn skip(line: &str, number: usize, batch: &mut Batch<'_>) -> Result<(), BadLine> {
    if is_map_of_event(line) {
        return Err(bad_line(line, number, "a file that has only such maps, or none"));
    }
    if has_event(line) {
        return Err(bad_line(line, number, EVENT));
    }
    add_suspects(line, number, batch);
    batch.skipped.skip_line(line, number);
    Ok(())
}

/// Keeps a line that may be a completion which has lost a colon, a space or a word: `3 ok read 1`, `3:ok :read 1`, `3 :read 1`.
/// It may as well be other output, so it is refused only if the process 3 has a call that never ends.
fn add_suspects(line: &str, number: usize, batch: &mut Batch<'_>) {
    if !line.contains("ok")
        && !line.contains("fail")
        && !line.contains(" :")
        && !line.contains("\t:")
    {
        return;
    }
    let plain = line.replace("\\t", " ");
    // Jepsen's analysis prints maps.
    let plain = plain.split("{:").next().unwrap_or_default();
    let class = |byte: &u8| (byte.is_ascii_digit(), byte.is_ascii_alphabetic());
    let words = plain.as_bytes().chunk_by(|one, next| class(one) == class(next));
    let words = Vec::from_iter(words.filter_map(|word| str::from_utf8(word).ok()));
    for (at, process) in
        words.iter().enumerate().filter(|(_, it)| it.starts_with(char::is_alphanumeric))
    {
        let after = &words[at + 1..];
        let mut names = after.iter().filter(|it| it.starts_with(char::is_alphanumeric));
        let first = names.next().copied().unwrap_or_default();
        let is_keyword = after.first().is_some_and(|it| it.trim_start() == ":" && it.len() > 1);
        let is_completion = match first.strip_prefix("ok").or(first.strip_prefix("fail")) {
            Some("") => is_keyword || names.next().is_some_and(|verb| is_operation(verb)),
            Some(verb) => is_operation(verb),
            None => is_keyword && is_operation(first),
        };
        if is_completion {
            batch.skipped.suspects.push(((*process).to_owned(), bad_line(line, number, EVENT)));
        }
    }
}

fn is_operation(word: &str) -> bool {
    let verb = word.trim_start_matches(':').to_ascii_lowercase();
    verb == "txn" || is_known(&verb)
}

/// Whether a text has the words of an event, as in `ada :invoke :write 1`, `3 :okk :read 5` or `3 invoke read`. Words within
/// brackets do not count, because Jepsen's analysis prints maps.
pub(crate) fn has_event(text: &str) -> bool {
    let (mut before, mut word, mut depth) = ("", "", 0);
    let words = text.split(|sign: char| sign == ',' || sign.is_whitespace());
    words.filter(|word| !word.is_empty()).chain([""]).any(|next| {
        let is_near = |stage: &str| strsim::osa_distance(&word.to_ascii_lowercase(), stage) <= 1;
        let has_number = || before.parse::<u64>().is_ok();
        let is_event = match word {
            _ if depth > 0 || before == ":type" => false,
            ":invoke" | ":ok" if next.is_empty() => has_number(),
            ":invoke" => next.starts_with(':') || is_operation(next),
            ":ok" | ":fail" => is_operation(next) && (next.starts_with(':') || has_number()),
            // Without any colon, `3 ok read` may be other output.
            _ if !has_number() || !is_operation(next) => false,
            _ if word.starts_with(':') || next.starts_with(':') => {
                [":invoke", ":ok", ":fail"].into_iter().any(is_near)
            }
            _ => word.eq_ignore_ascii_case("invoke"),
        };
        depth += next.matches(['{', '[']).count() as isize;
        depth -= next.matches(['}', ']']).count() as isize;
        (before, word) = (word, next);
        is_event
    })
}

/// Whether a line is an event of `history.edn`, or an operation of JSON Lines. Jepsen's analysis indents the events that it quotes.
fn is_map_of_event(line: &str) -> bool {
    if !line.starts_with(['{', '#']) {
        return false;
    }
    let names = Reader::new(line, 1).first_names();
    let has_all = |all: [&str; 3]| all.iter().all(|name| names.iter().any(|it| it == name));
    has_all(["process", "type", "value"]) || has_all(["process", "op", "call"])
}

/// The keyword that names a process, if a word ends with one. `prefix` is the line up to the end of the word. Within a
/// map or a list, a keyword names no process.
fn keyword_in<'a>(word: &'a str, prefix: &str) -> Option<&'a str> {
    let keyword = word.rsplit([']', ')', '}', '|', '>', '=']).next()?;
    let is_outside = prefix.matches(['{', '[']).count() == prefix.matches(['}', ']']).count();
    (keyword.starts_with(':') && keyword != ":type" && !is_stage(keyword) && is_outside)
        .then_some(keyword)
}

fn is_stage(word: &str) -> bool {
    word.strip_prefix(':').and_then(Stage::named).is_some()
}

/// The client number in a word. A log prefix may end without a space, as in `[main]3`.
fn client_in(word: &str) -> Option<&str> {
    let number = word.rsplit([':', ']', ')', '}', '|', '>', '=']).next()?;
    number.parse::<u64>().is_ok().then_some(number)
}

/// The error for a line that is clearly a damaged event. Skipping it could change the verdict.
fn damage(line: &str) -> Option<Expected> {
    let is_logger = |word: &str| word.contains("jepsen.util") || word.contains("jepsen.print");
    let logger = line.split_whitespace().position(is_logger);
    let message = line.split_whitespace().skip(logger.map_or(0, |at| at + 1));
    let mut message = message.skip_while(|word| *word == "-");
    let (client, stage) = (message.next()?, message.next()?);
    // Jepsen's analysis prints maps, whose lines are indented.
    if line.starts_with(' ') && logger.is_none() || client.contains(':') {
        return None;
    }
    match (client_in(client), is_stage(stage)) {
        (Some(_), true) => Some("client :kind :operation argument"),
        (Some(_), false) if stage.starts_with(':') => Some(Stage::EXPECTED),
        (None, true) if message.next()?.starts_with(':') => Some("a client's number"),
        _ => None,
    }
}
