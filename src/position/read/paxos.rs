//! Reads the promises and votes of Paxos.

use super::choices::{Attempt, Read};
use super::events;
use super::lines::{Line, lines};
use super::name::{Grammar, Row, Style};
use super::opening::Mode;
use super::series::read_or_find;
use super::signs::{self, SEPARATORS};
use super::table::{Table, shown};
use super::words::{DOWN, INDEX, NODE, NOTHING, TITLE, Vocabulary, first_word, words};
use crate::base::words::joined;
use crate::position::error::PositionError;
use crate::position::limits::quoted;
use crate::position::paxos::{Acceptor, Ballot, Position, Promise, Vote};
use std::str::FromStr;

const GRAMMAR: Grammar = Grammar {
    starts_body: |text| {
        let (word, rest) = first_word(text);
        NOTHING.has(word) || Field::named(word).is_some() || rest.trim_start().starts_with('@')
    },
    is_key: |word| Field::named(word).is_some(),
    check: |body| {
        acceptor(body, &[]).map(drop).or_else(|it| is_columns(body).then_some(()).ok_or(it))
    },
    example: "S1: 3 A@2",
};

/// A part of an acceptor's state that a text can label.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Field {
    Promise,
    /// The vote's ballot, or the whole vote.
    Vote,
    Value,
}

/// The labels of papers and lectures, without their underscores and spaces.
const LABELS: [(Field, Vocabulary); 3] = [
    (
        Field::Promise,
        Vocabulary(
            "promise promised prepare prepared promisedballot minproposal np nh maxbal nextbal rnd ballotnum",
        ),
    ),
    (
        Field::Vote,
        Vocabulary(
            "vote voted lastvote accepted acceptedballot acceptedproposal na maxvbal prevbal vrnd acceptnum",
        ),
    ),
    (Field::Value, Vocabulary("value acceptedvalue va maxval prevdec vval acceptval")),
];

/// Words of a label that only say that it is about a ballot.
const FILLERS: Vocabulary = Vocabulary("highest max last latest ballot proposal round number no n");

impl Field {
    fn named(label: &str) -> Option<Field> {
        let label = label.split(['(', ':']).next()?;
        LABELS.iter().find(|(_, labels)| labels.has_label(label)).map(|(field, _)| *field)
    }

    /// A column's label may have more words, as “highest ballot promised” does.
    fn of_column(label: &str) -> Option<Field> {
        let rest = words(label.split('(').next()?).filter(|word| !FILLERS.has(word));
        Field::named(label).or_else(|| Field::named(&String::from_iter(rest)))
    }
}

/// Returns the position, and notes on what was left out or assumed.
pub(in crate::position) fn read(text: &str) -> Result<Read<Position>, PositionError> {
    let lines = lines(text, Some(";"))?;
    let grammar = if events::are_in(&lines) { &events::GRAMMAR } else { &GRAMMAR };
    read_or_find(&lines, grammar, read_lines)
}

fn read_lines(lines: &[Line], attempt: Attempt<'_>) -> Result<(Position, Table), PositionError> {
    if events::are_in(lines) {
        return events::read(lines, attempt);
    }
    let mut table = Table::read(lines, &GRAMMAR, attempt)?;
    table.refuse_later_indexes()?;
    let columns = columns_of(&table)?;
    if let Some(header) = table
        .header
        .as_deref()
        .filter(|_| columns.len() > 1 && !table.columns().is_empty())
        .map(shown)
    {
        for note in table.notes.iter_mut().filter(|note| note.contains(&header)) {
            *note = note.replacen("Not read", "Taken as the labels of the columns", 1);
        }
    }
    let mut acceptors = table.map(|row| match words(&row.remark).any(|word| DOWN.has(word)) {
        true => Err(NEVER_DOWN.to_owned()),
        false => acceptor(&with_labels(row, &columns), &columns),
    })?;
    open_promises(&mut acceptors, &mut table);
    table.note_remarks();
    let position = Position::named(table.names(), acceptors).map_err(|it| table.locate(it))?;
    Ok((position, table))
}

impl FromStr for Position {
    type Err = PositionError;

    fn from_str(text: &str) -> Result<Position, PositionError> {
        Ok(read(text)?.position)
    }
}

