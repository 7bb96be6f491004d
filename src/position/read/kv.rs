//! Reads the replicas of a key, and R.

use super::choices::{Attempt, Read};
use super::lines::{Kind, Line, TAB, lines};
use super::name::Grammar;
use super::series::read_or_find;
use super::signs::{self, CLOSING, OPENING, SEPARATORS};
use super::table::Table;
use super::words::{NOTHING, first_word, is_number, words};
use crate::position::error::PositionError;
use crate::position::kv::{Position, Version};
use crate::position::limits::quoted;
use std::str::FromStr;

const GRAMMAR: Grammar = Grammar {
    starts_body: |text| {
        let (word, rest) = first_word(text);
        NOTHING.has(word) || !word.is_empty() && rest.trim_start().starts_with(OPENING)
    },
    is_key: |_| false,
    check: |body| typed_versions(body).map(drop),
    example: "x: A {x:1}; B {y:1}",
};

/// Returns the position, and notes on what was left out or assumed.
pub(in crate::position) fn read(text: &str) -> Result<Read<Position>, PositionError> {
    let mut lines = Vec::from_iter(lines(text, None)?.into_iter().flat_map(equations));
    let sizes: Vec<Size> = lines.iter().filter_map(sizes_in).flatten().collect();
    lines.retain(|line| sizes_in(line).is_none());
    read_or_find(&lines, &GRAMMAR, |lines, attempt| read_lines(lines, attempt, &sizes))
}

fn read_lines(
    lines: &[Line],
    attempt: Attempt<'_>,
    sizes: &[Size],
) -> Result<(Position, Table), PositionError> {
    let mut table = Table::read(lines, &GRAMMAR, attempt)?;
    table.refuse_later_indexes()?;
    let mut replicas = table.map(|row| versions(&row.body))?;
    let r = check_sizes(sizes, replicas.len())?;
    check_one_form(&table)?;
    name_versions(&mut replicas, &mut table);
    if r.is_none() {
        let note = "R is not given, and is taken as 1. Only the answers about reads depend on it.";
        table.notes.push(note.to_owned());
    }
    if let Some(w) = sizes.iter().find(|size| size.letter == "W") {
        table.notes.push(format!("Line {}: W is left out. No answer depends on it.", w.line));
    }
    table.note_remarks();
    let locate = |error: PositionError| match error.node {
        Some(_) => table.locate(error),
        None => PositionError { line: r.map(|r| r.line), ..error },
    };
    let position = Position::named(table.names(), r.map_or(1, |r| r.number), replicas);
    Ok((position.map_err(locate)?, table))
}

/// Gives each equation of `V(a) = [1, 0], V(b) = [0, 1]` a line of its own, such as `a = [1, 0]`.
fn equations(line: Line) -> Vec<Line> {
    let equation = |rest: &mut &str| {
        let (left, right) = rest.split_once('=')?;
        let (vector, after) = right.split_at(right.find(CLOSING)? + 1);
        let name = match first_word(left.trim()) {
            (name, "") => name,
            (_, argument) => argument.strip_prefix('(')?.strip_suffix(')')?,
        };
        *rest = after.trim_start_matches([' ', TAB, ',', ';', '.']).trim_start_matches("and ");
        let text = format!("{name} ={vector}");
        vector.trim_start().starts_with(OPENING).then_some(Line { text, ..line })
    };
    let mut rest = line.text.as_str();
    let all: Option<Vec<Line>> =
        std::iter::from_fn(|| (!rest.is_empty()).then(|| equation(&mut rest))).collect();
    all.filter(|all| !all.is_empty()).unwrap_or(vec![line])
}

/// Gives a vector without a name that of its line. Equal vectors are one version.
fn name_versions(replicas: &mut [Vec<Version>], table: &mut Table) {
    let mut known: Vec<Version> =
        replicas.iter().flatten().filter(|it| !it.name.is_empty()).cloned().collect();
    let named = known.len();
    for (node, (row, versions)) in table.rows.iter().zip(replicas).enumerate() {
        let Some(version) = versions.first_mut().filter(|it| it.name.is_empty()) else { continue };
        version.name = match known.iter().find(|other| other.has_same_writes(version)) {
            Some(Version { name, .. }) => {
                table.notes.push(format!(
                    "Line {} has the same vector as {name}, so it is that version.",
                    row.line
                ));
                name.clone()
            }
            None if row.name.is_empty() => format!("V{node}"),
            None => row.name.replace(['(', ')', '#'], "").replace(' ', "_"),
        };
        known.push(version.clone());
    }
    if known.len() > named {
        table.notes.push(
            "A vector without a name is taken as a version with the name of its line.".to_owned(),
        );
    }
}

impl FromStr for Position {
    type Err = PositionError;

    fn from_str(text: &str) -> Result<Position, PositionError> {
        Ok(read(text)?.position)
    }
}

/// N, R or W.
struct Size {
    line: usize,
    letter: String,
    number: usize,
}

/// Reads a line such as `R = 2` or `N=3, R=2, W=2`.
fn sizes_in(line: &Line) -> Option<Vec<Size>> {
    let is_plain = line.text.chars().all(|it| it.is_alphanumeric() || " \t,;:=".contains(it))
        && signs::check(&line.text, GRAMMAR.is_key).is_ok();
    let items: Vec<&str> = words(&line.text).collect();
    let size = |pair: &[&str]| {
        let (letter, number) = (pair[0].to_uppercase(), pair.get(1)?.parse().ok()?);
        matches!(&*letter, "N" | "R" | "W").then_some(Size { line: line.number, letter, number })
    };
    (line.kind == Kind::Text && is_plain && !items.is_empty())
        .then(|| items.chunks(2).map(size).collect())?
}

