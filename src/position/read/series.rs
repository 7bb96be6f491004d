//! Finds the nodes in a text that is not one line for each node.
//!
//! People paste a whole question: `The logs are S1: 1 2, S2: 1 and S3: 1. Who can win?` Three or more names of one series
//! show where the nodes are. Each gets a line of its own, the words around them become [`Kind::Unread`], and the usual reader
//! tries again. So its checks still apply, and a text that it reads at once keeps its meaning.
//!
//! A node must never be left out, because that changes the majority. So words that may be data are not dropped. The reader
//! gets them if it can read them, as `Leader: 1` beside F1 to F4. Otherwise the text is refused.

use super::choices::{Attempt, Read, read_all};
use super::lines::{Kind, Line, TAB};
use super::name::{Grammar, Row, Style};
use super::opening::{
    Mode, has_node_word, has_row_of_numbers, is_caption, is_prose, title_or_node,
};
use super::signs::{CLOSING, OPENING};
use super::table::{LINES_MAX, Table};
use super::words::{DOWN, NODE, ROLE, Vocabulary, first_word, has_digit, is_number, words};
use crate::position::error::PositionError;
use crate::position::limits::NODES_MIN;
use std::cmp::Ordering;

/// Reads the lines as they are, or else the nodes that stand among other words, or else the lines leniently. The order must
/// stay, because a text can pass several attempts with different nodes.
pub(super) fn read_or_find<P: Clone>(
    lines: &[Line],
    grammar: &Grammar,
    read: impl Fn(&[Line], Attempt<'_>) -> Result<(P, Table), PositionError>,
) -> Result<Read<P>, PositionError> {
    let read = |lines: &[Line], mode| read_all(mode, |attempt| read(lines, attempt));
    if let Ok(found) = read(lines, Mode::Strict) {
        return Ok(found);
    }
    let pieces = rearranged(lines, grammar);
    if let Some(found) = pieces.as_ref().ok().and_then(|it| read(it, Mode::Strict).ok()) {
        return Ok(found);
    }
    // The first cause counts, unless the search has got past it, or has had to take a line apart.
    read(lines, Mode::Lenient).map_err(|first| {
        let has_read_rows = pieces.is_ok();
        let Err(later) = pieces.and_then(|it| read(&it, Mode::Lenient)) else { return first };
        let series = series(lines);
        let members = |error: &PositionError| {
            let is_there = |it: &&(usize, Member)| Some(lines[it.0].number) == error.line;
            Vec::from_iter(series.iter().filter(is_there).map(|it| it.1.start))
        };
        let is_mixed = |error| members(error).iter().any(|start| *start > 0);
        let is_past = match later.line.cmp(&first.line) {
            Ordering::Less => has_read_rows || is_mixed(&later),
            Ordering::Equal => false,
            Ordering::Greater => has_read_rows || members(&first).is_empty(),
        };
        if is_past || is_mixed(&first) { later } else { first }
    })
}

/// A name such as `S2`, `Node 2` or `B`.
pub(super) struct Member {
    /// What all names of its series begin with, in lowercase.
    pub stem: String,
    /// Its number, or the code of its letter.
    pub id: u32,
    /// Where the name and the body begin in the line.
    start: usize,
    pub body: usize,
}

/// The member whose name ends this text. A remark may follow the name, as in `S1 (leader)`.
fn member_before(text: &str, body: usize) -> Option<Member> {
    let text = text.trim_end();
    let name = text.strip_suffix(')').and_then(|it| it.rsplit_once(" (")).map_or(text, |it| it.0);
    let mut parts = name.rsplit([' ', TAB, ',', ';', '{']);
    let (last, noun) = (parts.next()?, parts.next().unwrap_or_default());
    let stem = last.trim_end_matches(|it: char| it.is_ascii_digit());
    let (stem, id) = match last.parse::<char>() {
        Ok(letter) if letter.is_alphabetic() => ("", letter.into()),
        _ => (if stem.is_empty() { noun } else { stem }, last[stem.len()..].parse().ok()?),
    };
    let has_noun = !noun.is_empty() && (is_number(last) || NODE.has(noun) || ROLE.has(noun));
    let start = name.len() - last.len() - if has_noun { noun.len() + 1 } else { 0 };
    let is_name = name[start..].starts_with(char::is_alphabetic);
    is_name.then(|| Member { stem: stem.to_lowercase(), id, start, body })
}

/// The names before each `:` or `=` of a line. Those in brackets belong to a body, unless the line is a map in braces.
pub(super) fn members_in(text: &str) -> impl Iterator<Item = Member> {
    let signs = text.match_indices([':', '=']).take(LINES_MAX);
    let is_outside = |(at, _): &(usize, &str)| {
        let map = text[..*at].split_once("= {").filter(|it| member_before(it.0, 0).is_none());
        let before = map.map_or(&text[..*at], |it| it.1).trim_start_matches('{');
        before.matches(OPENING).count() <= before.matches(CLOSING).count()
    };
    signs.filter(is_outside).filter_map(|(at, _)| member_before(&text[..at], at + 1))
}

/// The first series of the text, with the index of each member's line.
fn series(lines: &[Line]) -> Vec<(usize, Member)> {
    let all = || {
        let members = lines.iter().enumerate().flat_map(|(at, Line { text, .. })| {
            let in_cell = text.find(TAB).and_then(|end| member_before(&text[..end], end + 1));
            in_cell.into_iter().chain(members_in(text)).map(move |it| (at, it))
        });
        members.take(LINES_MAX)
    };
    let known = Vec::from_iter(all().map(|(_, it)| it));
    // `Q:` is not one of A, B and C.
    let has_neighbour = |it: &Member| known.iter().any(|other| other.id.abs_diff(it.id) == 1);
    let is_in =
        |stem: &str, it: &Member| it.stem == stem && (!stem.is_empty() || has_neighbour(it));
    let size = |stem: &str| known.iter().filter(|it| is_in(stem, it)).count();
    let first = known.iter().find(|it| size(&it.stem) >= NODES_MIN);
    all().filter(|(_, it)| first.is_some_and(|first| is_in(&first.stem, it))).collect()
}

/// Gives each member a line. Fails at a piece of text that can neither be read nor be left out.
fn rearranged(lines: &[Line], grammar: &Grammar) -> Result<Vec<Line>, PositionError> {
    let (series, mut result, mut seen) = (series(lines), Vec::new(), 0);
    for (at, line) in lines.iter().enumerate() {
        let text = line.text.as_str();
        let piece = |text: &str, kind| Line { text: text.to_owned(), kind, ..*line };
        let doubt = |text: &str| PositionError::at_line(line.number, title_or_node(text, grammar));
        // Only a new sentence behind a name can be a title. Otherwise the fault is in the node.
        let fault_in = |rest: &str, piece: &str| match (grammar.check)(rest) {
            Err(cause) if !rest.contains(". ") => PositionError::at_line(line.number, cause),
            _ => doubt(piece),
        };
        let left_over = |text: &str, is_inside| {
            let kind = kind_of(text, is_inside, &series, grammar);
            kind.map(|kind| piece(text, kind)).ok_or_else(|| doubt(text))
        };
        let here = Vec::from_iter(series.iter().filter(|it| it.0 == at).map(|it| &it.1));
        let before = here.first().map_or(text, |it| &text[..it.start]);
        if line.kind != Kind::Text || here.is_empty() && words(text).next().is_none() {
            result.push(piece(text, line.kind));
        } else if words(before).next().is_some() {
            result.push(left_over(before, (1..series.len()).contains(&seen))?);
        }
        let mut are_bare = here.len() > 1;
        let ends = here.iter().skip(1).map(|it| it.start).chain([text.len()]);
        for (member, end) in here.iter().zip(ends) {
            // In `S1 = S2 = 1 2`, S1 is not empty.
            let is_last = end == text.len();
            let rest = text.get(member.body..end).filter(|it| is_last || !it.trim().is_empty());
            let rest = rest.ok_or_else(|| fault_in(&text[member.body..], text))?;
            // In `1, crashed S3: 1`, the word belongs to the next name.
            let is_lead = |word: &str| !is_last && word.trim().chars().all(char::is_alphabetic);
            let lead = rest.rsplit_once(", ").filter(|it| is_lead(it.1) && is_prose(it.1));
            let (body, tail) = lead.unwrap_or_else(|| split_body(rest, grammar));
            are_bare &= is_number(body.trim());
            result.push(piece(&text[member.start..member.body + body.len()], Kind::Text));
            seen += 1;
            let is_inside = seen < series.len() || !rest.contains(". ") && !tail.contains('?');
            if tail.is_empty() {
                continue;
            }
            // The rest of a mistyped log must not become a node, as `(add) 9` would in `S1: 8x(add) 9`.
            let kept = left_over(tail, is_inside).ok();
            let kept = kept.filter(|it| it.kind != Kind::Text || tail.contains([':', '=']));
            result.push(kept.ok_or_else(|| fault_in(rest, tail))?);
        }
        // As in `matchIndex: S1=3, S2=2, S3=2`.
        let is_known = words(before).any(|it| Vocabulary("given logs promises promised").has(it));
        if are_bare && is_prose(before) && !is_known {
            return Err(doubt(before));
        }
    }
    Ok(result)
}

/// Splits what follows a name into the body, and the next sentence or a remark. `1 1 two` is a mistyped log, so a remark needs
/// two words or a cell of its own, and a sign before it unless it is a question.
fn split_body<'a>(text: &'a str, grammar: &Grammar) -> (&'a str, &'a str) {
    let trim = |it: &'a str| it.trim_end_matches([' ', ',', ';', '/']);
    let text = trim(trim(text).trim_end_matches(" and"));
    let text = text.strip_suffix('.').filter(|it| !it.ends_with('.')).unwrap_or(text);
    let text = text.strip_suffix('}').filter(|it| !it.contains('{')).unwrap_or(text);
    let is_body = |it: &str| !it.trim().is_empty() && (grammar.check)(it).is_ok();
    if let Some(parts) = text.split_once(". ").filter(|it| is_body(it.0) && is_prose(it.1)) {
        return parts;
    }
    if let Some(body) = text.strip_suffix('?').filter(|it| is_body(it)) {
        return (body, "?");
    }
    let is_sign = |it| "\t,;()]-<←".contains(it) || it == ' ' && text.ends_with('?');
    let signs = text.match_indices(is_sign).take(LINES_MAX);
    let cuts = signs.map(|(at, sign)| text.split_at(at + usize::from("\t,;)]".contains(sign))));
    let is_remark = |(body, tail): &(&str, &str)| {
        let has_words = words(tail).count() > 1 || body.ends_with(TAB);
        let is_data = |word| has_digit(word) || DOWN.has(word);
        has_words && is_prose(tail) && !words(tail).take(1).any(is_data) && is_body(body)
    };
    // The longest body: `3 red@2, is it chosen?` is more than a promise.
    cuts.filter(is_remark).last().filter(|_| !is_body(text)).unwrap_or((text, ""))
}