/// If a vote stands without its promise, a lone `-` says nothing about a promise either.
fn open_promises(acceptors: &mut [Acceptor], table: &mut Table) {
    let open = promise_of(&["?"], None).unwrap_or_default();
    let is_lone = |row: &Row, it: &Acceptor| it.promise == open && !row.body.contains('?');
    let has_lone = table.rows.iter().zip(&*acceptors).any(|(row, it)| is_lone(row, it));
    for (row, acceptor) in table.rows.iter().zip(acceptors) {
        if is_lone(row, acceptor) || has_lone && acceptor.promise.is_none() {
            acceptor.promise = open;
            table.notes.push(format!("Line {} has no promise, so it is taken as “?”.", row.line));
        }
    }
    // Several acceptors can share a line.
    table.notes.dedup();
}

const NEVER_DOWN: &str =
    "A position of Paxos does not say who is down. Its answers cover every quorum.";

/// The labels of the header, in their order. An unknown one is refused only above bare numbers that could be misread.
fn columns_of(table: &Table) -> Result<Vec<Field>, PositionError> {
    let header = table.header.as_deref().unwrap_or_default();
    let has_cells = header.contains(SEPARATORS);
    let cells = header.split(|it| SEPARATORS.contains(&it) || it == ' ' && !has_cells);
    let cells: Vec<&str> = cells.map(str::trim).filter(|cell| !cell.is_empty()).collect();
    let columns: Vec<Field> = cells.iter().filter_map(|cell| Field::of_column(cell)).collect();
    let is_for_names = |cell: &str| words(cell).all(|word| NODE.has(word) || INDEX.has(word));
    let mut unknown = cells.iter().filter(|it| Field::of_column(it).is_none() && !is_for_names(it));
    let labels = cells.iter().filter(|it| !is_for_names(it)).count();
    // In `2 A 3`, either number can be the promise.
    let is_ambiguous = |row: &&Row| {
        let is_marked = row.body.contains(['@', '=', '(', '<', '[']);
        labels == 3 && !TITLE.has(cells[0]) && !is_marked && signs::items(&row.body).len() == 3
    };
    // Beside votes such as `A@2`, one column of numbers has the promises, in any language. But if we know the votes' label,
    // we know the language, and `age` is no promise.
    let own = table.columns();
    let bare = own.iter().filter(|(_, cells)| cells.iter().any(|it| it.parse::<Ballot>().is_ok()));
    let is_promise = |label: &str| {
        let is_hint = |word: &str| FILLERS.has(word) || word.to_lowercase().starts_with("prom");
        own.len() > 1
            && bare.clone().count() == 1
            && (columns.is_empty() || words(label).any(is_hint))
    };
    let column =
        bare.clone().map(|it| &it.0).find(|it| Field::of_column(it).is_none() && !is_promise(it));
    // `3 A@2` and `promised=3` in one column say themselves what they are, and so what a `3` below them is.
    let is_plain = |row: &Row| {
        signs::items(&row.body).len() != 1 && (own.len() == 1 || row.body.contains('='))
    };
    let column = column.filter(|_| table.mode == Mode::Strict || !table.rows.iter().any(is_plain));
    let unknown = unknown.next().zip(table.rows.iter().find(is_ambiguous));
    if let Some((label, row)) = unknown.or(column.zip(table.rows.first())) {
        let cause = format!(
            "The label {} is not known. Call the columns “promised”, “accepted” and “value”.",
            quoted(label)
        );
        return Err(PositionError::at_line(row.line, cause));
    }
    let is_title = !has_cells && cells.iter().skip(1).any(|cell| Field::of_column(cell).is_none());
    Ok(if is_title { Vec::new() } else { columns })
}

/// A row's body. If it has a cell for each column, and some are empty, each gets its label.
fn with_labels(row: &Row, columns: &[Field]) -> String {
    let cells: Vec<&str> = row.body.split(SEPARATORS).map(str::trim).collect();
    let has_gap = cells.len() > 1 && cells.contains(&"");
    if row.style == Style::Marked || cells.len() != columns.len() || !has_gap {
        return row.body.clone();
    }
    let label = |field: &Field| first_word(LABELS[*field as usize].1.0).0;
    joined(columns.iter().zip(cells).map(|(field, cell)| format!("{}={cell}", label(field))), ",")
}

/// Whether a body has three cells, which only a header can explain.
fn is_columns(body: &str) -> bool {
    let cells: Vec<&str> = body.split(SEPARATORS).filter(|it| !it.trim().is_empty()).collect();
    cells.len() <= 3 && cells.iter().any(|cell| cell.trim().parse::<Ballot>().is_ok())
}

