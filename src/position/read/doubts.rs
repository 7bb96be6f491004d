//! Finds the lines that may have been taken for the wrong thing.
//!
//! `Observer: 1` and `Sheet: 4` have the same form, so no rule can tell the node from the title. But a node too many or too
//! few changes the majority. So each such line gets a note, and [`choices`](super::choices) also tries its other reading.

use super::choices::Doubt;
use super::lines::{Line, TAB};
use super::name::{Grammar, Row, Style};
use super::opening::{has_node_word, has_row_of_numbers, is_caption};
use super::signs;
use super::table::{LINES_MAX, Table};
use super::words::{
    NOTHING, OTHER_STATE, TITLE, counts_up, first_word, has_digit, is_number, words,
};
use crate::base::words::joined;
use crate::position::limits::{NAME_MAX, NODES_MIN, quoted};

/// Notes the doubtful lines of a table, and makes the other choice for those whose numbers are in `flips`.
pub(super) fn settle(table: &mut Table, grammar: &Grammar, flips: &[usize]) {
    // Each doubtful row, with its place among the nodes if it is one.
    let mut found: Vec<(Row, Option<usize>)> = Vec::new();
    for at in outside_series(&table.rows) {
        let row = &table.rows[at];
        let (name, line) = (quoted(name_of(row)), row.line);
        let note =
            format!("{name} counts as a node (line {line}). If it is a title, begin it with “# ”.");
        table.notes.push(note);
        found.extend((!is_plain_node(row)).then(|| (row.clone(), Some(at))));
    }
    if may_begin_with_indexes(table) {
        found.push((table.rows[0].clone(), Some(0)));
    }
    for line in &table.left_out {
        if let Some(row) = with_cells(line, &table.rows, grammar) {
            let (name, line) = (quoted(&row.name), row.line);
            table.notes.push(format!(
                "{name} does not count as a node (line {line}). If it is one, name it like the others."
            ));
            found.extend((!is_plain_title(&row, table)).then_some((row, None)));
        }
        if ends_in_data(&line.text, grammar) {
            table.unread_data.push((line.number, line.text.trim().to_owned()));
        }
    }
    found.truncate(LINES_MAX);
    found.sort_by_key(|(row, _)| row.line);
    table.doubts = Vec::from_iter(found.iter().map(|(row, place)| Doubt {
        line: row.line,
        name: name_of(row).to_owned(),
        is_node: place.is_some(),
    }));
    // From the end, so that the places of the other rows stay.
    for (row, place) in flips.iter().rev().map(|at| found[*at].clone()) {
        match place {
            Some(place) => drop(table.rows.remove(place)),
            None => {
                let row = with_valid_name(row);
                if row.line < table.rows.first().map_or(0, |first| first.line) {
                    table.header.take_if(|header| header.ends_with(row.body.as_str()));
                    table.later_indexes.take_if(|(line, _)| *line == row.line);
                }
                table.rows.insert(table.rows.partition_point(|it| it.line <= row.line), row);
            }
        }
    }
}

fn name_of(row: &Row) -> &str {
    if row.name.is_empty() { row.body.trim() } else { &row.name }
}

/// A name such as `Ada & Co` must not hide that a row of several cells can be a node. Before one number, it is a sentence.
fn with_valid_name(row: Row) -> Row {
    if signs::items(&row.body).len() < 2 {
        return row;
    }
    let name = String::from_iter(joined(words(&row.name), " ").chars().take(NAME_MAX));
    Row { name: name.trim_end().to_owned(), ..row }
}

/// Whether a row outside the series shows that it is a node: `Leader: 1 1 2`, or `Chief: [1]` as earlier releases wrote it.
fn is_plain_node(row: &Row) -> bool {
    let body = row.body.trim();
    let in_brackets = body.strip_prefix('[').and_then(|it| it.strip_suffix(']'));
    in_brackets.is_some_and(is_number) || has_node_word(row) && !is_number(body)
}

/// Whether a line that parses as a node is clearly a title. Examples:
///
/// - `Next term: 4`, and `Servers: 3` beside three nodes;
/// - `Week 3` above nodes that all have a colon or cells;
/// - `Given:` above the nodes, or above other words.
fn is_plain_title(row: &Row, table: &Table) -> bool {
    let is_above = row.line <= table.rows[0].line;
    let is_true = row.body.trim().parse() == Ok(table.rows.len());
    let names_state = words(&row.name).chain(words(&row.body)).any(|it| OTHER_STATE.has(it));
    let is_unlike = row.style == Style::Bare && table.rows.iter().all(|it| it.style != Style::Bare);
    let is_heading = table.left_out.iter().any(|it| it.number > row.line);
    is_caption(row) && (is_true || names_state)
        || is_above && is_unlike && is_number(row.body.trim())
        || row.is_blank() && (is_above || is_unlike || is_heading)
}