/// Whether the reader gets a left-over piece, or leaves it out. `None` if it may be data, but cannot be read.
/// A piece that `is_inside` the nodes may continue the one before it.
fn kind_of(
    text: &str,
    is_inside: bool,
    series: &[(usize, Member)],
    grammar: &Grammar,
) -> Option<Kind> {
    let row = Row::split(0, text, grammar, &[]);
    let is_readable = (grammar.check)(&row.body).is_ok() && row.body != "?";
    // Any line may be a node if the names are free, except a question or the caption of a figure.
    let Some((_, Member { stem, .. })) = series.first() else {
        let is_figure = Vocabulary("figure table page").has(first_word(text).0);
        let is_plain = is_prose(text) && !has_row_of_numbers(text);
        let is_question =
            text.ends_with('?') && row.style == Style::Bare && !row.starts_with_number();
        let is_unread = is_plain && !is_readable && (is_question || is_figure);
        return Some(if is_unread { Kind::Unread } else { Kind::Text });
    };
    let named = words(text).filter_map(|word| member_before(word, 0));
    let named = Vec::from_iter(named.filter(|it| it.stem == *stem));
    // As in `S4 and S5 are empty`. A single letter can also be a value.
    let is_missing =
        |it: &Member| !stem.is_empty() && series.iter().all(|known| known.1.id != it.id);
    let is_bullet = text.strip_suffix(". ").is_some_and(is_number);
    if is_bullet || is_caption(&row) && !is_inside && named.is_empty() {
        return Some(Kind::Unread);
    }
    if is_readable && (!row.is_blank() || has_node_word(&row) || !is_prose(text)) {
        return Some(Kind::Text);
    }
    let is_role = row.style == Style::Marked && ROLE.has(&row.name) && named.is_empty();
    let is_node = row.starts_with_number() && (row.style != Style::Bare || has_node_word(&row));
    let has_state = has_digit(text) || words(text).any(grammar.is_key);
    let may_be_data = has_row_of_numbers(text)
        || named.iter().any(is_missing)
        || is_inside && has_state
        || DOWN.has(first_word(text).0)
        || is_role
        || is_node;
    (!may_be_data).then_some(Kind::Unread)
}