/// Returns R, if it is given.
fn check_sizes(sizes: &[Size], replicas: usize) -> Result<Option<&Size>, PositionError> {
    if let Some(n) = sizes.iter().find(|size| size.letter == "N" && size.number != replicas) {
        let cause = format!(
            "N is {}, but the replicas are {replicas}. Write “-” for an empty one.",
            n.number
        );
        return Err(PositionError::at_line(n.line, cause));
    }
    match sizes.iter().filter(|size| size.letter == "R").collect::<Vec<_>>()[..] {
        [r] => Ok(Some(r)),
        [] => Ok(None),
        [_, second, ..] => Err(PositionError::at_line(second.line, "R is there twice.")),
    }
}

/// Refuses plain vectors such as `[2, 0, 1]` beside vectors of another length, or with writers.
fn check_one_form(table: &Table) -> Result<(), PositionError> {
    let mut first = None;
    let mut check = |form| match *first.get_or_insert(form) == form {
        true => Ok(()),
        false => {
            Err("Name the writers in all vectors, or give all vectors the same length.".to_owned())
        }
    };
    let forms = table.map(|row| {
        typed_versions(&row.body)?.iter().filter_map(|it| it.1).try_for_each(&mut check)
    });
    forms.map(drop)
}

/// How a vector is written.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Writers,
    /// Only this many counters.
    Plain(usize),
}

fn versions(body: &str) -> Result<Vec<Version>, String> {
    Ok(typed_versions(body)?.into_iter().map(|(version, _)| version).collect())
}

/// Reads the versions of a replica. An empty vector has no form. A version that is alone may lack its name.
fn typed_versions(body: &str) -> Result<Vec<(Version, Option<Form>)>, String> {
    signs::check(body, GRAMMAR.is_key)?;
    let skip = |text| str::trim_start_matches(text, [' ', TAB, ',', ';']);
    let mut versions = Vec::new();
    let mut rest = skip(body);
    while !rest.is_empty() {
        let (name, after) = first_word(rest);
        let after = after.trim_start_matches([' ', TAB, ':', '=']);
        if NOTHING.has(name) && !after.starts_with(OPENING) {
            rest = skip(after);
            continue;
        }
        let refusal = || {
            let found = quoted(rest.trim_end());
            format!("{found} is not a version. Write a name and a vector, as in “A {{x:2 y:1}}”.")
        };
        let (inner, after) = bracketed(after).ok_or_else(refusal)?;
        let (vector, form) = vector(inner)?;
        let (dot, after) = dot(after)?;
        let is_alone = versions.is_empty() && skip(after).is_empty();
        if name.is_empty() && (!is_alone || form.is_none() && dot.is_none()) {
            return Err(refusal());
        }
        versions.push((Version { name: name.to_owned(), vector, dot }, form));
        rest = skip(after);
    }
    Ok(versions)
}

/// Splits a text that begins with a bracket into what the bracket encloses, and the rest.
fn bracketed(text: &str) -> Option<(&str, &str)> {
    let text = text.strip_prefix(OPENING)?;
    let mut depth = 1;
    let (end, _) = text.char_indices().find(|(_, sign)| {
        depth += i32::from(OPENING.contains(sign)) - i32::from(CLOSING.contains(sign));
        depth == 0
    })?;
    Some((&text[..end], &text[end + 1..]))
}

type Vector = Vec<(String, u32)>;

/// Reads `x:2 y:1`, `[Sx,2],[Sy,1]` or `2, 1, 0`.
fn vector(inner: &str) -> Result<(Vector, Option<Form>), String> {
    let items = signs::items(inner);
    let has_writers = inner.contains([':', '=']) || inner.contains(OPENING);
    if !items.is_empty() && !has_writers && items.iter().all(|item| is_number(item)) {
        let cells = inner.trim_end_matches(|it: char| !it.is_ascii_digit()).split(SEPARATORS);
        if cells.map(str::trim).any(str::is_empty) {
            return Err(format!("{} has an empty place. Write 0 there.", quoted(inner)));
        }
        let entries = items.iter().zip(1..).map(|(count, at)| entry(&[&format!("p{at}"), count]));
        return Ok((entries.collect::<Result<_, _>>()?, Some(Form::Plain(items.len()))));
    }
    let entries = items.chunks(2).map(entry).collect::<Result<Vector, _>>()?;
    Ok((entries, (!items.is_empty()).then_some(Form::Writers)))
}

type Dot = Option<(String, u32)>;

/// Reads `+ x:3`, if the text begins with it. Returns the rest too.
fn dot(text: &str) -> Result<(Dot, &str), String> {
    let Some(text) = text.trim_start().strip_prefix('+') else {
        return Ok((None, text));
    };
    if let Some((inner, rest)) = bracketed(text.trim_start()) {
        return Ok((Some(entry(&signs::items(inner))?), rest));
    }
    let (writer, rest) = first_word(text.trim_start());
    let (counter, rest) = first_word(rest.trim_start_matches([' ', ':', '=']));
    Ok((Some(entry(&[writer, counter])?), rest))
}

fn entry(items: &[&str]) -> Result<(String, u32), String> {
    match items {
        [writer, counter] if is_number(counter) => match counter.parse() {
            Ok(counter) => Ok(((*writer).to_owned(), counter)),
            Err(_) => Err(format!("The counter {} is too large.", quoted(counter))),
        },
        _ => Err(format!(
            "{} is not a writer and its counter, such as “x:2”.",
            quoted(&items.join(":"))
        )),
    }
}