/// Whether the first of some logs without names is `1 2 3`, and long enough to number their columns.
pub(super) fn may_begin_with_indexes(table: &Table) -> bool {
    let length = |row: &Row| signs::items(&row.body).len();
    let first = signs::items(&table.rows[0].body).into_iter().map(|it| it.parse().ok());
    let first: Vec<u32> = first.collect::<Option<_>>().unwrap_or_default();
    first.len() > 2
        && first[0] == 1
        && counts_up(&first)
        && table.rows.iter().all(|row| row.style == Style::Unnamed && length(row) <= first.len())
        && !table.header.as_deref().is_some_and(has_row_of_numbers)
        && !table.is_declared
}

/// Whether a line ends in a log, a vote or a version. A question may quote one, and `1 2 3` numbers the columns.
fn ends_in_data(text: &str, grammar: &Grammar) -> bool {
    let text = text.trim().trim_end_matches('.');
    let is_data = |end: &str| {
        let numbers: Option<Vec<u32>> = words(end).map(|it| it.parse().ok()).collect();
        let is_log = has_row_of_numbers(end) && !numbers.is_some_and(|it| counts_up(&it));
        (is_log || end.contains(['@', '{'])) && (grammar.check)(end).is_ok()
    };
    let mut cuts = text.rmatch_indices([':', '=', TAB, ' ']).take(LINES_MAX);
    !text.ends_with('?') && cuts.any(|(at, _)| is_data(text[at + 1..].trim()))
}

/// If most rows are one series, or three are, returns the place of each row outside it.
fn outside_series(rows: &[Row]) -> Vec<usize> {
    let patterns = Vec::from_iter(rows.iter().filter_map(|it| pattern_of(&it.name)));
    // A letter needs a neighbour: `N` and `(a)` are not among A, B and C.
    let fits = |(pattern, letter): &&(String, u32)| {
        *letter == 0 || patterns.iter().any(|it| it.0 == *pattern && it.1.abs_diff(*letter) == 1)
    };
    let is_inside = |row: &Row| {
        let Some(own) = pattern_of(&row.name).filter(|it| fits(&it)) else { return false };
        let size = patterns.iter().filter(fits).filter(|it| it.0 == own.0).count();
        size >= NODES_MIN || size * 2 > rows.len()
    };
    let (inside, outside): (Vec<_>, _) = (0..rows.len()).partition(|at| is_inside(&rows[*at]));
    if inside.is_empty() { Vec::new() } else { outside }
}

/// A name without what counts in it: `s*` for `S12`, or `server ?` for `Server B`. With it comes the code of that letter, or 0.
fn pattern_of(name: &str) -> Option<(String, u32)> {
    let is_digit = |it: char| it.is_ascii_digit();
    let (start, id, end) = match name.rfind(is_digit) {
        Some(at) => (name[..at].trim_end_matches(is_digit), None, &name[at + 1..]),
        None if name.is_empty() => return Some((String::new(), 0)),
        None => {
            let letter: char = words(name).next_back()?.parse().ok()?;
            let (start, end) = name.rsplit_once(letter)?;
            (start, Some(letter), end)
        }
    };
    let pattern = format!("{start}{}{end}", if id.is_some() { '?' } else { '*' });
    Some((pattern.trim_end_matches('\'').to_lowercase(), id.map_or(0, u32::from)))
}

/// Reads a line that is left out as a row, if it ends in the cells of one.
fn with_cells(line: &Line, rows: &[Row], grammar: &Grammar) -> Option<Row> {
    let text = line.text.trim_start();
    let has_style = |style| rows.iter().any(|it| it.style == style);
    // `Figure 7` is like a row only beside `S1 1 2`.
    let is_bare_name = |name: &str| match has_style(Style::Bare) {
        true => name.chars().count() <= NAME_MAX,
        false => first_word(name).1.is_empty() && !TITLE.has(name) && !has_style(Style::Unnamed),
    };
    let are_cells = |body: &str| {
        // `Observer:` has an empty log, and `Logs:` is a heading.
        let is_empty =
            body.is_empty() && words(text).count() == 1 && !words(text).any(|it| TITLE.has(it));
        let has_state = has_digit(body) || NOTHING.has(body) || body == "?" || is_empty;
        has_state && (grammar.check)(body).is_ok()
    };
    let mut cuts = text.match_indices([':', '=', TAB, ',', ';', ' ']).take(LINES_MAX);
    let (end, sign) = cuts.find(|&(at, sign)| {
        at > 0 && (sign != " " || is_bare_name(&text[..at])) && are_cells(text[at + 1..].trim())
    })?;
    let style = match sign {
        ":" | "=" => Style::Marked,
        " " => Style::Bare,
        _ => Style::Cell,
    };
    Some(Row::named(line.number, &text[..end], style, &text[end + 1..]))
}