/// Reads one line. `columns` has the labels of the header, in their order.
fn acceptor(body: &str, columns: &[Field]) -> Result<Acceptor, String> {
    signs::check(body, GRAMMAR.is_key)?;
    let spaced = body.replace('@', " @ ");
    let items = signs::items(&spaced);
    let is_value = |at: usize| items.get(at + 1) == Some(&"@");
    if items.last().is_some_and(|last| DOWN.has(last)) {
        return Err(NEVER_DOWN.to_owned());
    }
    let label_at = |at: usize| Field::named(items[at]).filter(|_| !is_value(at));
    let labelled: Vec<(usize, Field)> =
        (0..items.len()).filter_map(|at| Some((at, label_at(at)?))).collect();
    if labelled.len() == items.len() && body.matches('=').count() < items.len() {
        return Err("This line has labels, but no values. A header is the first line.".to_owned());
    }
    let mut fields: [&[&str]; 3] = [&[]; 3];
    if labelled.first().is_some_and(|(at, _)| *at == 0) {
        let ends = labelled.iter().skip(1).map(|(at, _)| *at).chain([items.len()]);
        for ((start, field), end) in labelled.iter().zip(ends) {
            if !std::mem::replace(&mut fields[*field as usize], &items[start + 1..end]).is_empty() {
                return Err(format!("{} is there twice.", quoted(items[*start])));
            }
        }
    } else if columns.len() == 3 && items.len() == 3 && !items.contains(&"@") {
        for (field, item) in columns.iter().zip(items.chunks(1)) {
            fields[*field as usize] = item;
        }
    } else if body.trim_start().starts_with(['(', '<', '['])
        && matches!(vote_of(&items, &[]), Ok(Some(_)))
    {
        fields = [&[], &items, &[]];
    } else if columns.first() == Some(&Field::Vote) && columns.contains(&Field::Promise) {
        let (vote, promise) = items.split_at(items.len().saturating_sub(1));
        fields = [promise, vote, &[]];
    } else {
        let (promise, vote) = items.split_at(usize::from(!items.is_empty() && !is_value(0)));
        fields = [promise, vote, &[]];
    }
    let [promise, ballot, value] = fields;
    let vote = vote_of(ballot, value)?;
    Ok(Acceptor { promise: promise_of(promise, vote.as_ref())?, vote })
}

fn promise_of(items: &[&str], vote: Option<&Vote>) -> Result<Option<Promise>, String> {
    match (items, vote) {
        ([], Some(_)) => promise_of(&["?"], vote),
        ([], None) => Ok(None),
        ([item], _) if NOTHING.has(item) => Ok(None),
        ([item], _) => Promise::try_from((*item).to_owned()).map(Some),
        _ => Err(format!("{} is not a promise, such as 3, 2.1 or ?.", quoted(&items.join(" ")))),
    }
}

/// Reads `A@2`, or a ballot and a value in either order. `value` has items if a label has set the value apart.
fn vote_of(items: &[&str], value: &[&str]) -> Result<Option<Vote>, String> {
    let vote = |value: &str, ballot: &str| {
        Ok(Some(Vote { value: value.to_owned(), ballot: ballot.parse()? }))
    };
    let is_ballot = |item: &str| item.parse::<Ballot>().is_ok();
    let is_value = |item: &str| !is_ballot(item) && !NOTHING.has(item);
    match (items, value) {
        _ if items.iter().chain(value).all(|item| NOTHING.has(item)) => Ok(None),
        // Lectures write "no vote" as ballot 0 without a value.
        (["0" | "-1"], [none]) | (["0" | "-1", none], []) if NOTHING.has(none) => Ok(None),
        ([value, "@", ballot], []) => vote(value, ballot),
        ([ballot], [value]) if !NOTHING.has(value) => vote(value, ballot),
        ([ballot, value], []) | ([value, ballot], []) if is_ballot(ballot) && is_value(value) => {
            vote(value, ballot)
        }
        ([first, second], []) if is_ballot(first) && is_ballot(second) => Err(format!(
            "{} is not a vote, because either number may be the value. Write “7@2” for the value 7 in ballot 2.",
            quoted(&items.join(" "))
        )),
        _ => {
            let found = quoted(&[items, value].concat().join(" ").replace(" @ ", "@"));
            Err(format!(
                "{found} is not a vote. Write “3 A@2” for promise 3 and a vote for A in ballot 2."
            ))
        }
    }
}
