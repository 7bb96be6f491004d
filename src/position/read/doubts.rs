//! Notes on lines that may have been taken for the wrong thing. They change no reading.
//!
//! `Observer: 1` and `Sheet: 4` have the same form, so no rule can tell the node from the title. But a node too many or too
//! few changes the majority, so the user must hear of the choice.

use super::lines::{Line, TAB};
use super::name::{Grammar, Row, Style};
use super::table::LINES_MAX;
use super::words::{NOTHING, TITLE, first_word, has_digit, words};
use crate::position::limits::{NAME_MAX, NODES_MIN, quoted};

/// If most rows are one series, or three are, returns a note for each row outside it.
pub(super) fn outside_series(rows: &[Row]) -> Vec<String> {
    let patterns = Vec::from_iter(rows.iter().filter_map(|it| pattern_of(&it.name)));
    // A letter needs a neighbour: `N` and `(a)` are not among A, B and C.
    let fits = |(pattern, letter): &&(String, u32)| {
        *letter == 0 || patterns.iter().any(|it| it.0 == *pattern && it.1.abs_diff(*letter) == 1)
    };
    let is_inside = |row: &&Row| {
        let Some(own) = pattern_of(&row.name).filter(|it| fits(&it)) else { return false };
        let size = patterns.iter().filter(fits).filter(|it| it.0 == own.0).count();
        size >= NODES_MIN || size * 2 > rows.len()
    };
    let note = |row: &Row| {
        let name = quoted(if row.name.is_empty() { row.body.trim() } else { &row.name });
        format!(
            "{name} counts as a node (line {}). If it is a title, begin it with “# ”.",
            row.line
        )
    };
    let (inside, outside): (Vec<_>, Vec<_>) = rows.iter().partition(is_inside);
    outside.into_iter().filter(|_| !inside.is_empty()).map(note).collect()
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

/// Returns a note if a line that is left out ends in the cells of a row.
pub(super) fn with_cells(line: &Line, rows: &[Row], grammar: &Grammar) -> Option<String> {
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
    let (end, _) = cuts.find(|&(at, sign)| {
        at > 0 && (sign != " " || is_bare_name(&text[..at])) && are_cells(text[at + 1..].trim())
    })?;
    let (name, line) = (quoted(text[..end].trim()), line.number);
    Some(format!(
        "{name} does not count as a node (line {line}). If it is one, name it like the others."
    ))
}
