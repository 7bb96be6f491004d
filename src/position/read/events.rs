//! Reads what each acceptor of Paxos has done, as in `p3 a3X p5`.

use super::choices::Attempt;
use super::lines::{Kind, Line};
use super::name::{Grammar, Row, Style};
use super::signs;
use super::table::Table;
use super::words::{NOTHING, TITLE, Vocabulary, first_word, words};
use crate::position::error::PositionError;
use crate::position::limits::quoted;
use crate::position::paxos::{Event, Position, Vote};

pub(super) const GRAMMAR: Grammar = Grammar {
    // `P1`, `a` and `a1:` are names.
    starts_body: |text| {
        let (word, rest) = first_word(text);
        let is_event = word.starts_with(char::is_lowercase)
            && kind_of(word).is_some()
            && (word.len() > 1 || rest.starts_with('('));
        NOTHING.has(word) || is_event && !rest.trim_start().starts_with([':', '='])
    },
    is_key: |_| false,
    check: |body| events(body).map(drop),
    example: "S1: p3 a3X p5",
};

const PROMISE: Vocabulary = Vocabulary("p prepare");
const VOTE: Vocabulary = Vocabulary("a accept");
/// An acceptor keeps its promise and its vote on its disk, so these change nothing.
const RESTART: Vocabulary = Vocabulary("crash crashes reboot reboots restart restarts");

/// Whether a text has events, and not the last states. One word without a name is a name.
pub(super) fn are_in(lines: &[Line]) -> bool {
    lines.iter().filter(|line| line.kind == Kind::Text).any(|line| {
        let row = Row::split(line.number, &line.text, &GRAMMAR, &[]);
        let least = if row.style == Style::Unnamed { 2 } else { 1 };
        !TITLE.has(&row.name) && events(&row.body).is_ok_and(|events| events.len() >= least)
    })
}

/// Returns the position, and notes on what was left out or assumed.
pub(super) fn read(
    lines: &[Line],
    attempt: Attempt<'_>,
) -> Result<(Position, Table), PositionError> {
    let mut table = Table::read(lines, &GRAMMAR, attempt)?;
    table.refuse_later_indexes()?;
    let events = table.map(|row| events(&row.body))?;
    let note = "Each “p” is taken as a promise, and each “a” as a vote. Leave out a message that \
        an acceptor has rejected. Only the order within a line counts.";
    table.notes.push(note.to_owned());
    for row in &table.rows {
        if let Some(word) = words(&row.body).find(|word| RESTART.has(word)) {
            let (line, word) = (row.line, quoted(word));
            table.notes.push(format!("Line {line}: {word} is left out. The disk stays."));
        }
    }
    table.note_remarks();
    let position = Position::of_events(table.names(), events).map_err(|it| table.locate(it))?;
    Ok((position, table))
}

/// If a word begins an event, returns whether that is a vote, and the rest of the word.
fn kind_of(word: &str) -> Option<(bool, &str)> {
    let (kind, rest) =
        word.split_at(word.find(|it: char| it.is_ascii_digit()).unwrap_or(word.len()));
    (PROMISE.has(kind) || VOTE.has(kind)).then(|| (VOTE.has(kind), rest))
}

/// Reads `p3 a3X`, `p3 a3=X` or `prepare(3) accept(3, X)`.
fn events(body: &str) -> Result<Vec<Event>, String> {
    signs::check(body, GRAMMAR.is_key)?;
    // `p=3 a=(2, X)` is a state.
    let before = |(at, _): (usize, &str)| words(&body[..at]).next_back();
    let mut labels = body.match_indices([':', '=']).filter_map(before);
    if let Some(label) = labels.find(|word| PROMISE.has(word) || VOTE.has(word)) {
        return Err(format!("{} is no label. Write the events as in “p3 a3X”.", quoted(label)));
    }
    let mut items = signs::items(body).into_iter();
    let mut events = Vec::new();
    while let Some(item) = items.find(|item| !NOTHING.has(item) && !RESTART.has(item)) {
        let refusal = || {
            format!(
                "{} is not an event. Write “p3” for a promise, and “a3X” for a vote for X in ballot 3.",
                quoted(item)
            )
        };
        let (is_vote, rest) = kind_of(item).ok_or_else(refusal)?;
        let rest = if rest.is_empty() { items.next().ok_or_else(refusal)? } else { rest };
        let end = rest.find(|it: char| !it.is_ascii_digit() && it != '.').unwrap_or(rest.len());
        let ballot = rest[..end].parse().map_err(|_| refusal())?;
        // In `a3 p5` the value is missing. In `a3 A` it is A.
        let is_value = |next: &&str| kind_of(next).is_none_or(|_| next.chars().count() == 1);
        let value = match (is_vote, &rest[end..]) {
            (false, "") => None,
            (false, _) => return Err(refusal()),
            (true, "") => Some(items.next().filter(is_value).ok_or_else(refusal)?),
            (true, value) => Some(value),
        };
        events.push(match value {
            Some(value) => Event::Vote(Vote { value: value.to_owned(), ballot }),
            None => Event::Promise(ballot),
        });
    }
    Ok(events)
}
